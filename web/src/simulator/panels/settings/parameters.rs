//! Input fields for protocol parameters. Some parameters can change at runtime, and others require
//! a new run.

use quorate_catalog::parameter_note;
use quorate_core::{NodeId, Parameter, Text, Unit, tr};
use quorate_player::{Command, Session};
use quorate_simulator::{Action, Group, Setup};
use yew::{Callback, Html, Properties, component, html};

use super::super::draft::use_draft;
use crate::simulator::context::{SimulatorContext, use_simulator};
use crate::widgets::{NumberField, SelectField, Switch};

/// A parameter index and its new value.
type Change = (usize, u32);

#[derive(Properties, PartialEq)]
pub(in crate::simulator::panels) struct LiveParametersProps {
    /// The indices of the parameters to show, or `None` for all.
    #[prop_or_default]
    pub(in crate::simulator::panels) only: Option<Vec<usize>>,
    /// The node to configure, or `None` for the whole cluster.
    #[prop_or_default]
    pub(in crate::simulator::panels) node: Option<NodeId>,
}

/// Shows the parameters that can change during a run. If a value conflicts with other parameters,
/// its field keeps the value and shows an error. The value is applied once the conflict is
/// resolved.
#[component]
pub(in crate::simulator::panels) fn LiveParameters(props: &LiveParametersProps) -> Html {
    let sim = use_simulator();
    let node = props.node;
    let draft = use_draft::<Option<Change>>(format!("parameters {node:?}"));
    let (setup, rejected) = (sim.session.read(|session| setup_of(node, session)), draft.get());
    let session = sim.session.clone();
    let set = draft.edit(move |rejected, change: Change| {
        let setup = session.read(|session| setup_of(node, session));
        // If the stored value is valid even without this change, it must have been rejected in
        // another run, so ignore it.
        let earlier_change = rejected.filter(|it| with_change(setup, *it).validate([]).is_some());
        let (accepted, still_rejected) = resolve_changes(setup, change, earlier_change);
        session.send(Command::Act(Vec::from_iter(accepted.into_iter().map(|(index, value)| {
            node.map_or(Action::SetParameter(index, value), |node| Action::SetNodeParameter {
                nodes: Group::one(node),
                index,
                value,
            })
        }))));
        *rejected = still_rejected;
    });
    let entered_setup = rejected.map_or(setup, |change| with_change(setup, change));
    let rejection =
        rejected.and_then(|(position, _)| Some((position, entered_setup.validate([])?)));
    let displayed_setup = if rejection.is_some() { entered_setup } else { setup };
    let is_shown = |position, parameter: &Parameter| {
        !parameter.is_fixed && props.only.as_ref().is_none_or(|only| only.contains(&position))
    };
    let warning = setup.protocol.settings_warning(&setup.parameters);
    html! {
        <>
            { parameters(&sim, &displayed_setup, is_shown, rejection, &set) }
            if let Some(warning) = warning.filter(|_| props.only.is_none()) {
                <p class="note" role="status">{ sim.tr(warning) }</p>
            }
        </>
    }
}

/// Returns the current setup, including the parameter overrides of `node` if one is given.
fn setup_of(node: Option<NodeId>, session: &Session) -> Setup {
    let (world, setup) = (session.world(), *session.world().setup());
    node.map_or(setup, |node| Setup { parameters: *world.parameters_of(node), ..setup })
}

fn with_change(mut setup: Setup, (position, value): Change) -> Setup {
    setup.parameters.set(setup.protocol.meta(), position, value);
    setup
}

/// Validates `change`, then retries `earlier_change`, which was previously rejected. Returns the
/// accepted changes in order, and the rejected change, if any.
fn resolve_changes(
    mut setup: Setup,
    change: Change,
    earlier_change: Option<Change>,
) -> (Vec<Change>, Option<Change>) {
    let mut accepted = Vec::new();
    for change in [change]
        .into_iter()
        .chain(earlier_change.filter(|earlier_change| earlier_change.0 != change.0))
    {
        let new_setup = with_change(setup, change);
        if new_setup.validate([]).is_some() {
            return (accepted, Some(change));
        }
        accepted.extend((new_setup != setup).then_some(change));
        setup = new_setup;
    }
    (accepted, None)
}

