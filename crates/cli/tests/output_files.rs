//! Tests of the rule for options that write files.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Output;

use crate::common::{command, quorate, stderr, stdout};

const GRADE: &str = "grade --lab broadcast/1 --seeds 1..2";
const STALE_READ: &str = "0 :invoke :write 1\n0 :ok :write 1\n1 :invoke :read nil\n1 :ok :read 2";

/// A directory with the failing solutions `ada.rhai` and `bo.rhai`.
struct Class(PathBuf);

impl Class {
    fn new(name: &str) -> Self {
        let class = Self(Path::new(env!("CARGO_TARGET_TMPDIR")).join(name));
        let _ = fs::remove_dir_all(&class.0);
        fs::create_dir_all(&class.0).expect("a writable directory");
        let starter = stdout(&quorate(&["labs", "broadcast/1", "--starter"]));
        for student in ["ada", "bo"] {
            class.write(&format!("{student}.rhai"), &format!("{starter}// By {student}\n"));
        }
        class
    }

    fn write(&self, file: &str, text: &str) {
        fs::write(self.0.join(file), text).expect("a writable file");
    }

    fn read(&self, file: &str) -> Option<String> {
        fs::read_to_string(self.0.join(file)).ok()
    }

    fn run(&self, arguments: &str) -> Output {
        let mut command = command(&Vec::from_iter(arguments.split(' ')));
        command.current_dir(&self.0).output().expect("the command starts")
    }

    /// Saves a student's failure, and returns the file's text.
    fn counterexample(&self, student: &str) -> String {
        let output = self.run(&format!("{GRADE} {student}.rhai --counterexample failure.txt"));
        assert_eq!(output.status.code(), Some(1), "{}", stderr(&output));
        self.read("failure.txt").expect("a counterexample")
    }

    fn assert_keeps(&self, file: &str, arguments: &str, reason: &str) {
        let before = self.read(file);
        let output = self.run(arguments);
        assert!(self.read(file) == before, "{arguments} changed {file}");
        assert_eq!(output.status.code(), Some(2), "{arguments}");
        assert!(stderr(&output).contains(reason), "{arguments}: {}", stderr(&output));
    }
}

#[test]
fn a_forgotten_file_name_never_costs_a_submission() {
    let class = Class::new("forgotten-name");
    let counterexample = class.counterexample("ada");
    let (_, scenario) = counterexample.split_once('\n').expect("several lines");
    class.write("scenario.txt", scenario);
    class.write("renamed.txt", &counterexample);
    class.write("failure.txt", &counterexample.replace("By ada", "Fixed by ada"));

    // The shell has expanded a pattern, so the first submission is the option's value.
    for option in ["--counterexample", "--resume"] {
        for first in ["ada.rhai", "scenario.txt", "renamed.txt", "failure.txt"] {
            let arguments = format!("{GRADE} {option} {first} bo.rhai");
            class.assert_keeps(first, &arguments, "not its own output");
        }
    }
}

#[test]
fn a_counterexample_replaces_an_empty_file_and_an_earlier_counterexample() {
    let class = Class::new("own-output");
    class.write("failure.txt", "");
    assert!(class.counterexample("ada").contains("// By ada"));
    assert!(class.counterexample("bo").contains("// By bo"));
}

#[test]
fn no_option_replaces_an_input() {
    let class = Class::new("inputs");
    class.counterexample("ada");
    class.write("blank.rhai", "");
    class.write("history.svg", STALE_READ);
    for (file, arguments) in [
        ("failure.txt", format!("{GRADE} failure.txt --counterexample ./failure.txt")),
        ("blank.rhai", format!("{GRADE} blank.rhai --resume blank.rhai")),
        ("both.txt", format!("{GRADE} ada.rhai --resume both.txt --counterexample both.txt")),
        ("history.svg", "check history.svg --model register --svg history.svg".to_owned()),
    ] {
        class.assert_keeps(file, &arguments, "an input");
    }
}

#[test]
fn a_named_destination_is_replaced_as_documented() {
    let class = Class::new("destinations");
    class.write("history.edn", STALE_READ);
    for (file, arguments, content) in [
        ("old.SVG", "check history.edn --model register --svg old.SVG", "<svg"),
        ("quorate.1", "man --output .", ".SH EXAMPLES"),
    ] {
        class.write(file, "earlier content");
        class.run(arguments);
        assert!(class.read(file).is_some_and(|text| text.contains(content)), "{arguments}");
    }
}
