//! Strings for lessons.

quorate_core::phrases! {
    LESSON = "Lesson", "教程";
    CONTINUE = "Continue", "继续";
    GO_BACK = "Back", "上一步";
    SHOW_ANSWER = "Show answer", "直接看结果";
    APPLY_FOR_ME = "Do it for me", "自动完成";
    REPLAY = "Replay", "重播";
    WATCH_AGAIN = "Watch it again", "再看一遍";
    SKIP_QUESTION = "Skip the question and watch", "跳过问题，直接观看";
    GO_TO_NEXT_LESSON = "Next lesson", "下一个教程";
    GO_TO_NEXT_CHAPTER = "Next chapter", "下一章";
    INTRODUCTION = "In this lesson", "教程简介";
    WATCH = "What to watch", "观察重点";
    WATCH_MESSAGES = "Follow the messages until the next step.", "留意消息的传递，到下一步时会自动暂停。";
    SKIPPING = "Fast-forwarding", "快进中";
    PREDICT = "Predict", "预测";
    YOUR_TURN = "Your turn", "轮到你了";
    EXPLAIN_MORE = "Explain more", "详细解释";
    EXPLAIN_LESS = "Back to the step", "收起解释";
    SUMMARY = "Summary", "小结";
    VIEWS = "Views", "视图";
    FINISH = "Finish", "完成";
    LEAVE = "Explore freely", "自由探索";
    RETURN = "Back to lesson", "返回教程";
    BACK_TO_PREVIOUS = "Back to previous view", "返回之前的位置";
    DETAILS = "Details", "详情";
    STEP(step) = "Step {step}", "第 {step} 步";
    OF_STEPS(count) = " of {count}", "，共 {count} 步";
    CORRECT = "Correct: ", "回答正确：";
    INCORRECT = "Incorrect: ", "回答错误：";
    ANSWER = "Answer: ", "正确答案：";
    TAKEAWAY = "Takeaway", "要点";
    TOOLBAR_ACTION_HINT = "Use the toolbar, or click a node and choose an action from its menu.",
        "使用工具栏，或点击节点并从菜单中选择操作。";
    MENU_ACTION_HINT =
        "Click a node and choose the action from its menu, or click “Do it for me”.",
        "点击节点并从菜单中选择操作，也可以点击“自动完成”。";
    CONTINUE_ACTION_HINT = "Click “Do it for me” to apply this action.", "点击“自动完成”即可执行此操作。";
    BLOCKED = "The lesson cannot continue", "教程无法继续";
    STEP_UNREACHABLE(next) = "After this action, the step “{next}” is unreachable.",
        "执行此操作后，无法进入“{next}”这一步。";
    END_UNREACHABLE =
        "After this action, the end of the lesson is unreachable.", "执行此操作后，教程无法完成。";
    UNDO = "Undo", "撤销";
    UNDO_HELP = "Undo the last action", "撤销上一次操作";
    REDO = "Redo", "重做";
    REDO_HELP = "Redo the last undone action", "重做刚才撤销的操作";
    PRESENT = "Present", "演示";
    PRESENT_HELP =
        "Full screen with larger text. Use the arrow keys or a clicker to advance, and Esc to \
         exit.",
        "全屏显示并放大文字；用方向键或翻页笔继续，按 Esc 退出";
    ADD_STEP = "Add a step here", "在此添加步骤";
    NEXT_LESSON = "Next: ", "下一个：";
}
