//! View models for nodes and messages, independent of colors and layout.
//!
//! To show more state in the inspector, add a [`Field`] to the view instead of adding a trait
//! method.
//!
//! The cluster view uses the same six elements for every protocol. The *status label* (`headline`)
//! shows a node's current state. A [`CellRow`] shows the node's log or another sequence, and a
//! [`Meter`] shows its progress toward a quorum. A [`Relation`] connects two nodes, and a
//! [`NodeGroup`] shows the group that a node belongs to. The *narration* describes the protocol
//! rule that fired most recently.

use std::ops::Range;

use crate::command::{Key, Operation, RequestId};
use crate::meta::{Role, RuleInfo, Tone};
use crate::status::Opinion;
use crate::text::{Argument, Language, Phrase, Text};
use crate::time::Tick;
use crate::{NodeId, StableHash};

/// The maximum number of entries to show from a growing list. Views show the most recent entries.
pub const ENTRIES_SHOWN_MAX: usize = 200;

/// A node's role and epoch. The diagrams need a summary after every event, so it must be cheap to
/// compute.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Summary {
    /// The node's role.
    pub role: &'static Role,
    /// The term, ballot or epoch, which determines the node's tint. 0 if there is none.
    pub epoch: u64,
}

/// The view model of a node's current state.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct NodeView {
    /// The node's role.
    pub role: &'static Role,
    /// The text below the node's name, such as its term, ballot or version.
    pub headline: Text,
    /// The text next to the role, such as the vote count or the current leader.
    pub badge: Option<Text>,
    /// The term, ballot or epoch, which determines the node's tint. 0 if there is none.
    pub epoch: u64,
    /// The one fact that the cluster view shows beside the node.
    pub fact: Fact,
    /// The request that this node is trying to get chosen, in a protocol with a single decision.
    pub request: Option<RequestId>,
    /// What the node's tally is for, such as "phase 1 of 1.0". It replaces the role beside a tally.
    pub attempt: Option<Text>,
    /// Labeled values.
    pub fields: Vec<Field>,
    /// Sequences, such as the log or the received votes. The cluster view shows only the first.
    pub cell_rows: Vec<CellRow>,
    /// The meaning of the labels in the first cell row. Defaults to the row's own headings.
    pub cell_caption: Option<&'static Phrase<0>>,
    /// The application's data, such as `x = 8`. `None` if the node has no state machine.
    pub store: Option<Vec<Value>>,
    /// The progress toward a quorum, if the node is waiting for responses.
    pub meter: Option<Meter>,
    /// One meter per quorum, for decisions that need several quorums, as in joint consensus. The
    /// cluster view shows these meters instead of [`Self::meter`].
    pub joint_meters: Vec<Meter>,
    /// The node's place on the ring, in a token-passing protocol.
    pub ring: Option<RingMember>,
    /// The node's group, if the cluster is divided into groups.
    pub group: Option<NodeGroup>,
    /// Tabular state.
    pub tables: Vec<Table>,
    /// The node's relations to other nodes.
    pub relations: Vec<Relation>,
    /// The peers that this node suspects or considers failed.
    pub accusations: Vec<(NodeId, Opinion)>,
}

impl NodeView {
    /// Creates a view with only a summary and a status label.
    #[must_use]
    pub const fn new(summary: Summary, headline: Text) -> Self {
        Self {
            role: summary.role,
            headline,
            badge: None,
            fact: Fact::Inferred,
            request: None,
            attempt: None,
            epoch: summary.epoch,
            fields: Vec::new(),
            cell_rows: Vec::new(),
            cell_caption: None,
            store: None,
            meter: None,
            joint_meters: Vec::new(),
            ring: None,
            group: None,
            tables: Vec::new(),
            relations: Vec::new(),
            accusations: Vec::new(),
        }
    }

    /// The meters that the cluster view shows.
    #[must_use]
    pub fn meters(&self) -> &[Meter] {
        if self.joint_meters.is_empty() { self.meter.as_slice() } else { &self.joint_meters }
    }

    /// The number of cells and table rows, which determines the cost of building the view.
    #[must_use]
    pub fn entry_count(&self) -> usize {
        let cells = self.cell_rows.iter().map(|cell_row| cell_row.cells.len());
        let rows = self.tables.iter().map(|table| table.rows.len());
        cells.chain(rows).sum()
    }

    /// Sets [`Self::store`] to the contents of a key-value store.
    pub fn set_store(&mut self, entries: impl Iterator<Item = (Key, i64)>) {
        let entries = entries.take(ENTRIES_SHOWN_MAX);
        self.store = Some(entries.map(|(key, value)| Value::Binding(key, value)).collect());
    }
}

