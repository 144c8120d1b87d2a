//! The dependencies between the modules of the web app, and of the diagram crate.

use std::sync::LazyLock;

use super::{File, assert_none, files, without_comment};

/// The layers of `web/src`, from top to bottom. A module's layer is the entry with the longest
/// matching path prefix. A module may import only from its own layer and from lower layers.
const WEB_LAYERS: &[&str] = &[
    "main",
    "lib",
    "chunks",
    "app",
    "app::header",
    "script_api",
    "pages::assignment",
    "pages::compare",
    "pages::course",
    "pages::reference",
    "pages::search",
    "pages::gallery",
    "pages::editor",
    "pages::experiments",
    "pages::home",
    "pages::simulator",
    "pages::simulator::preview",
    "simulator::lesson_editor",
    "simulator::handout",
    "simulator::custom_code",
    "simulator::choice_prompt",
    "simulator::exercise",
    "simulator::playback",
    "simulator::space_time",
    "simulator::open",
    "simulator::sharing",
    "simulator::comparison",
    "simulator::toolbar",
    "simulator::lesson",
    "simulator::counterexample::page",
    "simulator::panels",
    "simulator::counterexample",
    "simulator::event_text",
    "simulator::main_table",
    "simulator::protocol_view",
    "simulator::last_decision",
    "simulator::diagram_surface",
    "simulator::grid_view",
    "simulator::cluster_view",
    "simulator::actions",
    "simulator::seek_drag",
    "simulator::demo",
    "simulator::idle_pause",
    "simulator::use_simulation",
    "simulator::citation",
    "simulator::context",
    "simulator::rendering",
    "simulator::bug_demo",
    "backup",
    "navigation",
    "students",
    "lab_passes",
    "drafts",
    "jobs",
    "session",
    "widgets",
    "shortcuts",
    "platform::spreadsheet",
    "platform::text_file",
    "platform::languages",
    "platform::needs",
    "platform::deferred",
    "platform::priority",
    "platform::ui_chunk",
    "platform::part_loaders",
    "platform::browser",
    "text",
    "state",
];

/// The diagram crate has a folder for each kind of picture, above the parts that they share.
const DIAGRAM_LAYERS: &[&str] =
    &["lib", "svg", "panels", "space_time", "history", "cluster", "plot", "lanes", "graphics"];
const DIAGRAM: &str = "crates/engine/diagram/src/";

/// The full paths of the items that the diagram crate's modules can import from its root.
static DIAGRAM_EXPORTS: LazyLock<Vec<String>> = LazyLock::new(|| {
    let root = files().find(|it| it.path == format!("{DIAGRAM}lib.rs")).expect("a crate root");
    paths_in(&root.text.replace("pub use ", "crate::"), "lib")
});

#[test]
fn modules_use_only_lower_layers_and_no_other_page() {
    assert_none(files().filter(File::is_rust).flat_map(|file| layering_errors(&file)));
}

fn layering_errors(file: &File) -> Vec<String> {
    let (path, layers) = match ["web/src/", DIAGRAM].map(|root| file.path.strip_prefix(root)) {
        [Some(path), _] => (path, WEB_LAYERS),
        [_, Some(path)] => (path, DIAGRAM_LAYERS),
        _ => return Vec::new(),
    };
    let exports = if layers == DIAGRAM_LAYERS { &DIAGRAM_EXPORTS[..] } else { &[] };
    let mut module = path.trim_end_matches(".rs").trim_end_matches("/mod").replace('/', "::");
    let is_parent_module = layers.iter().any(|layer| is_within(layer, &module));
    if layer_of(layers, &module).is_none() && !is_parent_module {
        return vec![format!("{}: {module} is missing from the layers", file.path)];
    }
    let lines: Vec<&str> = file.text.lines().map(without_comment).collect();
    let mut errors = Vec::new();
    for (index, line) in lines.iter().enumerate() {
        if line.ends_with("mod tests {") {
            module += "::tests";
        }
        let mut code = (*line).to_owned();
        if line.ends_with("::{") {
            code.extend(lines[index + 1..].iter().copied().take_while(|line| !line.ends_with(';')));
        }
        for used in &paths_in(&code, &module) {
            let export =
                exports.iter().find(|it| it.rsplit("::").next() == used.split("::").next());
            if !may_use(layers, &module, export.unwrap_or(used)) {
                errors.push(format!("{}:{}: {module} may not use {used}", file.path, index + 1));
            }
        }
    }
    errors
}

