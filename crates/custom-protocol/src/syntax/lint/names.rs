//! Finds fields, message types and timers that the code reads, but never produces.

use std::collections::{BTreeMap, BTreeSet};

use quorate_core::tr;

use super::{Access, Code, is_dot};
use crate::diagnostic::{Diagnostic, Localized, localized};
use crate::names::API_FUNCTIONS;
use crate::syntax::Kind;
use crate::syntax::advice::{habit, instead_of, is_misspelling, needs_call};

/// The fields of requests, results and Rhai's own types.
const BUILT_IN_FIELDS: &str = "id client seq op key value expected mismatch disk len is_empty \
    is_odd is_even is_zero chars bytes bits start end tag";
/// The number of names to compare with each other.
const NAMES_MAX: usize = 200;
/// Two message types that agree in this many initial bytes may be meant as the same one.
const TYPE_PREFIX_BYTES: usize = 3;

/// A name or a string, with the index of a token that contains it.
#[derive(Clone, Copy)]
struct Mention<'a> {
    name: &'a str,
    index: usize,
}

/// A field of `this` or `this.disk`, with every access to it.
struct StateField<'a> {
    path: &'a [&'a str],
    uses: Vec<&'a Access<'a>>,
}

impl StateField<'_> {
    fn name(&self) -> &str {
        self.path[self.path.len() - 1]
    }

    fn is_set(&self) -> bool {
        self.uses.iter().any(|access| access.sets_state_field())
    }

    /// Another field that is set, and whose name is similar or, preferably, the same.
    fn find_similar<'f>(&self, fields: &'f [Self]) -> Option<&'f Self> {
        fields
            .iter()
            .filter(|other| other.path != self.path && other.is_set())
            .filter(|other| is_misspelling(self.name(), other.name()))
            .max_by_key(|other| other.name() == self.name())
    }

    /// True if the assignment `first` probably meant `other`: this field is never read, and `other`
    /// is used more often. An assignment that copies `other` shows that two fields are intended.
    fn is_stray_variant_of(&self, other: &Self, first: &Access<'_>) -> bool {
        let is_write_only = self.uses.iter().all(|access| access.sets_state_field());
        let assigned_value = first.end + 1;
        let copies_other = other.uses.iter().any(|access| access.start == assigned_value);
        is_write_only && other.uses.len() > self.uses.len() && !copies_other
    }
}

/// A script's string literals, by their use.
struct Strings<'a> {
    /// The strings that a variable or field is compared with.
    handled: BTreeSet<&'a str>,
    /// All other strings, each with the index of its last token.
    produced: BTreeMap<&'a str, usize>,
    /// The strings that are concatenated or interpolated into longer ones.
    fragments: Vec<&'a str>,
}

impl<'a> Strings<'a> {
    /// True if the script contains the string, or may build it at run time.
    fn may_produce(&self, name: &str) -> bool {
        self.produced.contains_key(name)
            || self.fragments.iter().any(|fragment| !fragment.is_empty() && name.contains(fragment))
    }

    /// The first produced string, in alphabetical order, that satisfies `test`.
    fn find_produced(&self, test: &dyn Fn(&Mention<'a>) -> bool) -> Option<Mention<'a>> {
        self.produced.iter().map(|(&name, &index)| Mention { name, index }).find(test)
    }
}

impl<'a> Access<'a> {
    /// The start of the path, if it names a field of `this` or `this.disk`.
    fn state_field(&self) -> Option<&[&'a str]> {
        let length = if self.path.get(1) == Some(&"disk") { 3 } else { 2 };
        self.path.get(..length).filter(|it| it[0] == "this" && !it.contains(&"[]"))
    }

    /// True for a path such as `msg.type`.
    fn is_message_type(&self) -> bool {
        matches!(self.path[..], [_, "type"])
    }

    fn sets_state_field(&self) -> bool {
        self.next == "=" && self.state_field() == Some(&self.path)
    }
}

impl Code<'_> {
    /// Points to a similar name, without guessing which of the two is misspelled.
    fn warn(&self, index: usize, message: &Localized, other: Option<Mention<'_>>) -> Diagnostic {
        self.outline.lexemes[index].error(Localized::new(&|language| {
            let message = message.get(language);
            let Some(Mention { name: other, index }) = other else { return message.to_owned() };
            let line = self.outline.lexemes[index].line;
            tr!(language, "{message}; line {line} has `{other}`")
        }))
    }

    /// The names that may be keys of a map other than the state, each with a token index.
    fn keys(&self) -> BTreeMap<&str, usize> {
        let literals = self.tokens(Kind::Name).filter(|it| self.text(it + 1) == ":");
        let writes = self.accesses.iter().filter(|it| it.next == "=" && it.path.len() > 1);
        let writes = writes.filter(|it| !it.sets_state_field()).map(|it| it.end - 1);
        let keys = self.tokens(Kind::String).chain(writes).chain(literals);
        keys.map(|it| (&*self.outline.lexemes[it].text, it)).collect()
    }

    /// True if the code changes the state as a whole, or binds `this` to another value.
    fn has_indirect_state(&self) -> bool {
        self.accesses.iter().filter(|it| self.in_handler(it.start)).any(|it| {
            it.path[0] == "this"
                && it.state_field().is_none()
                && it.is_change()
                && !self.outline.defines(it.next)
                || it.path != ["this"] && (self.outline.defines(it.next) || it.next == "for_each")
        })
    }

    /// Warns about each field of the state that a handler uses, but that is never set or is set
    /// under a misspelled name.
    pub(super) fn state_fields(&self) -> impl Iterator<Item = Diagnostic> {
        let fields =
            if self.has_indirect_state() { Vec::new() } else { self.group_state_accesses() };
        let checked = fields.iter().take(NAMES_MAX);
        let warnings = checked.filter_map(|field| self.check_state_field(field, &fields));
        warnings.collect::<Vec<_>>().into_iter()
    }

    /// The fields of the state, in alphabetical order.
    fn group_state_accesses(&self) -> Vec<StateField<'_>> {
        let mut uses_by_path = BTreeMap::<_, Vec<_>>::new();
        for access in &self.accesses {
            if let Some(path) = access.state_field() {
                uses_by_path.entry(path).or_default().push(access);
            }
        }
        uses_by_path.into_iter().map(|(path, uses)| StateField { path, uses }).collect()
    }

