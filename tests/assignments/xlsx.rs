//! Builds minimal .xlsx workbooks and ZIP archives.

use std::io::{Cursor, Write};

use zip::ZipWriter;
use zip::write::SimpleFileOptions;

/// Returns a workbook with one worksheet. `rows` is the XML for the worksheet's rows, and
/// `shared_string` is the only entry in the shared string table.
pub(crate) fn workbook(rows: &[u8], shared_string: &str) -> Vec<u8> {
    const RELATIONSHIPS: &str =
        "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
    let relationship = |kind: &str, target: &str| {
        format!(
            "<Relationships><Relationship Id='rId1' Type='{RELATIONSHIPS}/{kind}' \
             Target='{target}'/></Relationships>"
        )
    };
    let sheets = format!(
        "<workbook xmlns:r='{RELATIONSHIPS}'><sheets><sheet name='Class' sheetId='1' r:id='rId1'/>\
         </sheets></workbook>"
    );
    let sheet = [b"<worksheet><sheetData>", rows, b"</sheetData></worksheet>"].concat();
    let mut archive = ZipWriter::new(Cursor::new(Vec::new()));
    for (name, content) in [
        ("_rels/.rels", relationship("officeDocument", "xl/workbook.xml").into_bytes()),
        ("xl/workbook.xml", sheets.into_bytes()),
        ("xl/_rels/workbook.xml.rels", relationship("worksheet", "sheet1.xml").into_bytes()),
        (
            "xl/sharedStrings.xml",
            format!("<sst><si><t>{shared_string}</t></si></sst>").into_bytes(),
        ),
        ("xl/sheet1.xml", sheet),
    ] {
        archive
            .start_file(name, SimpleFileOptions::default())
            .expect("the archive entry should be created");
        archive.write_all(&content).expect("writing to memory cannot fail");
    }
    archive.finish().expect("writing to memory cannot fail").into_inner()
}

/// Returns an uncompressed ZIP archive of `(path, text)` pairs.
pub(crate) fn archive(files: impl IntoIterator<Item = (String, String)>) -> Vec<u8> {
    let mut archive = ZipWriter::new(Cursor::new(Vec::new()));
    let options = SimpleFileOptions::default().compression_method(zip::CompressionMethod::Stored);
    for (path, text) in files {
        archive.start_file(path, options).expect("the path should be unique");
        archive.write_all(text.as_bytes()).expect("writing to memory cannot fail");
    }
    archive.finish().expect("writing to memory cannot fail").into_inner()
}
