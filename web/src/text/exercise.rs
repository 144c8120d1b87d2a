//! Student-facing strings for exercises and quizzes.

quorate_core::phrases! {
    EXERCISE = "Exercise", "练习";
    EXERCISES = "Exercises", "练习";
    EXERCISE_COUNT(count) = "{count} exercises and quizzes", "{count} 道练习与测验";
    QUIZ = "quiz", "测验";
    SOLVED_COUNT(solved, all) = "{solved} of {all} solved", "已完成 {solved} / {all}";
    DONE = "Done", "已完成";
    SAVE_PROGRESS = "Export progress", "导出进度";
    IMPORT_PROGRESS = "Import progress", "导入进度";
    IMPORTED(new, all) =
        "Progress imported and merged. Entries in the file: {all}. New: {new}.",
        "进度已导入并合并。文件中共 {all} 条记录，新增 {new} 条。";
    IMPORT_EMPTY = "Nothing was imported: the file is empty.", "未导入任何内容：文件为空。";
    IMPORT_BAD_LINE(line) =
        "Nothing was imported: line {line} is not a progress entry. Choose a file that was created \
         with “Export progress”.",
        "未导入任何内容：第 {line} 行不是进度记录。请选择通过“导出进度”生成的文件。";
    IMPORT_NOT_STORED =
        "Could not save progress: browser storage is disabled or full.",
        "无法保存进度：浏览器存储已被禁用或已满。";
    GRADE_SUBMISSIONS = "Grade submissions", "作业评分";
    CREATE_EXERCISE_HINT =
        "To create an exercise, pause any run and choose “Add a step here”, or edit a copy of an \
         exercise listed above.",
        "如需自己出题，可暂停任意一次运行并选择“在此添加步骤”，也可以改编上面的练习。";
    EDIT = "Edit a copy", "改编此题";
    INVALID_LESSON_STEP =
        "The run was opened without its lesson because a step is invalid",
        "有一个步骤无效，因此只加载了场景，未加载教程";
    INITIAL_STATE_MISMATCH =
        "This run's initial state does not match the exercise", "本次运行的初始状态与练习不一致";
    ACTIONS = "Actions", "操作次数";
    N_OF_TOTAL(part, all) = "{part} of {all}", "{part} / {all}";
    YES = "yes", "是";
    NO = "no", "否";
    ACHIEVED = "achieved", "已达成";
    PENDING = "pending", "待检查";
    MAINTAIN_UNTIL(time) = "Maintain this state until {time}.", "请保持此状态直到 {time}。";
    ALLOWED_ACTIONS = "Allowed: ", "只允许：";
    FORBIDDEN_ACTIONS = "Not allowed: ", "不允许：";
    COMMA = ", ", "、";
    DEADLINE(time) = "Deadline: {time}", "须在 {time} 之前完成";
    EXTRA_SEEDS(seeds) =
        "Must also work with {seeds} other seeds",
        "还会用另外 {seeds} 个随机种子验证";
    GRADING = "Grading…", "正在评分…";
    CONTROL_RUN_HELP =
        "Your actions apply to both runs. The first has a bug and must violate a property. The \
         second has no bug and must pass all checks.",
        "你的操作同时作用于两次运行：第一次运行注入了缺陷，应违反性质；\
         第二次运行使用正确的实现，应通过检查。";
    CONTROL_RUN_PASSED =
        "The run with the bug failed, and the correct run passed.",
        "有缺陷的实现违反了性质，正确的实现通过了检查。";
    MUST_FAIL = "First run: must fail", "第一次运行：应违反性质";
    MUST_PASS = "Second run: must pass", "第二次运行：应通过检查";
    VIOLATED(property) = "{property} violated", "违反了 {property}";
    DEADLINE_MISSED(time) = "The goal was not reached by {time}.", "未能在 {time} 之前达成目标。";
    GOAL_NOT_REACHED = "The goal has not been reached yet.", "尚未达成目标。";
    OUT_OF_ACTIONS =
        "Not solved. You have used all allowed actions.",
        "未达成目标，操作次数已用完。";
    ATTEMPT_INVALID = "This attempt does not count.", "本次尝试无效。";
    TRY_AGAIN = "Try again", "重新尝试";
    NEXT = "Next exercise", "下一题";
    HIDE_TASK = "Hide task", "收起题目";
    SHOW_TASK = "Show task", "展开题目";
    HOLDING = "holding", "保持中";
    HINT = "Hint", "提示";
    RESET = "Reset exercise", "重置练习";
    UNDO = "Undo", "撤销";
    SOLVED_IN_ONE_ACTION = "Solved in one action", "已完成，共 1 次操作";
    SOLVED(actions) = "Solved in {actions} actions", "已完成，共 {actions} 次操作";
    BEST_KNOWN_SOLUTION(actions) =
        "Actions in the best known solution: {actions}.", "已知的最优解只需 {actions} 次操作。";
    YOUR_NAME = "Your name", "你的姓名";
    SUBMIT_ANSWERS = "Submit your answers", "提交答案";
    SUBMISSION_LINK = "Submission link", "提交链接";
    COPY_SUBMISSION_LINK = "Copy submission link", "复制提交链接";
    PRIVACY_NOTE =
        "The link contains your name and solution. Nothing is uploaded.",
        "链接中包含你的姓名和解答，本页面不会上传任何内容。";
    CORRECT = "Correct.", "回答正确。";
    INCORRECT = "Incorrect.", "回答错误。";
    CORRECT_ANSWER = "Correct answer: ", "正确答案：";
    UNANSWERED_COUNT(count) =
        "Questions to answer before submitting: {count}", "再答 {count} 题即可提交";
    SCORE(right, all) = "Correct answers: {right} of {all}", "{all} 题中答对 {right} 题";
}
