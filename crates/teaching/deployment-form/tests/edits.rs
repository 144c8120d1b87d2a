//! Single edits, and the built-in scripts.

use quorate_catalog::CLIENT_SCENARIOS;
use quorate_comparison::{Deployment, Figure, RowRun, Table};
use quorate_core::Language;
use quorate_deployment_form::{CostOption, Edit, FaultKind, Field, Form, Vary};

use crate::common::{builtin, edited, open, refusal, rename, try_open};

#[track_caller]
fn assert_has_lines(form: &Form, lines: &[&str]) {
    for expected in lines {
        let script = form.script();
        assert!(script.lines().any(|line| line == *expected), "no “{expected}” in\n{script}");
    }
}

fn parameter(form: &Form, row: usize, id: &str) -> (usize, Field<u32>) {
    let Field::Value(rows) = form.rows() else { panic!("the rows are set in the script") };
    let parameters = rows[row].protocol.meta().parameters;
    let index = parameters.iter().position(|parameter| parameter.id == id).expect(id);
    (index, rows[row].parameters[index])
}

#[test]
fn an_edit_keeps_the_costs() {
    for id in ["saturation", "cluster-size", "basic-paxos-cost", "anti-entropy-cost"] {
        let form = builtin(id);
        let next = edited(&form, &[Edit::Plot(form.curve().plot[..1].to_vec())]);
        assert_eq!(next.curve().points, form.curve().points, "{id}");
        assert_eq!(next.costs(), Field::Value(form.curve().points[0].rows[0].costs()), "{id}");
        assert_eq!(next.fault(), Field::Value(None), "{id}");
    }
}

#[test]
fn a_cost_is_read_as_people_type_it() {
    let form = edited(&builtin("west-cut-off"), &[Edit::CountCosts(true)]);
    let cost = |option, text: &str| Edit::Cost(option, text.to_owned());
    let typed = [
        cost(CostOption::Message, "5 µs"),
        cost(CostOption::Entry, "25"),
        cost(CostOption::Bandwidth, "12.5 MB/s"),
        cost(CostOption::Value, "2 KB"),
    ];
    let form = edited(&form, &typed);
    assert_has_lines(&form, &["0 cost message 5us entry 25us bandwidth 12500kB value 2kB"]);
    let unlimited = [cost(CostOption::Bandwidth, ""), cost(CostOption::Value, "100 B")];
    assert_has_lines(&edited(&form, &unlimited), &["0 cost message 5us entry 25us"]);

    // Bits are not taken for bytes.
    assert!(refusal(&form, &cost(CostOption::Bandwidth, "100Mb")).message.contains("bytes"));
    assert!(refusal(&form, &cost(CostOption::Message, "2s")).message.contains("at most 1s"));
}

#[test]
fn varying_the_rate_turns_costs_on_and_turning_them_off_drops_their_figures() {
    let form = edited(&builtin("west-cut-off"), &[Edit::Vary(Vary::Rate)]);
    assert!(form.curve().has_costs());
    assert_eq!(form.fault(), Field::Value(None));
    assert_eq!(edited(&form, &[Edit::CountCosts(false)]).curve().plot, [Figure::WriteP50]);

    // Passing the choice with the arrow keys leaves no trace.
    let passed = edited(&form, &[Edit::Vary(Vary::Nothing)]);
    assert_eq!(passed.curve().points, builtin("west-cut-off").curve().points);
}

#[test]
fn varying_the_rate_gives_a_distant_ring_time_to_form() {
    let form = open(
        "totem nodes=5 clients=3\n0 site east ABX\n0 site central CDY\n0 site west EZ\n\
         0 delay east-central 40ms\n0 delay central-west 80ms\n0 delay east-west 115ms\n\
         2s probe rate 30\n15s probe off\n18s end",
    );
    let form = edited(&form, &[Edit::Vary(Vary::Rate)]);
    let comparison = &form.curve().points[0];
    let results = &[RowRun::complete(&comparison.rows[0])];
    let table = Table { comparison, results, spreads: &[], language: Language::English };
    assert_eq!(table.warnings(0), [""; 0]);
}

#[test]
fn varying_the_leader_removes_a_fault_that_could_depose_it() {
    let original = builtin("west-cut-off");
    let form = edited(&original, &[Edit::Vary(Vary::Leader)]);
    assert_eq!(form.fault(), Field::Value(None));
    assert_eq!(edited(&form, &[Edit::Vary(Vary::Nothing)]).fault(), original.fault());
}

