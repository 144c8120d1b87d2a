//! Tests for embedding the app in a course page: iframe sandboxing and error handling in
//! `embed.js`.

use quorate_assignment::{Progress, Response, StudentCopy, Submission};

use serde_json::{Value, json};
use static_server::Fault;

use crate::page::{Key, Page, PageBuilder};
use crate::simulator::{IDLE_CLUSTER, run_fragment};

const HEAD: &str = "<!doctype html><html lang=en><title>Course</title><link rel=icon href=data:,>";
/// The `sandbox` attribute that earlier versions of the manual recommended. Existing course pages
/// still use it. Windows opened from the iframe inherit these restrictions.
const SANDBOX: &str = "allow-scripts allow-same-origin allow-popups allow-downloads";

/// Opens `target` in a sandboxed iframe, and switches to that iframe.
fn open_sandboxed(target: &str, sandbox: &str) -> Page {
    let host = format!(
        "{HEAD}<iframe title=Quorate width=1200 height=740 sandbox='{sandbox}'
             src='/any/path/quorate/{target}'></iframe>"
    );
    let page = PageBuilder::new("/course.html").with_page("/course.html", &host).open();
    page.enter_frame(0);
    page.state();
    page.flush_layout();
    page
}

/// Asserts that the console contains only Chromium's generic warning about this sandbox.
fn assert_nothing_blocked(page: &Page) {
    let mut console = page.take_console();
    console
        .retain(|line| !line.contains("can escape its sandboxing") && !line.contains("_frames/"));
    assert_eq!(console, [""; 0]);
}

/// Clicks a button in the iframe. [`Page::find`] does not search iframes.
fn click(page: &Page, text: &str) {
    let script = "const found = [...document.querySelectorAll('button, summary')].find(
            (it) => it.checkVisibility() && it.textContent.trim() === arguments[0]);
        document.querySelector('[data-wanted]')?.removeAttribute('data-wanted');
        return found?.toggleAttribute('data-wanted')";
    let found = page.wait(|| (page.evaluate_with(script, vec![json!(text)]) == true).then_some(()));
    assert!(found.is_some(), "no button labeled {text}");
    page.select("[data-wanted]").click();
}

#[test]
fn only_a_cross_origin_iframe_warns_about_storage() {
    for (host, warns) in [("127.0.0.1", false), ("localhost", true)] {
        let html = format!(
            "{HEAD}<iframe title=Quorate width=1200 height=740></iframe><script>
             document.querySelector('iframe').src =
                 `//{host}:${{location.port}}/any/path/quorate/#/editor/labs/raft/1`</script>"
        );
        let page = PageBuilder::new("/course.html").with_page("/course.html", &html).open();
        page.enter_frame(0);
        page.select(".code-status");
        page.wait_for_text(if warns { "Save a file to keep" } else { "Saved in this browser" });
        let link = page.evaluate("return document.querySelector('.storage-warning a')?.hash");
        assert_eq!(link.as_str(), warns.then_some("#/editor/labs/raft/1"));
    }
}

/// Stores an answer of the student s1, in the format of an earlier release.
fn store_legacy_work(page: &Page, link: &str) -> Progress {
    let mut work = Progress::new(StudentCopy::read(link).expect("a student link"));
    work.submission.student_id = "s1".into();
    work.submission.answer_mut("1").set_response(0, Response::Text("Loss".into()));
    let key = format!("quorate-work-v1:{}", work.copy.storage_key());
    page.evaluate_with(
        "localStorage[arguments[0]] = arguments[1]",
        vec![json!(key), json!(work.write())],
    );
    work
}

#[test]
fn homework_is_not_begun_in_another_sites_iframe_but_can_be_finished_there() {
    let link =
        crate::assignments::link_to("title = 'A'\n[[item]]\ntype = 'text'\nquestion = 'Why?'");
    // The course page is at 127.0.0.1, so `localhost` is another site.
    let html = format!(
        "{HEAD}<iframe title=Quorate width=1200 height=740></iframe><script>
         document.querySelector('iframe').src =
             `//localhost:${{location.port}}/any/path/quorate/{link}`</script>"
    );
    let page = PageBuilder::new("/course.html").with_page("/course.html", &html).open();
    page.enter_frame(0);
    assert_eq!(page.select("main a[target=_blank]").property("hash"), Some(link.clone()));
    page.wait_for_text("Do the assignment in its own tab");
    assert_eq!(
        page.evaluate("return document.querySelector('#student-id, .item-list')"),
        json!(null)
    );

    // An earlier release let the student answer here.
    let work = store_legacy_work(&page, &link);
    page.leave_frame();
    page.reload();
    page.enter_frame(0);
    page.wait_for_text("Continue as s1");
    page.select("main .is-primary").click();
    click(&page, "Finish and submit");
    let submitted =
        page.select("dialog :is(input, textarea)").property("value").unwrap_or_default();
    assert_eq!(Submission::read(&submitted).expect("a link").answers, work.submission.answers);
}

