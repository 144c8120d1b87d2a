//! Conventions for the contents of source files.

use super::{File, assert_none, files, without_comment};

// ---- determinism and portability

/// Identifiers forbidden in core crates, with the reason.
const FORBIDDEN_IN_CORE: &[(&str, &str)] = &[
    ("web_sys", "only `web` may use the DOM"),
    ("js_sys", "only `web` may use the DOM"),
    ("wasm_bindgen", "only `web` may use the DOM"),
    ("std::time", "time is simulated: use ticks"),
    ("std::net", "the network is simulated: send messages through the simulator"),
    ("HashMap", "iteration order is nondeterministic: use SortedMap, or BTreeMap for large maps"),
    ("HashSet", "iteration order is nondeterministic: use SortedSet, or BTreeSet for large sets"),
    ("thread_rng", "randomness must be seeded: use the generator in quorate-core"),
];

/// A comment that exempts its line from the source checks. The marker must be followed by a reason.
const EXEMPTION_MARKER: &str = "// tidy: ";

#[test]
fn core_avoids_platform_apis() {
    let mut violations = Vec::new();
    for file in files().filter(|file| file.is_rust() && is_core(&file.path)) {
        for (number, line) in file.lines().filter(|(_, line)| !line.contains(EXEMPTION_MARKER)) {
            let code = without_comment(line);
            for (word, reason) in FORBIDDEN_IN_CORE {
                if code.contains(word) {
                    violations.push(format!("{}:{number}: {word}: {reason}", file.path));
                }
            }
        }
    }
    assert_none(violations);
}

/// True if `path` is non-test code in a library crate. The web app, the CLI and the tools are
/// excluded.
fn is_core(path: &str) -> bool {
    let tool_dir = ["crates/cli/", "crates/tools/"];
    let is_test = path.split('/').any(|part| part == "tests" || part == "benches");
    path.starts_with("crates/")
        && !is_test
        && !tool_dir.iter().any(|tool_dir| path.starts_with(tool_dir))
}

// ---- one source for each judgment

/// Each entry is a directory, the code that it may not contain, and the reason.
const FORBIDDEN_JUDGMENTS: &[(&str, &[&str], &str)] = &[
    (
        "crates/teaching/lesson/src/condition",
        &["cell_rows"],
        "cells show only part of a log: use `World::visit_holdings`",
    ),
    ("web/src/", HISTORY_CHECKERS, "use `World::client_history`"),
    ("crates/cli/src/", HISTORY_CHECKERS, "use `World::client_history`"),
];
const HISTORY_CHECKERS: &[&str] = &["OnlineChecker", "ServiceModel", "ClientHistory"];

#[test]
fn conditions_and_front_ends_do_not_judge_on_their_own() {
    let mut violations = Vec::new();
    for (directory, words, reason) in FORBIDDEN_JUDGMENTS {
        for file in files().filter(|file| file.is_rust() && file.path.starts_with(directory)) {
            for (number, line) in file.lines() {
                if let Some(word) = words.iter().find(|word| without_comment(line).contains(*word))
                {
                    violations.push(format!("{}:{number}: {word}: {reason}", file.path));
                }
            }
        }
    }
    assert_none(violations);
}

// ---- language independence

#[test]
fn only_tests_name_a_translation() {
    let mut violations = Vec::new();
    for file in files().filter(|file| file.is_rust() && !file.path.contains("tests")) {
        for (number, line) in file.lines().take_while(|(_, line)| *line != "mod tests {") {
            let code = without_comment(line);
            if code.contains("::Chinese")
                && !file.path.starts_with("crates/engine/i18n/")
                && !file.path.contains("/tidy/")
            {
                violations.push(format!("{}:{number}: handle every language alike", file.path));
            }
        }
    }
    assert_none(violations);
}

// ---- protocol independence

/// The names of protocols and protocol families, excluding common technical words such as "commit".
const PROTOCOL_NAMES: &[&str] = &[
    "paxos",
    "raft",
    "zab",
    "gossip",
    "totem",
    "bully",
    "nwr",
    "swim",
    "scuttlebutt",
    "rumor",
    "rumour",
    "anti entropy",
    "direct mail",
    "two phase commit",
    "three phase commit",
];

#[test]
fn generic_crates_do_not_name_protocols() {
    let mut violations = Vec::new();
    for file in files().filter(|file| is_protocol_independent(&file.path)) {
        for (number, line) in file.lines().filter(|(_, line)| !line.contains(EXEMPTION_MARKER)) {
            let words = format!(" {} ", words(without_comment(line)).join(" "));
            for protocol in
                PROTOCOL_NAMES.iter().filter(|name| words.contains(&format!(" {name} ")))
            {
                violations
                    .push(format!("{}:{number}: refers to the protocol {protocol}", file.path));
            }
        }
    }
    assert_none(violations);
}

/// True for the sources and manifests of protocol-independent packages.
fn is_protocol_independent(path: &str) -> bool {
    let is_source = [".rs", "/Cargo.toml"].iter().any(|end| path.ends_with(end));
    let is_product = path.starts_with("crates/") || path.starts_with("web/");
    let is_example_or_test = path.split('/').any(|part| part == "presets" || part == "tests");
    let may_name_protocols = [
        "crates/protocols/",
        "crates/teaching/catalog/",
        "crates/teaching/rust-protocols/",
        "crates/teaching/experiment/",
        "crates/teaching/guided-labs/",
        "crates/tools/bench/",
        "crates/tools/site-builder/",
        "crates/tools/xtask/",
        "crates/verify/reference-models/",
    ];
    let may_name_protocols = may_name_protocols.iter().any(|directory| path.starts_with(directory));
    is_source && is_product && !is_example_or_test && !may_name_protocols
}

