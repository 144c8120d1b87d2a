//! Strings for randomized testing, model checking and consistency checking.

quorate_core::phrases! {
    METHOD = "Search method", "搜索方法";
    OPTIONS = "Options", "选项";
    BOUNDS = "Bounds", "搜索范围";
    BY_PROPERTY = "Result for each property", "各项性质的结果";
    CURRENT_RUN = "this run, with its settings and bugs", "本次运行（沿用其设置和缺陷）";
    CHECK_NEW_CLUSTER(nodes) =
        "Checks all interleavings in a new cluster of {nodes} nodes, within the bounds below.",
        "新建一个 {nodes} 节点的集群，在下方设定的范围内穷举所有事件顺序。";
    WITH_SETTING(name, value) =
        "To expose this bug, the search uses a small cluster and sets “{name}” to {value}.",
        "为了暴露此缺陷，搜索会使用小规模集群，并将“{name}”设为 {value}。";
    TOO_MANY_NODES =
        "This run has too many nodes for model checking. Choose another target.",
        "本次运行的节点太多，无法进行模型检测，请选择其他测试对象。";
    RANDOMIZED_TESTING = "Randomized testing", "随机测试";
    TESTING_DESCRIPTION =
        "Injects random faults until a property is violated, then minimizes the counterexample.",
        "反复运行并随机注入故障，找到违反性质的反例后，再将其最小化。";
    TARGET = "Target", "测试对象";
    TARGET_NO_BUGS = "correct protocol (no bugs)", "无缺陷的协议";
    TARGET_BUG(bug, breaks) = "bug {bug} (violates {breaks})", "缺陷 {bug}（违反 {breaks}）";
    FAULT_INTENSITY = "Faults", "故障强度";
    FAULTS_NONE = "none (random timing only)", "无（仅时序随机）";
    FAULTS_LIGHT = "light", "低";
    FAULTS_HEAVY = "heavy", "高";
    MAX_RUNS = "Maximum runs", "最大运行次数";
    START_TESTING = "Start testing", "开始测试";
    SEARCHING = "Searching…", "正在搜索……";
    MINIMIZING = "Violation found. Minimizing…", "已找到反例，正在最小化……";
    VIOLATION_FOUND(property, time, seed) =
        "{property} is violated at {time} (seed {seed}).",
        "在 {time} 违反了 {property}（随机种子 {seed}）。";
    NO_VIOLATION_FOUND(seeds) =
        "No violation found in {seeds} runs. This does not prove correctness.",
        "{seeds} 次运行均未发现反例，但这不能证明协议正确。";
    RUN_COUNT = "runs", "运行次数";
    EVENTS = "events", "事件数";
    EVENTS_PER_SECOND = "events per second", "每秒事件数";
    COVERAGE = "coverage points", "覆盖点数";
    ACTIONS = "actions in the counterexample", "反例中的操作次数";
    SHOW_COUNTEREXAMPLE = "Show counterexample", "查看反例";
    LINEARIZABLE = "Linearizable", "满足线性一致性";
    NOT_LINEARIZABLE = "Not linearizable", "不满足线性一致性";
    WAS_NOT_CHECKED(property) = "{property} was not checked: ", "{property} 未经检查：";
    HISTORY_INCONCLUSIVE = "Inconclusive: search limit reached", "无法判定：已达到搜索上限";
    LINEARIZABLE_DETAILS = "The numbers show a valid linearization order.",
        "图中编号给出了一种合法的线性化顺序。";
    PAUSE_TO_SEE_ORDER = "A valid linearization exists. Pause to see it.",
        "存在合法的线性化顺序，暂停后即可查看。";
    NOT_LINEARIZABLE_DETAILS(operation, client, time) =
        "No linearization is consistent with the response that {client} received for {operation} \
         at {time}.",
        "任何线性化顺序都无法解释 {client} 在 {time} 收到的 {operation} 响应。";
    HISTORY_MINIMAL = "The operations in red form a minimal conflicting set.",
        "标红的操作构成极小冲突集。";
    HISTORY_NOT_MINIMAL = "The operations in red conflict. This set may not be minimal.",
        "标红的操作互相冲突，但不一定是极小冲突集。";
    HISTORY_LONGEST_PREFIX =
        "The numbers show the longest partial linearization. Operations with a question mark \
         cannot extend it.",
        "图中编号是能排出的最长线性化顺序，带问号的操作无法接在其后。";
    HISTORY_COUNTS(asked, answered) =
        "{asked} invoked, {answered} completed", "{asked} 个请求，{answered} 个已响应";
    HISTORY_LINEARIZATIONS(count) = "possible linearizations: {count}", "{count} 种可能的线性化顺序";
    HISTORY_NONE = "No client requests yet.", "暂无客户端请求。";
    HISTORY_HIDDEN(count) = "{count} operations not shown.", "另有 {count} 个操作未显示。";
    HISTORY_FUTURE = "The line marks the current time. Operations below it happen later.",
        "横线表示当前时刻，下方是之后的操作。";
    HISTORY_HELP = "Use the arrow keys to select an operation and Enter to jump to it.",
        "按方向键选择操作，按回车键跳转到对应时刻。";
    CAUSAL_CONSISTENCY = "Causal consistency", "因果一致性";
    CAUSAL_CONVERGENCE = "Causal convergence", "因果收敛";
    READ_YOUR_WRITES = "Read your writes", "读己之写";
    MONOTONIC_READS = "Monotonic reads", "单调读";
    IMPLIED_GUARANTEES =
        "This implies sequential consistency, causal consistency and the session guarantees.",
        "因此也满足顺序一致性、因果一致性和会话保证。";
    SEQUENTIAL_CONSISTENCY = "Sequential consistency", "顺序一致性";
    ANSWER_YES = "yes", "是";
    ANSWER_NO = "no", "否";
    ANSWER_UNKNOWN = "unknown", "未判定";
    PAUSE_TO_CHECK = "checked when paused", "暂停后检查";
    MODEL_CHECKING = "Model checking", "模型检测";
    CHECK_CURRENT_RUN(time) =
        "Checks all interleavings from {time} onward, within the bounds below.",
        "从 {time} 的状态出发，在下方设定的范围内穷举所有事件顺序。";
    ORDER = "Search order", "搜索顺序";
    ORDER_BREADTH = "breadth-first", "广度优先";
    ORDER_DEPTH = "depth-first", "深度优先";
    ORDER_WALKS = "random walks", "随机游走";
    START_MODEL_CHECKING = "Start checking", "开始检测";
    CRASHES = "Crashes", "宕机次数";
    LOSSES = "Dropped messages", "丢包次数";
    DUPLICATES = "Duplicate messages", "消息重复次数";
    TIMERS = "Timeouts", "超时次数";
    REQUESTS = "New requests", "新增请求数";
    DEPTH = "Depth", "深度";
    STATES = "States", "状态数";
    CHECKING = "Checking…", "正在检测……";
    DISTINCT_STATES = "distinct states", "不同状态数";
    GENERATED_STATES = "states generated", "生成状态数";
    CURRENT_DEPTH = "depth", "深度";
    FRONTIER = "states in queue", "待展开状态数";
    MEGABYTES = "memory (MB)", "内存（MB）";
    STATES_PER_SECOND = "states per second", "每秒状态数";
    SEARCH_INCONCLUSIVE =
        "The result is unknown. The search finished, but some properties were not checked.",
        "结果未知：搜索已结束，但有些性质未检查。";
    SKIPPED_BECAUSE = " was not checked: ", " 未检查：";
    RESULT_BOUNDS = "Bounds: ", "搜索范围：";
    UNMODELED = "Not modeled: ", "未建模：";
    SEARCH_COMPLETE =
        "All interleavings within these bounds were checked. No violation was found. Liveness \
         was not checked.",
        "已穷举范围内的所有事件顺序，未发现反例。未检查活性。";
    DEPTH_LIMIT_REACHED =
        "All interleavings up to this depth were checked. No violation was found.",
        "已穷举该深度内的所有事件顺序，未发现反例。";
    DEPTH_LIMIT_REACHED_DFS =
        "No violation was found within the depth limit. Depth-first search may have skipped some \
         states.",
        "深度上限内未发现反例，但深度优先搜索可能遗漏部分状态。";
    RANDOM_WALKS_FINISHED =
        "The random walks found no violation. This does not prove correctness.",
        "随机游走已结束，未发现反例，但这不能证明协议正确。";
    STATE_LIMIT_REACHED =
        "State limit reached. No violation has been found so far.",
        "已达到状态数上限，尚未发现反例。";
    MEMORY_LIMIT_REACHED =
        "Memory limit reached. No violation has been found so far.",
        "已达到内存上限，尚未发现反例。";
    CHOICE_LIMIT_REACHED =
        "No violation was found, but some nondeterministic choices were not explored.",
        "未发现反例，但有些非确定性分支没有搜索到。";
    NOT_VIOLATED_SO_FAR = "not violated so far", "尚未违反";
    OCCURRED = "occurred", "已发生";
    NEVER_OCCURRED = "never occurred", "从未发生";
    NOT_SEEN_SO_FAR = "not observed so far", "目前未发生";
    NOT_CHECKED = "not checked", "未检查";
    VACUOUS_RESULT(case) =
        "The search found no path on which {case}, so it may have missed bugs. Raise the search \
         bounds, or start later in the run.",
        "已搜索的路径中均未出现“{case}”的情况，因此可能漏掉缺陷。请扩大搜索范围，\
         或从更晚的时刻开始。";
    VIOLATED_AFTER(property, steps) =
        "{property} is violated after {steps} steps.", "执行 {steps} 步后违反了 {property}。";
    NOT_REPLAYABLE =
        "This counterexample cannot be played because it could not be reproduced with realistic \
         timing.",
        "该反例无法在真实时序下复现，因此不能播放。";
}
