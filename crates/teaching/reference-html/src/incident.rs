//! Strings for reproductions of real-world incidents.

use quorate_catalog::VerificationStatus;
use quorate_core::{Phrase, phrase};

/// States that a reproduction does not run the original code.
pub static IMPLEMENTATION_DISCLAIMER: &Phrase<1> = phrase!(
    "This reproduction uses Quorate's implementation of the protocol, not code from {system}. ",
    system
);

/// The text of the link to the source against which an incident was verified.
pub fn verification_link(status: VerificationStatus) -> &'static Phrase<0> {
    match status {
        VerificationStatus::Confirmed => phrase!("View the fix"),
        VerificationStatus::Unconfirmed => phrase!("View the related change"),
        VerificationStatus::Hypothetical => phrase!("View the evidence"),
    }
}
