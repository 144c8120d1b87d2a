//! What a script says, divided into the form's fields and the rest.

use quorate_comparison::Figure;
use quorate_core::Tick;
use quorate_simulator::Costs;

use crate::lines::Line;
use crate::placement::Placement;
use crate::requests::Requests;
use crate::rows::Row;
use crate::{Fault, Field, Vary};

/// A script, taken apart. A field that the form varies holds the value of one point. The lines of
/// a field that is [`Field::InScript`] are among the kept ones.
#[derive(Clone)]
pub(crate) struct Design {
    pub(crate) title: Option<String>,
    /// The comments above the first action.
    pub(crate) comments: Vec<String>,
    pub(crate) vary: Field<Vary>,
    /// The values of a variable that is a number.
    pub(crate) values: Vec<String>,
    /// The `vary` and `with` lines, unless the form writes them.
    pub(crate) variables: Vec<Line>,
    pub(crate) plot: Vec<Figure>,
    /// The words of the first row that all rows inherit.
    pub(crate) conditions: Vec<String>,
    /// There is at least one.
    pub(crate) rows: Vec<Row>,
    pub(crate) regions: Vec<Region>,
    pub(crate) placement: Field<Placement>,
    pub(crate) delays: Field<Vec<Delay>>,
    /// The name of the leader's region, or `None` for the default.
    pub(crate) leader: Field<Option<String>>,
    pub(crate) costs: Field<Option<Costs>>,
    pub(crate) fault: Field<Option<Fault>>,
    pub(crate) requests: Field<Requests>,
    pub(crate) end: Field<Tick>,
    pub(crate) kept: Vec<Line>,
}

#[derive(Clone)]
pub(crate) struct Region {
    /// It stays the same when this region is renamed, or another is removed.
    pub(crate) id: usize,
    pub(crate) name: String,
}

/// The delay between two regions, which is half of their round trip.
#[derive(Clone)]
pub(crate) struct Delay {
    pub(crate) regions: [String; 2],
    pub(crate) min: Tick,
    pub(crate) max: Tick,
}

impl Design {
    pub(crate) fn varies(&self, vary: Vary) -> bool {
        self.vary == Field::Value(vary)
    }

    pub(crate) fn region(&self, name: &str) -> Option<&Region> {
        self.regions.iter().find(|region| region.name == name)
    }
}
