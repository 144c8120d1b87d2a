//! Parses transactions over multiple registers.

use super::names::Names;
use super::value::Value;
use crate::model::{Access, ReadResults, Registers, Symbols, Transaction};

/// The registers that transactions access. Registers accessed by the same transaction belong to the
/// same group.
#[derive(Default)]
pub(super) struct TransactionParser {
    names: Names,
    /// The parent of each register in a union-find forest. Each root represents a group.
    parents: Vec<u32>,
}

impl TransactionParser {
    /// Parses `[[:r REGISTER nil] [:w REGISTER VALUE] ...]` into its steps and read results.
    /// Returns `None` for any other form.
    pub(super) fn read(
        &mut self,
        value: &Value<'_>,
        symbols: &mut Symbols,
    ) -> Option<(Transaction, ReadResults)> {
        let mut results = Vec::new();
        let steps = value.list()?.iter().map(|step| {
            let (name, register, value) = match step.list()? {
                [name, register] => (name, register, None),
                [name, register, value] => (name, register, Some(value)),
                _ => return None,
            };
            let register = self.register(&register.label());
            match name.name()? {
                "r" | "read" => {
                    results.push(Some(match value {
                        None => symbols.nil(),
                        Some(value) => value.code(symbols),
                    }));
                    Some(Access::Read(register))
                }
                "w" | "write" => Some(Access::Write(register, value?.code(symbols))),
                _ => None,
            }
        });
        let steps: Transaction = steps.collect::<Option<_>>()?;
        for (left, right) in steps.iter().zip(steps.iter().skip(1)) {
            let (left, right) = (self.find_root(left.register()), self.find_root(right.register()));
            self.parents[left as usize] = right;
        }
        Some((steps, results))
    }

    fn register(&mut self, name: &str) -> u32 {
        let register = self.names.id(name);
        if register as usize == self.parents.len() {
            self.parents.push(register);
        }
        register
    }

    /// Returns the root of a register's group, compressing the path.
    fn find_root(&mut self, mut register: u32) -> u32 {
        loop {
            let parent = self.parents[register as usize];
            if parent == register {
                return register;
            }
            self.parents[register as usize] = self.parents[parent as usize];
            register = parent;
        }
    }

    /// Builds the model for these registers.
    pub(super) fn finish(mut self, symbols: &mut Symbols) -> Registers {
        let groups =
            (0..self.parents.len() as u32).map(|register| self.find_root(register)).collect();
        Registers { start: Some(symbols.nil()), names: self.names.into_list().into(), groups }
    }
}

/// Returns the name and value of each step, if `value` is a transaction.
fn steps<'b, 'a>(value: &'b Value<'a>) -> impl Iterator<Item = (&'b str, Option<&'b Value<'a>>)> {
    let steps = value.list().unwrap_or_default().iter().filter_map(Value::list);
    steps.filter_map(|step| Some((step.first()?.name()?, step.get(2))))
}

/// Returns the value of each read step, or `None` for a step that omits it.
fn reads<'b, 'a>(value: &'b Value<'a>) -> impl Iterator<Item = Option<&'b Value<'a>>> {
    steps(value).filter(|(name, _)| ["r", "read"].contains(name)).map(|(_, value)| value)
}

pub(super) fn has_reads(value: &Value<'_>) -> bool {
    reads(value).next().is_some()
}

/// True if a read step has a value other than nil.
pub(super) fn has_results(value: &Value<'_>) -> bool {
    reads(value).flatten().any(|result| !result.is_nil())
}

/// True for a transaction of Elle's list-append workload.
pub(super) fn is_list_append(value: &Value<'_>) -> bool {
    steps(value).any(|(name, _)| name == "append")
}
