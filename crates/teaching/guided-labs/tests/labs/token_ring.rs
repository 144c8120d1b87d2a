//! The mistakes that the token ring lab must catch, and the other designs that it must accept.

use crate::mistakes::{Mistake, assert_caught};
use crate::solutions::assert_variations_pass;

pub(crate) const MISTAKES: &[Mistake] = &[
    Mistake {
        description: "a request is broadcast without the token",
        caught_by: "token-ring/1 delivers TokenRing",
        patch: &[(
            "this.queue.push(request);",
            r#"broadcast(#{ type: "Data", seq: this.aru + 1, request: request });
               this.store(this.aru + 1, request);"#,
        )],
    },
    Mistake {
        description: "node 0 is a fixed sequencer",
        caught_by: "token-ring/1 delivers TokenRing",
        patch: &[
            (
                "this.queue.push(request);",
                r#"send(0, #{ type: "Data", seq: 0, request: request });"#,
            ),
            (
                r#"if msg.type == "Data" {"#,
                r#"if msg.type == "Data" && msg.seq == 0 { this.queue.push(msg.request); return; }
                   if msg.type == "Data" {"#,
            ),
        ],
    },
    Mistake {
        description: "the token carries the log",
        caught_by: "token-ring/1 delivers TokenRing",
        patch: &[
            (r#"broadcast(#{ type: "Data", seq: token.seq, request: request });"#, ""),
            (
                "    send((me()",
                "token.log = this.received + (token.log ?? #{});
                 for seq in 1..=token.seq { this.store(seq, token.log[`${seq}`]); }
                 send((me()",
            ),
        ],
    },
    Mistake {
        description: "the token is broadcast",
        caught_by: "token-ring/1 delivers TokenRing",
        patch: &[("send((me() + 1) % node_count(), token)", "broadcast(token)")],
    },
    Mistake {
        description: "the message at the old aru is delivered again",
        caught_by: "token-ring/1 delivers TotalOrder",
        patch: &[(
            "    while `",
            "if this.aru > 0 { deliver(this.aru, this.received[`${this.aru}`]); } while `",
        )],
    },
    Mistake {
        description: "messages are delivered as they arrive",
        caught_by: "token-ring/1 overtaken TotalOrder",
        patch: &[
            ("deliver(this.aru, this.received[`${this.aru}`]);", ""),
            ("    while `", "deliver(seq, request); while `"),
        ],
    },
    Mistake {
        description: "only later data reveals a gap",
        caught_by: "token-ring/2 last-message Delivery",
        patch: &[
            ("..=token.seq", "..=(this.highest ?? 0)"),
            ("    while `", "this.highest = max(this.highest ?? 0, seq); while `"),
        ],
    },
    Mistake {
        description: "aru advances by one when a gap fills",
        caught_by: "token-ring/2 gap Delivery",
        patch: &[("while `${this.aru + 1}` in this.received", "if seq == this.aru + 1")],
    },
    Mistake {
        description: "each visit resends everything",
        caught_by: "token-ring/2 copies CopyBudget",
        patch: &[("in token.rtr", "in 1..=token.seq")],
    },
    Mistake {
        description: "any retransmission request resends everything",
        caught_by: "token-ring/2 copies CopyBudget",
        patch: &[("in token.rtr", "in 1..=(if token.rtr.is_empty() { 0 } else { token.seq })")],
    },
    Mistake {
        description: "seq identifies duplicates, so an idle token is dropped",
        caught_by: "token-ring/3 delivers Delivery",
        patch: &[(
            "token.token_seq <= this.forwarded.token_seq",
            "token.seq <= (this.forwarded.seq ?? -1)",
        )],
    },
    Mistake {
        description: "seq identifies duplicates, so an idle token is accepted twice",
        caught_by: "token-ring/3 token-copied TotalOrder",
        patch: &[(
            "token.token_seq <= this.forwarded.token_seq",
            "token.seq < (this.forwarded.seq ?? 0)",
        )],
    },
    Mistake {
        description: "duplicate tokens are not detected",
        caught_by: "token-ring/3 token-copied TotalOrder",
        patch: &[("token.token_seq <= this.forwarded.token_seq", "false")],
    },
    Mistake {
        description: "only a duplicate of the latest token is detected",
        caught_by: "token-ring/3 token-late Delivery",
        patch: &[("token.token_seq <= this", "token.token_seq + 1 == this")],
    },
    Mistake {
        description: "the token is saved before its token_seq is incremented",
        caught_by: "token-ring/3 token-late Delivery",
        patch: &[
            ("token.token_seq += 1;", ""),
            (
                "this.forwarded = token;\n    this.send_token();",
                r#"this.forwarded = token;
                   token.token_seq += 1;
                   send((me() + 1) % node_count(), token);
                   set_timer("resend", 200);"#,
            ),
        ],
    },
    Mistake {
        description: "the token is resent only once",
        caught_by: "token-ring/3 outage Delivery",
        patch: &[(
            "fn on_timer(name) {\n    this.send_token();",
            "fn on_timer(name) { send((me() + 1) % node_count(), this.forwarded);",
        )],
    },
    Mistake {
        description: "a resent token gets a new number",
        caught_by: "token-ring/3 pause Delivery",
        patch: &[("fn on_timer(name) {", "fn on_timer(name) { this.forwarded.token_seq += 1;")],
    },
    Mistake {
        description: "a node raises an aru that another node lowered",
        caught_by: "token-ring/4 one-behind SafeDelivery",
        patch: &[("this.aru < token.aru ||", "true ||")],
    },
    Mistake {
        description: "a node's own messages do not advance its aru",
        caught_by: "token-ring/4 delivers Delivery",
        patch: &[("this.store(token.seq, request);", "this.received[`${token.seq}`] = request;")],
    },
    Mistake {
        description: "one visit makes a message safe",
        caught_by: "token-ring/4 one-behind SafeDelivery",
        patch: &[("min(token.aru, this.forwarded.aru)", "token.aru")],
    },
    Mistake {
        description: "a message is safe one rotation after it was sent",
        caught_by: "token-ring/4 one-behind SafeDelivery",
        patch: &[("min(token.aru, this.forwarded.aru)", "min(this.aru, this.forwarded.seq ?? 0)")],
    },
    Mistake {
        description: "the token's aru is never raised",
        caught_by: "token-ring/4 delivers Delivery",
        patch: &[(" || token.aru_id == me() || token.aru_id == ()", "")],
    },
];

#[test]
fn mistakes_are_caught() {
    assert_caught(MISTAKES);
}

#[test]
fn other_designs_pass() {
    let holds_the_token = [
        (
            "{ this.on_token(msg); }",
            r#"{ if msg.token_seq > (this.held?.token_seq ?? 0) {
                 this.held = msg; set_timer("hold", 10); } }"#,
        ),
        (
            "fn on_timer(name) {",
            r#"fn on_timer(name) { if name == "hold" { return this.on_token(this.held); }"#,
        ),
    ];
    let lists_every_aru = [
        ("aru: 0, aru_id: ()", "arus: filled(node_count(), 0)"),
        (
            "if this.aru < token.aru || token.aru_id == me() || token.aru_id == ()",
            "token.arus[me()] = this.aru; if false",
        ),
        ("min(token.aru, this.forwarded.aru)", "token.arus.reduce(|a, b| min(a ?? b, b))"),
    ];
    let batches = [
        ("request: request });", "batch: [#{ payload: request }] });"),
        ("msg.request", "msg.batch[0].payload"),
    ];
    let slow_timer = [(r#""resend", 200"#, r#""resend", 1000"#)];
    let fast_timer = [(r#""resend", 200"#, r#""resend", 30"#)];
    let first_token_to_itself = [("this.on_token(#{", "send(0, #{")];
    assert_variations_pass(&[
        ("token-ring/1", &first_token_to_itself),
        ("token-ring/3", &first_token_to_itself),
        ("token-ring/3", &holds_the_token),
        ("token-ring/3", &slow_timer),
        ("token-ring/3", &fast_timer),
        ("token-ring/4", &lists_every_aru),
        ("token-ring/4", &batches),
    ]);
}
