//! Tests what a student reads after a mistake.

use quorate_core::Language::English;
use quorate_custom_protocol::check;
use quorate_guided_labs::{Counterexample, Step};
use quorate_scenario::limits::LINK_CHARACTERS_MAX;
use quorate_scenario::{decode, link};
use quorate_test_tiers::sample;

use crate::runner::replay;
use crate::{all_steps, patched_solution, solution, step, test_run};

fn first_failure(step: Step, test: &str, code: &str) -> Option<Counterexample> {
    let run = test_run(step, code).with_runs(|it| if it.id.contains(test) { 2 } else { 0 });
    let mut run = run.without_minimization().stop_at_first_failure();
    let failure = run.finish().first_failure()?.1.original.clone();
    let script = link(&decode(&failure.script, &[]).expect("a valid script").scenario);
    assert!(script.len() <= LINK_CHARACTERS_MAX, "{step}: {}", script.len());
    let shared = Counterexample { script, ..failure };
    assert!(replay(&shared).contains(&&*shared.property), "{step}: {:?}", shared.message);
    Some(shared)
}

#[test]
fn first_message_names_the_cause_and_the_failure_fits_in_a_link() {
    let mut problems = Vec::new();
    let slips = include_str!("../slips.txt").lines().filter(|it| !it.starts_with('#'));
    let simulated = sample(slips.clone(), 7);
    for line in slips {
        let [name, old, new, expected] = line.split(" ¦ ").collect::<Vec<_>>()[..] else {
            panic!("invalid line: {line}");
        };
        let (name, test) = name.split_once(' ').unwrap_or((name, ""));
        let code = patched_solution(step(name), &[(old, new)]);
        let message = match check(&code).unwrap_or_else(|error| vec![error]).first() {
            Some(diagnostic) => Some(diagnostic.render(English)),
            None if !simulated.contains(&line) => continue,
            None => first_failure(step(name), test, &code).map(|it| it.message.get(English).into()),
        };
        if !message.as_ref().is_some_and(|it| it.contains(expected)) {
            problems.push(format!("{line}: {message:?}"));
        }
    }
    assert!(problems.is_empty(), "{problems:#?}");
}

#[test]
fn starters_and_solutions_have_no_warnings() {
    let alternatives = [
        include_str!("../solutions/raft-alternative.rhai"),
        include_str!("../solutions/paxos-alternative.rhai"),
    ];
    let programs = all_steps().flat_map(|step| [step.starter(English), solution(step)]);
    for code in programs.chain(alternatives.map(str::to_owned)) {
        assert_eq!(check(&code), Ok(Vec::new()), "{code}");
    }
}

#[test]
fn paxos_failure_lists_promises_and_accepted_values() {
    let step = step("paxos/3");
    let failure = first_failure(step, "", &step.starter(English)).expect("a failure");
    let lines: Vec<_> = failure.ballots.lines(English).collect();
    assert!(lines[0].contains(" accepted ") && lines[1].contains(" promised"), "{lines:?}");
}

#[test]
fn timeout_may_be_drawn_by_the_solution() {
    let code = patched_solution(step("raft/1"), &[("300, 600", "300 + random(300)")]);
    assert_eq!(first_failure(step("raft/1"), "lockstep", &code), None);
}

#[test]
fn stalled_ring_is_traced_to_its_token() {
    let step = step("token-ring/3");
    for (handler, addition, expected) in [
        ("fn on_token(token) {", r#"cancel_timer("resend");"#, "no longer has a timer"),
        ("fn on_timer(name) {", r#"if true { return set_timer("resend", 200); }"#, "stuck at"),
    ] {
        let code = patched_solution(step, &[(handler, &format!("{handler} {addition}"))]);
        let failure = first_failure(step, "outage", &code).expect(addition);
        assert!(failure.message.get(English).contains(expected), "{:?}", failure.message);
    }
}
