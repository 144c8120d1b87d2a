//! The `nodes` argument of a property function.
//!
//! Copying every node's state for every call would dominate the cost of a run. The argument is
//! therefore kept between calls, and only the parts that have changed are rebuilt.

use std::cell::Cell;

use quorate_core::{AnyCluster, CompactSort, Digest, NodeId, Process, StableHash, Status};
use rhai::{Array, Dynamic, Identifier};

use super::inputs::Inputs;
use crate::names::DISK_FIELD;
use crate::node::RhaiNode;
use crate::plan::{PropertyFunction, ReadSet};
use crate::request::delivered_to_dynamic;
use crate::value::{Size, Value};

const ID: &str = "id";
const DELIVERED: &str = "delivered";
/// The fields that are added to a node's state if the function names them.
pub(super) const BUILT_IN_FIELDS: [&str; 4] = [ID, "status", "up", DELIVERED];

/// The fields of a node's state that a function receives.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Fields {
    All,
    /// Those in [`ReadSet::names`].
    Named,
}

pub(super) struct NodesArgument {
    pub(super) fields: Fields,
    /// The built-in fields that give way to a node's own field of the same name.
    own_fields: Vec<&'static str>,
    elements: Vec<NodeEntry>,
    /// The argument from the previous call. A cache miss must not change results or costs.
    cache: Cell<Option<Dynamic>>,
}

/// Cloning moves the cache to the clone, because the simulator continues the run with the clone and
/// keeps the original only as a snapshot.
impl Clone for NodesArgument {
    fn clone(&self) -> Self {
        Self {
            fields: self.fields,
            own_fields: self.own_fields.clone(),
            elements: self.elements.clone(),
            cache: Cell::new(self.cache.take()),
        }
    }
}

/// The portion of a node's state that is visible to the property function.
#[derive(Clone)]
struct NodeEntry {
    /// A digest of the node's entire state, and the node's status. Used to detect changes.
    fingerprint: Option<(u64, Status)>,
    /// The digest of the fields that the function names.
    named_digest: u64,
    /// The digest of the visible state.
    digest: u64,
    /// The value of `digest` at the previous call.
    passed_digest: Option<u64>,
    /// The fields passed to the previous call, with a placeholder for `delivered`.
    passed: Value,
    /// The number of deliveries passed to the previous call.
    deliveries: usize,
}

impl NodesArgument {
    pub(super) const fn new(fields: Fields) -> Self {
        Self::with_own_fields(fields, Vec::new())
    }

    pub(super) const fn with_own_fields(fields: Fields, own_fields: Vec<&'static str>) -> Self {
        Self { fields, own_fields, elements: Vec::new(), cache: Cell::new(None) }
    }

    /// Returns the argument of the previous call, if whole nodes have changed since then.
    pub(super) fn outdated(&self) -> Option<Self> {
        let is_current = |element: &NodeEntry| element.passed_digest == Some(element.digest);
        if self.fields == Fields::Named || self.elements.iter().all(is_current) {
            return None;
        }
        let mut elements = self.elements.clone();
        for element in &mut elements {
            element.digest = element.passed_digest?;
        }
        Some(Self { elements, ..Self::new(self.fields) })
    }

    /// Updates the digests of the nodes that have changed. Returns the combined digest of the
    /// named fields.
    pub(super) fn refresh(&mut self, reads: &ReadSet, cluster: AnyCluster<'_>) -> u64 {
        let count = if reads.nodes { cluster.processes.len() } else { 0 };
        self.elements.resize_with(count, || NodeEntry {
            fingerprint: None,
            named_digest: 0,
            digest: 0,
            passed_digest: None,
            passed: Value::Unit,
            deliveries: 0,
        });
        let mut all = Digest::default();
        for (element, (node, status)) in self.elements.iter_mut().zip(script_nodes(cluster)) {
            let fingerprint = Some((node.state().container_digest(), status));
            if element.fingerprint != fingerprint {
                element.fingerprint = fingerprint;
                element.named_digest = digest(node, status, reads);
                element.digest = match self.fields {
                    Fields::All => Digest::of(&fingerprint),
                    Fields::Named => element.named_digest,
                };
            }
            all.word(element.named_digest);
        }
        all.finish()
    }

