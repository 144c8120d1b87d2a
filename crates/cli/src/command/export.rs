//! `quorate export`: writes a run in the file formats of other tools.

mod figure;

use clap::{Args, ValueEnum};
use quorate_core::diagrams::DiagramRecord;
use quorate_core::time::SECOND;
use quorate_core::{Language, Tick, tr};
use quorate_diagram::{
    ClusterDiagram, ClusterOptions, Frame, ProtocolDiagram, ProtocolDiagramOptions,
    SpaceTimeDiagram, SpaceTimeOptions, Style, svg,
};
use quorate_scenario::export::{SequenceOptions, mermaid, ndjson_line};
use quorate_scenario::{Scenario, script};
use quorate_simulator::{Detail, Event, World};

use super::{GlobalOptions, Out, ScenarioSource};
use crate::drive::{RunOutcome, drive, end_time, replay_link};
use crate::error::abbreviate;
use crate::formats::{ItfWriter, PerfettoWriter, ShiVizWriter};
use crate::language::language;
use crate::out::{note, warning};
use crate::{CliError, Status, history, input, interrupt};
use figure::FigureOptions;

#[derive(Args)]
pub(super) struct Options {
    #[command(flatten)]
    source: ScenarioSource,
    #[arg(long, value_name = "FORMAT", help = tr!(language(), "Output format"))]
    format: Format,
    #[command(flatten)]
    svg_options: SvgOptions,
    #[command(flatten)]
    figure: FigureOptions,
}

/// The options of an SVG export.
#[derive(Args, Clone, Copy)]
pub(super) struct SvgOptions {
    #[arg(long = "view", alias = "picture", value_name = "VIEW", default_value = "cluster",
        help = tr!(
            language(),
            "What the SVG shows: the cluster or the protocol's own diagram at the end of the run, \
             or a space-time diagram of the last 3 s",
        ))]
    picture: SvgContent,
    #[arg(long, value_name = "THEME", default_value = "light",
        help = tr!(language(), "SVG color theme"))]
    theme: Theme,
}

// The doc comments on these variants do not appear in the help, which lists only their names.
/// An export format.
#[derive(Clone, Copy, ValueEnum)]
pub(super) enum Format {
    /// The trace, one event per line.
    Ndjson,
    /// A Mermaid sequence diagram.
    Mermaid,
    /// An SVG image.
    Svg,
    /// The client history, one operation per line.
    History,
    /// The client history as a Jepsen log.
    Jepsen,
    /// The client history as EDN maps, for Jepsen and Knossos.
    Edn,
    /// A log with vector clocks.
    #[value(name = "shiviz")]
    ShiViz,
    /// The state after each event, in the Informal Trace Format.
    Itf,
    /// A trace in Chrome's Trace Event Format.
    Perfetto,
}

impl Format {
    /// Returns an error if the cluster is too large for the tools that read this format. In ShiViz
    /// and ITF, the size of each event can grow with the number of nodes.
    pub(super) fn check_size(self, scenario: &Scenario) -> Result<(), CliError> {
        let nodes_max: u16 = match self {
            Self::ShiViz => 1_000,
            Self::Itf => 256,
            _ => return Ok(()),
        };
        let nodes = scenario.setup.nodes;
        if nodes <= nodes_max {
            return Ok(());
        }
        Err(CliError::new(tr!(
            language(),
            "the run has {nodes} nodes, but the tools that read this format support at most {max}",
            nodes = abbreviate(&nodes.to_string()),
            max = abbreviate(&nodes_max.to_string())
        ))
        .help(tr!(language(), "use fewer nodes, or --format ndjson")))
    }
}

/// The content of an SVG export.
#[derive(Clone, Copy, ValueEnum)]
pub(super) enum SvgContent {
    /// The cluster view at the end of the run.
    #[value(alias = "stage")]
    Cluster,
    /// A space-time diagram of the last few seconds.
    Diagram,
    /// The protocol's own diagram at the end of the run.
    Protocol,
}

/// The color theme of an SVG export.
#[derive(Clone, Copy, ValueEnum)]
pub(super) enum Theme {
    /// Dark text on a light background.
    Light,
    /// Light text on a dark background.
    Dark,
}

impl SvgOptions {
    /// The default options.
    pub(super) const DEFAULT: Self = Self { picture: SvgContent::Cluster, theme: Theme::Light };

    /// Returns the SVG style. It is built from the web app's style sheets, so that exported images
    /// match the app.
    pub(super) fn style(self) -> Style<'static> {
        quorate_figure_export::style(matches!(self.theme, Theme::Dark))
    }
}

