//! Builds an incident's script. The script runs one protocol twice: first with a bug enabled, then
//! without it.

use quorate_core::Meta;

use crate::comparisons;

/// Specifies where an incident's script comes from.
#[derive(Clone, Copy, Debug)]
pub(super) enum Replay {
    /// The reproduction script of the bug with this ID, run with and without the bug.
    Bug(&'static str),
    /// The script of the comparison with this ID.
    Comparison(&'static str),
    /// A script written specifically for the incident.
    Script(&'static str),
}

impl Replay {
    /// Returns the script, or `None` if the bug or comparison does not exist.
    pub(super) fn script(self, protocol: &Meta) -> Option<String> {
        match self {
            Self::Bug(bug) => {
                let bug = protocol.bugs.iter().find(|it| it.id == bug)?;
                let mut lines = bug.script.lines();
                let header = format!("{} vs {}", lines.next()?, protocol.id);
                let mut script = vec![header.as_str()];
                script.extend(lines);
                Some(script.join("\n"))
            }
            Self::Comparison(id) => {
                comparisons::example(id).map(|example| example.script.to_owned())
            }
            Self::Script(script) => Some(script.to_owned()),
        }
    }
}
