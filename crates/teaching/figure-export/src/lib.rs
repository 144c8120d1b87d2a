//! # Figures for notes and articles
//!
//! A [`Figure`] describes a picture of a run: its [`View`], its range and its caption. The Share
//! dialog's preview, stills, GIFs and embeds all start from one, as does `quorate export`.
//!
//! A [`Sheet`] draws a figure at a player's current moment. A still is one such drawing. For an
//! animation, a [`Take`] plays a copy of the player twice: once for the sheet to reserve space, so
//! that all frames have one size, and once to draw them.

mod caption;
mod figure;
mod run_names;
mod sheet;
mod source_line;
pub mod space_time;
mod take;

pub use figure::{Figure, View};
pub use run_names::{run_difference, run_name};
pub use sheet::{Sheet, WIDTH, style};
pub use source_line::is_loopback;
pub use take::{Progress, Take};
