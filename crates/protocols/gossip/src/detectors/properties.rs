//! The properties, and the history that checks them.
//!
//! On a network that may be slow no detector can be complete and accurate at once (Chandra and
//! Toueg, 1996): from outside, a member that is slow and one that is gone look alike. So
//! *Completeness* is promised within a known time, and of *Accuracy* only that a mistake does not
//! last. Both need a network that is well, and are judged only while it is. The others hold under
//! any faults: they speak of what a node knew when it judged.

use quorate_proto::time::MILLISECOND;
use quorate_proto::{
    Argument, Cluster, NodeId, NodeSet, Observation, Parameters, Ratio, Report, SharedVec,
    SortedMap, SortedSet, Status, Text, Tick, Unhashed,
};

use super::quality::Quality;
use super::settings::Settings;
use super::{Counter, Detector, Heartbeats, Member, Message, texts};
use crate::debt::Debt;
use crate::standstill::Activity;

type View<'a> = Cluster<'a, Heartbeats>;

quorate_proto::properties! {
    COMPLETENESS = eventually "Completeness" from "Chandra, Toueg 1996, strong completeness"
        owed AsFound within detection_most:
        "While all nodes reach each other in time, whoever has crashed is held failed by every \
         node that runs: within twice the time that a heartbeat takes to spread and the detector \
         waits. The global monitor does so only while Q nodes run.",
        "只要所有节点都能及时互通，凡是崩溃的节点都会被每个运行中的节点判定失效，\
         所需时间不超过心跳传开的时间与检测器等待时间之和的两倍。全局监测还要求至少有 Q \
         个节点在运行。";
    ACCURACY = eventually "Accuracy" from "Chen, Toueg, Aguilera 2002, mistake duration"
        owed AsFound within spreading_most:
        "While all nodes reach each other in time, no mistake about a member that runs lasts \
         longer than a heartbeat takes to reach everybody.",
        "只要所有节点都能及时互通，对运行中成员的误判就不会长于一次心跳传遍所有节点所需的时间。";
    DETECTION_TIME = always "DetectionTime" from "Chen, Toueg, Aguilera 2002, detection time":
        "No detector that a node has for itself waits much longer than its settings allow, \
         whatever happened before.",
        "无论此前发生过什么，节点自身的任何检测器都不会等待得远远超出其设置所允许的时间。";
    MONOTONE_HEARTBEAT = always "MonotoneHeartbeat" from "van Renesse, Minsky, Hayden 1998, §2":
        "The heartbeat that a node holds of another one never goes back.",
        "节点所记录的他人心跳值从不倒退。";
    OWN_HEARTBEAT = always "OwnHeartbeat" from "van Renesse, Minsky, Hayden 1998, §2":
        "Nobody speaks of a heartbeat that its owner has not reached yet.",
        "谁也不会提到其所有者尚未到达的心跳值。";
    NO_RETURN = always "NoReturn" from "van Renesse, Minsky, Hayden 1998, §2, T_cleanup":
        "Until T_cleanup has passed, a member that has failed is not taken in again unless there \
         is a new heartbeat of it.",
        "在 T_cleanup 结束之前，失效的成员不会被重新接纳，除非它有了新的心跳。";
    SPREAD_TIMEOUTS = always "SpreadTimeouts" from "Raft §5.2":
        "Each random timeout is drawn anew: no three in a row are equal, unless their range is \
         narrower than 10 ms.",
        "每次随机超时都重新抽取：只要取值范围不小于 10 ms，就不会连续三次相等。";
    ENOUGH_REPORTS = always "EnoughReports" from "Lifeguard, LHA-Suspicion":
        "The global monitor suspects nobody before Q different nodes miss the member, nor while \
         anybody has heard it since.",
        "必须有 Q 个不同的节点都收不到某成员的消息，且没有节点后来听到过它，全局监测才会怀疑它。";
    AWAKE_OBSERVER = always "AwakeObserver" from "Apache Cassandra, FailureDetector":
        "Whoever stood still declares nobody failed the moment it goes on.",
        "停顿过的节点不会在恢复运行的那一刻就判定任何节点失效。";
    TRUSTED_AGAIN = sometimes "TrustedAgain" from "Chen, Toueg, Aguilera 2002, mistake duration":
        "A member that was held failed is heard again, and trusted.",
        "曾被判定失效的成员再次传来心跳，重新得到信任。";
}

/// Within how many rounds a heartbeat reaches everybody, so surely that no test will see an
/// exception: the owner meets each of the others once in `nodes` rounds on average, and whoever it
/// has met helps.
const fn rounds_most(nodes: usize) -> Tick {
    10 * nodes as Tick + 30
}

