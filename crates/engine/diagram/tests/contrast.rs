//! Checks the style sheets' colors against the contrast ratios of WCAG 2.2, in both themes.

use quorate_diagram::{Shape, Size, Style, svg};

use crate::plain;

/// Red, green and blue, from 0 to 1.
type Color = [f64; 3];

/// The value that the style sheets give a property of a shape in the cluster view.
fn value(theme: &str, class: &str, property: &str) -> String {
    let style = Style::new(&plain::SHEETS, theme);
    let shape = Shape::root("stage", Size::new(1.0, 1.0)).with(Shape::circle(class, 1.0));
    let text = svg::document(shape, "", &svg::DocumentOptions { title: "", style: Some(&style) });
    let (_, circle) = text.split_once("<circle").expect("the shape is drawn");
    let (_, rest) = circle.split_once(&format!(" {property}=\"")).expect("the property is set");
    rest.split('"').next().unwrap_or_default().to_owned()
}

fn color(theme: &str, class: &str, property: &str) -> Color {
    let hex = value(theme, class, property);
    let byte = |start: usize| u8::from_str_radix(&hex[start..start + 2], 16).expect("a hex color");
    [1, 3, 5].map(|start| f64::from(byte(start)) / 255.0)
}

fn luminance(color: Color) -> f64 {
    let [red, green, blue] = color.map(|channel| match channel {
        ..=0.04045 => channel / 12.92,
        _ => libm::pow((channel + 0.055) / 1.055, 2.4),
    });
    0.2126 * red + 0.7152 * green + 0.0722 * blue
}

fn contrast(one: Color, other: Color) -> f64 {
    let ratio = (luminance(one) + 0.05) / (luminance(other) + 0.05);
    ratio.max(1.0 / ratio)
}

#[test]
fn highlights_and_grid_cells_stand_out() {
    let cells = ["grid-susceptible", "grid-infective", "grid-removed", "grid-down"];
    for theme in ["light", "dark"] {
        for class in cells.into_iter().chain(["mark-outline", "mark-tint"]) {
            for ground in ["background", "fig-card"] {
                let ratio = contrast(color(theme, class, "stroke"), color(theme, ground, "fill"));
                assert!(ratio >= 3.0, "{theme}: {class} on {ground} has {ratio:.2}");
            }
        }
    }
}

#[test]
fn labels_are_legible_on_a_partition() {
    let tones = ["neutral", "lead", "ask", "agree", "refuse", "beat", "repair"];
    for theme in ["light", "dark"] {
        let ground = color(theme, "background", "fill");
        let opacity: f64 =
            value(theme, "region tone-ask", "fill-opacity").parse().expect("a number");
        let colors = tones.map(|tone| color(theme, &format!("region tone-{tone}"), "fill"));
        for (side, tint) in tones.into_iter().zip(colors) {
            let tinted = [0, 1, 2].map(|at| ground[at] + opacity * (tint[at] - ground[at]));
            for (label, text) in tones.into_iter().zip(colors) {
                let ratio = contrast(text, tinted);
                assert!(ratio >= 4.5, "{theme}: {label} on {side} has {ratio:.2}");
            }
        }
    }
}
