//! Checks that links from earlier releases still replay identically: each link in the golden list
//! must produce its recorded trace digest.
//!
//! Set `UPDATE_EXPECT=1` to append missing examples and bug scripts. Existing lines are never
//! changed, because users may have saved these links.

use std::collections::BTreeSet;
use std::path::Path;

use quorate_catalog::PROTOCOLS;
use quorate_scenario::{Scenario, link};

use crate::common::{Failures, end_time, run_scenario, scenario};

#[test]
fn old_links_replay() {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/golden/replays.txt");
    if std::env::var_os("UPDATE_EXPECT").is_some() {
        let mut list = std::fs::read_to_string(&path).expect("golden list exists");
        let existing_lines: BTreeSet<String> = list.lines().map(str::to_owned).collect();
        for line in links().into_iter().filter(|line| !existing_lines.contains(line)) {
            list.push_str(&line);
            list.push('\n');
        }
        std::fs::write(&path, list).expect("golden list is writable");
    }
    let list = std::fs::read_to_string(&path).expect("golden list exists");
    let mut failures = Failures::default();
    let mut count = 0;
    for line in list.lines().filter(|line| !line.starts_with('#')) {
        count += 1;
        let Some(scenario) = scenario(line, line, &mut failures) else { continue };
        let result = run_scenario(&scenario);
        let actual_digest = result.digest;
        let canonical = link(&scenario);
        failures.check(canonical == line, || format!("{line}\n  now serializes as {canonical}"));
        let is_safe = !scenario.setup.bugs.is_empty() || result.violated.is_empty();
        failures.check(is_safe && result.events > 0, || {
            format!("{line}\n  now violates {:?} in {} events", result.violated, result.events)
        });
        failures.check(scenario.digest == Some(actual_digest), || {
            format!("{line}\n  now has digest {actual_digest:x}")
        });
    }
    assert!(count >= PROTOCOLS.len());
    failures.report();
}

/// Returns a link for each example and each bug script. Every link includes a trace digest, and the
/// link for a bug script enables that bug.
fn links() -> Vec<String> {
    let mut links = Vec::new();
    let mut failures = Failures::default();
    for protocol in PROTOCOLS {
        let meta = protocol.meta();
        let examples = meta.examples.iter().map(|example| (example.script, None));
        let bugs = meta.bugs.iter().enumerate().map(|(bug, it)| (it.script, Some(bug)));
        for (text, bug) in examples.chain(bugs) {
            let Some(mut scenario) = scenario(meta.id, text, &mut failures) else { continue };
            if let Some(bug) = bug {
                scenario.setup.bugs = scenario.setup.bugs.with(bug, true);
            }
            let result = run_scenario(&scenario);
            // Some examples demonstrate a violation that occurs with no bug enabled.
            if scenario.setup.bugs.is_empty() && !result.violated.is_empty() {
                continue;
            }
            let (digest, end) = (Some(result.digest), Some(end_time(&scenario)));
            links.push(link(&Scenario { digest, end, ..scenario }));
        }
    }
    failures.report();
    links
}
