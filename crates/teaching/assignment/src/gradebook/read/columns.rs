//! Recognizes the columns of rosters, form responses and LMS exports.

use std::collections::{BTreeMap, BTreeSet};

use super::links::LinkReader;
use crate::ancestry::hash;
use crate::gradebook::model::entry::{Entry, Listing, Source, Work};
use crate::gradebook::model::identity::{Identity, fill, is_number, single_line, unquote};
use crate::gradebook::model::time::resembles_timestamp;
use crate::gradebook::model::titles::{CANVAS_COLUMNS, original_title};
use crate::submission::normalize_id;
use crate::table::{is_id_title, name_columns};
use crate::token::Document;

// Titles are compared in lowercase, using only their letters.
const ATTEMPT_TITLES: &str = "attempt attemptnumber versuch 提交次数 尝试次数";
/// The time orders attempts. The upgrade of stored decisions needs the cell that release 1.10 read,
/// so a new title must be added after all of these, and be hidden from that upgrade.
const TIME_TITLES: &str = "submitted submittedat submittedon submissiontime submissiondate \
    timestamp completiontime completed lastmodifiedsubmission zeitstempel zuletztgeändertabgabe \
    最后修改学生 提交时间 提交答卷时间 时间戳记 time date 时间";
const EMAIL_TITLES: &str = "email emailaddress emailadresse 邮箱 电子邮件地址";
pub(crate) const GRADE_TITLES: &str = "grade gradeinput bewertung 成绩 成绩原表";
pub(crate) const MAXIMUM_TITLES: &str =
    "maximumgrade maximumgradeinput bestwertung 最高成绩 最高分";
pub(crate) const COMMENT_TITLES: &str =
    "feedbackcomments feedbackalskommentar 评语反馈 反馈评语 反馈意见";

/// Returns the column for the first of the space-separated `names` that occurs as a title.
pub(crate) fn find(titles: &[String], names: &str) -> Option<usize> {
    let titles: Vec<String> = titles.iter().map(|title| letters(title)).collect();
    names.split(' ').find_map(|name| titles.iter().position(|title| title == name))
}

/// Returns every column with one of the space-separated `names`. An imported export and a newer
/// worksheet can each have one.
pub(crate) fn find_all(titles: &[String], names: &str) -> Vec<usize> {
    let columns = (0..titles.len()).filter(|&column| {
        let title = letters(&titles[column]);
        names.split(' ').any(|name| name == title)
    });
    columns.collect()
}

fn letters(title: &str) -> String {
    title.to_lowercase().replace(|character: char| !character.is_alphabetic(), "")
}

/// Returns the column with Moodle's participant ID, if the table is a grading worksheet.
pub(crate) fn participant_column(titles: &[String]) -> Option<usize> {
    find(titles, MAXIMUM_TITLES)?;
    find(titles, GRADE_TITLES)?;
    find(titles, "identifier 识别码 标识符 id")
}

/// Returns the columns that say who a student is.
pub(crate) fn identifying_columns(titles: &[String]) -> Vec<usize> {
    let columns = (0..titles.len()).filter(|&column| {
        is_id_title(&titles[column])
            || CANVAS_COLUMNS.iter().any(|it| it.eq_ignore_ascii_case(&titles[column]))
            || find(&titles[column..=column], EMAIL_TITLES).is_some()
    });
    columns.chain(name_columns(titles)).chain(participant_column(titles)).collect()
}

/// Returns the columns in which the most cells satisfy the predicate.
fn columns_with(entries: &[Entry], predicate: impl Fn(&str) -> bool) -> Vec<usize> {
    let mut counts = BTreeMap::<usize, usize>::new();
    let cells = entries.iter().flat_map(|entry| entry.cells.iter().enumerate());
    cells.filter(|it| predicate(it.1)).for_each(|it| *counts.entry(it.0).or_default() += 1);
    let highest = counts.values().max().copied();
    counts.into_iter().filter(|(_, count)| Some(*count) == highest).map(|it| it.0).collect()
}

