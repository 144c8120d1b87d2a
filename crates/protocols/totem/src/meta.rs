//! Totem metadata: defaults, injectable bugs and common misconceptions.

use quorate_core::time::MILLISECOND;
use quorate_core::{
    AdminCommandInfo, Environment, Meta, NoticeInfo, Recipients, Service, Transport,
};

use crate::presentation::{rules, texts, view};

/// Indices into [`Meta::notices`].
pub(crate) mod notice {
    /// A transitional configuration: the members of the new ring that come from the same old ring.
    pub(crate) const TRANSITIONAL: u8 = 0;
    /// A regular configuration: all members of the new ring.
    pub(crate) const REGULAR: u8 = 1;
}

/// Indices into [`Meta::admin_commands`].
pub(crate) mod admin_command {
    /// Leave the ring.
    pub(crate) const LEAVE: usize = 0;
    /// Rejoin the cluster.
    pub(crate) const JOIN: usize = 1;
}

pub(crate) static META: Meta = Meta {
    id: "totem",
    title: &texts::TITLE,
    family: "totem",
    summary: &texts::SUMMARY,
    nodes: 1..=32,
    default_nodes: 5,
    transport: Transport::Broadcast,
    service: Service::FireAndForget,
    recipients: Recipients::One,
    environment: Environment {
        delay: (10 * MILLISECOND, 10 * MILLISECOND),
        disk_latency: (MILLISECOND, 2 * MILLISECOND),
        clients: 2,
        request_interval: 400 * MILLISECOND,
    },
    parameters: crate::settings::PARAMETERS,
    message_kinds: crate::message::KINDS,
    heartbeats: &[],
    timers: crate::node::TIMERS,
    notices: &[
        NoticeInfo { id: "transitional", label: &texts::NOTICE_TRANSITIONAL },
        NoticeInfo { id: "regular", label: &texts::NOTICE_REGULAR },
    ],
    admin_commands: &[
        AdminCommandInfo {
            id: "leave",
            label: &texts::ADMIN_LEAVE,
            takes_node: false,
            is_unsafe: false,
        },
        AdminCommandInfo {
            id: "join",
            label: &texts::ADMIN_JOIN,
            takes_node: false,
            is_unsafe: false,
        },
    ],
    roles: &[&view::OPERATIONAL, &view::GATHER, &view::COMMIT, &view::RECOVERY, &view::LEFT],
    rules: rules::RULES,
    bugs: BUGS,
    examples: include!(concat!(env!("OUT_DIR"), "/totem.rs")),
    metrics: &[],
    misconceptions: MISCONCEPTIONS,
    sources: &[
        "Amir, Moser, Melliar-Smith, Agarwal, Ciarfella: The Totem Single-Ring Ordering and \
         Membership Protocol, ACM Transactions on Computer Systems 13(4), 1995",
        "Moser, Amir, Melliar-Smith, Agarwal: Extended Virtual Synchrony, ICDCS 1994",
        "Agarwal: Totem: A Reliable Ordered Delivery Protocol for Interconnected Local-Area \
         Networks, thesis, Santa Barbara 1994",
        "https://github.com/corosync/corosync",
    ],
};

// ---- Injectable bugs

