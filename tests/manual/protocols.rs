//! Generates the pages in `docs/reference/` that describe the catalog.

use std::fmt::Write;

use quorate_catalog::{ActivityKind, PROTOCOLS, WEEKS, examples_of, incidents};
use quorate_core::{
    AnyProtocol, Language, Parameter, Phrase, PropertyKind, Transport, Unit, phrase, text,
};
use quorate_protocol_harness::manual::{assert_up_to_date, replace_section};

use super::manual_dir;

#[test]
fn the_manual_lists_all_protocols() {
    for language in Language::COMPLETE {
        assert_up_to_date(&path("protocols", language), |_| page(language));
    }
}

#[test]
fn the_manual_lists_all_incidents() {
    for language in Language::COMPLETE {
        let rows = incidents().map(|incident| {
            let report = &incident.report;
            let localize = |phrase: &'static Phrase<0>| phrase.as_str(language).to_owned();
            let link = format!("[{} {}]({})", report.system, report.number, report.url);
            let remark = report.evidence.caveat().map_or_default(localize);
            let verification = &incident.verification;
            let status =
                format!("[{}]({})", localize(verification.status.label()), verification.url);
            let name = code(&incident.name());
            vec![name, link, localize(incident.title), localize(incident.rule), status, remark]
        });
        let header = [
            phrase!("Example"),
            phrase!("Report" as tests),
            phrase!("Description"),
            phrase!("Rule"),
            phrase!("Verification"),
            phrase!("Notes"),
        ];
        let table = table(&header, &rows.collect::<Vec<_>>(), language);
        assert_table_up_to_date("incidents", language, &table);
    }
}

#[test]
fn manual_lists_lecture_examples() {
    for language in Language::COMPLETE {
        let rows = WEEKS.iter().map(|week| {
            let lessons = week.activities.iter().filter(|it| it.kind == ActivityKind::Lesson);
            let names = lessons.map(|it| &it.name).chain(week.more_names());
            let examples: Vec<String> = names.map(|name| code(name)).collect();
            let localize = |phrase: &'static Phrase<0>| phrase.as_str(language).to_owned();
            vec![
                format!("{}. {}", week.number, localize(week.title)),
                examples.join(&localize(phrase!(", "))),
                localize(week.question()),
            ]
        });
        let table = table(
            &[phrase!("Topic"), phrase!("Lessons"), phrase!("Opening question")],
            &rows.collect::<Vec<_>>(),
            language,
        );
        assert_table_up_to_date("lectures", language, &table);
    }
}

fn path(name: &str, language: Language) -> String {
    format!("{}reference/{name}.md", manual_dir(language))
}

/// Checks a reference page's generated section, which has the same name as the page.
fn assert_table_up_to_date(name: &str, language: Language, table: &str) {
    assert_up_to_date(&path(name, language), |page| replace_section(page, name, table));
}

/// Builds the reference page: every protocol with its examples, parameters, properties, bugs and
/// rules.
fn page(language: Language) -> String {
    let localize = |phrase: &'static Phrase<0>| phrase.as_str(language);
    let mut page = format!(
        "# {}\n\n{}\n",
        localize(phrase!("Protocols")),
        localize(phrase!(
            "This page lists the names that you can use in links, scripts, conditions and the CLI. \
             `quorate list PROTOCOL` prints most of them, and `quorate list --json` produces \
             machine-readable output. For protocols that are written in Rhai, such as `chord` and \
             `pbft`, use those commands instead of this page.\n\n\
             A safety property must always hold. A liveness property \
             requires progress within a time limit while enough nodes are up and connected. A \
             reachability (*sometimes*) property describes a situation that can occur. An \
             injectable bug is a known implementation mistake that you can enable. A rule is a \
             named protocol step that appears in the event log."
        ))
    );
    for protocol in PROTOCOLS {
        let meta = protocol.meta();
        let title = localize(meta.title);
        let summary = localize(meta.summary);
        let _ = write!(page, "\n## {title}: `{}`\n\n{summary}\n\n", meta.id);
        let (min, max) = quorate_scenario::limits::supported_nodes(*protocol).into_inner();
        let transport = localize(match meta.transport {
            Transport::Datagram => phrase!("Messages may be lost, duplicated or reordered."),
            Transport::Stream | Transport::Tcp => {
                phrase!("Messages are delivered in order as long as the connection stays open.")
            }
            Transport::Broadcast => phrase!("A broadcast reaches all nodes at the same time."),
        });
        let nodes = text!(
            "Supports {min} to {max} nodes (default: {default_nodes}).",
            default_nodes = meta.default_nodes
        );
        let _ = writeln!(page, "{} {transport}", nodes.render(language));
        for table in tables(*protocol, language) {
            page.push_str(&table);
        }
    }
    page
}

