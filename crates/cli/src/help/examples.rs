//! Usage examples for the help text and the man pages.

use quorate_catalog::{DEFAULT_LESSON, DEFAULT_PROTOCOL, exercises};
use quorate_experiment::EXPERIMENTS;
use quorate_guided_labs::LABS;

use crate::arguments::text;

/// Each entry consists of a subcommand name, the example's arguments, and its description in
/// English and Chinese. Placeholders in braces are filled in from the catalog.
const EXAMPLES: &[(&str, &str, &str, &str)] = &[
    ("", "list", "List the protocols", "列出所有协议"),
    ("", "run {example}", "Run a built-in example", "运行内置示例"),
    (
        "",
        "hunt {protocol} --bug {bug}",
        "Enable a bug and find a minimal counterexample",
        "注入缺陷并寻找最小反例",
    ),
    (
        "list",
        "list {protocol}",
        "Show a protocol's settings, properties, bugs and examples",
        "查看协议的参数、性质、缺陷和示例",
    ),
    (
        "list",
        "list incidents",
        "List the real-world failures that you can replay",
        "列出可重放的真实故障",
    ),
    ("list", "list actions", "Show how to write a script", "查看脚本的写法"),
    (
        "run",
        "run {example}",
        "Run a built-in example and show its significant events",
        "运行内置示例并显示关键事件",
    ),
    (
        "run",
        "run '{protocol} n5 ~ 400 cut AB-CDE ~ 1500 heal ~ 3000 end'",
        "Partition a five-node cluster at 400 ms, then heal the partition",
        "在 400 毫秒时对五节点集群注入网络分区，随后恢复网络",
    ),
    (
        "run",
        "run {example} --seed 7 --bug {bug} --quiet",
        "Use another seed, enable a bug, and print only the result",
        "更换随机种子、注入缺陷，只输出结果",
    ),
    (
        "run",
        "run {example} --until 1s --verbose --hide heartbeat",
        "Show every event in the first second, except heartbeats",
        "显示第一秒内除心跳外的所有事件",
    ),
    (
        "link",
        "link {example} --base-url https://example.org/quorate/",
        "Print a URL that opens a scenario in the web app",
        "输出可在网页中打开场景的 URL",
    ),
    (
        "link",
        "link homework.toml --base-url https://example.org/quorate/",
        "Print the student link for an assignment",
        "输出发给学生的作业链接",
    ),
    (
        "script",
        "script {example} > scenario.txt",
        "Save an example as a script that you can edit",
        "将示例保存为可编辑的脚本",
    ),
    (
        "sweep",
        "sweep {protocol} --seeds 0..200",
        "Test 200 random fault schedules",
        "测试 200 组随机生成的故障序列",
    ),
    (
        "sweep",
        "sweep {protocol} --vary --shard 1/4 --json > shard-1.json",
        "Run the first of four shards, with random cluster sizes and settings",
        "只运行四个分片中的第一个，并随机选取集群规模和参数",
    ),
    ("merge", "merge shard-*.json", "Combine the reports of a sharded sweep", "合并各分片的报告"),
    (
        "explore",
        "explore model:two-phase",
        "Check every reachable state of a built-in model",
        "检查内置模型的所有可达状态",
    ),
    (
        "explore",
        "explore '{protocol} n2' --crashes 1 --timers 2 --max-states 20000",
        "Model-check a two-node cluster, with at most one crash on each path",
        "对两节点集群做模型检测，每条路径上最多发生一次宕机",
    ),
    (
        "hunt",
        "hunt {protocol} --bug {bug}",
        "Enable a bug and find a minimal counterexample",
        "注入缺陷并寻找最小反例",
    ),
    (
        "zoo",
        "zoo {protocol} --seeds 0..100 --max-states 1000",
        "Try to trigger each of a protocol's bugs with 100 seeds",
        "用 100 个种子尝试触发某个协议的各个缺陷",
    ),
    (
        "check",
        "check history.edn --model cas-register",
        "Check a Jepsen history",
        "检查 Jepsen 操作历史",
    ),
    (
        "check",
        "check history.csv --model register --start 0 --svg failure.svg",
        "Set the initial value, and draw a timeline of any violation",
        "指定初始值，并在发现反例时绘制时间线",
    ),
    (
        "check",
        "export {example} --format history | quorate check - --model kv",
        "Check the client history of a simulated run",
        "检查一次模拟运行的客户端历史",
    ),
    (
        "experiment",
        "experiment {experiment}",
        "Compare an experiment's results with published values",
        "对比实验结果与已发表的数据",
    ),
    (
        "experiment",
        "experiment {experiment} --seconds 10 --csv > results.csv",
        "Run for at most ten seconds and save the results",
        "最多运行十秒并保存结果",
    ),
    ("templates", "templates", "List the protocol templates", "列出所有协议模板"),
    (
        "templates",
        "templates starter > protocol.rhai",
        "Save a template as the starting point for your own protocol",
        "保存模板的代码，作为编写协议的起点",
    ),
    (
        "story",
        "story {example}",
        "Show a lesson's steps and its takeaway",
        "显示教程的各个步骤和要点",
    ),
    (
        "story",
        "story --all --quiet",
        "Check that every step of every lesson is reached",
        "检查各教程的所有步骤能否完成",
    ),
    (
        "grade",
        "grade links.txt",
        "Grade the submissions in a file (one link per line)",
        "为文件中的作业评分（每行一个链接）",
    ),
    (
        "grade",
        "grade class.csv --exercise exercise/{exercise} --csv > grades.csv",
        "Grade one exercise for a whole class and save the results",
        "为全班提交的某道练习评分并保存结果",
    ),
    (
        "grade",
        "grade class.xlsx --assignment homework.toml --lms canvas > grades.csv",
        "Grade an assignment and save the grades for Canvas",
        "为作业评分，并将成绩保存为可导入 Canvas 的格式",
    ),
    (
        "grade",
        "grade --lab {step} solution.rhai",
        "Test a solution against one step of a guided lab",
        "用编程实验中某一步的测试用例检查代码",
    ),
    ("labs", "labs {step}", "Read the instructions for a lab step", "查看某个实验步骤的说明"),
    (
        "labs",
        "labs {step} --starter > solution.rhai",
        "Save the starter code for a lab step",
        "保存某个实验步骤的初始代码",
    ),
    (
        "export",
        "export {example} --format svg --view diagram > run.svg",
        "Draw a space-time diagram",
        "绘制时空图",
    ),
    (
        "export",
        "export {example} --format ndjson > trace.ndjson",
        "Save the trace, one event per line",
        "保存事件轨迹，每行一个事件",
    ),
    (
        "completions",
        "completions bash > ~/.local/share/bash-completion/completions/quorate",
        "Install completions for Bash",
        "安装 Bash 补全脚本",
    ),
    (
        "completions",
        "completions fish > ~/.config/fish/completions/quorate.fish",
        "Install completions for fish",
        "安装 fish 补全脚本",
    ),
    ("man", "man run | man -l -", "Read the man page of a command", "阅读某个命令的手册页"),
    ("man", "man --output ~/.local/share/man/man1", "Install all man pages", "安装全部手册页"),
];

