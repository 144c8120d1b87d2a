//! Direct mail (Demers et al., 1987, §1.2).
//!
#![cfg_attr(doc, doc = include_str!(concat!(env!("REFERENCE_DIR"), "/direct-mail.md")))]
//!
//! ## Code map
//!
//! [`node`] is the state machine, [`mail`](crate::mail) is the queue shared with anti-entropy, and
//! [`properties`] defines and checks the properties.

pub mod disk;
pub mod message;
pub mod meta;
pub mod node;
pub mod presentation;
pub mod properties;
pub mod settings;

pub use crate::update::Timestamp;
pub use disk::{Disk, Update};
pub use message::Message;
pub use node::{DirectMail, Timer};
