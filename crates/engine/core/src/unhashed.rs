//! A wrapper that excludes a field from digests.

use std::ops::{Deref, DerefMut};

use crate::{Digest, StableHash};

/// A value that is ignored by hashing and equality. Property monitors use it for timestamps and for
/// scratch data that is overwritten on every update. A protocol can use it for a field that must
/// not change the digests of released links. The model checker then ignores the field too, so it
/// must not affect what a handler does.
#[derive(Clone, Copy, Debug, Default)]
pub struct Unhashed<T>(pub T);

impl<T> StableHash for Unhashed<T> {
    fn stable_hash(&self, _: &mut Digest) {}
}

impl<T> PartialEq for Unhashed<T> {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl<T> Eq for Unhashed<T> {}

impl<T> Deref for Unhashed<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.0
    }
}

impl<T> DerefMut for Unhashed<T> {
    fn deref_mut(&mut self) -> &mut T {
        &mut self.0
    }
}
