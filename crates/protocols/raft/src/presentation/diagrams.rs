//! The diagrams: the logs, and the votes of the latest election.

use std::rc::Rc;

use quorate_core::diagrams::{
    Candidate, Comparison, DiagramSource, Figure, LogWords, Note, Panel, Step, log_panel,
};
use quorate_core::{RuleFired, Tone, tr};

use crate::disk::Disk;
use crate::entry::EntryId;
use crate::message::Message;
use crate::presentation::{rules, texts};

/// Remembers each server's last entry as it was at the vote.
pub(crate) fn note(disk: &Disk, fired: &RuleFired) -> Option<Note> {
    let is_election = fired.is(&rules::STARTS_ELECTION)
        || fired.is(&rules::WINS_ELECTION)
        || fired.is(&rules::GRANTS_VOTE)
        || fired.is(&rules::REFUSES_STALE_LOG)
        || fired.is(&rules::REFUSES_SECOND_VOTE)
        || fired.is(&rules::REFUSES_OLD_TERM)
        || fired.is(&rules::REFUSES_OUTSIDER)
        || fired.is(&rules::HEARS_LEADER);
    is_election.then(|| Rc::new(disk.last_id()) as Note)
}

/// Describes the diagrams of Raft.
#[must_use]
pub fn describe(run: &DiagramSource<'_>) -> Vec<Panel> {
    let words = LogWords {
        row: &texts::LOG,
        title: tr!(run, "Logs", "日志"),
        epoch: tr!(run, "term", "任期"),
        position: tr!(run, "index", "索引"),
        committed: tr!(run, "committed", "已提交"),
        uncommitted: tr!(run, "not known to be committed", "尚不知是否提交"),
    };
    let note =
        tr!(run, "Each server's current term and latest entries.", "各节点的当前任期和最新条目。");
    [log_panel(run, words).note(note)].into_iter().chain(election(run)).collect()
}

fn election(run: &DiagramSource<'_>) -> Option<Panel> {
    let latest = run
        .latest(&|it| it.fired.is(&rules::STARTS_ELECTION) || it.fired.is(&rules::WINS_ELECTION))?;
    let candidate = latest.node;
    let start = *run
        .steps
        .iter()
        .rfind(|it| it.node == candidate && it.fired.is(&rules::STARTS_ELECTION))?;
    let [_, term, _] = start.of(&rules::STARTS_ELECTION)?;
    let is_response = |step: &Step| match step.message() {
        Some((from, Message::RequestVote(request) | Message::RequestVoteInTransfer(request))) => {
            from == candidate && term == request.term.into()
        }
        _ => false,
    };
    let votes = run.nodes().filter_map(|node| {
        run.steps
            .iter()
            .copied()
            .find(|it| it.node == node && it.event > start.event && is_response(it))
    });
    let rows = [start].into_iter().chain(votes).filter_map(|step| {
        let last: &EntryId = step.note.downcast_ref()?;
        let fields = vec![last.term.to_string(), last.index.to_string(), vote(run, step)];
        Some(Candidate::of(
            step.node,
            fields,
            step.node == candidate || step.fired.is(&rules::GRANTS_VOTE),
        ))
    });
    let comparison = Comparison {
        headings: vec![
            tr!(run, "Server", "节点"),
            tr!(run, "Last term", "末条任期"),
            tr!(run, "Last index", "末条索引"),
            tr!(run, "Vote", "投票"),
        ],
        candidates: rows.collect(),
        deciding_field: None,
    };
    let term = term.render(run.language);
    let title =
        tr!(run, "Votes for {candidate} in term {term}", "{candidate} 在任期 {term} 的得票");
    let panel = Panel::new("votes", title, Figure::Comparison(comparison)).note(tr!(
        run,
        "A voter compares the last log entries: first the term, then the index.",
        "投票者比较双方的最后一条日志：先比任期，再比索引。"
    ));
    Some(if latest.fired.is(&rules::WINS_ELECTION) {
        panel.verdict(Tone::Success, latest.fired.text.render(run.language))
    } else {
        panel
    })
}

fn vote(run: &DiagramSource<'_>, step: &Step) -> String {
    if let Some([_, _, other, _]) = step.of(&rules::REFUSES_SECOND_VOTE) {
        let other = other.render(run.language);
        return tr!(run, "voted for {other}", "已投给 {other}");
    }
    match &step.fired {
        it if it.is(&rules::STARTS_ELECTION) => tr!(run, "candidate", "候选人"),
        it if it.is(&rules::GRANTS_VOTE) => tr!(run, "granted", "同意"),
        it if it.is(&rules::REFUSES_STALE_LOG) => tr!(run, "no: newer log", "拒绝：日志更新"),
        it if it.is(&rules::REFUSES_OLD_TERM) => tr!(run, "no: higher term", "拒绝：任期更大"),
        _ => tr!(run, "rejected", "拒绝"),
    }
}
