//! Tests of what `quorate run` reports, such as pending properties and actions that had no effect.

use std::process::Output;

use serde_json::{Value, json};

use crate::common::{parse_json_output, quorate, run_with_stdin};

fn text(output: &Output) -> String {
    assert_eq!(output.stderr, b"", "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout.clone()).expect("valid UTF-8")
}

fn report(arguments: &[&str]) -> (Value, Option<i32>) {
    let output = quorate(&[&["run", "--json"], arguments].concat());
    (serde_json::from_str(&text(&output)).expect("JSON"), output.status.code())
}

/// After a partition, each side declares the other dead, and the membership never converges again.
const PENDING: &str = "swim.n5.c0.x2.w0.Bg13~300.cut.C-ABDE~2600.heal~24000.end";
/// Only the first action in this scenario has an effect.
const INEFFECTIVE: &str = "raft.n3.c1.x1.w0~50.fire.A.election~70.drop.B-A.1~300.fire.A.election\
                       ~400.drop.A-B.999~900.end";

#[test]
fn the_url_of_a_lesson_or_exercise_survives_prose() {
    for (url, name) in [
        ("#/lab?preset=raft/partition&amp;stop=3。", "raft/partition"),
        ("#/learn/majorities，然后回答问题。", "learn/majorities"),
        ("#/lab?preset=exercise/two-leaders.", "exercise/two-leaders"),
    ] {
        let script = |argument: &str| text(&quorate(&["script", argument]));
        assert!(script(name).contains("quorate 1"), "{name}");
        assert_eq!(script(&format!("https://example.org/{url}")), script(name));
    }
}

#[test]
fn pending_property_is_not_reported_as_holding() {
    let (pending, status) = report(&[PENDING]);
    assert_eq!(status, Some(0), "a pending property should not fail the run");
    assert_eq!(pending["verdicts"]["Accuracy"], "owed");
    let reason = "a fault, repair, command or late message affected the cluster";
    assert_eq!(
        pending["owed"]["Accuracy"],
        json!({ "since": 2_600_000, "due": 30_400_000, "reason": reason })
    );
    assert_eq!(pending["verdicts"]["Completeness"], "holds");
    assert!(pending["owed"].get("Completeness").is_none(), "{pending}");
    let printed = text(&quorate(&["run", PENDING]));
    assert!(printed.contains("pending since 2.6 s, deadline at 30.4 s"), "{printed}");
    // The property is violated once its deadline passes.
    let (overdue_report, status) = report(&[PENDING, "--until", "31000"]);
    assert_eq!((&overdue_report["verdicts"]["Accuracy"], status), (&json!("broken"), Some(1)));
    assert!(overdue_report["owed"].get("Accuracy").is_none(), "{overdue_report}");
    assert!(overdue_report["first_break"]["time"].as_u64() > Some(30_400_000), "{overdue_report}");
}

#[test]
fn ineffective_actions_are_reported_with_a_reason() {
    let (run_report, status) = report(&[INEFFECTIVE]);
    assert_eq!(status, Some(0));
    let reported = run_report["without_effect"].as_array().expect("an array");
    let reported: Vec<_> =
        reported.iter().map(|it| (it["time"].as_u64(), it["action"].as_str())).collect();
    let expected = [(70, "drop B-A 1"), (300, "fire A election"), (400, "drop A-B 999")];
    let expected = expected.map(|(time, action)| (Some(time * 1_000), Some(action)));
    assert_eq!(reported, expected);
    let printed = text(&quorate(&["run", INEFFECTIVE]));
    let reason = "Message 999 from A to B has not been sent yet (the latest is message 8)";
    assert_eq!(
        printed.matches(reason).count(),
        2,
        "expected in both the trace and the summary: {printed}"
    );
    let lines = text(&quorate(&["run", INEFFECTIVE, "--format", "ndjson"]));
    assert!(lines.contains(reason), "{lines}");
}

#[test]
fn expect_determines_the_exit_status() {
    let (reached, status) = report(&[INEFFECTIVE, "--expect", "1 leader"]);
    let expected = json!({ "condition": "1 leader", "reached": 90_953 });
    assert_eq!((&reached["expected"], status), (&expected, Some(0)));
    let (unreached_report, status) = report(&[INEFFECTIVE, "--expect", "2 leader"]);
    let expected = json!({ "condition": "2 leader", "reached": null });
    assert_eq!((&unreached_report["expected"], status), (&expected, Some(1)));
    // With `--expect`, property violations do not affect the exit status.
    let (violated, status) = report(&[PENDING, "--until", "31000", "--expect", "B at 20000"]);
    assert_eq!((&violated["expected"]["reached"], status), (&json!(20_000_000), Some(0)));
    assert!(violated["first_break"].is_object());
    let unknown = quorate(&["run", INEFFECTIVE, "--expect", "1 emperor"]);
    let stderr = String::from_utf8_lossy(&unknown.stderr).into_owned();
    assert_eq!(unknown.status.code(), Some(2));
    assert!(stderr.starts_with("error: --expect: unknown role “emperor”"), "{stderr}");
}

#[test]
fn hide_omits_a_message_kind() {
    let full_trace = text(&quorate(&["run", INEFFECTIVE, "-v"]));
    let filtered_trace = text(&quorate(&["run", INEFFECTIVE, "--hide", "heartbeat"]));
    // Heartbeats, heartbeat timers and heartbeat responses are hidden, but their effects are still
    // shown.
    assert!(full_trace.lines().count() > 2 * filtered_trace.lines().count(), "{filtered_trace}");
    assert!(
        full_trace.contains("timer expires: heartbeat")
            && !filtered_trace.contains("timer expires: heartbeat"),
        "{filtered_trace}"
    );
    assert!(filtered_trace.contains("B advances its commit index to 1"), "{filtered_trace}");
    assert!(
        filtered_trace.contains("C-A 2: Append OK") && !filtered_trace.contains("C-A 3: "),
        "{filtered_trace}"
    );
    // The trace shows the message ID that `drop` expects.
    let drop = INEFFECTIVE.replace("~70.drop.B-A.1", "~100.drop.A-C.2");
    assert!(full_trace.contains("A-C 2: AppendEntries #1"), "{full_trace}");
    let dropped = text(&quorate(&["run", &drop, "-v"]));
    assert!(!dropped.contains("A-C 2: AppendEntries #1"), "{dropped}");
    let unknown = quorate(&["run", INEFFECTIVE, "--hide", "beat"]);
    assert_eq!(unknown.status.code(), Some(2));
    let stderr = String::from_utf8_lossy(&unknown.stderr).into_owned();
    assert!(stderr.contains("heartbeat, ") && stderr.contains("kind “beat”"), "{stderr}");
}

#[test]
fn incidents_are_listed_with_their_verification() {
    let lines = text(&quorate(&["list", "incidents"]));
    let json: Value = serde_json::from_str(&text(&quorate(&["list", "--json"]))).expect("JSON");
    let incidents = json["incidents"].as_array().expect("an array");
    for (name, status, label) in [
        ("incident/etcd-741", "confirmed", "root cause confirmed"),
        ("incident/consul-5614", "unconfirmed", "unconfirmed"),
        ("incident/corosync-351", "hypothetical", "Hypothetical"),
    ] {
        let listed = incidents.iter().find(|it| it["name"] == name).expect(name);
        assert_eq!(listed["verification"], status);
        assert!(listed["verification_url"].as_str().is_some_and(|url| url.contains("/commit/")));
        assert!(lines.lines().any(|line| line.contains(name) && line.contains(label)), "{name}");
    }
}

#[test]
fn incident_runs_with_and_without_its_bug() {
    assert!(text(&quorate(&["list", "incidents"])).contains("incident/etcd-741"));
    let (comparison_report, status) = report(&["incident/etcd-741"]);
    assert_eq!(comparison_report["verdicts"]["ReadFresh"], json!("broken"));
    assert_eq!(comparison_report["beside"]["verdicts"]["ReadFresh"], json!("holds"));
    assert_eq!(status, Some(1));
}

/// B's clock runs behind, so the second write is lost and the read returns the first value.
const LOST_WRITE: &str =
    "nwr n3 c1 w0 Pversions-timestamp~0 jump B -2000~100 X A S1~400 X B S2~800 X C G~1500 end";

#[test]
fn an_anomaly_is_reported_as_occurred_with_a_replay() {
    let (run_report, status) = report(&[LOST_WRITE]);
    assert_eq!((&run_report["verdicts"]["LostWrite"], status), (&json!("holds"), Some(0)));
    let occurred = &run_report["occurred"]["LostWrite"];
    let link = occurred["link"].as_str().expect("a link");
    let time = occurred["time"].as_u64().expect("a time");
    assert_eq!(&report(&[link]).0["occurred"]["LostWrite"], occurred);
    let before = report(&[link, "--until", &format!("{time}u")]).0;
    assert_eq!(before["verdicts"]["LostWrite"], "unreached");
    assert!(!text(&quorate(&["run", LOST_WRITE])).contains(link));
    let printed = text(&quorate(&["run", LOST_WRITE, "--verbose"]));
    let mut lines = printed.lines().skip_while(|line| !line.contains("occurred    LostWrite "));
    let line = lines.next().expect("a verdict");
    assert!(line.contains(" ms:"), "{line}");
    assert!(lines.next().is_some_and(|line| line.ends_with(link)), "{printed}");
}

#[test]
fn a_history_that_is_not_linearizable_is_reported() {
    let (run_report, status) = report(&[LOST_WRITE]);
    assert_eq!((&run_report["history"]["linearizable"], status), (&json!(false), Some(0)));
    assert_eq!(run_report["history"]["response"]["operation"], "GET x");
    let link = run_report["history"]["response"]["link"].as_str().expect("a link");
    assert!(text(&quorate(&["run", link])).contains("history is not linearizable"));
    let with_synchronized_clocks = LOST_WRITE.replace("~0 jump B -2000", "");
    // Unlike a key-value store, Paxos responds to every write with the chosen value.
    for scenario in [&with_synchronized_clocks, "basic-paxos c2 w0~10 X A S1~500 Y B S2~1500 end"] {
        assert_eq!(report(&[scenario]).0["history"], json!({ "linearizable": true }));
    }
    assert_eq!(report(&["raft c0~500 end"]).0.get("history"), None);
}

#[test]
fn every_violation_has_its_own_replay() {
    let disk_wipe_scenario = "raft n3 c1 w0~100 fire A election~300 cut AB-C~400 X A S5~600 crash B\
                 ~610 disk B wipe~620 crash A~630 heal~640 start B~650 fire C election\
                 ~1200 ask X C G~2000 end";
    let (run_report, printed) =
        (report(&[disk_wipe_scenario]).0, text(&quorate(&["run", disk_wipe_scenario])));
    let violations = run_report["violations"].as_array().expect("an array");
    assert_eq!(violations[0], run_report["first_break"]);
    assert!(violations.iter().any(|it| it["property"] == "StateMachineSafety"), "{run_report}");
    for (position, violation) in violations.iter().enumerate() {
        let link = violation["link"].as_str().expect("a link");
        assert_eq!(&report(&[link]).0["violations"][position], violation);
        assert!(printed.contains(link), "{printed}");
    }
}

#[test]
fn actions_after_the_end_are_reported() {
    let script = "raft n3\n400 crash A\n300 crash B\n300 end";
    let skipped = report(&[script]).0["without_effect"].clone();
    assert_eq!((&skipped[0]["action"], skipped.get(1)), (&json!("crash A"), None));
    assert!(text(&quorate(&["run", script])).contains("no effect   400 ms crash A"));
    for until in ["100", "500"] {
        assert_eq!(report(&[script, "--until", until]).0.get("without_effect"), None);
    }
    for command in ["run", "export"] {
        let note = quorate(&[command, script, "--format", "ndjson"]).stderr;
        assert!(String::from_utf8_lossy(&note).contains("before this action: 400 crash A"));
    }
}

#[test]
fn a_misspelled_option_gets_a_suggestion() {
    for (option, suggestion, status) in [
        ("prevote-1", "did you mean prevote=1?", 3),
        ("br1", "write bug=r1", 3),
        ("seed7", "did you mean seed=7?", 3),
        ("heartbeat-40", "did you mean heartbeat=40?", 2),
    ] {
        let output = quorate(&["run", &format!("raft n3 {option}\n1000 end")]);
        let note = String::from_utf8_lossy(&output.stderr);
        assert!(note.contains(suggestion), "{note}");
        assert_eq!(output.status.code(), Some(status), "{option}");
    }
    let printed = text(&quorate(&["run", "raft n3 Pcheckquorum-1 Br1~1 end"]));
    assert!(
        printed.contains("settings    checkquorum=1") && printed.contains("  bug r1 "),
        "{printed}"
    );
}

#[test]
fn readable_spellings_convert_in_both_directions() {
    let script = "quorate 1\nnwr nodes=5 clients=2 seed=7 manual=1 w=1\n400ms crash A\n2s end\n";
    let link = text(&quorate(&["link", script]));
    assert_eq!(link.trim(), "1.nwr.n5.c2.x7.M1.Pw-1~400.crash.A~2000.end");
    assert_eq!(text(&quorate(&["script", link.trim(), "--readable"])), script);
    assert_eq!(text(&quorate(&["link", &script.replace("w=1", "Pw-1")])), link);
    assert!(text(&quorate(&["run", script])).contains("manual delivery"));
}

/// Minimizing this script until it fits in a link would take far longer than running it.
#[test]
fn a_violation_links_to_the_whole_run_if_minimization_is_slow() {
    let writes: Vec<_> = (0..700).map(|index| format!("{} X B S9", 500 + 60 * index)).collect();
    let script = format!(
        "raft n3 c2 workload=0 bug=r30\n100 fire A election\n300 Y A S1\n{}\n\
         42700 drop next A-X\n42710 ask X A A2\n45200 end",
        writes.join("\n")
    );
    let output = run_with_stdin(&["run", "-", "--json"], script);
    assert_eq!(output.status.code(), Some(1));
    let report = parse_json_output(&output, &[]);
    // Only a link with hundreds of actions is long enough to be compressed.
    let link = report["first_break"]["link"].as_str().expect("a link");
    assert!(link.starts_with("z1."), "{link}");
}

#[test]
fn duplicated_redirects_do_not_multiply() {
    for protocol in ["raft", "multi-paxos"] {
        for (rate, fault) in [(20, "cut A-X"), (100, "cut A-X"), (20, "block BCDEX-A")] {
            let setup = format!("{protocol} nodes=5 clients=1 duplicate={rate}%");
            let (report, _) =
                report(&[&format!("{setup} ~ 10 fire A election ~ 1s {fault} ~ 10s end")]);
            assert!(report["events"].as_u64() < Some(20_000), "{setup}, {fault}: {report}");
        }
    }
}

/// Stored grades depend on the runs of a lab, whose code has a checker.
#[test]
fn clients_of_a_lab_follow_duplicated_redirects() {
    let script = "custom n2 c1 w0 duplicate=100%\n10 ask X B G\n400 end\n--- protocol ---\n\
        fn on_request(it) { if me() == 0 { reply(it, 1); } else { redirect(it, 0); } }\n";
    let events = |checker: &str| {
        let output = run_with_stdin(&["run", "--json", "-"], format!("{script}{checker}"));
        parse_json_output(&output, &["events"])["events"].as_u64()
    };
    assert!(events("--- checker ---\nfn invariant_any(nodes) { true }\n") > events(""));
}

#[test]
fn duplicates_do_not_multiply_around_a_ring() {
    let (report, status) = report(&["ring-election n16 duplicate=100% ~ 10s end"]);
    assert!(status == Some(0) && report["events"].as_u64() < Some(5_000), "{report}");
}

/// A run whose messages multiply until it is stopped.
const FLOOD: &str = "1.rumor.n8.c16.w100u.Pperiod-10.Pk-8.Pmode-pushpull~3600000.end";

#[test]
fn unfinished_run_proves_no_safety_property() {
    let output = quorate(&["run", FLOOD, "--json"]);
    let report: Value = serde_json::from_slice(&output.stdout).expect("JSON");
    assert_eq!(report["unfinished"], true);
    assert_eq!(report["verdicts"]["KnowsExact"], "not_checked");
    assert_eq!(report["verdicts"]["Spread"], "holds", "it has already occurred");
}

#[test]
fn exploding_run_stops_at_the_message_limit() {
    for (command, status) in [("run", 3), ("explore", 2)] {
        let output = quorate(&[command, FLOOD, "--quiet"]);
        let warning = String::from_utf8_lossy(&output.stderr);
        assert!(warning.contains("message limit reached"), "{warning}");
        assert_eq!(output.status.code(), Some(status));
    }
    // As many messages may accumulate slowly at a paused node, and be answered all at once.
    let backlog = "raft n3 c0 d1 heartbeat=5 ~ 10 fire A election ~ 1s pause C ~ 300s resume C";
    assert_eq!(report(&[backlog]).1, Some(0));
}