quorate_core::bugs! {
    SAFE_AFTER_ONE_VISIT = "t1" breaks ["SafeDelivery", "SafeIsEverywhere"]
         from "Totem §5.2":
        "A node treats a message as safe the first time that the token's aru reaches it, without \
         waiting another rotation.",
        "令牌的 aru 只要有一次达到消息序号，节点就认定该消息满足 Safe 交付条件，\
         而不要求连续两圈都达到。";
    NEVER_RAISES_ARU = "t2" breaks ["Progress"] from "Totem §5.2":
        "A node that lowered the token's aru does not raise it after catching up.",
        "节点调低令牌的 aru 后，即使补齐了消息也不再将其调高。";
    ACCEPTS_DUPLICATE_TOKEN = "t3" breaks ["TotalOrder", "OneToken"]
         from "Totem §5.2, token_seq":
        "A node accepts a retransmitted token as a new one.",
        "节点把重传的令牌当作新令牌处理。";
    REUSES_RING_NUMBER = "t4" breaks ["UniqueConfigurations"] from "corosync 3675dace":
        "A restarted node reuses its persisted ring number instead of incrementing it.",
        "节点重启后沿用磁盘上的环号，没有递增。";
    CREATES_DUPLICATE_TOKEN = "t5" breaks ["OneToken"] from "corosync 4ee84c51":
        "The ring's representative creates a new token every time the commit token returns, even \
         if it is a duplicate.",
        "Commit Token 每次回到环的代表节点，该节点都生成新令牌，即使收到的是重复消息。";
    SKIPS_RECOVERY_RETRANSMISSION = "t6" breaks ["FailureAtomicity"] from "Totem §7":
        "The members of a new ring do not retransmit messages from their old ring.",
        "新环的成员不重传旧环的消息。";
    SKIPS_TRANSITIONAL_CONFIGURATION = "t7" breaks ["SafeDelivery"] from "Moser et al. §3.1":
        "A node skips the transitional configuration and delivers the remaining messages in the \
         old regular configuration.",
        "节点跳过过渡配置，直接在旧的常规配置中交付剩余消息。";
    DELIVERS_BEYOND_GAP = "t8" breaks ["CausalDelivery"] from "Moser et al. §3.1":
        "A node delivers all remaining messages from the old ring, even those that may depend on a \
         lost message.",
        "节点交付旧环剩余的全部消息，即使其中有些可能依赖已丢失的消息。";
    DISCARDS_RECOVERED_MESSAGES = "t9" breaks ["SafeDelivery"]
        from "Agarwal, Figure 4.16; Moser et al. §3.2":
        "When ring formation fails, a node discards recovered messages that it has already \
         acknowledged.",
        "组环失败时，节点丢弃恢复过程中已经确认过的消息。";
    REPORTS_WRONG_OLD_RING = "t10" breaks ["ConsistentChange"] from "corosync ef05817c, 107ef199":
        "After a failed attempt to form a ring, a node reports that ring as its previous ring, \
         although it never installed it.",
        "组环失败后，节点在下次尝试时把未安装的环当作自己的旧环。";
    ACCEPTS_JOIN_MARKING_IT_FAILED = "t11" breaks ["Termination"] from "corosync cfbb021e":
        "An operational node enters the gather phase even if the incoming Join lists it as failed. \
         The Totem paper itself prescribes this.",
        "即使收到的 Join 已把本节点列为故障，处于 Operational 状态的节点仍会进入 Gather 阶段。\
         这是 Totem 论文规定的行为。";
    RETRANSMIT_RESETS_LOSS_TIMER = "t12" breaks ["Termination"] from "corosync b8878d2e":
        "Retransmitting the token resets the token loss timer.",
        "重传令牌时，令牌丢失定时器也被重置。";
    IGNORES_WINDOW = "t13" breaks ["FlowControl"] from "Totem §8":
        "A node broadcasts its entire queue, ignoring the flow control window.",
        "节点一次广播队列中的所有消息，不受流量控制窗口的限制。";
    DROPS_BEYOND_GAP = "t14" breaks ["SelfDelivery"] from "corosync, exec/totemsrp.c":
        "During a ring change, a node discards every message after the first lost one.",
        "切换到新环时，节点一旦发现某条消息丢失，就丢弃它之后的所有消息。";
    SENDS_WHILE_RECOVERING = "t15" breaks ["SentInConfiguration"] from "Totem §7.2":
        "A node broadcasts new messages in a ring that it has not installed yet.",
        "节点在尚未安装的环中广播新消息。";
    SKIPS_MISSING_MESSAGE = "t16" breaks ["CausalDelivery", "NoGaps"]
         from "Totem §5.2, agreed delivery":
        "A node skips a missing message and delivers the next one.",
        "节点跳过缺失的消息，直接交付下一条。";
    REDELIVERS_ON_INSTALL = "t17" breaks ["DeliveredOnce"] from "Totem §7.2":
        "During a ring change, a node redelivers every message still in its buffer.",
        "切换到新环时，节点把缓冲区中的消息全部重新交付一遍。";
    ACCEPTS_ANY_COMMIT_TOKEN = "t18" breaks ["Consensus"] from "Totem §6.2.2, gather state":
        "A node accepts a commit token whose member list differs from the agreed membership.",
        "即使 Commit Token 中的成员列表与已商定的不符，节点也照样接受。";
}

// ---- Common misconceptions

quorate_core::misconceptions! {
    "The sender holds the token until every node has acknowledged its message.",
    "发送者要等所有节点确认消息后才释放令牌。" =>
        "The token is forwarded immediately. Agreed delivery needs no acknowledgment. Safe \
         delivery waits until the token's aru (all received up to) field has covered the message \
         on two consecutive rotations. A node uses the token to request missing messages, and any \
         member can retransmit them.",
        "节点总是立即转发令牌。Agreed 交付不需要确认；Safe 交付要求连续两次持有令牌时 aru \
         都不小于消息序号。缺少消息的节点通过令牌请求重传，任何成员都可以响应。";
    "A ring is formed by one token rotation, started by the node with the lowest ID.",
    "ID 最小的节点发出令牌，转一圈后新环就建立了。" =>
        "The nodes first agree on which nodes are alive and which have failed. The commit token \
         then circulates twice. Finally, the members exchange messages from their old rings, and \
         each member installs a transitional configuration and then a regular one.",
        "各节点先就哪些节点存活、哪些节点故障达成一致，然后 Commit Token 传递两圈。最后，\
         成员互相重传旧环的消息，并依次安装过渡配置和常规配置。";
    "When a node leaves, the ring always stalls until a timeout.",
    "只要有节点退出，环就会停顿到超时为止。" =>
        "In Corosync and Quorate, a node that leaves gracefully sends a leave message, and the \
         others form a new ring immediately. They wait for a timeout only if a node stops \
         responding, and they retransmit the token in the meantime. The paper has no leave \
         message, so its ring does stall.",
        "在 Corosync 和 Quorate 中，主动退出的节点会发出通知，其他节点立即重新组环。\
         只有节点失去响应时才需要等待超时，等待期间会重传令牌。论文中没有退出消息，\
         环确实会停顿到超时。";
    "Totem is strongly consistent.",
    "Totem 是强一致的。" =>
        "Totem orders messages only within a ring. During a network partition, each side keeps \
         running and may deliver conflicting messages.",
        "Totem 只保证同一个环内的消息顺序。网络分区时各分区继续运行，交付的消息可能互相冲突。";
}
