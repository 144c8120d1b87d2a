//! Strings for the lesson editor.

quorate_core::phrases! {
    STEPS = "Lesson steps", "教程步骤";
    ADD_STEP_HINT =
        "To add a step, pause the run at another time.", "在其他时刻暂停，即可添加步骤。";
    DELETE = "Delete step", "删除步骤";
    PREVIEW = "Student preview", "学生视角预览";
    HEADING = "Heading", "标题";
    TEXT = "Text", "正文";
    HIGHLIGHT = "Highlight", "高亮节点";
    HIGHLIGHT_NONE = "none", "无";
    SHOWS_LOGS = "Show logs side by side", "并排显示日志";
    STEP_TYPE = "Step type", "步骤类型";
    TEXT_ONLY = "Text only", "仅文字";
    QUESTION = "Question", "问题";
    GOAL = "Goal", "目标";
    ACTION = "Action", "操作";
    ANSWER = "Answer", "选项";
    EXPLANATION = "Explanation", "解析";
    IS_CORRECT = "Correct answer", "正确答案";
    ADD_ANSWER = "Add answer", "添加选项";
    COMPLETION_MESSAGE = "Completion message", "完成后的说明";
    SOLVED_WHEN = "Solved when", "完成条件";
    CHOOSE = "Choose…", "请选择…";
    ALREADY_TRUE = " (already true)", "（已成立）";
    REQUIRED_NODES = "Number of nodes required", "所需节点数";
    MAX_ACTIONS = "Maximum actions (0: unlimited)", "操作上限（0 为不限）";
    ADVANCED_OPTIONS = "Advanced: allowed actions and condition", "高级：允许的操作与条件表达式";
    CONDITION = "Condition", "条件";
    SOLVED_WITHOUT_ACTIONS(time) =
        "This goal is reached at {time} without any action.",
        "即使不做任何操作，目标也会在 {time} 达成。";
    CANNOT_CREATE_LINK = "Cannot create the link: ", "无法生成链接：";
    LINK_TOO_LONG(length, most) =
        "it would have {length} characters, but the limit is {most} (to leave room for a solution)",
        "链接长 {length} 个字符，超过了 {most} 个字符的上限（需要为解答预留空间）";
    INCOMPLETE_STEP(number) =
        "step {number} has a blank question, answer or goal",
        "第 {number} 步的问题、选项或目标尚未填写";
    LINK = "Student link", "学生链接";
    ADD_TO_ASSIGNMENT = "Add to assignment", "加入作业";
    TEXT_TOO_LONG(length, max) =
        "This text has {length} characters. Shorten it to {max}.",
        "当前有 {length} 个字符，请缩短到 {max} 个以内。";
    TRY_EXERCISE = "Try it", "试做";
}
