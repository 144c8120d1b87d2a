//! Formats events as trace lines. Each line shows the time, the node or client, the event and the
//! rules that fired.

mod significance;

use anstyle::Style;
use quorate_core::text::format_duration;
use quorate_core::{Field, Language, Meta, Role, phrase, text, tr};

use quorate_scenario::{action, describe_event, describe_queueing, packet_label};
use quorate_simulator::{
    Event, EventKind, Lost, MessageFilter, MessageId, Packet, SentMessage, Setup, World,
};

use self::significance::Significance;
use crate::language::language;
use crate::style::{self, Line};

/// The layout of a trace line: the width of the time field, and the start columns of the event and
/// its effects.
const TIME: usize = 10;
const EVENT_COLUMN: usize = 15;
const EFFECTS_COLUMN: usize = 54;
/// The minimum terminal width at which effects are shown in a separate column.
const WIDE_COLUMNS_MIN: usize = 130;

/// Selects which events a trace shows.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum EventSelection {
    /// Scripted actions and their results, role changes, violations, a script's rules, and events
    /// that have a timeline marker.
    Significant,
    /// All events.
    All,
}

/// Formats a run's trace, one line per event.
pub(crate) struct Narrator {
    meta: &'static Meta,
    language: Language,
    selection: EventSelection,
    message_filter: MessageFilter,
    is_wide: bool,
    /// The number of events shown so far.
    shown: u64,
    significance: Significance,
}

impl Narrator {
    /// Creates a narrator. `hidden_kinds` is a bit mask over the indices of
    /// [`Meta::message_kinds`], and `columns` is the terminal width.
    pub(crate) fn new(
        setup: &Setup,
        selection: EventSelection,
        hidden_kinds: u64,
        columns: Option<usize>,
        language: Language,
    ) -> Self {
        let meta = setup.protocol.meta();
        let message_filter = MessageFilter::new(meta, hidden_kinds);
        let is_wide = columns.is_none_or(|columns| columns >= WIDE_COLUMNS_MIN);
        Self {
            meta,
            language,
            selection,
            message_filter,
            is_wide,
            shown: 0,
            significance: Significance::default(),
        }
    }

    /// The column headers.
    pub(crate) fn header(&self) -> Line {
        let [time, event] =
            [phrase!("time (ms)"), phrase!("event")].map(|it| it.as_str(self.language));
        let time = Line::default().styled(style::DIM, &style::pad_left(time, TIME));
        time.pad(EVENT_COLUMN).styled(style::DIM, event)
    }

    /// Returns lines that summarize the omitted events, if only significant events were shown.
    pub(crate) fn footer(&self, events: u64) -> Vec<Line> {
        if self.selection == EventSelection::All || self.shown >= events {
            return Vec::new();
        }
        let repeats = self.significance.repeats().map(|repeats| {
            let last = repeats.last_text.render(self.language);
            let time = format_duration(repeats.last_time);
            tr!(
                language(),
                "({count} repeated timeout not shown; the last was at {time}: {event})"
                    | "({count} repeated timeouts not shown; the last was at {time}: {event})",
                count = repeats.count,
                event = last
            )
        });
        let similar = self.significance.omitted_rules().map(|repeats| {
            tr!(
                language(),
                "({count} similar event not shown; the last was at {time}: {event})"
                    | "({count} similar events not shown; the last was at {time}: {event})",
                count = repeats.count,
                time = format_duration(repeats.last_time),
                event = repeats.last_text.render(self.language)
            )
        });
        let total = text!(
            "({shown} of {count} event; --verbose shows all)"
                | "({shown} of {count} events; --verbose shows all)",
            count = events,
            shown = self.shown,
        )
        .render(self.language);
        let line = |text: String| Line::indented(EVENT_COLUMN).wrap().styled(style::DIM, &text);
        repeats.chain(similar).chain([total]).map(line).collect()
    }

