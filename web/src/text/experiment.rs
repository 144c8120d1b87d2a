//! Strings for the experiments page.

quorate_core::phrases! {
    TITLE = "Experiments", "实验";
    DESCRIPTION =
        "Reproduce experiments from papers and compare with the published results.",
        "复现论文中的实验，并与原文结果对比。";
    NOT_FOUND =
        "Experiment not found. Choose one of the following:", "未找到该实验，请从以下实验中选择：";
    SETTINGS = "Experiment settings", "实验设置";
    PROGRESS = "Trials completed", "已完成的试验";
    TRIALS(done, total) = "{done} of {total} trials.", "已完成 {done} / {total} 次试验。";
    TIMED_OUT(count) = "{count} timed out.", "{count} 次超时。";
    MEMORY_LIMIT_REACHED =
        "Memory limit reached. Showing partial results.", "已达到内存上限，仅显示部分结果。";
    EXPECTED = "Expected:", "应为：";
    MEASURED = "measured", "实测";
    PUBLISHED = "published", "论文值";
    FORMULA = "formula", "理论值";
    TABLE = "Table", "表格";
    NO_RESULTS = "No results yet. Click Start.", "暂无结果，请点击“开始”。";
    SAVE_CSV = "Export CSV", "导出 CSV";
    SAVE_CHART = "Export SVG", "导出 SVG";
    SERIES = "Series", "数据系列";
    COMMA = ", ", "、";
    SEMICOLON = "; ", "；";
    KEYBOARD_HELP = "Use the arrow keys to move between data points.", "使用方向键查看各数据点。";
    SOURCE = "Source", "出处";
}
