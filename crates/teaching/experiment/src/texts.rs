//! User-visible strings for experiments.

use quorate_core::{Axis, Scale};

/// The axis of a cumulative distribution.
pub(crate) const CDF_AXIS: Axis =
    Axis { label: &FRACTION_OF_TRIALS, unit: "", scale: Scale::Linear, bounds: Some((0.0, 1.0)) };

quorate_core::phrases! {
    MEASURED = "Measured", "实测值";
    PUBLISHED = "Published", "论文数据";

    DEMERS = "Rumor mongering", "谣言传播";
    DEMERS_ABOUT =
        "Each site (node) gossips an update until it has contacted too many sites that already \
         have it. The fraction of sites that never receive the update is the residue. The tables \
         in Demers et al. show the trade-off between traffic and residue. In push mode, the paper \
         reports a higher average delay than we measure. We tried several definitions of delay, \
         but none reproduces every published value.",
        "每个节点持续传播一条更新，多次遇到已有该更新的节点后便停止传播。\
         最终未收到更新的节点占比称为残留率。Demers 等人的论文用表格展示了流量与残留率的权衡。\
         在推模式下，论文给出的平均延迟高于本实验的测量值；我们尝试了多种延迟定义，\
         但都无法与论文表格完全吻合。";
    VARIANT = "Variant", "算法变体";
    PUSH_FEEDBACK_COUNTER = "Push, feedback, counter (Table 1)", "推、反馈、计数器（表 1）";
    PUSH_FEEDBACK_COIN = "Push, feedback, coin", "推、反馈、按概率停止";
    PUSH_BLIND_COUNTER = "Push, blind, counter", "推、无反馈、计数器";
    PUSH_BLIND_COIN = "Push, blind, coin (Table 2)", "推、无反馈、按概率停止（表 2）";
    PULL_FEEDBACK_COUNTER = "Pull, feedback, counter (Table 3)", "拉、反馈、计数器（表 3）";
    PULL_BLIND_COUNTER = "Pull, blind, counter", "拉、无反馈、计数器";
    PUSH_PULL_FEEDBACK_COUNTER = "Push-pull, feedback, counter", "推拉结合、反馈、计数器";
    PUSH_PULL_MINIMIZATION_COUNTER =
        "Push-pull, feedback, counter minimization", "推拉结合、反馈、只递增较小的计数器";
    K = "k (counter: stop at k; coin: stop with probability 1/k)",
        "k：计数器上限，或以 1/k 的概率停止传播";
    SITES = "Sites", "节点数";
    RUNS = "Runs", "运行次数";
    CONNECTION_LIMIT = "Connection limit per site per cycle (0 = unlimited)",
        "每个节点每轮的连接数上限（0 表示不限）";
    HUNT_LIMIT = "Retries after a rejected connection (hunt limit)", "连接被拒绝后的重试次数";
    RESIDUE = "Residue (fraction of sites not reached)", "残留率（未收到更新的节点比例）";
    RESIDUE_SE = "Standard error of the residue", "残留率的标准误";
    TRAFFIC = "Traffic (updates sent per site)", "流量（每个节点发送的更新数）";
    T_AVE = "Average delay (cycles)", "平均延迟（轮）";
    T_LAST = "Delay to the last site (cycles)", "最大延迟（轮）";
    T_LAST_SE = "Standard error of the delay to the last site", "最大延迟的标准误";
    CYCLES = "Cycles", "轮数";
    RESIDUE_BY_TRAFFIC = "Residue vs. traffic", "残留率与流量的关系";
    RESIDUE_OF_PUSH = "exp(-traffic)", "exp(-流量)";
    DELAY_BY_K = "Propagation delay vs. k", "传播延迟与 k 的关系";

    RAFT_ELECTION = "Raft leader failover time", "Raft Leader 故障切换时间";
    RAFT_ELECTION_ABOUT =
        "Crashes the leader of a five-server cluster and measures the time until every other \
         server receives a heartbeat from a new leader. A little randomness in the election \
         timeout is enough to prevent repeated split votes, and shorter timeouts reduce downtime. \
         Reproduces all ten timeout ranges in Figure 16 of the Raft paper.",
        "让五节点集群的 Leader 宕机，测量其余节点全部收到新 Leader 心跳所需的时间。\
         选举超时只要稍作随机化，就能避免反复出现选票瓜分；缩短超时则能减少不可用时间。本实验复现 \
         Raft 论文图 16 的全部十个超时区间。";
    RANGES = "Election timeout ranges (ms)", "选举超时区间（毫秒）";
    TRIALS = "Trials", "试验次数";
    TRIALS_PER_RANGE = "Trials per range (one tenth as many for a fixed timeout)",
        "每个区间的试验次数（固定超时取十分之一）";
    DELAY = "Message delay (microseconds)", "消息延迟（微秒）";
    DISK = "Disk write latency (microseconds)", "磁盘写入延迟（微秒）";
    GRANULARITY = "Timeout granularity (microseconds; 0 = no rounding)",
        "超时粒度（微秒，0 表示不取整）";
    TIMER_LAG = "Maximum timer lag (microseconds)", "定时器最大触发延迟（微秒）";
    MIN_MS = "Minimum election timeout (ms)", "最小选举超时（毫秒）";
    MAX_MS = "Maximum election timeout (ms)", "最大选举超时（毫秒）";
    P5 = "p5 (ms)", "P5（毫秒）";
    P25 = "p25 (ms)", "P25（毫秒）";
    P50 = "Median (ms)", "中位数（毫秒）";
    P75 = "p75 (ms)", "P75（毫秒）";
    P95 = "p95 (ms)", "P95（毫秒）";
    P99 = "p99 (ms)", "P99（毫秒）";
    P999 = "p99.9 (ms)", "P99.9（毫秒）";
    MAX = "Maximum (ms)", "最大值（毫秒）";
    MEAN = "Mean (ms)", "平均值（毫秒）";
    EFFECT_OF_RANDOMIZATION = "Effect of timeout randomization", "超时随机化的影响";
    EFFECT_OF_TIMEOUT_LENGTH = "Effect of timeout length", "超时长短的影响";
    TIME_WITHOUT_LEADER = "Time without a leader", "无 Leader 时长";
    FRACTION_OF_TRIALS = "Cumulative fraction of trials", "累计试验占比";
    TIMEOUT_RANGE_LABEL(min, max) = "{min}–{max} ms", "{min}–{max} ms";

    SPLIT_VOTE = "Split vote probability", "选票瓜分的概率";
    SPLIT_VOTE_ABOUT =
        "If a server times out before the first candidate's RequestVote arrives, it votes for \
         itself. If too many servers do so, no candidate wins a majority. This experiment compares \
         the measured split vote rate with the closed-form result in Ongaro's thesis.",
        "第一个 Candidate 的 RequestVote 还在传输时，其他节点若恰好超时，就会投票给自己。\
         如果这样的节点过多，就没有 Candidate 能获得过半选票。本实验将实测的选票瓜分率与 Ongaro \
         博士论文中的公式对比。";
    NODES = "Cluster size", "集群节点数";
    AVAILABLE_SERVERS = "Available servers", "可参选的在线节点数";
    LATENCY_PERCENT = "Message delays (% of the timeout range)",
        "消息延迟（占超时区间宽度的百分比）";
    LATENCY = "Message delay / timeout range",
        "消息延迟与超时区间宽度之比";
    LATENCY_MAX = "Maximum message delay / timeout range",
        "最大消息延迟与超时区间宽度之比";
    SPLIT_RATE = "Split vote rate", "选票瓜分率";
    SPLIT_RATE_SE = "Standard error of the split vote rate", "选票瓜分率的标准误";
    SPLIT_FORMULA = "Predicted probability", "理论概率";
    SPLIT_CHART_TITLE(nodes) = "Split votes with {nodes} servers", "{nodes} 节点集群的选票瓜分率";
    AVAILABLE_COUNT(count) = "{count} available", "{count} 个节点可参选";

    AVAILABILITY = "Raft elections over a WAN", "广域网下的 Raft 选举";
    AVAILABILITY_ABOUT =
        "Five servers are spread across a continent, with a one-way latency of 30 to 40 ms. This \
         experiment measures election time with zero, one and two failed servers, and compares the \
         mean and tail latency with Ongaro's thesis.",
        "五个节点跨地域部署，单程延迟为 30 到 40 毫秒。本实验分别测量 0、1、2 \
         个节点宕机时的选举耗时，并与 Ongaro 博士论文中的平均值和长尾延迟对比。";
    TIMEOUT = "Election timeout range (ms)", "选举超时区间（毫秒）";
    LOGS = "Initial logs", "初始日志";
    LOGS_SAME = "Identical", "完全相同";
    LOGS_DIFFERENT = "Different lengths", "长度各不相同";
    FAILED_SERVERS = "Failed servers", "宕机节点数";
    LIVE_SERVERS = "Live servers", "在线节点数";
    FAILED_COUNT(count) = "{count} failed", "{count} 个节点宕机";
    TIME_TO_ELECT = "Election time", "选举耗时";

    DELAYS = "Commit latency and message cost", "提交延迟与消息开销";
    DELAYS_ABOUT =
        "Measures the cost of one command: the message delays (one-way network hops) and \
         sequential disk writes until a server learns that the command is chosen, the delays \
         until the client gets a response, and the number of messages. Each protocol that responds \
         to clients is compared with its theoretical cost.",
        "本实验统计一条命令的开销：从发出请求到节点得知命令被选定，\
         需要几次消息延迟（单程传输）、几次串行落盘；客户端收到响应需要几次消息延迟；\
         总共发送多少条消息。实验涵盖所有会响应客户端的协议，并将结果与理论值对比。";
    PROTOCOL = "Protocol", "协议";
    DELAYS_TO_LEARN = "Message delays to learn the decision", "得知选定结果所需的消息延迟数";
    DELAYS_TO_RESPONSE = "Message delays to the client response",
        "客户端收到响应所需的消息延迟数";
    WRITES = "Sequential disk writes to learn the decision", "得知选定结果所需的串行落盘次数";
    MESSAGES = "Messages between servers", "节点间消息数";

    COLLISION = "Fast Paxos collision recovery", "Fast Paxos 的冲突恢复";
    COLLISION_ABOUT =
        "Runs the same command on several protocols. Fast Paxos needs the fewest message delays, \
         unless two clients send requests concurrently and the servers receive them in different \
         orders. The cost of such a collision depends on the recovery strategy.",
        "在多个协议上执行同一条命令。Fast Paxos 所需的消息延迟数最少；但如果两个客户端并发请求，\
         而各节点收到请求的顺序不同，就会发生冲突，此时的开销取决于恢复策略。";
    COLLISION_RECOVERY = "Collision recovery", "冲突恢复策略";
    FAST_UNCOORDINATED = "Fast Paxos, uncoordinated recovery", "Fast Paxos，无协调恢复";
    FAST_COORDINATED = "Fast Paxos, coordinated recovery", "Fast Paxos，协调恢复";
    FAST_NEW_ROUND = "Fast Paxos, new round", "Fast Paxos，发起新一轮";

    PBS = "Stale reads with partial quorums (PBS)", "部分 Quorum 下的过期读（PBS）";
    PBS_ABOUT =
        "If W + R is at most N, a read can miss the latest write. This experiment uses two metrics \
         to measure how often that happens. For k-staleness, each write reaches only W replicas, \
         and the metric is the fraction of reads that return one of the last k versions. For \
         t-visibility, a write reaches all N replicas with latencies measured in production, and \
         the metric is the fraction of reads that return the new value t ms after the write is \
         acknowledged.",
        "当 W + R 不大于 N 时，读操作可能读不到最新的写入。本实验用两个指标衡量过期读的概率。\
         k-staleness：每次写入只到达 W 个副本，统计读到最近 k 个版本之一的比例。t-visibility：\
         写入按生产环境的延迟分布传播到全部 N 个副本，统计写入确认 t 毫秒后读到最新值的比例。";
    REPLICAS = "Replicas (N)", "副本数 N";
    READ_QUORUM = "Read quorum (R)", "读 Quorum 大小 R";
    WRITE_QUORUM = "Write quorum (W)", "写 Quorum 大小 W";
    QUORUM_SIZES(n, r, w) = "N = {n}, R = {r}, W = {w}", "N = {n}，R = {r}，W = {w}";
    LATENCY_MODEL = "Latency model", "延迟模型";
    LNKD_SSD = "LinkedIn, SSDs", "LinkedIn，固态硬盘";
    LNKD_DISK = "LinkedIn, spinning disks", "LinkedIn，机械硬盘";
    YMMR = "Yammer", "Yammer 生产集群";
    WAN = "One data center per replica", "每个副本位于不同的数据中心";
    TIME_AFTER_WRITE = "Time after the write, t (ms)", "写入确认后的时间 t（毫秒）";
    LAST_VERSIONS = "Versions (k)", "版本数 k";
    WITHIN_VERSIONS = "Fraction of reads within k versions", "读到最近 k 个版本之一的比例";
    FRESH_READS = "Fraction of fresh reads", "读到最新值的比例";
    READ_P999 = "p99.9 read latency (ms)", "P99.9 读延迟（毫秒）";
    WRITE_P999 = "p99.9 write latency (ms)", "P99.9 写延迟（毫秒）";
    FRESH_BY_TIME =
        "Fresh reads vs. time (t-visibility)", "读到最新值的比例与时间的关系（t-visibility）";
    FRESH_BY_VERSIONS = "Staleness in versions (k-staleness)", "读结果落后的版本数（k-staleness）";

    BULLY = "Bully election message complexity", "Bully 选举的消息复杂度";
    BULLY_ABOUT =
        "The node with the highest ID crashes. If the node with the lowest ID detects the crash \
         first, every node sends an Election message to all higher-ID nodes, and the election \
         takes n^2 - n - 1 messages for n nodes. If the surviving node with the highest ID detects \
         the crash first, the election takes only n - 1 messages.",
        "ID 最大的节点宕机。如果 ID 最小的节点最先检测到故障，每个节点都会向所有 ID 更大的节点发送 \
         Election，n 个节点的选举共需 n² − n − 1 条消息；如果 ID 最大的存活节点最先检测到故障，\
         则只需 n − 1 条。";
    INITIATOR = "Initiator", "选举发起者";
    LOWEST_STARTS = "Lowest-ID node initiates", "ID 最小的节点发起";
    HIGHEST_STARTS = "Highest-ID surviving node initiates", "ID 最大的存活节点发起";
    TOTEM = "Totem delivery latency", "Totem 的交付延迟";
    TOTEM_ABOUT =
        "A processor (node) can send a message only while it holds the token. Safe delivery must \
         also wait for the token to circle the ring. Latency therefore grows with ring size, but \
         is almost independent of load until the flow control window is full.",
        "节点持有令牌时才能发送消息，Safe 交付还要等令牌绕环一周。因此延迟随环的规模增长；\
         而在流控窗口占满之前，延迟基本不受负载影响。";
    PROCESSORS = "Ring size", "环中节点数";
    LOAD = "Total load (messages/s)", "总负载（条/秒）";
    AGREED_MS = "Agreed delivery latency (ms)", "Agreed 交付延迟（毫秒）";
    SAFE_MS = "Safe delivery latency (ms)", "Safe 交付延迟（毫秒）";
    UTILIZATION = "Window utilization", "窗口利用率";
    LATENCY_MS = "Mean latency (ms)", "平均延迟（毫秒）";
    LATENCY_BY_SIZE = "Latency vs. ring size", "延迟与环规模的关系";
    AGREED_BY_LOAD = "Agreed delivery latency vs. load", "Agreed 交付延迟与负载的关系";
    SAFE_BY_LOAD = "Safe delivery latency vs. load", "Safe 交付延迟与负载的关系";
    UTILIZATION_BY_LOAD = "Window utilization vs. load", "窗口利用率与负载的关系";
    RING_SIZE_LABEL(nodes) = "{nodes} processors", "{nodes} 个节点";

    DETECTORS = "Failure detector speed and accuracy", "故障检测器的速度与准确性";
    DETECTORS_ABOUT =
        "Two nodes exchange ten heartbeats per second over a lossy network. A fixed timeout does \
         not adapt to the network, so its false positive rate rises with packet loss. The phi \
         accrual detector adapts to the observed heartbeat intervals: it detects crashes faster on \
         a reliable network, and waits longer on a lossy one.",
        "两个节点在会丢包的网络上每秒互发十次心跳。固定超时不随网络状况调整，丢包越多，误判越多。φ \
         累积检测器则根据实测的心跳间隔自适应调整：网络良好时检测更快，丢包严重时等待更久。";
    DETECTOR = "Detector", "检测器";
    DETECTOR_FIXED = "Fixed timeout", "固定超时";
    DETECTOR_RANDOM = "Randomized timeout", "随机超时";
    DETECTOR_ACCRUAL = "Phi accrual", "φ 累积检测器";
    DETECTOR_MONITOR = "Quorum detector", "Quorum 检测器";
    DETECTION_TIME = "Detection time (s)", "检测时间（秒）";
    MISTAKE_RATE = "False positives per minute", "每分钟误判次数";
    MISTAKE_DURATION = "False positive duration (s)", "误判持续时间（秒）";
    DETECTION_BY_LOSS = "Detection time vs. packet loss", "检测时间与丢包率的关系";
    MISTAKES_BY_LOSS = "False positives vs. packet loss", "误判次数与丢包率的关系";

    SWIM = "SWIM message load and detection time", "SWIM 的消息负载与检测时间";
    SWIM_ABOUT =
        "On average, each member sends one ping and one ack per second, so its load is two \
         messages per second at any cluster size. A crashed member is suspected within a second or \
         two. The rest of the detection time is the suspicion timeout, which gives a healthy \
         member time to refute a false suspicion.",
        "每个成员平均每秒发送一次 Ping、回复一次 Ack，因此无论集群多大，\
         单个成员的负载都是每秒两条消息。成员宕机后，一两秒内就会有其他成员怀疑它已失效。\
         其余的检测时间都用于等待怀疑超时，被误判的成员可以在此期间声明自己仍然存活。";
    MEMBERS = "Members", "成员数";
    LOSS = "Packet loss (%)", "丢包率（%）";
    MEMBER_LOAD = "Messages per member per second", "每个成员每秒发送的消息数";
    FIRST_DETECTION = "Time to first failure declaration (s)", "首次判定失效的耗时（秒）";
    ALL_DETECTION = "Time until all members are notified (s)", "失效通知传遍集群的耗时（秒）";
    FALSE_POSITIVES = "False positives (summed over all observers)",
        "误判次数（各成员累计）";
    LOSS_LABEL(percent) = "{percent}% loss", "丢包 {percent}%";
    LOAD_BY_SIZE = "Load vs. cluster size", "负载与集群规模的关系";
    FIRST_DETECTION_LABEL(percent) = "First member, {percent}% loss", "首个成员，丢包 {percent}%";
    ALL_DETECTION_LABEL(percent) = "All members, {percent}% loss", "所有成员，丢包 {percent}%";
    DETECTION_BY_SIZE = "Detection time vs. cluster size", "检测时间与集群规模的关系";
    TIME_SINCE_CRASH = "Time since the crash (s)", "宕机后的时间（秒）";

    SWIM_PROBES = "SWIM indirect probes and false positives", "SWIM 的间接探测与误判";
    SWIM_PROBES_ABOUT =
        "On a lossy network, a ping to a healthy member often goes unacknowledged. Each additional \
         indirect probe reduces the probability of a false suspicion by a constant factor. This \
         experiment compares the measured rate with the formula in the SWIM paper.",
        "网络丢包时，发给正常成员的 Ping 也常常收不到 Ack。每增加一路间接探测，\
         误判概率就按固定比例下降。本实验将实测值与 SWIM 论文中的公式对比。";
    INDIRECT_PROBES = "Indirect probes (k)", "间接探测数 k";
    FAILED_PROBES = "Probe failure rate", "探测失败率";
    FAILED_PROBES_SE = "Standard error of the probe failure rate", "探测失败率的标准误";
    FAILED_BY_HELPERS = "Probe failure rate vs. indirect probes", "探测失败率与间接探测数的关系";

    ANTI_ENTROPY = "Anti-entropy convergence time", "反熵的收敛时间";
    ANTI_ENTROPY_ABOUT =
        "In each cycle, every site (node) synchronizes with one random peer. Push spreads an \
         update quickly while few sites have it, pull is faster once most sites have it, and \
         push-pull is the fastest overall. A cluster ten times as large needs only a few more \
         cycles.",
        "每一轮中，每个节点随机选择一个节点同步数据。传播初期推模式较快，后期拉模式较快，\
         推拉结合的总体速度最快。即使节点数增至十倍，收敛也只需多花几轮。";
    DIRECTION = "Mode", "同步模式";
    ALL_DIRECTIONS = "All three", "全部三种";
    PUSH = "Push", "推";
    PULL = "Pull", "拉";
    PUSH_PULL = "Push-pull", "推拉结合";
    CYCLES_ALL = "Cycles to reach all sites", "收敛所需轮数";
    CYCLES_ALL_SE = "Standard error of the cycle count", "收敛轮数的标准误";
    CYCLES_MEAN = "Mean cycles to reach a site", "平均延迟（轮）";
    CYCLES_PITTEL = "log2 n + ln n", "公式 log2 n + ln n";
    CYCLES_BY_SITES = "Convergence time vs. cluster size", "收敛时间与集群规模的关系";
}
