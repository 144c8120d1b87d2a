//! The editor for a comparison's scenario.

use quorate_core::{Language, phrase, tr};
use quorate_scenario::{ScenarioError, decode_comparison};
use web_sys::HtmlTextAreaElement;
use yew::platform::spawn_local;
use yew::{Callback, Html, Properties, component, html, use_node_ref, use_state};

use super::{compare, needs};
use crate::navigation::{link_needs, navigate, route_to_comparison};
use crate::shortcuts::{ScriptKey, Shortcut};
use crate::state::{AppAction, HelpPage, Route, use_app};
use crate::widgets::{ScriptBox, show_position};

#[derive(Properties, PartialEq)]
pub(super) struct EditorProps {
    /// The script of the scenario that is shown.
    pub(super) script: String,
}

/// Edits that have not been applied. They stay when another scenario opens.
#[derive(Clone)]
struct Draft {
    text: String,
    problem: Option<Problem>,
}

#[derive(Clone)]
enum Problem {
    Syntax(Box<ScenarioError>),
    Refusal(String),
}

/// Returns the route to a script's comparison.
async fn route_for(text: &str, language: Language) -> Result<Route, Problem> {
    needs(text).load().await;
    let scenario =
        decode_comparison(text, &[]).map_err(|error| Problem::Syntax(Box::new(error)))?.scenario;
    compare(&scenario, language).map_err(Problem::Refusal)?;
    link_needs(&scenario).load().await;
    let too_long =
        || Problem::Refusal(tr!(language, "The scenario is too long for a link.").into());
    route_to_comparison(&scenario).ok_or_else(too_long)
}

#[component]
pub(super) fn ScenarioEditor(EditorProps { script }: &EditorProps) -> Html {
    let app = use_app();
    let (language, text_area) = (app.language(), use_node_ref());
    let draft = use_state(|| None::<Draft>);

    let (setter, area, dispatcher) = (draft.setter(), text_area.clone(), app.dispatcher());
    let onapply = Callback::from(move |()| {
        let Some(area) = area.cast::<HtmlTextAreaElement>() else { return };
        let (setter, dispatcher, text) = (setter.clone(), dispatcher.clone(), area.value());
        spawn_local(async move {
            match route_for(&text, language).await {
                Ok(route) => {
                    setter.set(None);
                    navigate(route, &dispatcher);
                }
                Err(problem) => {
                    if let Problem::Syntax(error) = &problem {
                        show_position(&area, error.position);
                    }
                    setter.set(Some(Draft { text, problem: Some(problem) }));
                }
            }
        });
    });
    let (setter, discard) = (draft.setter(), draft.setter());
    let oninput = Callback::from(move |text| setter.set(Some(Draft { text, problem: None })));
    let text = draft.as_ref().map_or(script, |draft| &draft.text).clone();
    let (error, message) = match draft.as_ref().and_then(|draft| draft.problem.clone()) {
        Some(Problem::Syntax(error)) => (Some(*error.clone()), Some(error.render(language))),
        Some(Problem::Refusal(reason)) => (None, Some(reason)),
        None => (None, None),
    };
    let dispatcher = app.dispatcher();
    let help = move |_| {
        dispatcher.dispatch(AppAction::SetHelp(Some(HelpPage::Manual("links-and-scripts"))));
    };
    html! {
        <section class="compare-editor stack is-compact"
            aria-label={tr!(language, "Edit scenario")}>
            <ScriptBox {text} {error} {text_area} {oninput} onapply={onapply.clone()} />
            <div id="script-status">
                if let Some(message) = message {
                    <p class="note is-error" role="alert">{ message }</p>
                }
            </div>
            <div class="buttons">
                <button type="button" class="button is-primary" onclick={onapply.reform(|_| ())}
                    title={ScriptKey::Apply.tooltip(phrase!("Apply"), language)}>
                    { tr!(language, "Apply") }
                </button>
                if draft.is_some() {
                    <button type="button" class="button" onclick={move |_| discard.set(None)}>
                        { tr!(language, "Discard changes") }
                    </button>
                }
                <button type="button" class="quiet" onclick={help}>
                    { tr!(language, "Script syntax") }
                </button>
            </div>
        </section>
    }
}
