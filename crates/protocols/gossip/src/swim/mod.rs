//! The SWIM membership protocol (Das et al., 2002) with the Lifeguard extensions.
//!
#![cfg_attr(doc, doc = include_str!("../../../../../content/reference/swim.md"))]
//!
//! ## Code map
//!
//! [`node`] handles membership and dissemination, [`probe`] is the failure detector, and
//! [`suspicion`] implements suspicion and refutation. [`member`] defines update precedence,
//! [`ring`] contains the probe order and update queue, and [`checks::properties`] defines and
//! checks the properties.

mod bugs;
pub mod checks;
pub mod member;
pub mod message;
pub mod meta;
pub mod node;
pub mod presentation;
pub mod probe;
pub mod ring;
pub mod settings;
mod status;
pub mod suspicion;
#[cfg(test)]
mod tests;

pub use checks::properties::Monitor;
pub use member::{Incarnation, MemberStatus, Members, State, StatusMap, Update};
pub use message::{Body, Message};
pub use node::{Swim, Timer};
pub use ring::{ProbeOrder, UpdateQueue};
