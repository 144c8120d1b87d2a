//! Turns what a script declares into the `'static` data that the engine requires.

use quorate_core::meta::{CommandForm, Computed, InputInfo, InputKind, Receiver};
use quorate_core::{AdminCommandInfo, Choice, Language, NodeId, Phrase, RuleInfo};

use crate::declarations::Declarations;
use crate::declarations::inputs::{DeclaredInput, Kind, Number};
use crate::diagnostic::Localized;

pub(crate) fn leak_phrase(text: &Localized) -> &'static Phrase<0> {
    // Replace braces, which would be parsed as placeholders.
    let translations =
        Language::ALL.map(|language| text.get(language).replace('{', "(").replace('}', ")"));
    Box::leak(Box::new(Phrase::new(format!("\0{}", translations.join("\0")).leak())))
}

pub(crate) fn leak_name(name: &str) -> &'static Phrase<0> {
    leak_phrase(&Localized::untranslated(name))
}

pub(crate) fn leak_label(name: &str, declarations: &Declarations) -> &'static Phrase<0> {
    declarations.label_text(name).map_or_else(|| leak_name(name), leak_phrase)
}

pub(crate) fn leak_rule(id: &str, narration: &Localized) -> &'static RuleInfo {
    let translations = Language::ALL.map(|it| narration.get(it).replace(":node}", "}"));
    let parts = format!("node,text,call,\0{}", translations.join("\0"));
    let template = *Box::leak(Box::new(Phrase::<3>::new(parts.leak()))).template();
    let id = id.to_owned().leak();
    let rule = RuleInfo { id, source: "", template, mark: None, is_minor: false, stake: None };
    Box::leak(Box::new(rule))
}

pub(crate) fn leak_inputs(
    inputs: &[DeclaredInput],
    declarations: &Declarations,
) -> &'static [InputInfo] {
    let named = |id: &String| Choice { id: id.clone().leak(), label: leak_label(id, declarations) };
    let inputs = inputs.iter().map(|input| {
        let [min, max, default] = input.numbers.clone().map(|number| match number {
            Number::Constant(value) => Computed::Constant(value),
            Number::Function(name) => Computed::Function(name.leak()),
        });
        let kind = match &input.kind {
            Kind::Number => InputKind::Number,
            Kind::Distinct => InputKind::Distinct,
            Kind::Member => InputKind::Member,
            Kind::Options(ids) => {
                InputKind::Choice(ids.iter().map(named).collect::<Vec<_>>().leak())
            }
        };
        let (id, label) = (input.id.clone().leak(), leak_phrase(&input.text));
        InputInfo { id, label, kind, min, max, default, is_randomized: input.is_randomized }
    });
    inputs.collect::<Vec<_>>().leak()
}

pub(crate) fn leak_commands(declarations: &Declarations) -> &'static [AdminCommandInfo] {
    let commands = declarations.commands.iter().map(|command| {
        let form = CommandForm {
            receiver: match &command.receiver {
                Ok(node) => Receiver::Only(NodeId::new(*node)),
                Err(label) => Receiver::Any(leak_phrase(label)),
            },
            peer: command.peer.as_ref().map(leak_phrase),
            arguments: leak_inputs(&command.arguments, declarations),
        };
        AdminCommandInfo {
            id: command.id.clone().leak(),
            label: leak_phrase(&command.text),
            takes_node: form.peer.is_some(),
            is_unsafe: command.is_unsafe,
            form: Some(Box::leak(Box::new(form))),
        }
    });
    commands.collect::<Vec<_>>().leak()
}
