//! A lenient parser for both JSON and EDN.
//!
//! It accepts a superset of both, because the events in a history often embed arbitrary tool
//! output, and irrelevant fields must not cause a parse error. Commas are whitespace, tags are
//! ignored, and unknown tokens are kept verbatim.

use std::borrow::Cow;
use std::collections::BTreeSet;

use quorate_core::{Text, text};

use super::ReadError;
use super::decimal::Decimal;
use crate::model::{Symbols, quoted};

/// A JSON or EDN value.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum Value<'a> {
    /// An integer in any notation: `1`, `1.0`, `1N`.
    Number(i64),
    /// Any other number, in canonical form: `1.50` and `15e-1` are both `1.5`.
    Decimal(Box<str>),
    Text(Cow<'a, str>),
    /// A constant, keyword, symbol or character: `nil`, `null`, `true`, `:ok`.
    Word(&'a str),
    /// A list or a vector.
    List(Vec<Value<'a>>),
    Set(Vec<Value<'a>>),
    Map(Vec<(Value<'a>, Value<'a>)>),
}

impl<'a> Value<'a> {
    /// Parses a number in any supported notation.
    pub(super) fn parse_number(word: &str) -> Option<Self> {
        /// The limit above which an `f64` cannot represent every integer.
        const SAFE_INTEGER_MAX: u64 = 1 << 53;
        let plain = word.strip_suffix(['N', 'M']).unwrap_or(word);
        if let Ok(number) = plain.parse() {
            return Some(Self::Number(number));
        }
        let digits = plain.strip_prefix(['-', '+']).unwrap_or(plain);
        let decimal = Decimal::parse(digits)?;
        // A float this large has probably been rounded, for example by a spreadsheet.
        if decimal.whole >= SAFE_INTEGER_MAX && digits.contains(['.', 'e', 'E']) {
            return None;
        }
        let canonical = format!("{}{decimal}", if plain.starts_with('-') { "-" } else { "" });
        Some(canonical.parse().map_or_else(|_| Self::Decimal(canonical.into()), Self::Number))
    }

    /// The value as a timestamp: a non-negative number.
    pub(super) fn as_timestamp(&self) -> Option<Decimal> {
        match self {
            Self::Number(number) => u64::try_from(*number).ok().map(Decimal::from),
            Self::Decimal(text) => Decimal::parse(text),
            _ => None,
        }
    }

    pub(super) fn boolean(&self) -> Option<bool> {
        if let Self::Word(word) = self { word.parse().ok() } else { None }
    }

    /// Returns the integer code that represents the value in a model.
    pub(super) fn code(&self, symbols: &mut Symbols) -> i64 {
        match self {
            Self::Number(number) => symbols.integer(*number),
            _ => symbols.intern(&self.canonical()),
        }
    }

    /// True if a model treats the two values as equal.
    pub(super) fn is_same_as(&self, other: Option<&Value<'_>>) -> bool {
        other.is_some_and(|other| self.canonical() == other.canonical())
    }

    /// Formats the value so that equal values have the same text. Maps and sets are unordered.
    pub(super) fn canonical(&self) -> String {
        let sorted = |items: BTreeSet<String>| Vec::from_iter(items).join(" ");
        match self {
            Self::List(values) => {
                format!("[{}]", values.iter().map(Self::canonical).collect::<Vec<_>>().join(" "))
            }
            Self::Set(values) => {
                format!("#{{{}}}", sorted(values.iter().map(Self::canonical).collect()))
            }
            Self::Map(pairs) => {
                let entry =
                    |(key, value): &(Self, Self)| [key, value].map(Self::canonical).join(" ");
                format!("{{{}}}", sorted(pairs.iter().map(entry).collect()))
            }
            _ if self.is_nil() => "nil".to_owned(),
            _ => self.to_display_string(),
        }
    }

    /// Returns the integer code of each element in a collection. As in Clojure, nil is treated as
    /// an empty collection.
    pub(super) fn codes<C: FromIterator<i64>>(&self, symbols: &mut Symbols) -> Option<C> {
        let elements = if self.is_nil() { &[] } else { self.list()? };
        Some(elements.iter().map(|element| element.code(symbols)).collect())
    }

    /// Iterates over a map's field names and values.
    pub(super) fn fields(&self) -> impl Iterator<Item = (String, &Self)> {
        let pairs = if let Self::Map(pairs) = self { pairs.as_slice() } else { &[] };
        pairs.iter().map(|(name, value)| (name.label(), value))
    }

    pub(super) const fn number(&self) -> Option<i64> {
        if let Self::Number(number) = self { Some(*number) } else { None }
    }

    pub(super) fn text(&self) -> Option<&str> {
        if let Self::Text(text) = self { Some(text) } else { None }
    }

    pub(super) fn list(&self) -> Option<&[Value<'a>]> {
        if let Self::List(values) | Self::Set(values) = self { Some(values) } else { None }
    }

    pub(super) const fn is_collection(&self) -> bool {
        matches!(self, Self::List(_) | Self::Set(_) | Self::Map(_))
    }

    /// Returns the elements of a list that has exactly two.
    pub(super) fn pair(&self) -> Option<(&Self, &Self)> {
        let Self::List(values) = self else { return None };
        if let [first, second] = values.as_slice() { Some((first, second)) } else { None }
    }

    /// Returns the text of a string or keyword. Both are accepted, because JSON uses strings where
    /// EDN uses keywords.
    pub(super) fn name(&self) -> Option<&str> {
        match self {
            Self::Text(text) => Some(text),
            Self::Word(word) => Some(word.strip_prefix(':').unwrap_or(word)),
            _ => None,
        }
    }

    /// Looks up a field of a map.
    pub(super) fn get(&self, name: &str) -> Option<&Value<'a>> {
        let Self::Map(pairs) = self else { return None };
        let found = pairs.iter().find(|(key, _)| key.name() == Some(name));
        found.map(|(_, value)| value)
    }

    /// Removes and returns a field of a map.
    pub(super) fn take(&mut self, name: &str) -> Option<Value<'a>> {
        let Self::Map(pairs) = self else { return None };
        let index = pairs.iter().position(|(key, _)| key.name() == Some(name))?;
        Some(pairs.swap_remove(index).1)
    }

    /// Returns true for `null` or `nil`.
    pub(super) fn is_nil(&self) -> bool {
        matches!(self, Self::Word("null" | "nil"))
    }

    /// Formats the value for an error message.
    pub(super) fn to_display_string(&self) -> String {
        let join_items =
            |values: &mut dyn Iterator<Item = String>| values.collect::<Vec<_>>().join(" ");
        match self {
            Self::Number(number) => number.to_string(),
            Self::Decimal(text) => text.to_string(),
            Self::Text(text) => quoted(text),
            Self::Word(word) => (*word).to_owned(),
            Self::Set(_) => self.canonical(),
            Self::List(values) => {
                format!("[{}]", join_items(&mut values.iter().map(Self::to_display_string)))
            }
            Self::Map(pairs) => {
                let pair = |(key, value): &(Self, Self)| {
                    format!("{} {}", key.to_display_string(), value.to_display_string())
                };
                format!("{{{}}}", join_items(&mut pairs.iter().map(pair)))
            }
        }
    }

    /// Converts the value into one that does not borrow from the input.
    pub(super) fn into_owned(self) -> Value<'static> {
        match self {
            Self::Number(number) => Value::Number(number),
            Self::Decimal(text) => Value::Decimal(text),
            Self::Text(text) => Value::Text(Cow::Owned(text.into_owned())),
            Self::Word(word) => {
                let constant = ["null", "nil", "true", "false"].into_iter().find(|it| *it == word);
                constant.map_or_else(|| Value::Text(Cow::Owned(word.to_owned())), Value::Word)
            }
            Self::List(values) => Value::List(values.into_iter().map(Value::into_owned).collect()),
            Self::Set(values) => Value::Set(values.into_iter().map(Value::into_owned).collect()),
            Self::Map(pairs) => {
                let to_owned_pair =
                    |(key, value): (Self, Self)| (key.into_owned(), value.into_owned());
                Value::Map(pairs.into_iter().map(to_owned_pair).collect())
            }
        }
    }

    /// Formats the value as a key or register name. Numbers are allowed.
    pub(super) fn label(&self) -> String {
        self.name().map_or_else(|| self.canonical(), str::to_owned)
    }
}