/// The longest that a heartbeat may take to reach everybody, and so to correct a mistake.
fn spreading_most(parameters: &Parameters, nodes: usize) -> Tick {
    Settings::of(parameters).gossip * rounds_most(nodes)
}

/// The longest that a crash may stay unnoticed by anybody: the last heartbeats are still on their
/// way for a while, and then the detector has its time.
fn detection_most(parameters: &Parameters, nodes: usize) -> Tick {
    let settings = Settings::of(parameters);
    2 * (spreading_most(parameters, nodes) + settings.patience_most(settings.detector))
}

/// The history of a run.
#[derive(Clone, Default, Hash)]
pub struct History {
    /// Each node, as it was after its last step.
    observers: SharedVec<Observer>,
    /// The pairs of an observer and a crashed member that it trusts.
    complete: Debts,
    /// The pairs of an observer and a running member that it does not trust.
    accurate: Debts,
    /// The present mistakes, from which both follow.
    mistakes: Unhashed<Mistakes>,
    /// The pairs of a reporter and a member that it ever reported missing.
    reports: SortedSet<(NodeId, NodeId)>,
    /// After what silence random timeouts expired last, and how often in a row after the same.
    silence: Unhashed<(Tick, u32)>,
    /// The detector's quality of service.
    pub(super) quality: Unhashed<Quality>,
}

/// A node after its last step.
#[derive(Clone, Default, Hash)]
struct Observer {
    /// The greatest counter that it ever had itself.
    own: Counter,
    /// Its records of the others.
    known: SortedMap<NodeId, Known>,
    /// The failed members that it has forgotten, each with its last counter and the local time
    /// until which that counter must not be taken in again.
    forgotten: SortedMap<NodeId, (Counter, Unhashed<Tick>)>,
    /// The readings of its clock; nothing before its first step.
    activity: Unhashed<Option<Activity>>,
}

/// A node's last record of another one.
#[derive(Clone, Copy, Hash)]
struct Known {
    counter: Counter,
    suspected: [bool; Detector::ALL.len()],
    /// The local time at which the observer declared the member failed, if it has.
    failed: Option<Unhashed<Tick>>,
}

/// Mistakes that have to end. One that ends and comes again is a new one: so it is told whether
/// *each* ends in time, even if there is always some other.
#[derive(Clone, Default, Hash)]
struct Debts(Debt<Vec<(NodeId, NodeId)>>);

impl Debts {
    /// Takes in the mistakes that there are now, in order. They must end, and this property says
    /// so.
    fn settle(&mut self, mistakes: &[(NodeId, NodeId)], property: usize, report: &mut Report) {
        let persists = |owed: &mut Vec<_>| {
            owed.retain(|mistake| mistakes.binary_search(mistake).is_ok());
            !owed.is_empty()
        };
        let next = || (!mistakes.is_empty()).then(|| mistakes.to_vec());
        self.0.follow(property, persists, next, report);
    }
}

/// The present mistakes, as sorted pairs of observer and member. Only a node that does something
/// changes its mind, so one look at it is enough for as long as the same nodes run.
#[derive(Clone, Default)]
struct Mistakes {
    /// Members that are down, and somebody takes them to be there.
    trusted: Vec<(NodeId, NodeId)>,
    /// Members that run, and somebody does not take them to be there.
    missed: Vec<(NodeId, NodeId)>,
    /// The status of each node.
    statuses: Vec<Status>,
    /// True if enough of them did to declare anybody failed.
    can_convict: bool,
}

impl Mistakes {
    fn look_at(&mut self, observer: NodeId, cluster: &View<'_>) {
        let [mut trusted, mut missed] = [Vec::new(), Vec::new()];
        if let Some(state) =
            cluster.volatile(observer).filter(|_| cluster.status(observer) == Status::Up)
        {
            // Both are in order, and there are many pairs.
            let mut members = state.members.iter().peekable();
            for member in cluster.nodes().filter(|member| *member != observer) {
                let known = members.next_if(|(about, _)| *about == member);
                let trusts = known.is_some_and(|(_, it)| !it.has_failed);
                match self.statuses.get(member.index()) {
                    Some(Status::Up) if !trusts => missed.push((observer, member)),
                    Some(Status::Crashed | Status::Halted) if trusts && self.can_convict => {
                        trusted.push((observer, member));
                    }
                    _ => {}
                }
            }
        }
        for (all, own) in [(&mut self.trusted, trusted), (&mut self.missed, missed)] {
            let start = all.partition_point(|(earlier, _)| *earlier < observer);
            let end = all.partition_point(|(earlier, _)| *earlier <= observer);
            all.splice(start..end, own);
        }
    }
}

