//! What the page shows. While a new script loads and runs, the previous one stays in view, so that
//! the form keeps its place and its focus.

use std::rc::Rc;

use gloo::utils::body;
use quorate_comparison::Curve;
use quorate_core::Language;
use yew::{hook, use_effect_with, use_memo, use_mut_ref};

use super::measure::use_measured;
use super::results::View;
use super::source::{Opened, Source, point_of};
use crate::platform::browser::{focus_element, select_all};
use crate::platform::needs::use_needs;
use crate::state::Route;

/// The latest script that has loaded, and the latest results.
pub(super) struct Shown {
    pub(super) opened: Option<Rc<Opened>>,
    /// `None` before the first results, and if the script is invalid.
    pub(super) view: Option<View>,
    /// True if `view` is that of an earlier script.
    pub(super) is_outdated: bool,
}

impl Shown {
    pub(super) fn curve(&self) -> Option<&Rc<Curve>> {
        self.opened.as_ref()?.curve.as_ref().ok()
    }

    pub(super) fn error(&self) -> Option<&str> {
        self.opened.as_ref()?.curve.as_ref().err().map(String::as_str)
    }

    /// The results of the URL's script.
    pub(super) fn current_view(&self) -> Option<&View> {
        self.view.as_ref().filter(|_| !self.is_outdated)
    }

    /// The point of the URL's curve whose timelines are shown.
    pub(super) fn opened_point(&self) -> Option<usize> {
        self.current_view()?.opened_point()
    }
}

#[hook]
pub(super) fn use_shown(route: &Route, language: Language) -> Shown {
    let source = Source::new(route);
    let is_ready = use_needs(Some(source.needs()));
    let opened = use_memo((source, language, is_ready), |(source, language, is_ready)| {
        is_ready.then(|| Rc::new(source.open(*language)))
    });
    let curve = opened.as_deref().and_then(|opened| opened.curve.clone().ok());
    let current = use_measured(curve).map(|measured| View::new(measured, point_of(route)));
    use_focus_between_points(current.clone());

    let opened = use_latest((*opened).clone());
    let is_valid = opened.as_ref().is_some_and(|opened| opened.curve.is_ok());
    let view = use_latest(current.clone()).filter(|_| is_valid);
    Shown { opened, is_outdated: current.is_none() && view.is_some(), view }
}

/// Returns the latest value that was not `None`.
#[hook]
fn use_latest<T: Clone + 'static>(value: Option<T>) -> Option<T> {
    let latest = use_mut_ref(|| None);
    if value.is_some() {
        latest.replace(value);
    }
    latest.borrow().clone()
}

/// Opening a point removes the link that had the focus, and so does leaving it. The link that leads
/// back then gets the focus.
#[hook]
fn use_focus_between_points(view: Option<View>) {
    let previous = use_mut_ref(|| None::<View>);
    use_effect_with(view, move |view| {
        let (Some(before), Some(after)) = (previous.replace(view.clone()), view) else { return };
        if !Rc::ptr_eq(&before.measured.curve, &after.measured.curve) {
            return;
        }
        let nth = |selector, index| select_all(&body(), selector).into_iter().nth(index);
        let link = match (before.point, after.point) {
            (None, Some(_)) => nth(".compare-back", 0),
            (Some(left), None) => nth(".compare-selection a", 0)
                .or_else(|| nth(".compare-picture a[aria-label]", left)),
            _ => None,
        };
        if let Some(link) = link {
            focus_element(&link);
        }
    });
}