/// The maximum nesting depth, which is enough for embedded stack traces.
const DEPTH_MAX: u32 = 64;

/// A streaming parser for values.
#[derive(Clone)]
pub(super) struct Reader<'a> {
    rest: &'a str,
    /// The 1-based line number.
    line: usize,
    /// True inside a JSON record. Unlike EDN strings, JSON strings cannot span lines.
    is_json: bool,
    /// The first position in this record at which the syntax is valid but suggests a missing quote
    /// or brace. If parsing fails later, the error is reported at this position.
    likely_unclosed: Option<(usize, &'a str)>,
}

impl<'a> Reader<'a> {
    pub(super) const fn new(text: &'a str, line: usize) -> Self {
        Self { rest: text, line, is_json: false, likely_unclosed: None }
    }

    /// Parses a string that contains exactly one value.
    pub(super) fn parse_single(text: &'a str, line: usize) -> Result<Value<'a>, ReadError> {
        let mut reader = Self::new(text, line);
        let value = reader.value()?;
        reader.skip_whitespace(0)?;
        if reader.rest.is_empty() {
            Ok(value)
        } else {
            reader.error(text!("unexpected text after the value\nput each event on its own line"))
        }
    }

    /// Parses the next value.
    pub(super) fn value(&mut self) -> Result<Value<'a>, ReadError> {
        (self.is_json, self.likely_unclosed) = (false, None);
        self.value_at_depth(0).map_err(|error| match self.likely_unclosed {
            Some((line, text)) => ReadError::new(line, text!("unclosed quote or bracket"), text),
            None => error,
        })
    }

