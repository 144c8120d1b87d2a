//! The pictures of a lesson step, for handouts and animations.

use quorate_catalog::diagrams;
use quorate_diagram::svg::{self, DocumentOptions};
use quorate_diagram::{LessonPicture, LessonPictureOptions, Size, Style};
use quorate_lesson::{RunSide, Storyboard};

/// Returns an SVG document for each run at the storyboard's current moment. The runs share the
/// width in `options`. Its `subjects` belong to the run on `side`.
pub(crate) fn step_pictures(
    storyboard: &Storyboard,
    side: RunSide,
    options: &LessonPictureOptions<'_>,
    style: Option<&Style<'_>>,
) -> Vec<String> {
    let runs = storyboard.timelines();
    let pictures = runs.iter().zip([RunSide::First, RunSide::Second]).map(|(run, run_side)| {
        let meta = run.world().setup().protocol.meta();
        let options = LessonPictureOptions {
            size: Size::new(options.size.width / runs.len() as f64, options.size.height),
            subjects: if run_side == side { options.subjects } else { &[] },
            is_second: run_side == RunSide::Second,
            skips_missing: runs.len() > 1,
            ..*options
        };
        let picture = LessonPicture::new(diagrams(meta.id), run, options);
        let document = DocumentOptions { title: meta.title.as_str(options.language), style };
        svg::document(picture.shape, &picture.description.join("\n"), &document)
    });
    pictures.collect()
}
