//! Options and run plans shared by `sweep` and `hunt`.

use std::ops::Range;

use clap::Args;
use quorate_core::tr;
use quorate_scenario::Scenario;
use quorate_simulator::{FaultIntensity, Setup, Variation};

use crate::CliError;
use crate::arguments::{GlobalOptions, Seeds, number, one_of};
use crate::language::language;
use crate::out::warning;
use crate::parallel::Jobs;
use crate::protocol_argument::{ProtocolArgument, ProtocolParser};
use crate::verdict::setup::{SetupOverrides, validate};

/// Options that control how random runs are generated.
#[derive(Args)]
pub(crate) struct RandomRunOptions {
    #[
        arg(
            value_parser = ProtocolParser,
            help = tr!(
                language(),
                "Protocol to test: a built-in protocol, a .rhai file, or a scenario (whose actions \
                 are ignored)",
            ),
        )
    ]
    protocol: ProtocolArgument,
    #[
        arg(
            long,
            value_name = "STEP",
            help = tr!(
                language(),
                "Use the properties and settings of a guided lab (LAB) or one step (LAB/NUMBER)",
            ),
        )
    ]
    lab: Option<String>,
    #[arg(long, value_name = "N", value_parser = number(1..=NODES_MAX),
        help = tr!(language(), "Number of nodes"))]
    nodes: Option<u16>,
    #[command(flatten)]
    changes: SetupOverrides,
    #[arg(long, value_name = "LEVEL", value_parser = one_of(FAULT_INTENSITIES),
        default_value = "heavy",
        help = tr!(language(), "Fault intensity"))]
    faults: FaultIntensity,
    #[command(flatten)]
    jobs: Jobs,
}

impl RandomRunOptions {
    /// Builds the plan for a seed range.
    pub(crate) fn plan(&self, seeds: &Seeds, globals: &GlobalOptions) -> Result<Plan, CliError> {
        let mut setup = self.protocol.setup(self.lab.as_deref(), globals)?;
        setup.nodes = self.nodes.unwrap_or(setup.nodes);
        let mut scenario = Scenario::new(setup);
        self.changes.apply_to(&mut scenario)?;
        validate(&scenario)?;
        if let Some(unsupported) = scenario.warning_for_cluster_size() {
            warning(&unsupported.render(globals.language));
        }
        let has_fixed_setup = self.nodes.is_some() || !self.changes.settings.is_empty();
        let (seeds, intensity, jobs) = (seeds.range(), self.faults, self.jobs.jobs);
        Ok(Plan { setup: scenario.setup, has_fixed_setup, seeds, intensity, jobs })
    }

    /// Selects the parts of the setup to randomize. The cluster size and each setting are
    /// randomized unless they were specified on the command line.
    pub(crate) fn variation(&self, plan: &Plan) -> Variation {
        let is_set = |id: &str| {
            let mut settings = self.changes.settings.iter().filter_map(|it| it.split_once('='));
            settings.any(|(name, _)| name == id)
        };
        let parameters = plan.setup.protocol.meta().parameters.iter().enumerate();
        let unset_parameters = parameters.filter(|(_, parameter)| !is_set(parameter.id));
        Variation {
            nodes: self.nodes.is_none(),
            parameters: unset_parameters.map(|(index, _)| index).collect(),
        }
    }
}

/// A batch of random runs of one protocol.
pub(crate) struct Plan {
    pub(crate) setup: Setup,
    /// True if the user specified the cluster size or any setting.
    pub(crate) has_fixed_setup: bool,
    pub(crate) seeds: Range<u64>,
    pub(crate) intensity: FaultIntensity,
    pub(crate) jobs: usize,
}

pub(crate) const FAULT_INTENSITIES: [(&str, FaultIntensity); 3] = [
    ("none", FaultIntensity::None),
    ("light", FaultIntensity::Light),
    ("heavy", FaultIntensity::Heavy),
];

const NODES_MAX: u16 = quorate_scenario::limits::NODES_MAX;
