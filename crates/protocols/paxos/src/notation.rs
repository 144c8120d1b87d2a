//! The notation that Basic Paxos and Fast Paxos use for a node's initial durable state.

use std::fmt::Display;

use quorate_core::{Command, Key, NodeId, Operation, RequestId, initial};

/// A node's initial durable state in a single-decree protocol. `N` is the proposal number type.
pub(crate) struct InitialDisk<N> {
    pub(crate) last_tried: u64,
    pub(crate) promised: Option<N>,
    pub(crate) vote: Option<(N, Command)>,
}

impl<N: Copy> InitialDisk<N> {
    /// Parses fields separated by `_`. Each of these fields may appear at most once:
    ///
    /// * `p` followed by the promised proposal number, which is parsed with `number`.
    /// * `t` followed by the last proposal number tried, which is parsed with `parse_counter`.
    /// * `vote_letter` followed by the proposal number and value of the vote. A vote implies a
    ///   promise for the same proposal number.
    pub(crate) fn parse(
        text: &str,
        vote_letter: &str,
        number: fn(&str) -> Option<N>,
        parse_counter: fn(&str) -> Option<u64>,
    ) -> Option<Self> {
        let mut disk = Self { last_tried: 0, promised: None, vote: None };
        let mut parts = text.split('_');
        while let Some(part) = parts.next() {
            match part.split_at_checked(1)? {
                ("p", rest) if disk.promised.is_none() => disk.promised = Some(number(rest)?),
                ("t", rest) if disk.last_tried == 0 => disk.last_tried = parse_counter(rest)?,
                (letter, rest) if letter == vote_letter && disk.vote.is_none() => {
                    let value = initial_value(parts.next()?.parse().ok()?);
                    disk.vote = Some((number(rest)?, value));
                }
                _ => return None,
            }
        }
        let voted_number = disk.vote.map(|(number, _)| number);
        disk.promised = disk.promised.or(voted_number);
        Some(disk)
    }
}

/// Appends a field to `text`, unless the field is already present.
pub(crate) fn add_missing_field(text: &mut String, letter: char, value: &dyn Display) {
    initial::add_missing_field(text, letter, value);
    *text = text.trim_start_matches('_').to_owned();
}

/// A value that was accepted before the run started, represented as request 0 of the first client.
const fn initial_value(value: i64) -> Command {
    let id = RequestId { client: NodeId::client(0), sequence: 0 };
    Command { id, operation: Operation::Set { key: Key::X, value } }
}
