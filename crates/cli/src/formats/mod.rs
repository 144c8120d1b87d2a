//! Streaming exporters for third-party trace formats.

mod itf;
mod perfetto;
mod shiviz;

pub(crate) use itf::Itf;
pub(crate) use perfetto::Perfetto;
pub(crate) use shiviz::ShiViz;