#[test]
fn header_and_narration_cover_nothing_in_a_course_column() {
    let page = PageBuilder::new("?embed=1#/lab?preset=raft/partition&stop=3").size(884, 520).open();
    let (left, ..) = page.select(".story-exit").rectangle();
    assert!(page.select(".topbar").rectangle().2 <= left);

    page.evaluate("location.hash = '#/lab?preset=exercise/two-leaders'");
    page.select(".has-task .narration span");
    page.wait_until(
        "a long narration to fit below the legend",
        "document.querySelector('.narration span').firstChild.data = 'A long sentence. '.repeat(7);
        const box = (selector) => document.querySelector(selector)?.getBoundingClientRect();
        return box('.cell-legend')?.bottom <= box('.narration').top",
    );
}

#[test]
fn requests_are_sent_by_click_and_by_enter_without_allow_forms() {
    let page = open_sandboxed("?embed=1#/lab?preset=exercise/two-leaders", SANDBOX);
    let open_form = || {
        page.select("#stage [data-node=A] .body").click();
        click(&page, "Send a request…");
    };
    open_form();
    click(&page, "Send: SET x 5");
    page.wait_for_action("ask X A S5");
    open_form();
    page.select(".request label:last-of-type input").press(&format!("7{}", char::from(Key::Enter)));
    page.wait_for_action("ask X A S57");
    assert_eq!(page.script().matches(" ask ").count(), 2, "each request should be sent once");
    assert_nothing_blocked(&page);
}

#[test]
fn a_new_run_starts_and_a_script_opens_without_allow_forms() {
    let page = open_sandboxed(&run_fragment(IDLE_CLUSTER), SANDBOX);
    let wait_for_node_count = |count: usize| {
        page.wait_for("the run", |state| state["nodes"].as_array().map(Vec::len) == Some(count));
    };
    let type_node_count = |keys: &str| {
        page.select("#header-protocol #setup").click();
        let keys = format!("{}{keys}", char::from(Key::Backspace));
        page.select(".new-run .pair input").press(&keys);
    };
    type_node_count(&format!("7{}", char::from(Key::Enter)));
    wait_for_node_count(7);
    type_node_count("6");
    page.select(".new-run [type=submit]").click();
    wait_for_node_count(6);

    click(&page, "Share");
    click(&page, "Data");
    click(&page, "Open a link or script");
    page.select(".open-box textarea").press("raft n3\n300 end");
    click(&page, "Open");
    wait_for_node_count(3);
    assert_nothing_blocked(&page);
}

#[test]
fn handout_reports_blocked_printing() {
    let print = |sandbox: &str| {
        let page = open_sandboxed("#/lab?preset=raft/three&stop=1", sandbox);
        click(&page, "Share");
        click(&page, "Data");
        click(&page, "Print answer key");
        page.select(".handout");
        page
    };
    let blocked_page = print(SANDBOX);
    assert!(
        blocked_page.select("dialog [role=alert]").text().contains("did not open the print dialog")
    );
    assert!(blocked_page.take_console().iter().any(|line| line.contains("allow-modals")));

    let allowed_page = print(&format!("{SANDBOX} allow-modals"));
    // Wait longer than `GRACE_MS`, after which the app would report a blocked dialog.
    allowed_page.outwait_timers(2_000);
    allowed_page.flush_effects();
    assert_eq!(
        allowed_page.evaluate("return document.querySelector('dialog [role=alert]')"),
        json!(null)
    );
    assert_nothing_blocked(&allowed_page);
}

/// JavaScript that delays fetches in the iframe until the host page calls `release()`.
const SLOW_NETWORK: &str = "
    if (window === top) window.released = new Promise((resolve) => window.release = resolve);
    const realFetch = fetch;
    window.fetch = async (...request) => (await top.released, realFetch(...request));";

