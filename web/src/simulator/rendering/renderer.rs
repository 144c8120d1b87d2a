//! The cluster view renderer. The SVG changes every frame, so it is kept out of component state.

use std::cell::{Cell, RefCell};
use std::ops::RangeInclusive;
use std::rc::{Rc, Weak};

use quorate_core::Language;
use quorate_core::staging::{CLUSTER_PANEL, Staging};
use quorate_diagram::{
    ClusterOptions, Emphasis, EntryText, Highlights, LessonPicture, Point, Shape, Size,
};
use quorate_player::{Player, Session};

use super::ClusterSvg;
use crate::session::SessionHandle;
use crate::state::Side;

/// Rendering options for the cluster view.
#[derive(Clone, PartialEq, Debug, Default)]
pub(crate) struct ViewOptions {
    /// Width and height of the view, in pixels.
    pub(crate) size: (u32, u32),

    /// True in presentation mode, where everything is drawn larger.
    pub(crate) is_presenting: bool,
    /// The scale of the lesson picture that contains the view.
    pub(crate) picture_scale: Option<f64>,
    /// The messages and details that a lesson shows.
    pub(crate) staging: Staging,
    /// True to show one fact beside each node, instead of its log.
    pub(crate) shows_facts: bool,
    /// The language of the labels.
    pub(crate) language: Language,
    /// The label style for log entries.
    pub(crate) entries: EntryText,
    /// The items to highlight.
    pub(crate) highlights: Highlights,
    /// True if messages are animated.
    pub(crate) animates: bool,
}

/// A shared handle that draws one cluster view. Handles are compared by identity.
#[derive(Clone)]
pub(crate) struct ClusterRenderer(Rc<Inner>);

/// A callback that draws the grid view in place of the SVG. It may skip a frame if the flag is set.
type DrawGrid = Rc<dyn Fn(&Session, bool)>;

/// A callback that draws the protocol's diagram. The component that shows the diagram owns it.
type DrawDiagram = Weak<dyn Fn(&Session)>;

/// Returns the styles of the messages. The page installs it, so the preview need not load it.
type Emphasize = fn(&Session) -> Emphasis;

struct Inner {
    emphasize: Cell<Option<Emphasize>>,
    svg: RefCell<Option<ClusterSvg>>,
    /// The callback that draws the grid view. It is set while that view is mounted.
    draw_grid: RefCell<Option<DrawGrid>>,
    draw_diagrams: RefCell<Vec<DrawDiagram>>,
    view: RefCell<ViewOptions>,
}

impl PartialEq for ClusterRenderer {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl ClusterRenderer {
    /// Creates a renderer for one side of a comparison, or for a single run.
    pub(crate) fn new(side: Side) -> Self {
        Self(Rc::new(Inner {
            svg: RefCell::new(ClusterSvg::new(id_prefix(side))),
            draw_grid: RefCell::default(),
            emphasize: Cell::new(None),
            draw_diagrams: RefCell::default(),
            view: RefCell::default(),
        }))
    }

    /// Sets the rendering options and draws, unless the next frame draws the same view anyway.
    pub(crate) fn show(&self, view: &ViewOptions, session: &SessionHandle) {
        let is_new = self.0.view.replace(view.clone()) != *view;
        if is_new || !session.player(Player::is_running) {
            session.read(|session| self.draw(session));
        }
    }

    /// Turns the styles of messages and of the user's request on or off.
    pub(crate) fn set_emphasis(&self, emphasize: Option<Emphasize>) {
        self.0.emphasize.set(emphasize);
    }

    /// Sets or clears the draw callback of the grid view.
    pub(crate) fn set_grid_renderer(&self, draw: Option<DrawGrid>) {
        *self.0.draw_grid.borrow_mut() = draw;
    }

    /// Calls `draw` on every frame, until the caller drops it.
    pub(crate) fn add_diagram_renderer(&self, draw: &Rc<dyn Fn(&Session)>) {
        let mut diagrams = self.0.draw_diagrams.borrow_mut();
        diagrams.retain(|it| it.strong_count() > 0);
        diagrams.push(Rc::downgrade(draw));
    }

    /// Draws the session at its current playback time.
    pub(crate) fn draw(&self, session: &Session) {
        self.draw_frame(session, true);
    }

    /// Like [`Self::draw`], for a frame that the grid view's flash limit must not skip.
    pub(crate) fn draw_still(&self, session: &Session) {
        self.draw_frame(session, false);
    }

