//! A node that runs a script's handlers.

pub(crate) mod view;

use std::any::Any;
use std::collections::BTreeSet;
use std::rc::Rc;

use quorate_core::diagrams::{DiagramSource, Note, Panel};
use quorate_core::{
    AnyCluster, AnyNode, Argument, Command, CompactSort, DeliveredContent, Digest, Effect, Env,
    Input, Language, NodeId, NodeView, Parameters, PooledString, Process, Prompt, Role, RuleFired,
    RuleLogging, SharedVec, Summary, Text,
};
use rhai::Dynamic;

use crate::definition::Definition;
use crate::diagnostic::{Diagnostic, Localized, localized};
use crate::diagram_inputs::DrawnNode;
use crate::limits::HANDLER_OPERATIONS_MAX;
use crate::message::RhaiMessage;
use crate::names::{DISK_FIELD, Handler};
use crate::narration::{Firing, StepNote};
use crate::program::{Call, VALUES_PER_WORK, WORK_PER_CALL};
use crate::program_cache::Programs;
use crate::prompt::{self, Question};
use crate::rules::{BECOMES_LEADER, CHANGES_ROLE, PRINTS};
use crate::sandbox::{Caller, ClusterInfo, HandlerCall};
use crate::usage::Usage;
use crate::value::{State, Value};
use crate::view::text;
use crate::{inputs, topic};

/// The maximum length of a name or value in a [`StateField`].
const FIELD_CHARACTERS_MAX: usize = 2_000;
/// The cost of executing an effect, in operations.
const WORK_PER_EFFECT: u64 = 5;

/// The input of a node's most recent step.
#[derive(Clone)]
pub(crate) enum LastInput {
    Start,
    Message(NodeId, Value),
    Timer(&'static str),
    Request(Command),
    Command(Value),
    /// A command that the handler rejected, with the reason.
    Refused(PooledString),
    Other,
}

/// A node of a custom protocol. The digest includes `state`, `is_running`, `questions` and
/// `finished_rounds`. The other fields enforce limits, check properties and display the node.
#[derive(Clone)]
pub(crate) struct RhaiNode {
    pub(crate) definition: &'static Definition,
    programs: Rc<Programs>,
    /// The value of `this`. While the node is down, the value contains only the `disk` field.
    state: State,
    pub(crate) is_running: bool,
    /// The unanswered prompts. The first one is open.
    pub(crate) questions: Vec<Rc<Question>>,
    /// See [`AnyNode::finished_rounds`].
    finished_rounds: u64,
    /// The rules of the last handler call, if the run records them.
    firings: Vec<Firing>,
    usage: Usage,
    /// See [`AnyNode::operation_count`].
    work: u64,
    /// The size of the cluster, or 0 if the node has never run.
    pub(crate) node_count: usize,
    /// The values that the node has delivered, with their slots.
    pub(crate) delivered: SharedVec<(u64, DeliveredContent)>,
    pub(crate) last_input: LastInput,
    /// The effects of the last handler call, if a property reads them.
    pub(crate) last_effects: Vec<Effect>,
    /// The line numbers that the last handler call executed. The most recently executed line comes
    /// last.
    lines: Vec<u32>,
    /// See [`run_warnings`]. These lines are kept when the node crashes.
    unit_comparisons: BTreeSet<u32>,
    /// The error that halted the node.
    pub(crate) error: Option<Diagnostic>,
}

pub(crate) fn empty_disk() -> Value {
    Value::map(Vec::new())
}

fn state_with_disk(disk: Value) -> State {
    State::new(Value::map(vec![(DISK_FIELD.into(), disk)]))
}

impl RhaiNode {
    pub(crate) fn new(definition: &'static Definition) -> Self {
        Self {
            definition,
            programs: definition.programs(),
            state: state_with_disk(empty_disk()),
            is_running: false,
            questions: Vec::new(),
            finished_rounds: 0,
            firings: Vec::new(),
            usage: Usage::default(),
            work: 0,
            node_count: 0,
            delivered: SharedVec::new(),
            last_input: LastInput::Other,
            last_effects: Vec::new(),
            lines: Vec::new(),
            unit_comparisons: BTreeSet::new(),
            error: None,
        }
    }