impl quorate_proto::History<Heartbeats> for History {
    fn observe(
        &mut self,
        observation: &Observation<'_, Heartbeats>,
        cluster: &View<'_>,
        report: &mut Report,
    ) {
        match *observation {
            Observation::Stepped { node } => {
                if let Some(state) = cluster.volatile(node) {
                    self.stepped(node, state, cluster, report);
                }
            }
            Observation::Sent { from, message, .. } => self.sent(from, message, report),
            Observation::Started { node } | Observation::Crashed { node } => {
                if let Some(observer) = self.observer(node) {
                    *observer = Observer { own: observer.own, ..Observer::default() };
                }
                self.quality.note_life(node, cluster);
                self.mistakes = Unhashed::default();
            }
            Observation::Durable { .. }
            | Observation::Delivered { .. }
            | Observation::Requested { .. }
            | Observation::Replied { .. } => {}
        }
    }

    fn measure(&self, _: &View<'_>) -> Vec<Ratio> {
        self.quality.figures()
    }
}

impl History {
    fn observer(&mut self, node: NodeId) -> Option<&mut Observer> {
        while self.observers.len() <= node.index() {
            self.observers.push(Observer::default());
        }
        self.observers.get_mut(node.index())
    }

    /// A node has done something.
    fn stepped(
        &mut self,
        node: NodeId,
        state: &Heartbeats,
        cluster: &View<'_>,
        report: &mut Report,
    ) {
        let settings = Settings::of(cluster.parameters);
        let mut silences = Vec::new();
        let patience = Detector::LOCAL.map(|detector| (detector, settings.patience_most(detector)));
        let reports = std::mem::take(&mut self.reports);
        if let Some(observer) = self.observer(node) {
            observer.own = observer.own.max(state.counter);
            observer.note_sleep(state, settings);
            for (about, member) in &state.members {
                let before = observer.known.get(about).copied();
                let newly = |detector: Detector| {
                    let already = before.is_some_and(|it| it.suspected[detector as usize]);
                    member.is_suspected_by(detector) && !already
                };
                observer.note_counter(node, *about, member, before, report);
                let silence = observer.silence(member);
                for (detector, most) in patience {
                    // Clocks that change their speed make a difference, but not this much.
                    let is_over = silence > 2 * (most + settings.pause_least());
                    if is_over && !member.is_suspected_by(detector) {
                        report.violated(DETECTION_TIME, patient(node, *about, silence, detector));
                    }
                }
                if newly(Detector::Random) {
                    silences.extend(member.suspicions[Detector::Random as usize]);
                }
                if newly(Detector::Monitor) {
                    let witnesses = |misses| {
                        member.witnesses(misses, state.activity.last, settings.reports_within)
                    };
                    let really = witnesses(true).filter(|by| reports.contains(&(*by, *about)));
                    let found = really.collect::<NodeSet>().len() + 1;
                    let denied = witnesses(false).count();
                    if found < settings.quorum || denied > 0 {
                        let arguments = [node.into(), (*about).into(), found.into(), denied.into()];
                        report.violated(ENOUGH_REPORTS, texts::BROKEN_REPORTS.with(arguments));
                    }
                }
                if newly(settings.detector)
                    && observer.activity.is_some_and(Activity::has_just_resumed)
                {
                    let arguments = [node.into(), (*about).into()];
                    report.violated(AWAKE_OBSERVER, texts::BROKEN_AWAKE.with(arguments));
                }
            }
            observer.note_members(state, settings);
        }
        self.reports = reports;
        if cluster.now > 0 && settings.random_width() >= SPREAD_LEAST {
            silences.iter().for_each(|silence| self.note_silence(**silence, settings, report));
        }
        self.quality.note(node, state, cluster);
        self.weigh(node, settings, cluster, report);
    }

    /// Three random timeouts in a row that are equal to the microsecond were not drawn, if they
    /// are the least one. Others may have been held up by a pause, and expire together at its end.
    fn note_silence(&mut self, silence: Tick, settings: Settings, report: &mut Report) {
        let (last, count) = *self.silence;
        let count = if last == silence { count + 1 } else { 1 };
        *self.silence = (silence, count);
        if count >= 3 && silence.abs_diff(settings.least) < MILLISECOND {
            let silence = Argument::Span(silence);
            report.violated(SPREAD_TIMEOUTS, texts::BROKEN_SPREAD.with([silence]));
        }
    }

