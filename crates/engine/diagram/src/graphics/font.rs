//! Measures text without a browser, and embeds the font in exported files.
//!
//! Diagrams use the bundled subset of Inter. Kerning is off, so a line is as wide as the sum of its
//! characters. Digits are tabular, so a label keeps its size while a number in it changes.

use base64::prelude::{BASE64_STANDARD, Engine};
use quorate_core::diagrams::CHIP_DELIMITERS;

use crate::graphics::font_widths::WIDTHS;

const FILE: &[u8] = include_bytes!("../../font/inter.woff2");
/// The font size, in the unit of [`WIDTHS`].
const EM: u16 = 1_000;
/// The padding on either side of a chip, for which its delimiters stand.
const CHIP_PADDING: u16 = 420;

/// A font size and weight.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Font {
    /// The font size.
    pub size: f64,
    /// True if the text is bold.
    pub is_bold: bool,
}

impl Font {
    /// The label font, which is the smallest in the cluster view.
    pub(crate) const LABEL: Self = Self::regular(12.0);
    pub(crate) const LABEL_BOLD: Self = Self::bold(Self::LABEL.size);

    /// A regular-weight font of this size.
    #[must_use]
    pub const fn regular(size: f64) -> Self {
        Self { size, is_bold: false }
    }

    /// A bold font of this size.
    #[must_use]
    pub const fn bold(size: f64) -> Self {
        Self { size, is_bold: true }
    }

    /// The width of a line of text.
    #[must_use]
    pub fn width(self, text: &str) -> f64 {
        let advances = text.chars().map(|character| f64::from(self.advance(character)));
        advances.fold(0.0, |sum, advance| sum + advance) * self.size / f64::from(EM)
    }

    fn advance(self, character: char) -> u16 {
        let index = match character {
            ' '..='~' => Ok(character as usize - ' ' as usize),
            _ => WIDTHS.binary_search_by_key(&u32::from(character), |row| row[0].into()),
        };
        match index.map(|index| WIDTHS[index]) {
            Ok([_, _, bold]) if self.is_bold => bold,
            Ok([_, regular, _]) => regular,
            Err(_) if CHIP_DELIMITERS.contains(&character) => CHIP_PADDING,
            // A system font draws the character. CJK characters are square.
            Err(_) => EM,
        }
    }
}

/// The CSS that supplies the font to a standalone SVG file. SVG has no attributes for these rules.
pub(crate) fn embedded_rules() -> String {
    format!(
        "@font-face{{font-family:Inter;font-weight:400 700;font-display:swap;\
         src:url(data:font/woff2;base64,{})}}\
         text{{font-kerning:none;font-variant-numeric:tabular-nums;\
         text-rendering:geometricPrecision}}",
        BASE64_STANDARD.encode(FILE)
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::graphics::font_widths::CHECKSUM;

    #[test]
    fn widths_were_generated_from_the_bundled_file() {
        const ADLER_MODULUS: u32 = 65_521;
        let table = WIDTHS.iter().flatten().flat_map(|number| number.to_be_bytes());
        let (mut low, mut high) = (1, 0);
        for byte in FILE.iter().copied().chain(table) {
            low = (low + u32::from(byte)) % ADLER_MODULUS;
            high = (high + low) % ADLER_MODULUS;
        }
        assert_eq!((high << 16) | low, CHECKSUM, "run font/generate.py");
    }

    #[test]
    fn each_character_has_its_own_width_or_one_em() {
        let advances = |it| [Font::LABEL, Font::LABEL_BOLD].map(|font| font.advance(it));
        for [code, widths @ ..] in WIDTHS {
            assert_eq!(char::from_u32(code.into()).map(advances), Some(widths));
        }
        assert_eq!(['\u{4e2d}', '\u{20069}'].map(advances), [[EM; 2]; 2]);
    }
}
