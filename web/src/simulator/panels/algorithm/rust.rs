//! The Rust view, which shows one source file at a time and loads the source on demand.

use std::rc::Rc;

use quorate_core::{Bugs, Meta, tr};
use quorate_player::Session;
use quorate_pseudocode::{Handler, Listing, SourceFile, rust_files};
use yew::platform::spawn_local;
use yew::{Callback, Html, UseStateHandle, hook, html, use_effect_with, use_memo, use_state_eq};

use crate::platform::deferred::{Loaded, enter};
use crate::simulator::context::SimulatorContext;
use crate::widgets::Select;

type FindFiles = fn(&Meta) -> Vec<SourceFile>;

#[cfg_attr(feature = "split", wasm_split_helpers::wasm_split(sources, fallible))]
fn sources() -> Loaded<FindFiles> {
    Ok(rust_files)
}

/// The download state of the chunk that contains the source code.
#[derive(Clone, Copy)]
enum DownloadState {
    Pending,
    Failed,
    Complete(FindFiles),
}

impl PartialEq for DownloadState {
    fn eq(&self, other: &Self) -> bool {
        std::mem::discriminant(self) == std::mem::discriminant(other)
    }
}

/// The state of the Rust view.
pub(super) struct RustView {
    download: UseStateHandle<DownloadState>,
    /// The protocol's source files, and a listing of the functions that fire a rule or check a bug
    /// flag. In the listing, disabled bugs are folded.
    source: Rc<(Vec<SourceFile>, Listing)>,
    path: UseStateHandle<String>,
    /// True to show the whole file instead of only the functions in `source`.
    pub(super) whole_file: UseStateHandle<bool>,
}

/// Returns the bugs that are enabled for the cluster or for any single node.
pub(super) fn bugs_on_any_node(session: &Session) -> Bugs {
    let processes = session.world().processes().iter();
    let overrides = processes.filter_map(|process| process.settings.as_ref());
    overrides.fold(session.bugs(), |bugs, own| Bugs(bugs.0 | own.bugs.0))
}

/// Returns the state of the Rust view, and starts loading the source when `is_shown` becomes true.
#[hook]
pub(super) fn use_rust(meta: &'static Meta, bugs: Bugs, is_shown: bool) -> RustView {
    let download = use_state_eq(|| DownloadState::Pending);
    let setter = download.setter();
    use_effect_with(is_shown && *download == DownloadState::Pending, move |should_load| {
        if *should_load {
            spawn_local(async move {
                setter.set(enter!(sources).map_or(DownloadState::Failed, DownloadState::Complete));
            });
        }
    });
    let source = use_memo((meta.id, bugs, *download), |(_, bugs, download)| {
        let DownloadState::Complete(find) = download else { return Default::default() };
        let files = find(meta);
        let folded = files.iter().map(|file| file.fold_disabled_bugs(*bugs));
        let handlers = folded.flat_map(|file| file.functions()).collect();
        (files, Listing { handlers })
    });
    RustView {
        download,
        source,
        path: use_state_eq(String::new),
        whole_file: use_state_eq(|| false),
    }
}

impl RustView {
    /// Returns a listing of the functions that fire a rule or check a bug flag, across all source
    /// files.
    pub(super) fn functions(&self) -> &Listing {
        &self.source.1
    }

    fn file(&self) -> Option<&SourceFile> {
        let (files, _) = &*self.source;
        files.iter().find(|file| file.path == *self.path).or(files.first())
    }

    /// Returns a key that changes whenever the displayed code changes.
    pub(super) fn view_key(&self) -> (Option<&'static str>, bool) {
        (self.file().map(|file| file.path), *self.whole_file)
    }

    /// Returns the handlers to show for the current file.
    pub(super) fn handlers(&self) -> Vec<Handler> {
        let Some(file) = self.file() else { return Vec::new() };
        if *self.whole_file {
            return vec![file.as_single_handler()];
        }
        let functions = self.functions().handlers.iter();
        functions.filter(|it| it.heading.location.path == file.path).cloned().collect()
    }

    /// Returns a callback that opens the file at the given path.
    pub(super) fn on_open(&self) -> Callback<String> {
        self.path.setter().to_callback()
    }

    /// Renders the file selector, or the download status.
    pub(super) fn file_bar(&self, sim: &SimulatorContext) -> Html {
        let content = if let Some(file) = self.file() {
            let paths =
                self.source.0.iter().map(|file| (file.path.to_owned(), file.path.to_owned()));
            html! {
                <Select label={tr!(sim, "Source file")} options={paths.collect::<Vec<_>>()}
                    value={file.path.to_owned()} onchange={self.on_open()} />
            }
        } else if *self.download == DownloadState::Failed {
            let download = self.download.setter();
            html! {
                <p role="alert">
                    { tr!(sim, "The source code could not be loaded. Check your connection.") }
                    { " " }
                    <button type="button" class="line-link"
                        onclick={move |_| download.set(DownloadState::Pending)}>
                        { tr!(sim, "Try again") }
                    </button>
                </p>
            }
        } else {
            html! { <p aria-busy="true">{ tr!(sim, "Loading the source code…") }</p> }
        };
        html! { <div class="algorithm-bar is-file flex-row">{ content }</div> }
    }
}
