//! The grading results: a summary, the export buttons, and either the score table or the free-text
//! answers.

use quorate_assignment::{Gradebook, Points, Row, RowStatus, Tally};
use quorate_core::{Language, Phrase, phrase, text, tr};
use yew::{Callback, Html, Properties, component, html, use_effect, use_state_eq};

use super::book::GradebookHandle;
use super::details::Details;
use super::export::ExportButtons;
use super::lab_tests::lab_tests;
use super::review::review_list;
use super::scoring::answers;
use super::table::table;
use crate::pages::assignment::store::use_store;
use crate::pages::assignment::view::warning;
use crate::state::use_app;
use crate::widgets::TextBox;

/// The number of rows on a page. Paging keeps rendering fast for a large class.
const PAGE_SIZE: usize = 50;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Filter {
    All,
    NeedsScoring,
    Incomplete,
    Flagged,
    Rejected,
    Superseded,
}

impl Filter {
    const ALL: [Self; 6] = [
        Self::All,
        Self::NeedsScoring,
        Self::Incomplete,
        Self::Flagged,
        Self::Rejected,
        Self::Superseded,
    ];

    const fn label(self) -> &'static Phrase<0> {
        match self {
            Self::All => phrase!("All"),
            Self::NeedsScoring => phrase!("Needs scoring"),
            Self::Incomplete => phrase!("Incomplete" as submission),
            Self::Flagged => phrase!("Flagged"),
            Self::Rejected => phrase!("Rejected"),
            Self::Superseded => phrase!("Superseded or ignored"),
        }
    }

    fn includes(self, row: &Row) -> bool {
        match self {
            Self::All => row.counts_toward_grade() && row.is_matched(),
            Self::Superseded => !row.counts_toward_grade(),
            Self::NeedsScoring => row.needs_scoring(),
            Self::Incomplete => {
                Self::All.includes(row)
                    && !row.is_excused
                    && (row.status == RowStatus::Missing || !row.unanswered_items().is_empty())
            }
            Self::Flagged => !row.flags.is_empty(),
            Self::Rejected => matches!(row.status, RowStatus::Rejected(_)),
        }
    }
}

/// The selected tab, filter, search query and page.
#[derive(Clone, PartialEq)]
struct ResultsView {
    /// The index of the free-text item being scored, or `None` if the score table is shown.
    scored_item: Option<usize>,
    filter: Filter,
    query: String,
    page: usize,
}

impl ResultsView {
    /// Returns the indexes of the matching rows on all pages.
    fn rows(&self, gradebook: &Gradebook) -> Vec<usize> {
        let query = self.query.trim().to_lowercase();
        let matches_query = |row: &Row| {
            [&row.name, &row.student_id].iter().any(|it| it.to_lowercase().contains(&query))
        };
        let is_shown = |row: &Row| match self.scored_item {
            Some(item) => {
                row.counts_toward_grade() && row.marks.get(item).is_some_and(|it| it.text.is_some())
            }
            None => self.filter.includes(row) && matches_query(row),
        };
        gradebook
            .rows()
            .iter()
            .enumerate()
            .filter(|(_, row)| is_shown(row))
            .map(|it| it.0)
            .collect()
    }
}

#[derive(Properties, PartialEq)]
pub(super) struct ResultsProps {
    pub(super) book: GradebookHandle,
}

#[component]
pub(super) fn Results(ResultsProps { book }: &ResultsProps) -> Html {
    let language = use_app().language();
    use_store();
    let handle = book.clone();
    use_effect(move || handle.catch_up());
    let view = use_state_eq(|| ResultsView {
        scored_item: None,
        filter: Filter::All,
        query: String::new(),
        page: 0,
    });
    let selected = use_state_eq(|| None::<(usize, String)>);
    let set_view = view.setter().to_callback();
    let handle = book.clone();
    let select = selected.setter().to_callback().reform(move |row: Option<usize>| {
        let row = row?;
        Some((row, handle.read().rows().get(row)?.identity()))
    });
    let gradebook = book.read();
    let selected = selected.as_ref().and_then(|(row, identity)| gradebook.find_row(*row, identity));
    let rows = view.rows(&gradebook);
    let page = view.page.min(rows.len().saturating_sub(1) / PAGE_SIZE);
    let page_rows = rows.chunks(PAGE_SIZE).nth(page).unwrap_or_default();
    let notes = [gradebook.notes(), &gradebook.unused_edits()].concat();
    html! {
        <section class="gradebook-results">
            <header class="assignment-head split-row wrap-row">
                <div>{ summary(&gradebook, language) }</div>
                <ExportButtons book={book.clone()} />
            </header>
            { lab_tests(book) }
            { warnings(book, language) }
            { review_list(book, &select.reform(Some), language) }
            { tabs(&gradebook, &view, &set_view, language) }
            if let Some(item) = view.scored_item {
                { answers(book, item, page_rows, language) }
            } else {
                { filters(&gradebook, &view, &set_view, language) }
                { table(&gradebook, page_rows, &select.reform(Some), language) }
            }
            { pager(&ResultsView { page, ..(*view).clone() }, rows.len(), &set_view, language) }
            { for notes.into_iter().map(|note| html! { <p class="note">{ note }</p> }) }
            if let Some(row) = selected {
                <Details book={book.clone()} {row} onclose={select.reform(|()| None)} />
            }
        </section>
    }
}

