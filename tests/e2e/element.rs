//! Locates elements and interacts with them.
//!
//! The app can replace an element at any moment, for example when it takes over from the loading
//! preview. An [`Element`] therefore keeps its [`Locator`], and locates the replacement.

use std::cell::RefCell;

use fantoccini::elements::{Element as Handle, ElementRef};
use fantoccini::error::CmdError;
use serde_json::{Value, json};

use crate::page::{Key, Page, PageBuilder};

/// The modifier of editing shortcuts, such as Select All.
pub(crate) const COMMAND: Key = if cfg!(target_os = "macos") { Key::Meta } else { Key::Control };

/// A script that returns the center of an element if the element is visible and not covered. While
/// the page is loading, the element may move before it is clicked. In that case, the click is
/// suppressed and `removeClickGuard` returns true.
const CLICK_TARGET_SCRIPT: &str = "
    const [element] = arguments;
    // A node includes its caption, so its center may lie between the disc and the text.
    const disc = element.matches('.node') ? element.querySelector('.body') : null;
    const box = (disc ?? element).getClientRects()[0];
    if (!box || window !== top || element.closest('select')) return null;
    const middle = [box.x + box.width / 2, box.y + box.height / 2];
    if (!element.contains(document.elementFromPoint(...middle))) return null;
    let missed = false;
    const guard = (event) => {
        // The cluster view captures the pointer, so it receives the clicks on its SVG children.
        missed = element instanceof HTMLElement && !element.contains(event.target);
        if (missed) { event.preventDefault(); event.stopImmediatePropagation(); }
    };
    addEventListener('click', guard, { capture: true, once: true });
    window.removeClickGuard = () => (removeEventListener('click', guard, true), missed);
    return middle";

/// How to find an element.
#[derive(Debug)]
pub(crate) enum Locator {
    Name { role: String, name: String },
    Prefix { role: String, prefix: String },
    Css(String),
}

/// An element that a [`Locator`] has matched.
#[derive(Clone, Debug)]
enum Found {
    /// The ID in DevTools. Most tests only assert that the element exists, and need no more.
    Node(u64),
    Handle(Handle),
}

impl Locator {
    fn wait(&self, page: &Page) -> Found {
        page.wait(|| self.find(page)).unwrap_or_else(|| match self {
            Locator::Name { role, .. } | Locator::Prefix { role, .. } => {
                panic!("no element matches {self:?}; found: {:?}", page.names(role))
            }
            Locator::Css(css) => panic!("no element matches {css} at {}", page.url()),
        })
    }

    fn find(&self, page: &Page) -> Option<Found> {
        match self {
            Locator::Name { role, name } => {
                let nodes = page.query_accessibility_tree(role, Some(name));
                Some(Found::Node(nodes.first()?.node))
            }
            Locator::Prefix { role, prefix } => {
                let nodes = page.query_accessibility_tree(role, None);
                Some(Found::Node(nodes.iter().find(|node| node.name.starts_with(prefix))?.node))
            }
            Locator::Css(css) => {
                let script = "return document.querySelector(`:is(${arguments[0]})`
                    + ':not(.first-picture *, [data-page=other] #static-home *)')";
                returned_element(page, script, vec![json!(css)]).map(Found::Handle)
            }
        }
    }
}

/// Converts a node of DevTools to WebDriver's handle, by way of a global JavaScript variable. Each
/// step fails if the element has been removed.
fn handle_of(page: &Page, node: u64) -> Option<Handle> {
    let object = page.try_devtools("DOM.resolveNode", json!({ "backendNodeId": node }));
    let call = json!({
        "objectId": object.ok()?["object"]["objectId"],
        "functionDeclaration": "function () { window.found = this; }",
    });
    page.try_devtools("Runtime.callFunctionOn", call).ok()?;
    let script = "const { found } = window; delete window.found; return found;";
    returned_element(page, script, Vec::new())
}

fn returned_element(page: &Page, script: &str, arguments: Vec<Value>) -> Option<Handle> {
    let value = unless_stale(page, page.client().execute(script, arguments))?;
    let id = value.as_object()?.values().next()?.as_str()?.to_owned();
    Some(Handle::from_element_id(page.client().clone(), ElementRef::from(id)))
}

/// Runs a WebDriver command. Returns `None` if its element has left the document.
fn unless_stale<T>(page: &Page, command: impl Future<Output = Result<T, CmdError>>) -> Option<T> {
    match page.runtime().block_on(command) {
        Ok(value) => Some(value),
        Err(error) if error.is_stale_element_reference() => None,
        Err(error) => panic!("WebDriver error: {error}"),
    }
}