/// Builds a course page that contains the HTML in `before`, followed by a `<quorate-playground
/// id=story>` element. The page's `call()` function makes two API calls and records their results.
fn course_page(before: &str) -> PageBuilder {
    let host = format!(
        "{HEAD}<script src='/any/path/quorate/embed.js'></script>{before}
         <quorate-playground id=story s='1.raft.n3~200.say.One~300.say.Two'></quorate-playground>
         <script>
             const element = story;
             window.call = () => {{
                 window.settled = null;
                 const hello = element.send('hello').then((it) => it.type, (error) => error.code);
                 Promise.all([element.next(), hello]).then((both) => settled = both);
             }};
             addEventListener('failed', ({{ detail }}) => window.failure = detail.text);
             call();
         </script>"
    );
    PageBuilder::new("/course.html").with_page("/course.html", &host)
}

fn wait_for_results(page: &Page) -> Value {
    page.wait_until("the calls to settle", "return settled !== null");
    page.evaluate("return settled")
}

fn assert_unavailable(page: &Page) {
    assert_eq!(wait_for_results(page), json!([false, "unavailable"]), "pending calls");
    page.evaluate("call()");
    assert_eq!(wait_for_results(page), json!([false, "unavailable"]), "later calls");
}

#[test]
fn calls_settle_if_the_iframe_cannot_start() {
    for (missing, reason) in [
        ("_bg.wasm", "could not be loaded"),
        ("boot.js", "did not load Quorate"),
        ("quorate/", "did not load Quorate"),
    ] {
        let page = course_page("").with_fault(Fault::NotFound(missing)).open();
        assert_unavailable(&page);
        let failure = page.evaluate("return failure").to_string();
        assert!(failure.contains(reason), "{missing}: {failure}");
        page.take_console();
    }
}

#[test]
fn calls_settle_if_the_app_crashes() {
    let page = course_page("").open();
    assert_eq!(wait_for_results(&page), json!([true, "ready"]));
    page.evaluate(
        "const frame = frames[0], error = new frame.WebAssembly.RuntimeError('unreachable');
         frame.dispatchEvent(new frame.ErrorEvent('error', { error }))",
    );
    page.wait_until("the failure event", "return window.failure?.includes('crashed')");
    page.evaluate("call()");
    assert_unavailable(&page);
    page.evaluate("frames[0].location.reload(); addEventListener('ready', call, { once: true })");
    page.wait_until("calls to succeed again", "return settled?.[1] === 'ready'");
}

#[test]
fn calls_settle_if_the_element_is_removed_but_survive_a_move() {
    let page = course_page("").with_script(SLOW_NETWORK).open();
    page.evaluate("element.remove()");
    assert_unavailable(&page);
    page.evaluate(
        "document.body.append(element); call(); document.body.prepend(element); release()",
    );
    assert_eq!(wait_for_results(&page), json!([true, "ready"]));
    page.take_console(); // the removed iframe's preloads were never used
}

#[test]
fn calls_wait_for_a_lazy_iframe_on_a_slow_network() {
    let page = course_page("<div style='height: 20000px'></div>").with_script(SLOW_NETWORK).open();
    let assert_pending = || {
        // Wait longer than `BOOT_GRACE_MS`, after which `embed.js` would report a failed load.
        page.outwait_timers(3_000);
        assert_eq!(page.evaluate("return settled"), json!(null));
    };
    assert_pending();
    assert_eq!(page.evaluate("return frames[0].location.href"), "about:blank");
    page.evaluate("element.scrollIntoView()");
    page.wait_until("the document", "return frames[0].document.title.endsWith('Quorate')");
    assert_pending();
    page.evaluate("release()");
    assert_eq!(wait_for_results(&page), json!([true, "ready"]));
    page.take_console(); // Chromium warns about preloads that are used late
}

/// Simulates a busy computer: every time budget is used up at its first check.
const RACING_CLOCKS: &str = "for (const clock of [Date, performance]) {
    let time = clock.now();
    clock.now = () => (time += 200);
}";

#[test]
fn a_lesson_that_a_script_loads_plays_to_its_first_step() {
    let page = PageBuilder::new("#/lab?s=1.raft~100.end").open();
    page.state();
    page.evaluate("quorate.load('raft/single')");
    page.wait_for_step("raft/single", 1);
}

#[test]
fn scripted_load_replies_if_it_ends_at_the_position_of_the_previous_run() {
    let page = crate::simulator::open(IDLE_CLUSTER);
    page.evaluate(RACING_CLOCKS);
    // This run takes two slices, so its seek ends before Yew has rendered the first slice.
    page.evaluate(
        "const load = () => quorate.load('1.raft.n3.c0.x1~400.end');
        load().then(load).then(load).then(() => (window.isDone = true))",
    );
    page.wait_until("all replies", "return window.isDone === true");
}

