//! Runs fuzz targets as deterministic tests.
//!
//! Under `cargo test`, bolero generates random inputs for one second, so the same commit can pass
//! on one run and fail on the next. [`check!`] replaces `bolero::check!`: it replays the saved
//! corpus and then inputs generated from its seeds. Under `cargo xtask fuzz`, the macro runs
//! libFuzzer instead.

use std::fs;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use bolero::bolero_engine::{driver, input};
use bolero::{Engine, Test};
use quorate_core::random::{Purpose, Random, below};
use quorate_test_tiers::seeds;

/// libFuzzer's default maximum input length.
const MAX_INPUT_BYTES: u64 = 4_096;
/// The quick tier generates one in this many inputs.
const QUICK_DIVISOR: u64 = 10;

/// Defines a fuzz target. Under `cargo test`, the target replays its corpus and then runs on
/// generated inputs. `inputs` is the number of inputs in the full tier. The corpus is in
/// `__fuzz__/NAME/corpus`, next to the source file.
#[cfg(not(fuzzing))]
#[macro_export]
macro_rules! check {
    (name = $name:literal, inputs = $inputs:literal) => {
        ::bolero::TestTarget::new($crate::FixedInputs::new(file!(), $name, $inputs))
    };
}

/// Starts a fuzz target under libFuzzer.
#[cfg(fuzzing)]
#[macro_export]
macro_rules! check {
    (name = $name:literal, inputs = $inputs:literal) => {
        ::bolero::check!(name = $name)
    };
}

/// A bolero engine that runs the same inputs every time.
#[derive(Debug)]
pub struct FixedInputs {
    corpus: PathBuf,
    generated_count: u64,
}

impl FixedInputs {
    /// Creates the engine for a target. `source_file` is relative to the workspace root.
    #[must_use]
    pub fn new(source_file: &str, name: &str, generated_count: u64) -> Self {
        let source_file = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../..").join(source_file);
        Self {
            corpus: source_file.with_file_name("__fuzz__").join(name).join("corpus"),
            generated_count,
        }
    }

    /// Returns all inputs, each with a label for error messages.
    fn inputs(&self) -> impl Iterator<Item = (String, Vec<u8>)> {
        let files: Result<Vec<_>, _> = match fs::read_dir(&self.corpus) {
            // A target may have no corpus.
            Err(error) if error.kind() == ErrorKind::NotFound => Ok(Vec::new()),
            entries => entries.and_then(|it| it.map(|entry| Ok(entry?.path())).collect()),
        };
        let mut files = files.expect("the corpus should be readable");
        files.sort();
        let read = |file: PathBuf| {
            (
                file.display().to_string(),
                fs::read(file).expect("the corpus file should be readable"),
            )
        };
        let numbers = seeds(self.generated_count.div_ceil(QUICK_DIVISOR), self.generated_count);
        let generate = |number| (format!("generated input {number}"), random_bytes(number));
        files.into_iter().map(read).chain(numbers.map(generate))
    }
}

fn random_bytes(number: u64) -> Vec<u8> {
    let series = Random::new(1).sequence(Purpose::Choice, number as u32, 0);
    let length = below(series.draw(0), MAX_INPUT_BYTES + 1);
    (1..=length).map(|index| series.draw(index) as u8).collect()
}

impl<T: Test<Value: std::fmt::Debug>> Engine<T> for FixedInputs {
    type Output = ();

    fn run(self, mut test: T, options: driver::Options) {
        for (label, bytes) in self.inputs() {
            if let Err(error) = test.test(&mut input::Bytes::new(&bytes, &options)) {
                let value = test.generate_value(&mut input::Bytes::new(&bytes, &options));
                panic!("{label} fails: {error}\n{value:?}");
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn inputs_are_deterministic_and_start_with_corpus() {
        let inputs = || FixedInputs::new("tests/fuzz/texts.rs", "texts", 500).inputs().collect();
        let (first, second): (Vec<_>, Vec<_>) = (inputs(), inputs());
        assert_eq!(first, second);
        assert!(first[0].0.contains("corpus"), "{}", first[0].0);
        let distinct: BTreeSet<_> = first.iter().map(|(_, bytes)| bytes).collect();
        assert!(distinct.len() > 50);
    }

    #[test]
    #[should_panic(expected = "generated input")]
    fn a_failing_input_fails_the_test() {
        check!(name = "example", inputs = 100).with_type::<u8>().for_each(|it| assert!(*it < 16));
    }
}
