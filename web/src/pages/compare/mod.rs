//! The page *Deployments*, which runs one deployment with several protocols, or with several values
//! of a variable. The URL names a built-in question, or contains a link.

mod deployment;
mod editor;
mod figures;
mod measure;
mod questions;
mod results;
mod selection;
mod share;
mod shown;
mod source;

use quorate_catalog::ClientScenario;
use quorate_core::{Language, tr};
use yew::{Callback, Html, classes, component, hook, html, use_effect_with, use_state_eq};

use crate::state::{DisplayMode, Route, use_app};
use crate::widgets::{Icon, SectionTabs, icon, loading_text};
use deployment::DeploymentPane;
use questions::QuestionMenu;
pub(crate) use results::ComparisonPicture;
use results::{Links, ResultPicture, View};
use share::ShareComparison;
use shown::{Shown, use_shown};
use source::{Source, route_to_point};

/// What the parts of the page are drawn from.
struct Parts<'a> {
    shown: &'a Shown,
    builtin: Option<&'static ClientScenario>,
    route: &'a Route,
    mode: DisplayMode,
    language: Language,
}

#[component]
pub(crate) fn ComparePage() -> Html {
    let app = use_app();
    let language = app.language();
    let mode = app.display_options.display_mode;
    let source = Source::new(&app.route);
    let shown = use_shown(&app.route, language);
    let parts =
        Parts { shown: &shown, builtin: source.builtin(), route: &app.route, mode, language };

    let (is_open, set_editing) = use_editor(&shown, &source);
    let is_editing = is_open && mode == DisplayMode::Full;
    let is_sharing = use_state_eq(|| false);
    let set_sharing = is_sharing.setter().to_callback();

    html! {
        <main class={classes!("gallery", "compare-page", is_editing.then_some("is-editing"))}
            aria-label={tr!(language, "Deployments")}>
            <SectionTabs />
            <h2 class="compare-title">{ parts.title() }</h2>
            { parts.lead() }
            if mode == DisplayMode::Full {
                <div class="compare-tools">
                    <QuestionMenu />
                    <button type="button" class="button" aria-expanded={is_editing.to_string()}
                        onclick={set_editing.reform(move |_| !is_editing)}>
                        { icon(Icon::Sliders) }{ tr!(language, "Edit") }
                    </button>
                    <button type="button" class="button" disabled={shown.current_view().is_none()}
                        aria-haspopup="dialog" onclick={set_sharing.reform(|_| true)}>
                        { icon(Icon::Share) }{ tr!(language, "Share") }
                    </button>
                </div>
            }
            { parts.card(is_editing, set_editing.reform(|()| false)) }
            { parts.footnote() }
            if let Some(view) = shown.current_view().filter(|_| *is_sharing) {
                <ShareComparison view={view.clone()} title={parts.title()} lead={parts.answer(view)}
                    onclose={set_sharing.reform(|()| false)} />
            }
        </main>
    }
}

/// Returns whether the editor is open, and a callback that opens or closes it.
#[hook]
fn use_editor(shown: &Shown, source: &Source) -> (bool, Callback<bool>) {
    let choice = use_state_eq(|| None);
    let set_open = choice.setter().to_callback().reform(Some);

    // The user may have left an unapplied draft of this script, for example to look at a run.
    let reopen = set_open.clone();
    let script = shown.opened.as_ref().map(|opened| opened.script.clone());
    use_effect_with(script, move |script| {
        if script.as_deref().is_some_and(editor::has_draft) {
            reopen.emit(true);
        }
    });

    // Until the user decides, it is open only for a broken script. An unknown ID has no script.
    let needs_correction = shown.error().is_some() && *source != Source::Unknown;
    (choice.unwrap_or(needs_correction), set_open)
}

