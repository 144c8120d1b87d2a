//! Saving and opening local files, without a server.

use js_sys::{Array, Uint8Array};
use quorate_core::{Text, text};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{Blob, BlobPropertyBag, File, HtmlAnchorElement, Url};

/// Downloads text as a file.
pub(crate) fn save_file(name: &str, media_type: &str, text: &str) {
    save_bytes(name, media_type, text.as_bytes());
}

/// Downloads a binary file.
pub(crate) fn save_bytes(name: &str, media_type: &str, bytes: &[u8]) {
    if let Ok(blob) = blob(media_type, bytes) {
        // This fails in an iframe that blocks downloads, and there is no fallback.
        let _ = save_blob(name, &blob);
    }
}

pub(super) fn blob(media_type: &str, bytes: &[u8]) -> Result<Blob, JsValue> {
    let options = BlobPropertyBag::new();
    options.set_type(media_type);
    Blob::new_with_u8_array_sequence_and_options(&Array::of1(&Uint8Array::from(bytes)), &options)
}

/// Downloads a file that the browser has produced.
pub(crate) fn save_blob(name: &str, blob: &Blob) -> Result<(), JsValue> {
    let url = Url::create_object_url_with_blob(blob)?;
    let anchor: HtmlAnchorElement = gloo::utils::document().create_element("a")?.unchecked_into();
    anchor.set_href(&url);
    anchor.set_download(name);
    anchor.click();
    // The download has started, so the object URL is no longer needed.
    Url::revoke_object_url(&url)
}

/// The maximum size of an imported submission list or history file. This is enough for about 1,000
/// maximum-length links or 50,000 operations.
pub(crate) const IMPORT_BYTES_MAX: usize = 8 << 20;

/// Reads up to `count` bytes from the start of a file. Returns an empty vector if the file cannot
/// be read.
pub(crate) async fn read_prefix(file: &File, count: i32) -> Vec<u8> {
    let Ok(start) = file.slice_with_i32_and_i32(0, count) else { return Vec::new() };
    let buffer = JsFuture::from(start.array_buffer()).await;
    buffer.map_or_default(|buffer| Uint8Array::new(&buffer).to_vec())
}

/// Reads a file of at most `bytes_max` bytes.
pub(crate) async fn read_bytes(file: &File, bytes_max: usize) -> Result<Vec<u8>, Text> {
    if file.size() > bytes_max as f64 {
        return Err(text!("The file exceeds the limit of {most} bytes.", most = bytes_max));
    }
    let buffer = JsFuture::from(file.array_buffer()).await;
    let buffer = buffer.map_err(|_| text!("The browser could not read the file."))?;
    Ok(Uint8Array::new(&buffer).to_vec())
}
