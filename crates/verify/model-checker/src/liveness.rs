//! Checks liveness by searching for fair non-progress cycles.
//!
//! In a finite state graph, a liveness counterexample is a lasso: a path followed by a cycle. The
//! check assumes *weak fairness*: if a delivery, timeout or write completion is enabled in every
//! state of the cycle, it must occur in the cycle. Faults are assumed to stop eventually, so cycles
//! contain only fault-free steps. The property must also be pending throughout the cycle. A
//! property consists of one or more goals, which are pending under the same rules as in the
//! simulator ([`quorate_core::FaultState`]). The graph identifies each goal by its index in
//! [`quorate_core::LivenessGoal::all`].
//!
//! A single cycle can traverse every edge of a strongly connected component (SCC). An SCC therefore
//! contains a fair cycle if and only if every action that is enabled throughout the SCC has an edge
//! inside it. A deadlock is treated as an empty cycle.
//!
//! There are two limitations. First, a cycle that starves an intermittently enabled action is
//! reported as a violation, because excluding it would require strong fairness. Second, a run whose
//! terms or counters grow forever has no cycle, so this check misses it; see
//! [livelocks](crate::livelock).

use quorate_core::{SortedSet, Text, text};

use crate::checker::property_bit;
use crate::limits::Limits;
use crate::table::FingerprintMap;

/// A transition in the state graph.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Edge {
    pub(crate) from: u32,
    pub(crate) to: u32,
    /// The index of this transition in the source state's transition list.
    pub(crate) step: u32,
    /// The fairness class. Edges that represent the same action have the same class.
    pub(crate) class: u32,
    /// A bitmask of the goals that this transition reaches.
    pub(crate) reached: u64,
}

/// The attributes of a state that liveness checking needs.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct StateLabel {
    /// A bitmask of the pending goals.
    pub(crate) pending: u64,
    /// True if a transition was omitted because its budget was exhausted.
    pub(crate) is_budget_limited: bool,
}

/// The visited states and the fault-free transitions between them.
///
/// Without the `liveness` feature this type is uninhabited, so code that uses it is compiled out.
#[cfg_attr(feature = "liveness", derive(Default))]
pub(crate) struct Graph {
    #[cfg(not(feature = "liveness"))]
    _never: std::convert::Infallible,
    /// The edges, which are sorted by source state before cycle detection.
    pub(crate) edges: Vec<Edge>,
    /// The label of each state, indexed by state number.
    pub(crate) labels: Vec<StateLabel>,
    /// A bitmask of the goals that are outstanding in some state, whether or not the
    /// cluster can make progress in that state.
    pub(crate) outstanding: u64,
    /// True if some transition completes a client request.
    pub(crate) serves_request: bool,
}

/// A non-progress cycle, represented by its first state and its transitions.
pub(crate) struct NonProgressCycle {
    pub(crate) start: u32,
    pub(crate) steps: Vec<u32>,
}

impl Graph {
    /// Returns an empty graph if liveness checking is enabled.
    #[cfg(feature = "liveness")]
    pub(crate) fn if_enabled(limits: &Limits) -> Option<Self> {
        limits.checks_liveness().then(Self::default)
    }

    /// Always `None`, because the feature is disabled.
    #[cfg(not(feature = "liveness"))]
    pub(crate) const fn if_enabled(_: &Limits) -> Option<Self> {
        None
    }

    /// The memory usage in bytes.
    pub(crate) const fn bytes(&self) -> u64 {
        (self.edges.capacity() * size_of::<Edge>()
            + self.labels.capacity() * size_of::<StateLabel>()) as u64
    }

    /// Finds a fair cycle that never reaches the given goal. Prefers the cycle that is
    /// closest to an initial state.
    pub(crate) fn find_non_progress_cycle(&mut self, goal: usize) -> Option<NonProgressCycle> {
        self.edges.sort_by_key(|edge| (edge.from, edge.step));
        let bit = property_bit(goal);
        let components = self.components(bit);
        let pending_states =
            (0..self.labels.len() as u32).filter(|state| self.is_pending(*state, bit));
        let mut pending_states: Vec<(u32, u32)> = pending_states
            .filter_map(|state| Some((*components.get(state as usize)?, state)))
            .collect();
        pending_states.sort();
        let states = |component: &[(u32, u32)]| component.iter().map(|(_, state)| *state).collect();
        let by_component = pending_states.chunk_by(|one, other| one.0 == other.0).map(states);
        let mut candidate_sccs: Vec<(u32, Vec<u32>)> =
            by_component.filter_map(|it: Vec<u32>| Some((*it.first()?, it))).collect();
        candidate_sccs.sort();
        candidate_sccs
            .into_iter()
            .find_map(|(start, states)| self.find_fair_cycle(start, &states, bit))
    }

