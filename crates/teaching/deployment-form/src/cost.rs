//! The `cost` line: CPU time and bandwidth.

use quorate_core::time::MILLISECOND;
use quorate_core::{Language, Tick, tr};
use quorate_scenario::limits::{BANDWIDTH_MAX, CPU_COST_MAX, VALUE_BYTES_MAX};
use quorate_scenario::{parse_size, size};
use quorate_simulator::Costs;

use crate::design::Design;
use crate::values::{duration, time};
use crate::{Field, Refusal};

/// With this time for a message and for an entry, a leader saturates at a few thousand requests a
/// second, which the page can simulate quickly.
const FIRST_CPU_TIME: Tick = MILLISECOND / 10;

/// An argument of `cost`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum CostOption {
    /// The CPU time for a message.
    Message,
    /// The CPU time for an entry.
    Entry,
    /// The bytes per second of a node.
    Bandwidth,
    /// The bytes of a value.
    Value,
}

impl CostOption {
    /// All arguments, in the order of a script.
    pub const ALL: [Self; 4] = [Self::Message, Self::Entry, Self::Bandwidth, Self::Value];

    /// Its value as a script spells it. Unlimited bandwidth is empty.
    #[must_use]
    pub fn text(self, costs: Costs) -> String {
        match self {
            Self::Message => duration(costs.message),
            Self::Entry => duration(costs.entry),
            Self::Bandwidth => costs.bandwidth.map_or_default(size),
            Self::Value => size(costs.value),
        }
    }

    const fn keyword(self) -> &'static str {
        match self {
            Self::Message => "message",
            Self::Entry => "entry",
            Self::Bandwidth => "bandwidth",
            Self::Value => "value",
        }
    }
}

/// The action that sets these costs.
pub(crate) fn action(costs: Costs) -> String {
    let mut words = vec!["cost".to_owned()];
    for option in CostOption::ALL {
        let text = option.text(costs);
        // The action needs an argument, so the value is always stated.
        if option == CostOption::Value || text != option.text(Costs::default()) {
            words.push(format!("{} {text}", option.keyword()));
        }
    }
    words.join(" ")
}

fn read_cpu_time(text: &str, language: Language) -> Result<Tick, Refusal> {
    let text = text.replace(['µ', 'μ'], "u").replace(' ', "");
    match time(&text, "us") {
        Some(time @ ..=CPU_COST_MAX) => Ok(time),
        _ => Err(tr!(language, "Enter a time of at most 1s, such as 100us or 2ms.").into()),
    }
}

/// Reads a size in the spelling of a script, or as people write it: `2 KB`, `100 B`, `1 MB/s`.
fn read_size(text: &str) -> Option<u64> {
    let text = text.replace(' ', "").replace('K', "k");
    let text = text.strip_suffix("/s").unwrap_or(&text);
    parse_size(text).or_else(|| text.strip_suffix('B')?.parse().ok())
}

impl Design {
    pub(crate) fn has_costs(&self) -> bool {
        self.costs != Field::Value(None)
    }

    pub(crate) fn count_costs(&mut self, is_on: bool, language: Language) -> Result<(), Refusal> {
        let costs = self.costs.edit(language)?;
        if is_on {
            let first =
                Costs { message: FIRST_CPU_TIME, entry: FIRST_CPU_TIME, ..Costs::default() };
            costs.get_or_insert(first);
        } else {
            *costs = None;
            self.plot.retain(|figure| !figure.needs_cost());
        }
        Ok(())
    }

    pub(crate) fn set_cost(
        &mut self,
        option: CostOption,
        text: &str,
        language: Language,
    ) -> Result<(), Refusal> {
        let costs = self.costs.edit(language)?.get_or_insert_default();
        match option {
            CostOption::Message => costs.message = read_cpu_time(text, language)?,
            CostOption::Entry => costs.entry = read_cpu_time(text, language)?,
            CostOption::Bandwidth if text.trim().is_empty() => costs.bandwidth = None,
            CostOption::Bandwidth => {
                let Some(limit @ 1..=BANDWIDTH_MAX) = read_size(text) else {
                    let help = tr!(language, "Enter the bytes per second, such as 200kB or 125MB.");
                    return Err(help.into());
                };
                costs.bandwidth = Some(limit);
            }
            CostOption::Value => {
                let Some(bytes @ ..=VALUE_BYTES_MAX) = read_size(text) else {
                    let help = tr!(language, "Enter a size of at most 1MB, such as 100 or 2kB.");
                    return Err(help.into());
                };
                costs.value = bytes;
            }
        }
        Ok(())
    }
}
