//! Strings that the Ace editor shows. Ace replaces `$0` and `$1` with numbers.

use quorate_core::Phrase;

quorate_core::phrases! {
    SUGGESTIONS = "Suggestions", "补全建议";
    SUGGESTION = "suggestion", "补全项";
    LOADING = "Loading…", "正在加载……";
    EDITOR = "editor", "编辑器";
    CONTENT = "Source code. Press Enter to edit, and Esc to stop editing.",
        "源代码。按 Enter 开始编辑，按 Esc 退出编辑。";
    CURSOR = "Source code, line $0", "源代码，第 $0 行";
    FIND = "Find", "查找";
    SELECT_ALL = "Select all", "全选";
    REPLACE_WITH = "Replace with", "替换为";
    REPLACE = "Replace", "替换";
    REPLACE_ALL = "Replace all", "全部替换";
    REGEX = "Regular expression", "正则表达式";
    MATCH_CASE = "Match case", "区分大小写";
    WHOLE_WORDS = "Whole words", "全字匹配";
    IN_SELECTION = "Find in selection", "在选区中查找";
    COUNTER = "$0 of $1", "$0 / $1";
}

/// Maps Ace's message keys to our strings.
pub(crate) static MESSAGES: &[(&str, &Phrase<0>)] = &[
    ("autocomplete.popup.aria-roledescription", &SUGGESTIONS),
    ("autocomplete.popup.aria-label", &SUGGESTIONS),
    ("autocomplete.popup.item.aria-roledescription", &SUGGESTION),
    ("autocomplete.loading", &LOADING),
    ("editor.scroller.aria-roledescription", &EDITOR),
    ("editor.scroller.aria-label", &CONTENT),
    ("text-input.aria-roledescription", &EDITOR),
    ("text-input.aria-label", &CURSOR),
    ("search-box.find.placeholder", &FIND),
    ("search-box.find-all.text", &SELECT_ALL),
    ("search-box.replace.placeholder", &REPLACE_WITH),
    ("search-box.replace-next.text", &REPLACE),
    ("search-box.replace-all.text", &REPLACE_ALL),
    ("search-box.toggle-replace.title", &REPLACE),
    ("search-box.toggle-regexp.title", &REGEX),
    ("search-box.toggle-case.title", &MATCH_CASE),
    ("search-box.toggle-whole-word.title", &WHOLE_WORDS),
    ("search-box.toggle-in-selection.title", &IN_SELECTION),
    ("search-box.search-counter", &COUNTER),
];
