//! Replays the links of earlier releases. `tests/released.rs` describes the files.

use quorate_core::AnyProtocol;
use quorate_scenario::{Scenario, decode, link, script};
use quorate_simulator::PropertyStatus;

use crate::play;

// The files are embedded because the WebAssembly tests have no file system.
const LINKS: &str = include_str!("../../../../tests/released/links.txt");
const DIGESTS: &str = include_str!("../../../../tests/released/digests.txt");
const RUNS: &str = include_str!("../../../../tests/released/runs.txt");

/// A link, and its outcome in the release that recorded it.
pub struct ReleasedRun {
    /// The name of the example, bug or script.
    pub name: &'static str,
    /// The scenario as a link.
    pub link: &'static str,
    outcome: Outcome,
}

impl ReleasedRun {
    /// True if every run of the link uses this protocol.
    #[must_use]
    pub fn needs_only(&self, protocol: &dyn AnyProtocol) -> bool {
        let mut headers = self.link.trim_start_matches("1.").split("~vs.");
        headers.all(|header| header.split(['.', '~']).next() == Some(protocol.meta().id))
    }
}

/// Returns the records of all releases.
pub fn records() -> impl Iterator<Item = ReleasedRun> {
    assert!(LINKS.lines().count() > 570, "links.txt is missing entries");
    assert!(RUNS.lines().count() > 50, "runs.txt is missing entries");
    assert_eq!(DIGESTS.lines().count(), LINKS.lines().count());
    let early_records = LINKS.lines().zip(DIGESTS.lines()).map(|(link_line, digest_line)| {
        let [name, text, violated] = fields(link_line);
        let [digest_name, digests] = fields(digest_line);
        assert_eq!(digest_name, name, "digests.txt is out of order");
        [name, text, violated, digests]
    });
    early_records.chain(RUNS.lines().map(fields)).map(|[name, link, violated, digests]| {
        let outcome = Outcome { violated: violated.to_owned(), digests: digests.to_owned() };
        ReleasedRun { name, link, outcome }
    })
}

/// Replays the records, and reports every changed result with its new value.
pub fn assert_unchanged(
    records: impl Iterator<Item = ReleasedRun>,
    protocols: &[&'static dyn AnyProtocol],
) {
    let mut mismatches = Vec::new();
    for ReleasedRun { name, link: text, outcome } in records {
        let scenario = parse(name, text, protocols);
        assert_eq!(link(&scenario), text, "{name}");
        assert_eq!(parse(name, &script(&scenario), protocols), scenario, "{name} as a script");
        let actual = replay(scenario);
        if actual != outcome {
            mismatches.push(format!("{name}: {outcome:?} is now {actual:?}"));
        }
    }
    assert!(mismatches.is_empty(), "changed lines in tests/released:\n{}", mismatches.join("\n"));
}

/// Parses a link or script, and asserts that it produces no warnings.
#[must_use]
pub fn parse(name: &str, text: &str, protocols: &[&'static dyn AnyProtocol]) -> Scenario {
    let decoded = decode(text, protocols);
    let decoded = decoded.unwrap_or_else(|error| panic!("{name}: {error:?}\n{text}"));
    assert!(decoded.warnings.is_empty(), "{name}: {:?}", decoded.warnings);
    decoded.scenario
}

/// Splits a line at its tabs.
#[must_use]
pub fn fields<const N: usize>(line: &str) -> [&str; N] {
    let fields: Vec<&str> = line.split('\t').collect();
    fields.try_into().unwrap_or_else(|_| panic!("expected {N} fields: {line}"))
}

/// The result of a scenario, as comma-separated lists. For a comparison, they cover both runs.
#[derive(PartialEq, Eq, Debug)]
pub struct Outcome {
    /// The violated properties, in declaration order.
    pub violated: String,
    /// The trace digests.
    pub digests: String,
}

/// Runs a scenario to completion.
#[must_use]
pub fn replay(scenario: Scenario) -> Outcome {
    let (first, second) = scenario.split_runs();
    let (mut violated, mut digests) = (Vec::new(), Vec::new());
    for scenario in [first].into_iter().chain(second) {
        let run = play(&scenario);
        let verdicts = run.world().verdicts().iter();
        let violations = verdicts.filter(|verdict| verdict.status == PropertyStatus::Violated);
        violated.extend(violations.map(|verdict| verdict.property.id));
        digests.push(format!("{:016x}", run.world().digest()));
    }
    Outcome { violated: violated.join(","), digests: digests.join(",") }
}
