//! The diagrams: the phases, the histories, and the latest vote change or synchronization.

use std::rc::Rc;

use quorate_core::diagrams::{
    Candidate, Comparison, DiagramSource, Figure, LogWords, Note, Panel, Step, log_panel, names,
};
use quorate_core::{Argument, RuleFired, Tone, tr};

use crate::disk::Disk;
use crate::election;
use crate::message::{Message, Vote};
use crate::node::{Phase, RoleState, Zab};
use crate::presentation::{rules, texts};
use crate::zxid::Zxid;

/// Remembers the votes that a server compared, and the leader's last zxid at a synchronization.
pub(crate) fn note(server: &Zab, disk: &Disk, fired: &RuleFired) -> Option<Note> {
    match &server.role {
        RoleState::Looking(election) if deciding_field(fired).is_some() => {
            Some(Rc::new((*election.last_comparison)?))
        }
        _ => sync_method(fired).map(|_| Rc::new((disk.accepted_epoch, disk.log.last())) as Note),
    }
}

fn deciding_field(fired: &RuleFired) -> Option<usize> {
    let rules = [
        rules::CHANGES_VOTE_BY_EPOCH.info(),
        rules::CHANGES_VOTE_BY_ZXID.info(),
        rules::CHANGES_VOTE_BY_SERVER.info(),
    ];
    rules.iter().position(|rule| rule.id == fired.rule.id)
}

fn sync_method(fired: &RuleFired) -> Option<&'static str> {
    match fired {
        it if it.is(&rules::SENDS_EMPTY_DIFF) || it.is(&rules::SENDS_DIFF) => Some("DIFF"),
        it if it.is(&rules::SENDS_TRUNC) => Some("TRUNC"),
        it => it.is(&rules::SENDS_SNAP).then_some("SNAP"),
    }
}

/// Describes the diagrams of ZAB.
#[must_use]
pub fn describe(run: &DiagramSource<'_>) -> Vec<Panel> {
    let words = LogWords {
        row: &texts::LOG,
        title: tr!(run, "Histories", "事务历史"),
        epoch: "epoch".to_owned(),
        position: "zxid".to_owned(),
        committed: tr!(run, "committed", "已提交"),
        uncommitted: tr!(run, "not known to be committed", "尚不知是否提交"),
    };
    let note = tr!(
        run,
        "A zxid numbers a transaction as epoch:counter.",
        "zxid 是事务的编号，写作 epoch:计数器。"
    );
    let decision = run
        .latest(&|_| true)
        .and_then(|step| vote_change(run, step).or_else(|| synchronization(run, step)));
    [phases(run), log_panel(run, words).note(note)].into_iter().chain(decision).collect()
}

fn zxid(Zxid { epoch, counter }: Zxid) -> String {
    format!("{epoch}:{counter}")
}

fn phases(run: &DiagramSource<'_>) -> Panel {
    let stages = vec![
        ("election", tr!(run, "Election", "选举"), tr!(run, "find leader", "选出 Leader")),
        ("discovery", tr!(run, "Discovery", "发现"), tr!(run, "new epoch", "确定 epoch")),
        (
            "synchronization",
            tr!(run, "Synchronization", "同步"),
            tr!(run, "adopt one history", "统一历史"),
        ),
        ("broadcast", tr!(run, "Broadcast", "广播"), tr!(run, "serve clients", "处理请求")),
    ];
    let positions = run.nodes().filter_map(|node| {
        let phase = match &run.cluster::<Zab>().volatile(node)?.role {
            RoleState::Looking(_) => return Some((node, 0)),
            RoleState::Learning(learner) => learner.phase,
            RoleState::Leading(leadership) => leadership.phase,
        };
        Some(match phase {
            Phase::Discovery => (node, 1),
            Phase::Synchronization => (node, 2),
            Phase::Broadcast => (node, 3),
        })
    });
    Panel::new(
        "phases",
        tr!(run, "Phases", "阶段"),
        Figure::phases(stages, &positions.collect::<Vec<_>>()),
    )
}

fn vote_change(run: &DiagramSource<'_>, step: &Step) -> Option<Panel> {
    let election::Comparison { own_vote, peer_vote, from } = *step.note.downcast_ref()?;
    let node = step.node;
    let fields = |vote: Vote| vec![vote.epoch.to_string(), zxid(vote.zxid), names(vote.leader)];
    let comparison = Comparison {
        headings: vec![
            tr!(run, "Vote of", "投票者"),
            "epoch".to_owned(),
            "zxid".to_owned(),
            tr!(run, "Server ID", "服务器 ID"),
        ],
        candidates: vec![
            Candidate::of(node, fields(own_vote), false),
            Candidate::of(from, fields(peer_vote), true),
        ],
        deciding_field: deciding_field(&step.fired),
    };
    let leader = names(peer_vote.leader);
    let panel = Panel::new(
        "votes",
        tr!(run, "{node} compares two votes", "{node} 比较两张选票"),
        Figure::Comparison(comparison),
    )
    .note(tr!(run, "The first field that differs decides.", "由第一个不同的字段决定。"))
    .verdict(Tone::Leader, tr!(run, "{node} changes its vote to {leader}", "{node} 改投 {leader}"));
    Some(panel)
}

fn synchronization(run: &DiagramSource<'_>, latest: &Step) -> Option<Panel> {
    let leader = latest.node;
    let state = |step: &Step| step.note.downcast_ref::<(u32, Zxid)>().copied();
    let (epoch, _) = state(latest)?;
    let messages = run.messages::<Message>();
    let steps = run
        .steps
        .iter()
        .filter(|it| it.node == leader && state(it).is_some_and(|it| it.0 == epoch));
    let candidates = run.nodes().filter_map(|node| {
        let step = steps
            .clone()
            .rfind(|it| it.fired.text.arguments().get(1) == Some(&Argument::Node(node)))?;
        let reported = messages.iter().rev().find_map(|(it, message)| match message {
            Message::AckEpoch(history)
                if (it.from, it.to) == (node, leader) && it.arrived_by(step.event) =>
            {
                Some(zxid(history.last_zxid))
            }
            _ => None,
        });
        let method = if step.fired.is(&rules::SENDS_EMPTY_DIFF) {
            tr!(run, "empty DIFF", "空 DIFF")
        } else {
            sync_method(&step.fired)?.to_owned()
        };
        Some(Candidate::of(node, vec![names(reported), zxid(state(step)?.1), method], false))
    });
    let comparison = Comparison {
        headings: vec![
            tr!(run, "Server", "节点"),
            tr!(run, "Its last zxid", "其最新 zxid"),
            tr!(run, "{leader}'s last zxid", "{leader} 的 zxid"),
            tr!(run, "Method", "方式"),
        ],
        candidates: candidates.collect(),
        deciding_field: Some(2),
    };
    let title = tr!(run, "{leader} synchronizes epoch {epoch}", "{leader} 在 epoch {epoch} 的同步");
    Some(Panel::new("synchronization", title, Figure::Comparison(comparison)).note(tr!(
        run,
        "DIFF appends, TRUNC deletes, and SNAP replaces the history.",
        "DIFF 追加事务，TRUNC 截断日志，SNAP 用快照替换。"
    )))
}
