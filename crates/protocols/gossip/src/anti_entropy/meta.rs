//! The description of the protocol.

use quorate_proto::time::MILLISECOND;
use quorate_proto::{Addressees, Environment, Figure, FigureUnit, Meta, Service, Transport};

use super::{rules, texts, view};
use crate::store;

/// The description from which controls, legends and lists grow.
pub static META: Meta = Meta {
    id: "anti-entropy",
    title: &texts::TITLE,
    family: "gossip",
    summary: &texts::SUMMARY,
    nodes: 1..=1024,
    nodes_default: 8,
    transport: Transport::Datagram,
    service: Service::Silent,
    addressees: Addressees::One,
    environment: Environment {
        delay: (10 * MILLISECOND, 30 * MILLISECOND),
        disk: (0, 0),
        clients: 2,
        workload: 2_000 * MILLISECOND,
    },
    parameters: super::settings::PARAMETERS,
    kinds: super::message::KINDS,
    heartbeats: &[],
    timers: super::node::TIMERS,
    notices: &[],
    orders: &[],
    roles: &[&store::EMPTY, &view::SPREADING, &store::RESTING],
    rules: rules::RULES,
    bugs: BUGS,
    presets: PRESETS,
    figures: FIGURES,
    corrections: CORRECTIONS,
    sources: &[
        "Demers et al., Epidemic algorithms for replicated database maintenance, PODC 1987",
        "Demers et al., Xerox PARC CSL-89-1, 1989",
        "Merkle, A digital signature based on a conventional encryption function, CRYPTO 1987",
        "DeCandia et al., Dynamo: Amazon's highly available key-value store, SOSP 2007, §4.7",
        "Kulkarni et al., Logical physical clocks, OPODIS 2014",
    ],
};

const FIGURES: &[Figure] = &[
    Figure { id: "lacking", label: &texts::FIGURE_LACKING, unit: FigureUnit::Share },
    Figure { id: "t_ave", label: &texts::FIGURE_T_AVE, unit: FigureUnit::Number },
    Figure { id: "t_last", label: &texts::FIGURE_T_LAST, unit: FigureUnit::Number },
    Figure { id: "sent", label: &texts::FIGURE_SENT, unit: FigureUnit::Number },
    Figure { id: "lost", label: &texts::LOST_COUNT, unit: FigureUnit::Number },
    // Last, for there is no formula for every way.
    Figure { id: "expected", label: &texts::FIGURE_EXPECTED, unit: FigureUnit::Share },
];

quorate_proto::bugs! {
    NO_CERTIFICATE = "g1" breaks ["NoResurrection"] from "CSL-89-1 §2":
        "A site that deletes an item leaves a gap. The next site with an old copy fills it again.",
        "节点删除数据后只留下空缺。下一个持有旧副本的节点会把它重新填上。";
    NO_RETENTION = "g2" breaks ["NoResurrection"] from "CSL-89-1 §2.1, dormant certificates":
        "Death certificates are thrown away everywhere when they are old enough. A site that was \
         down for longer brings the item back.",
        "死亡证书到期后在所有节点上都被丢弃。停机时间更长的节点会把数据带回来。";
    REDATES_CERTIFICATE = "g3" breaks ["NoLostReinstatement"]
        from "CSL-89-1 §2.2, activation timestamps":
        "A dormant certificate that is activated again gets a new timestamp, and cancels what was \
         written after the deletion.",
        "休眠证书被重新激活时换上了新的时间戳，于是连删除之后写入的数据也被它取消。";
    RAW_CLOCK = "g4" breaks ["LaterWriteWins"] from "Kulkarni et al. 2014":
        "Timestamps are bare readings of the clock. What a site with a slow clock writes is older \
         than what it had read before.",
        "时间戳只是时钟的原始读数。时钟偏慢的节点所写入的，竟比它先前读到的还要旧。";
    NO_BACKUP = "g5" breaks ["Convergence"] from "CSL-89-1 §1.5, backing up a complex epidemic":
        "Rumors and mail are taken for reliable, and nobody runs anti-entropy behind them.",
        "把谣言和邮件当作可靠的手段，没有用反熵作后备。";
    STUCK_COUNTER = "g6" breaks ["Quiescence"] from "CSL-89-1 §1.4, Counter vs. Coin":
        "Useless contacts are not counted: what is hot stays hot for ever.",
        "不统计无效联系：热点永远是热点。";
    SHORT_WINDOW = "g7" breaks ["RecentFirst"] from "CSL-89-1 §1.3, recent update lists":
        "The list of recent updates covers less time than an update takes to spread, so that \
         nearly every comparison ends with an exchange of everything.",
        "近期更新列表覆盖的时间比一次更新的传播时间还短，于是几乎每次比较都以交换全部数据告终。";
    SUMS_VALUES_ONLY = "g8" breaks ["EqualChecksum"] from "CSL-89-1 §1.3, checksums":
        "The checksum is an exclusive or of the values, without keys and timestamps. Two stores \
         with each other's values look the same.",
        "校验和只是各个值的异或，不含键与时间戳。值互换的两份数据看起来完全相同。";
}

