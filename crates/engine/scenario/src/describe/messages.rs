//! Human-readable descriptions of actions that select messages by pattern.

use quorate_core::{Argument, Phrase, Text};
use quorate_simulator::{MessageFault, MessagePattern, MessageRule, MessageSelector, Selection};

/// Describes an action that delivers, drops, duplicates or delays the selected messages.
pub(super) fn describe_selection(fault: Option<MessageFault>, selector: &MessageSelector) -> Text {
    let pattern = &selector.pattern;
    let position = match selector.selection {
        Selection::Nth(position @ 2..) => position,
        Selection::Nth(_) => return describe(fault, &THE_OLDEST, pattern),
        Selection::Newest => return describe(fault, &THE_NEWEST, pattern),
        Selection::All => return describe(fault, &EVERY_IN_FLIGHT, pattern),
    };
    let templates = [&DELIVER_NTH, &DROP_NTH, &DUPLICATE_NTH];
    fill_template(fault, templates, &DELAY_NTH, position.into(), pattern)
}

pub(super) fn describe_rule(MessageRule { pattern, fault, count }: &MessageRule) -> Text {
    match count {
        None => describe(Some(*fault), &EVERY_FUTURE, pattern),
        Some(1) => describe(Some(*fault), &THE_NEXT, pattern),
        Some(count) => {
            let templates = [&DROP_NEXT, &DROP_NEXT, &DUPLICATE_NEXT];
            fill_template(Some(*fault), templates, &DELAY_NEXT, (*count).into(), pattern)
        }
    }
}

pub(super) fn describe_clear_rules(pattern: &MessagePattern) -> Text {
    if *pattern == MessagePattern::default() {
        return CLEAR_ALL.text();
    }
    CLEAR.with(pattern.arguments())
}

fn describe(
    fault: Option<MessageFault>,
    which: &'static Phrase<0>,
    pattern: &MessagePattern,
) -> Text {
    fill_template(fault, [&DELIVER, &DROP, &DUPLICATE], &DELAY, which.into(), pattern)
}

/// Fills in the template for a delivery, a drop, a duplication or a delay.
fn fill_template(
    fault: Option<MessageFault>,
    [deliver, drop, duplicate]: [&'static Phrase<4>; 3],
    delay: &'static Phrase<5>,
    which: Argument,
    pattern: &MessagePattern,
) -> Text {
    let [kind, from, to] = pattern.arguments();
    let template = match fault {
        None => deliver,
        Some(MessageFault::Drop) => drop,
        Some(MessageFault::Duplicate) => duplicate,
        Some(MessageFault::Delay(duration)) => {
            return delay.with([which, kind, from, to, Argument::Duration(duration)]);
        }
    };
    template.with([which, kind, from, to])
}

quorate_core::phrases! {
    THE_OLDEST = "the oldest message", "最早一条消息";
    THE_NEWEST = "the newest message", "最新一条消息";
    EVERY_IN_FLIGHT = "all messages in flight", "所有传输中的消息";
    THE_NEXT = "the next message", "下一条消息";
    EVERY_FUTURE = "all future messages", "所有后续消息";
    DELIVER(which, kind, from, to) =
        "Deliver {which} ({kind}) from {from} to {to}", "投递 {from} 发给 {to} 的{which}（{kind}）";
    DROP(which, kind, from, to) =
        "Drop {which} ({kind}) from {from} to {to}", "丢弃 {from} 发给 {to} 的{which}（{kind}）";
    DUPLICATE(which, kind, from, to) =
        "Duplicate {which} ({kind}) from {from} to {to}",
        "复制 {from} 发给 {to} 的{which}（{kind}）";
    DELAY(which, kind, from, to, duration) =
        "Delay {which} ({kind}) from {from} to {to} by {duration}",
        "将 {from} 发给 {to} 的{which}（{kind}）延迟 {duration}";
    DELIVER_NTH(position, kind, from, to) =
        "Deliver in-flight message #{position} ({kind}) from {from} to {to}",
        "投递 {from} 发给 {to} 的第 {position} 条传输中的消息（{kind}）";
    DROP_NTH(position, kind, from, to) =
        "Drop in-flight message #{position} ({kind}) from {from} to {to}",
        "丢弃 {from} 发给 {to} 的第 {position} 条传输中的消息（{kind}）";
    DUPLICATE_NTH(position, kind, from, to) =
        "Duplicate in-flight message #{position} ({kind}) from {from} to {to}",
        "复制 {from} 发给 {to} 的第 {position} 条传输中的消息（{kind}）";
    DELAY_NTH(position, kind, from, to, duration) =
        "Delay in-flight message #{position} ({kind}) from {from} to {to} by {duration}",
        "将 {from} 发给 {to} 的第 {position} 条传输中的消息（{kind}）延迟 {duration}";
    DROP_NEXT(count, kind, from, to) =
        "Drop the next {count} messages ({kind}) from {from} to {to}",
        "丢弃 {from} 接下来发给 {to} 的 {count} 条消息（{kind}）";
    DUPLICATE_NEXT(count, kind, from, to) =
        "Duplicate the next {count} messages ({kind}) from {from} to {to}",
        "复制 {from} 接下来发给 {to} 的 {count} 条消息（{kind}）";
    DELAY_NEXT(count, kind, from, to, duration) =
        "Delay the next {count} messages ({kind}) from {from} to {to} by {duration}",
        "将 {from} 接下来发给 {to} 的 {count} 条消息（{kind}）延迟 {duration}";
    CLEAR_ALL = "Clear all message rules", "清除所有消息规则";
    CLEAR(kind, from, to) =
        "Clear the rules for messages ({kind}) from {from} to {to}",
        "清除消息规则：{from} 发给 {to} 的消息（{kind}）";
}
