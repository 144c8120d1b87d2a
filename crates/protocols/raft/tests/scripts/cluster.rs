//! A simulated cluster that tests drive with script actions.

use quorate_core::time::MILLISECOND;
use quorate_core::{NodeId, NodeSet, OperationResult, Outcome, Status};
use quorate_history_checker::{Bounds, Store, Verdict, check};
use quorate_protocol_harness::{any_node_halted, client_history, view, violations};
use quorate_raft::{Disk, Payload};
use quorate_scenario::parse_action;
use quorate_simulator::{Detail, Packet, Record, Run, Timestamp};

use crate::{RAFT, role};

/// A simulated cluster that checks all properties every time the clock advances.
pub(crate) struct Cluster {
    pub(crate) run: Run,
    record: Record,
    /// The current time in milliseconds.
    now: u64,
}

impl Cluster {
    /// Starts a cluster with the given settings. Its single client sends only scripted requests.
    pub(crate) fn new(settings: &str) -> Self {
        let scenario = RAFT.scenario(&format!("raft c1 w0 {settings}"));
        let run = Run::new(&scenario.setup, &scenario.actions);
        let mut cluster = Self { run, record: Record::new(Detail::All), now: 0 };
        cluster.wait(10);
        cluster
    }

    /// Starts a cluster, elects server A as leader and runs until 100 ms. The message delay is 10
    /// ms. Heartbeats are sent every 50 ms, starting at 132 ms. No election timer expires for five
    /// seconds.
    pub(crate) fn with_leader(settings: &str) -> Self {
        let timing = "d10 k1 Pelectionmin-5000 Pelectionmax-10000";
        let mut cluster = Self::new(&format!("{timing} {settings}"));
        cluster.play("fire A election; 90");
        cluster
    }

    /// Runs semicolon-separated actions. A number advances the clock by that many milliseconds.
    pub(crate) fn play(&mut self, steps: &str) -> &mut Self {
        for step in steps.split(';').map(str::trim) {
            if let Ok(milliseconds) = step.parse() {
                self.wait(milliseconds);
            } else {
                let action = parse_action(step, self.run.world().setup()).expect(step);
                self.run.apply_action(action, &mut self.record);
            }
        }
        self
    }

    pub(crate) fn wait(&mut self, milliseconds: u64) {
        self.now += milliseconds;
        self.run.run_until(Timestamp::at(self.now * MILLISECOND), u64::MAX, &mut self.record);
        assert_eq!(violations(&self.run), [""; 0], "at {} ms", self.now);
        assert!(!any_node_halted(&self.run));
    }

    pub(crate) fn servers(&self) -> NodeSet {
        (0..self.run.world().setup().nodes).map(NodeId::new).collect()
    }

    pub(crate) fn role(&self, server: NodeId) -> &'static str {
        role(&self.run, server)
    }

    pub(crate) fn term(&self, server: NodeId) -> u64 {
        self.disk(server).current_term
    }

    /// The running leader with the highest term.
    pub(crate) fn leader(&self) -> Option<NodeId> {
        let is_up =
            |server: &NodeId| self.run.world().processes()[server.index()].status == Status::Up;
        let leaders =
            self.servers().iter().filter(is_up).filter(|server| self.role(*server) == "leader");
        leaders.max_by_key(|leader| self.term(*leader))
    }

    pub(crate) fn disk(&self, server: NodeId) -> &Disk {
        self.run.world().processes()[server.index()]
            .image
            .downcast_ref()
            .expect("the disk should be a Raft disk")
    }

    /// The commit index, derived from the server's log view.
    pub(crate) fn commit_index(&self, server: NodeId) -> u64 {
        let view = view(&self.run, server);
        let uncommitted = view.cell_rows[0].cells.iter().filter(|cell| !cell.committed).count();
        self.disk(server).last_index() - uncommitted as u64
    }

    /// Returns the voters of each configuration in the server's log. A joint configuration is
    /// formatted as `OLD+NEW`.
    pub(crate) fn configurations(&self, server: NodeId) -> Vec<String> {
        let voters = |content| match content {
            Payload::Configuration(configuration) if configuration.old_voters.is_empty() => {
                Some(configuration.voters.to_string())
            }
            Payload::Configuration(configuration) => {
                Some(format!("{}+{}", configuration.old_voters, configuration.voters))
            }
            _ => None,
        };
        self.disk(server).log().iter().filter_map(|entry| voters(entry.content)).collect()
    }

    /// The values returned to client X, in order, with 0 for a missing value.
    pub(crate) fn responses(&self) -> Vec<i64> {
        let operations = self.run.world().clients()[0].operations().iter();
        let value = |(_, outcome)| match outcome {
            Outcome::Done(OperationResult::Value(value)) => Some(value.unwrap_or(0)),
            _ => None,
        };
        operations.filter_map(|operation| value(operation.returned?)).collect()
    }

    /// The number of times that a rule has fired.
    pub(crate) fn rule_count(&self, rule: &str) -> usize {
        assert!(RAFT.0.meta().rules.iter().any(|candidate| candidate.id == rule), "{rule}");
        let rules = self.record.events.iter().flat_map(|event| &event.rules);
        rules.filter(|fired| fired.rule.id == rule).count()
    }

    /// The number of messages of this kind sent so far.
    pub(crate) fn sent_count(&self, kind: &str) -> usize {
        let kind = RAFT
            .0
            .meta()
            .message_kinds
            .iter()
            .position(|known| known.id == kind)
            .expect("the message kind should exist");
        let sent_count = self.record.events.iter().flat_map(|event| &event.sent);
        sent_count
            .filter(
                |sent| matches!(&sent.packet, Packet::Message(message) if message.kind() == kind),
            )
            .count()
    }
}

/// Checks the client history for linearizability.
pub(crate) fn linearizability(run: &Run) -> Verdict {
    check(Store::default(), &client_history(run, |_| true), Bounds::default()).verdict
}
