//! Clicks, double-clicks, fills in fields, undoes and reloads at random, and checks that the page
//! keeps the user's work:
//!
//! 1. A reload changes nothing, even right after a gesture.
//! 2. What is shown is what is used.
//! 3. One gesture is one reversible step.
//! 4. Opening a search hit, a replay or a preview changes nothing that is stored.
//!
//! The player's own random tests check the same for many more runs, as far as that needs no page.

use quorate_test_tiers::{by_tier, seeds};
use serde_json::Value;

use crate::editor::{paste, wait_for_initial_code};
use crate::looking::FAILS_AFTER_RESTART;
use crate::page::{Page, PageBuilder};

const GESTURES_PER_ROUND: usize = 8;

/// Defines `user`. Its methods throw if an invariant is violated.
const RANDOM_USER: &str = r#"{
    let state;
    const below = (count) => {
        state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
        return Math.floor(state / 2 ** 32 * count);
    };
    const pick = (items) => items[below(items.length)];
    const one = (css) => document.querySelector(css);
    const isVisible = (it) => it.checkVisibility({ visibilityProperty: true });
    const all = (css) => [...document.querySelectorAll(css)].filter(isVisible);
    const name = (it) => it.ariaLabel ?? (it.labels?.[0]?.firstChild ?? it).textContent.trim();
    const button = (text) => all('button').find((it) => name(it) === text);
    const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
    const settle = () => settleApp(2);
    // Resolves to what `find` returns. `describe` words the failure if that never happens.
    const appears = async (find, describe = () => `timed out waiting for ${find}`) => {
        for (const start = performance.now(); !find(); await sleep(25)) {
            if (performance.now() - start > 90000) throw describe();
            await playUnlessBusy();
        }
        await settle();
        return find();
    };
    const log = (line) => sessionStorage.gestures = `${sessionStorage.gestures ?? ''}\n${line}`;
    const isSame = (left, right) => JSON.stringify(left) === JSON.stringify(right);
    const mismatch = (invariant, actual, expected) =>
        `${invariant}:\n   found ${JSON.stringify(actual)}\nexpected ${JSON.stringify(expected)}`;
    const expect = (invariant, actual, expected) => {
        if (!isSame(actual, expected)) throw mismatch(invariant, actual, expected);
    };

    const storedDraft = () => localStorage['quorate-assignment-draft'] ?? '';
    const script = () => (window.quorate?.script() ?? '').replace(/^\S+ end$\n?/m, '');
    const work = () => ({
        script: one('.workspace') ? '' : script(),
        faults: all('.fault-list li').map((it) => it.textContent),
        // The ID of an item stays used after an undo.
        draft: storedDraft().replace(/^.*deleted.*\n/m, ''),
        isEditing: one('.lesson-editor') !== null,
    });
    const expectWork = async (invariant, expected) => {
        await appears(() => isSame(work(), expected), () => mismatch(invariant, work(), expected));
        expect(invariant, work(), expected);
    };

    const click = async (target, detail = 1) => {
        target.focus();
        target.dispatchEvent(new MouseEvent('click', { bubbles: true, cancelable: true, detail }));
        await settle();
    };
    // The second click hits whatever has moved under the pointer.
    const doubleClick = async (target) => {
        target.scrollIntoView({ block: 'center' });
        const { x, y, width, height } = target.getBoundingClientRect();
        const [left, top] = [scrollX, scrollY];
        await click(target);
        scrollTo(left, top);
        const second = document.elementFromPoint(x + width / 2, y + height / 2)?.closest('button');
        if (second) await click(second, 2);
    };
    const fill = async (field, text) => {
        log(`fill ${name(field)}: ${text}`);
        field.focus();
        field.value = text;
        for (const type of ['input', 'change']) {
            field.dispatchEvent(new Event(type, { bubbles: true }));
            await settle();
        }
        field.blur();
    };
    const choose = async (list, index) => {
        log(`choose ${name(list)}: ${list.options[index].text}`);
        list.selectedIndex = index;
        list.dispatchEvent(new Event('change', { bubbles: true }));
        await settle();
    };
    const press = async (key, ctrlKey) => {
        if (ctrlKey) document.activeElement.blur();
        const options = { key, ctrlKey, bubbles: true, cancelable: true };
        document.activeElement.dispatchEvent(new KeyboardEvent('keydown', options));
        await settle();
    };
    const closePopups = async () => {
        if (one('.action-menu')) await press('Escape');
        if (one('dialog[open]')) await click(one('.dialog-head button'));
    };

    const AREAS = '.tool-row, .node-stepper, .lesson-editor ol, .item-list, .add-item';
    const areas = () => sessionStorage.areas ?? AREAS;
    const CONTROLS = 'button, select, textarea, input';
    // These change the run's mode or view, or are part of the checks.
    const SKIPPED = /^(Undo|Redo|More|Partition|Custom request|Browse|Paste)/;
    // Each click on these counts, however fast the user clicks.
    const REPEATABLE = /^(Write|Restart with)/;
    const FAULTS = /^(Crash|Isolate|Restart|Partition into groups of)/;
    const TEXTS = ['1', '2', '3', '4', '30', '1,500', 'two'];

    // Returns false for a gesture that is not meant to be undone.
    const gesture = async () => {
        const branches = one('.branches select');
        if (branches && below(4) === 0) {
            await choose(branches, below(branches.length));
            return false;
        }
        if (window.quorate && !one('.lesson-editor') && below(4) === 0) {
            log('seek');
            await quorate.seek(300 + below(900));
            await settle();
            return false;
        }
        if (button('More') && !one('.lesson-editor') && below(3) === 0) {
            await click(button('More'));
            const item = pick(all('[role=menuitem]').filter((it) => FAULTS.test(name(it))));
            log(`menu ${item && name(item)}`);
            if (item) await click(item);
            return true;
        }
        const controls = all(`:is(${areas()}) :is(${CONTROLS})`);
        const target = pick(controls.filter((it) => !SKIPPED.test(name(it))));
        if (target.matches('select')) {
            await choose(target, below(target.length));
        } else if (target.matches('textarea, [type=text]')) {
            await fill(target, pick(TEXTS));
        } else if (target.matches('button') && !REPEATABLE.test(name(target)) && below(2)) {
            log(`double-click ${name(target)}`);
            await doubleClick(target);
        } else {
            log(`click ${name(target)}`);
            await click(target);
        }
        return true;
    };

    const invalidField = () => one('input[aria-invalid=true]:invalid');
    const expectFocusOn = (field) => expect('an invalid field must get the focus',
        document.activeElement === field && field.isConnected, true);

    const startNewRun = async () => {
        const open = async () => {
            await click(one('#setup'));
            await appears(() => button('Start new run'));
            return all('dialog input[type=text]');
        };
        const values = (fields) => fields.map((it) => `${name(it)}: ${it.value}`);
        const protocols = () => script().match(/\b(raft|zab)\b/g);
        const before = protocols();
        const isCommon = (it) => /^(Nodes|Clients|Seed|Loss rate)/.test(name(it));
        const fields = await open();
        for (let count = 0; count < 3; count++) {
            await fill(pick(fields.filter(isCommon)), pick(TEXTS));
        }
        const [shown, invalid] = [values(fields), invalidField()];
        const isRejected = one('.new-run-footer [role=alert]') !== null;
        log('Start new run');
        await click(button('Start new run'));
        if (invalid) expectFocusOn(invalid);
        if (invalid || isRejected) return closePopups();

        await appears(() => !one('dialog[open]') && quorate.state().time < 300);
        expect('the new run must open', /Could not open/.test(one('.notices').textContent), false);
        expect('the protocols must stay', protocols(), before);
        await quorate.pause();
        await quorate.seek(0);
        expect('the run must start with the values shown', values(await open()), shown);
        await closePopups();
    };

    const share = async () => {
        const items = all('.item-list > li');
        const index = items.findIndex((it) => it.matches('.is-expanded'));
        const marks = all('.choice-row > input');
        const marked = marks.flatMap((it, index) => (it.checked ? [index + 1] : []));
        if (marks.length > 0) {
            const key = storedDraft().split('[[item]]')[index + 1].match(/correct = (\[[^\]]*\])/);
            const stored = key?.[1].match(/\d+/g)?.map(Number) ?? [];
            expect('the key must be the choices that are marked', stored, marked);
        }
        const invalid = invalidField();
        log('Share with students');
        await click(button('Share with students'));
        if (invalid) expectFocusOn(invalid);
        await closePopups();
    };

    const openSearchHit = async () => {
        const [page, query] = [one('main').className, pick(QUERIES)];
        location.hash = `#/gallery/search?q=${query}`;
        const hits = () => all('.result-list a[href*="stop="]');
        await appears(() => hits()[0]);
        const hit = pick(hits());
        log(`open ${hit.hash}`);
        await click(hit);
        await appears(() => one('.story-strip.is-step'));
        history.go(-2);
        await appears(() => one('main')?.className === page && !one('.result-list'));
    };
    const watchReplay = async () => {
        log('Watch replay');
        await click(button('Test'));
        await appears(() => /after minimization/.test(one('.test-failure')?.textContent));
        await click(button('Watch replay'));
        await appears(() => /restarts/.test(one('.fault-list')?.textContent));
        if (button('Your run')) await click(button('Your run'));
    };
    const preview = async () => {
        log('Preview as a student');
        await click(button('Preview as a student'));
        // An invalid draft shows its error instead.
        if (!one('dialog[open]') && one('.add-item')) return;
        await click(await appears(() => all('a').find((it) => name(it) === 'Back to editing')));
        await appears(() => one('.add-item'));
    };
    const QUERIES = ['death certificate', 'data loss', 'majority', 'heartbeat'];
    // A preview has answers of its own, and the other two keys are no work.
    const storedWork = () => Object.entries(localStorage)
        .filter(([key]) => !/^quorate(-mirrored)?$|-preview$/.test(key)).sort();
    const look = async () => {
        const [stored, shown] = [storedWork(), work()];
        if (one('.workspace:not(.has-guide)')) await watchReplay();
        if (one('.add-item')) await preview();
        await openSearchHit();
        expect('looking must change nothing that is stored', storedWork(), stored);
        await expectWork('looking must keep the work', shown);
    };

    window.user = {
        reseed(seed) {
            state = Math.imul(seed + 1, 0x9e3779b1) >>> 0;
        },
        async takeStep(looks = false) {
            const before = work();
            const isReversible = await gesture();
            await closePopups();
            const after = work();
            if (looks) await look();
            // In the protocol editor, Ctrl+Z belongs to the code.
            if (!isReversible || isSame(before, after) || one('.workspace')) return;
            if (!looks && below(3) === 0) return;
            log('undo, redo');
            await press('z', true);
            await expectWork('one undo must reverse one gesture', before);
            await press('y', true);
            await expectWork('redo must repeat the gesture', after);
        },
        async submit() {
            if (one('.assignment')) await share();
            else if (one('#setup') && below(3) > 0) await startNewRun();
        },
        // Returns the script after an action in the past, and takes that action back.
        async probe() {
            if (!one('#setup')) return null;
            const before = work();
            await quorate.seek(200);
            await quorate.act('net loss 70');
            const result = script();
            await press('z', true);
            await expectWork('one undo must reverse one action', before);
            return result;
        },
        async prepareReload() {
            // No user is as fast as this one, whose updates of the URL may have to wait.
            await sleep(1000);
            await gesture();
            await closePopups();
            const probed = below(2) ? await this.probe() : null;
            log('reload');
            sessionStorage.expected = JSON.stringify({ kept: work(), probed });
        },
        async checkReload() {
            const { kept, probed } = JSON.parse(sessionStorage.expected);
            await expectWork('a reload must keep the work', kept);
            if (probed) expect('a reload must not change an action', await this.probe(), probed);
        },
    };
}"#;

