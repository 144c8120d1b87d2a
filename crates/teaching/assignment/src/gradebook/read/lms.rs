//! Reads what a roster says about the grades that are already in the LMS.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use super::columns::{COMMENT_TITLES, GRADE_TITLES, MAXIMUM_TITLES, find, find_all};
use super::input::Input;
use super::links::LinkReader;
use crate::ancestry::hash;
use crate::gradebook::model::entry::{Entry, EntryTable};
use crate::gradebook::model::exports::Lms;
use crate::gradebook::model::identity::is_number;
use crate::gradebook::model::lms::{Download, GradeColumn, LmsEntry, join};
use crate::gradebook::model::row::Row;
use crate::gradebook::model::time::{has_passed, resembles_timestamp};
use crate::gradebook::model::titles::CANVAS_COLUMNS;
use crate::gradebook::model::worksheet::WorksheetRow;
use crate::table::{fold_title, name_columns};
use crate::token::Document;

/// The beginnings of the statuses that Moodle gives to a student who has submitted nothing.
const NO_SUBMISSION_STATUSES: [&str; 4] = ["no submission", "keine abgabe", "未提交", "没有作业"];
const MODIFIED_TITLES: &str = "lastmodifiedgrade zuletztgeändertbewertung 上次修改评分";
/// The months whose German names do not start like the English ones.
const GERMAN_MONTHS: [(&str, &str); 4] =
    [("Mär", "Mar"), ("Mai", "May"), ("Okt", "Oct"), ("Dez", "Dec")];
/// The titles of the worksheet column that says whether Moodle has locked a grade.
const CHANGEABLE_TITLES: &str = "gradecanbechanged bewertungkanngeändertwerden";

fn values(cells: &[String], columns: &[usize]) -> String {
    join(columns.iter().filter_map(|column| cells.get(*column)))
}

/// Fills in the LMS entry of each row that has none from an earlier export. `position` is that of
/// the table's input.
pub(crate) fn describe_grades(
    table: &mut EntryTable,
    input: &Input,
    position: usize,
    links: &LinkReader<'_>,
) {
    let EntryTable { titles, maximums, entries, .. } = table;
    if titles.is_empty() || entries.iter().all(|entry| entry.is_restored) {
        return;
    }
    let maximum = find(titles, MAXIMUM_TITLES).or(find(titles, "scale skala"));
    let changeable = find(titles, CHANGEABLE_TITLES);
    let is_canvas = !maximums.is_empty() || find(titles, "sisuserid sisloginid").is_some();
    // Numbered logins beside equal grades would resemble a worksheet.
    let is_worksheet = !is_canvas && is_worksheet(titles, entries, maximum.is_some());
    let (mut grades, comments) = if is_worksheet {
        [GRADE_TITLES, COMMENT_TITLES].map(|names| Vec::from_iter(find(titles, names))).into()
    } else {
        gradebook_columns(titles, &links.published.student_copy().title)
    };
    // A form's question can have the assignment's title too.
    grades.retain(|it| !column(entries, *it).any(|cell| links.is_in(cell) || cell.contains("://")));
    let has_links = entries.iter().any(|entry| !entry.is_restored && !entry.link.is_empty());
    let has_grades = is_worksheet
        || maximums.iter().any(|cell| cell.starts_with(|it: char| it.is_ascii_digit()))
        || (!has_links && has_canvas_assignments(titles, entries))
        || (!has_links && titles.iter().any(|title| is_grade_item(title)));
    let title = if is_canvas { values(titles, &grades) } else { String::new() };
    let system = if is_canvas {
        Some(Lms::Canvas)
    } else if is_worksheet || grades.iter().any(|column| is_grade_item(&titles[*column])) {
        Some(Lms::Moodle)
    } else {
        None
    };
    let hides_grades = is_canvas
        && entries.iter().all(|entry| values(&entry.cells, &grades).eq_ignore_ascii_case("N/A"));
    let download = (!grades.is_empty()).then(|| {
        // Under another name, the same content is a new download of unchanged grades.
        let rows = Vec::from_iter(entries.iter().map(|entry| (&entry.source.file, &entry.cells)));
        Download { position, hash: hash(&(&*titles, &*maximums, rows)), input: input.hash() }
    });
    for entry in entries.iter_mut().filter(|entry| !entry.is_restored) {
        let mut worksheet_row = None;
        if is_worksheet && !entry.is_imported {
            worksheet_row = read_worksheet_row(titles, entry, position, links).map(Rc::new);
        }
        let Entry { lms, cells, is_imported, .. } = entry;
        let has_excuse = cells.iter().any(|cell| cell.eq_ignore_ascii_case("EX"));
        *lms = Some(LmsEntry {
            column: match grades[..] {
                [] if has_grades || has_excuse => GradeColumn::Unknown,
                [] => GradeColumn::Absent,
                _ => GradeColumn::Found,
            },
            system,
            title: title.clone(),
            grade: if hides_grades { String::new() } else { values(cells, &grades) },
            hides_grade: hides_grades,
            extension: if is_worksheet { extension(cells) } else { String::new() },
            may_be_cleared: false,
            hides_comment: comments.is_empty() && !grades.is_empty(),
            download: download.filter(|_| !*is_imported),
            comment: if is_worksheet {
                values(cells, &comments)
            } else {
                unescape_html(&values(cells, &comments))
            },
            maximum: match maximum.filter(|_| is_worksheet) {
                Some(column) => values(cells, &[column]),
                None => values(maximums, &grades),
            },
            may_have_submitted: is_worksheet && !denies_submission(cells),
            is_locked: is_worksheet && is_locked(cells, changeable, maximum),
            is_current: !*is_imported,
            worksheet_row,
        });
    }
}

