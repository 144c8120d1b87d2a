//! Measures runs, and decides whether two sets of measurements agree.

use std::collections::BTreeSet;

use serde::Deserialize;

use super::timeline::{Event, Timeline};

pub(super) const TOLERANCE_PERCENT: u64 = 10;
/// The minimum tolerance for times. Real servers need CPU time, whereas simulated nodes do not.
pub(super) const TOLERANCE_MILLISECONDS: u64 = 300;

/// Selects events and reduces them to one value per run.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Query {
    pub measure: Measure,
    nodes: String,
    /// The kind of event, optionally followed by the accepted values: `ring AB|ABC`.
    event: String,
    /// The start of the measurement, in seconds.
    from: u64,
}

#[derive(Clone, Copy, PartialEq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(super) enum Measure {
    /// Whether any of the nodes reports the event.
    Occurs,
    /// The number of events.
    Count,
    /// The time until one of the nodes reports the event.
    First,
    /// The time until all of the nodes have reported the event.
    All,
    /// The distinct values of the nodes' last events.
    Last,
}

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Value {
    Number(u64),
    Text(String),
    Yes,
    No,
    NotObserved,
}

impl Query {
    pub(super) fn kind(&self) -> &str {
        self.event.split(' ').next().unwrap_or_default()
    }

    pub(super) fn sample(&self, runs: &[Timeline]) -> Sample {
        Sample::new(runs.iter().map(|run| self.evaluate(run)))
    }

    fn matches(&self, event: &Event) -> bool {
        let values = self.event.split_once(' ').map(|(_, values)| values);
        event.milliseconds >= self.from * 1000
            && self.nodes.contains(event.node)
            && event.kind == self.kind()
            && values.is_none_or(|values| values.split('|').any(|value| value == event.value))
    }

    fn evaluate(&self, run: &[Event]) -> Value {
        let events: Vec<&Event> = run.iter().filter(|event| self.matches(event)).collect();
        let by_node = self.nodes.chars().map(|id| events.iter().filter(move |it| it.node == id));
        let elapsed = |event: &&Event| Value::Number(event.milliseconds - self.from * 1000);
        let value = match self.measure {
            Measure::Occurs => Some(if events.is_empty() { Value::No } else { Value::Yes }),
            Measure::Count => Some(Value::Number(events.len() as u64)),
            Measure::First => events.first().map(elapsed),
            Measure::All => {
                let times: Option<Vec<_>> = by_node.map(|mut it| it.next().map(elapsed)).collect();
                times.and_then(|times| times.into_iter().max())
            }
            Measure::Last => {
                let values: Option<BTreeSet<_>> =
                    by_node.map(|mut it| Some(it.next_back()?.value.as_str())).collect();
                values.map(|values| Value::Text(Vec::from_iter(values).join("/")))
            }
        };
        value.unwrap_or(Value::NotObserved)
    }
}

/// The results of one query over several runs. Both lists are sorted.
#[derive(Default, Debug)]
pub(super) struct Sample {
    pub numbers: Vec<u64>,
    /// The results that are not numbers.
    pub outcomes: Vec<Value>,
}

impl Sample {
    fn new(values: impl IntoIterator<Item = Value>) -> Self {
        let mut sample = Self::default();
        for value in values {
            match value {
                Value::Number(number) => sample.numbers.push(number),
                outcome => sample.outcomes.push(outcome),
            }
        }
        sample.numbers.sort_unstable();
        sample.outcomes.sort();
        sample
    }

    /// True if the samples contain the same outcomes, and each median is within the tolerance of
    /// the other sample's range. Extremes are not compared, because they depend on the sample size.
    pub(super) fn agrees_with(&self, other: &Self, measure: Measure) -> bool {
        BTreeSet::from_iter(&self.outcomes) == BTreeSet::from_iter(&other.outcomes)
            && self.covers_median_of(other, measure)
            && other.covers_median_of(self, measure)
    }

    fn covers_median_of(&self, other: &Self, measure: Measure) -> bool {
        let Some(&median) = other.numbers.get(other.numbers.len() / 2) else { return true };
        let minimum = if measure == Measure::Count { 0 } else { TOLERANCE_MILLISECONDS };
        let tolerance = minimum.max(median * TOLERANCE_PERCENT / 100);
        self.range()
            .is_some_and(|(low, high)| median.clamp(low, high).abs_diff(median) <= tolerance)
    }

    pub(super) fn range(&self) -> Option<(u64, u64)> {
        Some((*self.numbers.first()?, *self.numbers.last()?))
    }
}

#[test]
fn queries_select_by_time_node_and_value() {
    let run = ["900 A ring AB", "1200 B ring AB", "1500 A ring AB", "1700 A ring A"]
        .map(|line| Event::try_from(line.to_owned()).unwrap());
    for (measure, nodes, event, expected) in [
        (Measure::First, "AB", "ring", Value::Number(200)),
        (Measure::All, "AB", "ring", Value::Number(500)),
        (Measure::All, "ABC", "ring", Value::NotObserved),
        (Measure::Count, "A", "ring A|AB", Value::Number(2)),
        (Measure::Occurs, "B", "ring A", Value::No),
        (Measure::Last, "AB", "ring", Value::Text("A/AB".to_owned())),
    ] {
        let query = Query { measure, nodes: nodes.to_owned(), event: event.to_owned(), from: 1 };
        assert_eq!(query.evaluate(&run), expected, "{nodes} {event}");
    }
}

#[test]
fn agreement_ends_at_the_tolerance() {
    let sample = |numbers: &[u64]| Sample::new(numbers.iter().copied().map(Value::Number));
    let agree = |one, other, measure| sample(&[one]).agrees_with(&sample(&[other]), measure);
    assert!(agree(100, 400, Measure::First) && !agree(100, 401, Measure::First));
    assert!(agree(5000, 5500, Measure::All) && !agree(5000, 5501, Measure::All));
    assert!(agree(50, 55, Measure::Count) && !agree(50, 56, Measure::Count));

    let narrow = sample(&[100]);
    assert!(!sample(&[100, 900, 900]).agrees_with(&narrow, Measure::First));
    let incomplete = Sample::new([Value::Number(100), Value::NotObserved]);
    assert!(!incomplete.agrees_with(&narrow, Measure::First));
}
