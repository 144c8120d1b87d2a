//! The table cells that show a measurement. Each cell replays the run that gave the median result
//! in an experiment.

use quorate_core::time::MILLISECOND;
use quorate_core::{Argument, Language, Text, Tick, text, tr};
use quorate_diagram::class;
use quorate_experiment::tradeoffs::{
    BASELINE_TRIALS, Baseline, DELAY, MEASURED_PROTOCOLS, MeasuredProtocol, MeasuredRun, NODES,
};
use quorate_scenario::{Annotation, Scenario, link};

use super::Cell;

/// The horizontal distance between the left edges of adjacent message squares.
const SQUARE_PITCH: usize = 9;
const BAR_WIDTH: u64 = 96;

/// Describes how the measurements were taken.
pub fn measurement_conditions(language: Language) -> String {
    let [min, max] = [DELAY.0, DELAY.1].map(Argument::Duration);
    text!(
        "Measured in the simulator: {nodes} nodes, {min} to {max} latency, default timeouts, \
         median of {seeds} runs with different seeds. Messages are counted until every node has \
         applied the write. Heartbeats and checksums are excluded, and a multicast counts as one \
         message. Failover time is measured from when the leader (or one member, in a ring \
         protocol) stops responding, and depends mostly on the timeouts.",
        nodes = usize::from(NODES),
        seeds = BASELINE_TRIALS as usize
    )
    .render(language)
}

fn measured_protocol(protocol: &str) -> Option<&'static MeasuredProtocol> {
    MEASURED_PROTOCOLS.iter().find(|measured_protocol| measured_protocol.protocol == protocol)
}

/// Renders the number of messages per write, with one square per message.
pub(super) fn messages_cell(protocol: &str, language: Language) -> Option<Cell> {
    let measured_protocol = measured_protocol(protocol)?;
    let (run, messages) = measured_protocol.measure_write(measured_protocol.baseline.write_seed)?;
    let mut counts: Vec<(&str, usize, &str)> = Vec::new();
    for kind in &messages {
        let label = kind.label.as_str(language);
        match counts.iter_mut().find(|(known, ..)| *known == label) {
            Some((_, count, _)) => *count += 1,
            None => counts.push((label, 1, class::tone(kind.tone))),
        }
    }
    let tones = counts.iter().flat_map(|(_, count, tone)| std::iter::repeat_n(*tone, *count));
    let squares = tones.enumerate().map(|(index, class)| {
        let x = index * SQUARE_PITCH;
        format!(r#"<rect class="{class}" x="{x}" width="7" height="12" rx="2"/>"#)
    });
    let answer = format!(
        r#"{}<svg class="squares" width="{}" height="12" aria-hidden="true">{}</svg>"#,
        messages.len(),
        messages.len() * SQUARE_PITCH,
        squares.collect::<String>(),
    );
    let parts: Vec<_> =
        counts.iter().map(|(label, count, _)| format!("{count}\u{a0}×\u{a0}{label}")).collect();
    let caption = text!(
        "Every server has applied the write. This took {count} message between servers, not \
         counting heartbeats and checksums."
            | "Every server has applied the write. This took {count} messages between servers, not \
               counting heartbeats and checksums.",
        count = messages.len()
    );
    Some(Cell::new(
        answer,
        parts.join(tr!(language, ", " as clause)),
        &route(run, &caption, language),
    ))
}

/// Renders the median and p99 failover times as a bar. Returns `None` if the protocol has no
/// failover.
pub(super) fn failover_cell(protocol: &str, language: Language) -> Option<Cell> {
    let measured_protocol = measured_protocol(protocol)?;
    let Baseline { failover_seed, failover_p99_ms, .. } = measured_protocol.baseline;
    let (run, duration) = measured_protocol.failover(failover_seed)?;
    let median_ms = (duration + MILLISECOND / 2) / MILLISECOND;
    let scale = MEASURED_PROTOCOLS.iter().map(|it| it.baseline.failover_p99_ms).max()?;
    let bar = |class: &'static str, milliseconds: u64| {
        let width = milliseconds * BAR_WIDTH / scale.max(1);
        format!(r#"<rect class="{class}" width="{width}" height="6" rx="3"/>"#)
    };
    let time = |milliseconds: Tick| Argument::Duration(milliseconds * MILLISECOND);
    let answer = format!(
        r#"{}<svg class="bar" width="{BAR_WIDTH}" height="6" aria-hidden="true">{}</svg>"#,
        time(median_ms).render(language),
        [bar("scale", scale), bar("p99", failover_p99_ms), bar("median", median_ms)].concat(),
    );
    let note = text!("Median; p99 is {p99}", p99 = time(failover_p99_ms)).render(language);
    let caption = text!(
        "The paused node stopped responding {time} ago. The other nodes have detected the failure \
         and can accept writes again.",
        time = time(median_ms)
    );
    Some(Cell::new(answer, note, &route(run, &caption, language)))
}

/// Returns a route that opens the measured run at its end time and shows `caption`.
fn route(run: MeasuredRun, caption: &Text, language: Language) -> String {
    let scenario = Scenario {
        actions: run.actions,
        end: Some(run.end),
        annotations: Annotation::new(run.end, &caption.render(language)).into_iter().collect(),
        ..Scenario::new(run.setup)
    };
    format!("#/lab?s={}&stop=1", link(&scenario))
}
