//! Roles, sites, leaders and probes, which make one scenario mean the same in every protocol.

use quorate_core::time::{MILLISECOND, SECOND};
use quorate_core::{NodeId, Operation, Status};
use quorate_scenario::{decode, link, readable_script};
use quorate_simulator::{Client, ClientOperation, SESSIONS_MAX, Timeline, Timestamp, World};

use crate::common::{play, scenario};

fn down(world: &World) -> String {
    let nodes = (0..).map(NodeId::new).zip(world.processes());
    nodes.filter(|(_, it)| it.status != Status::Up).map(|(node, _)| node.to_string()).collect()
}

#[test]
fn each_run_resolves_roles_from_its_own_leader() {
    for (role, in_raft, in_zab) in [
        ("leader", "C", "E"),
        ("follower", "D", "A"),
        ("minority", "CD", "AE"),
        ("majority", "ABE", "BCD"),
        ("all", "ABCDE", "ABCDE"),
    ] {
        for (protocol, expected) in [("raft", in_raft), ("zab", in_zab)] {
            let run = play(&format!("{protocol} n5 c2 x1 w0 ~ 1s crash {role} ~ 1001 end"));
            assert_eq!(down(run.world()), expected, "{protocol}: {role}");
        }
    }
    let digest =
        |action| play(&format!("raft n5 c2 x1 w0 ~ 1s {action} ~ 3s end")).world().digest();
    assert_eq!(digest("isolate leader"), digest("cut C-ABDE"));
}

#[test]
fn without_a_leader_the_role_is_the_server_of_x_once_a_probe_has_begun() {
    let script =
        |probe| format!("totem n5 c1 w0 ~ 0 delay X-D 1 {probe} ~ 2s crash leader ~ 2001 end");
    assert_eq!(down(play(&script("")).world()), "");
    assert_eq!(down(play(&script("~ 1s probe 300")).world()), "D");
}

#[test]
fn isolating_a_site_cuts_its_clients_too() {
    let script = "raft n3 c2 w0\n0 site west CY\n1s isolate west\n2s end";
    let run = play(script);
    let [a, c, x, y] = [NodeId::new(0), NodeId::new(2), NodeId::client(0), NodeId::client(1)];
    let is_cut =
        [(a, c), (y, a), (x, c), (y, c), (x, a)].map(|(from, to)| run.world().is_cut(from, to));
    assert_eq!(is_cut, [true, true, true, false, false]);
    assert!(readable_script(&scenario(script)).contains("isolate west"));
    assert_eq!(scenario(&link(&scenario(script))), scenario(script));
}

#[test]
fn errors_quote_the_word() {
    for (statements, word) in [
        ("1s site west C", "site"),
        ("0 site leader C", "leader"),
        ("0 site muchtoolongname C", "muchtoolongname"),
        ("0 site west C ~ 0 site east BC", "BC"),
        ("0 site west C ~ 1s isolate wast", "wast"),
        ("1s probe 0ms", "0ms"),
        ("1s probe rate 0", "1 to 1000000"),
        ("1s probe rate 5 keys 1001", "1 to 1000"),
        ("1s probe rate 5 reads 101%", "101%"),
        ("1s probe rate 5 keys 2 keys 3", "keys"),
        ("1s leader A", "time 0"),
        ("0 leader A ~ 0 leader B", "once"),
        ("vs raft n2 ~ 0 site west C", "the nodes are A to B"),
    ] {
        let error = decode(&format!("raft n3 c1 ~ {statements}"), quorate_catalog::PROTOCOLS);
        let message = error.expect_err(statements).render(quorate_core::Language::English);
        assert!(message.contains(word), "{statements}: {message}");
    }
}

fn requests(world: &World) -> Vec<ClientOperation> {
    let mut requests = Vec::from_iter(world.clients().iter().flat_map(Client::requests));
    requests.sort_by_key(|request| request.arrived);
    requests
}

#[test]
fn the_same_requests_arrive_in_every_protocol_whatever_it_answers() {
    let arrivals = |protocol: &str, fault: &str| {
        let run =
            play(&format!("{protocol} n3 c2 w0 d1-2 ~ 2s probe rate 50 keys 3 {fault} ~ 5s end"));
        let requests = requests(run.world()).into_iter();
        Vec::from_iter(requests.map(|request| {
            (request.arrived, request.command.id.client.owner(), request.command.operation)
        }))
    };
    let expected = arrivals("raft", "");
    assert!(expected.len() > 100);
    for protocol in ["raft", "multi-paxos", "zab", "totem", "anti-entropy"] {
        assert_eq!(arrivals(protocol, "~ 3s crash all"), expected, "{protocol}");
    }
}

