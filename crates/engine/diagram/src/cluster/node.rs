//! The display data for a node in the cluster view.

use std::rc::Rc;

use quorate_core::staging::ClusterDetail;
use quorate_core::{
    AnyNode, Argument, Bugs, Compartment, Language, Lease, Meta, NodeGroup, NodeId, NodeView,
    Parameters, Phrase, Process, RingMember, Role, Shape, Status, Text, Tick, TimerCode, Tone,
    Value, phrase, text, tr,
};
use quorate_simulator::{Clock, DiskMode, Host, Timer};

use crate::Point;
use crate::cluster::cell_row::{CellRowVisual, MeterVisual, has_log, meter_count, meter_text};
use crate::cluster::fact::NodeFact;
use crate::cluster::{ClusterDiagram, ClusterOptions};
use crate::graphics::text::join_phrases;

/// The display data for a node.
#[derive(Clone, PartialEq, Debug)]
pub struct NodeVisual {
    /// The node ID.
    pub id: NodeId,
    /// The center of the node.
    pub at: Point,
    /// A counter that increases whenever the display data changes. Timer animation does not affect
    /// it.
    pub revision: u64,
    /// The target and tone of each outgoing relation arrow.
    pub relations: Vec<(NodeId, Tone)>,
    /// The role. For a node that is down, the role is derived from the durable state.
    pub role: &'static Role,
    /// The role's tone (semantic color), or [`Tone::Down`] if the node is down.
    pub tone: Tone,
    /// The state with respect to the latest gossip update, if that replaces the role.
    pub(crate) compartment: Option<Compartment>,
    /// The process status.
    pub status: Status,
    /// True for a running leader or coordinator.
    pub is_leader: bool,
    /// True if this node is a leader, but another node is the leader of a later epoch. Applies only
    /// to protocols whose log entries have epochs.
    pub is_stale: bool,
    /// True if this node leads the latest epoch while another leader is stale.
    pub(crate) is_successor: bool,
    /// The meaning of each relation arrow, for the legend.
    pub(crate) relation_names: Vec<(Tone, Text)>,
    /// True if the node's epoch is comparable with those of other nodes.
    pub(crate) has_epochs: bool,
    /// The status label below the node's name. If the node has a log, this label shows its term or
    /// ballot, and [`Self::badge`] summarizes its state machine. Otherwise, the two texts are
    /// swapped.
    pub headline: String,
    /// The first line of the caption: the node's role, or its status if it is not running.
    pub label: String,
    /// The main fact, if the view shows facts.
    pub(crate) fact: Option<NodeFact>,
    /// Extra text next to the role. May be empty.
    pub badge: String,
    /// The term, ballot or epoch.
    pub epoch: u64,
    /// The last cells of the node's row of log entries or votes.
    pub cell_row: Option<CellRowVisual>,
    /// The values in the node's state machine, which replace the cell row if a lesson hides it.
    pub values: Option<Vec<String>>,
    /// The fields that a lesson reveals, with their labels.
    pub(crate) fields: Vec<String>,
    /// The progress toward a quorum. `None` if [`Self::cell_row`] already shows this progress.
    pub meter: Option<MeterVisual>,
    /// The progress toward each part of a joint quorum. These meters are drawn instead of
    /// [`Self::meter`].
    pub joint_meters: Vec<MeterVisual>,
    /// The node's lease and the local clock that measures it.
    pub(crate) lease: Option<(Lease, Clock)>,
    /// The node's place on a token ring.
    pub(crate) ring: Option<RingMember>,
    /// The node's group.
    pub group: Option<NodeGroup>,
    /// The timer that expires next.
    pub timer: Option<TimerVisual>,
    /// The number of running timers.
    pub timers_total: usize,
    /// The number of writes that are not yet durable.
    pub writes_pending: usize,
    /// Descriptions of active disk and clock faults, and of per-node setting overrides.
    pub faults: Vec<&'static str>,
    /// The accessible name.
    pub name: String,
}

