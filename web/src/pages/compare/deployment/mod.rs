//! The deployment beside the results: a diagram, which becomes a form while the user edits it.

mod board;
mod controls;
mod editing;
mod fields;
mod rows;

use std::rc::Rc;

use gloo::utils::document;
use quorate_comparison::{Curve, Deployment, Drawing};
use quorate_core::{Language, tr};
use quorate_deployment_form::{Edit, Refusal};
use quorate_diagram::{Shape, Size};
use yew::{
    Callback, Html, Properties, component, html, use_effect_with, use_mut_ref, use_node_ref,
    use_state_eq,
};

use super::editor::{ScenarioEditor, has_draft};
use crate::platform::browser::{
    ScrollAlignment, focus, focus_element, scroll_into_view, use_element_size,
};
use crate::state::use_app;
use crate::widgets::{Icon, Picture, icon};
use board::Board;
use editing::use_editing;

/// The width of the pane beside the results.
const WIDTH: f64 = 320.0;
/// Above the results, a wider diagram would only have more empty space.
const STRIP_WIDTH_MAX: f64 = 480.0;
const HEADING_ID: &str = "deployment-heading";
const OFFER_ID: &str = "deployment-offer";
const SCRIPT_BUTTON_ID: &str = "deployment-script";

#[derive(Properties, PartialEq)]
pub(super) struct PaneProps {
    /// `None` if the script is broken.
    pub(super) curve: Option<Rc<Curve>>,
    /// The point whose timelines are open.
    pub(super) point: Option<usize>,
    pub(super) script: String,
    pub(super) is_editing: bool,
    pub(super) onclose: Callback<()>,
}

#[component]
pub(super) fn DeploymentPane(props: &PaneProps) -> Html {
    let (language, host) = (use_app().language(), use_node_ref());
    let width = use_element_size(&host).map_or(WIDTH, |(width, _)| f64::from(width));
    let width = width.min(STRIP_WIDTH_MAX);

    // The focus follows the user into the form, but not if the page opens with it.
    let was_editing = use_mut_ref(|| props.is_editing);
    use_effect_with(props.is_editing, move |is_editing| {
        if !was_editing.replace(*is_editing) && *is_editing {
            focus(HEADING_ID);
            show_result_above_sheet();
        }
    });
    html! {
        <section class="deployment-pane" ref={host} aria-label={tr!(language, "Deployment")}>
            if props.is_editing {
                <Editor script={props.script.clone()} {width} onclose={props.onclose.clone()} />
            } else if let Some(curve) = &props.curve {
                { diagram(curve, props.point, width, language) }
            }
        </section>
    }
}

/// The style sheet chooses between the full diagram and the strip.
fn diagram(curve: &Curve, point: Option<usize>, width: f64, language: Language) -> Html {
    let deployment = match point.and_then(|point| curve.points.get(point)) {
        Some(point) => Deployment::of_point(point),
        None => Deployment::of(curve),
    };
    let picture = |class, width, Drawing { shape, height }| {
        let root = Shape::root(class, Size::new(width, height)).set("aria-hidden", "true");
        html! { <Picture shape={root.with(shape)} /> }
    };
    html! {
        <>
            { picture("deployment-full", WIDTH, deployment.shape(WIDTH, language)) }
            { picture("deployment-strip", width, deployment.strip(width, language)) }
            <ul class="visually-hidden">
                for line in deployment.description(language) {
                    <li>{ line }</li>
                }
            </ul>
        </>
    }
}

#[derive(Properties, PartialEq)]
struct EditorProps {
    script: String,
    width: f64,
    onclose: Callback<()>,
}

/// The form, or the script in its place.
#[component]
fn Editor(EditorProps { script, width, onclose }: &EditorProps) -> Html {
    let language = use_app().language();
    let editing = use_editing(script, language);
    let wants_script = use_state_eq(|| has_draft(script));
    // A script that the form cannot read stays in view once it has been corrected.
    use_effect_with(editing.form.is_none(), {
        let wants_script = wants_script.setter();
        move |has_no_form| {
            if *has_no_form {
                wants_script.set(true);
            }
        }
    });
    let visible_form = editing.form.clone().filter(|_| !*wants_script);
    let heading = match &editing.form {
        Some(form) => Deployment::of(form.curve()).heading(language),
        None => tr!(language, "Script").to_owned(),
    };

    let show_script = wants_script.setter().to_callback();
    let shows_script = *wants_script;
    let onscript = show_script.reform(|()| {
        focus(SCRIPT_BUTTON_ID);
        true
    });
    // Closing the sheet removes the button that has the focus.
    let ondone = onclose.reform(|_| focus_edit_button());
    html! {
        <div class="deployment-editor">
            <div class="deployment-bar">
                <h3 id={HEADING_ID} tabindex="-1" aria-live="polite">{ heading }</h3>
                if visible_form.as_ref().is_some_and(|form| form.can_edit_regions()) {
                    <button type="button" class="button is-small"
                        aria-label={tr!(language, "Add a region")}
                        onclick={editing.onedit.reform(|_| Edit::AddRegion)}>
                        { icon(Icon::Plus) }{ tr!(language, "Region" as deployment) }
                    </button>
                }
                if editing.form.is_some() {
                    <button type="button" class="button is-small" id={SCRIPT_BUTTON_ID}
                        aria-pressed={shows_script.to_string()}
                        onclick={show_script.reform(move |_| !shows_script)}>
                        { icon(Icon::Terminal) }{ tr!(language, "Script") }
                    </button>
                }
                <button type="button" class="button is-primary deployment-done" onclick={ondone}>
                    { tr!(language, "Done") }
                </button>
            </div>
            if let Some(form) = visible_form {
                <Board form={form.clone()} width={*width} onedit={editing.onedit.clone()} />
                { fields::fields(&form, &editing.onedit, &onscript, language) }
                { refusal(editing.refusal.as_ref(), &editing.onedit, language) }
            } else {
                <ScenarioEditor script={script.clone()} />
            }
        </div>
    }
}

/// The button that opens the sheet follows the result, which has by then scrolled out of view.
fn show_result_above_sheet() {
    let find = |selector| document().query_selector(selector).ok().flatten();
    let is_sheet = find(".deployment-done").is_some_and(|button| button.client_width() > 0);
    if is_sheet && let Some(card) = find(".compare-card") {
        scroll_into_view(&card, ScrollAlignment::Top);
    }
}

fn focus_edit_button() {
    if let Ok(Some(button)) = document().query_selector(".compare-tools > button[aria-expanded]") {
        focus_element(&button);
    }
}

fn refusal(refusal: Option<&Refusal>, onedit: &Callback<Edit>, language: Language) -> Html {
    html! {
        <div class="deployment-refusal" role="alert">
            if let Some(Refusal { message, offer }) = refusal {
                <p class="note is-error">{ message }</p>
                if let Some(edit @ Edit::RenameRegion { name, .. }) = offer {
                    <button type="button" class="button is-suggested" id={OFFER_ID}
                        onclick={controls::emit(onedit, edit.clone())}>
                        { tr!(language, "Name it “{name}”") }
                    </button>
                }
            }
        </div>
    }
}
