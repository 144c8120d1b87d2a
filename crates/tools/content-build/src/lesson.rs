//! The lesson format, which protocol lessons, comparisons, incidents and templates share.

use std::num::NonZeroU32;

use serde::Deserialize;
use toml::Spanned;

use crate::files::{Content, Result, Source};
use crate::incident::Incident;
use crate::question::{Choice, Question};
use crate::rust;
use crate::text::{Line, Text};

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Index {
    lessons: Vec<Spanned<String>>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Lesson {
    pub(crate) title: Text,
    pub(crate) summary: Text,
    pub(crate) takeaway: Option<Spanned<Text>>,
    speed: Option<Spanned<Speed>>,
    show_logs: Option<Spanned<bool>>,
    pub(crate) protocols: Option<Spanned<ProtocolPair>>,
    pub(crate) incident: Option<Spanned<Incident>>,
    #[serde(rename = "step")]
    pub(crate) steps: Vec<Spanned<Step>>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Step {
    /// Not necessarily unique: some released lessons repeat an ID.
    id: Line,
    pub(crate) when: Spanned<Line>,
    pub(crate) heading: Text,
    pub(crate) text: Text,
    pub(crate) task: Option<Spanned<Text>>,
    question: Option<Spanned<Text>>,
    #[serde(default, rename = "choice")]
    choices: Vec<Choice>,
}

/// The ratio of simulated time to real time.
#[derive(Deserialize)]
#[serde(try_from = "String")]
struct Speed((NonZeroU32, NonZeroU32));

impl TryFrom<String> for Speed {
    type Error = &'static str;

    fn try_from(text: String) -> std::result::Result<Self, Self::Error> {
        let (simulated, real) = text.split_once('/').unwrap_or((&text, "1"));
        let ratio = simulated.trim().parse().ok().zip(real.trim().parse().ok());
        ratio.map(Self).ok_or(r#"expected a speed such as "1/5" or "2""#)
    }
}

/// The protocols of a comparison.
#[derive(Deserialize)]
#[serde(try_from = "Vec<String>")]
pub(crate) struct ProtocolPair(pub(crate) [String; 2]);

impl TryFrom<Vec<String>> for ProtocolPair {
    type Error = &'static str;

    fn try_from(ids: Vec<String>) -> std::result::Result<Self, Self::Error> {
        ids.try_into().map(Self).map_err(|_| "expected two protocol IDs")
    }
}

/// The kind of a lesson, which determines its directory and its optional fields.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Kind<'a> {
    Protocol(&'a str),
    Comparison,
    Incident,
    Template,
}

impl Kind<'_> {
    fn directory(self) -> String {
        match self {
            Self::Protocol(id) => format!("lessons/{id}"),
            Self::Comparison => "comparisons".to_owned(),
            Self::Incident => "incidents".to_owned(),
            Self::Template => "templates".to_owned(),
        }
    }
}

/// A lesson and the file that it came from.
pub(crate) struct LessonFile {
    pub(crate) id: String,
    pub(crate) source: Source,
    pub(crate) lesson: Lesson,
    /// The file's name without its extension.
    stem: String,
}

/// Generates a protocol's `&[Example]`.
pub(crate) fn examples(content: &Content, protocol: &str) -> Result<String> {
    let files = LessonFile::read_all(content, Kind::Protocol(protocol))?;
    rust::try_slice(files.iter().map(|file| file.example(content)))
}

impl LessonFile {
    /// Reads the lessons of a directory, in the order of its index.
    pub(crate) fn read_all(content: &Content, kind: Kind<'_>) -> Result<Vec<Self>> {
        let source = content.read(&format!("{}/index.toml", kind.directory()))?;
        let index: Index = source.parse()?;
        content.check_index(&source, &index.lessons)?;
        index.lessons.iter().map(|id| Self::read(content, kind, id.get_ref())).collect()
    }

    pub(crate) fn read(content: &Content, kind: Kind<'_>, id: &str) -> Result<Self> {
        let stem = format!("{}/{id}", kind.directory());
        let source = content.read(&format!("{stem}.toml"))?;
        let lesson: Lesson = source.parse()?;
        if kind != Kind::Comparison {
            source.forbid("protocols", &lesson.protocols)?;
        }
        if kind != Kind::Incident {
            source.forbid("incident", &lesson.incident)?;
        }
        if matches!(kind, Kind::Incident | Kind::Template) {
            source.forbid("speed", &lesson.speed)?;
            source.forbid("show_logs", &lesson.show_logs)?;
        }
        if kind == Kind::Template {
            source.forbid("takeaway", &lesson.takeaway)?;
        }
        Ok(Self { id: id.to_owned(), source, lesson, stem })
    }

    /// Reads the file that has the same name and another extension.
    pub(crate) fn read_sibling(&self, content: &Content, extension: &str) -> Result<Source> {
        content.read(&format!("{}.{extension}", self.stem))
    }

    /// Generates an `Example`.
    pub(crate) fn example(&self, content: &Content) -> Result<String> {
        let lesson = &self.lesson;
        Ok(format!(
            "::quorate_core::Example {{ id: {:?}, title: {}, summary: {}, script: {:?}, \
             speed: {:?}, shows_logs: {}, steps: {}, takeaway: Some({}) }}",
            self.id,
            lesson.title.phrase(),
            lesson.summary.phrase(),
            self.read_sibling(content, "script")?.without_comments(),
            lesson.speed.as_ref().map(|it| it.get_ref().0),
            lesson.show_logs.as_ref().is_some_and(|it| *it.get_ref()),
            self.steps()?,
            self.source.require("takeaway", &lesson.takeaway)?.phrase(),
        ))
    }

    /// Generates a `&[LessonStep]`.
    pub(crate) fn steps(&self) -> Result<String> {
        rust::try_slice(self.lesson.steps.iter().map(|step| {
            let prompt = self.prompt(step)?;
            let step = step.get_ref();
            Ok(format!(
                "::quorate_core::LessonStep {{ id: {:?}, trigger: {:?}, title: {}, text: {}, \
                 prompt: {}, mentions_command: {} }}",
                step.id.0,
                step.when.get_ref().0,
                step.heading.phrase(),
                step.text.phrase(),
                rust::option(prompt),
                mentions_command(&step.heading) || mentions_command(&step.text),
            ))
        }))
    }

    fn prompt(&self, step: &Spanned<Step>) -> Result<Option<String>> {
        match (self.question(step)?, &step.get_ref().task) {
            (None, None) => Ok(None),
            (Some(question), None) => question.prompt(&self.source).map(Some),
            (None, Some(task)) => {
                Ok(Some(format!("::quorate_core::LessonPrompt::Task({})", task.get_ref().phrase())))
            }
            (Some(_), Some(task)) => {
                Err(self.source.error(task, "a step cannot have both a `task` and a `question`"))
            }
        }
    }

    pub(crate) fn question<'a>(&self, step: &'a Spanned<Step>) -> Result<Option<Question<'a>>> {
        let Step { question, choices, .. } = step.get_ref();
        match question {
            Some(text) => Question::new(&self.source, text, choices).map(Some),
            None if choices.is_empty() => Ok(None),
            None => Err(self.source.error(step, "the step has choices but no `question`")),
        }
    }
}

/// True if the text names a write command. This is computed at build time, because the cluster view
/// needs the result before the lesson text is loaded.
fn mentions_command(text: &Text) -> bool {
    let [english, _] = text.translations();
    english.split(' ').any(|word| matches!(word, "SET" | "ADD" | "CAS"))
}
