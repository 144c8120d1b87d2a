//! Converts what earlier releases have stored or exported. No other module knows these formats.
//! The page calls only [`open`].
//!
//! | Module | Last release | Format |
//! |---|---|---|
//! | [`comments`] | 1.11 | Exported comments that repeat typed text |
//! | [`keys`], [`storage`], [`conflicts`] | 1.10 | Decisions under the hashes of rows |
//! | [`open`] | 1.10 | Gradebooks without a log of their exports |
//! | [`records`] | 1.10 | Spreadsheets with `r1.` records, or with none |
//! | [`work`] | 1.7 | Saved work |
//! | [`scores`] | Before 1.0 | The scores of free-text answers |

pub(crate) mod comments;
mod conflicts;
mod keys;
pub(crate) mod open;
pub(crate) mod records;
pub(crate) mod scores;
pub(crate) mod storage;
pub(crate) mod work;

/// The prefix of the storage key for a teacher's grading decisions.
pub const DECISIONS: &str = "quorate-decisions-v2:";
/// The same for the decisions that are yet to be converted.
pub const OLD_DECISIONS: &str = "quorate-decisions-v1:";
/// The same for the scores of free-text answers.
pub const OLD_SCORES: &str = "quorate-scores-v1:";
