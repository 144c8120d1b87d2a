//! The lesson card, which shows a step's text next to the relevant nodes.

use quorate_catalog::CatalogExample;
use quorate_core::NodeId;
use quorate_diagram::{Coordinate, Point};
use quorate_lesson::{RunSide, StepText};
use quorate_scenario::describe_action;
use web_sys::HtmlElement;
use yew::{Html, Properties, component, html, use_effect_with, use_node_ref};

use super::current_example;
use super::links::back_link;
use super::question::{answer_feedback, question};
use super::takeaway::takeaway;
use crate::platform::browser::use_element_size;
use crate::platform::deferred::{Deferred, DeferredComponent};
use crate::session::{Blocker, Session, ShownStep};
use crate::simulator::citation::step_link;
use crate::simulator::cluster_view::callout;
use crate::simulator::context::{SimulatorContext, use_simulator};
use crate::simulator::panels::table;
use crate::state::AppAction;
use crate::text::{gallery, incident, lesson as texts};
use crate::widgets::{Icon, icon, step_text};

/// Shows the current step's explanation or prediction question. Before the first step, the card
/// shows an introduction. It is hidden during playback between steps.
#[component]
pub(crate) fn LessonCard() -> Html {
    let sim = use_simulator();
    // The `key` prop remounts the card at each step, so that its size is measured again.
    match sim.session.current_step() {
        Some(current) => {
            let kind = match current {
                ShownStep { blocker: Some(_), .. } => "!",
                ShownStep { is_prompting: true, .. } => "?",
                _ => "",
            };
            html! {
                <Card key={format!("{}{kind}", current.triggered_step.index)}
                    target_nodes={current.triggered_step.nodes.clone()}>
                    { content(&sim, &current) }
                </Card>
            }
        }
        None if sim.session.progress().0 == 0 => introduction(&sim),
        None => Html::default(),
    }
}

/// Renders the introduction: the lesson title and the start of its summary.
fn introduction(sim: &SimulatorContext) -> Html {
    let Some(title) = title(sim) else { return Html::default() };
    html! {
        <div class="story-layer">
            <section class="story-card is-opening" aria-labelledby="story-title">
                <h2 id="story-title" aria-live="polite">{ title }</h2>
                if let Some(example) = current_example(sim) {
                    <p aria-live="polite">{ first_sentence(sim.tr(example.summary)) }</p>
                }
            </section>
        </div>
    }
}

/// Returns the first sentence of a lesson's summary. The rest would give away the outcome.
fn first_sentence(text: &str) -> &str {
    let end = text.find(". ").map(|end| end + 1);
    let end = end.or_else(|| text.find('。').map(|end| end + '。'.len_utf8()));
    end.map_or(text, |end| &text[..end])
}

/// Returns the lesson title. Only the titles of built-in examples are translated.
fn title(sim: &SimulatorContext) -> Option<String> {
    current_example(sim)
        .map(|example| sim.tr(example.title).to_owned())
        .or_else(|| sim.session.read(|session| session.opened_scenario().title.clone()))
}

#[derive(Properties, PartialEq)]
pub(crate) struct CardProps {
    /// The nodes and clients that the card points to.
    pub(crate) target_nodes: Vec<NodeId>,
    pub(crate) children: Html,
}

/// A card positioned over the cluster view.
#[component]
pub(crate) fn Card(CardProps { target_nodes, children }: &CardProps) -> Html {
    let sim = use_simulator();
    let (layer, card) = (use_node_ref(), use_node_ref());
    let (view_size, card_size) = (use_element_size(&layer), use_element_size(&card));
    let sizes = view_size.zip(card_size).filter(|_| sim.session.other_session().is_none());
    let placement = sizes.map(|(view, card)| callout(&sim, view, card, target_nodes));
    let at = placement.as_ref().map(|placement| placement.at);
    use_effect_with((card.clone(), at), |(card, at)| {
        if let (Some(card), Some(at)) = (card.cast::<HtmlElement>(), at) {
            // The Content Security Policy allows CSSOM updates but not `style` attributes.
            let _ = card.style().set_property("--x", &format!("{}px", Coordinate(at.x)));
            let _ = card.style().set_property("--y", &format!("{}px", Coordinate(at.y)));
        }
    });
    let dispatcher = sim.app.dispatcher();
    use_effect_with(card_size, move |size| {
        if let Some((_, height)) = *size {
            dispatcher.dispatch(AppAction::SetCardHeight(height));
        }
    });
    let class = if at.is_some() { "story-card is-placed" } else { "story-card" };
    html! {
        <div class="story-layer" ref={layer}>
            { connector_line(placement.map(|placement| placement.connector).unwrap_or_default()) }
            <section {class} ref={card} aria-labelledby="story-title">
                // On phones, the lesson title does not fit in the header, so the card shows it.
                if let Some(name) = title(&sim) {
                    <small class="story-name">{ name }</small>
                }
                { children.clone() }
            </section>
        </div>
    }
}

