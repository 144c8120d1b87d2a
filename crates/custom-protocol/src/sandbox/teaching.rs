//! The functions for bugs, rules, commands, prompts, diagrams and preconditions. A script's own
//! function takes precedence over one of these with the same name.

use std::rc::Rc;

use quorate_core::meta::Computed;
use quorate_core::{NodeId, PooledString};
use rhai::{Array, Dynamic, Engine, Map};

use super::builtins::define;
use super::{Caller, ClusterInfo, Context};
use crate::declarations::teaching::sentence;
use crate::diagnostic::{Localized, localized};
use crate::diagram_inputs::{EVENT_KEYS, Inputs};
use crate::limits::HANDLER_RULES_MAX;
use crate::narration::Firing;
use crate::prompt::Question;
use crate::value::Value;

/// The result of `not_applicable`, with the reason. No other value in a script has this meaning.
#[derive(Clone, Copy)]
pub(crate) struct NotApplicable(pub(crate) PooledString);

fn undeclared(name: &str, key: &str) -> Localized {
    localized!("\"{name}\" is not listed under `{key}` in `PROTOCOL`")
}

impl ClusterInfo {
    /// A node's initial value, or `()` if a function of the script computes its default.
    pub(crate) fn initial(&self, id: &str, node: NodeId) -> Option<Dynamic> {
        let mut inputs = self.definition.initial_values.iter().enumerate();
        let (index, input) = inputs.find(|(_, it)| it.id == id)?;
        let default = if let Computed::Constant(it) = input.default { Some(it) } else { None };
        let value = self.parameters.initial.of_node(index, input, node).or(default);
        Some(value.map_or(Dynamic::UNIT, |value| Value::of_input(input, value).to_dynamic()))
    }

    fn rule(&self, id: &str) -> Result<usize, Localized> {
        let mut rules = self.definition.declarations.rules.iter();
        rules.position(|it| it.0 == id).ok_or_else(|| undeclared(id, "rules"))
    }
}

impl Context {
    fn import(&self, value: &Dynamic) -> Result<Value, Localized> {
        self.meter.charge_copy(value)?;
        Value::from_dynamic(value)
    }

    fn is_bug_enabled(&self, id: &str) -> Result<bool, Localized> {
        // A property must judge a run in the same way with and without a bug.
        let Some(Caller::Handler(cluster, _) | Caller::Diagram(cluster, _)) =
            &*self.caller.borrow()
        else {
            return Err(localized!("this function is available only in handlers and `diagrams`"));
        };
        let index = cluster.definition.meta.bugs.iter().position(|bug| bug.id == id);
        Ok(cluster.bugs.contains(index.ok_or_else(|| undeclared(id, "bugs"))?))
    }

    fn fire_rule(&self, id: &str, fields: Map) -> Result<(), Localized> {
        if let Some(key) = EVENT_KEYS.iter().find(|key| fields.contains_key(**key)) {
            return Err(localized!("every step already has the field `{key}`; use another name"));
        }
        let fields = self.import(&fields.into())?;
        self.handler(|cluster, call| {
            if call.firings.len() == HANDLER_RULES_MAX {
                return Err(localized!(
                    "the handler exceeded the limit of {HANDLER_RULES_MAX} rules"
                ));
            }
            call.firings.push(Firing { rule: cluster.rule(id)?, fields, local_time: call.clock });
            Ok(())
        })
    }

    fn ask(&self, [subject, text, options]: &[Dynamic; 3]) -> Result<(), Localized> {
        self.handler(|cluster, call| {
            if !cluster.definition.declarations.has_prompts {
                return Err(localized!("`ask` requires `prompts: true` in `PROTOCOL`"));
            }
            let (text, options) = (self.import(text)?, self.import(options)?);
            call.questions.push(Rc::new(Question::new(self.import(subject)?, &text, &options)?));
            Ok(())
        })
    }

    /// Stops the handler, which discards its changes. Only `on_command` survives the error.
    fn refuse(&self, reason: &Dynamic) -> Result<(), Localized> {
        let reason = sentence(&self.import(reason)?).map_err(|error| error.within("refuse"))?;
        self.handler(|_, call| Ok(call.refusal.replace(reason.pooled())))?;
        Err(localized!("only `on_command` can call `refuse`"))
    }

    fn not_applicable(&self, reason: &Dynamic) -> Result<NotApplicable, Localized> {
        if !matches!(*self.caller.borrow(), Some(Caller::Property(..))) {
            return Err(localized!("this function is available only in property functions"));
        }
        let reason = sentence(&self.import(reason)?).map_err(|it| it.within("not_applicable"))?;
        Ok(NotApplicable(reason.pooled()))
    }

    fn diagram<T>(
        &self,
        read: impl FnOnce(&ClusterInfo, &Inputs) -> Result<T, Localized>,
    ) -> Result<T, Localized> {
        let Some(Caller::Diagram(cluster, inputs)) = &*self.caller.borrow() else {
            return Err(localized!("this function is available only in `diagrams`"));
        };
        read(cluster, inputs)
    }

    /// Searches the record, and charges for its length.
    fn recorded(
        &self,
        read: impl FnOnce(&ClusterInfo, &Inputs) -> Result<Array, Localized>,
    ) -> Result<Array, Localized> {
        self.diagram(|cluster, inputs| {
            self.meter.charge_elements(inputs.record_length());
            read(cluster, inputs)
        })
    }
}

pub(super) fn register(engine: &mut Engine, context: &Rc<Context>) {
    define!(engine, context, "bug", |id: &str| context.is_bug_enabled(id));
    define!(engine, context, "rule", |id: &str| context.fire_rule(id, Map::new()));
    define!(engine, context, "rule", |id: &str, fields: Map| context.fire_rule(id, fields));
    define!(engine, context, "ask", |subject: Dynamic, text: Dynamic, options: Dynamic| {
        context.ask(&[subject, text, options])
    });
    define!(engine, context, "refuse", |reason: Dynamic| context.refuse(&reason));
    engine.register_type_with_name::<NotApplicable>("not_applicable");
    define!(engine, context, "not_applicable", |reason: Dynamic| context.not_applicable(&reason));
    define!(engine, context, "initial", |id: &str, node: i64| {
        context.cluster_info(|it| {
            it.initial(id, it.node(node)?).ok_or_else(|| undeclared(id, "initial"))
        })?
    });
    define!(engine, context, "events", || context.recorded(|_, it| Ok(it.events(None))));
    define!(engine, context, "events", |rule: &str| {
        context.recorded(|cluster, it| Ok(it.events(Some(cluster.rule(rule)?))))
    });
    define!(engine, context, "messages", || context.recorded(|_, it| Ok(it.messages(None))));
    define!(engine, context, "messages", |kind: &str| {
        context.recorded(|_, it| Ok(it.messages(Some(kind))))
    });
    define!(engine, context, "state_at", |event: Map| context.diagram(|_, it| it.state_at(&event)));
    define!(engine, context, "true_time", || context.diagram(|_, it| Ok(it.time(None))));
    define!(engine, context, "local_time", |node: i64| {
        context.diagram(|cluster, it| Ok(it.time(Some(cluster.node(node)?))))
    });
    define!(engine, context, "selection", || context.diagram(|_, it| Ok(it.selection())));
    define!(engine, context, "prompt", |node: i64| {
        context.diagram(|cluster, it| Ok(it.prompt(cluster.node(node)?)))
    });
}
