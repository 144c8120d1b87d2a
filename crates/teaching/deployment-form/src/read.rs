//! Reads a design from a script. The words say which lines a field can take, and the parsed
//! comparison says what they mean.

use quorate_comparison::{Comparison, Curve, Deployment};
use quorate_core::{AnyProtocol, CompactSort, Language, NodeId};
use quorate_scenario::{
    Scenario, Variable, end_time, parse_action, readable_action, readable_script,
    uses_custom_protocol,
};
use quorate_simulator::Action;

use crate::design::{Delay, Design, Region};
use crate::lines::{Line, Lines};
use crate::placement::Placement;
use crate::requests::Requests;
use crate::rows::{Row, Setting};
use crate::values::duration;
use crate::{Field, Vary};

/// Returns a design only if the script that it writes runs the same as this one.
pub(crate) fn design(curve: &Curve, protocols: &[&'static dyn AnyProtocol]) -> Option<Design> {
    if uses_custom_protocol(&curve.source.script) {
        return None;
    }
    let original = runs(curve);
    let is_faithful = |design: &Design| {
        let written = crate::curve(&design.script(), protocols, Language::English);
        written.is_ok_and(|written| runs(&written) == original)
    };
    let Some(varied) = curve.source.variables.first() else {
        return read(&curve.source.script, curve, &curve.points).filter(is_faithful);
    };
    offered_curve(curve, varied).filter(is_faithful).or_else(|| {
        let design = read(&curve.source.script, curve, &curve.points)?;
        Some(Design { vary: Field::InScript, ..design }).filter(is_faithful)
    })
}

/// The lines of each run, without the differences that rewriting may cause: the order within one
/// instant, and the spelling of the leader and of the nodes that recover.
fn runs(curve: &Curve) -> Vec<Vec<String>> {
    let mut runs = Vec::new();
    for point in &curve.points {
        runs.push(Vec::from_iter(leading_region(point)));
        for row in &point.rows {
            let script = readable_script(&row.scenario);
            let mut lines = Vec::from_iter(script.lines().map(|line| {
                match Vec::from_iter(line.split(' '))[..] {
                    [time, verb @ ("leader" | "start" | "resume"), _] => format!("{time} {verb}"),
                    _ => line.to_owned(),
                }
            }));
            lines.compact_sort_by_key(Clone::clone);
            runs.push(lines);
        }
    }
    runs
}

/// Reads one point of a curve as a plain script, and adds the variable that the form would use.
fn offered_curve(curve: &Curve, varied: &Variable) -> Option<Design> {
    let vary = Vary::guess(&curve.source.script, &varied.name);
    // This is the point that remains when nothing varies any more.
    let point = if vary == Vary::Replicas { curve.points.len() - 1 } else { 0 };
    let mut variables = Vec::from_iter(&curve.source.variables);
    variables.compact_sort_by_key(|variable| usize::MAX - variable.name.len());
    let mut script = curve.source.script.clone();
    for Variable { name, values } in variables {
        script = script.replace(&format!("${name}"), &values[point]);
    }

    let mut design = read(&script, curve, &curve.points[point..=point])?;
    design.vary = Field::Value(vary);
    design.values.clone_from(&varied.values);
    design.variables.clear();
    (design.can_vary(vary) && design.points(vary) == varied.values).then_some(design)
}

/// Reads a script that describes `points`, which are some or all of the curve's. Returns `None` if
/// its lines or rows cannot be told apart.
fn read(script: &str, curve: &Curve, points: &[Comparison]) -> Option<Design> {
    let Lines { title, comments, variables, rows, actions } = Lines::split(script)?;
    let scenario = points[0].scenario();
    let names = scenario.actions.iter().filter_map(|scheduled| match &scheduled.action {
        Action::Site { name, .. } => Some(name.clone()),
        _ => None,
    });
    let mut design = Design {
        title,
        comments,
        vary: Field::Value(Vary::Nothing),
        values: Vec::new(),
        variables,
        plot: if curve.source.plot.is_empty() { Vec::new() } else { curve.plot.clone() },
        conditions: Vec::new(),
        rows: points[0].rows.iter().map(|row| Row::new(row.scenario.setup)).collect(),
        regions: names.enumerate().map(|(id, name)| Region { id, name }).collect(),
        placement: Field::InScript,
        delays: Field::InScript,
        leader: Field::InScript,
        costs: Field::InScript,
        fault: Field::InScript,
        requests: Field::InScript,
        end: Field::InScript,
        kept: actions,
    };
    design.read_rows(&rows)?;
    design.take_fields(points);
    Some(design)
}

/// The value that all items have, if there is one.
pub(crate) fn shared<T: PartialEq>(mut values: impl Iterator<Item = T>) -> Option<T> {
    let first = values.next()?;
    values.all(|value| value == first).then_some(first)
}

fn is_initial_delay(line: &Line) -> bool {
    line.time() == Some(0) && matches!(line.words()[..], ["delay", ..] | ["net", "delay", ..])
}

fn is_fault(line: &Line) -> bool {
    let is_field = matches!(line.verb(), "site" | "leader" | "cost" | "probe" | "end");
    !(is_field || is_initial_delay(line) || line.is_request())
        && !(line.is_comment() || line.is_annotation())
}

fn leading_region(point: &Comparison) -> Option<String> {
    let deployment = Deployment::of_point(point);
    let regions = deployment.regions();
    regions[(0..regions.len()).find(|region| deployment.is_led_from(*region))?].clone()
}

impl Design {
    /// Moves each kind of line from the kept ones into its field.
    fn take_fields(&mut self, points: &[Comparison]) {
        // The leader is read after the placement, which tells the region of a node.
        let is_site = |line: &Line| line.verb() == "site";
        self.placement = self.take(is_site, |design, lines| design.read_placement(lines, points));
        let is_leader = |line: &Line| line.verb() == "leader";
        self.leader = self.take(is_leader, |design, lines| design.read_leader(lines, points));

        self.delays = self.take(is_initial_delay, |design, lines| {
            lines.iter().map(|line| design.read_delay(line, points[0].scenario())).collect()
        });
        let is_cost = |line: &Line| line.verb() == "cost";
        self.costs =
            self.take(is_cost, |_, _| shared(points.iter().map(|point| point.rows[0].costs())));
        let is_probe = |line: &Line| line.verb() == "probe";
        self.requests = self.take(is_probe, |_, lines| read_requests(lines, points));
        self.fault = self.take(is_fault, |design, lines| match lines {
            // The field can say that there is no fault.
            [] => Some(None),
            lines => design.read_fault(lines).map(Some),
        });
        let is_end = |line: &Line| line.verb() == "end";
        self.end = self.take(is_end, |_, lines| match lines {
            [line] => line.time(),
            _ => shared(points.iter().map(|point| end_time(point.scenario()).tick)),
        });
    }

    /// Moves some of the kept lines into a field, if it can express them.
    fn take<T>(
        &mut self,
        belongs: fn(&Line) -> bool,
        read: impl Fn(&Self, &[Line]) -> Option<T>,
    ) -> Field<T> {
        let lines = Vec::from_iter(self.kept.iter().filter(|line| belongs(line)).cloned());
        let Some(value) = read(self, &lines) else { return Field::InScript };
        self.kept.retain(|line| !belongs(line));
        Field::Value(value)
    }

    /// The rows that a script without `vs` leaves out have no words.
    fn read_rows(&mut self, typed: &[Vec<String>]) -> Option<()> {
        for (row, words) in self.rows.iter_mut().zip(typed) {
            let (protocol, words) = words.split_first()?;
            row.protocol.clone_from(protocol);
            row.words = words.to_vec();
        }
        let (first, others) = self.rows.split_first_mut()?;
        let is_condition = |setting| matches!(setting, Setting::Condition(_));
        let conditions = first.words.iter().filter(|word| is_condition(first.setting(word)));
        self.conditions = conditions.cloned().collect();
        first.remove(is_condition);
        others.iter_mut().for_each(|row| row.inherit(first));
        Some(())
    }

    /// All runs must have the same nodes and clients, each in a region if there are any.
    fn read_placement(&self, lines: &[Line], points: &[Comparison]) -> Option<Placement> {
        if lines.iter().any(|line| line.text.contains('$')) {
            return None;
        }
        shared(points.iter().flat_map(|point| &point.rows).map(|row| {
            let (sites, setup) = (row.sites(), &row.scenario.setup);
            let region_of = |member| match sites.site_of(member) {
                Some(name) => Some(self.region(name)?.id),
                None => self.regions.is_empty().then_some(0),
            };
            let nodes = (0..setup.nodes).map(NodeId::new).map(region_of);
            let clients = (0..setup.clients).map(NodeId::client).map(region_of);
            Some(Placement {
                nodes: nodes.collect::<Option<_>>()?,
                clients: clients.collect::<Option<_>>()?,
            })
        }))?
    }

    fn read_delay(&self, line: &Line, scenario: &Scenario) -> Option<Delay> {
        let ["delay", pair, time] = line.words()[..] else { return None };
        let (one, other) = pair.split_once('-')?;
        let regions = [self.region(one)?.name.clone(), self.region(other)?.name.clone()];
        match parse_action(&format!("delay A-X {time}"), &scenario.setup) {
            Ok(Action::Delay { delay: Some((min, max)), .. }) => Some(Delay { regions, min, max }),
            _ => None,
        }
    }

    /// The default leader is named by its region, so that it stays there when replicas are added.
    fn read_leader(&self, lines: &[Line], points: &[Comparison]) -> Option<Option<String>> {
        let words = lines.first().map_or(vec!["leader", "all"], Line::words);
        let ["leader", word] = words[..] else { return None };
        if self.region(word).is_some() {
            return Some(Some(word.to_owned()));
        }
        let Field::Value(placement) = &self.placement else {
            return lines.is_empty().then_some(None);
        };
        if word == "all" {
            return Some(leading_region(&points[0]));
        }
        let is_last_of = |region: &&Region| {
            placement.replicas(region).iter().last().is_some_and(|node| node.to_string() == word)
        };
        Some(Some(self.regions.iter().find(is_last_of)?.name.clone()))
    }
}

/// A script without a probe has the one that the comparison added.
fn read_requests(lines: &[Line], points: &[Comparison]) -> Option<Requests> {
    let probes = |point: &Comparison| {
        let actions = point.scenario().actions.iter().cloned();
        Vec::from_iter(actions.filter(|scheduled| matches!(scheduled.action, Action::Probe(_))))
    };
    let Action::Probe(Some(probe)) = probes(&points[0]).first()?.action else { return None };
    if !lines.is_empty() {
        return Requests::read(lines, probe);
    }
    let row = &points[0].rows[0];
    let added = shared(points.iter().map(probes))?.into_iter().map(|scheduled| {
        let meta = row.scenario.setup.protocol.meta();
        let action = readable_action(&scheduled.action, meta, &row.sites());
        Line { text: format!("{} {action}", duration(scheduled.at.tick)), order: scheduled.at.tick }
    });
    Requests::read(&Vec::from_iter(added), probe)
}
