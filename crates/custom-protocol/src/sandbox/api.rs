//! The API that scripts use to interact with the cluster.

use std::collections::BTreeSet;
use std::rc::Rc;

use quorate_core::time::{MILLISECOND, SECOND};
use quorate_core::{
    AnyCluster, AnyMessage, Bugs, Command, Delivery, Effect, NodeId, Operation, OperationResult,
    Outcome, Parameters, PooledString, SharedVec, StableHash, Tick, TimerCode, Unit, majority,
};
use rhai::{Array, Dynamic, Engine, Map};

use super::Context;
use super::builtins::define;
use crate::definition::Definition;
use crate::diagnostic::{Localized, localized, sanitize_line};
use crate::diagram_inputs::Inputs;
use crate::limits::{
    HANDLER_CHOICES_MAX, HANDLER_EFFECTS_MAX, HANDLER_PRINTS_MAX, TEXT_CHARACTERS_MAX,
    VALUES_PER_MESSAGE,
};
use crate::message::RhaiMessage;
use crate::narration::Firing;
use crate::prompt::{self, Question};
use crate::request;

/// The maximum timer duration, in milliseconds.
const TIMER_MAX: i64 = (3_600 * SECOND / MILLISECOND) as i64;
/// The maximum number of alternatives in a random choice.
const ALTERNATIVES_MAX: i64 = 1_000_000;

/// The information that both handlers and properties can read.
#[derive(Clone, Copy)]
pub(crate) struct ClusterInfo {
    pub(crate) definition: &'static Definition,
    pub(crate) nodes: usize,
    pub(crate) parameters: Parameters,
    pub(crate) bugs: Bugs,
}

/// The kind of call, which determines the API functions that are available.
pub(crate) enum Caller {
    Handler(ClusterInfo, HandlerCall),
    /// A property function, with access to the requests and replies recorded so far.
    Property(ClusterInfo, SharedVec<Command>, SharedVec<Reply>),
    Diagram(ClusterInfo, Rc<Inputs>),
}

/// A successful response to a client.
#[derive(Clone, Copy, StableHash)]
pub(crate) struct Reply {
    pub(crate) node: NodeId,
    pub(crate) request: Command,
    pub(crate) result: OperationResult,
}

/// The inputs and outputs of one handler call.
pub(crate) struct HandlerCall {
    me: NodeId,
    pub(super) clock: Tick,
    /// The random choices that the simulator has made so far.
    choices: Vec<u32>,
    used_choices: usize,
    /// The number of alternatives, if the handler stopped because it needs another choice.
    pub(crate) missing_choice: Option<u32>,
    pub(crate) effects: Vec<Effect>,
    pub(crate) firings: Vec<Firing>,
    pub(crate) questions: Vec<Rc<Question>>,
    /// The reason, if the handler stopped because it called `refuse`.
    pub(crate) refusal: Option<PooledString>,
    /// The printed strings, with the line number of each `print` call.
    pub(crate) prints: Vec<(u32, String)>,
    /// The line number of the first `print` call that exceeded a limit, and a note that says so.
    pub(crate) omission: Option<(u32, Localized)>,
    /// The lines on which `()` was an operand of an ordering comparison.
    pub(crate) unit_comparisons: BTreeSet<u32>,
    /// The number of messages, replies and deliveries, weighted by their size.
    pub(crate) message_weight: u64,
}

impl HandlerCall {
    pub(crate) const fn new(me: NodeId, clock: Tick, choices: Vec<u32>) -> Self {
        Self {
            me,
            clock,
            choices,
            used_choices: 0,
            missing_choice: None,
            effects: Vec::new(),
            firings: Vec::new(),
            questions: Vec::new(),
            refusal: None,
            prints: Vec::new(),
            omission: None,
            unit_comparisons: BTreeSet::new(),
            message_weight: 0,
        }
    }

