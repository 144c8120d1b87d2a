//! Tests for handlers, state, metadata and views.

use quorate_core::{Language, Shape, Value};
use quorate_custom_protocol::{TokenKind, compile, state, tokenize};
use quorate_simulator::{Record, Run, Timestamp};

use crate::{RAFT, console_lines, run, scenario, violations};

#[test]
fn instrumentation_preserves_syntax() {
    let (world, record) = run("n1", include_str!("../protocols/syntax.rhai"));
    assert_eq!(violations(&world), [""; 0]);
    assert_eq!(console_lines(&record), ["A:30 #{a;{: [1, [3]], b: 'x'}"]);
}

/// The sandbox replaces the search for a string, but not the search for a number.
#[test]
fn index_of_counts_a_negative_start_from_the_end() {
    let code = r#"fn on_start() {
        let starts = [-9223372036854775807 - 1, -4, -3, -2, -1, 0, 1, 2, 3, 9223372036854775807];
        print(starts.map(|start| ["a", "a", "b"].index_of("a", start)));
        print(starts.map(|start| [1, 1, 2].index_of(1, start)));
    }"#;
    let indices = "[0, 0, 0, 1, -1, 0, 1, -1, -1, -1]";
    assert_eq!(console_lines(&run("n1", code).1), [3, 4].map(|line| format!("A:{line} {indices}")));
}

#[test]
fn replace_leaves_an_empty_string_empty() {
    let code = r#"fn on_start() { for s in ["", "ab"] { s.replace("", "-"); print(`<${s}>`); } }"#;
    assert_eq!(console_lines(&run("n1", code).1), ["A:1 <>", "A:1 <-a-b->"]);
}

