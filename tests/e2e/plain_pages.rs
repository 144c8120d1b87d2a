//! The plain pages, which need no JavaScript.

use std::collections::{BTreeMap, BTreeSet};

use base64::prelude::{BASE64_STANDARD, Engine};
use quorate_catalog::{BuiltinExercise, COURSE, CatalogExample, PROTOCOLS, example, examples};
use quorate_core::Language;
use quorate_tests::{repository, tracked_files};
use serde::Deserialize;
use serde_json::json;

use crate::page::{Page, PageBuilder, dist_dir};
use crate::tiers::sample;

const RAFT: &str = "read/en/protocols/raft.html";

/// Downloads and parses documents. `DOMParser` runs none of their scripts.
const READ_DOCUMENTS: &str = "
    const [root, files] = arguments;
    return Promise.all(files.map(async (file) => {
        const response = await fetch(root + file);
        const text = file === '' || file.endsWith('.html') ? await response.text() : '';
        const page = new DOMParser().parseFromString(text, 'text/html');
        const all = (selector) => [...page.querySelectorAll(selector)];
        const urls = all('a[href], link[href], img')
            .map((it) => new URL(it.getAttribute('href') ?? it.getAttribute('src'), root + file));
        return {
            exists: response.ok,
            title: page.title,
            description: page.querySelector('meta[name=description]')?.content ?? '',
            ids: all('[id]').map((it) => it.id),
            links: urls.filter((it) => it.origin === origin)
                .map((it) => decodeURI(it.href.replace(root, ''))),
            scripts: page.scripts.length,
            empty_figures: all('figure').filter((it) => !it.querySelector('[role=img]')).length,
        };
    }));";

#[derive(Deserialize)]
struct Document {
    exists: bool,
    title: String,
    description: String,
    ids: Vec<String>,
    /// Relative to the site's root. A link that leaves the subpath stays absolute, and is broken.
    links: BTreeSet<String>,
    scripts: usize,
    empty_figures: usize,
}

/// Follows every link from the home page.
fn crawl() -> BTreeMap<String, Document> {
    let page = PageBuilder::new(RAFT).open();
    let root = page.url().replace(RAFT, "");
    let mut documents = BTreeMap::new();
    let mut pending = BTreeSet::from([String::new()]);
    while !pending.is_empty() {
        let files: Vec<String> = pending.iter().take(20).cloned().collect();
        let batch = page.evaluate_with(READ_DOCUMENTS, vec![json!(root), json!(files)]);
        let batch: Vec<Document> = serde_json::from_value(batch).expect("a list of documents");
        let links = batch.iter().flat_map(|document| &document.links);
        pending.extend(links.map(|link| split_fragment(link).0.to_owned()));
        documents.extend(files.into_iter().zip(batch));
        pending.retain(|file| !documents.contains_key(file));
    }
    page.take_console(); // The caller reports missing files.
    documents
}

fn split_fragment(link: &str) -> (&str, &str) {
    link.split_once('#').unwrap_or((link, ""))
}

/// Lists the pages from their sources, independently of the generator.
fn expected_files() -> BTreeSet<String> {
    let lists = [
        "index",
        "comparison",
        "faq",
        "manual",
        "syllabus",
        "course/index",
        "concepts/index",
        "incidents/index",
    ];
    let mut paths = Vec::from(lists.map(str::to_owned));
    paths.extend(PROTOCOLS.iter().map(|it| format!("protocols/{}", it.meta().id)));
    paths.extend(
        quorate_catalog::entries()
            .filter(|it| it.code().is_some())
            .map(|it| format!("protocols/{}", it.id)),
    );
    paths.extend(COURSE.chapters().map(|it| format!("course/{}", it.id)));
    let lessons = examples().filter(|it| !it.lesson().steps.is_empty());
    paths.extend(lessons.map(|it| match it.group {
        CatalogExample::INCIDENT => format!("incidents/{}", it.id),
        _ => format!("lessons/{}", it.name()),
    }));
    let concepts = std::fs::read_to_string(repository().join("content/concepts.md"));
    let concepts = concepts.expect("the concepts should be readable");
    let headings = concepts.lines().filter_map(|line| line.strip_suffix('}')?.split_once("{#"));
    paths.extend(headings.map(|(_, id)| format!("concepts/{id}")));
    let manual = tracked_files().into_iter().filter_map(|file| {
        let name = file.strip_prefix("docs/")?.strip_suffix(".md")?;
        let (language, name) = name.strip_prefix("zh-CN/").map_or(("en", name), |it| ("zh-CN", it));
        (!name.ends_with("README")).then(|| format!("read/{language}/manual/{name}.html"))
    });
    let files = |path| Language::ALL.map(|it| format!("read/{}/{path}.html", it.tag()));
    paths.into_iter().flat_map(files).chain(manual).collect()
}

/// False if a route of the web app names a lesson or a step that does not exist.
fn route_exists(route: &str) -> bool {
    let parameter = |name| route.split(['?', '&']).find_map(|it| it.strip_prefix(name));
    let chapter = parameter("/").filter(|path| path.starts_with("learn/"));
    let Some(name) = parameter("preset=").or(chapter) else { return true };
    let step = parameter("stop=").map_or(Some(0), |it| it.parse().ok());
    BuiltinExercise::from_name(name).is_some()
        || example(name).zip(step).is_some_and(|(it, step)| step <= it.step_count)
}

