//! Tests how bytes and the names in an archive become text.

use quorate_assignment::{Archive, decode_names, decode_text, read_archive};

use super::xlsx::archive;

fn replace(mut bytes: Vec<u8>, old: &[u8], new: &[u8]) -> Vec<u8> {
    while let Some(start) = bytes.windows(old.len()).position(|window| window == old) {
        bytes.splice(start..start + old.len(), new.iter().copied());
    }
    bytes
}

fn with_names(names: &[&str]) -> Vec<u8> {
    archive(names.iter().map(|name| ((*name).to_owned(), "text".to_owned())))
}

fn names(bytes: &[u8]) -> Vec<String> {
    let Ok(Archive::Files(files)) = read_archive(bytes) else { panic!("not an archive") };
    decode_names(&Vec::from_iter(files.iter().map(|(path, _)| path.clone())))
}

#[test]
fn text_is_decoded_and_its_encoding_is_named() {
    for (bytes, text, encoding) in [
        (&b"\xE5\x80\xBC\r"[..], "值\n", None),
        (b"\xEF\xBB\xBF\xE5\x80\xBC\r\n\x1A", "值\n", None),
        (b"\0\0log", "\0\0log", None),
        (b"\xFF\xFE\x3C\x50\n\0", "值\n", Some("UTF-16LE")),
        (b"\xFE\xFF\x50\x3C\0\n", "值\n", Some("UTF-16BE")),
        (
            b"\xD1\xA7\xBA\xC5,\xD0\xD5\xC3\xFB\n1,\xB3\xC2\xCE\xB0",
            "学号,姓名\n1,陈伟",
            Some("GBK"),
        ),
        (b"M\xFCller,H\xE9l\xE8ne,Arag\xE3o", "Müller,Hélène,Aragão", Some("windows-1252")),
        (
            b"1,\xC8\xE2\xE0\xED \xCE\xF0\xEB\xEE\xE2\n\
              2,\xC0\xED\xED\xE0 \xCF\xE5\xF2\xF0\xEE\xE2\xE0",
            "1,Иван Орлов\n2,Анна Петрова",
            Some("windows-1251"),
        ),
    ] {
        let decoded = decode_text(bytes).expect(text);
        assert_eq!((&*decoded.text, decoded.encoding), (text, encoding));
    }
    assert_ne!(decode_text(b"\xB3\xC2\xCE"), decode_text(b"\xB3\xC2\xCF"));
}

#[test]
fn binary_data_and_utf_16_without_a_byte_order_mark_are_refused() {
    for text in ["ID,Name\n1,Ada", "ID,Name\n1,Müller", "学号,姓名\n1,陈伟"] {
        for to_bytes in [u16::to_le_bytes, u16::to_be_bytes] {
            assert_eq!(decode_text(&Vec::from_iter(text.encode_utf16().flat_map(to_bytes))), None);
        }
    }
    for bytes in [&b"\x89PNG\r\n\x1A\n\0\0"[..], b"\xEF\xBB\xBFM\xFCller", b"\xFF\xFEa\0b"] {
        assert_eq!(decode_text(bytes), None);
    }
}

#[test]
fn gbk_name_that_ends_with_the_byte_of_a_backslash_is_read() {
    let mut bytes = with_names(&["AAAA.txt", "BBBB.txt", "CCCC.txt", "DDDD.txt", "é\\a.txt"]);
    for (placeholder, name) in [
        (b"AAAA", b"\xCD\xF5\xD5\x5C"),
        (b"BBBB", b"\xB3\xC2\xCE\xB0"),
        (b"CCCC", b"\xC0\xEE\xC4\xC8"),
        (b"DDDD", b"\xD5\xC5\xC3\xF4"),
    ] {
        bytes = replace(bytes, placeholder, name);
    }
    assert_eq!(names(&bytes), ["陈伟.txt", "李娜.txt", "é/a.txt", "王誠.txt", "张敏.txt"]);
}

#[test]
fn gbk_name_that_is_also_utf_8_is_read_like_its_neighbors() {
    let mut bytes = with_names(&["AAAA.txt", "BBBB.txt", "CCCC.txt", "DDDD.txt"]);
    for (placeholder, name) in [
        (b"AAAA", b"\xD6\xA3\xCE\xB0"),
        (b"BBBB", b"\xB3\xC2\xCE\xB0"),
        (b"CCCC", b"\xC0\xEE\xC4\xC8"),
        (b"DDDD", b"\xD5\xC5\xC3\xF4"),
    ] {
        bytes = replace(bytes, placeholder, name);
    }
    assert_eq!(names(&bytes), ["陈伟.txt", "李娜.txt", "张敏.txt", "郑伟.txt"]);
    // macOS writes UTF-8 without the flag.
    assert_eq!(names(&replace(with_names(&["AAA.txt"]), b"AAA", "郑".as_bytes())), ["郑.txt"]);
}

#[test]
fn only_known_system_files_are_skipped() {
    let bytes = with_names(&["__MACOSX/a", "a/._b.txt", "desktop.ini", ".txt", ".ada/link.txt"]);
    assert_eq!(names(&bytes), [".ada/link.txt", ".txt"]);
}

#[test]
fn entries_with_the_same_name_are_reported() {
    let bytes = replace(with_names(&["one.txt", "two.txt"]), b"two.txt", b"one.txt");
    assert!(read_archive(&bytes).is_err_and(|error| error.to_string().contains("same name")));
}
