//! Assigns components to lazily loaded chunks, each identified by a [`Tier`]. The `deferred` module
//! loads the chunks.
//!
//! Code is placed in the first chunk from which it is reachable; `cargo xtask size` shows the chunk
//! sizes. Without the `split` feature, as in tests and a plain `trunk serve`, there is a single
//! wasm module and the split points are ordinary functions.
//!
//! Each tier refers to the contents of the previous tier. The splitter creates a module for every
//! set of split points that share code, so independent tiers would scatter the `lab` chunk over
//! many modules. Each module needs a stub for every function that it calls in another module.

use std::pin::Pin;

use quorate_catalog::{PROTOCOLS, side_by_side_example};
use yew::{Html, html};

use crate::app::App;
use crate::app::header::{Help, PageTitle, ProtocolList, ProtocolMenu, RunTitle};
use crate::jobs;
use crate::lab::cluster_view::ActionMenu;
use crate::lab::comparison::{Comparison, FaultTrack};
use crate::lab::custom_code::CustomCodeLabel;
use crate::lab::exercise::{CustomStepCard, ExercisePanel, LessonEditor, open_lesson};
use crate::lab::grid_view::{GridSummary, GridView, SpreadChart};
use crate::lab::handout::HandoutButtons;
use crate::lab::lesson::{LessonBar, LessonCard, NextLesson, PresentButton, UndoButtons};
use crate::lab::panels::{
    AlgorithmPanel, CalculatorSection, Details, EventsPanel, HistoryPanel, InitialStateButton,
    MessagesPanel, NewRunForm, NodeSettings, PropertiesPanel, ScriptPanel, SettingsPanel,
    SideSwitch, VerifyPanel,
};
use crate::lab::sharing::{FileDrop, HistoryDialog, OpenForm, ShareButton};
use crate::lab::timeline::{ActualSpeed, Announcer, Branches, Clocks};
use crate::lab::toolbar::{ManualButton, ManualPlayback, PartitionTools, Toolbar};
use crate::pages::assignment::AssignmentChunk;
use crate::pages::editor::{Editor, SourcePanel};
use crate::pages::experiments::Experiments;
use crate::pages::gallery::{Gallery, ReferencePage, ReferenceResults};
use crate::pages::home::{HomePage, OpenDemo};
use crate::pages::lab::UrlSync;
use crate::platform::deferred::{
    Catalog, Chunk, Deferred, DeferredPart, Loaded, Tier, enter, try_load_interpreter,
};
use crate::script_api::ScriptApi;

/// Loads one chunk.
pub(crate) fn load(tier: Tier) -> Pin<Box<dyn Future<Output = Option<Chunk>>>> {
    Box::pin(async move {
        match tier {
            Tier::Lab => enter!(lab),
            Tier::Details => enter!(details),
            Tier::Tools => enter!(tools),
            Tier::Catalog => enter!(catalog),
            Tier::Rest => enter!(rest),
            // The editor chunk omits the code that it shares with the interpreter.
            Tier::Editor if try_load_interpreter().await => enter!(editor),
            Tier::Editor => None,
        }
    })
}

const LAB: Chunk =
    Chunk { render: render_lab, catalog: None, mount: || _ = yew::Renderer::<App>::new().render() };

const CATALOG: Chunk = Chunk {
    render: render_catalog,
    catalog: Some(Catalog {
        protocols: PROTOCOLS,
        comparison: side_by_side_example,
        lesson: open_lesson,
    }),
    ..LAB
};

#[cfg_attr(feature = "split", wasm_split_helpers::wasm_split(lab, fallible))]
fn lab() -> Loaded {
    Ok(LAB)
}

#[cfg_attr(feature = "split", wasm_split_helpers::wasm_split(details, fallible))]
fn details() -> Loaded {
    Ok(Chunk { render: render_details, ..LAB })
}

#[cfg_attr(feature = "split", wasm_split_helpers::wasm_split(tools, fallible))]
fn tools() -> Loaded {
    Ok(Chunk { render: render_tools, ..LAB })
}

#[cfg_attr(feature = "split", wasm_split_helpers::wasm_split(catalog, fallible))]
fn catalog() -> Loaded {
    Ok(CATALOG)
}

#[cfg_attr(feature = "split", wasm_split_helpers::wasm_split(rest, fallible))]
fn rest() -> Loaded {
    jobs::install();
    Ok(Chunk { render: render_rest, ..CATALOG })
}

#[cfg_attr(feature = "split", wasm_split_helpers::wasm_split(editor, fallible))]
fn editor() -> Loaded {
    jobs::install_lab_tests();
    Ok(Chunk { render: render_editor, ..CATALOG })
}

