//! The history panel: client operations and the linearizability verdict.

mod diagram;
mod file;
mod monitor;

use std::cell::RefCell;

use quorate_core::{Phrase, phrase, text, tr};
use quorate_diagram::{HistoryDiagram, HistoryOptions};
use quorate_history_checker::Verdict;
use quorate_simulator::{NoVerdict, RunHistory, WeakerModel};
use yew::{Html, component, html, use_callback, use_force_update, use_memo, use_node_ref};

use crate::platform::browser::{use_animation_frames, use_element_size};
use crate::simulator::context::{SimulatorContext, use_simulator};
use crate::widgets::{Icon, icon};
use diagram::HistorySvg;
use file::OpenHistoryFile;
pub(crate) use file::{HistoryFile, OpenedHistory};
use monitor::{Analysis, HistoryMonitor};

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
    let component = use_force_update();
    let continue_search = use_callback((), move |_: f64, ()| component.force_update());
    use_animation_frames(monitor.is_searching(), continue_search);
    let options = HistoryOptions {
        width: f64::from(width),
        language: sim.language(),
        verdicts: monitor.analysis().map_or_default(|it| it.operation_verdicts.clone()),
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
    let (class, symbol, text) = match monitor.history().as_ref().map(RunHistory::verdict) {
        Ok(Some(Verdict::Yes)) => ("summary is-good", Icon::Check, phrase!("Linearizable")),
        Ok(Some(Verdict::No)) => ("summary is-error", Icon::Warning, phrase!("Not linearizable")),
        Ok(Some(Verdict::Unknown)) => {
            ("summary", Icon::Clock, phrase!("Inconclusive: search limit reached"))
        }
        Ok(None) => ("summary", Icon::Clock, phrase!("Checking…")),
        Err(_) => ("summary", Icon::Info, phrase!("No verdict")),
    };
    let (reasons, weaker) = match (monitor.history(), monitor.analysis()) {
        (Ok(history), Some(analysis)) => {
            (reasons(sim, history, analysis), weaker_models(sim, history, analysis))
        }
        (Ok(_), None) => (Vec::new(), Html::default()),
        (Err(reason), _) => (vec![sim.tr(no_verdict_text(*reason)).to_owned()], Html::default()),
    };
    let (requests, responses) = HistoryDiagram::event_counts(monitor.world());
    let counts = phrase!("{asked} invoked, {answered} completed", asked, answered)
        .with([requests.into(), responses.into()]);
    html! {
        <>
            <p {class} role="status">{ icon(symbol) }{ sim.tr(text) }</p>
            { for reasons.into_iter().map(|reason| html! { <p>{ reason }</p> }) }
            <p class="faint">{ counts.render(sim.language()) }</p>
            { weaker }
        </>
    }
}

fn no_verdict_text(reason: NoVerdict) -> &'static Phrase<0> {
    match reason {
        NoVerdict::NoResponses => {
            phrase!("This protocol sends no responses, so there are no results to check.")
        }
        NoVerdict::UndeclaredStore => {
            phrase!("This script does not declare that it is a linearizable store.")
        }
        NoVerdict::DependentKeys => {
            phrase!("One write changes several keys, but the check assumes independent keys.")
        }
        NoVerdict::InitialState => phrase!("The nodes start with values that no client wrote."),
        NoVerdict::NothingCompleted => phrase!("No operation has succeeded yet."),
    }
}

/// Renders the verdicts for weaker consistency models.
fn weaker_models(sim: &SimulatorContext, history: &RunHistory, analysis: &Analysis) -> Html {
    if !history.has_weaker_models() {
        return Html::default();
    }
    if history.verdict() == Some(Verdict::Yes) {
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
    let Some(models) = &analysis.weaker_models else {
        return html! {
            <p class="faint">{ tr!(sim, "Pause to check weaker consistency models.") }</p>
        };
    };
    let models = models.iter().map(|(model, verdict)| {
        let name = match model {
            WeakerModel::Sequential => phrase!("Sequential consistency"),
            WeakerModel::Causal => phrase!("Causal consistency"),
            WeakerModel::CausalConvergence => phrase!("Causal convergence"),
            WeakerModel::ReadYourWrites => phrase!("Read your writes"),
            WeakerModel::MonotonicReads => phrase!("Monotonic reads"),
        };
        let (class, text) = match verdict {
            Verdict::Yes => ("is-good", phrase!("yes")),
            Verdict::No => ("is-broken", phrase!("no")),
            Verdict::Unknown => ("is-open", phrase!("unknown" as verification)),
        };
        html! { <><dt>{ sim.tr(name) }</dt><dd {class}>{ sim.tr(text) }</dd></> }
    });
    html! { <div class="search"><dl>{ for models }</dl></div> }
}

/// Explains the verdict and the marks in the diagram.
fn reasons(sim: &SimulatorContext, history: &RunHistory, analysis: &Analysis) -> Vec<String> {
    match history.verdict() {
        Some(Verdict::Yes) => {
            return vec![tr!(sim, "The numbers show a valid linearization order.").to_owned()];
        }
        Some(Verdict::Unknown) | None => return Vec::new(),
        Some(Verdict::No) => {}
    }
    let mut reasons = history.explanation(sim.language());
    let minimality_note: &Phrase<0> = if history.has_minimal_conflict() {
        phrase!("The operations in thick red boxes form a minimal conflicting set.")
    } else {
        phrase!("The operations in thick red boxes conflict. This set may not be minimal.")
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
    reasons
}
