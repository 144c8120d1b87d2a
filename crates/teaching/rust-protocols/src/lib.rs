//! # The protocols that are written in Rust
//!
//! To add one, write a crate that implements [`Protocol`] and [`CatalogEntry`], and register it
//! below. Other code uses `quorate_catalog`. This crate is separate from it because it instantiates
//! each protocol's generic code, which an edit in `content` must not compile again.

mod admin_commands;

use std::ops::RangeInclusive;

use quorate_core::diagrams::Describe;
use quorate_core::initial::DiskForm;
use quorate_core::{
    AnyProtocol, CatalogEntry, CorrectRules, Phrase, Protocol, SearchDefault, Service, entry,
};

pub use admin_commands::is_redundant_command;

/// The contents of a protocol's chunk in the web app.
#[derive(Clone, Copy)]
pub struct Implementation {
    /// The protocol.
    pub protocol: &'static dyn AnyProtocol,
    /// Describes its diagrams.
    pub diagrams: Describe,
}

#[cfg(feature = "split")]
static LOADED: std::sync::Mutex<[Option<Implementation>; IDS.len()]> =
    std::sync::Mutex::new([None; IDS.len()]);

/// Registers the protocols. Each identifier is the protocol's ID with `-` replaced by `_`.
///
/// The tables are parallel, because the web app downloads a table with everything that it refers
/// to. A single table of structs would make any lookup download every protocol.
macro_rules! protocols {
    ($($id:ident: $protocol:ty,)*) => {
        /// The protocols that need no interpreter, in display order.
        pub static PROTOCOLS: &[&dyn AnyProtocol] = &[$(entry::<$protocol>()),*];
        /// Each protocol's ID.
        pub const IDS: &[&str] = &[$(<$protocol>::META.id),*];
        /// Each protocol's title and summary.
        pub static DESCRIPTIONS: &[[&Phrase<0>; 2]] =
            &[$([<$protocol>::META.title, <$protocol>::META.summary]),*];
        /// What each protocol offers its clients, and the cluster sizes that it supports.
        pub static SERVICES: &[(Service, RangeInclusive<u16>)] = &[$((
            <$protocol>::META.service,
            *<$protocol>::META.nodes.start()..=*<$protocol>::META.nodes.end(),
        )),*];
        /// Each [`CatalogEntry::CORRECT_RULES`].
        pub static CORRECT_RULES: &[CorrectRules] = &[$(<$protocol>::CORRECT_RULES),*];
        /// Each [`CatalogEntry::SEARCH_DEFAULT`].
        pub static SEARCH_DEFAULTS: &[SearchDefault] = &[$(<$protocol>::SEARCH_DEFAULT),*];
        /// Each [`CatalogEntry::DISK_FORM`].
        pub static DISK_FORMS: &[Option<&DiskForm>] = &[$(<$protocol>::DISK_FORM),*];
        /// Each [`CatalogEntry::SYSTEMS`].
        pub static SYSTEMS: &[&[&str]] = &[$(<$protocol>::SYSTEMS),*];

        /// Returns the protocol at an index of the tables.
        #[cfg(not(feature = "split"))]
        #[must_use]
        pub fn loaded(index: usize) -> Option<Implementation> {
            let diagrams = [$(<$protocol>::DIAGRAMS),*][index];
            Some(Implementation { protocol: PROTOCOLS[index], diagrams })
        }

        $(
            #[cfg(feature = "split")]
            #[wasm_split_helpers::wasm_split($id, fallible)]
            fn $id() -> Result<Implementation, wasm_split_helpers::SplitLoaderError> {
                let diagrams = <$protocol>::DIAGRAMS;
                Ok(Implementation { protocol: entry::<$protocol>(), diagrams })
            }
        )*

        /// Downloads the protocol at an index of the tables. Returns `None` on failure.
        pub async fn load(index: usize) -> Option<Implementation> {
            #[cfg(feature = "split")]
            {
                let result = match IDS[index].replace('-', "_").as_str() {
                    $(stringify!($id) => $id().await,)*
                    _ => return None,
                };
                LOADED.lock().ok()?[index] = Some(result.ok()?);
            }
            loaded(index)
        }
    };
}

/// Returns the protocol at an index of the tables, if it has been downloaded.
#[cfg(feature = "split")]
#[must_use]
pub fn loaded(index: usize) -> Option<Implementation> {
    LOADED.lock().ok()?[index]
}

protocols! {
    raft: quorate_raft::Raft,
    basic_paxos: quorate_paxos::basic::BasicPaxos,
    multi_paxos: quorate_paxos::multi::MultiPaxos,
    fast_paxos: quorate_paxos::fast::FastPaxos,
    zab: quorate_zab::Zab,
    bully: quorate_bully::Bully,
    two_phase_commit: quorate_commit::TwoPhaseCommit,
    three_phase_commit: quorate_commit::ThreePhaseCommit,
    paxos_commit: quorate_commit::PaxosCommit,
    totem: quorate_totem::Totem,
    nwr: quorate_nwr::Nwr,
    direct_mail: quorate_gossip::direct_mail::DirectMail,
    rumor: quorate_gossip::rumor::RumorMongering,
    anti_entropy: quorate_gossip::anti_entropy::AntiEntropy,
    scuttlebutt: quorate_gossip::scuttlebutt::Scuttlebutt,
    detectors: quorate_gossip::detectors::Heartbeats,
    swim: quorate_gossip::swim::Swim,
}