    /// Returns the reason why the absence of a non-progress cycle does not prove the property.
    pub(crate) fn undecided_reason(&self, goal: usize) -> Option<Text> {
        let bit = property_bit(goal);
        let mut pending = self.labels.iter().filter(|label| label.pending & bit != 0).peekable();
        if pending.peek().is_none() {
            return (self.outstanding & bit != 0).then(|| {
                text!(
                    "the goal was pending only while a fault, such as a partition, prevented \
                     progress"
                )
            });
        }
        pending
            .any(|label| label.is_budget_limited)
            .then(|| text!("the limit on timeouts ended a path while the goal was still pending"))
    }

    fn label(&self, state: u32) -> StateLabel {
        self.labels.get(state as usize).copied().unwrap_or_default()
    }

    fn is_pending(&self, state: u32, bit: u64) -> bool {
        self.label(state).pending & bit != 0
    }

    fn edges_of(&self, state: u32) -> impl Iterator<Item = &Edge> {
        let start = self.edges.partition_point(|edge| edge.from < state);
        self.edges.iter().skip(start).take_while(move |edge| edge.from == state)
    }

    /// Returns the transitions that leave the property pending without making progress.
    fn non_progress_edges(&self, state: u32, bit: u64) -> impl Iterator<Item = &Edge> {
        let is_pending = self.is_pending(state, bit);
        self.edges_of(state).filter(move |edge| {
            is_pending && edge.reached & bit == 0 && self.is_pending(edge.to, bit)
        })
    }

    /// Returns the SCC ID of each state, using an iterative version of Tarjan's algorithm (1972).
    fn components(&self, bit: u64) -> Vec<u32> {
        const UNVISITED: u32 = u32::MAX;
        let count = self.labels.len();
        let (mut order, mut low) = (vec![UNVISITED; count], vec![0_u32; count]);
        let mut component = vec![UNVISITED; count];
        let (mut next, mut components) = (0_u32, 0_u32);
        let mut stack: Vec<u32> = Vec::new();
        for root in 0..count as u32 {
            if order[root as usize] != UNVISITED {
                continue;
            }
            let mut calls: Vec<(u32, Vec<u32>)> = Vec::new();
            let enter = |state: u32, order: &mut [u32], low: &mut [u32], next: &mut u32| {
                order[state as usize] = *next;
                low[state as usize] = *next;
                *next += 1;
                self.non_progress_edges(state, bit).map(|edge| edge.to).collect()
            };
            calls.push((root, enter(root, &mut order, &mut low, &mut next)));
            stack.push(root);
            while let Some((state, targets)) = calls.last_mut() {
                let state = *state;
                if let Some(target) = targets.pop() {
                    if order[target as usize] == UNVISITED {
                        stack.push(target);
                        let targets = enter(target, &mut order, &mut low, &mut next);
                        calls.push((target, targets));
                    } else if component[target as usize] == UNVISITED {
                        low[state as usize] = low[state as usize].min(order[target as usize]);
                    }
                    continue;
                }
                calls.pop();
                if let Some((caller, _)) = calls.last() {
                    let caller = *caller as usize;
                    low[caller] = low[caller].min(low[state as usize]);
                }
                if low[state as usize] == order[state as usize] {
                    while let Some(member) = stack.pop() {
                        component[member as usize] = components;
                        if member == state {
                            break;
                        }
                    }
                    components += 1;
                }
            }
        }
        component
    }

    /// Searches an SCC for a cycle that includes every continuously enabled action.
    fn find_fair_cycle(&self, start: u32, states: &[u32], bit: u64) -> Option<NonProgressCycle> {
        if states.iter().any(|state| self.label(*state).is_budget_limited) {
            return None;
        }
        let is_in_component = |state: &u32| states.binary_search(state).is_ok();
        // Every action that is enabled in all states of the SCC must have an edge inside the SCC.
        let classes = |state: &u32| -> SortedSet<u32> {
            self.edges_of(*state).map(|edge| edge.class).collect()
        };
        let mut always_enabled = classes(states.first()?);
        for state in states {
            let current = classes(state);
            always_enabled.retain(|class| current.contains(class));
        }
        let inner_edges: Vec<&Edge> = states
            .iter()
            .flat_map(|state| self.non_progress_edges(*state, bit))
            .filter(|edge| is_in_component(&edge.to))
            .collect();
        let is_deadlock = states.len() == 1 && inner_edges.is_empty();
        if is_deadlock {
            return always_enabled
                .is_empty()
                .then(|| NonProgressCycle { start, steps: Vec::new() });
        }
        let mut steps = Vec::new();
        let mut current = start;
        for class in always_enabled.iter() {
            let edge = inner_edges.iter().find(|edge| edge.class == *class)?;
            steps.extend(self.shortest_path(current, edge.from, bit, &is_in_component)?);
            steps.push(edge.step);
            current = edge.to;
        }
        if steps.is_empty() {
            let edge = inner_edges.iter().find(|edge| edge.from == start)?;
            steps.push(edge.step);
            current = edge.to;
        }
        steps.extend(self.shortest_path(current, start, bit, &is_in_component)?);
        Some(NonProgressCycle { start, steps })
    }

