//! Strings for the grading page.

quorate_core::phrases! {
    LINKS = "Submission links, one per line", "学生提交的链接，每行一个";
    FILE = "Or choose a CSV or .xlsx file with a column of links", "或选择带有链接列的 CSV 或 .xlsx 文件";
    ORIGINAL_LINK = "Original exercise link (optional)", "原始练习链接（可选）";
    NO_ORIGINAL_LINK =
        "Each submission was graded against the goals in its own link. Paste the original \
         exercise link to verify that the goals were not modified.",
        "目前按各链接自带的目标评分。粘贴原始练习链接，可以核对目标是否被改动。";
    NO_TASK = "The exercise link contains no goal or question.", "练习链接中没有目标或问题。";
    FILE_UNREADABLE =
        "Could not read the file. It must be an .xlsx file, or a text or CSV file of at most 8 MB.",
        "文件无法读取。仅支持 .xlsx 文件，或不超过 8 MB 的文本、CSV 文件。";
    PRIVACY_NOTE =
        "All runs are replayed in your browser. Nothing is uploaded or stored.",
        "重放全部在浏览器中进行，不会上传或保存任何内容。";
    GRADING(done, all) = "Grading: {done} of {all}", "正在评分：{done} / {all}";
    ALL = "All", "全部";
    SAVE = "Save as CSV", "保存为 CSV";
    LINE = "Line", "行号";
    NAME = "Name", "姓名";
    NO_NAME = "(no name)", "（未署名）";
    SUBMITTED_AS = "submitted as: ", "署名：";
    RESULT = "Result", "结果";
    SOLVED_AT = "Solved at", "完成时刻";
    RUN = "Run", "运行";
    OPEN = "Open", "打开";
    POSSIBLE_PLAGIARISM(line) =
        "Possible plagiarism: matches line {line}", "疑似抄袭：与第 {line} 行雷同";
    FOR_ASSIGNMENTS = "For assignments with several items: ", "包含多道题的作业请使用：";
    READER_UNAVAILABLE =
        "Could not load the .xlsx and ZIP reader. Check your connection and try again.",
        "无法加载 .xlsx 和 ZIP 解析模块，请检查网络后重试。";
    IS_ARCHIVE =
        "This is a ZIP archive. Open it with “Add files” in the gradebook.",
        "这是 ZIP 压缩包，请在成绩册中通过“添加文件”打开。";
    OPEN_IN_GRADEBOOK = "Open in the gradebook", "在成绩册中打开";
    GRADEBOOK_HELP =
        "The gradebook matches links to a roster and exports to Moodle or Canvas. It needs the \
         original exercise link, and stores the submissions in this browser.",
        "成绩册可以对照班级名单，并导出为 Moodle 或 Canvas 格式。它需要原始练习链接，\
         并会把提交内容保存在此浏览器中。";
}
