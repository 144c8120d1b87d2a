//! Derives the rows of a comparison from a scenario, under equal conditions.

use std::ops::Range;

use quorate_core::{AnyProtocol, CompactSort, Language, NodeId, Tick};
use quorate_scenario::{
    LinkUse, Scenario, Sites, condition_words, end_time, inherited_setup, setting_words,
    usable_link,
};
use quorate_simulator::{Action, Costs, Probe, Setup, Timestamp};

use crate::Figure;
use crate::comparable::check;
use crate::defaults::{add_leader, add_probe, use_common_transport};
use crate::timeouts::{TimeoutFit, fit_timeouts};

/// One scenario, run with several protocols or settings.
#[derive(Clone, PartialEq, Debug)]
pub struct Comparison {
    /// The rows. There is at least one.
    pub rows: Vec<Row>,
}

/// One protocol with its settings.
#[derive(Clone, PartialEq, Debug)]
pub struct Row {
    /// A single run, with a probe and an end.
    pub scenario: Scenario,
    /// How its timeouts were adapted to the network.
    pub fit: TimeoutFit,
    /// What follows the protocol's title in the row's name.
    pub(crate) distinction: Vec<String>,
    /// The parameters and bugs that the scenario sets for all rows of this protocol.
    pub(crate) settings: Vec<String>,
}

/// The clients that share a lane and its figures: those of a site, or one client without a site.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Region {
    /// The name of the site, or of the client.
    pub name: String,
    /// True for a site.
    pub is_site: bool,
    /// The clients.
    pub clients: Vec<NodeId>,
}

/// A [`Region`] that is a site.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Site {
    /// Its name.
    pub name: String,
    /// Its index among the row's regions.
    pub index: usize,
}

/// The clients for whom a picture shows one value of a figure.
pub(crate) struct Scope {
    /// Empty for all clients.
    pub(crate) name: String,
    pub(crate) region: Option<usize>,
}

impl Comparison {
    /// Compares the protocols that the scenario lists with `vs`. If it lists none, compares its
    /// protocol with the others among `defaults`.
    ///
    /// # Errors
    /// Explains why the scenario cannot be compared.
    pub fn new(
        scenario: &Scenario,
        defaults: &[&'static dyn AnyProtocol],
        language: Language,
    ) -> Result<Self, String> {
        let mut setups = Vec::from_iter(scenario.setups().copied());
        if let [first] = setups[..] {
            let others =
                defaults.iter().filter(|other| other.meta().id != first.protocol.meta().id);
            setups.extend(others.map(|protocol| inherited_setup(&first, *protocol)));
        }
        for setup in &mut setups {
            // The probe replaces the generated workload, and has keys of its own.
            setup.workload = 0;
            setup.keys = 1;
            use_common_transport(setup, &scenario.actions);
            check(scenario, setup, language)?;
        }

        let fitted = fit_timeouts(&setups, &scenario.actions);
        // All rows share the actions, so the probe waits for the row that starts most slowly.
        let largest_timeout_factor =
            fitted.iter().filter_map(|(_, fit)| fit.factor()).max().unwrap_or(1);
        let end = end_time(scenario);
        let mut actions = scenario.actions.clone();
        add_probe(&mut actions, end.tick, largest_timeout_factor, language)?;
        add_leader(&mut actions, &setups);

        let mut rows = Vec::new();
        for (given, (fitted_setup, fit)) in setups.iter().zip(fitted) {
            let mut run = Scenario {
                actions: actions.clone(),
                end: Some(end),
                ..Scenario::new(fitted_setup)
            };
            run.title.clone_from(&scenario.title);
            run.forget_typed_settings();
            // A name shows what the scenario asked for, and not the fitted timeouts.
            let (settings, own_settings) = split_settings(given, &setups);
            let distinction = [own_conditions(given, &setups), own_settings].concat();
            rows.push(Row { scenario: run, fit, distinction, settings });
        }
        number_equal_names(&mut rows);
        Ok(Self { rows })
    }

    /// The first row's scenario. Its actions, end and title are those of every row.
    #[must_use]
    pub fn scenario(&self) -> &Scenario {
        &self.rows[0].scenario
    }
}

/// A row's value of each condition on which any two rows differ, such as `nodes=3`.
fn own_conditions(row: &Setup, all: &[Setup]) -> Vec<String> {
    let mut words = condition_words(row);
    let all = Vec::from_iter(all.iter().map(condition_words));
    words.retain(|word| all.iter().any(|other| !other.contains(word)));
    words
}

/// Splits a row's settings into those that all rows of its protocol share, and its own.
fn split_settings(row: &Setup, all: &[Setup]) -> (Vec<String>, Vec<String>) {
    let siblings = all.iter().filter(|other| other.protocol.meta().id == row.protocol.meta().id);
    let siblings = Vec::from_iter(siblings.map(setting_words));
    let is_shared = |word: &String| siblings.iter().all(|words| words.contains(word));
    let (mut shared, own): (Vec<_>, _) = setting_words(row).into_iter().partition(is_shared);
    // Every row states its transport anyway.
    shared.retain(|word| !word.starts_with("transport="));
    (shared, own)
}

fn number_equal_names(rows: &mut [Row]) {
    let names = Vec::from_iter(rows.iter().map(|row| row.name(Language::English)));
    for (index, row) in rows.iter_mut().enumerate() {
        let count =
            |names: &[String], name: &String| names.iter().filter(|other| *other == name).count();
        if count(&names, &names[index]) > 1 {
            row.distinction.push(format!("({})", count(&names[..=index], &names[index])));
        }
    }
}

impl Row {
    /// The protocol's title, and whatever tells the row from the others, as a script spells it.
    #[must_use]
    pub fn name(&self, language: Language) -> String {
        let title = self.scenario.setup.protocol.meta().title.as_str(language);
        self.distinction.iter().fold(title.to_owned(), |name, word| format!("{name} {word}"))
    }

