//! Lanes of clients, with a mark for each of their requests.

use quorate_core::text::{format_duration, format_rounded_duration};
use quorate_core::{CompactSort, Language, NodeId, Phrase, RequestId, SortedMap, Tick, phrase, tr};
use quorate_simulator::{Client, ClientOperation, World};

use super::LaneChart;
use crate::{Area, Font, Point, Shape};

/// The width of the mark of an operation that is too short to see.
const WIDTH_MIN: f64 = 3.0;
const CORNER_RADIUS: f64 = 1.5;
const WAIT_FONT: Font = Font::bold(11.0);

/// What a client experienced in one operation.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ClientMarkKind {
    /// It received a response in time.
    Answered,
    /// It received a response after a timeout.
    TimedOut,
    /// It has no response.
    Unanswered,
    /// The protocol rejected the request.
    Refused,
    /// It read a stale value.
    StaleRead,
    /// Its write was acknowledged, and is lost.
    LostWrite,
}

impl ClientMarkKind {
    /// Every kind, in the order of a legend.
    pub const ALL: [Self; 6] = [
        Self::Answered,
        Self::TimedOut,
        Self::Unanswered,
        Self::Refused,
        Self::StaleRead,
        Self::LostWrite,
    ];

    /// The entry in a legend.
    #[must_use]
    pub const fn label(self) -> &'static Phrase<0> {
        match self {
            Self::Answered => phrase!("answered" as request),
            Self::TimedOut => phrase!("waited past the timeout"),
            Self::Unanswered => phrase!("no response" as request),
            Self::Refused => phrase!("refused" as request),
            Self::StaleRead => phrase!("stale read" as request),
            Self::LostWrite => phrase!("lost write" as request),
        }
    }

    /// The symbol in a legend. It starts at the origin, and is 16 pixels wide.
    #[must_use]
    pub fn symbol(self) -> Shape {
        let (left, right) = match self {
            Self::Answered => (6.0, 10.0),
            Self::TimedOut | Self::Unanswered => (0.0, 16.0),
            Self::Refused | Self::StaleRead | Self::LostWrite => (0.0, 8.0),
        };
        self.shape(Area { left, top: -6.0, right, bottom: 6.0 })
    }

    /// Draws a bar over `area`, or a symbol at its end.
    fn shape(self, area: Area) -> Shape {
        let symbol = |class, path: &str| {
            let scale = crate::Coordinate(area.height() / 12.0);
            let path = Shape::path(class, path).set("transform", &format!("scale({scale})"));
            Shape::group("").with(path).at(Point::new(area.right, area.center().y))
        };
        match self {
            Self::Answered => Shape::rect("client-answered", area, CORNER_RADIUS),
            Self::TimedOut => Shape::rect("client-timed-out", area, CORNER_RADIUS),
            Self::Unanswered => Shape::rect("client-unanswered", area, CORNER_RADIUS),
            Self::Refused => symbol("client-refused", "M-4 -4H4V4H-4ZM-4 4 4 -4"),
            Self::StaleRead => symbol("client-stale-read", "M0 -6 6 0 0 6 -6 0Z"),
            Self::LostWrite => symbol("client-lost-write", "M-5 -5 5 5M5 -5 -5 5"),
        }
    }

    const fn has_symbol(self) -> bool {
        matches!(self, Self::Refused | Self::StaleRead | Self::LostWrite)
    }
}

/// One operation on its client's lane.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ClientMark {
    /// The operation.
    pub operation: ClientOperation,
    /// The time until which the client waited.
    pub until: Tick,
    /// What the client experienced.
    pub kind: ClientMarkKind,
}

impl ClientMark {
    /// The time for which the client waited.
    #[must_use]
    pub const fn wait(&self) -> Tick {
        self.until - self.operation.arrived
    }

