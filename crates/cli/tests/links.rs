//! Tests of long links, and of links that point to a lesson's step.

use quorate_scenario::deflate::{Framing, pack};

use crate::common::{parse_json_output, quorate, run_with_stdin, stderr, stdout};

fn link_of(script: &str) -> String {
    let output = run_with_stdin(&["link", "-"], script);
    assert_eq!(output.status.code(), Some(0), "{}", stderr(&output));
    stdout(&output).trim_end().to_owned()
}

#[test]
fn only_a_link_beyond_the_limit_is_compressed() {
    for (language, prefix) in [("en", "1.raft."), ("zh-CN", "z1.")] {
        let copy = stdout(&quorate(&["script", "--steps", "raft/tour", "--language", language]));
        let link = link_of(&copy);
        assert!(link.starts_with(prefix), "{link}");
        let untitled = copy.lines().filter(|line| !line.starts_with("title "));
        assert!(stdout(&quorate(&["script", &link])).lines().eq(untitled), "{language}");
    }
}

/// A lesson that violates a property, and whose ordinary link has 9,858 characters.
fn long_violation() -> String {
    let steps = (10..20).map(|time| format!("{time} say: {}\n", "两个节点都会投票。".repeat(12)));
    let steps: String = steps.collect();
    format!("raft n2 c0 x1 d1-200 bug=r2\n{steps}300 crash B\n300 start B\n335 end\n")
}

#[test]
fn a_long_violation_has_a_replay_link() {
    let run = |text: &str| {
        let output = run_with_stdin(&["run", "-", "--json"], text);
        parse_json_output(&output, &["first_break"])["first_break"].clone()
    };
    let violation = run(&long_violation());
    let link = violation["link"].as_str().expect("a link");
    assert!(link.starts_with("z1."), "{link}");
    assert_eq!(run(link), violation);
}

#[test]
fn a_link_that_cannot_be_compressed_names_that_limit() {
    let steps = format!("100 say {}\n", "日".repeat(250)).repeat(29);
    let output = run_with_stdin(&["link", "-"], format!("raft\n{steps}"));
    assert_eq!(output.status.code(), Some(2));
    assert!(stderr(&output).contains("64000"), "{}", stderr(&output));
}

#[test]
fn a_truncated_link_is_not_mistaken_for_a_file() {
    let link = link_of(&format!("raft\n{}", "100 heal\n".repeat(1_000)));
    let output = quorate(&["run", &link[..link.len() / 2]]);
    assert_eq!(output.status.code(), Some(2));
    assert!(stderr(&output).contains("the link is truncated"), "{}", stderr(&output));
}

#[test]
fn code_replaces_the_protocol_in_a_compressed_link() {
    let actions = "100 heal\n".repeat(1_000);
    let link = link_of(&format!("custom n3\n{actions}--- protocol ---\nfn on_start() {{}}\n"));
    let url = format!("https://example.org/#/lab?s={link}&t=Kept");
    let code = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/released/custom/flooding.rhai");
    let script = stdout(&quorate(&["script", &url, "--code", code]));
    assert!(script.contains("title Kept") && script.contains(&actions), "{script}");
    assert!(script.ends_with(include_str!("released/custom/flooding.rhai")), "{script}");
}

#[test]
fn a_compressed_submission_is_graded_like_a_plain_one() {
    let solution =
        link_of("raft n3\n0 by Ada\n100 question Who?\n100 right B\n100 wrong A\n200 end");
    let packed = pack(solution.as_bytes(), Framing::Zlib);
    let list = format!("name,link\nAda,{solution}\nBob,z1.{packed}.end\n");
    let arguments = ["grade", "-", "--json", "--exercise", &solution];
    let report = parse_json_output(&run_with_stdin(&arguments, list), &["rows"]);
    assert_eq!(report["rows"][0]["judged"], true, "{report}");
    assert_eq!(report["rows"][1]["judged"], true, "{report}");
}

#[test]
fn a_picture_that_ignores_the_links_step_says_so() {
    let url = "https://example.org/#/lab?preset=raft/partition&stop=3";
    let linked = quorate(&["export", url, "--format", "svg"]);
    let plain = quorate(&["export", "raft/partition", "--format", "svg"]);
    assert_eq!(stdout(&linked), stdout(&plain));
    assert!(stderr(&linked).contains("--panel screen"), "{}", stderr(&linked));
    assert_eq!(stderr(&plain), "");
}

#[test]
fn an_error_quotes_the_line_as_typed() {
    let script = format!("raft n3\n100 say: Entry #1 sets match_ack.{}\n", " Long.".repeat(60));
    let error = stderr(&run_with_stdin(&["story", "-"], script));
    assert!(error.contains("100 say: Entry #1 sets match_ack."), "{error}");
}
