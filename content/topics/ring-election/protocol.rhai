// Leader election on a one-way ring (Chang and Roberts, "An Improved Algorithm for Decentralized
// Extrema-Finding in Circular Configurations of Processes"). It tolerates delayed and duplicated
// messages. A lost message breaks the ring, and so does a crash until a node reports it.
// zh: 单向环上的 Leader 选举（Chang 和 Roberts，"An Improved Algorithm for Decentralized
// zh: Extrema-Finding in Circular Configurations of Processes"）。它能容忍消息延迟和重复。
// zh: 丢包会使环断开；宕机也是如此，直到有节点报告这次宕机。
fn on_start() {
    this.uid = id(me());
    this.role = "idle";
    if setting("automatic") { set_timer("election", 500, 2000); }
}

fn on_timer(name) { this.start(); }

fn start() {
    rule("STARTS", #{ own: this.uid, election: this.disk.election });
    this.participate(this.uid);
}

fn on_message(from, msg) {
    if msg.election != this.disk.election && !this.catch_up(msg.election) { return; }
    if this.is_surplus_copy(msg) { return; }
    switch msg.type {
        "Election" => this.on_election(msg.uid),
        "Elected" => this.on_elected(msg.leader),
    }
}

// Every hop can duplicate a message again, so its copies would multiply around the ring. A few
// repeats are handled, because a node that restarts proposes its ID again.
// zh: 每一跳都可能再次复制消息，副本会绕着环成倍增加。
// zh: 少量重复仍要处理，因为重启的节点会再次提名自己。
const COPIES_MAX = 8;
fn is_surplus_copy(msg) {
    let key = `${msg.uid ?? msg.type}`;
    if this.copies == () { this.copies = #{}; }
    let count = this.copies[key] ?? 0;
    this.copies[key] = min(count + 1, COPIES_MAX);
    count == COPIES_MAX
}

fn on_election(uid) {
    let ids = #{ received: uid, own: this.uid, election: this.disk.election };
    if uid == this.uid {
        // The ID has traveled around the whole ring, so no node has a higher one.
        // zh: 这个 ID 已经绕环一周，说明没有节点的 ID 比它更大。
        this.role = "leader";
        this.leader = me();
        rule("WINS", ids);
        this.pass_on(#{ type: "Elected", leader: me() });
    } else if uid > this.uid || bug("e1") {
        rule("FORWARDS", ids);
        this.participate(uid);
    } else if this.role == "idle" {
        // An idle node replaces a lower ID with its own. A participant discards the message.
        // zh: 空闲节点用自己的 ID 替换较小的 ID，已参与选举的节点则直接丢弃这条消息。
        rule("REPLACES", ids);
        this.participate(this.uid);
    } else {
        rule("DISCARDS", ids);
    }
}

fn on_elected(leader) {
    if leader == me() { rule("ENDS", #{ own: this.uid }); return; }
    this.role = "follower";
    this.leader = leader;
    rule("LEARNS", #{ leader: leader, election: this.disk.election });
    this.pass_on(#{ type: "Elected", leader: leader });
}

fn participate(uid) {
    cancel_timer("election");
    if this.role == "idle" { this.role = "participant"; }
    this.pass_on(#{ type: "Election", uid: uid });
}

fn pass_on(msg) {
    let next = (me() + 1) % node_count();
    while next in this.current().crashed { next = (next + 1) % node_count(); }
    if this.disk.election != () { msg.election = this.disk.election; }
    send(next, msg);
}

// A number and the nodes to skip identify an election, so that late messages cannot disturb the
// next one. Nodes that start at the same time choose the same number.
// zh: 每次选举由编号和要跳过的节点标识，因此迟到的消息不会干扰下一次选举。
// zh: 同时发起选举的节点会选用相同的编号。
const FIRST = #{ number: 0, crashed: [] };
fn current() { this.disk.election ?? FIRST }

fn enter(number, crashed) {
    crashed.sort();
    crashed.dedup();
    this.disk.election = #{ number: number, crashed: crashed };
    this.role = "idle";
    this.leader = ();
    this.copies = ();
}

// Returns true if the message belongs to a later election, which this node then enters.
// zh: 如果消息属于更晚的选举，本节点就进入那次选举，并返回 true。
fn catch_up(election) {
    let own = this.current();
    let other = election ?? FIRST;
    if other.number <= own.number && other.crashed.all(|node| node in own.crashed) {
        rule("IGNORES");
        return false;
    }
    this.enter(max(own.number, other.number), own.crashed + other.crashed);
    if this.disk.election == other { return true; }
    // Each side knew something that the other did not, so a new election combines the two.
    // zh: 双方各有对方不知道的信息，所以要发起一次合并两者的新选举。
    this.start();
    false
}

fn on_command(command) {
    let old = this.current();
    if command.type == "elect" {
        this.enter(old.number + 1, old.crashed);
    } else if command.peer in old.crashed {
        refuse(t(`${name(me())} already skips ${name(command.peer)}`,
            `${name(me())} 已经跳过 ${name(command.peer)}`));
    } else {
        rule("DETECTS", #{ peer: command.peer });
        this.enter(old.number, old.crashed + [command.peer]);
    }
    this.start();
}

fn skipped(node) { node.disk.election?.crashed ?? [] }

/// Of the nodes in an election, only the one with the highest ID becomes the leader, or is taken
/// for it.
/// zh: 在参加选举的节点中，只有 ID 最大的才会成为 Leader，或被认作 Leader。
fn invariant_highest_id_wins(nodes) {
    let ids = nodes.map(|node| node.uid);
    for it in nodes {
        let uid = if it.leader != () { ids[it.leader] };
        if uid == () { continue; }
        let out = skipped(it);
        let is_highest = ids.all(|other, node| node in out || (other ?? 0) <= uid);
        if is_highest && !(it.leader in out) { continue; }
        return t(`${name(it.id)}'s leader has the ID ${uid}, which is not the highest`,
            `${name(it.id)} 认定的 Leader 的 ID 是 ${uid}，不是最大的`);
    }
}

/// Once an election has started, every node that is not skipped eventually knows the same leader.
/// zh: 选举开始后，所有未被跳过的节点最终都知道同一个 Leader。
fn eventually_leader_is_known(nodes) {
    let running = nodes.filter(|node| node.up);
    if !setting("automatic") && running.all(|node| node.role == "idle") {
        return not_applicable(t("no running node has started an election",
            "没有运行中的节点发起选举"));
    }
    let out = running.reduce(|all, node| all + skipped(node), []);
    let ring = running.filter(|node| !(node.id in out));
    if ring.is_empty() {
        return not_applicable(t("every running node was reported as crashed",
            "所有运行中的节点都被报告为宕机"));
    }
    let first = ring[0];
    let is_known = first.leader != () && nodes[first.leader].up && ring.all(|node| {
        node.leader == first.leader && node.disk.election == first.disk.election
            && node.role == if node.leader == node.id { "leader" } else { "follower" }
    });
    if is_known { return true; }
    let down = nodes.filter(|node| !node.up).map(|node| node.id);
    for node in running {
        let known = skipped(node);
        if down.all(|it| it in known) { return false; }
    }
    not_applicable(t("the ring is broken until one node skips every crashed node",
        "在某个节点跳过所有宕机节点之前，环是断开的"))
}

/// In each election, a node proposes its own ID at most once. Messages go to the next node that
/// is not skipped, and the announcement ends at the leader.
/// zh: 每次选举中，节点至多提名自己一次。消息总是发给下一个未被跳过的节点，通告到 Leader 为止。
fn invariant_messages_follow_the_ring(nodes, event) {
    if !(event.type in ["start", "timer", "receive", "command"]) { return true; }
    let node = nodes[event.node];
    let who = name(node.id);
    if event.type == "start" { this[who] = (); }
    let out = skipped(node);
    let neighbor = ();
    for distance in 1..=node_count() {
        let other = (node.id + distance) % node_count();
        if !(other in out) { neighbor = other; break; }
    }
    for it in event.messages_sent {
        if it.to != [neighbor] {
            return t(`${who} sends to the wrong neighbor`, `${who} 发给了错误的邻居`);
        }
        if it.msg.leader == node.id && event.msg.uid != node.uid {
            return t(`${who} repeats its announcement`, `${who} 重复通告`);
        }
        if it.msg.uid != node.uid { continue; }
        if this[who] == [node.disk.election] {
            return t(`${who} proposes itself twice`, `${who} 两次提名自己`);
        }
        this[who] = [node.disk.election];
    }
}

/// A node that is skipped stays skipped.
/// zh: 被跳过的节点始终被跳过。
fn invariant_reports_are_kept(nodes) {
    for node in nodes {
        // A crash can undo a report before it reaches the disk.
        // zh: 报告尚未落盘时，宕机会撤销这次报告。
        let old = this[name(node.id)] ?? [];
        let latest = skipped(node);
        this[name(node.id)] = latest;
        if node.up && old.some(|it| !(it in latest)) { return false; }
        if latest != [] { this.is_used = true; }
    }
    this.is_used ?? not_applicable(t("no crash has been reported", "尚未报告任何宕机"))
}

/// A command starts a new election, which skips only nodes that were reported as crashed.
/// zh: 命令会发起新的选举，其中只跳过被报告为宕机的节点。
fn invariant_commands_take_effect(nodes, event) {
    if event.type !in ["start", "command"] { return true; }
    if event.type == "command" { this.is_used = true; }
    if event.type == "start" {
        return this.is_used ?? not_applicable(t("no command has been given", "尚未执行任何命令"));
    }
    let node = nodes[event.node];
    let peer = event.command.peer;
    this.reported = (this.reported ?? []).filter(|it| it != peer) + [peer];
    let reported = this.reported;
    node.role == "participant" && node.leader == () && (peer == () || peer in skipped(node))
        && skipped(node).all(|it| it in reported)
        && event.messages_sent[0].msg.uid == id(node.id)
}

/// At most one running node is the leader, provided that no running leader is reported as crashed.
/// zh: 只要没有把运行中的 Leader 报告为宕机，就至多有一个运行中的节点是 Leader。
fn invariant_one_leader(nodes) {
    let leaders = nodes.filter(|node| node.role == "leader");
    if leaders.len() > 1 {
        let out = nodes.reduce(|all, node| all + skipped(node), []);
        let names = leaders.map(|node| name(node.id));
        let reported = leaders.find(|node| node.id in out);
        if reported == () {
            return t(`${names[0]} and ${names[1]} both lead`,
                `${names[0]} 和 ${names[1]} 同时是 Leader`);
        }
        this.reported = name(reported.id);
    }
    if this.reported == () { return true; }
    not_applicable(t(`two nodes led, because ${this.reported} was falsely reported as crashed`,
        `${this.reported} 被误报为宕机，因此出现过两个 Leader`))
}

// --- drawing ---

const PROTOCOL = #{
    api: 1,
    name: #{ en: "Ring election", zh: "环形选举" },
    nodes: 5,
    delay_bound: 50,
    faults: ["duplication", "delay", "pause", "crash", "clock"],
    quorum: "one",
    settings: #{ automatic: #{ value: true, fixed: true } },
    initial: [#{ id: "id", text: "ID", max: 9999, value: "default_id", distinct: true }],
    commands: [
        #{ id: "elect", text: #{ en: "Start election", zh: "发起选举" } },
        #{
            id: "report", text: #{ en: "Report crash", zh: "报告宕机" },
            node: #{ en: "by", zh: "报告方" }, peer: #{ en: "of", zh: "宕机节点" },
        },
    ],
    opening: ["automatic=0 delay=40", "50ms admin B elect"],
    messages: ["Elected", "Election"],
    show: #{ headline: "uid" },
    node_range: [2, 16],
    layout: "diagram",
    diagrams: true,
    labels: #{
        automatic: #{ en: "Nodes start an election by themselves", zh: "节点自行发起选举" },
        Election: #{ text: "Election {uid}", color: "blue" },
        Elected: #{ text: "Elected {leader:node}", color: "green" },
        uid: "ID",
        copies: #{ en: "Copies received", zh: "已收到的副本" },
        election: #{ en: "Election", zh: "选举" },
        idle: #{ en: "idle", zh: "空闲" },
        participant: #{ en: "participant", zh: "已参选" },
    },
    rules: #{
        STARTS: #{
            en: "{node} starts an election with ID {own}", zh: "{node} 以 ID {own} 发起选举",
        },
        FORWARDS: #{
            en: "{node} (ID {own}) forwards ID {received}",
            zh: "{node}（ID {own}）转发 ID {received}",
        },
        REPLACES: #{
            en: "{node} replaces ID {received} with its own, {own}",
            zh: "{node} 把 ID {received} 换成自己的 {own}",
        },
        DISCARDS: #{
            en: "{node} (ID {own}) already participates, and discards ID {received}",
            zh: "{node}（ID {own}）已经参选，丢弃 ID {received}",
        },
        WINS: #{
            en: "{node} receives its own ID, {own}, and wins",
            zh: "{node} 收到自己的 ID {own}，当选",
        },
        ENDS: #{
            en: "The announcement returns, and the election ends: {node} (ID {own}) is the leader",
            zh: "通告绕环一周，选举结束：{node}（ID {own}）是 Leader",
        },
        DETECTS: #{
            en: "{node} concludes that {peer:node} has crashed, so the ring will skip it",
            zh: "{node} 认定 {peer:node} 已宕机，环将跳过它",
        },
        IGNORES: #{
            en: "{node} ignores a message from an earlier election",
            zh: "{node} 忽略先前选举的消息",
        },
        LEARNS: #{
            en: "{node} learns that {leader:node} is the leader",
            zh: "{node} 得知 {leader:node} 是 Leader",
        },
    },
    bugs: #{
        e1: #{
            text: #{ en: "A node also forwards lower IDs.", zh: "节点连较小的 ID 也转发。" },
            breaks: ["HighestIdWins"],
        },
    },
};

