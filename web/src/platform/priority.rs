//! Decides which downloads go first, because they share one connection.

use std::cell::Cell;
use std::time::Duration;

use gloo::timers::callback::Timeout;
use yew::platform::time::sleep;

/// A finished download still counts for this long. The component that it renders often starts
/// another one, which must not find the connection taken.
const HANDOVER_MS: u32 = 100;
const POLL_INTERVAL: Duration = Duration::from_millis(25);
/// The attribute of the root element for which `base.css` shows a progress bar. `boot.js` sets it
/// first.
const LOADING: &str = "data-loading";

/// A download does not start while one with an earlier priority is pending.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(crate) enum Priority {
    /// The user is waiting for it.
    #[default]
    Visible,
    /// A button of the page needs it, which the user has not pressed yet.
    Next,
    /// Anything else.
    Background,
}

thread_local! {
    static PENDING: [Cell<u32>; 3] = const { [const { Cell::new(0) }; 3] };
}

impl Priority {
    /// The priority of a dialog or a fold, which the user waits for only after opening it.
    pub(crate) const fn when_shown(is_shown: bool) -> Self {
        if is_shown { Self::Visible } else { Self::Background }
    }

    /// Starts the download when it is its turn, and returns its result.
    pub(crate) async fn run<T>(self, download: impl Future<Output = T>) -> T {
        self.count(1);
        while PENDING.with(|counts| counts[..self as usize].iter().any(|it| it.get() > 0)) {
            sleep(POLL_INTERVAL).await;
        }
        let result = download.await;
        Timeout::new(HANDOVER_MS, move || self.count(-1)).forget();
        result
    }

    fn count(self, change: i32) {
        let is_waiting = PENDING.with(|counts| {
            counts[self as usize].update(|count| count.saturating_add_signed(change));
            counts[Self::Visible as usize].get() > 0
        });
        // The name is valid, so this cannot fail.
        let _ = gloo::utils::document_element().toggle_attribute_with_force(LOADING, is_waiting);
    }
}
