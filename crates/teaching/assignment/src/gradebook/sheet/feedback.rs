//! Writes the feedback for a student, and recognizes it when Moodle returns it.
//!
//! An upload replaces Moodle's whole comment, but a download shows only its plain text, without
//! links, images or formatting. No other text can therefore be written back as it was.

use quorate_core::tr;

use crate::ancestry::{Hash, hash};
use crate::gradebook::grade::book::Gradebook;
use crate::gradebook::model::decisions::Decision;
use crate::gradebook::model::identity::single_line;
use crate::gradebook::model::row::{Row, RowStatus};
use crate::table::{WORD_JOINER, unescape_formulas};

pub(crate) const SEPARATOR: &str = " / ";
/// The invisible characters that enclose Quorate's text in an export.
pub(crate) const START: char = '\u{2063}';
pub(crate) const END: char = '\u{2064}';
/// Moodle's default emoticons, which its filter replaces with images, as in `O(n)`.
const EMOTICONS: &str = ":-) :) :-D ;-) :-/ V-. :-P :-p B-) ^-) 8-) :o) :-( :( 8-. :-I :-X 8-o \
                         P-| 8-[ (grr) xx-P |-. }-] (h) (heart) (y) (n) (martin)";
const EMOTICON_WITH_SPACE: &str = "( )";

impl Gradebook {
    /// Explains where the student lost points. The text is suitable for showing to the student.
    pub(crate) fn feedback(&self, row: &Row) -> String {
        let mut parts = Vec::new();
        let comment = self.decided(row, Decision::Comment);
        if !comment.trim().is_empty() {
            parts.push(comment);
        }
        // The scores do not explain a grade that the teacher has overridden.
        if row.total_override.is_some() {
            return parts.concat();
        }
        if let RowStatus::Rejected(reason) = &row.status {
            parts.push(reason.clone());
        }
        for (number, (mark, task)) in (1_usize..).zip(row.marks.iter().zip(&self.items)) {
            if mark.points >= task.points {
                continue;
            }
            let status = mark.status.label().as_str(self.language);
            let score = format!("{}/{}", mark.points, task.points);
            let line = tr!(self.language, "Item {number}: {score} ({status}).");
            parts.push(match mark.reason.trim_end() {
                "" => line,
                reason => format!("{line} {reason}"),
            });
        }
        parts.join(SEPARATOR)
    }
}

/// Returns feedback as HTML that Moodle shows, and later downloads, unchanged.
pub(crate) fn to_html(feedback: &str) -> String {
    // Moodle's download removes whatever resembles a tag, even if it was escaped.
    let mut text = without_marks(feedback).trim().replace('<', &format!("<{WORD_JOINER}"));
    if text.is_empty() {
        return text;
    }
    for emoticon in EMOTICONS.split(' ').chain([EMOTICON_WITH_SPACE]) {
        let (first, rest) = emoticon.split_at(1);
        text = text.replace(emoticon, &format!("{first}{WORD_JOINER}{rest}"));
    }
    let mut html = String::from(START);
    // Writing to a string cannot fail.
    let _ = pulldown_cmark_escape::escape_html_body_text(&mut html, &text);
    html.push(END);
    html
}

fn without_marks(text: &str) -> String {
    text.replace(|character| (WORD_JOINER..=END).contains(&character), "")
}

/// Returns a comment on one line, without the invisible characters that an export adds.
pub(crate) fn visible(comment: &str) -> String {
    single_line(&without_marks(&unescape_formulas(comment)))
}

/// Hashes what a comment keeps on its way through Moodle and the CSV reader, which change the
/// spacing and decode one entity.
pub(crate) fn fingerprint(comment: &str) -> Hash {
    hash(&visible(comment).replace("&amp;", "&"))
}

/// True if any export has left text in a comment whose [`fingerprint`] is not `feedback`.
pub(crate) fn has_other_feedback(comment: &str, feedback: Hash) -> bool {
    let mut marked = comment.split(START).skip(1).filter_map(|piece| piece.split(END).next());
    marked.any(|text| fingerprint(text) != feedback)
}