/// Splits a line into lowercase words at punctuation and camel-case boundaries.
fn words(line: &str) -> Vec<String> {
    let mut words = vec![String::new()];
    let mut previous_char = ' ';
    for character in line.chars() {
        let is_case_boundary = character.is_uppercase() && previous_char.is_lowercase();
        if is_case_boundary || !character.is_alphanumeric() {
            words.push(String::new());
        }
        if character.is_alphanumeric() {
            words.last_mut().expect("never empty").extend(character.to_lowercase());
        }
        previous_char = character;
    }
    words.retain(|word| !word.is_empty());
    words
}

// ---- colors

/// The files that may contain color literals. Standalone images cannot import the design tokens.
const COLOR_FILES: &[&str] =
    &["web/styles/tokens.css", "web/static/icon.svg", "docs/images/architecture.svg"];

#[test]
fn colors_use_design_tokens() {
    let mut violations = Vec::new();
    let checked_files = files().filter(|file| {
        [".rs", ".css", ".html", ".svg", ".js"].iter().any(|end| file.path.ends_with(end))
            && !COLOR_FILES.contains(&file.path.as_str())
            && !file.path.ends_with("tidy/sources.rs")
    });
    for file in checked_files {
        for (number, line) in file.lines() {
            if let Some(color) = find_color(without_comment(line)) {
                let tokens_file = COLOR_FILES[0];
                violations.push(format!(
                    "{}:{number}: move the color literal {color} to {tokens_file}",
                    file.path
                ));
            }
        }
    }
    assert_none(violations);
}

fn find_color(line: &str) -> Option<String> {
    let functions = ["rgb(", "rgba(", "hsl(", "hsla(", "oklch(", "oklab(", "hwb("];
    if let Some(function) = functions.iter().find(|function| line.contains(**function)) {
        return Some((*function).to_owned());
    }
    line.match_indices('#').find_map(|(offset, _)| {
        let word: String = line[offset + 1..].chars().take_while(|c| c.is_alphanumeric()).collect();
        let is_hex = word.chars().all(|digit| digit.is_ascii_hexdigit());
        // Treat a short all-digit token (#265) as an issue number, unless its digits are all equal
        // (#333).
        let is_decimal = word.chars().all(|digit| digit.is_ascii_digit());
        let is_gray = word.chars().all(|digit| word.starts_with(digit));
        let is_color = match word.len() {
            3 | 4 => is_hex && (is_gray || !is_decimal),
            6 | 8 => is_hex,
            _ => false,
        };
        is_color.then(|| format!("#{word}"))
    })
}

// ---- size limits

const COLUMNS_MAX: usize = 100;
const FILE_LINES_MAX: usize = 800;

#[test]
fn lines_and_files_are_short() {
    let mut violations = Vec::new();
    for file in files().filter(File::is_rust) {
        let lines = file.text.lines().count();
        if lines > FILE_LINES_MAX {
            violations
                .push(format!("{}:1: {lines} lines, but the limit is {FILE_LINES_MAX}", file.path));
        }
        for (number, line) in file.lines() {
            let columns = line.chars().count();
            if columns > COLUMNS_MAX {
                violations.push(format!("{}:{number}: {columns} columns", file.path));
            }
        }
    }
    assert_none(violations);
}

// ---- text

#[test]
fn text_contains_no_emoji() {
    let mut violations = Vec::new();
    for file in files() {
        for (number, line) in file.lines() {
            if let Some(unexpected) = line.chars().find(|&character| is_emoji(character)) {
                violations.push(format!("{}:{number}: U+{:04X}", file.path, u32::from(unexpected)));
            }
        }
    }
    assert_none(violations);
}

/// True for emoji and poorly supported symbols, except the plain check and cross marks.
fn is_emoji(character: char) -> bool {
    let code_point = u32::from(character);
    let marks = [0x2713, 0x2717];
    matches!(code_point, 0x2600..=0x27BF | 0x2B00..=0x2BFF | 0xFE0F | 0x1F000..=0x1FAFF)
        && !marks.contains(&code_point)
}

#[test]
fn no_home_directory_paths() {
    let homes = ["/home", "/root", "/Users"].map(|home| format!("{home}/"));
    let mut violations = Vec::new();
    for file in files() {
        for (number, line) in file.lines() {
            if let Some(home) = homes.iter().find(|home| line.contains(home.as_str())) {
                violations.push(format!("{}:{number}: {home}…", file.path));
            }
        }
    }
    assert_none(violations);
}

// ---- unit tests for the helpers

#[test]
fn identifiers_split_into_words() {
    assert_eq!(words("RaftNode::draft_x2"), ["raft", "node", "draft", "x2"]);
    assert_eq!(words(r#""anti-entropy","#), ["anti", "entropy"]);
}

#[test]
fn color_literals_are_detected() {
    assert_eq!(find_color("fill: #0072B2;").as_deref(), Some("#0072B2"));
    assert_eq!(find_color("color: #fff").as_deref(), Some("#fff"));
    assert_eq!(find_color("color: rgb(0 0 0)").as_deref(), Some("rgb("));
    assert_eq!(find_color("color: #333").as_deref(), Some("#333"));
    assert_eq!(find_color("#[derive(Debug)] r#\"x\"# #/lab #heading, see #265"), None);
}
