//! Explains in the event log why a server changes its vote.

use quorate_core::Cx;

use crate::message::Vote;
use crate::presentation::rules;
use crate::state::Zab;
use crate::state::quorum::Quorums;

/// Reports a vote change and the deciding field (epoch, zxid or server ID).
pub(crate) fn report_vote_change(current_vote: &Vote, new_vote: &Vote, cx: &mut Cx<'_, Zab>) {
    let me = cx.me;
    let leader = new_vote.leader.unwrap_or(cx.me);
    let Some(previous_leader) = current_vote.leader else {
        cx.rule(&rules::TAKES_FIRST_VOTE, [me.into(), leader.into()]);
        return;
    };
    // An observer only keeps track of the best vote, and casts none.
    if !Quorums::of(cx).is_voter(me) {
        return;
    }
    if new_vote.epoch != current_vote.epoch {
        let arguments =
            [me.into(), leader.into(), new_vote.epoch.into(), current_vote.epoch.into()];
        cx.rule(&rules::CHANGES_VOTE_BY_EPOCH, arguments);
    } else if new_vote.zxid != current_vote.zxid {
        let arguments = [me.into(), leader.into(), new_vote.zxid.into(), current_vote.zxid.into()];
        cx.rule(&rules::CHANGES_VOTE_BY_ZXID, arguments);
    } else {
        cx.rule(&rules::CHANGES_VOTE_BY_SERVER, [me.into(), leader.into(), previous_leader.into()]);
    }
}
