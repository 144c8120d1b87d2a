//! The last decision of a node, and the message or timer behind it.

use quorate_core::text::format_duration;
use quorate_core::{NodeId, RuleFired, tr};
use quorate_player::{Command, Session, Target};
use quorate_scenario::describe_event;
use quorate_simulator::{Event, EventKind};
use yew::{Html, html};

use crate::simulator::citation::narration_link;
use crate::simulator::context::SimulatorContext;

struct Decision<'a> {
    event: &'a Event,
    fired: &'a RuleFired,
    /// The event that led to the decision. A disk write only delays a decision, so it is skipped.
    trigger: &'a Event,
}

/// Finds the latest recorded rule of a node that is not routine.
fn find(session: &Session, node: NodeId) -> Option<Decision<'_>> {
    let window = session.timeline().window();
    let past = window.events.iter().rev().skip_while(|it| it.number > session.world().events());
    past.filter(|event| event.location == Some(node)).find_map(|event| {
        let fired = event.main_rule().filter(|fired| !fired.rule.is_minor)?;
        let mut causes = std::iter::successors(Some(event), |it| window.find(it.cause));
        let trigger = causes.find(|it| !matches!(it.kind, EventKind::Written)).unwrap_or(event);
        Some(Decision { event, fired, trigger })
    })
}

/// Renders the decision, with a link back to its moment and one to its rule.
pub(super) fn last_decision(sim: &SimulatorContext, node: NodeId) -> Option<Html> {
    let (number, tick, text, source, why) = sim.session.read(|session| {
        let Decision { event, fired, trigger } = find(session, node)?;
        let mut why = describe_event(trigger, session.meta(), sim.language());
        if !matches!(trigger.kind, EventKind::Action(_)) {
            why = format!("{node} {why}");
        }
        Some((event.number, event.timestamp.tick, fired.text, fired.rule.source, why))
    })?;
    let onclick = sim.send_on(Command::PauseAt(Target::Event(number)));
    Some(html! {
        <dl class="last-decision">
            <dt>{ tr!(sim, "Last decision") }</dt>
            <dd>
                { text.render(sim.language()) }{ " " }
                <button type="button" title={tr!(sim, "Go to event")} {onclick}>
                    { format_duration(tick) }
                </button>
            </dd>
            <dt>{ tr!(sim, "Why") }</dt>
            <dd>
                { why }{ " " }
                { (!source.is_empty()).then(|| narration_link(sim, number, source)) }
            </dd>
        </dl>
    })
}