    fn draw_frame(&self, session: &Session, may_skip: bool) {
        for draw in self.0.draw_diagrams.borrow().iter().filter_map(Weak::upgrade) {
            draw(session);
        }
        if session.uses_grid_view() {
            let draw_grid = self.0.draw_grid.borrow().clone();
            return draw_grid.into_iter().for_each(|draw| draw(session, may_skip));
        }
        let view = self.0.view.borrow();
        if view.size.0 == 0 || view.size.1 == 0 {
            return;
        }
        if let Some(svg) = &mut *self.0.svg.borrow_mut() {
            let (mut options, mut highlights) = (view.options(), view.highlights.clone());
            if let Some(emphasize) = self.0.emphasize.get() {
                (options.request, highlights.emphasis) =
                    (session.own_request(), emphasize(session));
            }
            svg.draw(session, &options, &highlights, view.animates);
        }
    }

    /// Draws the line of the partition tool, or removes it if `line` is `None`.
    pub(crate) fn draw_cut_line(&self, line: Option<[Point; 2]>) {
        if let Some(svg) = &mut *self.0.svg.borrow_mut() {
            svg.cut_line = line.map(|[from, to]| Shape::line("cut-line", from, to));
            svg.update_dom();
        }
    }

    /// Calls `read` with the SVG. Returns `None` if the element could not be created.
    pub(crate) fn with_svg<R>(&self, read: impl FnOnce(&ClusterSvg) -> R) -> Option<R> {
        self.0.svg.borrow().as_ref().map(read)
    }

    /// Returns the number of pixels per SVG unit.
    pub(crate) fn scale(&self) -> f64 {
        self.0.view.borrow().scale()
    }
}

/// Returns the DOM ID prefix for the cluster view on `side`.
pub(crate) const fn id_prefix(side: Side) -> &'static str {
    match side {
        Side::First => "",
        Side::Second => "second-",
    }
}

/// The largest view size that is drawn without scaling, in pixels.
const UNSCALED_SIZE_MAX: (f64, f64) = (1_000.0, 600.0);
/// The allowed scale factors. In presentation mode, a 12-unit label is at least 18 pixels high.
const SCALES: RangeInclusive<f64> = 1.0..=1.5;
pub(crate) const PRESENTATION_SCALES: RangeInclusive<f64> = 1.5..=2.5;

impl ViewOptions {
    pub(crate) fn scale(&self) -> f64 {
        let scale = self.picture_scale.unwrap_or_else(|| self.window_scale());
        scale * self.options_at(scale).scale()
    }

    fn window_scale(&self) -> f64 {
        let (width, height) = (f64::from(self.size.0), f64::from(self.size.1));
        if self.staging.panels == [CLUSTER_PANEL] && !self.is_presenting {
            // The view keeps this scale once the lesson's picture has loaded.
            return LessonPicture::cluster_scale(Size::new(width, height));
        }
        if self.shows_facts && !self.is_presenting {
            return 1.0;
        }
        let fit_scale = (width / UNSCALED_SIZE_MAX.0).min(height / UNSCALED_SIZE_MAX.1);
        let scales = if self.is_presenting { PRESENTATION_SCALES } else { SCALES };
        fit_scale.min(*scales.end()).max(*scales.start())
    }

    pub(crate) fn options(&self) -> ClusterOptions {
        self.options_at(self.scale())
    }

    fn options_at(&self, scale: f64) -> ClusterOptions {
        let units = |pixels: u32| (f64::from(pixels) / scale).floor();
        ClusterOptions {
            size: Size::new(units(self.size.0), units(self.size.1)),
            shows_facts: self.shows_facts,
            staging: self.staging,
            language: self.language,
            entries: self.entries,
            shows_unsent: self.highlights.is_static,
            ..ClusterOptions::default()
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn labels_are_at_least_12px_or_18px_when_presenting() {
        for size in [(390, 700), (512, 620), (1024, 768), (1280, 800)] {
            for (is_presenting, min_pixels) in [(false, 12.0), (true, 18.0)] {
                let units =
                    ViewOptions { size, is_presenting, ..ViewOptions::default() }.options().size;
                let scale = (f64::from(size.0) / units.width).min(f64::from(size.1) / units.height);
                assert!(12.0 * scale >= min_pixels, "{size:?}: {scale}");
            }
        }
    }
}
