//! Validates times that are passed to the scripting API.

use quorate_core::Tick;
use quorate_core::time::MILLISECOND;
use quorate_scenario::limits::TIME_MAX;

/// The maximum time, in milliseconds.
const MILLISECONDS_MAX: Tick = TIME_MAX / MILLISECOND;

/// Converts milliseconds to ticks.
///
/// # Errors
/// Returns a message with the valid range if the value is missing, NaN or out of range.
pub(crate) fn ticks_from_ms(milliseconds: Option<f64>) -> Result<Tick, String> {
    let time = milliseconds.filter(|time| (0.0..=MILLISECONDS_MAX as f64).contains(time));
    let time = time.ok_or_else(|| format!("expected milliseconds from 0 to {MILLISECONDS_MAX}"))?;
    Ok((time * MILLISECOND as f64) as Tick)
}