    /// The sites of its scenario.
    #[must_use]
    pub fn sites(&self) -> Sites {
        Sites::new(&self.scenario.setup, &self.scenario.actions)
    }

    /// Its clients by region. The sites come first, so that they have the same index in every row.
    #[must_use]
    pub fn regions(&self) -> Vec<Region> {
        let sites = self.sites();
        let mut regions: Vec<Region> = Vec::new();
        for client in (0..self.scenario.setup.clients).map(NodeId::client) {
            let site = sites.site_of(client);
            match regions.iter_mut().find(|region| Some(&*region.name) == site) {
                Some(region) => region.clients.push(client),
                None => regions.push(Region {
                    name: site.map_or_else(|| client.to_string(), str::to_owned),
                    is_site: site.is_some(),
                    clients: vec![client],
                }),
            }
        }
        regions.compact_sort_by_key(|region| !region.is_site);
        regions
    }

    /// The sites that have figures of their own.
    #[must_use]
    pub fn sites_with_clients(&self) -> Vec<Site> {
        let sites = self.regions().into_iter().enumerate().filter(|(_, region)| region.is_site);
        sites.map(|(index, region)| Site { name: region.name, index }).collect()
    }

    /// Each region, if the row has sites and they have the figure. Otherwise, all clients together.
    pub(crate) fn scopes(&self, figure: Figure) -> Vec<Scope> {
        let regions = self.regions();
        if !Figure::BY_REGION.contains(&figure) || !regions.iter().any(|region| region.is_site) {
            return vec![Scope { name: String::new(), region: None }];
        }
        let scope =
            |(index, region): (usize, Region)| Scope { name: region.name, region: Some(index) };
        regions.into_iter().enumerate().map(scope).collect()
    }

    /// The last probe, and the period in which its requests arrive.
    pub(crate) fn last_probe(&self) -> (Probe, Range<Tick>) {
        let mut stop = end_time(&self.scenario).tick;
        for scheduled in self.scenario.actions.iter().rev() {
            match scheduled.action {
                Action::Probe(Some(probe)) if scheduled.at.tick < end_time(&self.scenario).tick => {
                    return (probe, scheduled.at.tick..stop);
                }
                Action::Probe(_) => stop = stop.min(scheduled.at.tick),
                _ => {}
            }
        }
        unreachable!("every row has a probe before its end")
    }

    /// The costs of its scenario, if it has any.
    #[must_use]
    pub fn costs(&self) -> Option<Costs> {
        self.scenario.actions.iter().find_map(|scheduled| match scheduled.action {
            Action::Cost(costs) => Some(costs),
            _ => None,
        })
    }

    /// The same row with another seed.
    pub(crate) fn with_seed(&self, seed: u64) -> Self {
        let mut row = self.clone();
        row.scenario.setup.seed = seed;
        row
    }

    /// A link to the row's run that opens just after `time`, or at its end. Returns `None` if the
    /// scenario is too long for a link.
    #[must_use]
    pub fn link(&self, time: Option<Tick>) -> Option<String> {
        let end = time.map(|time| Timestamp::at(time.saturating_add(1)));
        let end = [end, self.scenario.end].into_iter().flatten().min();
        usable_link(&Scenario { end, ..self.scenario.clone() }, LinkUse::Replay).ok()
    }
}