    /// Builds the argument. Call [`Self::refresh`] first. Returns the argument, its size and the
    /// number of values copied, which counts toward the cost of the call. Set `is_shared` only if
    /// the function does not modify the argument.
    pub(super) fn build(
        &mut self,
        reads: &ReadSet,
        inputs: &Inputs<'_>,
        is_shared: bool,
    ) -> (Dynamic, Size, usize) {
        let cached = self.cache.take();
        let is_new = cached.is_none();
        let mut argument =
            cached.unwrap_or_else(|| Dynamic::from_array(vec![Dynamic::UNIT; self.elements.len()]));
        let (mut size, mut changed) = (Size::default(), 0);
        let mut array = argument.as_array_mut().expect("the argument is an array");
        let nodes =
            self.elements.iter_mut().zip(array.iter_mut()).zip(script_nodes(inputs.cluster));
        for (index, ((element, target), (node, status))) in nodes.enumerate() {
            let is_changed = element.passed_digest.replace(element.digest) != Some(element.digest);
            let is_own =
                |name: &str| self.own_fields.contains(&name) && node.state().get(name).is_some();
            let old = is_changed.then(|| {
                std::mem::replace(
                    &mut element.passed,
                    fields(index, node, status, reads, self.fields, &is_own),
                )
            });
            let mut delivered = take_delivered(target, reads);
            match old {
                _ if is_new => *target = element.passed.to_dynamic(),
                Some(old) => element.passed.patch(&old, target),
                None => {}
            }
            changed += if is_changed { element.passed.size() } else { 0 };
            if reads.delivered && !is_own(DELIVERED) {
                let new = inputs.deliveries.deliveries_from(index, delivered.len());
                delivered.extend(new.map(delivered_to_dynamic));
                changed += delivered.len().saturating_sub(element.deliveries);
                element.deliveries = delivered.len();
                if let Ok(mut map) = target.as_map_mut() {
                    map.insert(DELIVERED.into(), Dynamic::from_array(delivered));
                }
            }
            size = size + element.passed.measure();
            size.values += element.deliveries;
        }
        drop(array);
        if !is_shared {
            return (argument, size, size.values);
        }
        let argument = argument.into_shared();
        self.cache.set(Some(argument.clone()));
        (argument, size, changed)
    }
}

/// Takes the `delivered` array out of an element and leaves a placeholder.
fn take_delivered(element: &mut Dynamic, reads: &ReadSet) -> Array {
    let map = reads.delivered.then(|| element.as_map_mut().ok()).flatten();
    let delivered = map.and_then(|mut map| map.get_mut(DELIVERED).map(Dynamic::take));
    delivered.and_then(|it| it.into_array().ok()).unwrap_or_default()
}

fn script_nodes(cluster: AnyCluster<'_>) -> impl Iterator<Item = (&RhaiNode, Status)> {
    let processes = cluster.processes.iter();
    processes.filter_map(|it| RhaiNode::of(it).map(|node| (node, status(it, node))))
}

/// Returns the node status that is exposed to properties. It can differ from the process status,
/// because the simulator checks the properties before it marks a node as halted.
fn status(process: &Process, node: &RhaiNode) -> Status {
    match process.status {
        _ if node.error.is_some() => Status::Halted,
        _ if !node.is_running => Status::Crashed,
        status => status,
    }
}

/// Returns the map entries that the function references, excluding `disk`.
fn referenced_entries<'a>(
    map: &'a Value,
    reads: &'a ReadSet,
) -> impl Iterator<Item = &'a (Identifier, Value)> {
    map.entries().iter().filter(|(key, _)| {
        let key = key.as_str();
        reads.names.iter().any(|name| name == key) && key != DISK_FIELD
    })
}

