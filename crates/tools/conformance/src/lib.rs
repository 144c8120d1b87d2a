//! # The tests that every protocol must pass
//!
//! Each protocol crate invokes [`conformance!`] in the root of its integration tests, so
//! `cargo test -p CRATE` tests that protocol without building any other. The checks are not
//! generic, so they are compiled once. They panic on failure.

#![allow(missing_docs, reason = "a check's name states its claim")]

pub mod clients;
pub mod common;
pub mod diagrams;
pub mod faults;
pub mod highlights;
pub mod legibility;
pub mod lessons;
pub mod metadata;
pub mod model_checking;
pub mod mutation;
pub mod network;
pub mod random_testing;
pub mod scripts;
pub mod settings;
pub mod slow_links;
pub mod transcripts;

// This dependency has no code, and only selects features.
use workspace_features as _;

/// Generates the tests `conformance::ID::CHECK` for a crate's protocols.
///
/// Each entry is `ID: TYPE,`, as in the catalog. `ID` is the protocol's ID with `-` replaced by
/// `_`. If a late request can take effect twice, add `where repeats = EXCEPTION` with the path of a
/// [`clients::Exception`].
#[macro_export]
macro_rules! conformance {
    ($($id:ident: $protocol:ty $(where repeats = $exception:expr)?,)+) => {
        mod conformance {
            $(mod $id {
                $crate::conformance! { @protocol $id, $protocol, &[$($exception)?] }
            })+
        }
    };
    (@protocol $id:ident, $protocol:ty, $exceptions:expr) => {
        use ::quorate_core::{AnyProtocol, CatalogEntry, entry};

        type Entry = $protocol;
        static PROTOCOL: &dyn AnyProtocol = entry::<$protocol>();

        #[test]
        fn tests_are_named_after_the_protocol() {
            assert_eq!(PROTOCOL.meta().id.replace('-', "_"), stringify!($id));
        }

        $crate::conformance! { @tests
            metadata::metadata_is_complete(PROTOCOL);
            metadata::every_bug_states_its_correct_rule(PROTOCOL, Entry::CORRECT_RULES);
            metadata::search_default_is_valid(PROTOCOL, Entry::SEARCH_DEFAULT);
            metadata::disk_notation_examples_parse(PROTOCOL);
            scripts::bugs_violate_exactly_their_declared_properties(PROTOCOL);
            scripts::examples_run_deterministically(PROTOCOL);
            scripts::scripts_round_trip_through_both_syntaxes(PROTOCOL);
            scripts::views_are_valid_after_every_event(PROTOCOL);
            scripts::compartment_counts_match_node_states(PROTOCOL);
            scripts::released_links_replay_unchanged(PROTOCOL);
            lessons::every_lesson_step_triggers(PROTOCOL);
            highlights::every_step_highlights_visible_elements(PROTOCOL, Entry::DIAGRAMS);
            diagrams::diagrams_are_legible_and_seeking_equals_playing(PROTOCOL, Entry::DIAGRAMS);
            clients::duplicated_request_takes_effect_once(PROTOCOL);
            clients::late_request_takes_effect_at_most_once(PROTOCOL, $exceptions);
            clients::key_that_one_node_keeps_writing_spreads(PROTOCOL);
            faults::crash_at_any_point_violates_no_property(PROTOCOL);
            faults::random_faults_pass_and_replay_for_any_seed(PROTOCOL);
            faults::stream_protocol_tolerates_tcp_faults_for_any_seed(PROTOCOL);
            settings::random_settings_violate_no_property_for_any_seed(PROTOCOL);
            slow_links::retried_requests_are_answered_on_slow_links_for_any_seed(PROTOCOL);
            mutation::every_property_is_violated_by_some_bug(PROTOCOL);
            mutation::bugs_never_panic_for_any_seed(PROTOCOL);
            mutation::sometimes_properties_are_reachable_and_nontrivial(PROTOCOL);
            random_testing::common_bugs_are_found_and_minimized(PROTOCOL, Entry::SEARCH_LIMITS);
            #[ignore = "slow: searches thousands of seeds"]
            random_testing::rare_bugs_are_found_and_minimized(PROTOCOL, Entry::SEARCH_LIMITS);
            random_testing::search_uses_the_transport_that_the_bug_requires(PROTOCOL);
            random_testing::minimized_scripts_still_trigger_bug(PROTOCOL);
            random_testing::search_is_independent_of_batch_size(PROTOCOL, Entry::SEARCH_LIMITS);
            random_testing::minimization_removes_no_op_actions(PROTOCOL);
            random_testing::search_without_bugs_finds_nothing_for_any_seed(PROTOCOL);
            model_checking::visited_states_do_not_depend_on_threads_or_cache_size(PROTOCOL);
            model_checking::model_checker_reaches_the_success_case(PROTOCOL);
        }
    };
    (@tests $($(#[$attribute:meta])* $module:ident::$check:ident $arguments:tt;)+) => {
        $(
            #[test]
            $(#[$attribute])*
            fn $check() {
                $crate::$module::$check $arguments;
            }
        )+
    };
}
