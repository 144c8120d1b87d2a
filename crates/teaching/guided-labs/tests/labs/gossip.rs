//! The mistakes that the gossip lab must catch, and the other designs that it must accept.

use crate::mistakes::{Mistake, assert_caught};
use crate::solutions::assert_variations_pass;

pub(crate) const MISTAKES: &[Mistake] = &[
    Mistake {
        description: "stamps are not compared",
        caught_by: "gossip/1 late-write LastWriterWins",
        patch: &[("!is_newer(entry.stamp, this.entries[key]?.stamp)", "false")],
    },
    Mistake {
        description: "a tie keeps the current write",
        caught_by: "gossip/1 concurrent Convergence",
        patch: &[("stamp.node > other.node", "false")],
    },
    Mistake {
        description: "a tie takes the received write",
        caught_by: "gossip/1 concurrent LastWriterWins",
        patch: &[("stamp.node > other.node", "true")],
    },
    Mistake {
        description: "an equal stamp wins again",
        caught_by: "gossip/1 reordered LastWriterWins",
        patch: &[("stamp.node > other.node", "stamp.node >= other.node")],
    },
    Mistake {
        description: "stamps come from the wall clock",
        caught_by: "gossip/1 clocks LastWriterWins",
        patch: &[("this.clock + 1", "now()")],
    },
    Mistake {
        description: "the clock ignores received stamps",
        caught_by: "gossip/1 overwrite LastWriterWins",
        patch: &[
            ("this.clock = max(this.clock, entry.stamp.clock);", ""),
            ("    broadcast(", "this.clock += 1; broadcast("),
        ],
    },
    Mistake {
        description: "the clock follows the last winning entry",
        caught_by: "gossip/1 overwrite LastWriterWins",
        patch: &[
            ("this.clock = max(this.clock, entry.stamp.clock);", ""),
            ("[key] = entry;", "[key] = entry; this.clock = entry.stamp.clock;"),
        ],
    },
    Mistake {
        description: "an empty replica stops its timer",
        caught_by: "gossip/2 partition Convergence",
        patch: &[(
            "fn on_timer(name) {",
            "fn on_timer(name) { if this.entries.is_empty() { return; }",
        )],
    },
    Mistake {
        description: "only the origin spreads a write",
        caught_by: "gossip/2 origin-crashes Convergence",
        patch: &[(
            "this.entries.values()",
            "this.entries.values().filter(|it| it.stamp.node == me())",
        )],
    },
    Mistake {
        description: "each round contacts all peers",
        caught_by: "gossip/2 messages MessageBudget",
        patch: &[("send(pick(peers()), ", "broadcast(")],
    },
    Mistake {
        description: "each node has a fixed neighbor",
        caught_by: "gossip/2 two-down Convergence",
        patch: &[("pick(peers())", "(me() + 1) % node_count()")],
    },
    Mistake {
        description: "each node alternates between its two neighbors",
        caught_by: "gossip/2 two-down Convergence",
        patch: &[("pick(peers())", "(me() + pick([1, node_count() - 1])) % node_count()")],
    },
    Mistake {
        description: "a node stops gossiping after ten rounds without news",
        caught_by: "gossip/2 long-partition Convergence",
        patch: &[
            ("this.apply(entry.request);", "this.apply(entry.request); this.changed = now();"),
            ("send(pick(", "if now() < (this.changed ?? 0) + 2000 { send(pick("),
            ("values() });", "values() }); }"),
        ],
    },
    Mistake {
        description: "a delete removes the entry",
        caught_by: "gossip/2 missed-delete DeathCertificates",
        patch: &[(
            "this.entries[key] = entry;",
            r#"this.entries[key] = entry;
               if entry.request.op == "delete" { this.entries.remove(key); }"#,
        )],
    },
    Mistake {
        description: "a read exposes the death certificate",
        caught_by: "gossip/2 deletes LocalResponses",
        patch: &[("this.store[request.key]", "this.entries[request.key]?.request?.value")],
    },
    Mistake {
        description: "each round sends the whole state",
        caught_by: "gossip/3 idle CopyBudget",
        patch: &[(r#""Digest", stamps: stamps"#, r#""Update", entries: this.entries.values()"#)],
    },
    Mistake {
        description: "any difference sends the whole state",
        caught_by: "gossip/3 copies CopyBudget",
        patch: &[("entries: newer", "entries: this.entries.values()")],
    },
    Mistake {
        description: "a digest omits death certificates",
        caught_by: "gossip/3 idle CopyBudget",
        patch: &[("this.entries.keys()", "this.store.keys()")],
    },
    Mistake {
        description: "a response omits the keys that are not in the digest",
        caught_by: "gossip/3 missed-key Convergence",
        patch: &[(
            "if is_newer(entry.stamp, msg",
            "if entry.request.key in msg.stamps && is_newer(entry.stamp, msg",
        )],
    },
    Mistake {
        description: "a digest omits the tie-break",
        caught_by: "gossip/3 partition Convergence",
        patch: &[(
            "is_newer(entry.stamp, msg.stamps[entry.request.key])",
            "entry.stamp.clock > (msg.stamps[entry.request.key]?.clock ?? 0)",
        )],
    },
    Mistake {
        description: "a write after a gap in its origin's writes is not passed on",
        caught_by: "gossip/3 orphan Convergence",
        patch: &[(
            "if is_newer(entry.stamp, msg",
            "let all = this.entries.values();
             let has_gap = entry.stamp.clock > 1 && all.len() < entry.stamp.clock;
             if !has_gap && is_newer(entry.stamp, msg",
        )],
    },
    Mistake {
        description: "a digest is only the highest clock",
        caught_by: "gossip/3 missed-key Convergence",
        patch: &[
            ("stamps: stamps", "clock: this.clock"),
            (
                "is_newer(entry.stamp, msg.stamps[entry.request.key])",
                "entry.stamp.clock > msg.clock",
            ),
        ],
    },
];

#[test]
fn mistakes_are_caught() {
    assert_caught(MISTAKES);
}

#[test]
fn other_designs_pass() {
    let hybrid_clock = [("this.clock + 1", "max(now(), this.clock + 1)")];
    let clock_per_key = [("this.clock + 1", "(this.entries[request.key]?.stamp?.clock ?? 0) + 1")];
    let no_direct_mail = [(r#"broadcast(#{ type: "Update", entries: [entry] });"#, "")];
    let round_robin = [
        ("pick(peers())", "peers()[this.turn % (node_count() - 1)]"),
        ("fn on_timer(name) {", "fn on_timer(name) { this.turn = (this.turn ?? me()) + 1;"),
    ];
    let relays_news = [(
        "this.apply(entry.request);",
        r#"this.apply(entry.request); broadcast(#{ type: "Update", entries: [entry] });"#,
    )];
    assert_variations_pass(&[
        ("gossip/1", &hybrid_clock),
        ("gossip/1", &clock_per_key),
        ("gossip/2", &no_direct_mail),
        ("gossip/2", &round_robin),
        ("gossip/3", &no_direct_mail),
        ("gossip/3", &relays_news),
    ]);
}