impl Parts<'_> {
    fn title(&self) -> String {
        let title = match self.builtin {
            Some(builtin) => Some(builtin.title.as_str(self.language)),
            None => self.shown.curve().and_then(|curve| curve.title()),
        };
        title.unwrap_or(tr!(self.language, "Your deployment")).to_owned()
    }

    /// A built-in question's lesson, which is about all of its points, or else the summary.
    fn answer(&self, view: &View) -> String {
        let language = self.language;
        let curve = &view.measured.curve;
        match (view.opened_point(), self.builtin) {
            (Some(point), _) => tr!(
                language,
                "{variable}: {value}. {summary}",
                variable = curve.variable_heading(language),
                value = curve.value_label(point),
                summary = view.summary(language)
            ),
            (None, Some(builtin)) => builtin.lesson.as_str(language).to_owned(),
            (None, None) => view.summary(language),
        }
    }

    /// The sentence below the title. Outdated results keep theirs until new ones replace them.
    fn sentence(&self) -> Option<String> {
        match (self.shown.current_view(), self.builtin) {
            // A lesson needs no results.
            (None, Some(builtin)) => Some(builtin.lesson.as_str(self.language).to_owned()),
            _ => self.shown.view.as_ref().map(|latest| self.answer(latest)),
        }
    }

    /// The sentence, which a slide hides until the audience has made a prediction.
    fn lead(&self) -> Html {
        let Self { shown, builtin, language, .. } = *self;
        let sentence = self.sentence();
        let is_one_point = shown.opened_point().is_some();
        if let Some(builtin) = builtin.filter(|_| self.mode == DisplayMode::Slide && !is_one_point)
        {
            let invitation = tr!(language, "Make a prediction, then show what happened");
            return html! {
                <details class="compare-lead compare-prediction" key={builtin.id}>
                    <summary>{ invitation }</summary>
                    <p class="compare-sentence">{ sentence }</p>
                </details>
            };
        }
        let class = classes!("compare-sentence", shown.is_outdated.then_some("is-outdated"));
        html! {
            <div class="compare-lead">
                if is_one_point {
                    <a class="compare-back" href={route_to_point(self.route, None).fragment()}>
                        { icon(Icon::ChevronLeft) }{ tr!(language, "All values") }
                    </a>
                }
                // Orca reads only "status bar" for a paragraph whose role is `status`.
                <p {class} aria-live="polite">{ sentence }</p>
            </div>
        }
    }

    /// The deployment beside its results, below any warnings about the script.
    fn card(&self, is_editing: bool, onclose: Callback<()>) -> Html {
        let shown = self.shown;
        let Some(opened) = &shown.opened else { return loading_text(self.language) };
        let curve = shown.curve();
        let points = 0..curve.map_or(0, |curve| curve.points.len());
        let point_url = |point| route_to_point(self.route, Some(point)).fragment();
        let point_urls = points.map(point_url).collect();
        let links = match self.mode {
            DisplayMode::Full => Links::InPlace { point_urls },
            _ => Links::Embedded { point_urls },
        };
        html! {
            <div class="compare-frame">
                <div class="compare-warnings" aria-live="polite">
                    for warning in &opened.warnings {
                        <p class="note is-warning">{ warning }</p>
                    }
                </div>
                <div class="compare-card">
                    if curve.is_some() || is_editing {
                        <DeploymentPane curve={curve.cloned()} point={shown.opened_point()}
                            script={opened.script.clone()} {is_editing} {onclose} />
                    }
                    if let Some(error) = shown.error() {
                        <p class="note is-error" role="alert">{ error }</p>
                    } else {
                        <ResultPicture view={shown.view.clone()} is_outdated={shown.is_outdated}
                            {links} />
                    }
                </div>
            </div>
        }
    }

    fn footnote(&self) -> Html {
        let Some(view) = &self.shown.view else { return Html::default() };
        let note = self.builtin.and_then(|builtin| builtin.note);
        figures::footnote(view, note.map(|note| note.as_str(self.language)), self.language)
    }
}
