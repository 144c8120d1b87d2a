//! The diagrams: the slots at each acceptor, and the values that a new leader takes over.

use std::rc::Rc;

use quorate_core::diagrams::{
    Candidate, Comparison, DiagramSource, Figure, LogWords, Note, Panel, log_panel,
};
use quorate_core::{Argument, RuleFired, SortedMap, tr};

use super::{rules, texts};
use crate::multi::MultiPaxos;
use crate::multi::node::Role;
use crate::presentation::diagram_ballots::stages;

/// Remembers the steps of a takeover.
pub(crate) fn note(fired: &RuleFired) -> Option<Note> {
    (fired.is(&rules::LEADS) || fired.is(&rules::ADOPTS) || fired.is(&rules::FILLS_GAP))
        .then(|| Rc::new(()) as Note)
}

/// Describes the diagrams of Multi-Paxos.
#[must_use]
pub fn describe(run: &DiagramSource<'_>) -> Vec<Panel> {
    let words = LogWords {
        row: &texts::LOG,
        title: tr!(run, "Accepted proposals", "已接受的提案"),
        epoch: tr!(run, "ballot", "编号"),
        position: tr!(run, "slot", "槽位"),
        committed: tr!(run, "chosen", "已选定"),
        uncommitted: tr!(run, "not known to be chosen", "尚不知是否选定"),
    };
    let note = tr!(
        run,
        "Each acceptor's promised ballot, and its slots.",
        "各 Acceptor 承诺的编号及其槽位。"
    );
    [phases(run), log_panel(run, words).note(note)].into_iter().chain(takeover(run)).collect()
}

fn phases(run: &DiagramSource<'_>) -> Panel {
    let cluster = run.cluster::<MultiPaxos>();
    let proposers = run.nodes().filter_map(|node| {
        let (state, disk) = cluster.state(node)?;
        let stage = match state.role {
            Role::Candidate(_) => 0,
            Role::Leader(_) => 1,
            Role::Follower | Role::PreCandidate(_) => return None,
        };
        Some((disk.promised.0, (node, stage)))
    });
    let latest = proposers.max();
    let title = match latest {
        Some((ballot, (node, _))) => {
            tr!(run, "{node} runs ballot {ballot}", "{node} 使用编号 {ballot}")
        }
        None => tr!(run, "No leader", "没有 Leader"),
    };
    Panel::new("phases", title, Figure::phases(stages(run), latest.map(|it| it.1).as_slice()))
}

fn takeover(run: &DiagramSource<'_>) -> Option<Panel> {
    let elected = run.latest(&|step| step.fired.is(&rules::LEADS))?;
    let node = elected.node;
    let mut slots = SortedMap::new();
    for step in run.steps.iter().filter(|it| it.node == node && it.event >= elected.event) {
        if let Some([_, Argument::Number(slot), decree, ballot]) = step.of(&rules::ADOPTS) {
            slots.insert(slot, vec![ballot.render(run.language), decree.render(run.language)]);
        } else if let Some([_, Argument::Number(slot)]) = step.of(&rules::FILLS_GAP) {
            slots.insert(slot, vec![tr!(run, "none", "无"), tr!(run, "no-op", "空操作")]);
        }
    }
    if slots.is_empty() {
        return None;
    }
    let candidates = slots.into_iter().map(|(slot, fields)| Candidate {
        name: slot.to_string(),
        node: None,
        fields,
        wins: false,
    });
    let comparison = Comparison {
        headings: vec![
            tr!(run, "Slot", "槽位"),
            tr!(run, "Adopted ballot", "沿用的提案"),
            tr!(run, "{node} proposes", "{node} 提议"),
        ],
        candidates: candidates.collect(),
        deciding_field: Some(0),
    };
    let title = tr!(run, "{node} picks the values", "{node} 选值");
    let rule = tr!(run, "The highest reported ballot wins.", "应沿用编号最大的提案的值。");
    Some(Panel::new("values", title, Figure::Comparison(comparison)).note(rule))
}