fn render_lab(part: DeferredPart) -> Option<Html> {
    Some(match part {
        DeferredPart::LabTools => html! {
            <><ProtocolMenu /><PresentButton /><Deferred part={DeferredPart::Share} /></>
        },
        DeferredPart::Home { is_live } => html! { <HomePage {is_live} /> },
        DeferredPart::LessonCard => html! { <LessonCard /> },
        DeferredPart::LessonBar => html! { <LessonBar /> },
        DeferredPart::Toolbar => html! { <Toolbar /> },
        _ => return None,
    })
}

fn render_details(part: DeferredPart) -> Option<Html> {
    Some(match part {
        DeferredPart::LabInterfaces => html! {
            <><UrlSync /><RunTitle /><Announcer /><ManualPlayback /></>
        },
        DeferredPart::ProtocolList => html! { <ProtocolList /> },
        DeferredPart::OpenDemo => html! { <OpenDemo /> },
        DeferredPart::Branches => html! { <Branches /> },
        DeferredPart::PartitionTools => html! { <PartitionTools /> },
        DeferredPart::SideSwitch => html! { <SideSwitch /> },
        DeferredPart::UndoButtons => html! { <UndoButtons /> },
        DeferredPart::ManualButton => html! { <ManualButton /> },
        DeferredPart::ActionMenu => html! { <ActionMenu /> },
        DeferredPart::Details => html! { <Details /> },
        DeferredPart::MessagesPanel => html! { <MessagesPanel /> },
        DeferredPart::CustomCodeLabel => html! { <CustomCodeLabel /> },
        DeferredPart::SpeedReached => html! { <ActualSpeed /> },
        _ => return render_lab(part),
    })
}

fn render_tools(part: DeferredPart) -> Option<Html> {
    Some(match part {
        DeferredPart::Comparison => html! { <Comparison /> },
        DeferredPart::GridView => html! { <GridView /> },
        DeferredPart::GridSummary => html! { <GridSummary /> },
        DeferredPart::OverTime => html! { <SpreadChart /> },
        DeferredPart::FaultTrack(window) => html! { <FaultTrack {window} /> },
        DeferredPart::Clocks => html! { <Clocks /> },
        DeferredPart::PropertiesPanel => html! { <PropertiesPanel /> },
        DeferredPart::VerifyPanel => html! { <VerifyPanel /> },
        DeferredPart::HistoryPanel => html! { <HistoryPanel /> },
        DeferredPart::EventsPanel => html! { <EventsPanel /> },
        DeferredPart::SettingsPanel => html! { <SettingsPanel /> },
        DeferredPart::NodeSettings(node) => html! { <NodeSettings {node} /> },
        DeferredPart::InitialState => html! { <InitialStateButton /> },
        DeferredPart::Calculator => html! { <CalculatorSection /> },
        DeferredPart::Share => html! { <ShareButton /> },
        _ => return render_details(part),
    })
}

fn render_catalog(part: DeferredPart) -> Option<Html> {
    Some(match part {
        DeferredPart::PageTools => html! { <><PageTitle /><FileDrop /></> },
        DeferredPart::Gallery => html! { <Gallery /> },
        DeferredPart::AlgorithmPanel => html! { <AlgorithmPanel /> },
        DeferredPart::NewRunForm => html! { <NewRunForm /> },
        DeferredPart::ScriptPanel => html! { <ScriptPanel /> },
        DeferredPart::OpenForm => html! { <OpenForm /> },
        DeferredPart::NextLesson => html! { <NextLesson /> },
        DeferredPart::CustomStep => html! { <CustomStepCard /> },
        DeferredPart::Exercise => html! { <ExercisePanel /> },
        DeferredPart::LessonEditor => html! { <LessonEditor /> },
        DeferredPart::Handout => html! { <HandoutButtons /> },
        DeferredPart::Assignment(part) => html! { <AssignmentChunk {part} /> },
        DeferredPart::ScriptApi => html! { <ScriptApi /> },
        _ => return render_tools(part),
    })
}

fn render_rest(part: DeferredPart) -> Option<Html> {
    Some(match part {
        DeferredPart::Experiments => html! { <Experiments /> },
        DeferredPart::ReferencePage => html! { <ReferencePage /> },
        DeferredPart::ReferenceResults => html! { <ReferenceResults /> },
        DeferredPart::HistoryFile => html! { <HistoryDialog /> },
        DeferredPart::Help => html! { <Help /> },
        _ => return render_catalog(part),
    })
}

fn render_editor(part: DeferredPart) -> Option<Html> {
    Some(match part {
        DeferredPart::Editor => html! { <Editor /> },
        DeferredPart::SourcePanel => html! { <SourcePanel /> },
        _ => return render_rest(part),
    })
}
