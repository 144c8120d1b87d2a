//! `quorate grade`: replays and grades student submissions.

mod files;
mod gradebook;
mod lab;

use clap::{ArgGroup, Args, ValueHint};
use quorate_assignment::{Document, Input, InputRole};
use quorate_catalog::BuiltinExercise;
use quorate_proto::Tick;
use quorate_story::{Assignment, Grade, Grader, Outcome, Sheet, write_sheet};
use serde::Serialize;

use super::{GlobalOptions, Out};
use crate::arguments::text;
use crate::assignment::{self, CATALOG, LIBRARY};
use crate::messages::{self, format_phrase};
use crate::out::{note, warning};
use crate::progress::Progress;
use crate::style::{self, Line, pad_right, width};
use crate::{CliError, Status, input, interrupt};
use gradebook::Lms;

#[derive(Args)]
#[command(group = ArgGroup::new("answer_key").args(["assignment", "exercise"]).multiple(true))]
pub(super) struct Options {
    #[arg(value_name = "FILE", required_unless_present = "scores", value_hint = ValueHint::AnyPath,
        help = text(
            "Text file with one link per line, CSV or .xlsx file with a link column, directory, \
             ZIP archive, or - for standard input",
            "每行一个链接的文本文件、含链接列的 CSV 或 .xlsx 文件、目录或 ZIP 压缩包；- 表示标准输入",
        ))]
    files: Vec<String>,
    #[arg(long, value_name = "FILE", value_hint = ValueHint::FilePath, help = text(
        "Grade against this assignment definition",
        "按此作业定义文件评分",
    ))]
    assignment: Option<String>,
    #[arg(long, value_name = "FILE", value_hint = ValueHint::FilePath, requires = "answer_key",
        conflicts_with_all = ["lab", "counterexample"], help = text(
            "Import an exported gradebook, including your scores and decisions",
            "从先前导出的成绩册中导入学生作业，以及人工评分和复核结果",
        ))]
    scores: Option<String>,
    #[arg(long, value_name = "EXERCISE", conflicts_with = "assignment", help = text(
        "Accept only solutions to this exercise (a link, a file or exercise/NAME)",
        "只接受此练习的解答（链接、文件或 exercise/名称）",
    ))]
    exercise: Vec<String>,
    #[arg(long, value_name = "STEP", conflicts_with_all = ["assignment", "exercise"], help = text(
        "Run the tests for this guided lab step (LAB/NUMBER) on each Rhai source FILE",
        "对每个 Rhai 源文件运行指定实验步骤（格式为“实验/编号”）的测试",
    ))]
    lab: Option<String>,
    #[arg(long, value_name = "FILE", value_hint = ValueHint::FilePath, requires = "lab",
        help = text(
            "Save the first failing run of a lab test as a minimized scenario",
            "将实验测试发现的第一个反例最小化，并保存为场景",
        ))]
    counterexample: Option<String>,
    #[arg(long, help = text("Print results as CSV", "以 CSV 格式输出结果"))]
    csv: bool,
    #[arg(long, value_name = "LMS", requires = "answer_key", help = text(
        "Print the final grades as CSV for this learning management system",
        "以 CSV 格式输出作业成绩，以便导入指定的教学平台",
    ))]
    lms: Option<Lms>,
}

#[derive(Serialize)]
struct GradeReport<'a> {
    rows: Vec<Row<'a>>,
    /// The input's column headers.
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    columns: &'a [String],
    /// The headers of the columns that contain student names.
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    name_columns: &'a [String],
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    warnings: &'a [String],
}

#[derive(Serialize)]
struct Row<'a> {
    line: usize,
    name: &'a str,
    exercise: &'a str,
    pass: bool,
    stars: u8,
    actions: Option<usize>,
    digest: Option<String>,
    reason: Option<&'a str>,
    judged: bool,
    time: Option<Tick>,
    right: usize,
    questions: usize,
    same_as: Option<usize>,
    signed: &'a str,
    copy_of: Option<usize>,
    /// The cells of the input row, or `None` if the input contains only links.
    #[serde(skip_serializing_if = "Option::is_none")]
    cells: Option<&'a [String]>,
}

