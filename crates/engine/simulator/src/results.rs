//! The verdicts of a run, as every front end reports them.

use quorate_core::{PendingTrigger, PropertyKind, Text, text};

use crate::monitor::{PropertyStatus, Verdict};
use crate::world::World;

impl World {
    /// True if no property has been violated so far, and no check was skipped. A halt violates
    /// `NoErrors`. A run passes if this is true once it has reached its end time.
    #[must_use]
    pub fn passes(&self) -> bool {
        let mut statuses = self.verdicts().iter().map(|verdict| verdict.status);
        !statuses.any(|it| matches!(it, PropertyStatus::Violated | PropertyStatus::NotChecked(_)))
    }

    /// The verdict to report for each property, in declaration order.
    ///
    /// Unlike [`World::verdicts`], this method also determines which goals are pending and which
    /// properties are not applicable, which is too slow to do after every event.
    pub fn results(&self) -> impl Iterator<Item = Verdict> + '_ {
        self.verdicts().iter().enumerate().map(|(index, verdict)| {
            let status = match verdict.status {
                PropertyStatus::Holds | PropertyStatus::Unreached => self
                    .obligation(index)
                    .map(PropertyStatus::Pending)
                    .or_else(|| self.unmet_precondition(index).map(PropertyStatus::NotApplicable))
                    .unwrap_or(verdict.status),
                status => status,
            };
            Verdict { status, ..*verdict }
        })
    }

    /// Explains why the precondition of the property with this index is currently false.
    #[must_use]
    pub fn unmet_precondition(&self, property: usize) -> Option<Text> {
        let verdict = self.verdicts().get(property)?;
        match verdict.property.expectation {
            // An occurrence remains a fact.
            PropertyKind::Sometimes if verdict.status == PropertyStatus::Holds => None,
            PropertyKind::Eventually { pending: PendingTrigger::ClientRequest, .. }
                if self.clients.is_empty() =>
            {
                Some(text!("there are no clients"))
            }
            _ => self.monitor()?.unmet_precondition(property, self.cluster()),
        }
    }

    /// The ID of each property that was not checked, with the reason.
    pub fn not_checked(&self) -> impl Iterator<Item = (&'static str, Text)> + '_ {
        let verdicts = self.verdicts().iter();
        verdicts.filter_map(|it| Some((it.property.id, it.status.not_checked_reason()?)))
    }
}
