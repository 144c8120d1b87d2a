//! The properties panel, which shows the status of each property and the toggles for injectable
//! bugs.

mod anomalies;
mod bugs;

use quorate_core::{Argument, Phrase, PropertyKind, phrase, text, tr};
use quorate_player::{Command, Session, Target, has_occurred};
use quorate_scenario::custom::{Host, property_warnings};
use quorate_simulator::{PropertyStatus, Verdict, ViolationSite};
use web_sys::Element;
use yew::{Html, classes, component, html, use_effect_with, use_node_ref};

use super::verify::find_bug_button;
use crate::platform::browser::{ScrollAlignment, scroll_into_view};
use crate::simulator::context::{SimulatorContext, use_simulator};
use crate::widgets::{Icon, code_spans, icon, verdict_warnings};
use anomalies::anomaly_list;
use bugs::{bugs, jump_to_bugs};

/// Lists all properties, violated ones first.
#[component]
pub(crate) fn PropertiesPanel() -> Html {
    let sim = use_simulator();
    let verdicts = sim.session.read(Session::results);
    let holding_count = sim.session.read(Session::properties_holding);
    let is_playing = sim.is_playing();
    let not_checked_count = sim.session.read(|session| session.properties_not_checked(is_playing));
    let unchecked_history = sim.session.read(|session| session.unchecked_history(is_playing));
    let anomalies = sim.session.read(|session| session.anomalies(is_playing));
    let (mut verdicts, other_verdicts): (Vec<_>, Vec<_>) =
        verdicts.into_iter().partition(|verdict| verdict.status == PropertyStatus::Violated);
    let violated_count = verdicts.len();
    verdicts.extend(other_verdicts);
    let occurred_properties = verdicts.iter().filter(|verdict| has_occurred(verdict));
    let occurred_properties: Vec<_> =
        occurred_properties.map(|verdict| verdict.property.id).collect();
    let (class, symbol, summary) = if violated_count > 0 {
        (
            "summary is-error",
            Icon::Warning,
            text!(
                "{count} property violated" | "{count} properties violated",
                count = violated_count,
            ),
        )
    } else if not_checked_count > 0 {
        let text = text!("{count} not checked", count = not_checked_count);
        ("summary is-warning", Icon::Warning, text)
    } else if !anomalies.is_empty() {
        let text = text!("{count} anomaly" | "{count} anomalies", count = anomalies.len());
        ("summary is-warning", Icon::Warning, text)
    } else {
        let text =
            text!("{count} property holds" | "{count} properties hold", count = holding_count);
        ("summary is-good", Icon::Check, text)
    };
    let protocol = sim.session.read(|session| session.world().setup().protocol);
    let body = use_node_ref();
    use_effect_with((body.clone(), violated_count > 0), |(body, is_violated)| {
        if let Some(body) = body.cast::<Element>().filter(|_| *is_violated) {
            scroll_into_view(&body, ScrollAlignment::Top);
        }
    });
    html! {
        <div class="panel-body flex-column" ref={body}>
            <h2 class="visually-hidden">{ tr!(sim, "Properties") }</h2>
            <div class="summary-row split-row wrap-row">
                <p {class} role="status">{ icon(symbol) }{ summary.render(sim.language()) }</p>
                { jump_to_bugs(&sim) }
            </div>
            { verdict_warnings(&property_warnings(protocol, Host::Simulator), sim.language()) }
            if let Some(reason) = unchecked_history {
                <p class="note is-warning">{ reason.render(sim.language()) }</p>
            }
            { anomaly_list(&sim, &anomalies) }
            if violated_count == 0 {
                { find_bug_button(&sim) }
            }
            if !occurred_properties.is_empty() {
                <p class="note is-warning">
                    { tr!(sim, "Occurred in this run: ") }{ occurred_properties.join(", ") }
                </p>
            }
            <ul class="properties">
                { for verdicts.iter().map(|verdict| property(&sim, verdict)) }
            </ul>
            { bugs(&sim) }
        </div>
    }
}

fn property(sim: &SimulatorContext, verdict: &Verdict) -> Html {
    let Verdict { property, status, site } = verdict;
    let class = match status {
        PropertyStatus::Violated => "is-broken",
        PropertyStatus::Holds if has_occurred(verdict) => "has-occurred",
        PropertyStatus::Holds => "is-good",
        PropertyStatus::Unreached
        | PropertyStatus::Pending(_)
        | PropertyStatus::NotApplicable(_) => "is-open",
        PropertyStatus::NotChecked(_) => "is-unchecked",
    };
    let status_label = status_label(*status, property.expectation);
    let detail = match status {
        PropertyStatus::Pending(obligation) => Some(obligation.text()),
        _ => status.reason(),
    };
    html! {
        <li key={property.id} class={classes!("property", class)}>
            <div class="property-head split-row wrap-row">
                <strong>{ property.id }</strong>
                <span class="property-status">{ sim.tr(status_label) }</span>
            </div>
            <p>{ code_spans(sim.tr(property.statement)) }</p>
            <p class="faint">
                { sim.tr(expectation_label(property.expectation)) }
                if !property.source.is_empty() {
                    { " · " }<cite>{ property.source }</cite>
                }
            </p>
            if let Some(detail) = detail {
                <p class="property-detail split-row">
                    <span>{ code_spans(&detail.render(sim.language())) }</span>
                </p>
            }
            if let Some(at) = site.as_ref().filter(|_| status.reason().is_none()) {
                { occurrence(sim, *status, at) }
            }
        </li>
    }
}

/// Renders the time at which a property was violated or first satisfied.
fn occurrence(sim: &SimulatorContext, status: PropertyStatus, at: &ViolationSite) -> Html {
    let time = Argument::Duration(at.timestamp.tick);
    let onclick = sim.send_on(Command::Seek(Target::Site(*at)));
    let is_violated = status == PropertyStatus::Violated;
    let when = if is_violated { text!("Violated at {time}") } else { text!("first at {time}") };
    html! {
        <p class={classes!("property-detail", "split-row", is_violated.then_some("note is-error"))}>
            <span>
                { when.render(sim.language()) }
                if let Some(text) = at.text {
                    { ": " }{ code_spans(&text.render(sim.language())) }
                }
                if let Some(assumption) = at.assumption {
                    <br /><b>{ assumption.text().render(sim.language()) }</b>
                }
            </span>
            <button type="button" class="button is-small" {onclick}>
                { tr!(sim, "Go to event") }
            </button>
        </p>
    }
}

const fn status_label(status: PropertyStatus, expectation: PropertyKind) -> &'static Phrase<0> {
    match (status, expectation) {
        (PropertyStatus::Violated, _) => phrase!("violated"),
        (PropertyStatus::Unreached, _) => phrase!("not yet observed"),
        (PropertyStatus::Pending(_), _) => phrase!("pending"),
        (PropertyStatus::NotApplicable(_), _) => phrase!("not applicable"),
        (PropertyStatus::NotChecked(_), _) => phrase!("not checked"),
        (PropertyStatus::Holds, PropertyKind::Sometimes) => phrase!("occurred"),
        (PropertyStatus::Holds, _) => phrase!("holds"),
    }
}

const fn expectation_label(expectation: PropertyKind) -> &'static Phrase<0> {
    match expectation {
        PropertyKind::Always => phrase!("safety"),
        PropertyKind::Sometimes => phrase!("reachability"),
        PropertyKind::Eventually { .. } => phrase!("liveness"),
    }
}