/// Returns the description and command line of each usage example for a subcommand, such as `run`.
pub(crate) fn examples(path: &str) -> Vec<(&'static str, String)> {
    let (command, experiment) = match path.split_once(' ') {
        Some((command, experiment)) => (command, Some(experiment)),
        None => (path, EXPERIMENTS.first().map(|experiment| experiment.id)),
    };
    let meta = DEFAULT_PROTOCOL.meta();
    let substitutions = [
        ("{protocol}", meta.id),
        ("{example}", &format!("{}/{}", DEFAULT_LESSON.0, DEFAULT_LESSON.1)),
        ("{bug}", meta.bugs.first().map_or("", |bug| bug.id)),
        ("{experiment}", experiment.unwrap_or_default()),
        ("{step}", &format!("{}/1", LABS.first().map_or("", |lab| lab.id))),
        ("{exercise}", exercises().next().map_or("", |exercise| exercise.id)),
    ];
    let command_examples = EXAMPLES.iter().filter(|(owner, ..)| *owner == command);
    command_examples
        .map(|(_, arguments, english, chinese)| {
            let line = format!("quorate {arguments}");
            (
                text(english, chinese),
                substitutions.iter().fold(line, |line, (key, name)| line.replace(key, name)),
            )
        })
        .collect()
}
