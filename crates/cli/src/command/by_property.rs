//! The maps in JSON reports that have a key for each property.

use quorate_core::Language;
use quorate_simulator::PropertyStatus;
use serde::{Serialize, Serializer};

/// One value per property, serialized as a map. The keys are in the order in which the protocol
/// declares its properties.
pub(super) struct ByProperty<T>(pub(super) Vec<(&'static str, T)>);

impl<T> ByProperty<T> {
    pub(super) const fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}

/// The value of a property in `verdicts`. If the check `is_partial`, the part that was left out
/// could violate the property, so the value is never `holds`.
pub(super) const fn verdict_id(status: PropertyStatus, is_partial: bool) -> &'static str {
    match status {
        PropertyStatus::Holds if is_partial => "not_checked",
        _ => status.id(),
    }
}

impl ByProperty<String> {
    /// Lists the properties that are not applicable, each with the reason in English.
    pub(super) fn not_applicable(
        statuses: impl Iterator<Item = (&'static str, PropertyStatus)>,
    ) -> Self {
        let reasons = statuses.filter_map(|(id, status)| match status {
            PropertyStatus::NotApplicable(it) => Some((id, it.render(Language::English))),
            _ => None,
        });
        Self(reasons.collect())
    }
}

impl<T: Serialize> Serialize for ByProperty<T> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_map(self.0.iter().map(|(property, it)| (property, it)))
    }
}
