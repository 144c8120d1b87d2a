//! The comparison table: five protocols, eight questions, and the lesson step that demonstrates
//! each answer. The text is in `content/comparison-table.toml`.

use quorate_core::Phrase;

/// A column of the table, which describes one protocol.
pub struct TableColumn {
    /// The protocol ID.
    pub protocol: &'static str,
    /// The heading.
    pub title: &'static Phrase<0>,
    /// The kind of protocol.
    pub kind: &'static Phrase<0>,
    /// True if the protocol solves a different problem and is listed only for contrast.
    pub is_contrast: bool,
}

/// A question and its answers.
pub struct TableRow {
    /// The heading.
    pub title: &'static Phrase<0>,
    /// The answers.
    pub answers: TableAnswers,
}

/// A row's answers, in the order of [`TABLE_COLUMNS`].
pub enum TableAnswers {
    /// Answers in prose.
    Claims(&'static [TableClaim; 5]),
    /// Answers given as comma-separated field names.
    Identifiers(&'static [TableClaim; 5]),
    /// The measured number of messages per write.
    Messages,
    /// The measured failover time. For a protocol without failover, the table shows this claim
    /// instead.
    Failover(&'static TableClaim),
    /// Production systems that use the protocol.
    Users(&'static [TableAdopters; 5]),
}

/// A statement about a protocol, and the lesson step that demonstrates it.
pub struct TableClaim {
    /// The short answer.
    pub answer: &'static Phrase<0>,
    /// One sentence of explanation.
    pub note: &'static Phrase<0>,
    /// The ID of one of the protocol's examples.
    pub example: &'static str,
    /// The step number, starting at 1.
    pub step: usize,
    /// A condition that holds at this step. Tests use the condition to verify that the step still
    /// demonstrates the claim.
    pub evidence: &'static str,
}

/// The systems that use a protocol.
pub struct TableAdopters {
    /// The names of the systems.
    pub systems: &'static str,
    /// The ID of the protocol used to replay incidents from these systems.
    pub incident_protocol: &'static str,
}

/// The columns of the table.
pub static TABLE_COLUMNS: [TableColumn; 5] =
    include!(concat!(env!("OUT_DIR"), "/table_columns.rs"));

/// The rows of the table.
pub static TABLE_ROWS: &[TableRow] = include!(concat!(env!("OUT_DIR"), "/table_rows.rs"));
