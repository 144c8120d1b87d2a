//! One item in the composer: a summary row that expands to a form.

use quorate_assignment::limits::{
    DOCUMENT_BYTES_MAX, POINTS_MAX, TEXT_CHARACTERS_MAX, TITLE_CHARACTERS_MAX,
};
use quorate_assignment::{Assignment, Content, Error, Item, Mode, Points, Task};
use quorate_catalog::BuiltinExercise;
use quorate_core::{Language, Phrase, phrase, text, tr};
use quorate_scenario::decode;
use yew::{Callback, DragEvent, Html, MouseEvent, Properties, classes, component, html, use_memo};

use super::draft::edit_item;
use super::question::question_form;
use crate::navigation::fragment_to;
use crate::pages::assignment::needs::item_needs;
use crate::pages::assignment::view::{alert, icon_button, kind_label, warning};
use crate::pages::assignment::{CATALOG, labs};
use crate::platform::needs::use_needs;
use crate::state::{EditorPage, use_app};
use crate::widgets::{Icon, Switch, TextBox, ValidatedField, icon, once, when_valid};

/// A change to the list of items.
pub(super) enum ItemAction {
    SetExpanded(bool),
    /// Moves the item. `button` is the element ID of the button that should retain keyboard focus.
    Move {
        position: usize,
        button: String,
    },
    StartDrag,
    /// Follows both a drop and a canceled drag.
    EndDrag,
    /// Moves the dragged item to this position.
    Drop(usize),
    Duplicate,
    Delete,
}

/// Returns the element ID of the first field in an item's form.
pub(super) fn first_field_id(item_id: &str) -> String {
    format!("field-{item_id}")
}

#[derive(Properties, PartialEq)]
pub(super) struct ItemEditorProps {
    pub(super) item: Item,
    pub(super) index: usize,
    /// The heading of the section that the item starts, if any.
    pub(super) heading: Html,
    /// The number of items in the assignment.
    pub(super) count: usize,
    pub(super) mode: Mode,
    pub(super) variants: bool,
    pub(super) is_expanded: bool,
    /// Whether to show a validation error while the item is expanded. A collapsed item always shows
    /// its error.
    pub(super) shows_errors: bool,
    /// Called with the item's ID and an action.
    pub(super) act: Callback<(String, ItemAction)>,
}

#[component]
pub(super) fn ItemEditor(props: &ItemEditorProps) -> Html {
    let language = use_app().language();
    let &ItemEditorProps { ref item, is_expanded, .. } = props;

    // These depend on code that loads on demand, so they are computed again once it is ready.
    let is_ready = use_needs(Some(item_needs(&item.content)));
    let error = use_memo((item.clone(), props.mode, props.variants, is_ready), |(item, ..)| {
        if is_ready { validation_error(item, props.mode, props.variants) } else { None }
    });
    let summary = use_memo((item.content.clone(), language, is_ready), |(content, ..)| {
        ItemSummary::new(content, language)
    });
    let warnings =
        use_memo((item.content.clone(), is_ready), |(content, _)| content.warnings(&CATALOG));

    let error = if props.shows_errors || !is_expanded { (*error).as_ref() } else { None };
    html! {
        <li class={classes!("sheet", "surface", is_expanded.then_some("is-expanded"))}>
            { props.heading.clone() }
            { summary_row(props, &summary, language) }
            { alert(error.map(|error| error.message(language))) }
            { for warnings.iter().map(|text| warning(text.render(language))) }
            if is_expanded {
                { form(props, &summary, language) }
            }
        </li>
    }
}

