//! Tests of `quorate grade` with class lists exported from forms and gradebooks, or written by
//! hand.

use std::path::Path;

use serde_json::{Value, json};

use crate::common::{array, parse_json_output, quorate, run_with_stdin, stderr, stdout, string};

const SOLUTION_LINK: &str =
    "1.raft.n5.c1.x1.w0~100.fire.B.election~350.cut.B-ACDE~0.exercise.two-leaders~0.by.xyz~900.end";

/// Grades a class list, replacing each `@@` with a link to a correct solution.
fn grade(list: &str) -> Value {
    parse_json_output(
        &run_with_stdin(&["grade", "-", "--json"], list.replace("@@", SOLUTION_LINK)),
        &["rows"],
    )
}

/// Returns each student's name, followed by `+` if the student passed and `-` otherwise.
fn students(report: &Value) -> Vec<String> {
    let student = |row: &Value| {
        format!("{}{}", string(&row["name"]), if row["pass"] == true { "+" } else { "-" })
    };
    array(&report["rows"]).iter().map(student).collect()
}

fn csv(list: &str) -> Vec<String> {
    let output = run_with_stdin(&["grade", "-", "--csv"], list.replace("@@", SOLUTION_LINK));
    stdout(&output).split_terminator("\r\n").map(str::to_owned).collect()
}

#[test]
fn unclosed_quote_does_not_drop_rows() {
    let list = include_str!("fixtures/open-quote.csv");
    assert_eq!(students(&grade(list)), ["Ada+", "Bo+", "Cem-", "Dee+"]);
    let warning = stderr(&run_with_stdin(&["grade", "-"], list));
    assert!(warning.contains("unclosed quotation mark on line 3"), "{warning}");
    for (rows, warnings) in [
        ("\"Bo,@@\n\"Cem\",@@", 1),
        ("\"Bo,@@\n\"Cem,@@", 2),
        ("\"Bo,\"@@\"\n\"Cem\",\"@@\"", 1),
        ("\"Bo\",\"@@\n\"Cem\",\"@@\"", 1),
        ("Bo,@@\nCem,\"@@", 1),
    ] {
        let report = grade(&format!("Name,Link\n{rows}\n"));
        assert_eq!(students(&report), ["Bo+", "Cem+"], "{rows}");
        assert_eq!(array(&report["warnings"]).len(), warnings, "{rows}");
    }
    let anonymous_link = SOLUTION_LINK.replace("~0.by.xyz", "");
    assert_eq!(
        students(&grade(&format!("\"Bo {anonymous_link}\nCem {anonymous_link}"))),
        ["Bo+", "Cem+"]
    );
}

#[test]
fn valid_quoting_is_read_as_csv() {
    let report = grade("Name,Link\n\"Li, \"\"Bo\"\"\",\"Hello, see\n@@\"\n\"Ada\" King,@@\n");
    assert_eq!(students(&report), ["Li, \"Bo\"+", "Ada King+"]);
    assert_eq!((&report["rows"][1]["line"], report.get("warnings")), (&json!(4), None));
    // A quoted cell that spans several lines is read as one cell, so it cannot inject a row. It
    // causes a warning, because it could also be two rows with stray quotes.
    let report = grade("Name,Link\nBo,\"@@\nCem,@@\"\n");
    assert_eq!(students(&report), ["Bo+"]);
    assert!(string(&report["warnings"][0]).contains("join lines 2 to 3"), "{report}");
}

#[test]
fn a_link_in_the_header_is_not_a_submission() {
    let list = include_str!("fixtures/link-in-header.csv");
    for list in [list, &list.replace("preset=exercise/two-leaders", "s=1.raft~9.goal.2_20leader")] {
        assert_eq!(students(&grade(list)), ["Ada Lovelace+", "Bo Li+"], "{list}");
    }
}

#[test]
fn first_data_row_is_not_mistaken_for_header() {
    for list in ["Student 1,\nStudent 2,@@", "Name: Ada,see @@\nName: Bo,see @@"] {
        assert_eq!(students(&grade(list)).len(), 2, "{list}");
    }
}

