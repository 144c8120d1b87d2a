//! The outcome of a protocol that decides a single value.
//!
//! A value is *chosen* once a quorum has accepted it. A node *learns* that later, or never.

use quorate_core::status::{Ability, DecisionStatus, ProtocolStatus};
use quorate_core::{Argument, NodeId, Outcome, text, tr};
use quorate_simulator::{Caveat, Promise};

use super::{ClusterOutcome, Goal, NextAction, Observer, OutcomeKind, sides};

type Side = (Vec<NodeId>, DecisionStatus);

impl Observer<'_> {
    pub(super) fn decision(&self, all: &DecisionStatus) -> ClusterOutcome {
        let sides = sides!(self, ProtocolStatus::Decision(decision) => decision);
        let Some(best) = sides.iter().max_by_key(|(_, it)| it.decide.rank()) else {
            return self.generic();
        };
        match all.chosen {
            Some(value) => self.chosen(value, all, &sides, best),
            None => self.open_decision(all, best),
        }
    }

    fn chosen(
        &self,
        value: Argument,
        all: &DecisionStatus,
        sides: &[Side],
        best: &Side,
    ) -> ClusterOutcome {
        let language = self.language;
        let mut requests = self.world.clients().iter().flat_map(|it| it.operations().iter());
        let fact = if !all.learners.is_empty() {
            text!("{value} is chosen.")
        } else if requests.any(|it| matches!(it.returned, Some((_, Outcome::Done(_)))))
            || self.has_paused_learner()
        {
            // A node forgets what it has learned when it crashes.
            text!("{value} is chosen, although no running node knows it.")
        } else {
            text!("{value} is chosen, although no node knows it yet.")
        };
        let fact = fact.render(language);
        // Whether the value is final matters more than whether a client learns it.
        let is_final = self.world.caveat(Promise::Finality).is_none();
        if is_final && self.waiting_clients().next().is_some() {
            if all.learners.is_empty() {
                return self.undecided(tr!(language, "Not yet learned."), Some(&fact), all, best);
            }
            // A node that knows the value responds without a quorum.
            let mut servers: Vec<NodeId> = all.learners.iter().collect();
            let able = sides.iter().filter(|(_, it)| it.decide == Ability::Able);
            servers.extend(able.flat_map(|(side, _)| side));
            let caveat = self.world.caveat(Promise::Progress).map(Caveat::text);
            let stranded = || self.waiting_clients().find_map(|it| self.stranded(it, &servers));
            if let Some(obstacle) = caveat.or_else(stranded) {
                return self.no_guarantee(&fact, obstacle);
            }
        }
        let reason = tr!(language, "No later proposal can change it.").to_owned();
        let outcome = self.settled(Goal::with_consequence(Promise::Finality, fact, reason));
        ClusterOutcome { next: Some(NextAction::Race), ..outcome }
    }

    fn has_paused_learner(&self) -> bool {
        let nodes: Vec<_> = (0..self.world.setup().nodes).map(NodeId::new).collect();
        let status = self.world.status(&nodes);
        matches!(status, Some(ProtocolStatus::Decision(it)) if !it.learners.is_empty())
    }

    fn has_reply_in_flight(&self) -> bool {
        let mut messages = self.world.in_flight();
        messages.any(|message| message.id.to.is_client() && message.loss.is_none())
    }

    fn open_decision(&self, all: &DecisionStatus, best: &Side) -> ClusterOutcome {
        let language = self.language;
        let is_proposing = best.1.is_proposing
            || self.waiting_clients().next().is_some()
            || all.has_votes && self.world.is_in_aftermath();
        if is_proposing || matches!(best.1.decide, Ability::Unable(_)) {
            return self.undecided(tr!(language, "Not yet agreed."), None, all, best);
        }
        let has_requests = self.world.clients().iter().any(|it| !it.operations().is_empty());
        let (headline, reason) = if all.has_votes || has_requests {
            let reason = tr!(language, "No proposal is in progress that could reach a quorum.");
            (tr!(language, "No value is chosen."), reason.to_owned())
        } else {
            (tr!(language, "No value has been proposed yet."), self.running_count())
        };
        let outcome = self.outcome(OutcomeKind::Neutral, headline, reason);
        ClusterOutcome { next: Some(NextAction::Race), ..outcome }
    }

    /// Says whether any node can still learn a value. `chosen` states the value, if there is one.
    /// `headline` applies if a node can.
    fn undecided(
        &self,
        headline: &str,
        chosen: Option<&str>,
        all: &DecisionStatus,
        (side, best): &Side,
    ) -> ClusterOutcome {
        let fact = chosen.unwrap_or(tr!(self.language, "No value is chosen so far."));
        let with_value =
            |it: &str| chosen.map_or_else(|| it.to_owned(), |value| self.join(value, it));
        let stranded = self.waiting_clients().find_map(|client| self.stranded(client, side));
        match (best.decide, stranded) {
            (Ability::Unable(shortfall), _) => {
                let reason = with_value(&self.explain(shortfall, all.decide));
                if self.world.is_in_aftermath() || chosen.is_some() && self.has_reply_in_flight() {
                    self.in_aftermath(headline, &reason)
                } else if all.has_open_round && chosen.is_none() {
                    self.no_guarantee(&reason, text!("only a fast round can still choose a value"))
                } else {
                    self.stuck_without(reason, all.decide)
                }
            }
            (Ability::Uncertain(why), _) => self.no_guarantee(fact, why.text()),
            (Ability::Able, Some(why)) => self.no_guarantee(fact, why),
            (Ability::Able, None) => self.not_yet(headline, fact.to_owned()),
        }
    }
}
