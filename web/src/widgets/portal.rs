//! A portal, which renders its children in another part of the DOM.

use gloo::timers::callback::Timeout;
use gloo::utils::document;
use web_sys::Element;
use yew::{Html, Properties, component, html, use_effect_with, use_node_ref};

/// The ID of the header element that contains the lazily loaded buttons.
pub(crate) const HEADER_BUTTONS: &str = "header-buttons";
/// The ID of the header element that contains the current run's title.
pub(crate) const HEADER_TITLE: &str = "header-protocol";

#[derive(Properties, PartialEq)]
pub(crate) struct PortalProps {
    /// The ID of the target element.
    pub(crate) target_id: &'static str,
    /// Keeps the children after those of other portals, whose order depends on when they load.
    #[prop_or_default]
    pub(crate) is_last: bool,
    pub(crate) children: Html,
}

/// Appends its children to another element.
///
/// Yew's built-in portal is not used because it never removes its event listeners. Each time it is
/// recreated, its former ancestor elements are leaked.
#[component]
pub(crate) fn Portal(props: &PortalProps) -> Html {
    let container = use_node_ref();
    use_effect_with((props.target_id, container.clone()), |(target, container)| {
        let container = container.cast::<Element>();
        let target = *target;
        // Defer the move, because the target may be rendered later in the same render pass.
        let timeout = container.clone().map(|container| {
            Timeout::new(0, move || {
                if let Some(target) = document().get_element_by_id(target) {
                    let last = target.query_selector(":scope > [data-last]").ok().flatten();
                    // This fails only if the target is inside the moved element.
                    let _ = target.insert_before(&container, last.as_deref());
                }
            })
        });
        move || {
            drop(timeout);
            container.iter().for_each(Element::remove);
        }
    });
    html! {
        <span hidden={true}>
            <div class="bar-slot" data-last={props.is_last.then_some("")} ref={container}>
                { props.children.clone() }
            </div>
        </span>
    }
}