/// The most important thing to know about a node, in about twelve characters.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Fact {
    /// The end of the node's log. A node without a log shows its data or its status label.
    Inferred,
    /// There is nothing to show yet.
    Nothing,
    /// A text in a semantic color, such as a vote.
    Note(Text, Tone),
    /// A text that says what the node's [`Meter`] counts, such as "2 votes".
    Tally(Text),
    /// The node's data. It is pending while an undecided transaction has locked it.
    Data {
        /// True if the data may still change.
        is_pending: bool,
    },
    /// A text about the last cell of the last [`CellRow`], in the style of that cell.
    Entry(Text),
    /// A text about the requests that the node has yet to deliver, and the last of them.
    Undelivered(Text, RequestId),
    /// A promise to a proposer, in the color of that node's [`NodeView::request`].
    Promise(Text, NodeId),
    /// The node's data, which is stale if another node has a later [`NodeView::epoch`].
    Freshness,
    /// The nodes whose [accusations](NodeView::accusations) name this node.
    Suspicion,
}

/// A labeled value in a node's state or a message.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Field {
    /// The label.
    pub label: &'static Phrase<0>,
    /// The value.
    pub value: Value,
    /// True if the value survives a crash.
    pub durable: bool,
}

impl Field {
    /// Creates a field for volatile state or a message.
    #[must_use]
    pub const fn volatile(label: &'static Phrase<0>, value: Value) -> Self {
        Self { label, value, durable: false }
    }

    /// Creates a field for durable state.
    #[must_use]
    pub const fn durable(label: &'static Phrase<0>, value: Value) -> Self {
        Self { label, value, durable: true }
    }
}

/// A row of cells that displays a sequence, such as a log. All nodes order their cells the same
/// way.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct CellRow {
    /// The title, such as "Log". When nodes are compared, rows with the same title are shown one
    /// above the other, with their cells aligned by position.
    pub title: &'static Phrase<0>,
    /// The label for [`Cell::position`], such as "index", "zxid" or "from".
    pub position: &'static Phrase<0>,
    /// The label for [`Cell::epoch`], such as "term" or "ballot". `None` if the epoch is used only
    /// for color.
    pub epoch: Option<&'static Phrase<0>>,
    /// The label for [`Cell::value`], such as "command" or "vote".
    pub value: &'static Phrase<0>,
    /// The rule for comparing cells across nodes.
    pub equality: CellEquality,
    /// The position just before the first visible cell. A cell row omits entries that are covered
    /// by a snapshot, and shows at most the last [`ENTRIES_SHOWN_MAX`] entries.
    pub base: Option<Position>,
    /// The cells, sorted by position. If a position is absent, the node has no entry at that
    /// position.
    pub cells: Vec<Cell>,
}

/// Determines whether cells at the same position on different nodes match. Mismatches are
/// highlighted when cell rows are compared.
#[derive(Clone, Copy, PartialEq, Eq, StableHash, Debug)]
pub enum CellEquality {
    /// Both the epoch and the value must be equal, as for log entries.
    EpochAndValue,
    /// Only the value must be equal, because the same value may be accepted again in a later
    /// ballot.
    Value,
    /// Cells always match, because the data is local to each node, such as its received votes.
    Always,
}

/// The position of a cell. Cells at the same position are compared across nodes.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, StableHash, Debug)]
pub enum Position {
    /// A slot, an index or a sequence number.
    Number(u64),
    /// An epoch and a counter that restarts in each epoch, such as a zxid.
    Pair(u64, u64),
    /// A node, such as the sender of a vote.
    Node(NodeId),
    /// A client request, as (sequence number, client).
    Request(u32, NodeId),
    /// A key in the store.
    Key(Key),
    /// A key in the private key space of a node or client.
    OwnedKey(NodeId, Key),
}

impl Position {
    /// Returns the position for a client request.
    #[must_use]
    pub const fn from_request(id: RequestId) -> Self {
        Self::Request(id.sequence, id.client)
    }

    /// Formats the position for readers, who could mistake `2.3` for a decimal.
    #[must_use]
    pub fn label(self) -> String {
        match self {
            Self::Pair(epoch, counter) => format!("{epoch}:{counter}"),
            _ => self.render(),
        }
    }

    /// Formats the position for IDs and JSON. The result is language-independent.
    #[must_use]
    pub fn render(self) -> String {
        match self {
            Self::Number(number) => number.to_string(),
            Self::Pair(first, second) => format!("{first}.{second}"),
            Self::Node(node) => node.to_string(),
            Self::Request(sequence, client) => format!("{client}{sequence}"),
            Self::Key(key) => key.to_string(),
            Self::OwnedKey(owner, key) => format!("{owner}.{key}"),
        }
    }
}