/// The row that is always visible. Its number is the drag handle, and the whole row accepts a drop.
fn summary_row(props: &ItemEditorProps, summary: &ItemSummary, language: Language) -> Html {
    let &ItemEditorProps { ref item, index, is_expanded, .. } = props;
    let id = item.id.clone();
    let act = props.act.reform(move |action| (id.clone(), action));
    let ondragstart = act.reform(|event: DragEvent| {
        // Firefox starts a drag only if drag data has been set.
        if let Some(transfer) = event.data_transfer() {
            let _ = transfer.set_data("text/plain", "");
        }
        ItemAction::StartDrag
    });
    let ondrop = act.reform(move |event: DragEvent| {
        event.prevent_default();
        ItemAction::Drop(index)
    });
    let toggle = act.reform(move |_| ItemAction::SetExpanded(!is_expanded));

    let title = [&item.title, &summary.title].into_iter().find(|title| !title.trim().is_empty());
    let origin = if item.content.is_builtin() { phrase!("built-in") } else { phrase!("custom") };
    html! {
        <div class="item-head flex-row" {ondrop}
            ondragover={|event: DragEvent| event.prevent_default()}>
            <span class="item-number round-badge" draggable="true" {ondragstart}
                ondragend={act.reform(|_: DragEvent| ItemAction::EndDrag)}
                title={tr!(language, "Drag to reorder")}>
                { index + 1 }
            </span>
            <button type="button" class="item-toggle" aria-expanded={is_expanded.to_string()}
                onclick={once(when_valid(toggle))}>
                <b class="truncate">
                    { title.map_or(tr!(language, "Untitled"), String::as_str) }
                </b>
                <small>
                    { summary.kind.as_str(language) }{ " · " }{ origin.as_str(language) }
                </small>
            </button>
            { points_field(item, language) }
            { controls(props, &act, language) }
        </div>
    }
}

/// Validates one item independently of the other items.
fn validation_error(item: &Item, mode: Mode, variants: bool) -> Option<Error> {
    let (title, items) = ("-".to_owned(), vec![item.clone()]);
    Assignment { title, items, mode, variants, ..Assignment::default() }.check(&CATALOG).pop()
}

/// The summary of an item's content that appears in the list.
struct ItemSummary {
    title: String,
    kind: &'static Phrase<0>,
    /// The URL fragment that opens a lesson, exercise or lab.
    link: Option<String>,
}

impl ItemSummary {
    fn new(content: &Content, language: Language) -> Self {
        let (source, declared_kind) = match content {
            Content::Question(question, _) => {
                return Self {
                    title: question.text.clone(),
                    kind: question.kind.label(),
                    link: None,
                };
            }
            Content::Lab { name, .. } => {
                let title = labs::step(name, language).map_or(name.clone(), |step| step.title);
                let link = Some(EditorPage::Step(name).fragment());
                return Self { title, kind: phrase!("Lab"), link };
            }
            Content::Lesson { source } => (source, phrase!("Lesson")),
            Content::Exercise { source, .. } => (source, phrase!("Exercise")),
        };
        let builtin = BuiltinExercise::from_name(source);
        let task = published_task(content, language);
        let kind = task.as_ref().map_or(declared_kind, kind_label);
        if let Some(title) =
            builtin.map(|it| it.title).or_else(|| Some(quorate_catalog::example(source)?.title()))
        {
            let link = Some(format!("#/lab?preset={source}"));
            return Self { title: title.as_str(language).to_owned(), kind, link };
        }
        let scenario = decode(source, CATALOG.library.protocols).ok().map(|it| it.scenario);
        let title = task.map_or_default(|task| task.title);
        Self { title, kind, link: scenario.as_ref().and_then(fragment_to) }
    }
}

/// Returns the task that students see, or `None` if the content is invalid.
fn published_task(content: &Content, language: Language) -> Option<Task> {
    let mut draft = Assignment { title: "-".to_owned(), variants: false, ..Assignment::default() };
    draft.push(content.clone());
    let published = draft.publish(&CATALOG).ok()?;
    published.student_copy().tasks("", &CATALOG, language).ok()?.pop()
}

fn points_field(item: &Item, language: Language) -> Html {
    let onchange = edit_item(&item.id, |item, text: String| {
        item.points = Points::parse(&text).unwrap_or(item.points);
    });
    html! {
        <ValidatedField label={tr!(language, "Points")} value={item.points.to_string()}
            is_valid={Callback::from(|text: String| Points::parse(&text).is_some())} {onchange}
            error={text!("Enter a number from 0 to {max}.", max = POINTS_MAX).render(language)} />
    }
}

