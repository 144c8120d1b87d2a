//! Calls a script's `diagrams` function, and converts its result into panels.
//!
//! Only the drawing code calls this module. It reads the nodes through shared references, and its
//! operations are not added to their work, so it cannot affect a run.

mod element;
mod plot;
mod tables;
mod traffic;

use std::rc::Rc;

use quorate_core::diagrams::{DiagramSource, Look, Panel, PanelContent};
use quorate_core::staging::CLUSTER_PANEL;
use quorate_core::{Tone, tr};
use rhai::{Dynamic, Map};

use self::element::Element;
use crate::declarations::choice;
use crate::declarations::teaching::{array, check_keys, field};
use crate::definition::Definition;
use crate::diagnostic::{Diagnostic, Localized, localized};
use crate::diagram_inputs::{DrawnNode, Inputs, nodes_argument};
use crate::limits::{DIAGRAM_OPERATIONS_MAX, PANELS_MAX};
use crate::names::DIAGRAMS_FUNCTION;
use crate::program::{Call, VALUES_PER_WORK};
use crate::program_cache::{CachedResult, Programs};
use crate::sandbox::{Caller, ClusterInfo};
use crate::value::Value;

const PANEL_KEYS: &str = "kind, id, title, note, footnote, verdict, legend";

type Parsed<T> = Result<T, Localized>;
type ReadFigure = fn(Element<'_>) -> Parsed<PanelContent>;

/// The name, own keys and parser of each kind of panel.
const KINDS: &[(&str, (&str, ReadFigure))] = &[
    ("matrix", ("columns, rows, corner, caption, messages", tables::matrix)),
    ("lanes", ("lanes, events, spans, intervals, cut, linear, messages, since", traffic::lanes)),
    ("ring", ("size, members, keys, arcs, chords, messages, since", traffic::ring)),
    ("comparison", ("columns, rows, relations", tables::comparison)),
    ("sets", ("members, sets", tables::sets)),
    ("plot", ("x, y, series, bars, markers, intervals, threshold", plot::plot)),
    ("tree", ("trees", tables::trees)),
    ("phases", ("phases, current", tables::phases)),
    ("steps", ("steps", tables::steps)),
];

/// Enough for two runs side by side, each drawn in two places.
const CACHED_RESULTS_MAX: usize = 4;

/// Returns the script's panels, or `None` if it draws none.
pub(crate) fn panels(
    definition: &'static Definition,
    programs: &Programs,
    run: &DiagramSource<'_>,
    nodes: &[DrawnNode<'_>],
) -> Option<Vec<Panel>> {
    let lines = definition.declarations.diagrams.as_ref()?;
    // Scripts may assume that `on_start` has run. A node can also be down from the start.
    let is_starting = run.nodes().any(|node| run.record.roles(node).next().is_none());
    if is_starting && !run.time.has_reached(1) {
        return None;
    }
    // The inputs include the times, which count as read only if the script asks for them.
    let (inputs, expiry) = run.time.isolate(|| Rc::new(Inputs::new(run, nodes)));
    programs.diagrams.error.take();
    let error_panel = |id: &str, error: &Diagnostic| {
        programs.diagrams.error.borrow_mut().get_or_insert_with(|| error.clone());
        Panel::new(
            id,
            tr!(run, "Diagram error").to_owned(),
            PanelContent::VerticalPhases(Vec::new()),
        )
        .verdict(Tone::Rejection, error.render(run.language))
    };
    let result = evaluate(definition, programs, run, nodes, &inputs, lines.function);
    if inputs.has_read_time.get() {
        run.time.expire_at(expiry);
    }
    let result = match result {
        Ok(result) => result,
        Err(error) => return Some(vec![error_panel("error", &error)]),
    };
    let mut panels: Vec<Panel> = Vec::new();
    for (index, value) in result.elements().iter().enumerate() {
        if matches!(value, Value::Unit) {
            continue;
        }
        let element = Element { value, index, run, inputs: &inputs, definition };
        let id = element.id();
        let is_taken = id == CLUSTER_PANEL || panels.iter().any(|it| it.id == id);
        let panel =
            if is_taken { Err(localized!("is the ID of another panel")) } else { panel(element) };
        panels.push(panel.unwrap_or_else(|error| {
            let error = error.within(&id).at(lines.of(&id), 0);
            error_panel(&if is_taken { format!("error-{index}") } else { id }, &error)
        }));
    }
    (!panels.is_empty()).then_some(panels)
}

fn evaluate(
    definition: &'static Definition,
    programs: &Programs,
    run: &DiagramSource<'_>,
    nodes: &[DrawnNode<'_>],
    inputs: &Rc<Inputs>,
    line: u32,
) -> Result<Value, Diagnostic> {
    let digest = inputs.digest(run, nodes);
    let mut cache = programs.diagrams.results.borrow_mut();
    let is_current = |it: &&CachedResult| {
        it.digest == digest && it.times.as_ref().is_none_or(|times| *times == inputs.times)
    };
    if let Some(cached) = cache.iter().find(is_current) {
        inputs.has_read_time.set(cached.times.is_some());
        return cached.result.clone();
    }
    let (nodes, size) = nodes_argument(nodes);
    let call = Call {
        function: DIAGRAMS_FUNCTION,
        this: &mut Dynamic::from_map(Map::new()),
        arguments: vec![nodes],
        size,
        operations_max: DIAGRAM_OPERATIONS_MAX,
        operations_used: (size.values / VALUES_PER_WORK) as u64,
    };
    let caller = Caller::Diagram(ClusterInfo::of(definition, run.state), Rc::clone(inputs));
    let result = programs.code.call(call, caller).value.and_then(|returned| {
        let value = Value::from_dynamic(&returned).map_err(|error| error.at(line, 0))?;
        if matches!(value, Value::Unit) || array(&value, PANELS_MAX).is_err() {
            let error = localized!("`diagrams` must return an array of up to {PANELS_MAX} panels");
            return Err(error.at(line, 0));
        }
        Ok(value)
    });
    let times = inputs.has_read_time.get().then(|| inputs.times.clone());
    cache.insert(0, CachedResult { digest, times, result: result.clone() });
    cache.truncate(CACHED_RESULTS_MAX);
    result
}

fn panel(element: Element<'_>) -> Parsed<Panel> {
    let (keys, read) = field(element.value, "kind", |it| choice(it, KINDS))?;
    check_keys(element.value, &format!("{PANEL_KEYS}, {keys}"))?;
    let verdict = element.child("verdict", "", |it| {
        let mut tile = it.tile(Look::Plain)?;
        (tile.text, tile.note) = (it.label(true), it.paragraph("note"));
        Ok(tile)
    })?;
    Ok(Panel {
        note: element.text("note"),
        footnote: element.paragraph("footnote"),
        legend: element.list("legend", "", |it| Ok((it.look(Look::Plain)?, it.label(false))))?,
        verdict,
        ..Panel::new(&element.id(), element.text("title"), read(element)?)
    })
}
