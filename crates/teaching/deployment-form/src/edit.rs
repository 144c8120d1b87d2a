//! The changes that the form can make.

use quorate_comparison::Figure;
use quorate_core::{AnyProtocol, Language, Transport, tr};

use crate::design::Design;
use crate::{CostOption, FaultKind, Refusal, Vary};

/// One change. Regions, rows and parameters are given by their index, and texts are as typed.
#[derive(Clone, PartialEq, Eq, Debug)]
#[expect(missing_docs, reason = "each variant is named after its control")]
pub enum Edit {
    AddRegion,
    RemoveRegion(usize),
    RenameRegion { region: usize, name: String },
    AddReplica(usize),
    RemoveReplica(usize),
    RoundTrip { regions: [usize; 2], milliseconds: String },
    Leader(usize),
    AddRow,
    RemoveRow(usize),
    Protocol { row: usize, id: &'static str },
    Transport { row: usize, transport: Transport },
    Parameter { row: usize, parameter: usize, value: String },
    ResetParameters(usize),
    Fault(Option<FaultKind>),
    FaultTarget(String),
    FaultStart(String),
    FaultEnd(String),
    Rate(String),
    Reads(String),
    CountCosts(bool),
    Cost(CostOption, String),
    Vary(Vary),
    Values(String),
    Plot(Vec<Figure>),
}

impl Design {
    pub(crate) fn apply(
        &mut self,
        edit: &Edit,
        protocols: &[&'static dyn AnyProtocol],
        language: Language,
    ) -> Result<(), Refusal> {
        match edit {
            Edit::AddRegion => self.add_region(language)?,
            Edit::RemoveRegion(region) => self.remove_region(*region, language)?,
            Edit::RenameRegion { region, name } => {
                self.rename_region(*region, name.trim(), language)?;
            }
            Edit::AddReplica(region) => self.add_replica(*region, language)?,
            Edit::RemoveReplica(region) => self.remove_replica(*region, language)?,
            Edit::RoundTrip { regions, milliseconds } => {
                self.set_round_trip(*regions, milliseconds, language)?;
            }
            Edit::Leader(region) => self.set_leader(*region, language)?,
            Edit::AddRow => self.add_row(protocols, language)?,
            Edit::RemoveRow(row) => self.remove_row(*row, language)?,
            Edit::Protocol { row, id } => {
                if let Some(protocol) = protocols.iter().find(|protocol| protocol.meta().id == *id)
                {
                    self.set_protocol(*row, *protocol, language)?;
                }
            }
            Edit::Transport { row, transport } => self.set_transport(*row, *transport, language)?,
            Edit::Parameter { row, parameter, value } => {
                self.set_parameter(*row, *parameter, value, language)?;
            }
            Edit::ResetParameters(row) => self.reset_parameters(*row, language)?,
            Edit::Fault(kind) => self.set_fault_kind(*kind, language)?,
            Edit::FaultTarget(text) => self.set_fault_target(text, language)?,
            Edit::FaultStart(text) => self.set_fault_start(text, language)?,
            Edit::FaultEnd(text) => self.set_fault_end(text, language)?,
            Edit::Rate(text) => self.requests.edit(language)?.set_rate(text, language)?,
            Edit::Reads(text) => self.requests.edit(language)?.set_reads(text, language)?,
            Edit::CountCosts(is_on) => self.count_costs(*is_on, language)?,
            Edit::Cost(option, text) => self.set_cost(*option, text, language)?,
            Edit::Vary(vary) => self.set_vary(*vary, language)?,
            Edit::Values(text) => self.set_values(text, language)?,
            Edit::Plot(figures) => self.plot.clone_from(figures),
        }

        self.check_placements(language)?;
        self.check_vary(language)?;
        self.check_fault(language)?;
        self.keep_leader_on_a_replica();
        if self.varies(Vary::LostRegion) {
            self.make_room_for_loss(language)?;
        }
        Ok(())
    }

    fn set_leader(&mut self, index: usize, language: Language) -> Result<(), Refusal> {
        let name = self.region_at(index, language)?.name;
        if !self.regions_with_replicas().contains(&name) {
            return Err(tr!(language, "The leader needs a replica in {name}.").into());
        }
        *self.leader.edit(language)? = Some(name);
        Ok(())
    }
}
