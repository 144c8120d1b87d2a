//! Tests that expensive code is metered and that metering preserves semantics.

use quorate_simulator::{Record, Run, Timeline, Timestamp};

use crate::{console_lines, run, scenario, violations};

/// Each event costs about 60,000 operations.
const EXPENSIVE_PROTOCOL: &str = r#"fn on_start() { set_timer("t", 100); }
    fn on_timer(name) { for i in 0..10000 { i + 1; } set_timer("t", 100); }"#;

#[test]
fn large_data_is_charged_wherever_it_is_copied() {
    for statement in [
        "let b = a",
        "let b = whole",
        "this.a == 1",
        "[this.a]",
        "identity(this)",
        "for entry in this.a { break; }",
        "`${a}`",
        "a.to_string()",
        "to_string(a)",
        "a.extract(0).len()",
        "nested.all(|element| true)",
        "[1].all(|x| a != x)",
        "filled(2000, #{ a: 1 })",
        "[].pad(2000, #{ a: 1 })",
        "LARGE[0]",
    ] {
        let code = format!(
            "const LARGE = filled(2000, #{{ a: 1 }});
            fn identity(x) {{ x }}
            fn on_start() {{
                let a = LARGE; let whole = a; let nested = [a]; this.a = a;
                for i in 0..COUNT {{ {statement}; }}
            }}"
        );
        let check = |count| violations(&run("n1", &code.replace("COUNT", count)).0).concat();
        assert_eq!(check("2"), "", "{statement}");
        assert!(check("50").contains("line 5: the call exceeded the limit"), "{statement}");
    }
}

#[test]
fn long_strings_are_charged_for_every_operation() {
    let code =
        "fn on_start() { let s = \"\"; s.pad(60000, \"x\"); for i in 0..99 { s[5] = 'y'; } }";
    assert!(violations(&run("n1", code).0).concat().contains("100000 operations"));
}

#[test]
fn properties_share_a_budget_for_each_event() {
    let code = r#"fn on_start() { for i in 0..COUNT { send(0, #{ type: "M" }); } }
        fn invariant_slow(nodes, event) { if event.type == "send" { for i in 0..20000 {} } }"#;
    let check = |count| violations(&run("n2", &code.replace("COUNT", count)).0).concat();
    assert_eq!(check("9"), "", "each node's handler has its own budget");
    assert!(check("40").contains("their shared limit of 600000 operations"));
}

#[test]
fn replays_respect_the_work_budget() {
    let setup = scenario("n1", EXPENSIVE_PROTOCOL).setup;
    let end = Timestamp::at(60_000_000);
    let mut run = Run::new(&setup, &[]);
    assert!(!run.run_until(end, 5_000, &mut Record::default()));
    assert!(run.world().events() < 10, "{}", run.world().events());

    let mut timeline = Timeline::new(&setup, &[]);
    assert!(!timeline.seek_timestamp(end, 5_000));
    assert_eq!(timeline.world().work(), run.world().work());
    let (world, _) = timeline.replay_range(end.tick - 1, end.tick, 5_000);
    assert!(world.events() < 30, "{}", world.events());
}

#[test]
fn rewinding_replays_few_expensive_events() {
    let mut timeline = Timeline::new(&scenario("n1", EXPENSIVE_PROTOCOL).setup, &[]);
    timeline.seek_event(20);
    let work = timeline.world().work();
    // After `rebuild_window`, the buffer of recent events contains exactly the events that had to
    // be replayed.
    let mut restored = timeline.checkpoint();
    restored.rebuild_window();
    assert!(restored.window().events.len() <= 2, "{}", restored.window().events.len());
    restored.seek_event(3);
    restored.seek_event(20);
    assert_eq!(restored.world().work(), work);
}

#[test]
fn metering_preserves_semantics() {
    for (statements, expected) in [
        ("let a = [this.n]; a[0] += 1; a", "[8]"),
        (
            "let a = []; a.push(this.m); a[0].list[0] += 1; [a, this.m.list]",
            "[[#{list: [2, 2]}], [1, 2]]",
        ),
        ("let a = []; a.push(#{ n: this.n }); a[0].n += 1; a", "[#{n: 8}]"),
        ("let a = []; a += this.m.list; a.push(ONE); a[0] += 1; a[2] += 1; a", "[2, 2, 2]"),
        ("let a = [1]; push(a, 2); let b = [3]; push(b, a.len()); [a, b]", "[[1, 2], [3, 2]]"),
        ("let i = 1; [this.m.list[i - 1], this.m.list[-1], this.m.list[i - 2]]", "[1, 2, 2]"),
        ("let k = \"n\"; [this[k], this.none, this.none?.x, this.none ?? 3]", "[7, (), (), 3]"),
        ("let s = \"ab\"; [s[1], s.len(), this.m.len(), -this.n]", "['b', 2, 1, -7]"),
        ("let t = 0; for (x, i) in this.m.list { t += x * i; } t", "2"),
        ("let m = this.m; [1, 2].map(|x, i| x + m.list[i]).reduce(|t, x| t + x, 0)", "6"),
        ("this.m.list.extract(1)[0] + this.m?.list?.get(0)", "3"),
        ("switch this.n { 7 if this.m.list.len() > 1 => `${this.m.list[1]}`, _ => 0 }", "2"),
    ] {
        let code = format!(
            "const ONE = 1;
            fn on_start() {{ this.n = 7; this.m = #{{ list: [1, 2] }}; this.show(this.f()); }}
            fn show(result) {{ print(result); }}
            fn f() {{ {statements} }}"
        );
        let (world, record) = run("n1", &code);
        assert_eq!(violations(&world), [""; 0], "{statements}");
        assert_eq!(console_lines(&record), [format!("A:3 {expected}")], "{statements}");
    }
}

#[test]
fn property_mutations_do_not_affect_later_calls() {
    for change in ["nodes[0].n = 9", "nodes.clear()", "clear(nodes)", "nodes[0].spoil()"] {
        let code = format!(
            "fn on_start() {{ this.n = 1; set_timer(\"t\", 5); }}
            fn spoil() {{ this.n = 9; }}
            fn invariant_intact(nodes, event) {{ let n = nodes[0].n; {change}; n == 1 }}"
        );
        assert_eq!(violations(&run("n2", &code).0), [""; 0], "{change}");
    }
}
