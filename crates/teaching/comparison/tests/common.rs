//! Runs scripts.

use quorate_catalog::{COMPARED_PROTOCOLS, find};
use quorate_comparison::{Comparison, Figure, RowResult, RowRun, Table, Value};
use quorate_core::Language;
use quorate_core::time::MILLISECOND;
use quorate_scenario::{Scenario, decode_comparison};
use quorate_simulator::{Record, Run};

pub(crate) fn scenario(script: &str) -> Scenario {
    quorate_catalog::install();
    decode_comparison(script, &[]).unwrap_or_else(|error| panic!("{script}: {error:?}")).scenario
}

pub(crate) fn play(script: &str) -> Run {
    let scenario = scenario(script);
    let mut run = scenario.replay(u64::MAX, &mut Record::default());
    run.finish(scenario.end.expect("the script should have an end"));
    run
}

pub(crate) fn try_compare(script: &str) -> Result<Comparison, String> {
    rows_of(&scenario(script))
}

fn rows_of(scenario: &Scenario) -> Result<Comparison, String> {
    let defaults = Vec::from_iter(COMPARED_PROTOCOLS.iter().map(|id| find(id).expect(id)));
    Comparison::new(scenario, &defaults, Language::English)
}

pub(crate) struct Compared {
    pub(crate) comparison: Comparison,
    pub(crate) results: Vec<RowResult>,
}

pub(crate) fn compare(script: &str) -> Compared {
    Compared::new(try_compare(script).expect(script))
}

pub(crate) fn compare_with_seed(script: &str, seed: u64) -> Compared {
    let mut scenario = scenario(script);
    scenario.setups_mut().for_each(|setup| setup.seed = seed);
    Compared::new(rows_of(&scenario).expect(script))
}

impl Compared {
    fn new(comparison: Comparison) -> Self {
        Self { results: comparison.rows.iter().map(RowRun::complete).collect(), comparison }
    }

    pub(crate) fn value(&self, row: usize, figure: Figure) -> Option<Value> {
        figure.value(&self.results[row], None)
    }

    /// A figure of all clients that must be a number.
    #[track_caller]
    pub(crate) fn number(&self, row: usize, figure: Figure) -> u64 {
        match self.value(row, figure) {
            Some(Value::Number(number)) => number,
            other => panic!("{figure:?} of row {row} is {other:?}"),
        }
    }

    /// A time of each region, in milliseconds.
    #[track_caller]
    pub(crate) fn by_region(&self, row: usize, figure: Figure) -> Vec<u64> {
        let result = &self.results[row];
        let times =
            (0..result.regions.len()).map(|region| match figure.value(result, Some(region)) {
                Some(Value::Number(time)) => time / MILLISECOND,
                other => panic!("{figure:?} of row {row} is {other:?}"),
            });
        times.collect()
    }

    pub(crate) fn names(&self) -> String {
        let rows = self.comparison.rows.iter();
        Vec::from_iter(rows.map(|row| row.name(Language::English))).join(", ")
    }

    pub(crate) fn table(&self) -> Table<'_> {
        let Self { comparison, results } = self;
        Table { comparison, results, spreads: &[], language: Language::English }
    }
}
