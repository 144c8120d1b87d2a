//! Describes two versions of a document, so that the user can choose between them.

use quorate_assignment::backup::{Difference, StepCode};
use quorate_assignment::{
    Answer, Assignment, Content, Item, Progress, Response, StudentCopy, Task,
};
use quorate_core::{Language, text, tr};
use similar::DiffTag;
use yew::{Html, html};

use super::marks::diff;
use crate::pages::assignment::view::points_label;
use crate::pages::assignment::{CATALOG, labs};

/// The number of lines shown of a program or a definition. Both versions of these are kept.
const LINES_MAX: usize = 6;
const LINE_CHARACTERS_MAX: usize = 100;

/// Renders the lines that describe one version.
pub(in crate::pages::assignment) fn excerpt(lines: &[String]) -> Html {
    html! { <span class="version-excerpt user-text">{ lines.join("\n") }</span> }
}

/// Returns the name of the item that differs, and the lines that describe each version.
pub(super) fn describe(difference: &Difference, language: Language) -> (String, [Vec<String>; 2]) {
    let heading = |title: &str, subject: &str| format!("{title} · {subject}");
    match difference {
        Difference::Student(work) => (
            heading(&work[0].copy.title, tr!(language, "Student ID")),
            work.each_ref().map(|work| student_lines(work, language)),
        ),
        Difference::Name(title, names) => {
            (heading(title, tr!(language, "Name")), names.clone().map(|name| vec![name]))
        }
        Difference::Version(copies) => (
            heading(&copies[0].title, tr!(language, "Version of the assignment")),
            compare(copies, |own, other| version_lines(own, other, language)),
        ),
        Difference::Answer(copy, id, answers) => {
            let tasks = tasks(copy, language);
            let task = tasks.iter().find(|task| task.id == *id);
            let mut versions =
                compare(answers, |own, other| answer_lines(own, other, task, language));
            for lines in versions.iter_mut().filter(|lines| lines.is_empty()) {
                lines.push(tr!(language, "No answer").into());
            }
            (heading(&copy.title, &item_name(copy, &tasks, id, language)), versions)
        }
        Difference::Code(step, code) => (
            labs::title(step, language),
            compare(code, |own, other| code_lines(own, other, language)),
        ),
        Difference::Draft(number, code) => (
            text!("Draft {number}", number = *number).render(language),
            compare(code, |own, other| differing_lines(own, other)),
        ),
        Difference::Definition(versions) => (
            heading(&versions[0].title, tr!(language, "Assignment definition")),
            compare(versions, |own, other| definition_lines(own, other, language)),
        ),
        // A table lists both versions.
        Difference::Decisions(..) => {
            (tr!(language, "Grading decisions").to_owned(), Default::default())
        }
    }
}

/// Says what happens to the version that is not chosen.
pub(super) fn consequence(difference: &Difference, language: Language) -> &'static str {
    match difference {
        Difference::Student(_) => tr!(
            language,
            "The work of two students is never mixed. Choosing the file deletes this browser's \
             student ID, name and answers for this assignment, and its completion of the \
             assignment's lessons. The lab code that you do not choose is kept as a draft."
        ),
        Difference::Name(..) | Difference::Answer(..) | Difference::Decisions(..) => {
            tr!(language, "Choosing the file deletes the version in this browser.")
        }
        Difference::Version(_) => {
            tr!(language, "Choose the version that your teacher shared last.")
        }
        Difference::Code(..) | Difference::Draft(..) => {
            tr!(language, "The other code is kept as a draft.")
        }
        Difference::Definition(..) => {
            tr!(language, "The other version is kept under “Stored assignments”.")
        }
    }
}

fn compare<T>([local, file]: &[T; 2], lines: impl Fn(&T, &T) -> Vec<String>) -> [Vec<String>; 2] {
    [lines(local, file), lines(file, local)]
}

/// There are no tasks if a custom protocol has not loaded. Items are then named by number.
fn tasks(copy: &StudentCopy, language: Language) -> Vec<Task> {
    copy.tasks("", &CATALOG, language).unwrap_or_default()
}

fn item_name(copy: &StudentCopy, tasks: &[Task], id: &str, language: Language) -> String {
    let Some(index) = copy.position(id) else { return tr!(language, "A removed item").into() };
    let title = match tasks.get(index) {
        Some(Task { activity: None, questions, .. }) if questions.len() == 1 => {
            questions[0].question.text.as_str()
        }
        Some(task) => task.title.as_str(),
        None => "",
    };
    format!("{}. {}", index + 1, shorten(title))
}

fn student_lines(Progress { copy, submission, .. }: &Progress, language: Language) -> Vec<String> {
    let tasks = tasks(copy, language);
    let mut answered = Vec::from_iter(submission.answers.iter());
    answered.retain(|(_, answer)| !answer.is_empty());
    answered.sort_by_key(|(id, _)| copy.position(id));
    let mut lines = vec![format!("{} {}", submission.student_id, submission.name)];
    lines.extend(answered.iter().map(|(id, _)| item_name(copy, &tasks, id, language)));
    lines
}

