//! `quorate list`: prints the catalog, or the reference for one protocol.

mod categories;
mod inputs;
mod protocol;

use clap::Args;
use quorate_catalog::{examples_of, incidents};
use quorate_core::{AnyProtocol, Language, Phrase, phrase, tr};
use serde::Serialize;

use super::{GlobalOptions, Out};
use crate::language::language;
use crate::style::{self, Line, width};
use crate::table::Table;
use crate::{CliError, Status, protocols};

#[derive(Args)]
pub(super) struct Options {
    #[
        arg(
            value_name = "PROTOCOL|CATEGORY",
            help = tr!(
                language(),
                "A protocol ID, or a category: examples, comparisons, questions, incidents, \
                 exercises, models, actions",
            ),
        )
    ]
    subject: Option<String>,
}

/// A name that can be passed to a command, and its description.
#[derive(Serialize)]
struct Entry {
    name: String,
    description: String,
}

#[derive(Serialize)]
struct Entries {
    entries: Vec<Entry>,
}

#[derive(Serialize)]
struct CatalogReport {
    protocols: Vec<Protocol>,
    incidents: Vec<Incident>,
}

#[derive(Serialize)]
struct Incident {
    name: String,
    title: &'static str,
    protocol: &'static str,
    url: &'static str,
    verification: &'static str,
    verification_url: &'static str,
}

#[derive(Serialize)]
struct Protocol {
    id: &'static str,
    title: &'static str,
    family: &'static str,
    params: Vec<Parameter>,
    kinds: Vec<&'static str>,
    timers: Vec<&'static str>,
    admin_commands: Vec<&'static str>,
    /// The admin commands that can cause a safety violation.
    unsafe_admin_commands: Vec<&'static str>,
    bugs: Vec<Bug>,
    properties: Vec<Property>,
    presets: Vec<String>,
    /// The script syntax for a node's initial durable state, if the protocol supports initial
    /// states.
    #[serde(skip_serializing_if = "Option::is_none")]
    initial_disk: Option<InitialDisk>,
    #[serde(flatten)]
    inputs: inputs::Inputs,
}

#[derive(Serialize)]
struct InitialDisk {
    example: &'static str,
    notation: &'static str,
}

#[derive(Serialize)]
struct Parameter {
    id: &'static str,
    min: u32,
    max: u32,
    default: u32,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    choices: Vec<&'static str>,
}

#[derive(Serialize)]
struct Bug {
    id: &'static str,
    breaks: &'static [&'static str],
}

#[derive(Serialize)]
struct Property {
    id: &'static str,
    expectation: &'static str,
}

/// Returns the valid arguments of `quorate list`: all protocol IDs and categories.
pub(super) fn subjects() -> Vec<String> {
    protocols::ids().chain(categories::NAMES).map(String::from).collect()
}

pub(super) fn list(
    options: &Options,
    globals: &GlobalOptions,
    out: &mut Out,
) -> Result<Status, CliError> {
    let language = globals.language;
    let Some(subject) = options.subject.as_deref().filter(|subject| *subject != "protocols") else {
        let all = protocols::ids().map(protocols::load).collect::<Result<Vec<_>, _>>()?;
        if globals.json {
            out.json(&catalog(&all, language));
        } else {
            print_overview(&all, language, out);
        }
        return Ok(Status::Success);
    };
    let protocol = protocols::exists(subject).then(|| protocols::load(subject)).transpose()?;
    match (protocol, categories::entries(subject, language)) {
        (Some(protocol), _) if globals.json => out.json(&catalog(&[protocol], language)),
        (Some(protocol), _) => protocol::print(protocol, language, out),
        (None, Some(entries)) if globals.json => out.json(&Entries { entries }),
        (None, Some(entries)) => {
            categories::introduction(subject).iter().for_each(|it| out.paragraph(style::PLAIN, it));
            print_entries(&entries, out);
        }
        (None, None) => {
            let subjects = subjects();
            let subjects: Vec<&str> = subjects.iter().map(String::as_str).collect();
            return Err(CliError::unknown(phrase!("protocol or category"), subject, &subjects));
        }
    }
    Ok(Status::Success)
}

