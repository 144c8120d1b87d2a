//! Loads and saves the document that is open in the editor.

use quorate_catalog::{Entry, Template, find_template, templates};
use quorate_core::{Language, phrase, text};
use quorate_custom_protocol::{API_VERSION, Diagnostic, TokenKind, compile, tokenize};
use quorate_guided_labs::{Step, find_step};
use quorate_player::{Player, Session, initial_scenario, initial_setup};
use quorate_scenario::{Scenario, decode, script};

use super::starter::{earlier_code, starter};
use crate::drafts::{self, StoredRun};
use crate::state::{EditorPage, Route};

/// The seed of a draft's first run.
const SEED: u64 = 1;
/// The maximum length of a draft's name in menus and file names.
const NAME_CHARACTERS_MAX: usize = 40;

/// A document that can be opened in the editor.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Document {
    /// A draft, identified by its number.
    Draft(u32),
    /// The starter or a topic.
    Template(Template),
    /// A step of a guided lab.
    Step(Step),
}

impl Document {
    /// Returns the document that a route refers to, or `None` if it does not exist.
    pub(super) fn find(route: &Route) -> Option<Self> {
        match EditorPage::from_route(route)? {
            EditorPage::Latest | EditorPage::Labs => Some(Self::latest()),
            EditorPage::Draft(number) => drafts::load(number).map(|_| Self::Draft(number)),
            EditorPage::Template(id) => find_template(id).map(Self::Template),
            EditorPage::Step(name) => find_step(name).map(Self::Step),
        }
    }

    pub(super) fn default_template() -> Self {
        templates().next().map_or(Self::Draft(0), Self::Template)
    }

    /// Returns the most recently edited draft, or the default template if there are no drafts.
    pub(super) fn latest() -> Self {
        drafts::draft_numbers()
            .first()
            .map_or(Self::default_template(), |number| Self::Draft(*number))
    }

    pub(super) fn route(self) -> Route {
        match self {
            Self::Draft(number) => EditorPage::Draft(number).route(),
            Self::Template(template) => EditorPage::Template(template.id).route(),
            Self::Step(step) => EditorPage::Step(&step.to_string()).route(),
        }
    }

    pub(super) const fn step(self) -> Option<Step> {
        if let Self::Step(step) = self { Some(step) } else { None }
    }

    pub(super) fn template(self) -> Option<Template> {
        if let Self::Template(template) = self { Some(template) } else { None }
    }

    /// Returns the code that the user has saved, if any.
    pub(super) fn saved_code(self) -> Option<String> {
        match self {
            Self::Draft(number) => drafts::load(number),
            Self::Template(_) => None,
            Self::Step(step) => drafts::step_work(&step.to_string()).map(|work| work.source),
        }
    }

    /// Returns the code to show when the document opens.
    pub(super) fn initial_code(self, language: Language) -> String {
        self.saved_code().unwrap_or_else(|| match self {
            Self::Draft(_) => String::new(),
            Self::Template(template) => template.source(language),
            Self::Step(step) => earlier_code(step).unwrap_or_else(|| starter(step, language)),
        })
    }

    /// Saves the code and returns the document that now contains it. Templates are read-only, so an
    /// edited template is saved as a new draft.
    pub(super) fn save(self, code: &str) -> Self {
        match self {
            Self::Draft(number) => drafts::save(number, code),
            Self::Template(template) => {
                // The draft takes over the run.
                drafts::save_tab_run(template.id, None);
                return Self::Draft(drafts::create(code));
            }
            Self::Step(step) => drafts::save_step(&step.to_string(), code),
        }
        self
    }

    /// Compiles the code into the scenario of a new run.
    pub(super) fn scenario(self, code: &str) -> Result<Scenario, Diagnostic> {
        if let Self::Step(step) = self {
            return step.scenario(code);
        }
        Ok(initial_scenario(initial_setup(compile(code)?, SEED)))
    }

    /// Returns the scenario that provides the seed and actions for the document's first run, and
    /// the player's record of it.
    pub(super) fn initial_run(self, language: Language) -> Option<(Scenario, String)> {
        let stored = match self {
            Self::Draft(number) => drafts::load_run(number),
            Self::Template(template) => drafts::load_tab_run(template.id),
            Self::Step(step) => drafts::load_tab_run(&step.to_string()),
        };
        if let Some(StoredRun { script, record }) = stored {
            return Some((decode(&script, &[]).ok()?.scenario, record.unwrap_or_default()));
        }
        // A topic's lesson may enable a bug or disable the workload, so use its defaults.
        let template = self.template().filter(|template| Entry::find(template.id).is_none())?;
        Some((template.scenario(language)?, String::new()))
    }

