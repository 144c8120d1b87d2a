//! The list of protocols, whether they are written in Rust or in Rhai.

use std::ops::RangeInclusive;
use std::sync::OnceLock;

use quorate_builtin_lessons::{CatalogExample, TextFile, examples_of};
use quorate_core::diagrams::{Describe, node_state};
use quorate_core::initial::DiskForm;
use quorate_core::{Phrase, ScriptedTopic, SearchDefault, Service};
use quorate_rust_protocols as rust;
use quorate_scenario::custom::{CompileResult, Resolver, set_resolver};

// Like the registry's tables, these are parallel, so that resolving a name downloads little.
static CODE: &[(&str, TextFile)] = include!(concat!(env!("OUT_DIR"), "/topic_code.rs"));
static DESCRIPTIONS: &[[&Phrase<0>; 2]] =
    include!(concat!(env!("OUT_DIR"), "/topic_descriptions.rs"));
static TOPICS: &[ScriptedTopic] = include!(concat!(env!("OUT_DIR"), "/scripted_topics.rs"));

/// Compiles a topic. A direct call would put the interpreter into the web app's first download.
static COMPILE: OnceLock<fn(usize, &str) -> CompileResult> = OnceLock::new();

/// A protocol, which can be named and described without loading it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Entry {
    /// The name in links and the CLI.
    pub id: &'static str,
    row: Row,
}

/// An index into the tables of one language.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Row {
    Rust(usize),
    Rhai(usize),
}

/// Returns every protocol, in display order.
pub fn entries() -> impl Iterator<Item = Entry> + Clone {
    (0..rust::IDS.len() + CODE.len()).map(|index| match index.checked_sub(rust::IDS.len()) {
        None => Entry { id: rust::IDS[index], row: Row::Rust(index) },
        Some(index) => Entry { id: CODE[index].0, row: Row::Rhai(index) },
    })
}

/// Lets links and scripts name any entry, and contain Rhai code.
pub fn install() {
    install_names();
    quorate_scenario::compressed::install();
    quorate_custom_protocol::install();
    COMPILE.get_or_init(|| |row, code| quorate_custom_protocol::compile_topic(&TOPICS[row], code));
}

/// True once [`install`] has run.
#[must_use]
pub fn has_interpreter() -> bool {
    COMPILE.get().is_some()
}

/// The part of [`install`] that does not need the interpreter.
pub fn install_names() {
    set_resolver(Resolver {
        ids: || entries().map(|entry| entry.id).collect(),
        find: |id| match Entry::find(id)?.row {
            Row::Rust(row) => Some(Ok(rust::loaded(row)?.protocol)),
            Row::Rhai(row) => Some(COMPILE.get()?(row, CODE[row].1.get()?)),
        },
    });
}

impl Entry {
    /// Looks up a protocol by ID.
    #[must_use]
    pub fn find(id: &str) -> Option<Self> {
        entries().find(|entry| entry.id == id)
    }

    /// The display name.
    #[must_use]
    pub fn title(self) -> &'static Phrase<0> {
        self.description()[0]
    }

    /// The protocol's purpose.
    #[must_use]
    pub fn summary(self) -> &'static Phrase<0> {
        self.description()[1]
    }

    fn description(self) -> [&'static Phrase<0>; 2] {
        match self.row {
            Row::Rust(row) => rust::DESCRIPTIONS[row],
            Row::Rhai(row) => DESCRIPTIONS[row],
        }
    }

    /// The ID of each bug, with the rule that it violates.
    #[must_use]
    pub fn correct_rules(self) -> Vec<(&'static str, &'static Phrase<0>)> {
        match self.row {
            Row::Rust(row) => rust::CORRECT_RULES[row].to_vec(),
            Row::Rhai(row) => TOPICS[row].bugs.iter().map(|it| (it.id, it.correct_rule)).collect(),
        }
    }

    /// The service and the supported cluster sizes, if the protocol is written in Rust.
    pub fn service(self) -> Option<&'static (Service, RangeInclusive<u16>)> {
        if let Row::Rust(row) = self.row { Some(&rust::SERVICES[row]) } else { None }
    }

    /// Returns the listed lessons, in reading order.
    pub fn lessons(self) -> impl Iterator<Item = CatalogExample> {
        examples_of(self.id).filter(CatalogExample::is_listed)
    }

    /// The code, if the protocol is written in Rhai.
    #[must_use]
    pub fn code(self) -> Option<TextFile> {
        if let Row::Rhai(row) = self.row { Some(CODE[row].1) } else { None }
    }

    /// The contents of `index.toml`, if the protocol is written in Rhai.
    #[must_use]
    pub fn topic(self) -> Option<&'static ScriptedTopic> {
        if let Row::Rhai(row) = self.row { Some(&TOPICS[row]) } else { None }
    }

    /// True if the web app has yet to download the protocol's Rust code.
    #[must_use]
    pub fn needs_chunk(self) -> bool {
        matches!(self.row, Row::Rust(row) if rust::loaded(row).is_none())
    }

    /// Tries to download the protocol's Rust code, if it has any.
    pub async fn load_chunk(self) {
        if let Row::Rust(row) = self.row {
            rust::load(row).await;
        }
    }
}

pub(crate) fn rust_row(protocol: &str) -> Option<usize> {
    rust::IDS.iter().position(|id| *id == protocol)
}

/// Returns the title of the protocol with this ID.
#[must_use]
pub fn protocol_title(id: &str) -> Option<&'static Phrase<0>> {
    Entry::find(id).map(Entry::title)
}

/// Looks up the rule that a bug violates, by protocol ID and bug ID.
#[must_use]
pub fn correct_rule(protocol: &str, bug: &str) -> Option<&'static Phrase<0>> {
    Entry::find(protocol)?.correct_rules().iter().find(|(id, _)| *id == bug).map(|(_, rule)| *rule)
}

/// Returns the default search settings for the protocol with this ID.
#[must_use]
pub fn search_default(protocol: &str) -> Option<SearchDefault> {
    Some(rust::SEARCH_DEFAULTS[rust_row(protocol)?])
}

/// Returns the function that describes a protocol's diagrams. A protocol without its own diagrams,
/// such as a custom one, gets a table of each node's state.
#[must_use]
pub fn diagrams(protocol: &str) -> Describe {
    rust_row(protocol).and_then(rust::loaded).map_or(node_state, |it| it.diagrams)
}

/// Returns the form for editing a protocol's initial durable state, or `None` if the protocol has
/// no such form.
#[must_use]
pub fn disk_form(protocol: &str) -> Option<&'static DiskForm> {
    rust::DISK_FORMS[rust_row(protocol)?]
}

/// Returns the ID of the protocol that a real system uses, ignoring case.
#[must_use]
pub fn protocol_of_system(name: &str) -> Option<&'static str> {
    let name = name.to_ascii_lowercase();
    let index = rust::SYSTEMS.iter().position(|systems| systems.contains(&name.as_str()))?;
    Some(rust::IDS[index])
}