    fn check_state_field<'f>(
        &self,
        field: &StateField<'f>,
        fields: &[StateField<'f>],
    ) -> Option<Diagnostic> {
        let first = field.uses.iter().find(|access| self.in_handler(access.start))?;
        let similar = field.find_similar(fields);
        let message = self.state_field_problem(field, first, similar)?;

        let Some(similar) = similar else { return Some(self.warn(first.start, &message, None)) };
        let mention = Mention { name: &similar.path.join("."), index: similar.uses[0].start };
        Some(self.warn(first.start, &message, Some(mention)))
    }

    /// Explains what is wrong with a field, given its `first` use in a handler.
    fn state_field_problem<'f>(
        &self,
        used: &StateField<'f>,
        first: &Access<'_>,
        similar: Option<&StateField<'f>>,
    ) -> Option<Localized> {
        let name = used.name();
        let field = used.path.join(".");
        if used.is_set() {
            // The tests and the cluster view read fields too, so an unread one may be no mistake.
            let is_stray = used.is_stray_variant_of(similar?, first);
            return is_stray.then(|| localized!("`{field}` is set, but never read"));
        }

        let may_mean_call = similar.is_none() && !first.is_change();
        let is_own_function =
            self.outline.functions.iter().any(|function| function.name.text == name);
        Some(if may_mean_call && is_own_function {
            needs_call(&field)
        } else if may_mean_call && API_FUNCTIONS.contains(&name) {
            localized!("`{field}` is never set, but there is a function `{name}()`")
        } else {
            localized!("`{field}` is never set, so it is always `()`")
        })
    }

    fn last_parameter(&self, handler: &str) -> Option<&str> {
        let function = self.outline.functions.iter().find(|it| it.name.text == handler)?;
        function.parameters.last().map(String::as_str)
    }

    /// Warns once about each field that a handler reads, but that no map has.
    pub(super) fn map_fields(&self) -> impl Iterator<Item = Diagnostic> {
        let keys = self.keys();
        let state_fields =
            self.accesses.iter().filter_map(|access| access.state_field()?.last().copied());
        let non_message_fields: BTreeSet<_> =
            state_fields.chain(BUILT_IN_FIELDS.split(' ')).collect();
        let message_parameter =
            if self.has_indirect_state() { None } else { self.last_parameter("on_message") };

        let mut reported = BTreeSet::new();
        self.handler_fields().filter_map(move |index| {
            let name = self.text(index);
            let dot = index - 1;
            let is_of_message = Some(self.before(dot)) == message_parameter;

            // The names of nodes, clients and a store's keys are single letters.
            let is_key = name.len() == 1 || name == "type" || keys.contains_key(name);
            let may_exist = is_key || (!is_of_message && non_message_fields.contains(name));
            if may_exist || reported.contains(name) {
                return None;
            }
            reported.insert(name);

            let message = if is_of_message {
                localized!("no message has a field `{name}`, so it is always `()`")
            } else {
                habit("field", name)
                    .unwrap_or_else(|| localized!("the field `{name}` is never set"))
            };
            let similar = keys.iter().find(|(key, _)| is_misspelling(name, key));
            Some(self.warn(index, &message, similar.map(|(&name, &index)| Mention { name, index })))
        })
    }

    /// The index of each field name that follows a dot in a handler.
    fn handler_fields(&self) -> impl Iterator<Item = usize> {
        self.tokens(Kind::Name).filter(|&index| {
            is_dot(self.before(index)) && !self.is_call(index) && self.in_handler(index)
        })
    }

    /// Maps each string that a variable or field is compared with to that variable or field.
    fn comparisons(&self) -> BTreeMap<usize, &Access<'_>> {
        let mut strings = BTreeMap::new();
        for access in &self.accesses {
            if matches!(access.next, "==" | "!=") && self.text(access.end + 2) != "+" {
                strings.insert(access.end + 1, access);
            } else if self.before(access.start) == "switch" && access.next == "{" {
                let arms = self.siblings(access.end + 1);
                let arms = arms.filter(|it| matches!(self.text(it + 1), "=>" | "|" | "if"));
                strings.extend(arms.map(|it| (it, access)));
            }
        }
        strings.retain(|it, _| {
            self.outline.lexemes.get(*it).is_some_and(|it| it.kind == Kind::String)
        });
        strings
    }

    /// Warns about each string that a handler compares a value with, but that no code produces.
    pub(super) fn strings(&self, is_unfinished: bool) -> impl Iterator<Item = Diagnostic> {
        let comparisons = self.comparisons();
        let strings = self.classify_strings(&comparisons);
        comparisons.into_iter().take(NAMES_MAX).filter_map(move |(index, subject)| {
            let name = self.string_value(index);
            if strings.may_produce(name) || !self.in_handler(index) {
                return None;
            }

            // Unfinished code may handle what it does not send yet, so only a mismatch counts.
            let similar = self.similar_string(name, subject, &strings);
            if is_unfinished && similar.is_none() {
                return None;
            }

            let message = self.unproduced_string(index, subject, similar.is_some())?;
            Some(self.warn(index, &message, similar))
        })
    }

    /// Sorts the string literals into those that are compared with something and the others.
    fn classify_strings(&self, comparisons: &BTreeMap<usize, &Access<'_>>) -> Strings<'_> {
        let mut strings =
            Strings { handled: BTreeSet::new(), produced: BTreeMap::new(), fragments: Vec::new() };
        for index in self.tokens(Kind::String) {
            let value = self.string_value(index);
            if comparisons.contains_key(&index) {
                strings.handled.insert(value);
            } else {
                strings.produced.insert(value, index);
            }

            let is_concatenated = self.before(index) == "+" || self.text(index + 1) == "+";
            let ends_template = self.before(index) == "}";
            if is_concatenated || ends_template {
                strings.fragments.push(value);
            }
        }
        strings.fragments.extend(self.tokens(Kind::Template).map(|index| self.string_value(index)));
        strings
    }

    /// The produced string that the author probably meant when comparing `subject` with `name`.
    fn similar_string<'s>(
        &self,
        name: &str,
        subject: &Access<'_>,
        strings: &Strings<'s>,
    ) -> Option<Mention<'s>> {
        let misspelling = strings.find_produced(&|other| is_misspelling(name, other.name));
        if misspelling.is_some() || !subject.is_message_type() {
            return misspelling;
        }

        // A type that is sent but never handled may be a longer or shorter form of the same name.
        let unhandled_type = strings.find_produced(&|other| {
            let key = self.text(other.index.wrapping_sub(2));
            key == "type" && !strings.handled.contains(other.name)
        })?;
        let has_same_prefix =
            unhandled_type.name.get(..TYPE_PREFIX_BYTES) == name.get(..TYPE_PREFIX_BYTES);
        has_same_prefix.then_some(unhandled_type)
    }

    /// Explains why `subject` never equals the string at `index`. A string of unknown purpose may
    /// come from outside the script, so it gets a warning only if the script has a similar one.
    fn unproduced_string(
        &self,
        index: usize,
        subject: &Access<'_>,
        has_similar: bool,
    ) -> Option<Localized> {
        let name = self.string_value(index);
        let function = self.outline.function_at(index)?;
        let is_timer_name = function.name.text == "on_timer"
            && self.last_parameter("on_timer").is_some_and(|timer| subject.path == [timer]);

        if subject.is_message_type() {
            Some(localized!("the message type `{name}` is handled, but never sent"))
        } else if is_timer_name {
            Some(localized!("the timer `{name}` is handled, but never set"))
        } else if matches!(name, "true" | "false") {
            Some(instead_of(&format!("\"{name}\""), name))
        } else if has_similar {
            Some(localized!("the string `{name}` is never assigned"))
        } else {
            None
        }
    }

    fn string_value(&self, index: usize) -> &str {
        &self.outline.lexemes[index].text
    }
}
