//! Reports the warnings about a custom protocol's code together with the verdict.

use std::collections::BTreeSet;

use quorate_core::{AnyProtocol, Language, phrase};
use quorate_custom_protocol::{Diagnostic, property_warnings, warnings};
use quorate_scenario::custom::Host;
use serde::{Deserialize, Serialize};

use crate::language::language;
use crate::out::{Out, prefix};
use crate::style;

/// The warnings, in the order of their lines.
#[derive(Clone, Default, Serialize, Deserialize)]
pub(crate) struct CodeWarnings(BTreeSet<Warning>);

/// JSON contains only the English text, so that a stored report does not depend on the locale.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
struct Warning {
    line: u32,
    /// The property whose verdict is in doubt, or `None` for a warning from the compiler.
    property: Option<String>,
    message: String,
    #[serde(skip)]
    localized: Option<String>,
}

impl CodeWarnings {
    /// Collects the warnings from compiling the protocol, and from all its runs so far.
    pub(crate) fn new(protocol: &dyn AnyProtocol, host: Host) -> Self {
        let warning = |property: Option<&str>, diagnostic: &Diagnostic| Warning {
            line: diagnostic.line,
            property: property.map(str::to_owned),
            message: diagnostic.render(Language::English),
            localized: Some(diagnostic.render(language())),
        };
        let compiled = warnings(protocol).iter().map(|diagnostic| warning(None, diagnostic));
        let doubts = property_warnings(protocol, host);
        let doubts = doubts.iter().map(|(id, diagnostic)| warning(Some(id), diagnostic));
        Self(compiled.chain(doubts).collect())
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(crate) fn add(&mut self, other: &Self) {
        self.0.extend(other.0.iter().cloned());
    }

    /// Prints the warnings about verdicts. The others were printed when the code was loaded.
    pub(crate) fn print(&self, out: &mut Out) {
        for warning in self.0.iter().filter(|warning| warning.property.is_some()) {
            let text = warning.localized.as_ref().unwrap_or(&warning.message);
            out.print(&prefix(style::WARNING, phrase!("warning")).wrap().plain(text));
        }
    }
}
