//! Checks the documentation of the link and script syntax.

use std::collections::BTreeSet;

use quorate_catalog::PROTOCOLS;
use quorate_core::Language;
use quorate_scenario::{decode, limits, parse_action, verbs};
use quorate_testing::manual::{
    assert_up_to_date, code_blocks, first_column, read, replace_section,
};

use super::manual_dir;

const PAGE: &str = "links-and-scripts.md";

/// The IDs of the tables that contain example actions.
const ACTION_TABLES: [&str; 5] =
    ["client-actions", "node-actions", "network-actions", "message-actions", "setting-actions"];

#[test]
fn the_manual_has_a_valid_example_of_every_verb() {
    let setup = decode("raft nodes=5 clients=2", PROTOCOLS).expect("a valid header").scenario.setup;
    let [english, chinese] = Language::ALL.map(|language| {
        let page = read(&format!("{}{PAGE}", manual_dir(language)));
        ACTION_TABLES.map(|table| first_column(&page, table)).concat()
    });
    assert_eq!(english, chinese);
    for example in &english {
        assert!(parse_action(example, &setup).is_ok(), "{example}");
    }
    let has_example = |verb| english.iter().any(|it| it.split(' ').next() == Some(verb));
    let missing: Vec<_> = verbs().filter(|verb| !has_example(*verb)).collect();
    assert!(missing.is_empty(), "verbs without an example: {missing:?}");
}

/// Builds a table that shows how to write the initial durable state for each protocol.
fn initial_state_table(language: Language) -> String {
    let mut table = match language {
        Language::English => "| Protocol | Example | Meaning |\n|---|---|---|\n",
        Language::Chinese => "| 协议 | 示例 | 含义 |\n|---|---|---|\n",
    }
    .to_owned();
    for protocol in PROTOCOLS {
        if let Some(notation) = protocol.disk_notation() {
            let (id, description) = (protocol.meta().id, notation.description.as_str(language));
            table += &format!("| `{id}` | `{}` | {description} |\n", notation.example);
        }
    }
    table
}

fn limits_table(language: Language) -> String {
    let rows: [(u64, &str, &str); 13] = [
        (limits::LINK_CHARACTERS_MAX as u64, "Characters in a link", "链接的字符数"),
        (limits::SCRIPT_BYTES_MAX as u64, "Bytes in a script", "脚本的字节数"),
        (
            limits::NODES_MAX.into(),
            "Nodes drawn individually in the cluster view",
            "集群视图中逐个绘制的节点数",
        ),
        (limits::CLIENTS_MAX.into(), "Clients", "客户端数"),
        (limits::ACTIONS_MAX as u64, "Actions", "操作数量"),
        (
            limits::AFFECTED_LINKS_MAX as u64,
            "Network links affected by one `delay` or `loss`",
            "一次 `delay` 或 `loss` 涉及的链路数",
        ),
        (limits::GROUPS_MAX as u64, "Groups in a network partition", "一次网络分区的分组数"),
        (
            limits::PATTERN_PAIRS_MAX as u64,
            "Active message rules, counted once per sender-receiver pair",
            "同时生效的消息规则数（每对发送方和接收方计为一条）",
        ),
        (
            // This value mirrors the simulator's private constant `IN_FLIGHT_AFTER_COPIES_MAX`.
            8_192,
            "Messages in flight. This limit is checked when `copy` duplicates several messages at \
             once",
            "`copy` 操作复制多条消息后，处于传输中的消息数；如果操作会导致超限，该操作将被拒绝",
        ),
        (limits::TIME_MAX / 1_000_000, "Timestamp or duration, in seconds", "时间点或时长（秒）"),
        (limits::ANNOTATIONS_MAX as u64, "Lesson steps", "教程步骤数"),
        (
            limits::ANNOTATION_CHARACTERS_MAX as u64,
            "Characters in a step's text",
            "步骤正文的字符数",
        ),
        (limits::TITLE_CHARACTERS_MAX as u64, "Characters in a title", "标题的字符数"),
    ];
    let mut table = match language {
        Language::English => "| Maximum | Quantity |\n|--:|---|\n",
        Language::Chinese => "| 上限 | 项目 |\n|--:|---|\n",
    }
    .to_owned();
    for (max, english, chinese) in rows {
        let quantity = if language == Language::English { english } else { chinese };
        table += &format!("| {max} | {quantity} |\n");
    }
    for protocol in PROTOCOLS {
        let max = limits::nodes_max(*protocol);
        if max > limits::NODES_MAX {
            let id = protocol.meta().id;
            table += &match language {
                Language::English => format!("| {max} | Nodes in the `{id}` protocol |\n"),
                Language::Chinese => format!("| {max} | `{id}` 协议的节点数 |\n"),
            };
        }
    }
    table
}