quorate_proto::presets! {
    "compare" = "One update by anti-entropy", "用反熵传播一次更新":
        "In each cycle every site picks another one at random, and the two compare what they have. \
         That is slow to begin with, and leaves nobody out.",
        "每个周期里，每个节点随机挑选另一个节点，双方比较各自的数据。起步较慢，但不会遗漏任何节点。" {
        "A TAKES_UPDATE": "One site knows it", "只有一个节点知道" =>
            "A has taken SET x 5 from a client. Nobody is told; the others will find it.",
            "A 从客户端接收了 SET x 5。它不通知任何节点，其他节点会自己发现。";
        "DIFFERS": "Two checksums differ", "两个校验和不同" =>
            "Two sites have compared checksums: one number for all the data of a site. Only \
             because these differ is any data sent.",
            "两个节点比较了校验和，即由全部数据算出的一个数。两者不同，这才发送数据。"
            asks "Two sites meet. What do they send first?",
                "两个节点开始比较时，先发送什么？": 2 of
                "All their data", "全部数据"
                | "One number", "一个数"
                | "The latest update", "最新的更新";
        "10 have SET x 5": "Half have it", "一半节点已有" =>
            "Each comparison between somebody who has it and somebody who has not makes one more.",
            "每当有它的节点与没有它的节点比较一次，就多一个节点拥有它。";
        "20 have SET x 5": "Everybody has it", "所有节点都有了" =>
            "This had to happen. When was a matter of chance: some log n cycles.",
            "这必然发生；何时发生则靠运气，大约需要 log n 个周期。";
    };
    "rumor" = "The same update as a rumor", "谣言传播：同一次更新":
        "Sites with news tell it until a call is in vain. Anti-entropy runs behind them, less \
         often, and finds whoever was left out.",
        "有新消息的节点不断转告，直到一次联系徒劳无功。反熵作为后备以较低的频率运行，找出被遗漏的节点。" {
        "A TELLS": "News is told", "转告新消息" =>
            "A rumor goes to one site at a time, without comparing anything.",
            "谣言每次告诉一个节点，不作任何比较。";
        "LOSES_INTEREST": "Somebody stops", "有节点停止了" =>
            "It called a site that knew already. Rumors end like this, whether or not all have \
             heard.",
            "它联系的节点早已知道。谣言就这样结束，不论是否人人都已听到。";
        "20 have SET x 5": "Everybody has it all the same", "最终仍然人人都有" =>
            "Whoever the rumor missed gets it by comparing.",
            "谣言遗漏的节点通过比较得到更新。"
            asks "What becomes of a site that the rumor misses?",
                "谣言没有传到的节点会怎样？": 2 of
                "It never gets the update", "永远得不到更新"
                | "It finds it by comparing", "通过比较得到更新";
    };
    "mail-backed" = "What mail has lost", "邮件丢失之后":
        "E is down, and A keeps at most two letters for it. The third update pushes the first one \
         out. Anti-entropy runs behind the mail and finds it.",
        "E 停机，而 A 最多为它保留两封邮件。第三次更新把第一封挤了出去。作为后备的反熵会把它找回来。" {
        "A MAILS": "Quick, for whoever is there", "在线的节点很快就收到" =>
            "A writes to everybody at once. E is down, so A will keep its letter.",
            "A 同时写信给所有节点。E 已停机，所以 A 会留着寄给它的那一封。";
        "A OVERFLOWS": "The queue is full", "队列已满" =>
            "A drops the oldest letter to E. By mail alone, E would never hear of x = 1.",
            "A 丢弃寄给 E 的最旧的一封。单靠邮寄，E 永远不会得知 x = 1。";
        "start E": "E comes back", "E 恢复运行" =>
            "It will get the two letters that wait, and take part in comparisons.",
            "它会收到等待中的两封邮件，并参与比较。";
        "E has SET x 1": "Found by comparing", "通过比较找到" =>
            "E has got x = 1 by comparing its data with another site. That is why mail needs \
             anti-entropy behind it.",
            "E 与另一个节点比较数据，得到了 x = 1。这正是邮寄需要反熵作后备的原因。"
            asks "The letter about x was dropped. How can E still get x?",
                "关于 x 的信已被丢弃。E 还能怎样得到 x？": 1 of
                "From any site that has it", "从任何存有它的节点"
                | "Only from A", "只能从 A"
                | "Not at all", "无法得到";
    };
    "resurrection" = "Back from the dead", "死而复生的数据":
        "A deletes an item twice: first by leaving a gap, then with a death certificate. Only the \
         second time does it stay deleted.",
        "A 两次删除同一项数据：第一次只留下空缺，第二次附上死亡证书。只有第二次真正删掉。" {
        "5 have SET x 5": "Everybody has x", "所有节点都有 x" =>
            "A client is going to ask A to delete it.",
            "接下来客户端会请求 A 把它删除。";
        "A empty": "Deleting by forgetting", "以遗忘来删除" =>
            "A has deleted x by merely forgetting it. Rule g1 is removed here.",
            "A 删除 x 时只是把它忘掉。这就是去掉规则 g1 的情形。";
        "A LEARNS": "It is back", "它又回来了" =>
            "To the next site that compares, A lacks something. So A is given its old copy.",
            "在下一个来比较的节点看来，A 缺少了数据，于是把旧副本给了它。"
            asks "A forgets x and then compares with another site. What happens?",
                "A 忘掉 x 之后与另一个节点比较，会怎样？": 2 of
                "The other deletes x, too", "对方也删除 x"
                | "A gets x back", "A 重新得到 x"
                | "Nothing", "什么也不发生";
        "A has DEL x": "Now with a certificate", "这次附上证书" =>
            "A deletes x again. This time it keeps a death certificate, ✗: a record that x was \
             deleted, and when.",
            "A 再次删除 x。这一次它留下死亡证书 ✗，记下 x 已被删除，以及删除的时间。";
        "DELETES": "The certificate wins", "证书胜出" =>
            "It is later than the item, and spreads like any other update.",
            "它比数据更晚，并像其他更新一样传播。";
        "5 have DEL x": "Deleted for good", "彻底删除" =>
            "No old copy is left. Certificates may be thrown away after a while; how long is the \
             next question.",
            "旧副本全部消失。过一段时间可以丢弃证书；究竟多久，是下一个问题。";
    };
    "dormant" = "The certificate that slept", "休眠的证书":
        "E is down for longer than death certificates are passed on. Two retention sites still \
         have theirs when it returns with the old item.",
        "E 停机的时间超过了死亡证书的活跃时间。当它带着旧数据回来时，两个保留节点仍留有证书。" {
        "crash E": "E goes down with x", "E 带着 x 停机" =>
            "The others will delete x, and E will not hear of it.",
            "其他节点将删除 x，而 E 不会知道。";
        "KEEPS_DORMANT": "A certificate falls asleep", "证书进入休眠" =>
            "The death certificate ✗ records the deletion. Retention sites, picked at random, keep \
             it and say nothing. The others throw it away.",
            "死亡证书 ✗ 记录着这次删除。随机选定的保留节点留着它，但不再提起；其他节点则把它丢弃。";
        "start E": "E returns", "E 回来了" =>
            "To sites without a certificate its old x looks like news.",
            "在没有证书的节点看来，它的旧 x 像是新消息。";
        "REACTIVATES": "It wakes", "证书醒来" =>
            "The old copy has met a retention site. The certificate is passed on again, with its \
             old timestamp: what was written since is safe.",
            "旧副本遇到了保留节点。证书再次传播，但时间戳不变：此后写入的数据不受影响。"
            asks "Two sites have forgotten the deletion. Is x back for good?",
                "两个节点已忘记那次删除。x 会就此复活吗？": 2 of
                "Yes, most sites decide", "会，以多数节点为准"
                | "No, one certificate is enough", "不会，一份证书就够了";
        "5 have DEL x": "Gone again", "再次消失" =>
            "Such a return costs some traffic, and no more.",
            "这样的回归只多花一些流量。";
    };
    "merkle" = "Finding one key among many", "在众多键中找到一个":
        "Two sites compare trees of hashes from the root down, and look only into branches that \
         differ. Open a site to see its tree.",
        "两个节点从根开始比较哈希树，只深入不同的分支。打开节点可以看到它的树。" {
        "SAME and 2 have SET z 3": "Two equal stores", "两份相同的数据" =>
            "Each site hashes its keys into a tree. The hashes at the roots are equal, so that is \
             all they compare.",
            "每个节点把自己的键逐层哈希成一棵树。两个根哈希相同，所以只需比较这一个。";
        "B TAKES_UPDATE": "One key changes", "一个键改变了" =>
            "B sets y to 9. That changes the hashes from its leaf up to the root.",
            "B 把 y 改为 9。从它所在的叶到根，沿途的哈希都随之改变。";
        "DESCENDS": "Down the branch that differs", "沿不同的分支下行" =>
            "The two send hashes in turn, one level at a time.",
            "双方逐层轮流发送哈希。"
            asks "The roots differ now. What will the two send next?",
                "根哈希不同了。双方接下来发送什么？": 3 of
                "All keys", "所有的键"
                | "The changed key", "改动过的键"
                | "More hashes", "更多哈希";
        "2 have SET y 9": "Only y was sent", "只发送了 y" =>
            "The cost grows with what differs, not with what there is.",
            "代价取决于差异的多少，而不是数据的多少。";
    };
}

