//! Tests for the guided labs.

use quorate_core::Language;
use quorate_guided_labs::{Depth, LABS, Step, TestPlan, TestRun, find_step, tests_version};
use quorate_tests::repository;

use crate::assignments::{self, link_to, submit};
use crate::editor::{paste, wait_for_code};
use crate::page::{Page, PageBuilder};
use crate::tiers::sample;

/// Reports three cores, and counts the running workers in `workers`. While `stallsThorough` is set,
/// they get no work during the thorough test, which therefore cannot end before it is stopped.
const COUNT_WORKERS: &str = "
    Object.defineProperty(navigator, 'hardwareConcurrency', { value: 3 });
    window.workers = 0;
    window.stallsThorough = true;
    window.Worker = class extends Worker {
        constructor(...options) { super(...options); workers += 1; }
        postMessage(...message) {
            const progress = document.querySelector('.step-progress')?.textContent ?? '';
            if (!stallsThorough || !progress.includes('Thorough')) super.postMessage(...message);
        }
        terminate() { super.terminate(); workers -= 1; }
    };";
const IS_COMPLETED: &str = "return !!document.querySelector('[aria-current].is-completed')";
const STOP_TESTS: &str = "[...document.querySelectorAll('.code-toolbar button')]
    .find((button) => button.textContent === 'Stop')?.click()";
pub(crate) const ONE_CORE: &str =
    "Object.defineProperty(navigator, 'hardwareConcurrency', { value: 1 });";

fn step(name: &str) -> Step {
    find_step(name).expect("the step should exist")
}

/// Each step's starter code is a solution to the previous step.
pub(crate) fn solution(name: &str) -> String {
    let Some(next) = step(name).next() else {
        let path =
            format!("crates/teaching/guided-labs/tests/solutions/{}.rhai", step(name).lab().id);
        return std::fs::read_to_string(repository().join(path)).expect("the file should exist");
    };
    next.starter(Language::English)
}

/// Describes the work of grading a solution natively.
pub(crate) fn grading_effort(step: Step, code: &str) -> String {
    let run = TestRun::with_plan(TestPlan::new(step, Depth::Thorough), code);
    run.expect("the solution should compile").finish().effort.describe(Language::English)
}

/// JavaScript that stores a pass of the current tests.
pub(crate) fn store_pass(step: &str, code: &str) -> String {
    format!(
        "localStorage['quorate-lab-passed-v1:{step}'] = {code:?};
        localStorage['quorate-lab-tests-v1:{step}'] = '{}';",
        tests_version()
    )
}

fn go_to(page: &Page, step: Step) {
    page.evaluate(&format!("location.hash = '#/editor/labs/{step}'"));
    wait_for_code(page, &step.starter(Language::English));
}

/// Opens the first failure, and waits for its last step.
fn replay_failure(page: &Page) {
    page.find("button", "Show the failure").click();
    page.select(".lab-failure .is-violation > [aria-current]");
}

pub(crate) fn test_and_replay_first_failure(page: &Page) {
    page.find("button", "Test").click();
    page.select(".step-failure");
    page.evaluate(STOP_TESTS);
    page.find("button", "Test");
    replay_failure(page);
}

/// Waits for the "Quick" or "Thorough" test to end. It may take any time while it makes progress.
fn wait_for_tests(page: &Page, depth: &str) {
    let progress = || page.evaluate("return document.querySelector('.step-progress')?.innerText");
    page.flush_effects(); // The previous result may still be shown.
    page.select(".step-progress, .step-passed, .step-failure");
    while let Some(previous) = progress().as_str().filter(|text| text.starts_with(depth)) {
        page.wait(|| (progress() != previous).then_some(())).expect("the tests have stalled");
    }
}

