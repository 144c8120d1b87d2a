//! Tests the options of `grade --lms` that take the place of the page's storage and choices.

use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::time::{Duration, SystemTime};

use crate::common::{command, stderr, stdout};

const COURSE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/fixtures/course");

fn directory(name: &str) -> PathBuf {
    let directory = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    fs::create_dir_all(&directory).expect("a writable directory");
    directory
}

/// Returns the status, the exported grades and the messages.
fn export(directory: &Path, arguments: &str) -> (Option<i32>, String, String) {
    let assignment = format!("--assignment={COURSE}/hw.toml");
    let output = command(&["grade", "--lms=canvas", &assignment])
        .args(arguments.replace("LINKS", &format!("{COURSE}/links.txt")).split(';'))
        .current_dir(directory)
        .output()
        .expect("the command starts");
    let csv = stdout(&output);
    let grades = Vec::from_iter(csv.lines().skip(2).filter_map(|line| line.rsplit(',').next()));
    let messages = Vec::from_iter(stderr(&output).split_whitespace()).join(" ");
    (output.status.code(), grades.join(" "), messages)
}

#[test]
fn regrade_replaces_only_the_grades_of_an_earlier_export() {
    let directory = directory("regrade");
    let write = |name: &str, minutes_ago: u64, extra: &str, [ada, bo]: [&str; 2]| {
        let text = format!(
            "Student,ID,SIS User ID,SIS Login ID,Section,Homework 1 (88){extra}\n\
             Points Possible,,,,,30\nAda Ash,51,1001,,,{ada}\nBo Birch,52,1002,,,{bo}\n\
             Cy Cedar,53,1003,,,10\n"
        );
        let path = directory.join(name);
        fs::write(&path, text).expect("a writable file");
        #[allow(clippy::disallowed_methods, reason = "freshness depends on the real clock")]
        let time = SystemTime::now() - Duration::from_secs(minutes_ago * 60);
        File::options().write(true).open(path).and_then(|it| it.set_modified(time)).expect(name);
    };
    write("old.csv", 100, ",Final Score", ["8", "8"]);
    write("export.csv", 90, "", ["8", "8"]);
    write("stale.csv", 61, ",Final Score", ["8", "8"]);
    write("new.csv", 5, ",Final Score", ["8", "9"]);

    let (status, grades, messages) = export(&directory, "LINKS;new.csv;--first-export");
    assert!(status == Some(2) && grades.is_empty() && messages.contains("--other-maximum scale"));
    for (arguments, status, grades, message) in [
        ("new.csv", 2, "", "if there is none, add --first-export"),
        ("new.csv;--first-export", 0, "", "1001: Last exported: none. LMS: 8. Quorate: 20."),
        ("stale.csv;--exported=export.csv", 0, "", "unknown without a fresh download"),
        ("new.csv;--exported=export.csv", 0, "20", "Bo Birch 1002: Last exported: 8. LMS: 9."),
        ("old.csv;--exported=export.csv", 0, "", "unknown without a fresh download"),
        (
            "new.csv;--first-export;--overwrite=1002",
            0,
            "20",
            "1002: The grade changes from 9 to 20.",
        ),
        ("new.csv;--first-export;--overwrite=all", 0, "20 20", "2 changed"),
        ("new.csv;--first-export;--overwrite=1003", 2, "", "does not name exactly one student"),
        ("--exported=export.csv;--overwrite=all", 2, "", "cannot scale the grades"),
        ("new.csv;--exported=new.csv", 2, "", "not an export from Quorate"),
    ] {
        let result = export(&directory, &format!("LINKS;--other-maximum=scale;{arguments}"));
        assert_eq!((result.0, &*result.1), (Some(status), grades), "{arguments}: {}", result.2);
        assert!(result.2.contains(message), "{arguments}: {}", result.2);
    }
}

#[test]
fn omitted_zero_has_one_warning() {
    let arguments = format!("{COURSE}/roster.csv;{COURSE}/letter.txt;--first-export");
    let (status, grades, messages) = export(&directory("zeros"), &arguments);
    assert_eq!((status, &*grades), (Some(0), "10"), "{messages}");
    assert!(messages.contains("the export omits the 0"), "{messages}");
    assert!(
        !messages.contains("the grade is 0") && !messages.contains("--overwrite all"),
        "{messages}"
    );
}

#[test]
fn export_with_two_files_needs_a_part() {
    let path = directory("parts").join("worksheet.csv");
    let worksheet = "Identifier,Full name,ID number,Status,Grade,Maximum grade,Feedback comments\n\
                     Participant 1,Ada Ash,1001,Submitted,,15,Read this.\n\
                     Participant 2,Bo Birch,1002,Submitted,,15,\n\
                     Participant 3,Cy Cedar,1003,Submitted,,15,";
    fs::write(&path, worksheet).expect("a writable file");
    let export = |part: &[&str]| {
        command(&["grade", "--lms=moodle", "--first-export", "--assignment=hw.toml", "links.txt"])
            .arg(&path)
            .args(part)
            .current_dir(COURSE)
            .output()
            .expect("the command starts")
    };
    let refused = export(&[]);
    assert!(refused.status.code() == Some(2) && stderr(&refused).contains("--part 1"));
    let [first, second] = ["--part=1", "--part=2"].map(|part| stdout(&export(&[part])));
    assert!(first.contains("Feedback comments") && first.contains("Bo") && !first.contains("Ada"));
    assert!(!second.contains("Feedback") && second.contains("Ada") && !second.contains("Bo"));
}

#[cfg(target_os = "linux")]
#[test]
fn directory_may_have_names_in_gbk() {
    use std::ffi::OsStr;
    use std::os::unix::ffi::OsStrExt;

    let directory = directory("gbk-names");
    let links = fs::read_to_string(format!("{COURSE}/links.txt")).expect("the fixture");
    let names = [b"\xCD\xF5\xD5\x5C.txt", b"\xB3\xC2\xCE\xB0.txt", b"\xC0\xEE\xC4\xC8.txt"];
    for (name, link) in names.into_iter().zip(links.lines()) {
        fs::write(directory.join(OsStr::from_bytes(name)), link).expect("a writable file");
    }
    let (status, grades, messages) = export(&directory, ".;--first-export");
    assert_eq!((status, &*grades), (Some(0), "10 5 10"), "{messages}");
}
