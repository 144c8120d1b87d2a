//! # The site search
//!
//! [`prepare()`] reads all teaching material and writes one language's index as text files. That
//! takes seconds and needs every protocol, so the production build does it once and publishes the
//! files. [`Index::read`] needs only the [`index_file`], and [`Index::search`] names the few others
//! that a query needs.

mod corpus;
mod files;
mod index;
mod prepare;
mod ranking;
mod search;
mod sources;
#[cfg(test)]
mod tests;
mod tokens;
mod unknown;

pub use files::{SearchError, index_file};
pub use index::{Index, Page};
pub use prepare::prepare;
pub use search::{Hit, Results};
