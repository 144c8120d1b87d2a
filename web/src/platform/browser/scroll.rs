//! Scrolls an element into view, without scrolling the page around an iframe.

use gloo::utils::{document_element, window};
use web_sys::Element;

use super::is_framed;

/// Where an element ends up in each box that scrolls.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum ScrollAlignment {
    Top,
    Bottom,
    /// At the nearer edge. An element that is already in view stays where it is.
    Nearest,
}

/// A vertical range, in the window's pixels.
#[derive(Clone, Copy)]
struct Span {
    top: f64,
    bottom: f64,
}

pub(crate) fn scroll_into_view(element: &Element, alignment: ScrollAlignment) {
    if !is_framed() && alignment != ScrollAlignment::Nearest {
        return element.scroll_into_view_with_bool(alignment == ScrollAlignment::Top);
    }
    // `scrollIntoView` has no portable option to stop at the iframe. An ancestor that does not
    // scroll ignores the request.
    for ancestor in std::iter::successors(element.parent_element(), |it| it.parent_element()) {
        let distance = distance(target_span(element), visible_span(&ancestor), alignment);
        ancestor.scroll_by_with_x_and_y(0.0, distance);
    }
}

fn target_span(element: &Element) -> Span {
    let bounds = element.get_bounding_client_rect();
    Span {
        top: bounds.top() - pixels(element, "scroll-margin-top"),
        bottom: bounds.bottom() + pixels(element, "scroll-margin-bottom"),
    }
}

/// The part of a scrolling box that no sticky bar covers.
fn visible_span(container: &Element) -> Span {
    // The root's own box moves with the page, but its client height is that of the window.
    let is_root = *container == document_element();
    let top = if is_root { 0.0 } else { container.get_bounding_client_rect().top() };
    let bottom = top + f64::from(container.client_height());
    Span {
        top: top + pixels(container, "scroll-padding-top"),
        bottom: bottom - pixels(container, "scroll-padding-bottom"),
    }
}

/// The computed value of a CSS property, or 0 unless it is in pixels.
fn pixels(element: &Element, property: &str) -> f64 {
    let Ok(Some(style)) = window().get_computed_style(element) else { return 0.0 };
    let value = style.get_property_value(property).unwrap_or_default();
    if value.ends_with("px") { js_sys::parse_float(&value) } else { 0.0 }
}

/// How far to scroll down.
fn distance(target: Span, view: Span, alignment: ScrollAlignment) -> f64 {
    let to_top = target.top - view.top;
    let to_bottom = target.bottom - view.bottom;
    match alignment {
        ScrollAlignment::Top => to_top,
        ScrollAlignment::Bottom => to_bottom,
        // Between these two distances, the target lies within the view, or fills it.
        ScrollAlignment::Nearest => 0_f64.min(to_top.max(to_bottom)).max(to_top.min(to_bottom)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn nearest_scrolls_as_little_as_possible() {
        let view = Span { top: 100.0, bottom: 200.0 };
        for (top, bottom, expected) in [
            (120.0, 140.0, 0.0),
            (70.0, 90.0, -30.0),
            (190.0, 210.0, 10.0),
            (50.0, 300.0, 0.0),
            (250.0, 900.0, 150.0),
        ] {
            let found = distance(Span { top, bottom }, view, ScrollAlignment::Nearest);
            assert!((found - expected).abs() < f64::EPSILON, "{top} to {bottom}: {found}");
        }
    }
}
