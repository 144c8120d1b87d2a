//! Loads the checks, scenarios and records of a real system.

use std::collections::BTreeMap;
use std::fs;
use std::sync::OnceLock;

use quorate_catalog::PROTOCOLS;
use quorate_core::time::SECOND;
use quorate_scenario::{Scenario, decode};
use quorate_tests::repository;
use serde::Deserialize;

use super::measure::Query;
use super::timeline::{Timeline, simulate};

pub(super) const DIRECTORY: &str = "tests/real_systems";
pub(super) const SEEDS: u64 = 20;

/// A string in English and Chinese.
pub(super) type Translations = [String; 2];

/// A file in `checks`.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct System {
    pub name: String,
    /// The example whose settings the scenarios use.
    pub example: String,
    /// How the real servers are configured.
    pub configuration: Translations,
    /// The paths of the reference page, relative to the repository root.
    pub pages: Translations,
    #[serde(rename = "case")]
    pub cases: Vec<Case>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Case {
    /// The file name of the scenario and of its record, without the extension.
    pub id: String,
    pub title: Translations,
    #[serde(rename = "check")]
    pub checks: Vec<Check>,
    #[serde(skip)]
    simulated_runs: OnceLock<Vec<Timeline>>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Check {
    pub label: Translations,
    pub query: Query,
    /// The reason why Quorate's result differs, if it does.
    pub difference: Option<Translations>,
}

/// A file in `records`.
#[derive(Deserialize)]
pub(super) struct Record {
    /// The version of the Debian package.
    pub version: String,
    /// The settings that the recorder applies to the servers. `None` if the script omits one.
    pub settings: BTreeMap<String, Option<String>>,
    /// The values of the script's `# recorder:` comments.
    pub options: Vec<String>,
    pub schedule: Vec<String>,
    pub runs: Vec<Timeline>,
}

impl System {
    pub(super) fn load(protocol: &str) -> Self {
        let path = format!("checks/{protocol}.toml");
        toml::from_str(&read(&path)).unwrap_or_else(|error| panic!("{path}: {error}"))
    }
}

impl Case {
    pub(super) fn script(&self) -> String {
        read(&format!("scenarios/{}.script", self.id))
    }

    pub(super) fn record(&self) -> Record {
        let path = format!("records/{}.json", self.id);
        serde_json::from_str(&read(&path)).unwrap_or_else(|error| panic!("{path}: {error}"))
    }

    pub(super) fn simulated_runs(&self) -> &[Timeline] {
        self.simulated_runs.get_or_init(|| simulate_seeds(&self.script()))
    }
}

impl Check {
    /// Describes the problem if the runs differ without a declared difference, or agree despite it.
    pub(super) fn error(&self, real: &[Timeline], simulated: &[Timeline]) -> Option<String> {
        let real = self.query.sample(real);
        let simulated = self.query.sample(simulated);
        let problem = match (real.agrees_with(&simulated, self.query.measure), &self.difference) {
            (false, None) => "undeclared difference",
            (true, Some(_)) => "the declared difference has disappeared",
            _ => return None,
        };
        Some(format!("{}: {problem}\n  real:    {real:?}\n  Quorate: {simulated:?}", self.label[0]))
    }
}

pub(super) fn parse(script: &str) -> Scenario {
    decode(script, PROTOCOLS).unwrap_or_else(|error| panic!("{error:?}\n{script}")).scenario
}

pub(super) fn simulate_seeds(script: &str) -> Vec<Timeline> {
    let scenario = parse(script);
    (0..SEEDS).map(|seed| simulate(&scenario, seed, seed * SECOND / SEEDS)).collect()
}

fn read(path: &str) -> String {
    let path = repository().join(DIRECTORY).join(path);
    fs::read_to_string(&path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}
