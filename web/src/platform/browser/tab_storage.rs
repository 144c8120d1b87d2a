//! Values that survive a reload, but not the tab. Each student of a shared browser has their own.

use gloo::utils::window;
use web_sys::Storage;

use super::storage::space;

fn session_storage() -> Option<Storage> {
    window().session_storage().ok()?
}

fn own_key(key: &str) -> String {
    format!("{key}@{}", space())
}

pub(crate) fn read(key: &str) -> Option<String> {
    session_storage()?.get_item(&own_key(key)).ok()?
}

/// Sets a value, or deletes it if it is `None`. If storage is full, the old value still goes.
pub(crate) fn write(key: &str, value: Option<&str>) {
    let Some(storage) = session_storage() else { return };
    let key = own_key(key);
    let _ = storage.remove_item(&key);
    if let Some(value) = value {
        let _ = storage.set_item(&key, value);
    }
}
