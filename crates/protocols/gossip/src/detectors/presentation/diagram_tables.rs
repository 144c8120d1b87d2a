//! The tables of heartbeats, verdicts and votes.

use quorate_core::diagrams::{
    DiagramRecord, DiagramSource, Header, Look, Panel, PanelContent, Step, Tile, names,
};
use quorate_core::text::format_duration;
use quorate_core::{Argument, NodeId, Status, Tick, Tone, phrase, tr};

use super::diagrams::Pair;
use super::{names, rules};
use crate::detectors::accrual::Model;
use crate::detectors::member::{Detector, Member};
use crate::detectors::node::Heartbeats;

/// The detector that raised a suspicion in this step.
pub(super) fn detector_of(step: &Step) -> Option<Detector> {
    let rules = [
        (&rules::FIXED_EXPIRES, Detector::Fixed),
        (&rules::RANDOM_EXPIRES, Detector::Random),
        (&rules::PHI_EXCEEDS, Detector::Accrual),
        (&rules::PHI_FALLS_BACK, Detector::Accrual),
        (&rules::ENOUGH_REPORT, Detector::Quorum),
    ];
    rules.into_iter().find(|(rule, _)| step.fired.is(rule)).map(|(_, detector)| detector)
}

pub(super) fn concerns(step: &Step, member: NodeId) -> bool {
    step.fired.argument("member") == Some(Argument::Node(member))
}

/// The detectors of one node, side by side.
pub(super) fn detectors(run: &DiagramSource<'_>, pair: &Pair<'_>) -> Panel {
    let Pair { node, member, entry, settings } = *pair;
    let was_running = |at| {
        run.record
            .roles(member)
            .rfind(|change| change.at <= at)
            .is_some_and(|change| change.status == Status::Up)
    };
    let enabled = Detector::ALL
        .into_iter()
        .filter(|detector| *detector != Detector::Quorum || settings.quorum > 0);
    let rows = enabled.map(|detector| {
        let (min, max) = settings.timeout_range(detector, &entry.window);
        let quorum = settings.quorum;
        let (verdict, limit) = match (entry.suspicions[detector as usize], detector) {
            (Some(silence), _) => (phrase!("suspected"), format_duration(*silence)),
            (None, Detector::Quorum) => {
                (phrase!("alive"), tr!(run, "{count} vote" | "{count} votes", count = quorum))
            }
            (None, Detector::Random) => {
                (phrase!("alive"), format!("< {}", format_duration(max + 1)))
            }
            (None, _) => (phrase!("alive"), format_duration(min)),
        };
        let steps = run
            .steps
            .iter()
            .filter(|step| step.node == node && detector_of(step) == Some(detector));
        let bound = if steps.clone().count() >= DiagramRecord::QUEUE_LENGTH { "≥ " } else { "" };
        let mistakes = steps.filter(|step| concerns(step, member) && was_running(step.at)).count();
        (
            [
                run.word(names::detector(detector)),
                limit,
                run.word(verdict),
                format!("{bound}{mistakes}"),
            ],
            // A check mark beside a false suspicion would read as approval.
            entry.is_suspected_by(detector) && !was_running(run.state.now),
        )
    });
    let headings = [
        tr!(run, "Detector").to_owned(),
        tr!(run, "Waits for").to_owned(),
        tr!(run, "Verdict").to_owned(),
        tr!(run, "Mistakes").to_owned(),
    ];
    let primary = run.word(names::detector(settings.detector));
    Panel::new(
        "detectors",
        tr!(run, "{node}'s detectors for {member}"),
        PanelContent::text_table(headings, rows.collect()),
    )
    .note(tr!(run, "Primary: {primary}"))
    .key(Look::Solid(Tone::Leader), tr!(run, "✓ correct suspicion").to_owned())
}

/// The silence at which φ reaches several levels.
pub(super) fn levels(run: &DiagramSource<'_>, pair: &Pair<'_>) -> Option<Panel> {
    let Pair { member, entry, settings, .. } = *pair;
    // The ratio is not the logarithm of a probability.
    let intervals = settings.intervals(&entry.window).filter(|_| settings.model != Model::Ratio)?;
    let levels =
        [1, 3].into_iter().filter(|level| *level < settings.threshold).chain([settings.threshold]);
    let rows = levels.map(|phi| {
        let odds =
            format!("1{}{}", "0".repeat(usize::from(phi % 3)), ",000".repeat(usize::from(phi / 3)));
        let silence = format_duration(settings.model.timeout(phi, intervals));
        (
            [phi.to_string(), silence, tr!(run, "1 in {odds}")],
            phi == settings.threshold && entry.is_suspected_by(Detector::Accrual),
        )
    });
    let headings = [
        "φ".to_owned(),
        tr!(run, "Silence").to_owned(),
        tr!(run, "Estimated chance if {member} is alive"),
    ];
    Some(
        Panel::new(
            "levels",
            tr!(run, "What φ means").to_owned(),
            PanelContent::text_table(headings, rows.collect()),
        )
        .key(Look::Solid(Tone::Leader), tr!(run, "✓ threshold reached").to_owned()),
    )
}

