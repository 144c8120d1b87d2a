//! Browser automation helpers.
//!
//! All calls block until complete and panic on failure.

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::future::Future;
use std::net::{Ipv4Addr, TcpListener};
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex};

use fantoccini::Client;
use fantoccini::actions::{InputSource, KeyAction, KeyActions};
use fantoccini::error::CmdError;
use fantoccini::wd::{WebDriverCompatibleCommand, WindowHandle};
use quorate_tests::repository;
use serde_json::{Value, json};
use static_server::{Fault, Outage, Site};
use tokio::runtime::{self, Runtime};
use tokio::sync::oneshot;

use crate::browser::Tab;
use crate::clock::VIRTUAL_CLOCK;
use crate::driver::{BrowserOptions, Engine};
use crate::element::{Element, Locator};
use crate::settle::TRACK_TIMERS;
use crate::tiers::{is_smoke_test, site_dir};

/// Special keys for [`Page::press`]: `Key::PageDown`, `Key::Escape`, …
#[allow(unused_imports, reason = "not every test uses every helper")]
pub(crate) use fantoccini::key::Key;

/// The app's base path on the test server.
const BASE_PATH: &str = "/any/path/quorate";
const NO_SERVICE_WORKER: &str = "try { navigator.serviceWorker.register = () => {}; } catch {}";
/// Makes the browser's random source deterministic, so that new runs get the same seeds.
const FIXED_SEEDS: &str = "{
    let state = 1;
    const next = () => (state = (Math.imul(state, 1664525) + 1013904223) >>> 0) >>> 24;
    crypto.getRandomValues = (bytes) => (bytes.set(bytes.map(next)), bytes);
}";

/// Browser and server configuration. Call [`PageBuilder::open`] to load the page.
#[derive(Clone, Debug)]
pub(crate) struct PageBuilder {
    target: String,
    site: Option<PathBuf>,
    size: (u32, u32),
    color_scheme: &'static str,
    motion_preference: &'static str,
    browser: BrowserOptions,
    pages: BTreeMap<String, String>,
    allows_any_origin: bool,
    compresses: bool,
    uses_service_worker: bool,
    uses_real_time: bool,
    faults: Vec<Fault>,
    init_script: String,
}

#[allow(dead_code, reason = "not every test uses every helper")]
impl PageBuilder {
    /// Creates a builder for a URL relative to the app, such as `""`, `"#/lab?s=…"` or
    /// `"?embed=1#/lab"`. A target that starts with `/` is relative to the server root; see
    /// [`PageBuilder::with_page`].
    ///
    /// By default, the page uses a laptop-sized viewport, the light theme and English, with
    /// animations enabled.
    pub(crate) fn new(target: &str) -> PageBuilder {
        PageBuilder {
            target: target.to_owned(),
            site: None,
            size: (1280, 800),
            color_scheme: "light",
            motion_preference: "no-preference",
            browser: BrowserOptions {
                engine: Engine::Chromium,
                languages: "en-US,en",
                reuses_renderer: true,
            },
            pages: BTreeMap::new(),
            allows_any_origin: true,
            compresses: false,
            uses_service_worker: false,
            uses_real_time: false,
            faults: Vec::new(),
            init_script: String::new(),
        }
    }

    /// Serves this directory instead of `dist/`.
    pub(crate) fn with_site(self, directory: PathBuf) -> PageBuilder {
        assert!(directory.exists(), "{} is missing; run `.ci/run`", directory.display());
        PageBuilder { site: Some(directory), ..self }
    }

    /// Sets the viewport size in CSS pixels.
    pub(crate) fn size(self, width: u32, height: u32) -> PageBuilder {
        PageBuilder { size: (width, height), ..self }
    }

    /// Uses the viewport of a phone in portrait orientation.
    pub(crate) fn phone(self) -> PageBuilder {
        self.size(360, 740)
    }

    /// Emulates `prefers-color-scheme: dark`.
    pub(crate) fn dark(self) -> PageBuilder {
        PageBuilder { color_scheme: "dark", ..self }
    }

    /// Emulates `prefers-reduced-motion: reduce`.
    pub(crate) fn reduced_motion(self) -> PageBuilder {
        PageBuilder { motion_preference: "reduce", ..self }
    }

