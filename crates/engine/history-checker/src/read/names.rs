//! String interning for names.

use std::collections::BTreeMap;

/// Assigns IDs to client, key or register names in order of first appearance.
#[derive(Default)]
pub(super) struct Names(BTreeMap<String, u32>);

impl Names {
    /// Returns the ID of a name, assigning the next one if the name is new. IDs start at 0.
    pub(super) fn id(&mut self, name: &str) -> u32 {
        if let Some(id) = self.get(name) {
            return id;
        }
        let id = self.0.len() as u32;
        self.0.insert(name.to_owned(), id);
        id
    }

    /// Returns the ID of a name that has already been interned.
    pub(super) fn get(&self, name: &str) -> Option<u32> {
        self.0.get(name).copied()
    }

    /// Returns all names, indexed by ID.
    pub(super) fn into_list(self) -> Vec<String> {
        let mut names = vec![String::new(); self.0.len()];
        for (name, id) in self.0 {
            names[id as usize] = name;
        }
        names
    }
}