/// The maximum time span of a space-time diagram.
const DIAGRAM_DURATION: Tick = 3 * SECOND;

/// The message limit for a sequence diagram. Longer diagrams are unreadable.
const MESSAGES_MAX: usize = 80;

pub(super) fn export(
    options: &Options,
    globals: &GlobalOptions,
    out: &mut Out,
) -> Result<Status, CliError> {
    if globals.json {
        return Err(CliError::conflict("--json", "--format"));
    }
    if options.figure != FigureOptions::default() {
        if !matches!(options.format, Format::Svg) {
            return Err(CliError::new(tr!(language(), "a figure requires --format svg")));
        }
        return options.figure.export(&options.source, &options.svg_options.style(), globals, out);
    }
    let mut scenario = input::require_single_run(options.source.read(globals)?)?;
    options.format.check_size(&scenario)?;
    if let Some(problem) = scenario.warning_for_actions_after_end() {
        warning(&problem.render(globals.language));
    }
    let has_step = options.source.parameter("stop").is_some();
    if has_step && matches!(options.format, Format::Svg) && !globals.quiet {
        note(tr!(
            language(),
            "the picture shows the end of the run; to draw the link's step, use --panel screen"
        ));
    }
    scenario.end = Some(end_time(&scenario));
    interrupt::install_handler();
    let outcome = write(&scenario, options.format, options.svg_options, globals.language, out);
    if matches!(options.svg_options.picture, SvgContent::Protocol) {
        out.flush();
        check_diagrams(&outcome.world, globals.language)?;
    }
    Ok(match (interrupt::is_requested(), outcome.finished) {
        (true, _) => Status::Interrupted,
        (false, true) => Status::Success,
        (false, false) => Status::Unknown,
    })
}

/// Fails if a script's diagrams were drawn with an error, which the picture shows in their place.
pub(super) fn check_diagrams(world: &World, language: Language) -> Result<(), CliError> {
    let error = world.processes().first().and_then(quorate_custom_protocol::diagram_error);
    error.map_or(Ok(()), |error| {
        Err(CliError::new(error.render(language)).at(tr!(language, "Diagram error")))
    })
}

/// Runs a scenario and exports the run in the given format.
pub(super) fn write(
    scenario: &Scenario,
    format: Format,
    svg_options: SvgOptions,
    language: Language,
    out: &mut Out,
) -> RunOutcome {
    match format {
        Format::Ndjson => write_ndjson(scenario, out),
        Format::Mermaid => write_mermaid(scenario, language, out),
        Format::Svg => match svg_options.picture {
            SvgContent::Cluster => write_cluster_view(scenario, svg_options, language, out),
            SvgContent::Protocol => write_protocol_view(scenario, svg_options, language, out),
            SvgContent::Diagram => write_diagram(scenario, svg_options, language, out),
        },
        Format::History => write_history(scenario, history::write_native, out),
        Format::Jepsen => write_history(scenario, history::jepsen, out),
        Format::Edn => write_history(scenario, history::edn, out),
        Format::ShiViz => write_shiviz(scenario, language, out),
        Format::Itf => write_itf(scenario, out),
        Format::Perfetto => write_perfetto(scenario, language, out),
    }
}

fn write_ndjson(scenario: &Scenario, out: &mut Out) -> RunOutcome {
    let protocol = scenario.setup.protocol;
    let properties = protocol.properties();
    let mut on_event = |event, _: &World| {
        out.line(&ndjson_line(&event, protocol.meta(), properties));
        out.is_open()
    };
    drive(scenario, Detail::All, &mut on_event, &interrupt::is_requested)
}

fn write_shiviz(scenario: &Scenario, language: Language, out: &mut Out) -> RunOutcome {
    let mut log = ShiVizWriter::new(&scenario.setup);
    ShiVizWriter::HEADER.into_iter().for_each(|line| out.line(line));
    let mut on_event = |event: Event, _: &World| {
        let lines = log.event(&event, scenario.setup.protocol.meta(), language);
        lines.iter().for_each(|line| out.line(line));
        out.is_open()
    };
    drive(scenario, Detail::Steps, &mut on_event, &interrupt::is_requested)
}

fn write_itf(scenario: &Scenario, out: &mut Out) -> RunOutcome {
    let mut trace = ItfWriter::default();
    let source = replay_link(scenario).unwrap_or_else(|| script(scenario));
    out.line(&ItfWriter::header(&source));
    let mut on_event = |event: Event, world: &World| {
        out.line(&trace.state(&event, world, scenario.setup.protocol.meta()));
        out.is_open()
    };
    let outcome = drive(scenario, Detail::Steps, &mut on_event, &interrupt::is_requested);
    out.line(ItfWriter::footer());
    outcome
}

