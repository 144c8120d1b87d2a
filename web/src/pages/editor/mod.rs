//! The protocol editor and the guided labs.
//!
//! A [`Document`] is the code being edited: a draft, a template or a guided lab step. `workspace`
//! stores the document's text and its current run, and `layout` arranges the components. The run is
//! an ordinary session, displayed with the same cluster view and timeline as on the simulator page.

mod ace;
mod api_reference;
mod code_area;
mod code_pane;
mod completion;
mod console;
mod diagrams;
mod document;
mod failure;
mod fault_list;
mod guide;
mod header;
mod highlight;
mod inspector;
mod lab_list;
mod layout;
mod menus;
mod random_test;
mod rerun;
mod source_panel;
mod starter;
mod state_log;
mod state_table;
mod step_tests;
mod trace;
mod workspace;

use std::cell::Cell;
use std::rc::Rc;

use quorate_core::tr;
use yew::{Html, component, html, use_effect_with, use_memo, use_mut_ref};

use crate::platform::browser;
use crate::platform::deferred::{UiChunk, use_chunk};
use crate::platform::needs::{Needs, use_needs};
use crate::platform::priority::Priority;
use crate::state::use_app;
use crate::widgets::loading;
use document::Document;
pub(crate) use lab_list::LabList;
use layout::Layout;
pub(crate) use source_panel::SourcePanel;
use workspace::WorkspaceProvider;

/// Shows the editor page for the current route.
#[component]
pub(crate) fn Editor() -> Html {
    let app = use_app();
    let requested_document = *use_memo(app.route.clone(), Document::find);
    let document = requested_document.unwrap_or_else(Document::default_template);
    let files = api_reference::files().chain(document.template().map(|it| it.file()));
    let is_ready = use_needs(Some(Needs::texts(files)));
    let needs_assignments =
        *use_memo(document, |document| document.step().is_some() && starter::has_assignments());
    let knows_assignments =
        use_chunk(needs_assignments.then_some(UiChunk::Homework), Priority::Visible);
    // The first edit turns a template into a draft. The workspace updates this `Cell` before it
    // changes the route. As a result, the component key stays the same and the editor keeps its
    // undo history.
    let open_document = use_mut_ref(|| (Rc::new(Cell::new(document)), 0_u32));
    let mut open_document = open_document.borrow_mut();
    // Templates and starter code have translated comments, so reload them when the language
    // changes.
    let previous_language = use_mut_ref(|| app.language()).replace(app.language());
    if open_document.0.get() != document
        || (previous_language != app.language() && document.saved_code().is_none())
    {
        *open_document = (Rc::new(Cell::new(document)), open_document.1.wrapping_add(1));
    }
    let title = match document.step() {
        Some(step) => step.full_title(app.language()),
        None => tr!(app.language(), "Write your own").to_owned(),
    };
    use_effect_with(title, |title| browser::set_title(title));
    if !is_ready || !knows_assignments {
        return loading(app.language());
    }
    let (document, key) = open_document.clone();
    html! {
        <>
            <WorkspaceProvider {key} {document} is_fallback={requested_document.is_none()}>
                <Layout />
            </WorkspaceProvider>
        </>
    }
}
