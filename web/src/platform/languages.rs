//! Loads translations on demand.
//!
//! In the production build, `parts.js` downloads a language's catalogs for the chunks that have
//! been requested, and from then on with each further chunk. The development build embeds them.

use std::cell::Cell;

use quorate_core::Language;

use super::deferred::retry;
use super::part_loaders;
use super::priority::Priority;

thread_local! {
    /// The user's latest choice, which overrides any choice that is still loading.
    static CHOSEN: Cell<Language> = const { Cell::new(Language::English) };
}

/// Lets `parts.js` add catalogs. Call this before any chunk loads.
#[cfg(feature = "split")]
pub(crate) fn connect() {
    let add = wasm_bindgen::closure::Closure::<dyn Fn(String, Vec<u8>) -> bool>::new(
        |tag: String, catalog: Vec<u8>| {
            Language::from_tag(&tag).is_some_and(|language| language.add_catalog(catalog.leak()))
        },
    );
    part_loaders::on_catalog(add.into_js_value());
}

async fn try_load(language: Language) -> bool {
    wasm_bindgen_futures::JsFuture::from(part_loaders::load_language(language.tag())).await.is_ok()
}

/// Loads the language that the user has chosen, retrying until it succeeds. Returns false if the
/// user has chosen another language in the meantime.
pub(crate) async fn choose(language: Language) -> bool {
    CHOSEN.set(language);
    retry(async || CHOSEN.get() != language || Priority::Visible.run(try_load(language)).await)
        .await;
    CHOSEN.get() == language
}

/// Loads every language, for code that renders a text in all of them at once. A
/// language that fails to load falls back to English.
pub(crate) async fn load_all() {
    for language in Language::ALL {
        try_load(language).await;
    }
}
