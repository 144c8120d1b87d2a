//! Tests for sharing a run as a link, QR code, iframe or file.

use serde_json::{Value, json};

use crate::page::{Key, Page, PageBuilder};
use crate::shared_page::{SharedPage, tests_in_one_page};
use crate::simulator::{FIVE_NODES, IDLE_CLUSTER, open, run_fragment};

tests_in_one_page! {
    the_api_returns_a_link_that_opens_or_an_error,
    localhost_link_shows_warning,
    copy_buttons_report_result,
    pasted_script_opens,
}

impl Page {
    /// Opens the Share dialog at a tab.
    pub(crate) fn share(&self, tab: &str) {
        self.find("button", "Share").click();
        self.find("tab", tab).click();
    }

    /// Enters the range of a figure.
    pub(crate) fn set_range(&self, range: [u32; 2]) {
        self.select(".export-row input");
        self.evaluate(&format!(
            "document.querySelectorAll('.export-row input').forEach((field, index) => {{
                 field.value = {range:?}[index];
                 field.dispatchEvent(new Event('change', {{ bubbles: true }}));
             }})"
        ));
        self.flush_layout();
    }
}

/// Clicks a copy button without access to the clipboard, and returns the text that it offers.
pub(crate) fn copied_text(page: &Page, button: &str) -> String {
    page.evaluate("navigator.clipboard.writeText = () => Promise.reject()");
    page.find("button", button).click();
    field_value(page, button)
}

/// The value of a read-only field in the Share dialog.
fn field_value(page: &Page, name: &str) -> String {
    page.find("textbox", name).property("value").unwrap_or_default()
}

/// The part of a shared link after the app's base URL.
fn relative_url(link: &str) -> &str {
    link.split_once("/quorate/").map_or(link, |(_, relative_url)| relative_url)
}

#[test]
fn shared_link_restores_state() {
    let page = open(FIVE_NODES);
    page.click_node_menu_item("C", "Crash");
    for _ in 0..5 {
        page.step_event(true);
    }
    let original = page.state();
    page.find("button", "Share").click();
    page.find("dialog", "Share");
    let link = field_value(&page, "Link");
    let without_hash = copied_text(&page, "Copy for WeChat");
    drop(page);

    assert!(!without_hash.contains('#'), "{without_hash}");
    for link in [link, without_hash] {
        let recipient = PageBuilder::new(relative_url(&link)).dark().chinese().phone().open();
        let restored = recipient.state();
        for property in ["digest", "time", "events", "nodes", "messages", "properties"] {
            assert_eq!(restored[property], original[property], "{property} of {link}");
        }
        recipient.find("button", "播放");
    }
}

#[test]
fn long_link_is_compressed_and_opens() {
    let text = "_e6_97_a5_e5_bf_97".repeat(100);
    let lesson = format!("#/lab?s=1.raft.n3~100.say.{text}~200.say.{text}Second&stop=2");
    let page = PageBuilder::new(&lesson).open();
    page.share("Link");
    let link = page.wait(|| Some(field_value(&page, "Link")).filter(|it| it.contains("s=z1.")));
    let link = link.expect("the link should be compressed");
    page.find("tab", "Embed").click();
    assert!(field_value(&page, "Embed").contains("lang=en#/lab?s=z1."));
    drop(page);

    let student = PageBuilder::new(relative_url(&link)).open();
    student.wait_for_text("日志Second");
    drop(student);
    let (truncated, _) = link.split_once(".end").expect("the link should have its suffix");
    PageBuilder::new(relative_url(truncated)).open().wait_for_text("the link is truncated");
}

