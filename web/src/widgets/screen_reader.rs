//! Components that only screen readers present.

use gloo::timers::callback::Interval;
use quorate_diagram::PanelText;
use yew::{Callback, Html, Properties, component, html, use_effect_with, use_force_update};

use crate::platform::browser::speech::use_announcement;

/// How often the text of a moving diagram is refreshed.
const REFRESH_MS: u32 = 3_000;

#[derive(Properties, PartialEq)]
pub(crate) struct AnnounceProps {
    pub(crate) text: String,
}

/// Passes a text to the announcer when it appears or changes.
#[component]
pub(crate) fn Announce(props: &AnnounceProps) -> Html {
    use_announcement(props.text.clone());
    Html::default()
}

/// Renders an invisible button for something that a view draws, to be its active descendant.
pub(crate) fn stand_in(id: String, name: String) -> Html {
    let key = id.clone();
    html! { <span {key} {id} class="stand-in" role="button" aria-label={name} /> }
}

#[derive(Properties, PartialEq)]
pub(crate) struct DiagramTextProps {
    pub(crate) id: String,
    /// Returns the text. A new callback refreshes it, so keep the same one between renders.
    pub(crate) read: Callback<(), Vec<PanelText>>,
    /// Identifies the drawing while it stands still. `None` during playback.
    pub(crate) revision: Option<u64>,
}

/// The panels of a diagram as headings, tables and lists.
#[component]
pub(crate) fn DiagramText(props: &DiagramTextProps) -> Html {
    let update = use_force_update();
    use_effect_with(props.revision.is_none(), move |is_moving| {
        let timer = is_moving.then(|| Interval::new(REFRESH_MS, move || update.force_update()));
        move || drop(timer)
    });
    html! {
        <div id={props.id.clone()} class="diagram-text" translate="no">
            { for props.read.emit(()).iter().map(panel) }
        </div>
    }
}

fn panel(panel: &PanelText) -> Html {
    html! {
        <div>
            if !panel.title.is_empty() {
                <h2>{ &panel.title }</h2>
            }
            { list(&panel.introduction) }
            if panel.rows.len() > 1 {
                <table aria-label={panel.title.clone()}>
                    { for panel.rows.iter().enumerate().map(|(index, cells)| row(index, cells)) }
                </table>
            }
            { list(&panel.items) }
        </div>
    }
}

fn list(items: &[String]) -> Html {
    match items {
        [] => Html::default(),
        [item] => html! { <p>{ item }</p> },
        _ => html! { <ul>{ for items.iter().map(|item| html! { <li>{ item }</li> }) }</ul> },
    }
}

fn row(index: usize, cells: &[String]) -> Html {
    let cells = cells.iter().enumerate().map(|(column, text)| {
        if text.is_empty() || index > 0 && column > 0 {
            html! { <td>{ text }</td> }
        } else {
            html! { <th scope={if index == 0 { "col" } else { "row" }}>{ text }</th> }
        }
    });
    html! { <tr>{ for cells }</tr> }
}