    /// Describes the operation in one line.
    #[must_use]
    pub fn text(&self, language: Language) -> String {
        let ClientOperation { command, arrived, .. } = self.operation;
        let mut request = command.operation.to_string();
        if let (false, Some((_, value))) =
            (self.operation.is_write(), self.operation.acknowledgment())
        {
            request += &value.map_or(" → nil".to_owned(), |value| format!(" → {value}"));
        }
        tr!(
            language,
            "{client} sent {request} at {time} and waited {wait}: {result}",
            client = command.id.client.owner(),
            time = format_duration(arrived),
            wait = format_rounded_duration(self.wait()),
            result = self.kind.label().as_str(language)
        )
    }
}

/// The requests of each lane, in the order of their arrivals.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct ClientLanes(pub Vec<Vec<ClientMark>>);

/// Requests that timed out or have no response, and whose waits overlap.
struct LongWait<'a> {
    start: Tick,
    end: Tick,
    /// The longest request. One that was never served comes before any other.
    worst: &'a ClientMark,
}

/// The right edge of the marks that have been drawn, if any have.
#[derive(Clone, Copy, Default)]
struct Frontier(Option<f64>);

impl Frontier {
    /// Moves to the end of a mark, unless too little of it would show. Returns true if it moved.
    fn advance(&mut self, area: Area) -> bool {
        let is_visible = self.0.is_none_or(|edge| area.right >= edge + WIDTH_MIN / 2.0);
        if is_visible {
            self.0 = Some(area.right);
        }
        is_visible
    }
}

impl ClientLanes {
    /// Reads the requests so far, with one lane for each client.
    #[must_use]
    pub fn new(world: &World) -> Self {
        let mut anomalies = SortedMap::new();
        world.visit_stale_reads(&mut |stale| {
            anomalies.insert(stale.read.command.id, ClientMarkKind::StaleRead);
        });
        for lost in world.lost_writes().unwrap_or_default() {
            anomalies.insert(lost.write.command.id, ClientMarkKind::LostWrite);
        }
        Self(world.clients().iter().map(|client| marks_of(client, &anomalies, world)).collect())
    }

    /// Merges the lanes of each group of clients.
    #[must_use]
    pub fn grouped<'a>(&self, groups: impl Iterator<Item = &'a [NodeId]>) -> Self {
        let lanes = groups.map(|clients| {
            let lanes = clients.iter().filter_map(|client| self.0.get(client.index()));
            let mut marks = Vec::from_iter(lanes.flatten().copied());
            marks.compact_sort_by_key(|mark| mark.operation.arrived);
            marks
        });
        Self(lanes.collect())
    }

    /// All marks, lane by lane.
    pub fn marks(&self) -> impl Iterator<Item = &ClientMark> {
        self.0.iter().flatten()
    }

    /// Draws the answered requests, the long waits above them, and the symbols on top. A mark that
    /// an earlier one of its kind would hide is omitted, so the chart's width limits their number.
    /// `decorate` can add a link.
    #[must_use]
    pub fn shapes(
        &self,
        chart: &LaneChart,
        thickness: f64,
        decorate: &dyn Fn(&ClientMark, Shape) -> Shape,
    ) -> Vec<Shape> {
        let mut shapes = Vec::new();
        for (lane, marks) in self.0.iter().enumerate() {
            let area_between = |start: Tick, end: Tick| {
                let left = chart.axis.position(start);
                chart.span(lane, left..chart.axis.position(end).max(left + WIDTH_MIN), thickness)
            };

            // A request with a symbol has a bar too, unless the square symbol would cover it.
            let mut bars = Frontier::default();
            for mark in marks.iter().filter(|mark| !mark.is_long_wait()) {
                let area = area_between(mark.operation.arrived, mark.until);
                let is_under_symbol = mark.kind.has_symbol() && area.width() <= thickness;
                if !is_under_symbol && bars.advance(area) {
                    shapes.push(decorate(mark, ClientMarkKind::Answered.shape(area)));
                }
            }

            for wait in long_waits(marks) {
                shapes.push(decorate(wait.worst, wait.shape(area_between(wait.start, wait.end))));
            }

            let mut symbols = Vec::from_iter(marks.iter().filter(|mark| mark.kind.has_symbol()));
            symbols.compact_sort_by_key(|mark| mark.until);
            let mut of_kind = [Frontier::default(); ClientMarkKind::ALL.len()];
            for mark in symbols {
                let area = area_between(mark.operation.arrived, mark.until);
                if of_kind[mark.kind as usize].advance(area) {
                    shapes.push(decorate(mark, mark.kind.shape(area)));
                }
            }
        }
        shapes
    }
}

