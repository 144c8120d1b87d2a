//! The simulator features that the model checker cannot represent.

use quorate_core::Text;
use quorate_simulator::World;

/// Returns the reason why the model checker cannot start from this state, or `None` if the state is
/// supported.
#[must_use]
pub fn unsupported_reason(world: &World) -> Option<Text> {
    let hosts = || world.hosts().iter();
    let features = [
        (world.setup().is_manual, &MANUAL),
        (!world.message_rules().is_empty(), &RULES),
        (world.processes().iter().any(|it| it.settings.is_some()), &NODE_SETTINGS),
        (world.lossy_links().next().is_some(), &LINK_LOSS),
        (hosts().any(|host| host.disk_latency().is_some()), &SLOW_DISK),
    ];
    features.into_iter().find(|(is_active, _)| *is_active).map(|(_, reason)| reason.text())
}

quorate_core::phrases! {
    MANUAL =
        "the model checker does not support manual delivery; turn it off with “manual off”",
        "模型检测不支持手动投递模式，请先用“manual off”关闭该模式";
    RULES =
        "the model checker does not support rules for future messages; remove them with “clear”",
        "模型检测不支持针对后续消息的规则，请先用“clear”清除";
    NODE_SETTINGS =
        "the model checker requires the same settings and bugs on all nodes",
        "模型检测要求所有节点使用相同的设置，并注入相同的缺陷";
    LINK_LOSS =
        "the model checker does not support per-link loss rates; reset them (as in “loss A-B”) \
         and limit the number of lost messages instead",
        "模型检测不支持按链路设置丢包率，请先重置（如“loss A-B”），再设置丢包次数上限";
    SLOW_DISK =
        "the model checker does not support a slow disk on one node; reset it (as in \
         “disk A ok”)",
        "模型检测不支持为单个节点设置慢磁盘，请先重置（如“disk A ok”）";
}
