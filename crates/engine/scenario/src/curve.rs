//! Curves: scripts that start with `vary`, and describe one comparison for each of its values.
//!
//! A variable exists only in the text. Each *point* is the script with every `$name` replaced, and
//! the ordinary parser reads it. So a curve can vary anything, and needs no grammar of its own.

use std::ops::Range;

use quorate_core::{AnyProtocol, Phrase, Text, phrase, text};

use crate::address::typed_text;
use crate::custom::Sections;
use crate::error::{BoxedError, ParseWarning, Position, ScenarioError};
use crate::error_detail::ErrorDetail;
use crate::limits::{
    EXPANDED_LINK_CHARACTERS_MAX, LINK_CHARACTERS_MAX, PLOTS_MAX, POINTS_MAX, VALUE_CHARACTERS_MAX,
    VARIABLES_MAX,
};
use crate::read::FORMAT_NAME;
use crate::token::{Token, parse_title_line};
use crate::typography::{is_blank, plain};
use crate::{
    Decoded, LinkUse, NoLink, Scenario, compressed, decode_comparison, readable_script, usable_link,
};

const VARY: &str = "vary";
const WITH: &str = "with";
const PLOT: &str = "plot";

/// The script of a curve, with its points. A plain comparison has one point, and no variables.
#[derive(Clone, PartialEq, Debug)]
pub struct CurveScript {
    /// A curve's own text, or the readable script of a plain comparison.
    pub script: String,
    /// The variable of `vary`, and then those of `with`.
    pub variables: Vec<Variable>,
    /// The figures that `plot` names.
    pub plot: Vec<String>,
    /// The scenario for each value. There is at least one, and all have equally many runs.
    pub points: Vec<Scenario>,
    /// Warnings about input that was ignored.
    pub warnings: Vec<ParseWarning>,
}

/// A name with a value for each point.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Variable {
    /// The name, without `$`.
    pub name: String,
    /// The values, as typed.
    pub values: Vec<String>,
}

/// True if a script, a link or a URL is meant to be a curve. It may still be invalid.
#[must_use]
pub fn is_curve(input: &str) -> bool {
    typed_text(input).is_some_and(|text| has_curve_line(&text))
}

pub(crate) fn is_curve_keyword(word: &str) -> bool {
    [VARY, WITH, PLOT].contains(&word)
}

/// True if any line before the Rhai code starts with a curve's keyword.
pub(crate) fn has_curve_line(text: &str) -> bool {
    let mut lines = scenario_section(text).split(['\n', '\r']);
    lines.any(|line| {
        line.split(is_blank).find(|word| !word.is_empty()).is_some_and(is_curve_keyword)
    })
}

fn scenario_section(text: &str) -> &str {
    Sections::split(text).map_or(text, |sections| sections.scenario)
}

/// Splits a curve into its scenario and the rest, which starts at the marker of any Rhai code.
fn split_code(text: &str) -> (&str, &str) {
    let scenario = scenario_section(text);
    // The scenario is a prefix unless the text is only Rhai code, which is not a valid curve.
    (scenario, text.strip_prefix(scenario).unwrap_or_default())
}