fn the_api_returns_a_link_that_opens_or_an_error(shared: &mut SharedPage) {
    let lesson = |steps: usize| {
        let step = format!("10 say: {}\n", "两个节点都会投票。".repeat(24));
        format!("raft n2 c0 x1 d1-200 bug=r2\n{}300 crash B\n335 end", step.repeat(steps))
    };
    let page = shared.open(PageBuilder::new(&run_fragment(IDLE_CLUSTER)));
    let link_of = |text: &str| {
        let script = "return window.quorate.load(arguments[0]).then(() => quorate.link())
            .catch((error) => `${error.code}: ${error.message}`)";
        page.evaluate_with(script, vec![json!(text)]).as_str().unwrap_or_default().to_owned()
    };
    let link = link_of(&lesson(5));
    assert!(link.starts_with("z1."), "{link}");
    assert_eq!(link_of(&link), link);
    let error = link_of(&lesson(40));
    assert!(error.starts_with("failed: ") && error.ends_with("the limit is 64000"), "{error}");
}

/// Returns the text of every sharing format in the open dialog. The QR code is omitted because it
/// only encodes the link.
fn shared_texts(page: &Page) -> Vec<String> {
    let mut texts = vec![field_value(page, "Link"), copied_text(page, "Copy for WeChat")];
    page.find("tab", "Picture").click();
    texts.push(copied_text(page, "Copy Markdown"));
    page.find("tab", "Embed").click();
    texts.push(field_value(page, "Embed"));
    page.find("tab", "Data").click();
    texts.push(download(page, "Save script").1);
    page.find("tab", "Link").click();
    texts
}

#[test]
fn sharing_a_quiz_leaves_out_the_name_and_the_answers() {
    let custom_quiz = "#/lab?s=1.raft.n3~200.question.Q~200.right.a~200.wrong.b&stop=1";
    for quiz in ["#/lab?preset=exercise/zab-votes", custom_quiz] {
        let page = PageBuilder::new(quiz).with_script(CAPTURE_DOWNLOADS).open();
        let unanswered = ".written-question button[aria-disabled=false]";
        page.select(unanswered);
        page.wait_until(
            "all questions to be answered",
            &format!("const it = document.querySelector('{unanswered}'); it?.click(); return !it"),
        );
        if quiz == custom_quiz {
            page.find("button", "Finish").click();
        } else {
            page.find("button", "Submit your answers").click();
        }
        page.find("textbox", "Your name").press("Lovelace");
        let has_name = |link: &String| link.contains("by.Lovelace");
        let submission = page.wait(|| Some(field_value(&page, "Submission link")).filter(has_name));
        assert!(submission.expect("the link should contain the name").contains("answers."));
        page.evaluate("document.querySelector('dialog')?.close()");
        page.find("button", "Share").click();
        page.wait_for_text("Your name and answers are not included");
        let texts = shared_texts(&page);
        for text in &texts {
            assert!(!text.contains("Lovelace") && !text.contains("answers"), "{text}");
        }
        assert_eq!(page.evaluate("return quorate.link().includes('by.Lovelace')"), true);

        let student = PageBuilder::new(relative_url(&texts[0])).open();
        student.select(unanswered);
        assert_eq!(student.evaluate("return localStorage['quorate-progress']"), Value::Null);
    }
}

#[test]
fn sharing_an_exercise_includes_the_solution_only_on_request() {
    let page =
        PageBuilder::new("#/lab?preset=exercise/two-leaders").with_script(CAPTURE_DOWNLOADS).open();
    page.find("heading", "Get two leaders at the same time");
    page.click_node_menu_item("B", "Isolate");
    page.evaluate("return window.quorate.seek(2000)");
    page.find("button", "Submit your work").click();
    page.find("textbox", "Your name").press("Lovelace");
    page.find("button", "Close").click();
    page.find("button", "Share").click();
    let texts = shared_texts(&page);
    assert!(texts.iter().all(|it| !it.contains("B-ACDE") && !it.contains("Lovelace")), "{texts:?}");
    page.find_by_prefix("checkbox", "Include my actions").press(" ");
    page.wait_for_text("(2 actions)");
    let with_actions = shared_texts(&page);
    assert!(
        with_actions.iter().all(|it| it.contains("B-ACDE") && !it.contains("Lovelace")),
        "{with_actions:?}"
    );
    page.audit_in_full_tier();

    let student = PageBuilder::new(relative_url(&texts[0])).open();
    student.wait_for_text("0 of 3");
}

