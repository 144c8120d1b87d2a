//! The viewer for the built-in manual.

use gloo::utils::document;
use quorate_reference_html::manual::ManualPage;
use web_sys::Element;
use yew::{
    AttrValue, Callback, Html, MouseEvent, Properties, TargetCast, component, html,
    use_effect_with, use_mut_ref, use_node_ref,
};

use crate::platform::browser::manual_images_url;
use crate::platform::browser::{ScrollAlignment, scroll_into_view};
use crate::platform::needs::{Needs, use_needs};
use crate::state::use_app;
use crate::widgets::loading_text;

/// Keeps the IDs of headings distinct from those of the page behind the dialog.
const ID_PREFIX: &str = "manual-section-";

#[derive(Properties, PartialEq)]
pub(super) struct ManualProps {
    pub(super) page: &'static ManualPage,
    /// Called when the user follows a link. The argument is the target manual page, or `None` if
    /// the link opens the simulator.
    pub(super) onleave: Callback<Option<&'static ManualPage>>,
}

/// Renders the body of a manual page.
#[component]
pub(super) fn Manual(props: &ManualProps) -> Html {
    let page = props.page;
    let language = page.language(use_app().language());
    let is_ready = use_needs(Some(Needs::texts(page.file(language))));
    let top = use_node_ref();
    let pending_fragment = use_mut_ref(String::new);
    let fragment = pending_fragment.clone();
    use_effect_with((page.name, top.clone(), is_ready), move |(_, top, _)| {
        let dialog = top.cast::<Element>().and_then(|top| top.closest("dialog").ok()?);
        if let Some(dialog) = dialog {
            dialog.set_scroll_top(0);
        }
        if is_ready {
            scroll_to(&fragment.take());
        }
    });
    let onleave = props.onleave.clone();
    let onclick = move |event: MouseEvent| {
        let link = event.target_dyn_into::<Element>().and_then(|it| it.closest("a").ok()?);
        let to = link.and_then(|link| link.get_attribute("href")).unwrap_or_default();
        if to.starts_with('#') {
            onleave.emit(None);
        } else if let Some((name, fragment)) = to.split_once(".md")
            && let Some(target) = ManualPage::find(name)
        {
            event.prevent_default();
            if name == page.name {
                scroll_to(fragment);
            } else {
                pending_fragment.replace(fragment.to_owned());
                onleave.emit(Some(target));
            }
        }
    };
    if !is_ready {
        return loading_text(language);
    }
    let text = page.html(language, ID_PREFIX, manual_images_url().as_deref(), |link| {
        format!("{}.md{}", link.name, link.fragment)
    });
    html! {
        <div class="manual" lang={language.tag()} ref={top} {onclick}>
            { Html::from_html_unchecked(AttrValue::from(text)) }
        </div>
    }
}

fn scroll_to(fragment: &str) {
    if let Ok(id) = js_sys::decode_uri_component(&fragment.replace('#', ID_PREFIX))
        && let Some(heading) = document().get_element_by_id(&String::from(id))
    {
        scroll_into_view(&heading, ScrollAlignment::Top);
    }
}
