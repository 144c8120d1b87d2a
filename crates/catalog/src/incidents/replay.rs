//! The script of an incident: two runs of one protocol, the first of them without a rule.

use quorate_proto::Meta;

use crate::comparisons;

/// The source of the script.
#[derive(Clone, Copy, Debug)]
pub(super) enum Replay {
    /// The script of this bug, beside the same run with the bug off.
    Bug(&'static str),
    /// The same, continued until a client sees the harm.
    BugContinued {
        bug: &'static str,
        /// Options that override those of the script, such as `c2` for two clients.
        options: &'static str,
        /// More actions, and a new end.
        actions: &'static [&'static str],
    },
    /// The script of this comparison.
    Comparison(&'static str),
    /// A script of its own.
    Script(&'static str),
}

impl Replay {
    /// The script; `None` if the bug or the comparison does not exist.
    pub(super) fn script(self, protocol: &Meta) -> Option<String> {
        match self {
            Self::Bug(bug) => {
                Self::BugContinued { bug, options: "", actions: &[] }.script(protocol)
            }
            Self::BugContinued { bug, options, actions } => {
                let bug = protocol.bugs.iter().find(|it| it.id == bug)?;
                let mut lines = bug.script.lines();
                let head = format!("{} {options} vs {}", lines.next()?, protocol.id);
                let mut script = vec![head.as_str()];
                script.extend(lines.filter(|line| actions.is_empty() || !line.ends_with(" end")));
                script.extend(actions);
                Some(script.join("\n"))
            }
            Self::Comparison(id) => comparisons::preset(id).map(|preset| preset.script.to_owned()),
            Self::Script(script) => Some(script.to_owned()),
        }
    }
}