#[test]
fn a_cost_that_varies_is_set_in_the_script() {
    let form = open("vary t 1us 9us\nraft nodes=3 clients=1\n0 cost message $t\n5s end");
    assert_eq!(form.costs(), Field::InScript);
    assert_eq!(form.kept_lines(), ["vary t 1us 9us", "0 cost message $t"]);
}

#[test]
fn every_built_in_script_can_be_edited() {
    for scenario in CLIENT_SCENARIOS.iter().filter(|scenario| scenario.id != "anti-entropy-cost") {
        let form = builtin(scenario.id);
        let expected = match scenario.id {
            "leader-placement" => Vary::Leader,
            "replica-placement" => Vary::Replicas,
            "lost-region" => Vary::LostRegion,
            "election-timeout" => Vary::ElectionTimeout,
            "saturation" | "basic-paxos-cost" => Vary::Rate,
            "cluster-size" => Vary::Nodes,
            _ => Vary::Nothing,
        };
        assert_eq!(form.vary(), Field::Value(expected), "{}", scenario.id);
        assert!(form.can_edit_regions() && form.can_edit_round_trips(), "{}", scenario.id);
        let next = edited(&form, &[Edit::Reads("77".to_owned())]);
        assert_eq!(next.reads(), Field::Value("77".to_owned()));
        assert_eq!(next.vary(), form.vary());
        assert_eq!(next.kept_lines(), form.kept_lines());
    }
}

#[test]
fn a_new_region_gets_a_replica_a_client_and_the_longest_round_trip() {
    let form = edited(&builtin("leader-placement"), &[Edit::AddRegion]);
    let lines =
        ["0 site east DX1", "0 delay america-east 110ms", "vary site america europe asia east"];
    assert_has_lines(&form, &lines);
}

#[test]
fn a_name_that_a_script_cannot_have_gets_an_offer() {
    let form = edited(&builtin("three-continents"), &[rename(1, "useast")]);
    for (typed, offer) in [
        ("Tokyo", Some("tokyo")),
        ("us-west-2", Some("uswest")),
        ("us-east-2", Some("useasttwo")),
        ("São Paulo", Some("saopaulo")),
        ("ap-southeast-three", Some("apsoutheastt")),
        ("leader", Some("leaderb")),
        ("asia", Some("asiab")),
        ("东京", None),
        ("", None),
    ] {
        let refusal = refusal(&form, &rename(0, typed));
        assert_eq!(refusal.offer, offer.map(|name| rename(0, name)), "{typed}");
        edited(&form, refusal.offer.as_slice());
    }
    assert!(refusal(&form, &rename(0, "东京")).message.contains("lowercase letters from a to z"));
}

#[test]
fn a_renamed_region_keeps_its_links_its_leader_and_its_fault() {
    let form = edited(&builtin("west-cut-off"), &[rename(0, "paris"), rename(2, "tokyo")]);
    let lines =
        ["0 delay paris-tokyo 32ms-36ms", "0 leader paris", "5s isolate tokyo", "7s X L S1 y"];
    assert_has_lines(&form, &lines);
}

#[test]
fn an_edit_that_changes_the_target_of_a_kept_line_names_the_line() {
    let sites = "raft nodes=4 clients=2\nvs zab\n0 site east ABX\n0 site west CDY\n";
    for (lines, edit, named) in [
        ("4s isolate west\n5s pause B", Edit::RemoveReplica(0), "5s pause B"),
        ("4s isolate west\n5s pause B", rename(1, "tokyo"), "4s isolate west"),
        ("4s isolate west\n5s pause B", Edit::Vary(Vary::Nodes), "5s pause B"),
        ("4s X L G", Edit::RemoveRegion(0), "4s X L G"),
        ("4s cut AB-CD", Edit::AddReplica(0), "4s cut AB-CD"),
    ] {
        let form = open(&format!("{sites}{lines}\n10s end"));
        let message = refusal(&form, &edit).message;
        assert!(message.contains(named), "{edit:?}: {message}");
    }
    let varied = open(&format!("vary who A D\n{sites}4s pause $who\n10s end"));
    assert_eq!(varied.vary(), Field::InScript);
    assert!(refusal(&varied, &Edit::RemoveReplica(1)).message.contains("vary who A D"));
}

