//! Tests for writing, solving and grading exercises.

use quorate_scenario::{decode, link};
use serde_json::json;

use crate::loading::delay_fetch;
use crate::page::{Key, Page, PageBuilder};
use crate::shared_page::SharedPage;
use crate::sharing::CAPTURE_DOWNLOADS;
use crate::simulator::run_fragment;
use crate::tiers::sample;

/// A run in which node B is the leader of term 1.
const BASE_LINK: &str = "1.raft.n5.c1.x1.w0~100.fire.B.election";

pub(crate) fn url_fragment_in_field(page: &Page, field: &str) -> String {
    let url = page.find("textbox", field).property("value").expect("the field should have a value");
    url[url.find('#').expect("the URL should have a fragment")..].to_owned()
}

/// Sets the value of the field whose label starts with `label`, and dispatches `input` and `change`
/// events.
pub(crate) fn set_field(page: &Page, label: &str, value: &str) {
    let script = "const [label, value] = arguments;
        const { control } = [...document.querySelectorAll('label')]
            .find((it) => it.textContent.startsWith(label));
        control.value = value;
        for (const type of ['input', 'change'])
            control.dispatchEvent(new Event(type, { bubbles: true }));";
    page.flush_effects();
    page.evaluate_with(script, vec![json!(label), json!(value)]);
}

pub(crate) fn paste_submissions(page: &Page, text: &str) {
    set_field(page, "Paste submission links", text);
    page.find("button", "Add pasted text").click();
}

#[test]
fn mixed_exercises_are_graded_by_link_and_leave_the_assignment_alone() {
    let store = r#"localStorage['quorate-gradebook-assignment'] =
        'version = 1\nid = "hw"\ntitle = "Homework"\n[[item]]\nlesson = "raft/election"'"#;
    let builder = PageBuilder::new("#/gallery/class").with_script(store);
    let page = builder.with_script(CAPTURE_DOWNLOADS).open();
    page.find("heading", "Gradebook");
    for (exercise, name) in [("two-leaders", "Ada"), ("duel", "Bo")] {
        let signature = format!("0.exercise.{exercise}~0.by.{name}");
        paste_submissions(&page, &format!("{BASE_LINK}~350.cut.B-ACDE~{signature}~900.end"));
    }
    page.find("heading", "1 of 2 solved");
    page.find("button", "Export CSV").click();
    page.wait_until("the file", "return files[0]?.text?.includes('Bo')");
    let csv = page.evaluate("return files[0].text.replaceAll('\"', '').trim()");
    let columns = "Line,Name,Exercise,Result,Reason,Actions,Solved at (ms),Right answers,\
        Questions,Same run as line,Signed,Link,Exercise score,Possible copy of line";
    assert_eq!(csv.as_str().and_then(|it| it.lines().next()), Some(columns));

    page.find("button", "Reopen: Homework").click();
    page.find("link", "Grade something else");
    assert!(!page.has("button", "Clear all"), "the links should not join the assignment");
    page.find("link", "Grade something else").click();
    page.find("heading", "1 of 2 solved");
    set_field(&page, "Original exercise link", "exercise/two-leaders");
    page.find("button", "Grade this exercise").click();
    page.find("button", "By link").click();
    page.find("heading", "1 of 1 solved");
    page.find("button", "Reopen: Homework");
    page.find("link", "Grade something else").click();
    page.find("heading", "1 of 2 solved");
}

