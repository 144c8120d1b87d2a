//! The history panel: client operations and the linearizability verdict.

mod diagram;
mod file;
mod monitor;

use std::cell::RefCell;

use quorate_core::{Argument, Phrase, phrase, text, tr};
use quorate_diagram::{HistoryDiagram, HistoryOptions};
use quorate_history_checker::Verdict;
use yew::{Html, component, html, use_memo, use_node_ref};

use crate::platform::browser::use_element_size;
use crate::simulator::context::{SimulatorContext, use_simulator};
use crate::widgets::{Icon, icon};
use diagram::HistorySvg;
use file::OpenHistoryFile;
pub(crate) use file::{HistoryFile, OpenedHistory};
use monitor::HistoryMonitor;

/// Width of the diagram before it has been measured, in pixels.
const WIDTH_INITIAL: u32 = 340;

/// Shows the verdict and a diagram of all operations. Operations remain visible after rewinding.
#[component]
pub(crate) fn HistoryPanel() -> Html {
    let sim = use_simulator();
    let host = use_node_ref();
    let width = use_element_size(&host).map_or(WIDTH_INITIAL, |(width, _)| width.max(1));
    let monitor =
        use_memo(sim.session.clone(), |session| RefCell::new(session.read(HistoryMonitor::new)));
    let mut monitor = monitor.borrow_mut();
    sim.session.read(|session| monitor.update(session, sim.is_playing()));
    let options = HistoryOptions {
        width: f64::from(width),
        language: sim.language(),
        verdicts: monitor.analysis().map(|it| it.operation_verdicts.clone()).unwrap_or_default(),
        now: Some(sim.now.clock),
        ..HistoryOptions::default()
    };
    let diagram = HistoryDiagram::new(monitor.world(), &options);
    let is_empty = diagram.bars.is_empty();
    let hidden_count = diagram.omitted_counts.0 + diagram.omitted_counts.1;
    let has_future_operations = diagram.now.is_some();
    html! {
        <div class="panel-body flex-column">
            <h2 class="visually-hidden">{ tr!(sim, "History") }</h2>
            if is_empty {
                <p class="note">{ tr!(sim, "No client requests yet.") }</p>
            } else {
                { verdict(&sim, &monitor) }
            }
            <div class="history-host" ref={host}>
                if !is_empty {
                    <HistorySvg {diagram} />
                }
            </div>
            if has_future_operations {
                <p class="faint">
                    { tr!(
                        sim,
                        "The line marks the current time. Operations below it happen later.",
                    ) }
                </p>
            }
            if hidden_count > 0 {
                <p class="faint">
                    { text!(
                        "{count} operation not shown." | "{count} operations not shown.",
                        count = hidden_count,
                    ).render(sim.language()) }
                </p>
            }
            <OpenHistoryFile />
        </div>
    }
}

/// Renders the linearizability verdict and its explanation.
fn verdict(sim: &SimulatorContext, monitor: &HistoryMonitor) -> Html {
    let (class, symbol, text) = match monitor.verdict() {
        Verdict::Yes => ("summary is-good", Icon::Check, phrase!("Linearizable")),
        Verdict::No => ("summary is-error", Icon::Warning, phrase!("Not linearizable")),
        Verdict::Unknown => ("summary", Icon::Clock, phrase!("Inconclusive: search limit reached")),
    };
    let reasons = match monitor.verdict() {
        Verdict::Yes if monitor.analysis().is_none() => {
            vec![tr!(sim, "A valid linearization exists. Pause to see it.").to_owned()]
        }
        Verdict::Yes => vec![tr!(sim, "The numbers show a valid linearization order.").to_owned()],
        Verdict::No => violation_reasons(sim, monitor),
        Verdict::Unknown => Vec::new(),
    };
    let [requests, responses, linearizations] = monitor.counts();
    let counts = [requests.into(), responses.into()];
    let mut counts = vec![
        phrase!("{asked} invoked, {answered} completed", asked, answered)
            .with(counts)
            .render(sim.language()),
    ];
    if monitor.verdict() == Verdict::Yes {
        counts.push(
            text!(
                "{count} possible linearization" | "{count} possible linearizations",
                count = linearizations,
            )
            .render(sim.language()),
        );
    }
    html! {
        <>
            <p {class} role="status">{ icon(symbol) }{ sim.tr(text) }</p>
            { for reasons.into_iter().map(|reason| html! { <p>{ reason }</p> }) }
            <p class="faint">{ counts.join(" · ") }</p>
            { weaker_models(sim, monitor) }
        </>
    }
}

/// Renders the verdicts for weaker consistency models.
fn weaker_models(sim: &SimulatorContext, monitor: &HistoryMonitor) -> Html {
    let Some(analysis) = monitor.analysis() else {
        return html! { <p class="faint">{ tr!(sim, "checked when paused") }</p> };
    };
    if analysis.weaker_models.is_empty() {
        return html! {
            <p class="faint">
                { tr!(
                    sim,
                    "This implies sequential consistency, causal consistency and the session \
                     guarantees.",
                ) }
            </p>
        };
    }
    let models = analysis.weaker_models.iter().map(|(name, verdict)| {
        let (class, text) = match verdict {
            Verdict::Yes => ("is-good", phrase!("yes")),
            Verdict::No => ("is-broken", phrase!("no")),
            Verdict::Unknown => ("is-open", phrase!("unknown" as verification)),
        };
        html! { <><dt>{ sim.tr(name) }</dt><dd {class}>{ sim.tr(text) }</dd></> }
    });
    html! { <div class="search"><dl>{ for models }</dl></div> }
}

/// Explains why the history is not linearizable.
fn violation_reasons(sim: &SimulatorContext, monitor: &HistoryMonitor) -> Vec<String> {
    let mut reasons = Vec::new();
    if let Some((operation, client, time)) = monitor.first_invalid_response() {
        reasons.push(
            text!(
                "No linearization is consistent with the response that {client} received for \
                 {operation} at {time}.",
                operation = Argument::Operation(operation),
                client = Argument::Node(client),
                time = Argument::Duration(time)
            )
            .render(sim.language()),
        );
    }
    if let Some(analysis) = monitor.analysis() {
        let minimality_note: &Phrase<0> = if analysis.is_minimal {
            phrase!("The operations in red form a minimal conflicting set.")
        } else {
            phrase!("The operations in red conflict. This set may not be minimal.")
        };
        reasons.push(sim.tr(minimality_note).to_owned());
        if analysis.operation_verdicts.values().any(|it| it.rank.is_some()) {
            reasons.push(
                tr!(
                    sim,
                    "The numbers show the longest partial linearization. Operations with a \
                     question mark cannot extend it."
                )
                .to_owned(),
            );
        }
    }
    reasons
}