fn tables(protocol: &'static dyn AnyProtocol, language: Language) -> [String; 8] {
    let meta = protocol.meta();
    let localize = |phrase: &'static Phrase<0>| phrase.as_str(language).to_owned();
    let table =
        |header: &[&'static Phrase<0>], rows: Vec<Vec<String>>| table(header, &rows, language);
    let examples = examples_of(meta.id).map(|example| {
        vec![code(&format!("{}/{}", meta.id, example.id)), localize(example.title())]
    });
    let parameters = meta.parameters.iter().map(|parameter| {
        let (values, default) = range_and_default(parameter);
        let unit = if parameter.unit == Unit::Milliseconds { " (ms)" } else { "" };
        vec![code(parameter.id), values, default, localize(parameter.label) + unit]
    });
    let kinds = meta.message_kinds.iter().map(|kind| vec![code(kind.id), localize(kind.label)]);
    let timers = meta.timers.iter().map(|timer| vec![code(timer.id), localize(timer.label)]);
    let admin_commands = meta
        .admin_commands
        .iter()
        .map(|command| vec![code(command.id), command.description().render(language)]);
    let properties = protocol.properties();
    let properties = properties.iter().map(|property| {
        let kind = match property.expectation {
            PropertyKind::Always => phrase!("safety"),
            PropertyKind::Sometimes => phrase!("reachability"),
            PropertyKind::Eventually { .. } => phrase!("liveness"),
        };
        vec![
            code(property.id),
            localize(kind),
            localize(property.statement),
            property.source.to_owned(),
        ]
    });
    let bugs = meta.bugs.iter().map(|bug| {
        let violated: Vec<String> = bug.breaks.iter().map(|property| code(property)).collect();
        vec![code(bug.id), localize(bug.description), violated.join(", ")]
    });
    let rules = meta.rules.iter().map(|rule| {
        let log_text = rule.template.as_str(language).to_owned();
        vec![code(rule.id), log_text, rule.source.to_owned()]
    });
    [
        table(&[phrase!("Example"), phrase!("Title")], examples.collect()),
        table(
            &[phrase!("Parameter"), phrase!("Values"), phrase!("Default"), phrase!("Meaning")],
            parameters.collect(),
        ),
        table(&[phrase!("Message"), phrase!("Meaning")], kinds.collect()),
        table(&[phrase!("Timer"), phrase!("Meaning")], timers.collect()),
        table(&[phrase!("Admin command"), phrase!("Meaning")], admin_commands.collect()),
        table(
            &[
                phrase!("Property"),
                phrase!("Type"),
                phrase!("Statement"),
                phrase!("Source" as tests),
            ],
            properties.collect(),
        ),
        table(&[phrase!("Bug"), phrase!("Faulty behavior"), phrase!("Violates")], bugs.collect()),
        table(
            &[phrase!("Rule"), phrase!("Event log text"), phrase!("Source" as tests)],
            rules.collect(),
        ),
    ]
}

/// The range and the default of a parameter.
fn range_and_default(parameter: &Parameter) -> (String, String) {
    let (min, max) = parameter.range.clone().into_inner();
    let default_choice = parameter.choices.get(parameter.default.saturating_sub(min) as usize);
    match default_choice {
        Some(default_choice) => {
            let choice_ids: Vec<String> = parameter.choices.iter().map(|it| code(it.id)).collect();
            (choice_ids.join(" "), code(default_choice.id))
        }
        None => (format!("{min}–{max}"), parameter.default.to_string()),
    }
}

fn code(text: &str) -> String {
    format!("`{text}`")
}

/// Builds a Markdown table, or returns an empty string if there are no rows.
fn table(header: &[&'static Phrase<0>], rows: &[Vec<String>], language: Language) -> String {
    if rows.is_empty() {
        return String::new();
    }
    let header: Vec<&str> = header.iter().map(|phrase| phrase.as_str(language)).collect();
    let mut table = format!("\n| {} |\n|{}\n", header.join(" | "), "---|".repeat(header.len()));
    for row in rows {
        let cells: Vec<String> = row.iter().map(|cell| cell.replace('|', "\\|")).collect();
        let _ = writeln!(table, "| {} |", cells.join(" | "));
    }
    table
}
