//! Control characters in input files must not reach the terminal.

use serde_json::json;

use crate::common::{parse_json_output, run_with_stdin, stderr, stdout};

/// Text with characters that could overwrite or forge a line of output: ESC, the C1 control
/// sequence introducer, a bidirectional override and line breaks.
const MALICIOUS_TEXT: &str = "k\u{1b}[31m\u{9b}2J\u{202e}\r\nforged";

fn report() -> String {
    let violation =
        json!({ "seed": 0, "time": 1, "property": MALICIOUS_TEXT, "link": MALICIOUS_TEXT });
    json!({
        "protocol": MALICIOUS_TEXT, "seeds": 1, "events": 1, "violations": [violation],
        "covers": [{ "first": 0, "last": 0, "step": 1 }], "versions": [MALICIOUS_TEXT, "other"],
    })
    .to_string()
}

#[test]
fn no_command_prints_control_characters_from_a_file() {
    let put = json!({
        "client": "X", "call":
            "put", "key": MALICIOUS_TEXT, "value": "a", "invoked": 0, "returned": 10,
    });
    let get = json!({
        "client": MALICIOUS_TEXT, "call":
            "get", "key": MALICIOUS_TEXT, "invoked": 20, "returned": 30,
        "answer": "b",
    });
    let history = format!("{put}\n{get}\n");
    let submissions_csv =
        format!("\"Name {MALICIOUS_TEXT}\",Link\n\"{MALICIOUS_TEXT}\",1.raft~1.end\n");
    for (arguments, input) in [
        ("check - --model kv", &history),
        ("check - --model kv --json", &history),
        ("merge -", &report()),
        ("merge - --json", &report()),
        ("grade -", &submissions_csv),
        ("grade - --json", &submissions_csv),
        ("grade - --csv", &submissions_csv),
        ("run -", &format!("raft {MALICIOUS_TEXT}")),
    ] {
        let output = run_with_stdin(&Vec::from_iter(arguments.split(' ')), input);
        let text = (stdout(&output) + stderr(&output).as_str()).replace("\"\r\n", "\"\n");
        assert!(text.contains("[31m"), "{arguments}: {text:?}");
        assert!(!text.contains(['\u{1b}', '\u{9b}', '\u{202e}', '\r']), "{arguments}: {text:?}");
        assert!(!text.contains("\nforged"), "{arguments}: {text:?}");
    }
}

#[test]
fn escaping_preserves_json_string_values() {
    let merged =
        parse_json_output(&run_with_stdin(&["merge", "-", "--json"], report()), &["protocol"]);
    assert_eq!(merged["protocol"], MALICIOUS_TEXT);
}
