//! The variables that the form offers.

use quorate_comparison::Figure;
use quorate_core::{Language, Phrase, Tick, phrase, tr};
use quorate_scenario::Variable;
use quorate_scenario::limits::{NODES_MAX, POINTS_MAX, RATE_MAX};

use crate::design::Design;
use crate::fault::LEAD_TIME;
use crate::name::NUMBER_WORDS;
use crate::rows::{Row, Setting};
use crate::values::{read_integer, read_percentage};
use crate::{Fault, FaultKind, Field, Refusal, set_in_script};

/// The parameters of the shortest and the longest election timeout. The longest is twice as long.
const ELECTION_MIN: &str = "electionmin";
const ELECTION_MAX: &str = "electionmax";
const LONGEST: &str = "longest";

/// What differs between the points.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Vary {
    /// There is one point.
    Nothing,
    /// The leader is in each region in turn.
    Leader,
    /// The replicas are spread over the first region, the first two, and so on.
    Replicas,
    /// Each region in turn loses its replicas for good, and keeps its clients.
    LostRegion,
    /// The nodes are dealt to the regions in turn.
    Nodes,
    /// The requests per second.
    Rate,
    /// The share of lost messages.
    Loss,
    /// The shortest election timeout of every row that has one.
    ElectionTimeout,
}

impl Vary {
    /// All choices.
    pub const ALL: [Self; 8] = [
        Self::Nothing,
        Self::Leader,
        Self::Replicas,
        Self::LostRegion,
        Self::Nodes,
        Self::Rate,
        Self::Loss,
        Self::ElectionTimeout,
    ];

    /// Its name in the form.
    #[must_use]
    pub const fn label(self) -> &'static Phrase<0> {
        match self {
            Self::Nothing => phrase!("Nothing" as vary),
            Self::Leader => phrase!("Leader's region" as vary),
            Self::Replicas => phrase!("Replicas' regions" as vary),
            Self::LostRegion => phrase!("Lost region" as vary),
            Self::Nodes => phrase!("Number of nodes" as vary),
            Self::Rate => phrase!("Request rate" as vary),
            Self::Loss => phrase!("Message loss" as vary),
            Self::ElectionTimeout => phrase!("Election timeout" as vary),
        }
    }

    /// The name of its variable.
    const fn name(self) -> &'static str {
        match self {
            Self::Nothing => "",
            Self::Leader => "site",
            Self::Replicas => "regions",
            Self::LostRegion => "lost",
            Self::Nodes => "n",
            Self::Rate => "rate",
            Self::Loss => "loss",
            Self::ElectionTimeout => "timeout",
        }
    }

    /// The values with which it starts. There are none if they follow from the regions.
    pub(crate) const fn first_values(self) -> &'static str {
        match self {
            Self::Nothing | Self::Leader | Self::Replicas | Self::LostRegion => "",
            Self::Nodes => "3 5 7",
            Self::Rate => "250 500 1000 2000 4000",
            Self::Loss => "0% 1% 5% 10%",
            Self::ElectionTimeout => "150 300 600 1200 2400",
        }
    }

    const fn first_plot(self) -> &'static [Figure] {
        match self {
            Self::Nothing => &[],
            Self::Leader => &[Figure::WriteP50],
            Self::Replicas => &[Figure::WriteP50, Figure::ReadP50],
            Self::LostRegion => &[Figure::WriteStall],
            Self::Nodes => &[Figure::WriteP50, Figure::MessagesPerRequest],
            Self::Rate => &[Figure::WriteP50, Figure::Throughput, Figure::Load],
            Self::Loss => &[Figure::WriteP50, Figure::WriteStall],
            Self::ElectionTimeout => &[Figure::LeaderChanges, Figure::WriteStall],
        }
    }

    /// The only choice that could have written a script with this first variable.
    pub(crate) fn guess(script: &str, variable: &str) -> Self {
        let uses = [
            (Self::Leader, "leader "),
            (Self::LostRegion, "crash "),
            (Self::Nodes, "nodes="),
            (Self::Rate, "rate "),
            (Self::Loss, "net loss "),
            (Self::ElectionTimeout, "electionmin="),
        ];
        let found =
            uses.iter().find(|(_, before)| script.contains(&format!("{before}${variable}")));
        found.map_or(Self::Replicas, |(vary, _)| *vary)
    }
}

impl Row {
    fn has_election_timeout(&self) -> bool {
        self.parameter(ELECTION_MIN).and(self.parameter(ELECTION_MAX)).is_some()
    }

    pub(crate) fn is_election_timeout(&self, index: usize) -> bool {
        [ELECTION_MIN, ELECTION_MAX].iter().any(|id| self.parameter(id) == Some(index))
    }
}

impl Design {
    pub(crate) fn can_vary(&self, vary: Vary) -> bool {
        let has_regions = self.placement.value().is_some() && self.regions.len() > 1;
        let has_leaders = self
            .rows
            .iter()
            .any(|row| row.setup.protocol.meta().roles.iter().any(|role| role.has_crown));
        match vary {
            Vary::Nothing => true,
            Vary::Leader => has_regions && has_leaders && self.leader.value().is_some(),
            Vary::Replicas => has_regions && self.regions.len() < NUMBER_WORDS.len(),
            Vary::LostRegion => {
                has_regions && self.fault.value().is_some() && self.requests.value().is_some()
            }
            Vary::Nodes => self.placement.value().is_some(),
            Vary::Rate => self.requests.value().is_some(),
            Vary::Loss => self.fault.value().is_some(),
            Vary::ElectionTimeout => self.rows.iter().any(Row::has_election_timeout),
        }
    }

