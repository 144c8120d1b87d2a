//! Renders a node's state for the UI.

use quorate_core::diagrams::Note;
use quorate_core::status::Opinion;
use quorate_core::{
    Argument, Cell, CellEquality, CellRow, ENTRIES_SHOWN_MAX, Fact, Field, Inspect, Meter, NodeId,
    NodeView, Parameters, Position, Ratio, Relation, Role, Row, RuleFired, Shape, Summary, Table,
    Tone, Value, phrase, text,
};

use super::{names, rules};
use crate::detectors::settings::Settings;
use crate::detectors::state::Disk;
use crate::detectors::status;
use crate::detectors::{Detector, Heartbeats, Member};

/// No detector suspects any member.
pub(crate) static NO_SUSPECTS: Role =
    Role::new("trusting", phrase!("no suspects"), Shape::Disc, Tone::Success);
/// A member is suspected, but not by the primary detector.
pub(crate) static SUSPECTING: Role =
    Role::new("suspecting", phrase!("suspecting"), Shape::Ring, Tone::Success);
/// The node has declared a member failed.
pub(crate) static FAILURE_DETECTED: Role =
    Role::new("convinced", phrase!("failure detected"), Shape::DoubleRing, Tone::Rejection);
/// The node has not discovered any peers.
pub(crate) static ISOLATED: Role = Role::new("alone", phrase!("alone"), Shape::Ring, Tone::Neutral);

impl Inspect<Disk> for Heartbeats {
    fn summary(&self, _: &Disk) -> Summary {
        let mut role = if self.members.is_empty() { &ISOLATED } else { &NO_SUSPECTS };
        for member in self.members.values() {
            if member.has_failed {
                role = &FAILURE_DETECTED;
                break;
            }
            if member.suspicions.iter().any(Option::is_some) {
                role = &SUSPECTING;
            }
        }
        Summary { role, epoch: self.counter.generation.into() }
    }

    fn diagram_note(&self, _: &Disk, fired: &RuleFired, parameters: &Parameters) -> Option<Note> {
        super::diagrams::note(self, fired, parameters)
    }

    /// Renders a running node. Times are relative to the node's latest step, which happened at most
    /// one round ago.
    fn inspect(&self, disk: &Disk, parameters: &Parameters) -> NodeView {
        let settings = Settings::of(parameters);
        let alive_count = self.live_members().count();
        let mut view =
            NodeView::new(self.summary(disk), text!("{count} alive", count = alive_count + 1));
        view.fields = vec![
            Field::volatile(phrase!("Local heartbeat"), Value::Number(self.counter.beat.into())),
            Field::durable(phrase!("Generation"), Value::Number(self.counter.generation.into())),
        ];
        view.cell_caption = Some(phrase!("suspicion of each member, in % of the threshold"));
        view.cell_rows.push(suspicion_row(self, settings));
        view.meter = votes_meter(self, settings);
        view.attempt = view.meter.as_ref().map(|meter| meter.label);
        view.fact = Fact::Suspicion;
        view.tables.push(members_table(self, settings));
        view.relations = self.members.iter().filter_map(relation).collect();
        view.accusations = self.members.iter().map(|it| (it.0, status::opinion(&it.1))).collect();
        view.accusations.retain(|(_, opinion)| *opinion != Opinion::Alive);
        view
    }

    fn inspect_disk(disk: &Disk) -> NodeView {
        let summary = Summary { role: &ISOLATED, epoch: disk.generation.into() };
        let mut view = NodeView::new(summary, text!("–"));
        view.fact = Fact::Suspicion;
        view.fields
            .push(Field::durable(phrase!("Generation"), Value::Number(disk.generation.into())));
        view
    }
}

/// Returns how close the primary detector is to suspecting a member, as a percentage.
fn suspicion_level(node: &Heartbeats, member: &Member, settings: Settings) -> u64 {
    let silence = member.silence(node.pause_detector.last_step_at);
    let progress = match settings.detector {
        _ if member.has_failed => return 100,
        Detector::Fixed => Ratio::new(silence, settings.fail_timeout),
        // The simulator picks the random timeout and does not store it in the node's state, so use
        // the maximum.
        Detector::Random => Ratio::new(silence, settings.max_timeout),
        Detector::Accrual => match phi(node, member, settings) {
            Some(phi) => Ratio::new((phi * 100.0) as u64, u64::from(settings.threshold) * 100),
            None => Ratio::new(silence, settings.fail_timeout),
        },
        Detector::Quorum => {
            let timed_out = usize::from(member.is_suspected_by(Detector::Fixed));
            let confirmations = member
                .voters(true, node.pause_detector.last_step_at, settings.vote_validity)
                .count();
            Ratio::new((timed_out * (confirmations + 1)) as u64, settings.quorum as u64)
        }
    };
    progress.of(100).min(99)
}