#[test]
fn the_name_column_is_found_and_reported() {
    let form = include_str!("fixtures/name-as-question.csv");
    assert_eq!(students(&grade(form)), ["Ada Lovelace+", "Bo Li-"]);
    let text = stdout(&run_with_stdin(&["grade", "-"], form));
    assert!(text.starts_with("Line 1 is the header. Name column: What is your name?\n"), "{text}");
    let note = stderr(&run_with_stdin(&["grade", "-", "--csv"], form));
    assert!(note.contains("Name column: What is your name?"), "{note}");
    let moodle = grade(include_str!("fixtures/moodle-german.csv"));
    assert_eq!(students(&moodle), ["Jürgen Müller+", "Di None-"]);
    assert_eq!(moodle["name_columns"], json!(["Vollständiger Name"]));
    for (titles, expected) in [
        ("序号,1、您的姓名：", "b+"),
        ("用户名,全名", "b+"),
        ("User name,Your full name please", "b+"),
        ("Name the first leader,Name (as on your ID card)", "b+"),
        ("Your real name,Name of your cat", "a+"),
        ("What is your name?,Name", "b+"),
        ("Vorname,Nachname", "a b+"),
        ("Prénom,Nom", "a b+"),
    ] {
        assert_eq!(students(&grade(&format!("{titles},Abgabe\na,b,@@"))), [expected], "{titles}");
    }
    let text = stdout(&run_with_stdin(&["grade", "-"], format!("Who,Link\nAda,{SOLUTION_LINK}")));
    assert!(text.contains("No name column was found") && text.contains("xyz"), "{text}");
}