    /// Returns the number of effects and printed lines. A broadcast is counted once per recipient.
    pub(crate) fn effect_count(&self) -> u64 {
        self.message_weight.max(self.effects.len() as u64) + self.prints.len() as u64
    }

    fn push(&mut self, effect: Effect, message_weight: u64) -> Result<(), Localized> {
        if self.effects.len() as u64 >= HANDLER_EFFECTS_MAX {
            return Err(localized!(
                "the handler exceeded the limit of {HANDLER_EFFECTS_MAX} messages, replies, \
                 deliveries and timers"
            )
            .over_budget());
        }
        self.message_weight += message_weight;
        self.effects.push(effect);
        Ok(())
    }

    fn choose(&mut self, count: i64) -> Result<usize, Localized> {
        if !(1..=ALTERNATIVES_MAX).contains(&count) {
            return Err(localized!(
                "a random choice needs 1 to {ALTERNATIVES_MAX} alternatives, but there are {count}"
            ));
        }
        if count == 1 {
            return Ok(0);
        }
        let Some(choice) = self.choices.get(self.used_choices) else {
            // Abort the handler. Unless `HANDLER_CHOICES_MAX` has been reached, the node draws the
            // missing choice and runs the handler again.
            self.missing_choice = (self.used_choices < HANDLER_CHOICES_MAX).then_some(count as u32);
            return Err(localized!(
                "the handler exceeded the limit of {HANDLER_CHOICES_MAX} random choices"
            ));
        };
        self.used_choices += 1;
        Ok(*choice as usize)
    }

    fn print(&mut self, line: u32, text: &str) {
        if (self.prints.len() as u64) < HANDLER_PRINTS_MAX {
            self.prints.push((line, sanitize_line(text, TEXT_CHARACTERS_MAX)));
        } else if self.omission.is_none() {
            let note = localized!(
                "… the rest is omitted, because a handler call can print {HANDLER_PRINTS_MAX} lines"
            );
            self.omission = Some((line, note));
        }
    }
}

impl ClusterInfo {
    pub(crate) const fn of(definition: &'static Definition, cluster: AnyCluster<'_>) -> Self {
        Self {
            definition,
            nodes: cluster.processes.len(),
            parameters: *cluster.parameters,
            bugs: cluster.bugs,
        }
    }

    pub(super) fn node(&self, id: i64) -> Result<NodeId, Localized> {
        let last = self.nodes as i64 - 1;
        (0..=last).contains(&id).then(|| NodeId::new(id as u16)).ok_or_else(|| {
            localized!("there is no node {id}; the nodes are numbered from 0 to {last}")
        })
    }

    fn timer(&self, name: &str) -> Result<TimerCode, Localized> {
        if self.definition.declarations.has_prompts && name == prompt::TIMER_NAME {
            return Err(localized!("the timer \"{name}\" is reserved for prompts"));
        }
        let kind = self.definition.vocabulary.timers.iter().position(|timer| timer == name);
        kind.map(|kind| TimerCode { kind: kind as u8, subject: 0 }).ok_or_else(|| {
            localized!(
                "unknown timer \"{name}\"; pass a string literal to `set_timer`, or list the name \
                 under `timers` in `PROTOCOL`"
            )
        })
    }

    fn setting(&self, name: &str) -> Result<Dynamic, Localized> {
        let mut parameters = self.definition.meta.parameters.iter().enumerate();
        let (index, parameter) = parameters.find(|(_, it)| it.id == name).ok_or_else(|| {
            localized!("the setting \"{name}\" is not listed under `settings` in `PROTOCOL`")
        })?;
        let value = i64::from(self.parameters.get(index));
        if let Some(option) = parameter.choices.get(value as usize) {
            return Ok(option.id.into());
        }
        Ok(if parameter.unit == Unit::Switch { (value != 0).into() } else { value.into() })
    }
}

impl Context {
    /// Records that a handler used `()` as an operand of an ordering comparison.
    pub(super) fn note_unit_comparison(&self, line: u32) {
        if let Some(Caller::Handler(_, call)) = &mut *self.caller.borrow_mut() {
            call.unit_comparisons.insert(line);
        }
    }

