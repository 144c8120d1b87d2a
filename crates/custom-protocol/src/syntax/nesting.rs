//! Estimates the native stack usage of a script function.
//!
//! Rhai evaluates syntax trees recursively. It limits the tree depth and the call depth separately,
//! so a script that approaches both limits would overflow the web app's 1 MB stack.

use super::{Kind, Lexeme};

/// The cost of a function call or a pair of brackets. An operator costs 1.
const GROUP_COST: u32 = 2;

/// The code between a pair of brackets.
#[derive(Default)]
struct Group {
    /// The number of operators and keywords in the current element or statement. Each can add a
    /// level to the syntax tree.
    operator_count: u32,
    /// The maximum cost of any nested group in the current element or statement.
    nested_cost: u32,
    /// The maximum cost of any completed element or statement.
    cost: u32,
}

impl Group {
    fn finish_element(&mut self) {
        *self =
            Self { cost: self.cost.max(self.operator_count + self.nested_cost), ..Self::default() };
    }
}

/// Returns an upper bound on the syntax tree depth of a function body.
pub(super) fn nesting_cost(body: &[Lexeme]) -> u32 {
    let (mut enclosing, mut group) = (Vec::new(), Group::default());
    let mut previous = "";
    for lexeme in body {
        let is_word = matches!(lexeme.kind, Kind::Name | Kind::Keyword);
        if previous == "}" && is_word && !matches!(lexeme.token_text(), "else" | "in" | "!in") {
            group.finish_element();
        }
        previous = lexeme.token_text();
        match lexeme.token_text() {
            "{" | "#{" | "(" | "[" | "?[" => {
                group.operator_count += 1;
                enclosing.push(std::mem::take(&mut group));
            }
            "}" | ")" | "]" => {
                group.finish_element();
                let cost = group.cost + GROUP_COST;
                group = enclosing.pop().unwrap_or_default();
                group.nested_cost = group.nested_cost.max(cost);
            }
            "," | ";" | "=>" => group.finish_element(),
            _ => {
                group.operator_count +=
                    u32::from(matches!(lexeme.kind, Kind::Symbol | Kind::Keyword));
            }
        }
    }
    group.nested_cost + GROUP_COST
}
