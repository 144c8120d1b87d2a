//! Strings for background jobs.

quorate_core::phrases! {
    START = "Start", "开始";
    STOP = "Stop", "停止";
    STARTING = "Starting…", "正在启动……";
    ON_MAIN_THREAD = "Could not start a web worker. Running on the main thread, which is slower.",
        "无法启动 Web Worker，已改在主线程运行，速度较慢。";
    STOPPED = "Stopped. Showing partial results.", "已停止，以下为部分结果。";
    INTERNAL_ERROR = "Stopped due to an internal error. Showing partial results.",
        "因内部错误而中止，以下为部分结果。";
    INVALID_REQUEST = "Invalid request:", "请求无效：";
}