    pub(super) fn cluster_info<T>(
        &self,
        read: impl FnOnce(&ClusterInfo) -> T,
    ) -> Result<T, Localized> {
        match &*self.caller.borrow() {
            Some(Caller::Handler(it, _) | Caller::Property(it, ..) | Caller::Diagram(it, _)) => {
                Ok(read(it))
            }
            None => Err(localized!(
                "a constant cannot depend on the cluster; compute this value in a function"
            )),
        }
    }

    pub(super) fn handler<T>(
        &self,
        action: impl FnOnce(&ClusterInfo, &mut HandlerCall) -> Result<T, Localized>,
    ) -> Result<T, Localized> {
        match &mut *self.caller.borrow_mut() {
            Some(Caller::Handler(cluster_info, call)) => action(cluster_info, call),
            Some(Caller::Diagram(..)) => {
                Err(localized!("this function is not available in `diagrams`"))
            }
            _ => Err(localized!(
                "this function is available only in handlers, not in properties or constants"
            )),
        }
    }

    /// Builds an array from the recorded requests and replies. Fails unless the caller is a
    /// property function.
    fn client_history(
        &self,
        read: impl FnOnce(&SharedVec<Command>, &SharedVec<Reply>) -> Array,
    ) -> Result<Array, Localized> {
        let Some(Caller::Property(_, requests, replies)) = &*self.caller.borrow() else {
            return Err(localized!("this function is available only in property functions"));
        };
        let array = read(requests, replies);
        self.meter.note_values(array.len() as u64);
        Ok(array)
    }

    /// Sends a message to `to`, or broadcasts it if `to` is `None`.
    fn send(&self, to: Option<i64>, message: &Dynamic) -> Result<(), Localized> {
        self.handler(|cluster_info, call| {
            self.meter.charge_copy(message)?;
            let message = RhaiMessage::new(cluster_info.definition, message)?;
            let weight = 1 + message.value.size() as u64 / VALUES_PER_MESSAGE;
            let (message, synced) = (AnyMessage::new(message), true);
            match to.map(|to| cluster_info.node(to)).transpose()? {
                Some(to) => call.push(Effect::Send { to, message, synced }, weight),
                None => {
                    let peers = cluster_info.nodes as u64 - 1;
                    call.push(Effect::Broadcast { message, synced }, weight * peers)
                }
            }
        })
    }

    fn set_timer(&self, name: &str, min: i64, max: i64) -> Result<(), Localized> {
        if min < 1 || min > max || max > TIMER_MAX {
            return Err(localized!(
                "a timer's duration must be 1 to {TIMER_MAX} ms, and the minimum cannot exceed the \
                 maximum"
            ));
        }
        let [min, max] = [min, max].map(|milliseconds| milliseconds as Tick * MILLISECOND);
        self.handler(|it, call| call.push(Effect::SetTimer { timer: it.timer(name)?, min, max }, 0))
    }

    fn respond(&self, request: &Command, outcome: Outcome) -> Result<(), Localized> {
        let context = quorate_core::Context::default();
        self.handler(|_, call| {
            call.push(Effect::Reply { request: request.id, outcome, context }, 1)
        })
    }

    fn deliver(&self, slot: u64, value: &Dynamic) -> Result<(), Localized> {
        let content = request::delivered_from_dynamic(value)?;
        let delivery = Delivery { log: 0, slot, epoch: 0, content };
        self.handler(|_, call| call.push(Effect::Deliver(delivery), 1))
    }
}

pub(super) fn register(engine: &mut Engine, context: &Rc<Context>) {
    register_queries(engine, context);
    register_effects(engine, context);
    register_responses(engine, context);
    let context = Rc::clone(context);
    engine.on_print(move |text| {
        // A property function may be called any number of times, so its printed output is
        // discarded.
        if let Some(Caller::Handler(_, call)) = &mut *context.caller.borrow_mut() {
            call.print(context.meter.line(), text);
        }
    });
}

