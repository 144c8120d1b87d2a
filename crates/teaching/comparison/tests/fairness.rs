//! The conditions that make a comparison fair, and how it shows those that differ.

use quorate_comparison::{Figure, TimeoutFit};
use quorate_core::time::SECOND;
use quorate_core::{NodeId, Transport};
use quorate_scenario::{decode, link, stable_script};
use quorate_test_tiers::seeds;

use crate::common::{compare, compare_with_seed, scenario, try_compare};

const CONTINENTS: &str = "0 site america AX ~ 0 site europe BY ~ 0 site asia CZ ~ \
    0 delay america-europe 40 ~ 0 delay america-asia 75 ~ 0 delay europe-asia 110";

#[test]
fn the_placed_leader_leads_every_row_for_any_seed() {
    for seed in seeds(3, 30) {
        for (index, site) in (0..).zip(["america", "europe", "asia"]) {
            let script = format!(
                "raft n3 c3 d1 ~ vs multi-paxos ~ vs zab ~ {CONTINENTS} ~ 0 leader {site} \
                 ~ 3s probe rate 30 ~ 4s end"
            );
            let compared = compare_with_seed(&script, seed);
            for (row, result) in compared.results.iter().enumerate() {
                assert_eq!(result.leader(), Some(NodeId::new(index)), "{site}, seed {seed}");
                assert_eq!(compared.table().warnings(row), [""; 0], "{site}, seed {seed}");
            }
        }
    }
}

#[test]
fn without_a_placement_the_last_shared_node_that_can_lead_does() {
    let leaders = |script| {
        let results = compare(script).results;
        String::from_iter(results.iter().map(|result| {
            result.leader().map_or('-', |node| char::from(b'A' + node.index() as u8))
        }))
    };
    assert_eq!(leaders("raft n5 c1 ~ 5s end"), "EEE--");
    assert_eq!(leaders("raft n5 c1 ~ vs zab n3 ~ 5s end"), "CC");
    assert_eq!(leaders("raft n5 c1 spares=2 ~ vs zab observers=1 ~ 5s end"), "CD");
}

#[test]
fn a_row_warns_if_its_leader_is_not_the_placed_one() {
    let compared = compare("raft n3 c1 ~ vs totem ~ 0 leader A ~ 500 crash A ~ 6s end");
    assert!(
        compared.table().warnings(0)[0]
            .ends_with("led instead of A when the first request arrived")
    );
    assert_eq!(compared.table().warnings(1), [""; 0]);
}

#[test]
fn a_typed_timeout_is_never_scaled_even_if_it_is_the_default() {
    let fits = |script: &str| {
        Vec::from_iter(try_compare(script).expect(script).rows.iter().map(|row| row.fit))
    };
    assert_eq!(fits("raft n3 c1 d1-2 ~ vs zab"), [TimeoutFit::Factor(1); 2]);
    let script = "raft n3 c1 d110 electionmin=150 ~ vs multi-paxos";
    assert_eq!(fits(script), [TimeoutFit::TooShort, TimeoutFit::Factor(2)]);
    assert_eq!(fits(&link(&scenario(script))), fits(script));
    assert_eq!(fits("raft n3 c1 ~ vs zab ~ 0 delay A-B 20s"), [TimeoutFit::TooShort; 2]);
}

#[test]
fn alike_rows_share_the_largest_factor() {
    let rows = try_compare("raft n5 c3 d150 ~ vs multi-paxos ~ vs nwr").expect("it is valid").rows;
    assert_eq!([rows[0].fit, rows[1].fit], [TimeoutFit::Factor(4); 2]);
    // The lifetime of a hint has nothing to do with the delay.
    let link = rows[2].link(None).expect("the link is short");
    assert!(link.contains("Ptimeout-") && !link.contains("Pwindow"), "{link}");
}

