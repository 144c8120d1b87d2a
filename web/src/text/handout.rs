//! Strings for printed handouts.

quorate_core::phrases! {
    PRINT_STUDENT_SHEET = "Print worksheet", "打印学生讲义";
    PRINT_TEACHER_SHEET = "Print answer key", "打印参考答案";
    TEACHER_SHEET = "Answer key", "参考答案";
    NAME = "Name", "姓名";
    SCAN_OR_CLICK =
        "Scan the QR code, or click this link in the PDF: ", "扫描二维码，或在 PDF 中点击链接：";
    CLICK =
        "The link is too long for a QR code. On paper, use the link or file from your teacher. In \
         the PDF, click: ",
        "链接过长，无法生成二维码。使用纸质版时，请打开老师发布的链接或文件；在 PDF 中可直接点击：";
    OPEN_ONLINE = "Open in Quorate", "在 Quorate 中打开";
    OPEN_FILE_AT = "To open an assignment file, go to ", "如需打开作业文件，请访问 ";
    LEGEND =
        "Filled boxes are committed log entries; dashed boxes are uncommitted entries.",
        "实心框表示已提交的日志条目，虚线框表示尚未提交的条目。";
    GOAL = "Goal", "目标";
    MAX_ACTIONS(count) = "Maximum number of actions: {count}", "最多 {count} 次操作";
    YOUR_ACTIONS = "Your actions, and why they work:", "写出你的操作，并说明理由：";
    YOUR_REASONING = "Explain your choice:", "说明理由：";
    HINT = "Hint: ", "提示：";
    EXPLANATION = "Explanation: ", "解析：";
    ANSWER = "Answer: ", "答案：";
    COMPLETE_ONLINE = "Complete this item online.", "本题请在线完成。";
    VARIANTS_NOTE =
        "The nodes and values in your online exercises depend on your student ID, so they may \
         differ from this sheet.",
        "在线练习中的节点和数值由学号决定，可能与本讲义不同。";
}
