//! Prepares the tests of what was inferred from a user's property functions.

use quorate_core::PropertyKind;

use super::audit;
use super::nodes::BUILT_IN_FIELDS;
use crate::declarations::Declarations;
use crate::plan::event_uses::{self, UnknownTypes};
use crate::plan::{EventType, PropertyFunction, PropertyPlan};
use crate::program::Program;
use crate::syntax::{Function, Kind, Lexeme, Outline};

impl PropertyPlan {
    /// Prepares to test at run time what was inferred from a user's code.
    pub(crate) fn distrust(
        &mut self,
        declarations: &Declarations,
        code: &Program,
        outline: &Outline,
    ) {
        for function in &outline.functions {
            let mut properties = self.functions.iter_mut().filter(|it| !it.in_checker);
            if let Some(property) = properties.find(|it| it.name == function.name.text) {
                property.distrust(function, code, outline, EventType::of(declarations));
            }
        }
    }
}

impl PropertyFunction {
    /// Notes each way in which the inferred data could make the function miss a violation.
    fn distrust(
        &mut self,
        function: &Function,
        code: &Program,
        outline: &Outline,
        types: &[EventType],
    ) {
        self.is_users = true;
        let reachable = outline.reachable_from(function);
        if self.reads.nodes {
            let read = |field| Some((field, line_of_node_field(&reachable, field)?));
            self.built_in_reads = BUILT_IN_FIELDS.into_iter().filter_map(read).collect();
        }

        // The rest concerns events, which a function sees only through its second parameter.
        let [nodes_parameter, event_parameter] = &function.parameters[..] else { return };
        if !self.reads.time {
            self.ambiguous_time =
                event_uses::ambiguous_time(&reachable, event_parameter, nodes_parameter);
        }
        self.select_audited_events(code, types);
        if self.is_vacuous_invariant(code, types) {
            self.dismisses_every_event = true;
            // An unknown type that shows in the code already has a more precise warning.
            let unknown = UnknownTypes::find(function, outline, types);
            let needs_warning = unknown.compared.is_none() && unknown.listed.is_none();
            self.doubts.evidence().dismisses_every_event = needs_warning;
        }
    }

    /// A function is called only for the event types that its code names. Any other type is
    /// audited, unless a trial call shows that the function skips it without reading anything else.
    fn select_audited_events(&mut self, code: &Program, types: &[EventType]) {
        for &event_type in types {
            if self.observes(event_type) || audit::dismisses(self, code, event_type) {
                continue;
            }
            self.audited_events.push(event_type);
            // Failing for the type alone, whatever the nodes did, is no evidence of a violation.
            if audit::rejects(self, code, event_type) {
                self.rejected_events.push(event_type);
            }
        }
    }

    /// True for an invariant that skips every type of event, and so can never be violated.
    fn is_vacuous_invariant(&self, code: &Program, types: &[EventType]) -> bool {
        matches!(self.expectation, PropertyKind::Always)
            && types.iter().all(|event_type| audit::dismisses(self, code, *event_type))
    }
}

/// Returns the first line that may read this field from a node.
fn line_of_node_field(code: &[&Lexeme], field: &str) -> Option<u32> {
    let mut uses = code.windows(3).filter(|tokens| tokens[2].text == field);
    let read = uses.find(|tokens| match [0, 1].map(|index| tokens[index].token_text()) {
        ["this" | "disk" | "msg" | "request", "." | "?."] | [_, "==" | "!="] => false,
        [_, "." | "?."] => true,
        _ => tokens[2].kind == Kind::String,
    });
    read.map(|tokens| tokens[2].line)
}
