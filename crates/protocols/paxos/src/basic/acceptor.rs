//! The acceptor, which handles Prepare and Accept requests.
//!
//! All acceptor state is durable. It lives in [`Disk`](super::Disk) and is persisted before each
//! response.

use quorate_core::{Cx, NodeId, Unhashed};

use super::layout::RoleLayout;
use super::message::{Message, Proposal, short_label};
use super::number::ProposalId;
use super::presentation::rules;
use super::settings::{Learning, Settings};
use super::{BasicPaxos, bugs};

/// A comparison between a request's proposal number and the acceptor's promised number.
#[derive(Clone, Copy, Debug)]
pub(super) struct NumberComparison {
    pub(super) requested: ProposalId,
    pub(super) promised: ProposalId,
}

/// Phase 1b: promises to reject lower-numbered proposals and reports the last accepted proposal.
pub(super) fn on_prepare(from: NodeId, id: ProposalId, cx: &mut Cx<'_, BasicPaxos>) {
    let promised = cx.durable().promised;
    // Promise only a number that is *higher than* the promised number, because lowering the
    // promise would readmit proposals that another proposer has ruled out.
    if let Some(promised) = promised.filter(|promised| id <= *promised) {
        cx.rule(&rules::REFUSES_PREPARE, [cx.me.into(), id.argument(), promised.argument()]);
        reject(from, id, promised, cx);
        return;
    }
    // Persist the promise, or the acceptor could break it after a restart (Paxos Made Simple §2.5).
    let mut write: fn(_) -> _ = Cx::durable_mut;
    if cx.bug(bugs::PROMISE_NOT_PERSISTED) {
        write = Cx::durable_unsynced;
    }
    write(cx).promised = Some(id);
    // Report the last vote, because its value may be chosen and the proposer must then adopt it.
    let accepted = cx.durable().accepted;
    match accepted {
        None => cx.rule(&rules::PROMISES, [cx.me.into(), id.argument()]),
        Some(accepted) => {
            let value = short_label(&accepted.value.operation);
            cx.rule(&rules::REPORTS, [cx.me.into(), id.argument(), accepted.id.argument(), value]);
        }
    }
    cx.send(from, Message::Promise { id, accepted });
}

/// Phase 2b: accepts the proposal unless a higher number was promised.
pub(super) fn on_accept(
    from: NodeId,
    proposal: Proposal,
    layout: RoleLayout,
    cx: &mut Cx<'_, BasicPaxos>,
) {
    let id = proposal.id;
    let promised = cx.durable().promised;
    // P1a: accept unless a *higher* number was promised. That number's proposer relies on the vote
    // reported to it, so a late vote here could let two different values be chosen.
    let mut higher_promise = promised.filter(|promised| *promised > id);
    if cx.bug(bugs::IGNORES_PROMISE) {
        higher_promise = None;
    }
    if cx.bug(bugs::REJECTS_EQUAL_NUMBER) {
        higher_promise = promised.filter(|promised| *promised >= id);
    }
    if let Some(promised) = higher_promise {
        cx.rule(&rules::REFUSES_ACCEPT, [cx.me.into(), id.argument(), promised.argument()]);
        reject(from, id, promised, cx);
        return;
    }
    // The Prepare may never have arrived, so accepting also promises the number. Otherwise, a
    // delayed Accept with a lower number could overwrite this vote.
    let mut new_promise = promised.max(Some(id));
    if cx.bug(bugs::ACCEPT_KEEPS_OLD_PROMISE) {
        new_promise = promised;
    }
    // Persist the vote, so that a restart cannot hide a chosen value from later proposers. A
    // duplicate Accept also waits for a write, because the original write may not be durable yet.
    let mut write: fn(_) -> _ = Cx::durable_mut;
    if cx.bug(bugs::VOTE_NOT_PERSISTED) {
        write = Cx::durable_unsynced;
    }
    let disk = write(cx);
    disk.promised = new_promise;
    disk.accepted = Some(proposal);
    cx.rule(&rules::ACCEPTS, [cx.me.into(), id.argument(), short_label(&proposal.value.operation)]);
    send_accepted(from, proposal, layout, cx);
}

/// Sends Accepted to the proposer and, with [`Learning::Acceptors`], to every learner.
fn send_accepted(
    from: NodeId,
    proposal: Proposal,
    layout: RoleLayout,
    cx: &mut Cx<'_, BasicPaxos>,
) {
    cx.send(from, Message::Accepted { proposal });
    if Settings::of(cx).learning == Learning::Acceptors {
        for learner in layout.vote_recipients().filter(|learner| *learner != from) {
            cx.send(learner, Message::Accepted { proposal });
        }
    }
}

/// Sends a Nack, if enabled, so that the proposer can abandon its attempt early (Paxos Made Simple
/// §2.2).
fn reject(from: NodeId, id: ProposalId, promised: ProposalId, cx: &mut Cx<'_, BasicPaxos>) {
    if Settings::of(cx).nack {
        cx.send(from, Message::Nack { rejected: Unhashed(id), promised });
    }
}
