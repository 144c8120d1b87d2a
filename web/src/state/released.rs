//! Backward compatibility tests for the URLs and stored preferences of earlier releases. Add new
//! cases, but never change existing ones.

use quorate_core::Digest;
use quorate_diagram::ClockKind;
use quorate_player::Speed;
use quorate_scenario::clean_url;

use crate::state::{
    DisplayMode, DisplayOptions, EditorPage, GalleryPage, MainView, Page, Preferences, Route,
    settings,
};

/// Each case is a fragment, a query string and the expected canonical fragment.
const URLS: [(&str, &str, &str); 46] = [
    ("", "", "#/"),
    ("#/", "", "#/"),
    ("#/gallery", "", "#/gallery"),
    ("#/lab", "", "#/lab"),
    ("#/lab?p=some", "", "#/lab?p=some"),
    ("#/lab?preset=some/partition", "", "#/lab?preset=some/partition"),
    ("#/lab?preset=vs/some", "?embed=1", "#/lab?preset=vs/some"),
    ("#/lab?s=1.some.n5~400.end", "", "#/lab?s=1.some.n5~400.end"),
    ("#/lab?s=1.some~400.end&t=A%20B", "", "#/lab?s=1.some~400.end&t=A%20B"),
    ("#/lab?s=1.some~400.end&story=1", "", "#/lab?s=1.some~400.end&story=1"),
    ("", "?s=1.some~400.end&t=x", "#/lab?s=1.some~400.end&t=x"),
    ("", "?s=1.some~400.end&fbclid=x", "#/lab?s=1.some~400.end"),
    ("#/compare?s=1.some~400.end", "", "#/compare?s=1.some~400.end"),
    ("#/compare/west-cut-off", "", "#/compare/west-cut-off"),
    ("#/compare/lost-region?point=2", "", "#/compare/lost-region?point=2"),
    ("#/compare?s=z1.some.end&point=2", "", "#/compare?s=z1.some.end&point=2"),
    ("#/experiment", "", "#/experiment/"),
    ("#/experiment/raft-election", "", "#/experiment/raft-election"), // tidy: an experiment's name
    ("#/experiment/swim?nodes=8", "", "#/experiment/swim?nodes=8"),   // tidy: an experiment's name
    ("#/lab?preset=some/partition&stop=4", "", "#/lab?preset=some/partition&stop=4"),
    ("", "?preset=some/partition&stop=4", "#/lab?preset=some/partition&stop=4"),
    ("#/lab?preset=exercise/some", "", "#/lab?preset=exercise/some"),
    ("#/lab?preset=exercise/some&stop=2", "", "#/lab?preset=exercise/some&stop=2"),
    ("#/lab?preset=incident/some", "?ui=slide", "#/lab?preset=incident/some"),
    ("#/lab?s=1.some~400.end&story=some/one", "", "#/lab?s=1.some~400.end&story=some/one"),
    ("#/gallery/lectures", "", "#/gallery/lectures"),
    ("#/gallery/incidents", "", "#/gallery/incidents"),
    ("#/gallery/incident/some", "", "#/gallery/incident/some"),
    ("#/gallery/compare", "", "#/gallery/compare"),
    ("#/gallery/rules", "", "#/gallery/rules"),
    ("#/gallery/rules/some/r1", "", "#/gallery/rules/some/r1"),
    ("#/gallery/protocol/some", "", "#/gallery/protocol/some"),
    ("#/gallery/protocol/some/r1", "", "#/gallery/protocol/some/r1"),
    ("#/gallery/exercises", "", "#/gallery/exercises"),
    ("#/gallery/class", "", "#/gallery/class"),
    ("#/learn", "", "#/learn"),
    ("#/learn?lang=zh-CN", "", "#/learn"),
    ("#/learn/some", "?embed=1", "#/learn/some"),
    ("#/learn/some?stop=3&lang=en", "", "#/learn/some?stop=3"),
    ("#/lab?preset=learn/some&stop=3", "", "#/learn/some?stop=3"),
    ("#/gallery/lectures?weeks=1-6,8", "", "#/gallery/lectures?weeks=1-6,8"),
    ("#/gallery/lectures?select=1-6,8", "", "#/gallery/lectures?select=1-6,8"),
    ("#/gallery/search?q=a%20b", "", "#/gallery/search?q=a%20b"),
    ("#/gallery/manual/a?section=b", "", "#/gallery/manual/a?section=b"),
    ("#/learn/some?week=9&weeks=1-6,9", "", "#/learn/some"),
    ("#/gallery/faq?section=zxid", "", "#/gallery/faq?section=zxid"),
];

