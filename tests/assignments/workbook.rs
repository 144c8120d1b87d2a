//! Tests of the .xlsx parser.

use quorate_assignment::{Decision, Input, InputRole, LinkReport, is_workbook, read_workbook};
use quorate_core::Language::English;

use super::classes::sheet_row;
use super::common::{CATALOG, grade_inputs, grades, publish};
use super::review::{link, quiz};
use super::xlsx::{workbook, workbook_with_sheets};

#[test]
fn cells_keep_their_positions_and_ids_stay_integers() {
    let rows = "<row r='2'><c r='A2' t='s'><v>0</v></c><c r='C2'><v>20260001234</v></c></row>\
                <row r='1000000'><c r='B1000000' t='inlineStr'><is><t>a, b</t></is></c></row>";
    let bytes = workbook(rows.as_bytes(), "陈伟");
    assert!(is_workbook(&bytes));
    let table = read_workbook(&bytes).expect("a valid workbook").table();
    let rows: Vec<_> = table.rows.iter().map(|row| (row.line, row.cells.join("|"))).collect();
    assert_eq!(rows, [(2, "陈伟||20260001234".into()), (1_000_000, "|a, b".into())]);
}

#[test]
fn every_sheet_is_read_or_named() {
    let section =
        |cells: [&str; 3]| [["Student ID", "Name", "Link"], cells].map(sheet_row).concat();
    let sheets = [
        section(["1001", "Ada", &link("1001", "Ada", 1)]),
        section(["1002", "Bo", &link("1002", "Bo", 0)]),
        section(["1003", "Cy", ""]),
        sheet_row(["Cy", "sent", "an email"]),
    ];
    let bytes = workbook_with_sheets(&sheets.each_ref().map(String::as_bytes), "");
    let content = read_workbook(&bytes).expect("a valid workbook");

    let input = Input::new("a.xlsx", content, InputRole::Selected);
    let mut book = grade_inputs(&publish(&quiz()), vec![input]);
    assert_eq!(grades(&book), ["3", "1", ""]);
    assert_eq!(book.rows()[3].origin, "a.xlsx [S3]");
    book.decide(3, Decision::Ruling, "ignore");
    assert_eq!(grades(&book), ["3", "1", "0"]);
}

#[test]
fn links_are_graded_in_every_sheet() {
    quorate_catalog::install();
    let link =
        "1.raft.n5.c1.x1.w0~100.fire.B.election~350.cut.B-ACDE~0.exercise.two-leaders~900.end";
    let sheets = [
        [["Name", "Link", "Room"], ["Ada", link, "A"]],
        [["Room", "Link", "Name"], ["B", link, "Bo"]],
    ];
    let sheets = sheets.map(|rows| rows.map(sheet_row).concat());
    let bytes = workbook_with_sheets(&sheets.each_ref().map(String::as_bytes), "");
    let content = read_workbook(&bytes).expect("a valid workbook");
    let report = LinkReport::new(&content, None, &CATALOG, English).finish();
    let rows =
        report.results().iter().map(|row| (row.line, &*row.name, &*row.cells[2], row.score()));
    assert_eq!(Vec::from_iter(rows), [(2, "Ada", "A", Some(1)), (4, "Bo", "B", Some(1))]);
}

#[test]
fn hyperlinks_reveal_work_but_leave_names_alone() {
    let rows = [("Ada", link("1001", "Ada", 1)), ("Bo", "https://example.org/f".into())];
    let rows = rows.map(|(name, work)| {
        let cells = [(name, "https://example.org/profile"), ("Open", &work)].map(|(text, url)| {
            format!(r#"<c t="str"><f>HYPERLINK("{url}","{text}")</f><v>{text}</v></c>"#)
        });
        format!("<row>{}</row>", cells.concat())
    });
    let sheet = sheet_row(["Name", "Work", ""]) + rows.concat().as_str();
    let content = read_workbook(&workbook(sheet.as_bytes(), "")).expect("a valid workbook");
    assert_eq!(content.table().rows[2].cells, ["Bo", "Open <https://example.org/f>"]);
    let input = Input::new("a.xlsx", content, InputRole::Selected);
    assert_eq!(grades(&grade_inputs(&publish(&quiz()), vec![input])), ["3", ""]);
}

#[test]
fn oversized_and_damaged_workbooks_are_rejected() {
    let repeated = "<row><c t='s'><v>0</v></c></row>".repeat(700);
    let valid = workbook(b"", "");
    for (bytes, expected) in [
        (workbook(repeated.as_bytes(), &"x".repeat(100_000)), "larger than 64 MB"),
        (workbook(b"<row><c r='XFD1'><v>1</v></c></row>", ""), "more than 1024 columns"),
        (valid[..valid.len() / 2].to_vec(), "not a valid .xlsx"),
        (vec![0; 33 << 20], "larger than 32 MB"),
    ] {
        let error = read_workbook(&bytes).expect_err(expected).to_string();
        assert!(error.contains(expected), "{error}");
    }
}