fn t(en, zh) { #{ en: en, zh: zh } }

// This formula assigns unique IDs in shuffled order, for rings of up to 17 nodes.
// zh: 这个公式能为至多 17 个节点生成唯一 ID，且这些 ID 在环上是无序的。
fn default_id(node) { (7 * node + 2) % 17 }
fn id(node) { initial("id", node) ?? default_id(node) }

fn diagrams(nodes) {
    let election = events("STARTS").pop()?.election;
    let counts = filled(nodes.len(), [0, 0]);
    for (steps, kind) in [["STARTS", "FORWARDS", "REPLACES"], ["WINS", "LEARNS"]] {
        for step in steps {
            for e in events(step) { if e.election == election { counts[e.node][kind] += 1; } }
        }
    }
    let votes = counts.reduce(|sum, it| sum + it[0], 0);
    let results = counts.reduce(|sum, it| sum + it[1], 0);
    let sum = `${votes} Election + ${results} Elected = ${votes + results}`;
    let total = #{ footnote: t(`Messages: ${sum}`, `消息数：${sum}`) };
    [ring(nodes, election) + total, states(nodes, counts) + total, comparison()]
}

fn states(nodes, counts) {
    #{
        kind: "matrix", id: "states", title: t("Nodes", "节点"),
        note: t("The messages that each node has sent in the latest election.",
            "各节点在最近一次选举中发出的消息数。"),
        columns: ["Leader", "Election", "Elected"],
        rows: nodes.map(|node| #{
            node: node.id,
            cells: [if node.leader != () { name(node.leader) }] + counts[node.id],
        }),
    }
}

