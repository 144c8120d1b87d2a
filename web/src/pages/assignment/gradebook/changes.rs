//! The table of the grading decisions that an import has changed.

use std::rc::Rc;

use quorate_assignment::{
    Assignment, ChangeLine, DecisionChange, EditOutcome, PublishedAssignment,
};
use quorate_core::{Language, tr};
use yew::{
    ContextProvider, Html, Properties, component, html, use_context, use_memo, use_state_eq,
};

use super::book::{open, read};
use super::inputs::{Source, slot_with_key};
use super::selection;
use crate::pages::assignment::publishing::{PublishingState, use_publishing};
use crate::pages::assignment::view::{button, warning};
use crate::platform::deferred::{Deferred, DeferredComponent};
use crate::state::use_app;
use crate::widgets::{TextBox, loading_text};

/// A longer list has a search field.
const SHORT_LINES_MAX: usize = 10;
/// The number of lines shown at first. A large class has thousands.
const FIRST_LINES: usize = 100;

#[derive(Properties, Clone, PartialEq)]
pub(in crate::pages::assignment) struct ChangeListProps {
    /// The gradebook's storage key.
    pub(in crate::pages::assignment) gradebook: String,
    pub(in crate::pages::assignment) changes: Rc<Vec<DecisionChange>>,
    /// The titles of the two values, if they are not the old and the new one.
    #[prop_or_default]
    pub(in crate::pages::assignment) titles: Option<[&'static str; 2]>,
    /// The spreadsheet that was imported.
    #[prop_or_default]
    pub(super) added: Option<Rc<Source>>,
    /// The spreadsheet that was removed, which may have been the only source of some names.
    #[prop_or_default]
    pub(super) removed: Option<Rc<Source>>,
}

/// The effect of an import.
struct Description {
    lines: Vec<ChangeLine>,
    /// The messages about the imported file's edits that have no effect.
    unused_edits: Vec<String>,
}

/// Describing a change takes the whole grader, which loads on demand.
#[component]
pub(in crate::pages::assignment) fn ChangeList(props: &ChangeListProps) -> Html {
    let fallback = loading_text(use_app().language());
    html! {
        <ContextProvider<ChangeListProps> context={props.clone()}>
            <Deferred part={DeferredComponent::ChangeTable} {fallback} />
        </ContextProvider<ChangeListProps>>
    }
}

#[component]
pub(crate) fn ChangeTable() -> Html {
    let props = &use_context::<ChangeListProps>().expect("`ChangeList` provides its properties");
    let language = use_app().language();
    let query = use_state_eq(String::new);
    let shows_all = use_state_eq(|| false);
    let assignment = use_memo(props.gradebook.clone(), |key| -> Rc<Assignment> {
        selection::find(key).unwrap_or_default()
    });
    let publishing = use_publishing(&assignment);
    let published = match &publishing {
        PublishingState::Done(published) => Some(published.clone()),
        PublishingState::Running(_) | PublishingState::Failed(_) => None,
    };
    let description = use_memo((props.clone(), published, language), |(props, published, _)| {
        let named = published.as_ref().and_then(|published| describe(props, published, language));
        named.unwrap_or_else(|| Description {
            lines: DecisionChange::describe_unmatched(&props.changes, language),
            unused_edits: Vec::new(),
        })
    });
    if matches!(publishing, PublishingState::Running(_)) {
        return publishing.view(language, |_| Html::default());
    }
    let Description { lines, unused_edits } = &*description;
    let warnings = unused_edits.iter().map(warning);
    if lines.is_empty() {
        return html! { <>{ for warnings }<p>{ tr!(language, "No decision has changed.") }</p></> };
    }

    let wanted = query.trim().to_lowercase();
    let mut found = Vec::from_iter(lines.iter().filter(|line| {
        [&line.name, &line.student_id].iter().any(|text| text.to_lowercase().contains(&wanted))
    }));
    let is_long = found.len() > FIRST_LINES;
    let toggle = if *shows_all {
        tr!(language, "Show the first {count}", count = FIRST_LINES)
    } else {
        let count = found.len();
        found.truncate(FIRST_LINES);
        tr!(language, "Show all {count}")
    };
    let count = lines.iter().filter(|line| line.outcome != Some(EditOutcome::NoEffect)).count();
    let mut heading = tr!(language, "{count} change" | "{count} changes");
    if !assignment.title.is_empty() {
        heading = format!("{} · {heading}", assignment.title);
    }
    let label = tr!(language, "Search the changes by name or ID");
    html! {
        <div class="stack is-compact">
            { for warnings }
            <p><b>{ &heading }</b></p>
            if lines.len() > SHORT_LINES_MAX {
                <TextBox {label} placeholder={label} hides_label=true value={(*query).clone()}
                    limit={usize::MAX} oninput={query.setter().to_callback()} />
            }
            <div class="change-list" role="group" tabindex="0" aria-label={heading.clone()}>
                { table(&found, props.titles, language) }
            </div>
            if is_long {
                <div class="buttons">
                    { button("", &toggle, move || shows_all.set(!*shows_all)) }
                </div>
            }
        </div>
    }
}

/// Matches the gradebook's submissions to students, which names the subject of each decision.
fn describe(
    props: &ChangeListProps,
    published: &PublishedAssignment,
    language: Language,
) -> Option<Description> {
    let sources = slot_with_key(&props.gradebook).get().unwrap_or_default();
    let all = sources.iter().chain(props.removed.as_deref()).cloned().collect();
    let mut gradebook = read(published, &all, language).ok()?;
    open(&props.gradebook, &mut gradebook);
    let added = sources.iter().position(|source| Some(source) == props.added.as_deref());
    let lines = gradebook.describe_changes(&props.changes, added);
    let unused_edits = added.map_or_default(|input| gradebook.unused_edits_in(input));
    Some(Description { lines, unused_edits })
}

fn table(lines: &[&ChangeLine], titles: Option<[&'static str; 2]>, language: Language) -> Html {
    let [old, new] = titles.unwrap_or([tr!(language, "Old value"), tr!(language, "New value")]);
    let mut titles = vec![tr!(language, "Student"), tr!(language, "Item" as assignment), old, new];
    let has_outcomes = lines.iter().any(|line| line.outcome.is_some());
    if has_outcomes {
        titles.push(tr!(language, "Result"));
    }
    let rows = lines.iter().map(|line| {
        let ChangeLine { name, student_id, subject, values: [old, new], outcome, .. } = line;
        html! {
            <tr>
                <td>{ name }{ " " }<span class="faint">{ student_id }</span></td>
                <td>{ subject }</td><td>{ old }</td><td><b>{ new }</b></td>
                if has_outcomes {
                    <td>{ outcome.map(|outcome| outcome.label(language)) }</td>
                }
            </tr>
        }
    });
    html! {
        <table>
            <thead>
                <tr>{ for titles.iter().map(|it| html! { <th scope="col">{ *it }</th> }) }</tr>
            </thead>
            <tbody>{ for rows }</tbody>
        </table>
    }
}
