//! Differential test: Quorate's Raft and TiKV's `raft` crate must react to the same inputs in the
//! same way.
//!
//! Each Quorate server has a *shadow* that runs the crate. After every step, the two must have the
//! same term, vote, role, log and applied entries, and must have sent the same vote requests and
//! responses. Property checks are off. [`shadow::Difference`] lists the permitted differences.
//!
//! The test does not cover:
//!
//! - A leader's choice of entries to send, because batching and backtracking differ.
//! - Membership changes, which the crate activates on apply and Quorate on append.
//! - PreVote, CheckQuorum and leases, which need a clock.
//! - Snapshots, leadership transfer, reads and client retries.
//! - The order of disk writes and messages, because writes are durable immediately.

mod lockstep;
mod shadow;

use std::collections::BTreeMap;

use quorate_bench::protocol;
use quorate_protocol_harness::ProtocolHarness;
use quorate_test_tiers::by_tier;

use self::lockstep::Lockstep;
use self::shadow::Difference;

#[test]
fn servers_agree_with_the_raft_crate() {
    let seeds = by_tier(200, 100_000);
    let mut uses = BTreeMap::<Difference, u64>::new();
    let mut runs_with_commits = 0;
    for seed in 0..seeds {
        let mut lockstep = Lockstep::new(seed, None);
        if let Err(mismatch) = lockstep.run() {
            panic!("seed {seed}: {mismatch}\n\n{}", lockstep.script());
        }
        for difference in lockstep.differences() {
            *uses.entry(difference).or_default() += 1;
        }
        runs_with_commits += u64::from(!lockstep.cluster.replies.is_empty());
    }
    println!("{runs_with_commits} of {seeds} runs committed a write; differences: {uses:#?}");
    assert!(runs_with_commits > seeds / 2, "too few runs committed a write");
    assert_eq!(uses.len(), Difference::COUNT, "a permitted difference never occurred");
}

#[test]
fn injected_bugs_cause_a_mismatch() {
    for bug in ["r1", "r2", "r3", "r5", "r6", "r7", "r8", "r9", "r10", "r42", "r43", "r49"] {
        let seed = (0..1_000).find(|seed| Lockstep::new(*seed, Some(bug)).run().is_err());
        let seed = seed.unwrap_or_else(|| panic!("{bug} was not detected"));
        println!("{bug}: seed {seed}");
        assert_eq!(Lockstep::new(seed, None).run(), Ok(()), "seed {seed} fails without {bug}");
    }
}

#[test]
fn printed_script_reproduces_the_run_in_the_simulator() {
    for seed in 0..6 {
        let mut lockstep = Lockstep::new(seed, None);
        assert_eq!(lockstep.run(), Ok(()));
        let script = lockstep.script();
        let run = ProtocolHarness(protocol("raft")).play(&script);
        for (replayed, original) in run.world().processes().iter().zip(lockstep.cluster.processes())
        {
            assert_eq!(replayed.node.digest(), original.node.digest(), "{script}");
        }
    }
}
