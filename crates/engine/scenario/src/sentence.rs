//! Actions as sentences.

use quorate_proto::time::MILLISECOND;
use quorate_proto::{
    Argument, Language, Meta, NodeId, Parameter, Phrase, Text, Tick, Transport, Unit,
};
use quorate_sim::{Action, DiskMode, Group, MessageId, NetworkChange};

/// The sentence for an action, as it is told after it happened.
#[must_use]
pub fn sentence(action: &Action, meta: &Meta) -> Text {
    match action {
        Action::Request { client, to, operation } => {
            let (client, operation) = (client.into(), Argument::Operation(*operation));
            to.map_or_else(
                || ASKS.with([client, operation]),
                |node| ASKS_NODE.with([client, node.into(), operation]),
            )
        }
        Action::AskFirst { client, to, operation } => {
            ASKS_FIRST.with([client.into(), to.into(), Argument::Operation(*operation)])
        }
        Action::Retry { client, to: None } => ASKS_AGAIN.with([client.into()]),
        Action::Retry { client, to: Some(node) } => {
            ASKS_NODE_AGAIN.with([client.into(), node.into()])
        }
        Action::Crash(group) => counted(group, &CRASHES, &CRASH),
        Action::Start(group) => counted(group, &STARTS, &START),
        Action::Pause(group) => counted(group, &PAUSES, &PAUSE),
        Action::Resume(group) => counted(group, &RESUMES, &RESUME),
        Action::Cut { left, right, one_way } => {
            if *one_way { &BLOCKED } else { &CUT }.with([left.into(), right.into()])
        }
        Action::Heal { left, right } if left == right => HEALED_AMONG.with([left.into()]),
        Action::Heal { left, right } => HEALED.with([left.into(), right.into()]),
        Action::HealAll => HEALED_ALL.text(),
        Action::Delay { left, right, delay } => {
            let (left, right) = (left.into(), right.into());
            delay.map_or_else(
                || LINK_DELAY_USUAL.with([left, right]),
                |(least, most)| LINK_DELAY.with([left, right, span(least), span(most)]),
            )
        }
        Action::Fire { node, timer } => {
            let timer = meta.timers.get(usize::from(timer.kind)).map_or(&SOMETHING, |it| it.label);
            FIRED.with([node.into(), Argument::Phrase(timer)])
        }
        Action::Order { node, order } => {
            let label = meta.orders.get(usize::from(order.kind)).map_or(&SOMETHING, |it| it.label);
            let label = Argument::Phrase(label);
            order.subject.map_or_else(
                || ORDERED.with([node.into(), label]),
                |subject| ORDERED_ABOUT.with([node.into(), label, subject.into()]),
            )
        }
        Action::DeliverNow(id) => of_message(&DELIVERED, id),
        Action::Drop(id) => of_message(&DROPPED, id),
        Action::Copy(id) => of_message(&COPIED, id),
        Action::Hold(id, by) => HELD.with([id.from.into(), id.to.into(), span(*by)]),
        Action::TellOfBreak { node, peer } => TOLD.with([node.into(), peer.into()]),
        Action::SetParameter(position, value) => parameter(*position, *value, meta),
        Action::SetBug(position, on) => {
            let id = meta.bugs.get(*position).map_or("", |bug| bug.id);
            if *on { &RULE_REMOVED } else { &RULE_RESTORED }.with([Argument::Word(id)])
        }
        Action::SetNetwork(change) => network(*change),
        Action::Skew { .. }
        | Action::Jump { .. }
        | Action::Disk { .. }
        | Action::Wipe(_)
        | Action::InitialDisk { .. }
        | Action::Choose { .. }
        | Action::Turn => inside(action),
    }
}

/// The sentence for an action that came to nothing, and why it did.
#[must_use]
pub fn without_effect(action: &Action, why: Text, meta: &Meta, language: Language) -> String {
    let [start, before, after] =
        [&WITHOUT_EFFECT, &BRACKET, &BRACKET_END].map(|phrase| phrase.words(language));
    let action = sentence(action, meta).say(language);
    format!("{start}{action}{before}{}{after}", why.say(language))
}

