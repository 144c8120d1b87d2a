//! The tab of the simulator page that shows the source of a custom protocol or a scripted topic,
//! with a button for editing a copy.

use std::rc::Rc;

use quorate_core::{Language, phrase, tr};
use quorate_custom_protocol::compile;
use quorate_custom_protocol::listing::{localize_code, localized_lines, split_drawing};
use quorate_player::Session;
use quorate_scenario::script;
use web_sys::Element;
use yew::{Html, component, html, use_effect_with, use_memo, use_node_ref};

use super::console::code_warnings;
use super::document::Document;
use super::highlight::{CodeLines, LineMark};
use super::trace::CallTrace;
use crate::drafts;
use crate::navigation::navigate;
use crate::simulator::context::{SimulatorContext, use_simulator};

/// The code as the panel shows it. A topic's comments appear only in the reader's language.
struct Sources {
    code: String,
    protocol: Rc<str>,
    drawing: Rc<str>,
    checker: Rc<str>,
    /// For a topic, the number that each line has in the running code.
    original_lines: Option<Vec<u32>>,
}

impl Sources {
    fn new(session: &Session, language: Language) -> Option<Self> {
        let source = session.custom_source()?;
        let (code, original_lines) = if session.runs_user_code() {
            (drafts::normalize(source.code), None)
        } else {
            let numbers = localized_lines(source.code, language).into_iter().map(|it| it.0);
            (localize_code(source.code, language), Some(numbers.collect()))
        };
        let (protocol, drawing) = split_drawing(&code);
        Some(Self {
            protocol: protocol.strip_suffix('\n').unwrap_or(protocol).into(),
            drawing: drawing.into(),
            checker: drafts::normalize(source.checker).into(),
            code,
            original_lines,
        })
    }

    fn shown_line(&self, line: u32) -> u32 {
        let position = |lines: &Vec<u32>| lines.partition_point(|it| *it <= line) as u32;
        self.original_lines.as_ref().map_or(line, position)
    }

    /// Splits the marks between the protocol and the drawing code.
    fn place(&self, marks: Vec<LineMark>) -> [Vec<LineMark>; 2] {
        let length = self.protocol.split('\n').count() as u32;
        let marks = marks.into_iter().map(|it| LineMark { line: self.shown_line(it.line), ..it });
        let (above, below): (Vec<_>, Vec<_>) = marks.partition(|it| it.line <= length);
        [above, below.into_iter().map(|it| LineMark { line: it.line - length, ..it }).collect()]
    }

    /// Saves the code and the run as a draft, and returns the draft's number.
    fn copy(&self, session: &Session) -> u32 {
        let mut scenario = session.scenario();
        if !session.runs_user_code()
            && let Ok(copy) = compile(&self.code)
        {
            scenario.setup.protocol = copy;
        }
        drafts::import_with_run(&self.code, &script(&scenario))
    }
}

/// Shows the running code, with marks on the lines of the current call.
#[component]
pub(crate) fn SourcePanel() -> Html {
    let (sim, listing) = (use_simulator(), use_node_ref());
    let sources = use_memo((sim.session.clone(), sim.language()), |(session, language)| {
        session.read(|session| Sources::new(session, *language)).map(Rc::new)
    });
    let sources = (*sources).clone();
    let trace = CallTrace::current(&sim);

    // While the run is paused, the last line that ran stays in view.
    let line = match (&trace, &sources) {
        (Some(trace), Some(sources)) if !sim.is_playing() => {
            Some(sources.shown_line(trace.last_line))
        }
        _ => None,
    };
    use_effect_with((listing.clone(), line), |(listing, line)| {
        if let (Some(listing), Some(line)) = (listing.cast::<Element>(), *line) {
            scroll_to_line(&listing, line);
        }
    });
    let Some(sources) = sources else { return Html::default() };

    let marks = trace.as_ref().map_or_default(|trace| trace.marks(&sim));
    let [marks, drawing_marks] = sources.place(marks);
    let error = trace.as_ref().and_then(|trace| trace.error.as_ref());
    html! {
        <div class="source-panel flex-column">
            <h2 class="visually-hidden">{ tr!(sim, "Code") }</h2>
            { head(&sim, Rc::clone(&sources)) }
            if let Some(error) = error {
                <p class="note is-error">{ error.render(sim.language()) }</p>
            }
            { code_warnings(&sim) }
            <div class="source-scroller listing" ref={listing} role="group" tabindex="0"
                aria-label={tr!(sim, "Source code")}>
                <div class="source-sheet">
                    <CodeLines code={Rc::clone(&sources.protocol)} {marks} />
                    if !sources.drawing.is_empty() {
                        <details class="fold drawing-code">
                            <summary>{ tr!(sim, "Drawing code") }</summary>
                            <CodeLines code={Rc::clone(&sources.drawing)} marks={drawing_marks} />
                        </details>
                    }
                </div>
                if !sources.checker.is_empty() {
                    <details class="fold">
                        <summary>{ tr!(sim, "Checker") }</summary>
                        <div class="source-sheet">
                            <CodeLines code={Rc::clone(&sources.checker)} marks={Vec::new()} />
                        </div>
                    </details>
                }
            </div>
        </div>
    }
}

/// Says whose code this is, beside a button that opens a copy in the editor.
fn head(sim: &SimulatorContext, sources: Rc<Sources>) -> Html {
    let (note, label) = if sim.session.read(Session::runs_user_code) {
        (
            phrase!("This run uses a custom protocol. Its code runs in a sandbox."),
            phrase!("Edit a copy"),
        )
    } else {
        (phrase!("Every node runs this Rhai script."), phrase!("Edit this code"))
    };
    let (session, dispatcher) = (sim.session.clone(), sim.app.dispatcher());
    let onclick = move |_| {
        let draft = session.read(|session| sources.copy(session));
        navigate(Document::Draft(draft).route(), &dispatcher);
    };
    html! {
        <div class="source-panel-head split-row">
            <p class="faint">{ sim.tr(note) }</p>
            <button type="button" class="button" {onclick}>{ sim.tr(label) }</button>
        </div>
    }
}

/// Scrolls the code listing until `line` is visible.
fn scroll_to_line(scroller: &Element, line: u32) {
    let selector = format!(":scope > .source-sheet > .source-lines > :nth-child({line})");
    let Ok(Some(row)) = scroller.query_selector(&selector) else { return };
    let (row, viewport) = (row.get_bounding_client_rect(), scroller.get_bounding_client_rect());
    if row.top() < viewport.top() || row.bottom() + row.height() > viewport.bottom() {
        scroller.scroll_by_with_x_and_y(0.0, row.top() - viewport.top() - viewport.height() / 2.0);
    }
}
