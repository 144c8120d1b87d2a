//! The system that a search tests. It is either the current run, or the protocol with its default
//! settings and at most one injected bug.

use quorate_catalog::{Entry, search_default};
use quorate_core::{Bugs, Meta, text, tr};
use quorate_player::Session;
use quorate_scenario::decode;
use quorate_simulator::Setup;
use yew::{Callback, Html, Properties, UseStateHandle, html};

use super::find_bug_button;
use crate::session::SessionHandle;
use crate::simulator::context::SimulatorContext;
use crate::state::Panel;
use crate::widgets::{SelectField, bug_text};

/// The `<option>` values for the current run. Every other option's value is a bug ID, or the empty
/// string for no bug.
const CURRENT: &str = "current";
const FROM_NOW: &str = "from-now";
/// The seed is fixed so that searches with the default settings are reproducible.
const SEED: u64 = 1;

/// The system under test.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Target {
    /// New runs with the settings and the enabled bugs of the current run.
    Current,
    /// The state of the current run. Randomized testing treats this like [`Self::Current`].
    FromNow,
    /// The protocol with its default settings. Contains the index of the bug to enable, if any.
    Protocol(Option<usize>),
}

/// The props of both search forms.
#[derive(Properties, PartialEq)]
pub(super) struct FormProps {
    /// The selected target. The state handle lets the start button read the latest selection before
    /// the next render.
    pub(super) target: UseStateHandle<Target>,
    /// The field that selects the target.
    pub(super) children: Html,
}

impl Target {
    /// The protocol with a bug that both search methods detect quickly.
    pub(super) fn example(meta: &Meta) -> Option<Self> {
        let first_of_topic = || Some(Entry::find(meta.id).and_then(Entry::topic)?.bugs.first()?.id);
        let id = search_default(meta.id).map(|it| it.bug).or_else(first_of_topic)?;
        Some(Self::Protocol(Some(meta.bugs.iter().position(|bug| bug.id == id)?)))
    }

    /// Returns the setup for new runs of this target.
    pub(super) fn setup(self, session: &Session) -> Setup {
        let current = session.opened_scenario().setup;
        match self {
            Self::Current | Self::FromNow => {
                let parameters = session.world().setup().parameters;
                // Turn off manual delivery, because a new run would otherwise never make progress.
                Setup { parameters, bugs: session.bugs(), is_manual: false, ..current }
            }
            Self::Protocol(bug) => {
                let bugs = bug.map_or_default(|index| Bugs::default().with(index, true));
                let mut setup = Setup { bugs, ..Setup::new(current.protocol, SEED) };
                let meta = session.meta();
                if let Some((index, value)) = self.parameter(meta) {
                    setup.parameters.set(meta, index, value);
                    setup.nodes = search_default(meta.id).map_or(setup.nodes, |it| it.nodes);
                }
                // A topic's bug may need the cluster size and the settings of its script.
                if let Some(bug) = Entry::find(meta.id)
                    .and_then(Entry::topic)
                    .and(bug)
                    .and_then(|index| meta.bugs.get(index))
                    && let Ok(decoded) = decode(bug.script, &[])
                {
                    setup.nodes = decoded.scenario.setup.nodes;
                    setup.parameters = decoded.scenario.setup.parameters;
                }
                setup
            }
        }
    }

    /// If the selected bug requires a specific parameter value, returns the parameter's index and
    /// that value.
    fn parameter(self, meta: &Meta) -> Option<(usize, u32)> {
        let Self::Protocol(bug) = self else { return None };
        let bug = meta.bugs.get(bug?)?;
        let (id, value) = search_default(meta.id).filter(|it| it.bug == bug.id)?.parameter?;
        Some((meta.parameters.iter().position(|parameter| parameter.id == id)?, value))
    }
}

/// Offers a search for a known bug, if the selected target has no bug to find.
pub(super) fn bug_suggestion(sim: &SimulatorContext, target: Target) -> Option<Html> {
    let has_bug =
        matches!(target, Target::Protocol(Some(_))) || !sim.session.read(Session::bugs).is_empty();
    find_bug_button(sim).filter(|_| !has_bug)
}

/// Renders the target selector and a description of the selected bug.
pub(super) fn target_field(
    sim: &SimulatorContext,
    run: &SessionHandle,
    target: &UseStateHandle<Target>,
) -> Html {
    let (meta, enabled) = run.read(|session| (session.meta(), session.bugs()));
    let is_model = sim.app.panel == Panel::ModelChecker;
    let options = target_options(sim, meta, enabled, is_model);

    let (value, bug) = match **target {
        Target::FromNow if is_model => (FROM_NOW, None),
        Target::Current | Target::FromNow => (CURRENT, None),
        Target::Protocol(index) => {
            let bug = index.and_then(|index| meta.bugs.get(index));
            (bug.map_or("", |bug| bug.id), bug)
        }
    };
    let setting = target.parameter(meta).and_then(|(index, value)| {
        Some(text!(
            "To expose this bug, the search uses a small cluster and sets “{name}” to {value}.",
            name = meta.parameters.get(index)?.label
        ))
    });

    let target = target.setter();
    let onchange = Callback::from(move |value: String| {
        target.set(match &*value {
            CURRENT => Target::Current,
            FROM_NOW => Target::FromNow,
            id => Target::Protocol(meta.bugs.iter().position(|bug| bug.id == id)),
        });
    });
    html! {
        <>
            <SelectField label={tr!(sim, "Target")} {options} {value} {onchange} />
            if let Some(bug) = bug {
                <p>{ bug_text(meta, bug, sim.language()) }</p>
            }
            if let Some(setting) = setting {
                <p class="faint">{ setting.render(sim.language()) }</p>
            }
        </>
    }
}

/// The value and label of each target. Only the model checker can start from the current moment.
fn target_options(
    sim: &SimulatorContext,
    meta: &'static Meta,
    enabled: Bugs,
    is_model: bool,
) -> Vec<(String, String)> {
    let enabled = meta.bugs.iter().enumerate().filter(|(index, _)| enabled.contains(*index));
    let ids = enabled.map(|(_, bug)| bug.id).collect::<Vec<_>>().join(", ");
    let current = if ids.is_empty() {
        tr!(sim, "current settings, no bug enabled").to_owned()
    } else {
        tr!(sim, "current settings and bugs ({ids})")
    };

    let mut options = vec![(CURRENT.to_owned(), current)];
    if is_model {
        let label = tr!(sim, "this run, from the current moment");
        options.push((FROM_NOW.to_owned(), label.to_owned()));
    }
    options.push((String::new(), tr!(sim, "default settings, no bug enabled").to_owned()));
    for bug in meta.bugs {
        let breaks = bug.breaks.join(", ");
        let label = tr!(sim, "bug {bug} (violates {breaks})", bug = bug.id);
        options.push((bug.id.to_owned(), label));
    }
    options
}
