//! Fault budgets, search bounds and search status.

use serde::{Deserialize, Serialize};

/// The order in which states are visited.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Search {
    /// Breadth-first search. The first counterexample found is a shortest one.
    #[default]
    BreadthFirst,
    /// Depth-first search. Reaches deep states sooner, but finds longer counterexamples. With a
    /// depth bound, it may miss states, because a state that is first reached at the bound is never
    /// expanded.
    DepthFirst,
    /// Random walks from an initial state to the depth bound.
    Random {
        /// The random seed.
        seed: u64,
    },
}

impl Search {
    /// The default depth bound for infinite state spaces. BFS needs no bound. Unbounded DFS and
    /// random walks would follow a single path forever and slow down as messages accumulate.
    #[must_use]
    pub const fn default_depth(self) -> Option<u32> {
        match self {
            Self::BreadthFirst => None,
            Self::DepthFirst | Self::Random { .. } => Some(100),
        }
    }
}

/// Search bounds and per-path event budgets.
///
/// A budget of `None` is unlimited, and states do not record how much of it has been used.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Limits {
    /// The order in which states are visited.
    pub search: Search,
    /// States at this depth are not expanded. Initial states have depth 1.
    pub depth: Option<u32>,
    /// The maximum number of distinct states.
    pub states: u64,
    /// The approximate memory limit, in bytes.
    pub bytes: u64,
    /// The maximum number of crashes per path.
    pub crashes: Option<u16>,
    /// The maximum number of nodes that can be down at the same time.
    pub max_down: Option<u16>,
    /// The maximum number of dropped messages per path.
    pub losses: Option<u16>,
    /// The maximum number of duplicated messages per path.
    pub duplicates: Option<u16>,
    /// The maximum number of timeouts per path.
    pub timers: Option<u16>,
    /// The maximum number of client requests per path.
    pub requests: Option<u16>,
    /// The maximum number of admin commands per path.
    pub admin_commands: Option<u16>,
    /// The index of a property whose violation does not stop the search. This lets the search find
    /// further violations that result from the first.
    pub ignored_property: Option<usize>,
    /// Enables the check for non-progress cycles after a complete search. The search then stores
    /// the state graph and also explores client retries.
    #[cfg(feature = "liveness")]
    pub liveness: bool,
    /// Enables symmetry reduction over interchangeable nodes.
    #[cfg(feature = "symmetry")]
    pub symmetry: bool,
}

impl Default for Limits {
    /// Allows one request, one admin command and no faults, with a memory limit suitable for a
    /// browser.
    fn default() -> Self {
        Self {
            search: Search::default(),
            depth: None,
            states: 1_000_000,
            bytes: 1 << 30,
            crashes: Some(0),
            max_down: None,
            losses: Some(0),
            duplicates: Some(0),
            timers: None,
            requests: Some(1),
            admin_commands: Some(1),
            ignored_property: None,
            #[cfg(feature = "liveness")]
            liveness: false,
            #[cfg(feature = "symmetry")]
            symmetry: false,
        }
    }
}

impl Limits {
    /// True if liveness checking is enabled.
    pub(crate) const fn checks_liveness(&self) -> bool {
        #[cfg(feature = "liveness")]
        return self.liveness;
        #[cfg(not(feature = "liveness"))]
        false
    }
}

/// The bound that stopped a search.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Bound {
    /// Some states were left unexpanded at the depth bound.
    Depth,
    /// The state limit was reached.
    States,
    /// The memory limit was reached.
    Bytes,
    /// Some nondeterministic choices or transitions were skipped because there were too many.
    Choices,
    /// The step limit was reached. Random walks are never exhaustive.
    Walks,
}

/// The status of a search.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Status {
    /// The search has not finished.
    Running,
    /// Every reachable state was visited.
    Complete,
    /// The search stopped at a bound.
    Bounded(Bound),
    /// A property was violated. See
    /// [`Exploration::first_violation`](crate::Exploration::first_violation).
    Violated,
}

/// Search statistics.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Progress {
    /// The number of generated states, including initial states and duplicates.
    pub generated: u64,
    /// The number of distinct states.
    pub distinct: u64,
    /// The maximum depth at which a state was first reached, where initial states have depth 1. For
    /// BFS, the depth of a state is the length of the shortest path to it.
    pub depth: u32,
    /// The number of states waiting to be expanded.
    pub frontier: u64,
    /// The approximate memory usage, in bytes.
    pub bytes: u64,
}

impl Progress {
    /// The estimated probability that a fingerprint collision caused the search to miss a state.
    #[must_use]
    pub fn collision_probability(&self) -> f64 {
        const TWO_POW_65: f64 = 36_893_488_147_419_103_232.0;
        let states = self.distinct as f64;
        states * states / TWO_POW_65
    }
}
