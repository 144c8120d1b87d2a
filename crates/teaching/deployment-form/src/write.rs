//! Writes a design as a script.

use quorate_core::CompactSort;
use quorate_scenario::Variable;

use crate::design::{Delay, Design};
use crate::lines::Line;
use crate::rows::Setting;
use crate::values::duration;
use crate::{Field, Vary, cost};

impl Design {
    pub(crate) fn script(&self) -> String {
        let mut design = self.clone();
        let mut variables = design.insert_variable();
        let sites = design.sites(&mut variables);
        let header = design.header(variables.first());

        let mut lines = Vec::from_iter(self.title.clone());
        lines.extend(self.comments.clone());
        lines.extend(self.variables.iter().map(|line| line.text.clone()));
        for (index, Variable { name, values }) in variables.iter().enumerate() {
            let keyword = if index == 0 { "vary" } else { "with" };
            lines.push(format!("{keyword} {name} {}", values.join(" ")));
        }
        if !self.plot.is_empty() {
            let ids = Vec::from_iter(self.plot.iter().map(|figure| figure.id()));
            lines.push(format!("plot {}", ids.join(" ")));
        }
        lines.extend(header);
        lines.extend(design.actions(sites).into_iter().map(|line| line.text));
        lines.join("\n") + "\n"
    }

    fn header(&self, varied: Option<&Variable>) -> Vec<String> {
        let mut rows = self.rows.clone();
        let mut words = vec![rows[0].protocol.clone()];
        let mut conditions = self.conditions.clone();
        if let Field::Value(placement) = &self.placement {
            let is_size = |setting| matches!(setting, Setting::Condition("nodes" | "clients"));
            conditions.retain(|word| !is_size(rows[0].setting(word)));
            rows.iter_mut().for_each(|row| row.remove(is_size));
            words.push(match varied {
                Some(Variable { name, .. }) if self.varies(Vary::Nodes) => format!("nodes=${name}"),
                _ => format!("nodes={}", placement.nodes.len()),
            });
            words.push(format!("clients={}", placement.clients.len()));
        }
        let mut lines = vec![[words, conditions, rows[0].words.clone()].concat().join(" ")];
        for row in &rows[1..] {
            let protocol = vec!["vs".to_owned(), row.protocol.clone()];
            lines.push([protocol, row.words_after(&rows[0])].concat().join(" "));
        }
        lines
    }

    /// The `site` lines. A region whose members vary gets a variable with its name.
    fn sites(&self, variables: &mut Vec<Variable>) -> Vec<String> {
        let placements = self.placements();
        let mut sites = Vec::new();
        for region in &self.regions {
            let members = placements.iter().map(|placement| placement.members(region).to_string());
            let (mut name, values) = (region.name.clone(), Vec::from_iter(members));
            let members = match &values[..] {
                [] => continue,
                [first, others @ ..] if others.iter().all(|other| other == first) => first.clone(),
                _ => {
                    while variables.iter().any(|variable| variable.name == name) {
                        name.push('s');
                    }
                    variables.push(Variable { name: name.clone(), values });
                    format!("${name}")
                }
            };
            sites.push(format!("site {} {members}", region.name));
        }
        sites
    }

    /// All timed lines in order. Those that declare sites come first, and `end` comes last.
    fn actions(&self, mut setup: Vec<String>) -> Vec<Line> {
        for Delay { regions, min, max } in self.delays.value().into_iter().flatten() {
            let mut bounds = vec![duration(*min), duration(*max)];
            bounds.dedup();
            setup.push(format!("delay {} {}", regions.join("-"), bounds.join("-")));
        }
        if let Field::Value(Some(costs)) = self.costs {
            setup.push(cost::action(costs));
        }
        if let Field::Value(Some(region)) = &self.leader {
            setup.push(format!("leader {region}"));
        }

        let is_early = |line: &Line| line.is_comment() || line.verb() == "site";
        let (mut lines, later): (Vec<_>, Vec<_>) = self.kept.iter().cloned().partition(is_early);
        lines.extend(setup.iter().map(|action| Line { text: format!("0 {action}"), order: 0 }));
        if let Field::Value(requests) = &self.requests {
            lines.extend(requests.lines());
        }
        if let Field::Value(Some(fault)) = &self.fault {
            lines.extend(fault.lines());
        }
        lines.extend(later);
        if let Field::Value(end) = self.end {
            lines.push(Line { text: format!("{} end", duration(end)), order: end });
        }
        lines.compact_sort_by_key(|line| line.order);
        lines
    }
}