fn digest(node: &RhaiNode, status: Status, reads: &ReadSet) -> u64 {
    let mut digest = Digest::default();
    status.stable_hash(&mut digest);
    referenced_entries(node.state(), reads)
        .for_each(|(key, value)| (key.as_str(), value).stable_hash(&mut digest));
    reads.whole_disk.then(|| node.disk()).stable_hash(&mut digest);
    referenced_entries(node.disk(), reads)
        .for_each(|(key, value)| (key.as_str(), value).stable_hash(&mut digest));
    digest.finish()
}

/// Returns the value of one of the [`BUILT_IN_FIELDS`], with a placeholder for `delivered`.
fn built_in(name: &str, index: usize, status: Status) -> Option<Value> {
    Some(match name {
        DELIVERED => Value::Unit,
        ID => Value::Int(index as i64),
        "status" => Value::String(status.id().into()),
        "up" => Value::Bool(matches!(status, Status::Up | Status::Paused)),
        _ => return None,
    })
}

/// True if the node's state has another value under the name of a built-in field.
fn hides(name: &str, index: usize, node: &RhaiNode, status: Status) -> bool {
    match (node.state().get(name), built_in(name, index, status)) {
        (Some(own), Some(shown)) => Digest::of(own) != Digest::of(&shown),
        _ => false,
    }
}

/// True if the nodes' own IDs can take the place of their numbers. A mix of the two could have
/// duplicates that the protocol does not, and IDs that count from 1 say nothing new.
fn has_own_ids(cluster: AnyCluster<'_>) -> bool {
    let mut is_complete = true;
    let mut counts_from_one = true;
    for (number, (node, _)) in (1..).zip(script_nodes(cluster)) {
        match node.state().get(ID) {
            Some(Value::Int(id)) => counts_from_one &= *id == number,
            // No node's number can equal a value of another type.
            Some(_) => return true,
            None => is_complete = false,
        }
    }
    is_complete && !counts_from_one
}

/// The built-in fields that the function reads, and that hide information in a node's state.
pub(super) fn hidden_fields(
    function: &PropertyFunction,
    cluster: AnyCluster<'_>,
) -> Vec<&'static str> {
    let mut hidden = Vec::new();
    for &(name, _) in &function.built_in_reads {
        let mut nodes = script_nodes(cluster).enumerate();
        if nodes.any(|(index, (node, status))| hides(name, index, node, status))
            && (name != ID || has_own_ids(cluster))
        {
            hidden.push(name);
        }
    }
    hidden
}

/// Warns if the function reads a built-in field that hides a different value in a node's state.
pub(super) fn find_hidden_fields(function: &PropertyFunction, cluster: AnyCluster<'_>, id: NodeId) {
    for &(name, line) in &function.built_in_reads {
        if let Some((node, status)) = script_nodes(cluster).nth(id.index())
            && hides(name, id.index(), node, status)
        {
            function.doubts.evidence().hidden_fields.insert(name, line);
        }
    }
}

fn fields(
    index: usize,
    node: &RhaiNode,
    status: Status,
    reads: &ReadSet,
    fields: Fields,
    is_own: &dyn Fn(&str) -> bool,
) -> Value {
    let added = reads.names.iter().filter(|name| !is_own(name)).filter_map(|name| {
        let value = match name.as_str() {
            DISK_FIELD if reads.whole_disk || fields == Fields::All => node.disk().clone(),
            DISK_FIELD => Value::map(referenced_entries(node.disk(), reads).cloned().collect()),
            name => built_in(name, index, status)?,
        };
        Some((name.into(), value))
    });
    let mut entries: Vec<(Identifier, Value)> = added.collect();
    match fields {
        Fields::All => entries.extend_from_slice(node.state().entries()),
        Fields::Named => entries.extend(referenced_entries(node.state(), reads).cloned()),
    }
    // The sort is stable, so a built-in field shadows a state field with the same name.
    entries.compact_sort_by(|one, other| one.0.cmp(&other.0));
    entries.dedup_by(|later, earlier| later.0 == earlier.0);
    Value::map(entries)
}
