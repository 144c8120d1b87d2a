//! The outcomes of replicated logs and stores, which respond to clients while they have a quorum.

use quorate_core::status::{Ability, LogStatus, ProtocolStatus, QuorumCount};
use quorate_core::{Key, LivenessGoal, NodeId, Operation, PendingTrigger, Text, tr};
use quorate_simulator::{Caveat, Promise};

use super::shortfall::Scope;
use super::{ClusterOutcome, Goal, Observer, sides};

impl Observer<'_> {
    /// Describes the side of the network that is closest to committing. `all` is the status that
    /// the running nodes would have without a partition.
    pub(super) fn log(&self, all: &LogStatus) -> ClusterOutcome {
        let language = self.language;
        let sides = sides!(self, ProtocolStatus::Log(log) => log);
        let rated =
            sides.iter().filter_map(|(side, log)| Some((self.world.ability(side)?, side, log)));
        let Some((ability, side, log)) = rated.max_by_key(|(ability, ..)| ability.rank()) else {
            return self.generic();
        };

        if let Ability::Unable(shortfall) = ability {
            let reason = self.explain(shortfall, all.ability());
            // With flexible quorums, the winner of an election in progress may be able to commit.
            let may_recover = all.is_reconfiguring || log.commit == Ability::Able;
            if may_recover && self.world.is_in_aftermath() {
                return self.in_aftermath(tr!(language, "Not yet agreed."), &reason);
            }
            return self.stuck_without(reason, all.ability());
        }
        let Some((leader, _)) = log.leader else {
            let fact = tr!(language, "No leader is ready to commit writes.");
            return match ability {
                Ability::Uncertain(reason) => self.no_guarantee(fact, reason.text()),
                _ => self.not_agreed(fact.to_owned()),
            };
        };

        // After an unsafe command, several sides can each have a quorum of their own.
        let able =
            sides.iter().filter(|(other, log)| other == side || log.ability() == Ability::Able);
        let headline = self.name_leaders(able.map(|(_, log)| log));
        if let Ability::Uncertain(reason) = ability {
            return self.no_guarantee(&headline, reason.text());
        }
        // The risk does not last: the message that deposes the leader follows the fault closely.
        if log.is_leader_at_risk && self.world.has_recent_fault() {
            let risk = tr!(language, "{leader} may be about to step down.");
            return self.not_agreed(self.join(&headline, &risk));
        }

        let value = self.final_value(all.store.as_ref());
        let mut reason = value.unwrap_or_else(|| self.writes_can_commit(log.quorum, side));
        if let Ability::Unable(_) = log.elect {
            reason = self.join(&reason, tr!(language, "Too few remain to elect another leader."));
        }
        let goal = Goal::with_consequence(Promise::Progress, headline, reason);
        let mut outcome = self.settled(Goal { obstacle: self.obstacle(side), ..goal });
        if let Some(reach) = self.partial_reach(leader, side) {
            outcome.reason = self.join(&reach, &outcome.reason);
        }
        outcome
    }

    /// One sentence for each of the logs that has a leader.
    fn name_leaders<'a>(&self, logs: impl Iterator<Item = &'a LogStatus>) -> String {
        let language = self.language;
        let sentences = logs.filter_map(|log| log.leader).map(|(leader, epoch)| {
            tr!(language, "{leader} leads {epoch}.", epoch = epoch.render(language))
        });
        sentences.reduce(|one, other| self.join(&one, &other)).unwrap_or_default()
    }

    /// In a partial partition, quotes how much of a quorum the leader reaches directly.
    fn partial_reach(&self, leader: NodeId, side: &[NodeId]) -> Option<String> {
        if self.world.caveat(Promise::Progress) != Some(Caveat::PartialPartition) {
            return None;
        }
        match self.world.status(&self.world.neighbors(leader, side))? {
            ProtocolStatus::Log(reach) => Some(self.quorum(reach.quorum, Scope::Neighbors)),
            _ => None,
        }
    }

    /// Describes the availability of one key, judging each operation by the side of the network
    /// that is closest to its quorum. `all` counts that quorum without a partition.
    pub(super) fn store(&self, all: &dyn Fn(Operation) -> QuorumCount) -> ClusterOutcome {
        let language = self.language;
        let sides = sides!(self, ProtocolStatus::Store(quorum) => quorum);
        let best_side = |operation| {
            let counts = sides.iter().map(|(side, quorum)| (quorum(operation), &side[..]));
            let best = counts.max_by_key(|(count, _)| count.ability().rank());
            best.unwrap_or_else(|| (all(operation), &self.running[..]))
        };
        let best_count = |operation| best_side(operation).0;
        let key = self.latest_key();
        let write = Operation::Set { key, value: 0 };
        let read = Operation::Get { key };

        // The store is stuck if a pending request or a new write lacks a quorum.
        let pending = self.clients().filter_map(|client| self.pending_operation(client));
        for operation in pending.chain([write]) {
            let Ability::Unable(shortfall) = best_count(operation).ability() else { continue };
            let reason = self.explain(shortfall, all(operation).ability());
            // Replicas may have responded to a waiting client's request before the fault.
            if operation != write && self.world.is_in_aftermath() {
                return self.in_aftermath(tr!(language, "Not yet agreed."), &reason);
            }
            return self.stuck_without(reason, all(operation).ability());
        }

        let (headline, fact) = match best_count(read).ability() {
            Ability::Unable(shortfall) => (
                tr!(language, "Key {key} is available for writes only."),
                self.explain(shortfall, all(read).ability()),
            ),
            Ability::Able | Ability::Uncertain(_) => {
                let scope = if sides.len() > 1 { Scope::OneSide } else { Scope::Running };
                (tr!(language, "Key {key} is available."), self.quorum(best_count(write), scope))
            }
        };

        // A client may be cut off from the side that could serve it.
        let obstacle = self.clients().find_map(|client| {
            let (_, side) = best_side(self.pending_operation(client).unwrap_or(write));
            self.stranded(client, side)
        });
        self.settled(Goal { obstacle, ..Goal::new(Promise::Progress, &headline, fact) })
    }

    /// Each key has its own replicas, so the outcome describes the key that was used last.
    fn latest_key(&self) -> Key {
        let requests = self.world.clients().iter().filter_map(|client| client.operations().last());
        match requests.max_by_key(|request| request.invoked) {
            Some(latest) => latest.command.operation.key(),
            None => Key::X,
        }
    }

    fn pending_operation(&self, client: NodeId) -> Option<Operation> {
        let (command, _) = self.world.client(client)?.pending_request()?;
        Some(command.operation)
    }

    /// Explains why a side with a quorum may still not respond to some client.
    fn obstacle(&self, side: &[NodeId]) -> Option<Text> {
        let goals = LivenessGoal::all(self.world.setup().protocol.properties(), 0);
        let goal = goals.into_iter().find(|goal| goal.trigger == PendingTrigger::ClientRequest);
        let obstruction = goal.and_then(|it| self.world.monitor()?.obstruction(it, self.world));
        obstruction.or_else(|| self.clients().find_map(|client| self.stranded(client, side)))
    }

    /// Quotes the count that makes the leader's side a quorum.
    fn writes_can_commit(&self, count: QuorumCount, side: &[NodeId]) -> String {
        let language = self.language;
        if self.world.processes().len() == 1 {
            return tr!(language, "The only node is running, so writes can commit.").to_owned();
        }
        let scope =
            if side.len() < self.running.len() { Scope::LeaderSide } else { Scope::Running };
        self.join(&self.quorum(count, scope), tr!(language, "Writes can commit."))
    }
}
