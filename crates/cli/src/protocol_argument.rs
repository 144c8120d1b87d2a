//! The argument that names the protocol of a randomized test.

use std::ffi::OsStr;
use std::path::Path;

use clap::builder::{PossibleValue, PossibleValuesParser, TypedValueParser};
use clap::{Arg, Command};
use quorate_core::tr;
use quorate_simulator::Setup;

use crate::arguments::GlobalOptions;
use crate::custom::EXTENSION;
use crate::language::language;
use crate::out::warning;
use crate::{CliError, counts, input, protocols};

/// The protocol under test.
#[derive(Clone)]
pub(crate) enum ProtocolArgument {
    /// The ID of a built-in protocol or a scripted topic.
    BuiltIn(String),
    /// A Rhai source file, or a scenario with an embedded custom protocol.
    Custom(String),
}

impl ProtocolArgument {
    /// Returns the setup from which random runs are generated. If the argument is a scenario, its
    /// settings are used and its actions are ignored. A lab supplies its own settings.
    pub(crate) fn setup(
        &self,
        lab: Option<&str>,
        globals: &GlobalOptions,
    ) -> Result<Setup, CliError> {
        match (self, lab) {
            (Self::BuiltIn(_), Some(_)) => Err(CliError::new(tr!(
                language(),
                "--lab requires a file with your solution, not a built-in protocol"
            ))),
            (Self::Custom(path), Some(lab)) => Ok(Setup::new(input::lab_solution(lab, path)?, 0)),
            (Self::BuiltIn(id), None) => Ok(Setup::new(protocols::load(id)?, 0)),
            (Self::Custom(argument), None) => {
                let scenario = input::require_single_run(input::scenario(argument, globals)?)?;
                if !scenario.actions.is_empty() {
                    let actions = counts::actions(scenario.actions.len());
                    warning(&tr!(
                        language(),
                        "the scenario's schedule ({actions}) is ignored, because each seed \
                         generates its own; use “quorate run” to check that schedule"
                    ));
                }
                Ok(Setup { seed: 0, ..scenario.setup })
            }
        }
    }
}

/// Parses a [`ProtocolArgument`]. Help and completions list the built-in protocols.
#[derive(Clone)]
pub(crate) struct ProtocolParser;

impl TypedValueParser for ProtocolParser {
    type Value = ProtocolArgument;

    fn parse_ref(
        &self,
        command: &Command,
        argument: Option<&Arg>,
        value: &OsStr,
    ) -> Result<ProtocolArgument, clap::Error> {
        let text = value.to_string_lossy();
        if protocols::exists(&text) {
            return Ok(ProtocolArgument::BuiltIn(text.into_owned()));
        }
        let is_file = text == "-" || text.ends_with(EXTENSION) || Path::new(value).is_file();
        if !is_file && !protocols::runs_rhai(&text) {
            PossibleValuesParser::new(protocols::ids()).parse_ref(command, argument, value)?;
        }
        Ok(ProtocolArgument::Custom(text.into_owned()))
    }

    fn possible_values(&self) -> Option<Box<dyn Iterator<Item = PossibleValue> + '_>> {
        Some(Box::new(protocols::possible_values()))
    }
}