#[test]
fn a_varying_number_of_nodes_is_dealt_to_the_regions_in_turn() {
    let form = edited(&builtin("three-continents"), &[Edit::Vary(Vary::Nodes)]);
    assert_has_lines(&form, &["vary n 3 5 7", "with america AX ADX ADGX", "with asia CZ CZ CFZ"]);
}

#[test]
fn passing_through_the_choices_of_vary_loses_nothing() {
    let form = edited(&builtin("west-cut-off"), &[Edit::AddReplica(2), Edit::AddReplica(2)]);
    let mut choices = Vary::ALL.map(Edit::Vary);
    choices.rotate_left(1);
    assert_eq!(edited(&form, &choices).script(), form.script());
}

#[test]
fn a_lost_region_has_enough_writes_before_and_after_the_fault() {
    let edits = [Edit::Vary(Vary::LostRegion), Edit::Rate("6".to_owned())];
    let form = edited(&builtin("three-continents"), &edits);
    assert_has_lines(&form, &["plot write_stall", "16s crash $lost", "56s probe off", "60s end"]);
    assert!(refusal(&form, &Edit::Reads("100".to_owned())).message.contains("writes"));
}

#[test]
fn a_fault_prolongs_the_run() {
    let edits = [Edit::Fault(Some(FaultKind::Crash)), Edit::FaultStart("30".to_owned())];
    let form = edited(&builtin("three-continents"), &edits);
    assert_has_lines(&form, &["30s crash A", "34s start all", "38s probe off", "42s end"]);
    // The link names the node, and yet the fault follows its region.
    assert_has_lines(&edited(&form, &[Edit::AddReplica(0)]), &["30s crash AD"]);
}

#[test]
fn a_parameter_changes_neither_another_row_nor_the_scaled_timeouts() {
    let form = open("raft nodes=3 clients=3 delay=100ms\nvs raft reads=local\n20s end");
    let shown = |form: &Form| {
        [(0, "electionmin"), (1, "electionmin"), (1, "heartbeat")]
            .map(|(row, id)| parameter(form, row, id).1)
    };
    assert_ne!(shown(&form)[0], Field::Value(150), "the timeouts should be scaled");
    let heartbeat = parameter(&form, 0, "heartbeat").0;
    let next =
        edited(&form, &[Edit::Parameter { row: 0, parameter: heartbeat, value: "33".into() }]);
    assert_eq!(parameter(&next, 0, "heartbeat").1, Field::Value(33));
    assert_eq!(shown(&next), shown(&form));
}

#[test]
fn the_other_rows_keep_the_conditions_of_a_removed_first_row() {
    let form = open("vary n 3 5\ntotem nodes=$n clients=2 seed=9\nvs raft\n10s end");
    let setup = |form: &Form, row: usize| form.curve().points[1].rows[row].scenario.setup;
    assert_eq!(setup(&edited(&form, &[Edit::RemoveRow(0)]), 0), setup(&form, 1));
}

#[test]
fn a_title_and_comments_stay() {
    let form =
        open("title Mine\nvary n 3 5\nraft nodes=$n clients=2\n# Why\n5s X L G # Now\n9s end");
    assert_has_lines(
        &edited(&form, &[Edit::AddRow]),
        &["title Mine", "# Why", "# Now", "5s X L G"],
    );
}

#[test]
fn a_script_whose_lines_could_hide_others_has_no_form() {
    assert!(
        try_open("vary n 3 5\nraft nodes=$n clients=2\n2s probe 1s~4s crash A\n9s end").is_none()
    );
}

#[test]
fn the_diagram_describes_what_all_points_share() {
    let describe = |id| Deployment::of(builtin(id).curve()).description(Language::English);
    let placement = describe("replica-placement");
    assert_eq!(
        placement[1..3],
        ["america: 1 to 3 replicas, with the leader", "europe: 0 or 1 replica"]
    );
    assert_eq!(placement[4], "Round trip between america and europe: 80 ms");
    assert_eq!(describe("leader-placement")[1], "america: 1 replica");
    assert!(
        describe("lost-region").contains(&"Fault: a region's replicas crash at 4 s".to_owned())
    );
    assert!(
        describe("west-cut-off").contains(&"Fault: west is cut off from 5 s to 9 s".to_owned())
    );
}
