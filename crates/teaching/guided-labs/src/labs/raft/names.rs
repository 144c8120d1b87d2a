//! Identifies Raft's timers, messages and fields by their parts in an election and a write.

use quorate_custom_protocol::ScriptValue;

use super::{LAB, pre_vote};
use crate::names::{Name, Names};
use crate::probe::{Message, Probe};

const ELECTION: &str = "election";
const HEARTBEAT: &str = "heartbeat";

/// A request and its reply.
type Exchange<'a> = [Option<&'a Message>; 2];

pub(super) fn find(probe: &mut Probe, step: usize) -> Names {
    let mut names = Names::default();
    let initial_timers = probe.running_timers();
    probe.run_until(LAB.deadline, |probe| probe.world().leader().is_some());
    // Code that sends nothing fails anyway, with better advice.
    if !initial_timers.contains(&ELECTION) && !probe.messages().is_empty() {
        match initial_timers[..] {
            [only] if !probe.running_timers().contains(&ELECTION) => {
                names.alias(Name::Timer(ELECTION), only);
            }
            _ => names.require(Name::Timer(ELECTION)),
        }
    }
    let Some(leader) = probe.world().leader() else { return names };
    names.pre_vote = pre_vote::condition(probe);
    if step < 3 {
        return names;
    }
    let victory = probe.world().events();
    if step >= 4 {
        probe.request(leader);
    }
    probe.run_for(700);

    let messages = probe.messages();
    // A leader that sends no heartbeats soon takes part in another election.
    let (early, late) = messages.split_at(messages.partition_point(|it| it.event < victory));
    let is_new_type = |message: &Message| early.iter().all(|it| it.name != message.name);
    let by_leader = || late.iter().filter(|it| it.id.from == leader && is_new_type(it));
    let timers: Vec<_> = by_leader().filter_map(|it| probe.fired_in(it.event)).collect();
    if let Some(timer) = timers.last().filter(|_| !timers.contains(&HEARTBEAT)) {
        names.alias(Name::Timer(HEARTBEAT), timer);
    }

    let received_in = |event| {
        let id = probe.received_in(event)?;
        messages.iter().find(|message| message.id == id)
    };
    // Steps 1 to 3 check the exact format of the votes.
    let vote = received_in(victory).filter(|_| step >= 4);
    let election = [vote.and_then(|vote| received_in(vote.event)), vote];
    // Heartbeats may have their own type, so prefer the message that follows the client's write.
    let is_for_client =
        |it: &&Message| probe.received_in(it.event).is_some_and(|id| id.from.is_client());
    let append = by_leader().find(is_for_client).or_else(|| by_leader().next_back());
    let reply = append.and_then(|append| {
        let mut by_followers = messages.iter().filter(|it| it.id.from != leader);
        by_followers.rfind(|it| received_in(it.event).is_some_and(|it| it.name == append.name))
    });
    find_fields(&mut names, election, [append, reply]);

    for (name, message) in LAB.messages.iter().zip(election.into_iter().chain([append, reply])) {
        let Some(Message { name: alias, .. }) = message else { continue };
        if messages.iter().any(|message| message.name == *name) {
            continue;
        }
        // A fault for one purpose would also hit the messages for the other.
        if LAB.messages.contains(&alias.as_str()) || names.messages().any(|it| it == alias) {
            names.require(Name::Message(name));
        } else {
            names.alias(Name::Message(name), alias);
        }
    }
    names
}

fn find_fields(names: &mut Names, [request, vote]: Exchange<'_>, [append, reply]: Exchange<'_>) {
    for (name, message) in [("success", reply), ("granted", vote)] {
        if let Some(alias) = message.and_then(|it| it.field(name, ScriptValue::is_true)) {
            names.alias(Name::Field(name), alias);
        }
    }
    let Some(vote) = vote else { return };
    let term = vote.field("term", |value| value.as_int().is_some()).unwrap_or("term");
    if [request, append].iter().flatten().all(|it| it.value.keys().any(|key| key == term)) {
        names.alias(Name::Field("term"), term);
    } else {
        names.require(Name::Field("term"));
    }
}
