//! Actions on messages, network links and the whole network.

use quorate_core::time::MILLISECOND;
use quorate_core::{NodeId, Ratio, Status};
use quorate_simulator::{Action, Group, MessageId, MessageRule, NetworkChange, World};

use super::ActionItem;
use super::manual::waiting_message_actions;
use crate::session::Session;
use crate::text::{actions as texts, scenario};
use crate::widgets::Icon;

/// Returns the actions that deliver, drop, delay or duplicate an in-flight message. A message that
/// a partition holds has none.
pub(crate) fn message_actions(message: MessageId, world: &World) -> Vec<ActionItem> {
    let Some(in_flight_message) = world.in_flight().find(|it| it.id == message && !it.is_held)
    else {
        return Vec::new();
    };
    if in_flight_message.is_waiting() {
        return waiting_message_actions(in_flight_message, world);
    }
    let delay = |ms| Action::DelayMessage(message, ms * MILLISECOND);
    vec![
        ActionItem::new(Icon::Step, &texts::DELIVER, Action::DeliverNow(message)),
        ActionItem::new(Icon::Close, &texts::DROP, Action::Drop(message)),
        ActionItem::new(Icon::Clock, &texts::DELAY_50_MS, delay(50)),
        ActionItem::new(Icon::Clock, &texts::DELAY_500_MS, delay(500)),
        ActionItem::new(Icon::Copy, &texts::DUPLICATE, Action::Duplicate(message)),
    ]
}

/// Returns the actions that cut, heal or slow down the link between two nodes.
pub(crate) fn link_actions(one: NodeId, other: NodeId, world: &World) -> Vec<ActionItem> {
    let (is_forward_cut, is_reverse_cut) = (world.is_cut(one, other), world.is_cut(other, one));
    let cut =
        |from, to, one_way| Action::Cut { left: Group::one(from), right: Group::one(to), one_way };
    let mut items = Vec::new();
    if !(is_forward_cut && is_reverse_cut) {
        let name = texts::CUT_BOTH.with([one.into(), other.into()]);
        items.push(ActionItem::with_text(Some(Icon::Cut), name, cut(one, other, false)));
    }
    for (is_cut, from, to) in [(is_forward_cut, one, other), (is_reverse_cut, other, one)] {
        if !is_cut {
            let name = texts::CUT_ONE_WAY.with([from.into(), to.into()]);
            items.push(ActionItem::with_text(Some(Icon::Cut), name, cut(from, to, true)));
        }
    }
    let (left, right) = (Group::one(one), Group::one(other));
    if is_forward_cut || is_reverse_cut {
        let name = texts::HEAL_LINK.with([one.into(), other.into()]);
        let heal = Action::Heal { left: left.clone(), right: right.clone() };
        items.push(ActionItem::with_text(Some(Icon::Heal), name, heal));
    }
    if !(is_forward_cut && is_reverse_cut) {
        let is_slow = world.link_delay(one, other).is_some();
        let name = if is_slow { &texts::RESET_LINK_LATENCY } else { &texts::SLOW_LINK };
        let delay = (!is_slow).then_some((100 * MILLISECOND, 300 * MILLISECOND));
        items.push(ActionItem::new(Icon::Clock, name, Action::Delay { left, right, delay }));
    }
    if world.link_loss(one, other).or(world.link_loss(other, one)).is_some() {
        items.push(reset_link_loss(one, other));
    }
    items
}

fn reset_link_loss(one: NodeId, other: NodeId) -> ActionItem {
    let (left, right) = (Group::one(one), Group::one(other));
    let name = scenario::RESET_LINK_LOSS.with([one.into(), other.into()]);
    let reset = Action::LinkLoss { left, right, one_way: false, loss: None };
    ActionItem::with_text(Some(Icon::Heal), name, reset)
}

/// Returns the action that removes a message rule.
pub(crate) fn remove_rule(rule: &MessageRule) -> ActionItem {
    let name = scenario::REMOVE_RULE_FOR.with(rule.pattern.arguments());
    let clear = Action::ClearRules(Box::new(rule.pattern.clone()));
    ActionItem::with_text(Some(Icon::Close), name, clear)
}

/// Returns the actions that remove one or all of the active message rules.
pub(super) fn rule_actions(world: &World) -> Vec<ActionItem> {
    let rules = world.message_rules();
    let clear = Action::ClearRules(Box::default());
    let clear =
        (rules.len() > 1).then(|| ActionItem::new(Icon::Close, &scenario::CLEAR_RULES, clear));
    clear.into_iter().chain(rules.iter().map(remove_rule)).collect()
}

/// Returns the actions that start all nodes, crash all nodes or heal all links.
pub(super) fn cluster_actions(session: &Session) -> Vec<ActionItem> {
    let ids = (0..session.world().processes().len()).map(|index| NodeId::new(index as u16));
    let (up, down): (Vec<_>, Vec<_>) =
        ids.partition(|node| matches!(session.status(*node), Status::Up | Status::Paused));
    let mut items = Vec::new();
    if !down.is_empty() {
        items.push(ActionItem::new(
            Icon::Play,
            &texts::RESTART_ALL,
            Action::Start(Group::new(down)),
        ));
    }
    if !up.is_empty() {
        items.push(ActionItem::new(Icon::Crash, &texts::CRASH_ALL, Action::Crash(Group::new(up))));
    }
    if session.world().has_cuts() {
        items.push(ActionItem::new(Icon::Heal, &texts::HEAL_ALL, Action::HealAll));
    }
    items
}

/// Returns the actions that degrade the network or restore its initial settings.
pub(super) fn network_actions(session: &Session) -> Vec<ActionItem> {
    use NetworkChange::{Delay, Duplication, Loss, Tail};
    let ten_percent = Ratio::new(1, 10);
    let (current, initial) =
        (session.world().setup().network, session.opened_scenario().setup.network);
    let (duplication_changed, initial_duplication) =
        (current.duplication != initial.duplication, initial.duplication);
    let changes = [
        (true, &texts::SLOW_NETWORK, Delay(100 * MILLISECOND, 300 * MILLISECOND)),
        (true, &texts::LOSSY_NETWORK, Loss(ten_percent)),
        (true, &texts::DUPLICATING_NETWORK, Duplication(ten_percent)),
        (true, &texts::ADD_TAIL_LATENCY, Tail(ten_percent)),
        (current.tail != initial.tail, &texts::RESET_TAIL_LATENCY, Tail(initial.tail)),
        (
            current.delay != initial.delay,
            &texts::RESET_LATENCY,
            Delay(initial.delay.0, initial.delay.1),
        ),
        (current.loss != initial.loss, &texts::RESET_LOSS, Loss(initial.loss)),
        (duplication_changed, &texts::RESET_DUPLICATION, Duplication(initial_duplication)),
    ];
    let applicable = changes.into_iter().filter(|(is_offered, ..)| *is_offered);
    applicable
        .map(|(_, name, change)| ActionItem::without_icon(name, Action::SetNetwork(change)))
        .collect()
}