    /// Sets Chinese as the preferred language.
    pub(crate) fn chinese(mut self) -> PageBuilder {
        self.browser.languages = "zh-CN,zh,en";
        self
    }

    /// Selects the browser. Only Chromium supports emulation, initial scripts, the console and
    /// finding elements by role.
    pub(crate) fn engine(mut self, engine: Engine) -> PageBuilder {
        self.browser.engine = engine;
        self
    }

    /// Prepares for a measurement: playback in real time, and a new renderer process, so that
    /// earlier pages cannot affect it.
    pub(crate) fn isolated(mut self) -> PageBuilder {
        self.browser.reuses_renderer = false;
        PageBuilder { uses_real_time: true, ..self }
    }

    /// Serves an extra page at an absolute path, such as a course page that embeds the app.
    pub(crate) fn with_page(mut self, path: &str, html: &str) -> PageBuilder {
        self.pages.insert(path.to_owned(), html.to_owned());
        self
    }

    /// Omits the CORS headers.
    pub(crate) fn without_cors(self) -> PageBuilder {
        PageBuilder { allows_any_origin: false, ..self }
    }

    /// Enables compression on the server. Off by default because it is slow.
    pub(crate) fn compressed(self) -> PageBuilder {
        PageBuilder { compresses: true, ..self }
    }

    /// Enables the service worker. Off by default because precaching slows down short tests.
    pub(crate) fn with_service_worker(self) -> PageBuilder {
        PageBuilder { uses_service_worker: true, ..self }
    }

    /// Injects a server fault.
    pub(crate) fn with_fault(mut self, fault: Fault) -> PageBuilder {
        self.faults.push(fault);
        self
    }

    /// Responds to the first request with a stale page whose scripts no longer exist on the server.
    pub(crate) fn with_stale_page(self) -> PageBuilder {
        let page = fs::read_to_string(dist_dir().join("index.html"))
            .expect("index.html should be readable");
        let (_, name) =
            page.split_once(";js=").expect("index.html should reference the main script");
        let (name, _) = name.split_once(".js").expect("the script name should end in .js");
        let page = page.replace(name, "web-of-before");
        self.with_fault(Fault::StalePage(format!("{BASE_PATH}/"), page))
    }

    /// Runs a script in every document before the document's own scripts.
    pub(crate) fn with_script(self, script: &str) -> PageBuilder {
        PageBuilder { init_script: format!("{}\n{script}", self.init_script), ..self }
    }

    /// Opens the page in a new tab and returns once the document has loaded. The app may still be
    /// starting; methods such as [`Page::find`] wait for it.
    pub(crate) fn open(self) -> Page {
        let (path, pages, faults) = (BASE_PATH.to_owned(), self.pages.clone(), self.faults.clone());
        let site = Site {
            folder: self.site.clone().unwrap_or_else(site_dir),
            path,
            pages,
            allows_any_origin: self.allows_any_origin,
            compresses: self.compresses,
            faults,
            outage: Arc::default(),
        };
        let outage = Arc::clone(&site.outage);
        let (origin, server) = serve(site);

        let (tab, server) = (Tab::open(self.browser), RefCell::new(Some(server)));
        let page = Page { tab, server, outage, builder: self.clone() };
        if page.has_devtools() {
            // The browser is reused, and can log messages while it closes the previous test's tab.
            page.take_console();
            page.prepare_tab();
        } else {
            page.block_on(page.client().set_window_size(self.size.0, self.size.1));
        }
        match self.target.starts_with('/') {
            true => page.navigate(&format!("{origin}{}", self.target)),
            false => page.navigate(&format!("{origin}{BASE_PATH}/{}", self.target)),
        }
        page
    }

    /// The target's fragment, including its `#`.
    pub(crate) fn fragment(&self) -> &str {
        self.target.find('#').map_or("", |start| &self.target[start..])
    }

    /// True if `page` differs from this builder's only in what can change without loading the app
    /// again: the fragment, the size and the emulated preferences.
    pub(crate) fn can_open_in(&self, page: &Page) -> bool {
        let loaded = &page.builder;
        let [own_query, loaded_query] = [self, loaded].map(|it| it.target.split('#').next());
        let has_usual_server = |builder: &PageBuilder| {
            builder.site.is_none() && builder.pages.is_empty() && builder.faults.is_empty()
        };
        own_query == loaded_query
            && self.init_script == loaded.init_script
            && self.browser == loaded.browser
            && has_usual_server(self)
            && has_usual_server(loaded)
    }
}

