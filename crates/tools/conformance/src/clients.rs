//! The contract between every protocol and its clients. It is judged by the data that the nodes
//! show, and not by the protocol's own monitor.

use quorate_core::time::MILLISECOND;
use quorate_core::{AnyProtocol, NodeId, Service, Unit, Value};
use quorate_protocol_harness::{play_checked, view};
use quorate_scenario::{Scenario, link};
use quorate_simulator::{Record, Run, Timestamp};

use crate::common::{EVENTS_MAX, Failures, parse};

/// The nodes of each run. A request goes to each in turn, because one of them may be the leader.
const NODES: [NodeId; 3] = [NodeId::new(0), NodeId::new(1), NodeId::new(2)];

/// Requests that would change x again once it is 7, each with the actions that prepare for it.
const REQUESTS: [(&str, &str); 3] = [("A5", ""), ("S1", ""), ("C7_8", "500 ask X A S7\n")];

/// How a request comes to reach a node long after it has taken effect.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Lateness {
    /// The network delays a duplicate.
    Duplicate,
    /// The network delays a duplicate, and the node restarts in the meantime.
    DuplicateAfterRestart,
    /// The network delays the request, so the client retries at another node.
    Retried,
}

/// Late requests that a protocol cannot recognize.
pub struct Exception {
    pub cases: &'static [Lateness],
    /// The protocol's reference page.
    pub page: &'static str,
    /// The words with which the page admits it.
    pub admission: &'static str,
}

/// Returns the start of a script, or `None` if the protocol takes no requests.
fn header(protocol: &dyn AnyProtocol) -> Option<String> {
    let meta = protocol.meta();
    (meta.environment.clients > 0).then(|| format!("{} n3 c2 workload=0 delay=10\n", meta.id))
}

/// Returns each node's store, or the values in its cells if it has no single store.
fn data(run: &Run) -> [Vec<Value>; 3] {
    NODES.map(|node| {
        let view = view(run, node);
        let cells = view.cell_rows.into_iter().flat_map(|row| row.cells);
        view.store.unwrap_or_else(|| cells.map(|cell| cell.value).collect())
    })
}

fn continue_until(run: &mut Run, milliseconds: u64) {
    let end = Timestamp::at(milliseconds * MILLISECOND);
    assert!(run.run_until(end, EVENTS_MAX, &mut Record::default()), "too many events");
}

pub fn duplicated_request_takes_effect_once(protocol: &'static dyn AnyProtocol) {
    let Some(header) = header(protocol) else { return };
    for node in NODES {
        for (request, setup) in REQUESTS {
            let script = |fault: &str| {
                parse(protocol, &format!("{header}{setup}1s ask X {node} {request}\n{fault}4s end"))
            };
            let duplicated = script(&format!("1001 copy X-{node} request\n"));
            let expected = data(&play_checked(&script("")));
            assert_eq!(data(&play_checked(&duplicated)), expected, "{}", link(&duplicated));
        }
    }
}

pub fn late_request_takes_effect_at_most_once(
    protocol: &'static dyn AnyProtocol,
    exceptions: &[Exception],
) {
    let Some(header) = header(protocol) else { return };
    let mut cases = vec![Lateness::Duplicate, Lateness::DuplicateAfterRestart];
    if protocol.meta().service != Service::FireAndForget {
        cases.push(Lateness::Retried);
    }
    let mut failures = Failures::default();
    for lateness in cases {
        let scenarios = late_requests(protocol, &header, lateness);
        let repeated = scenarios.iter().find(|it| repeats_request(it)).map(link);
        match (exceptions.iter().find(|it| it.cases.contains(&lateness)), repeated) {
            (None, None) => {}
            (None, Some(link)) => failures.add(format!("a request took effect twice: {link}")),
            (Some(_), None) => failures.add(format!("{lateness:?} needs no exception")),
            (Some(Exception { page, admission, .. }), Some(_)) => {
                let page = page.split_whitespace().collect::<Vec<_>>().join(" ");
                failures
                    .check(page.contains(admission), || format!("no {admission:?} on the page"));
            }
        }
    }
    failures.report();
}

