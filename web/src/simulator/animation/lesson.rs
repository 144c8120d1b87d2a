//! Plays lesson steps on a canvas, one frame at a time.

use std::ops::Range;
use std::rc::Rc;
use std::time::Duration;

use quorate_core::{Language, Text, Tick, phrase, text};
use quorate_diagram::{LessonLayout, LessonPictureOptions, Point, Size, Style};
use quorate_lesson::{Assignment, Lesson, StepText, Storyboard, Task};
use quorate_scenario::Scenario;
use quorate_scenario::limits::TIME_MAX;
use quorate_simulator::Timestamp;
use wasm_bindgen::JsValue;
use web_sys::CanvasRenderingContext2d as Context;
use yew::platform::time::sleep;

use super::caption::{Caption, paint_heading, set_color};
use super::encoder::GifEncoder;
use crate::platform::browser::{canvas_context, decode_svg};
use crate::simulator::comparison::run_name;
use crate::simulator::context::SimulatorContext;
use crate::simulator::exercise::LIBRARY;
use crate::simulator::rendering::{step_layouts, step_pictures};
use crate::simulator::sharing::export_style;

const WIDTH: u16 = 1280;
const HEIGHT: u16 = 720;
const CAPTION_HEIGHT: f64 = 140.0;
/// The height of the names above two runs.
const NAME_HEIGHT: f64 = 36.0;
const FRAME_MS: u16 = 80;
const SECONDS_MAX: u64 = 180;

struct Frame {
    step: usize,
    /// The time of a frame of the motion, or `None` for the pause at the step.
    tick: Option<Tick>,
    is_skipping: bool,
    duration_ms: u16,
}

struct Recording {
    lesson: Rc<Lesson>,
    authored: Option<Assignment>,
    storyboard: Storyboard,
    /// The step being painted, and the layout of each run.
    planned_step: Option<usize>,
    layouts: Vec<LessonLayout>,
    names: Vec<String>,
    language: Language,
    style: Style<'static>,
}

/// Records the steps as a GIF. `report` receives the completed fraction, and returns false to
/// cancel, which yields `None`.
pub(super) async fn record(
    sim: &SimulatorContext,
    steps: Range<usize>,
    report: &dyn Fn(f64) -> bool,
) -> Result<Option<Vec<u8>>, Text> {
    let failed = text!("This browser could not draw the animation.");
    let lesson = sim.session.lesson().ok_or(failed)?;
    let scenario = sim.session.unchanged_scenario();
    let authored = LIBRARY.resolve_assignment(&scenario, sim.language()).ok();
    let scenario = Scenario { end: Some(Timestamp::at(TIME_MAX)), ..scenario };
    let mut recording = Recording {
        storyboard: Storyboard::new(&lesson, &scenario),
        lesson,
        authored,
        planned_step: None,
        layouts: Vec::new(),
        names: sim.sides().map(run_name).collect(),
        language: sim.language(),
        style: export_style(sim.app.preferences.theme),
    };
    let frames = recording.plan(steps).map_err(|error| *error)?;
    let context = canvas_context(WIDTH.into(), HEIGHT.into()).or(Err(failed))?;
    let mut encoder = GifEncoder::new(WIDTH, HEIGHT).or(Err(failed))?;
    for (frame, done) in frames.iter().zip(1..) {
        let image = recording.paint(&context, frame).await.or(Err(failed))?;
        encoder.add(image, frame.duration_ms).or(Err(failed))?;
        sleep(Duration::ZERO).await;
        if !report(f64::from(done) / frames.len() as f64) {
            return Ok(None);
        }
    }
    encoder.finish().map(Some).or(Err(failed))
}

