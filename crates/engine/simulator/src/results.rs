//! The verdicts of a run, as every front end reports them.

use quorate_core::Text;

use crate::monitor::{PropertyStatus, Verdict};
use crate::world::World;

impl World {
    /// The verdict to report for each property, in declaration order.
    ///
    /// Unlike [`World::verdicts`], this method also determines which goals are pending, which is
    /// too slow to do after every event.
    pub fn results(&self) -> impl Iterator<Item = Verdict> + '_ {
        self.verdicts().iter().enumerate().map(|(index, verdict)| {
            let status = match verdict.status {
                PropertyStatus::Holds | PropertyStatus::Unreached => {
                    self.obligation(index).map_or(verdict.status, PropertyStatus::Pending)
                }
                status => status,
            };
            Verdict { status, ..*verdict }
        })
    }

    /// The ID of each property that was not checked, with the reason.
    pub fn not_checked(&self) -> impl Iterator<Item = (&'static str, Text)> + '_ {
        let verdicts = self.verdicts().iter();
        verdicts.filter_map(|it| Some((it.property.id, it.status.not_checked_reason()?)))
    }
}