/// The directory of the production build.
pub(crate) fn dist_dir() -> PathBuf {
    assert!(!is_smoke_test(), "a smoke test must not need the production build");
    let directory = repository().join("dist");
    assert!(directory.join("index.html").exists(), "build the site first: cargo xtask build");
    directory
}

/// Resolves a path relative to Cargo's target directory.
pub(crate) fn target(relative_path: &str) -> PathBuf {
    Path::new(env!("CARGO_TARGET_TMPDIR")).with_file_name(relative_path)
}

/// A handle that stops the server when dropped.
type ServerHandle = oneshot::Sender<()>;

/// Serves a site on a free port, and returns its origin.
fn serve(site: Site) -> (String, ServerHandle) {
    let (server, shutdown) = oneshot::channel();
    let listener = listen_on_new_port();
    listener.set_nonblocking(true).expect("failed to set non-blocking mode");
    let origin = format!("http://{}", listener.local_addr().expect("the listener is bound"));
    #[allow(
        clippy::disallowed_methods,
        reason = "the browser makes requests while the test waits"
    )]
    std::thread::spawn(move || {
        let runtime = runtime::Builder::new_current_thread().enable_all().build();
        runtime.expect("failed to build the runtime").block_on(async {
            let listener = tokio::net::TcpListener::from_std(listener)
                .expect("failed to register the listener");
            tokio::select! {
                served = site.serve(listener) => served.expect("the server failed"),
                _ = shutdown => {}
            }
        });
    });
    (origin, server)
}

/// Binds a port that no earlier test has used, so that browser storage starts empty.
pub(crate) fn listen_on_new_port() -> TcpListener {
    static PORTS: Mutex<BTreeSet<u16>> = Mutex::new(BTreeSet::new());
    loop {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).expect("failed to bind a port");
        let port = listener.local_addr().expect("the listener is bound").port();
        if PORTS.lock().expect("mutex poisoned").insert(port) {
            return listener;
        }
    }
}

/// An open page. Dropping it closes the tab and fails the test if the browser console is not empty.
/// Use [`Page::take_console`] to consume expected messages.
#[derive(Debug)]
pub(crate) struct Page {
    tab: Tab,
    server: RefCell<Option<ServerHandle>>,
    outage: Arc<Mutex<Option<Outage>>>,
    builder: PageBuilder,
}

#[allow(dead_code, reason = "not every test uses every helper")]
impl Page {
    pub(crate) fn client(&self) -> &Client {
        &self.tab.browser().client
    }

    pub(crate) fn runtime(&self) -> &Runtime {
        &self.tab.browser().runtime
    }

    pub(crate) fn has_devtools(&self) -> bool {
        self.tab.browser().options.engine == Engine::Chromium
    }

    fn prepare_tab(&self) {
        let builder = &self.builder;
        let worker_stub = if builder.uses_service_worker { "" } else { NO_SERVICE_WORKER };
        let clock = if builder.uses_real_time { "" } else { VIRTUAL_CLOCK };
        let source =
            [FIXED_SEEDS, TRACK_TIMERS, clock, worker_stub, &builder.init_script].join("\n");
        self.devtools("Page.addScriptToEvaluateOnNewDocument", json!({ "source": source }));
        // Unlike the headless shell, full Chromium opens a new tab without focus, and an unfocused
        // page receives no focus events.
        self.devtools("Emulation.setFocusEmulationEnabled", json!({ "enabled": true }));
        self.emulate(builder);
    }

    /// Applies a builder's size and its preferences for colors and motion.
    pub(crate) fn emulate(&self, builder: &PageBuilder) {
        let (width, height) = builder.size;
        self.resize(width, height);
        self.devtools(
            "Emulation.setEmulatedMedia",
            json!({ "features": [
                { "name": "prefers-color-scheme", "value": builder.color_scheme },
                { "name": "prefers-reduced-motion", "value": builder.motion_preference },
            ] }),
        );
    }

    /// Resizes the viewport, in CSS pixels.
    pub(crate) fn resize(&self, width: u32, height: u32) {
        self.devtools(
            "Emulation.setDeviceMetricsOverride",
            json!({ "width": width, "height": height, "deviceScaleFactor": 1, "mobile": false }),
        );
    }

    // ---- Navigation

