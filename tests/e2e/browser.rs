//! A pool of reusable browsers. Starting a browser takes as long as running a short test.

use std::sync::{Mutex, MutexGuard, PoisonError};

use fantoccini::error::CmdError;
use fantoccini::wd::WindowHandle;
use fantoccini::{Client, ClientBuilder};
use hyper_util::client::legacy::connect::HttpConnector;
use tokio::runtime::{self, Runtime};

use crate::driver::{BrowserOptions, Driver, Engine, capabilities};

/// The pool shared by all tests.
static POOL: Mutex<Pool> = Mutex::new(Pool { idle: Vec::new(), in_use: 0 });

struct Pool {
    idle: Vec<Browser>,
    in_use: usize,
}

/// A browser and its WebDriver server. Both are closed on drop.
#[derive(Debug)]
pub(crate) struct Browser {
    pub(crate) runtime: Runtime,
    pub(crate) client: Client,
    pub(crate) options: BrowserOptions,
    /// A blank tab that keeps the browser open between tests.
    blank_tab: WindowHandle,
    _driver: Driver,
}

/// A new tab with exclusive use of its browser.
#[derive(Debug)]
pub(crate) struct Tab(Option<Browser>);

impl Browser {
    fn start(options: BrowserOptions) -> Browser {
        let driver = Driver::start(options.engine);
        let runtime = runtime::Builder::new_current_thread().enable_all().build();
        let runtime = runtime.expect("failed to build the runtime");
        let client = runtime.block_on(
            ClientBuilder::new(HttpConnector::new())
                .capabilities(capabilities(options))
                .connect(&driver.url),
        );
        let client = client.unwrap_or_else(|error| panic!("no browser session: {error}"));
        let blank_tab = runtime.block_on(client.window()).expect("failed to get the initial tab");
        Browser { runtime, client, options, blank_tab, _driver: driver }
    }

    async fn open_tab(&self) -> Result<(), CmdError> {
        // WebKit keeps a new tab hidden, and a hidden page gets no animation frames.
        let as_tab = self.options.engine != Engine::WebKit;
        let tab = self.client.new_window(as_tab).await?;
        self.client.switch_to_window(tab.handle).await
    }

    async fn close_tabs(&self) -> Result<(), CmdError> {
        for tab in self.client.windows().await?.into_iter().filter(|tab| *tab != self.blank_tab) {
            self.client.switch_to_window(tab).await?;
            self.client.close_window().await?;
        }
        self.client.switch_to_window(self.blank_tab.clone()).await
    }
}

impl Drop for Browser {
    fn drop(&mut self) {
        // Close the session first, or the browser would outlive the driver.
        let _ = self.runtime.block_on(self.client.clone().close());
    }
}

impl Tab {
    /// Opens a tab in a browser with these options.
    pub(crate) fn open(options: BrowserOptions) -> Tab {
        let mut pool = pool();
        pool.in_use += 1;
        let idle_index = pool.idle.iter().position(|browser| browser.options == options);
        let mut tab = Tab(idle_index.map(|position| pool.idle.swap_remove(position)));
        drop(pool);
        let browser = tab.0.get_or_insert_with(|| Browser::start(options));
        browser.runtime.block_on(browser.open_tab()).expect("failed to open a tab");
        tab
    }

    /// The browser that owns this tab.
    pub(crate) fn browser(&self) -> &Browser {
        self.0.as_ref().expect("the browser is present until drop")
    }
}

impl Drop for Tab {
    fn drop(&mut self) {
        // Discard the browser after a test failure, because its state is unknown.
        let browser = self.0.take().filter(|_| !std::thread::panicking());
        let browser = browser.filter(|it| it.runtime.block_on(it.close_tabs()).is_ok());
        let mut pool = pool();
        pool.in_use -= 1;
        pool.idle.extend(browser);
        // Close the idle browsers now, because this may be the last test and statics are never
        // dropped.
        if pool.in_use == 0 {
            pool.idle.clear();
        }
    }
}

fn pool() -> MutexGuard<'static, Pool> {
    POOL.lock().unwrap_or_else(PoisonError::into_inner)
}
