//! The lesson format, which protocol lessons, comparisons, incidents and the course share.

use std::collections::BTreeMap;
use std::num::NonZeroU32;

use serde::Deserialize;
use toml::Spanned;

use crate::cluster_detail::ClusterDetail;
use crate::compiled::Lines;
use crate::files::{Content, Result, Source};
use crate::highlight;
use crate::incident::Incident;
use crate::question::{Choice, Question};
use crate::reveal::Reveal;
use crate::text::{Keywords, Line, Text};

/// The comment with which a script names its Rhai file. Several lessons can share that file.
const PROTOCOL_COMMENT: &str = "# protocol: ";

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
    pub(crate) takeaway: Text,
    pub(crate) keywords: Option<Keywords>,
    #[serde(default)]
    pub(crate) related: Vec<String>,
    #[serde(default)]
    log_commands: bool,
    speed: Option<Spanned<Speed>>,
    listing: Option<Spanned<Listing>>,
    panels: Option<Spanned<Vec<Line>>>,
    messages: Option<Spanned<Vec<Line>>>,
    hide: Option<Spanned<Vec<ClusterDetail>>>,
    focus: Option<Spanned<Line>>,
    reveal: Option<Spanned<Vec<Reveal>>>,
    /// The labels of revealed fields, by field ID.
    #[serde(default)]
    labels: BTreeMap<Spanned<String>, Text>,
    pub(crate) protocols: Option<Spanned<ProtocolPair>>,
    pub(crate) incident: Option<Spanned<Incident>>,
    #[serde(rename = "step")]
    pub(crate) steps: Vec<Spanned<Step>>,
}

impl Lesson {
    fn check_labels(&self, source: &Source) -> Result<()> {
        let lists = self.steps.iter().map(|it| &it.get_ref().reveal).chain([&self.reveal]);
        let ids: Vec<_> = lists.flatten().flat_map(Spanned::get_ref).map(|it| &it.id).collect();
        match self.labels.keys().find(|id| !ids.contains(&id.get_ref())) {
            Some(id) => Err(source.error(id, "no step reveals this field")),
            None => Ok(()),
        }
    }

    pub(crate) fn listing(&self) -> Listing {
        self.listing.as_ref().map_or(Listing::Regular, |it| *it.get_ref())
    }

    pub(crate) fn speed(&self) -> Option<(NonZeroU32, NonZeroU32)> {
        self.speed.as_ref().map(|it| it.get_ref().0)
    }

    /// The introduction. An incident's summary would give away the outcome.
    pub(crate) fn opening(&self) -> &Text {
        self.incident.as_ref().map_or(&self.summary, |it| &it.get_ref().opening)
    }
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Step {
    /// Not necessarily unique: some released lessons repeat an ID.
    id: Line,
    pub(crate) when: Line,
    pub(crate) heading: Text,
    pub(crate) text: Text,
    pub(crate) keywords: Option<Keywords>,
    #[serde(default)]
    highlights: Vec<Line>,
    #[serde(default)]
    prompt_highlights: Vec<Line>,
    details: Option<Text>,
    watch: Option<Text>,
    #[serde(default)]
    before: bool,
    past_messages: Option<Spanned<Vec<Line>>>,
    panels: Option<Spanned<Vec<Line>>>,
    messages: Option<Spanned<Vec<Line>>>,
    hide: Option<Spanned<Vec<ClusterDetail>>>,
    focus: Option<Spanned<Line>>,
    reveal: Option<Spanned<Vec<Reveal>>>,
    watch_ms: Option<Spanned<[u32; 2]>>,
    pub(crate) task: Option<Spanned<Text>>,
    question: Option<Spanned<Text>>,
    #[serde(default, rename = "choice")]
    choices: Vec<Choice>,
}

/// The variants have the same names as in `quorate_builtin_lessons`.
#[derive(Clone, Copy, Debug, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum Listing {
    Essential,
    Regular,
    Unlisted,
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
    Topic(&'a str),
    Comparison,
    Course,
    Incident,
    Editor,
}

impl Kind<'_> {
    fn directory(self) -> String {
        match self {
            Self::Protocol(id) => format!("lessons/{id}"),
            Self::Topic(id) => format!("topics/{id}"),
            Self::Comparison => "comparisons".to_owned(),
            Self::Course => "course".to_owned(),
            Self::Incident => "incidents".to_owned(),
            Self::Editor => "editor".to_owned(),
        }
    }

    /// The first part of a lesson's name.
    const fn group(&self) -> &str {
        match self {
            Self::Protocol(id) | Self::Topic(id) => id,
            Self::Comparison => "vs",
            Self::Course => "learn",
            Self::Incident => "incident",
            Self::Editor => "editor",
        }
    }
}

