//! The work that the baseline libraries leave to their application.
//!
//! Quorate's protocols check each request against the client's session, apply commands, report
//! deliveries and respond to clients. A baseline must do the same for the comparison to be fair.

use quorate_core::{Command, Delivery, Outcome, RequestId, RequestStatus, StateMachine};

/// The state machine of one server, and its output in the current round.
#[derive(Default)]
pub(crate) struct Application {
    pub(crate) is_leader: bool,
    pub(crate) replies: Vec<(RequestId, Outcome)>,
    deliveries: Vec<Delivery>,
    state: StateMachine,
}

impl Application {
    pub(crate) fn start_round(&mut self) {
        self.replies.clear();
        self.deliveries.clear();
    }

    pub(crate) fn is_new(&self, command: &Command) -> bool {
        self.state.lookup(command.id) == RequestStatus::New
    }

    /// Applies the command at `index` in the log. The leader also responds to the client.
    pub(crate) fn apply(&mut self, index: u64, command: Command) {
        let Ok(result) = self.state.apply_once(&command) else { return };
        self.deliveries.push(Delivery::new(index, 1, Some(command)));
        if self.is_leader {
            self.replies.push((command.id, Outcome::Done(result)));
        }
    }
}