/// Renders a field for each parameter that matches `is_shown`. `rejection` contains the index of an
/// invalid parameter and its validation error.
pub(super) fn parameters(
    sim: &SimulatorContext,
    setup: &Setup,
    is_shown: impl Fn(usize, &Parameter) -> bool,
    rejection: Option<(usize, Text)>,
    set: &Callback<Change>,
) -> Html {
    let all = setup.protocol.meta().parameters.iter().enumerate();
    let fields = all.filter(|(position, parameter)| is_shown(*position, parameter)).map(|it| {
        let position = it.0;
        let error = rejection.filter(|(rejected, _)| *rejected == position);
        let error = error.map(|(_, it)| {
            tr!(sim, "Settings not applied. The run requires ").to_owned()
                + it.render(sim.language()).as_str()
        });
        let set = set.reform(move |value| (position, value));
        let note = parameter_note(setup.protocol.meta(), it.1.id, &setup.parameters);
        let note = note.map(|note| note.render(sim.language()));
        field(sim, it.1, setup.parameters.get(position), error, note, set)
    });
    html! { <div class="parameters">{ for fields }</div> }
}

fn field(
    sim: &SimulatorContext,
    parameter: &Parameter,
    value: u32,
    rejection: Option<String>,
    note: Option<String>,
    set: Callback<u32>,
) -> Html {
    let label = sim.tr(parameter.label);
    let (min, max) = (*parameter.range.start(), *parameter.range.end());
    let remark = html! {
        if let Some(rejection) = &rejection {
            <p class="note is-error" role="alert">{ rejection }</p>
        } else if let Some(note) = &note {
            <small class="note">{ note }</small>
        }
    };
    match parameter.unit {
        Unit::Switch => html! {
            <key={parameter.id}>
                <Switch {label} on={value > 0} onchange={set.reform(u32::from)} />
                { remark }
            </>
        },
        Unit::Choice => {
            let options = parameter.choices.iter().zip(min..);
            let options =
                options.map(|(choice, value)| (value.to_string(), sim.tr(choice.label).to_owned()));
            let onchange = Callback::from(move |text: String| {
                if let Ok(value) = text.parse() {
                    set.emit(value);
                }
            });
            html! {
                <key={parameter.id}>
                    <SelectField {label} options={options.collect::<Vec<_>>()}
                        value={value.to_string()} {onchange} />
                    { remark }
                </>
            }
        }
        Unit::Count | Unit::Milliseconds => {
            let is_time = parameter.unit == Unit::Milliseconds;
            let onchange = set.reform(|value: u64| u32::try_from(value).unwrap_or(u32::MAX));
            html! {
                <NumberField key={parameter.id} {label} value={u64::from(value)}
                    range={(u64::from(min), u64::from(max))} {rejection} {note}
                    unit={if is_time { tr!(sim, "ms" as settings) } else { "" }} {onchange} />
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use quorate_catalog::DEFAULT_PROTOCOL;

    use super::*;

    #[test]
    fn rejected_value_is_applied_once_the_conflict_is_resolved() {
        let setup = Setup::new(DEFAULT_PROTOCOL, 1);
        let index = |id| setup.protocol.meta().parameters.iter().position(|it| it.id == id);
        let (min, max) = (index("electionmin").unwrap(), index("electionmax").unwrap());
        let rejected = Some((min, 400));
        assert_eq!(resolve_changes(setup, (min, 400), None), (vec![], rejected));
        assert_eq!(resolve_changes(setup, (max, 350), rejected), (vec![(max, 350)], rejected));
        assert_eq!(
            resolve_changes(setup, (max, 500), rejected),
            (vec![(max, 500), (min, 400)], None)
        );
        assert_eq!(
            resolve_changes(setup, (min, setup.parameters.get(min)), rejected),
            (vec![], None)
        );
    }
}