/// Calls a method of `user`.
fn call(page: &Page, seed: u64, method: &str) {
    let script = format!(
        "const done = arguments[0];
         (async () => user.{method})().then(() => done(null),
             (error) => done(`${{error.stack ?? error}}\\nafter${{sessionStorage.gestures}}`))"
    );
    if let Value::String(failure) = page.evaluate_async(&script) {
        panic!("seed {seed}: {failure}");
    }
}

/// Opens a page for each seed, and prepares it with `start`. `ready` selects an element that
/// appears once the page has loaded.
fn check(url: &str, ready: &str, start: fn(&Page)) {
    let rounds = by_tier(1, 2);
    for seed in seeds(1, 8) {
        let page = PageBuilder::new(url).with_script(RANDOM_USER).open();
        start(&page);
        for round in 0..rounds {
            page.select(ready);
            call(&page, seed, &format!("reseed({})", seed * rounds + round));
            for _ in 1..GESTURES_PER_ROUND {
                call(&page, seed, "takeStep()");
            }
            call(&page, seed, "takeStep(true)");
            call(&page, seed, "submit()");
            reload(&page, seed, ready);
        }
    }
}

fn reload(page: &Page, seed: u64, ready: &str) {
    call(page, seed, "prepareReload()");
    let has_api = page.evaluate("return 'quorate' in window") == true;
    page.reload();
    page.select(ready);
    if has_api {
        page.wait_until_settled();
    }
    call(page, seed, "checkReload()");
}