/// A running timer.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct TimerVisual {
    /// The timer ID.
    pub code: TimerCode,
    /// The timer's label.
    pub label: &'static str,
    /// The time at which the timer was set.
    pub started: Tick,
    /// The time at which the timer expires.
    pub deadline: Tick,
    /// In manual delivery mode, the time at which the timer stopped counting down.
    pub suspended_at: Option<Tick>,
}

/// The state from which a node's display data was built. Nodes are copy-on-write, so pointer
/// equality implies that the node is unchanged.
#[derive(Clone)]
pub(crate) struct NodeSource {
    node: Rc<dyn AnyNode>,
    status: Status,
    writes_pending: usize,
    disk: DiskMode,
    clock: Clock,
    is_disk_slow: bool,
    /// The node's parameters, if its settings differ from those of the cluster.
    parameter_overrides: Option<Box<Parameters>>,
    bugs: Bugs,
    timer: Option<(TimerCode, Tick, Tick, Option<Tick>)>,
    timers_total: usize,
    pub(crate) compartment: Option<Compartment>,
}

impl NodeSource {
    pub(crate) fn new(process: &Process, host: &Host, parameters: &Parameters, bugs: Bugs) -> Self {
        Self {
            node: Rc::clone(&process.node),
            status: process.status,
            writes_pending: host.writes_pending(),
            disk: host.disk_mode(),
            clock: *host.clock(),
            is_disk_slow: host.disk_latency().is_some(),
            parameter_overrides: process.settings.is_some().then(|| Box::new(*parameters)),
            bugs,
            timer: next_timer(host)
                .map(|it| (it.code, it.started_at, it.deadline, it.suspended_at)),
            timers_total: host.timers().count(),
            compartment: None,
        }
    }
}

impl PartialEq for NodeSource {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.node, &other.node)
            && self.status == other.status
            && (self.writes_pending, self.disk) == (other.writes_pending, other.disk)
            && self.is_disk_slow == other.is_disk_slow
            && self.parameter_overrides == other.parameter_overrides
            && (self.bugs, self.compartment) == (other.bugs, other.compartment)
            && self.clock == other.clock
            && (self.timer, self.timers_total) == (other.timer, other.timers_total)
    }
}

/// The role of every node while a lesson hides roles.
static NO_ROLE: Role = Role::new("", phrase!("node"), Shape::Ring, Tone::Neutral);
/// The maximum number of lines in a value box.
const VALUES_MAX: usize = 3;

/// Removes the details that a lesson hides.
fn staged(mut view: NodeView, options: &ClusterOptions) -> NodeView {
    if options.hides(ClusterDetail::Logs) {
        view.cell_rows.clear();
        view.tables.clear();
    } else {
        view.store = None;
    }
    view.store.take_if(|_| options.hides(ClusterDetail::Values));
    if options.hides(ClusterDetail::Roles) {
        view.role = &NO_ROLE;
    }
    if options.hides(ClusterDetail::Progress) {
        view = NodeView { badge: None, meter: None, group: None, ..view };
        view.joint_meters.clear();
        view.relations.clear();
    }
    view
}

/// The status label, without the parts that belong in the value box.
fn status_label(view: &NodeView, options: &ClusterOptions, language: Language) -> String {
    if options.hides(ClusterDetail::Terms) {
        return String::new();
    }
    let store = view.store.iter().flatten().filter(|_| options.hides(ClusterDetail::Logs));
    let texts = store.filter(|it| matches!(it, Value::Text(_)));
    let is_value = |part: &str| texts.clone().any(|it| it.render(language) == part);
    let label = view.headline.render(language);
    let parts = label.split(" · ").filter(|part| !is_value(part) && !is_value(&label));
    parts.collect::<Vec<_>>().join(" · ")
}

fn values(view: &NodeView, language: Language) -> Option<Vec<String>> {
    let store = view.store.as_ref()?;
    if store.len() > VALUES_MAX {
        return Some(vec![
            text!("{count} key" | "{count} keys", count = store.len()).render(language),
        ]);
    }
    Some(store.iter().map(|it| it.render(language)).filter(|it| !it.is_empty()).collect())
}