/// Returns `None` if the row does not name a Moodle participant.
fn read_worksheet_row(
    titles: &[String],
    entry: &Entry,
    position: usize,
    links: &LinkReader<'_>,
) -> Option<WorksheetRow> {
    let participant = entry.source.sender.account("moodle")?.to_owned();
    let modified = find(titles, MODIFIED_TITLES).and_then(|column| entry.cells.get(column));
    let mut cells = Vec::from_iter(titles.iter().cloned().zip(entry.cells.iter().cloned()));
    cells.retain(|(title, text)| !title.is_empty() && !links.is_in(text));
    Some(WorksheetRow { position, participant, modified: modified.cloned(), cells })
}

/// Reads "Grade can be changed", given its column and that of the maximum grade.
fn is_locked(cells: &[String], changeable: Option<usize>, maximum: Option<usize>) -> bool {
    let is_among = |cell: &String, words: &[&str]| words.contains(&fold_title(cell).as_str());
    match (changeable, maximum) {
        // An unknown answer is not a permission.
        (Some(column), _) => {
            cells.get(column).is_some_and(|cell| !is_among(cell, &["", "yes", "ja", "true"]))
        }
        // In every language, the column follows the maximum and the optional workflow state.
        (None, Some(column)) => {
            cells.iter().skip(column + 1).take(2).any(|cell| is_among(cell, &["no", "nein", "否"]))
        }
        (None, None) => false,
    }
}

pub(crate) fn denies_submission(cells: &[String]) -> bool {
    cells.iter().any(|cell| is_no_submission(cell))
}

fn is_no_submission(cell: &str) -> bool {
    let cell = fold_title(cell);
    NO_SUBMISSION_STATUSES.iter().any(|status| cell.starts_with(status))
}

/// Reads a status such as "No submission - Extension granted until: DATE". In any language, no
/// other part of it has a date.
fn extension(cells: &[String]) -> String {
    let statuses = cells.iter().filter(|cell| is_no_submission(cell));
    let mut parts = statuses.flat_map(|status| status.split(" - "));
    let is_dated = |part: &&str| {
        resembles_timestamp(part.trim_start_matches(|character: char| !character.is_ascii_digit()))
            || resembles_timestamp(part)
    };
    parts.find(is_dated).unwrap_or_default().trim().to_owned()
}

/// True if an [`extension`] has certainly ended at `now`.
pub(crate) fn has_ended(extension: &str, now: u64) -> bool {
    // The label and the weekday precede the first digit, and only English is parsed whole.
    let date = extension.trim_start_matches(|character: char| !character.is_ascii_digit());
    let words = date.split(' ').map(|word| {
        match GERMAN_MONTHS.iter().find(|(german, _)| word.starts_with(german)) {
            Some((_, english)) => *english,
            None if word.bytes().all(|byte| byte.is_ascii_alphabetic()) => {
                word.get(..3).unwrap_or(word)
            }
            None => word,
        }
    });
    has_passed(&Vec::from_iter(words).join(" "), now)
        || extension.split_once(": ").is_some_and(|(_, date)| has_passed(date, now))
}

/// True if Moodle cannot read the date in a worksheet's row, and so takes the row for outdated.
pub(crate) fn has_unreadable_date(titles: &[String], cells: &[String]) -> bool {
    let english = find(titles, "lastmodifiedgrade");
    let mut others = find_all(titles, MODIFIED_TITLES);
    others.retain(|column| Some(*column) != english);
    !values(cells, &others).is_empty()
}

/// Returns the non-empty cells of a column.
pub(crate) fn column(entries: &[Entry], index: usize) -> impl Iterator<Item = &str> {
    let cells = entries.iter().filter_map(move |entry| entry.cells.get(index));
    cells.map(String::as_str).filter(|cell| !cell.is_empty())
}