fn summary(gradebook: &Gradebook, language: Language) -> Html {
    let students = gradebook.rows().iter().filter(|row| Filter::All.includes(row));
    let graded = students.clone().filter(|row| row.final_grade().is_some()).count();
    let count = text!("{graded} of {all} graded", graded = graded, all = students.clone().count());
    let mut totals: Vec<_> = students.filter_map(Row::final_grade).collect();
    totals.sort_unstable();
    let statistics = [
        (phrase!("Lowest"), totals.first().copied()),
        (phrase!("Median"), Points::median(&totals)),
        (phrase!("Highest"), totals.last().copied()),
    ];
    let statistics = statistics
        .into_iter()
        .filter_map(|(name, it)| Some(format!("{} {}", name.as_str(language), it?)));
    // The list below counts what needs review, which includes students without a submission.
    let Tally { graded, superseded, needs_review } = Tally::of(gradebook.rows());
    let submissions = text!(
        "{count} submission, {superseded} superseded or ignored"
            | "{count} submissions, {superseded} superseded or ignored",
        count = graded + superseded + needs_review
    );
    html! {
        <>
            <h3 aria-live="polite">{ count.render(language) }</h3>
            <p class="faint">{ statistics.collect::<Vec<_>>().join(" · ") }</p>
            <p class="faint">{ submissions.render(language) }</p>
        </>
    }
}

/// Warns if the totals are not final.
fn warnings(book: &GradebookHandle, language: Language) -> Html {
    let gradebook = book.read();
    let marks =
        gradebook.rows().iter().filter(|row| row.counts_toward_grade()).flat_map(|row| &row.marks);
    let pending = marks.filter(|mark| mark.status.is_pending()).count();
    html! {
        <>
            if pending > 0 {
                { warning(text!(
                    "{count} answer has no score. The totals do not include it yet."
                        | "{count} answers have no score. The totals do not include them yet.",
                    count = pending,
                ).render(language)) }
            }
            { for gradebook.export_warnings().into_iter().map(warning) }
        </>
    }
}

fn toggle(
    label: String,
    current: &ResultsView,
    target: ResultsView,
    set_view: &Callback<ResultsView>,
) -> Html {
    let is_pressed = (current.scored_item, current.filter) == (target.scored_item, target.filter);
    html! {
        <button type="button" class="button" aria-pressed={is_pressed.to_string()}
            onclick={set_view.reform(move |_| target.clone())}>
            { label }
        </button>
    }
}

/// Renders a tab for the score table and a tab for each item that has free-text answers.
fn tabs(
    gradebook: &Gradebook,
    view: &ResultsView,
    set_view: &Callback<ResultsView>,
    language: Language,
) -> Html {
    let has_text = |item: &usize| {
        gradebook.rows().iter().any(|row| row.marks.get(*item).is_some_and(|it| it.text.is_some()))
    };
    let items: Vec<_> = (0..gradebook.items().len()).filter(has_text).map(Some).collect();
    let tabs = [None].iter().chain(&items).map(|&scored_item| {
        let label =
            scored_item.map_or(text!("Scores"), |it| text!("Grade item {number}", number = it + 1));
        toggle(
            label.render(language),
            view,
            ResultsView { scored_item, page: 0, ..view.clone() },
            set_view,
        )
    });
    html! { if !items.is_empty() { <div class="buttons gradebook-tabs">{ for tabs }</div> } }
}

fn filters(
    gradebook: &Gradebook,
    view: &ResultsView,
    set_view: &Callback<ResultsView>,
    language: Language,
) -> Html {
    let buttons = Filter::ALL.map(|filter| {
        let count = gradebook.rows().iter().filter(|row| filter.includes(row)).count();
        let label = format!("{} {count}", filter.label().as_str(language));
        toggle(label, view, ResultsView { filter, page: 0, ..view.clone() }, set_view)
    });
    let (current, label) = (view.clone(), tr!(language, "Search by name or ID"));
    let oninput = set_view.reform(move |query| ResultsView { query, page: 0, ..current.clone() });
    html! {
        <div class="buttons gradebook-filters">
            { for buttons }
            <TextBox {label} placeholder={label} hides_label=true value={view.query.clone()}
                limit={usize::MAX} {oninput} />
        </div>
    }
}

fn pager(
    view: &ResultsView,
    row_count: usize,
    set_view: &Callback<ResultsView>,
    language: Language,
) -> Html {
    let page_count = row_count.div_ceil(PAGE_SIZE);
    let page_button = |label: &Phrase<0>, page: Option<usize>| {
        let current = view.clone();
        let onclick =
            page.map(|page| set_view.reform(move |_| ResultsView { page, ..current.clone() }));
        html! {
            <button type="button" class="button" aria-disabled={page.is_none().to_string()}
                {onclick}>
                { label.as_str(language) }
            </button>
        }
    };
    html! {
        if page_count > 1 {
            <div class="buttons">
                { page_button(phrase!("Previous"), view.page.checked_sub(1)) }
                <span role="status">
                    { text!("Page {page} of {count}", page = view.page + 1, count = page_count)
                        .render(language) }
                </span>
                { page_button(phrase!("Next"),
                    Some(view.page + 1).filter(|page| *page < page_count)) }
            </div>
        }
    }
}