fn relations(view: &NodeView) -> Vec<(NodeId, Tone)> {
    let arrows = view.relations.iter().filter(|relation| relation.has_arrow);
    arrows.map(|relation| (relation.to, relation.tone)).collect()
}

/// The descriptions of the arrows, with an ellipsis in place of their targets.
fn relation_names(view: &NodeView) -> Vec<(Tone, Text)> {
    let blanks = [Argument::Literal("…"); text::ARGUMENTS_MAX];
    let arrows = view.relations.iter().filter(|relation| relation.has_arrow);
    arrows.map(|relation| (relation.tone, Text::new(relation.text.template(), &blanks))).collect()
}

impl NodeVisual {
    /// Builds a node's display data, without the details that a lesson hides.
    pub(crate) fn new(
        id: NodeId,
        view: NodeView,
        lease: Option<Lease>,
        process: &Process,
        host: &Host,
        diagram: &ClusterDiagram,
    ) -> Self {
        let ClusterDiagram { layout, options, meta, .. } = diagram;
        let language = options.language;
        let status = process.status;
        let node_count = layout.seating.len();

        // These are read before `staged` removes the details on which they depend.
        let has_epochs = !diagram.hides(ClusterDetail::Terms)
            && view.cell_rows.first().is_some_and(|cell_row| cell_row.epoch.is_some());
        let fields = crate::cluster::reveal::node_lines(id, &view, options);
        let fact = options.shows_facts.then(|| NodeFact::new(&view, options));
        let status_label = status_label(&view, options, language);
        let view = &staged(view, options);

        // A row with one cell per node already shows the progress toward a quorum, so the badge
        // gives the count instead of a meter.
        let cell_row = CellRowVisual::new(view, node_count, options);
        let (meter, vote_count) = match &view.meter {
            Some(meter) if cell_row.as_ref().is_some_and(|row| row.is_by_node) => {
                (None, Some(meter_count(meter, language)))
            }
            Some(meter) => (Some(MeterVisual::new(meter, node_count, language)), None),
            None => (None, None),
        };
        let joint_meters =
            view.joint_meters.iter().map(|meter| MeterVisual::new(meter, node_count, language));

        let (headline, secondary_text) = headline_and_secondary_text(view, &status_label, language);
        let mut badge = Vec::new();
        if !is_down(status) {
            badge.extend(secondary_text);
            badge.extend(view.badge.map(|text| text.render(language)));
            badge.extend(vote_count);
            badge.extend(overrides(process, host).map(|name| name.as_str(language).to_owned()));
        }

        let lease = if diagram.hides(ClusterDetail::Progress) { None } else { lease };
        let timer = if diagram.hides(ClusterDetail::Timers) { None } else { next_timer(host) };
        let mut visual = Self {
            id,
            at: diagram.position(id).unwrap_or_default(),
            revision: 0,
            relations: relations(view),
            role: view.role,
            tone: if is_down(status) { Tone::Down } else { view.role.tone },
            compartment: None,
            status,
            is_leader: !is_down(status) && view.role.has_crown,
            is_stale: false,
            is_successor: false,
            relation_names: relation_names(view),
            has_epochs,
            headline,
            fact,
            label: role_label(view, status, options).to_owned(),
            badge: badge.join(" · "),
            epoch: view.epoch,
            meter,
            joint_meters: joint_meters.collect(),
            lease: lease.map(|lease| (lease, *host.clock())),
            ring: view.ring,
            cell_row,
            values: values(view, language),
            fields,
            group: view.group,
            timer: timer.map(|timer| timer_visual(timer, meta, language)),
            timers_total: host.timers().count(),
            writes_pending: host.writes_pending(),
            faults: faults(process, host, language),
            name: String::new(),
        };
        visual.name = visual.accessible_name(view, status_label, host, language);
        visual
    }

    /// True if the node is crashed or halted.
    #[must_use]
    pub const fn is_down(&self) -> bool {
        is_down(self.status)
    }

