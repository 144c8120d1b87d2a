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
        let [nodes, event] = &function.parameters[..] else { return };
        if !self.reads.time {
            self.ambiguous_time = event_uses::ambiguous_time(&reachable, event, nodes);
        }
        for &event in types {
            if !self.observes(event) && !audit::dismisses(self, code, event) {
                self.audited_events.push(event);
                if audit::rejects(self, code, event) {
                    self.rejected_events.push(event);
                }
            }
        }
        if matches!(self.expectation, PropertyKind::Always)
            && types.iter().all(|event| audit::dismisses(self, code, *event))
        {
            self.dismisses_every_event = true;
            // An unknown type that shows in the code already has a more precise warning.
            let unknown = UnknownTypes::find(function, outline, types);
            self.doubts.evidence().dismisses_every_event =
                unknown.compared.is_none() && unknown.listed.is_none();
        }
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