#[test]
fn free_play_keeps_the_users_work() {
    check("#/lab?p=raft", ".tool-row", |page| {
        page.find("button", "Crash leader").click();
        page.wait_until_settled();
        // The first action replaces the automatic write, and the run plays on.
        call(page, 0, "reseed(0)");
        reload(page, 0, ".tool-row");
    });
}

#[test]
fn a_comparison_keeps_the_users_work() {
    check("#/lab?s=1.raft.n5.c1.x1.w0~vs.zab.ttcp~900.end", ".tool-row", Page::wait_until_settled);
}

#[test]
fn the_lesson_editor_keeps_the_users_work() {
    let url = "#/lab?s=1.raft.n3.c1.x1.w0~400.X.L.S5~600.crash.A~1500.end";
    check(url, ".tool-row", |page| {
        page.more("Make a lesson");
        page.select(".lesson-editor ol");
        page.wait_until_settled();
    });
}

#[test]
fn the_composer_keeps_the_users_work() {
    check("#/assignment/compose", ".add-item", |page| {
        for kind in ["Number", "Single choice", "Multiple choice"] {
            page.find("button", kind).click();
        }
        page.find("checkbox", "Choice 1 is correct").click();
        page.find("checkbox", "Choice 2 is correct").click();
    });
}

/// Most gestures make a question invalid, and then there is no preview.
#[test]
fn the_composer_keeps_the_users_work_across_previews() {
    check("#/assignment/compose?weeks=1", ".item-list", |page| {
        page.select(".item-list");
        page.evaluate("sessionStorage.areas = '.item-list'");
    });
}

#[test]
fn the_protocol_editor_keeps_the_users_work() {
    check("#/editor", ".tool-row", |page| {
        wait_for_initial_code(page);
        paste(page, FAILS_AFTER_RESTART);
        page.find("button", "Run").click();
    });
}

#[test]
fn a_lab_step_keeps_the_users_work() {
    check("#/editor/labs/broadcast/1", ".tool-row", wait_for_initial_code);
}