fn catalog(protocols: &[&'static dyn AnyProtocol], language: Language) -> CatalogReport {
    let incidents =
        incidents().filter(|it| protocols.iter().any(|listed| listed.meta().id == it.protocol));
    let incidents = incidents.map(|incident| Incident {
        name: incident.name(),
        title: incident.title.as_str(language),
        protocol: incident.protocol,
        url: incident.report.url,
        verification: incident.verification.status.id(),
        verification_url: incident.verification.url,
    });
    let protocols = protocols.iter().map(|protocol| describe(*protocol, language)).collect();
    CatalogReport { protocols, incidents: incidents.collect() }
}

fn describe(protocol: &'static dyn AnyProtocol, language: Language) -> Protocol {
    let meta = protocol.meta();
    Protocol {
        id: meta.id,
        title: meta.title.as_str(language),
        family: meta.family,
        params: meta
            .parameters
            .iter()
            .map(|parameter| Parameter {
                id: parameter.id,
                min: *parameter.range.start(),
                max: *parameter.range.end(),
                default: parameter.default,
                choices: parameter.choices.iter().map(|choice| choice.id).collect(),
            })
            .collect(),
        kinds: meta.message_kinds.iter().map(|kind| kind.id).collect(),
        timers: meta.timers.iter().map(|timer| timer.id).collect(),
        admin_commands: meta.admin_commands.iter().map(|command| command.id).collect(),
        unsafe_admin_commands: (meta.admin_commands.iter())
            .filter_map(|command| command.is_unsafe.then_some(command.id))
            .collect(),
        bugs: meta.bugs.iter().map(|bug| Bug { id: bug.id, breaks: bug.breaks }).collect(),
        properties: protocol
            .properties()
            .iter()
            .map(|property| Property { id: property.id, expectation: property.expectation.id() })
            .collect(),
        presets: examples_of(meta.id)
            .map(|example| format!("{}/{}", meta.id, example.id))
            .collect(),
        initial_disk: protocol.disk_notation().map(|notation| InitialDisk {
            example: notation.example,
            notation: notation.description.as_str(language),
        }),
        inputs: inputs::Inputs::new(protocol, language),
    }
}

fn print_overview(protocols: &[&dyn AnyProtocol], language: Language, out: &mut Out) {
    let metas = || protocols.iter().map(|protocol| protocol.meta());
    let id_width = metas().map(|meta| width(meta.id)).max().unwrap_or(0) + 2;
    let name = |id: &str, title: &str| style::pad_right(id, id_width) + title;
    let rows = metas().map(|meta| {
        let name = name(meta.id, meta.title.as_str(language));
        (
            style::PLAIN,
            vec![name, examples_of(meta.id).count().to_string(), meta.bugs.len().to_string()],
        )
    });
    let headers = vec![
        name("ID", tr!(language, "Protocol")),
        tr!(language, "Examples").to_owned(),
        tr!(language, "Bugs").to_owned(),
    ];
    Table { headers, key_columns: 1, rows: rows.collect() }.print(out);
    out.line("");
    let entry = |name: &str, phrase: &Phrase<0>| Entry {
        name: format!("quorate list {name}"),
        description: phrase.as_str(language).to_owned(),
    };
    print_entries(
        &[
            entry("ID", phrase!("Parameters, properties, bugs and examples")),
            entry(
                "CATEGORY",
                phrase!(
                    "examples, comparisons, questions, incidents, exercises, models or actions"
                ),
            ),
        ],
        out,
    );
}

/// Prints names in one column and their descriptions in another.
fn print_entries(entries: &[Entry], out: &mut Out) {
    /// The maximum width of the name column. A longer name is printed on its own line.
    const NAME_MAX: usize = 28;
    let widths = entries.iter().map(|entry| width(&entry.name));
    let column = widths.filter(|width| *width <= NAME_MAX).max().unwrap_or(0) + 4;
    for Entry { name, description } in entries {
        let mut line = Line::labeled(style::LITERAL, name, column);
        if description.is_empty() {
            out.print(&Line::indented(2).styled(style::LITERAL, name));
            continue;
        }
        if width(name) > NAME_MAX && out.columns().is_some() {
            out.print(&line);
            line = Line::indented(column);
        }
        out.print(&line.wrap().plain(description));
    }
}
