//! Converts a store history into single-key reads and writes, and infers the reads-from relation.

use quorate_core::{Key, Operation, OperationResult, SortedMap};

use super::ConsistencyResult;
use crate::history::ClientHistory;
use crate::linear::{Bounds, Verdict, check};
use crate::model::Store;

/// The maximum number of accesses that can be checked.
const ACCESSES_MAX: usize = 4_096;
/// The maximum number of candidate reads-from relations to try.
const RELATIONS_MAX: usize = 256;
/// The limits of the fallback linearizability check, used when the reads-from relation is unknown.
const BOUNDS: Bounds = Bounds { steps: 20_000, memory: 16 << 20, explanation_steps: 0 };

/// The values that one operation read and wrote.
#[derive(Clone, Copy, Debug)]
pub(super) struct Access {
    pub(super) call: usize,
    pub(super) key: Key,
    /// The value that was read. If an `Add` returns exactly the amount that it added, the key was
    /// previously either unset or zero.
    pub(super) read: Option<ReadValue>,
    pub(super) write: Option<WrittenValue>,
    /// Whether the access definitely took effect. A compare-and-set without a result may have
    /// failed.
    pub(super) definite: bool,
    /// The previous completed access of the same process.
    pub(super) predecessor: Option<usize>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum ReadValue {
    Nothing,
    Value(i64),
    NothingOrZero,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum WrittenValue {
    /// The key was removed.
    Nothing,
    Value(i64),
    /// The value is unknown, because it was written by an `Add` whose result was not recorded.
    Unknown,
}

/// The origin of a value: the initial state, or a write.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Source {
    Initial,
    Write(usize),
}

/// A partial reads-from relation. Each entry is the source of a read, or `None` if the source is
/// undecided.
pub(super) type ReadsFrom = Vec<Option<Source>>;

/// The accesses of a history, in invocation order.
pub(super) struct Accesses {
    pub(super) all: Vec<Access>,
    /// The candidate sources of each read, indexed by access.
    sources: Vec<Vec<Source>>,
    /// Whether any read may have observed a write with an unknown value.
    has_unknown_source: bool,
    exceeds_limit: bool,
}

impl Accesses {
    /// Extracts the accesses from a history. If `real_time` is true, a read cannot observe a write
    /// that was invoked after the read returned.
    pub(super) fn new(history: &ClientHistory, real_time: bool) -> Self {
        let predecessors = history.predecessors();
        let mut access_indices = SortedMap::new();
        let mut all: Vec<Access> = Vec::new();
        for (position, call) in history.calls().iter().enumerate() {
            let output = call.output.as_ref().filter(|_| !call.is_open());
            let (read, write) = effects(&call.input, output);
            if read.is_none() && write.is_none() {
                continue;
            }
            let mut before = predecessors.get(position).copied().flatten();
            while let Some(call) = before.filter(|call| !access_indices.contains_key(call)) {
                before = predecessors.get(call).copied().flatten();
            }
            let is_cas = matches!(call.input, Operation::Cas { .. });
            let definite = output.is_some() || !(call.is_open() || is_cas);
            let predecessor = before.and_then(|before| access_indices.get(&before).copied());
            access_indices.insert(position, all.len());
            all.push(Access {
                call: position,
                key: call.input.key(),
                read,
                write,
                definite,
                predecessor,
            });
        }
        let exceeds_limit = all.len() > ACCESSES_MAX;
        let mut accesses =
            Self { all, sources: Vec::new(), has_unknown_source: false, exceeds_limit };
        if !exceeds_limit {
            accesses.find_sources(history, real_time);
        }
        accesses
    }

    /// Finds the possible sources of each read.
    fn find_sources(&mut self, history: &ClientHistory, real_time: bool) {
        for (access_index, access) in self.all.iter().enumerate() {
            let mut sources = Vec::new();
            let Some(read_value) = access.read else {
                self.sources.push(sources);
                continue;
            };
            if !matches!(read_value, ReadValue::Value(_)) {
                sources.push(Source::Initial);
            }
            let value = match read_value {
                ReadValue::Nothing => None,
                ReadValue::Value(value) => Some(value),
                ReadValue::NothingOrZero => Some(0),
            };
            let mut unknown_source = false;
            for (other, write) in self.all.iter().enumerate() {
                if other == access_index || write.key != access.key {
                    continue;
                }
                if real_time && history.precedes(access.call, write.call) {
                    continue;
                }
                match (write.write, value) {
                    (Some(WrittenValue::Value(written)), Some(value)) if written == value => {
                        sources.push(Source::Write(other));
                    }
                    (Some(WrittenValue::Nothing), _)
                        if !matches!(read_value, ReadValue::Value(_)) =>
                    {
                        sources.push(Source::Write(other));
                    }
                    (Some(WrittenValue::Unknown), Some(_)) => unknown_source = true,
                    _ => {}
                }
            }
            if unknown_source {
                // An unknown source is encoded as a list of two `Initial` entries.
                self.has_unknown_source = true;
                sources = vec![Source::Initial; 2];
                self.sources.push(sources);
                continue;
            }
            self.sources.push(sources);
        }
    }