    pub(crate) fn of(process: &Process) -> Option<&Self> {
        process.node.as_any().downcast_ref()
    }

    pub(crate) fn in_cluster(cluster: AnyCluster<'_>, node: NodeId) -> Option<&Self> {
        Self::of(cluster.processes.get(node.index())?)
    }

    pub(crate) const fn state(&self) -> &Value {
        self.state.value()
    }

    pub(crate) fn disk(&self) -> &Value {
        self.state().field(DISK_FIELD)
    }

    /// Looks up a field in the volatile state, then on the disk.
    pub(crate) fn lookup(&self, name: &str) -> Option<&Value> {
        self.state().get(name).or_else(|| self.disk().get(name))
    }

    pub(crate) const fn has_just_received(&self) -> bool {
        matches!(self.last_input, LastInput::Message(..))
    }

    /// Records an input. Returns the handler to call and its arguments, or `None` if the input is
    /// ignored.
    fn record_input(
        &mut self,
        input: Input<'_>,
        env: &mut Env<'_>,
    ) -> Option<(Handler, Vec<Value>)> {
        let id = |node: NodeId| Value::Int(node.index() as i64);
        self.last_input = LastInput::Other;
        match input {
            Input::Boot => {
                (self.is_running, self.last_input) = (true, LastInput::Start);
                Some((Handler::Start, Vec::new()))
            }
            _ if !self.is_running => None,
            Input::Message(from, message) => {
                let message = &message.downcast_ref::<RhaiMessage>()?.value;
                self.last_input = LastInput::Message(from, message.clone());
                Some((Handler::Message, vec![id(from), message.clone()]))
            }
            Input::Timer(code) => {
                let name = self.definition.vocabulary.timers.get(usize::from(code.kind))?;
                self.last_input = LastInput::Timer(name);
                if code == prompt::TIMER && !self.questions.is_empty() {
                    return Some((Handler::Answer, self.questions.remove(0).close(env)));
                }
                self.finished_rounds += u64::from(self.definition.declarations.is_synchronous);
                Some((Handler::Timer, vec![Value::String(name.into())]))
            }
            Input::Request(command, _) => {
                self.last_input = LastInput::Request(*command);
                Some((Handler::Request, vec![Value::Request(Rc::new(*command))]))
            }
            Input::Disconnected(peer) => Some((Handler::Disconnect, vec![id(peer)])),
            Input::AdminCommand(command) => {
                let info = self.definition.meta.admin_commands.get(usize::from(command.kind))?;
                let command = inputs::command_value(info, command);
                self.last_input = LastInput::Command(command.clone());
                Some((Handler::Command, vec![command]))
            }
        }
    }

