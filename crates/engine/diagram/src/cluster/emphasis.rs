//! Tells the messages that the narration concerns from the routine ones.

use quorate_core::{Command, Operation, Recipients, RequestId, SortedSet};
use quorate_simulator::{EventKind, MessageId, Timeline};

use crate::cluster::ClusterDiagram;
use crate::cluster::message::{MessageBuilder, MessageVisual};
use crate::cluster::tally::FinalTally;

/// How much attention a message draws.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum MessageStyle {
    /// A marker that the key names.
    #[default]
    Normal,
    /// The same, in the color of the user's request.
    Own,
    /// A dot without a label.
    Dot,
}

/// The weights that playback gives to the messages in flight.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Emphasis {
    /// The messages that differ from [`MessageStyle::Normal`].
    pub styles: Vec<(MessageId, MessageStyle)>,
    /// The messages that carry their names, if their paths are long enough.
    pub named: Vec<MessageId>,
    /// True if the dots are too fast to see, and would only flicker.
    pub hides_dots: bool,
    /// The event whose lost message stays in view, as a cross.
    pub loss: Option<u64>,
    /// True if routine messages are drawn as dots, even if none is in flight.
    pub has_dots: bool,
    /// The tally that stays in view, because the current sentence describes its result.
    pub tally: Option<FinalTally>,
}

impl ClusterDiagram {
    /// Adds the lost message that the narration describes. Call this after [`Self::update`].
    pub fn show_loss(&mut self, emphasis: &Emphasis, timeline: &Timeline) {
        let event = emphasis.loss.and_then(|number| timeline.window().find(number));
        let Some(EventKind::Lost(lost)) = event.map(|event| &event.kind) else { return };
        let (world, cuts) = (timeline.world(), &SortedSet::new());
        if let Some(visual) = (MessageBuilder { diagram: self, world, cuts }).lost(lost)
            && let Err(index) = self.messages.binary_search_by_key(&visual.id, |it| it.id)
        {
            self.messages.insert(index, visual);
        }
    }

    /// Applies the styles of the messages, and the tally. Call this after [`Self::update`].
    pub fn emphasize(&mut self, emphasis: &Emphasis) {
        self.final_tally.clone_from(&emphasis.tally);
        for &(id, style) in &emphasis.styles {
            let Ok(index) = self.messages.binary_search_by_key(&id, |message| message.id) else {
                continue;
            };
            let message = &mut self.messages[index];
            // In a contest, the color of the user's request would be mistaken for a client's.
            if style != MessageStyle::Own || !self.has_contest || message.contender.is_some() {
                message.style = style;
            }
            if style == MessageStyle::Dot && !message.is_waiting() && emphasis.hides_dots {
                self.messages.remove(index);
            }
        }
        for message in &mut self.messages {
            // The copies of a request would leave in one pile, and their markers show the value.
            let is_copy = message.id.from.is_client() && self.meta.recipients == Recipients::All;
            if message.style != MessageStyle::Dot
                && !is_copy
                && !message.is_token
                && emphasis.named.contains(&message.id)
            {
                message.carry_name();
            }
        }
        if self.options.shows_facts {
            self.omit_needless_abbreviations();
        }
    }

    /// An abbreviation only tells kinds apart, so a single kind needs none. The key names it.
    fn omit_needless_abbreviations(&mut self) {
        let is_abbreviated = |it: &MessageVisual| {
            it.marker.is_abbreviation
                && it.style != MessageStyle::Dot
                && it.carried_name.is_none()
                && !it.is_token
        };
        let mut kinds = self.messages.iter().filter(|it| is_abbreviated(it)).map(|it| it.kind);
        let first = kinds.next();
        if kinds.all(|kind| Some(kind) == first) {
            self.messages.iter_mut().for_each(|it| it.is_plain = is_abbreviated(it));
        }
    }
}

fn shows_write(text: &str, operation: Operation) -> bool {
    text == operation.to_string()
        || matches!(operation, Operation::Set { key, value } if text == format!("{key} = {value}"))
}

/// True if a cell or a tile holds the user's request. A store keeps no request IDs, so its
/// content is recognized by the operation.
pub(crate) fn holds_request(request: Option<Command>, id: Option<RequestId>, text: &str) -> bool {
    request.is_some_and(|request| {
        id.map_or_else(|| shows_write(text, request.operation), |id| id == request.id)
    })
}
