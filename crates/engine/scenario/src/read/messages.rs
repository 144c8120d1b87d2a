//! Parses actions that affect messages. An action can select in-flight messages by sequence number
//! or by pattern. It can also add a rule for future messages.

use quorate_core::{phrase, text};
use quorate_simulator::{
    Action, Group, MessageFault, MessageId, MessagePattern, MessageRule, MessageSelector,
    Selection, message_kinds,
};

use super::action::{ActionParser, ParticipantKind, too_many_links};
use super::cursor::Cursor;
use super::value;
use crate::custom::unlisted_kinds;
use crate::error::{BoxedError, ScenarioError};
use crate::error_detail::ErrorDetail;
use crate::limits::PATTERN_PAIRS_MAX;
use crate::token::Token;

/// The wildcard that matches any sender or receiver.
pub(crate) const ANY: &str = "any";

/// The maximum count in a rule such as `drop next 3`.
const COUNT_MAX: u64 = 1_000_000;

/// A verb that acts on messages.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum MessageVerb {
    Deliver,
    Drop,
    Hold,
    Copy,
}

impl MessageVerb {
    /// Returns the fault that the verb injects, if any. For `hold`, this also parses the duration.
    fn fault(self, words: &mut Cursor<'_, '_>) -> Result<Option<MessageFault>, BoxedError> {
        Ok(match self {
            Self::Deliver => None,
            Self::Drop => Some(MessageFault::Drop),
            Self::Copy => Some(MessageFault::Duplicate),
            Self::Hold => {
                let duration = words.next(&value::invalid_duration)?;
                Some(MessageFault::Delay(value::span(duration, duration.text)?))
            }
        })
    }
}

/// True if the next word starts a rule for future messages (`next` or `every`).
pub(super) fn starts_rule(words: &Cursor<'_, '_>) -> bool {
    words.peek().is_some_and(|token| matches!(token.text, "next" | "every"))
}

impl ActionParser {
    pub(super) fn message_action(
        &self,
        verb: MessageVerb,
        words: &mut Cursor<'_, '_>,
    ) -> Result<Action, BoxedError> {
        if let Some(keyword) = words.peek().filter(|_| starts_rule(words)) {
            let count = count(words)?;
            let pattern = self.pattern(words)?;
            let not_a_fault = || {
                ErrorDetail::with_input(
                    phrase!("“deliver” cannot be combined with"),
                    text!(
                        "“deliver” applies only to messages in flight, as in “deliver A-B” or \
                         “deliver all A-B”"
                    ),
                )
            };
            let fault =
                verb.fault(words)?.ok_or_else(|| ScenarioError::at(keyword, not_a_fault()))?;
            return Ok(Action::AddRule(Box::new(MessageRule { pattern, fault, count })));
        }
        let selection = words.peek().and_then(|token| selection(token.text));
        if selection.is_some() {
            words.next_optional();
        } else if self.has_message_number(*words) {
            let id = self.message(words)?;
            if verb == MessageVerb::Hold && words.peek().is_none() {
                // In `hold A-B 400`, the 400 is parsed as a message number, but the user probably
                // meant a duration.
                words.next(&|| {
                    ErrorDetail::invalid(
                        phrase!("duration"),
                        text!(
                            "a number without a unit selects a message; write “hold A-B 400ms” to \
                             delay the oldest message, or “hold A-B 3 400ms” to delay message 3"
                        ),
                    )
                })?;
            }
            return Ok(match verb.fault(words)? {
                None => Action::DeliverNow(id),
                Some(MessageFault::Drop) => Action::Drop(id),
                Some(MessageFault::Duplicate) => Action::Duplicate(id),
                Some(MessageFault::Delay(delay)) => Action::DelayMessage(id, delay),
            });
        }
        let selection = selection.unwrap_or(Selection::Nth(1));
        let selector = Box::new(MessageSelector { pattern: self.pattern(words)?, selection });
        Ok(match verb.fault(words)? {
            None => Action::DeliverMatching(selector),
            Some(fault) => Action::FaultMatching(fault, selector),
        })
    }