/// Finds the column that contains the student IDs used in the submissions. An export can have
/// several ID columns, so the choice is based on cell contents. Column titles serve only as a
/// tiebreaker and a fallback.
pub(crate) fn id_column(
    titles: &[String],
    entries: &[Entry],
    submitted_ids: &BTreeSet<String>,
) -> Option<usize> {
    let submissions = entries.iter().filter_map(Entry::submission).count();
    let mut matches = vec![0; titles.len()];
    for entry in entries {
        let submitted_id = entry.submitted_id();
        // Skip long cells. They contain links rather than IDs, and would be slow to normalize.
        for (cell, count) in entry.cells.iter().zip(&mut matches).filter(|it| it.0.len() < 256) {
            let cell = normalize_id(cell);
            *count += usize::from(match &submitted_id {
                Some(submitted_id) => cell == *submitted_id,
                None => submissions == 0 && submitted_ids.contains(&normalize_id(unquote(&cell))),
            });
        }
    }
    let expected = if submissions > 0 { submissions } else { submitted_ids.len() };
    let has_id_title = |column: usize| is_id_title(&titles[column]);
    let best_column = (0..matches.len()).rev().max_by_key(|it| (matches[*it], has_id_title(*it)));
    best_column
        .filter(|it| matches[*it] > 0 && 2 * matches[*it] >= expected.min(entries.len()))
        .or_else(|| (0..titles.len()).find(|column| has_id_title(*column)))
}

/// Fills in the source of each entry of a table from its cells.
pub(crate) fn describe_rows(
    titles: &[String],
    id_column: Option<usize>,
    entries: &mut [Entry],
    links: &LinkReader<'_>,
) {
    let columns = SourceColumns::find(titles, id_column);
    let link_columns = columns_with(entries, |cell| links.is_in(cell));
    let listing = columns.listing(entries, &link_columns);

    for Entry { source, cells, work, .. } in entries.iter_mut().filter(|entry| !entry.is_restored) {
        columns.read_into(source, cells, links);
        source.listing = listing;

        // Other text in place of a link is a failed attempt to submit.
        let has_text = |&column: &usize| !plain_text(cells, Some(column), links).is_empty();
        if matches!(work, Work::None) && link_columns.iter().any(has_text) {
            *work = Work::Invalid(Document::Submission.not_found_error("").render(links.language));
        }
    }
    number_namesakes(entries);
}

/// Returns the ID and the name in a single row. The `results` columns are not part of its input.
pub(crate) fn typed_sender(
    titles: &[String],
    cells: &[String],
    results: &BTreeSet<usize>,
) -> Identity {
    let mut titles = Vec::from_iter(titles.iter().map(|title| original_title(title).to_owned()));
    results.iter().for_each(|column| titles[*column].clear());
    let text = |column: usize| cells.get(column).map_or("", String::as_str);
    let names = Vec::from_iter(name_columns(&titles).into_iter().map(text));
    let id = titles.iter().position(|title| is_id_title(title)).map_or("", text);
    Identity { student_id: single_line(id), name: single_line(&names.join(" ")), accounts: vec![] }
}

/// Returns the name and the accounts in a row of an LMS's own table.
pub(crate) fn lms_sender(titles: &[String], cells: &[String]) -> Identity {
    SourceColumns::find(titles, None).sender(&|column| {
        column.and_then(|column| cells.get(column)).map_or_default(|it| single_line(it))
    })
}

/// Gives a place to each row that has nothing but a name, if another such row has the same one.
fn number_namesakes(entries: &mut [Entry]) {
    let mut by_name = BTreeMap::<String, Vec<usize>>::new();
    for (index, entry) in entries.iter().enumerate() {
        let sender = &entry.source.sender;
        let has_only_name = !sender.name.is_empty() && sender.keys().next().is_none();
        if has_only_name && !entry.has_work() && !entry.is_restored {
            by_name.entry(sender.name.to_lowercase()).or_default().push(index);
        }
    }
    let mut roster = None;
    for index in by_name.into_values().filter(|rows| rows.len() > 1).flatten() {
        let cells = || hash(&Vec::from_iter(entries.iter().map(|entry| &entry.cells)));
        let roster = *roster.get_or_insert_with(cells);
        entries[index].source.place = format!("{roster:x}-{index}");
    }
}