#[test]
fn waiting_links_join_an_exercise_that_opens_before_its_protocol_has_loaded() {
    let store = r#"localStorage['quorate-assignment-draft'] = `version = 1
        id = "standalone-exercise:1"
        title = "Leaders"
        variants = false
        [[item]]
        exercise = "exercise/two-leaders"`;"#;
    let builder = PageBuilder::new("#/gallery/class").with_script(store);
    let page = builder.with_script(&delay_fetch("_raft.wasm")).open();
    page.find("heading", "Gradebook");
    paste_submissions(&page, &format!("{BASE_LINK}~350.cut.B-ACDE~0.by.Ada~900.end"));
    page.find("button", "Use the draft: Leaders").click();
    page.evaluate("release()");
    page.find("heading", "1 of 1 graded");
}

#[test]
fn custom_exercise_is_solved_on_phone_and_graded() {
    let lecturer = PageBuilder::new(&run_fragment(&format!("{BASE_LINK}~300.end"))).open();
    lecturer.more("Add a step here");
    lecturer.find("textbox", "Heading").press("Two <b>leaders</b>");
    lecturer.find("button", "Goal").click();
    set_field(&lecturer, "Solved when", "2 leader");
    lecturer.find("heading", "Two <b>leaders</b>");
    lecturer.assert_accessible();
    let exercise = url_fragment_in_field(&lecturer, "Student link");

    let student = PageBuilder::new(&format!("?speed=1{exercise}")).phone().open();
    student.find("heading", "Two <b>leaders</b>");
    student.wait_until_settled();
    assert!(student.select(".how-to-act").text().ends_with("You can act while paused."));
    student.select("#stage [data-node=B] .body").click();
    student.find("menuitem", "Isolate").click();
    // Start recording, because the narration may follow the verdict.
    student.speech();
    student.devtools("Emulation.setCPUThrottlingRate", json!({ "rate": 4 }));
    student.find("button", "Play").click();
    student.find("heading", "Solved in one action");
    student.wait_for_speech("Solved in one action.");
    student.find("button", "Play");
    student.devtools("Emulation.setCPUThrottlingRate", json!({ "rate": 1 }));
    student.wait_until(
        "the cluster to be in view",
        "const box = (css) => document.querySelector(css).getBoundingClientRect();
         return box('.task').top >= 0 && box('#stage').bottom <= box('.transport').top",
    );
    student.find("button", "Submit your work").click();
    student.find("textbox", "Your name").press("Ada King");
    student.assert_accessible();
    let solution = url_fragment_in_field(&student, "Submission link");
    let shown = student.state()["time"].as_f64().expect("time should be a number");
    let end = format!("~{}u.end", (shown * 1_000.0).round() + 1.0);
    assert!(solution.ends_with(&end), "the run should pause when solved: {shown} {solution}");
    student.evaluate(&format!("{CAPTURE_DOWNLOADS} location.hash = '#/gallery/exercises'"));
    student.find("button", "Export progress").click();
    student.wait_until("the exported solution", "return /cut\\./.test(files[0]?.text)");
    drop(student);

    lecturer.evaluate("location.hash = '#/gallery/class'");
    lecturer.find("heading", "Gradebook");
    set_field(&lecturer, "Original exercise link", &exercise);
    lecturer.find("button", "Grade this exercise").click();
    lecturer.find("link", "Grade something else");
    let tampered = solution.replace("goal.2", "goal.1");
    let mut links = vec![solution.as_str(); 37];
    links.extend([&tampered, &exercise, &solution[..30]]);
    paste_submissions(&lecturer, &links.join("\n"));
    lecturer.find("button", "By link").click();
    lecturer.find("heading", "37 of 40 solved");
    let table = lecturer.select("table").text();
    for expected in ["Ada King", "were changed", "the count never exceeded 1", "Invalid link"] {
        assert!(table.contains(expected), "{expected}: {table}");
    }
    lecturer.assert_accessible();
}

#[test]
fn a_copy_of_a_lesson_gains_a_highlight() {
    let page = PageBuilder::new("#/lab?preset=raft/three&stop=1").open();
    page.select(".story-mark");
    page.share("Data");
    page.find("button", "Edit a copy").click();
    page.select(".step-picture .mark-badge");
    // The first key removes the highlights, and the field must keep the focus.
    page.evaluate(
        "const field = document.querySelector('.lesson-editor li textarea');
         field.focus();
         field.select()",
    );
    "Watch this node".chars().for_each(|key| page.press(&key.to_string()));
    page.evaluate("document.querySelector('.lesson-editor li textarea').setSelectionRange(6, 15)");
    page.find_by_prefix("button", "cluster/C ").click();
    // The copy is long enough for its link to be compressed.
    quorate_catalog::install();
    let saved = page.wait(|| {
        let decoded = decode(page.url().split("s=").nth(1)?.split('&').next()?, &[]).ok()?;
        link(&decoded.scenario).contains("highlight.this_20node").then_some(())
    });
    assert!(saved.is_some(), "the URL should contain the highlight: {}", page.url());
    page.assert_accessible();
    // A reload would reopen the editor.
    let url = page.url();
    page.open_tab(&url[url.find('#').expect("a fragment")..]);
    page.wait_for_strip("Watch this node");
    page.select(".mark-badge");
}

/// Waits until the checklist row labeled `label` shows `state`.
fn wait_for_row(page: &Page, label: &str, state: &str) {
    let script = "return [...document.querySelectorAll('.goal-rows li')]
        .filter((row) => row.firstChild.textContent.includes(arguments[0]))
        .map((row) => row.lastChild.textContent)";
    let states = || page.evaluate_with(script, vec![json!(label)]);
    let shown = page.wait(|| (states() == json!([state])).then_some(()));
    assert!(shown.is_some(), "{label}: {}", states());
}

#[test]
fn the_checklist_agrees_with_the_cluster_view() {
    let (blocked, none_in_doubt) =
        ("Blocked participants (hold for 2 s)", "Then no running participant is in doubt");
    let page = PageBuilder::new("#/lab?preset=exercise/block-everybody").open();
    let seek = |time: u32| page.evaluate(&format!("return window.quorate.seek({time})"));
    wait_for_row(&page, none_in_doubt, "pending");
    seek(130);
    page.click_node_menu_item("A", "Crash");
    seek(1_500);
    wait_for_row(&page, blocked, "holding");
    seek(3_000);
    assert_eq!(page.node_field("B", "role"), "blocked");
    wait_for_row(&page, none_in_doubt, "no");
    page.click_node_menu_item("A", "Restart");
    seek(5_000);
    assert_ne!(page.node_field("B", "role"), "blocked");
    wait_for_row(&page, blocked, "achieved");
    wait_for_row(&page, none_in_doubt, "achieved");
}

#[test]
fn playback_pauses_at_a_dead_end_and_offers_another_try() {
    let page = PageBuilder::new("#/lab?preset=exercise/late-accept").open();
    wait_for_row(&page, "Y receives the result 2", "no");
    page.find("button", "Play").click();
    page.wait_for_text("The value 1 is chosen, so Paxos can never choose 2.");
    page.find("button", "Play");
    page.find("button", "Try again").click();
    page.wait_until_gone("button", "Try again");
}

#[test]
fn presentation_text_is_at_least_18_px() {
    let too_small = "const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
        const found = [];
        while (texts.nextNode()) {
            const { parentElement: it, data } = texts.currentNode;
            const size = parseFloat(getComputedStyle(it).fontSize) * (it.getScreenCTM?.()?.a ?? 1);
            const isSeen = it.getBoundingClientRect().width > 1
                && !it.closest('.visually-hidden, .diagram-text, .skip');
            if (isSeen && data.trim() && size < 17.99) found.push(`${data}: ${size}`);
        }
        return found";
    for step in sample(
        2,
        [
            "raft/figure-7&stop=1",
            "vs/raft-zab&stop=2&theme=dark",
            "raft/figure-8&stop=2",
            "nwr/overlap&stop=2",
            "zab/election&stop=2&lang=zh-CN",
            "rumor/ten-thousand&stop=2",
        ],
    ) {
        let builder = PageBuilder::new(&format!("?ui=slide#/lab?preset={step}")).size(1024, 768);
        let page = builder.reduced_motion().open();
        page.select(".lesson-picture");
        page.wait_until_settled();
        assert_eq!(page.evaluate(too_small), json!([]), "{step}");
        page.audit_in_full_tier();
    }
}

#[test]
fn presentation_shows_where_the_logs_differ() {
    let page =
        PageBuilder::new("?ui=slide#/lab?preset=raft/figure-7&stop=1").size(1024, 768).open();
    page.wait_until_settled();
    for cell in ["logs/A/4", "logs/G/11"] {
        let (left, top, width, height) =
            page.select(&format!("[data-element='{cell}']")).rectangle();
        assert!(
            left + width <= 1024.0 && top + height <= page.select(".story-strip").rectangle().1
        );
    }
}

#[test]
fn comparison_handout_shows_both_runs() {
    let builder = PageBuilder::new("#/lab?preset=vs/raft-rule&stop=1");
    let page =
        builder.with_script("window.print = () => dispatchEvent(new Event('beforeprint'));").open();
    page.share("Data");
    page.find("button", "Print answer key").click();
    page.select(".handout");
    let step = "return document.querySelector('.handout > ol > :nth-child(2)').textContent";
    let step = page.evaluate(step).to_string();
    assert!(step.contains("E wins both elections") && !step.contains("candidate"), "{step}");
    assert_eq!(step.matches("with bug r1").count(), 1, "{step}");
}

#[test]
fn finish_opens_the_submission_form_and_the_solved_event_includes_the_name() {
    let text = "Forty_20characters_20of_20text_20to_20fill_20the_20card_2e_20".repeat(6);
    let quiz =
        format!("{BASE_LINK}~300.say.{text}~300.question.Who~300.right.B~300.wrong.A&stop=1");
    let page = PageBuilder::new(&run_fragment(&quiz)).size(1366, 650).open();
    page.select(".story-answers button").click();
    page.find("button", "Finish").click();
    page.find("textbox", "Your name").press("Ada");
    let (_, top, _, height) = page.find("button", "Copy submission link").rectangle();
    assert!(top + height < 650.0, "the button should be visible without scrolling");
    page.audit_in_full_tier();

    let host = "<!doctype html><title>C</title><link rel=icon href=data:,><body>";
    let page = PageBuilder::new("#/gallery/class").with_page("/course.html", host).open();
    let url = page.url();
    let base = url.split('#').next().expect("split yields at least one item");
    page.navigate(&format!(
        "{}/course.html",
        base.split('/').take(3).collect::<Vec<_>>().join("/")
    ));
    page.evaluate(&format!(
        "addEventListener('solved', (event) => (window.link = event.detail.link));
         document.body.innerHTML = `<quorate-playground id=quiz
             s='{BASE_LINK}~300.question.Who~300.right.B~300.wrong.A'>`;
         document.head.append(
             Object.assign(document.createElement('script'), {{ src: '{base}embed.js' }}));"
    ));
    page.wait_until("the element", "return 'next' in quiz");
    page.evaluate_async("quiz.next().then(arguments[0])");
    page.enter_frame(0);
    page.select(".story-answers button").click();
    // Wait for the answer feedback, because it shifts the Finish button down.
    page.select(".story-answers [aria-pressed=true]");
    page.select("[data-finish]").click();
    page.select("dialog[open] .submission-form input").press("Ada");
    page.wait_until("the name in the event", "return parent.link?.includes('by.Ada')");
}

#[test]
fn a_quiz_that_follows_a_run_keeps_its_language_and_answers_after_a_reload() {
    let page = PageBuilder::new("#/lab?preset=exercise/totem-decisions&stop=2").open();
    page.find("heading", "You are C");
    page.select(".story-answers button").click();
    page.wait_for_text("Incorrect: Only #2");
    page.wait_until("the answer in the URL", "return location.hash.includes('answers.01')");
    page.find("button", "中文").click();
    page.find("heading", "你是 C");
    page.reload();
    page.find("heading", "你是 C");
    page.select(".story-answers [aria-pressed=true]");
}

#[test]
fn a_quiz_can_be_finished_with_the_keyboard_and_tried_again() {
    let page = PageBuilder::new("#/lab?preset=exercise/zab-decisions&stop=1").open();
    for (step, key) in (1..=7).zip([Key::Space, Key::Right, Key::Enter].into_iter().cycle()) {
        page.wait_for_text(&format!("Step {step} of 8"));
        page.select(".story-answers [aria-disabled=false]").click();
        page.select(".story-answers [aria-disabled=true]:focus");
        page.key(key);
    }
    page.find("heading", "Result");
    page.find("button", "Finish").click();
    page.wait_for_text("passes only if every answer is correct");
    page.find("button", "Try again").click();
    page.wait_for_text("Step 1 of 8");
    page.select(".story-answers [aria-disabled=false]");
    page.select("#story-title:focus");
}

#[test]
fn editor_keeps_excess_text_and_reports_it() {
    let page = PageBuilder::new(&run_fragment(&format!("{BASE_LINK}~300.end"))).open();
    page.more("Add a step here");
    page.find("textbox", "Text").click();
    page.devtools("Input.insertText", json!({ "text": "x".repeat(1_200) }));
    page.wait_for_text("This text has 1200 characters");
    page.wait_for_text("Cannot create the link");
    assert_eq!(page.find("textbox", "Text").property("value"), Some("x".repeat(1_200)));
}

#[test]
fn worksheets_have_no_answers_and_link_to_the_online_version() {
    let mut shared = SharedPage::default();
    let mut print_sheet = |target: &str, button: &str| {
        let print = "window.print = () => dispatchEvent(new Event('beforeprint'));";
        let page = shared.open(PageBuilder::new(target).with_script(print));
        page.share("Data");
        page.find("button", button).click();
        page.select(".handout > header .qr svg");
        page.select(".handout").property("innerHTML").unwrap_or_default()
    };
    let text = "Long_20text_20".repeat(30);
    let quiz = run_fragment(&format!(
        "{BASE_LINK}~300.say.{text}~300.question.Who~300.right.B~300.wrong.A"
    ));
    for target in [&quiz, "#/lab?preset=raft/figure-8&stop=1"] {
        let student = print_sheet(target, "Print worksheet");
        assert!(student.contains("handout-choices") && student.contains("#/lab?"), "{student}");
        assert!(!student.contains("is-correct") && !student.contains("takeaway"), "{student}");
        assert!(print_sheet(target, "Print answer key").contains("is-correct"), "{target}");
    }
    let exercise = print_sheet("#/lab?preset=exercise/two-leaders", "Print worksheet");
    assert!(exercise.contains("preset=exercise/two-leaders") && !exercise.contains("Hint"));
}

mod smoke {
    use super::*;

    #[test]
    fn host_page_controls_lesson_and_receives_events() {
        let page = PageBuilder::new("#/gallery/class")
            .with_page(
                "/course.html",
                "<!doctype html><title>C</title><link rel=icon href=data:,><body>",
            )
            .open();
        let url = page.url();
        let base = url.split('#').next().expect("split yields at least one item");
        let origin: Vec<&str> = base.split('/').take(3).collect();
        page.navigate(&format!("{}/course.html", origin.join("/")));
        page.evaluate(&format!(
            "window.received = [];
             for (const type of ['stopped', 'answered', 'solved', 'violated'])
                 addEventListener(type, () => received.push(type));
             document.body.innerHTML = `<quorate-playground id=story
                 s='{BASE_LINK}~200.say.One~300.question.Who~300.wrong.A~300.right.B'>`;
             document.head.append(
                 Object.assign(document.createElement('script'), {{ src: '{base}embed.js' }}));"
        ));
        page.wait_until("the element", "return 'next' in story");
        let call =
            |method: &str| page.evaluate_async(&format!("story.{method}().then(arguments[0])"));
        assert_eq!(call("back"), json!(false));
        for step in 1..=2 {
            assert_eq!(call("next"), json!(true));
            page.wait_until("a `stopped` event", &format!("return received.length === {step}"));
        }
        assert_eq!(call("next"), json!(false));
        page.evaluate("frames[0].document.querySelectorAll('.story-answers button')[1].click()");
        page.wait_until("the `solved` event", "return received.includes('solved')");
        page.evaluate(
            "story.send('load',
                { s: '1.raft.n2.c0.x1.d1-200.Br2~300.crash.B~300.start.B~335.end' })",
        );
        page.wait_until(
            "all events",
            "return received.join() === 'stopped,stopped,answered,solved,violated'",
        );
    }
}