    /// Returns the shortest path between two states of an SCC.
    fn shortest_path(
        &self,
        from: u32,
        to: u32,
        bit: u64,
        is_in_component: &dyn Fn(&u32) -> bool,
    ) -> Option<Vec<u32>> {
        // Each BFS queue entry is (state, parent position, step). `positions` maps states to queue
        // positions.
        let mut queue: Vec<(u32, u32, u32)> = vec![(from, 0, 0)];
        let mut positions = FingerprintMap::new();
        positions.insert(u64::from(from), 0);
        let mut next = 0;
        while let (None, Some((state, ..))) =
            (positions.get(u64::from(to)), queue.get(next).copied())
        {
            for edge in self.non_progress_edges(state, bit).filter(|edge| is_in_component(&edge.to))
            {
                if positions.get(u64::from(edge.to)).is_none() {
                    positions.insert(u64::from(edge.to), queue.len() as u32);
                    queue.push((edge.to, next as u32, edge.step));
                }
            }
            next += 1;
        }
        let mut steps = Vec::new();
        let mut index = positions.get(u64::from(to))?;
        while index != 0 {
            let (_, parent_position, step) = *queue.get(index as usize)?;
            steps.push(step);
            index = parent_position;
        }
        steps.reverse();
        Some(steps)
    }
}

#[cfg(all(test, feature = "liveness"))]
mod tests {
    use super::*;

    /// Builds a graph from `(from, to, fairness class, makes progress)` tuples.
    fn graph(states: u32, edges: &[(u32, u32, u32, bool)]) -> Graph {
        let edges = edges.iter().enumerate().map(|(step, (from, to, class, satisfied))| Edge {
            from: *from,
            to: *to,
            step: step as u32,
            class: *class,
            reached: u64::from(*satisfied),
        });
        let label = StateLabel { pending: 1, is_budget_limited: false };
        Graph {
            edges: edges.collect(),
            labels: vec![label; states as usize],
            outstanding: 1,
            ..Graph::default()
        }
    }

    #[test]
    fn deadlock_is_an_empty_cycle() {
        let cycle =
            graph(2, &[(0, 1, 0, false)]).find_non_progress_cycle(0).expect("expected a deadlock");
        assert_eq!((cycle.start, cycle.steps.as_slice()), (1, [].as_slice()));
    }

    #[test]
    fn unfair_cycle_is_not_reported() {
        // States 0 and 1 form a cycle. It is unfair because it never takes action 7, which both
        // states enable.
        let edges = [(0, 1, 0, false), (1, 0, 1, false), (0, 2, 7, true), (1, 2, 7, true)];
        let back = (2, 0, 3, false);
        let unfair_cycle_edges = [edges.as_slice(), &[back]].concat();
        assert!(graph(3, &unfair_cycle_edges).find_non_progress_cycle(0).is_none());
        // If only state 0 enables action 7, the cycle is weakly fair.
        let fair_cycle_edges = [&edges[..3], &[back]].concat();
        let cycle =
            graph(3, &fair_cycle_edges).find_non_progress_cycle(0).expect("expected a cycle");
        assert_eq!((cycle.start, cycle.steps.as_slice()), (0, [0, 1].as_slice()));
    }

    #[test]
    fn cycle_takes_every_continuously_enabled_action() {
        let edges = [(0, 1, 5, false), (1, 0, 6, false), (0, 0, 6, false), (1, 1, 5, false)];
        let cycle = graph(2, &edges).find_non_progress_cycle(0).expect("expected a cycle");
        let taken: SortedSet<u32> = cycle.steps.iter().copied().collect();
        assert!([0, 3].iter().any(|step| taken.contains(step)), "{taken:?}");
        assert!([1, 2].iter().any(|step| taken.contains(step)), "{taken:?}");
    }

    #[test]
    fn cycle_with_progress_is_not_reported() {
        let edges = [(0, 1, 0, false), (1, 2, 1, false), (2, 0, 2, true)];
        assert!(graph(3, &edges).find_non_progress_cycle(0).is_none());
    }
}
