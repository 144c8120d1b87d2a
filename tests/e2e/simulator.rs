//! Shared scenarios and helpers for inspecting and controlling a run.

use fantoccini::key::Key;
use quorate_catalog::PROTOCOLS;
use quorate_scenario::{decode, link};
use serde_json::{Value, json};

use crate::element::Element;
use crate::page::{Page, PageBuilder};
use crate::shared_page::SharedPage;

/// A five-node cluster in which node B wins the election for term 1, and client X then writes key
/// `y`. Heartbeats are in flight when the run opens.
pub(crate) const FIVE_NODES: &str =
    "raft n5 c2 x1 w0 d10-20\n100 fire B election\n400 X L S7.y\n470 end";
/// A five-node cluster with node B as the leader and no messages in flight.
pub(crate) const IDLE_CLUSTER: &str = "raft n5 c2 x1 w0 d5-8 k1\n100 fire B election\n150 end";

/// The tabs of the Setup dialog that every protocol has, and the contents of the side panel.
pub(crate) const PANELS: [&str; 10] = [
    "Settings",
    "Script",
    "Algorithm",
    "Messages",
    "Event log",
    "Client history",
    "Properties",
    "Random tests",
    "Model checker",
    "State",
];

/// Returns the URL fragment that opens `script` on the simulator page.
pub(crate) fn run_fragment(script: &str) -> String {
    let decoded = decode(script, PROTOCOLS).unwrap_or_else(|error| panic!("{script}: {error:?}"));
    format!("#/lab?s={}", link(&decoded.scenario))
}

/// Opens a scenario, paused, in a laptop-sized viewport.
pub(crate) fn open(script: &str) -> Page {
    let page = PageBuilder::new(&run_fragment(script)).open();
    page.wait_for_cluster();
    page
}

impl SharedPage {
    /// Like [`open`], but in the shared page.
    pub(crate) fn open_run(&mut self, script: &str) -> &Page {
        let page = self.open(PageBuilder::new(&run_fragment(script)));
        page.wait_for_cluster();
        page
    }
}

impl Page {
    fn wait_for_cluster(&self) {
        self.wait_until_settled();
        self.find_by_prefix("button", "Node A");
    }

    /// Moves by one event, with the keyboard.
    pub(crate) fn step_event(&self, forward: bool) {
        self.select(".transport-buttons");
        self.flush_effects();
        self.press(if forward { "." } else { "," });
    }

    /// Returns the run's state, as reported by the scripting API.
    pub(crate) fn state(&self) -> Value {
        let state = self.poll(|| {
            let state = self.evaluate("return window.quorate?.state()");
            state.is_object().then_some(state)
        });
        state.expect("window.quorate should return the state")
    }

    /// Returns the run's actions as a script.
    pub(crate) fn script(&self) -> String {
        let script =
            || self.evaluate("return window.quorate?.script()").as_str().map(str::to_owned);
        self.poll(script).expect("window.quorate should return the script")
    }

    /// Waits until the run's script contains `action`, ignoring timestamps.
    pub(crate) fn wait_for_action(&self, action: &str) {
        let is_action = |line: &str| line.split_once(' ').is_some_and(|(_, rest)| rest == action);
        let done = self.wait(|| self.script().lines().any(is_action).then_some(()));
        assert!(done.is_some(), "action {action:?} is not in the script:\n{}", self.script());
    }

    /// Waits until the run's state satisfies a predicate.
    pub(crate) fn wait_for(&self, description: &str, predicate: impl Fn(&Value) -> bool) -> Value {
        let state = self.wait(|| Some(self.state()).filter(&predicate));
        state.unwrap_or_else(|| {
            panic!("timed out waiting for {description}; state: {}", self.state())
        })
    }

    /// Returns a field of a node's state, for example `node_field("B", "role")`.
    pub(crate) fn node_field(&self, id: &str, field: &str) -> Value {
        let state = self.state();
        let nodes = state["nodes"].as_array().cloned().unwrap_or_default();
        nodes.into_iter().find(|node| node["id"] == json!(id)).unwrap_or_default()[field].clone()
    }

    /// Clicks a node and selects an item from its menu.
    pub(crate) fn click_node_menu_item(&self, node: &str, item: &str) {
        self.open_menu(node);
        self.menu_item(item).click();
    }

