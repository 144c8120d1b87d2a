//! Checks that the LMS would read an export as it is meant: in its scale, and for this assignment.

use quorate_core::tr;

use crate::error::excerpt;
use crate::gradebook::grade::book::Gradebook;
use crate::gradebook::model::decided::SEPARATOR;
use crate::gradebook::model::exports::{Lms, OtherMaximum, SCALING, Scaling};
use crate::gradebook::model::lms::{GradeColumn, LmsEntry, join};
use crate::points::Points;
use crate::table::escape_formulas;

/// Canvas's importer skips every column whose title contains one of these.
const CANVAS_TOTALS: [&str; 9] = [
    "Current Score",
    "Current Points",
    "Current Grade",
    "Final Score",
    "Final Points",
    "Final Grade",
    "Override Score",
    "Override Grade",
    "Override Status",
];

/// What the latest downloads say about the assignment.
pub(crate) struct Listed {
    /// The LMS's maximum or scale. Without a download, it is the one that the teacher last saw.
    pub(crate) maximum: String,
    pub(crate) other_maximum: Option<OtherMaximum>,
    /// The title of the grade column in Canvas, which ends with the assignment's number.
    /// It is empty without a Canvas gradebook, and lists each title if several columns match.
    pub(crate) column_title: String,
    /// True if a Canvas gradebook has assignments, but not this one.
    lacks_column: bool,
    hides_grades: bool,
}

impl Listed {
    pub(crate) fn new(book: &Gradebook, entries: &[&LmsEntry]) -> Self {
        let choice = book.decisions.get(SCALING).map_or("", String::as_str);
        let mut maximum = join(entries.iter().map(|entry| &entry.maximum));
        if maximum.is_empty() {
            choice.split(' ').nth(1).unwrap_or_default().clone_into(&mut maximum);
        }
        let own = book.total();
        let other_maximum = Points::parse(&maximum).filter(|lms| *lms != own).map(|lms| {
            let mut scalings = [Scaling::Scale, Scaling::Keep].into_iter();
            OtherMaximum {
                own,
                lms,
                scaling: scalings.find(|scaling| scaling.text(own, lms) == choice),
            }
        });
        let lacks_column = |entry: &&LmsEntry| {
            entry.system == Some(Lms::Canvas) && entry.column == GradeColumn::Unknown
        };
        Self {
            maximum,
            other_maximum,
            column_title: join(entries.iter().map(|entry| &entry.title)),
            lacks_column: entries.iter().any(lacks_column),
            hides_grades: entries.iter().any(|entry| entry.hides_grade),
        }
    }

    /// Returns the reason why nothing can be exported, given the highest grade in the LMS's scale.
    pub(crate) fn error(
        &self,
        book: &Gradebook,
        lms: Lms,
        highest: Option<Points>,
    ) -> Option<String> {
        match lms {
            Lms::Moodle => self.maximum_error(book, highest),
            // Canvas accepts grades above the maximum.
            Lms::Canvas => self.maximum_error(book, None).or_else(|| self.canvas_error(book)),
        }
    }

    fn maximum_error(&self, book: &Gradebook, highest: Option<Points>) -> Option<String> {
        let language = book.language;
        let text = &self.maximum;
        if text.contains(SEPARATOR) {
            return Some(tr!(
                language,
                "The downloads disagree about the maximum grade: {values}. Remove the outdated \
                 one.",
                values = excerpt(text)
            ));
        }
        if !text.is_empty() && Points::parse(text).is_none() {
            return Some(tr!(
                language,
                "The LMS uses the scale “{scale}”, but Quorate gives points. Change the scale \
                 in the LMS, and add a fresh download.",
                scale = excerpt(text)
            ));
        }

        let OtherMaximum { own, lms, scaling } = self.other_maximum?;
        let [own_text, lms_text] = [own, lms].map(|points| points.to_string());
        match scaling {
            None => Some(tr!(
                language,
                "The maximum grade is {lms} in the LMS, but {own} in the assignment. Choose \
                 whether to scale the grades or to keep the points.",
                lms = lms_text,
                own = own_text
            )),
            Some(Scaling::Scale) if own.min(lms) == Points::ZERO => {
                Some(tr!(language, "Grades cannot be scaled if a maximum is 0.").to_owned())
            }
            Some(Scaling::Keep) if highest > Some(lms) => Some(tr!(
                language,
                "Moodle would skip the grades above {lms}. Scale the grades, or raise its maximum.",
                lms = lms_text
            )),
            Some(_) => None,
        }
    }

    /// True if `column_title` is a list. The assignment's title may contain the separator too.
    fn has_several_columns(&self, assignment_title: &str) -> bool {
        self.column_title.matches(SEPARATOR).count() > assignment_title.matches(SEPARATOR).count()
    }

    fn canvas_error(&self, book: &Gradebook) -> Option<String> {
        let language = book.language;
        let title = book.title();
        let knows_column = !self.column_title.is_empty();
        let exported_title = if knows_column { &self.column_title } else { title };

        if let Some(words) = CANVAS_TOTALS.iter().find(|words| exported_title.contains(*words)) {
            Some(tr!(
                language,
                "Canvas skips a column whose title contains “{words}”. Rename the assignment in \
                 Canvas and in its definition, and keep its id."
            ))
        } else if self.has_several_columns(title) {
            Some(tr!(
                language,
                "Several Canvas columns have this assignment's title: {titles}. Use a \
                 download that has only one of them.",
                titles = excerpt(&self.column_title)
            ))
        } else if self.hides_grades {
            let text = tr!(
                language,
                "Canvas shows “N/A” for every student, as it does until the grades of an anonymous \
                 assignment are posted. Post the grades first, and add a fresh download."
            );
            Some(text.to_owned())
        } else if self.lacks_column {
            Some(tr!(
                language,
                "The Canvas gradebook has no column for “{title}”, so Canvas would create a new \
                 assignment. Use this title in Canvas, and add a fresh download."
            ))
        } else if !knows_column && !canvas_finds(title) {
            Some(tr!(
                language,
                "Canvas would not find the assignment by the title “{title}”. Add a download of \
                 its gradebook."
            ))
        } else {
            None
        }
    }
}

/// True if Canvas finds an assignment by a column that has only its title. Canvas takes a final
/// number in parentheses for the assignment's ID, and otherwise needs the exact title, which the
/// export changes if it resembles a formula.
fn canvas_finds(title: &str) -> bool {
    let suffix = title.strip_suffix(')').and_then(|title| title.rsplit_once('('));
    let has_number = suffix.is_some_and(|(_, number)| number.parse::<u64>().is_ok());
    !has_number && escape_formulas(title) == title
}
