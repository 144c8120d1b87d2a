//! Reads the worksheets of an .xlsx file.

use std::io::{Cursor, Read, sink};

use quorate_core::{phrase, tr};

use calamine::{
    DataRef, Dimensions, Hyperlink, Reader, Sheet, SheetType, Xlsx, XlsxFormulaMetadata,
};
use zip::ZipArchive;

use crate::error::{Error, Result};
use crate::gradebook::FileContent;
use crate::limits::{WORKBOOK_BYTES_MAX, WORKBOOK_COLUMNS_MAX, WORKBOOK_CONTENT_BYTES_MAX};
use crate::table::{TableRow, find_header, is_id_title, name_columns, scenario_links};
use crate::token::{Document, SUFFIX, too_large};

/// True if the data starts with a ZIP signature. An .xlsx file is a ZIP archive.
#[must_use]
pub fn is_workbook(bytes: &[u8]) -> bool {
    bytes.starts_with(b"PK\x03\x04")
}

/// Reads every non-empty worksheet. Formula cells yield their cached results, and the target of a
/// hyperlink follows its text.
///
/// # Errors
/// Fails if the file is not a valid workbook or exceeds a size limit.
pub fn read_workbook(bytes: &[u8]) -> Result<FileContent> {
    if bytes.len() > WORKBOOK_BYTES_MAX {
        return Err(too_large(WORKBOOK_BYTES_MAX));
    }
    check_content_size(bytes)?;
    let mut workbook = Xlsx::new(Cursor::new(bytes)).map_err(invalid_workbook_error)?;
    // Many cells can refer to one long shared string, and many sheets to one file, so the total
    // size must be limited separately from the archive size.
    let mut budget = WORKBOOK_CONTENT_BYTES_MAX;
    let mut sheets = Vec::new();
    for Sheet { name, typ, .. } in workbook.sheets_metadata().to_vec() {
        if typ == SheetType::WorkSheet {
            let rows = read_rows(&mut workbook, &name, &mut budget)?;
            let rows: Vec<_> = rows.into_iter().map(|row| (row.line, row.cells)).collect();
            sheets.extend((!rows.is_empty()).then_some((name, rows)));
        }
    }
    if sheets.len() > 1 {
        return Ok(FileContent::Sheets(sheets));
    }
    Ok(FileContent::Rows(sheets.pop().map_or_default(|(_, rows)| rows)))
}

/// Checks the decompressed size against the limit. The sizes in the ZIP headers cannot be trusted,
/// so this decompresses the whole archive.
fn check_content_size(bytes: &[u8]) -> Result<()> {
    let mut archive = ZipArchive::new(Cursor::new(bytes)).map_err(invalid_workbook_error)?;
    let mut budget = WORKBOOK_CONTENT_BYTES_MAX;
    for index in 0..archive.len() {
        let mut content = archive.by_index(index).map_err(invalid_workbook_error)?.take(budget + 1);
        charge_budget(
            &mut budget,
            std::io::copy(&mut content, &mut sink()).map_err(invalid_workbook_error)?,
        )?;
    }
    Ok(())
}

/// Reads a worksheet cell by cell. Loading it as a dense grid would use too much memory if a stray
/// cell were far from the others.
fn read_rows(
    workbook: &mut Xlsx<Cursor<&[u8]>>,
    name: &str,
    budget: &mut u64,
) -> Result<Vec<TableRow>> {
    let hyperlinks = workbook.hyperlinks_by_sheet_name(name).map_err(invalid_workbook_error)?;
    // Excel stores the fragment of a URL, and thus the whole submission, as the location.
    let targets =
        hyperlinks.into_iter().filter_map(|Hyperlink { range, target, location, .. }| {
            Some((range, target? + &location.map_or_default(|it| format!("#{it}"))))
        });
    let mut targets: Vec<_> = targets.collect();
    let mut reader = workbook.worksheet_cells_reader(name).map_err(invalid_workbook_error)?;
    let mut rows: Vec<TableRow> = Vec::new();
    while let Some(cell) =
        reader.next_cell_with_formula_metadata().map_err(invalid_workbook_error)?
    {
        let text = cell_text(&cell.value);
        if text.is_empty() {
            continue;
        }
        if let Some(XlsxFormulaMetadata::Normal { formula }) = &cell.formula
            && let Some((_, arguments)) = formula.split_once("HYPERLINK(\"")
        {
            // A string in a formula is limited to 255 characters, so a long link is concatenated.
            let target = arguments.replace("\"&\"", "").split('"').next().map(str::to_owned);
            targets.extend(target.map(|it| (Dimensions::new(cell.pos, cell.pos), it)));
        }
        let (row, column) = cell.pos;
        let (line, column) = ((row as usize).saturating_add(1), column as usize);
        if column >= WORKBOOK_COLUMNS_MAX {
            return Err(Error::localized(|language| {
                tr!(
                    language,
                    "The worksheet has more than {max} columns.",
                    max = WORKBOOK_COLUMNS_MAX
                )
            }));
        }
        let current = rows.pop_if(|row| row.line == line);
        let mut row = current.unwrap_or(TableRow { line, cells: Vec::new() });
        let added = (column + 1).saturating_sub(row.cells.len());
        charge_budget(budget, (text.len() + added * size_of::<String>()) as u64)?;
        row.cells.resize(row.cells.len() + added, String::new());
        row.cells[column] = text;
        rows.push(row);
    }
    add_targets(&mut rows, &targets, budget)?;
    Ok(rows)
}