fn register_queries(engine: &mut Engine, context: &Rc<Context>) {
    define!(engine, context, "me", || context.handler(|_, call| Ok(call.me.index() as i64)));
    define!(engine, context, "node_count", || context.cluster_info(|it| it.nodes as i64));
    define!(engine, context, "majority", || context.cluster_info(|it| majority(it.nodes) as i64));
    define!(engine, context, "peers", || context.handler(|it, call| {
        Ok(call.me.peers(it.nodes).map(|peer| (peer.index() as i64).into()).collect::<Array>())
    }));
    define!(engine, context, "name", |id: i64| {
        Ok(context.cluster_info(|it| it.node(id))??.to_string())
    });
    define!(engine, context, "now", || {
        context.handler(|_, call| Ok((call.clock / MILLISECOND) as i64))
    });
    define!(engine, context, "setting", |name: &str| context.cluster_info(|it| it.setting(name))?);
    define!(engine, context, "random", |count: i64| {
        context.handler(|_, call| Ok(call.choose(count)? as i64))
    });
    define!(engine, context, "pick", |array: &mut Array| {
        let index = context.handler(|_, call| call.choose(array.len() as i64))?;
        Ok(array.get(index).cloned().unwrap_or_default())
    });
    define!(engine, context, "requests", || {
        context.client_history(|requests, _| requests.iter().copied().map(Dynamic::from).collect())
    });
    define!(engine, context, "replies", || {
        let entry = |reply: &Reply| {
            Dynamic::from_map(Map::from([
                ("node".into(), (reply.node.index() as i64).into()),
                ("request".into(), Dynamic::from(reply.request)),
                ("result".into(), request::result_to_dynamic(reply.result)),
            ]))
        };
        context.client_history(|_, replies| replies.iter().map(entry).collect())
    });
}

fn register_effects(engine: &mut Engine, context: &Rc<Context>) {
    define!(engine, context, "send", |to: i64, it: Dynamic| context.send(Some(to), &it));
    define!(engine, context, "broadcast", |it: Dynamic| context.send(None, &it));
    define!(engine, context, "set_timer", |name: &str, duration: i64| {
        context.set_timer(name, duration, duration)
    });
    define!(engine, context, "set_timer", |name: &str, min: i64, max: i64| {
        context.set_timer(name, min, max)
    });
    define!(engine, context, "cancel_timer", |name: &str| {
        context.handler(|it, call| call.push(Effect::CancelTimer { timer: it.timer(name)? }, 0))
    });
    define!(engine, context, "deliver", |value: Dynamic| context.deliver(0, &value));
    define!(engine, context, "decide", |value: Dynamic| context.deliver(1, &value));
    define!(engine, context, "deliver", |slot: i64, value: Dynamic| match slot {
        1.. => context.deliver(slot as u64, &value),
        _ => Err(localized!("slots are numbered from 1, not {slot}")),
    });
}

fn register_responses(engine: &mut Engine, context: &Rc<Context>) {
    define!(engine, context, "reply", |command: Command| {
        let is_set = matches!(command.operation, Operation::Set { .. });
        let result = OperationResult::Value(is_set.then(|| request::operand(&command)));
        context.respond(&command, Outcome::Done(result))
    });
    define!(engine, context, "reply", |command: Command, result: Dynamic| {
        context.respond(&command, Outcome::Done(request::result_from_dynamic(&result)?))
    });
    define!(engine, context, "redirect", |command: Command, to: i64| {
        let to = context.cluster_info(|it| it.node(to))??;
        context.respond(&command, Outcome::Redirect(Some(to)))
    });
    define!(engine, context, "redirect", |command: Command, _unknown: ()| {
        context.respond(&command, Outcome::Redirect(None))
    });
    define!(engine, context, "reject", |it: Command| context.respond(&it, Outcome::Rejected));
}