    /// Formats the next event, or returns `None` if it is not shown.
    pub(crate) fn line(&mut self, event: &Event, world: &World) -> Option<Line> {
        // The filters must see every event, including those that are not shown.
        self.message_filter.observe(event);
        let new_role = significance::role_change(event);
        let is_selected = self.selection == EventSelection::All
            || self.significance.selects(event, new_role.is_some(), world);
        if !is_selected || self.is_hidden(event) {
            return None;
        }
        self.shown += 1;
        Some(self.format(event, new_role))
    }

    /// Lays out an event's time and node, its cause, and its effects.
    fn format(&self, event: &Event, new_role: Option<&Role>) -> Line {
        let node = event.location.map_or_else(|| "·".to_owned(), |node| node.to_string());
        let mut line = Line::default()
            .styled(style::DIM, &format!("{:>TIME$}  ", time(event.timestamp.tick)))
            .styled(style::HEADING, &node)
            .pad(EVENT_COLUMN);

        let is_action = matches!(event.kind, EventKind::Action(_));
        let cause_style = if is_action { style::WARNING } else { style::PLAIN };
        let mut parts = self.effects(event);
        match self.selection {
            EventSelection::All => {
                let cause = verbose_event(event, self.meta, self.language);
                if self.is_wide {
                    line = line.styled(cause_style, &cause).pad(EFFECTS_COLUMN);
                } else {
                    parts.insert(0, (cause_style, cause));
                }
            }
            EventSelection::Significant if is_action || parts.is_empty() => {
                parts.insert(0, (cause_style, self.brief_cause(event)));
            }
            // The rule that fired says more than the message or timer that triggered it.
            EventSelection::Significant => {}
        }

        // Without a rule, the line would not show why the event matters.
        if let Some(role) = new_role
            && event.rules.is_empty()
            && !is_action
        {
            let role = role.label.as_str(self.language);
            parts.push((style::PLAIN, tr!(self.language, "new role: {role}")));
        }

        line = line.wrap();
        for (index, (style, text)) in parts.iter().enumerate() {
            line = line.plain(if index == 0 { "" } else { " · " }).styled(*style, text);
        }
        line
    }

    /// Describes an event in words, or quotes an action that had no effect.
    fn brief_cause(&self, event: &Event) -> String {
        match &event.kind {
            EventKind::Action(action) if event.rejection.is_some() => {
                let [label, colon] =
                    [phrase!("no effect"), phrase!(": ")].map(|text| text.as_str(self.language));
                [label, colon, &in_script_syntax(&format_action(action, self.meta))].concat()
            }
            _ => describe_event(event, self.meta, self.language),
        }
    }

    /// Formats an event's effects: the rules that fired, the messages sent and the properties
    /// violated.
    fn effects(&self, event: &Event) -> Vec<(Style, String)> {
        let language = self.language;
        let rules = event.rules.iter().map(|fired| (style::PLAIN, fired.text.render(language)));
        let mut effects: Vec<_> = rules.collect();
        effects.extend(event.rejection.map(|reason| (style::PLAIN, reason.render(language))));
        if self.selection == EventSelection::All {
            effects.extend(self.sent_messages(event).into_iter().map(|sent| (style::DIM, sent)));
            effects.extend(received_fields(event, language).map(|fields| (style::DIM, fields)));
        }
        let violated = [phrase!("violated"), phrase!(": ")].map(|it| it.as_str(language)).concat();
        let violations = event.violations.iter().map(|(_, text)| text.render(language));
        effects.extend(violations.map(|text| (style::ERROR, format!("{violated}{text}"))));
        effects
    }

    /// True if an event does nothing but send or receive hidden messages.
    fn is_hidden(&self, event: &Event) -> bool {
        let is_candidate = match &event.kind {
            EventKind::Received { packet, .. } | EventKind::Lost(Lost { packet, .. }) => {
                self.message_filter.hides(packet, event.cause)
            }
            EventKind::Fired(_) | EventKind::Written => !event.sent.is_empty(),
            _ => false,
        };
        is_candidate
            && !event.has_marker()
            && event.delivered.is_empty()
            && event.sent.iter().all(|sent| self.message_filter.hides(&sent.packet, event.number))
    }

