//! Strings for the introductory course.

quorate_core::phrases! {
    CHAPTERS = "Chapters", "章节";
    COMPLETED(count, total) = "{count} of {total} chapters complete", "已完成 {count} 章，共 {total} 章";
    POSITION(step, total) = "{step} of {total}", "{step} / {total}";
    NOTE = "About 3 minutes per chapter. Progress is saved in this browser.",
        "每章约 3 分钟。进度保存在当前浏览器中。";
    START = "Start the course", "开始学习";
    EXPLORE = "Explore the protocols", "浏览全部协议";
    RELATED = "For later:", "延伸学习：";
    EXERCISE(title) = "Exercise: {title}", "练习：{title}";
    FOR_TEACHERS = "For teachers: assignments that follow this course", "教师资源：本课程的配套作业";
    ASSIGNMENTS = "Assignments for the course", "入门课程的配套作业";
    PUBLIC_KEYS =
        "Choose one to edit your own copy. Their answer keys are public, so replace the questions \
         before you use them for a grade.",
        "选择一份即可编辑自己的副本。这些作业的答案是公开的，如需计入成绩，请先替换题目。";
}
