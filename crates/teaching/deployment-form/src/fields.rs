//! What the form shows.

use quorate_core::{AnyProtocol, Transport};
use quorate_simulator::{Costs, Setup};

use crate::read::shared;
use crate::rows::Setting;
use crate::values::{decimal, percentage};
use crate::{Edit, Fault, FaultKind, Field, Form, Vary};

/// The settings of a row, as they run.
pub struct RowFields {
    /// Its name in the results.
    pub name: String,
    /// Its protocol.
    pub protocol: &'static dyn AnyProtocol,
    /// Its transport.
    pub transport: Field<Transport>,
    /// The value of each of the protocol's parameters.
    pub parameters: Vec<Field<u32>>,
    /// The settings that have no field, as the script spells them.
    pub other_settings: Vec<String>,
}

impl Form {
    /// False for an edit of a field that shows no value. A control can outlive its field for a
    /// moment, and its edit must not replace a variable.
    pub(crate) fn offers(&self, edit: &Edit) -> bool {
        let has_row = |index: usize, has_value: &dyn Fn(&RowFields) -> bool| {
            self.rows().value().and_then(|rows| rows.get(index)).is_none_or(has_value)
        };
        match edit {
            Edit::AddReplica(_) | Edit::RemoveReplica(_) => self.can_edit_replicas(),
            Edit::Leader(_) => self.can_edit_leader(),
            Edit::Transport { row, .. } => has_row(*row, &|row| row.transport != Field::InScript),
            Edit::Parameter { row, parameter, .. } => has_row(*row, &|row| {
                row.parameters.get(*parameter).is_some_and(|field| field.value().is_some())
            }),
            Edit::Fault(_) | Edit::FaultTarget(_) | Edit::FaultStart(_) | Edit::FaultEnd(_) => {
                self.fault().value().is_some()
            }
            Edit::Rate(_) => self.rate().value().is_some(),
            Edit::Reads(_) => self.reads().value().is_some(),
            Edit::Cost(..) => matches!(self.costs(), Field::Value(Some(_))),
            Edit::Plot(figures) => self.curve.is_varied() && !figures.is_empty(),
            _ => true,
        }
    }

    /// True if regions can be added, removed and renamed.
    #[must_use]
    pub fn can_edit_regions(&self) -> bool {
        self.design.placement.value().is_some()
    }

    /// True if replicas can be added and removed.
    #[must_use]
    pub fn can_edit_replicas(&self) -> bool {
        self.can_edit_regions()
            && !self.design.varies(Vary::Replicas)
            && !self.design.varies(Vary::Nodes)
    }

    /// True if the round trips between regions can be changed.
    #[must_use]
    pub fn can_edit_round_trips(&self) -> bool {
        self.design.delays.value().is_some()
    }

    /// True if the leader's region can be chosen.
    #[must_use]
    pub fn can_edit_leader(&self) -> bool {
        self.design.leader.value().is_some() && !self.design.varies(Vary::Leader)
    }

    /// The protocols that a row can be given.
    #[must_use]
    pub fn protocols(&self) -> &[&'static dyn AnyProtocol] {
        &self.protocols
    }

    /// The rows.
    #[must_use]
    pub fn rows(&self) -> Field<Vec<RowFields>> {
        if self.design.has_varying_protocol() {
            return Field::InScript;
        }
        Field::Value((0..self.design.rows.len()).map(|index| self.row(index)).collect())
    }

    fn row(&self, index: usize) -> RowFields {
        let row = &self.design.rows[index];
        let parameters = (0..row.setup.protocol.meta().parameters.len()).map(|parameter| {
            if self.design.varies(Vary::ElectionTimeout) && row.is_election_timeout(parameter) {
                return Field::Varies;
            }
            self.setting(index, Setting::Parameter(parameter), |setup| {
                setup.parameters.get(parameter)
            })
        });
        let has_no_field =
            |word: &&String| matches!(row.setting(word), Setting::Condition(_) | Setting::Other);
        RowFields {
            name: self.curve.points[0].rows[index].name(self.language),
            protocol: row.setup.protocol,
            transport: self.setting(index, Setting::Transport, |setup| setup.network.transport),
            parameters: parameters.collect(),
            other_settings: row.words.iter().filter(has_no_field).cloned().collect(),
        }
    }

    fn setting<T: PartialEq>(
        &self,
        row: usize,
        setting: Setting,
        value: impl Fn(&Setup) -> T,
    ) -> Field<T> {
        if self.design.rows[row].word(setting).is_some_and(|word| word.contains('$')) {
            return Field::InScript;
        }
        let values = self.curve.points.iter().map(|point| value(&point.rows[row].scenario.setup));
        shared(values).map_or(Field::Varies, Field::Value)
    }

    /// The fault.
    #[must_use]
    pub fn fault(&self) -> Field<Option<Fault>> {
        if self.design.varies(Vary::LostRegion) || self.design.varies(Vary::Loss) {
            return Field::Varies;
        }
        self.design.fault.clone()
    }

    /// The regions and roles that a fault of this kind can hit.
    #[must_use]
    pub fn fault_targets(&self, kind: FaultKind) -> Vec<String> {
        self.design.fault_targets(kind)
    }

    /// The requests per second of all clients.
    #[must_use]
    pub fn rate(&self) -> Field<String> {
        match &self.design.requests {
            _ if self.design.varies(Vary::Rate) => Field::Varies,
            Field::Value(requests) if !requests.pace.contains('$') => {
                Field::Value(decimal(requests.rate(self.design.clients()), 2))
            }
            _ => Field::InScript,
        }
    }

    /// The percentage of reads.
    #[must_use]
    pub fn reads(&self) -> Field<String> {
        let is_varied = |[name, value]: &[String; 2]| name == "reads" && value.contains('$');
        match &self.design.requests {
            Field::Value(requests) if !requests.options.iter().any(is_varied) => {
                Field::Value(percentage(requests.probe.reads.per_mille()))
            }
            _ => Field::InScript,
        }
    }

    /// The costs, if they are counted.
    #[must_use]
    pub const fn costs(&self) -> Field<Option<Costs>> {
        self.design.costs
    }

    /// What varies.
    #[must_use]
    pub const fn vary(&self) -> Field<Vary> {
        self.design.vary
    }

    /// False if the deployment lacks what a choice would vary, or the script decides that.
    #[must_use]
    pub fn can_vary(&self, vary: Vary) -> bool {
        self.design.can_vary(vary)
    }

    /// The values of the variable, if it is a number.
    #[must_use]
    pub fn values(&self) -> Option<String> {
        let is_number = !self.design.vary.value()?.first_values().is_empty();
        is_number.then(|| self.design.values.join(" "))
    }

    /// The lines that no field shows.
    #[must_use]
    pub fn kept_lines(&self) -> Vec<&str> {
        let lines = self.design.variables.iter().chain(&self.design.kept);
        lines.filter(|line| !line.is_comment()).map(|line| line.text.as_str()).collect()
    }
}
