//! Collects the texts of a reference page into one file for each language, so that the site fetches
//! only the page and the language that it shows.

use quorate_i18n::{Language, PerLanguage};

use crate::compiled::text_file;
use crate::rust;

/// The contents of the files. U+001F ends each text.
#[derive(Default)]
pub(crate) struct LocalizedTexts {
    files: PerLanguage<String>,
    count: usize,
}

impl LocalizedTexts {
    /// Generates a `LocalizedText`, which is valid within the result of [`Self::enclose`].
    pub(crate) fn add<T>(
        &mut self,
        versions: &PerLanguage<T>,
        text: impl Fn(&T) -> String,
    ) -> String {
        for (file, version) in self.files.iter_mut().zip(versions) {
            // A separator within a text would shift all later texts.
            *file += &text(version).replace('\x1f', " ");
            file.push('\x1f');
        }
        let index = self.count;
        self.count += 1;
        format!("LocalizedText {{ files: &FILES, index: {index} }}")
    }

    /// Generates a block that declares the files under this name, and evaluates to `expression`.
    pub(crate) fn enclose(self, name: &str, expression: &str) -> String {
        let files = rust::array(Language::ALL.map(|language| {
            text_file(&format!("reference/{}/{name}", language.tag()), &self.files[language])
        }));
        format!("{{ static FILES: PerLanguage<TextFile> = {files}; {expression} }}")
    }
}