    /// Navigates to an absolute URL.
    pub(crate) fn navigate(&self, url: &str) {
        self.block_on(self.client().goto(url));
    }

    /// Follows a link within the app, such as `#/gallery`.
    pub(crate) fn go_to(&self, fragment: &str) {
        self.evaluate_with("location.hash = arguments[0]", vec![json!(fragment)]);
    }

    /// Continues in a new tab of the same browser, and returns the previous tab.
    pub(crate) fn open_tab(&self, fragment: &str) -> WindowHandle {
        let (previous, url) = (self.block_on(self.client().window()), self.url());
        self.switch_to_tab(self.block_on(self.client().new_window(true)).handle);
        self.prepare_tab();
        self.navigate(&format!("{}{fragment}", url.split('#').next().unwrap_or_default()));
        previous
    }

    /// Continues in another tab, and returns the previous one.
    pub(crate) fn switch_to_tab(&self, tab: WindowHandle) -> WindowHandle {
        let previous = self.block_on(self.client().window());
        self.block_on(self.client().switch_to_window(tab));
        previous
    }

    /// Closes this tab, and continues in another.
    pub(crate) fn close_tab(&self, next: WindowHandle) {
        self.block_on(self.client().close_window());
        self.block_on(self.client().switch_to_window(next));
    }

    /// Reloads the page.
    pub(crate) fn reload(&self) {
        self.flush_effects();
        self.block_on(self.client().refresh());
    }

    /// Shuts down the server permanently.
    pub(crate) fn stop_server(&self) {
        self.server.take();
    }

    /// Starts or ends a server outage.
    pub(crate) fn set_outage(&self, outage: Option<Outage>) {
        *self.outage.lock().expect("mutex poisoned") = outage;
    }

    /// The current URL.
    pub(crate) fn url(&self) -> String {
        self.block_on(self.client().current_url()).into()
    }

    /// The title of the document.
    pub(crate) fn title(&self) -> String {
        self.block_on(self.client().title())
    }

    /// Switches to the iframe at `index`. This affects [`Page::evaluate`], [`Page::select`] and the
    /// wait methods that call them. [`Page::find`] always searches the top-level document.
    pub(crate) fn enter_frame(&self, index: u16) {
        self.block_on(self.client().enter_frame(index));
    }

    /// Returns from an iframe to its host page.
    pub(crate) fn leave_frame(&self) {
        self.block_on(self.client().enter_parent_frame());
    }

    // ---- Element lookup