// Shows the messages in flight, and the latest message on every other link.
// zh: 显示传输中的消息，以及其余每条链路上最近的一条消息。
fn ring(nodes, election) {
    let latest = filled(nodes.len(), ());
    let arrows = [];
    for m in messages() {
        if latest[m.from]?.status == "in_flight" { arrows.push(latest[m.from]); }
        latest[m.from] = if m.status == "in_flight" || m.msg.election == election { m };
    }
    #{
        kind: "ring", id: "ring", title: t("The ring", "环"),
        note: t("Each node sends only to its clockwise neighbor.",
            "节点只向顺时针方向的邻居发消息。"),
        members: nodes.map(|node| #{
            node: node.id,
            text: `ID ${id(node.id)}`,
            note: if node.id in (election ?? FIRST).crashed {
                t("skipped", "已跳过")
            } else if node.leader != () {
                t(`leader: ${name(node.leader)}`, `Leader：${name(node.leader)}`)
            } else if node.role == "participant" {
                t("participant", "已参选")
            },
        }),
        messages: arrows + latest.filter(|m| m != ()),
    }
}

// Shows the latest comparison, at the selected node if there is one.
// zh: 显示最近的一次比较；选中节点时，只看该节点。
fn comparison() {
    let chosen = selection();
    let only = if chosen.node != () { name(chosen.node) };
    only = chosen.focus ?? only;
    let e = events().filter(|e| e.received != () && (only == () || name(e.node) == only)).pop();
    let panel = #{ kind: "comparison", id: "compare", title: t("Comparing IDs", "比较 ID") };
    if e == () { return panel + #{ note: t("No ID has arrived yet.", "尚未收到 ID。") }; }
    let node = name(e.node);
    panel + #{
        columns: [t(`At node ${node}`, `节点 ${node}`), "ID"],
        rows: [
            #{ text: t("Received", "收到的"), cells: [e.received] },
            #{ text: t(`${node}'s own`, `${node} 自己的`), cells: [e.own] },
        ],
        relations: [[t("lower", "小于"), t("equal", "等于"), t("higher", "大于")]
            [sign(e.received - e.own) + 1]],
        verdict: switch e.rule {
            "FORWARDS" => #{
                text: t(`Forward ${e.received}`, `转发 ${e.received}`), color: "blue",
            },
            "REPLACES" => #{ text: t(`Send ${e.own} instead`, `改发 ${e.own}`), color: "blue" },
            "DISCARDS" => #{
                text: t(`Discard ${e.received}`, `丢弃 ${e.received}`), color: "orange",
            },
            _ => #{ text: t(`${node} is the leader`, `${node} 当选 Leader`), color: "green" },
        },
    }
}
