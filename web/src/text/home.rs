//! Strings for the home page's live cluster. The rest of the page's text is in `index.html`.

quorate_core::phrases! {
    LIVE_CLUSTER = "Live cluster", "实时集群";
    LIVE = "Live", "运行中";
    PAUSED = "Paused", "已暂停";
    SPEED = "speed", "倍速";
    INVARIANTS_HOLD = "All invariants hold", "不变式均成立";
    PLAY = "Play", "播放";
    PAUSE = "Pause", "暂停";
    OPEN_RUN = "Open this run in the simulator", "在模拟器中打开本次运行";

    CRASH_LEADER = "Crash the leader", "让 Leader 宕机";
    RESTART(node) = "Restart node {node}", "重启节点 {node}";
    PARTITION = "Partition the network", "制造网络分区";
    HEAL = "Heal the network", "恢复网络";
    WRITE = "Send a write", "发起写请求";

    SENDING(key, value, node) = "The client is sending {key}={value} to {node}.",
        "客户端正在向 {node} 发送 {key}={value}。";
    REPLICATING(key, value, copies, nodes) =
        "The entry {key}={value} is stored on {copies} of {nodes} nodes. A commit requires a \
         majority.",
        "{key}={value} 已写入 {copies}/{nodes} 个节点，过半即可提交。";
    AWAITING_ACKS(key, value, leader) =
        "A majority has stored {key}={value}. {leader} commits it when the acknowledgments arrive.",
        "多数派已写入 {key}={value}，{leader} 收到确认后即可提交。";
    COMMITTED(key, value) =
        "The entry {key}={value} is committed, so every future leader will have it.",
        "{key}={value} 已提交，之后每个 Leader 的日志中都会有这个条目。";
    CANNOT_COMMIT(key, value, leader) =
        "{leader} received {key}={value}, but cannot commit it without a majority.",
        "{leader} 收到了 {key}={value}，但联系不上多数派，无法提交。";
    NO_LEADER = "There is no leader. The first node to time out will start an election.",
        "当前没有 Leader，最先超时的节点将发起选举。";
    LEADER_CUT_OFF(leader) =
        "{leader} is cut off from the majority, which will elect a new leader.",
        "{leader} 与多数派失联，多数派将选出新的 Leader。";
    ELECTION(node, term, votes, majority) =
        "{node} is a candidate for term {term}, with {votes} of the {majority} votes it needs.",
        "{node} 正在竞选任期 {term} 的 Leader：已得 {votes} 票，需要 {majority} 票。";
    NO_MAJORITY =
        "Neither side has enough running nodes for a majority, so nothing can be committed.",
        "分区两侧存活的节点都不过半，无法提交任何写入。";
    TWO_LEADERS(leader, term, stale) =
        "{leader} is the leader of term {term}. {stale} still acts as leader, but cannot commit \
         anything.",
        "{leader} 是任期 {term} 的 Leader。{stale} 仍自认为是 Leader，但无法提交。";
    STEPPING_DOWN(stale, term) =
        "The network is healed. {stale} will step down as soon as it sees term {term}.",
        "网络已恢复。{stale} 一旦看到任期 {term} 就会退位。";
    CATCHING_UP(node, leader) =
        "{leader} is bringing {node}'s log up to date.", "{leader} 正在为 {node} 补齐日志。";
    STABLE_LEADER(leader, term, up, nodes) =
        "{leader} is the leader of term {term} and can reach {up} of {nodes} nodes. Try sending a \
         write.",
        "{leader} 是任期 {term} 的 Leader，{up}/{nodes} 个节点可达。试试发起写请求。";
}
