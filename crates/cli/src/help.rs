//! Localizes and prints the help that clap generates.

mod examples;

use std::fmt::Write;

use clap::builder::{StyledStr, Styles};
use clap::{Arg, Command, Parser};

use crate::arguments::{language, text};
use crate::out::Out;
use crate::style::{self, HEADING, LITERAL, Line};

pub(crate) use examples::examples;

/// The maximum width of help text. This width is also used when writing to a file or pipe.
const COLUMNS_MAX: usize = 100;

/// Builds the clap command in the current language.
pub(crate) fn command<L: Parser>() -> Command {
    let styles = Styles::plain().header(HEADING).usage(HEADING).literal(LITERAL);
    let command = localize(L::command(), "").styles(styles).bin_name("quorate");
    let mut command =
        command.no_binary_name(true).args_override_self(true).arg_required_else_help(false);
    command.build();
    let about = text("Print help for a command", "显示某个命令的帮助");
    command.mut_subcommand("help", |help| help.about(about))
}

/// Prints help or version text. The text is wrapped here because clap cannot wrap Chinese.
pub(crate) fn print(help: &StyledStr, out: &mut Out) {
    let columns = out.columns().map_or(COLUMNS_MAX, |columns| columns.min(COLUMNS_MAX));
    for line in help.ansi().to_string().trim_end().lines() {
        out.print_within(&Line::from_help(line), Some(columns));
    }
}

/// True if the argument accepts an example name.
pub(crate) fn is_scenario(argument: &Arg) -> bool {
    let names = argument.get_value_names().unwrap_or_default();
    names.iter().any(|name| name.starts_with("SCENARIO") || name == "LESSON")
}

/// Recursively replaces clap's built-in English text with text in the current language. `path` is
/// the space-separated subcommand path.
fn localize(command: Command, path: &str) -> Command {
    let language = language();
    let usage = USAGE.as_str(language);
    let is_root = path.is_empty();
    command
        .help_template(format!(
            "{{about}}\n\n{HEADING}{usage}{HEADING:#} {{usage}}\n\n{{all-args}}{{after-help}}"
        ))
        .subcommand_help_heading(COMMANDS.as_str(language))
        .after_help(closing_sections(path))
        .term_width(0)
        .disable_help_flag(true)
        .disable_version_flag(true)
        .mut_args(|argument| annotate_argument(argument, is_root))
        .mut_subcommands(|command| {
            let path = format!("{path} {}", command.get_name());
            localize(command, path.trim_start())
        })
}

/// Assigns an argument to a help section, and appends its possible values and default to its
/// description.
fn annotate_argument(argument: Arg, is_global: bool) -> Arg {
    let language = language();
    let heading = match (argument.is_positional(), is_global) {
        (true, _) => &ARGUMENTS,
        (false, true) => &GLOBAL_OPTIONS,
        (false, false) => &OPTIONS,
    };
    let argument = argument.help_heading(heading.as_str(language));
    if !argument.get_action().takes_values() {
        return argument;
    }
    let mut help = argument.get_help().map(ToString::to_string).unwrap_or_default();
    let values = argument.get_possible_values();
    let values = values.iter().map(|value| value.get_name().to_owned());
    let defaults = argument.get_default_values().iter();
    let defaults = defaults.map(|value| value.to_string_lossy().into_owned());
    for (label, values) in [(&VALUES, Vec::from_iter(values)), (&DEFAULT, defaults.collect())] {
        if !values.is_empty() {
            let _ = write!(help, " [{}{}]", label.as_str(language), values.join(", "));
        }
    }
    argument.help(help).hide_possible_values(true).hide_default_value(true)
}

/// Builds the "Examples" and "Exit status" sections of a command's help.
fn closing_sections(path: &str) -> String {
    let mut text = format!("{HEADING}{}:{HEADING:#}\n", EXAMPLES.as_str(language()));
    for (purpose, line) in examples(path) {
        let dim = style::DIM;
        let _ = write!(text, "  {dim}# {purpose}{dim:#}\n  {LITERAL}{line}{LITERAL:#}\n");
    }
    let _ = writeln!(text, "\n{HEADING}{}:{HEADING:#}", EXIT_STATUS.as_str(language()));
    for (code, meaning) in exit_statuses(path) {
        let _ = writeln!(text, "  {code:<3}  {meaning}");
    }
    text
}

/// The exit statuses of a command, and their meanings.
pub(crate) fn exit_statuses(path: &str) -> Vec<(u8, &'static str)> {
    let success = text("Success", "成功");
    let no_violation = text("Success; no property was violated", "成功，未违反任何性质");
    let violation = text("A property was violated", "发现违反性质的情况");
    let limit_reached = text(
        "Inconclusive: a check did not run or reached a resource limit",
        "无法判定：有检查未执行，或已达到资源上限",
    );
    let [status_0, status_1, status_3] = match path.split(' ').next().unwrap_or_default() {
        "" | "run" | "sweep" | "merge" | "explore" => [no_violation, violation, limit_reached],
        "hunt" => [
            "",
            text("A violation was found", "找到反例"),
            text("No violation was found", "未找到反例"),
        ],
        "check" => [
            text("The history is linearizable", "历史满足线性一致性"),
            text("The history is not linearizable", "历史不满足线性一致性"),
            text("The check was inconclusive", "检查未能得出结论"),
        ],
        "story" => [success, text("A lesson step was never reached", "教程中有步骤未能完成"), ""],
        "grade" => [
            success,
            text(
                "An exercise or lab did not pass; in a gradebook, a submission was rejected",
                "练习或编程实验未通过；生成成绩册时，表示有提交被拒绝",
            ),
            limit_reached,
        ],
        "zoo" => [success, "", text("Randomized testing missed a bug", "随机测试未能发现某些缺陷")],
        "experiment" | "export" => {
            [success, "", text("A resource limit was reached", "已达资源上限")]
        }
        _ => [success, "", ""],
    };
    let mut statuses =
        vec![(0, status_0), (1, status_1), (2, text("Invalid input", "输入有误")), (3, status_3)];
    if path.is_empty() {
        statuses.extend([
            (
                74,
                text(
                    "Output could not be written (for example, the disk is full)",
                    "无法写入输出（如磁盘已满）",
                ),
            ),
            (130, text("Interrupted; partial results are printed", "运行中断，已输出部分结果")),
        ]);
    }
    statuses.retain(|(_, meaning)| !meaning.is_empty());
    statuses
}

quorate_core::phrases! {
    USAGE = "Usage:", "用法:";
    COMMANDS = "Commands", "命令";
    ARGUMENTS = "Arguments", "参数";
    OPTIONS = "Options", "选项";
    GLOBAL_OPTIONS = "Global options", "全局选项";
    EXAMPLES = "Examples", "示例";
    EXIT_STATUS = "Exit status", "退出状态";
    VALUES = "possible values: ", "可选值：";
    DEFAULT = "default: ", "默认：";
}