/// True for a Canvas gradebook with values outside the columns that identify the students.
fn has_canvas_assignments(titles: &[String], entries: &[Entry]) -> bool {
    let is_identity = |title: &str| CANVAS_COLUMNS.iter().any(|it| it.eq_ignore_ascii_case(title));
    find(titles, "sisuserid sisloginid").is_some()
        && (0..titles.len())
            .any(|it| !is_identity(&titles[it]) && column(entries, it).next().is_some())
}

/// Recognizes a Moodle grading worksheet. In any language, it numbers its rows like "Participant
/// 7", and repeats the maximum grade or the scale in each row.
fn is_worksheet(titles: &[String], entries: &[Entry], has_maximum: bool) -> bool {
    let students = BTreeSet::from_iter(entries.iter().map(|it| &it.source.sender.student_id));
    let names = name_columns(titles);
    let (mut has_participants, mut has_constant) = (false, false);
    for index in (0..titles.len()).filter(|it| !names.contains(it)) {
        let cells: BTreeSet<&str> = column(entries, index).collect();
        let Some(&first) = cells.first().filter(|it| !students.contains(&(**it).to_owned())) else {
            continue;
        };
        has_participants |= cells.len() >= students.len() && are_numbered(&cells);
        has_constant |= cells.len() == 1
            && column(entries, index).count() == entries.len()
            && (first.starts_with(|it: char| it.is_ascii_digit()) || first.contains('\n'));
    }
    let has_grade = find(titles, GRADE_TITLES).is_some();
    (has_grade && has_maximum) || (has_participants && (has_grade || has_maximum || has_constant))
}

/// True if at least half of the cells consist of the same word and a number.
fn are_numbered(cells: &BTreeSet<&str>) -> bool {
    let mut counts = BTreeMap::<String, usize>::new();
    for cell in cells {
        let label = cell.trim_end_matches(|it: char| it.is_ascii_digit());
        if label != *cell && label.chars().filter(|it| it.is_alphabetic()).count() >= 3 {
            *counts.entry(fold_title(label)).or_default() += 1;
        }
    }
    counts.values().any(|count| 2 * count >= cells.len())
}

/// Splits a title such as Canvas's "Quiz 1 (88)" or Moodle's "Assignment: Quiz 1 (Real)".
fn split_suffix(title: &str) -> Option<(&str, &str)> {
    title.strip_suffix(')')?.rsplit_once('(').map(|(name, suffix)| (name.trim(), suffix))
}

fn is_grade_item(title: &str) -> bool {
    split_suffix(&fold_title(title))
        .is_some_and(|(name, suffix)| is_number(suffix) || suffix == "real" || name.contains(':'))
}

/// Returns an assignment's grade columns and comment columns in a Canvas or Moodle gradebook.
fn gradebook_columns(titles: &[String], assignment: &str) -> (Vec<usize>, Vec<usize>) {
    let assignment = fold_title(assignment);
    let (mut points, mut grades, mut comments) = (Vec::new(), Vec::new(), Vec::new());
    for (column, title) in titles.iter().map(|title| fold_title(title)).enumerate() {
        let parts = split_suffix(&title).filter(|_| title != assignment);
        let (name, suffix) = parts.unwrap_or((&title, ""));
        let activity = name.split_once(':').filter(|_| !is_number(suffix)).map(|it| it.1.trim());
        match suffix {
            _ if name != assignment && activity != Some(&assignment) => {}
            "feedback" | "反馈" => comments.push(column),
            "real" => points.push(column),
            _ => grades.push(column),
        }
    }
    // Moodle can export the same grade as points, a percentage and a letter.
    (if points.is_empty() { grades } else { points }, comments)
}

/// The input columns in which an LMS keeps an assignment's results, in a worksheet or a gradebook.
pub(crate) struct LmsColumns {
    pub(crate) grades: Vec<usize>,
    pub(crate) comments: Vec<usize>,
}

pub(crate) fn lms_columns(titles: &[String], rows: &[Row], assignment: &str) -> LmsColumns {
    let (mut grades, mut comments) = gradebook_columns(titles, assignment);
    // A form's question can have the assignment's title too.
    let has_link = |cell: &str| cell.contains("://") || Document::detect(cell).is_some();
    grades.retain(|&column| !rows.iter().any(|row| has_link(&row.cells[column])));
    grades.extend(find_all(titles, GRADE_TITLES));
    comments.extend(find_all(titles, COMMENT_TITLES));
    LmsColumns { grades, comments }
}

/// Decodes the entities that remain in the comments of a Moodle gradebook, unlike in a worksheet.
/// The CSV reader has already decoded `&amp;`.
pub(crate) fn unescape_html(text: &str) -> String {
    text.replace("&lt;", "<").replace("&gt;", ">").replace("&quot;", "\"").replace("&nbsp;", " ")
}
