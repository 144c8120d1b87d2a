//! Sites: names for groups of nodes and clients.
//!
//! A name exists only in the text. The parser replaces it with its group, so every action stays
//! valid on its own, and the writer puts the name back.

use quorate_core::NodeId;
use quorate_simulator::{Action, Group, ScheduledAction, Setup};

/// The sites that a run has declared.
#[derive(Clone, Debug)]
pub struct Sites {
    sites: Vec<(String, Group)>,
    nodes: u16,
    clients: u16,
}

impl Sites {
    /// Collects the sites that these actions declare.
    #[must_use]
    pub fn new(setup: &Setup, actions: &[ScheduledAction]) -> Self {
        let mut sites = Self { sites: Vec::new(), nodes: setup.nodes, clients: setup.clients };
        for scheduled in actions {
            sites.note(&scheduled.action);
        }
        sites
    }

    /// Adds the site that an action declares, if any.
    pub(crate) fn note(&mut self, action: &Action) {
        if let Action::Site { name, members } = action {
            self.sites.push((name.clone(), members.clone()));
        }
    }

    pub(crate) fn names(&self) -> impl Iterator<Item = &str> {
        self.sites.iter().map(|(name, _)| name.as_str())
    }

    pub(crate) fn members(&self, name: &str) -> Option<&Group> {
        self.sites.iter().find(|(site, _)| site == name).map(|(_, members)| members)
    }

    /// The site of a node or a client.
    #[must_use]
    pub fn site_of(&self, member: NodeId) -> Option<&str> {
        let site = self.sites.iter().find(|(_, members)| members.contains(member));
        site.map(|(name, _)| name.as_str())
    }

    /// The site whose nodes are exactly these, whatever clients it has.
    #[must_use]
    pub fn with_nodes(&self, nodes: &Group) -> Option<&str> {
        let site = self.site_of(nodes.iter().next()?)?;
        let members = self.members(site)?.iter().filter(|member| !member.is_client());
        members.eq(nodes.iter()).then_some(site)
    }

    /// The name of the site that has exactly these members, or else the members' names.
    pub(crate) fn label(&self, group: &Group) -> String {
        match self.sites.iter().find(|(_, members)| members == group) {
            Some((name, _)) => name.clone(),
            None => group.to_string(),
        }
    }

    /// The action that cuts every link that leaves a site, including those of clients.
    pub(crate) fn isolation(&self, members: &Group) -> Action {
        let all = (0..self.nodes).map(NodeId::new).chain((0..self.clients).map(NodeId::client));
        let others = Group::new(all.filter(|member| !members.contains(*member)));
        Action::Cut { left: members.clone(), right: others, one_way: false }
    }

    /// The site that an action isolates, if it does exactly that.
    #[must_use]
    pub fn isolated_by(&self, action: &Action) -> Option<&str> {
        let Action::Cut { left, .. } = action else { return None };
        let (name, _) = self.sites.iter().find(|(_, members)| members == left)?;
        (self.isolation(left) == *action).then_some(name)
    }
}