/// The sentence for an action on a node's clock, disk or choices.
fn inside(action: &Action) -> Text {
    match action {
        Action::Skew { node, rate_ppm: 0 } => CLOCK_TRUE.with([node.into()]),
        Action::Skew { node, rate_ppm } => {
            let share = quorate_proto::Ratio::new(rate_ppm.unsigned_abs().into(), 1_000_000);
            let words = if *rate_ppm > 0 { &CLOCK_FAST } else { &CLOCK_SLOW };
            words.with([node.into(), Argument::Share(share)])
        }
        Action::Jump { node, by } => {
            let words = if *by < 0 { &CLOCK_BACK } else { &CLOCK_AHEAD };
            words.with([node.into(), span(by.unsigned_abs())])
        }
        Action::Disk { node, mode } => {
            let words = match mode {
                DiskMode::Honest => &DISK_HONEST,
                DiskMode::Lying => &DISK_LYING,
                DiskMode::Stalled => &DISK_STALLED,
                DiskMode::Torn => &DISK_TORN,
                DiskMode::KeepsTail => &DISK_KEEPS_TAIL,
            };
            words.with([node.into()])
        }
        Action::Wipe(node) => DISK_WIPED.with([node.into()]),
        Action::InitialDisk { node, .. } => DISK_GIVEN.with([node.into()]),
        Action::Choose { node, choice } => CHOICE.with([node.into(), (*choice).into()]),
        _ => TURN.text(),
    }
}

fn parameter(position: usize, value: u32, meta: &Meta) -> Text {
    let Some(parameter) = meta.parameters.get(position) else { return SOMETHING.text() };
    let value = parameter_value(parameter, value);
    SETTING.with([Argument::Phrase(parameter.label), value])
}

/// A value of a parameter as readers see it: with its unit, or by its name.
#[must_use]
pub fn parameter_value(parameter: &Parameter, value: u32) -> Argument {
    let chosen = value.saturating_sub(*parameter.range.start());
    match parameter.unit {
        Unit::Milliseconds => span(Tick::from(value) * MILLISECOND),
        Unit::Count => value.into(),
        Unit::Switch => Argument::Phrase(if value > 0 { &ON } else { &OFF }),
        Unit::Choice => {
            let choice = parameter.choices.get(chosen as usize);
            Argument::Phrase(choice.map_or(&SOMETHING, |choice| choice.label))
        }
    }
}

fn network(change: NetworkChange) -> Text {
    match change {
        NetworkChange::Delay(least, most) => DELAYS.with([span(least), span(most)]),
        NetworkChange::Loss(share) => LOSS.with([Argument::Share(share)]),
        NetworkChange::Duplication(share) => DUPLICATION.with([Argument::Share(share)]),
        NetworkChange::Tail(share) => TAIL.with([Argument::Share(share)]),
        NetworkChange::Fifo(true) => ORDERED_LINKS.text(),
        NetworkChange::Fifo(false) => UNORDERED_LINKS.text(),
        NetworkChange::Transport(Transport::Datagram) => DATAGRAMS.text(),
        NetworkChange::Transport(Transport::Stream) => STREAMS.text(),
        NetworkChange::Transport(Transport::Broadcast) => BROADCAST.text(),
    }
}

fn span(span: Tick) -> Argument {
    Argument::Span(span)
}

fn counted(group: &Group, one: &'static Phrase<1>, several: &'static Phrase<1>) -> Text {
    if group.iter().nth(1).is_some() { several } else { one }.with([group.into()])
}

fn of_message(words: &'static Phrase<2>, id: &MessageId) -> Text {
    let end = |end: NodeId| Argument::Node(end);
    words.with([end(id.from), end(id.to)])
}