/// Returns runs in which a request takes effect, later requests set x to 7, and the first request
/// reaches a node just after 9 s.
fn late_requests(
    protocol: &'static dyn AnyProtocol,
    header: &str,
    lateness: Lateness,
) -> Vec<Scenario> {
    let mut scenarios = Vec::new();
    for node in NODES {
        let delay = format!("1002 hold newest X-{node} request 8s\n");
        let (fault, restart) = match lateness {
            Lateness::Duplicate => (format!("1001 copy X-{node} request\n{delay}"), String::new()),
            Lateness::DuplicateAfterRestart => (
                format!("1001 copy X-{node} request\n{delay}"),
                format!("6000 crash {node}\n6100 start {node}\n"),
            ),
            Lateness::Retried => (delay, String::new()),
        };
        // A client that never retries would be stuck behind the late request on an ordered link.
        let overwrite = match protocol.meta().service {
            Service::FireAndForget => format!("2s ask Y {node} S7\n"),
            Service::RequestResponse | Service::SingleDecision => "2s X L S7\n".to_owned(),
        };
        for (request, setup) in REQUESTS {
            // Ten requests push the first one out of a session's cache of results.
            for later in [overwrite.clone(), overwrite.repeat(10)] {
                let first = format!("{setup}1s ask X {node} {request}\n");
                let script = format!("{header}{first}{fault}{later}{restart}11s end");
                scenarios.push(parse(protocol, &script));
            }
        }
    }
    scenarios
}

/// True if the late request changes a node's data. A node that has lost all its data in a restart
/// may apply the request as new, as long as the data of the others survives.
fn repeats_request(scenario: &Scenario) -> bool {
    let mut run = scenario.start();
    continue_until(&mut run, 9_000);
    let is_late = run.world().in_flight().any(|it| it.id.from.is_client());
    assert!(is_late, "no request is in flight: {}", link(scenario));
    let before = data(&run);
    continue_until(&mut run, 11_000);
    let is_all_lost = before.iter().all(Vec::is_empty);
    let is_exempt = |before: &[Value]| before.is_empty() && !is_all_lost;
    before.iter().zip(&data(&run)).any(|(before, after)| before != after && !is_exempt(before))
}

/// A background workload would hide a failure, because it also writes the key at the other nodes.
pub fn key_that_one_node_keeps_writing_spreads(protocol: &'static dyn AnyProtocol) {
    let meta = protocol.meta();
    let Some(header) = header(protocol).filter(|_| meta.service == Service::FireAndForget) else {
        return;
    };
    let mut failures = Failures::default();
    // The default cycle is 200 ms. The second schedule writes early in each cycle.
    for (start, interval) in [(0, 200), (195, 200), (0, 50)] {
        let times = (start..6_000).step_by(interval);
        let writes: Vec<String> = times.map(|time| format!("{time} X A S{time}")).collect();
        let default = parse(protocol, &format!("{header}{}\n6s end", writes.join("\n")));
        for scenario in variants(&default) {
            let mut run = scenario.start();
            continue_until(&mut run, 2_000);
            let before = data(&run);
            continue_until(&mut run, 6_000);
            let is_stuck = before.iter().zip(&data(&run)).any(|(before, after)| before == after);
            failures.check(!is_stuck, || format!("a node received nothing: {}", link(&scenario)));
        }
    }
    failures.report();
}

/// Returns the scenario with each valid value of each choice or switch, one at a time.
fn variants(default: &Scenario) -> Vec<Scenario> {
    let meta = default.setup.protocol.meta();
    let mut scenarios = vec![default.clone()];
    for (index, parameter) in meta.parameters.iter().enumerate() {
        if matches!(parameter.unit, Unit::Choice | Unit::Switch) {
            for value in parameter.range.clone().filter(|value| *value != parameter.default) {
                let mut scenario = default.clone();
                scenario.setup.parameters.set(meta, index, value);
                scenarios.push(scenario);
            }
        }
    }
    scenarios.retain(|scenario| scenario.validation_error().is_none());
    scenarios
}
