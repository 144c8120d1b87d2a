//! Strings that describe the valid values of a setting.

quorate_core::phrases! {
    NUMBER = "an integer in", "整数，取值范围";
    NUMBER_LIST =
        "a list of integers such as 1,5,20, each in", "逗号分隔的整数（如 1,5,20），取值范围";
    DECIMAL_LIST =
        "a list of decimals such as 0,1.85, each in", "逗号分隔的小数（如 0,1.85），取值范围";
    RANGE = "an inclusive range A..B within", "闭区间 A..B，取值范围";
    RANGE_LIST =
        "a list of inclusive ranges such as 12..24,150..300, each within",
        "逗号分隔的闭区间（如 12..24,150..300），取值范围";
}
