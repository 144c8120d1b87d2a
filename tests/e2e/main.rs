//! End-to-end tests of the web app. They run in Chromium, except for those in [`engines`].
//!
//! | Tests | Build | Run by |
//! |---|---|---|
//! | In a `smoke` module: one for each page and interface | Development | `cargo xtask test` |
//! | The others, as [`tiers`] samples them | Production | `.ci/run` |
//! | Also all cases, all audits and the ignored tests | Both | `cargo xtask test --full` |
//! | `benchmark_*`, `generator_*` and `soak` | Production | Their own commands |
//!
//! To iterate on one test, build the site once with `cargo xtask dist` (or `cargo xtask test` for a
//! smoke test), then run:
//!
//! ```text
//! cargo test --workspace --features quorate-tests/e2e --test e2e -- the_name_of_the_test
//! ```
//!
//! Add `--ignored` to run one of the tests in a `tests_in_one_page!` alone.
//!
//! Each test describes a user interaction. Find elements by role and accessible name where
//! possible, and wait for conditions instead of sleeping:
//!
//! ```ignore
//! #[test]
//! fn space_pauses_playback() {
//!     let page = PageBuilder::new("#/lab").phone().dark().open();
//!     page.find("button", "Play").click();
//!     page.press(" ");
//!     page.find("button", "Play");
//!     page.assert_accessible();
//! }
//! ```
//!
//! Each page gets its own tab, server and origin, so tests are isolated unless they use a
//! [`shared_page`]. A run plays only while the test waits; see [`clock`]. The app is served from a
//! subdirectory, as in most deployments. A test also fails if it leaves messages in the browser
//! console; see [`page::Page`].

mod accessibility;
mod accuracy;
mod algorithm;
mod assignments;
mod browser;
#[expect(dead_code, reason = "only `cargo xtask size` checks the budgets of the pages")]
#[path = "../../crates/tools/site-builder/src/budgets.rs"]
mod budgets;
mod builds;
mod choice_prompt;
mod clients;
mod clock;
mod clocks;
mod cluster_view;
mod comparison;
mod controls;
mod course;
mod curves;
mod custom_protocols;
mod deployment_form;
mod dialogs;
mod display_settings;
mod downloads;
mod dragging;
mod driver;
mod editor;
mod element;
mod embedding;
mod engines;
mod exercise_actions;
mod exercises;
mod experiments;
mod faults;
mod figures;
mod first_visit;
mod font;
mod free_play;
mod gallery;
mod grid_view;
mod guided;
mod guided_labs;
mod help;
mod history_file;
mod home;
mod homework;
mod host_page;
mod hosts;
mod initial_state;
mod inspector;
mod keyboard;
mod languages;
mod lesson_picture;
mod lessons;
mod limits;
mod links;
mod loading;
mod looking;
mod manual_delivery;
mod manual_images;
mod merging;
mod narrow_embeds;
mod next_click;
mod offline;
mod page;
mod panels;
mod pictures;
mod plain_pages;
mod preferences;
mod progress;
mod protocol_view;
mod random_clicks;
mod random_gestures;
mod reference;
mod released;
mod released_work;
mod reload;
mod rendering_cost;
mod routes;
mod scenario_forms;
mod screen_reader;
mod script_view;
mod search_index;
mod settle;
mod shared_computer;
mod shared_page;
mod sharing;
mod simulator;
mod soak;
mod spreadsheets;
mod still;
mod storage;
mod syllabus;
mod three_students;
mod tiers;
mod time;
mod toolbar;
mod topics;
mod touch;
mod translation;
mod verification;
mod wait;
