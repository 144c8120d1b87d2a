//! Identifies Raft's timers, messages and fields by their parts in an election and a write.

use quorate_core::NodeId;
use quorate_custom_protocol::ScriptValue;

use super::{LAB, pre_vote};
use crate::names::{Name, Names};
use crate::probe::{Message, Probe};

const ELECTION: &str = "election";
const HEARTBEAT: &str = "heartbeat";

/// The lab's steps that introduce heartbeats and log replication.
const HEARTBEAT_STEP: usize = 3;
const REPLICATION_STEP: usize = 4;
/// How long the probe watches the first leader, in milliseconds.
const LEADERSHIP_DURATION: u64 = 700;

/// A request and its reply, as far as the probe saw them.
#[derive(Clone, Copy, Default)]
struct Exchange<'a> {
    request: Option<&'a Message>,
    reply: Option<&'a Message>,
}

/// Runs a solution through an election and a write, as far as the lab's `step` requires them, and
/// returns the names that it used.
pub(super) fn find(probe: &mut Probe, step: usize) -> Names {
    let mut names = Names::default();

    // Watch the first election.
    let initial_timers = probe.running_timers();
    probe.run_until(LAB.deadline, |probe| probe.world().leader().is_some());
    find_election_timer(&mut names, probe, &initial_timers);
    let Some(leader) = probe.world().leader() else { return names };
    names.pre_vote = pre_vote::condition(probe);
    if step < HEARTBEAT_STEP {
        return names;
    }

    // Watch the leader send heartbeats and replicate a write.
    let victory = probe.world().events();
    if step >= REPLICATION_STEP {
        probe.request(leader);
    }
    probe.run_for(LEADERSHIP_DURATION);
    let trace = Trace { probe, messages: probe.messages(), leader, victory };
    find_heartbeat_timer(&mut names, &trace);

    // The steps before replication check the exact format of the votes, so those get no aliases.
    let vote = if step >= REPLICATION_STEP { trace.deciding_vote() } else { Exchange::default() };
    let append = trace.append();
    find_fields(&mut names, vote, append);
    find_message_types(&mut names, &trace, vote, append);
    names
}

/// What the probe saw of the first election and of its winner.
struct Trace<'a> {
    probe: &'a Probe,
    /// All messages, in the order in which they were sent.
    messages: Vec<Message>,
    leader: NodeId,
    /// The number of the event in which the leader won.
    victory: u64,
}

impl Trace<'_> {
    /// The message whose arrival caused an event.
    fn received_in(&self, event: u64) -> Option<&Message> {
        let id = self.probe.received_in(event)?;
        self.messages.iter().find(|message| message.id == id)
    }

    /// The messages that the leader sent in that role. A leader that sends no heartbeats soon takes
    /// part in another election, so the types that preceded its victory do not count.
    fn leader_messages(&self) -> Vec<&Message> {
        let victory_index = self.messages.partition_point(|message| message.event < self.victory);
        let (before, after) = self.messages.split_at(victory_index);
        let is_new_type = |message: &Message| before.iter().all(|old| old.name != message.name);
        after
            .iter()
            .filter(|message| message.id.from == self.leader && is_new_type(message))
            .collect()
    }

    /// The vote that won the election, with its request.
    fn deciding_vote(&self) -> Exchange<'_> {
        let Some(vote) = self.received_in(self.victory) else { return Exchange::default() };
        Exchange { request: self.received_in(vote.event), reply: Some(vote) }
    }

    /// The leader's `AppendEntries`, with the last reply to a message of that type.
    fn append(&self) -> Exchange<'_> {
        // Heartbeats may have their own type, so prefer the one that follows the client's write.
        let sent = self.leader_messages();
        let follows_write = |message: &Message| {
            self.probe.received_in(message.event).is_some_and(|cause| cause.from.is_client())
        };
        let for_write = sent.iter().find(|message| follows_write(message));
        let Some(&request) = for_write.or(sent.last()) else { return Exchange::default() };

        let reply = self.messages.iter().rfind(|message| {
            message.id.from != self.leader
                && self.received_in(message.event).is_some_and(|cause| cause.name == request.name)
        });
        Exchange { request: Some(request), reply }
    }
}

/// The election timer is the only timer that the nodes start with.
fn find_election_timer(names: &mut Names, probe: &Probe, initial_timers: &[&str]) {
    // Code that sends nothing fails anyway, with better advice.
    if initial_timers.contains(&ELECTION) || probe.messages().is_empty() {
        return;
    }
    match initial_timers {
        [only] if !probe.running_timers().contains(&ELECTION) => {
            names.alias(Name::Timer(ELECTION), only);
        }
        _ => names.require(Name::Timer(ELECTION)),
    }
}

/// The heartbeat timer is the last timer that made the leader send a message.
fn find_heartbeat_timer(names: &mut Names, trace: &Trace<'_>) {
    let sent = trace.leader_messages();
    let timers: Vec<_> =
        sent.iter().filter_map(|message| trace.probe.fired_in(message.event)).collect();
    if !timers.contains(&HEARTBEAT)
        && let Some(timer) = timers.last()
    {
        names.alias(Name::Timer(HEARTBEAT), timer);
    }
}

/// Finds the flag in each reply, and the field that carries the term.
fn find_fields(names: &mut Names, vote: Exchange<'_>, append: Exchange<'_>) {
    for (name, reply) in [("success", append.reply), ("granted", vote.reply)] {
        if let Some(alias) = reply.and_then(|reply| reply.field(name, ScriptValue::is_true)) {
            names.alias(Name::Field(name), alias);
        }
    }

    // The term is the only number in a vote. Both requests must use the same name for it.
    let Some(reply) = vote.reply else { return };
    let term = reply.field("term", |value| value.as_int().is_some()).unwrap_or("term");
    let mut requests = [vote.request, append.request].into_iter().flatten();
    if requests.all(|request| request.value.keys().any(|key| key == term)) {
        names.alias(Name::Field("term"), term);
    } else {
        names.require(Name::Field("term"));
    }
}

/// For each of the lab's message types that the solution never sends, finds the type that it sends
/// instead.
fn find_message_types(
    names: &mut Names,
    trace: &Trace<'_>,
    vote: Exchange<'_>,
    append: Exchange<'_>,
) {
    // These are in the order of the lab's types.
    let observed = [vote.request, vote.reply, append.request, append.reply];
    for (name, message) in LAB.messages.iter().zip(observed) {
        let Some(message) = message else { continue };
        if trace.messages.iter().any(|sent| sent.name == *name) {
            continue;
        }

        // A type cannot serve two purposes: a fault for one would also hit the other's messages.
        let alias = message.name.as_str();
        if LAB.messages.contains(&alias) || names.messages().any(|taken| taken == alias) {
            names.require(Name::Message(name));
        } else {
            names.alias(Name::Message(name), alias);
        }
    }
}