    /// The text that has not been parsed yet.
    pub(super) const fn rest(&self) -> &'a str {
        self.rest
    }

    fn error<T>(&self, problem: Text) -> Result<T, ReadError> {
        Err(ReadError::new(self.line, problem, self.rest))
    }

    /// Consumes and returns the next `bytes` bytes.
    fn consume(&mut self, bytes: usize) -> &'a str {
        let (consumed, rest) = self.rest.split_at(bytes);
        self.line += consumed.bytes().filter(|byte| *byte == b'\n').count();
        self.rest = rest;
        consumed
    }

    /// Consumes `ch` if it is the next character.
    fn consume_if(&mut self, ch: char) -> bool {
        let next = self.rest.starts_with(ch);
        if next {
            self.consume(ch.len_utf8());
        }
        next
    }

    /// Skips whitespace, comments and values discarded with `#_`.
    fn skip_whitespace(&mut self, depth: u32) -> Result<(), ReadError> {
        loop {
            let is_significant = |ch: char| !ch.is_whitespace() && ch != ',';
            self.consume(self.rest.find(is_significant).unwrap_or(self.rest.len()));
            if self.rest.starts_with(';') {
                self.consume(self.rest.find('\n').unwrap_or(self.rest.len()));
            } else if self.rest.starts_with("#_") {
                self.consume(2);
                self.value_at_depth(depth + 1)?;
            } else {
                return Ok(());
            }
        }
    }

    fn value_at_depth(&mut self, depth: u32) -> Result<Value<'a>, ReadError> {
        if depth > DEPTH_MAX {
            return self.error(text!(
                "nested more than {count} levels deep",
                count = u64::from(DEPTH_MAX)
            ));
        }
        self.skip_whitespace(depth)?;
        let mut chars = self.rest.chars();
        match (chars.next(), chars.next()) {
            (Some('"'), _) => self.text(),
            (Some('['), _) => self.list(1, ']', depth).map(Value::List),
            (Some('('), _) => self.list(1, ')', depth).map(Value::List),
            (Some('{'), _) => self.map(depth),
            (Some('#'), Some('{')) => self.list(2, '}', depth).map(Value::Set),
            // A regular expression.
            (Some('#'), Some('"')) => {
                self.consume(1);
                self.text()
            }
            // A var quote, or a symbolic value such as `##NaN`.
            (Some('#'), Some('\'' | '#')) => Ok(Value::Word(self.word())),
            (Some('#'), _) => {
                self.word();
                self.value_at_depth(depth + 1)
            }
            // A character literal, which may itself be a delimiter.
            (Some('\\'), Some(ch)) => {
                let length = 1 + ch.len_utf8();
                let extra_length = self.rest[length..].find(|next| next == '\\' || ends_word(next));
                Ok(Value::Word(self.consume(
                    extra_length.map_or(self.rest.len(), |extra_length| length + extra_length),
                )))
            }
            _ => {
                let word = self.word();
                if word.is_empty() {
                    return self.error(text!("missing or invalid value"));
                }
                Ok(Value::parse_number(word).unwrap_or(Value::Word(word)))
            }
        }
    }

    fn word(&mut self) -> &'a str {
        self.consume(self.rest.find(ends_word).unwrap_or(self.rest.len()))
    }

    fn list(
        &mut self,
        opening_len: usize,
        end: char,
        depth: u32,
    ) -> Result<Vec<Value<'a>>, ReadError> {
        self.consume(opening_len);
        let mut values = Vec::new();
        loop {
            self.skip_whitespace(depth)?;
            if self.consume_if(end) {
                return Ok(values);
            }
            if self.rest.is_empty() {
                return self.error(text!("unclosed quote or bracket"));
            }
            values.push(self.value_at_depth(depth + 1)?);
        }
    }

    fn map(&mut self, depth: u32) -> Result<Value<'a>, ReadError> {
        self.consume(1);
        let mut pairs = Vec::new();
        loop {
            let line = self.line;
            self.skip_whitespace(depth)?;
            if self.consume_if('}') {
                return Ok(Value::Map(pairs));
            }
            if self.rest.is_empty() {
                return Err(ReadError::new(line, text!("unclosed quote or bracket"), self.rest));
            }
            // EDN allows a map as a key. However, if that map starts on a new line, it is probably
            // the next record, and the current record lacks its closing brace.
            if self.rest.starts_with('{') && (self.is_json || (depth == 0 && self.line > line)) {
                self.likely_unclosed.get_or_insert((line, self.rest));
            }
            let key = self.value_at_depth(depth + 1)?;
            if key.text().is_some() && self.consume_colon() && depth == 0 && pairs.is_empty() {
                self.is_json = true;
            }
            self.skip_whitespace(depth)?;
            if self.rest.starts_with('}') {
                return Err(ReadError::new(
                    self.line,
                    text!("a map key has no value"),
                    &key.to_display_string(),
                ));
            }
            pairs.push((key, self.value_at_depth(depth + 1)?));
        }
    }

    /// Consumes the colon after a JSON key. In EDN, a colon here starts a keyword instead.
    fn consume_colon(&mut self) -> bool {
        let whitespace = self.rest.len() - self.rest.trim_start().len();
        let Some(after) = self.rest[whitespace..].strip_prefix(':') else { return false };
        let constants = ["true", "false", "null"];
        let keyword = after.starts_with(|first: char| first.is_alphabetic() || first == '#')
            && !constants.iter().any(|constant| after.starts_with(constant));
        let is_separator = whitespace == 0 || !keyword;
        if is_separator {
            self.consume(whitespace + 1);
        }
        is_separator
    }

    fn text(&mut self) -> Result<Value<'a>, ReadError> {
        let start = self.rest;
        self.consume(1);
        let mut unescaped = Cow::Borrowed("");
        loop {
            let plain = self.rest.find(['"', '\\', '\n']).unwrap_or(self.rest.len());
            let plain = self.consume(plain);
            if unescaped.is_empty() {
                unescaped = Cow::Borrowed(plain);
            } else {
                unescaped.to_mut().push_str(plain);
            }
            if self.consume_if('"') {
                return Ok(Value::Text(unescaped));
            }
            if !self.is_json && self.rest.starts_with('\n') {
                self.likely_unclosed.get_or_insert((self.line, start));
                unescaped.to_mut().push_str(self.consume(1));
                continue;
            }
            let mut chars = self.rest.char_indices();
            let (Some((_, '\\')), Some((_, escaped))) = (chars.next(), chars.next()) else {
                return Err(ReadError::new(self.line, text!("unclosed quote or bracket"), start));
            };
            unescaped.to_mut().push(match escaped {
                'n' => '\n',
                't' => '\t',
                'r' => '\r',
                'b' => '\u{8}',
                'f' => '\u{c}',
                'u' => unicode_escape(&mut chars),
                other => other,
            });
            self.consume(chars.offset());
        }
    }
}