/// The columns that say who sent a row, and when.
struct SourceColumns {
    id: Option<usize>,
    names: Vec<usize>,
    moodle_account: Option<usize>,
    canvas_account: Option<usize>,
    email: Option<usize>,
    attempt: Option<usize>,
    time: Option<usize>,
}

impl SourceColumns {
    fn find(titles: &[String], id: Option<usize>) -> Self {
        let mut names = name_columns(titles);
        if titles.len() == 2 && titles.iter().all(String::is_empty) {
            // A pasted list has a name or an ID next to each link.
            names.extend((0..2).filter(|column| Some(*column) != id));
        }
        Self {
            id,
            names,
            moodle_account: participant_column(titles),
            // "ID" is a Canvas account only next to one of Canvas's SIS columns.
            canvas_account: find(titles, "sisuserid sisloginid sisid").and(find(titles, "id")),
            email: find(titles, EMAIL_TITLES),
            attempt: find(titles, ATTEMPT_TITLES),
            time: find(titles, TIME_TITLES),
        }
    }

    /// Classifies the table by how many of its rows have work.
    fn listing(&self, entries: &[Entry], link_columns: &[usize]) -> Listing {
        // A form that collects files has their URLs in place of submission links.
        let cells = || entries.iter().flat_map(|entry| &entry.cells);
        let collects_files = link_columns.is_empty()
            && (self.time.is_some() || cells().any(|cell| resembles_timestamp(cell)))
            && cells().any(|cell| cell.contains("://"));

        let without_work = entries.iter().filter(|entry| matches!(entry.work, Work::None)).count();
        if self.moodle_account.is_some() || (without_work == entries.len() && !collects_files) {
            Listing::Roster
        } else if without_work == 0 {
            Listing::Responses
        } else {
            Listing::ClassList
        }
    }

    fn sender(&self, cell: &dyn Fn(Option<usize>) -> String) -> Identity {
        let name_parts = self.names.iter().map(|&column| cell(Some(column)));
        let name_parts: Vec<String> = name_parts.filter(|part| !part.contains('@')).collect();
        let accounts = [
            lms_account("moodle", &cell(self.moodle_account)),
            lms_account("canvas", &cell(self.canvas_account)),
            Some(cell(self.email)).filter(|email| email.contains('@')),
        ];
        Identity {
            student_id: cell(self.id),
            name: single_line(&name_parts.join(" ")),
            accounts: accounts.into_iter().flatten().collect(),
        }
    }

    /// Sets the sender, the attempt and the time from a row's cells.
    fn read_into(&self, source: &mut Source, cells: &[String], links: &LinkReader<'_>) {
        let cell = |column| plain_text(cells, column, links);

        // An export that merged several tables may have the ID only in its own ID column.
        let mut sender = self.sender(&cell);
        if self.id.is_some() && !cells.iter().all(String::is_empty) {
            fill(&mut sender.student_id, &source.sender.student_id);
        }
        source.sender = sender;
        if self.moodle_account.is_some() {
            source.moodle_name.clone_from(&source.sender.name);
            if self.names.is_empty() {
                source.pseudonym = cell(self.moodle_account);
            }
        }
        source.attempt = cell(self.attempt).parse().ok();
        source.time = cell(self.time);
    }
}

/// Returns a cell as one line. A link or the placeholder `-` counts as empty.
fn plain_text(cells: &[String], column: Option<usize>, links: &LinkReader<'_>) -> String {
    match column.and_then(|column| cells.get(column)) {
        Some(cell) if !links.is_in(cell) && cell != "-" => single_line(cell),
        _ => String::new(),
    }
}

/// Turns a cell such as `Participant 7` into an account such as `moodle:7`.
fn lms_account(system: &str, cell: &str) -> Option<String> {
    let number = cell.trim_start_matches(|character: char| !character.is_ascii_digit());
    is_number(number).then(|| format!("{system}:{number}"))
}
