//! The linearizability verdict for a history file, with a timeline of each violation.

use std::cell::RefCell;
use std::rc::Rc;

use gloo::timers::callback::Timeout;
use quorate_core::{Language, text, tr};
use quorate_diagram::{OperationTimeline, svg};
use quorate_history_checker::diagnose::{Diagnoser, Diagnosis, Failure};
use quorate_history_checker::read::ParsedHistory;
use quorate_history_checker::{Bounds, Verdict};
use yew::{
    Callback, Html, MouseEvent, Properties, component, hook, html, use_effect, use_effect_with,
    use_force_update, use_memo, use_node_ref, use_state_eq,
};

use super::ByIdentity;
use crate::platform::browser::{now_ms, save_file, use_element_size};
use crate::simulator::sharing::export_style;
use crate::state::use_app;
use crate::widgets::{Icon, Picture, SelectField, icon};

/// The search bounds. They are lower than in the CLI, because the app may run on a phone with
/// little memory.
const BOUNDS: Bounds = Bounds { steps: 10_000_000, memory: 128 << 20, explanation_steps: 100_000 };
/// The maximum time that the search runs before yielding to the browser.
const SLICE_MS: f64 = 25.0;
const STEPS_PER_TIME_CHECK: u64 = 2_000;
/// The maximum number of failing keys listed in the key selector.
const KEYS_MAX: usize = 200;

#[derive(Properties, PartialEq)]
pub(super) struct HistoryVerdictProps {
    pub(super) history: ByIdentity<ParsedHistory>,
    /// Changes the initial value.
    pub(super) set_start: Callback<String>,
    /// Changes whether a read of `nil` matches any value.
    pub(super) set_ignores_nil: Callback<bool>,
}

/// Checks a history and explains the result.
#[component]
pub(super) fn HistoryVerdict(props: &HistoryVerdictProps) -> Html {
    let language = use_app().language();
    let selected = use_state_eq(|| 0_usize);
    let history = &*props.history.0;
    let diagnosis = match use_diagnosis(&props.history) {
        Ok(diagnosis) => diagnosis,
        Err(steps) => {
            let progress = text!("{count} search step" | "{count} search steps", count = steps)
                .render(language);
            return html! {
                <p class="summary">
                    { icon(Icon::Clock) }
                    <span role="status">{ tr!(language, "Checking…") }</span>
                    <span class="faint number">{ progress }</span>
                </p>
            };
        }
    };
    let failures = diagnosis.failures_in_order();
    let index = (*selected).min(failures.len().saturating_sub(1));
    let keys = failures.iter().take(KEYS_MAX).enumerate();
    let options: Vec<_> = keys.map(|(index, failure)| (index.to_string(), failure.key())).collect();
    let onchange = selected.setter().to_callback().reform(|it: String| it.parse().unwrap_or(0));
    let first_operations = diagnosis.first_operations(history);
    let warnings = history.warnings(language).into_iter();
    html! {
        <>
            <div>
                { verdict_heading(&diagnosis, history, language) }
                <p class="faint history-help">{ history.counts(language) }</p>
            </div>
            { for warnings.map(|warning| html! { <p class="note is-warning">{ warning }</p> }) }
            if let Some(failure) = failures.get(index) {
                if diagnosis.keys > 1 {
                    <div class="history-options">
                        <SelectField label={tr!(language, "Failing key")} {options}
                            {onchange} value={index.to_string()} />
                    </div>
                }
                { explanation(failure, props, language) }
            } else if !diagnosis.linearization.is_empty() {
                <p>{ tr!(language, "The numbers show a prefix of a valid linearization.") }</p>
                <Timeline timeline={OperationTimeline::new(first_operations, history, language)} />
            } else if diagnosis.search_verdict == Verdict::Unknown {
                <p>
                    { tr!(language, "For a longer search, use the CLI: quorate check --max-steps") }
                </p>
            }
        </>
    }
}