#[test]
fn lab_step_replays_failure_and_keeps_passing_code() {
    let step = step("broadcast/1");
    let progress = |count| format!("{count} of {} steps completed", step.lab().steps().len());
    let page = PageBuilder::new("#/editor/labs").reduced_motion().open();
    page.wait_for_text(&progress(0));
    page.assert_accessible();
    page.select("a[href='#/editor/labs/broadcast/1']").click();
    page.find("button", "Test").click();
    page.select(".step-failure");
    page.find("button", "Test");
    replay_failure(&page);
    page.assert_accessible();
    page.find("button", "Instructions and tests").click();
    page.find("button", "Show a hint").click();
    page.wait_for_text("Hint 1 of");
    page.assert_accessible();

    let solution = solution("broadcast/1");
    paste(&page, &solution);
    page.find("button", "Test").click();
    // The workers must do exactly the same work as a single native thread.
    page.wait_for_text(&grading_effort(step, &solution));
    page.find("link", "Next step").click();
    page.wait_for_text("continues with your code");
    wait_for_code(&page, &solution);
    page.evaluate("location.hash = '#/editor/labs'");
    page.reload();
    page.wait_for_text(&progress(1));
}

#[test]
fn unreached_test_says_what_to_change_and_leaves_the_step_open() {
    let page = PageBuilder::new("#/editor/labs/paxos/1").reduced_motion().open();
    let only_once = "if this.ballot == 0 { this.start_ballot(); }";
    paste(&page, &solution("paxos/1").replace("this.start_ballot();", only_once));
    page.find("button", "Test").click();
    wait_for_tests(&page, "Quick");
    wait_for_tests(&page, "Thorough");
    page.wait_for_text("start a new ballot within 3 s of every request");
    assert!(!page.has("link", "Next step"));
    assert_eq!(page.evaluate(IS_COMPLETED), false);
    page.assert_accessible();
}

#[test]
fn failures_in_every_lab_can_be_replayed() {
    let page = PageBuilder::new("#/editor/labs").with_script(ONE_CORE).open();
    for step in LABS.iter().flat_map(|lab| sample(1, lab.steps())) {
        go_to(&page, step);
        test_and_replay_first_failure(&page);
    }
}

#[test]
fn failure_marks_the_entry_and_the_line_that_ran() {
    let page = PageBuilder::new("#/editor/labs/raft/5").with_script(ONE_CORE).open();
    paste(&page, &solution("raft/6").replace("if this.match_index[peer] >= index", "if true"));
    test_and_replay_first_failure(&page);
    page.select(".evidence-logs .is-committed.is-violation");
    page.select(".evidence-logs .is-missing");
    page.wait_for_text("match_index on ");
    page.select(".ace_gutter-cell.is-failed");
    page.assert_accessible();
    page.resize(1366, 657);
    let shows_steps = "const list = document.querySelector('.failure-steps .trace-steps');
        const { top, bottom } = list.getBoundingClientRect();
        const steps = [...list.querySelectorAll('button')].map((it) => it.getBoundingClientRect());
        const shown = steps.filter((it) => it.top >= top - 1 && it.bottom <= bottom + 1);
        return bottom <= innerHeight && shown.length >= Math.min(steps.length, 6)";
    page.wait_until("six steps on a laptop", shows_steps);
    page.select(".trace-steps button").click();
    page.select(".evidence-logs:not(:has(.is-violation))");
}

#[test]
#[ignore = "slow: runs and minimizes all tests of two Raft steps"]
fn minimized_safety_violations_can_be_replayed() {
    let page = PageBuilder::new("#/editor/labs").open();
    for (name, correct, faulty) in [
        ("raft/2", "this.disk.voted_for", "this.voted_for"),
        ("raft/5", "if this.term_at(index) != this.disk.term { return; }", ""),
    ] {
        go_to(&page, step(name));
        paste(&page, &solution("raft/6").replace(correct, faulty));
        page.find("button", "Test").click();
        wait_for_tests(&page, "Quick");
        replay_failure(&page);
    }
}

