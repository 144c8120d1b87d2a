//! The branch selector. Applying an action at an earlier time creates a new branch.

use quorate_core::{Argument, Text};
use quorate_simulator::Branch;
use web_sys::HtmlSelectElement;
use yew::{Callback, Event, Html, TargetCast, component, html};

use crate::simulator::context::use_simulator;
use crate::state::AppAction;
use crate::text::timeline as texts;
use crate::widgets::{Icon, icon};

/// Shows a dropdown of branches.
#[component]
pub(crate) fn Branches() -> Html {
    let sim = use_simulator();
    let language = sim.language();
    let (current, names) = sim.session.read(|session| {
        let branches = session.timeline().branches().iter().enumerate();
        let names = branches.map(|(index, branch)| {
            let end_label = texts::BRANCH_END.with([Argument::Duration(branch.frontier().tick)]);
            format!("{} {}", name(index, branch).render(language), end_label.render(language))
        });
        (session.timeline().current(), names.collect::<Vec<_>>())
    });
    let (session, dispatcher) = (sim.session.clone(), sim.app.dispatcher());
    let onchange = Callback::from(move |event: Event| {
        let select = event.target_dyn_into::<HtmlSelectElement>();
        if let Some(branch) = select.and_then(|select| select.value().parse().ok()) {
            dispatcher.dispatch(AppAction::SetPlaying(false));
            session.update(|session| session.switch_branch(branch));
        }
    });
    let options = names.iter().enumerate().map(|(index, name)| {
        html! {
            <option key={index} value={index.to_string()} selected={index == current}>
                { name }
            </option>
        }
    });
    html! {
        <label class="branches" title={sim.tr(&texts::BRANCHES)}>
            { icon(Icon::Branch) }
            <span class="branch-count">{ names.len() }</span>
            <select aria-label={sim.tr(&texts::BRANCHES)} {onchange}>{ for options }</select>
        </label>
    }
}

fn name(index: usize, branch: &Branch) -> Text {
    match branch.parent {
        Some((parent, at)) => {
            let numbers = [(index + 1).into(), (parent + 1).into(), Argument::Duration(at.tick)];
            texts::BRANCH_FROM.with(numbers)
        }
        None => texts::BRANCH_MAIN.text(),
    }
}