/// Advances the check by one time slice per render. While the check is running, returns `Err` with
/// the current step count. Closing the dialog cancels the check.
#[hook]
fn use_diagnosis(history: &ByIdentity<ParsedHistory>) -> Result<Rc<Diagnosis>, u64> {
    enum Search {
        Running(Box<Diagnoser>),
        Finished(Rc<Diagnosis>),
    }
    let search = use_memo(history.clone(), |history| {
        RefCell::new(Search::Running(Box::new(Diagnoser::new(Rc::clone(&history.0), BOUNDS))))
    });
    let (mut search, deadline) = (search.borrow_mut(), now_ms() + SLICE_MS);
    let result = loop {
        match &mut *search {
            Search::Finished(diagnosis) => break Ok(Rc::clone(diagnosis)),
            Search::Running(diagnoser) if now_ms() > deadline => {
                break Err(diagnoser.progress().steps);
            }
            Search::Running(diagnoser) => {
                if diagnoser.advance(STEPS_PER_TIME_CHECK) {
                    *search = Search::Finished(Rc::new(diagnoser.diagnosis()));
                }
            }
        }
    };
    let (update, is_running) = (use_force_update(), result.is_err());
    use_effect(move || {
        let next_slice = is_running.then(|| Timeout::new(0, move || update.force_update()));
        move || drop(next_slice)
    });
    result
}

fn verdict_heading(diagnosis: &Diagnosis, history: &ParsedHistory, language: Language) -> Html {
    let (class, symbol, prefix) = match diagnosis.verdict {
        Verdict::Yes => ("summary is-good", Icon::Check, ""),
        Verdict::No => ("summary is-error", Icon::Warning, ""),
        Verdict::Unknown => ("summary", Icon::Clock, tr!(language, "Inconclusive: ")),
    };
    let text = format!("{prefix}{}", diagnosis.headline(history, language));
    html! { <p {class} role="status">{ icon(symbol) }<span>{ text }</span></p> }
}

fn explanation(failure: &Failure, props: &HistoryVerdictProps, language: Language) -> Html {
    let history = &*props.history.0;
    let unwritten = failure.never_written_value(history).map(|unwritten| {
        let (text, may_be_initial) = (unwritten.explanation(language), unwritten.may_be_initial);
        let onclick =
            props.set_start.reform(move |_: MouseEvent| unwritten.initial_state_argument.clone());
        html! {
            <p class="history-hint">
                <span>{ text }</span>
                if may_be_initial {
                    <button type="button" class="button" {onclick}>
                        { tr!(language, "Use it as the initial value") }
                    </button>
                }
            </p>
        }
    });
    let timeline = OperationTimeline::of_failure(failure, history, language);
    html! {
        <>
            <div>{ for timeline.caption.iter().map(|text| html! { <p>{ text }</p> }) }</div>
            { unwritten }
            if let Some(note) = failure.nil_read_note(history, language) {
                <p class="history-hint">
                    <span>{ note }</span>
                    <button type="button" class="button"
                        onclick={props.set_ignores_nil.reform(|_: MouseEvent| true)}>
                        { tr!(language, "Ignore nil reads") }
                    </button>
                </p>
            }
            <Timeline {timeline} />
        </>
    }
}

#[derive(Properties, PartialEq)]
struct TimelineProps {
    timeline: OperationTimeline,
}

/// Shows the operation timeline and a button that saves it as an SVG. The timeline initially
/// scrolls to the violation.
#[component]
fn Timeline(props: &TimelineProps) -> Html {
    let app = use_app();
    let (language, theme) = (app.language(), app.preferences.theme);
    let container = use_node_ref();
    let size = use_element_size(&container);
    let scroller = use_node_ref();
    use_effect_with((scroller.clone(), props.timeline.clone()), |(scroller, timeline)| {
        if let Some(scroller) = scroller.cast::<web_sys::Element>() {
            let right = timeline.violation().map_or(0, |area| area.right as i32);
            scroller.set_scroll_left(right - scroller.client_width());
        }
    });
    let title = tr!(language, "Timeline of operations");
    let width = size.map_or(f64::INFINITY, |(width, _)| f64::from(width));
    let [names, bars, legend] = props.timeline.separate_shapes(language, width);
    let bars = bars.set("role", "img").set("aria-label", &props.timeline.describe(language));
    let onclick = {
        let timeline = props.timeline.clone();
        Callback::from(move |_: MouseEvent| {
            let style = export_style(theme);
            let options = svg::DocumentOptions { title, style: Some(&style) };
            save_file(
                "history.svg",
                "image/svg+xml",
                &svg::timeline(&timeline, language, &options),
            );
        })
    };
    html! {
        <>
            <div class="history-timeline" ref={container}>
                <Picture shape={names.set("aria-hidden", "true")} />
                <div ref={scroller} tabindex="0" role="group" aria-label={title}>
                    <Picture shape={bars} />
                </div>
                <Picture shape={legend.set("aria-hidden", "true")} />
            </div>
            <p>
                <button type="button" class="button" {onclick}>
                    { tr!(language, "Save as SVG") }
                </button>
            </p>
        </>
    }
}