    pub(super) fn clear(&self, words: &mut Cursor<'_, '_>) -> Result<Action, BoxedError> {
        let pattern = words.peek().map(|_| self.pattern(words)).transpose()?;
        Ok(Action::ClearRules(Box::new(pattern.unwrap_or_default())))
    }

    /// True if the word after the sender and receiver is a message number rather than a duration.
    fn has_message_number(&self, mut words: Cursor<'_, '_>) -> bool {
        words.next_optional();
        words.peek().is_some_and(|token| {
            self.is_number(token) && value::parse_duration_with_unit(token.text).is_none()
        })
    }

    /// True if a word starts with a digit and is not the name of a message kind.
    fn is_number(&self, token: Token<'_>) -> bool {
        token.text.starts_with(|first: char| first.is_ascii_digit())
            && message_kinds(self.setup.protocol.meta()).all(|kind| kind != token.text)
    }

    fn message(&self, words: &mut Cursor<'_, '_>) -> Result<MessageId, BoxedError> {
        let [from, to] =
            link(words)?.map(|endpoint| self.participant(endpoint, ParticipantKind::Any));
        value::message(words.next(&value::invalid_message)?, from?, to?)
    }

    /// Parses the senders, the receivers and an optional message kind.
    fn pattern(&self, words: &mut Cursor<'_, '_>) -> Result<MessagePattern, BoxedError> {
        let endpoints = link(words)?;
        let group = |endpoint: Token<'_>| match endpoint.text {
            ANY => Ok(Group::default()),
            _ => self.group(endpoint, ParticipantKind::Any),
        };
        let (from, to) = (group(endpoints[0])?, group(endpoints[1])?);
        if from.len().max(1) * to.len().max(1) > PATTERN_PAIRS_MAX {
            return Err(too_many_links(endpoints[0], PATTERN_PAIRS_MAX));
        }
        let Some(token) = words.peek().filter(|token| !self.is_number(*token)) else {
            return Ok(MessagePattern { from, to, kind: None });
        };
        words.next_optional();
        let kinds = || message_kinds(self.setup.protocol.meta());
        let unknown =
            || ErrorDetail::unknown_choice(phrase!("message kind"), token.text, &mut kinds());
        let unlisted = unlisted_kinds(self.setup.protocol).iter().copied();
        let kind = kinds().chain(unlisted).find(|kind| *kind == token.text);
        let kind = kind.ok_or_else(|| ScenarioError::at(token, unknown()))?;
        Ok(MessagePattern { from, to, kind: Some(kind) })
    }
}

/// Parses `next`, `next 3` or `every`.
fn count(words: &mut Cursor<'_, '_>) -> Result<Option<u32>, BoxedError> {
    if words.next_if("every").is_some() {
        return Ok(None);
    }
    words.next_if("next");
    let is_number = |token: &Token<'_>| token.text.starts_with(|it: char| it.is_ascii_digit());
    let Some(token) = words.peek().filter(is_number) else { return Ok(Some(1)) };
    words.next_optional();
    Ok(Some(value::number(token, token.text, 1..=COUNT_MAX)? as u32))
}

fn selection(word: &str) -> Option<Selection> {
    match word {
        "oldest" => Some(Selection::Nth(1)),
        "newest" => Some(Selection::Newest),
        "all" => Some(Selection::All),
        _ => {
            let digits = ["st", "nd", "rd", "th"].iter().find_map(|it| word.strip_suffix(it))?;
            let position = u16::try_from(value::parse_unsigned(digits)?).ok()?;
            (position > 0).then_some(Selection::Nth(position))
        }
    }
}

/// Splits the next word, such as `A-B`, into a sender and a receiver.
fn link<'a>(words: &mut Cursor<'_, 'a>) -> Result<[Token<'a>; 2], BoxedError> {
    let invalid = || {
        ErrorDetail::invalid(
            phrase!("link"),
            text!("write the sender and the receiver, as in A-B or A-any"),
        )
    };
    let link = words.next(&invalid)?;
    let (from, to) = link.text.split_once('-').ok_or_else(|| ScenarioError::at(link, invalid()))?;
    Ok([Token { text: from, ..link }, Token { text: to, ..link }])
}
