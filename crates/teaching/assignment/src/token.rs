//! The compressed text encoding of a document, called a *token*:
//! `quorate-<kind><version>.<data>.end`.
//!
//! `<kind>` is a letter for the kind of document, `<version>` is the format version, and `<data>`
//! is zlib-compressed JSON in URL-safe Base64. The zlib checksum detects corruption. The suffix
//! detects truncation, and lets the parser rejoin a link that an email client has split across
//! lines.

use quorate_core::{Phrase, phrase, tr};
use quorate_scenario::deflate::{self, Framing, is_base64_char};
use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::error::{Error, Result};
use crate::limits::DOCUMENT_BYTES_MAX;

static CORRUPTED: &Phrase<0> =
    phrase!("The link is corrupted. Some characters were changed or lost.");

const VERSION: &str = "1";
pub(crate) const SUFFIX: &str = ".end";

/// A kind of document.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Document {
    /// An [`Assignment`](crate::Assignment).
    Definition,
    /// A [`StudentCopy`](crate::StudentCopy).
    StudentCopy,
    /// A [`Submission`](crate::Submission).
    Submission,
    /// A [`Progress`](crate::Progress).
    Progress,
}

impl Document {
    /// Detects which kind of document `text` contains, without parsing it.
    #[must_use]
    pub fn detect(text: &str) -> Option<Self> {
        if text.lines().any(|line| line.trim_start().starts_with("[[item]]")) {
            return Some(Self::Definition);
        }
        let kinds = [Self::Submission, Self::StudentCopy, Self::Progress];
        kinds.into_iter().find(|kind| kind.tokens_in(text).next().is_some())
    }

    const fn prefix(self) -> &'static str {
        match self {
            Self::Definition => "quorate-t",
            Self::StudentCopy => "quorate-a",
            Self::Submission => "quorate-s",
            Self::Progress => "quorate-p",
        }
    }

    fn name(self) -> &'static Phrase<0> {
        match self {
            Self::Definition => phrase!("an assignment definition"),
            Self::StudentCopy => phrase!("a student link"),
            Self::Submission => phrase!("a submission"),
            Self::Progress => phrase!("saved progress"),
        }
    }

    /// Finds the tokens of this kind in `text`. A token ends after its suffix or, if the suffix is
    /// missing, before the first invalid character.
    pub(crate) fn tokens_in(self, text: &str) -> impl Iterator<Item = &str> {
        let mut rest = text;
        std::iter::from_fn(move || {
            loop {
                let token = &rest[rest.find(self.prefix())?..];
                rest = &token[self.prefix().len()..];
                let after_version = rest.trim_start_matches(|it: char| it.is_ascii_digit());
                let data = after_version.strip_prefix('.');
                if let Some(data) = data.filter(|_| after_version.len() < rest.len()) {
                    rest =
                        data.trim_start_matches(|it| is_base64_char(it) || char::is_whitespace(it));
                    // A truncated token must not swallow the start of the next one.
                    if !rest.starts_with(SUFFIX)
                        && let Some(next) = data[..data.len() - rest.len()].rfind(self.prefix())
                    {
                        rest = &data[next..];
                    }
                    rest = rest.strip_prefix(SUFFIX).unwrap_or(rest);
                    return Some(&token[..token.len() - rest.len()]);
                }
            }
        })
    }

    pub(crate) fn encode(self, value: &impl Serialize) -> String {
        let data = deflate::pack_for_link(&to_json(value));
        format!("{}{VERSION}.{data}{SUFFIX}", self.prefix())
    }

    /// Decodes the first token of this kind in `text`.
    pub(crate) fn decode<T: DeserializeOwned>(self, text: &str) -> Result<T> {
        self.decode_counted(text, &mut 0)
    }

    /// Like [`Self::decode`], but adds the number of decompressed bytes to `total_bytes`, even if
    /// the token is invalid.
    pub(crate) fn decode_counted<T: DeserializeOwned>(
        self,
        text: &str,
        total_bytes: &mut usize,
    ) -> Result<T> {
        let token = self.tokens_in(text).next().ok_or_else(|| self.not_found_error(text))?;
        let (version, data) = token[self.prefix().len()..].split_once('.').unwrap_or_default();
        if version != VERSION {
            return Err(Error::new(phrase!("The link was created by a newer version of Quorate.")));
        }
        let data = data.strip_suffix(SUFFIX).ok_or_else(|| {
            Error::new(phrase!("The link is incomplete. A complete link ends with “.end”."))
        })?;
        if data.len() > 2 * DOCUMENT_BYTES_MAX {
            return Err(too_large(DOCUMENT_BYTES_MAX));
        }
        let data: String = data.split_whitespace().collect();
        let json = deflate::unpack(&data, Framing::Zlib, DOCUMENT_BYTES_MAX);
        *total_bytes += json.as_ref().map_or_else(|error| error.output_bytes, Vec::len);
        let json = json.map_err(|error| {
            if error.is_too_large { too_large(DOCUMENT_BYTES_MAX) } else { Error::new(CORRUPTED) }
        })?;
        serde_json::from_slice(&json).map_err(|_| Error::new(CORRUPTED))
    }

    /// Returns the error for input that contains no document of this kind.
    pub(crate) fn not_found_error(self, text: &str) -> Error {
        let found = Self::detect(text);
        Error::localized(|language| {
            let expected = self.name().as_str(language);
            match found.map(|it| it.name().as_str(language)) {
                Some(found) => {
                    tr!(language, "This is {found}, not {expected}.")
                }
                None => tr!(language, "This is not {expected}."),
            }
        })
    }
}

pub(crate) fn to_json(value: &impl Serialize) -> Vec<u8> {
    // The documents have only string keys, so serialization cannot fail.
    serde_json::to_vec(value).unwrap_or_default()
}

pub(crate) fn too_large(bytes_max: usize) -> Error {
    Error::localized(|language| {
        tr!(language, "The content is larger than {size} MB.", size = bytes_max >> 20)
    })
}