#[test]
fn scripted_commands_fail_if_the_user_leaves_the_run() {
    let page = crate::simulator::open(IDLE_CLUSTER);
    page.evaluate(RACING_CLOCKS);
    page.evaluate(
        "window.codes = [];
        for (const time of [600000, 0]) quorate.seek(time).catch((error) => codes.push(error.code));
        location.hash = '#/learn'",
    );
    page.wait_until("both errors", "return codes.join() === 'failed,failed'");
}

#[test]
fn exploring_a_lesson_uses_the_whole_width() {
    let page = PageBuilder::new("?embed=1#/lab?preset=raft/election&stop=2").size(912, 480).open();
    page.find("button", "Explore freely").click();
    page.find("button", "Back to lesson");
    let width = page.evaluate("return document.querySelector('.lab-stage').clientWidth");
    assert!(width.as_f64() > Some(880.0), "{width}");
}

#[test]
fn share_previews_a_figure_that_ends_and_takes_actions() {
    let page = crate::simulator::open(IDLE_CLUSTER);
    page.share("Embed");
    page.select_option("Show", "Cluster view");
    click(&page, "Options");
    page.find("checkbox", "Crash leader").click();
    page.wait_until(
        "the figure in the preview",
        "const preview = document.querySelector('dialog iframe');
         preview.style.cssText = 'position: fixed; inset: 0; z-index: 9; scale: 1; height: 90%';
         return /ui=figure&start=[0-9]+&end=150&buttons=crash.L&lang=en#/.test(preview.src)",
    );
    page.enter_frame(0);
    page.state();
    page.evaluate("quorate.seek(149)");
    page.select(".figure-buttons [aria-label=Play]");
    assert_eq!(page.state()["time"], 150);
    click(&page, "Crash leader");
    page.wait_for("the run to go on", |state| state["time"].as_f64() > Some(150.0));
    assert_eq!(page.node_field("B", "status"), "crashed");
    page.select("[aria-label=Replay]").click();
    page.wait_until("the author's run", "return !quorate.script().includes('crash')");
}

#[test]
fn released_space_time_figure_shows_its_whole_range_if_motion_is_reduced() {
    let url = "?ui=figure&panel=space-time&start=90&end=150#/lab?s=1.raft.n3~100.fire.B.election";
    let page = PageBuilder::new(url).reduced_motion().open();
    page.select(".figure-picture svg.diagram .fig-label");
    assert_eq!(page.state()["time"], 150);
}

#[test]
fn the_element_opens_a_link_from_prose_and_acts_within_the_rules() {
    let host = format!(
        "{HEAD}<meta charset=utf-8><script src='/any/path/quorate/embed.js'></script>
         <quorate-playground id=run
             src='https://example.org/#/lab?preset=exercise/two-leaders，然后。'></quorate-playground>"
    );
    let page = PageBuilder::new("/course.html").with_page("/course.html", &host).open();
    page.evaluate(
        "const act = (text) => run.act(text).then((it) => it.type, (error) => error.code);
         Promise.all(['dance', 'disk A wipe', 'heal', 'cut AB-CDE'].map(act))
             .then((codes) => (window.codes = codes))",
    );
    page.wait_until("the replies", "return window.codes !== undefined");
    assert_eq!(page.evaluate("return codes"), json!(["bad-value", "forbidden", "failed", "done"]));
}

#[test]
fn an_embedded_lesson_prints_as_it_appears_and_leaves_page_down_alone() {
    let page = PageBuilder::new("?embed=1#/lab?preset=raft/partition&stop=3").size(688, 480).open();
    page.wait_for_step("raft/partition", 3);
    let layout = "return ['.lab-stage', '.story-strip', '.story-bar']
        .map((it) => document.querySelector(it).getBoundingClientRect().height)";
    let on_screen = page.evaluate(layout);
    page.devtools("Emulation.setEmulatedMedia", json!({ "media": "print" }));
    assert_eq!(page.evaluate(layout), on_screen);
    page.resize(640, 480);
    page.wait_until(
        "the screen's layout, scaled to the paper",
        "const stage = document.querySelector('.lab-stage');
         const { width } = stage.getBoundingClientRect();
         return stage.offsetWidth === 688 && Math.round(width) === 640",
    );
    let is_left_alone = |key: &str| {
        let press = "return document.body.dispatchEvent(
            new KeyboardEvent('keydown', { key: arguments[0], bubbles: true, cancelable: true }))";
        page.evaluate_with(press, vec![json!(key)]) == true
    };
    assert!(is_left_alone("PageDown") && is_left_alone(" ") && !is_left_alone("ArrowRight"));
}