#[test]
fn a_character_equals_its_string_inside_collections() {
    let code = r#"fn on_start() {
        print(['a' == "a", ['a'] == ["a"], #{ x: "a" } == #{ x: 'a' }, 'a' in ["a"]]);
        print([['a'] == ["ab"], 'a' in [""], ['a', 'b'].index_of("b")]);
    }"#;
    assert_eq!(
        console_lines(&run("n1", code).1),
        ["A:2 [true, true, true, true]", "A:3 [false, false, 1]"]
    );
}

const COUNTER: &str = r#"
    fn on_start() { print(`${this.disk.count} ${this.count}`); }
    fn on_request(request) {
        this.count = 1;
        this.disk.count = request.value;
        send(1, #{ type: "Stored" });
    }
    fn on_message(from, msg) { print(`from ${name(from)}`); }"#;

#[test]
fn only_synced_disk_state_survives_a_crash() {
    let crash_at = |time| {
        let script = format!("n2 w0 d10-10 k50-50~0 X A S7~{time} crash A~200 start A");
        console_lines(&run(&script, COUNTER).1).split_off(2)
    };
    assert_eq!(crash_at(100), ["B:8 from A", "A:2 7 "]);
    assert_eq!(crash_at(30), ["A:2  "]);
}

#[test]
fn timers_can_be_reset_and_canceled() {
    let code = r#"
        fn on_start() {
            set_timer("a", 10); set_timer("a", 30); set_timer("b", 20); set_timer("c", 40);
        }
        fn on_timer(name) { print(`${name} ${now()}`); cancel_timer("c"); }"#;
    assert_eq!(console_lines(&run("n1", code).1), ["A:5 b 20", "A:5 a 30"]);
}

#[test]
fn random_choices_follow_the_seed_and_do_not_repeat_effects() {
    let code = "fn on_start() { this.n = (this.n ?? 0) + 1; print(this.n); \
        print([random(1000), random(1000), this.n]); }";
    let output = |seed| console_lines(&run(&format!("n1 x{seed}"), code).1);
    assert_eq!(output(1), output(1));
    assert_ne!(output(1), output(2));
    assert!(
        matches!(&output(1)[..], [first, second] if first == "A:1 1" && second.ends_with(" 1]"))
    );
}

#[test]
fn snapshots_and_threads_continue_identically() {
    let setup = scenario("n3", RAFT).setup;
    let finish = move |mut run: Run| {
        run.run_until(Timestamp::at(1_500_000), u64::MAX, &mut Record::default());
        (run.world().digest(), run.world().processes()[0].node.digest())
    };
    let mut original = Run::new(&setup, &[]);
    original.run_until(Timestamp::at(900_000), u64::MAX, &mut Record::default());
    let snapshot = original.clone();
    let expected = finish(original);
    assert_eq!(finish(snapshot), expected);
    let other_thread_result =
        std::thread::scope(|scope| scope.spawn(|| finish(Run::new(&setup, &[]))).join());
    assert_eq!(other_thread_result.ok(), Some(expected));
}

#[test]
fn digest_depends_only_on_the_content_of_the_state() {
    let digest = |body: &str| {
        let code = format!(
            "fn on_start() {{ this.a = [1, 2]; this.b = 0; set_timer(\"t\", 1); }} \
            fn on_timer(name) {{ {body} }}"
        );
        run("n1", &code).0.processes()[0].node.digest()
    };
    assert_eq!(digest(""), digest("this = #{ b: 0, disk: #{}, a: [1] + [2] };"));
    let changes =
        ["", "this.a.pop()", "this.a[1] = ()", "this.c = this.remove(\"b\")", "this.a = #{}"];
    let distinct: std::collections::BTreeSet<u64> = changes.map(digest).into();
    assert_eq!(distinct.len(), changes.len());
}

#[test]
fn metadata_comes_from_the_source() {
    let meta = compile(RAFT).expect("valid code").meta();
    let kinds: Vec<_> = meta.message_kinds.iter().map(|kind| kind.id).collect();
    assert_eq!(kinds, ["request-vote", "append-entries", "rejected", "vote", "appended", "other"]);
    assert_eq!(meta.timers.iter().map(|it| it.id).collect::<Vec<_>>(), ["election", "heartbeat"]);
    let roles: Vec<_> = meta.roles.iter().map(|role| role.id).collect();
    assert_eq!(roles, ["follower", "leader", "candidate"]);
}

#[test]
fn manual_delivery_selects_messages_by_type() {
    let script = "n3 w0 manual=1~10 fire B election~20 deliver B-C request-vote~30 deliver C-B vote\
        ~40 drop all any-any append-entries~50 end";
    let (world, _) = run(script, RAFT);
    assert_eq!(world.leader().map(quorate_core::NodeId::index), Some(1));
    assert_eq!(world.in_flight().filter(|flight| flight.is_waiting()).count(), 1);
}

#[test]
fn conventional_fields_are_displayed() {
    let (world, _) = run("n3 w0~1 fire A election~300 X A S5~600 end", RAFT);
    let process = &world.processes()[0];
    let view = process.node.view(&world.setup().parameters);
    assert_eq!((view.role.shape, view.epoch), (Shape::DoubleRing, 1));
    assert_eq!(view.headline.render(Language::English), "term 1");
    let cell =
        |it: &quorate_core::Cell| (it.value.render(Language::English), it.epoch, it.committed);
    let log: Vec<_> = view.cell_rows[0].cells.iter().map(cell).collect();
    assert_eq!(log, [("no-op".to_owned(), 1, true), ("SET x 5".to_owned(), 1, true)]);
    let vote = view.fields.iter().find(|it| it.label.as_str(Language::English) == "voted_for");
    assert!(vote.is_some_and(|it| it.durable && matches!(it.value, Value::Node(_))));
    assert!(state(process).iter().any(|it| it.name == "store" && it.value == "#{x: 5}"));
}

#[test]
fn tokenizer_classifies_incomplete_code() {
    use TokenKind::{Api, Comment, Function, Identifier, Keyword, Number, String};
    let code = "fn f(名) { send(1, \"a\\\"\"); /* /* */ */ name \"open\n// 注释";
    let is_significant = |kind| !matches!(kind, TokenKind::Whitespace | TokenKind::Punctuation);
    let tokens = tokenize(code).into_iter().filter(|token| is_significant(token.kind));
    let (kinds, texts): (Vec<_>, Vec<_>) = tokens.map(|it| (it.kind, &code[it.range])).unzip();
    assert_eq!(
        kinds,
        [Keyword, Function, Identifier, Api, Number, String, Comment, Identifier, String, Comment]
    );
    assert_eq!(texts[5..], ["\"a\\\"\"", "/* /* */ */", "name", "\"open", "// 注释"]);
}
