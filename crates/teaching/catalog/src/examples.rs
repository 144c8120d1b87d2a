//! Functions for looking up protocol examples, comparisons and incidents.

use quorate_core::{AnyProtocol, Example, Meta};

use crate::{PROTOCOLS, comparisons, incidents};

/// An example together with its group.
#[derive(Clone, Copy, Debug)]
pub struct CatalogExample {
    /// A protocol ID, [`CatalogExample::COMPARISON`] or [`CatalogExample::INCIDENT`].
    pub group: &'static str,
    /// The scenario and its lesson.
    pub example: &'static Example,
}

impl CatalogExample {
    /// The group for examples that run two protocols side by side.
    pub const COMPARISON: &'static str = "vs";
    /// The group for examples that replay a publicly reported incident.
    pub const INCIDENT: &'static str = "incident";

    /// Returns a protocol's examples in reading order.
    pub fn for_protocol(meta: &'static Meta) -> impl Iterator<Item = Self> {
        meta.examples.iter().map(|example| Self { group: meta.id, example })
    }

    /// Returns the name used in URLs and the CLI: `GROUP/ID`.
    #[must_use]
    pub fn name(&self) -> String {
        format!("{}/{}", self.group, self.example.id)
    }

    /// Returns the next example in reading order.
    #[must_use]
    pub fn next(&self) -> Option<Self> {
        examples().skip_while(|other| !other.is_named(self.group, self.example.id)).nth(1)
    }

    fn is_named(&self, group: &str, id: &str) -> bool {
        self.group == group && self.example.id == id
    }
}

/// Returns all examples in reading order: by protocol, then comparisons, then incidents.
pub fn examples() -> impl Iterator<Item = CatalogExample> {
    let protocol_examples =
        PROTOCOLS.iter().flat_map(|protocol| CatalogExample::for_protocol(protocol.meta()));
    let comparison_examples = comparisons()
        .map(|it| CatalogExample { group: CatalogExample::COMPARISON, example: it.example });
    let incident_examples = incidents().filter_map(|it| incidents::example(it.id, PROTOCOLS));
    let incident_examples = incident_examples
        .map(|example| CatalogExample { group: CatalogExample::INCIDENT, example });
    protocol_examples.chain(comparison_examples).chain(incident_examples)
}

/// Looks up an example by name.
#[must_use]
pub fn example(name: &str) -> Option<CatalogExample> {
    let (group, id) = name.trim().split_once('/')?;
    examples().find(|example| example.is_named(group, id))
}

/// Looks up a comparison, or an incident whose protocol is in `protocols`. Unlike [`example`], this
/// function does not reference the list of all protocols, so the web app can call it without
/// loading every protocol.
#[must_use]
pub fn side_by_side_example(
    name: &str,
    protocols: &[&dyn AnyProtocol],
) -> Option<&'static Example> {
    match name.trim().split_once('/')? {
        (CatalogExample::COMPARISON, id) => comparisons::example(id),
        (CatalogExample::INCIDENT, id) => incidents::example(id, protocols),
        _ => None,
    }
}

/// Returns text that names the protocols that an example needs. For a comparison, this is its
/// script. For an incident, it is the protocol ID.
#[must_use]
pub fn side_by_side_protocols(group: &str, id: &str) -> Option<&'static str> {
    match group {
        CatalogExample::COMPARISON => Some(comparisons::example(id)?.script),
        CatalogExample::INCIDENT => Some(incidents::incident(id)?.protocol),
        _ => None,
    }
}
