//! Tests for links and scripts that were mangled by chat apps, email clients, typesetting or word
//! processors.

use quorate_core::Language;
use quorate_scenario::{Decoded, decode, link};

use crate::common::PROTOCOLS;

const LINK: &str = "1.still.n5.c2.x7~400.X.L.S5~1000.cut.AB-CDE~2400.heal~3200.end";
const URL_PREFIX: &str = "https://example.org/q/#/lab?s=";

fn read(text: &str) -> Decoded {
    decode(text, PROTOCOLS)
        .unwrap_or_else(|error| panic!("{text}\n{}", error.render(Language::English)))
}

/// Covers both a full URL and a bare link.
#[test]
fn trailing_punctuation_is_ignored() {
    let suffixes = [
        ".",
        ",",
        ")",
        ").",
        "!",
        "?!",
        ";",
        ">",
        ">.",
        "\"",
        "'",
        "’",
        "”",
        "»",
        "。",
        "，",
        "）",
        "）。",
        "！",
        "；",
        "、",
        "》",
        "」",
        "**",
        "*",
        "_",
        "`",
        "](",
        "](https://example.org/q/",
        "|",
        "\\",
        "。然后看这里",
        "）可以重放",
        "…",
        "...",
        " ",
        "\u{a0}",
        "\u{200b}",
    ];
    for end in suffixes {
        for text in [format!("{LINK}{end}"), format!("{URL_PREFIX}{LINK}{end}")] {
            let decoded = read(&text);
            assert_eq!(link(&decoded.scenario), LINK, "{text}");
            assert!(decoded.warnings.is_empty(), "{text}: {:?}", decoded.warnings);
        }
    }
    // Without an `end` entry, trailing words could be part of the scenario.
    for end in [",500.crash.A", "，500.crash.A", ";DROP", ") and more"] {
        assert!(decode(&format!("1.still.n5~400.X.L.S5{end}"), PROTOCOLS).is_err(), "{end}");
    }
    assert_eq!(link(&read("1.still.n3~400.X.L.S5).").scenario), "1.still.n3.c2.x1~400.X.L.S5");
}

#[test]
fn link_survives_reencoding() {
    let escaped = |text: &str| text.replace('~', "%7E");
    let double_escaped = |text: &str| escaped(text).replace('%', "%25");
    let encoded_url = format!("{URL_PREFIX}{LINK}").replace(':', "%3A").replace('/', "%2F");
    let encoded_url = encoded_url.replace('#', "%23").replace('?', "%3F").replace('=', "%3D");
    let quoted_printable =
        format!("{URL_PREFIX}{LINK}").replace("~1000", "=\n~1000").replace("s=1", "s=3D1");
    let texts = [
        escaped(LINK),
        double_escaped(LINK),
        double_escaped(&double_escaped(LINK)),
        format!("3D{LINK}"),
        encoded_url.clone(),
        format!("{URL_PREFIX}{encoded_url}"),
        format!("{URL_PREFIX}{}", encoded_url.replace('%', "%25")),
        quoted_printable,
        format!("{URL_PREFIX}{LINK}").replace("~1000", "\n~1000"),
        LINK.replace("cut", "c\u{ad}ut").replace("~1000", "\u{200b}~10\u{2060}00"),
        LINK.replace('-', "\u{2011}"),
        LINK.replace('-', "\u{2013}"),
        LINK.replace('~', "～"),
        format!("\u{feff}{LINK}"),
    ];
    for text in texts {
        let decoded = read(&text);
        assert_eq!(link(&decoded.scenario), LINK, "{text}");
        assert!(decoded.warnings.is_empty(), "{text}: {:?}", decoded.warnings);
    }
}

#[test]
fn truncated_title_does_not_affect_run() {
    let titles = [
        ("Caf%C3%A9", "Café"),
        ("Caf%C3", "Caf"),
        ("Caf%C", "Caf"),
        ("%E6%A0%87%E9%A2%98", "标题"),
        ("%E6%A0%87%E9%A2", "标"),
        ("%E6%A0%87%E9%", "标"),
        ("100%", "100%"),
        ("50%25", "50%"),
        ("a%EF%BF%BEb%EF%BF%BFc", "abc"),
    ];
    for (escaped, title) in titles {
        let decoded = read(&format!("{URL_PREFIX}{LINK}&t={escaped}"));
        assert_eq!(link(&decoded.scenario), LINK);
        assert_eq!(decoded.scenario.title.as_deref(), Some(title), "{escaped}");
    }
    assert_eq!(read(&format!("{URL_PREFIX}{LINK}&t=%E6%A0")).scenario.title, None);
    let annotation = read("1.still~1.say.a_ef_bf_beb").scenario.annotations;
    assert_eq!(annotation.first().map(|annotation| annotation.text.as_str()), Some("ab"));
}

/// A link that is truncated inside an entry fails to parse. If it is truncated between entries, it
/// still parses but describes a different run.
#[test]
fn truncated_link_produces_warning() {
    for end in ["~...", "...", "~", "~…", "…", "~..)"] {
        let text = format!("{URL_PREFIX}1.still.n5~400.X.L.S5~1000.cut.AB-CDE{end}");
        let decoded = read(&text);
        assert_eq!(decoded.scenario.actions.len(), 2);
        let notes: Vec<_> =
            decoded.warnings.iter().map(|note| note.render(Language::English)).collect();
        let [note] = notes.as_slice() else { panic!("{text}: {notes:?}") };
        assert!(note.contains("truncated"), "{note}");
    }
    assert!(
        read("1.still.n5~400.X.L.S5").warnings.is_empty(),
        "a link without `end` is not necessarily truncated"
    );
}

#[test]
fn script_accepts_unicode_spaces_and_hyphens() {
    let script = "title Election – a first look\nstill n5 c2\n400 X L S5\n1000 cut AB-CDE\n\
                  2000 say Who leads – and why?\n3000 end\n";
    let plain = read(script);
    assert_eq!(plain.scenario.title.as_deref(), Some("Election – a first look"));
    for blank in
        ['\u{a0}', '\u{202f}', '\u{3000}', '\u{2009}', '\u{200b}', '\u{2060}', '\u{feff}', '\t']
    {
        let typed: Vec<String> = script
            .lines()
            .map(|line| {
                line.split_once(' ')
                    .map_or(line.to_owned(), |(first, rest)| format!("{blank}{first}{blank}{rest}"))
            })
            .collect();
        let typed = typed.join("\r\n").replace("AB-CDE", "AB\u{2013}CDE\u{a0}");
        assert_eq!(read(&typed), plain, "{blank:?}");
    }
    assert_eq!(read(&script.replace('\n', "\r")), plain);
    // Full-width characters from a Chinese input method.
    let full_width_script = script.replace("400 X L S5", "４００　Ｘ　Ｌ　Ｓ５");
    assert_eq!(read(&full_width_script), plain);
}