/// True if `module` may import `used`. A parent module such as `simulator` is not itself a layer.
/// As a result, it cannot be imported as a whole, and it cannot re-export items from its
/// submodules.
fn may_use(layers: &[&str], module: &str, used: &str) -> bool {
    let page = |path| str::strip_prefix(path, "pages::")?.split("::").next();
    let is_other_page = page(module).zip(page(used)).is_some_and(|(own, other)| own != other);
    let reuses_lists =
        matches!((page(module), page(used)), (Some("reference" | "search"), Some("gallery")));
    (!is_other_page || reuses_lists)
        && layer_of(layers, module)
            .zip(layer_of(layers, used))
            .is_some_and(|(own, other)| own <= other)
}

fn layer_of(layers: &[&str], path: &str) -> Option<usize> {
    let layers = layers.iter().enumerate().filter(|(_, layer)| is_within(path, layer));
    layers.max_by_key(|(_, layer)| layer.len()).map(|(index, _)| index)
}

fn is_within(path: &str, module: &str) -> bool {
    path.strip_prefix(module).is_some_and(|rest| rest.is_empty() || rest.starts_with("::"))
}

/// Finds the paths that start with `crate::` or `super::`, expands their import lists, and resolves
/// them relative to the crate root.
fn paths_in(code: &str, module: &str) -> Vec<String> {
    let mut paths = Vec::new();
    // One entry for each unclosed brace. If the brace starts an import list, the entry is the path
    // before the brace. Otherwise, the entry is empty.
    let mut prefixes: Vec<String> = Vec::new();
    let is_delimiter = |it: char| !it.is_alphanumeric() && !"_:*".contains(it);
    for token in code.split_inclusive(is_delimiter) {
        let word = token.trim_end_matches(is_delimiter);
        let path = prefixes.last().cloned().unwrap_or_default() + word;
        if token.ends_with('{') {
            prefixes.push(if path.ends_with("::") { path } else { String::new() });
        } else if !word.is_empty() {
            paths.extend(resolve(&path, module));
        }
        if token.ends_with('}') {
            prefixes.pop();
        }
    }
    paths
}

fn resolve(path: &str, module: &str) -> Option<String> {
    let Some(rest) = path.strip_prefix("super::") else {
        return path.strip_prefix("crate::").map(str::to_owned);
    };
    let Some((parent, _)) = module.rsplit_once("::") else { return Some(rest.to_owned()) };
    resolve(rest, parent).or_else(|| Some(format!("{parent}::{rest}")))
}

#[test]
fn layering_violations_are_detected() {
    let errors = |path: &str, text: &str| {
        layering_errors(&File { path: format!("web/src/{path}"), text: text.to_owned() }).len()
    };
    assert_eq!(
        errors("simulator/lesson/mod.rs", "use crate::{simulator::panels::table, text::gallery};"),
        0
    );
    assert_eq!(errors("simulator/context.rs", "mod tests {\n    use super::*;\n}"), 0);
    for (text, count) in [("use crate::{Area, class};", 0), ("use crate::{Area, Plot};", 1)] {
        let file = File { path: format!("{DIAGRAM}lanes/axis.rs"), text: text.to_owned() };
        assert_eq!(layering_errors(&file).len(), count, "{text}");
    }
    for (path, text) in [
        ("session/mod.rs", "let lab = crate::simulator::context::use_simulator();"),
        ("pages/gallery/mod.rs", "use crate::pages::experiments::Experiments;"),
        ("pages/gallery/bugs.rs", "use super::super::simulator::preview;"),
        ("simulator/panels/mod.rs", "use super::story::Card;"),
        ("simulator/panels/mod.rs", "use crate::{simulator::{actions, story::Card}, text};"),
        ("simulator/panels/mod.rs", "use crate::simulator::{\n    actions,\n    story,\n};"),
        ("simulator/panels/mod.rs", "use crate::simulator;"),
        ("simulator/mod.rs", "pub(crate) use crate::simulator::lesson::Card;"),
        ("simulator/unlisted.rs", ""),
    ] {
        assert_eq!(errors(path, text), 1, "{path}: {text}");
    }
}
