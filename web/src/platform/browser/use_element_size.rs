//! A hook that tracks an element's size.

use std::cell::Cell;

use gloo::timers::callback::Timeout;
use gloo::utils::{document_element, window};
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Element, HtmlElement, ResizeObserver};
use yew::{NodeRef, hook, use_effect, use_effect_with, use_state_eq};

use super::{is_framed, media_query};

/// The element's current width and height in whole pixels, or `None` until it has been measured.
#[hook]
pub(crate) fn use_element_size(node: &NodeRef) -> Option<(u32, u32)> {
    let size = use_state_eq(|| None);
    let setter = size.setter();
    use_effect_with(node.clone(), move |node| {
        let element = node.cast::<Element>();
        let target_element = element.clone();
        let (last_size, pause) = (Cell::new(None), Cell::new(None));
        let on_resize = move |_: JsValue, observer: ResizeObserver| {
            let Some(element) = target_element.clone() else { return };
            let size = Some(measure(&element));
            if last_size.replace(size) != size {
                // Rendering may resize the element again. The browser reports an error if that
                // happens to an observed element within the same frame.
                observer.disconnect();
                pause.set(Some(Timeout::new(0, move || observer.observe(&element))));
                setter.set(size);
            }
        };
        let on_resize = Closure::<dyn Fn(JsValue, ResizeObserver)>::new(on_resize);
        let observer = ResizeObserver::new(on_resize.as_ref().unchecked_ref()).ok();
        if let (Some(observer), Some(element)) = (&observer, &element) {
            observer.observe(element);
        }
        move || {
            if let Some(observer) = observer {
                observer.disconnect();
            }
            drop(on_resize);
        }
    });

    // Chromium suspends the observer while a cross-origin iframe is off screen, but still prints
    // the iframe. The timer lets the effects of the element's ancestors place it first.
    let (node, setter) = (node.clone(), size.setter());
    use_effect(move || {
        let element = node.cast::<Element>().filter(|_| is_framed());
        let timer =
            element.map(|element| Timeout::new(0, move || setter.set(Some(measure(&element)))));
        move || drop(timer)
    });
    *size
}

fn measure(element: &Element) -> (u32, u32) {
    let area = element.get_bounding_client_rect();
    record_screen_width();
    (area.width().round() as u32, area.height().round() as u32)
}

/// Tells `print.css` the width for which the page is drawn. A `resize` event would not do, because
/// an iframe that is off screen gets one just before it is printed, but is not redrawn.
fn record_screen_width() {
    if media_query("print").is_some_and(|print| print.matches()) {
        return;
    }
    let root: HtmlElement = document_element().unchecked_into();
    if let Some(width) = window().inner_width().ok().and_then(|width| width.as_f64()) {
        let _ = root.style().set_property("--screen-width", &format!("{}px", width as u32));
    }
}
