//! Chooses the seed of a run that the page starts. The seed is part of the run's link, so a link
//! replays the same run whatever the search would choose.

use quorate_core::time::SECOND;
use quorate_core::{Kind, Mark, Outcome, Stake, Tick, Tone};
use quorate_scenario::Scenario;
use quorate_simulator::{Detail, Event, EventKind, Packet, Record, Run, Setup};

/// The limits of a search, which blocks the page.
const SEEDS_MAX: u64 = 128;
const EVENTS_MAX: usize = 500;
/// By this time, the request of a new run has completed.
const OPENING_END: Tick = 3 * SECOND / 2;

/// Returns the scenario with the first suitable seed, counting up from its own. A chosen seed
/// therefore chooses itself after a reload. If none is suitable, the scenario stays as it is.
pub(super) fn choose_seed(scenario: Scenario, is_suitable: fn(&Scenario) -> bool) -> Scenario {
    for offset in 0..SEEDS_MAX {
        let setup = Setup { seed: scenario.setup.seed.wrapping_add(offset), ..scenario.setup };
        let candidate = Scenario { setup, ..scenario.clone() };
        if is_suitable(&candidate) {
            return candidate;
        }
    }
    scenario
}

/// The events of a run before `end`, which are simulated as they are needed.
pub(super) fn events(scenario: &Scenario, end: Tick) -> impl Iterator<Item = Event> {
    let mut run = Run::unchecked(&scenario.setup, &scenario.actions);
    let mut record = Record::new(Detail::All);
    let steps = std::iter::from_fn(move || {
        run.next_tick().filter(|tick| *tick < end)?;
        run.step(&mut record);
        Some(std::mem::take(&mut record.events))
    });
    steps.take(EVENTS_MAX).flatten()
}

/// Chooses a seed with which a new run shows the textbook case: no rival, rejection, redirect or
/// retry. A script keeps its seed, because its handlers are too slow for a search.
#[must_use]
pub fn textbook_case(scenario: Scenario) -> Scenario {
    if scenario.setup.protocol.source().is_some() {
        return scenario;
    }
    choose_seed(scenario, is_textbook_case)
}

fn is_textbook_case(scenario: &Scenario) -> bool {
    let kinds = scenario.setup.protocol.meta().message_kinds;
    let mut candidacies = 0;
    events(scenario, OPENING_END).all(|event| {
        let stakes = event.rules.iter().filter_map(|fired| fired.rule.stake);
        candidacies += stakes.filter(|stake| *stake == Stake::Candidacy).count();
        candidacies <= 1 && !is_detour(&event, kinds)
    })
}

fn is_detour(event: &Event, kinds: &[Kind]) -> bool {
    let is_rejection = |packet: &Packet| match packet {
        Packet::Message(message) => {
            kinds.get(message.kind()).is_some_and(|kind| kind.tone == Tone::Rejection)
        }
        Packet::Reply(reply) => !matches!(reply.outcome, Outcome::Done(_)),
        Packet::Request(_) => false,
    };
    let mut marks = event.rules.iter().filter_map(|fired| fired.rule.mark);
    matches!(event.kind, EventKind::ClientTimeout)
        || event.sent.iter().any(|sent| is_rejection(&sent.packet))
        || marks.any(|mark| matches!(mark, Mark::TwoLeaders | Mark::Rollback | Mark::Fault))
}

#[cfg(test)]
mod tests {
    use quorate_catalog::PROTOCOLS;
    use quorate_simulator::Timestamp;

    use super::*;
    use crate::Session;

    /// The start of the IDs of the rules that a detour fires. The search does not know them.
    const DETOURS: [&str; 3] = ["REJECTS", "REFUSES", "REDIRECTS"];
    const CANDIDACIES: [&str; 2] = ["STARTS_ELECTION", "PREPARES"];

    #[test]
    fn a_new_run_is_the_textbook_case() {
        for protocol in PROTOCOLS {
            for seed in quorate_test_tiers::seeds(3, 200) {
                let scenario = Session::new_run(*protocol, seed * SEEDS_MAX).scenario();
                let link = quorate_scenario::link(&scenario);
                assert!(is_textbook_case(&scenario), "{link}");
                let reloaded = Session::new_run(*protocol, scenario.setup.seed).scenario();
                assert_eq!(reloaded.setup.seed, scenario.setup.seed, "{link}");
                let mut record = Record::new(Detail::All);
                let mut run = scenario.start();
                run.run_until(Timestamp::at(OPENING_END), u64::MAX, &mut record);
                let rules = record.events.iter().flat_map(|it| &it.rules).map(|it| it.rule.id);
                let rules: Vec<_> = rules.collect();
                for detour in DETOURS {
                    assert!(!rules.iter().any(|id| id.starts_with(detour)), "{link}");
                }
                let candidacies = rules.iter().filter(|id| CANDIDACIES.contains(id));
                assert!(candidacies.count() <= 1, "{link}");
            }
        }
    }
}