    /// Waits for an element with this role and exact accessible name, such as `("button", "Play")`
    /// or `("button", "Client X, idle")`.
    pub(crate) fn find(&self, role: &str, name: &str) -> Element<'_> {
        Element::locate(self, Locator::Name { role: role.to_owned(), name: name.to_owned() })
    }

    /// Like [`Page::find`], but matches a prefix of the name.
    pub(crate) fn find_by_prefix(&self, role: &str, prefix: &str) -> Element<'_> {
        Element::locate(self, Locator::Prefix { role: role.to_owned(), prefix: prefix.to_owned() })
    }

    /// True if an element with this role and accessible name exists. Does not wait.
    pub(crate) fn has(&self, role: &str, name: &str) -> bool {
        !self.query_accessibility_tree(role, Some(name)).is_empty()
    }

    /// Waits until no element has this role and accessible name.
    pub(crate) fn wait_until_gone(&self, role: &str, name: &str) {
        let gone = self.wait(|| (!self.has(role, name)).then_some(()));
        assert!(gone.is_some(), "{role} {name:?} is still present");
    }

    /// The accessible names of all elements with this role, in document order. Does not wait.
    pub(crate) fn names(&self, role: &str) -> Vec<String> {
        self.query_accessibility_tree(role, None).into_iter().map(|found| found.name).collect()
    }

    /// Waits for the first element that matches a CSS selector. Prefer [`Page::find`] if the
    /// element has an accessible name.
    ///
    /// Ignores the loading preview and the hidden static home page, because the app replaces both
    /// when it mounts.
    pub(crate) fn select(&self, css: &str) -> Element<'_> {
        Element::locate(self, Locator::Css(css.to_owned()))
    }

    /// The exposed nodes with this role and, if given, this name.
    pub(crate) fn query_accessibility_tree(
        &self,
        role: &str,
        name: Option<&str>,
    ) -> Vec<AccessibilityNode> {
        // A still lies beside the body, and its links and headings must not pass for the app's.
        // Otherwise, start at the root, because a modal dialog takes the body out of the tree.
        let start = "document.querySelector(':root > div') ? document.body : document";
        let start = self.try_devtools("Runtime.evaluate", json!({ "expression": start }));
        let mut query =
            json!({ "objectId": start.unwrap_or_default()["result"]["objectId"], "role": role });
        if let Some(name) = name {
            query["accessibleName"] = json!(name);
        }
        // There is no accessibility tree during navigation. The caller retries.
        let found = self.try_devtools("Accessibility.queryAXTree", query).unwrap_or_default();
        let nodes = found["nodes"].as_array().cloned().unwrap_or_default();
        let exposed_nodes = nodes.iter().filter(|node| node["ignored"] != json!(true));
        let found = exposed_nodes.filter_map(|node| {
            Some(AccessibilityNode {
                node: node["backendDOMNodeId"].as_u64()?,
                name: node["name"]["value"].as_str().unwrap_or_default().to_owned(),
            })
        });
        found.collect()
    }

    // ---- Input and scripts

    /// Sends text or special keys ([`Key`]) to the focused element. If `keys` contains Shift, it is
    /// held down until the last key has been sent.
    pub(crate) fn press(&self, keys: &str) {
        let (down, up) = (|value| KeyAction::Down { value }, |value| KeyAction::Up { value });
        let is_shift = |key: &char| *key == char::from(Key::Shift);
        let strokes = keys.chars().map(|key| [Some(down(key)), (!is_shift(&key)).then(|| up(key))]);
        let key_events = strokes.flatten().flatten().chain(keys.chars().filter(is_shift).map(up));
        let actions = key_events.fold(KeyActions::new("keyboard".to_owned()), KeyActions::then);
        self.flush_effects();
        self.block_on(self.client().perform_actions(actions));
        self.flush_effects();
    }

    /// Drags the mouse along `path`, pressing at the first point and releasing at the last.
    /// `modifiers` is a DevTools bit mask: [`Page::SHIFT`] or 0.
    pub(crate) fn drag(&self, path: &[(f64, f64)], modifiers: u32) {
        let mouse = |kind, point| self.mouse(kind, point, modifiers);
        let (Some(first), Some(last)) = (path.first(), path.last()) else { return };
        mouse("mousePressed", *first);
        path.iter().skip(1).for_each(|point| mouse("mouseMoved", *point));
        mouse("mouseReleased", *last);
    }

    /// Sends one event of a drag: `mousePressed`, `mouseMoved` or `mouseReleased`.
    pub(crate) fn mouse(&self, kind: &str, (x, y): (f64, f64), modifiers: u32) {
        let event = json!({
            "type": kind, "x": x, "y": y, "button": "left", "buttons": 1, "clickCount": 1,
            "modifiers": modifiers,
        });
        self.devtools("Input.dispatchMouseEvent", event);
    }

    /// The Shift modifier for [`Page::drag`].
    pub(crate) const SHIFT: u32 = 8;

    /// Runs `script` in the page as the body of a JavaScript function, and returns its result.
    pub(crate) fn evaluate(&self, script: &str) -> Value {
        self.evaluate_with(script, Vec::new())
    }

    /// Like [`Page::evaluate`], but passes `arguments` to the script.
    pub(crate) fn evaluate_with(&self, script: &str, arguments: Vec<Value>) -> Value {
        // If the script uses the scripting API, wait for the API, which loads after the panels.
        if script.contains("window.quorate.") || script.contains(" quorate.") {
            self.poll_until("the scripting API", "return 'quorate' in window");
        }
        self.block_on(self.client().execute(script, arguments))
    }

    /// Like [`Page::evaluate`], but the script returns its result by calling its last argument.
    pub(crate) fn evaluate_async(&self, script: &str) -> Value {
        self.block_on(self.client().execute_async(script, Vec::new()))
    }

    /// Sends a Chrome DevTools Protocol command.
    pub(crate) fn devtools(&self, command: &str, parameters: Value) -> Value {
        self.try_devtools(command, parameters).unwrap_or_else(|error| panic!("{command}: {error}"))
    }

    pub(crate) fn try_devtools(&self, command: &str, parameters: Value) -> Result<Value, CmdError> {
        let body = json!({ "cmd": command, "params": parameters });
        let command = VendorCommand { path: "goog/cdp/execute", body };
        self.runtime().block_on(self.client().issue_cmd(command))
    }

    // ---- Checks

    /// Saves a screenshot as `target/e2e/NAME.png` and returns the path.
    pub(crate) fn screenshot(&self, name: &str) -> PathBuf {
        let folder = target("e2e");
        let file = folder.join(format!("{name}.png"));
        let png = self.block_on(self.client().screenshot());
        let saved = fs::create_dir_all(folder).and_then(|()| fs::write(&file, png));
        saved.unwrap_or_else(|error| panic!("{}: {error}", file.display()));
        file
    }

    /// Asserts that axe-core finds no violations of its WCAG 2.2 AA and best-practice rules.
    pub(crate) fn assert_accessible(&self) {
        self.flush_layout();
        let file = target("tools/javascript/node_modules/axe-core/axe.min.js");
        let axe = fs::read_to_string(&file).expect("axe-core is missing; run `.ci/run`");
        if self.evaluate("return 'axe' in window") == false {
            self.evaluate(&axe);
        }
        let script = "
            const done = arguments[arguments.length - 1];
            const tags = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'];
            // An open menu may cover part of a link, which its backdrop makes unclickable anyway.
            const clickable = document.querySelector('.menu-backdrop')?.parentElement ?? document;
            // A shape's name words the drawn state in its own order. The self-assessment says so.
            const isExempt = (id, element) =>
                id === 'target-size' && !clickable.contains(element) ||
                id === 'label-content-name-mismatch' && element.matches('svg g[role=button]');
            const applies = ({ id, nodes }) => nodes.some(({ element }) => !isExempt(id, element));
            // Without `resultTypes`, axe also computes a selector for every element that passes.
            const options = { runOnly: tags, resultTypes: ['violations'], elementRef: true };
            axe.run(document, options).then(
                ({ violations }) => done(violations.filter(applies).map(({ id, help, nodes }) =>
                    `${id}: ${help}\\n` + nodes.map(({ html }) => `    ${html}`).join('\\n'))),
                (error) => done([String(error)]));";
        let violations = self.block_on(self.client().execute_async(script, Vec::new()));
        let violations: Vec<&str> =
            violations.as_array().into_iter().flatten().filter_map(Value::as_str).collect();
        assert!(violations.is_empty(), "accessibility violations:\n{}", violations.join("\n"));
    }

    pub(crate) fn assert_console_is_empty(&self) {
        let console = self.take_console();
        assert!(console.is_empty(), "unexpected console output:\n{}", console.join("\n"));
    }

    /// Returns the browser's console messages and clears them.
    pub(crate) fn take_console(&self) -> Vec<String> {
        let command = VendorCommand { path: "se/log", body: json!({ "type": "browser" }) };
        let entries = self.block_on(self.client().issue_cmd(command));
        let line = |entry: &Value| format!("{} {}", entry["level"], entry["message"]);
        entries.as_array().into_iter().flatten().map(line).collect()
    }

    /// Blocks on a WebDriver command and panics on error.
    fn block_on<T>(&self, command: impl Future<Output = Result<T, CmdError>>) -> T {
        self.runtime().block_on(command).unwrap_or_else(|error| panic!("WebDriver error: {error}"))
    }
}

impl Drop for Page {
    fn drop(&mut self) {
        let failed = std::thread::panicking();
        if !failed && self.has_devtools() {
            self.assert_console_is_empty();
        }
    }
}

/// A node of the accessibility tree.
#[derive(Debug)]
pub(crate) struct AccessibilityNode {
    pub(crate) node: u64,
    pub(crate) name: String,
}

/// A ChromeDriver extension to the WebDriver protocol.
#[derive(Debug)]
struct VendorCommand {
    path: &'static str,
    body: Value,
}

impl WebDriverCompatibleCommand for VendorCommand {
    fn endpoint(
        &self,
        base: &url::Url,
        session: Option<&str>,
    ) -> Result<url::Url, url::ParseError> {
        base.join(&format!("session/{}/{}", session.unwrap_or_default(), self.path))
    }

    fn method_and_body(&self, _: &url::Url) -> (http::Method, Option<String>) {
        (http::Method::POST, Some(self.body.to_string()))
    }
}