#[test]
fn arrivals_are_a_poisson_process_with_the_given_mix() {
    for pace in ["rate 1000", "4ms"] {
        let run =
            play(&format!("direct-mail n1 c4 w0 d1 ~ 0 probe {pace} reads 90% keys 2 ~ 10s end"));
        let requests = requests(run.world());
        let share = |count: usize| 100 * count / requests.len();
        assert!(requests.len().abs_diff(10_000) < 400, "{pace}: {}", requests.len());
        // An exponential gap exceeds its mean with probability 1/e.
        let long_gaps =
            requests.windows(2).filter(|pair| pair[1].arrived - pair[0].arrived > MILLISECOND);
        assert!(share(long_gaps.count()).abs_diff(36) <= 2, "{pace}");
        let of_x = requests
            .iter()
            .filter(|request| request.command.id.client.owner() == NodeId::client(0));
        assert!(share(of_x.count()).abs_diff(25) <= 2, "{pace}");
        let on_k1 =
            requests.iter().filter(|request| request.command.operation.key().name() == "k1");
        assert!(share(on_k1.count()).abs_diff(50) <= 2, "{pace}");

        let values =
            Vec::from_iter(requests.iter().filter_map(|request| match request.command.operation {
                Operation::Set { value, .. } => Some(value),
                _ => None,
            }));
        assert!(share(values.len()).abs_diff(10) <= 1, "{pace}");
        assert_eq!(values.iter().max(), Some(&(values.len() as i64)));
    }
}

#[test]
fn a_request_that_finds_no_free_session_queues_and_its_wait_counts() {
    let script = |end| {
        format!(
            "raft n3 c1 w0 d1 ~ 0 leader A ~ 1s pause all ~ 1s probe rate 300 ~ 3s probe off \
             ~ 3s resume all ~ {end} end"
        )
    };
    let stuck = play(&script("2999ms"));
    let client = &stuck.world().clients()[0];
    assert_eq!(client.operations().len(), SESSIONS_MAX);
    assert_eq!(
        client.operations().last().map(|last| last.command.id.client.to_string()).as_deref(),
        Some("X/255")
    );
    let total = stuck.world().client_report().total;
    assert_eq!(total.unknown, SESSIONS_MAX + client.queued_requests());
    assert!(total.unknown > 500);

    let recovered = play(&script("8s"));
    let report = recovered.world().client_report();
    assert_eq!((report.total.unknown, report.linearizable), (0, Some(true)));
    let queued = requests(recovered.world())[SESSIONS_MAX];
    assert!(queued.arrived < 2 * SECOND && queued.invoked >= 3 * SECOND, "{queued:?}");
}

#[test]
fn rewinding_a_probe_over_lossy_tcp_gives_the_same_digest() {
    let scenario = scenario("raft n3 c2 w0 d5 ttcp l300 ~ 0 leader B ~ 1s probe rate 80 ~ 6s end");
    let end = Timestamp::at(6 * SECOND);
    let mut timeline = Timeline::new(&scenario.setup, &scenario.actions);
    for time in [end, Timestamp::at(2 * SECOND), end] {
        assert!(timeline.seek_timestamp(time, u64::MAX));
    }
    assert_eq!(timeline.world().digest(), play(&link(&scenario)).world().digest());
}

#[test]
fn a_probe_and_a_leader_keep_their_meaning_in_a_link() {
    let script = "raft n3 c2\n0 site west BCY\n0 leader west\n2s probe rate 500 timeout 1s keys \
        100 reads 90%";
    assert!(
        link(&scenario(script))
            .ends_with("~0.leader.west~2000.probe.rate.500.reads.900.keys.100.timeout.1000")
    );
    assert_eq!(scenario(&link(&scenario(script))), scenario(script));
}

#[test]
fn waiting_out_a_long_client_timeout_violates_nothing() {
    for faults in ["3s crash leader ~ 20s end", "3s crash AB ~ 200s end"] {
        let run = play(&format!("raft n5 c3 ~ 0 leader A ~ 2s probe 300ms timeout 60s ~ {faults}"));
        assert!(run.world().passes(), "{faults}");
    }
    assert!(
        play("raft n3 c3 ~ 2s probe 300ms timeout 60s ~ 3s crash leader ~ 20s end")
            .world()
            .passes()
    );
}

#[test]
fn a_later_delay_does_not_change_the_client_timeout() {
    let run = play("zab n3 c3 d1 ~ 2s probe 300 ~ 4s delay C-AB 3s ~ 5s end");
    assert_eq!(run.world().client_timeout(), 510 * MILLISECOND);
}

#[test]
fn a_read_is_stale_only_if_all_its_siblings_are() {
    let run = play("nwr n3 c3 w0 quorum=strict ~ 1s X A S50 ~ 2s Y B S30 ~ 3s Z C G ~ 4s end");
    let report = run.world().client_report();
    assert_eq!((report.total.stale_reads, report.linearizable), (Some(0), Some(true)));
}

#[test]
fn only_a_probe_adapts_the_client_timeout_to_a_slow_link() {
    let timeout = |probe| {
        let run = play(&format!("raft n3 c1 w0 ~ 0 delay X-ABC 400 {probe} ~ 2s end"));
        run.world().client_timeout() / MILLISECOND
    };
    assert_eq!(["", "~ 1s probe 1s", "~ 1s probe 1s timeout 250"].map(timeout), [700, 4_500, 250]);
}
