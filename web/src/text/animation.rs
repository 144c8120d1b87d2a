//! Strings for the export of animations.

quorate_core::phrases! {
    SAVE_STEP = "This step (GIF)", "当前步骤（GIF）";
    SAVE_LESSON = "Whole lesson (GIF)", "整个教程（GIF）";
    CANCEL = "Cancel export", "取消导出";
    PROGRESS = "Export progress", "导出进度";
    PLAYING = "Watch", "请观察";
    SKIPPING = "Fast-forwarding", "快进中";
    TOO_LONG(seconds) =
        "An animation can last at most {seconds} seconds. Export one step at a time.",
        "动画最长 {seconds} 秒，请按步骤分别导出。";
    NOT_REACHED(number) =
        "The export did not reach step {number}. Export the earlier steps one at a time.",
        "导出时未能运行到第 {number} 步，请分别导出之前的步骤。";
    ENCODER_UNAVAILABLE =
        "The GIF encoder could not be loaded. Check your connection and try again.",
        "无法加载 GIF 编码器，请检查网络后重试。";
    FAILED = "This browser could not draw the animation.", "当前浏览器无法绘制动画。";
}
