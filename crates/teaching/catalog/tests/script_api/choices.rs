//! Tests for prompts and synchronous rounds.

use std::collections::BTreeSet;

use quorate_core::Language::English;
use quorate_model_checker::{Exploration, Limits, StateSpace, Status};
use quorate_simulator::{PropertyStatus, Record, Run, Timestamp};

use super::{assert_contains, narration, play, scenario};

const TWO_DIGITS: &str = r#"const PROTOCOL = #{ nodes: 1, prompts: true };
    fn on_start() {
        this.sum = 0;
        for weight in [10, 1] { ask(weight, `Times ${weight}?`, ["0", "1", #{ text: "2" }]); }
    }
    fn on_answer(weight, index) { this.sum += weight * index; print(`sum ${this.sum}`); }
    fn invariant_avoids(nodes) { nodes[0].sum != 21 }"#;

/// Returns whether a property can be violated, after checking that the counterexample replays.
fn can_fail(code: &str, timers: Option<u16>) -> bool {
    let setup = scenario("", code).setup;
    let space = StateSpace::at_time(&setup, &[], Timestamp::at(1)).expect("the nodes start");
    let mut exploration = Exploration::new(space, Limits { timers, ..Limits::default() });
    while exploration.advance(1_000) == Status::Running {}
    let Some(found) = exploration.first_violation() else { return false };
    let replay = found.replay.as_ref().expect("a replay");
    let mut run = Run::new(&setup, &replay.actions);
    run.run_until(replay.end, u64::MAX, &mut Record::default());
    assert!(run.world().verdicts().iter().any(|it| it.status == PropertyStatus::Violated));
    true
}

#[test]
fn prompts_open_in_order_until_they_are_answered() {
    let question =
        |script| Some(play(script, TWO_DIGITS).world().prompt()?.1.question.render(English));
    assert_eq!(question("n1~0 end").as_deref(), Some("Times 10?"));
    assert_eq!(question("n1~1 end").as_deref(), Some("Times 1?"));
    for script in ["n1~2 end", "n1~0 choose A 1~0 end", "n1~1 crash A~1 end"] {
        assert_eq!(question(script), None, "{script}");
    }
    let answered = play("n1~1 choose A 1~2 choose A 2", TWO_DIGITS);
    assert_contains(&narration(&answered, English), "sum 12");
}

#[test]
fn the_seed_chooses_without_a_reader() {
    let run = |seed| narration(&play(&format!("seed={seed}"), TWO_DIGITS), English);
    assert_eq!((0..80).map(run).collect::<BTreeSet<_>>().len(), 9);
}

#[test]
fn the_model_checker_tries_every_option_without_spending_timeouts() {
    for sum in [1, 2, 3, 10, 11, 12, 20, 21, 22] {
        assert_eq!(can_fail(&TWO_DIGITS.replace("21", &sum.to_string()), Some(0)), sum != 3);
    }
}

#[test]
fn messages_arrive_within_their_synchronous_round() {
    let code = r#"const PROTOCOL = #{ prompts: true, synchronous: true };
        fn on_start() { this.round = 0; this.begin(); }
        fn begin() { this.heard = 0; set_timer("round", 100); ask((), "Value?", ["0", "1"]); }
        fn on_answer(subject, index) { broadcast(#{ type: "Value", round: this.round }); }
        fn on_message(from, msg) { assert(msg.round == this.round); this.heard += 1; }
        fn on_timer(name) {
            assert(this.heard == 2);
            this.round += 1;
            if this.round < 2 { this.begin(); }
        }"#;
    assert!(!can_fail(code, None));
    assert!(can_fail(&code.replace("synchronous: true", ""), None));
    let never_ends = "fn invariant_running(nodes) { !nodes.all(|it| it.round == 2) }";
    assert!(can_fail(&format!("{code} {never_ends}"), None));
}

#[test]
fn open_prompts_count_toward_the_size_of_the_state() {
    for (state, subject, halts) in [(0, 4000, false), (0, 9000, true), (3000, 4000, true)] {
        let code = format!(
            r#"const PROTOCOL = #{{ prompts: true }};
            fn on_start() {{
                this.table = filled({state}, 1);
                for i in 0..2 {{ ask(filled({subject}, 1), "Keep it?", ["yes", "no"]); }}
            }}
            fn on_answer(subject, index) {{}}"#
        );
        let text = narration(&play("n1~5 end", &code), English);
        assert_eq!(text.contains("open prompts exceed"), halts, "{text}");
    }
}