quorate_proto::phrases! {
    WITHOUT_EFFECT = "Without effect: ", "没有效果：";
    BRACKET = " (", "（";
    BRACKET_END = ")", "）";
    ASKS(client, operation) = "{client} asks for {operation}", "{client} 请求 {operation}";
    ASKS_NODE(client, node, operation) =
        "{client} asks {node} for {operation}",
        "{client} 向 {node} 请求 {operation}";
    ASKS_FIRST(client, node, operation) =
        "{client} asks {node} first for {operation}",
        "{client} 先向 {node} 请求 {operation}";
    ASKS_AGAIN(client) = "{client} asks again", "{client} 再次请求";
    ASKS_NODE_AGAIN(client, node) = "{client} asks {node} again", "{client} 再次向 {node} 请求";
    CRASHES(node) = "{node} crashes", "{node} 崩溃";
    CRASH(nodes) = "{nodes} crash", "{nodes} 崩溃";
    STARTS(node) = "{node} starts again", "{node} 重新启动";
    START(nodes) = "{nodes} start again", "{nodes} 重新启动";
    PAUSES(node) = "{node} is paused", "{node} 暂停运行";
    PAUSE(nodes) = "{nodes} are paused", "{nodes} 暂停运行";
    RESUMES(node) = "{node} runs again", "{node} 恢复运行";
    RESUME(nodes) = "{nodes} run again", "{nodes} 恢复运行";
    CUT(left, right) = "The network is cut: {left} | {right}", "网络断开：{left} | {right}";
    BLOCKED(left, right) = "Nothing gets from {left} to {right}", "{left} 发给 {right} 的消息不再送达";
    HEALED(left, right) = "{left} and {right} are connected again",
        "{left} 与 {right} 恢复连接";
    HEALED_AMONG(nodes) = "{nodes} are all connected again", "{nodes} 全部恢复连接";
    HEALED_ALL = "All links work again", "所有链路恢复";
    LINK_DELAY(left, right, least, most) =
        "Messages between {left} and {right} now take {least} to {most}",
        "{left} 与 {right} 之间的消息现在需要 {least} 至 {most}";
    LINK_DELAY_USUAL(left, right) =
        "Messages between {left} and {right} are as quick as others again",
        "{left} 与 {right} 之间的消息恢复通常的延迟";
    FIRED(node, timer) = "A timer of {node} expires early: {timer}", "{node} 的定时器提前到期：{timer}";
    ORDERED(node, order) = "An operator tells {node}: {order}", "运维人员向 {node} 下令：{order}";
    ORDERED_ABOUT(node, order, subject) =
        "An operator tells {node}: {order} {subject}",
        "运维人员向 {node} 下令：{order} {subject}";
    DELIVERED(from, to) = "The message from {from} to {to} arrives at once",
        "{from} 发给 {to} 的消息立即送达";
    DROPPED(from, to) = "The message from {from} to {to} is lost", "{from} 发给 {to} 的消息丢失";
    COPIED(from, to) = "The message from {from} to {to} is duplicated",
        "{from} 发给 {to} 的消息被复制了一份";
    HELD(from, to, span) = "The message from {from} to {to} is delayed by {span}",
        "{from} 发给 {to} 的消息推迟 {span}";
    TOLD(node, peer) = "{node} is told that its connection to {peer} broke",
        "{node} 得知与 {peer} 的连接已断";
    SETTING(parameter, value) = "Setting changed: {parameter} {value}", "更改设置：{parameter} {value}";
    SOMETHING = "unknown", "未知";
    ON = "on", "开";
    OFF = "off", "关";
    RULE_REMOVED(rule) = "A rule of the protocol is removed ({rule})", "协议的一条规则被去掉（{rule}）";
    RULE_RESTORED(rule) = "A rule of the protocol is restored ({rule})",
        "协议的一条规则被恢复（{rule}）";
    DELAYS(least, most) = "Messages now take {least} to {most}", "消息现在需要 {least} 至 {most}";
    LOSS(share) = "{share} of all messages are now lost", "现在有 {share} 的消息丢失";
    DUPLICATION(share) = "{share} of all messages now arrive twice", "现在有 {share} 的消息重复送达";
    TAIL(share) = "{share} of all messages are now very late", "现在有 {share} 的消息严重迟到";
    ORDERED_LINKS = "Every link now keeps the order of messages", "每条链路现在保持消息的顺序";
    UNORDERED_LINKS = "Messages may now overtake each other", "消息现在可能乱序到达";
    DATAGRAMS = "Messages now travel as datagrams", "消息现在以数据报传送";
    STREAMS = "Messages now travel on connections", "消息现在通过连接传送";
    BROADCAST = "Every message now reaches all nodes", "每条消息现在到达所有节点";
    CLOCK_TRUE(node) = "The clock of {node} keeps time again", "{node} 的时钟恢复准确";
    CLOCK_FAST(node, share) = "The clock of {node} runs {share} fast", "{node} 的时钟快 {share}";
    CLOCK_SLOW(node, share) = "The clock of {node} runs {share} slow", "{node} 的时钟慢 {share}";
    CLOCK_AHEAD(node, span) = "The clock of {node} jumps ahead by {span}", "{node} 的时钟跳快 {span}";
    CLOCK_BACK(node, span) = "The clock of {node} jumps back by {span}", "{node} 的时钟跳慢 {span}";
    DISK_HONEST(node) = "The disk of {node} is reliable", "{node} 的磁盘可靠";
    DISK_LYING(node) = "The disk of {node} now confirms writes that a crash will lose",
        "{node} 的磁盘现在会谎报写入已落盘";
    DISK_STALLED(node) = "The disk of {node} finishes no write any more", "{node} 的磁盘不再完成写入";
    DISK_KEEPS_TAIL(node) =
        "Entries that {node} cuts off its log will now return after a crash",
        "{node} 从日志截掉的条目，崩溃后会重新出现";
    DISK_TORN(node) = "A crash of {node} will now leave half of its last write",
        "{node} 若崩溃，最后一次写入会残缺";
    DISK_WIPED(node) = "The disk of {node} loses everything", "{node} 的磁盘内容全部丢失";
    DISK_GIVEN(node) = "{node} starts with a prepared disk", "{node} 以预置的磁盘启动";
    CHOICE(node, choice) = "The next choice of {node} is settled: {choice}",
        "{node} 的下一次选择已定：{choice}";
    TURN = "A round begins that changes nothing", "开始了毫无进展的一轮";
}