/// One cell of a [`CellRow`].
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Cell {
    /// The position.
    pub position: Position,
    /// The term, ballot or version, which determines the tint. 0 for no tint.
    pub epoch: u64,
    /// The value. [`Value::Nothing`] marks a gap: an entry that is known to be missing on this
    /// node.
    pub value: Value,
    /// The label to show when the cell is small, at most three characters long. Defaults to the
    /// epoch, or to the value if there is no epoch.
    pub label: Option<Argument>,
    /// True for a solid outline, as for a committed entry. Other cells have a dashed outline.
    pub committed: bool,
    /// True if the entry would survive a crash.
    pub durable: bool,
    /// The highlight color. Use [`Tone::Repair`] for a newly repaired entry, [`Tone::Rejection`]
    /// for a lost or dropped entry, and [`Tone::Success`] for an entry that counts toward a
    /// threshold, such as a matching vote.
    pub tone: Tone,
    /// The legend text for the tone, such as "matching vote" or "lost in transit".
    pub legend: Option<&'static Phrase<0>>,
    /// The client request that the entry holds. It tells apart entries with equal operations.
    pub request: Option<RequestId>,
}

impl Cell {
    /// Creates a committed, durable cell without a highlight.
    #[must_use]
    pub const fn new(position: Position, epoch: u64, value: Value) -> Self {
        Self {
            position,
            epoch,
            value,
            label: None,
            committed: true,
            durable: true,
            tone: Tone::Neutral,
            legend: None,
            request: None,
        }
    }

    /// Creates a gap: an entry that is known to be missing on this node.
    #[must_use]
    pub fn gap(position: Position) -> Self {
        Self { committed: false, ..Self::new(position, 0, Value::Nothing) }
    }

    /// True if the cell is a gap.
    #[must_use]
    pub const fn is_gap(&self) -> bool {
        matches!(self.value, Value::Nothing)
    }
}

/// A node's progress toward a quorum or another threshold.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Meter {
    /// The name of the items being counted, such as "votes" in "votes: 2 (needs 3)".
    pub label: Text,
    /// The nodes counted so far.
    pub counted: Vec<NodeId>,
    /// The number of nodes required.
    pub needed: usize,
    /// The nodes that are eligible to count toward the threshold. Empty if all nodes are eligible.
    pub eligible: Vec<NodeId>,
    /// True if free play shows the meter, as a *tally* with a seat for each eligible node.
    pub is_tally: bool,
    /// The rules by which the node acts on this count. That event usually replaces the meter, so
    /// the cluster view restores its final state while the narration describes the event.
    pub concluded_by: Vec<&'static RuleInfo>,
    /// The request that the counted nodes support, in a protocol with a single decision.
    pub request: Option<RequestId>,
    /// The nodes that voted for other requests.
    pub rivals: Vec<(NodeId, RequestId)>,
}

impl Meter {
    /// Creates a meter for which all nodes are eligible.
    #[must_use]
    pub const fn new(label: Text, counted: Vec<NodeId>, needed: usize) -> Self {
        Self {
            label,
            counted,
            needed,
            eligible: Vec::new(),
            is_tally: false,
            concluded_by: Vec::new(),
            request: None,
            rivals: Vec::new(),
        }
    }

    /// Declares that the threshold is a quorum, which the node needs in order to apply these rules.
    #[must_use]
    pub fn quorum_for(self, rules: &[&'static RuleInfo]) -> Self {
        Self { is_tally: true, concluded_by: rules.to_vec(), ..self }
    }

    /// True if the threshold is reached.
    #[must_use]
    pub const fn is_reached(&self) -> bool {
        self.counted.len() >= self.needed
    }
}

/// A leader lease, during which the leader may serve reads without contacting a quorum.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Lease {
    /// The validity interval, measured on the leader's local clock. May be empty.
    pub valid_interval: Range<Tick>,
    /// The lease duration that the leader requests.
    pub duration: Tick,
}

/// A node's place on a token ring. The cluster view draws the ring instead of the links.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct RingMember {
    /// The node to which this node forwards the token. `None` until the members are agreed.
    pub successor: Option<NodeId>,
    /// False while the ring is forming.
    pub is_installed: bool,
    /// The IDs of the message kinds that travel along the ring.
    pub tokens: &'static [&'static str],
}