    /// Finds an item in the open action menu, opening submenus as needed.
    pub(crate) fn menu_item(&self, name: &str) -> Element<'_> {
        self.select(".action-menu");
        let submenus = "return [...document.querySelectorAll('.action-menu [aria-haspopup]')]
            .map((item) => item.textContent)";
        let submenus: Vec<String> =
            serde_json::from_value(self.evaluate(submenus)).unwrap_or_default();
        for submenu in submenus {
            if self.has("menuitem", name) {
                break;
            }
            self.find("menuitem", &submenu).click();
            let back = self.find("menuitem", "Back");
            if !self.has("menuitem", name) {
                back.click();
                self.find("menuitem", &submenu);
            }
        }
        self.find("menuitem", name)
    }

    /// Opens the menu of a node.
    pub(crate) fn open_menu(&self, node: &str) {
        self.open_menu_of(&format!("Node {node},"));
    }

    /// Opens the menu of the element whose accessible name starts with `name`.
    pub(crate) fn open_menu_of(&self, name: &str) {
        let target = self.find_by_prefix("button", name);
        self.flush_layout();
        if !self.names("menu").is_empty() {
            self.key(Key::Escape);
        }
        target.click();
        let opened = self.wait(|| (!self.names("menu").is_empty()).then_some(()));
        assert!(opened.is_some(), "the menu of {name} did not open");
    }

    /// Opens one of the [`PANELS`], or "Initial state", by its English name in any language.
    pub(crate) fn tab(&self, name: &str) {
        let id = name.to_lowercase().replace(' ', "-");
        let parent = match name {
            "Messages" | "Event log" | "Client history" => Some("events"),
            "Properties" | "Random tests" | "Model checker" => Some("check"),
            _ => None,
        };
        if !matches!(name, "Settings" | "Initial state" | "Script") {
            self.close_setup();
        } else if !self.is_setup_open() {
            self.select("#header-protocol #setup").click();
        }
        let tab = format!("#tab-{}", parent.unwrap_or(&id));
        self.select(&tab).click();
        self.select(&format!("{tab}[aria-selected=true]"));
        if parent.is_some() {
            self.select(&format!("#segment-{id}")).click();
            self.select(&format!("#segment-{id}[aria-pressed=true]"));
        }
        self.wait_until_settled();
        self.flush_effects();
    }

    fn is_setup_open(&self) -> bool {
        self.evaluate("return document.querySelector('#setup-panel') !== null") == json!(true)
    }

    /// Closes the Setup dialog if it is open.
    pub(crate) fn close_setup(&self) {
        if self.is_setup_open() {
            self.select(".dialog-head button").click();
            self.wait_until_dialog_is_removed();
        }
    }

    /// Chooses an item from the toolbar's More menu.
    pub(crate) fn more(&self, item: &str) {
        self.wait_until("menus to close", "return !document.querySelector('.action-menu')");
        self.find("button", "More").click();
        self.menu_item(item).click();
    }

    /// Selects `option` in the drop-down list named `list`.
    pub(crate) fn select_option(&self, list: &str, option: &str) {
        self.find("combobox", list);
        let script = "const [name, text] = arguments;
            const list = document.querySelector(`select[aria-label='${name}']`);
            list.value = [...list.options].find((option) => option.text === text).value;
            list.dispatchEvent(new Event('change', { bubbles: true }));";
        self.evaluate_with(script, vec![json!(list), json!(option)]);
    }

    /// Replaces the text in the field whose name starts with `name`, then moves the focus out of
    /// the field.
    pub(crate) fn fill(&self, name: &str, text: &str) {
        self.find_by_prefix("textbox", name).overwrite(text, Key::Tab);
    }

    /// Returns the text of the Setup dialog if it is open, or else of the side panel.
    pub(crate) fn panel_text(&self) -> String {
        let script = "return (document.querySelector('#setup-panel')
            ?? document.querySelector('[role=tabpanel]'))?.innerText";
        self.evaluate(script).as_str().unwrap_or_default().to_owned()
    }

    /// Waits until the side panel contains `text`.
    pub(crate) fn wait_for_panel_text(&self, text: &str) {
        let found = self.wait(|| self.panel_text().contains(text).then_some(()));
        assert!(found.is_some(), "the panel does not contain {text:?}:\n{}", self.panel_text());
    }

    /// Returns the visible text of the page.
    pub(crate) fn text(&self) -> String {
        self.evaluate("return document.body.innerText").as_str().unwrap_or_default().to_owned()
    }

    /// Waits until the page contains `text`.
    pub(crate) fn wait_for_text(&self, text: &str) {
        let shown = self.wait(|| self.text().contains(text).then_some(()));
        assert!(shown.is_some(), "the page does not show {text:?}:\n{}", self.text());
    }

    /// Waits until the app has removed the closed dialog from the DOM.
    pub(crate) fn wait_until_dialog_is_removed(&self) {
        self.wait_until("the dialog to be removed", "return !document.querySelector('dialog')");
    }

    /// Presses a key together with Shift.
    pub(crate) fn press_shifted(&self, key: Key) {
        self.press(&format!("{}{}", char::from(Key::Shift), char::from(key)));
    }

    /// Presses a special key.
    pub(crate) fn key(&self, key: Key) {
        self.press(&char::from(key).to_string());
    }

    /// Returns the focused element's `aria-label`, falling back to its text or tag name.
    pub(crate) fn focused_name(&self) -> String {
        let script = "const at = document.activeElement;
            return at.getAttribute('aria-label') || at.innerText || at.textContent || at.tagName";
        self.evaluate(script).as_str().unwrap_or_default().trim().to_owned()
    }

    /// Presses Tab until the focused element's name starts with `name`. Uses Shift+Tab if `back` is
    /// true.
    pub(crate) fn tab_to(&self, name: &str, back: bool) {
        const MAX_TAB_PRESSES: usize = 80;
        let mut visited = Vec::new();
        for _ in 0..MAX_TAB_PRESSES {
            match back {
                true => self.press_shifted(Key::Tab),
                false => self.key(Key::Tab),
            }
            let focused_name = self.focused_name();
            if focused_name.starts_with(name) {
                return;
            }
            visited.push(focused_name);
        }
        panic!("Tab never focused {name:?}; visited: {visited:?}");
    }
}
