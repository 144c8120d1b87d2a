//! Formats Rust expressions. A string becomes a literal through its `Debug` format.

use crate::files::Result;

pub(crate) fn array(items: impl IntoIterator<Item = String>) -> String {
    format!("[{}]", Vec::from_iter(items).join(",\n"))
}

pub(crate) fn slice(items: impl IntoIterator<Item = String>) -> String {
    format!("&{}", array(items))
}

pub(crate) fn try_slice(items: impl IntoIterator<Item = Result<String>>) -> Result<String> {
    items.into_iter().collect::<Result<Vec<_>>>().map(slice)
}

pub(crate) fn option(value: Option<String>) -> String {
    value.map_or("None".to_owned(), |value| format!("Some({value})"))
}

pub(crate) fn phrase([english, chinese]: [&str; 2]) -> String {
    format!("::quorate_core::phrase!({english:?}, {chinese:?})")
}