impl<'a> Row<'a> {
    fn new(grade: &'a Grade, sheet: &Sheet) -> Self {
        let pass = grade.outcome == Outcome::Solved;
        let stars = match grade.actions.zip(grade.best_action_count.map(usize::from)) {
            _ if !pass => 0,
            Some((actions, optimal_count)) if actions > 2 * optimal_count => 1,
            Some((actions, optimal_count)) if actions > optimal_count => 2,
            _ => 3,
        };
        Self {
            line: grade.line,
            name: &grade.name,
            exercise: &grade.exercise,
            pass,
            stars,
            actions: grade.actions,
            digest: grade.world.as_ref().map(|world| format!("{:x}", world.digest())),
            reason: (!pass).then_some(&grade.reason),
            judged: grade.outcome != Outcome::Ungradable,
            time: grade.solved_at,
            right: grade.correct_answers,
            questions: grade.questions,
            same_as: grade.same_as,
            signed: &grade.name_in_link,
            copy_of: grade.copy_of,
            cells: (!sheet.columns.is_empty()).then_some(&grade.cells),
        }
    }
}

/// Grades every submission in a file.
pub(super) fn grade(
    options: &Options,
    globals: &GlobalOptions,
    out: &mut Out,
) -> Result<Status, CliError> {
    if options.csv && globals.json {
        return Err(CliError::conflict("--csv", "--json"));
    }
    if let Some(step) = &options.lab {
        return lab::grade(step, options, globals, out);
    }
    if options.lms.is_some() && globals.json {
        return Err(CliError::conflict("--lms", "--json"));
    }
    let read_files = || files::read(&options.files, options.scores.as_deref());
    if let Some(file) = &options.assignment {
        return gradebook::grade(&assignment::publish(file)?, read_files()?, options, globals, out);
    }
    let needs_answer_key =
        || CliError::with(&ONE_FILE, []).help(format_phrase(&PASS_ASSIGNMENT, []));
    let reference = match options.exercise.as_slice() {
        [] if options.files.len() > 1 => return Err(needs_answer_key()),
        [] => None,
        [exercise] => Some(reference(exercise, globals)?),
        _ => return Err(CliError::with(&ONE_EXERCISE, []).help(format_phrase(&USE_ASSIGNMENT, []))),
    };
    let inputs = read_files()?;
    if let ([input @ Input { role: InputRole::Selected, .. }], None) = (&inputs[..], options.lms) {
        return report_links(read_links(input)?, reference, options, globals, out);
    }
    let exercise = reference.ok_or_else(needs_answer_key)?;
    let published = quorate_assignment::Assignment::standalone(&exercise).publish(&CATALOG);
    let published = published.map_err(|error| assignment::error(&error, "--exercise"))?;
    gradebook::grade(&published, inputs, options, globals, out)
}

