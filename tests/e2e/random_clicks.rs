//! Clicks through the simulator and the editor at random while chunks arrive late, and fails on any
//! panic or uncaught error. In the lower tiers, a seed fixes the sequence of actions. The full
//! tier leaves timers, downloads and workers to the browser, and so tries new interleavings.

use quorate_test_tiers::by_tier;

use crate::page::PageBuilder;

const PAGES: [&str; 4] = [
    "#/lab?s=1.raft.n5~500.end",
    "#/lab?preset=raft/partition&stop=2",
    "#/editor",
    "#/editor/labs/broadcast/2",
];

/// Defines `act`, which performs one random action and returns a description of it. The last part
/// holds back each optional chunk until `act` releases it.
const RANDOM_USER: &str = "{
    let state = SEED;
    const below = (count) => {
        state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
        return Math.floor(state / 2 ** 32 * count);
    };
    const pick = (items) => items[below(items.length)];
    const held = [];
    const CONTROLS = 'button, summary, select, [type=checkbox], [type=radio], .node, .ace_content';
    const KEYS = [' ', 'ArrowLeft', 'ArrowRight', 'End', 'Enter', 'Escape', 'Home', 'PageDown'];

    window.act = () => {
        const scope = document.querySelector('dialog[open]')
            ?? (below(2) && document.querySelector('[role=menu]') || document);
        const isLoading = !document.querySelector('main.lab:not(.first-picture)');
        if (isLoading || below(12) === 0) held.splice(0).forEach((release) => release());
        const target = pick([...scope.querySelectorAll(CONTROLS)]
            .filter((it) => it.checkVisibility() && !it.disabled));
        if (!target) return 'nothing';
        let action = 'click';
        if (target.matches('.ace_content')) {
            action = pick(['{', 'this.', '// note', 'fn on_start() { throw 1; }']);
            target.closest('.ace_editor').env?.editor.execCommand('insertstring', action);
        } else if (target.matches('select')) {
            action = target.selectedIndex = below(target.length);
            target.dispatchEvent(new Event('change', { bubbles: true }));
        } else if (target.matches('.node') || below(6) === 0) {
            action = pick(KEYS);
            target.focus();
            target.dispatchEvent(new KeyboardEvent('keydown', { key: action, bubbles: true }));
        } else {
            target.click();
        }
        return `${action}: ${target.ariaLabel ?? target.textContent.slice(0, 30)}`;
    };

    // Downloads, printing and file dialogs would leave the page.
    window.print = HTMLAnchorElement.prototype.click = () => {};
    addEventListener('click', (it) => it.target.type === 'file' && it.preventDefault(), true);

    // The editor page appears only after all of its chunks have loaded.
    const late = location.hash.startsWith('#/editor')
        ? /_(sources|assignments)\\.wasm$/
        : /_(tools|lists|catalog|rest|sources|assignments|interpreter|editor)\\.wasm$/;
    const realFetch = fetch;
    window.fetch = async (url, ...options) => {
        if (late.test(url)) await new Promise((release) => held.push(release));
        return realFetch(url, ...options);
    };
    const append = Node.prototype.appendChild;
    HTMLHeadElement.prototype.appendChild = function (node) {
        if (node.src) held.push(() => append.call(this, node));
        return node.src ? node : append.call(this, node);
    };
}";

/// Defines `passTime`, which lets 100 ms pass, and returns once the page has nothing left to do.
const FIXED_TIMING: &str = "{
    let now = 0;
    performance.now = () => now;

    const [schedule, cancel] = [setTimeout, clearTimeout];
    const timers = new Map();
    let lastId = 1e9;
    window.setTimeout = (work, delay) => {
        if (!delay) return schedule(work);
        timers.set(++lastId, { work, due: now + delay });
        return lastId;
    };
    window.clearTimeout = (id) => timers.delete(id) || cancel(id);

    let pendingLoads = 0;
    const track = (load) => (pendingLoads++, load.finally(() => pendingLoads--));
    const LOADERS = [
        [window, 'fetch'], [Response.prototype, 'arrayBuffer'], [Response.prototype, 'json'],
        [WebAssembly, 'compile'], [WebAssembly, 'instantiate'],
    ];
    for (const [owner, name] of LOADERS) {
        const start = owner[name];
        owner[name] = function (...options) { return track(start.apply(this, options)); };
    }
    const trackElement = (node) => {
        if (!node.matches?.('link[href^=styles_], script[src^=ace]')) return;
        track(new Promise((resolve) => node.addEventListener('load', resolve)));
    };
    new MutationObserver((changes) => changes.forEach((it) => it.addedNodes.forEach(trackElement)))
        .observe(document, { subtree: true, childList: true });

    // Nothing can fix the moment at which a worker replies, so these never do.
    window.Worker = class { postMessage() {} terminate() {} };

    const settle = async () => {
        let wasLoading;
        do {
            wasLoading = pendingLoads > 0;
            await settleApp(1);
        } while (wasLoading || pendingLoads > 0);
    };
    window.passTime = async () => {
        await settle();
        now += 100;
        for (const [id, { work, due }] of [...timers]) {
            if (due <= now && timers.delete(id)) work();
        }
        await playFrames(1);
        await settle();
    };
}";

const REAL_TIMING: &str = "window.passTime = () => playFrames(1);";

#[test]
fn random_clicks_cause_no_panic() {
    for seed in 0..PAGES.len() * by_tier(1, 7) {
        let url = PAGES[seed % PAGES.len()];
        let builder = PageBuilder::new(url)
            .with_script(by_tier(FIXED_TIMING, REAL_TIMING))
            .with_script(&RANDOM_USER.replace("SEED", &seed.to_string()));
        let page = if seed % 3 == 1 { builder.phone() } else { builder }.open();
        page.select(".scrubber");
        page.evaluate("return passTime()");
        let mut history = Vec::new();
        for _ in 0..by_tier(40, 250) {
            let act = "const action = act(); return passTime().then(() => action)";
            history.push(page.evaluate(act).to_string());
            // The browser also warns about actions that need a real click, such as full screen.
            let mut errors = page.take_console();
            errors.retain(|line| line.contains("SEVERE"));
            assert!(errors.is_empty(), "seed {seed}: {errors:#?}\nafter {}", history.join("\n"));
        }
        println!("seed {seed}: {}", history.join(" "));
        history.sort();
        history.dedup();
        assert!(history.len() > 10, "seed {seed} got stuck: {history:?}");
    }
}
