//! What the checks of one event share.

use std::cell::Cell;

use quorate_core::AnyCluster;

use super::clients::ClientLog;
use super::deliveries::DeliveryLog;
use crate::definition::Definition;
use crate::program_cache::Programs;

/// The data available to a property function.
pub(super) struct Inputs<'a> {
    pub(super) definition: &'static Definition,
    pub(super) programs: &'a Programs,
    pub(super) cluster: AnyCluster<'a>,
    pub(super) deliveries: &'a DeliveryLog,
    pub(super) clients: &'a ClientLog,
    /// The total number of operations spent on checking the current handler call and its effects,
    /// for each [`Account`](super::call::Account).
    pub(super) operations: &'a [Cell<u64>; 2],
}
