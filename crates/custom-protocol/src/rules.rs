//! The rules that a script fires without declaring them.

use quorate_core::RuleInfo;

quorate_core::rules! {
    ASKS(node, question) from "" = "{node} must choose: {question}";
    CHOOSES(node, option) from "" = "{node} chooses “{option}”";
    PRINTS(node, text, line) from "" =
        "{node} prints “{text}” (line {line})";
    CHANGES_ROLE(node, role) from "" = "{node} becomes {role}";
    BECOMES_LEADER(node, role) from "" marks Election = "{node} becomes {role}";
}

/// True for a rule that only a script with prompts has.
pub(crate) fn needs_prompts(rule: &RuleInfo) -> bool {
    [ASKS.info(), CHOOSES.info()].contains(&rule)
}