/// Appends the target of each hyperlink to its cells, unless they already show a link.
fn add_targets(
    rows: &mut [TableRow],
    targets: &[(Dimensions, String)],
    budget: &mut u64,
) -> Result<()> {
    let is_submission = |text: &str| {
        scenario_links(text).next().is_some()
            || Document::Submission.tokens_in(text).next().is_some()
    };
    // A title, name or ID may link to a web page, and would no longer be recognized with its URL.
    let header = find_header(rows, None).map(|index| &rows[index]);
    let (header_line, titles) = header.map_or((0, &[][..]), |row| (row.line, &row.cells));
    let mut identities = name_columns(titles);
    identities.extend((0..titles.len()).filter(|column| is_id_title(&titles[*column])));
    for (Dimensions { start, end }, target) in targets {
        let (is_work, is_email) = (is_submission(target), target.starts_with("mailto:"));
        let first = rows.partition_point(|row| row.line <= header_line.max(start.0 as usize));
        for row in rows[first..].iter_mut().take_while(|row| row.line - 1 <= end.0 as usize) {
            let column = start.1 as usize;
            // Ranges can overlap, so visiting a cell has a cost even if it stays unchanged.
            charge_budget(
                budget,
                1 + target.len().max(row.cells.get(column).map_or(0, String::len)) as u64,
            )?;
            let Some(cell) = row.cells.get_mut(column) else { continue };
            let is_hidden = if is_work {
                !(is_submission(cell) && cell.contains(SUFFIX))
            } else {
                !(is_email || cell.contains("://") || identities.contains(&column))
            };
            if is_hidden {
                *cell = format!("{cell} <{target}>");
            }
        }
    }
    Ok(())
}

fn cell_text(value: &DataRef<'_>) -> String {
    match value {
        DataRef::Empty => String::new(),
        DataRef::Int(number) => number.to_string(),
        DataRef::Float(number) => number.to_string(),
        DataRef::Bool(value) => value.to_string().to_uppercase(),
        DataRef::SharedString(text) => text.trim().to_owned(),
        DataRef::String(text) | DataRef::DateTimeIso(text) | DataRef::DurationIso(text) => {
            text.trim().to_owned()
        }
        DataRef::DateTime(time)
            if time.is_datetime() && DATE_SERIAL_RANGE.contains(&time.as_f64()) =>
        {
            let (year, month, day, hour, minute, second, _) = time.to_ymd_hms_milli();
            format!("{year:04}-{month:02}-{day:02} {hour:02}:{minute:02}:{second:02}")
        }
        DataRef::DateTime(time) => time.as_f64().to_string(),
        DataRef::Error(error) => error.to_string(),
    }
}

/// The range of date serial numbers that spreadsheets support, up to the end of the year 9999.
const DATE_SERIAL_RANGE: std::ops::Range<f64> = 0.0..2_958_466.0;

fn charge_budget(budget: &mut u64, bytes: u64) -> Result<()> {
    let too_large = || too_large(WORKBOOK_CONTENT_BYTES_MAX as usize);
    *budget = budget.checked_sub(bytes).ok_or_else(too_large)?;
    Ok(())
}

fn invalid_workbook_error<E>(_: E) -> Error {
    Error::new(phrase!(
        "The file is not a valid .xlsx workbook. To read it, save the spreadsheet as CSV."
    ))
}
