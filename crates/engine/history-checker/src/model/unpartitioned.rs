//! An adapter that disables per-key partitioning.

use quorate_core::SortedMap;

use super::Model;

/// Treats all keys of a model as one object, for consistency models that are not compositional.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Unpartitioned<M>(pub M);

impl<M: Model> Model for Unpartitioned<M> {
    type Input = M::Input;
    type Output = M::Output;
    type State = SortedMap<M::Key, M::State>;
    type Key = ();

    fn initial_state(&self) -> Self::State {
        SortedMap::new()
    }

    fn apply(&self, state: &Self::State, input: &M::Input) -> (Self::State, M::Output) {
        let key = self.0.key(input);
        let (key_state, output) = match state.get(&key) {
            Some(key_state) => self.0.apply(key_state, input),
            None => self.0.apply(&self.0.initial_state(), input),
        };
        let mut after = state.clone();
        // Remove keys that are in their initial state, so that equivalent states compare equal.
        if key_state == self.0.initial_state() {
            after.remove(&key);
        } else {
            after.insert(key, key_state);
        }
        (after, output)
    }

    fn key(&self, _input: &M::Input) {}

    fn format(&self, input: &M::Input, output: Option<&M::Output>) -> String {
        self.0.format(input, output)
    }

    fn format_key(&self, _key: &()) -> String {
        String::new()
    }

    fn is_read_only(&self, input: &M::Input, output: Option<&M::Output>) -> bool {
        self.0.is_read_only(input, output)
    }

    fn heap_size(&self, state: &Self::State) -> usize {
        let size = size_of::<(M::Key, M::State)>();
        state.values().map(|key_state| size + self.0.heap_size(key_state)).sum()
    }
}