    /// Stores the run for [`Self::initial_run`].
    pub(super) fn save_run(self, player: &Player) {
        let record = player.sessions().any(Session::is_changed).then(|| player.record());
        let run = StoredRun { script: script(&player.scenario()), record };
        match self {
            Self::Draft(number) => drafts::save_run(number, &run),
            Self::Template(template) => drafts::save_tab_run(template.id, Some(&run)),
            Self::Step(step) => drafts::save_tab_run(&step.to_string(), Some(&run)),
        }
    }

    /// Returns the file name for downloading the code.
    pub(super) fn file_name(self, code: &str) -> String {
        let stem = match self {
            Self::Draft(_) => declared_name(code).unwrap_or_default().to_lowercase(),
            Self::Template(template) => template.id.to_owned(),
            Self::Step(step) => step.to_string(),
        };
        let words = stem.split(|it: char| !it.is_alphanumeric()).filter(|word| !word.is_empty());
        let stem = words.collect::<Vec<_>>().join("-");
        format!("{}{}", if stem.is_empty() { "protocol" } else { &stem }, drafts::EXTENSION)
    }
}

/// Returns the initial code for a new draft.
pub(super) fn blank_code(language: Language) -> String {
    let comments = [
        phrase!("Runs when a node starts or restarts. `this` is the node's state."),
        phrase!("Runs when a message arrives."),
        phrase!("Runs when a timer expires."),
        phrase!("No node has a negative message count."),
    ];
    let [on_start, on_message, on_timer, invariant] = comments.map(|it| it.as_str(language));
    format!(
        "const PROTOCOL = #{{ api: {API_VERSION}, name: \"My protocol\", nodes: 3 }};\n\n\
         // {on_start}\nfn on_start() {{\n    this.received = 0;\n    \
         set_timer(\"greet\", 50, 150);\n}}\n\n\
         // {on_timer}\nfn on_timer(name) {{\n    broadcast(#{{ type: \"Hello\" }});\n}}\n\n\
         // {on_message}\nfn on_message(from, msg) {{\n    this.received += 1;\n    \
         print(`${{msg.type}} from ${{name(from)}}`);\n}}\n\n\
         /// {invariant}\nfn invariant_count_is_valid(nodes) {{\n    \
         nodes.all(|n| !n.up || n.received >= 0)\n}}\n"
    )
}

/// Returns the menu label of a draft.
pub(super) fn draft_label(number: u32, language: Language) -> String {
    let label = text!("Draft {number}").render(language);
    let name = drafts::load(number).and_then(|code| declared_name(&code));
    name.map_or(label.clone(), |name| format!("{label} · {name}"))
}

/// Returns the `name` field of the `PROTOCOL` declaration. It is found by scanning tokens, because
/// a draft may not compile.
fn declared_name(code: &str) -> Option<String> {
    let tokens = tokenize(code).into_iter().map(|token| (token.kind, &code[token.range]));
    let mut declarations =
        tokens.skip_while(|(_, text)| *text != "PROTOCOL").take_while(|(_, text)| *text != "fn");
    declarations.find(|(_, text)| *text == "name")?;
    let (_, literal) = declarations.find(|(kind, _)| *kind == TokenKind::String)?;
    Some(literal.trim_matches('"').chars().take(NAME_CHARACTERS_MAX).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn file_name_comes_from_the_declared_name() {
        let name = |code| Document::Draft(1).file_name(code);
        assert_eq!(name(r#"const PROTOCOL = #{ name: "../My Lock!" }; fn"#), "my-lock.rhai");
        assert_eq!(name(r#"const PROTOCOL = #{ name: #{ en: "Ring" } };"#), "ring.rhai");
        assert_eq!(name(r#"const PROTOCOL = #{}; fn f(name) { print("x") }"#), "protocol.rhai");
    }

    #[test]
    fn blank_draft_compiles_in_both_languages() {
        for language in Language::ALL {
            assert!(Document::Draft(1).scenario(&blank_code(language)).is_ok());
        }
    }
}