#[test]
fn only_a_comparison_writes_a_typed_default() {
    let typed = "raft n3 electionmin=150 transport=datagram ~ vs zab tick=100";
    assert!(link(&scenario(typed)).ends_with("tdatagram.Pelectionmin-150~vs.zab.Ptick-100"));
    let canonical = |script| stable_script(&decode(script, &[]).expect(script).scenario);
    assert_eq!(canonical(typed), canonical("raft n3 ~ vs zab"));
}

#[test]
fn rows_use_tcp_unless_they_type_a_transport_or_duplicate() {
    use Transport::{Broadcast, Datagram, Stream, Tcp};
    let transports = |script| {
        let rows = try_compare(script).expect(script).rows;
        Vec::from_iter(rows.iter().map(|row| row.scenario.setup.network.transport))
    };
    assert_eq!(transports("raft n3 c1"), [Tcp, Tcp, Tcp, Broadcast, Tcp]);
    assert_eq!(
        transports("raft n3 c1 transport=datagram ~ vs zab transport=stream"),
        [Datagram, Stream]
    );
    assert_eq!(transports("raft n3 c1 ~ vs zab ~ 3s net duplicate 5%"), [Datagram, Tcp]);
}

#[test]
fn a_rows_own_conditions_are_in_its_name_and_not_in_the_caption() {
    let compared = compare("raft nodes=5 clients=3 ~ vs zab nodes=3 delay=1ms seed=9 ~ 6s end");
    assert_eq!(
        compared.names(),
        "Raft nodes=5 seed=1 delay=10ms-20ms, ZAB nodes=3 seed=9 delay=1ms"
    );
    assert_eq!(
        compared.table().conditions(),
        "a request about every 300 ms from each client, 75% reads"
    );
    assert!(compared.table().details(1).contains("client timeout 510 ms"));
}

#[test]
fn names_use_the_spelling_of_a_script_and_are_distinct() {
    let names = |script| compare(script).names();
    assert_eq!(
        names("nwr n5 c3 w=3 r=1 ~ vs nwr w=2 r=2 ~ 6s end"),
        "Quorum replication w=3 r=1, Quorum replication w=2 r=2"
    );
    assert_eq!(names("raft n3 c3 reads=local ~ vs raft ~ 6s end"), "Raft (1), Raft (2)");
}

#[test]
fn the_default_probe_waits_for_a_slow_start_up() {
    let compared = compare("raft n5 c3 d100-110 ~ vs totem ~ 20s end");
    for row in 0..2 {
        assert_eq!(compared.table().warnings(row), [""; 0]);
        assert_eq!(compared.number(row, Figure::Leaderless), 0);
    }
    // It still begins before the first fault.
    let compared = compare("raft n5 c3 d100-110 ~ vs zab ~ 5s crash leader ~ 20s end");
    let first = compared.results[0].lanes.marks().map(|mark| mark.operation.arrived).min();
    assert!((Some(4 * SECOND)..Some(5 * SECOND)).contains(&first), "{first:?}");
}

#[test]
fn roles_select_the_server_of_x_in_quorum_replication() {
    let compared = compare("nwr n5 c3 ~ vs anti-entropy ~ 4s crash leader ~ 10s end");
    for row in 0..2 {
        assert_eq!(compared.table().faults(row), "4 s crash leader → A, the server of X");
    }
}

#[test]
fn an_action_that_tests_nothing_gets_a_warning() {
    let warnings = |actions| {
        compare(&format!("raft n5 c3 ~ vs zab ~ {actions} ~ 10s end")).table().warnings(0)
    };
    let resumed = warnings("3s pause leader ~ 5s resume leader");
    assert!(
        resumed.len() == 1 && resumed[0].starts_with("“resume leader” had no effect at 5 s."),
        "{resumed:?}"
    );
    for actions in ["1s crash A ~ 1500 start A", "1s net loss 5% ~ 1500 net loss 0"] {
        assert_eq!(warnings(actions), ["the fault at 1 s ended before the first request"]);
    }
    assert_eq!(warnings("0 leader B ~ 3s net loss 0"), [""; 0]);
}