fn ends_word(ch: char) -> bool {
    ch.is_whitespace() || ",;()[]{}\"".contains(ch)
}

/// Decodes a `\u` escape: four hex digits, or two such escapes for a surrogate pair.
fn unicode_escape(chars: &mut std::str::CharIndices<'_>) -> char {
    let hex_digits = |chars: &mut std::str::CharIndices<'_>| {
        let digits = chars.as_str().get(..4)?;
        let number = u32::from_str_radix(digits, 16).ok()?;
        chars.nth(3);
        Some(number)
    };
    let number = match hex_digits(chars) {
        Some(high @ 0xD800..=0xDBFF) => {
            let mut ahead = chars.clone();
            let low = (ahead.next().map(|it| it.1) == Some('\\')
                && ahead.next().map(|it| it.1) == Some('u'))
            .then(|| hex_digits(&mut ahead))
            .flatten();
            match low {
                Some(low @ 0xDC00..=0xDFFF) => {
                    *chars = ahead;
                    Some(0x1_0000 + ((high - 0xD800) << 10) + (low - 0xDC00))
                }
                _ => None,
            }
        }
        other => other,
    };
    number.and_then(char::from_u32).unwrap_or(char::REPLACEMENT_CHARACTER)
}

/// Iterates over the top-level maps, which may be wrapped in a single list. Yields each map with
/// its starting line number.
pub(super) struct Records<'a> {
    reader: Reader<'a>,
    /// The closing bracket of the enclosing list.
    end: Option<char>,
    started: bool,
}

