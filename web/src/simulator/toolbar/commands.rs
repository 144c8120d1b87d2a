//! The toolbar's row of declared commands.

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::{Html, MouseEvent, classes, component, html, use_effect, use_node_ref, use_state_eq};

use super::menu_position;
use crate::platform::browser::use_element_size;
use crate::simulator::actions::{CommandEntry, DeclaredCommand};
use crate::simulator::context::use_simulator;
use crate::widgets::icon;

/// The gap between the row's items, in pixels.
const GAP: i32 = 8;
/// Below this width, buttons for all commands are more useful than fields for a few.
const NARROW_WIDTH: i32 = 400;

/// The commands that the row shows. The More menu lists the others.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
struct Fit {
    /// False if each command is a button that opens its form.
    has_fields: bool,
    count: usize,
    has_room_for_undo: bool,
}

/// Fits the commands into a width, given the widths of their forms, their buttons and Undo.
fn fit(available: i32, forms: &[i32], buttons: &[i32], undo: i32) -> Fit {
    let fill = |widths: &[i32], has_fields| {
        let (mut left, mut count) = (available, 0);
        while let Some(width) = widths.get(count).filter(|width| *width + GAP <= left) {
            (left, count) = (left - width - GAP, count + 1);
        }
        Fit { has_fields, count, has_room_for_undo: undo + GAP <= left }
    };
    let inline = fill(forms, true);
    let is_enough = inline.count == forms.len() || inline.count > 0 && available >= NARROW_WIDTH;
    if is_enough { inline } else { fill(buttons, false) }
}

/// Measures the row's items. Those that do not fit are invisible, but keep their widths.
fn measure(row: &Element) -> Fit {
    let (mut available, mut forms, mut buttons, mut undo) =
        (row.client_width() + GAP, Vec::new(), Vec::new(), 0);
    let items = std::iter::successors(row.first_element_child(), Element::next_element_sibling);
    for item in items.filter_map(|it| it.dyn_into::<HtmlElement>().ok()) {
        let (width, is) = (item.offset_width(), |selector| item.matches(selector) == Ok(true));
        if is("div[data-command]") {
            forms.push(width);
        } else if is("[data-command]") {
            buttons.push(width);
        } else if is(".is-undo") {
            undo = width;
        } else if is("button, .split-button") {
            available -= width + GAP;
        }
    }
    fit(available, &forms, &buttons, undo)
}

/// Shows as many commands as fit beside the toolbar's other buttons.
#[component]
pub(crate) fn CommandBar() -> Html {
    let sim = use_simulator();
    let (ruler, layout) = (use_node_ref(), use_state_eq(Fit::default));
    use_element_size(&ruler);
    // The other buttons come and go, and the labels change with the language.
    let (element, set_layout) = (ruler.clone(), layout.setter());
    use_effect(move || {
        if let Some(row) = element.cast::<Element>().and_then(|it| it.parent_element()) {
            set_layout.set(measure(&row));
        }
    });
    let commands = sim.session.read(|it| DeclaredCommand::all(it, None, sim.app.limits.as_ref()));
    let protocol = sim.session.read(|session| session.meta().id);
    let items = commands.into_iter().enumerate().map(|(index, command)| {
        let id = command.info.id;
        let class = |has_fields| {
            (index >= layout.count || layout.has_fields != has_fields).then_some("is-spare")
        };
        let (label, sim) = (sim.tr(command.info.label), sim.clone());
        let onclick = move |event: MouseEvent| command.open(&sim, menu_position(&event));
        html! {
            <key={format!("{protocol} {id}")}>
                <div class={class(true)} data-command={id}><CommandEntry {command} /></div>
                <button type="button" class={classes!("button", "tool", class(false))} {onclick}
                    data-command={id} aria-haspopup={command.has_fields().then_some("dialog")}>
                    { icon(command.icon()) }<span>{ label }</span>
                </button>
            </>
        }
    });
    let class = classes!("command-ruler", (!layout.has_room_for_undo).then_some("is-tight"));
    html! {
        <>
            <span {class} ref={ruler} />
            <>{ for items }</>
        </>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_narrow_row_prefers_buttons_to_hidden_commands() {
        let shown = |width, forms: &[i32]| {
            let fit = fit(width, forms, &[50, 50, 50][..forms.len()], 60);
            (fit.has_fields, fit.count, fit.has_room_for_undo)
        };
        assert_eq!(shown(700, &[260, 150, 150]), (true, 3, true));
        assert_eq!(shown(450, &[260, 150, 150]), (true, 2, false));
        assert_eq!(shown(300, &[260, 150, 150]), (false, 3, true));
        assert_eq!(shown(300, &[260]), (true, 1, false));
        assert_eq!(shown(450, &[500, 150]), (false, 2, true));
        assert_eq!(shown(120, &[260, 150, 150]), (false, 2, false));
    }
}
