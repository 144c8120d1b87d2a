//! The options of `quorate export` that draw the same figure as the web app's Share dialog.

use clap::Args;
use quorate_core::{phrase, tr};
use quorate_diagram::Style;
use quorate_figure_export::{Figure, Sheet, View};
use quorate_lesson::Lesson;
use quorate_player::{Player, Session, Settings};
use quorate_scenario::Scenario;
use quorate_simulator::Timestamp;

use super::check_diagrams;
use crate::arguments::{number, parse_time};
use crate::assignment::LIBRARY;
use crate::command::{GlobalOptions, Out, ScenarioSource};
use crate::drive::end_time;
use crate::language::language;
use crate::{CliError, Status};

#[derive(Args, Default, PartialEq)]
#[group(conflicts_with = "picture")]
pub(super) struct FigureOptions {
    #[arg(long, value_name = "PANEL", help = tr!(
        language(),
        "Draw a figure as Share does: screen, cluster, space-time, all, or a panel's ID",
    ))]
    panel: Option<String>,
    #[arg(long, value_name = "N", value_parser = number(1..=u16::MAX), conflicts_with = "to",
        help = tr!(
            language(),
            "Draw this step of a lesson [default with --panel: the link's step]",
        ))]
    step: Option<u16>,
    #[arg(long, value_name = "TIME", value_parser = parse_time,
        help = tr!(language(), "Start a space-time figure at this time"))]
    from: Option<Timestamp>,
    #[arg(long, value_name = "TIME", value_parser = parse_time,
        help = tr!(language(), "Draw the figure at this time [default: the end of the run]"))]
    to: Option<Timestamp>,
    #[arg(long, value_name = "TEXT",
        help = tr!(language(), "Replace the figure's caption, or omit it if TEXT is empty"))]
    caption: Option<String>,
}

impl FigureOptions {
    pub(super) fn export(
        &self,
        source: &ScenarioSource,
        style: &Style<'_>,
        globals: &GlobalOptions,
        out: &mut Out,
    ) -> Result<Status, CliError> {
        let language = globals.language;
        let mut player = self.open(source, source.read(globals)?)?;
        player.start(Settings { language, ..Settings::default() }, false);
        let mut figure =
            Figure::new(&player, language, globals.base_url.clone().unwrap_or_default());
        figure.caption.clone_from(&self.caption);
        if let Some(id) = &self.panel {
            let views = View::available(&player, language);
            let ids: Vec<_> = views.iter().map(|it| it.0.id()).collect();
            let index = ids.iter().position(|it| it == id);
            let index = index.ok_or_else(|| CliError::unknown(phrase!("panel"), id, &ids))?;
            figure.view = views[index].0.clone();
        }
        let (from, to) = figure.window(&player);
        let range = (self.from.map_or(from, |it| it.tick), self.to.map_or(to, |it| it.tick));
        if self.from.is_some() && (figure.view != View::SpaceTime || range.0 >= range.1) {
            return Err(CliError::new(tr!(
                language,
                "--from requires --panel space-time, and a time before the figure's end"
            )));
        }
        figure.range = Some(range);
        out.text(&Sheet::still(&figure, &player, style));
        out.flush();
        player.sessions().try_for_each(|it| check_diagrams(it.world(), language))?;
        let has_stalled = player.sessions().any(|it| it.stall_reason().is_some());
        Ok(if has_stalled { Status::Unknown } else { Status::Success })
    }

    /// Opens the scenario at the requested step or time.
    fn open(&self, source: &ScenarioSource, scenario: Scenario) -> Result<Player, CliError> {
        let language = language();
        let step = self.step.or_else(|| source.parameter("stop")?.parse().ok());
        let (Some(number), None) = (step.map(usize::from), self.to) else {
            let end = Some(self.to.unwrap_or_else(|| end_time(&scenario)));
            return Ok(Player::open(Scenario { end, ..scenario }, Session::open));
        };
        let content = match source.example() {
            Some(example) => Ok(example.lesson().clone()),
            None => LIBRARY.resolve_assignment(&scenario, language).map(|it| it.lesson),
        };
        let lesson = content.and_then(|content| Lesson::new(&content, &scenario));
        let lesson = lesson.map_err(|error| CliError::new(error.render(language)))?;
        let no_steps = || CliError::new(tr!(language, "the scenario has no lesson steps"));
        let player = Player::open_lesson(scenario, lesson.ok_or_else(no_steps)?);
        let player = player.at_step(number.saturating_sub(1));
        if player.progress().0 != number {
            return Err(CliError::new(tr!(language, "The lesson does not reach step {number}."))
                .help(tr!(language, "list its steps with “quorate story”")));
        }
        Ok(player)
    }
}
