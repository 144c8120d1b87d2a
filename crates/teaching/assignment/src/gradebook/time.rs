//! Compares the submission times in a table, whose date format is unknown.

use std::cmp::Ordering;

const MONTHS: [&str; 12] =
    ["jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec"];

/// Compares two times from one column. Returns `None` if either is unreadable, or if the result
/// depends on whether the day or the month comes first.
pub(super) fn compare(left: &str, right: &str) -> Option<Ordering> {
    let mut orders = [true, false].into_iter().filter_map(|is_day_first| {
        Some(parse(left, is_day_first)?.cmp(&parse(right, is_day_first)?))
    });
    let order = orders.next()?;
    orders.all(|other| other == order).then_some(order)
}

/// Returns the year, month, day, hour, minute and second.
fn parse(text: &str, is_day_first: bool) -> Option<[u32; 6]> {
    let text = text.to_lowercase().replace(".m.", "m");
    let numbers = |text: &str| -> Vec<u32> {
        text.split(|it: char| !it.is_ascii_digit()).filter_map(|it| it.parse().ok()).collect()
    };
    let date = match text.split_once(':') {
        Some((start, _)) => start.trim_end_matches(|it: char| it.is_ascii_digit()),
        None => &text,
    };
    let clock = text[date.len()..].split(|it: char| !it.is_ascii_digit() && it != ':').next()?;
    let clock = numbers(clock);
    let words: Vec<&str> = text.split(|it: char| !it.is_alphabetic()).collect();
    // A weekday can start like a month, as "mardi" does, so use the last word of the date.
    let month_word = date.split(|it: char| !it.is_alphabetic()).rfind(|it| it.len() > 2);
    let month = MONTHS.iter().position(|it| month_word.is_some_and(|word| word.starts_with(it)));
    let [year, month, day] = match numbers(date)[..] {
        [day, year] => [year, month? as u32 + 1, day],
        [year @ (1000..), month, day] => [year, month, day],
        [day, month, year] if is_day_first => [year, month, day],
        [month, day, year] => [year, month, day],
        _ => return None,
    };
    let [hour, minute, second] = [0, 1, 2].map(|index| clock.get(index).copied().unwrap_or(0));
    let has_any = |markers: [&str; 4]| markers.iter().any(|it| words.contains(it));
    let hour = match hour {
        _ if has_any(["pm", "下午", "午後", "오후"]) => hour % 12 + 12,
        _ if has_any(["am", "上午", "午前", "오전"]) => hour % 12,
        _ => hour,
    };
    (month <= 12 && day <= 31).then_some([year, month, day, hour, minute, second])
}