fn write_perfetto(scenario: &Scenario, language: Language, out: &mut Out) -> RunOutcome {
    let (mut trace, header) = PerfettoWriter::new(&scenario.setup, language);
    out.text(&header);
    let mut on_event = |event: Event, world: &World| {
        out.text(&trace.event(&event, world));
        out.is_open()
    };
    let outcome = drive(scenario, Detail::All, &mut on_event, &interrupt::is_requested);
    out.text(&(trace.footer(last_tick(scenario, &outcome)) + "\n"));
    outcome
}

/// Runs a scenario and writes its client history.
fn write_history(scenario: &Scenario, write: history::HistoryWriter, out: &mut Out) -> RunOutcome {
    let outcome = drive(scenario, Detail::Off, &mut |_, _| true, &interrupt::is_requested);
    write(&outcome.world, &mut |line| out.line(line));
    outcome
}

fn write_mermaid(scenario: &Scenario, language: Language, out: &mut Out) -> RunOutcome {
    let (outcome, events) = record_events(scenario);
    let options =
        SequenceOptions { from: 0, messages_max: MESSAGES_MAX, hidden_kinds: 0, language };
    out.text(&mermaid(&scenario.setup, &events, &options));
    outcome
}

fn write_cluster_view(
    scenario: &Scenario,
    svg_options: SvgOptions,
    language: Language,
    out: &mut Out,
) -> RunOutcome {
    let outcome = drive(scenario, Detail::Off, &mut |_, _| true, &interrupt::is_requested);

    let options = ClusterOptions { language, ..ClusterOptions::default() };
    let diagram = ClusterDiagram::new(&outcome.world, &options);
    let mut frame = Frame::default();
    diagram.frame(last_tick(scenario, &outcome), &mut frame);
    let (title, style) = (title(scenario, language), svg_options.style());
    let document_options = svg::DocumentOptions { title: &title, style: Some(&style) };
    out.text(&svg::cluster(&diagram, &frame, &document_options));
    outcome
}

fn write_protocol_view(
    scenario: &Scenario,
    svg_options: SvgOptions,
    language: Language,
    out: &mut Out,
) -> RunOutcome {
    let mut record = DiagramRecord::default();
    let mut on_event = |event: Event, world: &World| {
        event.add_to(&mut record, world);
        true
    };
    let outcome = drive(scenario, Detail::All, &mut on_event, &interrupt::is_requested);
    let describe = quorate_catalog::diagrams(scenario.setup.protocol.meta().id);
    let options = ProtocolDiagramOptions { language, ..ProtocolDiagramOptions::default() };
    let now = last_tick(scenario, &outcome);
    let drawing = ProtocolDiagram::new(describe, &outcome.world, &record, now, options);
    let style = svg_options.style();
    let document_options =
        svg::DocumentOptions { title: &title(scenario, language), style: Some(&style) };
    out.text(&svg::document(drawing.shape, &drawing.description.join("\n"), &document_options));
    outcome
}

fn write_diagram(
    scenario: &Scenario,
    svg_options: SvgOptions,
    language: Language,
    out: &mut Out,
) -> RunOutcome {
    let (outcome, events) = record_events(scenario);
    let now = last_tick(scenario, &outcome);
    let from = now.saturating_sub(DIAGRAM_DURATION);
    let options = SpaceTimeOptions::standalone(&outcome.world, from, now, language);
    let diagram = SpaceTimeDiagram::new(&outcome.world, &events, None, &options);
    let (title, style) = (title(scenario, language), svg_options.style());
    let document_options = svg::DocumentOptions { title: &title, style: Some(&style) };
    out.text(&svg::diagram(&diagram, &document_options));
    outcome
}

/// Returns the last simulated time: the scenario's end time, unless the run stopped early.
pub(super) fn last_tick(scenario: &Scenario, outcome: &RunOutcome) -> Tick {
    if outcome.finished { end_time(scenario).tick } else { outcome.world.now() }
}

/// Runs a scenario and collects all events.
fn record_events(scenario: &Scenario) -> (RunOutcome, Vec<Event>) {
    let mut events = Vec::new();
    let mut on_event = |event, _: &World| {
        events.push(event);
        true
    };
    let outcome = drive(scenario, Detail::All, &mut on_event, &interrupt::is_requested);
    (outcome, events)
}

fn title(scenario: &Scenario, language: Language) -> String {
    let protocol = scenario.setup.protocol.meta().title.as_str(language);
    scenario.title.clone().unwrap_or_else(|| protocol.to_owned())
}