// ---- what is often told differently

quorate_proto::corrections! {
    "By anti-entropy sites exchange all their data.",
    "反熵就是节点之间交换自己的所有数据。" =>
        "That is the naive form. With checksums, lists of recent updates or Merkle trees they send \
         little more than what differs. Whether they push, pull or do both matters most at the \
         end.",
        "那只是最朴素的形式。借助校验和、近期更新列表或默克尔树，发送的内容只比差异略多。\
         采用推、拉还是推拉结合，在收尾阶段影响最大。";
    "Anti-entropy does not suit many nodes, or nodes that come and go.",
    "节点太多或动态变化时，反熵不适用。" =>
        "A comparison costs what differs, however many sites there are, and an update needs some \
         log n cycles. Who is a member can be spread in the same way.",
        "一次比较的代价取决于差异，与节点数量无关；一次更新大约需要 log n 个周期。\
         成员信息本身也可以这样传播。";
    "Nothing can be said in theory about when all copies agree.",
    "最终一致的时间点在理论上无法证明。" =>
        "The time is random, but its distribution is known. Only a bound that always holds does \
         not exist.",
        "这个时间是随机的，但它的分布是已知的。不存在的只是一个永远成立的上限。";
    "Whatever only needs eventual consistency can be left to gossip.",
    "凡是只要求最终一致的场景都可以使用 Gossip。" =>
        "Deletions need certificates, of two writes at the same time one is lost, and clocks \
         decide which.",
        "删除需要死亡证书；两次同时写入会丢失一次，而丢失哪一次由时钟决定。";
}
