//! Finds the functions that never run and the checks that do not apply.
//!
//! Such code still compiles, so that existing links keep working. It produces a warning, and any
//! property that it affects is reported as not checked.

use quorate_core::{Phrase, Service, phrase, tr};
use quorate_scenario::{did_you_mean, similar};

use super::event_uses::UnknownTypes;
use super::{EventType, PREFIXES, PropertyFunction, PropertyPlan, built_in};
use crate::declarations::{Check, Declarations};
use crate::diagnostic::{Diagnostic, Localized, localized};
use crate::names::{DIAGRAMS_FUNCTION, Handler};
use crate::syntax::{Function, Outline, lint};

static NO_REPLIES: &Phrase<0> = phrase!(
    "the service is \"broadcast\", so clients expect no replies; call `reply`, and set `service` \
     to \"store\" or \"consensus\""
);

/// Warnings are leaked with the protocol's metadata, so their number is limited.
const WARNINGS_MAX: usize = 20;

/// The parts of a protocol's source that have no effect.
#[derive(Default)]
pub(crate) struct SkippedInput {
    pub(crate) warnings: Vec<Diagnostic>,
    /// The index of each property that cannot be checked, with the reason.
    pub(crate) properties: Vec<(usize, &'static Phrase<0>)>,
}

impl SkippedInput {
    /// Analyzes the code and its checker, and adds any misnamed properties to `plan`.
    pub(crate) fn find(
        plan: &mut PropertyPlan,
        declarations: &Declarations,
        (source, code): (&str, &Outline),
        checker: &Outline,
    ) -> Self {
        let mut skipped = Self::default();
        if declarations.commands.is_empty() && !handler_names().iter().any(|it| code.defines(it)) {
            let warning =
                localized!("the code defines no handlers, such as `on_start` or `on_message`");
            skipped.warnings.push(warning.at(0, 0));
            let is_misspelled =
                |it: &Function| !similar(&it.name.text, &handler_names()).is_empty();
            let needs_handlers =
                plan.functions.is_empty() || code.functions.iter().any(is_misspelled);
            let no_errors = plan.index(Check::NoErrors).filter(|_| needs_handlers);
            skipped.properties.extend(no_errors.map(|index| {
                (index, phrase!("the code defines no handlers, such as `on_start` or `on_message`"))
            }));
        }
        skipped.find_checks(plan, declarations.service, code);
        skipped.find_functions(plan, declarations, (source, code), false);
        skipped.find_functions(plan, declarations, ("", checker), true);
        skipped.warnings.extend(lint(source, code, WARNINGS_MAX));
        skipped.warnings.truncate(WARNINGS_MAX);
        skipped.warnings.shrink_to_fit();
        skipped
    }

    fn find_checks(&mut self, plan: &PropertyPlan, service: Service, code: &Outline) {
        let names = code.used_names();
        let delivers = names.contains("deliver") || names.contains("decide");
        let has_slots = names.contains("decide") || code.calls_with_several_arguments("deliver");
        let is_broadcast = service == Service::FireAndForget;
        // For a consensus service, the agreement check also compares the replies.
        let compares_replies = service == Service::SingleDecision;
        let mut warn =
            |message| self.warnings.push(code.error_in_constant("PROTOCOL", "checks", message));
        for (check, is_skipped, reason) in [
            (
                Check::Agreement,
                !has_slots && !compares_replies,
                phrase!(
                    "the deliveries have no slots to compare; use `deliver(slot, value)` or \
                     `decide(value)`"
                ),
            ),
            (Check::Linearizability, is_broadcast, NO_REPLIES),
            (Check::Progress, is_broadcast, NO_REPLIES),
        ] {
            let Some(index) = plan.index(check).filter(|_| is_skipped) else { continue };
            let id = built_in(check).id;
            warn(Localized::new(&|language| {
                tr!(language, "{id} is not checked: {reason}", reason = reason.as_str(language),)
            }));
            self.properties.push((index, reason));
        }
        for check in [Check::Validity, Check::Integrity, Check::TotalOrder] {
            if !delivers && plan.index(check).is_some() {
                let id = built_in(check).id;
                warn(localized!(
                    "{id} holds trivially, because the code never calls `deliver` or `decide`"
                ));
            }
        }
    }

