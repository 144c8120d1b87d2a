//! The client history and a single-key linearizability check.

use quorate_core::StableHash;

use super::{Command, NONE};

/// A client-visible event.
#[derive(Clone, Copy, PartialEq, Eq, StableHash, Debug)]
pub(super) enum Event {
    /// A leader received the command.
    Invoked(Command),
    /// The command was applied. The second field is the key's previous value.
    Returned(Command, Command),
}

/// Events in real-time order.
pub(super) type History = Vec<Event>;

impl Event {
    pub(super) const fn invoked(&self) -> Option<Command> {
        match *self {
            Self::Invoked(command) => Some(command),
            Self::Returned(..) => None,
        }
    }

    pub(super) const fn returned(&self) -> Option<Command> {
        match *self {
            Self::Invoked(_) => None,
            Self::Returned(command, _) => Some(command),
        }
    }
}

/// True if the history is linearizable. A valid linearization respects real-time order, and each
/// command in it returns the value of the latest preceding write. The first `writes` commands are
/// writes. All commands must have completed.
pub(super) fn is_linearizable(history: &[Event], writes: Command, commands: u8) -> bool {
    can_complete(history, writes, commands, NONE, 0)
}

/// True if a partial linearization can be completed. `done` is a bitmask of the commands linearized
/// so far, and `value` is the latest write among them.
fn can_complete(
    history: &[Event],
    writes: Command,
    commands: u8,
    value: Command,
    done: u32,
) -> bool {
    let mut remaining = (0..commands).filter(|command| done >> command & 1 == 0);
    let index_of = |command_of: fn(&Event) -> Option<Command>, command: Command| {
        history.iter().position(|event| command_of(event) == Some(command))
    };
    let can_be_next = |command: Command| {
        let invoked = index_of(Event::invoked, command);
        let mut others = (0..commands).filter(|other| done >> other & 1 == 0);
        let returned = index_of(Event::returned, command).and_then(|index| history.get(index));
        returned == Some(&Event::Returned(command, value))
            && others.all(|other| index_of(Event::returned, other) > invoked)
    };
    done.count_ones() == u32::from(commands)
        || remaining.any(|command| {
            let value = if command < writes { command } else { value };
            can_be_next(command)
                && can_complete(history, writes, commands, value, done | 1 << command)
        })
}

#[cfg(test)]
mod tests {
    use super::Event::{Invoked, Returned};
    use super::*;

    /// Checks a history in which command 0 is a write and command 1 is a read.
    fn check_history(history: &[Event]) -> bool {
        is_linearizable(history, 1, 2)
    }

    #[test]
    fn read_after_write_returns_new_value() {
        assert!(check_history(&[Invoked(0), Returned(0, NONE), Invoked(1), Returned(1, 0)]));
        assert!(!check_history(&[Invoked(0), Returned(0, NONE), Invoked(1), Returned(1, NONE)]));
        assert!(!check_history(&[Invoked(1), Returned(1, 0), Invoked(0), Returned(0, NONE)]));
    }

    #[test]
    fn concurrent_read_returns_either_value() {
        for result in [NONE, 0] {
            assert!(check_history(&[
                Invoked(0),
                Invoked(1),
                Returned(0, NONE),
                Returned(1, result)
            ]));
            assert!(check_history(&[
                Invoked(0),
                Invoked(1),
                Returned(1, result),
                Returned(0, NONE)
            ]));
        }
    }
}
