//! The injectable bugs. `ID.script` in this directory triggers the bug with that ID.

use quorate_core::{SearchLimit, phrase};

crate::bugs::commit_bugs! {
    WAITS_AFTER_RESTART {
        breaks: ["AC5"],
        search_limit: SearchLimit::rare(244).with_actions(5),
    }
    COMMITS_BEFORE_LOGGING = "c3" {
        description: phrase!("The coordinator sends Commit before its commit record is durable. \
            After a crash, it finds no decision and aborts a transaction that participants have \
            committed."),
        correct_rule: phrase!("The coordinator persists the commit record before it sends the \
            decision."),
        source: "Bernstein et al. ch. 7, recovery",
        breaks: ["AC2", "AC1", "TCConsistent", "MoneyConserved"],
    }
    PREPARES_AFTER_ABORT = "c10" {
        description: phrase!("A participant prepares a transaction even if Abort arrived before \
            Prepare. The transaction has already ended, so the lock is never released."),
        correct_rule: phrase!("A participant that has already aborted a transaction votes No on a \
            late Prepare."),
        source: "Seata #3938, #4073",
        breaks: ["AC5"],
    }
}
