//! Warnings about input that the check does not cover.

use quorate_core::{Language, phrase, text, tr};

use super::{Format, IgnoredField, MissingData, ParsedHistory, printable};

/// The maximum number of ignored fields that are reported individually.
const FIELD_WARNINGS_MAX: usize = 10;

impl ParsedHistory {
    /// Returns warnings about input that the verdict does not cover.
    #[must_use]
    pub fn warnings(&self, language: Language) -> Vec<String> {
        let summary = &self.summary;
        let mut fields: Vec<&IgnoredField> = summary.ignored_fields.iter().collect();
        // List the fields that affect the verdict first, so that truncation does not hide them.
        fields.sort_by_key(|field| field.suspected_data.is_none());
        let mut warnings: Vec<String> = fields
            .iter()
            .take(FIELD_WARNINGS_MAX)
            .map(|field| ignored_field_warning(field, self.format, language))
            .collect();
        let counts = [
            (
                phrase!("ignored {count} more field" | "ignored {count} more fields", count),
                fields.len().saturating_sub(FIELD_WARNINGS_MAX),
            ),
            (
                phrase!(
                    "used \"value\" as the result of {count} read that has no \"answer\""
                        | "used \"value\" as the result of {count} reads that have no \"answer\"",
                    count
                ),
                summary.results_in_value,
            ),
            (
                phrase!(
                    "ignored the value that {count} failed cas operation observed, because another \
                     failed cas records none"
                        | "ignored the values that {count} failed cas operations observed, because \
                           another failed cas records none",
                    count
                ),
                summary.ignored_observations,
            ),
            (
                phrase!(
                    "ignored {count} read that returned nil"
                        | "ignored {count} reads that returned nil",
                    count,
                ),
                summary.ignored_nil_reads,
            ),
        ];
        for (phrase, count) in counts.into_iter().filter(|(_, count)| *count > 0) {
            warnings.push(phrase.with([count.into()]).render(language));
        }
        warnings.extend(self.incomplete_operation_warnings(language));
        warnings.extend(self.content_warnings(language));
        warnings
    }

    /// Warns about operations that lack a result or a completion time. They are often timeouts.
    fn incomplete_operation_warnings(&self, language: Language) -> Vec<String> {
        let counts = [
            (
                phrase!(
                    "{count} completed operation has no result; write null or nil if a read found \
                     no value"
                        | "{count} completed operations have no result; write null or nil if a \
                           read found no value",
                    count
                ),
                self.summary.missing_results,
            ),
            (
                phrase!(
                    "ignored the result of {count} operation that has \"answer\" or \"outcome\" \
                     but no \"returned\""
                        | "ignored the results of {count} operations that have \"answer\" or \
                           \"outcome\" but no \"returned\"",
                    count
                ),
                self.summary.missing_times,
            ),
        ];
        let mut warnings = Vec::new();
        for (phrase, count) in counts.into_iter().filter(|(_, count)| *count > 0) {
            let warning = phrase.with([count.into()]).render(language);
            warnings.push(warning + timeout_advice(self.format, language));
        }
        warnings
    }

    /// Warns about values and outcomes that may make the verdict misleading.
    fn content_warnings(&self, language: Language) -> Vec<String> {
        let (summary, mut warnings) = (&self.summary, Vec::new());
        if let Some(line) = summary.string_among_numbers {
            warnings.push(
                text!(
                    "line {line}: this value is a string, but other values are numbers; a string \
                     never equals a number"
                )
                .render(language),
            );
        }
        if let Some(&line) = summary.standalone_infos.first() {
            let warning = text!(
                "line {line}: skipped {count} :info event that is not an operation of this model"
                    | "line {line}: skipped {count} :info events that are not operations of this \
                       model",
                count = summary.standalone_infos.len()
            );
            warnings.push(warning.render(language));
        }
        if summary.has_pair_values {
            warnings.push(
                tr!(
                    language,
                    "read two-element lists as values, not as [KEY VALUE], because no read is \
                     invoked with [KEY nil]"
                )
                .to_owned(),
            );
        }
        if self.operations > 0 && summary.ok == 0 {
            warnings.push(
                tr!(
                    language,
                    "no operation succeeded, so the history provides no evidence that the system \
                     is correct"
                )
                .to_owned(),
            );
        }
        warnings
    }
}

fn ignored_field_warning(field: &IgnoredField, format: Format, language: Language) -> String {
    let advice = field.suspected_data.map(|missing| {
        let (data, name) = match missing {
            MissingData::Answer => (phrase!("result" as history_checker), "answer"),
            MissingData::Value => (phrase!("result" as history_checker), ":value"),
            MissingData::CompletionTime => (phrase!("completion time"), "returned"),
            MissingData::Outcome | MissingData::Timeout => {
                return failure_advice(format, language).to_owned();
            }
        };
        text!(
            ", which may contain the missing {data}; if so, rename it to \"{field}\", otherwise \
             remove it",
            field = name
        )
        .render(language)
    });
    let ignored = text!("line {line}: ignored the field", line = field.line).render(language);
    format!("{ignored} \"{}\"{}", printable(&field.name, 40), advice.unwrap_or_default())
}

/// Says how to record a timeout, as the last clause of a warning.
fn timeout_advice(format: Format, language: Language) -> &'static str {
    if format == Format::Quorate {
        tr!(language, "; after a timeout or an error, set \"outcome\" to \"unknown\"")
    } else {
        tr!(language, "; record a timeout as :info")
    }
}

/// Says how to record the failure that an ignored field may report.
fn failure_advice(format: Format, language: Language) -> &'static str {
    if format == Format::Quorate {
        tr!(
            language,
            ", which may mean that the operation failed; set \"outcome\" to \"unknown\" after a \
             timeout or an error, or to \"mismatch\" if a cas did not swap; otherwise, remove this \
             field"
        )
    } else {
        tr!(
            language,
            ", which may mean that the operation failed; record a timeout as :info, and an \
             operation without effect as :fail; otherwise, remove this field"
        )
    }
}
