//! Selects the build, the cases and the accessibility audits for each test tier.

use std::path::PathBuf;
use std::thread;

use quorate_test_tiers::by_tier;

use crate::page::{Page, dist_dir, target};

/// True if the running test is in a `smoke` module. `cargo xtask test` filters by the same name, so
/// it cannot select a test that uses the production build.
pub(crate) fn is_smoke_test() -> bool {
    // The test harness names each thread after its test.
    thread::current().name().is_some_and(|name| name.contains("smoke::"))
}

/// The directory of the build that the running test uses.
pub(crate) fn site_dir() -> PathBuf {
    if !is_smoke_test() {
        return dist_dir();
    }
    let directory = target("site/unsplit");
    assert!(directory.join("index.html").exists(), "build the site first: cargo xtask test");
    directory
}

/// Returns all cases in the full tier, and otherwise the first `count`. The remaining cases may
/// differ from those in content, theme, language or size, but not in behavior.
pub(crate) fn sample<T>(
    count: usize,
    cases: impl IntoIterator<Item = T>,
) -> impl Iterator<Item = T> {
    cases.into_iter().take(by_tier(count, usize::MAX))
}

impl Page {
    /// Audits a further state of a page that some test checks with [`Page::assert_accessible`].
    pub(crate) fn audit_in_full_tier(&self) {
        if by_tier(false, true) {
            self.assert_accessible();
        } else {
            // An audit waits for the layout, so the next step must find it settled in every tier.
            self.flush_layout();
        }
    }
}
