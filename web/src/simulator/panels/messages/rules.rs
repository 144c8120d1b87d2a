//! The list of active message rules, and the form for adding one. A rule drops, delays or
//! duplicates future messages that match its pattern.

use quorate_core::tr;
use quorate_player::Session;
use quorate_scenario::describe_action;
use quorate_simulator::{Action, MessageRule};
use yew::{Html, html};

use crate::simulator::actions::{collapsible_form, remove_rule};
use crate::simulator::context::SimulatorContext;
use crate::state::FormKind;

/// Renders the active rules, each with a button that removes it.
pub(super) fn rules(sim: &SimulatorContext) -> Option<Html> {
    let rules = sim.session.read(|session| session.world().message_rules().to_vec());
    let form = collapsible_form(sim, FormKind::Rule { from: None, to: None, kind: None });
    let clear = Action::ClearRules(Box::default());
    (form.is_some() || !rules.is_empty()).then(|| {
        html! {
            <section class="part">
                if !rules.is_empty() {
                    <div class="list-head split-row">
                        <h3>{ tr!(sim, "Message rules") }</h3>
                        if sim.allows_action(&clear) {
                            <button type="button" class="button is-small" data-control="clear-rules"
                                onclick={sim.act_on_click(clear)}>
                                { tr!(sim, "Clear all rules") }
                            </button>
                        }
                    </div>
                    <ul class="message-rules">
                        { for rules.iter().map(|rule| row(sim, rule)) }
                    </ul>
                }
                { form }
            </section>
        }
    })
}

fn row(sim: &SimulatorContext, rule: &MessageRule) -> Html {
    let meta = sim.session.read(Session::meta);
    let description = describe_action(&Action::AddRule(Box::new(rule.clone())), meta);
    let remove = remove_rule(rule);
    html! {
        <li class="split-row">
            <span>{ description.render(sim.language()) }</span>
            if sim.allows_action(&remove.action) {
                <button type="button" class="button is-small" data-control="remove-rule"
                    aria-label={remove.name.render(sim.language())}
                    onclick={sim.act_on_click(remove.action)}>
                    { tr!(sim, "Remove") }
                </button>
            }
        </li>
    }
}