    /// True if the node is drawn with a solid fill and a crown icon.
    #[must_use]
    pub const fn is_crowned(&self) -> bool {
        self.is_leader
    }

    /// Returns the lease's remaining time and total duration. The remaining time is 0 if the lease
    /// is not valid.
    #[must_use]
    pub fn lease_at(&self, time: Tick) -> Option<(Tick, Tick)> {
        let (Lease { valid_interval, duration }, clock) = self.lease.as_ref()?;
        let now = clock.read(time);
        Some((if valid_interval.contains(&now) { valid_interval.end - now } else { 0 }, *duration))
    }

    /// True if `headline` is not empty, is not a placeholder, and differs from the role label.
    pub(crate) fn has_headline(&self) -> bool {
        !["", "–", &self.label].contains(&self.headline.as_str())
    }

    /// The role or status as shown in the caption.
    pub(crate) fn role_text(&self, language: Language) -> String {
        let role = &self.label;
        // Other roles, such as "leading" and "phase 2", may not accept an adjective.
        let is_noun = role.as_str() == tr!(language, "leader");
        match self.status {
            Status::Up if self.is_stale && is_noun => tr!(language, "old {role}"),
            Status::Up if self.is_successor && is_noun => tr!(language, "new {role}"),
            Status::Up if self.is_stale => tr!(language, "{role} (old)"),
            Status::Up if self.is_successor => tr!(language, "{role} (new)"),
            _ => role.clone(),
        }
    }

    /// Describes the node for screen readers: its role, its data, its relations to other nodes,
    /// and then anything that delays or disturbs it.
    fn accessible_name(
        &self,
        view: &NodeView,
        status_label: String,
        host: &Host,
        language: Language,
    ) -> String {
        let mut parts = vec![text!("Node {node}", node = self.id).render(language)];
        parts.extend(self.describe_role(view, host, language));
        parts.push(status_label);
        parts.extend(self.describe_data(view, language));

        // Several arrows can have the same text, and the badge may already have given it.
        let arrows = view.relations.iter().filter(|relation| relation.has_arrow);
        for text in arrows.map(|arrow| arrow.text).chain(view.group.map(|group| group.label)) {
            let text = text.render(language);
            if !parts.contains(&text) {
                parts.push(text);
            }
        }

        if let count @ 1.. = self.writes_pending {
            parts.push(text!("pending writes {count}").render(language));
        }
        if self.timer.is_some_and(|timer| timer.suspended_at.is_some()) {
            parts.push(tr!(language, "timers suspended").to_owned());
        }
        parts.extend(self.faults.iter().map(|fault| (*fault).to_owned()));
        join_phrases(language, &parts)
    }

    /// The role or status, and the protocol's badge unless the node is down.
    fn describe_role(&self, view: &NodeView, host: &Host, language: Language) -> Vec<String> {
        let mut parts = vec![self.label.clone()];
        match self.status {
            // The label only says "paused", but the node still has its role.
            Status::Paused => parts.insert(0, view.role.label.as_str(language).to_owned()),
            Status::Halted => parts.extend(host.halt_reason().map(|why| why.render(language))),
            Status::Up | Status::Crashed => {}
        }
        if !self.is_down() {
            parts.extend(view.badge.map(|badge| badge.render(language)));
        }
        parts
    }

    /// The state machine, the revealed fields, the meters and the cell row.
    fn describe_data(&self, view: &NodeView, language: Language) -> Vec<String> {
        let mut parts = Vec::from_iter(state_summary(view, language));
        match &self.values {
            Some(values) if values.is_empty() => parts.push(tr!(language, "no data").to_owned()),
            Some(values) => parts.extend_from_slice(values),
            None => {}
        }
        parts.extend_from_slice(&self.fields);
        parts.extend(view.meters().iter().map(|meter| meter_text(meter, language)));

        // Only the last entries are listed, so the totals come from the whole row.
        let is_by_node = self.cell_row.as_ref().is_some_and(|row| row.is_by_node);
        if let Some(whole_row) = view.cell_rows.first()
            && !whole_row.cells.is_empty()
            && !is_by_node
        {
            let entries = || whole_row.cells.iter().filter(|cell| !cell.is_gap());
            let committed_count = entries().filter(|cell| cell.committed).count();
            parts.push(text!("entries {count}", count = entries().count()).render(language));
            parts.push(text!("committed {count}", count = committed_count).render(language));
        }
        if let Some(row) = &self.cell_row {
            parts.push(row.describe(self.has_epochs, language));
        }
        parts
    }
}

