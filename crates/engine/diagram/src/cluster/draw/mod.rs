//! Converts the cluster view into [`Shape`](crate::Shape)s. Glyphs and font sizes are set here;
//! colors come from the style sheet.

mod caption;
mod cluster;
mod elements;
mod grid;
mod highlights;
mod label;
mod legend;
mod link;
mod message;
mod participant;
mod partition;
mod pill;
mod tally;
mod wall;

pub use self::participant::CROWN;
pub use cluster::ClusterDrawing;
pub(crate) use grid::grid;
pub use highlights::{Highlights, Selection};
pub(crate) use wall::wall_label_at;