/// Returns a member's φ as of the node's latest step, if there are enough samples.
fn phi(node: &Heartbeats, member: &Member, settings: Settings) -> Option<f64> {
    let intervals = settings.intervals(&member.window)?;
    Some(settings.model.phi(member.silence(node.pause_detector.last_step_at), intervals).max(0.0))
}

/// Renders the suspicion level of each member in ID order.
fn suspicion_row(node: &Heartbeats, settings: Settings) -> CellRow {
    let cell = |(member, entry): &(NodeId, Member)| {
        let suspicion_level = suspicion_level(node, entry, settings);
        let (tone, legend_text) = if entry.has_failed {
            (Tone::Rejection, phrase!("failed"))
        } else if entry.suspicions.iter().any(Option::is_some) {
            (Tone::Request, phrase!("suspected"))
        } else {
            (Tone::Success, phrase!("alive"))
        };
        let percent = Argument::Percentage(Ratio::percent(suspicion_level));
        Cell {
            label: Some(suspicion_level.into()),
            committed: entry.has_failed || tone == Tone::Success,
            durable: false,
            tone,
            legend: Some(legend_text),
            ..Cell::new(Position::Node(*member), 0, Value::Text(text!("{share}", share = percent)))
        }
    };
    CellRow {
        title: phrase!("Suspicion"),
        position: phrase!("Member"),
        epoch: None,
        value: phrase!("percent of threshold"),
        equality: CellEquality::Always,
        base: None,
        cells: node.members.iter().take(ENTRIES_SHOWN_MAX).map(cell).collect(),
    }
}

/// Renders the progress of the quorum detector's first undecided vote, or returns `None` if no vote
/// is in progress.
fn votes_meter(node: &Heartbeats, settings: Settings) -> Option<Meter> {
    if settings.quorum == 0 {
        return None;
    }
    let is_awaiting_votes = |(_, entry): &&(NodeId, Member)| {
        entry.is_suspected_by(Detector::Fixed) && !entry.is_suspected_by(Detector::Quorum)
    };
    let (subject, member) = node.members.iter().find(is_awaiting_votes)?;
    let reporters = member.voters(true, node.pause_detector.last_step_at, settings.vote_validity);
    let label = text!("reported {member}", member = subject);
    let counted = [node.me].into_iter().chain(reporters).collect();
    Some(Meter::new(label, counted, settings.quorum).quorum_for(&[rules::ENOUGH_REPORT.info()]))
}

/// Renders a table that shows when each detector suspected each member.
fn members_table(node: &Heartbeats, settings: Settings) -> Table {
    let row = |(subject, member): &(NodeId, Member)| {
        let phi = phi(node, member, settings).map_or(Value::Nothing, |phi| {
            let tenths = (phi * 10.0).round() as u64;
            Value::Text(text!("{number}", number = Argument::Pair(tenths / 10, tenths % 10)))
        });
        let mut values = vec![
            Value::Node(*subject),
            Value::Pair(member.counter.generation.into(), member.counter.beat.into()),
            Value::Duration(member.silence(node.pause_detector.last_step_at)),
            phi,
        ];
        let suspicions = member.suspicions.iter();
        values.extend(suspicions.map(|suspicion| {
            suspicion.map_or(Value::Nothing, |silence| Value::Duration(*silence))
        }));
        Row { values, committed: member.has_failed, depth: 0 }
    };
    let mut columns = vec![
        phrase!("Member"),
        phrase!("Heartbeat" as detectors),
        phrase!("Time since heartbeat"),
        phrase!("φ"),
    ];
    columns.extend(Detector::ALL.map(names::detector));
    let rows = node.members.iter().take(ENTRIES_SHOWN_MAX).map(row);
    Table::new(phrase!("Members"), columns, rows.collect())
}

fn relation((subject, member): &(NodeId, Member)) -> Option<Relation> {
    let is_suspected = member.suspicions.iter().any(Option::is_some);
    let (text, tone) = if member.has_failed {
        (phrase!("considers failed"), Tone::Rejection)
    } else {
        (phrase!("suspects"), Tone::Request)
    };
    is_suspected.then(|| Relation { to: *subject, text: text.text(), tone, has_arrow: true })
}
