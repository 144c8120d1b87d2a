//! The protocol's main table.

use std::cell::RefCell;

use quorate_core::Language;
use quorate_core::diagrams::{DiagramSource, Panel};
use quorate_diagram::{Element, LessonPictureOptions, ProtocolDiagram};
use quorate_simulator::Setup;
use yew::{Callback, Html, component, hook, html};

use crate::simulator::context::{SimulatorContext, use_simulator};
use crate::simulator::diagram_surface::{Draw, Drawing, use_surface};
use crate::simulator::last_decision::last_decision;
use crate::simulator::protocol_view::side_panels;

/// Changes the panels from which the table is chosen.
type Edit = fn(&mut [Panel], &Setup, Language);

/// Fills the place of the main table.
#[component]
pub(crate) fn MainTable() -> Html {
    let sim = use_simulator();
    use_main_table(&sim, |_, _, _| {}, Callback::noop())
}

/// Renders the table, and reports the elements of each drawing. Without an inspector, it also
/// explains the selected node.
#[hook]
pub(super) fn use_main_table(
    sim: &SimulatorContext,
    edit: Edit,
    report: Callback<Vec<Element>>,
) -> Html {
    let surface = use_surface(sim, ["protocol-", "second-protocol-"], draw(sim, edit, report));
    let explained = sim.selection().node().filter(|_| sim.app.presentation.is_embedded());
    html! {
        <>
            { surface }
            { explained.and_then(|node| last_decision(sim, node)) }
        </>
    }
}

/// The table shows no messages, so frames share a drawing until the next event or render.
fn draw(sim: &SimulatorContext, edit: Edit, report: Callback<Vec<Element>>) -> Draw {
    let (language, selection, is_free_play) = (sim.language(), sim.selection(), sim.is_free_play());
    let (latest, side_panels) = (RefCell::new(None::<(u64, Drawing)>), side_panels(sim));
    Box::new(move |session, size| {
        let (events, mut latest) = (session.world().events(), latest.borrow_mut());
        latest.take_if(|it| it.0 != events);
        let mut new_elements = None;
        let (_, drawing) = latest.get_or_insert_with(|| {
            let request = session.own_request().filter(|_| is_free_play);
            let options =
                LessonPictureOptions { size, language, selection, request, ..Default::default() };
            let describe = |run: &DiagramSource<'_>| {
                let mut panels = side_panels(run);
                edit(&mut panels, session.world().setup(), language);
                panels
            };
            let ProtocolDiagram { shape, targets, description, elements, .. } =
                ProtocolDiagram::fitted(&describe, session.timeline(), &options, &|_| false);
            new_elements = Some(elements);
            (events, Drawing { shape, targets, description })
        });
        let drawing = drawing.clone();
        // Yew may render, and therefore draw again, before the callback returns.
        drop(latest);
        new_elements.into_iter().for_each(|it| report.emit(it));
        drawing
    })
}
