//! Tests of the .xlsx parser.

use quorate_assignment::{is_workbook, read_workbook};

use super::xlsx::workbook;

#[test]
fn cells_keep_their_positions_and_ids_stay_integers() {
    let rows = "<row r='2'><c r='A2' t='s'><v>0</v></c><c r='C2'><v>20260001234</v></c></row>\
                <row r='1000000'><c r='B1000000' t='inlineStr'><is><t>a, b</t></is></c></row>";
    let bytes = workbook(rows.as_bytes(), "陈伟");
    assert!(is_workbook(&bytes));
    let table = read_workbook(&bytes).expect("a valid workbook");
    let rows: Vec<_> = table.rows.iter().map(|row| (row.line, row.cells.join("|"))).collect();
    assert_eq!(rows, [(2, "陈伟||20260001234".into()), (1_000_000, "|a, b".into())]);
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
