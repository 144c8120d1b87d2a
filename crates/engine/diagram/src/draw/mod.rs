//! Converts each visualization into [`Shape`](crate::Shape)s. Glyphs and font sizes are set here;
//! colors come from the style sheet.

mod caption;
mod clocks;
mod cluster;
mod highlights;
mod history;
mod label;
mod link;
mod message;
mod participant;
mod partition;
mod plot;
mod space_time;

pub use clocks::ClockLabel;
pub use cluster::ClusterDrawing;
pub use highlights::{Highlights, Selection};
