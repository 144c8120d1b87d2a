//! Works out which protocols and texts something needs, and downloads them in parallel.

use std::pin::Pin;
use std::rc::Rc;

use quorate_catalog::{BuiltinExercise, CatalogExample, Entry, TextFile, entries, example};
use quorate_core::ProtocolSource;
use quorate_scenario::custom::protocol_names;
use quorate_scenario::{compressed, uses_custom_protocol};
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::{JsFuture, future_to_promise};
use yew::platform::spawn_local;
use yew::{hook, use_effect_with, use_force_update};

use super::deferred::{Loaded, UiChunk, enter, load_with, retry, try_load};
use super::part_loaders;
use super::priority::Priority;

/// A set of downloads.
#[derive(Clone, PartialEq, Debug, Default)]
pub(crate) struct Needs(Vec<Need>);

#[derive(Clone, PartialEq, Debug)]
enum Need {
    RustProtocol(Entry),
    Interpreter,
    Labs,
    Text(TextFile),
    /// The codec for compressed links, and then whatever this text turns out to need.
    Codec(Rc<str>),
}

#[cfg_attr(feature = "split", wasm_split_helpers::wasm_split(compression, fallible))]
fn compression() -> Loaded<()> {
    compressed::install();
    Ok(())
}

#[cfg_attr(feature = "split", wasm_split_helpers::wasm_split(interpreter, fallible))]
fn interpreter() -> Loaded<()> {
    quorate_catalog::install();
    Ok(())
}

impl Need {
    fn is_met(&self) -> bool {
        match self {
            Self::RustProtocol(entry) => !entry.needs_chunk(),
            Self::Interpreter => quorate_catalog::has_interpreter(),
            Self::Labs => UiChunk::Labs.get().is_some(),
            Self::Text(file) => file.get().is_some(),
            Self::Codec(text) => compressed::is_installed() && Needs::scenario(text).are_met(),
        }
    }

    async fn download(self) -> Result<JsValue, JsValue> {
        match self {
            Self::RustProtocol(entry) => entry.load_chunk().await,
            Self::Interpreter => _ = enter!(interpreter),
            Self::Labs => _ = try_load(UiChunk::Labs).await,
            Self::Text(file) => {
                let text = JsFuture::from(part_loaders::load_text(file.name)).await?;
                file.set(text.as_string().ok_or(text)?);
            }
            Self::Codec(text) => {
                if compressed::is_installed() || enter!(compression).is_some() {
                    Needs::scenario(&text).try_load().await;
                }
            }
        }
        Ok(JsValue::UNDEFINED)
    }
}

impl Needs {
    /// What runs the protocol with this ID. An unknown ID needs nothing.
    pub(crate) fn protocol(id: &str) -> Self {
        Self(match Entry::find(id).map(|entry| (entry, entry.code())) {
            Some((entry, None)) => vec![Need::RustProtocol(entry)],
            Some((_, Some(code))) => vec![Need::Interpreter, Need::Text(code)],
            None if id == ProtocolSource::ID => vec![Need::Interpreter],
            None => Vec::new(),
        })
    }

    /// What runs any protocol, for a document that cannot be searched for names.
    pub(crate) fn every_protocol() -> Self {
        entries().map(|entry| Self::protocol(entry.id)).collect()
    }

    /// What runs any protocol that needs no interpreter.
    pub(crate) fn rust_protocols() -> Self {
        Self(entries().filter(|entry| entry.code().is_none()).map(Need::RustProtocol).collect())
    }

    /// What looks up the steps of the guided labs.
    pub(crate) fn labs() -> Self {
        Self(vec![Need::Labs])
    }

    /// What decodes a link or script.
    pub(crate) fn scenario(text: &str) -> Self {
        if !compressed::is_installed() && compressed::is_compressed(text) {
            return Self(vec![Need::Codec(text.into())]);
        }
        let names = protocol_names(text);
        let code = uses_custom_protocol(text).then_some(ProtocolSource::ID);
        names.iter().map(String::as_str).chain(code).map(Self::protocol).collect()
    }

    /// What writes a compressed link.
    pub(crate) fn codec() -> Self {
        Self(vec![Need::Codec("".into())])
    }

    /// What plays a built-in lesson.
    pub(crate) fn example(example: CatalogExample) -> Self {
        example.protocols().map(Self::protocol).chain([Self::texts([example.file])]).collect()
    }

