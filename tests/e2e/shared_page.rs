//! Opens several links one after another in a page that loads once.
//!
//! Loading the app costs several times as much as opening another run in it. The page keeps its
//! storage and its memory, so a test that is about those, or about loading, needs its own page.

use std::panic::{self, AssertUnwindSafe};

use crate::page::{Page, PageBuilder};

/// A cheap page without a run. Visiting it removes the previous run and its dialogs.
const NEUTRAL_PAGE: &str = "#/gallery/incidents";
/// True on that page, which an embed leaves empty.
const IS_NEUTRAL: &str = "!!document.querySelector('.incidents, .is-embed:not(:has(main))')";

/// The page that the previous call opened, if any.
#[derive(Default)]
pub(crate) struct SharedPage(Option<Page>);

impl SharedPage {
    /// Follows the builder's link in the previous page. It loads a new page instead if there is
    /// none, or if the builder needs other scripts, another query string or another server.
    pub(crate) fn open(&mut self, builder: PageBuilder) -> &Page {
        let reusable = self.0.take().filter(|page| builder.can_open_in(page));
        let Some(page) = reusable else {
            return self.0.insert(builder.open());
        };

        page.go_to(NEUTRAL_PAGE);
        page.poll_until("the previous link to close", &format!("return {IS_NEUTRAL}"));
        page.emulate(&builder);
        page.go_to(builder.fragment());
        page.poll_until("the link to open", &format!("return !{IS_NEUTRAL}"));
        self.0.insert(page)
    }
}

/// Turns functions that take a [`SharedPage`] into tests. `in_one_page` calls them in this order,
/// so each always has the same predecessors. The full tier also runs each in a page of its own.
macro_rules! tests_in_one_page {
    ($($name:ident),+ $(,)?) => {
        #[test]
        fn in_one_page() {
            $crate::shared_page::run_in_order(&[$((stringify!($name), $name)),+]);
        }

        mod alone {
            $(
                #[test]
                #[ignore = "repeats a part of `in_one_page`"]
                fn $name() {
                    super::$name(&mut Default::default());
                }
            )+
        }
    };
}
pub(crate) use tests_in_one_page;

/// The name of a test, and its function.
type Case = (&'static str, fn(&mut SharedPage));

/// Runs every case, even after a failure, and then names those that failed.
pub(crate) fn run_in_order(cases: &[Case]) {
    let mut shared = SharedPage::default();
    let mut failed = Vec::new();
    for (name, case) in cases {
        println!("{name}");
        // The closure owns the page, so a failure closes it, and the next case loads a new one.
        let mut owned = std::mem::take(&mut shared);
        let run = AssertUnwindSafe(move || {
            case(&mut owned);
            if let Some(page) = &owned.0 {
                page.assert_console_is_empty();
            }
            owned
        });
        #[allow(clippy::disallowed_methods, reason = "one failure must not hide the others")]
        match panic::catch_unwind(run) {
            Ok(owned) => shared = owned,
            Err(_) => failed.push(*name),
        }
    }
    assert!(failed.is_empty(), "{failed:?} failed; to repeat one alone, use `--ignored NAME`");
}

#[test]
fn the_app_loads_again_only_for_another_query_string_or_script() {
    let mut shared = SharedPage::default();
    let mut visit = |builder: PageBuilder| {
        let page = shared.open(builder);
        let nodes = page.state()["nodes"].as_array().map_or(0, Vec::len);
        let visits = page.evaluate("return window.visits = (window.visits ?? 0) + 1");
        format!("{nodes} nodes, {} px, visit {visits}", page.evaluate("return innerWidth"))
    };
    let three_nodes = PageBuilder::new("#/lab?s=1.raft.n3~9.end");
    assert_eq!(visit(three_nodes.clone().phone()), "3 nodes, 360 px, visit 1");
    assert_eq!(visit(PageBuilder::new("#/lab?s=1.zab.n5~9.end")), "5 nodes, 1280 px, visit 2");
    assert_eq!(visit(three_nodes.with_script("")), "3 nodes, 1280 px, visit 1");
    let embed = PageBuilder::new("?embed=1#/lab?s=1.raft.n4~9.end").with_script("");
    assert_eq!(visit(embed.clone()), "4 nodes, 1280 px, visit 1");
    assert_eq!(visit(embed), "4 nodes, 1280 px, visit 2");
}
