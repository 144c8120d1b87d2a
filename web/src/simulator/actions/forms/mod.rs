//! Small forms for the actions that take arguments. The forms appear in both menus and panels.

mod link_loss;
mod partition;
mod rule;
mod slow_disk;

use quorate_core::time::MILLISECOND;
use quorate_core::{NodeId, Phrase, Text, Tick, phrase, text};
use quorate_lesson::ActionKind;
use quorate_player::{Command, Session};
use quorate_scenario::describe_action;
use quorate_scenario::limits::NODES_MAX;
use quorate_simulator::{Action, World};
use web_sys::Element;
use yew::{
    Callback, Event, Html, Properties, TargetCast, UseStateHandle, component, html, use_state_eq,
};

use crate::platform::deferred::{Deferred, DeferredComponent};
use crate::simulator::context::{SimulatorContext, use_simulator};
use crate::state::FormKind;
use crate::widgets::SubmitButton;
use link_loss::LinkLossForm;
use partition::PartitionForm;
use rule::RuleForm;
use slow_disk::SlowDiskForm;

const DURATION_MAX_MS: Tick = 60_000;

#[derive(Properties, Clone, PartialEq)]
pub(crate) struct ActionFormProps {
    /// The form and its preselected values.
    pub(crate) kind: FormKind,
    /// Called after the form's actions are applied.
    #[prop_or_default]
    pub(crate) onapplied: Callback<()>,
}

/// Shows the form of the given kind.
#[component]
pub(crate) fn ActionForm(props: &ActionFormProps) -> Html {
    let onapplied = props.onapplied.clone();
    match props.kind {
        FormKind::Rule { from, to, kind } => html! { <RuleForm {from} {to} {kind} {onapplied} /> },
        FormKind::Partition => html! { <PartitionForm {onapplied} /> },
        FormKind::LinkLoss(from, to) => html! { <LinkLossForm {from} {to} {onapplied} /> },
        FormKind::SlowDisk(node) => html! { <SlowDiskForm {node} {onapplied} /> },
        FormKind::NodeSettings(node) => {
            html! { <Deferred part={DeferredComponent::NodeSettings(node)} /> }
        }
    }
}

/// Renders a form as a collapsible panel section. Returns `None` if the current exercise forbids
/// all of the form's actions.
pub(crate) fn collapsible_form(sim: &SimulatorContext, kind: FormKind) -> Option<Html> {
    action_kinds(kind)
        .iter()
        .any(|it| sim.allows(*it))
        .then(|| html! { <CollapsibleForm {kind} /> })
}

/// A collapsible form. It is mounted only while expanded, because panels re-render continuously
/// during playback.
#[component]
fn CollapsibleForm(&ActionFormProps { kind, .. }: &ActionFormProps) -> Html {
    let sim = use_simulator();
    let is_open = use_state_eq(|| false);
    let ontoggle = is_open.setter().to_callback().reform(|event: Event| {
        event.target_dyn_into::<Element>().is_some_and(|it| it.has_attribute("open"))
    });
    // Changing the component key resets the form when the user selects another node or link.
    let key = match kind {
        FormKind::LinkLoss(from, to) => format!("{from}-{to}"),
        FormKind::SlowDisk(node) | FormKind::NodeSettings(node) => node.to_string(),
        FormKind::Rule { .. } | FormKind::Partition => String::new(),
    };
    html! {
        <details class="fold" {ontoggle}>
            <summary>{ form_title(kind).render(sim.language()) }</summary>
            if *is_open {
                <ActionForm {key} {kind} />
            }
        </details>
    }
}

/// Returns the heading of a form.
pub(super) fn form_title(kind: FormKind) -> Text {
    match kind {
        FormKind::Rule { .. } => text!("Add a message rule"),
        FormKind::Partition => text!("Partition into groups"),
        FormKind::LinkLoss(..) => text!("Set message loss on a link"),
        FormKind::SlowDisk(_) => text!("Slow down the disk"),
        FormKind::NodeSettings(node) => text!("Settings for {node}"),
    }
}

