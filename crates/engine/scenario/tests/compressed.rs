//! Tests for compressed links.

use proptest::prelude::*;
use quorate_core::Language;
use quorate_scenario::compressed::{install, is_compressed, shorten};
use quorate_scenario::deflate::{Framing, pack, pack_for_link, unpack};
use quorate_scenario::limits::{ACTIONS_MAX, EXPANDED_LINK_CHARACTERS_MAX, LINK_CHARACTERS_MAX};
use quorate_scenario::{LinkUse, NoLink, Scenario, decode, link, typed_text, usable_link};

use crate::common::PROTOCOLS;

/// A lesson whose ordinary link is too long.
fn lesson() -> Scenario {
    let steps =
        (1..=40).map(|step| format!("{step}00 say 第 {step} 步：{}\n", "日志已提交。".repeat(5)));
    read(&format!("still n3\n{}5000 end", steps.collect::<String>())).expect("a valid script")
}

fn compress(text: &str) -> String {
    format!("z1.{}.end", pack(text.as_bytes(), Framing::Zlib))
}

fn read(text: &str) -> Result<Scenario, String> {
    install();
    decode(text, PROTOCOLS).map(|it| it.scenario).map_err(|it| it.render(Language::English))
}

#[track_caller]
fn assert_rejected(text: &str, cause: &str) {
    let error = read(text).expect_err(text);
    assert!(error.contains(cause), "{text}: {error}");
}

#[test]
fn only_long_links_are_compressed() {
    let long = link(&lesson());
    assert_rejected(&long, "too long");
    assert_eq!(shorten(long.clone(), long.len()), long);
    assert_eq!(read(&shorten(long.clone(), long.len() - 1)), Ok(lesson()));
    let incompressible = "1.still.n3~400.X.L.S5~1000.cut.A-BC~3200.end";
    assert_eq!(shorten(incompressible.to_owned(), 0), incompressible);
}

#[test]
fn packed_data_changes_only_to_avoid_an_emoticon() {
    let has_emoticon = |text: &str| {
        ["8-o", "xx-P", "8-.", "V-."]
            .iter()
            .any(|emoticon| format!("{text}.end").contains(emoticon))
    };
    let mut reencoded = 0;
    for seed in 1..150_u32 {
        let numbers =
            (0..2_000).map(|n: u32| (n * n + seed).wrapping_mul(2_654_435_761).to_string());
        let data = numbers.collect::<String>().into_bytes();
        let plain = pack(&data, Framing::Zlib);
        let text = pack_for_link(&data);
        assert!(!has_emoticon(&text), "seed {seed}");
        assert_eq!(text != plain, has_emoticon(&plain), "seed {seed}");
        assert_eq!(unpack(&text, Framing::Zlib, data.len()), Ok(data), "seed {seed}");
        reencoded += usize::from(text != plain);
    }
    assert!(reencoded > 0);
}

#[test]
fn short_link_with_an_emoticon_is_compressed() {
    install();
    let link = "1.custom.n3.code8-oAbc~100.end";
    let compressed = shorten(link.to_owned(), LINK_CHARACTERS_MAX);
    let data = compressed.strip_prefix("z1.").and_then(|rest| rest.strip_suffix(".end"));
    assert_eq!(unpack(data.expect(&compressed), Framing::Zlib, 100), Ok(link.into()));
}

/// A scenario whose ordinary link has exactly this length.
fn padded_to(length: usize) -> Scenario {
    let steps = format!("100 say {}\n", "日".repeat(250)).repeat(length / 2_258);
    let mut scenario = read(&format!("still n3\n{steps}200 say a\n")).expect("a valid script");
    let missing = length - link(&scenario).len();
    let last = scenario.annotations.last_mut().expect("an annotation");
    last.text += &"日".repeat(missing / 9);
    last.text += &"a".repeat(missing % 9);
    assert_eq!(link(&scenario).len(), length);
    scenario
}

#[test]
fn a_usable_link_opens_at_each_limit() {
    for length in [2_000, 2_001, 8_000, 8_001, EXPANDED_LINK_CHARACTERS_MAX] {
        let scenario = padded_to(length);
        for (purpose, readable_max) in
            [(LinkUse::Share, 2_000), (LinkUse::Print, 8_000), (LinkUse::Replay, 8_000)]
        {
            let link = usable_link(&scenario, purpose).expect("the scenario should fit");
            assert_eq!(is_compressed(&link), length > readable_max, "{purpose:?} {length}");
            assert_eq!(read(&link).as_ref(), Ok(&scenario), "{purpose:?} {length}");
        }
    }
}

