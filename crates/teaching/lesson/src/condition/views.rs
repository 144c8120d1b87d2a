//! A cache of node views. A goal is evaluated after every event, and each view requires copying up
//! to 200 log entries. Most events change at most one node, so the other nodes' views can be
//! reused.

use quorate_core::{NodeId, NodeView, Operation, SortedMap, Value};
use quorate_simulator::{Event, EventKind, World};

/// The cached node views of one run.
#[derive(Default)]
pub(crate) struct ViewCache {
    nodes: SortedMap<NodeId, CachedView>,
    /// The simulation's event count when the cache was last validated.
    events: u64,
    /// The number of log entries and table rows in all views built so far.
    cost: u64,
}

struct CachedView {
    view: NodeView,
    /// The memoized calls to [`ViewCache::has_operation`], as (operation, committed, result).
    lookups: Vec<(Operation, bool, bool)>,
}

impl ViewCache {
    pub(crate) const fn cost(&self) -> u64 {
        self.cost
    }

    /// Evicts the views that this event may have changed.
    pub(crate) fn invalidate(&mut self, world: &World, event: &Event) {
        let previous = std::mem::replace(&mut self.events, world.events());
        if previous == world.events() {
            return;
        }
        // An action can affect several nodes or change settings that all views depend on.
        let is_local =
            !matches!(event.kind, EventKind::Action(_)) && previous + 1 == world.events();
        match event.location.filter(|_| is_local) {
            Some(node) => _ = self.nodes.remove(&node),
            None => self.nodes.clear(),
        }
    }

    /// Returns the view of a node, or `None` for a client.
    pub(super) fn get(&mut self, world: &World, node: NodeId) -> Option<&NodeView> {
        self.get_or_build(world, node).map(|cached| &cached.view)
    }

    /// True if one of the node's logs contains the operation. If `committed` is set, the entry must
    /// also be committed.
    pub(super) fn has_operation(
        &mut self,
        world: &World,
        node: NodeId,
        operation: Operation,
        committed: bool,
    ) -> bool {
        let Some(CachedView { view, lookups }) = self.get_or_build(world, node) else {
            return false;
        };
        if let Some((.., found)) = lookups.iter().find(|it| (it.0, it.1) == (operation, committed))
        {
            return *found;
        }
        let cells = view.cell_rows.iter().flat_map(|cell_row| &cell_row.cells);
        let mut cells = cells.filter(|cell| cell.committed || !committed);
        let found = cells.any(|cell| matches!(cell.value, Value::Operation(it) if it == operation));
        lookups.push((operation, committed, found));
        found
    }

    fn get_or_build(&mut self, world: &World, node: NodeId) -> Option<&mut CachedView> {
        if !self.nodes.contains_key(&node) {
            let process = world.processes().get(node.index()).filter(|_| !node.is_client())?;
            let view = process.node.view(&world.setup().parameters);
            let cells = view.cell_rows.iter().map(|cell_row| cell_row.cells.len());
            let rows = view.tables.iter().map(|table| table.rows.len());
            self.cost += cells.chain(rows).sum::<usize>() as u64;
            self.nodes.insert(node, CachedView { view, lookups: Vec::new() });
        }
        self.nodes.get_mut(&node)
    }
}
