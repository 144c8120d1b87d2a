/// The solution uses the names that the tests rely on.
/// zh: 解答使用了测试所依赖的名称。
fn invariant_lab_names(nodes) {
    let expected = MISSING.text;
    switch MISSING.kind {
        "timeout" => #{
            en: `Lab convention: The tests cannot tell which timer to fire. Name it "${expected}", and set it in on_start.`,
            zh: `实验约定：测试无法确定应触发哪个定时器。请把它命名为 "${expected}"，并在 on_start 中设置。`,
        },
        "message" => #{
            en: `Lab convention: The tests need the message type "${expected}", but the nodes send another type in its place. Use exactly this name, including its capital letters.`,
            zh: `实验约定：测试需要 "${expected}" 类型的消息，节点发送的却是其他类型。请使用这个名称，大小写也要一致。`,
        },
        "field" => #{
            en: `Lab convention: The tests need a field named "${expected}" in every message.`,
            zh: `实验约定：测试要求每条消息都带有名为 "${expected}" 的字段。`,
        },
    }
}
