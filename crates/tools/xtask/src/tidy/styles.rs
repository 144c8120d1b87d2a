//! Checks that the style sheets keep to their layers, scales and breakpoints, and that a button
//! looks the same wherever it is.

use super::{File, assert_none, files};

/// The conditions on the window's width that a media query may use. They are in `em`, so that the
/// layout follows the reader's default font size. At 16 px, they range from 375 to 1,200 px.
const BREAKPOINTS: [[&str; 2]; 6] = [
    ["width < 23.4375em", "width >= 23.4375em"],
    ["width < 35em", "width >= 35em"],
    ["width < 40em", "width >= 40em"],
    ["width <= 47.5em", "width > 47.5em"],
    ["width < 62.5em", "width >= 62.5em"],
    ["width < 75em", "width >= 75em"],
];

/// The class of each shared component, and the sheet that styles it.
const COMPONENTS: [(&str, &str); 7] = [
    ("dialog", "dialog"),
    ("lab", "simulator-layout"),
    ("lab-stage", "stage"),
    ("menu", "menus"),
    ("narration", "narration"),
    ("poster", "gallery"),
    ("segmented", "forms"),
];

/// The properties with which a page may position a button, by their first words.
const PLACEMENT: &str = "--button align-self content display flex: grid height inset justify-self \
    margin max-width min-width order outline-offset position width";

/// Filter lists for social media buttons hide selectors such as `.share-row` on every site.
const BLOCKED_NAMES: [&str; 4] = [".share-", "#share-", ".sharing", ".social"];

/// The height of a touch target, which applies to every kind of control.
const TOUCH_TARGET: &str = "min-height: 44px";

/// These sheets adapt every component to another medium.
const OTHER_MEDIA: [&str; 3] = ["handout", "plain-pages", "print"];

/// The largest step of the spacing scale. A larger margin usually reserves an element's place.
const SPACE_MAX_REM: f64 = 2.0;

/// Features that at least one of the README's oldest browsers lacks. That browser would drop the
/// rule, and a page would lose content or layout.
const TOO_NEW: [&str; 6] =
    ["::details-content", ":open", "@scope", "@starting-style", "anchor-name", "light-dark("];

#[test]
fn style_sheets_follow_the_conventions() {
    let sheets = files().filter(|file| file.path.starts_with("web/styles/"));
    assert_none(sheets.flat_map(|file| violations(&file)));
}

fn violations(file: &File) -> Vec<String> {
    let sheet = file.path.trim_start_matches("web/styles/").trim_end_matches(".css");
    let (mut found, mut depth) = (Vec::new(), 0);
    for (number, line) in file.lines() {
        if is_comment(line) {
            continue;
        }
        let mut report = |reason: &str| found.push(format!("{}:{number}: {reason}", file.path));
        if is_outside_layers(line) {
            report("put this rule in one of the layers of base.css");
        }
        if TOO_NEW.iter().any(|feature| line.contains(feature)) {
            report("the oldest supported browsers lack this feature");
        }
        if BLOCKED_NAMES.iter().any(|name| line.contains(name)) {
            report("ad blockers hide elements with such names");
        }
        if has_unknown_breakpoint(line) {
            report(&format!("use one of the breakpoints {BREAKPOINTS:?}"));
        }
        let line = without_arguments(line, &mut depth);
        if line.split(['{', ';']).any(is_off_scale) {
            report("use a --text, --space or --radius token from tokens.css");
        }
        for (class, owner) in COMPONENTS {
            if sheet != owner && !OTHER_MEDIA.contains(&sheet) && selects(&line, class) {
                report(&format!("style .{class} in {owner}.css"));
            }
        }
    }
    if !OTHER_MEDIA.contains(&sheet) {
        found.extend(button_violations(file, sheet == "buttons"));
    }
    found
}

/// A selector list, an at-rule or a declaration, with the character that ends it.
struct Fragment {
    text: String,
    /// `{`, `;` or `}`.
    terminator: char,
    /// The number of the terminator's line.
    line: usize,
}

/// Splits a style sheet into fragments, without its comments.
fn fragments(file: &File) -> Vec<Fragment> {
    let mut fragments = Vec::new();
    let mut pending = String::new();
    for (line, source) in file.lines().filter(|(_, source)| !is_comment(source)) {
        let code = source.split("/*").next().unwrap_or(source);
        for character in code.chars() {
            if "{;}".contains(character) {
                fragments.push(Fragment {
                    text: pending.trim().to_owned(),
                    terminator: character,
                    line,
                });
                pending.clear();
            } else {
                pending.push(character);
            }
        }
        pending.push(' ');
    }
    fragments
}

/// Variants are defined in buttons.css, without ancestors. Other sheets only position `.button`.
fn button_violations(file: &File, defines_variants: bool) -> Vec<String> {
    let mut found = Vec::new();
    let mut is_in_button_rule = false;
    for Fragment { text, terminator, line } in fragments(file) {
        let mut report = |reason: &str| found.push(format!("{}:{line}: {reason}", file.path));
        match terminator {
            '{' if !text.starts_with('@') => {
                // Each selector is a list of compounds, of which the last is the styled element.
                let selectors: Vec<_> = split_outside_arguments(&text, ",")
                    .into_iter()
                    .map(|selector| split_outside_arguments(selector, " >+~"))
                    .collect();
                let mut subjects = selectors.iter().filter_map(|compounds| compounds.last());
                is_in_button_rule = subjects.any(|subject| is_a_button(subject));
                if defines_variants && selectors.iter().any(|compounds| compounds.len() > 1) {
                    report("a variant must not depend on an ancestor or a sibling");
                }
            }
            '}' => is_in_button_rule = false,
            _ if is_in_button_rule && !defines_variants && !is_placement(&text) => {
                report("use a variant from buttons.css; a page may only position a button");
            }
            _ => {}
        }
    }
    found
}

