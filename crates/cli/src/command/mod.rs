//! Subcommand definitions and dispatch.

mod check;
mod completions;
mod experiment;
mod explore;
mod export;
mod finding;
mod grade;
mod hunt;
mod labs;
mod list;
mod man;
mod merge;
mod not_checked;
mod plan;
mod report;
mod run;
mod seeds;
mod setup;
mod story;
mod sweep;
mod templates;
mod text;
mod zoo;

use std::ffi::OsString;

use clap::{ArgAction, Parser, Subcommand};
use quorate_catalog::PROTOCOLS;
use quorate_core::AnyProtocol;

use crate::arguments::{GLOBAL_DISPLAY_ORDER, GlobalOptions, ParseOutcome, parse_arguments, text};
use crate::input::ScenarioSource;
use crate::out::Out;
use crate::{CliError, Status};

/// The command line.
#[derive(Parser)]
#[command(name = "quorate", version, about = text(
    "Simulate, test and model-check distributed protocols",
    "分布式协议的模拟、测试与模型检测工具",
))]
struct CommandLine {
    #[command(flatten)]
    common: GlobalOptions,
    #[arg(long, short = 'V', display_order = GLOBAL_DISPLAY_ORDER, action = ArgAction::Version,
        help = text("Print version", "显示版本"))]
    version: Option<bool>,
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand)]
enum Command {
    #[command(about = text(
        "List protocols and examples, or describe one protocol",
        "列出协议和示例，或查看某个协议的详情",
    ))]
    List(list::Options),
    #[command(about = text("Run a scenario and check its properties", "运行场景并检查各项性质"))]
    Run(run::Options),
    #[command(alias = "lesson",
        about = text("Play a lesson and show its steps", "播放教程并显示各个步骤"))]
    Story(story::Options),
    #[command(about = text(
        "Test a protocol with random faults over a range of seeds",
        "用一批随机种子对协议做故障注入测试",
    ))]
    Sweep(sweep::Options),
    #[command(about = text("Merge the shard reports of a sweep", "合并 sweep 的分片报告"))]
    Merge(merge::Options),
    #[command(about = text(
        "Find a violation by randomized testing and minimize the counterexample",
        "通过随机测试寻找反例并将其最小化",
    ))]
    Hunt(hunt::Options),
    #[command(about = text("Model-check a scenario or a built-in model",
        "对场景或内置模型做模型检测"))]
    Explore(explore::Options),
    #[command(about = text("Measure how hard each injectable bug is to find",
        "评估各个可注入缺陷的检出难度"))]
    Zoo(zoo::Options),
    #[command(about = text("Check a history for linearizability",
        "检查操作历史是否满足线性一致性"))]
    Check(check::Options),
    #[command(about = text("Reproduce a published experiment", "复现论文中的实验"))]
    Experiment(experiment::Options),
    #[command(about = text("Grade student submissions", "为学生提交的作业评分"))]
    Grade(grade::Options),
    #[command(about = text(
        "List the guided labs, or print a step's instructions or starter code",
        "列出编程实验，或输出某个步骤的说明或初始代码",
    ))]
    Labs(labs::Options),
    #[command(about = text(
        "Encode a scenario or an assignment as a shareable link",
        "将场景或作业编码为可分享的链接",
    ))]
    Link(ScenarioSource),
    #[command(about = text("Convert a scenario to a script", "将场景转换为脚本"))]
    Script(text::ScriptOptions),
    #[command(about = text(
        "List the templates for custom protocols, or print one",
        "列出自定义协议的模板，或输出某个模板",
    ))]
    Templates(templates::Options),
    #[command(about = text("Export a run as a trace, diagram or history",
        "将一次运行导出为事件轨迹、图表或操作历史"))]
    Export(export::Options),
    #[command(about = text("Generate a shell completion script", "生成 shell 补全脚本"))]
    Completions(completions::Options),
    #[command(about = text("Generate man pages", "生成手册页"))]
    Man(man::Options),
}

/// Parses the arguments and executes the subcommand.
pub(crate) fn execute(
    arguments: impl IntoIterator<Item = OsString>,
    out: &mut Out,
) -> Result<Status, CliError> {
    let CommandLine { common: mut globals, command, .. } = match parse_arguments(arguments, out)? {
        ParseOutcome::Command(line) => line,
        ParseOutcome::Done(status) => return Ok(status),
    };
    globals.read_environment()?;
    match command {
        Command::List(options) => list::list(&options, &globals, out),
        Command::Man(options) => man::man(&options, &globals, out),
        Command::Run(options) => run::run(&options, &globals, out),
        Command::Link(source) => text::link(&source, &globals, out),
        Command::Script(options) => text::script(&options, &globals, out),
        Command::Sweep(options) => sweep::sweep(&options, &globals, out),
        Command::Merge(options) => merge::merge(&options, &globals, out),
        Command::Explore(options) => explore::explore(&options, &globals, out),
        Command::Hunt(options) => hunt::hunt(&options, &globals, out),
        Command::Zoo(options) => zoo::zoo(&options, &globals, out),
        Command::Check(options) => check::check(&options, &globals, out),
        Command::Experiment(options) => experiment::experiment(&options, &globals, out),
        Command::Story(options) => story::story(&options, &globals, out),
        Command::Grade(options) => grade::grade(&options, &globals, out),
        Command::Labs(options) => labs::labs(&options, &globals, out),
        Command::Export(options) => export::export(&options, &globals, out),
        Command::Templates(options) => templates::templates(&options, &globals, out),
        Command::Completions(options) => completions::completions(&options, &globals, out),
    }
}

/// A protocol selected on the command line.
type Protocol = &'static dyn AnyProtocol;

/// Returns every protocol with its ID.
fn protocols() -> impl Iterator<Item = (&'static str, Protocol)> {
    PROTOCOLS.iter().map(|protocol| (protocol.meta().id, *protocol))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::help;

    /// Returns the arguments of each `quorate` invocation in a shell pipeline.
    fn invocations(line: &str) -> Vec<Vec<&str>> {
        let line = line.split(" > ").next().unwrap_or_default();
        let invocations = line.split(" | ").filter_map(|call| call.strip_prefix("quorate "));
        let arguments = |call| {
            let pieces = str::split(call, '\'').enumerate();
            let words = pieces
                .flat_map(|(index, piece)| piece.split(move |it| it == ' ' && index % 2 == 0));
            words.filter(|word| !word.is_empty()).collect()
        };
        invocations.map(arguments).collect()
    }

    #[test]
    fn every_command_has_examples_that_parse() {
        let command = help::command::<CommandLine>();
        let names = command.get_subcommands().map(clap::Command::get_name);
        for name in names.filter(|name| *name != "help").chain([""]) {
            let examples = help::examples(name);
            assert!(!examples.is_empty(), "{name} has no example");
            for arguments in examples.iter().flat_map(|(_, line)| invocations(line)) {
                let parsed = command.clone().try_get_matches_from(&arguments);
                assert!(parsed.is_ok(), "{arguments:?}: {parsed:?}");
            }
        }
    }
}