    /// Updates the mistakes after a node's step.
    fn weigh(&mut self, node: NodeId, settings: Settings, cluster: &View<'_>, report: &mut Report) {
        let statuses: Vec<Status> = cluster.nodes().map(|node| cluster.status(node)).collect();
        let running = statuses.iter().filter(|status| **status == Status::Up).count();
        // Where too few are left to agree, nobody is ever declared failed.
        let can_convict = settings.detector != Detector::Monitor || running >= settings.quorum;
        let mistakes = &mut *self.mistakes;
        if (&mistakes.statuses, mistakes.can_convict) == (&statuses, can_convict) {
            mistakes.look_at(node, cluster);
        } else {
            *mistakes = Mistakes { statuses, can_convict, ..Mistakes::default() };
            cluster.nodes().for_each(|observer| mistakes.look_at(observer, cluster));
        }
        self.complete.settle(&mistakes.trusted, COMPLETENESS, report);
        self.accurate.settle(&mistakes.missed, ACCURACY, report);
    }

    /// A message leaves a node.
    fn sent(&mut self, from: NodeId, message: &Message, report: &mut Report) {
        for (member, counter) in message.counters() {
            let own = self.observers.get(member.index()).map_or(Counter::default(), |it| it.own);
            if counter > own {
                let arguments = [from.into(), member.into()];
                report.violated(OWN_HEARTBEAT, texts::BROKEN_OWN.with(arguments));
            }
        }
        if let Message::Report { about, .. } | Message::Confirm { about, .. } = *message {
            self.reports.insert((from, about));
        }
    }
}

/// Where random timeouts are drawn from a narrower range, they may well be equal.
const SPREAD_LEAST: Tick = 10 * MILLISECOND;

impl Observer {
    /// It does something at least once in a round. If not, it slept.
    fn note_sleep(&mut self, state: &Heartbeats, settings: Settings) {
        let now = state.activity.last;
        let activity = self.activity.get_or_insert(Activity::new(now));
        if now < activity.last {
            self.forgotten.clear(); // somebody put its clock back
        }
        activity.step(now, settings.gossip);
    }

    fn note_counter(
        &mut self,
        node: NodeId,
        about: NodeId,
        member: &Member,
        before: Option<Known>,
        report: &mut Report,
    ) {
        if before.is_some_and(|before| member.counter < before.counter) {
            let arguments = [node.into(), about.into()];
            report.violated(MONOTONE_HEARTBEAT, texts::BROKEN_MONOTONE.with(arguments));
        }
        let has_failed = before.is_some_and(|before| before.failed.is_some());
        if has_failed && before.is_some_and(|it| member.counter > it.counter) {
            report.reached(TRUSTED_AGAIN);
        }
        if before.is_none()
            && let Some((counter, until)) = self.forgotten.remove(&about)
            && member.counter <= counter
            && self.activity.is_some_and(|activity| activity.last < *until)
        {
            report.violated(NO_RETURN, texts::BROKEN_RETURN.with([node.into(), about.into()]));
        }
    }

    /// The time for which it has heard nothing new of a member; 0 if it has just woken up.
    fn silence(&self, member: &Member) -> Tick {
        let activity = self.activity.filter(|activity| !activity.has_just_resumed());
        activity.map_or(0, |activity| member.silence(activity.last))
    }

    /// Remembers what the node holds now.
    fn note_members(&mut self, state: &Heartbeats, settings: Settings) {
        let now = state.activity.last;
        for (about, before) in &self.known {
            if let (Some(failed), false) = (before.failed, state.members.contains_key(about)) {
                let until = Unhashed(*failed + settings.hold());
                self.forgotten.insert(*about, (before.counter, until));
            }
        }
        let known = state.members.iter().map(|(about, member)| {
            let already = self.known.get(about).and_then(|before| before.failed);
            let failed = member.has_failed.then(|| already.unwrap_or(Unhashed(now)));
            let suspected = member.suspicions.map(|it| it.is_some());
            (*about, Known { counter: member.counter, suspected, failed })
        });
        self.known = known.collect();
    }
}

/// A member has been silent for too long, and an observer trusts it.
fn patient(observer: NodeId, member: NodeId, silence: Tick, detector: Detector) -> Text {
    let detector = texts::detector(detector).into();
    let arguments = [observer.into(), member.into(), Argument::Span(silence), detector];
    texts::BROKEN_DETECTION.with(arguments)
}
