//! The encoding of values for [`Digest`].
//!
//! Digests are published in reports, and they select Merkle tree leaves and random numbers, so the
//! encoding is part of every shared link. The standard `Hash` trait cannot provide it, because its
//! output may change with the compiler version.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::convert::Infallible;
use std::marker::PhantomData;
use std::ops::Range;
use std::rc::Rc;

use crate::Digest;

/// A value with the same digest on every platform and compiler version. Usually derived.
pub trait StableHash {
    /// Adds this value to `digest`.
    fn stable_hash(&self, digest: &mut Digest);

    /// Adds the items of a slice, without its length. Integers override this to pack their bytes.
    fn stable_hash_slice(items: &[Self], digest: &mut Digest)
    where
        Self: Sized,
    {
        for item in items {
            item.stable_hash(digest);
        }
    }
}

macro_rules! integers {
    ($($integer:ty as $unsigned:ty),*) => {$(
        impl StableHash for $integer {
            #[inline]
            fn stable_hash(&self, digest: &mut Digest) {
                digest.word(*self as u64);
            }

            fn stable_hash_slice(items: &[Self], digest: &mut Digest) {
                const BYTES: usize = size_of::<$unsigned>();
                for chunk in items.chunks(8 / BYTES) {
                    let mut word = 0;
                    for (index, item) in chunk.iter().enumerate() {
                        word |= u64::from(*item as $unsigned) << (index * BYTES * 8);
                    }
                    digest.word(word);
                }
                digest.word((items.len() * BYTES) as u64);
            }
        }
    )*};
}

integers!(u8 as u8, u16 as u16, u32 as u32, u64 as u64, usize as u64);
integers!(i8 as u8, i16 as u16, i32 as u32, i64 as u64);

impl StableHash for bool {
    #[inline]
    fn stable_hash(&self, digest: &mut Digest) {
        digest.word(u64::from(*self));
    }
}

impl StableHash for char {
    fn stable_hash(&self, digest: &mut Digest) {
        digest.word(u64::from(*self));
    }
}

impl StableHash for str {
    fn stable_hash(&self, digest: &mut Digest) {
        u8::stable_hash_slice(self.as_bytes(), digest);
        digest.word(0xff);
    }
}

impl<T: StableHash> StableHash for [T] {
    fn stable_hash(&self, digest: &mut Digest) {
        self.len().stable_hash(digest);
        T::stable_hash_slice(self, digest);
    }
}

impl<T: StableHash, const N: usize> StableHash for [T; N] {
    fn stable_hash(&self, digest: &mut Digest) {
        self.as_slice().stable_hash(digest);
    }
}

impl<T: StableHash> StableHash for Option<T> {
    fn stable_hash(&self, digest: &mut Digest) {
        self.is_some().stable_hash(digest);
        if let Some(value) = self {
            value.stable_hash(digest);
        }
    }
}

impl<T: StableHash> StableHash for Range<T> {
    fn stable_hash(&self, digest: &mut Digest) {
        (&self.start, &self.end).stable_hash(digest);
    }
}

macro_rules! pointers {
    ($([$($parameters:tt)*] $pointer:ty),*) => {$(
        impl<$($parameters)*> StableHash for $pointer {
            fn stable_hash(&self, digest: &mut Digest) {
                (**self).stable_hash(digest);
            }
        }
    )*};
}

pointers!([] String, [T: StableHash] Vec<T>, [T: StableHash + ?Sized] &T);
pointers!([T: StableHash + ?Sized] Box<T>, [T: StableHash + ?Sized] Rc<T>);

macro_rules! collections {
    ($($collection:ident<$($parameter:ident),*>),*) => {$(
        impl<$($parameter: StableHash),*> StableHash for $collection<$($parameter),*> {
            fn stable_hash(&self, digest: &mut Digest) {
                self.len().stable_hash(digest);
                for item in self {
                    item.stable_hash(digest);
                }
            }
        }
    )*};
}

collections!(BTreeMap<K, V>, BTreeSet<T>, VecDeque<T>);

macro_rules! tuples {
    ($(($($index:tt $field:ident),*))*) => {$(
        impl<$($field: StableHash),*> StableHash for ($($field,)*) {
            fn stable_hash(&self, digest: &mut Digest) {
                $(self.$index.stable_hash(digest);)*
            }
        }
    )*};
}

tuples!((0 A, 1 B) (0 A, 1 B, 2 C) (0 A, 1 B, 2 C, 3 D) (0 A, 1 B, 2 C, 3 D, 4 E));

impl StableHash for () {
    fn stable_hash(&self, _: &mut Digest) {}
}

impl StableHash for Infallible {
    fn stable_hash(&self, _: &mut Digest) {}
}

impl<T> StableHash for PhantomData<T> {
    fn stable_hash(&self, _: &mut Digest) {}
}
