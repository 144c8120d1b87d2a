//! Bindings to `parts.js`. Only the production build has that script. The development build
//! embeds everything, so its downloads succeed at once.

use js_sys::Promise;
use wasm_bindgen::JsValue;

#[cfg(feature = "split")]
#[wasm_bindgen::prelude::wasm_bindgen(js_namespace = partLoaders)]
extern "C" {
    #[wasm_bindgen(js_name = onCatalog)]
    pub(super) fn on_catalog(callback: JsValue);

    #[wasm_bindgen(js_name = loadLanguage)]
    pub(super) fn load_language(tag: &str) -> Promise;

    #[wasm_bindgen(js_name = loadText)]
    pub(super) fn load_text(name: &str) -> Promise;

    pub(super) fn prefetch(chunk: &str);
}

#[cfg(not(feature = "split"))]
pub(super) fn load_language(_tag: &str) -> Promise {
    Promise::resolve(&JsValue::UNDEFINED)
}

#[cfg(not(feature = "split"))]
pub(super) fn load_text(_name: &str) -> Promise {
    Promise::resolve(&JsValue::UNDEFINED)
}

#[cfg(not(feature = "split"))]
pub(super) const fn prefetch(_chunk: &str) {}
