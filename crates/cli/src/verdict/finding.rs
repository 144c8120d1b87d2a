//! Prints a violation with its time, its cause and a replay link.

use quorate_catalog::PROTOCOLS;
use quorate_core::{Language, Phrase, phrase, tr};
use quorate_scenario::decode;
use quorate_simulator::{Detail, Verdict};

use super::setup::TEXT_COLUMN;
use crate::arguments::GlobalOptions;
use crate::drive::drive;
use crate::interrupt;
use crate::out::Out;
use crate::style::{self, Line};

/// A violated property.
pub(crate) struct Finding<'a> {
    pub(crate) property: &'a str,
    /// The time of the violation, plus any details that identify the run, such as its seed.
    pub(crate) context: Vec<String>,
    pub(crate) explanation: Explanation,
}

/// The statement of a property and the cause of its violation.
#[derive(Default)]
pub(crate) struct Explanation {
    pub(crate) statement: Option<&'static str>,
    pub(crate) cause: Option<String>,
    /// The assumption of the protocol that the run broke.
    pub(crate) assumption: Option<String>,
}

impl Explanation {
    pub(crate) fn from_verdict(verdict: &Verdict, language: Language) -> Self {
        let cause = verdict.site.and_then(|at| at.text).map(|text| text.render(language));
        let assumption =
            verdict.site.and_then(|at| at.assumption).map(|it| it.text().render(language));
        Self { statement: Some(verdict.property.statement.as_str(language)), cause, assumption }
    }

    /// Replays a link to reconstruct the explanation. Explanations depend on the output language,
    /// so reports do not store them.
    pub(crate) fn from_link(link: &str, property: &str, language: Language) -> Self {
        let Ok(decoded) = decode(link, PROTOCOLS) else { return Self::default() };
        let outcome =
            drive(&decoded.scenario, Detail::Off, &mut |_, _| true, &interrupt::is_requested);
        let verdict = outcome.world.verdicts().iter().find(|it| it.property.id == property);
        verdict.map_or_default(|verdict| Self::from_verdict(verdict, language))
    }
}

impl Finding<'_> {
    pub(crate) fn print(&self, globals: &GlobalOptions, out: &mut Out) {
        let language = globals.language;
        let heading = Line::default().styled(style::ERROR, tr!(language, "violated"));
        let heading = heading.pad(TEXT_COLUMN).wrap().styled(style::HEADING, self.property);
        out.print(
            &self.context.iter().fold(heading, |line, detail| line.plain(" · ").plain(detail)),
        );
        let Explanation { statement, cause, assumption } = &self.explanation;
        for (label, text) in [
            (phrase!("property"), *statement),
            (phrase!("cause"), cause.as_deref()),
            (phrase!("assumption"), assumption.as_deref()),
        ] {
            if let Some(text) = text {
                out.print(&detail_line(label, language).wrap().plain(text));
            }
        }
    }
}

/// Starts a labeled detail line below a heading.
pub(crate) fn detail_line(label: &Phrase<0>, language: Language) -> Line {
    Line::labeled(style::DIM, label.as_str(language), TEXT_COLUMN)
}

/// Prints the URL or command that replays a link. The line is never wrapped, so that it can be
/// copied.
pub(crate) fn print_replay(link: &str, is_shortened: bool, globals: &GlobalOptions, out: &mut Out) {
    out.print(
        &detail_line(phrase!("replay"), globals.language)
            .styled(style::LITERAL, &globals.replay_url_or_command(link)),
    );
    if is_shortened {
        let note = tr!(
            globals.language,
            "(the linked scenario is minimized, so the violation may occur at a different time)"
        );
        out.print(&Line::indented(TEXT_COLUMN).wrap().plain(note));
    }
}

/// Prints the replay of a violation, or explains why it has none.
pub(crate) fn print_optional_replay(
    link: Option<&str>,
    is_shortened: bool,
    globals: &GlobalOptions,
    out: &mut Out,
) {
    if let Some(link) = link {
        print_replay(link, is_shortened, globals, out);
    } else {
        let line = detail_line(phrase!("replay"), globals.language);
        out.print(&line.wrap().plain(tr!(
            globals.language,
            "the scenario is too long for a link; run the same command to repeat it"
        )));
    }
}
