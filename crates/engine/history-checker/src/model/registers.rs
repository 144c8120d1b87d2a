//! Multiple registers with transactions.

use std::rc::Rc;

use quorate_core::{SortedMap, StableHash};

use super::{Model, Symbols, format_call};

/// Numeric registers that transactions read and write atomically.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Registers {
    /// The value of each register before the first write.
    pub start: Option<i64>,
    /// The register names, indexed by ID.
    pub names: Rc<[String]>,
    /// The group of each register. Registers that are accessed by the same transaction are in the
    /// same group, and groups are checked independently. If this list is empty, all registers form
    /// one group.
    pub groups: Rc<[u32]>,
}

/// A step of a transaction.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, StableHash, Debug)]
pub enum Access {
    /// Reads a register.
    Read(u32),
    /// Writes a value to a register.
    Write(u32, i64),
}

/// The steps of a transaction, in order.
pub type Transaction = Rc<[Access]>;

/// The values that a transaction read, in order.
pub type ReadResults = Vec<Option<i64>>;

impl Access {
    /// The register being accessed.
    #[must_use]
    pub const fn register(self) -> u32 {
        let (Self::Read(register) | Self::Write(register, _)) = self;
        register
    }
}

impl Registers {
    pub(crate) fn name(&self, register: u32) -> &str {
        self.names.get(register as usize).map_or("", String::as_str)
    }

    fn group(&self, register: u32) -> u32 {
        self.groups.get(register as usize).copied().unwrap_or(0)
    }
}

impl Model for Registers {
    type Input = Transaction;
    type Output = ReadResults;
    /// The values of the registers written so far.
    type State = SortedMap<u32, i64>;
    /// A group ID.
    type Key = u32;

    fn initial_state(&self) -> Self::State {
        SortedMap::new()
    }

    fn apply(&self, state: &Self::State, input: &Transaction) -> (Self::State, Self::Output) {
        let mut after = state.clone();
        let mut read_results = Vec::new();
        for access in input.iter() {
            match *access {
                Access::Read(register) => {
                    read_results.push(after.get(&register).copied().or(self.start));
                }
                Access::Write(register, value) => {
                    after.insert(register, value);
                }
            }
        }
        (after, read_results)
    }

    fn key(&self, input: &Transaction) -> u32 {
        input.first().map_or(0, |access| self.group(access.register()))
    }

    fn is_read_only(&self, input: &Transaction, _output: Option<&Self::Output>) -> bool {
        input.iter().all(|access| matches!(access, Access::Read(_)))
    }

    fn format(&self, input: &Transaction, output: Option<&Self::Output>) -> String {
        self.format_with("", &Symbols::default(), input, output)
    }

    fn format_with(
        &self,
        _name: &str,
        symbols: &Symbols,
        input: &Transaction,
        output: Option<&Self::Output>,
    ) -> String {
        let mut read_results = output.into_iter().flatten();
        let step = |access: &Access| match *access {
            Access::Read(register) => {
                let result = read_results.next().map(|it| symbols.format_or_nil(*it));
                format_call(format!("read {}", self.name(register)), result)
            }
            Access::Write(register, value) => {
                format!("write {} {}", self.name(register), symbols.format_value(value))
            }
        };
        let steps: Vec<_> = input.iter().map(step).collect();
        // Without a read, nothing else would show that the transaction completed.
        let is_write_only = output.is_some_and(Vec::is_empty);
        format_call(steps.join(", "), is_write_only.then(|| "ok".to_owned()))
    }

    /// Lists the registers in a group, or returns an empty string if there is only one group.
    fn format_key(&self, group: &u32) -> String {
        if self.groups.iter().all(|other| other == group) {
            return String::new();
        }
        let members =
            self.names.iter().zip(self.groups.iter()).filter(|(_, other)| *other == group);
        members.map(|(name, _)| name.as_str()).collect::<Vec<_>>().join(" ")
    }

    fn heap_size(&self, state: &Self::State) -> usize {
        size_of::<(u32, i64)>() * state.len()
    }
}
