//! Makes random edits, and compares the form with what the parser reads from its script.

use quorate_catalog::{CLIENT_SCENARIOS, COMPARED_PROTOCOLS};
use quorate_comparison::{Deployment, Figure, Row};
use quorate_core::random::below;
use quorate_core::time::MILLISECOND;
use quorate_core::{NodeId, Transport};
use quorate_deployment_form::{CostOption, Edit, Fault, FaultKind, Field, Form, Vary};
use quorate_scenario::{parse_action, parse_timestamp};
use quorate_simulator::{Action, Pace, Record, Run, Targets, Timestamp};
use quorate_test_tiers::seeds;

use crate::common::{open, rename};

const EDITS: usize = 25;
const PARAMETERS_EDITED: usize = 8;
const NAMES: [&str; 7] = ["tokyo", "east", "n", "regions", "mmmmmmmmmmmm", "us-east-1", "$x #"];
const NUMBERS: [&str; 11] = ["0", "1", "4", "7", "20", "50", "100", "400", "0.5", "", "1 $x"];

/// Scripts that say more than the form can.
const RICH_SCRIPTS: [&str; 7] = [
    "raft nodes=5 clients=3\nvs zab\n0 site east ABX\n0 site central CDY\n0 site west EZ\n\
     4s isolate west\n5s pause B\n6s X L S1 y\n7s ask Y D G\n12s end",
    "raft nodes=4 clients=2\nvs totem\n0 site east ABX\n0 site west CDY\n0 delay A-C 9ms\n\
     0 leader C\n2s probe 1s\n3s probe rate 9\n4s cut AB-CD\n5s heal\n9s end",
    "vary who A D\nraft nodes=4 clients=2\n0 site east ABX\n0 site west CDY\n4s pause $who\n9s end",
    "vary d 5ms 80ms\nplot write_p99\nraft n3 c2 d$d\nvs multi-paxos heartbeat=20\n\
     # Why\n4s crash B",
    "vary p raft zab\n$p nodes=3 clients=3\n2s probe rate 20\n4s skew C 1000\n8s end",
    "raft nodes=3 clients=2\nvs raft nodes=5\n0 site east AX\n3s disk B slow 9ms\n9s end",
    "title At $r\nvary r 10% 90%\nzab nodes=3 clients=3\n2s probe rate 20 reads $r keys 3\n8s end",
];

struct Draws(u64);

impl Draws {
    fn below(&mut self, count: usize) -> usize {
        self.0 =
            self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        below(self.0, count.max(1) as u64) as usize
    }

    fn pick<T: Clone>(&mut self, items: &[T]) -> T {
        items[self.below(items.len())].clone()
    }

    fn edit(&mut self, form: &Form) -> Edit {
        let regions = Deployment::of(form.curve()).regions().len();
        let region = self.below(regions);
        let neighbor = (region + 1 + self.below(2)) % regions;
        let row = self.below(form.curve().width());
        let number = self.pick(&NUMBERS).to_owned();
        let edits = [
            Edit::AddRegion,
            Edit::RemoveRegion(region),
            rename(region, self.pick(&NAMES)),
            Edit::AddReplica(region),
            Edit::RemoveReplica(region),
            Edit::RoundTrip { regions: [region, neighbor], milliseconds: number.clone() },
            Edit::Leader(region),
            Edit::AddRow,
            Edit::RemoveRow(row),
            Edit::Protocol { row, id: self.pick(COMPARED_PROTOCOLS) },
            Edit::Transport { row, transport: self.pick(&[Transport::Tcp, Transport::Datagram]) },
            Edit::Parameter {
                row,
                parameter: self.below(PARAMETERS_EDITED),
                value: number.clone(),
            },
            Edit::ResetParameters(row),
            Edit::Fault(FaultKind::ALL.get(self.below(FaultKind::ALL.len() + 1)).copied()),
            Edit::FaultTarget(self.pick(&["leader", "east", "west", "2"]).to_owned()),
            Edit::FaultStart(number.clone()),
            Edit::FaultEnd(number.clone()),
            Edit::Rate(number.clone()),
            Edit::Reads(number.clone()),
            Edit::CountCosts(self.pick(&[true, true, false])),
            Edit::Cost(self.pick(&CostOption::ALL), number.clone()),
            // A variable changes the most, so it is drawn twice as often.
            Edit::Vary(self.pick(&Vary::ALL)),
            Edit::Vary(self.pick(&Vary::ALL)),
            Edit::Values(format!("{number} 3 5")),
            Edit::Plot(vec![self.pick(&Figure::ALL)]),
        ];
        self.pick(&edits)
    }
}

