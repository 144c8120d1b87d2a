//! The page *What clients see*, which runs one scenario with several protocols. The URL names a
//! built-in scenario, or contains a link.

mod editor;
mod results;
mod share;

use std::rc::Rc;

use quorate_catalog::{CLIENT_SCENARIOS, COMPARED_PROTOCOLS, ClientScenario};
use quorate_comparison::{Comparison, remove_incomparable};
use quorate_core::{Language, tr};
use quorate_scenario::{Decoded, Scenario, decode_comparison, readable_script, scenario_text};
use yew::{Callback, Html, component, html, use_memo, use_state_eq};

use crate::platform::browser;
use crate::platform::needs::{Needs, use_needs};
use crate::state::{Page, Route, use_app};
use crate::widgets::{Icon, SectionTabs, Select, icon, loading_text};
use editor::ScenarioEditor;
use results::Results;

/// What the URL asks for.
#[derive(Clone, PartialEq)]
enum Source {
    Builtin(&'static ClientScenario),
    /// A query string with a link, and perhaps a title.
    Link(String),
    Unknown,
}

/// The scenario that the page shows.
struct Opened {
    /// What the editor starts with.
    script: String,
    warnings: Vec<String>,
    comparison: Result<Rc<Comparison>, String>,
}

impl Source {
    fn new(route: &Route) -> Self {
        let Route::Page { rest, query, .. } = route else { return Self::Unknown };
        if route.parameter("s").is_some() {
            return Self::Link(format!("?{query}"));
        }
        let builtin =
            if rest.is_empty() { CLIENT_SCENARIOS.first() } else { ClientScenario::find(rest) };
        builtin.map_or(Self::Unknown, Self::Builtin)
    }

    fn text(&self) -> &str {
        match self {
            Self::Builtin(builtin) => builtin.script,
            Self::Link(link) => link,
            Self::Unknown => "",
        }
    }

    fn open(&self, language: Language) -> Opened {
        let failure = |error| Opened {
            script: scenario_text(self.text()).unwrap_or_default(),
            warnings: Vec::new(),
            comparison: Err(error),
        };
        let Decoded { mut scenario, mut warnings } =
            match (self, decode_comparison(self.text(), &[])) {
                (Self::Unknown, _) => {
                    return failure(
                        tr!(language, "Scenario not found. Choose one from the list.").into(),
                    );
                }
                (_, Err(error)) => return failure(error.render(language)),
                (_, Ok(decoded)) => decoded,
            };
        let removed = remove_incomparable(&mut scenario);
        // An edited scenario must not keep a title that describes the original.
        let script = readable_script(&scenario);
        if let Self::Builtin(builtin) = self {
            scenario.title = Some(builtin.title.as_str(language).to_owned());
        }
        warnings.extend(scenario.warning_for_actions_after_end());
        warnings.extend(scenario.warning_for_cluster_size());
        let mut warnings = Vec::from_iter(warnings.iter().map(|warning| warning.render(language)));
        if !removed.is_empty() {
            warnings.push(tr!(
                language,
                "The comparison leaves out what not every protocol can do: {actions}.",
                actions = removed.join(tr!(language, "; "))
            ));
        }
        Opened { script, warnings, comparison: compare(&scenario, language).map(Rc::new) }
    }
}

/// What compares the scenario in a script or link.
fn needs(text: &str) -> Needs {
    COMPARED_PROTOCOLS.iter().map(|id| Needs::protocol(id)).chain([Needs::scenario(text)]).collect()
}

fn compare(scenario: &Scenario, language: Language) -> Result<Comparison, String> {
    let defaults =
        Vec::from_iter(COMPARED_PROTOCOLS.iter().filter_map(|id| quorate_catalog::find(id)));
    Comparison::new(scenario, &defaults, language)
        .map_err(|reason| tr!(language, "Could not compare: {reason}."))
}

#[component]
pub(crate) fn ComparePage() -> Html {
    let app = use_app();
    let (language, source) = (app.language(), Source::new(&app.route));
    // Until the user decides, the editor opens only for a link that needs a correction.
    let is_editing = use_state_eq(|| None);
    let is_sharing = use_state_eq(|| false);
    let is_ready = use_needs(Some(needs(source.text())));
    let opened = use_memo((source.clone(), language, is_ready), |(source, language, is_ready)| {
        is_ready.then(|| source.open(*language))
    });
    let comparison = opened.as_ref().as_ref().map(|opened| &opened.comparison);
    let title = comparison.and_then(|it| it.as_ref().ok()?.scenario().title.clone());
    let title = title.unwrap_or_else(|| tr!(language, "Your scenario").to_owned());
    let has_failed = matches!((comparison, &source), (Some(Err(_)), Source::Link(_)));
    let shows_editor = is_editing.unwrap_or(has_failed);

    let tools = html! {
        <>
            { picker(&source, &title, language) }
            <button type="button" class="button" aria-expanded={shows_editor.to_string()}
                onclick={move |_| is_editing.set(Some(!shows_editor))}>
                { icon(Icon::Sliders) }{ tr!(language, "Edit scenario") }
            </button>
        </>
    };
    let note = match source {
        Source::Builtin(builtin) => Some(builtin.note.as_str(language)),
        Source::Link(_) | Source::Unknown => None,
    };
    let (open_share, close_share) = (is_sharing.setter(), is_sharing.setter());
    let onclose_share = is_sharing.then(|| Callback::from(move |()| close_share.set(false)));
    let is_embedded = app.display_options.is_embedded();
    html! {
        <main class="gallery compare-page" aria-label={tr!(language, "What clients see")}>
            <SectionTabs />
            <h2 class="compare-title">{ &title }</h2>
            if !is_embedded {
                <div class="compare-tools">
                    { tools }
                    <button type="button" class="button compare-share"
                        disabled={!matches!(comparison, Some(Ok(_)))}
                        aria-haspopup="dialog" onclick={move |_| open_share.set(true)}>
                        { icon(Icon::Share) }{ tr!(language, "Share") }
                    </button>
                </div>
            }
            if let Some(opened) = &*opened {
                if shows_editor && !is_embedded {
                    <ScenarioEditor script={opened.script.clone()} />
                }
                for warning in &opened.warnings {
                    <p class="note is-warning" role="status">{ warning }</p>
                }
            }
            { match comparison {
                None => loading_text(language),
                Some(Err(error)) => html! { <p class="note is-error" role="alert">{ error }</p> },
                Some(Ok(comparison)) => html! {
                    <Results comparison={Rc::clone(comparison)} {note} {onclose_share} />
                },
            } }
        </main>
    }
}

/// The list of built-in scenarios. It also names any other scenario that is open.
fn picker(source: &Source, title: &str, language: Language) -> Html {
    let builtin =
        CLIENT_SCENARIOS.iter().map(|it| (it.id.to_owned(), it.title.as_str(language).to_owned()));
    let (value, own) = match source {
        Source::Builtin(builtin) => (builtin.id, None),
        Source::Link(_) | Source::Unknown => ("", Some((String::new(), title.to_owned()))),
    };
    let onchange = Callback::from(|id: String| browser::set_fragment(&Page::Compare.fragment(&id)));
    html! {
        <Select label={tr!(language, "Scenario")} value={value.to_owned()} {onchange}
            options={Vec::from_iter(own.into_iter().chain(builtin))} />
    }
}
