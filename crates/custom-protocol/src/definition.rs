//! What the compiler has learned about a protocol.

use std::ops::Range;

use quorate_core::meta::InputInfo;
use quorate_core::{Meta, Property, ProtocolSource};

use crate::declarations::Declarations;
use crate::metadata::Vocabulary;
use crate::names::Handler;
use crate::plan::PropertyPlan;
use crate::plan::skipped::SkippedInput;

/// The thread-safe parts of a custom protocol.
pub(crate) struct Definition {
    pub(crate) source: &'static ProtocolSource,
    pub(crate) meta: &'static Meta,
    pub(crate) properties: &'static [Property],
    pub(crate) initial_values: &'static [InputInfo],
    pub(crate) declarations: Declarations,
    pub(crate) vocabulary: Vocabulary,
    pub(crate) plan: PropertyPlan,
    pub(crate) skipped: SkippedInput,
    /// The handlers that the code defines.
    pub(crate) handlers: Vec<Handler>,
    /// See [`Outline::stateless_helpers`](crate::syntax::Outline::stateless_helpers).
    pub(crate) stateless_helpers: Vec<Range<u32>>,
    pub(crate) inference: Inference,
}

/// How to treat the fields and event types that are inferred from a property's code.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Inference {
    /// The property receives nothing else.
    Trusted,
    /// See [`PropertyPlan::distrust`].
    Tested,
}