impl Recording {
    fn plan(&mut self, steps: Range<usize>) -> Result<Vec<Frame>, Box<Text>> {
        let mut frames = Vec::new();
        for step in steps {
            if step >= self.storyboard.steps().len() {
                return Err(text!(
                    "The export did not reach step {number}. Export the earlier steps one at a \
                     time.",
                    number = step + 1
                )
                .into());
            }
            let pace = self.storyboard.pace(step);
            let times = (0..pace.duration_ms() as u32).step_by(FRAME_MS.into()).map(f64::from);
            frames.extend(times.map(|ms| Frame {
                step,
                tick: Some(pace.tick_at(ms)),
                is_skipping: pace.is_skipping(ms),
                duration_ms: FRAME_MS,
            }));
            // Both languages need about the same time to read a byte of UTF-8.
            let duration_ms = (1_500 + 35 * self.caption(step).text.len()).min(10_000) as u16;
            frames.push(Frame { step, tick: None, is_skipping: false, duration_ms });
            if frames.iter().map(|it| u64::from(it.duration_ms)).sum::<u64>() > 1_000 * SECONDS_MAX
            {
                return Err(text!(
                    "An animation can last at most {seconds} seconds. Export one step at a time.",
                    seconds = SECONDS_MAX
                )
                .into());
            }
        }
        Ok(frames)
    }

    fn caption(&self, step: usize) -> Caption {
        let authored = |index: &usize| self.authored.as_ref()?.lesson.steps.get(*index);
        let (heading, text) = match self.lesson.text(step) {
            Some(StepText::Builtin(it)) => {
                (it.title.as_str(self.language), it.text.as_str(self.language))
            }
            Some(StepText::Annotation(text)) => ("", &**text),
            Some(StepText::Authored(index)) => {
                authored(index).map_or(("", ""), |it| match &it.task {
                    Task::Question(question) if it.text.is_empty() => {
                        (&*it.heading, &*question.text)
                    }
                    _ => (&*it.heading, &*it.text),
                })
            }
            Some(StepText::ActionResult(index)) => match authored(index).map(|it| &it.task) {
                Some(Task::PerformAction { explanation, .. }) => ("", &**explanation),
                _ => ("", ""),
            },
            None => ("", ""),
        };
        let highlights = self.lesson.builtin(step).map(|it| it.highlights).unwrap_or_default();
        Caption { heading: heading.to_owned(), text: text.to_owned(), highlights }
    }

    /// Returns the frame's RGBA pixels.
    async fn paint(&mut self, context: &Context, frame: &Frame) -> Result<Vec<u8>, JsValue> {
        let language = self.language;
        let is_paused = frame.tick.is_none();
        let caption = if is_paused {
            self.caption(frame.step)
        } else {
            let heading = if frame.is_skipping {
                phrase!("Fast-forwarding")
            } else {
                phrase!("Watch" as animation)
            };
            let watch = self.lesson.builtin(frame.step).and_then(|step| step.watch);
            let text = watch.map_or("", |it| it.as_str(language)).to_owned();
            Caption { heading: heading.as_str(language).to_owned(), text, highlights: &[] }
        };
        let [width, height] = [WIDTH, HEIGHT].map(f64::from);
        let top = if self.names.len() > 1 { NAME_HEIGHT } else { 0.0 };
        let step = self.storyboard.steps()[frame.step].step.clone();
        let options = LessonPictureOptions {
            size: Size::new(width, height - CAPTION_HEIGHT - top),
            language,
            staging: self.lesson.staging(frame.step),
            shows_commands: self.lesson.mentions_commands(),
            highlights: caption.highlights,
            subjects: if is_paused { &step.nodes } else { &[] },
            is_paused,
            ..LessonPictureOptions::default()
        };
        if self.planned_step.replace(frame.step) != Some(frame.step) {
            self.layouts = step_layouts(&mut self.storyboard, &self.lesson, frame.step, options);
        }
        self.storyboard.seek(frame.step, frame.tick.unwrap_or(Tick::MAX));
        set_color(context, "--ground")?;
        context.fill_rect(0.0, 0.0, width, height);
        let pictures =
            step_pictures(&self.storyboard, step.side, &options, &self.layouts, Some(&self.style));
        for ((svg, name), left) in pictures.iter().zip(&self.names).zip([0.0, width / 2.0]) {
            if top > 0.0 {
                paint_heading(context, name, Point::new(left, top / 2.0 + 4.0), width / 2.0)?;
            }
            context.draw_image_with_html_image_element(&decode_svg(svg).await?, left, top)?;
        }
        caption.paint(
            context,
            height - CAPTION_HEIGHT,
            Size::new(width, CAPTION_HEIGHT),
            language,
        )?;
        Ok(context.get_image_data(0.0, 0.0, width, height)?.data().0)
    }
}
