//! All examples by name: those of the protocols, the comparisons and the incidents.

use quorate_proto::{AnyProtocol, Meta, Preset};

use crate::{PROTOCOLS, comparisons, incidents};

/// A ready scenario, and the group that it belongs to.
#[derive(Clone, Copy, Debug)]
pub struct Example {
    /// The identifier of a protocol, [`Example::COMPARISON`] or [`Example::INCIDENT`].
    pub group: &'static str,
    /// The scenario and its story.
    pub preset: &'static Preset,
}

impl Example {
    /// The group of the examples that run two protocols side by side.
    pub const COMPARISON: &'static str = "vs";
    /// The group of the examples that replay a public report.
    pub const INCIDENT: &'static str = "incident";

    /// The examples of a protocol, in learning order.
    pub fn of_protocol(meta: &'static Meta) -> impl Iterator<Item = Self> {
        meta.presets.iter().map(|preset| Self { group: meta.id, preset })
    }

    /// The name in addresses and in the command: `GROUP/ID`.
    #[must_use]
    pub fn name(&self) -> String {
        format!("{}/{}", self.group, self.preset.id)
    }

    /// The example to read after this one.
    #[must_use]
    pub fn next(&self) -> Option<Self> {
        examples().skip_while(|other| !other.is_named(self.group, self.preset.id)).nth(1)
    }

    fn is_named(&self, group: &str, id: &str) -> bool {
        self.group == group && self.preset.id == id
    }
}

/// All examples in reading order: protocol by protocol, then comparisons, then incidents.
pub fn examples() -> impl Iterator<Item = Example> {
    let own = PROTOCOLS.iter().flat_map(|protocol| Example::of_protocol(protocol.meta()));
    let compared =
        comparisons().map(|it| Example { group: Example::COMPARISON, preset: it.preset });
    let reported = incidents().filter_map(|it| incidents::preset(it.id, PROTOCOLS));
    let reported = reported.map(|preset| Example { group: Example::INCIDENT, preset });
    own.chain(compared).chain(reported)
}

/// The example with this name.
#[must_use]
pub fn example(name: &str) -> Option<Example> {
    let (group, id) = name.trim().split_once('/')?;
    examples().find(|example| example.is_named(group, id))
}

/// The comparison with this name, or the incident if its protocol is among these. Unlike
/// [`example`] it refers to no protocol, so a page can load it without all of them.
#[must_use]
pub fn example_of_two_runs(name: &str, protocols: &[&dyn AnyProtocol]) -> Option<&'static Preset> {
    match name.trim().split_once('/')? {
        (Example::COMPARISON, id) => comparisons::preset(id),
        (Example::INCIDENT, id) => incidents::preset(id, protocols),
        _ => None,
    }
}

/// A text that names the protocols of a comparison or an incident.
#[must_use]
pub fn protocols_of_two_runs(group: &str, id: &str) -> Option<&'static str> {
    match group {
        Example::COMPARISON => Some(comparisons::preset(id)?.script),
        Example::INCIDENT => Some(incidents::incident(id)?.protocol),
        _ => None,
    }
}