    /// Formats the messages sent during an event. Identical messages to several receivers are
    /// listed once if they have the same sequence number.
    fn sent_messages(&self, event: &Event) -> Vec<String> {
        let mut groups: Vec<(String, MessageId, Vec<String>)> = Vec::new();
        let shown =
            event.sent.iter().filter(|it| !self.message_filter.hides(&it.packet, event.number));
        for SentMessage { message, packet, .. } in shown {
            let text = packet_label(packet, self.language);
            let is_same_broadcast =
                |known: MessageId| MessageId { to: message.to, ..known } == *message;
            match groups.iter_mut().find(|(known, id, _)| *known == text && is_same_broadcast(*id))
            {
                Some((.., receivers)) => receivers.push(message.to.to_string()),
                None => groups.push((text, *message, vec![message.to.to_string()])),
            }
        }
        let format_group = |(text, id, receivers): (String, MessageId, Vec<String>)| {
            format!("→ {} {}: {text}", receivers.concat(), sequence_number(id))
        };
        groups.into_iter().map(format_group).collect()
    }
}

/// Formats the contents of the message that an event received, if the message has any fields.
fn received_fields(event: &Event, language: Language) -> Option<String> {
    let EventKind::Received { packet: Packet::Message(message), .. } = &event.kind else {
        return None;
    };
    let fields: Vec<_> =
        message.view().fields.iter().map(|it| format_field(it, language)).collect();
    let separator = tr!(language, "; ");
    (!fields.is_empty())
        .then(|| tr!(language, "received [{fields}]", fields = fields.join(separator)))
}

/// Formats a field of a node or a message.
pub(crate) fn format_field(field: &Field, language: Language) -> String {
    let label = [field.label, phrase!(": ")].map(|it| it.as_str(language));
    label.concat() + field.value.render(language).as_str()
}

/// Formats a message ID in script syntax. For example, `A-B 7` is message 7 from A to B.
fn message_name(id: MessageId) -> String {
    format!("{}-{} {}", id.from, id.to, sequence_number(id))
}

/// Formats a message's sequence number, with a copy index if it is a duplicate.
fn sequence_number(id: MessageId) -> String {
    if id.copy > 0 { format!("{}_{}", id.number, id.copy) } else { id.number.to_string() }
}

/// Formats a time in milliseconds with three decimals, so that the decimal points align.
fn time(tick: quorate_core::Tick) -> String {
    format!("{}.{:03}", tick / 1_000, tick % 1_000)
}

/// Describes an event, with its message or action in script syntax, so that a script can name it.
fn verbose_event(event: &Event, meta: &'static Meta, language: Language) -> String {
    match &event.kind {
        EventKind::Received { message, packet, .. } => {
            let label = packet_label(packet, language);
            format!("{}: {label}{}", message_name(*message), describe_queueing(event, language))
        }
        EventKind::Lost(lost) => {
            format!("{}: {}", message_name(lost.message), describe_event(event, meta, language))
        }
        EventKind::Action(action) => {
            [tr!(language, "action: "), &in_script_syntax(&format_action(action, meta))].concat()
        }
        _ => describe_event(event, meta, language),
    }
}

/// Describes an event for a trace file, in which an action keeps its script syntax.
pub(crate) fn event_summary(event: &Event, meta: &'static Meta, language: Language) -> String {
    match &event.kind {
        EventKind::Action(action) => {
            format!("{}{}", tr!(language, "action: "), format_action(action, meta))
        }
        _ => describe_event(event, meta, language),
    }
}

/// Respells the result of [`format_action`] for a reader. JSON keeps the spelling of links.
pub(crate) fn in_script_syntax(action: &str) -> String {
    action.strip_prefix("order ").map_or_else(|| action.to_owned(), |rest| format!("admin {rest}"))
}

/// Formats an action in script syntax, without its time.
pub(crate) fn format_action(
    scripted_action: &quorate_simulator::Action,
    meta: &'static Meta,
) -> String {
    action(scripted_action, meta).replace('.', " ")
}
