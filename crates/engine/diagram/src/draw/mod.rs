//! Converts each visualization into [`Shape`](crate::Shape)s. Glyphs and font sizes are set here;
//! colors come from the style sheet.

mod caption;
mod clocks;
mod cluster;
mod diagram;
mod highlights;
mod history;
mod label;
mod link;
mod message;
mod participant;
mod partition;
mod plot;

pub use clocks::ClockLabel;
pub use cluster::ClusterDrawing;
pub use highlights::{Highlights, Selection};
