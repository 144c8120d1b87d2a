//! Writes a link that [`decode`](crate::decode) accepts, or says why there is none.

use quorate_core::{Text, text};

use crate::custom::is_decodable_length;
use crate::limits::{ACTIONS_MAX, EXPANDED_LINK_CHARACTERS_MAX, LINK_CHARACTERS_MAX};
use crate::{Scenario, compressed, link};

/// Some servers and chat apps reject or truncate longer URLs.
pub const READABLE_LINK_CHARACTERS_MAX: usize = 2_000;

/// What a link is for, which decides when it is compressed.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum LinkUse {
    /// A user sends it to others. It is compressed beyond [`READABLE_LINK_CHARACTERS_MAX`].
    Share,
    /// A program may read its actions, or a user may send it. It is compressed only beyond
    /// [`LINK_CHARACTERS_MAX`].
    Print,
    /// A tool passes it back to Quorate. Like `Print`, but a custom protocol's code does not count
    /// toward the limit.
    Replay,
}

/// The reason why a scenario has no link.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum NoLink {
    /// The link must be compressed, and the codec is not [installed](compressed::install).
    NeedsCodec,
    /// The link's shortest form has this many characters, which exceeds [`LINK_CHARACTERS_MAX`].
    TooLong(usize),
    /// The ordinary link has this many characters, which exceeds
    /// [`EXPANDED_LINK_CHARACTERS_MAX`].
    TooLongToCompress(usize),
    /// A run has more than [`ACTIONS_MAX`] actions.
    TooManyActions,
}

impl NoLink {
    /// Names the limit that the scenario exceeds, so that its author knows how much to remove.
    #[must_use]
    pub fn reason(self) -> Text {
        match self {
            Self::NeedsCodec => text!("the codec is not loaded"),
            Self::TooLong(characters) => text!(
                "the link would be {characters} characters long, but the limit is {max}",
                max = LINK_CHARACTERS_MAX
            ),
            Self::TooLongToCompress(characters) => text!(
                "the link would be {characters} characters long before compression, but the limit \
                 is {max}",
                max = EXPANDED_LINK_CHARACTERS_MAX
            ),
            Self::TooManyActions => {
                text!("a scenario can have at most {max} actions", max = ACTIONS_MAX)
            }
        }
    }
}

/// Returns a link that opens the scenario, without its title.
///
/// # Errors
///
/// Fails if the scenario exceeds a limit, or needs a codec that is not installed.
pub fn usable_link(scenario: &Scenario, purpose: LinkUse) -> Result<String, NoLink> {
    // Compression makes room for more actions than the parser accepts.
    if scenario.longest_schedule() > ACTIONS_MAX {
        return Err(NoLink::TooManyActions);
    }
    let ordinary = link(scenario);
    let readable_max = match purpose {
        LinkUse::Replay if is_decodable_length(&ordinary) => return Ok(ordinary),
        LinkUse::Replay | LinkUse::Print => LINK_CHARACTERS_MAX,
        LinkUse::Share => READABLE_LINK_CHARACTERS_MAX,
    };
    if ordinary.len() > EXPANDED_LINK_CHARACTERS_MAX {
        return Err(NoLink::TooLongToCompress(ordinary.len()));
    }
    let shortest = compressed::shorten(ordinary, readable_max);
    if shortest.len() <= LINK_CHARACTERS_MAX {
        Ok(shortest)
    } else if compressed::is_installed() {
        Err(NoLink::TooLong(shortest.len()))
    } else {
        Err(NoLink::NeedsCodec)
    }
}