/// Returns the kinds of actions that a form can apply.
pub(super) const fn action_kinds(kind: FormKind) -> &'static [ActionKind] {
    match kind {
        FormKind::Rule { .. } => &[ActionKind::Drop, ActionKind::Delay, ActionKind::Copy],
        FormKind::Partition => &[ActionKind::Cut],
        FormKind::LinkLoss(..) => &[ActionKind::Drop],
        FormKind::SlowDisk(_) => &[ActionKind::Disk],
        FormKind::NodeSettings(_) => &[ActionKind::Set, ActionKind::Bug],
    }
}

/// The result of validating a form: the actions to apply, or an error message.
type ValidationResult = Result<Vec<Action>, &'static Phrase<0>>;

/// Renders the footer of a form. It shows a description of the action or a validation error,
/// followed by the submit button.
fn footer<D: 'static>(
    sim: &SimulatorContext,
    draft: &UseStateHandle<D>,
    validate: fn(&D, &World) -> ValidationResult,
    label: &'static Phrase<0>,
    onapplied: &Callback<()>,
) -> Html {
    let (context, draft, onapplied) = (sim.clone(), draft.clone(), onapplied.clone());
    let allowed_actions = move || -> ValidationResult {
        let actions = context.session.read(|session| validate(&draft, session.world()))?;
        let is_allowed = actions.iter().all(|action| context.allows_action(action));
        if is_allowed {
            Ok(actions)
        } else {
            Err(phrase!("In this exercise, a fault must apply to one sender and one receiver."))
        }
    };
    let (validated, session) = (allowed_actions(), sim.session.clone());
    let onsubmit = Callback::from(move |()| {
        if let Ok(actions) = allowed_actions() {
            session.send(Command::Act(actions));
            onapplied.emit(());
        }
    });
    let meta = sim.session.read(Session::meta);
    let description = validated.as_ref().map_or_else(
        |error| error.text(),
        |actions| actions.last().map_or(label.text(), |action| describe_action(action, meta)),
    );
    html! {
        <>
            <p class={if validated.is_ok() { "note" } else { "note is-warning" }} role="status">
                { description.render(sim.language()) }
            </p>
            <SubmitButton class="button is-primary" disabled={validated.is_err()} {onsubmit}>
                { sim.tr(label) }
            </SubmitButton>
        </>
    }
}

/// Returns the options for a node drop-down list. If `any` is given, the list also includes the
/// clients, and starts with a wildcard option whose label is `any` and whose value is empty.
pub(crate) fn endpoint_options(
    sim: &SimulatorContext,
    any: Option<&'static Phrase<0>>,
) -> Vec<(String, String)> {
    let setup = sim.session.read(|session| *session.world().setup());
    let nodes = (0..setup.nodes.min(NODES_MAX)).map(NodeId::new);
    let clients = (0..setup.clients).map(NodeId::client).filter(|_| any.is_some());
    let endpoints = nodes.chain(clients).map(|id| (id.to_string(), id.to_string()));
    let any = any.map(|label| (String::new(), sim.tr(label).to_owned()));
    any.into_iter().chain(endpoints).collect()
}

/// Parses an option value returned by [`endpoint_options`].
pub(crate) fn parse_endpoint(value: &str) -> Option<NodeId> {
    NodeId::parse_prefix(value).map(|(id, _)| id)
}

/// Returns the drop-down option value for an endpoint.
pub(crate) fn endpoint_value(endpoint: Option<NodeId>) -> String {
    endpoint.map_or_else(String::new, |id| id.to_string())
}

fn parse_milliseconds(text: &str) -> Result<Tick, &'static Phrase<0>> {
    let milliseconds = text.trim().parse().ok().filter(|it| (1..=DURATION_MAX_MS).contains(it));
    milliseconds
        .map(|it| it * MILLISECOND)
        .ok_or(phrase!("Enter a number of milliseconds from 1 to 60000."))
}