    /// Runs a handler, and commits its state changes if it succeeds.
    ///
    /// Rhai callbacks cannot borrow the host's source of randomness. When the handler needs a new
    /// random choice, this function aborts the handler, makes the choice and reruns the handler.
    fn run(
        &mut self,
        handler: Handler,
        arguments: &[Value],
        env: &mut Env<'_>,
    ) -> (HandlerCall, Result<(), Diagnostic>) {
        let cluster_info = ClusterInfo {
            definition: self.definition,
            nodes: env.nodes,
            parameters: *env.parameters,
            bugs: env.bugs,
        };
        let (mut choices, mut operations_used) = (Vec::new(), 0);
        let size = self.state().measure() + arguments.iter().map(Value::measure).sum();
        loop {
            // Charge each attempt for converting the arguments and for rebuilding or comparing the
            // state.
            self.work += (size.values / VALUES_PER_WORK) as u64 + WORK_PER_CALL;
            let mut this = self.state.begin();
            let call = Call {
                function: handler.signature().0,
                this: &mut this,
                arguments: arguments.iter().map(Value::to_dynamic).collect(),
                size,
                operations_max: HANDLER_OPERATIONS_MAX,
                operations_used,
            };
            let outputs = HandlerCall::new(env.me, env.clock, choices.clone());
            let result = self.programs.code.call(call, Caller::Handler(cluster_info, outputs));
            let Some(Caller::Handler(_, mut outputs)) = result.caller else {
                unreachable!("the sandbox returns the caller that it was given")
            };
            if let Some(count) = outputs.missing_choice {
                choices.push(env.choices.choose(count).min(count - 1));
                operations_used = result.operations;
                continue;
            }
            self.usage.limit_prints(&mut outputs);
            self.work += result.operations + WORK_PER_EFFECT * outputs.effect_count();
            self.lines = result.lines;
            self.unit_comparisons.extend(&outputs.unit_comparisons);
            let outcome = result.value.and_then(|_| {
                let now = env.is_timed.then_some(env.clock);
                let usage = self
                    .usage
                    .add(now, result.operations, &outputs)
                    .map_err(Localized::over_budget);
                let line = self.lines.last().copied().unwrap_or(0);
                let committed = usage.and_then(|()| self.commit(this, &outputs.questions));
                committed.map_err(|message| message.at(line, 0))
            });
            return (outputs, outcome);
        }
    }

    fn commit(&mut self, this: Dynamic, asked: &[Rc<Question>]) -> Result<(), Localized> {
        if !this.as_map_ref().is_ok_and(|map| map.get(DISK_FIELD).is_some_and(Dynamic::is_map)) {
            return Err(localized!("`this` and `this.disk` must remain maps"));
        }
        let previous = self.state().clone();
        self.state.commit(this)?;
        prompt::check_limits(self.state(), self.questions.iter().chain(asked))
            .inspect_err(|_| self.state = State::new(previous))
    }

    fn log_role_change(&self, previous: &'static Role, env: &mut Env<'_>) {
        let role = view::summary(self).role;
        let is_leader = role.is_leader;
        if role != previous && (is_leader || env.rule_logging == RuleLogging::All) {
            let rule = if is_leader { &BECOMES_LEADER } else { &CHANGES_ROLE };
            env.effects
                .push(Effect::Rule(Box::new(rule.fired([env.me.into(), role.label.into()]))));
        }
    }

    /// Stops the node because its handler failed.
    fn halt(&mut self, error: Diagnostic, env: &mut Env<'_>) {
        let excuse = topic::excuse(self.definition, &error);
        let reason = excuse.unwrap_or_else(|| text(error.with_line().pooled()));
        env.effects.push(Effect::Halt(Box::new(reason)));
        self.error = Some(error);
        self.questions.clear();
    }

    fn log_firings(&mut self, firings: Vec<Firing>, env: &mut Env<'_>) {
        if env.rule_logging != RuleLogging::All {
            return;
        }
        self.firings = firings;
        for (call, firing) in (0..).zip(&self.firings) {
            let fired = firing.narrate(self.definition, env.me, call);
            env.effects.push(Effect::Rule(Box::new(fired)));
        }
    }

    /// Passes a handler's effects to the simulator, and keeps what the properties read.
    fn emit_effects(&mut self, effects: Vec<Effect>, env: &mut Env<'_>) {
        if self.definition.plan.needs_effects() {
            self.last_effects.clone_from(&effects);
        }
        for effect in effects {
            if let Effect::Deliver(delivery) = &effect {
                self.delivered.push((delivery.slot, delivery.content));
            }
            env.effects.push(effect);
        }
    }

