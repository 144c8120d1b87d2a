//! Renders a site's balance, state, known votes and log for the UI.

use quorate_core::diagrams::Note;
use quorate_core::{
    Argument, Cell, CellEquality, CellRow, ENTRIES_SHOWN_MAX, Fact, Field, Inspect, Meter, NodeId,
    NodeSet, NodeView, Parameters, Phrase, Position, Relation, Role, RuleFired, Shape, Summary,
    Tone, Value, phrase, text,
};

use crate::node::Site;
use crate::state::ballot::QuorumTracker;
use crate::state::disk::{COORDINATOR, Decision, Disk, Entry, TransactionId};
use crate::variant::Variant;

pub(crate) static COORDINATING: Role =
    Role::new("coordinator", phrase!("coordinator"), Shape::DoubleRing, Tone::Leader).leading();
pub(crate) static IDLE: Role =
    Role::new("participant", phrase!("participant"), Shape::Ring, Tone::Neutral);
pub(crate) static PREPARED: Role =
    Role::new("prepared", phrase!("prepared"), Shape::DashedRing, Tone::Request);
pub(crate) static BLOCKED: Role =
    Role::new("blocked", phrase!("blocked"), Shape::DashedRing, Tone::Rejection);
pub(crate) static COMMITTED: Role =
    Role::new("committed", phrase!("committed"), Shape::Ring, Tone::Success);
pub(crate) static ABORTED: Role =
    Role::new("aborted", phrase!("aborted"), Shape::Ring, Tone::Rejection);
pub(crate) static LEADING: Role =
    Role::new("leader", phrase!("leader"), Shape::DoubleRing, Tone::Leader).leading();

impl From<Decision> for Argument {
    fn from(decision: Decision) -> Self {
        Self::Phrase(match decision {
            Decision::Commit => phrase!("commit"),
            Decision::Abort => phrase!("abort"),
        })
    }
}

/// Returns the transaction that holds the lock, or the latest transaction if the lock is free.
fn displayed_transaction<R: Copy + Default>(disk: &Disk<R>) -> TransactionId {
    disk.open_transaction.unwrap_or(disk.latest_transaction())
}

/// Returns the state of a transaction according to the log.
pub(crate) fn state<V: Variant>(entry: &Entry<V::Record>) -> &'static Role {
    match (entry.decision, entry.prepared) {
        (Some(Decision::Commit), _) => &COMMITTED,
        (Some(Decision::Abort), _) => &ABORTED,
        (None, Some(_)) => V::role(entry.record).unwrap_or(&PREPARED),
        (None, None) => &IDLE,
    }
}

impl<V: Variant> Inspect<Disk<V::Record>> for Site<V> {
    fn summary(&self, disk: &Disk<V::Record>) -> Summary {
        let role = if self.is_blocked {
            &BLOCKED
        } else if disk.owner == Some(COORDINATOR) {
            &COORDINATING
        } else if self.variant.tally().is_some() {
            &LEADING
        } else {
            state::<V>(&disk.entry(displayed_transaction(disk)))
        };
        Summary { role, epoch: 0 }
    }

    fn is_inactive_leader(&self, disk: &Disk<V::Record>) -> bool {
        self.is_blocked && (disk.owner == Some(COORDINATOR) || self.variant.tally().is_some())
    }

    fn diagram_note(
        &self,
        disk: &Disk<V::Record>,
        fired: &RuleFired,
        _: &Parameters,
    ) -> Option<Note> {
        V::diagram_note(disk.entry(displayed_transaction(disk)).record, fired)
    }

    fn inspect(&self, disk: &Disk<V::Record>, _: &Parameters) -> NodeView {
        site(self, disk)
    }

    fn inspect_disk(disk: &Disk<V::Record>) -> NodeView {
        site(&Self::default(), disk)
    }
}