#[test]
fn released_urls_resolve_to_same_routes() {
    for (fragment, query, expected) in URLS {
        let route = Route::parse(fragment, query);
        assert_eq!(route.fragment(), expected, "{fragment} {query}");
        let is_in_gallery = expected.starts_with("#/gallery");
        assert_eq!(GalleryPage::from_route(&route).is_some(), is_in_gallery, "{fragment} {query}");
    }
}

#[test]
fn released_urls_survive_prose() {
    // Browsers percent-encode the Chinese text, but a link that is pasted into a field has it raw.
    let endings =
        ["", "。", "%E3%80%82", "%EF%BC%8C%E7%84%B6%E5%90%8E", "，第3步", ".", ",then", ")!"];
    for (fragment, query, expected) in URLS {
        // A scenario's own parser finds its end, and free text has none.
        let last = format!("{query}{fragment}");
        let last = last.rsplit(['?', '&']).next().unwrap_or_default();
        let is_verbatim = ["s=", "t=", "q="].iter().any(|name| last.starts_with(name));
        for ending in if is_verbatim { &endings[..1] } else { &endings } {
            let url = clean_url(&format!("/{query}{fragment}{ending}").replace('&', "&amp;"));
            let (query, fragment) = url.split_at(url.find('#').unwrap_or(url.len()));
            assert_eq!(Route::parse(fragment, &query[1..]).fragment(), expected, "{url}");
        }
    }
    for url in [
        "#/lab?s=1.some~1.say.你好。&t=分区，然后。",
        "#/gallery/search?q=%E5%88%86%E5%8C%BA",
        "#/gallery/manual/embedding?section=canvas-%E5%92%8C-moodle",
        "#/experiment/some?ranges=150..=200,%20150%E2%80%93300&rates=0.5",
        "?speed=1%2F20&origin=https://example.org&buttons=crash.leader~X.L.S5#/lab?item=ab.第一题",
    ] {
        assert_eq!(clean_url(url), url);
    }
    assert_eq!(
        clean_url("#/gallery/manual/a?section=事件。请看"),
        "#/gallery/manual/a?section=事件"
    );
}

#[test]
fn released_urls_open_same_pages() {
    let route = |fragment| Route::parse(fragment, "");
    for (fragment, page) in [
        ("#/gallery/table", GalleryPage::Index(Page::Table)),
        ("#/gallery/faq", GalleryPage::Index(Page::Faq)),
        ("#/gallery/concepts", GalleryPage::Index(Page::Concepts)),
        ("#/gallery/concepts/cap", GalleryPage::Concept("cap")),
        ("#/gallery/protocol/a/section/b", GalleryPage::Section { protocol: "a", section: "b" }),
        ("#/gallery/lessons/some", GalleryPage::Lessons("some")),
        ("#/gallery/search?q=some", GalleryPage::Index(Page::Search)),
        ("#/gallery/manual/reference/limits?section=a", GalleryPage::Manual("reference/limits")),
    ] {
        assert_eq!(GalleryPage::from_route(&route(fragment)), Some(page), "{fragment}");
    }
    for (fragment, page) in [
        ("#/editor", EditorPage::Latest),
        ("#/editor/draft/2", EditorPage::Draft(2)),
        ("#/editor/template/some", EditorPage::Template("some")),
        ("#/editor/labs", EditorPage::Labs),
        ("#/editor/labs/some/2", EditorPage::Step("some/2")),
    ] {
        assert_eq!(EditorPage::from_route(&route(fragment)), Some(page), "{fragment}");
    }
    for (fragment, page) in [
        ("#/assignment", Page::Assignments),
        ("#/assignment?a=quorate-a1.some.end", Page::Assignments),
        ("#/assignment/compose", Page::Composer),
        ("#/assignment/compose?weeks=1-6,8", Page::Composer),
        ("#/assignment/grade", Page::Gradebook),
        ("#/submission?r=quorate-s1.some.end", Page::Submission),
    ] {
        assert_eq!(route(fragment).page(), Some(page), "{fragment}");
        assert_eq!(route(fragment).fragment(), fragment);
    }
}

