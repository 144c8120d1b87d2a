//! QR codes for share links.

use std::fmt::Write;

use qrcodegen::{QrCode, QrCodeEcc};
use quorate_core::{Language, text, tr};
use yew::{Callback, Html, MouseEvent, Properties, component, html, use_memo, use_state_eq};

use crate::platform::browser::save_file;
use crate::state::use_app;
use crate::widgets::Dialog;

/// Maximum text length, in characters. A phone cannot reliably scan a denser code from a screen.
const CHARACTERS_MAX: usize = 400;
/// Maximum text length for a printed code, in bytes. At this length, the code has 105 modules per
/// side, each about 0.4 mm wide.
const PRINTED_BYTES_MAX: usize = 1_000;
/// Width of the blank border around a code, in modules (ISO/IEC 18004).
const QUIET_ZONE: i32 = 4;
/// Size of one module in a saved SVG.
const UNITS_PER_MODULE: i32 = 8;

#[derive(Properties, PartialEq)]
pub(super) struct QrCodeImageProps {
    /// The link, including its title.
    pub(super) text: String,
    /// The link without its title, used if `text` is too long.
    pub(super) short_text: String,
}

/// Shows the QR code for a link.
#[component]
pub(super) fn QrCodeImage(props: &QrCodeImageProps) -> Html {
    let language = use_app().language();
    let is_large = use_state_eq(|| false);
    let deps = (props.text.clone(), props.short_text.clone());
    let encoded = use_memo(deps, |(text, short_text)| {
        code(text).map(|code| (code, true)).or_else(|| code(short_text).map(|code| (code, false)))
    });
    let Some((code, has_title)) = &*encoded else {
        let text = text!(
            "The link is too long for a scannable QR code (maximum {most} characters).",
            most = CHARACTERS_MAX
        )
        .render(language);
        return html! { <p class="note">{ text }</p> };
    };
    let enlarge = {
        let is_large = is_large.setter();
        Callback::from(move |_: MouseEvent| is_large.set(true))
    };
    let onclose = {
        let is_large = is_large.setter();
        Callback::from(move |()| is_large.set(false))
    };
    let save = {
        let encoded = encoded.clone();
        Callback::from(move |_: MouseEvent| {
            if let Some((code, _)) = &*encoded {
                save_file("quorate-qr.svg", "image/svg+xml", &code.to_svg());
            }
        })
    };
    html! {
        <figure class="qr">
            { code.to_html(language) }
            if !has_title {
                <figcaption class="faint">
                    { tr!(language, "The title is omitted to keep the QR code small.") }
                </figcaption>
            }
            <div class="buttons">
                <button type="button" class="button" onclick={enlarge}>
                    { tr!(language, "Enlarge QR code") }
                </button>
                <button type="button" class="button" onclick={save}>
                    { tr!(language, "Save QR code") }
                </button>
            </div>
            if *is_large {
                <Dialog title={tr!(language, "QR code for the link")} fills_screen={true} {onclose}>
                    { code.to_html(language) }
                </Dialog>
            }
        </figure>
    }
}

/// A QR code as vector graphics.
#[derive(Clone, PartialEq, Debug)]
struct QrSvg {
    /// Width and height in modules, including the quiet zone.
    side: i32,
    /// The dark modules as an SVG path.
    path: String,
}

impl QrSvg {
    /// Renders the code as an inline SVG.
    fn to_html(&self, language: Language) -> Html {
        let side = self.side.to_string();
        html! {
            <svg viewBox={format!("0 0 {side} {side}")} role="img" shape-rendering="crispEdges"
                aria-label={tr!(language, "QR code for the link")}>
                <rect class="light" width={side.clone()} height={side} />
                <path class="dark" d={self.path.clone()} />
            </svg>
        }
    }

    /// Renders the code as a standalone SVG. The white background keeps the code scannable on pages
    /// of any color.
    fn to_svg(&self) -> String {
        let Self { side, path } = self;
        let size = side * UNITS_PER_MODULE;
        format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{size}\" height=\"{size}\" \
             viewBox=\"0 0 {side} {side}\" shape-rendering=\"crispEdges\">\
             <rect width=\"{side}\" height=\"{side}\" fill=\"white\"/><path d=\"{path}\"/></svg>"
        )
    }
}

/// Encodes text as a QR code. Returns `None` if the text is too long.
fn code(text: &str) -> Option<QrSvg> {
    if text.chars().count() > CHARACTERS_MAX {
        return None;
    }
    encode(text, QrCodeEcc::Medium)
}

/// Renders a QR code for printing. Returns `None` if the text is too long.
pub(crate) fn printed_qr_code(text: &str, language: Language) -> Option<Html> {
    let code = (text.len() <= PRINTED_BYTES_MAX).then(|| encode(text, QrCodeEcc::Low))??;
    Some(html! { <div class="qr">{ code.to_html(language) }</div> })
}

fn encode(text: &str, error_correction: QrCodeEcc) -> Option<QrSvg> {
    let code = QrCode::encode_binary(text.as_bytes(), error_correction).ok()?;
    let mut path = String::new();
    for row in 0..code.size() {
        let mut column = 0;
        while column < code.size() {
            let start = column;
            // The loop terminates because `get_module` returns false outside the code.
            while code.get_module(column, row) {
                column += 1;
            }
            let run = column - start;
            if run > 0 {
                let (x, y) = (start + QUIET_ZONE, row + QUIET_ZONE);
                // Writing to a string cannot fail.
                let _ = write!(path, "M{x} {y}h{run}v1h-{run}z");
            }
            column += 1;
        }
    }
    Some(QrSvg { side: code.size() + 2 * QUIET_ZONE, path })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn code_has_finder_patterns() {
        let code =
            code("https://example.org/#/lab?s=1.some.n5").expect("the URL should fit in a QR code");
        assert!(code.side >= 21 + 2 * QUIET_ZONE);
        let right = code.side - QUIET_ZONE - 7;
        for pattern in
            [format!("M{QUIET_ZONE} {QUIET_ZONE}h7v1"), format!("M{right} {QUIET_ZONE}h7v1")]
        {
            assert!(code.path.contains(&pattern), "{pattern}");
        }
    }

    #[test]
    fn saved_code_has_white_background_including_quiet_zone() {
        let code = code("https://example.org/").expect("the URL should fit in a QR code");
        let (file, side) = (code.to_svg(), code.side);
        let background = format!("<rect width=\"{side}\" height=\"{side}\" fill=\"white\"/><path");
        assert!(file.contains(&background), "{file}");
    }

    #[test]
    fn overlong_text_is_not_encoded() {
        assert_eq!(code(&"x".repeat(CHARACTERS_MAX + 1)), None);
    }
}
