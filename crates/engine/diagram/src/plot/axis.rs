//! Axis layout: range, ticks, and the mapping from values to coordinates.

use quorate_core::text::format_decimal;
use quorate_core::{Axis, Scale};

/// A tick on an axis.
#[derive(Clone, PartialEq, Debug)]
pub struct PlotTick {
    /// The coordinate along the axis.
    pub at: f64,
    /// The value, in the unit of the axis.
    pub value: f64,
    /// The tick label.
    pub label: String,
}

/// Maps a value range to a coordinate range.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct AxisScale {
    scale: Scale,
    /// The value range.
    min: f64,
    max: f64,
    /// The coordinate range.
    from: f64,
    to: f64,
}

/// The maximum number of tick intervals on an axis.
const INTERVALS_MAX: usize = 8;

impl AxisScale {
    /// Fits an axis to the values. The range is extended to round numbers, unless `axis` specifies
    /// explicit bounds.
    #[must_use]
    pub fn new(axis: &Axis, numbers: impl Iterator<Item = f64>, from: f64, to: f64) -> Self {
        let scale = axis.scale;
        let fits = |number: &f64| number.is_finite() && (scale == Scale::Linear || *number > 0.0);
        let span = numbers.filter(fits).fold(None, |span: Option<(f64, f64)>, number| {
            let (min, max) = span.unwrap_or((number, number));
            Some((min.min(number), max.max(number)))
        });
        let explicit_bounds = axis.bounds.filter(|(min, max)| fits(min) && fits(max) && min < max);
        let (min, max) = explicit_bounds.unwrap_or_else(|| {
            let (min, max) = span.unwrap_or((1.0, 1.0));
            match scale {
                Scale::Linear => round_bounds(min, max),
                Scale::Logarithmic => {
                    let down = round_below(min);
                    (down, round_above(max).max(down * 2.0))
                }
            }
        });
        Self { scale, min, max, from, to }
    }

    /// The coordinate of a value, or `None` if the scale cannot represent it.
    #[must_use]
    pub fn coordinate(&self, number: f64) -> Option<f64> {
        let fraction = match self.scale {
            Scale::Linear => (number - self.min) / (self.max - self.min),
            Scale::Logarithmic if number > 0.0 => {
                let (first, last) = (libm::log10(self.min), libm::log10(self.max));
                (libm::log10(number) - first) / (last - first)
            }
            Scale::Logarithmic => return None,
        };
        let clamped = fraction.is_finite().then(|| fraction.clamp(0.0, 1.0))?;
        Some(self.from + (self.to - self.from) * clamped)
    }

    /// The value range.
    pub(crate) const fn bounds(&self) -> (f64, f64) {
        (self.min, self.max)
    }

    /// True if a value is within the axis range.
    #[must_use]
    pub fn contains(&self, number: f64) -> bool {
        (self.min..=self.max).contains(&number)
    }

    /// The ticks, in ascending order.
    #[must_use]
    pub fn ticks(&self) -> Vec<PlotTick> {
        let numbers = match self.scale {
            Scale::Linear => linear_ticks(self.min, self.max),
            Scale::Logarithmic => logarithmic_ticks(self.min, self.max),
        };
        let tick = |value| {
            Some(PlotTick { at: self.coordinate(value)?, value, label: format_number(value) })
        };
        numbers.into_iter().filter_map(tick).collect()
    }
}

/// Formats a number without unnecessary digits.
pub(crate) fn format_number(number: f64) -> String {
    let magnitude = number.abs();
    if magnitude.is_finite() && magnitude != 0.0 && !(0.001..1e7).contains(&magnitude) {
        let number = round_significant(number);
        let power = decimal_exponent(number);
        let digits = format_decimal(number / power_of_ten(power), 3);
        return format!("{}e{}", digits.trim_end_matches('0').trim_end_matches('.'), power as i32);
    }
    let mut decimals = 0;
    let mut unit = 1.0;
    while decimals < 6 && ((number / unit).round() * unit - number).abs() > magnitude * 1e-6 {
        decimals += 1;
        unit /= 10.0;
    }
    format_decimal(number, decimals)
}

/// Rounds a number to four significant digits.
pub(super) fn round_significant(number: f64) -> f64 {
    if number == 0.0 || !number.is_finite() {
        return number;
    }
    let unit = power_of_ten(decimal_exponent(number) - 3.0);
    (number / unit).round() * unit
}

/// The decimal exponent of a number.
fn decimal_exponent(number: f64) -> f64 {
    (libm::log10(number.abs()) + 1e-9).floor()
}

/// Returns 10 raised to an integer power, clamped to the range of `f64`.
fn power_of_ten(power: f64) -> f64 {
    let power = power.clamp(-307.0, 308.0);
    let magnitude = (0..power.abs() as u32).fold(1.0, |product, _| product * 10.0);
    if power < 0.0 { 1.0 / magnitude } else { magnitude }
}

/// Chooses a round tick interval for `span`: 1, 2 or 5 times a power of ten.
fn round_step(span: f64) -> f64 {
    let power = power_of_ten(decimal_exponent(span / INTERVALS_MAX as f64));
    let steps = [1.0, 2.0, 5.0, 10.0].map(|factor| factor * power);
    let fits = |step: &f64| span / step <= INTERVALS_MAX as f64;
    steps.into_iter().find(fits).unwrap_or(10.0 * power)
}

/// Extends a range to round bounds. If the range starts near zero, its lower bound becomes zero.
fn round_bounds(min: f64, max: f64) -> (f64, f64) {
    let min = if min > 0.0 && min < max * 0.6 { 0.0 } else { min };
    let span = max - min;
    let span = if span > 0.0 { span } else { max.abs().max(1.0) };
    let step = round_step(span);
    let (down, up) = ((min / step).floor() * step, (max / step).ceil() * step);
    if up > down { (down, up) } else { (down, down + step) }
}