    /// Checks a property. If the reads-from relation cannot be determined, falls back to
    /// linearizability, which implies all weaker properties.
    pub(super) fn check_property<W>(
        &self,
        history: &ClientHistory,
        out_of_thin_air: impl Fn(&Access) -> W,
        find_violation: impl Fn(&[Access], &ReadsFrom) -> Option<W>,
    ) -> ConsistencyResult<W> {
        let result = self.check_relations(out_of_thin_air, find_violation);
        if result.verdict == Verdict::Unknown
            && check(Store::default(), history, BOUNDS).verdict == Verdict::Yes
        {
            return ConsistencyResult { verdict: Verdict::Yes, violation: None };
        }
        result
    }

    /// Checks a property under each possible reads-from relation. `find_violation` must ignore
    /// reads whose source is undecided.
    fn check_relations<W>(
        &self,
        out_of_thin_air: impl Fn(&Access) -> W,
        find_violation: impl Fn(&[Access], &ReadsFrom) -> Option<W>,
    ) -> ConsistencyResult<W> {
        if self.exceeds_limit {
            return ConsistencyResult { verdict: Verdict::Unknown, violation: None };
        }
        let violation_result =
            |violation| ConsistencyResult { verdict: Verdict::No, violation: Some(violation) };
        let reads = self.all.iter().zip(&self.sources).filter(|(access, _)| access.read.is_some());
        if let Some((access, _)) = reads.clone().find(|(_, sources)| sources.is_empty()) {
            return violation_result(out_of_thin_air(access));
        }
        let unique_source =
            |sources: &Vec<Source>| sources.first().copied().filter(|_| sources.len() == 1);
        let mut reads_from: ReadsFrom = self.sources.iter().map(unique_source).collect();
        if let Some(violation) = find_violation(&self.all, &reads_from) {
            return violation_result(violation);
        }
        let is_ambiguous = |sources: &Vec<Source>| !is_unknown(sources) && sources.len() > 1;
        let ambiguous_reads: Vec<usize> = (0..self.sources.len())
            .filter(|access_index| is_ambiguous(&self.sources[*access_index]))
            .collect();
        let count = ambiguous_reads.iter().try_fold(1_usize, |count, access_index| {
            count
                .checked_mul(self.sources[*access_index].len())
                .filter(|count| *count <= RELATIONS_MAX)
        });
        let Some(count) = count else {
            return ConsistencyResult { verdict: Verdict::Unknown, violation: None };
        };
        let mut violation = None;
        for combination in 0..count {
            let mut rest = combination;
            for access_index in &ambiguous_reads {
                let sources = &self.sources[*access_index];
                reads_from[*access_index] = sources.get(rest % sources.len()).copied();
                rest /= sources.len();
            }
            violation = find_violation(&self.all, &reads_from);
            if violation.is_none() {
                let verdict = if self.has_unknown_source { Verdict::Unknown } else { Verdict::Yes };
                return ConsistencyResult { verdict, violation: None };
            }
        }
        ConsistencyResult { verdict: Verdict::No, violation }
    }
}

/// Returns true if `sources` is the sentinel for an unknown source.
fn is_unknown(sources: &[Source]) -> bool {
    sources == [Source::Initial; 2]
}

/// Returns the values that an operation read and wrote. An update without a result may still have
/// taken effect.
fn effects(
    operation: &Operation,
    result: Option<&OperationResult>,
) -> (Option<ReadValue>, Option<WrittenValue>) {
    let read_value = |value: Option<i64>| value.map_or(ReadValue::Nothing, ReadValue::Value);
    match (*operation, result) {
        (Operation::Get { .. }, None) => (None, None),
        (
            Operation::Get { .. },
            Some(OperationResult::Value(value) | OperationResult::Mismatch(value)),
        ) => (Some(read_value(*value)), None),
        (Operation::Delete { .. }, _) => (None, Some(WrittenValue::Nothing)),
        (Operation::Set { value, .. }, _) => (None, Some(WrittenValue::Value(value))),
        (Operation::Add { value, .. }, Some(OperationResult::Value(Some(sum)))) => {
            let before = match sum.wrapping_sub(value) {
                0 => ReadValue::NothingOrZero,
                before => ReadValue::Value(before),
            };
            (Some(before), Some(WrittenValue::Value(*sum)))
        }
        (Operation::Add { .. }, _) => (None, Some(WrittenValue::Unknown)),
        (Operation::Cas { .. }, Some(OperationResult::Mismatch(value))) => {
            (Some(read_value(*value)), None)
        }
        (Operation::Cas { expected, value, .. }, Some(OperationResult::Value(_))) => {
            (Some(ReadValue::Value(expected)), Some(WrittenValue::Value(value)))
        }
        (Operation::Cas { value, .. }, None) => (None, Some(WrittenValue::Value(value))),
    }
}
