//! Compares the submission times in a table, whose date format is unknown. A time is used only if
//! every part of it is understood, because an unknown word may mean "afternoon".

use std::cmp::Ordering;
use std::ops::Range;

const MONTHS: &str =
    "january february march april may june july august september october november december";
const WEEKDAYS: &str = "monday tuesday wednesday thursday friday saturday sunday";
/// Words that do not affect the order.
const FILLERS: &str = "t at 年 月 日 星期一 星期二 星期三 星期四 星期五 星期六 星期日";
/// An abbreviation can stand for several offsets, so these times compare only within one zone.
const ZONES: &str = "est edt cst cdt mst mdt pst pdt cet cest bst ist jst aest aedt";
const DAY_SECONDS: i64 = 86_400;

#[derive(Clone, Copy)]
enum DateOrder {
    DayMonthYear,
    MonthDayYear,
    YearMonthDay,
}

const DATE_ORDERS: [DateOrder; 3] =
    [DateOrder::DayMonthYear, DateOrder::MonthDayYear, DateOrder::YearMonthDay];

struct Time {
    /// The seconds that the text may refer to. A date without a time covers the whole day.
    seconds: Range<i64>,
    zone: Option<&'static str>,
}

/// Compares two times from one column. Returns `None` if either is unreadable, if they overlap, or
/// if the result depends on the order of the day, month and year.
pub(crate) fn compare(left: &str, right: &str) -> Option<Ordering> {
    let readings = DATE_ORDERS.map(|order| parse(left, order).zip(parse(right, order)));
    let mut orders = readings.into_iter().flatten().map(|(left, right)| {
        let [one, other] = [left.seconds, right.seconds];
        let are_disjoint = one.end <= other.start || other.end <= one.start;
        (left.zone == right.zone && are_disjoint).then(|| one.start.cmp(&other.start))
    });
    let order = orders.next()?;
    order.filter(|_| orders.all(|other| other == order))
}

/// True if the time is certainly before `now`, in milliseconds since 1970, in any time zone.
pub(crate) fn has_passed(text: &str, now: u64) -> bool {
    /// The [`day_number`] of 1 January 1970.
    const EPOCH_DAY: i64 = 719_469;
    // The last time zone is twelve hours behind UTC.
    let earliest = EPOCH_DAY * DAY_SECONDS + (now / 1000) as i64 - DAY_SECONDS / 2;
    let times = Vec::from_iter(DATE_ORDERS.iter().filter_map(|order| parse(text, *order)));
    !times.is_empty() && times.iter().all(|time| time.seconds.end <= earliest)
}

/// True if the text resembles a date with a time of day, in any language.
pub(crate) fn resembles_timestamp(text: &str) -> bool {
    let numbers = text.split(|it: char| !it.is_ascii_digit()).filter(|it| !it.is_empty());
    text.len() < 64 && text.contains(':') && !text.contains("://") && numbers.count() >= 4
}

/// True if the whole text is a date, a time of day or both.
pub(crate) fn is_time(text: &str) -> bool {
    let is_date = || DATE_ORDERS.iter().any(|order| parse(text, *order).is_some());
    (1..64).contains(&text.len())
        && (resembles_timestamp(text) || is_date() || time_of_day(text, None).is_some())
}

