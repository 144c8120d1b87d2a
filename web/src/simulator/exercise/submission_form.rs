//! The submission form, where the student enters a name and copies the submission link.

use std::rc::Rc;

use quorate_core::{Tick, tr};
use quorate_lesson::Assignment;
use quorate_scenario::NoLink;
use quorate_simulator::ScheduledAction;
use yew::{Callback, ContextProvider, Html, MouseEvent, Properties, component, html, use_state_eq};

use super::solution::{use_save_solution, use_solution_report};
use super::{submission, update_submission};
use crate::navigation::{assignment_item, shared_fragment, use_codec_for};
use crate::platform::browser;
use crate::platform::deferred::{Deferred, DeferredComponent};
use crate::simulator::context::use_simulator;
use crate::widgets::{CopyField, Dialog, TextField};

/// A student's work on an exercise or quiz. A quiz has no actions.
#[derive(Clone, Properties, PartialEq)]
pub(crate) struct Attempt {
    pub(crate) assignment: Rc<Assignment>,
    #[prop_or_default]
    pub(crate) actions: Vec<ScheduledAction>,
    /// The time at which the goal was reached.
    #[prop_or_default]
    pub(crate) tick: Tick,
    /// True if the student has taken the actions, and not only opened a link that has them.
    #[prop_or_default]
    pub(crate) is_own: bool,
}

/// Renders the submission controls for a solved exercise. The solution is submitted either as a
/// standalone link or as part of an assignment.
#[component]
pub(super) fn SolvedExercise(attempt: &Attempt) -> Html {
    let (sim, is_assignment_item) = (use_simulator(), assignment_item().is_some());
    use_solution_report(&sim, attempt, !is_assignment_item);
    use_save_solution(&sim, attempt, attempt.is_own && !is_assignment_item);
    html! {
        if is_assignment_item {
            <ContextProvider<Attempt> context={attempt.clone()}>
                <Deferred part={DeferredComponent::SavedSolution} />
            </ContextProvider<Attempt>>
        } else {
            <SubmitButton label={tr!(sim, "Submit your work")}>
                <SubmissionForm ..attempt.clone() />
            </SubmitButton>
        }
    }
}

#[derive(Properties, PartialEq)]
pub(super) struct SubmitButtonProps {
    pub(super) label: &'static str,
    pub(super) children: Html,
}

/// Opens a submission form in a dialog, so that the form takes no room from the run. A lesson's
/// Finish button also presses this button.
#[component]
pub(super) fn SubmitButton(SubmitButtonProps { label, children }: &SubmitButtonProps) -> Html {
    let is_open = use_state_eq(|| false);
    let set_open = is_open.setter().to_callback();
    html! {
        <>
            <button type="button" class="button" data-finish="" aria-haspopup="dialog"
                onclick={set_open.reform(|_: MouseEvent| true)}>
                { *label }
            </button>
            if *is_open {
                <Dialog title={*label} onclose={set_open.reform(|()| false)}>
                    { children.clone() }
                </Dialog>
            }
        </>
    }
}

#[component]
pub(super) fn SubmissionForm(Attempt { assignment, actions, tick, .. }: &Attempt) -> Html {
    let sim = use_simulator();
    let current_submission = submission(&sim);
    // Keep the name in local state, because the link strips trailing spaces and the input field
    // must preserve them while the user types.
    let name = use_state_eq(|| current_submission.name.clone());
    let oninput = {
        let (sim, name) = (sim.clone(), name.setter());
        Callback::from(move |text: String| {
            name.set(text.clone());
            update_submission(&sim, |submission| submission.name = text);
        })
    };
    let scenario = assignment.with_submission(&current_submission, actions, *tick);
    let is_ready = use_codec_for(&scenario);
    let note = if is_ready {
        tr!(sim, "The link contains your name and solution. Nothing is uploaded.")
    } else {
        tr!(sim, "Loading…")
    };
    let link = match shared_fragment(&scenario) {
        Ok(fragment) => html! {
            <CopyField label={tr!(sim, "Submission link")} class="is-primary is-large"
                button={tr!(sim, "Copy submission link")} text={browser::absolute_url(&fragment)}
                note={note.to_owned()} />
        },
        Err(NoLink::NeedsCodec) => html! { <p class="faint">{ note }</p> },
        Err(error) => {
            let reason = error.reason().render(sim.language());
            let warning = tr!(sim, "There is no link: {reason}. Save the run as a file instead.");
            html! { <p class="note is-warning">{ warning }</p> }
        }
    };
    html! {
        <div class="submission-form">
            <TextField label={tr!(sim, "Your name")} value={(*name).clone()} {oninput}
                autocomplete="name" />
            { link }
        </div>
    }
}