/// Renders the connector line from a node to the card. The line starts with a dot at the node.
fn connector_line(points: Vec<Point>) -> Html {
    let Some(start) = points.first() else { return Html::default() };
    let path: Vec<String> = points
        .iter()
        .map(|point| format!("{} {}", Coordinate(point.x), Coordinate(point.y)))
        .collect();
    html! {
        <svg class="story-connector" aria-hidden="true">
            <path d={format!("M{}", path.join("L"))} />
            <circle cx={Coordinate(start.x).to_string()} cy={Coordinate(start.y).to_string()}
                r="4" />
        </svg>
    }
}

fn content(sim: &SimulatorContext, current: &ShownStep) -> Html {
    if let Some(obstacle) = &current.blocker {
        return blocked_notice(sim, obstacle, &current.step_text);
    }
    if let Some(prompt) = current.prompt.filter(|_| current.is_prompting) {
        return question(sim, prompt);
    }
    match &current.step_text {
        StepText::Builtin(step) => html! {
            <>
                <h2 id="story-title" aria-live="polite">
                    { incident_run_label(sim, current) }{ sim.tr(step.title) }
                </h2>
                { answer_feedback(sim, current) }
                <p aria-live="polite">
                    { step_text(step, current_example(sim).map_or(&[], |it| it.steps), &sim.app) }
                </p>
                { step_link(sim) }
                if let Some(decision) = sim.session.decision() {
                    { table(sim, &decision) }
                }
                if current.is_last() {
                    { takeaway(sim) }
                    <Deferred part={DeferredComponent::NextLesson} />
                }
            </>
        },
        StepText::Authored(_) | StepText::ActionResult(_) => {
            html! { <Deferred part={DeferredComponent::CustomStep} /> }
        }
        StepText::Annotation(text) => html! {
            <>
                <p class="story-note" id="story-title" aria-live="polite">{ &**text }</p>
                if let Some(link) = back_link(sim) {
                    <p class="story-next">{ link }</p>
                }
            </>
        },
    }
}

/// Explains that the user's action made the next step unreachable. The continue button in the
/// lesson bar undoes the action.
fn blocked_notice(sim: &SimulatorContext, obstacle: &Blocker, next: &StepText) -> Html {
    let meta = sim.session.read(Session::meta);
    let next = match next {
        StepText::Builtin(step) => texts::STEP_UNREACHABLE.with([step.title.into()]),
        StepText::Annotation(_) | StepText::Authored(_) | StepText::ActionResult(_) => {
            texts::END_UNREACHABLE.text()
        }
    };
    html! {
        <>
            <h2 id="story-title" aria-live="assertive">{ sim.tr(&texts::BLOCKED) }</h2>
            if let Some(action) = obstacle.action.as_ref().map(|it| describe_action(it, meta)) {
                <p class="story-action">{ icon(Icon::Warning) }{ action.render(sim.language()) }</p>
            }
            <p>{ next.render(sim.language()) }</p>
        </>
    }
}

/// In a lesson about a real-world incident, returns a label that indicates whether the step
/// describes the buggy run or the fixed run.
fn incident_run_label(sim: &SimulatorContext, current: &ShownStep) -> Option<String> {
    sim.app.source()?.example().filter(|(group, _)| *group == CatalogExample::INCIDENT)?;
    let run = match current.triggered_step.side {
        RunSide::First => &incident::WITH_BUG,
        RunSide::Second => &incident::WITH_FIX,
    };
    Some([sim.tr(run), sim.tr(&gallery::COLON)].concat())
}
