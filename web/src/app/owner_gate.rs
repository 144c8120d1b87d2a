//! Shows a page only to the student for whom it was opened.
//!
//! The pages do not know about students: each saves to the space that is current. That is safe
//! because a page never outlives its space, and no history entry is reopened in another.

use quorate_assignment::backup::keys::{Key, Kind, PREVIEW_SUFFIX, STUDENTS};
use yew::{Html, Properties, component, hook, html, use_memo, use_mut_ref};

use crate::navigation::ITEM_PARAMETER;
use crate::platform::browser::storage::Tab;
use crate::platform::browser::{self, storage};
use crate::platform::deferred::{Deferred, DeferredComponent, UiChunk, use_chunk};
use crate::platform::priority::Priority;
use crate::state::{AppContext, Page, Route, fragment_settings, use_app};
use crate::students;
use crate::widgets::loading;

/// What a page has to do with a student's work.
#[derive(Clone, Copy, PartialEq)]
enum Role {
    /// It has none.
    Public,
    /// It is a teacher's preview, or one of its items.
    Preview,
    /// Its URL can contain work, such as the actions of a run. It never asks who is working.
    Link,
    /// It is an assignment's item, whose URL can contain work too.
    Item,
    /// It shows and saves the stored work of an assignment.
    Homework,
    /// The same for code.
    Editor,
}

impl Role {
    fn of(app: &AppContext) -> Self {
        let fragment = browser::routed_fragment();
        let item = fragment_settings(&fragment).find(|(name, _)| *name == ITEM_PARAMETER);
        let can_be_item = app.route.is_editor() || matches!(app.route, Route::Simulator(_));
        if let Some((_, item)) = item.filter(|_| can_be_item) {
            let (work, _) = item.split_once('.').unwrap_or_default();
            return if work.ends_with(PREVIEW_SUFFIX) { Self::Preview } else { Self::Item };
        }
        match app.route.page() {
            Some(Page::Assignments) if app.route.parameter("a").is_none() => Self::Public,
            Some(Page::Assignments) if app.route.is_preview() => Self::Preview,
            Some(Page::Assignments) => Self::Homework,
            Some(Page::Editor | Page::Labs) => Self::Editor,
            Some(Page::Submission) => Self::Link,
            // An embed keeps the URL that its host has set.
            None if !app.shows_home() && !app.display_options.is_embedded() => Self::Link,
            _ => Self::Public,
        }
    }

    /// True if the page may have to ask who is working.
    const fn asks(self) -> bool {
        matches!(self, Self::Item | Self::Homework | Self::Editor)
    }
}

/// Whether the tab's student may see the current history entry.
#[derive(Clone, Copy, PartialEq)]
enum EntryStatus {
    /// The entry is the student's, or shows no student's work.
    Allowed,
    /// The entry is to become the student's.
    Claimable,
    /// The entry may have another student's work.
    Foreign,
    /// The students are not known yet, so the entry must stay unclaimed.
    Undecided,
}

impl EntryStatus {
    /// `previous_tab` is the tab as it was at the previous render.
    fn of(role: Role, tab: &Tab, previous_tab: &Tab, is_ready: bool) -> Self {
        match (role, browser::routed_owner()) {
            (Role::Public | Role::Preview, _) => Self::Allowed,
            // The app opens an item with its owner, so this URL came from somewhere else.
            (Role::Item, None) if !is_ready => Self::Undecided,
            (Role::Item, None) if storage::load_shared(STUDENTS).is_some() => Self::Foreign,
            // A student who says who they are stays on that page, unless its URL is another's work.
            (Role::Homework | Role::Editor, Some(owner))
                if previous_tab != tab && previous_tab.owns(&owner) =>
            {
                Self::Claimable
            }
            (_, None) => Self::Claimable,
            (_, Some(_)) if browser::is_foreign_entry() => Self::Foreign,
            (_, Some(_)) => Self::Allowed,
        }
    }
}

/// Loads the code that identifies students, if the page may need it. Returns false while it loads.
#[hook]
fn use_homework_chunk(role: Role) -> bool {
    // Up to release 1.10, only the assignments themselves named their students.
    let had_assignments = *use_memo((), |()| {
        browser::storage_keys().iter().any(|key| Key::parse(key).kind == Kind::Work)
    });
    let may_ask =
        role.asks() && (role == Role::Homework || had_assignments || students::may_exist());
    use_chunk(may_ask.then_some(UiChunk::Homework), Priority::Visible)
}

#[derive(Properties, PartialEq)]
pub(super) struct OwnerGateProps {
    pub(super) children: Html,
}

#[component]
pub(super) fn OwnerGate(props: &OwnerGateProps) -> Html {
    let app = use_app();
    let role = Role::of(&app);
    storage::use_changes();
    storage::set_previewing(role == Role::Preview);

    let is_ready = use_homework_chunk(role);
    // An earlier page may have loaded the chunk, even if this one would not.
    let chunk = UiChunk::Homework.get().filter(|_| role.asks());
    // Only on arrival: a storage event may come in the middle of another tab's change of an ID.
    // An effect would run too late, because the checks below read what this stores.
    use_memo((chunk.is_some(), role, storage::space()), |_| {
        if let Some(chunk) = chunk {
            (chunk.settle_owners)();
        }
    });

    let tab = storage::tab();
    let previous_tab = use_mut_ref(|| tab.clone()).replace(tab.clone());
    let entry = EntryStatus::of(role, &tab, &previous_tab, is_ready);
    if entry == EntryStatus::Claimable {
        browser::claim_entry();
    }

    let fallback = loading(app.language());
    if !is_ready {
        return fallback;
    }
    if entry == EntryStatus::Foreign {
        return html! { <Deferred part={DeferredComponent::ForeignEntry} {fallback} /> };
    }
    if chunk.is_some_and(|chunk| (chunk.needs_confirmation)()) {
        return html! { <Deferred part={DeferredComponent::Entrance} {fallback} /> };
    }
    html! {
        <>
            <><key={storage::space()}>{ props.children.clone() }</></>
            if chunk.is_some() {
                <Deferred part={DeferredComponent::Deliveries} />
            }
        </>
    }
}
