//! Stores values in local storage, where several tabs can edit them.
//!
//! Every update first reads the latest stored value, so a tab never overwrites another tab's work
//! with an outdated copy. If storage is unavailable or full, values are kept in memory.

use std::any::Any;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::marker::PhantomData;
use std::rc::Rc;

use gloo::events::EventListener;
use js_sys::JSON;
use quorate_assignment::backup::keys::{Kind, Owner};
use quorate_assignment::{Assignment, Progress};
use serde::Serialize;
use serde::de::DeserializeOwned;
use yew::{hook, use_effect_with, use_force_update};

use crate::platform::browser::storage::stored_key;
use crate::platform::browser::{self, work_storage};
use crate::students;

/// The name of the event that signals changes made in this tab. The browser's `storage` event
/// reports only changes made in other tabs.
const CHANGE_EVENT: &str = "quorate-store-changed";

/// A value that can be serialized to a string.
pub(super) trait Storable: Clone + 'static {
    fn encode(&self) -> String;
    fn decode(text: &str) -> Option<Self>;
}

impl Storable for Assignment {
    fn encode(&self) -> String {
        self.to_file()
    }

    fn decode(text: &str) -> Option<Self> {
        Self::read(text).ok()
    }
}

impl Storable for Progress {
    fn encode(&self) -> String {
        self.write()
    }

    fn decode(text: &str) -> Option<Self> {
        Self::read(text).ok()
    }
}

/// A list is stored as JSON.
impl<T: Clone + Serialize + DeserializeOwned + 'static> Storable for Vec<T> {
    fn encode(&self) -> String {
        let value = serde_wasm_bindgen::to_value(self).ok();
        value.and_then(|it| JSON::stringify(&it).ok()).map_or_default(String::from)
    }

    fn decode(text: &str) -> Option<Self> {
        serde_wasm_bindgen::from_value(JSON::parse(text).ok()?).ok()
    }
}

struct CacheEntry {
    /// The encoded value.
    text: Option<String>,
    value: Option<Rc<dyn Any>>,
}

thread_local! {
    static CACHE: RefCell<BTreeMap<String, CacheEntry>> = RefCell::default();
}

/// A handle to the value stored under one key.
#[derive(Clone, PartialEq)]
pub(super) struct StorageSlot<T> {
    key: String,
    value: PhantomData<T>,
}

impl<T: Storable> StorageSlot<T> {
    pub(super) fn new(key: impl Into<String>) -> Self {
        Self { key: key.into(), value: PhantomData }
    }

    /// Takes a teacher's unsaved change out of its parcel, if another tab's value has displaced it.
    pub(super) fn take_displaced(&self) -> Option<T> {
        work_storage::set_aside_if_outdated(&self.key);
        if !work_storage::has_unsaved(|key| key.kind == Kind::Parcel) {
            return None;
        }
        for parcel in students::parcels(|key| key.is(Kind::Parcel, Owner::Teacher)) {
            if parcel.documents.len() == 1
                && !work_storage::is_saved(&parcel.key)
                && let Some(value) =
                    parcel.documents.get(&self.key).and_then(|text| T::decode(text))
            {
                work_storage::write(&parcel.key, None);
                return Some(value);
            }
        }
        None
    }

    /// Returns the latest value. The same `Rc` is returned until the value changes.
    pub(super) fn get(&self) -> Option<Rc<T>> {
        work_storage::set_aside_if_outdated(&self.key);
        let text = work_storage::read(&self.key);
        let key = stored_key(&self.key);
        if CACHE.with_borrow(|cache| cache.get(&key).is_none_or(|cached| cached.text != text)) {
            let value = text.as_deref().and_then(T::decode);
            if let (Some(text), None) = (&text, &value) {
                work_storage::keep_unreadable(&self.key, text);
            }
            let value = value.map(|value| Rc::new(value) as Rc<dyn Any>);
            CACHE.with_borrow_mut(|cache| cache.insert(key.clone(), CacheEntry { text, value }));
        }
        CACHE.with_borrow(|cache| cache.get(&key)?.value.clone()?.downcast().ok())
    }

    pub(super) fn set(&self, value: T) {
        self.write(Some(value.encode()), Some(Rc::new(value)));
    }

    /// Applies `change` to the latest value. Does nothing if no value is stored.
    pub(super) fn update(&self, change: impl FnOnce(&mut T)) {
        if let Some(mut value) = self.get().map(Rc::unwrap_or_clone) {
            change(&mut value);
            self.set(value);
        }
    }

    pub(super) fn remove(&self) {
        self.write(None, None);
    }

    /// Returns false if the value would be lost on a page reload.
    pub(super) fn is_saved(&self) -> bool {
        work_storage::is_saved(&self.key)
    }

    fn write(&self, text: Option<String>, value: Option<Rc<dyn Any>>) {
        // This keeps a copy of a value that cannot be read.
        self.get();
        work_storage::write(&self.key, text.as_deref());
        let key = stored_key(&self.key);
        CACHE.with_borrow_mut(|cache| cache.insert(key, CacheEntry { text, value }));
        notify();
    }
}

/// Re-renders all components that call [`use_store`].
pub(super) fn notify() {
    browser::dispatch_window_event(CHANGE_EVENT);
}

/// Re-renders the component whenever any tab changes a stored value.
#[hook]
pub(super) fn use_store() {
    let update = use_force_update();
    use_effect_with((), move |()| {
        let listeners = [CHANGE_EVENT, "storage"].map(|event| {
            let update = update.clone();
            EventListener::new(&gloo::utils::window(), event, move |_| update.force_update())
        });
        // A child component's effect may have changed a value before the listeners were registered.
        update.force_update();
        move || drop(listeners)
    });
}

/// Returns a short, stable fingerprint of a string (64-bit FNV-1a).
pub(super) fn fingerprint(text: &str) -> String {
    let step = |hash: u64, byte| (hash ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3);
    format!("{:016x}", text.bytes().fold(0xcbf2_9ce4_8422_2325, step))
}
