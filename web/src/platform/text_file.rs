//! Reads text files in any encoding.

use std::cell::RefCell;

use gloo::events::EventListener;
use quorate_assignment::{DecodedText, RawName, decode_names, decode_text, decode_utf8};
use quorate_core::{Text, text};
use quorate_scenario::limits::SCRIPT_BYTES_MAX;
use web_sys::File;

use crate::platform::browser::{dispatch_window_event, read_bytes};
use crate::platform::deferred::{Loaded, enter};

/// The event for a file that was not UTF-8.
const ENCODING_ASSUMED: &str = "quorate-encoding-assumed";

/// The name of a file, and that of the encoding in which it was read.
pub(crate) type Assumption = (String, &'static str);

thread_local! {
    /// The assumptions that no listener has received yet.
    static PENDING: RefCell<Vec<Assumption>> = const { RefCell::new(Vec::new()) };
}

struct Decoders {
    text: fn(&[u8]) -> Option<DecodedText>,
    names: fn(&[RawName]) -> Vec<String>,
}

/// Loads the character tables. They have their own chunk, because most files are UTF-8.
#[cfg_attr(feature = "split", wasm_split_helpers::wasm_split(encoding, fallible))]
fn encoding() -> Loaded<Decoders> {
    Ok(Decoders { text: decode_text, names: decode_names })
}

async fn decoders() -> Result<Decoders, Text> {
    enter!(encoding).ok_or_else(|| {
        text!("Could not load the character tables. Check your connection and try again.")
    })
}

/// Decodes the file with this name. Returns `None` if it is not text.
///
/// # Errors
/// Fails if the character tables are needed, and cannot be loaded.
pub(crate) async fn decode(bytes: &[u8], name: &str) -> Result<Option<String>, Text> {
    let decoded = match str::from_utf8(bytes) {
        Ok(text) => decode_utf8(text),
        Err(_) => (decoders().await?.text)(bytes),
    };
    let Some(DecodedText { text, encoding }) = decoded else { return Ok(None) };
    if let Some(encoding) = encoding {
        PENDING.with_borrow_mut(|pending| pending.push((name.to_owned(), encoding)));
        dispatch_window_event(ENCODING_ASSUMED);
    }
    Ok(Some(text))
}

/// Decodes the paths in an archive.
pub(crate) async fn decode_paths(paths: &[RawName]) -> Result<Vec<String>, Text> {
    match paths.iter().map(|path| str::from_utf8(&path.bytes).map(str::to_owned)).collect() {
        Ok(paths) => Ok(paths),
        Err(_) => Ok((decoders().await?.names)(paths)),
    }
}

/// Calls `listener` for each file that was not UTF-8, until the result is dropped.
pub(crate) fn on_assumption(listener: impl Fn(Assumption) + 'static) -> EventListener {
    let deliver = move || PENDING.take().into_iter().for_each(&listener);
    deliver();
    EventListener::new(&gloo::utils::window(), ENCODING_ASSUMED, move |_| deliver())
}

/// Reads a scenario file. Fails if the file is not text or exceeds the script size limit.
pub(crate) async fn read_file(file: &File) -> Result<String, Text> {
    read_text(file, SCRIPT_BYTES_MAX).await
}

/// Reads a text file of at most `bytes_max` bytes.
pub(crate) async fn read_text(file: &File, bytes_max: usize) -> Result<String, Text> {
    let text = decode(&read_bytes(file, bytes_max).await?, &file.name()).await?;
    text.ok_or_else(|| {
        text!("The file is not text, or is UTF-16 without a byte order mark. Save it as UTF-8.")
    })
}
