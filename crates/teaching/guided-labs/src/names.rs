//! Adapts the schedules and the checker to a solution's own names.
//!
//! An action or a rule that names an unused timer, message type or field does nothing, which would
//! let a faulty solution pass. Such a name is therefore replaced, or else fails every test.

use quorate_core::AnyProtocol;
use quorate_custom_protocol::timer_and_message_names;
use quorate_simulator::Action;

const UNKNOWN_NAME: &str = include_str!("../labs/unknown_name.rhai");
/// How Raft's checker recognizes a pre-vote if the probe saw no complete election.
const ANY_FLAG: &str = r#"true in (msg + #{ "granted": false }).values()"#;
/// The variables and fields through which a checker reads a timer or a message's field.
const OWNERS: [&str; 4] = ["msg", "response", "timers", "timers_changed"];
/// A property is called for each event type that it mentions, so these cannot be substituted. The
/// properties that name a timer already mention `timer`.
const EVENT_TYPES: [&str; 8] =
    ["start", "crash", "receive", "send", "request", "arrive", "reply", "deliver"];

/// A name in a lab's instructions.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Name {
    Timer(&'static str),
    Field(&'static str),
    Message(&'static str),
}

impl Name {
    const fn text(self) -> &'static str {
        let (Self::Timer(text) | Self::Field(text) | Self::Message(text)) = self;
        text
    }
}

/// The differences between a solution's names and those of the instructions.
#[derive(Clone, Default)]
pub(crate) struct Names {
    aliases: Vec<(Name, String)>,
    /// The first name that the solution must use but does not.
    missing: Option<Name>,
    /// The Rhai condition that replaces [`ANY_FLAG`].
    pub(crate) pre_vote: Option<String>,
}

impl Names {
    /// Makes the tests use `alias` in place of `name`. Aliases are substituted in this order.
    pub(crate) fn alias(&mut self, name: Name, alias: &str) {
        if !is_plain(alias) {
            self.require(name);
        } else if alias != name.text() {
            self.aliases.push((name, alias.to_owned()));
        }
    }

    /// Makes every test fail with a request to use `name`.
    pub(crate) fn require(&mut self, name: Name) {
        self.missing.get_or_insert(name);
    }

    /// The solution's own message types. The checker declares them, in case they are computed.
    pub(crate) fn messages(&self) -> impl Iterator<Item = &str> {
        let aliases = self.aliases.iter().filter(|(name, _)| matches!(name, Name::Message(_)));
        aliases.map(|(_, alias)| alias.as_str())
    }

    /// Returns the solution's name for a timer.
    pub(crate) fn timer(&self, name: &'static str) -> &str {
        self.resolve(Name::Timer(name))
    }

    /// Returns the solution's name for a message type.
    pub(crate) fn message(&self, name: &'static str) -> &str {
        self.resolve(Name::Message(name))
    }

    fn resolve(&self, name: Name) -> &str {
        match self.aliases.iter().find(|(other, _)| *other == name) {
            Some((_, alias)) => alias,
            None => name.text(),
        }
    }

    /// Returns the Rhai source of the property that reports a missing name.
    pub(crate) fn convention(&self) -> String {
        let (kind, name) = match self.missing {
            None => return String::new(),
            Some(Name::Timer(name)) => ("timeout", name),
            Some(Name::Field(name)) => ("field", name),
            Some(Name::Message(name)) => ("message", name),
        };
        format!("const MISSING = #{{ kind: {kind:?}, text: {name:?} }};\n\n{UNKNOWN_NAME}")
    }

    /// Rewrites a part of the checker. The student's code is never changed.
    pub(crate) fn adapt_source(&self, source: &str) -> String {
        let mut source = source.replace(ANY_FLAG, self.pre_vote.as_deref().unwrap_or(ANY_FLAG));
        for (name, alias) in &self.aliases {
            let name = name.text();
            let alias = format!("\"{alias}\"");
            source = source.replace(&format!("\"{name}\""), &alias);
            for owner in OWNERS {
                source = source
                    .replace(&format!("{owner}.{name}"), &format!("{owner}[{alias}]"))
                    .replace(&format!("{owner}?.{name}"), &format!("{owner}?.get({alias})"));
            }
        }
        source
    }

    /// Rewrites an action of a schedule, so that a failure's link also has the solution's names.
    pub(crate) fn adapt_action(&self, action: &mut Action, protocol: &dyn AnyProtocol) {
        if self.aliases.is_empty() {
            return;
        }
        let (timers, messages) = timer_and_message_names(protocol);
        let pattern = match action {
            Action::Fire { timer, .. } => {
                if let Some(index) = self.alias_index(timers, timer.kind.into(), Name::Timer) {
                    timer.kind = index as u8;
                }
                return;
            }
            Action::AddRule(rule) => &mut rule.pattern,
            Action::ClearRules(pattern) => &mut **pattern,
            _ => return,
        };
        let kinds = protocol.meta().message_kinds;
        if let Some(index) = kinds.iter().position(|kind| Some(kind.id) == pattern.kind)
            && let Some(index) = self.alias_index(messages, index, Name::Message)
        {
            pattern.kind = Some(kinds[index].id);
        }
    }

    /// Returns the position in `all` of the alias for `all[index]`.
    fn alias_index(
        &self,
        all: &'static [String],
        index: usize,
        kind: fn(&'static str) -> Name,
    ) -> Option<usize> {
        let wanted = kind(all.get(index)?);
        let (_, alias) = self.aliases.iter().find(|(name, _)| *name == wanted)?;
        all.iter().position(|name| name == alias)
    }
}

/// True if a solution's text can be put in a checker's string literal.
pub(crate) fn is_plain(text: &str) -> bool {
    text.chars().all(|letter| letter.is_alphanumeric() || "_-.: ".contains(letter))
        && !text.is_empty()
        && !EVENT_TYPES.contains(&text)
}