    /// Queues a handler's questions. Only the first in the queue is open, until it is answered.
    fn queue_questions(
        &mut self,
        questions: Vec<Rc<Question>>,
        handler: Handler,
        env: &mut Env<'_>,
    ) {
        let may_open = self.questions.is_empty() || handler == Handler::Answer;
        self.questions.extend(questions);
        if may_open && let Some(question) = self.questions.first() {
            question.open(env);
        }
    }
}

fn log_prints(outputs: &HandlerCall, env: &mut Env<'_>) {
    if env.rule_logging != RuleLogging::All {
        return;
    }
    let lines = outputs.prints.iter().map(|(line, text)| (*line, PooledString::new(text)));
    let note = outputs.omission.as_ref().map(|(line, note)| (*line, note.pooled()));
    for (line, text) in lines.chain(note) {
        let arguments = [env.me.into(), text.into(), line.into()];
        env.effects.push(Effect::Rule(Box::new(PRINTS.fired(arguments))));
    }
}

impl AnyNode for RhaiNode {
    /// Runs the handler for the input, if there is one. Returns true if it changed the disk.
    fn step<'a>(&'a mut self, input: Input<'a>, env: &'a mut Env<'a>) -> bool {
        self.node_count = env.nodes;
        self.lines.clear();
        self.last_effects.clear();
        let Some((handler, arguments)) = self.record_input(input, env) else { return false };
        if !self.definition.handlers.contains(&handler) {
            return false;
        }

        let disk_before = Digest::of(self.disk());
        let logs_roles = env.rule_logging != RuleLogging::Off && handler != Handler::Start;
        let role_before = logs_roles.then(|| view::summary(self).role);
        let (outputs, outcome) = self.run(handler, &arguments, env);

        // What a failed handler printed helps to debug it, but its other outputs are discarded.
        log_prints(&outputs, env);
        if let Err(error) = outcome {
            match (handler, outputs.refusal) {
                (Handler::Command, Some(reason)) => self.last_input = LastInput::Refused(reason),
                _ => self.halt(error, env),
            }
            return false;
        }

        if let Some(previous) = role_before {
            self.log_role_change(previous, env);
        }
        self.log_firings(outputs.firings, env);
        self.emit_effects(outputs.effects, env);
        self.queue_questions(outputs.questions, handler, env);
        Digest::of(self.disk()) != disk_before
    }

    fn crash(&mut self, image: &dyn Any) {
        self.state = state_with_disk(image.downcast_ref().cloned().unwrap_or_else(empty_disk));
        (self.is_running, self.error) = (false, None);
        self.questions.clear();
    }

    fn image(&self) -> Rc<dyn Any> {
        Rc::new(self.disk().clone())
    }

    fn summary(&self) -> Option<Summary> {
        self.is_running.then(|| view::summary(self))
    }

    fn view(&self, _: &Parameters) -> NodeView {
        view::node(self)
    }

    fn diagram_note(&self, fired: &RuleFired, _: &Parameters) -> Option<Note> {
        self.definition.declarations.diagrams.as_ref()?;
        let firing = self.firings.get(Firing::call_of(fired)?)?.clone();
        Some(Rc::new(StepNote { firing, state: self.state().clone() }))
    }

    fn script_diagrams(&self, run: &DiagramSource<'_>) -> Option<Vec<Panel>> {
        self.definition.declarations.diagrams.as_ref()?;
        let nodes = run.state.processes.iter().filter_map(|process| {
            let node = Self::of(process)?;
            Some(DrawnNode {
                state: node.state(),
                status: process.status,
                delivered: &node.delivered,
                prompt: node.questions.first().map(|question| &question.subject),
            })
        });
        crate::diagram::panels(self.definition, &self.programs, run, &Vec::from_iter(nodes))
    }

    fn prompt(&self) -> Option<Prompt> {
        self.questions.first().map(|question| question.view())
    }

    fn refusal(&self) -> Option<Text> {
        if let LastInput::Refused(reason) = self.last_input { Some(text(reason)) } else { None }
    }

    fn finished_rounds(&self) -> u64 {
        self.finished_rounds
    }