impl<'a> Records<'a> {
    pub(super) fn new(text: &'a str) -> Self {
        // Trim the end, so that errors at end of input refer to the last non-blank line.
        Self { reader: Reader::new(text.trim_end(), 1), end: None, started: false }
    }

    /// Returns true if the text starts with records. A leading bracket is not enough, because a log
    /// line can also start with one.
    pub(super) fn detect(text: &'a str) -> bool {
        let mut records = Self::new(text);
        let opening_result = records.begin().and_then(|()| records.reader.skip_whitespace(0));
        let reader = &mut records.reader;
        if reader.rest.starts_with('#') {
            reader.word();
        }
        let empty = records.end.is_some_and(|end| reader.rest.starts_with(end));
        opening_result.is_ok() && (empty || reader.rest.trim_start().starts_with('{'))
    }

    /// Consumes the opening bracket of the enclosing list, if there is one.
    fn begin(&mut self) -> Result<(), ReadError> {
        self.started = true;
        self.reader.skip_whitespace(0)?;
        // The enclosing list may have an EDN tag.
        let is_tag = |rest: &str| {
            rest.strip_prefix('#').is_some_and(|tag| tag.starts_with(char::is_alphabetic))
        };
        if is_tag(self.reader.rest) {
            self.reader.word();
            self.reader.skip_whitespace(0)?;
        }
        self.end = [('[', ']'), ('(', ')')]
            .into_iter()
            .find_map(|(opening, end)| self.reader.consume_if(opening).then_some(end));
        Ok(())
    }

    fn record(&mut self) -> Result<Option<(usize, Value<'a>)>, ReadError> {
        if !self.started {
            self.begin()?;
        }
        self.reader.skip_whitespace(0)?;
        if let Some(end) = self.end
            && self.reader.consume_if(end)
        {
            self.end = None;
            self.reader.skip_whitespace(0)?;
        }
        if self.reader.rest.is_empty() && self.end.is_none() {
            return Ok(None);
        }
        if self.reader.rest.is_empty() {
            return self.reader.error(text!("unclosed quote or bracket"));
        }
        let line = self.reader.line;
        Ok(Some((line, self.reader.value()?)))
    }
}

impl<'a> Iterator for Records<'a> {
    type Item = Result<(usize, Value<'a>), ReadError>;

    fn next(&mut self) -> Option<Self::Item> {
        self.record().transpose()
    }
}