/// A group of nodes, which the cluster view draws on a shared shaded background.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct NodeGroup {
    /// The group ID, which also determines the tint.
    pub id: u64,
    /// The label, such as "ring 8·A: ABC" or "observers".
    pub label: Text,
}

/// A table in the inspector.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Table {
    /// The title.
    pub title: &'static Phrase<0>,
    /// The column headings.
    pub columns: Vec<&'static Phrase<0>>,
    /// The rows, each with one value per column.
    pub rows: Vec<Row>,
    /// The row or column that determined the outcome, if the table explains a decision. Later rows
    /// or columns were not evaluated.
    pub deciding_index: Option<DecidingIndex>,
    /// A note shown below the table.
    pub note: Option<Text>,
}

impl Table {
    /// Creates a table without a highlight or note.
    #[must_use]
    pub const fn new(
        title: &'static Phrase<0>,
        columns: Vec<&'static Phrase<0>>,
        rows: Vec<Row>,
    ) -> Self {
        Self { title, columns, rows, deciding_index: None, note: None }
    }
}

/// The index of the row or column that determined the outcome shown in a [`Table`].
#[derive(Clone, Copy, PartialEq, Eq, StableHash, Debug)]
pub enum DecidingIndex {
    /// A row, such as the first rule that matched.
    Row(usize),
    /// A column, such as the first field that differed.
    Column(usize),
}

/// A row of a [`Table`].
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Row {
    /// One value per column.
    pub values: Vec<Value>,
    /// True if the row's content is committed.
    pub committed: bool,
    /// The nesting depth, if the rows form a tree. It is 0 for root rows and in flat tables.
    pub depth: u8,
}

/// A node's relation to another node.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Relation {
    /// The other node.
    pub to: NodeId,
    /// The description.
    pub text: Text,
    /// The semantic color.
    pub tone: Tone,
    /// True if the cluster view draws an arrow, in addition to the text in the inspector. Use this
    /// for structural relations, such as votes, suspicions or ring order.
    pub has_arrow: bool,
}

/// The view model of a message.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct MessageView {
    /// A short label that is drawn on the message.
    pub label: Text,
    /// The message's fields.
    pub fields: Vec<Field>,
}

/// A displayable value.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Value {
    /// An unknown or unset value.
    Nothing,
    /// A Boolean.
    Flag(bool),
    /// A number.
    Number(i64),
    /// A term, ballot or version, tinted like cells of the same epoch.
    Epoch(u64),
    /// A pair such as a proposal number, rendered as `a.b` and tinted by its first element.
    Pair(u64, u64),
    /// A node or client.
    Node(NodeId),
    /// A list of nodes or clients.
    Nodes(Vec<NodeId>),
    /// Progress toward a quorum: the nodes counted so far, and the number required.
    Quorum {
        /// The nodes counted so far.
        members: Vec<NodeId>,
        /// The number of nodes required.
        needed: usize,
    },
    /// A duration.
    Duration(Tick),
    /// A client operation.
    Operation(Operation),
    /// A phrase.
    Phrase(&'static Phrase<0>),
    /// A phrase with arguments.
    Text(Text),
    /// A key and its value.
    Binding(Key, i64),
    /// A list of values.
    List(Vec<Value>),
    /// An untranslated string from a custom protocol.
    String(String),
}

impl Value {
    /// Renders the value.
    #[must_use]
    pub fn render(&self, language: Language) -> String {
        let argument = match self {
            Self::Nothing => return "–".to_owned(),
            Self::Flag(on) => Argument::Literal(if *on { "✓" } else { "✗" }),
            Self::Number(number) => Argument::Number(*number),
            Self::Epoch(epoch) => return epoch.to_string(),
            Self::Pair(first, second) => Argument::Pair(*first, *second),
            Self::Node(node) => Argument::Node(*node),
            Self::Nodes(nodes) => return join(nodes, ToString::to_string),
            Self::Quorum { members, needed } => return format!("{}/{needed}", members.len()),
            Self::Duration(duration) => Argument::Duration(*duration),
            Self::Operation(operation) => Argument::Operation(*operation),
            Self::Phrase(phrase) => Argument::Phrase(phrase),
            Self::Text(text) => return text.render(language),
            Self::Binding(key, value) => return format!("{key} = {value}"),
            Self::List(values) => return join(values, |value| value.render(language)),
            Self::String(string) => return string.clone(),
        };
        argument.render(language)
    }
}

fn join<T>(items: &[T], render: impl Fn(&T) -> String) -> String {
    if items.is_empty() {
        return "–".to_owned();
    }
    items.iter().map(render).collect::<Vec<_>>().join(", ")
}
