//! Exercises and quizzes. They compile to statements of the script grammar, which instructors use
//! for their own exercises.

use serde::Deserialize;
use toml::Spanned;

use crate::files::{Content, Result};
use crate::question::{Annotation, Choice, Question};
use crate::rust;
use crate::text::{Line, Text};

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Index {
    exercises: Vec<Spanned<String>>,
    unlisted: Vec<Spanned<String>>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Exercise {
    title: Text,
    task: Text,
    scenario: Vec<Line>,
    start_ms: u32,
    common_question: Option<Line>,
    goal: Option<Goal>,
    #[serde(default, rename = "dead_end")]
    dead_ends: Vec<DeadEnd>,
    #[serde(default)]
    quiz: Vec<QuizItem>,
    #[serde(default, rename = "decision")]
    decisions: Vec<Decision>,
    result: Option<QuizResult>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Goal {
    condition: Line,
    limits: Vec<Line>,
    fewest_actions: u16,
    hint: Text,
    explanation: Text,
    #[serde(rename = "label")]
    labels: Vec<Text>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct DeadEnd {
    stage: Spanned<usize>,
    when: Line,
    reason: Text,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct QuizItem {
    question: Spanned<Text>,
    #[serde(rename = "choice")]
    choices: Vec<Choice>,
}

/// A question that pauses the run just before a node's event.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Decision {
    at: Line,
    node: Line,
    panels: Vec<String>,
    messages: Vec<String>,
    facts: Text,
    question: Spanned<Text>,
    #[serde(rename = "choice")]
    choices: Vec<Choice>,
}

/// The step that shows what the last decision led to.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct QuizResult {
    at: Line,
    panels: Vec<String>,
    text: Text,
}

impl Goal {
    /// The statements that are the same in every language.
    fn rules(&self) -> Vec<String> {
        let mut rules = vec![format!("goal {}", self.condition.0)];
        rules.extend(self.limits.iter().map(|limit| format!("limit {}", limit.0)));
        rules.push(format!("fewest {}", self.fewest_actions));
        rules
    }

    fn annotations(&self) -> impl Iterator<Item = Annotation<'_>> {
        let labels = self.labels.iter().map(|label| ("label", label));
        labels.chain([("hint", &self.hint), ("because", &self.explanation)])
    }
}

/// Generates the listed and the unlisted exercises, each as a `&[BuiltinExercise]`.
pub(crate) fn exercises(content: &Content) -> Result<[String; 2]> {
    let source = content.read("exercises/index.toml")?;
    let index: Index = source.parse()?;
    content.check_index(&source, index.exercises.iter().chain(&index.unlisted))?;
    let [listed, unlisted] = [index.exercises, index.unlisted]
        .map(|ids| rust::try_slice(ids.iter().map(|id| exercise(content, id.get_ref()))));
    Ok([listed?, unlisted?])
}

/// Generates a slice of each exercise's ID and protocol.
pub(crate) fn index(content: &Content) -> Result<String> {
    let index: Index = content.read("exercises/index.toml")?.parse()?;
    rust::try_slice(index.exercises.iter().chain(&index.unlisted).map(Spanned::get_ref).map(|id| {
        let Exercise { scenario, .. } = content.read(&format!("exercises/{id}.toml"))?.parse()?;
        let protocol = scenario.first().and_then(|header| header.0.split(' ').next());
        Ok(format!("{:?}", (id, protocol.unwrap_or_default())))
    }))
}

/// Generates a `&[Decision]` with the decisions of every quiz.
pub(crate) fn decisions(content: &Content) -> Result<String> {
    let index: Index = content.read("exercises/index.toml")?.parse()?;
    let mut items = Vec::new();
    for id in index.exercises.iter().chain(&index.unlisted).map(Spanned::get_ref) {
        let source = content.read(&format!("exercises/{id}.toml"))?;
        let Exercise { decisions, .. } = source.parse()?;
        for Decision { at, node, panels, messages, facts, question, choices } in &decisions {
            let mut texts = vec![("say", facts)];
            texts.extend(Question::new(&source, question, choices)?.annotations());
            items.push(format!(
                "Decision {{ quiz: {id:?}, at: {:?}, node: {:?}, panels: {:?}, messages: {:?}, \
                 texts: {} }}",
                at.0,
                node.0,
                panels.join(" "),
                messages.join(" "),
                annotation_slice(&texts),
            ));
        }
    }
    Ok(rust::slice(items))
}

/// Generates a `&[QuizResult]` with the closing step of every quiz that has decisions.
pub(crate) fn results(content: &Content) -> Result<String> {
    let index: Index = content.read("exercises/index.toml")?.parse()?;
    let mut items = Vec::new();
    for id in index.exercises.iter().chain(&index.unlisted).map(Spanned::get_ref) {
        let Exercise { result, .. } = content.read(&format!("exercises/{id}.toml"))?.parse()?;
        if let Some(QuizResult { at, panels, text }) = result {
            items.push(format!(
                "QuizResult {{ quiz: {id:?}, at: {:?}, panels: {:?}, text: {} }}",
                at.0,
                panels.join(" "),
                text.phrase(),
            ));
        }
    }
    Ok(rust::slice(items))
}

fn annotation_slice(texts: &[Annotation<'_>]) -> String {
    rust::slice(texts.iter().map(|(keyword, text)| format!("({keyword:?}, {})", text.phrase())))
}

/// Generates a `&str` with one line of variants for each exercise.
pub(crate) fn variants(content: &Content) -> Result<String> {
    Ok(format!("{:?}", content.read("exercises/variants.txt")?.without_comments()))
}

fn exercise(content: &Content, id: &str) -> Result<String> {
    let source = content.read(&format!("exercises/{id}.toml"))?;
    let Exercise {
        title,
        task,
        scenario,
        start_ms,
        common_question,
        goal,
        dead_ends,
        quiz,
        decisions,
        result,
    } = source.parse()?;
    let kinds = [goal.is_some(), !quiz.is_empty(), !decisions.is_empty()];
    if kinds.into_iter().filter(|is_present| *is_present).count() != 1 {
        let message = "an exercise needs either `[goal]`, `[[quiz]]` or `[[decision]]`";
        return Err(source.error_at(0, message));
    }
    if decisions.is_empty() != result.is_none() {
        return Err(source.error_at(0, "`[[decision]]` and `[result]` require each other"));
    }
    let mut texts: Vec<_> = goal.iter().flat_map(Goal::annotations).collect();
    for item in &quiz {
        texts.extend(Question::new(&source, &item.question, &item.choices)?.annotations());
    }
    let stages = goal.as_ref().map_or(0, |goal| goal.condition.0.split(" then ").count());
    let dead_ends = rust::try_slice(dead_ends.iter().map(|DeadEnd { stage, when, reason }| {
        if !(1..=stages).contains(stage.get_ref()) {
            return Err(source.error(stage, "the goal has no such stage"));
        }
        Ok(format!("({}, {:?}, {})", stage.get_ref(), when.0, reason.phrase()))
    }))?;
    let statements: Vec<String> = scenario.into_iter().map(|line| line.0).collect();
    Ok(format!(
        "BuiltinExercise {{ id: {id:?}, title: {}, task: {}, run: {:?}, start: {start_ms}, \
         rules: &{:?}, texts: {}, common_question: {:?}, dead_ends: {dead_ends} }}",
        title.phrase(),
        task.phrase(),
        statements.join(" ~ "),
        goal.as_ref().map_or_default(Goal::rules),
        annotation_slice(&texts),
        common_question.map(|it| it.0),
    ))
}