fn marks_of(
    client: &Client,
    anomalies: &SortedMap<RequestId, ClientMarkKind>,
    world: &World,
) -> Vec<ClientMark> {
    let mut marks = Vec::new();
    for operation in client.requests() {
        let response = operation.response().map(|(time, _)| time);
        // A client that expects no response has not waited for one.
        let until = operation.waited_until(world.now()).or(response);
        let Some(until) = until.or_else(|| unanswered_at(&operation, world)) else { continue };
        let kind = match anomalies.get(&operation.command.id) {
            Some(anomaly) => *anomaly,
            None if response.is_none() => ClientMarkKind::Unanswered,
            None if operation.is_refused() => ClientMarkKind::Refused,
            None if operation.has_timed_out => ClientMarkKind::TimedOut,
            None => ClientMarkKind::Answered,
        };
        marks.push(ClientMark { operation, until, kind });
    }
    marks
}

/// The time of a request that has no response, if a store would have noted one.
fn unanswered_at(operation: &ClientOperation, world: &World) -> Option<Tick> {
    let setup = world.setup();
    let is_noted = setup.protocol.responds_only_to_probes(&setup.parameters)
        && (operation.is_scripted || operation.is_write());
    is_noted.then_some(operation.invoked)
}

/// Merges the long waits of a lane where they overlap.
fn long_waits(marks: &[ClientMark]) -> Vec<LongWait<'_>> {
    let mut waits: Vec<LongWait<'_>> = Vec::new();
    for mark in marks.iter().filter(|mark| mark.is_long_wait()) {
        match waits.last_mut() {
            Some(wait) if mark.operation.arrived < wait.end => {
                wait.end = wait.end.max(mark.until);
                if mark.is_worse_than(wait.worst) {
                    wait.worst = mark;
                }
            }
            _ => {
                waits.push(LongWait {
                    start: mark.operation.arrived,
                    end: mark.until,
                    worst: mark,
                });
            }
        }
    }
    waits
}

impl ClientMark {
    const fn is_long_wait(&self) -> bool {
        self.operation.has_timed_out || matches!(self.kind, ClientMarkKind::Unanswered)
    }

    fn is_worse_than(&self, other: &Self) -> bool {
        let is_unanswered = self.kind == ClientMarkKind::Unanswered;
        if is_unanswered == (other.kind == ClientMarkKind::Unanswered) {
            self.wait() > other.wait()
        } else {
            is_unanswered
        }
    }
}

impl LongWait<'_> {
    /// A bar that shows its longest wait, if that fits.
    fn shape(&self, area: Area) -> Shape {
        let (kind, class) = match self.worst.kind {
            ClientMarkKind::Unanswered => (ClientMarkKind::Unanswered, "client-wait"),
            _ => (ClientMarkKind::TimedOut, "client-wait is-inverse"),
        };
        let mut label = format_rounded_duration(self.worst.wait());
        // A reader takes a bare time for the bar's length, but a chain of waits is longer.
        if label != format_rounded_duration(self.end - self.start) {
            label.insert_str(0, "≤ ");
        }
        let fits = WAIT_FONT.width(&label) + 4.0 < area.width() && WAIT_FONT.size <= area.height();
        let label =
            LaneChart::text(class, area.center(), WAIT_FONT, if fits { &label } else { "" });
        Shape::group("").with(kind.shape(area)).with(label)
    }
}