#[test]
fn manual_lists_initial_state_syntax_and_limits() {
    for language in Language::ALL {
        assert_up_to_date(&format!("{}{PAGE}", manual_dir(language)), |page| {
            let page = replace_section(page, "disks", &initial_state_table(language));
            replace_section(&page, "limits", &limits_table(language))
        });
    }
}

/// The option letters that the parser recognizes.
fn option_letters() -> BTreeSet<String> {
    let option_letters = ('a'..='z').chain('A'..='Z').map(String::from);
    let is_known = |letter: &String| match decode(&format!("raft {letter}?"), PROTOCOLS) {
        Ok(decoded) => decoded.warnings.is_empty(),
        Err(error) => !error.render(Language::English).contains("unknown option"),
    };
    option_letters.filter(is_known).collect()
}

#[test]
fn documented_spellings_are_equivalent() {
    let page = read(PAGE);
    let table = page.split("<!-- options -->").nth(1).and_then(|rest| rest.split("\n\n").nth(1));
    let rows: Vec<&str> = table.expect("the page lists the settings").lines().skip(2).collect();
    assert_eq!(rows.len(), option_letters().len());
    for row in rows {
        let [readable, short] = [3, 5].map(|cell| {
            let setting = row.split('`').nth(cell).expect("the row has two spellings");
            decode(&format!("raft {setting}"), PROTOCOLS).expect("a valid setting")
        });
        assert_eq!(readable, short, "{row}");
    }
}

#[test]
fn the_manual_explains_every_setting() {
    for language in Language::ALL {
        let page = read(&format!("{}{PAGE}", manual_dir(language)));
        let documented: BTreeSet<String> = first_column(&page, "options").into_iter().collect();
        assert_eq!(documented, option_letters(), "{language:?}");
    }
}

/// The terminals of a grammar production.
fn terminals(grammar: &str, production: &str) -> BTreeSet<String> {
    let rules = grammar.split(" ;").map(str::trim_start);
    let rule =
        rules.filter_map(|rule| rule.split_once('=')).find(|(name, _)| name.trim() == production);
    let (_, rule) = rule.unwrap_or_else(|| panic!("no production {production}"));
    rule.split('"').skip(1).step_by(2).map(str::to_owned).collect()
}

#[test]
fn documented_grammar_matches_parser() {
    for language in Language::ALL {
        let page = read(&format!("{}{PAGE}", manual_dir(language)));
        let grammar = code_blocks(&page, "ebnf").next().expect("the page should contain a grammar");
        let mut symbols = terminals(grammar, "action");
        // `-` is a separator.
        symbols.remove("-");
        assert_eq!(symbols, verbs().map(str::to_owned).collect());
        let mut symbols = terminals(grammar, "option");
        symbols.remove("-");
        assert_eq!(symbols, option_letters());
        let keywords = quorate_scenario::Keyword::ALL.iter().map(|it| it.id().to_owned());
        assert_eq!(terminals(grammar, "keyword"), keywords.collect());
    }
}
