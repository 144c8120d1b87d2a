//! The questions that a script asks with `ask`.
//!
//! An open prompt is part of the node's state, and a short timer closes it with a random choice.
//! The simulator and the model checker therefore need no notion of waiting. A front end that has a
//! reader pauses while the prompt is open, and overrides the choice with a `choose` action.

use std::rc::Rc;

use quorate_core::time::MILLISECOND;
use quorate_core::{Digest, Effect, Env, Prompt, PromptOption, RuleLogging, StableHash, TimerCode};

use crate::declarations::teaching::{check_keys, field, is_record, optional, sentence};
use crate::diagnostic::{Localized, localized};
use crate::limits::{PROMPT_OPTIONS_MAX, PROMPTS_MAX, STRING_BYTES_MAX, VALUES_MAX};
use crate::rules::{ASKS, CHOOSES};
use crate::value::Value;

pub(crate) const TIMER_NAME: &str = "answer";
/// The timer comes first in a script that enables prompts.
pub(crate) const TIMER: TimerCode = TimerCode { kind: 0, subject: 0 };

pub(crate) struct Question {
    pub(crate) subject: Value,
    text: Localized,
    /// The text and note of each option.
    options: Vec<(Localized, Option<Localized>)>,
}

/// The wording does not affect a run.
impl StableHash for Question {
    fn stable_hash(&self, digest: &mut Digest) {
        (&self.subject, self.options.len()).stable_hash(digest);
    }
}

impl Question {
    pub(crate) fn new(subject: Value, text: &Value, options: &Value) -> Result<Self, Localized> {
        if !(2..=PROMPT_OPTIONS_MAX).contains(&options.elements().len()) {
            return Err(localized!("a prompt needs an array of 2 to {PROMPT_OPTIONS_MAX} options"));
        }
        let option = |option: &Value| {
            if !is_record(option) {
                return Ok((sentence(option)?, None));
            }
            check_keys(option, "text, note")?;
            Ok((field(option, "text", sentence)?, optional(option, "note", sentence)?))
        };
        let options: Result<_, Localized> = options.elements().iter().map(option).collect();
        Ok(Self {
            subject,
            text: sentence(text).map_err(|error| error.within("question"))?,
            options: options.map_err(|error| error.within("options"))?,
        })
    }

    pub(crate) fn open(&self, env: &mut Env<'_>) {
        env.effects.push(Effect::SetTimer { timer: TIMER, min: MILLISECOND, max: MILLISECOND });
        if env.rule_logging == RuleLogging::All {
            let fired = ASKS.fired([env.me.into(), self.text.pooled().into()]);
            env.effects.push(Effect::Rule(Box::new(fired)));
        }
    }

    /// Chooses an option, and returns the arguments of `on_answer`.
    pub(crate) fn close(&self, env: &mut Env<'_>) -> Vec<Value> {
        let count = self.options.len() as u32;
        let index = env.choices.choose(count).min(count - 1);
        if env.rule_logging == RuleLogging::All {
            let option = self.options[index as usize].0.pooled();
            env.effects.push(Effect::Rule(Box::new(CHOOSES.fired([env.me.into(), option.into()]))));
        }
        vec![self.subject.clone(), Value::Int(index.into())]
    }

    pub(crate) fn view(&self) -> Prompt {
        let options = self.options.iter().map(|(text, note)| PromptOption {
            text: text.pooled(),
            note: note.as_ref().map(Localized::pooled),
        });
        Prompt { question: self.text.pooled(), options: options.collect() }
    }
}

/// A node keeps the subjects of its open prompts, so they count toward the limits on its state.
pub(crate) fn check_limits<'a>(
    state: &Value,
    questions: impl Iterator<Item = &'a Rc<Question>>,
) -> Result<(), Localized> {
    let (mut values, mut bytes) = (state.measure().values, state.string_bytes());
    for (index, question) in questions.enumerate() {
        values += question.subject.measure().values;
        bytes += question.subject.string_bytes();
        if index >= PROMPTS_MAX {
            return Err(localized!("a node can have at most {PROMPTS_MAX} open prompts"));
        }
        if values > VALUES_MAX || bytes > STRING_BYTES_MAX {
            return Err(localized!(
                "the state and the subjects of the open prompts exceed {VALUES_MAX} values or \
                 {STRING_BYTES_MAX} bytes of text"
            ));
        }
    }
    Ok(())
}