fn first_row(form: &Form) -> &Row {
    &form.curve().points[0].rows[0]
}

fn region_name(form: &Form, region: usize) -> Option<String> {
    Deployment::of(form.curve()).regions()[region].clone()
}

fn replicas(form: &Form, site: Option<&str>) -> Vec<NodeId> {
    let (sites, nodes) = (first_row(form).sites(), first_row(form).scenario.setup.nodes);
    (0..nodes).map(NodeId::new).filter(|node| sites.site_of(*node) == site).collect()
}

/// The fields that name a value must have it in every run.
fn assert_shown_is_run(form: &Form) {
    for row in form.curve().rows() {
        let actions = || row.scenario.actions.iter();
        for scheduled in actions() {
            let Action::Probe(Some(probe)) = scheduled.action else { continue };
            if let (Field::Value(shown), Pace::Rate(rate)) = (form.rate(), probe.pace) {
                assert_eq!(shown, rate.to_string());
            }
            if let Field::Value(shown) = form.reads() {
                assert_eq!(shown.parse(), Ok(probe.reads.per_mille() as f64 / 10.0));
            }
        }
        if let Field::Value(shown) = form.costs() {
            assert_eq!(shown, row.costs());
        }
        let Field::Value(fault) = form.fault() else { continue };
        let faults = actions().filter(|scheduled| match scheduled.action {
            Action::Site { .. } | Action::Leader(_) | Action::Probe(_) | Action::Cost(_) => false,
            Action::Request { .. } | Action::RequestVia { .. } => false,
            Action::Delay { .. } => scheduled.at.tick > 0,
            _ => true,
        });
        let times = fault.iter().flat_map(|fault| [Some(fault.from), fault.until]).flatten();
        assert!(faults.map(|scheduled| scheduled.at.tick).eq(times), "{fault:?}");
    }
}

/// An edit that was not refused must have had its effect.
fn assert_effect(before: &Form, edit: &Edit, after: &Form) {
    let fault = || after.fault().value().cloned().flatten();
    let setup = |row: usize| after.curve().points[0].rows[row].scenario.setup;
    let replicas_gained = |region| {
        let name = region_name(before, region);
        let [old, new] = [before, after].map(|form| replicas(form, name.as_deref()).len() as i64);
        new - old
    };
    match edit {
        Edit::Vary(vary) => assert_eq!(after.vary(), Field::Value(*vary)),
        _ => assert_eq!(after.vary(), before.vary()),
    }
    match edit {
        Edit::AddReplica(region) => assert_eq!(replicas_gained(*region), 1),
        Edit::RemoveReplica(region) => assert_eq!(replicas_gained(*region), -1),
        Edit::RenameRegion { region, name } => {
            assert_eq!(region_name(after, *region).as_ref(), Some(name));
        }
        Edit::RoundTrip { regions, milliseconds } => {
            if let Some(simulated) = round_trip_milliseconds(after, *regions) {
                assert_eq!(milliseconds.parse(), Ok(simulated));
            }
        }
        Edit::Leader(region) => {
            let deployment = Deployment::of(after.curve());
            assert!(deployment.is_led_from(*region) || !deployment.has_leaders());
        }
        Edit::AddRow => assert_eq!(after.curve().width(), before.curve().width() + 1),
        Edit::RemoveRow(_) => assert_eq!(after.curve().width() + 1, before.curve().width()),
        Edit::Protocol { row, id } => assert_eq!(setup(*row).protocol.meta().id, *id),
        Edit::Transport { row, transport } => assert_eq!(setup(*row).network.transport, *transport),
        Edit::Parameter { row, parameter, value } => {
            assert_eq!(setup(*row).parameters.get(*parameter).to_string(), *value);
        }
        Edit::Fault(kind) => assert_eq!(fault().map(|Fault { kind, .. }| kind), *kind),
        Edit::Rate(rate) => assert_eq!(after.rate().value(), Some(rate)),
        Edit::Reads(reads) => assert_eq!(after.reads().value(), Some(reads)),
        Edit::Plot(figures) => assert_eq!(after.curve().plot, *figures),
        Edit::CountCosts(is_on) => assert_eq!(after.curve().has_costs(), *is_on),
        Edit::Cost(option, number) => {
            let costs = first_row(after).costs().expect("the costs are counted");
            assert_eq!(option.text(costs).trim_end_matches("us"), number);
        }
        // The tests of single edits check the others.
        _ => {}
    }
}