/// The votes on a timeout that the node has reported.
pub(super) fn votes(run: &DiagramSource<'_>, pair: &Pair<'_>) -> Option<Panel> {
    let Pair { node, member, entry, settings } = *pair;
    let quorum = settings.quorum;
    if quorum == 0 || !entry.is_suspected_by(Detector::Fixed) {
        return None;
    }
    let is_decided = entry.is_suspected_by(Detector::Quorum);
    let voters = |timed_out| {
        // The decision outlasts the votes that it was based on.
        let max_age = if timed_out && is_decided { Tick::MAX } else { settings.vote_validity };
        entry.voters(timed_out, (run.clock)(node), max_age)
    };
    let rows = vec![
        (
            [tr!(run, "Timed out").to_owned(), names([node].into_iter().chain(voters(true)))],
            is_decided,
        ),
        ([tr!(run, "Denied").to_owned(), names(voters(false))], false),
    ];
    let table = PanelContent::text_table(
        [tr!(run, "Vote").to_owned(), tr!(run, "Nodes" as detectors).to_owned()],
        rows,
    );
    Some(
        Panel::new("votes", tr!(run, "{node}'s report on {member}"), table)
            .key(Look::Solid(Tone::Leader), tr!(run, "✓ threshold reached").to_owned())
            .note(tr!(
                run,
                "Needs Q = {count} timeout and no denial."
                    | "Needs Q = {count} timeouts and no denial.",
                count = quorum,
            )),
    )
}

fn status(run: &DiagramSource<'_>, entry: Option<&Member>) -> Tile {
    let (look, text, symbol) = match entry {
        Some(member) if member.has_failed => (Look::Solid(Tone::Rejection), phrase!("failed"), "×"),
        Some(member) if member.suspicions.iter().any(Option::is_some) => {
            (Look::Pending(Tone::Request), phrase!("suspected"), "?")
        }
        _ => (Look::Quiet, phrase!("alive"), "✓"),
    };
    Tile::new(look, run.word(text)).symbol(symbol)
}

/// A matrix with a tile for each member that a node knows, including the node itself.
fn member_matrix(
    run: &DiagramSource<'_>,
    tile: &dyn Fn(&Heartbeats, NodeId) -> Tile,
) -> PanelContent {
    let columns =
        run.nodes().map(|member| Header { text: tr!(run, "about {member}"), ..Header::of(member) });
    PanelContent::Matrix(run.node_matrix(columns.collect(), &|node, column| {
        let member = NodeId::new(column as u16);
        let status = run.cluster::<Heartbeats>().status(node);
        if member == node && status != Status::Up {
            return Tile::new(Look::Pending(Tone::Down), run.status_name(status)).symbol("–");
        }
        let state = run
            .cluster::<Heartbeats>()
            .volatile(node)
            .filter(|observer| member == node || observer.members.contains_key(&member));
        state.map_or_else(|| Tile::new(Look::Empty, ""), |state| tile(state, member))
    }))
}

pub(super) fn verdicts(run: &DiagramSource<'_>) -> Panel {
    let failures: Vec<_> = run.steps.iter().filter(|step| step.fired.is(&rules::FAILS)).collect();
    let matrix = member_matrix(run, &|state, member| {
        let entry = state.members.get(&member);
        let failure = entry.filter(|entry| entry.has_failed).and_then(|_| {
            failures.iter().rfind(|step| step.node == state.me && concerns(step, member))
        });
        let time = failure.map(|step| format_duration(step.at));
        status(run, entry).note(time.map_or_default(|time| tr!(run, "at {time}" as detectors)))
    });
    Panel::new("verdicts", tr!(run, "Verdicts").to_owned(), matrix)
        .note(tr!(run, "Each row is one node's view.").to_owned())
        .key(
            Look::Pending(Tone::Request),
            tr!(run, "suspected, but not by the primary detector").to_owned(),
        )
}

pub(super) fn heartbeats(run: &DiagramSource<'_>) -> Panel {
    let matrix = member_matrix(run, &|state, member| {
        let entry = state.members.get(&member);
        let counter = entry.map_or(state.counter, |entry| entry.counter);
        let Tile { look, text, .. } = status(run, entry);
        let note = match counter.generation {
            generation @ 2.. if look == Look::Quiet => {
                tr!(run, "generation {generation}")
            }
            _ if entry.is_none() => tr!(run, "own").to_owned(),
            _ => text,
        };
        Tile::new(if entry.is_none() { Look::Plain } else { look }, counter.beat).note(note)
    });
    Panel::new("heartbeats", tr!(run, "Heartbeat tables").to_owned(), matrix)
        .note(tr!(run, "Each row holds the highest counters that one node has seen.").to_owned())
        .key(Look::Empty, tr!(run, "no entry" as detectors).to_owned())
}
