//! The editor of stops.

quorate_proto::phrases! {
    STOPS = "Stops of this run", "本次运行的停顿";
    ADD_ABOUT = "Pause the run at another moment to add a stop.", "在另一时刻暂停，即可添加停顿。";
    DELETE = "Delete this stop", "删除此停顿";
    PREVIEW = "Students will see", "学生将看到";
    HEADING = "Heading", "标题";
    TEXT = "Text", "正文";
    POINTS_TO = "Points to", "指向";
    NOBODY = "nobody", "不指向";
    SHOWS_LOGS = "Show the logs side by side", "并排显示日志";
    THEN = "The reader's part", "读者的任务";
    READ_ON = "Read on", "继续阅读";
    QUESTION = "Question", "问题";
    GOAL = "Goal", "目标";
    ACT = "Action", "操作";
    ANSWER = "Answer", "选项";
    REASON = "Reason shown", "选后的解释";
    IS_RIGHT = "This answer is right", "这是正确答案";
    ADD_ANSWER = "Add an answer", "添加选项";
    AFTERWARDS = "Text afterwards", "完成后的说明";
    SOLVED_WHEN = "Solved when", "完成条件";
    CHOOSE = "Choose…", "请选择…";
    TRUE_ALREADY = " (true already)", "（已经成立）";
    NODES = "Nodes needed", "所需节点数";
    MOST_ACTIONS = "Most actions (0: any)", "操作上限（0 为不限）";
    MORE = "Allowed actions, and the condition as text", "允许的操作与条件的文本形式";
    CONDITION = "Condition", "条件";
    BY_ITSELF(time) =
        "This is solved at {time} without any action.", "不做任何操作，到 {time} 就已完成。";
    UNFINISHED = "No link yet: ", "暂时无法生成链接：";
    TOO_LONG(length, most) =
        "it would have {length} characters, and {most} leave room for a solution",
        "链接将有 {length} 个字符，不超过 {most} 个才能给解答留出空间";
    LINK = "Link for students", "给学生的链接";
    TRY = "Try it", "试做";
}