#[test]
fn a_missing_link_names_the_limit_that_is_exceeded() {
    let reason = |scenario: &Scenario| usable_link(scenario, LinkUse::Replay).expect_err("no link");
    assert_eq!(
        reason(&padded_to(64_373)).reason().render(Language::English),
        "the link would be 64373 characters long before compression, but the limit is 64000"
    );

    let mut noisy = padded_to(50_000);
    let mut state = 1_u32;
    for annotation in &mut noisy.annotations {
        let characters = annotation.text.chars().filter_map(|_| {
            state = state.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
            char::from_u32(0x4e00 + (state >> 18))
        });
        annotation.text = characters.collect();
    }
    assert_eq!(reason(&noisy), NoLink::TooLong(compress(&link(&noisy)).len()));

    let mut busy = read(&format!("still n3\n{}", "1 heal\n".repeat(ACTIONS_MAX))).expect("valid");
    let link = usable_link(&busy, LinkUse::Replay).expect("the scenario should fit");
    assert_eq!(read(&link).as_ref(), Ok(&busy));
    busy.actions.push(busy.actions[0].clone());
    assert_eq!(reason(&busy), NoLink::TooManyActions);
}

#[test]
fn link_survives_chat_apps_and_email() {
    let text = compress(&link(&lesson()));
    let url = format!("https://example.org/#/lab?s={text}");
    for form in [
        format!("{url}&stop=2"),
        format!("{url})."),
        format!("{url}。然后看这里"),
        format!("{url}_"),
        format!("\u{feff}{text}\r\n"),
        format!("{}\n{}", &url[..76], &url[76..]),
        format!("{}\n{}", &text[..76], &text[76..]),
        format!("{}\u{200b}{}", &url[..76], &url[76..]),
        url.replace("s=", "s=3D").replace('-', "\u{2011}"),
        format!(
            "https://scan.example/?s=1&url={}",
            url.replace('#', "%23").replace('?', "%3F").replace('=', "%3D")
        ),
    ] {
        assert!(is_compressed(&form), "{form}");
        assert_eq!(read(&form), Ok(lesson()), "{form}");
    }
    assert_eq!(read(&format!("{url}&t=A%20B")).map(|it| it.title), Ok(Some("A B".into())));
}

#[test]
fn damage_is_named() {
    let text = compress(&link(&lesson()));
    for end in "z1.".len()..text.len() {
        assert_rejected(&text[..end], "the link is truncated");
    }
    assert_rejected(&format!("{}{}", &text[..40], &text[44..]), "the link is corrupted");
    assert_rejected(&format!("{text}~500.crash.A"), "text follows the end");
    for content in ["", &text, "still", "1.still\n100 crash A", "1.still~1.say.\u{1b}"] {
        assert_rejected(&compress(content), "the link is corrupted");
    }
}

#[test]
fn expansion_is_limited() {
    let padded = |length: usize| compress(&format!("1.still{}", "~".repeat(length - 7)));
    assert_eq!(read(&padded(EXPANDED_LINK_CHARACTERS_MAX)), read("1.still"));
    assert_rejected(&padded(EXPANDED_LINK_CHARACTERS_MAX + 1), "expand to at most 64000");
    assert_rejected(&padded(5 << 20), "expand to at most 64000");
    assert_rejected(&format!("z1.{}.end", "A".repeat(LINK_CHARACTERS_MAX)), "at most 8000");
}

#[test]
fn errors_refer_to_the_expanded_link() {
    let text = compress("1.still~5.dance");
    assert_rejected(&text, "character 11");
    assert_eq!(typed_text(&text).as_deref(), Some("1.still~5.dance"));
}

proptest! {
    /// The checksum must keep a changed link from opening as another run.
    #[test]
    fn changed_link_is_rejected_or_unchanged_for_any_seed(
        at in any::<prop::sample::Index>(),
        removed in 0..4_usize,
        inserted in "[A-Za-z0-9_.~ -]{0,3}",
    ) {
        let mut text = compress(&link(&lesson()));
        let at = 3 + at.index(text.len() - 6);
        text.replace_range(at..at + removed, &inserted);
        if let Ok(scenario) = read(&text) {
            prop_assert_eq!(scenario, lesson());
        }
    }
}
