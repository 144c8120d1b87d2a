//! Opens a file that contains an operation history. The consistency check dialog is loaded on
//! demand.

use quorate_core::tr;
use web_sys::File;
use yew::{Callback, ContextProvider, Html, Properties, component, html, use_state_eq};

use crate::platform::deferred::{Deferred, DeferredComponent};
use crate::state::use_app;
use crate::widgets::{FileButton, loading_notice};

/// A history file that the user has opened.
#[derive(Clone, Properties, PartialEq)]
pub(crate) struct OpenedHistory {
    pub(crate) file: File,
    /// Called after the dialog has closed.
    pub(crate) onclose: Callback<()>,
}

/// Shows the dialog that checks a history file.
#[component]
pub(crate) fn HistoryFile(props: &OpenedHistory) -> Html {
    let language = use_app().language();
    html! {
        <ContextProvider<OpenedHistory> context={props.clone()}>
            <Deferred part={DeferredComponent::HistoryFile}
                fallback={loading_notice(language)} />
        </ContextProvider<OpenedHistory>>
    }
}

/// Lets the user choose a history file.
#[component]
pub(super) fn OpenHistoryFile() -> Html {
    let language = use_app().language();
    let file = use_state_eq(|| None::<File>);
    let set_file = file.setter().to_callback();
    html! {
        <section class="part open-history">
            <h3>{ tr!(language, "Check your own history") }</h3>
            <p class="faint">
                { tr!(
                    language,
                    "Open a Jepsen, Porcupine, JSON or CSV history, or drop it on the page. The \
                     file stays on your device.",
                ) }
            </p>
            <FileButton
                label={tr!(language, "Open a history file")}
                onchoose={set_file.reform(Some)}
                accept=".edn,.json,.ndjson,.jsonl,.csv,.tsv,.log,.txt" />
            if let Some(file) = (*file).clone() {
                <HistoryFile {file} onclose={set_file.reform(|()| None)} />
            }
        </section>
    }
}
