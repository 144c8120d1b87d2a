//! The first frame of a ready scenario, drawn when the page is built. `web/static/first-frame.js`
//! shows it until the program has come.

use quorate_catalog::{Example, PROTOCOLS};
use quorate_proto::Language;
use quorate_scene::svg::{self, Setting};
use quorate_scene::{Frame, Stage, StageDrawing};

use super::{layout, needs_lab};
use crate::picture::StageView;
use crate::session::{Session, open_with};
use crate::stage::stage_view;
use crate::state::{AppState, Preferences, Presentation, Route, Source};

/// The stages of a phone, of a narrow window and of a laptop, in pixels.
const SIZES: [(u32, u32); 3] = [(390, 660), (820, 620), (1_280, 640)];

/// The HTML of the page's boxes on each surface, and of the stage in several sizes. `None` if only
/// the lab can draw the example.
#[must_use]
pub fn first_frame(example: Example, language: Language) -> Option<String> {
    let source = Source::Preset(example.group.to_owned(), example.preset.id.to_owned());
    let opened = open_with(&source, PROTOCOLS, |_| None).ok();
    let opened = opened.filter(|opened| !needs_lab(&opened.session))?;
    let preferences = Preferences { language, ..Preferences::default() };
    let mut app = AppState::new(Route::Lab(source), Presentation::default(), preferences, false);
    app.apply(opened.action());

    let session = &opened.session;
    let views = SIZES.map(|size| stage_view(&app, session, size, false));
    let stages = views.map(|view| session.read(|session| draw(session, &view)));
    let pages = ["full", "stage", "slide"].map(|surface| {
        app.presentation.take("ui", surface);
        format!("<div data-ui='{surface}'>{}</div>", layout(&app, session))
    });
    Some(pages.concat() + &stages.concat())
}

fn draw(session: &Session, view: &StageView) -> String {
    let stage = Stage::new(session.world(), &view.options());
    let (mut drawing, mut frame) = (StageDrawing::default(), Frame::default());
    drawing.update(&stage, &view.highlights);
    stage.frame(session.now().clock, &mut frame);
    svg::document(drawing.shape(&stage, &frame), "", &Setting { title: "", style: None })
}
