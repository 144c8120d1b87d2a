//! Reads lanes and rings, and adds their messages.

use quorate_core::diagrams::{
    Arrow, Cut, Fate, Interval, Lane, LaneEvent, Lanes, Look, PanelContent, PositionRing, RingKey,
    RingLink, RingMember, Span, Tile, Transit,
};
use quorate_core::{CompactSort, NodeId, Tick, Tone};

use super::Parsed;
use super::element::{Element, number, time};
use crate::declarations::teaching::{field, optional};
use crate::declarations::{choice, integer};
use crate::diagnostic::localized;
use crate::diagram_inputs::payload;
use crate::limits::RECORD_ENTRIES_MAX;
use crate::names::TYPE_FIELD;
use crate::value::Value;

/// The number of messages, and of events, that lanes show by default.
const RECENT_COUNT: usize = 12;

/// The messages that a panel may draw, by send time.
struct Traffic<'a> {
    /// Each message, with the element of `messages()` that the script chose for it.
    messages: Vec<(&'a Transit, Option<Element<'a>>)>,
    /// The declared start, which is 0 if the script chose individual messages.
    since: Option<Tick>,
}

impl<'a> Traffic<'a> {
    fn read(panel: Element<'a>, is_drawn: &dyn Fn(NodeId) -> bool) -> Parsed<Self> {
        let transits = &panel.inputs.transits;
        let known = panel.definition.vocabulary.messages.iter();
        let known: Vec<_> = known.map(|it| (it.as_str(), it.as_str())).collect();
        let (mut types, mut chosen) = (Vec::new(), vec![None; transits.len()]);
        panel.list("messages", "from, to, msg, sent, ended, status", |it| {
            if it.value.as_str().is_some() {
                types.push(Some(choice(it.value, &known)?));
                return Ok(());
            }
            let index = it.value.field("id").as_int().and_then(|id| usize::try_from(id).ok());
            let slot = index.and_then(|index| chosen.get_mut(index));
            *slot.ok_or_else(|| localized!("must be a type or an element of `messages()`"))? =
                Some(it);
            Ok(())
        })?;
        let start = chosen.iter().any(Option::is_some).then_some(0);
        let messages = transits.iter().zip(chosen).filter(|(it, chosen)| {
            let is_wanted = !panel.has("messages")
                || chosen.is_some()
                || types.contains(&payload(it).field(TYPE_FIELD).as_str());
            is_wanted && it.from != it.to && is_drawn(it.from) && is_drawn(it.to)
        });
        let since = optional(panel.value, "since", time)?.or(start);
        Ok(Self { messages: messages.collect(), since })
    }

    /// Labels the messages from the declared start, or else the recent ones.
    fn arrows(
        mut self,
        panel: Element<'_>,
        is_recent: &dyn Fn(&Transit) -> bool,
    ) -> Parsed<Vec<Arrow>> {
        let since = self.since;
        self.messages.retain(|(it, _)| since.map_or_else(|| is_recent(it), |at| it.sent_at >= at));
        let omitted = self.messages.len().saturating_sub(RECORD_ENTRIES_MAX);
        let arrows = self.messages.into_iter().skip(omitted).map(|(transit, chosen)| {
            let mut arrow = panel.run.arrow(transit);
            if let Some(it) = chosen {
                arrow.label = if it.has("text") { it.label(false) } else { arrow.label };
                arrow.details.extend(it.has("note").then(|| it.text("note")));
                arrow.tone = it.tone()?.unwrap_or(arrow.tone);
            }
            Ok(arrow)
        });
        arrows.collect()
    }
}

/// The time from which [`RECENT_COUNT`] of the times remain, or 0 if there are no more than that.
fn recent_start(times: impl Iterator<Item = Tick>) -> Tick {
    let mut times: Vec<_> = times.collect();
    times.compact_sort_by(Ord::cmp);
    if times.len() > RECENT_COUNT { times[times.len() - RECENT_COUNT] } else { 0 }
}

/// Reads a panel of lanes, which shows what happened from a declared or recent time on.
pub(super) fn lanes(panel: Element<'_>) -> Parsed<PanelContent> {
    let mut lanes = chosen_lanes(panel)?;
    let traffic = Traffic::read(panel, &|node| lanes.iter().any(|lane| lane.node == node))?;

    // Drop whatever ended before the cutoff.
    let cutoff = traffic.since.unwrap_or_else(|| default_cutoff(&lanes, &traffic));
    let arrows =
        traffic.arrows(panel, &|transit| transit.sent_at >= cutoff || transit.ends_at > cutoff)?;
    for lane in &mut lanes {
        lane.events.retain(|event| event.at >= cutoff);
        lane.events.compact_sort_by_key(|event| event.at);
        lane.intervals.retain(|interval| interval.at >= cutoff);
        lane.intervals.compact_sort_by_key(|interval| interval.at);
        lane.spans.retain(|span| span.to >= cutoff);
    }

    // Outages are only background, so they are added once the start of the axis is fixed.
    let since = axis_start(&lanes, &arrows, cutoff);
    for lane in &mut lanes {
        let outages = panel.run.spans(lane.node, &[]);
        lane.spans.extend(outages.into_iter().filter(|outage| outage.to >= since));
        lane.spans.compact_sort_by_key(|span| span.from);
    }

    let cut = panel.child("cut", "at", cut)?;
    let is_linear = panel.flag("linear")?;
    Ok(PanelContent::Lanes(Lanes { lanes, arrows, cut, since, is_linear, is_annotated: true }))
}