fn site<V: Variant>(site: &Site<V>, disk: &Disk<V::Record>) -> NodeView {
    let balance = text!("${balance}", balance = disk.balance);
    // Sites can be in different transactions, whose states would seem to contradict each other.
    let headline = match displayed_transaction(disk) {
        0 => balance,
        number => text!("${balance} · txn {number}", balance = disk.balance),
    };
    let mut view = NodeView::new(site.summary(disk), headline);
    let entry = disk.entry(displayed_transaction(disk));
    let state = state::<V>(&entry);
    view.fields.push(Field::durable(phrase!("Balance"), Value::Number(disk.balance)));
    view.store = Some(vec![Value::Text(balance)]);
    view.fact = Fact::Data { is_pending: disk.open_transaction.is_some() };
    view.cell_caption = Some(phrase!("participants' votes known to each node"));
    view.cell_rows = vec![votes_row(site, disk), log_row::<V>(disk)];
    view.meter = site.variant.tally().map(QuorumTracker::meter);
    if disk.owner == Some(COORDINATOR) {
        let accounts = disk.accounts.iter().map(|(key, value)| Value::Binding(key, value));
        view.fields
            .push(Field::durable(phrase!("Client accounts"), Value::List(accounts.collect())));
        view.badge = entry.decision.map(|_| state.label.text());
        if view.meter.is_none() && disk.open_transaction.is_some() && !site.yes_votes.is_empty() {
            let participants = disk.participants;
            view.meter =
                Some(meter(phrase!("Yes votes"), site.yes_votes, participants, participants.len()));
        }
    } else if disk.open_transaction.is_some() {
        view.badge = Some(text!("locked" as locked));
        let has_arrow = site.is_blocked && !site.uncertain_peers.is_empty();
        let text = text!("awaiting the decision");
        view.relations.push(Relation { to: COORDINATOR, text, tone: Tone::Request, has_arrow });
        let uncertain = Value::Nodes(site.uncertain_peers.iter().collect());
        view.fields.push(Field::volatile(phrase!("Uncertain peers"), uncertain));
    }
    view.meter = view.meter.map(|meter| meter.quorum_for(V::QUORUM_RULES));
    if *state != IDLE {
        let change =
            entry.prepared.map_or(Value::Nothing, |transfer| Value::Number(transfer.change));
        view.fields.extend([
            Field::durable(phrase!("Transfer"), Value::Number(displayed_transaction(disk).into())),
            Field::durable(phrase!("State"), Value::Phrase(state.label)),
            Field::durable(phrase!("Balance change"), change),
        ]);
    }
    V::add_record_fields(entry.record, &mut view);
    view
}

pub(crate) fn meter(
    label: &'static Phrase<0>,
    counted: NodeSet,
    eligible: NodeSet,
    needed: usize,
) -> Meter {
    let meter = Meter::new(label.text(), counted.iter().collect(), needed);
    Meter { eligible: eligible.iter().collect(), ..meter }
}

/// Renders the votes that a site has cast, received or inferred from its log.
fn votes_row<V: Variant>(site: &Site<V>, disk: &Disk<V::Record>) -> CellRow {
    let entry = disk.entry(displayed_transaction(disk));
    let logged_votes = if entry.decision == Some(Decision::Commit) {
        disk.participants
    } else {
        let local_vote = entry.prepared.and(disk.owner).into_iter().collect();
        V::known_votes(entry.record, disk.participants).union(local_vote)
    };
    let unprepared = disk.owner.filter(|_| entry.prepared.is_none() && entry.decision.is_some());
    let cell = |voter: NodeId| {
        // Use the participant's index as the position. Using its node ID would leave a gap for the
        // coordinator, which does not vote.
        let position = Position::Number(voter.index() as u64);
        let (vote, label, tone) = if site.no_voter == Some(voter) {
            (phrase!("No"), "✗".into(), Tone::Rejection)
        } else if unprepared == Some(voter) {
            // The log does not say whether the site voted No or never received the Prepare.
            (phrase!("Not prepared"), "✗".into(), Tone::Rejection)
        } else if logged_votes.union(site.yes_votes).contains(voter) {
            (phrase!("Yes"), voter.into(), Tone::Success)
        } else {
            return Cell::gap(position);
        };
        Cell {
            label: Some(label),
            durable: logged_votes.contains(voter) || unprepared == Some(voter),
            tone,
            legend: Some(vote),
            ..Cell::new(position, 0, Value::Phrase(vote))
        }
    };
    CellRow {
        title: phrase!("Votes"),
        position: phrase!("participant"),
        epoch: None,
        value: phrase!("vote"),
        equality: CellEquality::Always,
        base: None,
        cells: disk.participants.iter().map(cell).collect(),
    }
}

fn log_row<V: Variant>(disk: &Disk<V::Record>) -> CellRow {
    let skipped_count =
        disk.latest_transaction().saturating_sub(ENTRIES_SHOWN_MAX as TransactionId);
    let cell = |transaction: TransactionId| {
        let entry = disk.entry(transaction);
        let state = state::<V>(&entry);
        let symbol = match entry.decision {
            Some(Decision::Commit) => "✓",
            Some(Decision::Abort) => "✗",
            None => "?",
        };
        (*state != IDLE).then(|| Cell {
            label: Some(symbol.into()),
            committed: entry.decision.is_some(),
            tone: state.tone,
            legend: Some(state.label),
            ..Cell::new(Position::Number(transaction.into()), 0, Value::Phrase(state.label))
        })
    };
    CellRow {
        title: phrase!("Transaction log"),
        position: phrase!("Transfer"),
        epoch: None,
        value: phrase!("State"),
        equality: CellEquality::Value,
        base: (skipped_count > 0).then_some(Position::Number(skipped_count.into())),
        cells: (skipped_count + 1..=disk.latest_transaction()).filter_map(cell).collect(),
    }
}
