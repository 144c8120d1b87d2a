//! What a run's clients have experienced: their waits, anomalies and the verdict on their history.
//!
//! This module only reads a [`World`](crate::World), so asking for a result never changes a run.

mod anomaly;
mod replicas;
mod report;
mod run_history;
mod versions;
mod waits;

pub use self::anomaly::{ClientAnomaly, DivergedKey, LostClientWrite, StaleRead};
pub use self::replicas::StoredCopy;
pub use self::report::{ClientFigures, ClientReport};
pub(crate) use self::run_history::{BOUNDS, calls, model};
pub use self::run_history::{HistoryVerdict, NoVerdict, RunHistory, WeakerModel};
pub(crate) use self::versions::HistoryCache;
pub use self::waits::{Latency, Wait, Waits, service_times};
