//! Tests of `quorate grade` with class files that hide work or disagree about the students. The
//! true grades of the first four students are 10, 10, 6 and 4, and the fifth submitted nothing.

use crate::common::{command, stderr, stdout};

/// Returns one column of the Canvas export, and the messages.
fn export(arguments: &str, column: usize) -> (String, String) {
    let output =
        command(&["grade", "--assignment", "quiz.toml", "--lms=canvas", "--overwrite=all"])
            .arg("--first-export")
            .args(arguments.split(' '))
            .current_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/fixtures/unread-work"))
            .output()
            .expect("the command starts");
    assert_eq!(output.status.code(), Some(0), "{}", stderr(&output));
    let text = stdout(&output);
    let rows = csv::Reader::from_reader(text.as_bytes()).into_records().skip(1);
    let cells = Vec::from_iter(rows.map(|row| row.expect("CSV")[column].to_owned()));
    (cells.join(" "), Vec::from_iter(stderr(&output).split_whitespace()).join(" "))
}

#[test]
fn each_grade_is_right_or_withheld_with_a_reason() {
    for (arguments, expected, message) in [
        ("roster.csv links.txt", "10 10 6 4 0", "the grade is 0: Ed Elm 20270105"),
        ("roster.csv links.txt --withhold-missing", "10 10 6 4", "withheld: Ed Elm 20270105"),
        ("hyperlinks.xlsx", "10 10 6 4", "4 graded"),
        ("canvas.csv file-urls.csv", "", "No submission was read"),
        ("canvas.csv file-urls.csv links.txt", "10 10 6 4 0 0", "4 graded"),
        ("tencent-docs.csv", "10 4 10", "“提交时间（自动）” has “2026/12/25 13:05:00”"),
        ("roster.csv later-upload.csv", "10 6 4 0", "Another attempt (later-upload.csv: line 6)"),
        ("plain-grade.csv links.txt", "10 10 6 4", "“Grade” has “8”"),
        ("plain-grade.csv links.txt --ignore-column grade", "10 10 6 4 0", "0: Ed Elm"),
        (
            "google-roster.csv google-forms.csv.zip",
            "10 10 10 10 10 10 10 10 10 10 10 10",
            "12 graded",
        ),
        ("pinyin-roster.csv links-zh.txt", "", "--match-by-id: 李二 → Li Er"),
        ("pinyin-roster.csv links-zh.txt --match-by-id", "10 10 6 4 0", "张一 → Zhang Yi"),
        ("quoted-ids.csv links-zh.txt", "10 10 6 4 0", "孙五 20270105"),
    ] {
        let (grades, messages) = export(arguments, 5);
        assert_eq!(grades, expected, "{arguments}: {messages}");
        assert!(messages.contains(message), "{arguments}: {messages}");
    }
}

#[test]
fn response_numbers_do_not_replace_canvas_ids() {
    assert_eq!(export("canvas.csv microsoft-forms.csv links.txt", 1).0, "501 502 503 504 505 599");
}