#[test]
fn digest_mismatch_shows_warning() {
    const NOTICE: &str = "This replay differs from the run that the link recorded";
    let page = open(FIVE_NODES);
    let digest_option =
        format!(".h{}", page.state()["digest"].as_str().expect("the digest should be a string"));
    page.find("button", "Share").click();
    let link = field_value(&page, "Link");
    assert!(link.contains(&digest_option), "{link}");

    let recipient = PageBuilder::new(relative_url(&link)).open();
    recipient.state();
    assert!(!recipient.text().contains(NOTICE));
    let released = "1.fast-paxos.n5.c1.x1.d10-10.k1-1.w0.Bf7.h2985f03eb85d7775~300.X.L.S1~600.end";
    let exercise = "1.raft.n3.h1f~100.goal.2_20leader~400.end";
    for changed in [released, exercise] {
        recipient.evaluate(&format!("location.hash = '#/lab?s={changed}'"));
        recipient.wait_for_text(NOTICE);
        recipient.find("button", "Close").click();
        recipient.wait_until_gone("button", "Close");
    }
}

fn localhost_link_shows_warning(shared: &mut SharedPage) {
    let page = shared.open_run(IDLE_CLUSTER);
    page.find("button", "Share").click();
    page.wait_for_text("This link points to localhost");
    page.tab_to("How to host Quorate", false);
    page.key(Key::Enter);
    page.find("dialog", "Hosting");
    page.key(Key::Escape);
    page.wait_until_gone("dialog", "Hosting");
    assert_eq!(page.focused_name(), "How to host Quorate");
}

#[test]
fn link_preserves_title() {
    let page = open(IDLE_CLUSTER);
    page.find("button", "Share").click();
    page.find("textbox", "Title").press("Zwei Führer, 两个领导者");
    let link = page.wait(|| Some(field_value(&page, "Link")).filter(|link| link.contains("&t=")));
    let link = link.expect("the link should include the title");
    drop(page);
    let recipient = PageBuilder::new(relative_url(&link)).open();
    recipient.wait_until(
        "the title",
        "return document.body.innerText.includes('Zwei Führer, 两个领导者')",
    );
}

fn copy_buttons_report_result(shared: &mut SharedPage) {
    let page = shared.open_run(IDLE_CLUSTER);
    page.find("button", "Share").click();
    page.find("button", "QR code").click();
    page.find("image", "QR code for the link");
    for name in ["Copy link", "Copy for WeChat"] {
        page.find("button", name).click();
    }
    page.wait_until(
        "a status message for each button",
        "const statuses = [...document.querySelectorAll('dialog [role=status]')];
         return statuses.length === 2
             && statuses.every((it) => /Copied|Ctrl/.test(it.textContent))",
    );
}

#[test]
fn embed_code_plays_the_run_from_its_start() {
    let page = open(FIVE_NODES);
    let original = page.state();
    page.share("Embed");
    let code = field_value(&page, "Embed");
    assert!(code.starts_with("<iframe "), "{code}");
    let (_, rest) = code.split_once("src=\"").expect("the embed code should have a src attribute");
    let (source, _) = rest.split_once('"').expect("src should have a closing quote");
    let path = source.split_once("/any/").map_or("", |(_, path)| path);
    let host = format!(
        "<!doctype html><html lang=\"en\"><title>Course</title><link rel=\"icon\" href=\"data:,\">
         <iframe src=\"/any/{path}\" title=\"Raft\" width=\"600\" height=\"480\"></iframe></html>"
    );
    drop(page);

    let course = PageBuilder::new("/course.html").with_page("/course.html", &host).open();
    course.enter_frame(0);
    assert_eq!(course.state()["time"], 0);
    course.evaluate("quorate.seek(470)");
    course.wait_for("the original state", |state| state["digest"] == original["digest"]);
    course.wait_until(
        "the embedded layout with only the stage and playback controls",
        "return document.querySelector('#stage') !== null
             && document.querySelector('[aria-label=Play]') !== null
             && document.querySelector('[role=tablist]') === null
             && document.documentElement.scrollWidth <= innerWidth",
    );
    course.select("[aria-label=Play]").click();
    course
        .wait_for("playback to start", |state| state["time"].as_f64() > original["time"].as_f64());
}

