//! Meters the work done by one function call.
//!
//! Rhai's operation count ignores the amount of data that an operation processes. The meter adds
//! two costs:
//!
//! - **Copies.** The instrumented source reports each value that it copies or creates, and our
//!   built-in functions report the data that they process.
//! - **Data in scope.** Many operations traverse a variable to check its size, or scan a string.
//!   The meter therefore measures the variables periodically and scales the cost of each operation
//!   by their size. The intervals are pseudorandom and seeded from the source, so a script cannot
//!   easily evade a measurement.

use std::cell::{Cell, RefCell};

use quorate_core::{CompactSort, Digest};
use rhai::{Dynamic, EvalContext};

use crate::diagnostic::{Localized, localized};
use crate::limits::{
    NESTING_COST_MAX, SCOPE_VALUES_MAX, TEMPORARY_DEPTH_MAX, VALUES_PER_OPERATION,
};
use crate::value::{Size, too_deep, too_large};

/// The mean number of operations between measurements when the scope is small. Most handlers finish
/// before the first measurement.
const MEASUREMENT_INTERVAL: u64 = 256;
/// Every `BYTES_PER_VALUE` bytes of a string count as one additional value.
const BYTES_PER_VALUE: u64 = 32;
/// Strings of at least this length increase the cost of every operation.
const LONG_STRING_BYTES: usize = 1_024;
/// The cost of copying an integer or a Boolean. An operation costs [`VALUES_PER_OPERATION`].
const SCALAR_COST: u64 = VALUES_PER_OPERATION / 10;
/// The cost of copying an array, a string or a request, excluding its contents.
const ALLOCATION_COST: u64 = VALUES_PER_OPERATION / 3;
/// The cost of copying a map, excluding its contents.
const MAP_COST: u64 = VALUES_PER_OPERATION;
/// The cost of copying a byte of a string.
const BYTE_COST: u64 = 2;
/// The extra cost of an operation, per byte of the longest string.
const SCANNED_BYTE_COST: u64 = 4;
/// The list of executed lines is deduplicated when it reaches this length.
const LINES_MAX: usize = 8_192;

/// The resources that a call may use.
#[derive(Clone, Copy)]
pub(crate) struct Budget {
    /// The operation limit.
    pub(crate) operations: u64,
    /// The number of operations already charged to this call, including earlier executions if the
    /// call is being rerun.
    pub(crate) used: u64,
    /// The size of the arguments, the constants and `this`.
    pub(crate) size: Size,
    /// The seed for the measurement intervals.
    pub(crate) seed: u64,
}

#[derive(Default)]
pub(super) struct Meter {
    /// The accumulated cost. The base cost of an operation is [`VALUES_PER_OPERATION`].
    work: Cell<u64>,
    work_max: Cell<u64>,
    /// The part of `work` that was spent on copying values other than integers.
    copy_work: Cell<u64>,
    /// The largest number of values seen in scope.
    values: Cell<u64>,
    /// The cost of scanning the longest string seen.
    string_cost: Cell<u64>,
    /// The number of operations until the next measurement.
    countdown: Cell<u64>,
    rng_state: Cell<u64>,
    /// A bit set of the call stack levels whose variables must be measured. They are measured on
    /// the next variable access at that level.
    due_levels: Cell<u64>,
    is_stopped: Cell<bool>,
    failure: RefCell<Option<Localized>>,
    lines: RefCell<Vec<u32>>,
    /// The call level and cumulative nesting cost of each function on the call stack.
    frames: RefCell<Vec<(usize, u32)>>,
}

impl Meter {
    pub(super) fn start(&self, budget: Budget) {
        self.work.set(budget.used * VALUES_PER_OPERATION);
        self.work_max.set(budget.operations * VALUES_PER_OPERATION);
        self.values.set(budget.size.values as u64);
        self.copy_work.set(0);
        self.string_cost.set(0);
        self.note_string(budget.size.longest_string);
        self.countdown.set(MEASUREMENT_INTERVAL + self.values.get());
        self.rng_state.set(budget.seed);
        self.due_levels.set(0);
        self.is_stopped.set(false);
        self.frames.borrow_mut().clear();
        self.lines.replace(Vec::with_capacity(32));
    }

    /// Returns the failure reason (if any), the weighted operation count and the executed lines.
    pub(super) fn finish(&self) -> (Option<Localized>, u64, Vec<u32>) {
        (self.failure.take(), self.work.get() / VALUES_PER_OPERATION, self.lines.take())
    }

    /// The part of the weighted operation count that was spent on copies.
    pub(super) const fn copy_operations(&self) -> u64 {
        self.copy_work.get() / VALUES_PER_OPERATION
    }

    /// Charges for one operation. Returns false if the script must stop.
    #[inline]
    pub(super) fn count_operation(&self) -> bool {
        self.charge(VALUES_PER_OPERATION + self.values.get() + self.string_cost.get());
        self.countdown.set(self.countdown.get() - 1);
        if self.countdown.get() == 0 {
            self.rng_state.set(Digest::of(&self.rng_state.get()));
            // Larger scopes take longer to measure, so measure them less often.
            let interval = MEASUREMENT_INTERVAL + self.values.get();
            self.countdown.set(1 + self.rng_state.get() % (2 * interval));
            self.due_levels.set(u64::MAX);
        }
        if self.work.get() > self.work_max.get() {
            self.stop_over_budget();
        }
        !self.is_stopped.get()
    }

    #[cold]
    fn stop_over_budget(&self) {
        let max = self.work_max.get() / VALUES_PER_OPERATION;
        self.stop(
            localized!(
                "the call exceeded the limit of {max} operations; check for an infinite loop"
            )
            .over_budget(),
        );
    }