fn parse(text: &str, order: DateOrder) -> Option<Time> {
    let mut text = text.to_lowercase().replace(".m.", "m");
    let (mut month, mut is_afternoon, mut zone) = (None, None, None);
    for word in text.split(|it: char| !it.is_alphabetic()).filter(|it| !it.is_empty()) {
        let is_name = |name: &str| name == word || name[..3] == *word;
        let is_repeated = match word {
            "am" | "上午" | "午前" | "오전" => is_afternoon.replace(false).is_some(),
            "pm" | "下午" | "午後" | "오후" => is_afternoon.replace(true).is_some(),
            "z" | "utc" | "gmt" => zone.replace("utc").is_some(),
            _ if WEEKDAYS.split(' ').any(is_name) || FILLERS.split(' ').any(|it| it == word) => {
                false
            }
            _ => match MONTHS.split(' ').position(is_name) {
                Some(index) => month.replace(index as i64 + 1).is_some(),
                None => zone.replace(ZONES.split(' ').find(|it| *it == word)?).is_some(),
            },
        };
        if is_repeated {
            return None;
        }
    }
    text = text.replace(char::is_alphabetic, " ");
    let date = match text.split_once(':') {
        Some((start, _)) => start.trim_end_matches(|it: char| it.is_ascii_digit()),
        None => &text,
    };
    let rest = &text[date.len()..];
    let (clock, offset) = rest.split_at(rest.find(['+', '-']).unwrap_or(rest.len()));
    let mut midnight = day_number(date, month, order)? * DAY_SECONDS;
    if !offset.is_empty() {
        midnight -= offset_seconds(offset.trim())?;
        zone = zone.or(Some("utc"));
    }
    let Range { start, end } = time_of_day(clock.trim(), is_afternoon)?;
    Some(Time { seconds: midnight + start..midnight + end, zone })
}

fn numbers<'a>(fields: impl Iterator<Item = &'a str>) -> Option<Vec<i64>> {
    fields.map(|field| field.parse::<u16>().ok().map(i64::from)).collect()
}

/// Numbers the days of the Gregorian calendar consecutively.
fn day_number(date: &str, named_month: Option<i64>, order: DateOrder) -> Option<i64> {
    let fields = date.split(|it: char| it.is_whitespace() || "/-.,".contains(it));
    let fields = numbers(fields.filter(|it| !it.is_empty()))?;
    #[allow(clippy::manual_let_else, reason = "the orders are easier to read as a match")]
    let (year, month, day) = match (&fields[..], named_month, order) {
        (&[year, day], Some(month), DateOrder::YearMonthDay)
        | (&[day, year], Some(month), _)
        | (&[year @ (1000..), month, day], None, _)
        | (&[year, month, day], None, DateOrder::YearMonthDay)
        | (&[day, month, year], None, DateOrder::DayMonthYear)
        | (&[month, day, year], None, DateOrder::MonthDayYear) => (year, month, day),
        _ => return None,
    };
    // Years start in March here, so that a leap day is the last day of its year.
    let year = if year < 100 { year + 2000 } else { year } - i64::from(month < 3);
    let days = 365 * year + year / 4 - year / 100 + year / 400 + (153 * ((month + 9) % 12) + 2) / 5;
    matches!((month, day), (1..=12, 1..=31)).then_some(days + day)
}

fn time_of_day(clock: &str, is_afternoon: Option<bool>) -> Option<Range<i64>> {
    if clock.is_empty() {
        return Some(0..DAY_SECONDS);
    }
    let (clock, fraction) = clock.split_once('.').unwrap_or((clock, ""));
    let (hour, seconds, precision) = match numbers(clock.split(':'))?[..] {
        [hour, minute @ 0..60] if fraction.is_empty() => (hour, 60 * minute, 60),
        [hour, minute @ 0..60, second @ 0..60] => (hour, 60 * minute + second, 1),
        _ => return None,
    };
    let hour = match (hour, is_afternoon) {
        (0..24, None) => hour,
        (0..=12, Some(is_afternoon)) => hour % 12 + 12 * i64::from(is_afternoon),
        _ => return None,
    };
    let start = 3600 * hour + seconds;
    fraction.bytes().all(|it| it.is_ascii_digit()).then_some(start..start + precision)
}

/// Parses a UTC offset such as `+8`, `-0500` or `+05:30`.
fn offset_seconds(offset: &str) -> Option<i64> {
    let (sign, digits) = offset.split_at_checked(1)?;
    let minutes = match numbers(digits.split(':'))?[..] {
        [both @ 0..=1400] if digits.len() == 4 => both / 100 * 60 + both % 100,
        [hours @ 0..=14] => 60 * hours,
        [hours @ 0..=14, minutes @ 0..60] => 60 * hours + minutes,
        _ => return None,
    };
    Some(if sign == "-" { -60 * minutes } else { 60 * minutes })
}