impl CurveScript {
    /// Parses a curve or a plain comparison from a script, a link, or a URL that contains a link.
    ///
    /// # Errors
    /// Returns the first parse error. One that concerns a point names its value.
    pub fn decode(
        input: &str,
        protocols: &[&'static dyn AnyProtocol],
    ) -> Result<Self, ScenarioError> {
        let Some(text) = typed_text(input).filter(|text| has_curve_line(text)) else {
            let Decoded { scenario, warnings } = decode_comparison(input, protocols)?;
            return Ok(Self { warnings, ..Self::from(scenario) });
        };
        if text.trim().contains(['\n', '\r']) {
            return Self::read(&text, protocols).map_err(|error| *error);
        }
        // The lines of the rewritten text are not those that the user sees.
        let lines = Vec::from_iter(text.split('~').map(str::trim)).join("\n");
        Self::read(&lines, protocols)
            .map_err(|error| ScenarioError { position: Position::EntireInput, ..*error })
    }

    fn read(text: &str, protocols: &[&'static dyn AnyProtocol]) -> Result<Self, BoxedError> {
        // However a file was saved, it gets the same link.
        let text = text.trim_start_matches('\u{feff}').replace("\r\n", "\n").replace('\r', "\n");
        let (typed, code) = split_code(&text);
        let typed = plain(typed);
        let template = Template::read(&typed)?;

        let mut curve = Self {
            script: format!("{}\n{code}", typed.trim_end()),
            variables: template.variables.clone(),
            plot: template.plot.clone(),
            points: Vec::new(),
            warnings: Vec::new(),
        };
        let varied = template.varied();
        for (point, value) in varied.values.iter().enumerate() {
            let at_point = |mut error: BoxedError| {
                error.position = template.typed_position(error.position, point);
                error.problem.name_point(format!("{} = {value}", varied.name));
                error
            };
            let decoded = decode_comparison(&(template.expand(point) + code), protocols);
            let decoded = decoded.map_err(|error| at_point(Box::new(error)))?;
            curve.check_point(&decoded.scenario).map_err(at_point)?;
            curve.points.push(decoded.scenario);
            for mut warning in decoded.warnings {
                warning.position = template.typed_position(warning.position, point);
                if !curve.warnings.contains(&warning) {
                    curve.warnings.push(warning);
                }
            }
        }
        Ok(curve)
    }

    fn check_point(&self, scenario: &Scenario) -> Result<(), BoxedError> {
        let rows = scenario.setups().count();
        let help = if scenario.has_lesson() {
            text!("remove the lesson steps, which cannot follow several runs")
        } else if self.points.iter().any(|other| other.setups().count() != rows) {
            text!("give every point the same number of rows")
        } else {
            return Ok(());
        };
        Err(ScenarioError::missing(
            Position::EntireInput,
            ErrorDetail::without_input(phrase!("invalid curve"), help),
        ))
    }

    /// Gives a built-in script, which has no title of its own, one in the user's language.
    pub fn set_title(&mut self, title: &str) {
        self.script.insert_str(0, &format!("title {title}\n"));
        for point in &mut self.points {
            point.title = Some(title.to_owned());
        }
    }

    /// Returns a link that opens it. A curve's link is its compressed script.
    ///
    /// # Errors
    /// Fails if the script exceeds a limit, or needs a codec that is not installed.
    pub fn link(&self) -> Result<String, NoLink> {
        if self.variables.is_empty() {
            return usable_link(&self.points[0], LinkUse::Share);
        }
        if self.script.len() > EXPANDED_LINK_CHARACTERS_MAX {
            return Err(NoLink::TooLongToCompress(self.script.len()));
        }
        match compressed::write(&self.script) {
            None => Err(NoLink::NeedsCodec),
            Some(link) if link.len() > LINK_CHARACTERS_MAX => Err(NoLink::TooLong(link.len())),
            Some(link) => Ok(link),
        }
    }
}

impl From<Scenario> for CurveScript {
    fn from(scenario: Scenario) -> Self {
        Self {
            script: readable_script(&scenario),
            variables: Vec::new(),
            plot: Vec::new(),
            points: vec![scenario],
            warnings: Vec::new(),
        }
    }
}

/// A script whose curve lines have been read.
#[derive(Default)]
struct Template<'a> {
    /// There is at least one.
    variables: Vec<Variable>,
    /// The name of each variable, where it is declared.
    declarations: Vec<Token<'a>>,
    plot: Vec<String>,
    /// Every line. The curve lines are empty, so that the others keep their numbers.
    lines: Vec<Line<'a>>,
}

#[derive(Default)]
struct Line<'a> {
    text: &'a str,
    uses: Vec<Use>,
}

/// One `$name`.
struct Use {
    bytes: Range<usize>,
    variable: usize,
}