#[test]
fn the_results_keep_every_input_column() {
    let list = include_str!("fixtures/moodle-same-name.csv");
    let lines = csv(list);
    let released = "\u{feff}Line,Name,Exercise,Result,Reason,Actions,Solved at (ms),Right answers,\
                    Questions,Same run as line,Signed,Link";
    let input = list.lines().next().expect("a header").trim_start_matches('\u{feff}');
    assert_eq!(
        lines[0].replace('"', ""),
        format!("{released},{input},Exercise score,Possible copy of line")
    );
    assert!(lines[2].contains(r#"end","Participant 2","Wei Wang","wei2@example.org","#));
    assert!(lines[2].ends_with(r#"</p>","-","",0,"""#), "{}", lines[2]);
    assert_eq!(grade(list)["rows"][0]["cells"][2], "wei1@example.org");

    let lines = csv("Name,ID,Link\nAda,007,@@,late\nBo");
    let titles = r#""Link","Name (input)","ID","Link (input)","Column 4","Exercise score""#;
    assert!(lines[0].contains(titles), "{}", lines[0]);
    assert!(
        lines[1].ends_with(&format!(r#""Ada",007,"{SOLUTION_LINK}","late",1,"""#)),
        "{}",
        lines[1]
    );
    assert!(lines[2].ends_with(r#""Bo","","","","","""#), "{}", lines[2]);
    assert!(csv("@@")[0].contains(r#""Signed","Link","Exercise score""#));
    let regraded = csv("Name,Link,Exercise score\nAda,@@,0");
    assert!(regraded[0].contains(r#""Exercise score (input)","Exercise score""#), "{regraded:?}");
}

#[test]
fn formulas_in_input_columns_are_neutralized() {
    for (cell, expected) in [
        ("=1+1", "'=1+1"),
        ("+A1", "'+A1"),
        ("-1+A1", "'-1+A1"),
        ("@SUM(A1)", "'@SUM(A1)"),
        ("\u{1}=1", "' =1"),
        ("a;=1", "a;'=1"),
        ("a\n=1", "a =1"),
    ] {
        for line in csv(&format!("Name,Link,\"{cell}\"\nAda,@@,\"{cell}\"\nBo,@@,")).iter().take(2)
        {
            assert!(line.contains(&format!(",\"{expected}\",")), "{line}");
        }
    }
}

#[test]
fn a_code_fence_and_a_total_row_are_not_students() {
    assert_eq!(students(&grade("```csv\nName,Link\nAda,@@\nBo,\nTotal,2\n```")), ["Ada+", "Bo-"]);
    assert_eq!(students(&grade("姓名,链接\nTotal,@@\n合计：,1")), ["Total+"]);
}

#[test]
fn an_unreadable_workbook_is_rejected_with_advice() {
    // The leading bytes of an .xlsx file and an .xls file.
    let xlsx = b"PK\x03\x04\x14\0\0\0\x08\0\x08\x4a\x9a\x5d\x46\xc7docProps/app.xml";
    for bytes in [&xlsx[..], b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1\0\0\0\0"] {
        let output = run_with_stdin(&["grade", "-"], bytes);
        let error = stderr(&output);
        assert_eq!(output.status.code(), Some(2));
        assert!(error.contains("save the spreadsheet as CSV") && !error.contains("PK"), "{error}");
    }
}

#[test]
fn links_are_unwrapped_from_redirects() {
    assert_eq!(students(&grade(include_str!("fixtures/wrapped-links.txt"))), ["Ada+"; 3]);
    let direct_url = "https://example.org/?from=https%3A%2F%2Fblog.example%2F%3Fs%3D1.zab&s=@@";
    assert_eq!(students(&grade(direct_url)), ["xyz+"]);
}

#[test]
fn the_maximum_number_of_seeds_is_usable() {
    let link = "1.raft.n5.c1.x1.w0~100.fire.B.election~300.goal.1_20leader_20and_204_20follower\
                _20for_203000~300.limit.200_20seeds~5000.end";
    let grade = |link: &str| {
        let output = run_with_stdin(&["grade", "-", "--json", "--exercise", link], link);
        parse_json_output(&output, &["rows"])
    };
    assert_eq!(grade(link)["rows"][0]["pass"], true);
    let long = grade(&link.replace("203000", "2030000").replace("5000.end", "50000.end"));
    assert!(string(&long["rows"][0]["reason"]).contains("with 200 seeds"), "{long}");
    assert_eq!(long["rows"][0]["judged"], false);
}

#[test]
fn invalid_goal_reports_the_cause() {
    for (goal, expected) in [
        ("not not not 1 leader", "at most one “not”"),
        ("0 leader", "a number from 1 to 3"),
        ("4 leader", "a number from 1 to 3"),
        ("one leader", "conditions look like"),
    ] {
        let report = grade(&format!("1.raft.n3~9.goal.{}~99.end", goal.replace(' ', "_20")));
        assert!(string(&report["rows"][0]["reason"]).contains(expected), "{report}");
    }
}

#[test]
fn repeated_exercise_option_and_second_goal_are_errors() {
    let repeated_option =
        ["grade", "x", "--exercise", "exercise/duel", "--exercise", "exercise/two-leaders"];
    for (arguments, expected) in [
        (&repeated_option[..], "--exercise can be given only once"),
        (&["link", "raft~300 goal 2 leader~600 goal 3 leader"], "only one goal"),
        (&["grade", "one.csv", "two.csv"], "--assignment"),
    ] {
        let output = quorate(arguments);
        assert_eq!(output.status.code(), Some(2), "{arguments:?}");
        assert!(stderr(&output).contains(expected), "{}", stderr(&output));
    }
}

#[test]
fn text_output_flags_edited_copy_but_not_identical_trivial_solutions() {
    let rows = [("Ada", 300_001), ("Bo", 300_001), ("Cem", 300_003)].map(|(name, time)| {
        format!("{name},{}", SOLUTION_LINK.replace("350", &format!("{time}u")))
    });
    let list = format!("Name,Link\n{}", rows.join("\n"));
    let text = stdout(&run_with_stdin(&["grade", "-"], &list));
    let flagged: Vec<&str> =
        text.lines().filter(|line| line.contains("possible plagiarism")).collect();
    assert!(matches!(flagged[..], [line] if line.contains("Cem")), "{text}");
    assert!(text.contains("the name in the link is “xyz”"), "{text}");
    assert_eq!(grade(&list)["rows"][1]["same_as"], 2);
}

#[test]
fn an_assignment_is_linked_and_graded_from_a_directory() {
    use quorate_assignment::{Response, StudentCopy, Submission};
    let directory = Path::new(env!("CARGO_TARGET_TMPDIR")).join("assignment");
    std::fs::create_dir_all(directory.join("files/Ada")).expect("a directory");
    let write = |name: &str, content: &[u8]| {
        std::fs::write(directory.join(name), content).expect("a writable file");
        directory.join(name).to_string_lossy().into_owned()
    };
    let file = "version = 1\ntitle = 'Quiz'\n[[item]]\nquestion = 'Quorum?'\ntype = 'number'\n\
                answer = 3\npoints = 2.5";
    // Without an ID, the definition cannot be shared. It still grades a link whose ID is its title.
    let with_id = write("shared.toml", format!("id = \"Quiz\"\n{file}").as_bytes());
    let file = write("quiz.toml", file.as_bytes());
    let rejected = quorate(&["link", &file]);
    assert_eq!((rejected.status.code(), &*stdout(&rejected)), (Some(2), ""));
    assert!(stderr(&rejected).contains("id = \"Quiz\""), "{}", stderr(&rejected));
    let url = stdout(&quorate(&["link", &with_id, "--base-url", "https://example.org/"]));
    assert!(url.starts_with("https://example.org/#/assignment?a=quorate-a1."), "{url}");
    let mut submission = Submission::new(&StudentCopy::read(&url).expect("a valid link"));
    submission.student_id = "1001".into();
    submission.answer_mut("1").set_response(0, Response::Text("3".into()));
    let submitted = write("files/Ada/quiz.txt", submission.link("").as_bytes());
    write("files/photo.png", b"\x89PNG\0\0");
    let roster = write("roster.csv", b"Name,ID number\nAda,1001\nBo,1002");
    let files = directory.join("files").to_string_lossy().into_owned();
    let grade = |option: &[&str]| {
        quorate(&[&["grade", &roster, &files, "--assignment", &file], option].concat())
    };
    let report = parse_json_output(&grade(&["--json"]), &["students"]);
    let summary = |it: &Value| format!("{} {} {}", string(&it["name"]), it["points"], it["status"]);
    let students: Vec<String> = array(&report["students"]).iter().map(summary).collect();
    assert_eq!(students, [r#"Ada 2.5 "graded""#, r#"Bo null "missing""#, r#" null "rejected""#]);
    assert_eq!(grade(&[]).status.code(), Some(1));
    // The unreadable file may be Bo's work.
    assert!(
        stdout(&grade(&["--lms", "canvas", "--first-export"])).ends_with("Ada,,1001,,,2.5\r\n")
    );
    assert!(stderr(&quorate(&["grade", &submitted])).contains("--assignment"));
}

#[cfg(unix)]
#[test]
fn a_directory_with_too_many_files_is_rejected() {
    // Five links to the directory itself give 390,625 paths of the maximum depth.
    let directory = Path::new(env!("CARGO_TARGET_TMPDIR")).join("many-files");
    let _ = std::fs::remove_dir_all(&directory);
    std::fs::create_dir_all(&directory).expect("a directory");
    for number in 0..5 {
        std::os::unix::fs::symlink(".", directory.join(number.to_string())).expect("a link");
    }
    let output = quorate(&["grade", &directory.to_string_lossy()]);
    // A tool that follows links must not find them in the target directory.
    std::fs::remove_dir_all(&directory).expect("a removable directory");
    assert_eq!((output.status.code(), &*stdout(&output)), (Some(2), ""));
    assert!(stderr(&output).contains("directory has more than"), "{}", stderr(&output));
}

#[test]
fn free_text_scores_are_imported_only_with_the_scores_option() {
    use quorate_assignment::{Response, StudentCopy, Submission};
    let write = |name: &str, content: &str| {
        let path = format!("{}/{name}", env!("CARGO_TARGET_TMPDIR"));
        std::fs::write(&path, content).expect("a writable file");
        path
    };
    let file = "version = 1\nid = 'e'\ntitle = 'Essay'\n[[item]]\nquestion = 'Why?'\ntype = 'text'";
    let file = write("essay.toml", file);
    let url = stdout(&quorate(&["link", &file, "--base-url", "https://example.org/"]));
    let mut submission = Submission::new(&StudentCopy::read(&url).expect("a valid link"));
    submission.student_id = "1001".into();
    submission.answer_mut("1").set_response(0, Response::Text("Quorums overlap".into()));
    let export = format!("Quorate status,[1],Submitted link\nGraded,1,{}", submission.link(""));
    let other = write("essay-other.csv", &export.replace("Graded,1", "Graded,0"));
    let damaged = write("essay-damaged.csv", &export.replace("[1]", "Grade override"));
    let export = write("essay-scores.csv", &export);
    let status = |input: &[&str]| {
        let output = quorate(&[&["grade", "--json", "--assignment", &file], input].concat());
        parse_json_output(&output, &["students"])["students"][0]["marks"][0]["status"].clone()
    };
    assert_eq!(status(&[&export]), "needs_scoring");
    assert_eq!(status(&["--scores", &export]), "scored");
    assert_eq!(status(&["--scores", &export, "--scores", &other]), "needs_scoring");
    let output = quorate(&["grade", "--assignment", &file, "--scores", &damaged]);
    assert_eq!(output.status.code(), Some(2), "{}", stderr(&output));

    let full = stdout(&quorate(&["grade", "--assignment", &file, "--scores", &export, "--csv"]));
    let copy = full.lines().last().expect("a row").replacen("1001", "1002", 1);
    let copied = write("essay-copied.csv", &format!("{full}{copy}"));
    let output = quorate(&["grade", "--assignment", &file, "--scores", &copied]);
    assert_eq!(output.status.code(), Some(2));
    assert!(stderr(&output).contains("Lines 2, 3 are misaligned"), "{}", stderr(&output));
}

/// Exports files from `fixtures/course` for Canvas. Returns the grades and the standard error.
fn canvas_grades(files: &str, options: &[&str], stdin: &str) -> (String, String) {
    let directory = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/fixtures/course");
    let files = files.split(' ').map(|it| {
        let option = if it.ends_with(".toml") { "--assignment=" } else { "" };
        format!("{option}{directory}/{it}")
    });
    let files: Vec<String> = files.collect();
    let files: Vec<&str> = files.iter().map(String::as_str).collect();
    let output = run_with_stdin(
        &[&["grade", "--lms", "canvas", "--first-export"], &files[..], options].concat(),
        stdin,
    );
    let csv = stdout(&output);
    let grades: Vec<_> = csv.lines().skip(2).filter_map(|line| line.rsplit(',').next()).collect();
    (grades.join(","), stderr(&output).split_whitespace().collect::<Vec<_>>().join(" "))
}

/// The submissions come from a release that recorded neither creation times nor outlines.
#[test]
fn course_files_give_correct_or_no_grades_with_warnings() {
    for (files, expected, warning) in [
        ("hw.toml attempts.csv", "10,10", "Superseded"),
        ("hw.toml resubmitted", "", "may be the latest"),
        ("hw.toml roster.csv letter.txt", "10,0,0", "1 submission ("),
        ("hw.toml roster.csv text-entry.html", "10,0,0", "1 submission ("),
        ("hw.toml roster.csv table-upload", "0", "different student IDs"),
        ("hw.toml roster.csv form.csv", "10,10,0", "0 to review"),
        ("hw.toml multiline.csv", "10,10,5", "0 to review"),
        ("hw.toml roster.csv mistyped.txt", "10,5", "in the roster"),
        ("hw.toml roster.csv classmate-id.txt", "10", "different name"),
        ("hw.toml unscored.txt", "", "1 grade is not final"),
        ("hw.toml roster.csv truncated", "10,0", "incomplete"),
        ("hw.toml canvas-roster.csv links.txt", "10,10,5", "excused"),
        ("hw.toml canvas-graded.csv links.txt", "10,5", "Ada 1001: The grade changes from 12"),
        (
            "hw.toml canvas-graded.csv links.txt",
            "10,5",
            "1 unchanged, 1 changed, 0 held, 1 not final",
        ),
        ("hw.toml roster-1251.csv", "", "Read as windows-1251"),
        ("hw.toml roster.csv submissions.zip", "10,10,0", "2 submissions ("),
        ("hw-choices-moved.toml links.txt", "", "different version"),
        ("hw-item-removed.toml links.txt", "", "different version"),
    ] {
        let options = ["--overwrite=all", "--other-maximum=keep"];
        let (grades, messages) = canvas_grades(files, &options, "");
        assert_eq!(grades, expected, "{files}: {messages}");
        assert!(messages.contains(warning), "{files}: {messages}");
    }
}

#[test]
fn moodle_export_names_omitted_feedback_and_unused_edits() {
    let directory = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/assignments/moodle");
    let export = |scores: &str| {
        let assignment = format!("--assignment={directory}/homework.toml");
        let scores = format!("--scores={directory}/{scores}");
        let output = quorate(&["grade", "--lms=moodle", "--first-export", &assignment, &scores]);
        (output.status.code(), Vec::from_iter(stderr(&output).split_whitespace()).join(" "))
    };
    let (status, messages) = export("edited-moodle-columns.csv");
    assert_eq!(status, Some(0));
    assert!(messages.contains("students is left out"), "{messages}");
    assert!(messages.contains("“Grade (input)” are not imported (line 3)"), "{messages}");

    let (status, messages) = export("last-week.csv");
    assert!(status == Some(2) && messages.contains("another assignment"), "{messages}");
}

#[test]
fn standalone_exercise_is_matched_to_a_roster() {
    let wrong = SOLUTION_LINK.replace("cut.B-ACDE", "crash.B");
    let altered = SOLUTION_LINK.replace("n5", "n6");
    let form = format!("Name,Link\nBo Birch,{wrong}\nAda Ash,{SOLUTION_LINK}\nCy Cedar,{altered}");
    let (grades, messages) =
        canvas_grades("roster.csv", &["-", "--exercise", "exercise/two-leaders"], &form);
    assert_eq!(grades, "1,0", "{messages}");
}

#[test]
fn quoted_text_does_not_change_the_delimiter() {
    assert_eq!(students(&grade("Name,Link,Code\nAda,@@,\"a;\nb(\"\"c\"\");\nd;\"")), ["Ada+"]);
}

#[test]
fn a_title_is_not_shortened_silently() {
    let output = run_with_stdin(&["link", "-"], format!("title {}\nraft\n", "x".repeat(201)));
    assert!(stderr(&output).contains("shortened to 200 characters"), "{}", stderr(&output));
}
