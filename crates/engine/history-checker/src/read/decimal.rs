//! Exact decimal numbers.
//!
//! An `f64` cannot distinguish two Unix timestamps that differ by a nanosecond, and rounding would
//! make consecutive operations look concurrent.

use std::fmt;

/// The largest supported exponent magnitude.
const EXPONENT_MAX: u32 = 40;

/// A non-negative decimal number. The derived `Ord` matches numeric order.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) struct Decimal {
    pub(super) whole: u64,
    /// The digits after the decimal point, without trailing zeros.
    fraction: Box<str>,
}

impl Decimal {
    /// Parses `12`, `12.50` or `1.25e1`.
    pub(super) fn parse(text: &str) -> Option<Self> {
        let (mantissa, exponent) = text.split_once(['e', 'E']).unwrap_or((text, "0"));
        let exponent =
            exponent.parse().ok().filter(|it: &i32| it.unsigned_abs() <= EXPONENT_MAX)?;
        let (whole, fraction) = mantissa.split_once('.').unwrap_or((mantissa, ""));
        let is_digits = |part: &str| part.bytes().all(|byte| byte.is_ascii_digit());
        if whole.is_empty() || !is_digits(whole) || !is_digits(fraction) {
            return None;
        }
        // Pad both sides with zeros, so that the decimal point can move in either direction.
        let padding = "0".repeat(exponent.unsigned_abs() as usize);
        let digits = [&padding, whole, fraction, &padding].concat();
        let point = (padding.len() + whole.len()).checked_add_signed(exponent as isize)?;
        let (whole, fraction) = digits.split_at_checked(point)?;
        Some(Self { whole: whole.parse().ok()?, fraction: fraction.trim_end_matches('0').into() })
    }

    pub(super) fn is_whole(&self) -> bool {
        self.fraction.is_empty()
    }
}

impl From<u64> for Decimal {
    fn from(whole: u64) -> Self {
        Self { whole, fraction: Box::default() }
    }
}

impl fmt::Display for Decimal {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let point = if self.is_whole() { "" } else { "." };
        write!(out, "{}{point}{}", self.whole, self.fraction)
    }
}

#[cfg(test)]
mod tests {
    use super::Decimal;

    #[test]
    fn parsing_is_exact_and_ordered() {
        let ascending = [
            ("0.0", "0"),
            ("1.1920928955078125e-06", "0.0000011920928955078125"),
            ("0.09", "0.09"),
            ("0.10", "0.1"),
            ("1.25E+1", "12.5"),
            ("1e3", "1000"),
            ("1718000000.000000001", "1718000000.000000001"),
            ("1718000000.000000002", "1718000000.000000002"),
        ];
        let parsed = ascending.map(|(text, _)| Decimal::parse(text).expect(text));
        assert!(parsed.is_sorted_by(|earlier, later| earlier < later));
        assert_eq!(parsed.map(|it| it.to_string()), ascending.map(|(_, shown)| shown));
        for invalid in ["", ".", "-1", "1.2.3", "1e", "1e99", "1e30", "1.é", "1e-2147483648"] {
            assert_eq!(Decimal::parse(invalid), None, "{invalid}");
        }
    }
}