#[test]
fn a_crawler_finds_every_page_and_no_broken_link_or_duplicate_title() {
    let documents = crawl();
    let found: BTreeSet<_> = documents.keys().filter(|it| it.ends_with(".html")).cloned().collect();
    let expected = expected_files();
    let differences = found.symmetric_difference(&expected);
    let mut errors: Vec<_> = differences.map(|it| format!("{it}: missing or unexpected")).collect();
    let mut titles = BTreeSet::new();
    for (file, document) in documents.iter().filter(|(file, _)| found.contains(*file)) {
        let mut check = |holds: bool, problem: &str| {
            errors.extend((!holds).then(|| format!("{file}: {problem}")));
        };
        check(titles.insert(&document.title), "duplicate title");
        check(!document.title.is_empty() && !document.description.is_empty(), "no description");
        check(document.scripts == 0, "has a script");
        check(document.empty_figures == 0, "empty figure");
        check(BTreeSet::from_iter(&document.ids).len() == document.ids.len(), "duplicate ID");
        for other in [file.replace("/en/", "/zh-CN/"), file.replace("/zh-CN/", "/en/")] {
            let is_translation = other != *file && expected.contains(&other);
            check(!is_translation || document.links.contains(&other), "no link to the translation");
        }
        for link in &document.links {
            let resolves = match split_fragment(link) {
                ("", route) => route_exists(route),
                (target, "") => documents[target].exists,
                (target, id) => documents[target].ids.iter().any(|it| it == id),
            };
            check(resolves, &format!("broken link to {link}"));
        }
    }
    assert!(errors.is_empty(), "{}", errors.join("\n"));
}

#[test]
fn one_page_of_each_kind_is_accessible() {
    let builder = || PageBuilder::new(RAFT);
    for (builder, language) in sample(1, [(builder(), "en"), (builder().phone().dark(), "zh-CN")]) {
        assert_each_kind_is_accessible(builder, language);
    }
}

fn assert_each_kind_is_accessible(builder: PageBuilder, language: &str) {
    let files = expected_files();
    let kinds = [
        "index",
        "protocols/raft",
        "lessons/",
        "course/",
        "concepts/",
        "incidents/",
        "manual/teaching",
        "comparison",
        "faq",
    ];
    let page = builder.open();
    let root = page.url().replace(RAFT, "");
    for prefix in kinds.map(|kind| format!("read/{language}/{kind}")) {
        let file = files.iter().find(|file| file.starts_with(&prefix)).expect(&prefix);
        page.navigate(&format!("{root}{file}"));
        page.assert_accessible();
        let fits = page.evaluate("return document.documentElement.scrollWidth <= innerWidth");
        assert_eq!(fits, true, "{file} scrolls sideways");
    }
}

/// A topic's page lists its whole script instead of an algorithm card.
fn is_topic(file: &str) -> bool {
    quorate_catalog::entries()
        .filter(|it| it.code().is_some())
        .any(|topic| file.ends_with(&format!("/{}.html", topic.id)))
}

fn for_each_protocol(builder: PageBuilder, mut check: impl FnMut(&Page, &str)) {
    let page = builder.open();
    page.devtools("Network.enable", json!({}));
    page.devtools("Network.setCacheDisabled", json!({ "cacheDisabled": true }));
    let root = page.url().replace(RAFT, "");
    let files = expected_files();
    let protocols = files.iter().filter(|file| file.contains("/protocols/"));
    for file in quorate_test_tiers::sample(protocols, 12) {
        page.navigate(&format!("{root}{file}"));
        check(&page, file);
    }
}

#[test]
fn a_protocol_page_is_small_and_shows_its_algorithm_on_one_screen() {
    let mut errors = Vec::new();
    for_each_protocol(PageBuilder::new(RAFT).compressed(), |page, file| {
        let measurements = page.evaluate(
            "return [performance.getEntries().reduce((sum, it) => sum + (it.transferSize ?? 0), 0),
                document.querySelector('.algorithm-card')?.offsetHeight ?? 0, innerHeight]",
        );
        let [bytes, height, screen]: [u32; 3] = serde_json::from_value(measurements).expect(file);
        let card_fits = is_topic(file) || (1..=screen).contains(&height);
        if !(10_000..=100_000).contains(&bytes) || !card_fits {
            errors.push(format!("{file}: {bytes} bytes, and the card is {height} px tall"));
        }
    });
    assert!(errors.is_empty(), "{}", errors.join("\n"));
}

#[test]
#[ignore = "slow: prints a PDF for each protocol and language"]
fn each_algorithm_card_prints_on_one_page() {
    for_each_protocol(PageBuilder::new(RAFT), |page, file| {
        if is_topic(file) {
            return;
        }
        page.evaluate(
            "const sheet = document.querySelector('.algorithm-sheet');
            sheet.parentElement.replaceChildren(sheet)",
        );
        let pdf = page.devtools("Page.printToPDF", json!({}));
        let pdf = BASE64_STANDARD.decode(pdf["data"].as_str().expect(file)).expect(file);
        assert_eq!(String::from_utf8_lossy(&pdf).matches("/MediaBox").count(), 1, "{file}");
    });
}

#[test]
fn the_service_worker_does_not_precache_the_pages_or_the_images() {
    let worker = std::fs::read_to_string(dist_dir().join("service-worker.js"));
    let worker = worker.expect("the site has a service worker");
    for name in ["read/", "images/", ".png"] {
        assert!(!worker.contains(name), "{name}");
    }
}

#[test]
fn run_this_opens_the_same_step_in_the_same_language() {
    let page = PageBuilder::new("read/zh-CN/lessons/raft/election.html").open();
    page.select("#step-2 + figure .button").click();
    let lesson = example("raft/election").expect("a released lesson").lesson();
    let heading = json!(lesson.steps[1].heading.as_str(Language::Chinese));
    let script = format!("return !!window.quorate && document.body.innerText.includes({heading})");
    page.wait_until("the step", &script);
}