/// Reports the result of each link to a standalone exercise, without grouping links by student.
fn report_links(
    mut sheet: Sheet,
    reference: Option<Assignment>,
    options: &Options,
    globals: &GlobalOptions,
    out: &mut Out,
) -> Result<Status, CliError> {
    let language = globals.language;
    let warnings: Vec<String> = sheet.warnings.iter().map(|it| it.render(language)).collect();
    warnings.iter().for_each(|text| warning(text));
    interrupt::install_handler();
    let mut progress = Progress::new(globals, &UNIT_SUBMISSIONS, Some(sheet.entries.len() as u64));
    let grader = Grader::new(std::mem::take(&mut sheet.entries), reference, LIBRARY, language);
    if grader.trusts_links() {
        note(NO_REFERENCE_EXERCISE.as_str(language));
    }
    let mut grades = Vec::new();
    for grade in grader.take_while(|_| !interrupt::is_requested()) {
        grades.push(grade);
        progress.update(grades.len() as u64, String::new);
    }
    drop(progress);
    let solved = grades.iter().filter(|grade| grade.outcome == Outcome::Solved).count();
    let status = match (interrupt::is_requested(), solved == grades.len()) {
        (true, _) => Status::Interrupted,
        (false, true) => Status::Success,
        (false, false) => Status::Violation,
    };
    if globals.json {
        out.json(&GradeReport {
            rows: grades.iter().map(|grade| Row::new(grade, &sheet)).collect(),
            columns: &sheet.columns,
            name_columns: &sheet.name_columns,
            warnings: &warnings,
        });
    } else if options.csv {
        sheet.describe(language).inspect(|description| note(description));
        out.text(&write_sheet(&sheet.columns, &grades, language));
    } else {
        if let Some(description) = sheet.describe(language).filter(|_| !globals.quiet) {
            out.paragraph(style::DIM, &description);
        }
        print(&grades, globals, out);
        out.verdict(status, &globals.render(TOTAL.with([solved.into(), grades.len().into()])));
    }
    Ok(status)
}

fn read_links(Input { name, content, .. }: &Input) -> Result<Sheet, CliError> {
    let table = content.table();
    let cells = || table.rows.iter().flat_map(|row| &row.cells);
    let has_submissions = cells().any(|it| Document::detect(it) == Some(Document::Submission));
    let sheet = Sheet::from_table(table);
    let is_exercise_link = |link: &str| !link.is_empty() && Document::detect(link).is_none();
    if has_submissions && !sheet.entries.iter().any(|entry| is_exercise_link(&entry.link)) {
        return Err(CliError::with(&HAS_ASSIGNMENT_SUBMISSIONS, [])
            .at(name)
            .help(format_phrase(&PASS_ASSIGNMENT, [])));
    }
    if sheet.entries.iter().all(|entry| entry.link.is_empty()) {
        let found = sheet.entries.first().map_or("", |entry| &entry.other_text);
        let error = match found {
            "" => CliError::with(&NO_LINKS, []),
            _ => CliError::with(&NO_LINKS_WITH_EXCERPT, [found]),
        };
        return Err(error.at(name).help(format_phrase(&USE_LINKS, [])));
    }
    Ok(sheet)
}

fn reference(argument: &str, globals: &GlobalOptions) -> Result<Assignment, CliError> {
    let language = globals.language;
    let assignment = match BuiltinExercise::from_name(argument) {
        Some(exercise) => LIBRARY.builtin(exercise.id, language),
        None => LIBRARY.resolve_assignment(&input::scenario(argument, globals)?, language),
    };
    match assignment {
        Ok(assignment) if assignment.has_task() => Ok(assignment),
        Ok(_) => Err(CliError::with(&NO_TASK, [argument])
            .at("--exercise")
            .help(format_phrase(&USE_EXERCISE, []))),
        Err(error) => Err(CliError::from_problem(&error.problem, &error.clause).at("--exercise")),
    }
}

/// Prints one row per submission. With `--quiet`, correct submissions are omitted.
fn print(grades: &[Grade], globals: &GlobalOptions, out: &mut Out) {
    /// The maximum column width. Longer cells overflow.
    const COLUMN_MAX: usize = 20;
    let visible_grades =
        || grades.iter().filter(|grade| !globals.quiet || grade.outcome != Outcome::Solved);
    let cells = |grade: &Grade| {
        [grade.name.clone(), grade.exercise.clone(), format_phrase(grade.outcome.label(), [])]
    };
    let widths = [0, 1, 2].map(|column| {
        visible_grades()
            .map(|grade| width(&cells(grade)[column]))
            .max()
            .unwrap_or(0)
            .min(COLUMN_MAX)
    });
    for grade in visible_grades() {
        let outcome_style = match grade.outcome {
            Outcome::Solved => style::SUCCESS,
            Outcome::Ungradable => style::WARNING,
            _ => style::ERROR,
        };
        let mut line = Line::default().styled(style::DIM, &format!("{:>3}  ", grade.line));
        let styles = [style::PLAIN, style::PLAIN, outcome_style];
        for ((cell, width), style) in cells(grade).iter().zip(widths).zip(styles) {
            if width > 0 {
                line = line.styled(style, &pad_right(cell, width)).plain("  ");
            }
        }
        out.print(&line.wrap().plain(&details(grade, globals)));
    }
}