    fn fork(&self) -> Rc<dyn AnyNode> {
        Rc::new(self.clone())
    }

    fn digest(&self) -> u64 {
        let digest = Digest::of(&(self.is_running, self.state()));
        if self.questions.is_empty() && self.finished_rounds == 0 {
            return digest;
        }
        Digest::of(&(digest, &self.questions, self.finished_rounds))
    }

    fn operation_count(&self) -> u64 {
        self.work
    }

    fn as_any(&self) -> &dyn Any {
        self
    }
}

/// A line of output from a script.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ConsoleLine {
    /// The line number of the `print` call.
    pub line: u32,
    /// The text, with control characters escaped.
    pub text: String,
}

/// Returns the console output in `fired`, or `None` if `fired` is not a print event.
#[must_use]
pub fn printed(fired: &RuleFired, language: Language) -> Option<ConsoleLine> {
    match *fired.text.arguments() {
        [_, Argument::Pooled(text), Argument::Number(line)] if fired.rule == PRINTS.info() => {
            Some(ConsoleLine { line: line as u32, text: text.render(language) })
        }
        _ => None,
    }
}

/// The line coverage and outcome of a node's most recent handler call.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Execution {
    /// The last executed line, or 0 if the script has no handler for the last input. A helper
    /// that does not use `this` counts as part of the line that calls it.
    pub last_line: u32,
    /// The lines of all executed statements, in ascending order.
    pub lines: Vec<u32>,
    /// The error that halted the node.
    pub error: Option<Diagnostic>,
}

/// Describes the most recent handler call of a node. Returns `None` for a built-in protocol.
#[must_use]
pub fn execution(process: &Process) -> Option<Execution> {
    let node = RhaiNode::of(process)?;
    let helpers = &node.definition.stateless_helpers;
    let call = node.lines.iter().rfind(|line| !helpers.iter().any(|it| it.contains(line)));
    let last_line = node.error.as_ref().map(|error| &error.line).or(call).or(node.lines.last());
    let mut lines = node.lines.clone();
    lines.compact_sort_by(Ord::cmp);
    lines.dedup();
    Some(Execution { last_line: last_line.map_or(0, |it| *it), lines, error: node.error.clone() })
}

/// Returns a warning for each line on which a handler has so far used `<`, `<=`, `>` or `>=` on a
/// field or variable whose value was `()`. The list is empty for a built-in protocol.
#[must_use]
pub fn run_warnings(processes: &[Process]) -> Vec<Diagnostic> {
    let nodes = processes.iter().filter_map(RhaiNode::of);
    let lines: BTreeSet<u32> = nodes.flat_map(|node| &node.unit_comparisons).copied().collect();
    let warning = |line| {
        localized!(
            "an ordering comparison with `()` is always false; `()` usually means that a field is \
             misspelled or has not been set"
        )
        .at(line, 0)
    };
    lines.into_iter().map(warning).collect()
}

/// The first error in the latest drawing of a node's script.
#[must_use]
pub fn diagram_error(process: &Process) -> Option<Diagnostic> {
    RhaiNode::of(process)?.definition.programs().diagrams.error.borrow().clone()
}

/// A field of `this` or of `this.disk`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct StateField {
    /// The field name.
    pub name: String,
    /// The value, in Rhai syntax.
    pub value: String,
    /// True for a field of `this.disk`.
    pub durable: bool,
}

/// Lists a node's volatile and durable fields. The list is empty for a built-in protocol.
#[must_use]
pub fn state(process: &Process) -> Vec<StateField> {
    let fields = RhaiNode::of(process).into_iter().flat_map(view::state_fields);
    let field = |(name, value, durable): (&str, &Value, bool)| StateField {
        name: crate::diagnostic::sanitize_line(name, FIELD_CHARACTERS_MAX),
        value: value.display(FIELD_CHARACTERS_MAX),
        durable,
    };
    fields.map(field).collect()
}