#[test]
fn step_is_complete_only_after_the_thorough_test() {
    let page = PageBuilder::new("#/editor/labs/broadcast/4").with_script(COUNT_WORKERS).open();
    paste(&page, &solution("broadcast/4"));
    page.select(".earlier-tests > details:not([open])");
    page.find("button", "Test").click();
    wait_for_tests(&page, "Quick");
    page.wait_for_text("Thorough test:");
    page.wait_until("three workers", "return workers === 3");
    page.find("button", "Stop").click();
    page.wait_for_text("the thorough test did not finish");
    page.wait_until("the workers to end", "return workers === 0");
    assert_eq!(page.evaluate(IS_COMPLETED), false);

    page.evaluate("stallsThorough = false");
    page.find("button", "Test thoroughly").click();
    wait_for_tests(&page, "Thorough");
    page.wait_for_text("The thorough test passed. This was the last step.");
    page.select(".earlier-tests.is-passed");
    page.wait_until("the workers to end", "return workers === 0");
    page.audit_in_full_tier();
    page.reload();
    page.wait_until("the saved progress", IS_COMPLETED);
}

#[test]
fn pass_under_older_tests_is_withdrawn_when_the_code_fails() {
    const CODE: &str = "fn on_start() {}";
    let old_pass = format!(
        "localStorage['quorate-lab-passed-v1:broadcast/1'] = '{CODE}';
        localStorage['quorate-lab-v1:broadcast/1'] = '// edited';"
    );
    let page = PageBuilder::new("#/editor/labs/broadcast/1").with_script(&old_pass).open();
    page.wait_for_text("Your code has not passed the current tests");
    assert_eq!(page.evaluate(IS_COMPLETED), false);
    assert_eq!(page.evaluate("return localStorage['quorate-draft-v1:1']"), CODE);
    wait_for_code(&page, "// edited");
}

#[test]
fn submission_waits_until_an_older_pass_has_been_tested_again() {
    let code = solution("broadcast/1");
    // The workers start only when the test lets them.
    let script = format!(
        "localStorage['quorate-lab-passed-v1:broadcast/1'] = {code:?};
        localStorage['quorate-lab-v1:broadcast/1'] = '// edited';
        const released = new Promise((resolve) => window.release = resolve);
        window.Worker = class extends Worker {{
            postMessage(...message) {{ released.then(() => super.postMessage(...message)); }}
        }};"
    );
    let link = link_to("title = 'Lab'\n[[item]]\nlab = 'broadcast/1'");
    let page = PageBuilder::new(&link).with_script(&script).open();
    assignments::enter_student_details(&page, "s1", "Ada");
    page.find("heading", "0 of 1 done");
    page.find("button", "Finish and submit").click();
    page.wait_for_text("You can submit as soon as these tests have ended");
    assert!(!page.has("textbox", "Submission link"));
    page.evaluate("release()");
    page.wait_for_text("Includes the code that passed last");
    page.select(".student-code summary").click();
    assert_eq!(page.select(".student-code pre").text().trim(), code.trim());
    page.assert_accessible();
    page.find("button", "Close").click();
    page.find("heading", "1 of 1 done");
    assert!(!submit(&page).is_empty());
}

#[test]
fn next_step_does_not_give_away_an_unsolved_graded_step() {
    let [first, second] = ["broadcast/1", "broadcast/2"].map(step);
    let definition = "title = 'Lab'\n[[item]]\nlab = 'broadcast/1'";
    let practice = link_to(&format!("id = 'practice'\nmode = 'practice'\n{definition}"));
    let page = assignments::open(&practice);
    page.find("button", "Open lab");
    go_to(&page, second);

    page.go_to(&link_to(definition));
    page.find("button", "Open lab").click();
    page.select(".guide-navigation a:last-child").click();
    page.wait_for_text("Step 1 is in a graded assignment");
    wait_for_code(&page, &first.starter(Language::English));
    page.reload();
    let reset_to = |step: Step| {
        paste(&page, "// mine");
        page.find("button", "Reset step").click();
        page.find("button", "Replace").click();
        wait_for_code(&page, &step.starter(Language::English));
    };
    reset_to(first);
    page.evaluate(&store_pass("broadcast/1", "// passing"));
    reset_to(second);
}
