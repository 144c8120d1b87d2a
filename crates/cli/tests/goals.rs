//! Tests of exercises whose goals or properties inspect node logs. Caching must not change the
//! results, and evaluation cost must be bounded.

use quorate_catalog::{PROTOCOLS, exercise_script};
use quorate_core::time::SECOND;
use quorate_core::{Language, NodeId};
use quorate_lesson::{Condition, Goal, Library, Rejection};
use quorate_scenario::decode;
use quorate_simulator::{Detail, FaultIntensity, Record, Run, Setup, generate_trial};

use crate::common::{parse_json_output, run_with_stdin, stdout, string};

#[test]
fn cached_evaluation_matches_uncached_evaluation() {
    let mut changes = 0;
    for protocol in PROTOCOLS {
        let trial = generate_trial(&Setup::new(*protocol, 3), FaultIntensity::Heavy);
        let mut run = Run::new(&trial.setup, &trial.actions);
        let mut lookahead_run = run.clone();
        lookahead_run.run_until(trial.end, 1_500, &mut Record::default());
        let mut operations = Vec::new();
        for node in (0..trial.setup.nodes).map(NodeId::new) {
            lookahead_run.world().visit_holdings(node, &mut |held, _| operations.push(held));
        }
        let mut clauses = vec!["A counts 1".to_owned(), "B counts 2".to_owned()];
        for operation in operations.iter().take(2) {
            clauses.extend(["1 have", "1 have committed"].map(|it| format!("{it} {operation}")));
        }
        // The last clause is never satisfied during the test, so the goal is evaluated after every
        // event.
        let text = clauses.join(" and ") + " and at 3600000";
        let goal = Goal::parse(&text, &trial.setup).expect(&text);
        let conditions = clauses.iter().map(|it| Condition::parse(it, &trial.setup).expect(it));
        let conditions: Vec<Condition> = conditions.collect();
        let (mut monitor, mut record) = (goal.monitor(), Record::new(Detail::All));
        while run.world().events() < lookahead_run.world().events() && run.step(&mut record) {
            for event in record.events.drain(..) {
                let previous_progress = monitor.progress().clone();
                monitor.observe(run.world(), &event);
                changes += usize::from(previous_progress != *monitor.progress());
                for (count, condition) in monitor.progress().counts.iter().zip(&conditions) {
                    let uncached_witnesses = condition.matching_nodes(run.world(), &event);
                    assert_eq!(count.is_met(), uncached_witnesses.is_some(), "{text}: {event:?}");
                    assert!(
                        count.nodes.is_empty() || Some(&count.nodes) == uncached_witnesses.as_ref()
                    );
                }
            }
        }
    }
    assert!(changes > 100, "{changes}");
}

#[test]
fn scanning_long_logs_counts_toward_the_work_limit() {
    let events_judged = |goal: &str| {
        let text = format!("raft n3 c16 x1 d1-1 k0 w1~10 goal {goal}");
        let scenario = decode(&text, PROTOCOLS).expect("a scenario").scenario;
        let library = Library { protocols: PROTOCOLS, script: exercise_script };
        let assignment =
            library.resolve_assignment(&scenario, Language::English).expect("an assignment");
        let judgment = assignment.exercise.expect("a goal").judge(&[], 10 * SECOND);
        assert_eq!(judgment.rejection, Some(Rejection::TooLong));
        judgment.world.events()
    };
    let (with_logs, without_logs) =
        (events_judged("3 have committed SET x 12345"), events_judged("3 leader"));
    assert!(3 * with_logs < 2 * without_logs, "{with_logs} and {without_logs} events");
}

/// Grades an exercise whose property exceeds the budget within a second if it copies whole nodes.
fn grade_with_large_nodes(goal: &str, check: &str) -> serde_json::Value {
    let script = format!(
        r#"custom nodes=2
0 goal {goal}
3100 end
--- protocol ---
fn on_start() {{ this.log = filled(900, #{{}}); set_timer("t", 10); }}
fn on_timer(name) {{
    this.at = now(); this.in1 = true; this.late = now() > 2000; set_timer("t", 10);
}}
fn invariant_p(nodes) {{ for i in 0..15 {{ for node in nodes {{ }} }} {check} }}"#
    );
    let link = stdout(&run_with_stdin(&["link", "-"], script));
    let output =
        run_with_stdin(&["grade", "-", "--json", "--exercise", link.trim()], link.as_str());
    parse_json_output(&output, &["rows"])["rows"][0].clone()
}

#[test]
fn named_fields_are_mentioned_if_the_goal_uses_a_property() {
    let row = grade_with_large_nodes("violated P", "nodes[0].late != true");
    assert_eq!(row["pass"], true, "{row}");
    assert!(string(&row["reason"]).contains("only the fields that it names"), "{row}");
}

#[test]
fn named_fields_do_not_hide_a_violation_that_whole_nodes_showed() {
    let row = grade_with_large_nodes("at 3000 and not violated P", "nodes[0][`in${1}`] != true");
    assert_eq!(row["judged"], false, "{row}");
    assert!(string(&row["reason"]).contains("too much protocol code"), "{row}");
}

#[test]
fn named_fields_have_a_budget_too() {
    let row = grade_with_large_nodes("at 3000", "nodes[0].at != -1 || nodes[0].log == []");
    assert!(string(&row["reason"]).contains("too much protocol code"), "{row}");
}
