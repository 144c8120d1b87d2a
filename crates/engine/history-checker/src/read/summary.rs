//! Statistics that indicate how reliable a verdict is: operation counts, and the fields that the
//! parser ignored.

use std::collections::BTreeMap;

use crate::linear::Verdict;

/// Operation counts for a history, and details of the input that the check ignores.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Summary {
    /// Operations that succeeded.
    pub ok: usize,
    /// Operations that had no effect, including compare-and-set operations whose comparison failed.
    pub fail: usize,
    /// Operations with an unknown outcome: they timed out or never completed.
    pub info: usize,
    /// Completed reads and consensus proposals without a result. The search accepts any result.
    pub missing_results: usize,
    /// Operations with a result or an outcome but no completion time. They count as pending.
    pub missing_times: usize,
    /// Failed compare-and-set operations whose observed value is ignored, because others lack one.
    pub ignored_observations: usize,
    /// True if the user accepts a pass despite [`Self::has_unchecked_results`].
    pub allows_missing_results: bool,
    /// Reads of `nil` that match any value, at the user's request.
    pub ignored_nil_reads: usize,
    /// True if two-element lists were read as values rather than as `[KEY VALUE]`.
    pub has_pair_values: bool,
    /// Reads whose result was taken from `value` because they have no `answer`.
    pub results_in_value: usize,
    /// The first line with a string value, if other values are numbers. A spreadsheet error such as
    /// `#REF!` parses as a valid string and can cause a spurious violation.
    pub string_among_numbers: Option<usize>,
    /// The lines of the skipped `:info` events, which complete no operation of the model.
    pub standalone_infos: Vec<usize>,
    /// Fields and columns that the reader ignored, in order of first appearance.
    pub ignored_fields: Vec<IgnoredField>,
}

/// The reason why the search's verdict may not apply to the whole file.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Doubt {
    /// An ignored field may contain required data.
    IgnoredField,
    /// Some results were not checked.
    UncheckedResults,
    /// There is no successful operation to check, so any system would pass.
    NothingChecked,
}

impl Summary {
    /// True if the search skips the result of an operation that completed.
    #[must_use]
    pub const fn has_unchecked_results(&self) -> bool {
        self.missing_results + self.missing_times + self.ignored_observations > 0
    }

    /// Returns the reason, if any, why skipped input could change the search's verdict.
    ///
    /// A missing result or completion time only removes a constraint, so any reported violation is
    /// still real. A misread outcome, however, can cause a spurious violation.
    #[must_use]
    pub fn doubt(&self, verdict: Verdict) -> Option<Doubt> {
        let mut missing = self.ignored_fields.iter().filter_map(|field| field.suspected_data);
        match verdict {
            Verdict::No => {
                missing.any(MissingData::may_cause_violation).then_some(Doubt::IgnoredField)
            }
            Verdict::Yes if missing.any(MissingData::may_hide_violation) => {
                Some(Doubt::IgnoredField)
            }
            Verdict::Yes if self.ok == self.missing_results => Some(Doubt::NothingChecked),
            Verdict::Yes if self.has_unchecked_results() && !self.allows_missing_results => {
                Some(Doubt::UncheckedResults)
            }
            Verdict::Yes | Verdict::Unknown => None,
        }
    }

    /// Returns the search's verdict, or `Unknown` if it is in [doubt](Self::doubt).
    #[must_use]
    pub fn qualify(&self, verdict: Verdict) -> Verdict {
        self.doubt(verdict).map_or(verdict, |_| Verdict::Unknown)
    }
}

/// A field or column that the reader ignored.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct IgnoredField {
    /// The field's name in the file. It may contain control characters.
    pub name: String,
    /// The first line on which the field may contain required data. If there is no such line, this
    /// is the line on which the field first appears.
    pub line: usize,
    /// The kind of required data that the field may contain.
    pub suspected_data: Option<MissingData>,
}

/// A kind of data that an operation lacks.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum MissingData {
    /// Whether the operation failed.
    Outcome,
    /// The result of a read in a Jepsen history, where `:value` is absent or still `nil`.
    Value,
    /// The completion time.
    CompletionTime,
    /// The result.
    Answer,
    /// That the operation timed out, although it is recorded with a result or as refused.
    Timeout,
}

impl MissingData {
    const fn may_cause_violation(self) -> bool {
        matches!(self, Self::Outcome | Self::Value | Self::Timeout)
    }

    /// A timeout only removes constraints, so a history that passes without it also passes with it.
    const fn may_hide_violation(self) -> bool {
        !matches!(self, Self::Timeout)
    }
}

/// Collects evidence about the meaning of ignored fields.
///
/// If an operation lacks required data but has an ignored field, that field may contain the data.
/// Other operations can rule this out. For example, a field cannot be the completion time if some
/// operation has both that field and a completion time, and the two differ.
#[derive(Default)]
pub(super) struct IgnoredFieldTracker(BTreeMap<String, Evidence>);

/// The evidence about one field.
pub(super) struct Evidence {
    first_line: usize,
    /// Maps each kind of missing data to the first line on which the field may contain that data.
    /// The value is `None` if this has been ruled out.
    suspicions: BTreeMap<MissingData, Option<usize>>,
}

impl Evidence {
    pub(super) fn suspect(&mut self, missing: MissingData, line: usize) {
        self.suspicions.entry(missing).or_insert(Some(line));
    }

    pub(super) fn rule_out(&mut self, missing: MissingData) {
        self.suspicions.insert(missing, None);
    }
}

impl IgnoredFieldTracker {
    /// Records that a field appears on a line.
    pub(super) fn record(&mut self, name: String, line: usize) -> &mut Evidence {
        self.0.entry(name).or_insert(Evidence { first_line: line, suspicions: BTreeMap::new() })
    }

    pub(super) fn finish(self) -> Vec<IgnoredField> {
        let mut fields: Vec<_> = self.0.into_iter().collect();
        fields.sort_by_key(|(_, evidence)| evidence.first_line);
        let to_ignored_field = |(name, evidence): (String, Evidence)| {
            let mut suspicions = evidence.suspicions.into_iter();
            let suspicion = suspicions.find_map(|(missing, line)| Some((missing, line?)));
            let line = suspicion.map_or(evidence.first_line, |(_, line)| line);
            IgnoredField { name, line, suspected_data: suspicion.map(|(missing, _)| missing) }
        };
        fields.into_iter().map(to_ignored_field).collect()
    }
}
