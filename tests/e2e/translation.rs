//! Tests of the app under an imitation of Chrome's page translation.

use serde_json::json;

use crate::page::{Page, PageBuilder};
use crate::simulator::open;

/// Merges adjacent texts, and replaces each with `<font>` elements that hold it in capitals.
const TRANSLATE: &str = "
    document.body.normalize();
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    const texts = [];
    while (walker.nextNode()) texts.push(walker.currentNode);
    for (const node of texts) {
        const parent = node.parentElement;
        if (!node.data.trim() || !parent.translate || parent.closest('font, option')) continue;
        const font = document.createElement('font');
        font.appendChild(document.createElement('font')).append(node.data.toUpperCase());
        node.before(font);
        node.remove();
    }";

fn wait_for_content(page: &Page, css: &str, text: &str) {
    let script = format!("return document.querySelector({css:?})?.textContent.includes({text:?})");
    page.wait_until(&format!("{text} in {css}"), &script);
}

#[test]
fn buttons_follow_the_run() {
    let page = open("raft n3 c1 w0\n10 fire A election\n1000 end");
    page.find("button", "Crash leader");
    page.evaluate(TRANSLATE);
    wait_for_content(&page, ".lab", "CRASH LEADER");
    page.evaluate("quorate.act('crash AB')");
    wait_for_content(&page, ".lab", "Restart A");
}

#[test]
fn each_lesson_step_is_current_and_translatable() {
    let page = PageBuilder::new("#/lab?preset=raft/partition&stop=1").reduced_motion().open();
    for step in 1..=2 {
        wait_for_content(&page, ".story-progress", &format!("Step {step}"));
        page.evaluate(TRANSLATE);
        wait_for_content(&page, ".story-progress", &format!("STEP {step} OF"));
        page.select(".story-body font");
        page.select(".story-continue").click();
    }
}

#[test]
fn every_change_to_translated_text_reaches_the_page() {
    let html = "<!doctype html><link rel=icon href=data:,><body>";
    let page = PageBuilder::new("/blank.html").with_page("/blank.html", html).open();
    page.evaluate(include_str!("../../web/static/translation.js"));
    let create = "
        window.line = document.body.appendChild(document.createElement('p'));
        line.append('a', 'b', document.createElement('i'), 'c');
        window.nodes = [...line.childNodes];
        nodes[2].append('-');";
    for (change, expected) in [
        ("", "-ABC"),
        ("nodes[0].nodeValue = 'x'", "xb-c"),
        ("nodes[1].nodeValue = ''", "a-c"),
        ("line.removeChild(nodes[1])", "a-c"),
        ("line.insertBefore(new Text('x'), nodes[1])", "axb-c"),
        ("line.appendChild(nodes[0])", "b-ca"),
        ("line.textContent = 'x'", "x"),
        // The translator's "Show original".
        ("line.querySelector(':scope > font').replaceWith('ab')", "ab-c"),
    ] {
        page.evaluate(create);
        // Another language may need another word order.
        page.evaluate(&format!("{TRANSLATE} line.prepend(nodes[2])"));
        page.evaluate(change);
        assert_eq!(page.evaluate("return line.textContent"), json!(expected), "{change}");
    }
}
