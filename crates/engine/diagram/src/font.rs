//! Estimates text sizes without a browser.
//!
//! Text is rendered in the user's system font. The widths below are from DejaVu Sans, which is
//! unusually wide, so the estimates are conservative.

/// A font size and weight.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Font {
    /// The font size.
    pub size: f64,
    /// True if the text is bold.
    pub is_bold: bool,
}

/// The widths of the printable ASCII characters, in hundredths of the font size.
const WIDTHS: [u8; 95] = [
    32, 41, 46, 84, 64, 96, 78, 28, 40, 40, 51, 84, 32, 37, 32, 34, 64, 64, 64, 64, 64, 64, 64, 64,
    64, 64, 34, 34, 84, 84, 84, 54, 101, 69, 69, 70, 78, 64, 58, 78, 76, 30, 30, 66, 56, 87, 75,
    79, 61, 79, 70, 64, 62, 74, 69, 99, 69, 62, 69, 40, 34, 40, 84, 51, 51, 62, 64, 55, 64, 62, 36,
    64, 64, 28, 28, 58, 28, 98, 64, 62, 64, 64, 42, 53, 40, 64, 60, 82, 60, 60, 53, 64, 34, 64, 84,
];
const WIDTHS_BOLD: [u8; 95] = [
    35, 46, 53, 84, 70, 101, 88, 31, 46, 46, 53, 84, 38, 42, 38, 37, 70, 70, 70, 70, 70, 70, 70,
    70, 70, 70, 40, 40, 84, 84, 84, 59, 101, 78, 77, 74, 84, 69, 69, 83, 84, 38, 38, 78, 64, 100,
    84, 86, 74, 86, 78, 73, 69, 82, 78, 111, 78, 73, 73, 46, 37, 46, 84, 51, 51, 68, 72, 60, 72,
    68, 44, 72, 72, 35, 35, 67, 35, 105, 72, 69, 72, 72, 50, 60, 48, 72, 66, 93, 65, 66, 59, 72,
    37, 72, 84,
];
/// The width of all other characters. CJK characters are square.
const WIDTH_OTHER: u8 = 100;

impl Font {
    /// The label font, which is the smallest in the cluster view.
    pub(crate) const LABEL: Self = Self::regular(12.0);
    pub(crate) const LABEL_BOLD: Self = Self::bold(Self::LABEL.size);

    /// A regular-weight font of this size.
    #[must_use]
    pub const fn regular(size: f64) -> Self {
        Self { size, is_bold: false }
    }

    pub(crate) const fn bold(size: f64) -> Self {
        Self { size, is_bold: true }
    }

    /// The width of a line of text.
    #[must_use]
    pub fn width(self, text: &str) -> f64 {
        let widths = if self.is_bold { &WIDTHS_BOLD } else { &WIDTHS };
        let mut hundredths = 0.0;
        for character in text.chars() {
            let character = match character {
                '·' => '.',
                // The delimiters of a chip stand for its padding.
                '\u{2068}' | '\u{2069}' => '[',
                other => other,
            };
            let index = (character as usize).wrapping_sub(' ' as usize);
            hundredths += f64::from(*widths.get(index).unwrap_or(&WIDTH_OTHER));
        }
        hundredths * self.size / 100.0
    }
}