    /// Warns about each function that is never called, and each property that tests for an event
    /// type that does not exist.
    fn find_functions(
        &mut self,
        plan: &mut PropertyPlan,
        declarations: &Declarations,
        (source, outline): (&str, &Outline),
        in_checker: bool,
    ) {
        let used = outline.used_names();
        let is_unfinished = source.contains("TODO");
        for function in &outline.functions {
            let name = function.name.token_text();
            let property = plan
                .functions
                .iter()
                .find(|property| property.name == name && property.in_checker == in_checker);
            let is_called = used.contains(name)
                || handler_names().contains(&name)
                || declarations.enables(name);

            let warning = if let Some(property) = property {
                let unknown = UnknownTypes::find(function, outline, EventType::of(declarations));
                self.skip_unknown_events(property, unknown)
            } else if is_called {
                None
            } else if let Some(intended) = intended_property(function) {
                Some(self.skip_intended_property(plan, function, &intended, in_checker))
            } else if in_checker {
                // The steps of a lab share helper functions, and not every step uses all of them.
                None
            } else {
                unused_function(function, outline, is_unfinished)
            };
            self.warnings.extend(warning.map(|warning| warning.in_checker(in_checker)));
        }
    }

    /// Records the unknown event types that a property names. If it compares an event with one,
    /// marks the property as not checked and returns a warning.
    fn skip_unknown_events(
        &mut self,
        property: &PropertyFunction,
        unknown: UnknownTypes,
    ) -> Option<Diagnostic> {
        property.doubts.evidence().unknown_event = unknown.listed;
        let warning = unknown.compared?;
        let reason = phrase!("the function tests for an event type that does not exist");
        self.properties.push((property.index, reason));
        Some(warning)
    }

    /// Returns the warning for a function that was meant as the property `intended`. If its name is
    /// wrong, also lists it as a property that is not checked.
    fn skip_intended_property(
        &mut self,
        plan: &mut PropertyPlan,
        function: &Function,
        intended: &str,
        in_checker: bool,
    ) -> Diagnostic {
        let name = function.name.token_text();
        if intended == name {
            let message = localized!("`{name}` is ignored, because the lab defines this property");
            return function.name.error(message);
        }

        if let Some(index) = plan.add_misnamed(&function.name, in_checker) {
            let reason =
                phrase!("a property must be named `invariant_…`, `eventually_…` or `sometimes_…`");
            self.properties.push((index, reason));
        }
        function.name.error(never_called(name, &[intended]))
    }
}

/// Guesses what an uncalled function was meant to be. It may be an unused helper, so it does not
/// affect the verdict.
fn unused_function(
    function: &Function,
    outline: &Outline,
    is_unfinished: bool,
) -> Option<Diagnostic> {
    let name = function.name.token_text();
    let takes_nodes = function.parameters.first().is_some_and(|parameter| parameter == "nodes");
    let message = if name == DIAGRAMS_FUNCTION {
        localized!("`diagrams` is never called; add `diagrams: true` to `PROTOCOL`")
    } else if takes_nodes {
        never_called(name, &[&format!("invariant_{name}")])
    } else {
        let mut missing_handlers = handler_names().to_vec();
        missing_handlers.retain(|handler| !outline.defines(handler));
        let suggestions = similar(name, &missing_handlers);

        // Starter code provides read-only helpers for the parts that are still to be written.
        let is_read_only =
            || outline.reachable_from(function).iter().all(|lexeme| lexeme.token_text() != "=");
        if suggestions.is_empty() && is_unfinished && is_read_only() {
            return None;
        }
        never_called(name, &suggestions)
    };
    Some(function.name.error(message))
}

fn handler_names() -> [&'static str; 5] {
    Handler::ALL.map(|handler| handler.signature().0)
}

/// If a function looks like a property, returns its name with the nearest valid prefix.
fn intended_property(function: &Function) -> Option<String> {
    /// A shorter word, as in `event_name`, often resembles a prefix by coincidence.
    const DISTINCTIVE_LENGTH: usize = 8;
    let name = function.name.token_text();
    let mut letters = name.char_indices().skip(1);
    let end = letters.find(|(_, it)| !it.is_lowercase()).map_or(name.len(), |(index, _)| index);
    let (word, rest) = name.split_at(end);
    if word.len() < DISTINCTIVE_LENGTH && function.parameters.first()? != "nodes" {
        return None;
    }
    let prefix = *similar(word, &PREFIXES.map(|(prefix, _)| prefix)).first()?;
    let rest = rest.strip_prefix('_').unwrap_or(rest);
    Some(format!("{prefix}{}", if rest.contains(char::is_alphanumeric) { rest } else { "name" }))
}

fn never_called(name: &str, suggestions: &[&str]) -> Localized {
    if suggestions.is_empty() {
        let handlers = handler_names().join(", ");
        return localized!(
            "`{name}` is never called, and is neither a property nor a handler ({handlers})"
        );
    }
    Localized::new(&|language| {
        tr!(
            language,
            "`{name}` is never called; {reason}",
            reason = did_you_mean(suggestions, language),
        )
    })
}