impl<'a> Template<'a> {
    fn read(script: &'a str) -> Result<Self, BoxedError> {
        let mut template = Self::default();
        let mut has_protocol = false;
        for (number, text) in script.lines().enumerate() {
            let code = match parse_title_line(text) {
                Some(_) => "",
                None => text.split('#').next().unwrap_or_default(),
            };
            match &words(code, number)[..] {
                [keyword, ..] if is_curve_keyword(keyword.text) && has_protocol => {
                    return Err(invalid(*keyword, text!("move this line above the protocol")));
                }
                [keyword, arguments @ ..] if is_curve_keyword(keyword.text) => {
                    template.read_curve_line(*keyword, arguments)?;
                    template.lines.push(Line::default());
                }
                words => {
                    let is_version = words.len() == 2 && words[0].text == FORMAT_NAME;
                    has_protocol |= !words.is_empty() && !is_version;
                    template.lines.push(Line { text, uses: template.find_uses(code, number)? });
                }
            }
        }
        template.check_variables_are_used()?;
        Ok(template)
    }

    /// The variable of `vary`, whose values name the points.
    fn varied(&self) -> &Variable {
        &self.variables[0]
    }

    fn read_curve_line(
        &mut self,
        keyword: Token<'a>,
        arguments: &[Token<'a>],
    ) -> Result<(), BoxedError> {
        let reject = |help| Err(invalid(keyword, help));
        if keyword.text == VARY && !self.variables.is_empty() {
            return reject(text!(
                "a curve has one “vary”; use “with” for values that change together"
            ));
        }
        if keyword.text == WITH && self.variables.is_empty() {
            return reject(text!("write a “vary” line above it"));
        }
        if keyword.text == PLOT {
            if !self.plot.is_empty() || !(1..=PLOTS_MAX).contains(&arguments.len()) {
                return reject(text!(
                    "name 1 to {max} figures in one line, as in “plot write_p50”",
                    max = PLOTS_MAX
                ));
            }
            self.plot = arguments.iter().map(|figure| figure.text.to_owned()).collect();
            return Ok(());
        }

        // Both `vary` and `with` declare a variable.
        if self.variables.len() == VARIABLES_MAX {
            return reject(text!("use at most {max} variables", max = VARIABLES_MAX));
        }
        let [name, values @ ..] = arguments else {
            return reject(text!("write a name and its values, as in “vary n 3 5 7”"));
        };
        self.declare(*name, values)
    }

    fn declare(&mut self, name: Token<'a>, values: &[Token<'a>]) -> Result<(), BoxedError> {
        let invalid_variable = |help| Err(error(name, phrase!("variable"), help));
        if !name.text.bytes().all(|byte| byte.is_ascii_lowercase()) {
            return invalid_variable(text!("use lowercase letters, as in “vary n 3 5 7”"));
        }
        if self.variables.iter().any(|variable| variable.name == name.text) {
            return invalid_variable(text!("another variable already has this name"));
        }
        match self.variables.first().map(|varied| varied.values.len()) {
            None if !(2..=POINTS_MAX).contains(&values.len()) => {
                return invalid_variable(text!("give it 2 to {max} values", max = POINTS_MAX));
            }
            Some(points) if points != values.len() => {
                return invalid_variable(text!("give it {points} values, as many as “vary” has"));
            }
            _ => {}
        }

        for (index, value) in values.iter().enumerate() {
            let is_repeated = values[..index].iter().any(|earlier| earlier.text == value.text);
            let help = if !is_value(value.text) {
                text!(
                    "use one word of up to {max} characters, and separate values with spaces",
                    max = VALUE_CHARACTERS_MAX
                )
            } else if is_repeated && self.variables.is_empty() {
                text!("the values of “vary” name the points, so they must differ")
            } else {
                continue;
            };
            return Err(error(*value, phrase!("value" as scenario), help));
        }
        let values = values.iter().map(|value| value.text.to_owned()).collect();
        self.variables.push(Variable { name: name.text.to_owned(), values });
        self.declarations.push(name);
        Ok(())
    }

