//! The status of the properties, as a badge on the Check tab.

use quorate_core::tr;
use quorate_player::Session;
use quorate_simulator::PropertyStatus;
use yew::{Html, classes, component, html};

use crate::simulator::context::use_simulator;
use crate::widgets::{Icon, icon};

/// Counts the properties that are violated, or else not checked, or else the clients' anomalies, or
/// else the properties that hold. In a comparison, the counts cover both protocols.
#[component]
pub(crate) fn CheckBadge() -> Html {
    let sim = use_simulator();
    let sum = |count: &dyn Fn(&Session) -> usize| -> usize {
        sim.session.sessions().map(|session| session.read(count)).sum()
    };
    let is_playing = sim.is_playing();
    let violated = sum(&|session| {
        session.verdicts().iter().filter(|it| it.status == PropertyStatus::Violated).count()
    });
    let not_checked = sum(&|session| session.properties_not_checked(is_playing));
    let (class, symbol, label) = match (violated, not_checked) {
        (0, 0) => match sum(&|session| session.anomalies(is_playing).len()) {
            0 => {
                let count = sum(&Session::properties_holding);
                ("is-safe", Icon::Check, tr!(sim, "{count} holds" | "{count} hold"))
            }
            count => {
                ("is-unsafe", Icon::Warning, tr!(sim, "{count} anomaly" | "{count} anomalies"))
            }
        },
        (0, count) => ("is-unsafe", Icon::Warning, tr!(sim, "{count} not checked")),
        (count, _) => ("is-broken", Icon::Warning, tr!(sim, "{count} violated")),
    };
    // A stale verdict would mislead, and `translation.js` does not know every translator.
    html! {
        <span class={classes!("check-badge", class)} translate="no">
            { icon(symbol) }<span>{ label }</span>
        </span>
    }
}