fn controls(props: &ItemEditorProps, act: &Callback<ItemAction>, language: Language) -> Html {
    let label =
        |phrase: &'static Phrase<1>| phrase.with([(props.index + 1).into()]).render(language);
    let moves = [
        (
            "up",
            Icon::ChevronUp,
            phrase!("Move item {number} up", number),
            props.index.checked_sub(1),
        ),
        (
            "down",
            Icon::ChevronDown,
            phrase!("Move item {number} down", number),
            Some(props.index + 1).filter(|it| *it < props.count),
        ),
    ];
    let moves = moves.map(|(direction, symbol, name, position)| {
        let id = format!("{direction}-{}", props.item.id);
        let button = id.clone();
        let onclick =
            position.map(|position| {
                once(act.reform(move |_: MouseEvent| ItemAction::Move {
                    position,
                    button: button.clone(),
                }))
            });
        // A move button is disabled when the item reaches either end of the list. Use
        // `aria-disabled`, because the `disabled` attribute would make the button lose focus.
        html! {
            <button type="button" class="button is-quiet is-icon" {id} {onclick} title={label(name)}
                aria-label={label(name)} aria-disabled={position.is_none().to_string()}>
                { icon(symbol) }
            </button>
        }
    });
    let duplicate = once(when_valid(act.reform(|_| ItemAction::Duplicate)));
    let duplicate_label = label(phrase!("Duplicate item {number}", number));
    let delete = act.clone();
    html! {
        <div class="item-controls">
            { for moves }
            <button type="button" class="button is-quiet is-icon" onclick={duplicate}
                aria-label={duplicate_label.clone()} title={duplicate_label}>
                { icon(Icon::Copy) }
            </button>
            { icon_button(Icon::Close, label(phrase!("Delete item {number}", number)),
                move || delete.emit(ItemAction::Delete)) }
        </div>
    }
}

fn form(props: &ItemEditorProps, summary: &ItemSummary, language: Language) -> Html {
    let item = &props.item;
    let is_question = matches!(item.content, Content::Question(..));
    let labels = html! {
        <>
            <TextBox id={(!is_question).then(|| first_field_id(&item.id))}
                value={item.title.clone()}
                label={tr!(language, "Title (optional)")} limit={TITLE_CHARACTERS_MAX}
                placeholder={(!is_question).then(|| summary.title.clone())}
                oninput={edit_item(&item.id, |item, text| item.title = text)} />
            <TextBox
                label={tr!(language, "Note to students (optional)")}
                rows=2
                value={item.text.clone()}
                limit={TEXT_CHARACTERS_MAX}
                oninput={edit_item(&item.id, |item, text| item.text = text)} />
            <TextBox label={tr!(language, "Section (optional)")} value={item.section.clone()}
                limit={TITLE_CHARACTERS_MAX}
                oninput={edit_item(&item.id, |item, text| item.section = text)} />
        </>
    };
    if let Content::Question(question, key) = &item.content {
        return question_form(&item.id, question, key, labels, language);
    }
    let set_partial_credit = edit_item(&item.id, |item, on| {
        if let Content::Lab { partial_credit, .. } = &mut item.content {
            *partial_credit = on;
        }
    });
    html! {
        <>
            { labels }
            if let Content::Lab { partial_credit, .. } = item.content {
                <Switch
                    label={tr!(
                        language,
                        "Give partial credit for passing more tests than the starter code",
                    )}
                    on={partial_credit}
                    onchange={set_partial_credit} />
            }
            if item.content.is_builtin() {
                <p class="note">
                    { tr!(language, "Built-in items and their answers are public.") }
                </p>
            } else {
                { custom_fields(item, props.variants, language) }
            }
            if let Some(link) = &summary.link {
                <p>
                    <a href={link.clone()} target="_blank">
                        { tr!(language, "Open in a new tab") }
                    </a>
                </p>
            }
        </>
    }
}

fn custom_fields(item: &Item, has_variants: bool, language: Language) -> Html {
    let (Content::Lesson { source } | Content::Exercise { source, .. }) = &item.content else {
        return Html::default();
    };
    let set_source = edit_item(&item.id, |item, text| {
        if let Content::Lesson { source } | Content::Exercise { source, .. } = &mut item.content {
            *source = text;
        }
    });
    let set_solution = edit_item(&item.id, |item, text| {
        if let Content::Exercise { solution, .. } = &mut item.content {
            *solution = text;
        }
    });
    html! {
        <div class="code-fields">
            <TextBox label={tr!(language, "Link or script")} rows=4 value={source.clone()}
                limit={DOCUMENT_BYTES_MAX} oninput={set_source} />
            if let (Content::Exercise { solution, .. }, true) = (&item.content, has_variants) {
                <TextBox
                    label={tr!(language, "Your solution (for variants)")}
                    rows=2
                    value={solution.clone()}
                    limit={DOCUMENT_BYTES_MAX} oninput={set_solution} />
                <p class="note">
                    { tr!(
                        language,
                        "Solve the exercise and paste your submission link. Quorate uses it to \
                         verify that every variant can be solved. Students never receive it.",
                    ) }
                </p>
            }
        </div>
    }
}
