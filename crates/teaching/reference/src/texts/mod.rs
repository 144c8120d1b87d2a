//! The strings that the web app and the plain pages share.

pub mod incident;
pub mod reference;
