//! Moves the sentences of the page out of its program, into a file for each language.
//!
//! Sources have both languages side by side, and so has the compiled data: see `Template` in the
//! contract. Here each sentence is replaced by spaces, which compress to nothing, and
//! `web/static/parts.js` writes it back to its address when its language is needed.

use std::collections::BTreeMap;

use walrus::ir::Value;
use walrus::{ConstExpr, Data, DataKind, Module};

/// The tags of the languages, in the order of a template.
pub(crate) const LANGUAGES: [&str; 2] = ["en", "zh-CN"];

/// Phrases with at most so many English characters outside their holes stay in the program: the
/// first picture has labels, and moving them would save little.
const LABEL_CHARACTERS_MAX: usize = 32;
const END_OF_TEMPLATE: u8 = 0x03;

/// The sentences of each language, by their addresses.
#[derive(Default)]
pub(crate) struct Sentences([BTreeMap<usize, String>; LANGUAGES.len()]);

impl Sentences {
    /// Takes the sentences out of a module.
    pub(crate) fn take_from(&mut self, module: &mut Module) {
        for id in module.data.iter().map(Data::id).collect::<Vec<_>>() {
            let data = module.data.get_mut(id);
            if let DataKind::Active { offset: ConstExpr::Value(Value::I32(start)), .. } = data.kind
            {
                self.take_from_data(start as usize, &mut data.value);
            }
        }
    }

    fn take_from_data(&mut self, mut address: usize, data: &mut [u8]) {
        for piece in data.split_inclusive_mut(|byte| *byte == END_OF_TEMPLATE) {
            let mut end = piece.len() - 1;
            let found = sentence_at_end(piece).into_iter().flat_map(|it| it.into_iter().rev());
            for (text, sentences) in found.zip(self.0.iter_mut().rev()) {
                let start = end - text.len();
                piece[start..end].fill(b' ');
                sentences.insert(address + start, text);
                end = start - 1;
            }
            address += piece.len();
        }
    }

    /// The JSON file of each language: its sentences, each with the gap after the previous one.
    pub(crate) fn files(&self) -> impl Iterator<Item = (&str, String)> {
        LANGUAGES.into_iter().zip(&self.0).map(|(language, sentences)| {
            let mut end = 0;
            let entries = sentences.iter().map(|(address, text)| {
                let gap = address - std::mem::replace(&mut end, address + text.len());
                format!("[{gap},\"{}\"]", text.replace('\\', r"\\").replace('"', "\\\""))
            });
            (language, format!("[{}]", entries.collect::<Vec<_>>().join(",")))
        })
    }
}

/// The words of each language, if the data ends with the template of a sentence.
fn sentence_at_end(data: &[u8]) -> Option<[String; LANGUAGES.len()]> {
    let mut parts = data.strip_suffix(&[END_OF_TEMPLATE])?.rsplit(|byte| *byte == 0);
    let (chinese, english, _holes) = (parts.next()?, parts.next()?, parts.next()?);
    let text = |bytes| str::from_utf8(bytes).ok().filter(|it| !it.contains(char::is_control));
    let (english, chinese) = (text(english)?, text(chinese)?);
    let length = english.split(['{', '}']).step_by(2).flat_map(str::chars).count();
    let is_sentence = length > LABEL_CHARACTERS_MAX && !chinese.is_ascii();
    is_sentence.then(|| [english, chinese].map(str::to_owned))
}

#[cfg(test)]
mod tests {
    use super::*;

    const ENGLISH: &str = r#"{node} says "no" to all who ask it for a vote"#;

    #[test]
    fn a_sentence_leaves_a_blank_and_keeps_its_address() {
        let mut data = format!("\x03node,\0{ENGLISH}\0不\x03!").into_bytes();
        let mut sentences = Sentences::default();
        sentences.take_from_data(100, &mut data);
        assert_eq!(data, format!("\x03node,\0{:45}\0   \x03!", "").into_bytes());
        let files: Vec<_> = sentences.files().map(|(_, file)| file).collect();
        assert_eq!(files, [format!("[[107,{ENGLISH:?}]]"), r#"[[153,"不"]]"#.to_owned()]);
    }

    #[test]
    fn labels_and_other_data_stay() {
        for data in [
            "\0{a_very_long_name_of_a_hole} of {needed} votes\0票\x03".to_owned(),
            format!("\0{ENGLISH}\0\x03"),
            format!("\0{ENGLISH}\x01\0不\x03"),
            format!("{ENGLISH}\0不\x03"),
        ] {
            assert_eq!(sentence_at_end(data.as_bytes()), None, "{data:?}");
        }
    }
}