/// A lesson and the file that it came from.
pub(crate) struct LessonFile {
    pub(crate) id: String,
    pub(crate) source: Source,
    pub(crate) lesson: Lesson,
    pub(crate) group: String,
    directory: String,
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
        let directory = kind.directory();
        let source = content.read(&format!("{directory}/{id}.toml"))?;
        let lesson: Lesson = source.parse()?;
        if kind == Kind::Comparison {
            source.require("protocols", &lesson.protocols)?;
        } else {
            source.forbid("protocols", &lesson.protocols)?;
        }
        if kind != Kind::Incident {
            source.forbid("incident", &lesson.incident)?;
        }
        lesson.check_labels(&source)?;
        Ok(Self { id: id.to_owned(), source, lesson, group: kind.group().to_owned(), directory })
    }

    /// Reads the scenario, and appends the Rhai file that it names, if any.
    pub(crate) fn script(&self, content: &Content) -> Result<String> {
        let source = content.read(&format!("{}/{}.script", self.directory, self.id))?;
        let script = source.without_comments();
        let Some(name) = source.text.lines().find_map(|it| it.strip_prefix(PROTOCOL_COMMENT))
        else {
            return Ok(script);
        };
        let code = content.read(&format!("{}/{}", self.directory, name.trim()))?.text;
        Ok(format!("{}\n--- protocol ---\n{code}", script.trim_end()))
    }

    /// Validates the lesson, and returns it in the format that the app reads.
    pub(crate) fn compile(&self) -> Result<String> {
        let (lesson, mut lines) = (&self.lesson, Lines::default());
        lines.text("title", &lesson.title);
        lines.text("summary", lesson.opening());
        lines.text("takeaway", &lesson.takeaway);
        lines.flag("log_commands", lesson.log_commands);
        for spanned in &lesson.steps {
            let step = spanned.get_ref();
            lines.add("step", [&step.id, &step.when]);
            lines.flag("before", step.before);
            lines.text("heading", &step.heading);
            highlight::write(&mut lines, "text", &step.text, &step.highlights)
                .map_err(|message| self.source.error(spanned, message))?;
            lines.text("details", &step.details);
            lines.text("watch", &step.watch);
            self.staging(&mut lines, step)?;
            self.prompt(&mut lines, spanned)?;
        }
        Ok(lines.0)
    }

    /// A step inherits each field that it omits from the lesson.
    fn staging(&self, lines: &mut Lines, step: &Step) -> Result<()> {
        let lesson = &self.lesson;
        let panels = step.panels.as_ref().or(lesson.panels.as_ref());
        // Each side of a comparison skips the panels of the other protocol.
        let panels_max = if lesson.protocols.is_some() { 6 } else { 3 };
        if let Some(panels) = panels.filter(|it| it.get_ref().len() > panels_max) {
            return Err(self.source.error(panels, "a run shows at most three panels"));
        }
        let hidden = step.hide.as_ref().or(lesson.hide.as_ref());
        let hidden = hidden.into_iter().flat_map(Spanned::get_ref);
        let revealed = step.reveal.as_ref().or(lesson.reveal.as_ref());
        let revealed = revealed.into_iter().flat_map(Spanned::get_ref);
        lines.add("panels", panels.into_iter().flat_map(Spanned::get_ref));
        lines.add("hide", hidden.map(|detail| format!("{detail:?}")));
        lines.add("focus", step.focus.as_ref().or(lesson.focus.as_ref()).map(Spanned::get_ref));
        lines.add("past_messages", step.past_messages.iter().flat_map(Spanned::get_ref));
        if let Some(messages) = step.messages.as_ref().or(lesson.messages.as_ref()) {
            lines.add("messages", messages.get_ref());
        }
        for Reveal { owners, id } in revealed {
            let label = lesson.labels.get(id.as_str()).into_iter().flat_map(Text::translations);
            lines.add("reveal", [owners.as_str(), id].into_iter().chain(label));
        }
        if let Some(period) = &step.watch_ms {
            let [from, to] = period.get_ref();
            if from >= to {
                return Err(self.source.error(period, "the period must end after it starts"));
            }
            lines.add("watch_ms", [from, to]);
        }
        Ok(())
    }

    fn prompt(&self, lines: &mut Lines, step: &Spanned<Step>) -> Result<()> {
        let Step { question, task, prompt_highlights, before, .. } = step.get_ref();
        let choices = self.question(step)?;
        let error = |place, message| Err(self.source.error(place, message));
        let text = match (question, task) {
            (None, None) if prompt_highlights.is_empty() => return Ok(()),
            (None, None) => {
                let message = "`prompt_highlights` needs a `question` or a `task`";
                return Err(self.source.error(step, message));
            }
            (Some(_), Some(task)) => {
                return error(task, "a step cannot have both a `task` and a `question`");
            }
            (None, Some(task)) if *before => {
                return error(task, "a step cannot stop `before` its own `task`");
            }
            (Some(text), None) | (None, Some(text)) => text,
        };
        if step.get_ref().choices.len() > 3 {
            return error(text, "a lesson's question has at most three choices");
        }
        let key = if task.is_some() { "task" } else { "question" };
        highlight::write(lines, key, text.get_ref(), prompt_highlights)
            .map_err(|message| self.source.error(text, message))?;
        for (key, text) in choices.iter().flat_map(Question::annotations).skip(1) {
            lines.text(key, text);
        }
        Ok(())
    }

    fn question<'a>(&self, step: &'a Spanned<Step>) -> Result<Option<Question<'a>>> {
        let Step { question, choices, .. } = step.get_ref();
        match question {
            Some(text) => Question::new(&self.source, text, choices).map(Some),
            None if choices.is_empty() => Ok(None),
            None => Err(self.source.error(step, "the step has choices but no `question`")),
        }
    }
}
