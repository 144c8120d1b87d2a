//! The simplified diagrams in `content/sketches`.

static SKETCHES: &[&str] = include!(concat!(env!("OUT_DIR"), "/sketches.rs"));

/// A thumbnail. It is an index, so that the web app can list families without downloading pictures.
#[derive(Clone, Copy, Debug)]
pub struct Sketch(pub(crate) usize);

impl Sketch {
    /// Returns the `<svg>` element, which `web/styles/miniatures.css` colors.
    #[must_use]
    pub fn svg(self) -> &'static str {
        SKETCHES[self.0]
    }
}
