//! The input forms for the initial state editor. They are registered separately from the protocols
//! so that the web app loads them only with the editor.

use quorate_core::initial::DiskForm;

/// Returns the form for editing a protocol's initial durable state, or `None` if the protocol has
/// no such form.
#[must_use]
pub fn disk_form(protocol: &str) -> Option<&'static DiskForm> {
    Some(match protocol {
        "raft" => &quorate_raft::DISK_FORM,
        "basic-paxos" => &quorate_paxos::basic::DISK_FORM,
        "multi-paxos" => &quorate_paxos::multi::DISK_FORM,
        "fast-paxos" => &quorate_paxos::fast::DISK_FORM,
        "zab" => &quorate_zab::DISK_FORM,
        _ => return None,
    })
}
