//! DEFLATE in URL-safe Base64 without padding. Compressed links, the code in a link, assignment
//! tokens and gradebook records all use this encoding.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use miniz_oxide::deflate::{compress_to_vec, compress_to_vec_zlib};
use miniz_oxide::inflate::{
    TINFLStatus, decompress_to_vec_with_limit, decompress_to_vec_zlib_with_limit,
};

/// Links contain the packed code of a custom protocol, so another level would change them.
const LEVEL: u8 = 9;
/// The level whose output has the least in common with that of [`LEVEL`].
const FAST_LEVEL: u8 = 1;
const ZLIB_HEADER_BYTES: usize = 2;
/// A stored block without content (RFC 1951, section 3.2.4).
const EMPTY_BLOCK: [u8; 5] = [0, 0, 0, 0xff, 0xff];
/// Those of Moodle's default emoticons that a link can contain. Its filter replaces them with
/// images, even inside a URL.
const EMOTICONS: [&str; 4] = ["8-o", "xx-P", "8-.", "V-."];

/// What surrounds the compressed data.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Framing {
    /// Nothing (RFC 1951).
    Raw,
    /// A header, and a checksum that detects corruption (RFC 1950).
    Zlib,
}

/// The reason why [`unpack`] failed.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct UnpackError {
    /// True if the data expands beyond the limit. Otherwise, it is corrupted or incomplete.
    pub is_too_large: bool,
    /// The size of the output when decompression stopped, for callers that limit their total work.
    pub output_bytes: usize,
}

/// Compresses and encodes data.
#[must_use]
pub fn pack(data: &[u8], framing: Framing) -> String {
    URL_SAFE_NO_PAD.encode(match framing {
        Framing::Raw => compress_to_vec(data, LEVEL),
        Framing::Zlib => compress_to_vec_zlib(data, LEVEL),
    })
}

/// Like [`pack`] with [`Framing::Zlib`], but avoids [emoticons](has_emoticon), also where a period
/// follows the text. In very long data, one can remain.
#[must_use]
pub fn pack_for_link(data: &[u8]) -> String {
    for level in [LEVEL, FAST_LEVEL] {
        let mut compressed = compress_to_vec_zlib(data, level);
        // Base64 encodes three bytes at a time, so each empty block changes the text that follows.
        for _ in 0..3 {
            let text = URL_SAFE_NO_PAD.encode(&compressed);
            if !has_emoticon(&format!("{text}.")) {
                return text;
            }
            compressed.splice(ZLIB_HEADER_BYTES..ZLIB_HEADER_BYTES, EMPTY_BLOCK);
        }
    }
    pack(data, Framing::Zlib)
}

/// True if Moodle's emoticon filter would break the link.
#[must_use]
pub fn has_emoticon(link: &str) -> bool {
    EMOTICONS.iter().any(|emoticon| link.contains(emoticon))
}

/// Reverses [`pack`] and [`pack_for_link`].
///
/// # Errors
/// Fails if the text is damaged, or as soon as the output exceeds `bytes_max`.
pub fn unpack(text: &str, framing: Framing, bytes_max: usize) -> Result<Vec<u8>, UnpackError> {
    let Ok(compressed) = URL_SAFE_NO_PAD.decode(text) else {
        return Err(UnpackError { is_too_large: false, output_bytes: 0 });
    };
    let data = match framing {
        Framing::Raw => decompress_to_vec_with_limit(&compressed, bytes_max),
        Framing::Zlib => decompress_to_vec_zlib_with_limit(&compressed, bytes_max),
    };
    data.map_err(|error| UnpackError {
        is_too_large: error.status == TINFLStatus::HasMoreOutput,
        output_bytes: error.output.len(),
    })
}

/// True for the characters that [`pack`] writes.
#[must_use]
pub const fn is_base64_char(character: char) -> bool {
    character.is_ascii_alphanumeric() || matches!(character, '-' | '_')
}