/// Lists the parts of a student's version of an assignment that `other` lacks.
pub(in crate::pages::assignment) fn version_lines(
    own: &StudentCopy,
    other: &StudentCopy,
    language: Language,
) -> Vec<String> {
    let tasks = tasks(own, language);
    let mut lines = vec![format!("{} · {}", own.title, points_label(own.total(), language))];
    lines.extend(differing_lines(&own.instructions, &other.instructions));
    let other_tasks = self::tasks(other, language);
    for id in own.items_not_in(other) {
        lines.push(item_name(own, &tasks, id, language));
        let [own, other] = [&tasks, &other_tasks].map(|tasks| {
            tasks.iter().find(|task| task.id == id).map(|task| task_text(task, language))
        });
        match (own, other) {
            // An answer key, a run or an option has changed.
            (Some(own), Some(other)) if own == other => {
                lines.push(tr!(language, "Only settings that are not shown here differ.").into());
            }
            (Some(own), Some(other)) => lines.extend(differing_lines(&own, &other)),
            _ => {}
        }
    }
    lines
}

/// Everything that a student reads in a task.
fn task_text(task: &Task, language: Language) -> String {
    let points = points_label(task.points, language);
    let mut lines = vec![&*task.section, &task.title, &task.text, &points];
    for entry in &task.questions {
        lines.extend([&*entry.question.text, &entry.question.unit]);
        lines.extend(entry.question.choices.iter().map(String::as_str));
    }
    lines.join("\n")
}

/// Lists the lines of a definition that `other` lacks.
pub(in crate::pages::assignment) fn definition_lines(
    own: &Assignment,
    other: &Assignment,
    language: Language,
) -> Vec<String> {
    let total = points_label(own.items.iter().map(|item| item.points).sum(), language);
    let mut lines = vec![format!("{} · {total}", own.title)];
    let with_items =
        |items: Vec<Item>, whole: &Assignment| Assignment { items, ..whole.clone() }.to_file();
    lines.extend(differing_lines(&with_items(Vec::new(), own), &with_items(Vec::new(), other)));

    // A line such as `answer = 3` means nothing without its question.
    let is_reordered = own.items != other.items
        && own.items.len() == other.items.len()
        && own.items.iter().all(|item| other.items.contains(item));
    for (index, item) in own.items.iter().enumerate() {
        let is_unchanged =
            if is_reordered { other.items[index] == *item } else { other.items.contains(item) };
        if is_unchanged {
            continue;
        }
        let name = match &item.content {
            Content::Question(question, _) => &question.text,
            _ if !item.title.is_empty() => &item.title,
            Content::Lesson { source } | Content::Exercise { source, .. } => source,
            Content::Lab { name, .. } => name,
        };
        lines.push(format!("{}. {}", index + 1, shorten(name)));
        if let Some(counterpart) = other.items.iter().find(|it| it.id == item.id) {
            let [own, other] = [item, counterpart].map(|it| with_items(vec![it.clone()], own));
            lines.extend(differing_lines(&own, &other));
        }
    }
    lines
}

fn code_lines(own: &StepCode, other: &StepCode, language: Language) -> Vec<String> {
    let status = match own.passing {
        Some(_) => tr!(language, "Passed the tests"),
        None => tr!(language, "Has not passed the tests"),
    };
    // If the latest code is the same, the difference is in the code that passed.
    let [own, other] = if own.programs().next() == other.programs().next() {
        [own, other].map(|step| step.programs().last().unwrap_or_default())
    } else {
        [own, other].map(|step| step.programs().next().unwrap_or_default())
    };
    [vec![status.to_owned()], differing_lines(own, other)].concat()
}

fn answer_lines(
    own: &Answer,
    other: &Answer,
    task: Option<&Task>,
    language: Language,
) -> Vec<String> {
    let mut lines = differing_lines(&own.source, &other.source);
    if let Some(solution) = &own.solution {
        let status =
            if own.finished { tr!(language, "Solved") } else { tr!(language, "In progress") };
        lines.extend([status.to_owned(), shorten(&Vec::from_iter(solution.entries()).join(", "))]);
    }
    let questions = task.map_or_default(|task| task.questions.as_slice());
    for (index, response) in own.responses.iter().enumerate() {
        if response == other.response(index) {
            continue;
        }
        let question = questions.get(index).map(|entry| &entry.question);
        if questions.len() > 1 {
            lines.extend(question.map(|question| shorten(&question.text)));
        }
        match response {
            Response::None => {}
            Response::Text(text) => lines.push(text.clone()),
            Response::Choices(choices) => lines.extend(choices.iter().map(|choice| {
                let text = question.and_then(|question| question.choices.get(*choice));
                text.cloned().unwrap_or_else(|| choice.saturating_add(1).to_string())
            })),
        }
    }
    lines
}

/// Returns the first lines of `own` that differ from `other`.
fn differing_lines(own: &str, other: &str) -> Vec<String> {
    let [own, other] = [own, other].map(|text| Vec::from_iter(text.lines().map(str::trim)));
    let changes = diff(&own, &other).into_iter().filter(|(tag, ..)| *tag != DiffTag::Equal);
    let mut differing = changes.flat_map(|(_, range, _)| &own[range]).filter(|it| !it.is_empty());
    let mut lines = Vec::from_iter(differing.by_ref().take(LINES_MAX).map(|line| shorten(line)));
    lines.extend(differing.next().map(|_| "…".to_owned()));
    lines
}

fn shorten(text: &str) -> String {
    match text.char_indices().nth(LINE_CHARACTERS_MAX) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    }
}