/// An element of a page.
#[derive(Debug)]
pub(crate) struct Element<'page> {
    page: &'page Page,
    locator: Locator,
    found: RefCell<Found>,
}

impl<'page> Element<'page> {
    /// Waits until `locator` matches an element.
    pub(crate) fn locate(page: &'page Page, locator: Locator) -> Self {
        Element { page, found: RefCell::new(locator.wait(page)), locator }
    }

    /// Returns `None` if the element has left the document.
    fn handle(&self) -> Option<Handle> {
        let found = self.found.borrow().clone();
        let handle = match found {
            Found::Node(node) => handle_of(self.page, node)?,
            Found::Handle(handle) => handle,
        };
        self.found.replace(Found::Handle(handle.clone()));
        Some(handle)
    }

    fn run<T>(&self, command: impl AsyncFn(&Handle) -> Result<T, CmdError>) -> T {
        let result = self.page.poll(|| {
            let result = self.handle().and_then(|it| unless_stale(self.page, command(&it)));
            if result.is_none() {
                self.found.replace(self.locator.wait(self.page));
            }
            result
        });
        result.unwrap_or_else(|| panic!("{:?} keeps being replaced", self.locator))
    }

    /// Scrolls the element into view and clicks its center, which must not be covered.
    pub(crate) fn click(&self) {
        if !self.page.has_devtools() {
            return self.run(async |it| it.click().await);
        }
        let clicked = self.page.poll(|| {
            let center = self.run(async |it| {
                self.page.client().execute(CLICK_TARGET_SCRIPT, vec![json!(it)]).await
            });
            // A WebDriver click is four times slower, so use it only as a fallback.
            let Some((x, y)) = center[0].as_f64().zip(center[1].as_f64()) else {
                // An effect may be about to reveal the element, or to close a menu that covers it.
                self.page.flush_effects();
                self.run(async |it| it.click().await);
                return Some(());
            };
            let mouse_move = json!({ "type": "mouseMoved", "x": x, "y": y });
            self.page.devtools("Input.dispatchMouseEvent", mouse_move);
            self.page.drag(&[(x, y)], 0);
            (self.page.evaluate("return window.removeClickGuard?.()") != true).then_some(())
        });
        assert!(clicked.is_some(), "the element keeps moving");
    }

    /// Types text or special keys ([`Key`]) into the element.
    pub(crate) fn press(&self, keys: &str) {
        self.run(async |it| it.send_keys(keys).await);
    }

    /// Selects the text of an input field, types `text` over it, and then presses `key`.
    pub(crate) fn overwrite(&self, text: &str, key: Key) {
        // `Key::Null` releases the modifier.
        let [command, release, key] = [COMMAND, Key::Null, key].map(char::from);
        self.press(&format!("{command}a{release}{text}{key}"));
    }

    /// Clears an input field.
    pub(crate) fn clear(&self) {
        self.run(async |it| it.clear().await);
    }

    /// The rendered text.
    pub(crate) fn text(&self) -> String {
        self.run(async |it| it.text().await)
    }

    /// The value of an HTML attribute.
    pub(crate) fn attribute(&self, name: &str) -> Option<String> {
        self.run(async |it| it.attr(name).await)
    }

    /// A property of the DOM object, such as `value`.
    pub(crate) fn property(&self, name: &str) -> Option<String> {
        self.run(async |it| it.prop(name).await)
    }

    /// The bounding box as `(left, top, width, height)`, in CSS pixels.
    pub(crate) fn rectangle(&self) -> (f64, f64, f64, f64) {
        self.run(async |it| it.rectangle().await)
    }

    /// The center, in CSS pixels.
    pub(crate) fn center(&self) -> (f64, f64) {
        let (left, top, width, height) = self.rectangle();
        (left + width / 2.0, top + height / 2.0)
    }
}

#[test]
fn commands_reach_the_replacement_of_an_element() {
    let html = "<!doctype html><link rel=icon href=data:,>\
        <button onclick='document.title = this.value' value=old>Go</button>";
    let page = PageBuilder::new("/form.html").with_page("/form.html", html).open();
    let by_name = page.find("button", "Go");
    let by_selector = page.select("button");
    page.evaluate("document.body.innerHTML = document.body.innerHTML.replace('old', 'new')");
    assert_eq!(by_selector.property("value").as_deref(), Some("new"));
    by_name.click();
    assert_eq!(page.title(), "new");
}