/// The simulator's round trip between two regions, if they differ and both have replicas.
fn round_trip_milliseconds(form: &Form, regions: [usize; 2]) -> Option<f64> {
    let [one, other] =
        regions.map(|region| replicas(form, region_name(form, region).as_deref()).first().copied());
    if one == other {
        return None;
    }
    let scenario = &first_row(form).scenario;
    let mut run = Run::unchecked(&scenario.setup, &scenario.actions);
    run.run_until(Timestamp::at(0), u64::MAX, &mut Record::default());
    let (shortest, _) = run.world().link_delay(other?, one?).expect("the link has a delay");
    Some(2.0 * shortest as f64 / MILLISECOND as f64)
}

/// The nodes and clients that a line names by letter, or nothing if it needs its script to parse.
fn named_members(form: &Form, line: &str) -> Vec<NodeId> {
    let (time, action) = line.split_once(' ').expect("a line has several words");
    let parsed =
        parse_timestamp(time).map(|_| parse_action(action, &first_row(form).scenario.setup));
    let Some(Ok(action)) = parsed else { return Vec::new() };
    match action.targets() {
        Targets::Node(node) => vec![node],
        Targets::Nodes(nodes) => nodes.iter().collect(),
        Targets::Client(client, node) => [client].into_iter().chain(node).collect(),
        Targets::Links(left, right) => left.iter().chain(right.iter()).collect(),
        _ => Vec::new(),
    }
}

fn assert_lines_are_kept(before: &Form, edit: &Edit, after: &Form) {
    // A link spells a rate of 0 as 0%.
    let spelling = |form: &Form| {
        Vec::from_iter(form.kept_lines().iter().map(|line| line.replace(" 0%", " 0")))
    };
    assert_eq!(spelling(before), spelling(after));
    for line in before.kept_lines() {
        let changes_names = matches!(edit, Edit::RenameRegion { .. })
            || [before, after].iter().any(|form| region_name(form, 0).is_none());
        for member in named_members(before, line).into_iter().filter(|_| !changes_names) {
            let site = first_row(before).sites().site_of(member).map(str::to_owned);
            for row in after.curve().rows() {
                assert_eq!(row.sites().site_of(member), site.as_deref(), "{line}");
            }
        }
    }
}

#[test]
fn any_seed_of_edits_gives_a_script_that_runs_what_the_form_shows() {
    let scripts = CLIENT_SCENARIOS.iter().map(|scenario| scenario.script).chain(RICH_SCRIPTS);
    let (mut applied, mut tried) = (0, 0);
    for (index, script) in scripts.enumerate() {
        for seed in seeds(1, 30) {
            let mut draws = Draws(seed.wrapping_mul(1_000).wrapping_add(index as u64));
            let mut form = open(script);
            for _ in 0..EDITS {
                let edit = draws.edit(&form);
                println!("seed {seed}: {edit:?} in\n{}", form.script());
                tried += 1;
                let Ok(next) = form.apply(&edit) else { continue };
                applied += 1;
                assert_eq!(open(next.script()).curve(), next.curve());
                assert_shown_is_run(&next);
                assert_effect(&form, &edit, &next);
                assert_lines_are_kept(&form, &edit, &next);
                form = next;
            }
        }
    }
    assert!(3 * applied > tried, "only {applied} of {tried} edits were applied");
}
