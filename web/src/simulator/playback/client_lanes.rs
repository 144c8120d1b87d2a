//! The clients' operations, on the scrubber's axis.

use quorate_core::{NodeId, Tick};
use quorate_diagram::{
    Area, ClientLanes, ClientMarkKind, Font, LaneChart, Point, Shape, Size, TimeAxis,
};
use quorate_simulator::World;
use yew::{Html, Properties, component, html, use_memo, use_node_ref};

use crate::platform::browser::use_element_size;
use crate::simulator::context::use_simulator;
use crate::widgets::Picture;

/// The style sheet makes room for this many lanes. More become thinner.
const FULL_LANES_MAX: usize = 4;
const NAME_FONT: Font = Font::regular(11.0);

#[derive(Properties, PartialEq)]
pub(crate) struct ClientLanesProps {
    /// The time at the end of the track.
    pub(crate) end: Tick,
}

/// Draws a lane for each client. The outcome and the Check tab state the same in words.
#[component]
pub(crate) fn ClientLanesView(&ClientLanesProps { end }: &ClientLanesProps) -> Html {
    let sim = use_simulator();
    let host = use_node_ref();
    let size = use_element_size(&host).unwrap_or_default();
    // During playback, the picture changes only when a mark reaches another pixel.
    let progress = sim.session.read(|session| {
        let world = session.world();
        let pixel = (latest_activity(world) as f64 / end.max(1) as f64 * f64::from(size.0)) as u64;
        (pixel, (!sim.is_playing()).then(|| (world.events(), world.digest())))
    });
    let drawing = use_memo((sim.session.clone(), progress, end, size), |(session, ..)| {
        let lanes = session.read(|session| ClientLanes::new(session.world()));
        let occurs = |kind: &ClientMarkKind| lanes.marks().any(|mark| mark.kind == *kind);
        let kinds = Vec::from_iter(ClientMarkKind::ALL.into_iter().filter(occurs));
        (draw(&lanes, end, Size::new(size.0.into(), size.1.into())), kinds, lanes.0.len())
    });
    let (shape, kinds, count) = &*drawing;
    let symbol = |kind: ClientMarkKind| {
        Shape::root("client-lanes", Size::new(16.0, 14.0))
            .with(Shape::group("").with(kind.symbol()).at(Point::new(0.0, 7.0)))
    };
    html! {
        <div class="scrubber-lanes" aria-hidden="true" ref={host}
            data-lanes={FULL_LANES_MAX.min(*count).to_string()}>
            <Picture shape={shape.clone()} />
            <ul>
                for kind in kinds {
                    <li><Picture shape={symbol(*kind)} />{ sim.tr(kind.label()) }</li>
                }
            </ul>
        </div>
    }
}

/// The latest time at which a client was waiting, or sent a request.
fn latest_activity(world: &World) -> Tick {
    if world.clients().iter().any(|client| client.pending_request().is_some()) {
        return world.now();
    }
    let latest = world.clients().iter().filter_map(|client| client.operations().last());
    let times = latest.map(|it| {
        it.waited_until(world.now()).or(it.response().map(|(time, _)| time)).unwrap_or(it.invoked)
    });
    times.max().unwrap_or(0)
}

fn draw(lanes: &ClientLanes, end: Tick, size: Size) -> Shape {
    let pitch = size.height / lanes.0.len().max(1) as f64;
    let bounds = Area { right: size.width, bottom: size.height, ..Area::default() };
    let chart = LaneChart::horizontal(
        TimeAxis::linear((0, end), 0.0..size.width),
        bounds,
        pitch / 2.0,
        pitch,
    );
    let mut root = Shape::root("client-lanes", size);
    for lane in 0..lanes.0.len() {
        let y = chart.point(lane, 0).y;
        root.push(chart.line_along("client-rule", y));
        if pitch >= NAME_FONT.size {
            let name = NodeId::client(lane as u16).to_string();
            root.push(LaneChart::text("is-dim", Point::new(-12.0, y), NAME_FONT, &name));
        }
    }
    root.with_all(lanes.shapes(&chart, (pitch * 0.86).min(12.0), &|_, shape| shape))
}