/// Each line of the record has the URL of a lesson and the IDs of its steps, separated by tabs.
#[test]
fn released_course_urls_open_same_steps() {
    for line in include_str!("../../../tests/released/course.txt").lines() {
        let (url, step_ids) = line.split_once('\t').expect("a URL and steps");
        for (number, step_id) in (1..).zip(step_ids.split('\t')) {
            let url = format!("{url}?stop={number}");
            let source = Route::parse(&url, "").source().expect(&url);
            let (group, id) = source.example().expect(&url);
            let lesson = quorate_catalog::example(&format!("{group}/{id}")).expect(&url).lesson();
            let step = source.step_number().and_then(|number| lesson.steps.get(number - 1));
            assert_eq!(step.map(|step| &*step.id), Some(step_id), "{url}");
        }
    }
}

#[test]
fn released_presentation_options_still_parse() {
    let parse_options = |query: &str| {
        let mut display_options = DisplayOptions::default();
        settings(query).for_each(|(name, value)| display_options.apply(name, &value));
        display_options
    };
    assert_eq!(parse_options("?embed=1").display_mode, DisplayMode::Embed);
    assert_eq!(parse_options("?ui=stage").display_mode, DisplayMode::Embed);
    assert_eq!(parse_options("?ui=slide").display_mode, DisplayMode::Slide);
    assert_eq!(parse_options("?embed=1&ui=full").display_mode, DisplayMode::Full);
    assert_eq!(
        (parse_options("?play=1").play, parse_options("?play=0").play),
        (Some(true), Some(false))
    );
    assert_eq!(parse_options("?view=protocol").main_view, MainView::Protocol);
    assert_eq!(parse_options("?view=protocol&view=cluster").main_view, MainView::Cluster);
    assert_eq!(parse_options("?view=protocol&view=auto").main_view, MainView::Auto);
    let figure = parse_options("?ui=figure&embed=1&start=1.5s&panel=tally");
    assert_eq!(
        (figure.display_mode, figure.start, figure.panel),
        (DisplayMode::Figure, Some(1_500_000), Some(Digest::of("tally")))
    );
    assert_eq!(parse_options("?clocks=lamport").clocks, Some(ClockKind::Lamport));
    assert_eq!(parse_options("?clocks=vector").clocks, Some(ClockKind::Vector));
    assert_eq!(parse_options("?speed=1/20").speed, Speed::parse("1/20"));
    assert!(
        parse_options("?speed=1/20").speed.is_some()
            && parse_options("?theme=dark").theme.is_some()
    );
}

#[test]
fn released_preferences_are_read_from_storage() {
    for stored in [
        "lang=zh-CN&theme=dark&motion=off&keys=0&known=1",
        "lang=en&drawer=1",
        "speed=guided",
        "speed=guided-2",
        "speed=1-20",
        "contrast=more",
    ] {
        let mut preferences = Preferences::default();
        settings(stored).for_each(|(name, value)| preferences.apply(name, &value));
        let reencoded = preferences.encode();
        // Nothing ever read `known`.
        for pair in stored.split('&').filter(|pair| !pair.starts_with("known=")) {
            assert!(reencoded.split('&').any(|it| it == pair), "{pair} in {reencoded}");
        }
    }
}
