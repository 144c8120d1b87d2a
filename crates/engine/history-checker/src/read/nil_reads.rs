//! Reads that return `nil`. Here, `nil` means that the register is empty. The register models of
//! Knossos treat it as an unknown result, so they accept a read that misses a write.

use quorate_core::text;

use super::{AnyHistory, ParsedHistory, ReadError};
use crate::history::{Call, History};
use crate::model::{Access, ReadResults, RegisterOutput, Transaction};

impl ParsedHistory {
    /// Lets every read of `nil` match any value. Fails unless the model is a register model.
    pub fn ignore_nil_reads(&mut self) -> Result<(), ReadError> {
        let positions = 0..self.operations;
        self.summary.ignored_nil_reads += positions.map(|it| self.nil_reads(it)).sum::<usize>();
        match &mut self.history {
            AnyHistory::Register(model, history) => {
                let nil = RegisterOutput::Value(model.symbols.get("nil"));
                edit_calls(history, |call| call.output = call.output.filter(|it| *it != nil));
            }
            AnyHistory::Registers(model, history) => {
                edit_calls(history, |call| remove_reads(call, model.symbols.get("nil")));
            }
            _ => {
                return Err(ReadError::new(
                    0,
                    text!(
                        "this model cannot ignore nil reads\nuse register, cas-register or \
                         multi-register"
                    ),
                    "",
                ));
            }
        }
        Ok(())
    }

    /// The number of times that the call at `position` read `nil` from a register.
    pub(crate) fn nil_reads(&self, position: usize) -> usize {
        match &self.history {
            AnyHistory::Register(model, history) => {
                let output = history.calls().get(position).and_then(|call| call.output);
                usize::from(output == Some(RegisterOutput::Value(model.symbols.get("nil"))))
            }
            AnyHistory::Registers(model, history) => {
                let results = history.calls().get(position).and_then(|call| call.output.as_ref());
                results.into_iter().flatten().filter(|it| **it == model.symbols.get("nil")).count()
            }
            _ => 0,
        }
    }
}

fn edit_calls<I: Clone, O: Clone>(history: &mut History<I, O>, edit: impl FnMut(&mut Call<I, O>)) {
    let mut calls = history.calls().to_vec();
    calls.iter_mut().for_each(edit);
    *history = History::new(calls).with_failed(history.failed().to_vec());
}

/// Removes the reads of `nil` from a transaction, so that its other reads are still checked.
fn remove_reads(call: &mut Call<(u32, Transaction), ReadResults>, nil: Option<i64>) {
    let Some(results) = call.output.as_mut().filter(|it| it.contains(&nil)) else { return };
    // A transaction needs at least one step to identify its group of registers.
    if results.iter().all(|result| *result == nil) {
        call.output = None;
        return;
    }
    let mut remaining = results.iter();
    let is_kept =
        |step: &Access| matches!(step, Access::Write(..)) || remaining.next() != Some(&nil);
    call.input.1 = call.input.1.iter().copied().filter(is_kept).collect();
    results.retain(|result| *result != nil);
}
