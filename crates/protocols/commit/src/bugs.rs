//! Injectable bugs shared by all three commit protocols. Each protocol has its own scenarios that
//! reproduce them.

/// The indexes of the shared bugs in one protocol's bug list.
#[derive(Debug)]
pub struct SharedBugs {
    pub(crate) commits_at_majority: usize,
    pub(crate) aborts_on_timeout: usize,
    pub(crate) votes_before_logging: usize,
    pub(crate) waits_after_restart: usize,
    pub(crate) counts_stale_veto: usize,
    pub(crate) forgets_commit: usize,
}

/// Declares the shared bugs, followed by the protocol-specific bugs, and defines `SHARED_BUGS`.
/// The caller completes the record of `WAITS_AFTER_RESTART`, because the protocols have different
/// liveness properties.
macro_rules! commit_bugs {
    (WAITS_AFTER_RESTART { $($restart_fields:tt)+ } $($own:tt)*) => {
        quorate_core::bugs! {
            COMMITS_AT_MAJORITY = "c1" {
                description: phrase!("A majority of Yes votes is treated as enough to commit. The \
                    transfer commits even though one participant has insufficient funds."),
                correct_rule: phrase!("A transaction commits only if every participant has voted \
                    yes."),
                source: "Confusion with consensus",
                breaks: ["AC3", "AC1", "TCConsistent", "MoneyConserved"],
                search_limit: quorate_core::SearchLimit::DEFAULT.with_actions(2),
            }
            ABORTS_ON_TIMEOUT = "c2" {
                description: phrase!("A prepared participant aborts when its timeout expires, \
                    although other nodes may have committed."),
                correct_rule: phrase!("A prepared participant never decides unilaterally. It waits \
                    until it learns the decision."),
                source: "Bernstein et al. ch. 7, timeout actions",
                breaks: ["NoUnilateralDecision", "AC1", "TCConsistent", "MoneyConserved"],
            }
            VOTES_BEFORE_LOGGING = "c4" {
                description: phrase!("A participant votes Yes before its prepared record is \
                    durable. After a crash, the participant can no longer commit the \
                    transaction."),
                correct_rule: phrase!("A participant persists its prepared record before it votes \
                    yes."),
                source: "Bernstein et al. ch. 7, recovery",
                breaks: ["NoUnilateralDecision", "AC1", "TCConsistent", "MoneyConserved"],
            }
            WAITS_AFTER_RESTART = "c6" {
                description: phrase!("A participant that restarts in the prepared state does not \
                    request the decision. Its account stays locked, and later transfers abort."),
                correct_rule: phrase!("A participant that restarts in the prepared state requests \
                    the decision."),
                source: "Bernstein et al. ch. 7, recovery",
                $($restart_fields)+
            }
            COUNTS_STALE_VETO = "c7" {
                description: phrase!("The coordinator does not check which transaction a No vote \
                    belongs to. A delayed No vote aborts the next transfer, which would otherwise \
                    have succeeded."),
                correct_rule: phrase!("The coordinator counts a vote only toward the transaction \
                    it was cast for."),
                source: "Bernstein et al. ch. 7, AC4",
                breaks: ["AC4"],
            }
            FORGETS_COMMIT = "c8" {
                description: phrase!("A participant deletes its log records as soon as it commits. \
                    If a peer later asks for the decision, the participant responds as if it had \
                    never voted."),
                correct_rule: phrase!("A participant keeps its commit record while others may ask \
                    for the outcome."),
                source: "Bernstein et al. ch. 7, garbage collection",
                breaks: ["AC2", "AC1", "TCConsistent", "MoneyConserved"],
            }
            $($own)*
        }

        pub(super) const SHARED_BUGS: $crate::bugs::SharedBugs = $crate::bugs::SharedBugs {
            commits_at_majority: COMMITS_AT_MAJORITY,
            aborts_on_timeout: ABORTS_ON_TIMEOUT,
            votes_before_logging: VOTES_BEFORE_LOGGING,
            waits_after_restart: WAITS_AFTER_RESTART,
            counts_stale_veto: COUNTS_STALE_VETO,
            forgets_commit: FORGETS_COMMIT,
        };
    };
}
pub(crate) use commit_bugs;