    /// After a refusal, the design is half changed, and must be discarded.
    pub(crate) fn set_vary(&mut self, vary: Vary, language: Language) -> Result<(), Refusal> {
        let old = std::mem::replace(self.vary.edit(language)?, vary);
        if old == vary {
            return Ok(());
        }
        self.clear_varied(old);
        match vary {
            // A fault can depose the leader, whose point would then show its successor's latency.
            Vary::Leader if self.fault.value().is_some() => self.fault = Field::Value(None),
            Vary::LostRegion => self.vary_fault(FaultKind::Crash, LEAD_TIME, language)?,
            Vary::Loss => self.vary_fault(FaultKind::Loss, 0, language)?,
            Vary::Rate => self.prepare_load_test(language)?,
            _ => {}
        }

        self.values = vary.first_values().split_whitespace().map(str::to_owned).collect();
        let has_reads =
            self.requests.value().is_none_or(|requests| requests.probe.reads.per_mille() > 0);
        let has_costs = self.has_costs();
        self.plot = vary.first_plot().to_vec();
        self.plot.retain(|figure| has_reads || *figure != Figure::ReadP50);
        self.plot.retain(|figure| has_costs || !figure.needs_cost());
        Ok(())
    }

    /// Removes what only the variable had set.
    fn clear_varied(&mut self, vary: Vary) {
        match vary {
            Vary::LostRegion | Vary::Loss => self.fault = Field::Value(None),
            Vary::ElectionTimeout => {
                for row in &mut self.rows {
                    let timeouts = [ELECTION_MIN, ELECTION_MAX].map(|id| row.parameter(id));
                    let timeouts = timeouts.map(|index| index.map(Setting::Parameter));
                    row.remove(|setting| timeouts.contains(&Some(setting)));
                }
            }
            _ => {}
        }
    }

    /// Starts a lasting fault `delay` after the first request. The variable becomes its target when
    /// the script is written.
    fn vary_fault(
        &mut self,
        kind: FaultKind,
        delay: Tick,
        language: Language,
    ) -> Result<(), Refusal> {
        let from = self.first_request() + delay;
        *self.fault.edit(language)? =
            Some(Fault { kind, target: String::new(), from, until: None });
        Ok(())
    }

    pub(crate) fn set_values(&mut self, text: &str, language: Language) -> Result<(), Refusal> {
        let vary = *self.vary.edit(language)?;
        let words = text.split(|next: char| next.is_whitespace() || ",，、".contains(next));
        let mut values = Vec::new();
        for word in words.filter(|word| !word.is_empty()) {
            let value = match vary {
                Vary::Nodes => read_integer(word, NODES_MAX.into(), language)?.to_string(),
                Vary::Rate | Vary::ElectionTimeout => {
                    read_integer(word, RATE_MAX, language)?.to_string()
                }
                Vary::Loss => read_percentage(word, language)?,
                _ => return Err(set_in_script(language)),
            };
            if !values.contains(&value) {
                values.push(value);
            }
        }
        if !(2..=POINTS_MAX).contains(&values.len()) {
            let max = POINTS_MAX;
            return Err(tr!(
                language,
                "Enter 2 to {max} different values, with spaces between them."
            )
            .into());
        }
        self.values = values;
        Ok(())
    }

    /// Fails if the deployment no longer has what its variable needs.
    pub(crate) fn check_vary(&self, language: Language) -> Result<(), Refusal> {
        let Field::Value(vary) = self.vary else { return Ok(()) };
        let has_points = vary == Vary::Nothing || self.points(vary).len() > 1;
        if self.can_vary(vary) && has_points {
            return Ok(());
        }
        let name = vary.label().as_str(language);
        Err(match vary {
            Vary::ElectionTimeout => tr!(language, "“{name}” needs a row that has one."),
            Vary::Leader => tr!(
                language,
                "“{name}” needs replicas in two regions, and a protocol with a leader."
            ),
            Vary::Replicas | Vary::LostRegion => {
                tr!(language, "“{name}” needs replicas in two regions.")
            }
            _ => return Err(set_in_script(language)),
        }
        .into())
    }

    /// The values of the variable of `vary`.
    pub(crate) fn points(&self, vary: Vary) -> Vec<String> {
        match vary {
            Vary::Leader | Vary::LostRegion => self.regions_with_replicas(),
            Vary::Replicas => {
                let counts = NUMBER_WORDS[1..].iter().take(self.placements().len());
                counts.map(|word| (*word).to_owned()).collect()
            }
            _ => self.values.clone(),
        }
    }

    /// Puts the variable into the field that it varies, and returns the variables to declare. The
    /// replicas are left to the writer.
    pub(crate) fn insert_variable(&mut self) -> Vec<Variable> {
        let Field::Value(vary) = self.vary else { return Vec::new() };
        let mut variables =
            vec![Variable { name: vary.name().to_owned(), values: self.points(vary) }];
        let word = format!("${}", vary.name());
        match (vary, &mut self.fault, &mut self.requests) {
            (Vary::Nothing, ..) => variables.clear(),
            (Vary::Leader, ..) => self.leader = Field::Value(Some(word)),
            (Vary::LostRegion | Vary::Loss, Field::Value(Some(fault)), _) => fault.target = word,
            (Vary::Rate, _, Field::Value(requests)) => requests.pace = format!("rate {word}"),
            (Vary::ElectionTimeout, ..) => {
                let times = self.values.iter().filter_map(|value| value.parse::<u32>().ok());
                let values = times.map(|time| (2 * u64::from(time)).to_string()).collect();
                variables.push(Variable { name: LONGEST.to_owned(), values });
                for row in self.rows.iter_mut().filter(|row| row.has_election_timeout()) {
                    row.set(format!("{ELECTION_MIN}={word}"));
                    row.set(format!("{ELECTION_MAX}=${LONGEST}"));
                }
            }
            _ => {}
        }
        variables
    }
}