fn details(grade: &Grade, globals: &GlobalOptions) -> String {
    let is_solved = grade.outcome == Outcome::Solved;
    let details = [
        grade.actions.filter(|_| is_solved).map(|actions| ACTIONS.with([actions.into()])),
        (grade.questions > 0)
            .then(|| ANSWERS.with([grade.correct_answers.into(), grade.questions.into()])),
        grade.copy_of.map(|line| POSSIBLE_PLAGIARISM.with([line.into()])),
    ];
    let details = details.into_iter().flatten().map(|text| globals.render(text));
    let name_in_link = Some(&grade.name_in_link).filter(|it| !it.is_empty() && **it != grade.name);
    let details = details.chain(name_in_link.map(|name| format_phrase(&NAME_IN_LINK, [name])));
    let details: Vec<_> = details.chain((!is_solved).then(|| grade.reason.clone())).collect();
    details.join(messages::SEMICOLON.as_str(globals.language))
}

quorate_proto::phrases! {
    UNIT_SUBMISSIONS = "submissions", "份作业";
    NO_LINKS = "the file contains no submission links", "文件中没有提交链接";
    NO_LINKS_WITH_EXCERPT(text) =
        "the file contains no submission links; it starts with “{text}”",
        "文件中没有提交链接，文件开头的内容是“{text}”";
    USE_LINKS =
        "pass one link per line, or a CSV file with a column of links",
        "请每行写一个链接，或传入带有链接列的 CSV 文件";
    NO_TASK(name) = "“{name}” has no goal or question", "“{name}”中既没有目标，也没有题目";
    USE_EXERCISE =
        "pass the link given to students, or an exercise name from “quorate list exercises”",
        "请传入发给学生的链接，或“quorate list exercises”列出的练习名称";
    NO_REFERENCE_EXERCISE =
        "each submission was graded against the goal in its own link; pass --exercise LINK to \
         detect goals that students have changed",
        "已按各链接自带的目标评分；加上 --exercise LINK 可检查目标是否被改动";
    ACTIONS(actions) = "actions: {actions}", "操作 {actions} 次";
    ANSWERS(right, all) = "correct answers: {right} of {all}", "{all} 题中答对 {right} 题";
    POSSIBLE_PLAGIARISM(line) = "possible plagiarism: matches line {line}", "疑似抄袭：与第 {line} 行雷同";
    NAME_IN_LINK(name) = "the name in the link is “{name}”", "链接中的姓名为“{name}”";
    ONE_EXERCISE = "--exercise can be given only once", "--exercise 只能指定一次";
    USE_ASSIGNMENT =
        "to grade several exercises together, give students an assignment and pass --assignment",
        "如需同时为多道练习评分，请把它们编成一份作业，并使用 --assignment";
    ONE_FILE =
        "grading several files requires --assignment or --exercise",
        "对多个文件评分时必须指定 --assignment 或 --exercise";
    HAS_ASSIGNMENT_SUBMISSIONS =
        "the file contains submissions for an assignment, not a standalone exercise",
        "文件中是整份作业的提交链接，而非独立练习的解答";
    PASS_ASSIGNMENT =
        "pass the assignment definition with --assignment", "请用 --assignment 指定作业定义文件";
    TOTAL(solved, all) =
        "{solved} of {all} submissions solved the exercise",
        "{all} 份作业中有 {solved} 份解答正确";
}
