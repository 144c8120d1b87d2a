//! Tests what a screen reader receives: the announcements and the accessibility tree.

use quorate_core::Language::English;
use serde_json::json;

use crate::assignments::student_link;
use crate::lessons::lesson;
use crate::page::{Key, Page, PageBuilder};
use crate::shared_page::{SharedPage, tests_in_one_page};
use crate::simulator::{IDLE_CLUSTER, open, run_fragment};

tests_in_one_page! {
    a_lesson_has_a_table_with_headers_and_highlights,
    the_state_that_a_question_is_about_can_be_read,
}

impl Page {
    /// The announcements since the first call, starting with the one that was then current.
    pub(crate) fn speech(&self) -> Vec<String> {
        let script = "const region = document.querySelector('#announcer[aria-live=polite]');
            if (region && !region.spoken) {
                region.spoken = [region.textContent];
                new MutationObserver(() => region.spoken.push(region.textContent))
                    .observe(region, { subtree: true, childList: true, characterData: true });
            }
            return region?.spoken ?? []";
        serde_json::from_value(self.evaluate(script)).expect("a list of strings")
    }

    /// Waits for an announcement that contains the text, and returns all of it.
    pub(crate) fn wait_for_speech(&self, text: &str) -> String {
        let found = self.wait(|| self.speech().into_iter().find(|line| line.contains(text)));
        found.unwrap_or_else(|| panic!("{text:?} is not in {:?}", self.speech()))
    }

    /// Waits until the accessibility tree contains a text.
    fn wait_for_readable(&self, text: &str) {
        let found = self.wait(|| self.names("StaticText").into_iter().find(|it| it.contains(text)));
        assert!(found.is_some(), "{text:?} is not in {:?}", self.names("StaticText"));
    }

    /// Presses a key, and returns the name of the focused view's next active descendant.
    fn move_in_view(&self, key: Key) -> String {
        let script = "return document.activeElement.ariaActiveDescendantElement?.ariaLabel";
        let before = self.evaluate(script);
        self.key(key);
        let name = self.wait(|| {
            let name = self.evaluate(script);
            name.as_str().filter(|_| name != before).map(str::to_owned)
        });
        let name = name.expect("the active descendant should change");
        self.find("button", &name);
        name
    }
}

#[test]
fn a_lesson_speaks_its_step_question_and_verdict_once_and_in_order() {
    let [_, before, after, ..] = &lesson("raft/election").steps[..] else { panic!("three steps") };
    let question = after.prediction().expect("a question");
    let (_, choice) = question.shown_choices().next().expect("a choice");
    let texts = [&before.text, &question.text, &choice.explanation, &after.text];
    let texts = texts.map(|text| text.as_str(English));
    let page = PageBuilder::new("#/lab?preset=raft/election&stop=2").reduced_motion().open();
    assert!(page.wait_for_speech(texts[0]).starts_with("Step 2 of "));
    page.wait_until_settled();
    page.press(" ");
    let choice = choice.text.as_str(English);
    assert!(page.wait_for_speech(texts[1]).contains(&format!("Choice 1: {choice}")));
    assert_eq!(page.focused_name(), "Predict");
    assert!(!page.speech().concat().contains(texts[2]));
    page.key(Key::Tab);
    assert!(page.focused_name().starts_with(choice));
    page.key(Key::Enter);
    assert!(page.wait_for_speech(texts[3]).contains(&format!("orrect: {choice}")));
    assert!(page.focused_name().starts_with("Continue"));

    let speech = page.speech().concat();
    assert_eq!(texts.map(|text| speech.matches(text).count()), [1; 4], "{speech}");
    assert!(texts.map(|text| speech.find(text)).is_sorted(), "{speech}");
    assert!(!speech.contains("Paused at"), "{speech}");
    let regions = "return document.querySelectorAll('main [aria-live=polite]').length";
    assert_eq!(page.evaluate(regions), json!(1));
}

fn a_lesson_has_a_table_with_headers_and_highlights(shared: &mut SharedPage) {
    let page = shared.open(PageBuilder::new("#/lab?preset=raft/figure-7&stop=1"));
    page.find_by_prefix("rowheader", "G");
    assert!(page.names("columnheader").iter().any(|header| header.contains("12")));
    page.find("heading", &page.names("table")[0]);
    page.wait_for_readable("Highlight 1: ");
    assert!(page.names("cell").iter().any(|cell| cell.contains(", highlight ")));
    page.assert_accessible();
}