fn is_comment(line: &str) -> bool {
    ["/*", "* ", "*/"].iter().any(|start| line.trim_start().starts_with(start))
}

fn split_outside_arguments<'a>(text: &'a str, separators: &str) -> Vec<&'a str> {
    let mut depth = 0;
    let parts = text.split(|character| {
        depth += i32::from(character == '(') - i32::from(character == ')');
        depth == 0 && separators.contains(character)
    });
    parts.filter(|part| !part.is_empty()).collect()
}

/// True if a compound selector has the class `button`, also as an alternative in `:is()`.
fn is_a_button(compound: &str) -> bool {
    let parts = split_outside_arguments(compound, ":").into_iter();
    let mut parts = parts.filter(|part| !part.starts_with("not(") && !part.starts_with("has("));
    parts.any(|part| part.split(',').any(|it| selects(it.trim_end_matches([')', ' ']), "button")))
}

fn is_placement(declaration: &str) -> bool {
    declaration == TOUCH_TARGET || PLACEMENT.split(' ').any(|it| declaration.starts_with(it))
}

fn is_outside_layers(line: &str) -> bool {
    if let Some(layer) = line.strip_prefix("@layer ").and_then(|it| it.strip_suffix(" {")) {
        return !["tokens", "base", "layout", "parts", "panels", "picture", "overrides"]
            .contains(&layer);
    }
    // The contents of a layer are indented, and these at-rules select no elements.
    let allowed = [" ", "@font-face", "@page", "@property"];
    line.contains('{') && !allowed.iter().any(|start| line.starts_with(start))
}

fn has_unknown_breakpoint(line: &str) -> bool {
    let mut widths = line.split(['(', ')']).filter(|condition| condition.contains("width"));
    line.contains("@media") && widths.any(|it| !BREAKPOINTS.as_flattened().contains(&it))
}

/// Drops the text in parentheses, which exempts fluid sizes and the arguments of `:has()`. `depth`
/// counts the parentheses that earlier lines left open.
fn without_arguments(line: &str, depth: &mut i32) -> String {
    let mut text = String::new();
    for character in line.chars() {
        match character {
            '(' => *depth += 1,
            ')' => *depth -= 1,
            _ if *depth == 0 => text.push(character),
            _ => {}
        }
    }
    text
}

fn is_off_scale(declaration: &str) -> bool {
    let Some((property, value)) = declaration.trim().split_once(": ") else { return false };
    let is_spacing = ["margin", "padding", "gap", "row-gap", "column-gap"]
        .iter()
        .any(|name| property.starts_with(name));
    // In the `font` shorthand, the line height follows a slash.
    value.split('/').next().unwrap_or(value).split(' ').any(|word| {
        let length = |unit: &str| word.strip_suffix(unit)?.parse().ok().map(f64::abs);
        match (length("rem"), length("px")) {
            (None, None) => false,
            (Some(rem), _) if is_spacing => rem <= SPACE_MAX_REM,
            // One pixel compensates for a border.
            (_, Some(pixels)) if is_spacing => pixels > 1.0,
            // Text in SVG is sized in `px`, which are the units of its drawing.
            (Some(_), _) if property.starts_with("font") => true,
            _ => property.ends_with("radius"),
        }
    })
}

/// True if the line has a selector whose subject has the class.
fn selects(line: &str, class: &str) -> bool {
    let selectors = line.split('{').next().unwrap_or(line).split(',');
    let mut subjects = selectors.filter_map(|selector| selector.split_whitespace().next_back());
    subjects.any(|subject| subject.split(['.', ':', '[']).skip(1).any(|name| name == class))
}

#[test]
fn each_kind_of_violation_is_detected() {
    for (text, count) in [
        (".card {", 1),
        ("@layer cards {", 1),
        ("  .share-row {", 1),
        ("  @media (max-width: 700px) {", 1),
        ("  .card { font-size: 0.9rem; }", 1),
        ("    gap: 0 0.4rem;", 1),
        ("    margin: -6px 0;", 1),
        ("    border-radius: 7px;", 1),
        ("  .card .menu:hover {", 1),
        ("  .card .button:hover { color: red; }", 1),
        ("  .card :is(\n    .button, p\n  ),\n  .row {\n    min-height: 3rem;\n  }", 1),
        ("  .card :is(p, .button) { flex-direction: column; }", 1),
        ("  .card > .button { flex: 1; --button-height: 3rem; } .row { color: red; }", 0),
        ("  .card a:not(.button), .card:has(.button), .buttons { color: red; }", 0),
        ("  .button > .icon, .card:has(.button) { margin: -1px var(--space-2) 3rem; }", 0),
    ] {
        let file = File { path: "web/styles/cards.css".to_owned(), text: text.to_owned() };
        assert_eq!(violations(&file).len(), count, "{text}");
    }
}

#[test]
fn a_variant_with_an_ancestor_is_detected() {
    for (text, count) in [
        ("  .card .button {", 1),
        ("  .button.is-small,\n  :where(.card)>.button {", 1),
        ("  @container row (width < 1rem) {\n    .button:is(.is-quiet, .is-small) {", 0),
    ] {
        let file = File { path: "web/styles/buttons.css".to_owned(), text: text.to_owned() };
        assert_eq!(violations(&file).len(), count, "{text}");
    }
}
