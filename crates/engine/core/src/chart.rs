//! Chart data, independent of colors and layout.
//!
//! Experiments produce a [`Chart`], and renderers draw it without depending on the experiment.

use crate::StableHash;
use crate::text::{Phrase, Text};

/// A line or scatter chart.
#[derive(Clone, PartialEq, Debug)]
pub struct Chart {
    /// The title.
    pub title: Text,
    /// The horizontal axis.
    pub x_axis: Axis,
    /// The vertical axis.
    pub y_axis: Axis,
    /// The series, in drawing order.
    pub series: Vec<Series>,
}

/// A chart axis.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Axis {
    /// The axis label.
    pub label: &'static Phrase<0>,
    /// The unit appended to tick labels. Empty for dimensionless values.
    pub unit: &'static str,
    /// The scale.
    pub scale: Scale,
    /// The minimum and maximum values. If `None`, they are derived from the data.
    pub bounds: Option<(f64, f64)>,
}

/// The scale of an axis.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Scale {
    /// A linear scale.
    Linear,
    /// A logarithmic scale, which can show only positive values.
    Logarithmic,
}

/// A data series.
#[derive(Clone, PartialEq, Debug)]
pub struct Series {
    /// The name.
    pub name: Text,
    /// The source of the data.
    pub origin: Origin,
    /// The line style.
    pub stroke: Stroke,
    /// The color group. Series in the same group describe the same quantity and share a color.
    pub group: usize,
    /// The points, from left to right.
    pub points: Vec<(f64, f64)>,
}

/// The data source of a series.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, StableHash, Debug)]
pub enum Origin {
    /// Measured by Quorate.
    Measured,
    /// Taken from a publication.
    Published,
    /// Computed from a formula.
    Formula,
}

/// The line style of a series.
#[derive(Clone, Copy, PartialEq, Eq, StableHash, Debug)]
pub enum Stroke {
    /// A step function: each value stays constant until the next point.
    Steps,
    /// Straight lines between points.
    Straight,
    /// Points only.
    Dots,
}

/// Returns the points of the empirical cumulative distribution function.
///
/// `values` must be sorted. If `total` exceeds `values.len()`, the remaining samples are treated as
/// larger than all values, and the curve ends below 1.
#[must_use]
pub fn empirical_cdf(values: &[f64], total: usize) -> Vec<(f64, f64)> {
    let total = total.max(values.len()).max(1) as f64;
    let mut points: Vec<(f64, f64)> = Vec::with_capacity(values.len() + 1);
    points.extend(values.first().map(|first| (*first, 0.0)));
    for (index, value) in values.iter().enumerate() {
        let fraction = (index + 1) as f64 / total;
        match points.last_mut() {
            Some(last) if last.0 == *value && index > 0 => last.1 = fraction,
            _ => points.push((*value, fraction)),
        }
    }
    points
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cdf_steps_at_each_value() {
        let expected = [(1.0, 0.0), (1.0, 0.25), (2.0, 0.75), (4.0, 1.0)];
        assert_eq!(empirical_cdf(&[1.0, 2.0, 2.0, 4.0], 4), expected);
        assert_eq!(empirical_cdf(&[3.0], 4), [(3.0, 0.0), (3.0, 0.25)]);
        assert_eq!(empirical_cdf(&[], 4), []);
    }
}
