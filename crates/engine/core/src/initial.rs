//! Support for initial disk contents. This module provides parsing helpers for
//! [`Protocol::initial_disk`](crate::Protocol::initial_disk), diagnostics for unreachable states,
//! and the metadata that drives the initial state editor.

use crate::{Argument, Command, Key, NO_CLIENT, NodeId, Operation, Phrase, RequestId, Text};

/// The maximum number of log entries in a node's initial durable state.
pub const ENTRIES_MAX: usize = 512;
/// The highest term, ballot or epoch in a [`Log`].
pub const DISK_NUMBER_MAX: u32 = 1_000_000;
/// The suffix that marks a node's initial state as unchecked, so that a run can start from an
/// unreachable state.
pub const UNCHECKED_SUFFIX: &str = ".unchecked";

/// A reason why no run of the protocol could produce the initial disk contents.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct DiskProblem {
    /// The node whose disk has the problem.
    pub node: NodeId,
    /// The affected part of the disk.
    pub location: DiskLocation,
    /// The explanation, which identifies the node and the entry.
    pub text: Text,
    /// True if the scenario is accepted despite the problem. This keeps links from earlier releases
    /// working.
    pub is_warning: bool,
}

impl DiskProblem {
    /// Creates a problem that is reported as an error. `node` fills the first placeholder in
    /// `phrase`, and `details` fills the rest.
    #[must_use]
    pub fn new<const N: usize>(
        node: NodeId,
        location: DiskLocation,
        phrase: &'static Phrase<N>,
        details: &[Argument],
    ) -> Self {
        debug_assert_eq!(details.len() + 1, N, "the details must fill the other placeholders");
        let arguments = [&[node.into()], details].concat();
        Self { node, location, text: Text::new(phrase.template(), &arguments), is_warning: false }
    }

    /// Downgrades the problem to a warning.
    #[must_use]
    pub const fn into_warning(mut self) -> Self {
        self.is_warning = true;
        self
    }
}

/// A part of a node's initial durable state.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum DiskLocation {
    /// The log entry at this 1-based position.
    Entry(u64),
    /// The field with this [`DiskField::prefix`].
    Field(&'static str),
}

/// The structure of a protocol's disk notation, which is the text format for a node's initial
/// durable state. The editor generates its form from this description.
///
/// The notation starts with the log entries, separated by `-`. The nonempty fields follow,
/// separated by `_`. The catalog keeps these descriptions separate from the protocols, so that the
/// web app downloads them only when the editor opens.
#[derive(Debug)]
pub struct DiskForm {
    /// The log, if the disk has one.
    pub log: Option<LogForm>,
    /// The other fields.
    pub fields: &'static [DiskField],
}

/// The labels of the log in a [`DiskForm`].
#[derive(Debug)]
pub struct LogForm {
    /// The protocol's name for a log position, such as "Index" or "Slot".
    pub position: &'static Phrase<0>,
    /// Help text that explains what the number in each entry means.
    pub help: &'static Phrase<0>,
}

/// A field of a [`DiskForm`].
#[derive(Debug)]
pub struct DiskField {
    /// The letter that precedes the value in the notation. If the prefix is empty, this field is
    /// paired with the previous field, and the two must be set together.
    pub prefix: &'static str,
    /// The display name.
    pub label: &'static Phrase<0>,
    /// Help text that explains the field and its default.
    pub help: &'static Phrase<0>,
    /// The syntax of the value.
    pub kind: FieldKind,
}

/// The syntax of a [`DiskField`]'s value.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum FieldKind {
    /// A number up to [`DISK_NUMBER_MAX`].
    Number,
    /// The name of a node.
    Node,
    /// A positive number, optionally followed by the proposer's name: `5` or `5B`.
    Proposal,
    /// A positive number, followed by `f` for a fast round: `5` or `5f`.
    Round,
    /// A signed integer.
    Value,
}

/// Appends a field to the disk notation in `text`, unless the field is already present.
pub fn add_missing_field(text: &mut String, letter: char, value: &dyn std::fmt::Display) {
    if !text.contains(letter) {
        *text = format!("{text}_{letter}{value}");
    }
}

/// Pairs each disk with its node ID.
pub fn with_node_ids<D>(disks: &[D]) -> impl Iterator<Item = (NodeId, &D)> + Clone {
    (0..u16::MAX).map(NodeId::new).zip(disks)
}

/// A log in the notation `1-1-2_p5_c2`: one number per entry, followed by the fields. Each field is
/// a letter and a number.
#[derive(PartialEq, Eq, Debug)]
pub struct Log {
    /// The term, ballot or epoch of each entry.
    pub entries: Vec<u32>,
    /// The fields, in input order.
    pub fields: Vec<(char, u32)>,
}

impl Log {
    /// Parses the notation. The protocol must validate the fields and values.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        let parse_bounded =
            |text| u32::try_from(parse_number(text)?).ok().filter(|it| *it <= DISK_NUMBER_MAX);
        let mut parts = text.split('_');
        let entries = parts.next()?;
        let mut log = Self { entries: Vec::new(), fields: Vec::new() };
        for entry in entries.split('-').filter(|_| !entries.is_empty()) {
            log.entries.push(parse_bounded(entry)?);
        }
        for field in parts {
            let mut characters = field.chars();
            log.fields.push((characters.next()?, parse_bounded(characters.as_str())?));
        }
        (log.entries.len() <= ENTRIES_MAX).then_some(log)
    }
}

/// Parses a string of digits. Unlike [`str::parse`], this rejects a leading sign.
#[must_use]
pub fn parse_number(text: &str) -> Option<u64> {
    text.parse().ok().filter(|_| !text.starts_with('+'))
}

/// Returns the command for a [`Log`] entry. The command sets `x` to the entry's slot number.
/// Entries on different disks have the same request ID if and only if their `epoch` and `counter`
/// match.
#[must_use]
pub const fn entry_command(epoch: u64, counter: u64, slot: u64) -> Command {
    let sequence = (epoch * (ENTRIES_MAX as u64 + 1) + counter) as u32;
    let operation = Operation::Set { key: Key::X, value: slot as i64 };
    Command { id: RequestId { client: NO_CLIENT, sequence }, operation }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn entries_and_fields_are_parsed_within_bounds() {
        let log = |entries, fields| Some(Log { entries, fields });
        assert_eq!(Log::parse("1-0_p5_c2"), log(vec![1, 0], vec![('p', 5), ('c', 2)]));
        assert_eq!(Log::parse("_t8"), log(vec![], vec![('t', 8)]));
        assert!(Log::parse(&["1"; ENTRIES_MAX].join("-")).is_some());
        let too_long = ["1"; ENTRIES_MAX + 1].join("-");
        for text in ["1-", "-1", "+1", "x", "1_", "1_p", "1_é", "1000001", &too_long] {
            assert_eq!(Log::parse(text), None, "{text}");
        }
    }
}