/// Summarizes a node's state machine. Returns `None` if the node has no state machine or its state
/// is empty.
fn state_summary(view: &NodeView, language: Language) -> Option<String> {
    let rows = view.tables.iter().flat_map(|table| &table.rows);
    let mut bindings =
        rows.flat_map(|row| &row.values).filter(|it| matches!(it, Value::Binding(..)));
    let first = bindings.next()?;
    Some(match bindings.count() {
        0 => first.render(language),
        others => text!("{count} key" | "{count} keys", count = others + 1).render(language),
    })
}

/// The text inside the node, and the text that goes in the badge instead. The status label is the
/// headline, unless the node has a state machine but no log.
fn headline_and_secondary_text(
    view: &NodeView,
    status_label: &str,
    language: Language,
) -> (String, Option<String>) {
    match state_summary(view, language) {
        Some(state) if !has_log(view) => {
            (state, (!status_label.is_empty()).then(|| status_label.to_owned()))
        }
        state => (status_label.to_owned(), state),
    }
}

/// The node's role, or its status if it is not running.
fn role_label(view: &NodeView, status: Status, options: &ClusterOptions) -> &'static str {
    match stopped_label(status) {
        Some(label) => label.as_str(options.language),
        None if options.hides(ClusterDetail::Roles) => "",
        None => view.role.label.as_str(options.language),
    }
}

const fn is_down(status: Status) -> bool {
    matches!(status, Status::Crashed | Status::Halted)
}

/// The text that replaces the role of a node that is not running, such as "crashed".
pub(crate) const fn stopped_label(status: Status) -> Option<&'static Phrase<0>> {
    match status {
        Status::Up => None,
        Status::Paused => Some(phrase!("paused")),
        Status::Crashed => Some(phrase!("crashed" as diagram)),
        Status::Halted => Some(phrase!("halted")),
    }
}

fn next_timer(host: &Host) -> Option<&Timer> {
    host.timers().min_by_key(|timer| (timer.remaining(0), timer.code))
}

fn timer_visual(timer: &Timer, meta: &Meta, language: Language) -> TimerVisual {
    let info = meta.timers.get(usize::from(timer.code.kind));
    TimerVisual {
        code: timer.code,
        label: info.map_or("", |info| info.label.as_str(language)),
        started: timer.started_at,
        deadline: timer.deadline,
        suspended_at: timer.suspended_at,
    }
}

/// Labels for the node's configuration overrides.
fn overrides(process: &Process, host: &Host) -> impl Iterator<Item = &'static Phrase<0>> {
    let slow_disk = host.disk_latency().map(|_| phrase!("slow disk"));
    slow_disk.into_iter().chain(process.settings.is_some().then_some(phrase!("custom settings")))
}

fn faults(process: &Process, host: &Host, language: Language) -> Vec<&'static str> {
    let disk = match host.disk_mode() {
        DiskMode::Healthy => None,
        DiskMode::LosesWrites => Some(phrase!("disk fakes fsync")),
        DiskMode::Stalled => Some(phrase!("disk stalled")),
        DiskMode::Torn => Some(phrase!("torn writes")),
        DiskMode::KeepsTail => Some(phrase!("disk keeps truncated entries")),
    };
    let clock = match host.clock().rate_ppm() {
        0 => None,
        1.. => Some(phrase!("fast clock")),
        _ => Some(phrase!("slow clock")),
    };
    [disk, clock]
        .into_iter()
        .flatten()
        .chain(overrides(process, host))
        .map(|phrase| phrase.as_str(language))
        .collect()
}
