//! Replaces a sentence about a position in a log with one that names the user's write or the no-op.

use quorate_core::{Argument, Command, EntryChange, EntryReport, Operation, Text, text};
use quorate_simulator::{Event, World};

use super::beats::Beats;
use super::log::{EventLog, Owner};
use super::requests::Requests;
use super::sentence::{Kind, Sentence, user_command};

/// Applies an event's [`EntryReport`]s to its sentences.
pub(super) fn name_entries(
    event: &Event,
    sentences: &mut Vec<Sentence>,
    (log, beats, requests): (&EventLog, &Beats, &Requests),
    world: &World,
) {
    let Some(entry) = log.get(event.number) else { return };
    for report in &event.reports {
        let own = report.command.and_then(|command| user_command(command.id, world));
        let Some(owner) = narrated_owner(report, own) else { continue };

        // Without a caption, the user's command keeps its rule's sentence, and a no-op gets none.
        let Some(caption) = report.caption else {
            if own.is_some() {
                for sentence in sentences.iter_mut().filter(|other| states_rule(other, report)) {
                    sentence.owner = owner;
                }
            } else {
                sentences.retain(|sentence| !states_rule(sentence, report));
            }
            continue;
        };

        let text = own.map_or(caption, |own| in_clients_terms(caption, own));
        let mut sentence = Sentence::at_node(event, entry, kind_of(report.change), owner, text);
        if let Some(rule) = report.rule {
            sentence.id = rule.id;
            sentence.source = rule.source;
            sentence.rule = Some(rule);
        }
        // The node cannot know that the write may survive elsewhere, but the reader must.
        if let (Kind::Discard, Some(Command { id, .. })) = (sentence.kind, own)
            && requests.latest_resend(id).is_some()
        {
            sentence.note = Some(text!("old copy; {client} resent it", client = id.client));
        }

        let place = caption_place(sentences, report);
        sentences.retain(|sentence| !states_rule(sentence, report));
        if is_news(&sentence, beats, world) {
            sentences.insert(place.min(sentences.len()), sentence);
        }
    }
}

/// The owner of a report's entry, or `None` if the report is not narrated. `own` is the entry's
/// command if the user has sent it. Of the workload's entries, only a stall is narrated.
fn narrated_owner(report: &EntryReport, own: Option<Command>) -> Option<Owner> {
    match (own, report.change) {
        // Discarding a read undoes nothing.
        (Some(Command { operation: Operation::Get { .. }, .. }), EntryChange::Discarded) => None,
        (Some(own), _) => Some(Owner::User(own.id)),
        (None, _) if report.command.is_none() => Some(Owner::Protocol),
        (None, EntryChange::Stalled) => Some(Owner::Workload),
        (None, _) => None,
    }
}

const fn kind_of(change: EntryChange) -> Kind {
    match change {
        EntryChange::Stalled => Kind::Stall,
        EntryChange::Discarded => Kind::Discard,
        EntryChange::Appended | EntryChange::Committed => Kind::Rule,
    }
}

/// True if the sentence is that of the rule that describes the report's change by position.
fn states_rule(sentence: &Sentence, report: &EntryReport) -> bool {
    report.rule.is_some_and(|rule| *sentence.text.template() == rule.template)
}

/// A caption follows the event's earlier discards. Without those, it takes the place of its rule,
/// or else precedes any violation.
fn caption_place(sentences: &[Sentence], report: &EntryReport) -> usize {
    if let Some(discard) = sentences.iter().rposition(|sentence| sentence.kind == Kind::Discard) {
        return discard + 1;
    }
    let gives_way =
        |sentence: &Sentence| states_rule(sentence, report) || sentence.kind == Kind::Violation;
    sentences.iter().position(gives_way).unwrap_or(sentences.len())
}

/// Names the operation that the client sent. A leader may have converted it, as from ADD to SET.
fn in_clients_terms(caption: Text, command: Command) -> Text {
    let arguments = caption.arguments().iter().map(|argument| match argument {
        Argument::Operation(_) => command.operation.into(),
        other => *other,
    });
    Text::new(caption.template(), &Vec::from_iter(arguments))
}

/// A stall and the no-op are told once, whatever the user does in the meantime.
fn is_news(sentence: &Sentence, beats: &Beats, world: &World) -> bool {
    let mut told = beats.memory().map(|(_, beat)| &beat.sentence);
    match (sentence.kind, sentence.owner) {
        (Kind::Stall, owner) => {
            // A deposed leader may still wait for a write that its successor has acknowledged.
            if let Owner::User(id) = owner
                && let Some(request) = world.client(id.client).and_then(|it| it.operation(id))
                && request.returned.is_some_and(|(tick, _)| tick <= sentence.tick)
            {
                return false;
            }
            !told.any(|it| {
                (it.kind, it.owner, it.subject()) == (Kind::Stall, owner, sentence.subject())
            })
        }
        (_, Owner::Protocol) => !told.any(|earlier| earlier.has_same_rule(sentence)),
        _ => true,
    }
}
