//! The first frame of a ready scenario, drawn when the page is built. `web/static/first-frame.js`
//! shows it until the program has come.

use quorate_catalog::{Example, PROTOCOLS, example_of_two_runs};
use quorate_proto::Language;
use quorate_scene::svg::{self, Setting};
use quorate_scene::{Frame, Stage, StageDrawing};

use super::{div, layout, needs_lab, page};
use crate::field::poster_of_stage;
use crate::picture::StageView;
use crate::session::{Session, SessionHandle, open_with};
use crate::stage::stage_view;
use crate::state::{AppState, Preferences, Presentation, Route, Source};
use crate::text::shell;

/// The stages of a phone, of a narrow window and of a laptop, in pixels.
const SIZES: [(u32, u32); 3] = [(390, 660), (820, 620), (1_280, 640)];
/// The same for each of two stages.
const SIZES_OF_TWO: [(u32, u32); 3] = [(390, 270), (510, 470), (640, 510)];

/// The HTML of the page's boxes on each surface, and of each stage in several sizes. `None` if the
/// example cannot be opened.
#[must_use]
pub fn first_frame(example: Example, language: Language) -> Option<String> {
    let source = Source::Preset(example.group.to_owned(), example.preset.id.to_owned());
    let opened = open_with(&source, PROTOCOLS, example_of_two_runs).ok()?;
    let preferences = Preferences { language, ..Preferences::default() };
    let mut app = AppState::new(Route::Lab(source), Presentation::default(), preferences, false);
    app.apply(opened.action());

    let session = &opened.session;
    let is_comparison = session.beside().is_some();
    let sizes = if is_comparison { SIZES_OF_TWO } else { SIZES };
    let stages = session.both().map(|side| {
        // A phone has no sentences below two stages.
        let views = sizes.map(|size| stage_view(&app, &side, size, size == SIZES_OF_TWO[0]));
        div("sizes", &views.map(|view| side.read(|session| draw(session, &view))).concat())
    });
    let stages: String = stages.collect();
    let tier = if needs_lab(session) { " data-sheets='details'" } else { "" };
    let pages = ["full", "stage", "slide"].map(|surface| {
        app.presentation.take("ui", surface);
        let page = if is_comparison { layout_of_two(&app, session) } else { layout(&app, session) };
        format!("<div data-ui='{surface}'{tier}>{page}</div>")
    });
    Some(pages.concat() + &stages)
}

/// The boxes of a page that tells a story of two runs.
fn layout_of_two(app: &AppState, session: &SessionHandle) -> String {
    let stages = session.both().map(|side| {
        let name = side.read(Session::meta).title.words(app.language());
        div("lab-stage", &(div("stage-name", &format!("<h2>{name}</h2>")) + &div("stage", "")))
    });
    let bar = div("story-bar", shell::OPENING.words(app.language()));
    let boxes = [div("stages", &stages.collect::<String>()), div("story-layer", ""), bar];
    page(app, &div("lab is-comparison is-story", &boxes.concat()))
}

fn draw(session: &Session, view: &StageView) -> String {
    if session.shows_field() {
        return poster_of_stage(session.world(), view);
    }
    let stage = Stage::new(session.world(), &view.options());
    let (mut drawing, mut frame) = (StageDrawing::default(), Frame::default());
    drawing.update(&stage, &view.highlights);
    stage.frame(session.now().clock, &mut frame);
    svg::document(drawing.shape(&stage, &frame), "", &Setting { title: "", style: None })
}