#[test]
fn host_page_uses_message_api() {
    let host = format!(
        "<!doctype html><html lang=\"en\"><title>Course</title><link rel=\"icon\" href=\"data:,\">
         <script>
             window.received = [];
             addEventListener('message', (event) => received.push(event.data));
             window.send = (message) =>
                 frames[0].postMessage({{ ns: 'quorate', v: 1, ...message }}, '*');
             window.reply = (id) => received.find((it) => it.id === id);
         </script>
         <iframe src=\"/any/path/quorate/?embed=1{}\" title=\"Raft\" width=\"600\" height=\"480\"
             sandbox=\"allow-scripts\"></iframe></html>",
        run_fragment(FIVE_NODES)
    );
    let course = PageBuilder::new("/course.html").with_page("/course.html", &host).open();
    course.wait_until(
        "the `ready` message",
        "return received.some((it) => it.type === 'ready' && it.protocols.length > 2)",
    );
    course.evaluate(
        "send({ id: 1, type: 'seek', t: 250 });
         send({ id: 2, type: 'get', what: 'state' });
         send({ id: 'three', type: 'get', what: 'link', more: true });
         send({ id: 4, type: 'dance' });
         send({ id: 5, type: 'load', s: '1.tea~end' });
         send({ id: 6, type: 'seek', t: 'late' });
         send({ id: 7, v: 9, type: 'play' });
         frames[0].postMessage('hello', '*');
         frames[0].postMessage({ id: 8, type: 'play' }, '*');
         send({ id: 9, type: 'hello' });",
    );
    course.wait_until("all replies", "return reply(9)?.type === 'ready'");
    let replies = course.evaluate(
        "return [
             reply(1).type, reply(2).state.time, reply(2).state.nodes.length,
             reply('three').link.startsWith('1.raft'),
             ...[4, 5, 6, 7].map((id) => reply(id).code), reply(8) === undefined];",
    );
    let malformed = course.evaluate("return reply(6).text");
    assert!(malformed.as_str().unwrap_or_default().contains(r#""t":"late""#), "{malformed}");
    let codes = ["unknown-type", "bad-value", "malformed", "unknown-version"];
    let [unknown_type, bad_value, malformed_code, unknown_version] = codes;
    assert_eq!(
        replies,
        json!([
            "done",
            250,
            5,
            true,
            unknown_type,
            bad_value,
            malformed_code,
            unknown_version,
            true
        ])
    );
}

/// Captures downloaded files.
pub(crate) const CAPTURE_DOWNLOADS: &str = "
    window.files = [];
    const [blobs, createUrl] = [new Map(), URL.createObjectURL];
    URL.createObjectURL = (blob) => {
        const url = createUrl(blob);
        blobs.set(url, blob);
        return url;
    };
    HTMLAnchorElement.prototype.click = function () {
        if (!this.download) return HTMLElement.prototype.click.call(this);
        const file = { name: this.download, text: null };
        window.files.push(file);
        window.savedBlob = blobs.get(this.href);
        window.savedBlob.text().then((text) => { file.text = text });
    };";

/// Clicks a download button and returns the file's name and contents.
pub(crate) fn download(page: &Page, button: &str) -> (String, String) {
    page.evaluate("window.files.length = 0");
    page.find("button", button).click();
    let script = "return window.files[0] ?? null";
    let file = page.wait(|| Some(page.evaluate(script)).filter(|file| file["text"].is_string()));
    let file = file.unwrap_or_else(|| panic!("{button} did not download a file"));
    let text = |name: &str| file[name].as_str().unwrap_or_default().to_owned();
    (text("name"), text("text"))
}

#[test]
fn run_exports_in_each_format() {
    let page = PageBuilder::new(&run_fragment(FIVE_NODES)).with_script(CAPTURE_DOWNLOADS).open();
    let events =
        page.state()["events"].as_u64().or(page.state()["events"].as_f64().map(|it| it as u64));
    page.share("Data");

    let (name, text) = download(&page, "Save script");
    assert!(name.ends_with(".txt"), "{name}");
    assert!(text.contains("100 fire B election"), "{text}");

    let (name, text) = download(&page, "Save Mermaid");
    assert!(name.ends_with(".mmd"), "{name}");
    assert!(text.starts_with("sequenceDiagram"), "{text}");
    assert!(text.contains("participant A") && text.contains("B->>"), "{text}");
    assert_eq!(copied_text(&page, "Copy Mermaid"), format!("```mermaid\n{text}```\n"));

    let (name, text) = download(&page, "Save trace (NDJSON)");
    assert!(name.ends_with(".ndjson"), "{name}");
    let lines: Vec<Value> = text
        .lines()
        .map(|line| serde_json::from_str(line).expect("each line should be valid JSON"))
        .collect();
    assert_eq!(Some(lines.len() as u64), events, "expected one line per event");
}

#[test]
fn each_tab_fits_and_has_one_main_button() {
    let page = PageBuilder::new("#/lab?preset=raft/partition&stop=3").open();
    page.share("Link");
    page.wait_for_text("Opens step 3 of “Network partition and split brain”.");
    let fits = "const dialog = document.querySelector('.dialog-body');
        const main = [...dialog.querySelectorAll('.is-primary')]
            .filter((it) => it.checkVisibility());
        return main.length === 1 && dialog.scrollHeight <= dialog.clientHeight
            && dialog.scrollWidth <= dialog.clientWidth";
    for (width, height) in [(1280, 650), (360, 660)] {
        page.resize(width, height);
        for tab in ["Picture", "Embed", "Data", "Link"] {
            page.find("tab", tab).click();
            if tab == "Picture" {
                page.select_option("Show", "Space-time diagram");
            }
            page.flush_layout();
            page.wait_until(&format!("{tab} to fit {width} px"), fits);
        }
    }
}

fn pasted_script_opens(shared: &mut SharedPage) {
    let page = shared.open(PageBuilder::new("#/gallery"));
    page.select(".gallery-open");
    page.evaluate("document.querySelector('.gallery-open').open = true");
    page.find("textbox", "Link or script").press("quorate 1\nraft n3 c1 x5\n200 crash A\n300 end");
    page.find("button", "Open").click();
    page.wait_for("the run", |state| state["time"].as_f64() == Some(300.0));
    assert_eq!(page.node_field("A", "status"), json!("crashed"));
}

#[test]
fn a_lessons_embed_offers_only_views_that_it_can_show() {
    let page = PageBuilder::new("#/lab?preset=raft/partition&stop=3").open();
    page.share("Picture");
    page.select_option("Show", "All protocol diagrams");
    page.find("tab", "Embed").click();
    let code = page.find("textbox", "Embed").property("value").unwrap_or_default();
    assert!(!code.contains("view=protocol"), "{code}");
    let options = "return [...document.querySelector('select[aria-label=Show]').options]
        .map((option) => option.text)";
    let mut options: Vec<String> =
        serde_json::from_value(page.evaluate(options)).expect("a list of names");
    assert!(!options.iter().any(|name| name == "All protocol diagrams"), "{options:?}");
    options.sort();
    assert!(options.windows(2).all(|pair| pair[0] != pair[1]), "{options:?}");
}
