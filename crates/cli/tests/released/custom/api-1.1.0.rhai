// Uses the declarations, functions and kinds of panel that release 1.1.0 added.
const PROTOCOL = #{
    diagrams: true,
    prompts: true,
    synchronous: true,
    layout: "row",
    node_range: [2, 5],
    clocks: #{ offset: "skew", drift: 100, exact: [0] },
    settings: #{
        skew: #{ value: 30, min: 0, max: 50, fixed: true },
        mode: #{ value: "all", options: ["none", "all"] },
    },
    rules: #{ HEARS: #{ en: "{node} hears {value} from {sender:node}", zh: "{node} 收到 {value}" } },
    labels: #{ Hello: #{ text: "Hello {value}", color: "blue" }, skew: "Clock offset" },
    bugs: #{ mute: #{ text: "A node does not reply.", breaks: ["Effects"], source: "Section 1" } },
};

fn on_start() { this.value = 0; set_timer("round", 500); }
fn on_timer(name) {}
fn on_request(request) {
    ask("greeting", "Which value?", ["Six", #{ text: "Seven", note: "Odd" }]);
    broadcast(#{ type: "Ping" });
    set_timer("round", 500, 600);
    if !bug("mute") { redirect(request, 2); }
}
fn on_answer(subject, index) { broadcast(#{ type: "Hello", value: 6 + index }); }
fn on_message(from, msg) {
    if msg.type == "Hello" {
        this.value = msg.value;
        rule("HEARS", #{ value: msg.value, sender: from });
    }
}

fn invariant_effects(nodes, event) {
    if event.type != "arrive" || event.node != 0 { return true; }
    if event.messages_sent == [#{ to: [1, 2], msg: #{ type: "Ping" } }]
        && event.timers_changed.round == [500, 600]
        && event.responses_sent == [#{ kind: "redirect", target: 2 }] { return true; }
    #{ en: "An effect is missing.", zh: "缺少效果。", node: 0, index: 1, field: "value" }
}

fn diagrams(nodes) {
    let e = events("HEARS").find(|e| e.node == 1);
    let m = messages("Hello").find(|m| m.to == 1);
    let facts = [
        `event ${e.rule} ${name(e.node)} ${e.time} ${e.local_time} ${e.number}`,
        `state ${state_at(e).value} of ${events().len()} ${messages().len()}`,
        `message ${m.from} ${m.msg.value} ${m.sent} ${m.ended} ${m.status}`,
        `clocks ${true_time()} ${local_time(0)} ${local_time(1)}`,
        `idle ${prompt(0) == ()} ${selection().node == ()}`,
    ];
    let tile = #{ id: "t", text: "T", note: "N", color: 1, look: "pending", former: 0, chips: [1] };
    let panels = [
        #{ kind: "steps", steps: facts + [#{ text: "S", symbol: "s", nodes: [0] }] },
        #{
            kind: "matrix", corner: "C", caption: "C", messages: true,
            columns: [#{ node: 0, group: "G" }], rows: [#{ node: 1, cells: [tile], caption: "C" }],
            note: "N", footnote: "F", verdict: #{ text: "V", color: "green" }, legend: [tile],
        },
        #{
            kind: "lanes", lanes: [#{ node: 0 }, #{ node: 1 }], linear: true, since: 0,
            events: [#{ event: e }, #{ node: 0, at: 5 }], spans: [#{ node: 0, from: 1, to: 9 }],
            intervals: [#{ node: 1, at: 5, low: 3, high: 8 }], cut: #{ at: 10 }, messages: [m],
        },
        #{
            kind: "ring", size: 8, members: [#{ node: 0, at: 1 }, #{ node: 1, at: 5 }], since: 0,
            keys: [#{ at: 3 }], arcs: [#{ from: 1, to: 5 }], chords: [#{ from: 5, to: 1 }],
            messages: ["Hello"],
        },
        #{
            kind: "comparison", columns: ["Node", "Value"], relations: ["<"],
            rows: [#{ node: 0, cells: [0] }, #{ node: 1, cells: [7], picked: true }],
        },
        #{ kind: "sets", members: [#{ node: 0 }, #{ node: 1 }], sets: [#{ nodes: [0], needed: 2 }] },
        #{
            kind: "plot", x: #{ min: 0, max: 2000, per: 1000 }, y: "Y", threshold: #{ y: 2 },
            series: [#{ points: [[0, 1], [900, 3]], line: "steps" }], markers: [#{ x: 9, y: 1 }],
            bars: [#{ y: 1 }], intervals: [#{ at: 5, low: 1, high: 2 }],
        },
        #{ kind: "tree", trees: [#{ node: 0, levels: [["R"], ["L", "M"]] }] },
        #{ kind: "phases", phases: ["First", #{ text: "Second", nodes: [1] }], current: 1 },
    ];
    panels.map(|panel| panel + #{ id: panel.kind, title: `The ${panel.kind}` })
}