    /// What opens the built-in lesson or exercise with this name, or `None` if there is none.
    pub(crate) fn builtin(name: &str) -> Option<Self> {
        example(name)
            .map(Self::example)
            .or_else(|| BuiltinExercise::protocol_of(name).map(Self::protocol))
    }

    /// What runs the trials of the experiment with this ID.
    pub(crate) fn experiment(id: &str) -> Self {
        let Some(experiment) = quorate_experiment::find(id) else { return Self::default() };
        (experiment.protocols)().into_iter().map(Self::protocol).collect()
    }

    pub(crate) fn texts(files: impl IntoIterator<Item = TextFile>) -> Self {
        Self(files.into_iter().map(Need::Text).collect())
    }

    pub(crate) fn has_rhai(&self) -> bool {
        self.0.contains(&Need::Interpreter)
    }

    pub(crate) fn are_met(&self) -> bool {
        self.0.iter().all(Need::is_met)
    }

    /// Returns false if any download fails.
    pub(crate) async fn try_load(&self) -> bool {
        let missing = self.0.iter().filter(|need| !need.is_met());
        // Unlike a future, a promise starts before it is awaited.
        let downloads = missing.map(|need| future_to_promise(need.clone().download()));
        for download in Vec::from_iter(downloads.map(JsFuture::from)) {
            let _ = download.await;
        }
        self.are_met()
    }

    /// Starts the downloads for a component that is itself still loading. That component reports a
    /// failure and retries.
    pub(crate) fn prefetch(self) {
        if !self.are_met() {
            spawn_local(async move {
                Priority::Visible.run(self.try_load()).await;
            });
        }
    }

    /// Retries until every download has succeeded. Boxing keeps one copy of this code.
    pub(crate) fn load(self) -> Pin<Box<dyn Future<Output = ()>>> {
        Box::pin(async move {
            retry(async || self.are_met() || Priority::Visible.run(self.try_load()).await).await;
        })
    }
}

impl FromIterator<Self> for Needs {
    fn from_iter<T: IntoIterator<Item = Self>>(sets: T) -> Self {
        let mut all = Vec::new();
        for need in sets.into_iter().flat_map(|set| set.0) {
            if !all.contains(&need) {
                all.push(need);
            }
        }
        Self(all)
    }
}

/// Downloads what a component needs, if anything, and renders it again. Returns false until then.
#[hook]
pub(crate) fn use_needs(needs: Option<Needs>) -> bool {
    let (update, missing) = (use_force_update(), needs.filter(|needs| !needs.are_met()));
    use_effect_with(missing.clone(), move |missing| {
        if let Some(needs) = missing.clone() {
            spawn_local(async move {
                needs.load().await;
                update.force_update();
            });
        }
    });
    missing.is_none()
}

/// Downloads the lesson that the page's main button opens, once the page itself has loaded.
#[hook]
pub(crate) fn use_prefetch(lesson: Option<CatalogExample>) {
    use_effect_with(lesson.map(Needs::example).filter(|needs| !needs.are_met()), |missing| {
        if let Some(needs) = missing.clone() {
            // One after the other, because a click shares the connection with all that have begun.
            spawn_local(async move {
                load_with(UiChunk::Diagrams, Priority::Next).await;
                // A failure needs no message, because opening the lesson tries again.
                Priority::Next.run(needs.try_load()).await;
            });
        }
    });
}

#[cfg(test)]
mod tests {
    use quorate_catalog::{EXAMPLES, exercises};
    use quorate_core::Language;
    use quorate_scenario::{address, decode, link, script};

    use super::*;

    #[test]
    fn every_form_of_a_scenario_needs_exactly_its_protocols() {
        quorate_catalog::install();
        let lessons = EXAMPLES.iter().map(|it| (it.name(), it.script().to_owned()));
        let exercises =
            exercises().map(|it| (format!("exercise/{}", it.id), it.script(Language::English)));
        for (name, text) in lessons.chain(exercises) {
            let scenario = decode(&text, &[]).expect(&name).scenario;
            let expected: Needs =
                scenario.setups().map(|it| Needs::protocol(it.protocol.meta().id)).collect();
            let (plain, url) = (link(&scenario), address("https://a.org/", &scenario));
            let short = compressed::shorten(plain.clone(), 0);
            for form in [text, plain, short, script(&scenario), url] {
                assert_eq!(Needs::scenario(&form), expected, "{name}");
            }
            let file = Needs::texts(example(&name).map(|it| it.file));
            assert_eq!(Needs::builtin(&name), Some(Needs::from_iter([expected, file])), "{name}");
        }
    }
}