#[test]
fn a_figure_can_be_read_and_is_silent_until_it_is_used() {
    let options = "?ui=figure&panel=logs&start=150&play=0&buttons=crash.leader";
    let page = PageBuilder::new(&format!("{options}{}", run_fragment(IDLE_CLUSTER))).open();
    page.find_by_prefix("rowheader", "E");
    page.wait_for_readable("B, leader");
    assert!(page.speech().is_empty() && page.names("toolbar").is_empty());
    page.find("button", "Crash leader").click();
    page.wait_for_speech("term 2");
    page.wait_for_readable("B, crashed");
    page.assert_accessible();
}

#[test]
fn a_space_time_figure_lists_its_messages() {
    let url = "?ui=figure&panel=space-time&start=90&end=150#/lab?s=1.raft.n3~100.fire.B.election";
    let page = PageBuilder::new(url).reduced_motion().open();
    page.wait_for_readable("A receives from B: RequestVote");
}

#[test]
fn each_view_names_its_selection() {
    let page = open(IDLE_CLUSTER);
    page.evaluate("document.querySelector('#protocol-view').focus()");
    assert_eq!(page.move_in_view(Key::Right), "A, follower");
    page.find("toolbar", "Cluster view");
    page.evaluate("document.querySelector('#stage').focus()");
    assert!(page.move_in_view(Key::Right).starts_with("Node B, leader"));
    assert_eq!(page.move_in_view(Key::Right), "Node C, follower, term 1, has #1");

    page.find("button", "Space-time diagram").click();
    page.select(".space-time-host svg");
    page.tab_to("Space-time diagram. Select", false);
    for key in [Key::Left, Key::Up] {
        assert!(page.move_in_view(key).contains(" ms: "));
    }

    let page = PageBuilder::new(&run_fragment("rumor n400 c1 w0\n10 end")).open();
    page.find("toolbar", "Grid view");
    page.tab_to("Grid view", false);
    assert!(page.move_in_view(Key::Right).ends_with(", susceptible"));
}

#[test]
fn an_exercise_announces_a_dead_end_with_its_reason() {
    let page = PageBuilder::new("?speed=1#/lab?preset=exercise/no-seeds").open();
    page.select(".goal-rows");
    page.wait_until_settled();
    page.evaluate("quorate.act('start E'); quorate.play()");
    page.wait_for_speech("Dead end. E has started while the seed is still up.");
}

#[test]
fn an_exercise_announces_its_task_and_then_its_solution() {
    let page = PageBuilder::new("#/lab?preset=exercise/two-leaders").open();
    page.wait_for_speech(&page.select(".task > p").text());
    page.wait_until_settled();
    page.evaluate("quorate.act('cut B-ACDE'); quorate.play()");
    page.wait_for_speech("Solved in one action.");
}

#[test]
fn navigation_links_focus_the_heading_of_their_page() {
    let page = PageBuilder::new("#/gallery/compare").open();
    page.select(".section-tabs");
    for (href, heading) in [
        ("#/learn", "Start here"),
        ("#/gallery", "Protocols"),
        ("#/gallery/incidents", "Incidents"),
        ("#/gallery/exercises", "Exercises"),
        ("#/editor/labs", "Guided labs"),
        ("#/gallery/lectures", "Teach a course"),
    ] {
        page.select(&format!("nav a[href='{href}']")).press(&Key::Enter);
        let script = format!(
            "const focused = document.activeElement;
            return focused.matches('main h2') && focused.textContent.startsWith('{heading}')"
        );
        page.wait_until(heading, &script);
    }
}

#[test]
fn the_document_title_names_the_lab_step() {
    let page = PageBuilder::new("#/editor/labs/token-ring/2").open();
    let heading = page.select(".guide h2").text();
    page.flush_effects();
    assert_eq!(page.title(), format!("{heading} · Quorate"));
}

#[test]
fn the_course_speaks_the_step_count_that_it_shows() {
    let page = PageBuilder::new("#/learn/one-server?stop=6").reduced_motion().open();
    let spoken = page.wait_for_speech("Step 6 of ");
    assert!(spoken.contains(&format!("Step {}", page.select(".course-steps").text())), "{spoken}");
}

fn the_state_that_a_question_is_about_can_be_read(shared: &mut SharedPage) {
    let item = |run| format!("[[item]]\ntype = 'text'\nquestion = 'Why?'\nrun = '{run}'\n");
    let items = ["raft n3 c0~0 init A 1-1-2-2-3~0 end", "raft n3 c0~500 end"].map(item).concat();
    let page = shared
        .open(PageBuilder::new(&student_link(&format!("version = 1\ntitle = 'Logs'\n{items}"))));
    page.find("heading", "2. Question");
    page.find("table", "Durable state of each node");
    page.find("rowheader", "index 1");
    page.find("image", "Cluster view");
    page.audit_in_full_tier();
}
