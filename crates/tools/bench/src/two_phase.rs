//! Two-phase commit as an idiomatic `stateright` model, with one global state struct. Quorate's
//! model of the same specification uses one node per participant.
//!
//! Both searches visit the same number of states and transitions. `stateright` checks the invariant
//! once per distinct state, while Quorate runs its monitor on every transition.

use std::collections::BTreeSet;

use stateright::{Model, Property};

/// The model's parameters.
#[derive(Clone)]
pub struct TwoPhase {
    /// The number of participants (resource managers).
    pub participant_count: usize,
}

/// The state of a participant.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum ParticipantState {
    /// The participant has not prepared yet.
    Working,
    /// The participant has prepared.
    Prepared,
    /// The participant has committed.
    Committed,
    /// The participant has aborted.
    Aborted,
}

/// A protocol message.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Message {
    /// The given participant has prepared.
    Prepared(usize),
    /// The decision to commit.
    Commit,
    /// The decision to abort.
    Abort,
}

/// The global state.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct State {
    participants: Vec<ParticipantState>,
    decision: Option<Message>,
    prepared: Vec<bool>,
    messages: BTreeSet<Message>,
}

/// An action in the specification.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum TwoPhaseAction {
    /// The coordinator receives a participant's `Prepared` message.
    ReceivePrepared(usize),
    /// The coordinator decides to commit or abort.
    Decide(Message),
    /// A participant prepares.
    Prepare(usize),
    /// A participant aborts unilaterally.
    ChooseToAbort(usize),
    /// A participant applies the decision.
    ReceiveDecision(usize, Message),
}

impl Model for TwoPhase {
    type State = State;
    type Action = TwoPhaseAction;

    fn init_states(&self) -> Vec<State> {
        vec![State {
            participants: vec![ParticipantState::Working; self.participant_count],
            decision: None,
            prepared: vec![false; self.participant_count],
            messages: BTreeSet::new(),
        }]
    }

    fn actions(&self, state: &State, actions: &mut Vec<TwoPhaseAction>) {
        if state.decision.is_none() {
            if state.prepared.iter().all(|prepared| *prepared) {
                actions.push(TwoPhaseAction::Decide(Message::Commit));
            }
            actions.push(TwoPhaseAction::Decide(Message::Abort));
        }
        for participant in 0..self.participant_count {
            if state.decision.is_none() && state.messages.contains(&Message::Prepared(participant))
            {
                actions.push(TwoPhaseAction::ReceivePrepared(participant));
            }
            if state.participants[participant] == ParticipantState::Working {
                actions.push(TwoPhaseAction::Prepare(participant));
                actions.push(TwoPhaseAction::ChooseToAbort(participant));
            }
            for decision in [Message::Commit, Message::Abort] {
                if state.messages.contains(&decision) {
                    actions.push(TwoPhaseAction::ReceiveDecision(participant, decision));
                }
            }
        }
    }

    fn next_state(&self, state: &State, action: TwoPhaseAction) -> Option<State> {
        let mut next = state.clone();
        match action {
            TwoPhaseAction::ReceivePrepared(participant) => next.prepared[participant] = true,
            TwoPhaseAction::Decide(decision) => {
                next.decision = Some(decision);
                next.messages.insert(decision);
            }
            TwoPhaseAction::Prepare(participant) => {
                next.participants[participant] = ParticipantState::Prepared;
                next.messages.insert(Message::Prepared(participant));
            }
            TwoPhaseAction::ChooseToAbort(participant) => {
                next.participants[participant] = ParticipantState::Aborted;
            }
            TwoPhaseAction::ReceiveDecision(participant, decision) => {
                let committed = decision == Message::Commit;
                next.participants[participant] =
                    if committed { ParticipantState::Committed } else { ParticipantState::Aborted };
            }
        }
        Some(next)
    }

    fn properties(&self) -> Vec<Property<Self>> {
        vec![Property::<Self>::always("consistent", |_, state| {
            let any = |participant| state.participants.contains(&participant);
            !(any(ParticipantState::Committed) && any(ParticipantState::Aborted))
        })]
    }
}
