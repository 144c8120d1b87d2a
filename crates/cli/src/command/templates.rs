//! `quorate templates`: lists the protocol templates, and prints a template's code or lesson.

use clap::Args;
use quorate_catalog::{Template, find_template};
use quorate_core::{Language, phrase, tr};
use quorate_scenario::readable_script;
use serde_json::{Value, json};

use super::{GlobalOptions, Out};
use crate::language::language;
use crate::style::{self, Line};
use crate::{CliError, Status};

/// The column at which the summaries start.
const SUMMARY_COLUMN: usize = 22;

#[derive(Args)]
pub(super) struct Options {
    #[
        arg(
            value_name = "TEMPLATE",
            help = tr!(language(), "Print the code of this template [default: list all templates]"),
        )
    ]
    template: Option<String>,
    #[
        arg(
            long,
            requires = "template",
            help = tr!(language(), "Print the template as a runnable lesson, including its code"),
        )
    ]
    lesson: bool,
}

/// Lists the templates, or prints one.
pub(super) fn templates(
    options: &Options,
    globals: &GlobalOptions,
    out: &mut Out,
) -> Result<Status, CliError> {
    let Some(id) = &options.template else { return Ok(list(globals, out)) };
    let template = find_template(id).ok_or_else(|| {
        CliError::unknown(
            phrase!("template"),
            id,
            &quorate_catalog::templates().map(|it| it.id).collect::<Vec<_>>(),
        )
    })?;
    let language = globals.language;
    let lesson = || template.scenario(language).as_ref().map_or_default(readable_script);
    if globals.json {
        let mut object = template_json(template, language);
        object["source"] = template.source(language).into();
        object["lesson"] = lesson().into();
        out.json(&object);
    } else if options.lesson {
        out.text(&lesson());
    } else {
        out.text(&template.source(language));
    }
    Ok(Status::Success)
}

fn list(globals: &GlobalOptions, out: &mut Out) -> Status {
    let language = globals.language;
    if globals.json {
        let templates: Vec<_> =
            quorate_catalog::templates().map(|it| template_json(it, language)).collect();
        out.json(&json!({"templates": templates}));
        return Status::Success;
    }
    for template in quorate_catalog::templates() {
        let line = Line::default().styled(style::LITERAL, template.id);
        out.print(&line.pad(SUMMARY_COLUMN).wrap().plain(template.summary(language)));
    }
    out.line("");
    out.paragraph(
        style::DIM,
        tr!(
            language,
            "Run “quorate templates TEMPLATE > protocol.rhai” to save a template's code."
        ),
    );
    Status::Success
}

fn template_json(template: Template, language: Language) -> Value {
    json!({
        "id": template.id,
        "title": template.title(language),
        "summary": template.summary(language),
    })
}
