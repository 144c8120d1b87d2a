//! Arguments that raise an error when a script reads them. A call that succeeds with these
//! arguments has a result that does not depend on them.

use rhai::{Engine, ImmutableString};

/// A value without fields or methods.
#[derive(Clone)]
pub(crate) struct Opaque;

/// An event whose only readable field is its `type`.
#[derive(Clone)]
pub(crate) struct OpaqueEvent(pub(crate) &'static str);

pub(super) fn register(engine: &mut Engine) {
    engine.register_get("type", |event: &mut OpaqueEvent| ImmutableString::from(event.0));
}