    fn find_uses(&self, code: &str, line: usize) -> Result<Vec<Use>, BoxedError> {
        let mut uses = Vec::new();
        for (start, _) in code.match_indices('$') {
            let letters = code[start + 1..].bytes().take_while(u8::is_ascii_lowercase).count();
            let bytes = start..start + 1 + letters;
            let name = &code[start + 1..bytes.end];
            let Some(variable) = self.variables.iter().position(|known| known.name == name) else {
                let help = text!("declare it with “vary” or “with”");
                let problem = ErrorDetail::unknown(phrase!("variable"), help);
                return Err(ScenarioError::at(token(code, bytes, line), problem));
            };
            uses.push(Use { bytes, variable });
        }
        Ok(uses)
    }

    fn check_variables_are_used(&self) -> Result<(), BoxedError> {
        if self.variables.is_empty() {
            let help = text!("write a “vary” line above the protocol, as in “vary n 3 5 7”");
            let problem = ErrorDetail::without_input(phrase!("invalid curve"), help);
            return Err(ScenarioError::missing(Position::EntireInput, problem));
        }
        // The values of `vary` may be mere labels for those of `with`.
        let labels = usize::from(self.variables.len() > 1);
        for (variable, name) in self.declarations.iter().enumerate().skip(labels) {
            let mut uses = self.lines.iter().flat_map(|line| &line.uses);
            if !uses.any(|used| used.variable == variable) {
                let help = text!("write it with a $ where its values belong, as in “nodes=$n”");
                let problem = ErrorDetail::with_input(phrase!("unused variable"), help);
                return Err(ScenarioError::at(*name, problem));
            }
        }
        Ok(())
    }

    /// The script of one point.
    fn expand(&self, point: usize) -> String {
        let mut script = String::new();
        for line in &self.lines {
            let mut copied = 0;
            for Use { bytes, variable } in &line.uses {
                script += &line.text[copied..bytes.start];
                script += &self.variables[*variable].values[point];
                copied = bytes.end;
            }
            script += &line.text[copied..];
            script.push('\n');
        }
        script
    }

    /// Converts a position in a point's script to the position in the typed one.
    fn typed_position(&self, position: Position, point: usize) -> Position {
        // The parser takes a script with one nonempty line for a link, and counts from its start.
        let Position::Line { line, column } = position else { return Position::EntireInput };
        let Some(typed) = self.lines.get(line as usize - 1) else { return position };
        let mut column = column as usize - 1;
        for Use { bytes, variable } in &typed.uses {
            let start = typed.text[..bytes.start].chars().count();
            let value_length = self.variables[*variable].values[point].chars().count();
            if column < start + value_length {
                column = column.min(start);
                break;
            }
            column = column + bytes.len() - value_length;
        }
        Position::Line { line, column: column as u32 + 1 }
    }
}

/// True for one word of a script. Such a value is also safe in a terminal, a table and a formula.
fn is_value(word: &str) -> bool {
    word.starts_with(char::is_alphanumeric)
        && word.chars().all(|character| character.is_alphanumeric() || ".%-_=".contains(character))
        && word.chars().count() <= VALUE_CHARACTERS_MAX
}

/// The first words of a line: one more than any curve line can have. Unlike the tokenizer, this
/// keeps a value such as `0.5` whole.
fn words(code: &str, line: usize) -> Vec<Token<'_>> {
    let mut words = Vec::new();
    let mut start = 0;
    for piece in code.split_inclusive(is_blank) {
        let length = piece.trim_end_matches(is_blank).len();
        if length > 0 && words.len() < POINTS_MAX + 3 {
            words.push(token(code, start..start + length, line));
        }
        start += piece.len();
    }
    words
}

fn token(code: &str, bytes: Range<usize>, line: usize) -> Token<'_> {
    let column = code[..bytes.start].chars().count() + 1;
    Token { text: &code[bytes], position: Position::new(line, column, false) }
}

fn error(token: Token<'_>, noun: &'static Phrase<0>, help: Text) -> BoxedError {
    ScenarioError::at(token, ErrorDetail::invalid(noun, help))
}

fn invalid(keyword: Token<'_>, help: Text) -> BoxedError {
    error(keyword, phrase!("curve line"), help)
}