/// The lanes that the panel lists, in its order and without repetitions, or else all of them.
fn chosen_lanes(panel: Element<'_>) -> Parsed<Vec<Lane>> {
    let all = annotated_lanes(panel)?;
    if !panel.has("lanes") {
        return Ok(all);
    }

    let mut unused: Vec<_> = all.into_iter().map(Some).collect();
    let chosen = panel.list("lanes", "node", |entry| {
        let role = format!("{} {}", entry.label(false), entry.text("note")).trim().to_owned();
        let lane = unused[entry.node()?.index()].take();
        Ok(lane.map(|lane| Lane { role, ..lane }))
    })?;
    Ok(chosen.into_iter().flatten().collect())
}

/// The time from which both the events and the messages are recent.
fn default_cutoff(lanes: &[Lane], traffic: &Traffic<'_>) -> Tick {
    let event_times = lanes.iter().flat_map(|lane| &lane.events).map(|event| event.at);
    let send_times = traffic.messages.iter().map(|(transit, _)| transit.sent_at);
    recent_start(event_times).max(recent_start(send_times))
}

/// The time of the first event, span or message. A span is clipped at the cutoff, but a message
/// that crosses the cutoff is drawn in full.
fn axis_start(lanes: &[Lane], arrows: &[Arrow], cutoff: Tick) -> Tick {
    let events = lanes.iter().flat_map(|lane| &lane.events).map(|event| event.at);
    let spans = lanes.iter().flat_map(|lane| &lane.spans).map(|span| span.from.max(cutoff));
    let messages = arrows.iter().map(|arrow| arrow.transit.sent_at);
    events.chain(spans).chain(messages).min().unwrap_or(0)
}

/// Returns one lane per node, with the script's events, spans and intervals.
fn annotated_lanes(panel: Element<'_>) -> Parsed<Vec<Lane>> {
    let mut lanes: Vec<_> = panel.run.nodes().map(|node| Lane::new(node, String::new())).collect();
    let instant = |it: Element<'_>, key| -> Parsed<Tick> {
        Ok(panel.inputs.snap(it.node()?, field(it.value, key, time)?))
    };
    panel.list("events", "event, node, at", |it| {
        let (node, at, number) = match optional(it.value, "event", |it| panel.inputs.locate(it))? {
            Some((node, at, number)) => (node, at, Some(number)),
            None => (it.node()?, instant(it, "at")?, None),
        };
        let tile = it.tile(Look::Plain)?;
        lanes[node.index()].events.push(LaneEvent { id: it.id(), at, tile, number });
        Ok(())
    })?;
    panel.list("spans", "node, from, to", |it| {
        let (from, tile) = (instant(it, "from")?, it.tile(Look::Quiet)?);
        let to = if it.has("to") { instant(it, "to")?.max(from) } else { Tick::MAX };
        lanes[it.node()?.index()].spans.push(Span { id: it.id(), from, to, tile });
        Ok(())
    })?;
    panel.list("intervals", "node, at, low, high", |it| {
        let (low, high) = (field(it.value, "low", time)?, field(it.value, "high", time)?);
        let (at, tile) = (instant(it, "at")?, it.tile(Look::Plain)?);
        lanes[it.node()?.index()].intervals.push(Interval { id: it.id(), at, low, high, tile });
        Ok(())
    })?;
    Ok(lanes)
}

fn cut(cut: Element<'_>) -> Parsed<Cut> {
    let run = cut.run;
    let times = if matches!(cut.value.field("at"), Value::Array(_)) {
        cut.limit("at", run.state.processes.len())?.list("at", "", |it| {
            let (node, at) = (NodeId::new(it.index as u16), time(it.value)?);
            Ok((node, if run.time.has_reached(at) { cut.inputs.snap(node, at) } else { Tick::MAX }))
        })?
    } else {
        let at = field(cut.value, "at", time)?;
        run.nodes().map(|node| (node, at)).collect()
    };
    Ok(Cut { times, tile: cut.tile(Look::Solid(Tone::Success))? })
}

pub(super) fn ring(panel: Element<'_>) -> Parsed<PanelContent> {
    let declared = optional(panel.value, "size", |it| integer(it, 1..=1 << 32))?;
    let listed = panel.has("members").then(|| panel.value.field("members").elements().len());
    let count = listed.unwrap_or(panel.run.state.processes.len());
    let size = declared.unwrap_or_else(|| count.max(1) as i64);
    let position = |it: Element<'_>, key| -> Parsed<u64> {
        Ok(field(it.value, key, number)?.rem_euclid(size) as u64)
    };
    let mut members = panel.list("members", "node, at", |it| {
        let has_position = declared.is_some() || it.has("at");
        let at = if has_position { position(it, "at")? } else { it.index as u64 };
        Ok(RingMember { node: it.node()?, at, tile: it.tile(Look::Plain)? })
    })?;
    if listed.is_none() && declared.is_none() {
        let member = |(node, at)| RingMember { node, at, tile: Tile::new(Look::Plain, "") };
        members.extend(panel.run.nodes().zip(0..).map(member));
    }
    let link = |it: Element<'_>| {
        let (from, to) = (position(it, "from")?, position(it, "to")?);
        Ok(RingLink { id: it.id(), from, to, tile: it.tile(Look::Plain)? })
    };
    let traffic = Traffic::read(panel, &|node| members.iter().any(|it| it.node == node))?;
    Ok(PanelContent::PositionRing(PositionRing {
        size: size as u64,
        has_scale: declared.is_some(),
        members,
        keys: panel.list("keys", "at", |it| {
            Ok(RingKey { id: it.id(), at: position(it, "at")?, tile: it.tile(Look::Plain)? })
        })?,
        arcs: panel.list("arcs", "from, to", link)?,
        chords: panel.list("chords", "from, to", link)?,
        arrows: traffic.arrows(panel, &|it| it.fate == Fate::InFlight)?,
    }))
}