    fn charge(&self, cost: u64) {
        self.work.set(self.work.get() + cost);
    }

    /// Adds the cost of copying `value`. Fails if the value is nested too deeply.
    pub(super) fn charge_copy(&self, value: &Dynamic) -> Result<(), Localized> {
        self.charge_copies(value, 1)
    }

    /// Adds the cost of copying `value` `count` times.
    pub(super) fn charge_copies(&self, value: &Dynamic, count: u64) -> Result<(), Localized> {
        if value.is_int() {
            self.charge(count * SCALAR_COST);
            return Ok(());
        }
        let weight = Weight::of(value)?;
        self.charge(count * weight.cost);
        self.copy_work.set(self.copy_work.get() + count * weight.cost);
        self.note_string(weight.longest_string);
        self.update_max_values(weight.values);
        Ok(())
    }

    /// Adds the cost of comparing or moving `count` elements.
    pub(super) fn charge_elements(&self, count: usize) {
        self.charge(count as u64 * SCALAR_COST);
    }

    /// Records the length of a string that the script can access.
    pub(super) fn note_string(&self, bytes: usize) {
        if bytes >= LONG_STRING_BYTES {
            self.string_cost.set(self.string_cost.get().max(bytes as u64 * SCANNED_BYTE_COST));
        }
    }

    fn update_max_values(&self, values: u64) {
        self.values.set(self.values.get().max(values));
    }

    /// Records the number of values that a function has produced or processed.
    pub(super) fn note_values(&self, values: u64) {
        let increase = values.saturating_sub(self.values.get());
        self.update_max_values(values);
        // The data may have been in scope since the previous measurement, so charge for the whole
        // interval.
        self.charge(increase * MEASUREMENT_INTERVAL);
    }

    /// Stops the script at its next operation. If this is called more than once, the first reason
    /// is kept.
    pub(super) fn stop(&self, reason: Localized) {
        self.is_stopped.set(true);
        self.failure.borrow_mut().get_or_insert(reason);
    }

    /// The line of the current statement.
    pub(super) fn line(&self) -> u32 {
        self.lines.borrow().last().copied().unwrap_or(0)
    }

    pub(super) fn enter_line(&self, line: u32) {
        let mut lines = self.lines.borrow_mut();
        if lines.len() == lines.capacity() && lines.len() >= LINES_MAX {
            lines.compact_sort_by(Ord::cmp);
            lines.dedup();
        }
        lines.push(line);
    }

    /// Records that a statement runs at this call level. Fails if the stack could overflow.
    pub(super) fn enter_frame(&self, level: usize, cost: u32) -> Result<(), Localized> {
        let mut frames = self.frames.borrow_mut();
        while frames.pop_if(|(existing, _)| *existing >= level).is_some() {}
        let total = frames.last().map_or(0, |(_, total)| *total) + cost;
        frames.push((level, total));
        (total <= NESTING_COST_MAX).then_some(()).ok_or_else(|| {
            localized!("there are too many nested calls; check for infinite recursion")
        })
    }

    #[inline]
    pub(super) fn measure_if_due(
        &self,
        frame: &EvalContext<'_, '_, '_, '_, '_, '_>,
    ) -> Result<(), Localized> {
        let level = 1 << frame.call_level().min(63);
        if self.due_levels.get() & level == 0 {
            return Ok(());
        }
        self.due_levels.set(self.due_levels.get() & !level);
        self.measure(frame)
    }

    #[cold]
    fn measure(&self, frame: &EvalContext<'_, '_, '_, '_, '_, '_>) -> Result<(), Localized> {
        let mut values = 0;
        for variable in frame.scope().iter_raw().map(|(.., it)| it).chain(frame.this_ptr()) {
            let weight = Weight::of(variable)?;
            values += weight.values;
            self.note_string(weight.longest_string);
        }
        self.note_values(values);
        if values > SCOPE_VALUES_MAX { Err(too_large()) } else { Ok(()) }
    }
}

/// Counts a value and its nested values. Fails if they are nested too deeply.
pub(super) fn count_values(value: &Dynamic) -> Result<u64, Localized> {
    Weight::of(value).map(|weight| weight.values)
}

/// The size of a Rhai value, and the cost of copying it.
#[derive(Default)]
struct Weight {
    values: u64,
    cost: u64,
    longest_string: usize,
}

impl Weight {
    fn of(value: &Dynamic) -> Result<Self, Localized> {
        let mut weight = Self::default();
        weight.add(value, TEMPORARY_DEPTH_MAX).map(|()| weight).ok_or_else(too_deep)
    }

    fn add(&mut self, value: &Dynamic, depth: usize) -> Option<()> {
        self.values += 1;
        // A failed conversion is much slower than a type test, because it builds a type name.
        if value.is_int() {
            self.cost += SCALAR_COST;
        } else if value.is_map()
            && let Ok(map) = value.as_map_ref()
        {
            self.cost += MAP_COST + map.len() as u64 * SCALAR_COST;
            map.values().try_for_each(|item| self.add(item, depth.checked_sub(1)?))?;
        } else if value.is_array()
            && let Ok(array) = value.as_array_ref()
        {
            self.cost += ALLOCATION_COST;
            array.iter().try_for_each(|item| self.add(item, depth.checked_sub(1)?))?;
        } else if value.is_string()
            && let Ok(text) = value.as_immutable_string_ref()
        {
            self.values += text.len() as u64 / BYTES_PER_VALUE;
            self.cost += ALLOCATION_COST + text.len() as u64 * BYTE_COST;
            self.longest_string = self.longest_string.max(text.len());
        } else {
            self.cost += if value.is_variant() { ALLOCATION_COST } else { SCALAR_COST };
        }
        Some(())
    }
}