fn linear_ticks(min: f64, max: f64) -> Vec<f64> {
    let step = round_step(max - min);
    let first = (min / step - 1e-9).ceil();
    let count = ((max - first * step) / step + 1e-9).floor().max(0.0) as usize;
    (0..=count.min(INTERVALS_MAX)).map(|index| (first + index as f64) * step).collect()
}

/// The mantissas of round numbers on a logarithmic axis.
const ROUND_MANTISSAS: [f64; 3] = [1.0, 2.0, 5.0];

/// The largest round number that is at most `number`.
fn round_below(number: f64) -> f64 {
    let power = power_of_ten(decimal_exponent(number));
    let fits = ROUND_MANTISSAS.into_iter().filter(|factor| factor * power <= number * (1.0 + 1e-9));
    fits.fold(power, |max, factor| max.max(factor * power))
}

/// The smallest round number that is at least `number`.
fn round_above(number: f64) -> f64 {
    let power = power_of_ten(decimal_exponent(number));
    let fits = ROUND_MANTISSAS.into_iter().find(|factor| factor * power >= number * (1.0 - 1e-9));
    fits.unwrap_or(10.0) * power
}

/// Returns ticks at powers of ten. For a narrow range, ticks at 2 and 5 times each power are added.
/// For a wide range, some powers are skipped.
fn logarithmic_ticks(min: f64, max: f64) -> Vec<f64> {
    let (first, last) = (libm::log10(min), libm::log10(max));
    let decades = (last - first).max(0.0);
    let factors: &[f64] = if decades <= 2.5 { &ROUND_MANTISSAS } else { &[1.0] };
    let stride = (decades / INTERVALS_MAX as f64).ceil().max(1.0);
    let mut ticks = Vec::new();
    let mut power = first.floor();
    while power <= last + 1e-9 {
        let inside = |number: &f64| *number >= min * 0.999_999 && *number <= max * 1.000_001;
        let marks = factors.iter().map(|factor| factor * power_of_ten(power));
        ticks.extend(marks.filter(inside));
        power += stride;
    }
    ticks
}

#[cfg(test)]
mod tests {

    use quorate_core::phrase;

    use super::*;

    fn axis_scale(scale: Scale, bounds: Option<(f64, f64)>, numbers: &[f64]) -> AxisScale {
        let axis = Axis { label: phrase!("name"), unit: "", scale, bounds };
        AxisScale::new(&axis, numbers.iter().copied(), 0.0, 100.0)
    }

    fn labels(axis_scale: AxisScale) -> String {
        axis_scale.ticks().into_iter().map(|tick| tick.label).collect::<Vec<_>>().join(" ")
    }

    #[test]
    fn bounds_and_ticks_are_round() {
        let linear = |numbers: &[f64]| labels(axis_scale(Scale::Linear, None, numbers));
        assert_eq!(linear(&[0.0, 1.0]), "0 0.2 0.4 0.6 0.8 1");
        assert_eq!(linear(&[107.0, 580.0]), "0 100 200 300 400 500 600");
        assert_eq!(linear(&[16.8, 17.7]), "16.8 17 17.2 17.4 17.6 17.8");
        assert_eq!(linear(&[-3.0, 4.0]), "-3 -2 -1 0 1 2 3 4");
        assert_eq!(linear(&[5.0]), "5 5.2 5.4 5.6 5.8 6");
        let logarithmic = |numbers: &[f64]| labels(axis_scale(Scale::Logarithmic, None, numbers));
        assert_eq!(logarithmic(&[106.0, 41_000.0]), "100 1000 10000");
        assert_eq!(logarithmic(&[250.0, 430.0]), "200 500");
        assert_eq!(logarithmic(&[0.0012, 0.18]), "0.001 0.002 0.005 0.01 0.02 0.05 0.1 0.2");
        assert_eq!(logarithmic(&[3.0, 40.0]), "2 5 10 20 50");
        assert_eq!(logarithmic(&[1e-6, 1.0]), "1e-6 1e-5 1e-4 0.001 0.01 0.1 1");
    }

    #[test]
    fn values_map_to_coordinates() {
        let linear = axis_scale(Scale::Linear, Some((0.0, 50.0)), &[]);
        assert_eq!(
            [0.0, 25.0, 60.0].map(|number| linear.coordinate(number)),
            [Some(0.0), Some(50.0), Some(100.0)]
        );
        let logarithmic = axis_scale(Scale::Logarithmic, Some((1.0, 100.0)), &[]);
        assert_eq!(
            [1.0, 10.0, 100.0, 0.0].map(|number| logarithmic.coordinate(number)),
            [Some(0.0), Some(50.0), Some(100.0), None]
        );
        assert_eq!(linear.coordinate(f64::NAN), None);
    }

    #[test]
    fn degenerate_input_still_has_bounds_and_ticks() {
        for scale in [Scale::Linear, Scale::Logarithmic] {
            for numbers in [&[][..], &[f64::NAN], &[0.0], &[-1.0], &[1e300], &[1e-300, 1e300]] {
                let axis_scale = axis_scale(scale, None, numbers);
                let count = axis_scale.ticks().len();
                assert!((1..=3 * INTERVALS_MAX).contains(&count), "{scale:?} {numbers:?}: {count}");
                let (from, to) =
                    (axis_scale.coordinate(axis_scale.min), axis_scale.coordinate(axis_scale.max));
                assert_eq!((from, to), (Some(0.0), Some(100.0)), "{scale:?} {numbers:?}");
            }
        }
    }
}
