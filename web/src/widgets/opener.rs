//! Returns the focus to the control that opened a dialog.
//!
//! The browser does so only if the dialog is closed while it and that control are in the document.

use std::cell::RefCell;

use gloo::timers::callback::Timeout;
use gloo::utils::document;
use web_sys::Element;

use crate::platform::browser::{focus_element, has_element, select_all};

thread_local! {
    /// The elements of the latest opener, until no dialog is open.
    static LATEST: RefCell<Vec<Element>> = const { RefCell::new(Vec::new()) };
}

/// A control, followed by its ancestors within the page's main content.
pub(super) struct Opener(Vec<Element>);

impl Opener {
    /// Remembers the focused control.
    pub(super) fn current() -> Self {
        let parent = |child: &Element| {
            child.parent_element().filter(|_| child.matches("main :not(dialog)") == Ok(true))
        };
        let mut elements: Vec<_> = std::iter::successors(focused_element(), parent).collect();
        // This dialog may replace another, and then returns to that one's opener.
        elements.extend(LATEST.take());
        LATEST.set(elements.clone());
        Self(elements)
    }

    /// Restores the focus once the dialog has gone, unless the page has moved it on purpose.
    pub(super) fn restore(self) {
        let restore = move || {
            if !has_element("dialog[open]") {
                LATEST.take();
            }
            // The dialog's action may have removed the control. A nearby one then takes its place.
            for element in self.0 {
                let controls = select_all(&element, "a, button, input");
                for candidate in std::iter::once(element).chain(controls) {
                    if focused_element().is_some() {
                        return;
                    }
                    // This has no effect on a container, or on a hidden or removed control.
                    focus_element(&candidate);
                }
            }
        };
        Timeout::new(0, restore).forget();
    }
}

pub(super) fn focused_element() -> Option<Element> {
    document().active_element().filter(|element| element.tag_name() != "BODY")
}
