//! Unit tests that drive a single site.

use quorate_core::{Key, Tick, Unhashed};
use quorate_protocol_harness::{A, B, C, NodeHarness, write};

use super::{AntiEntropy, Content, Item, Message, Timer, Timestamp};
use crate::cycle::Mode;

/// Returns site A just after it has received one item.
fn site(options: &str) -> NodeHarness<AntiEntropy> {
    let timestamp = Timestamp { time: 5, site: B };
    let item = Item { key: Key::X, timestamp, content: Content::Value(1), id: write(1).id };
    let mut site = NodeHarness::boot(A, options);
    site.deliver(B, Message::Rumor(item));
    site
}

/// Returns a reply from a peer whose checksum still differs.
fn checksum_mismatch_reply(started_at: Tick, since: Tick) -> Message {
    Message::Recent { started_at, since, until: Tick::MAX, items: Vec::new(), checksum: Some(0) }
}

#[test]
fn synchronous_site_offers_new_item_in_next_cycle() {
    let offered_count = |site: &mut NodeHarness<AntiEntropy>| {
        site.deliver(C, Message::Pull { leaves: Vec::new() }).sent[0].1.items()
    };
    assert_eq!(offered_count(&mut site("Ptiming-events")), 1);
    let mut site = site("Ptiming-cycles");
    assert_eq!(offered_count(&mut site), 0);
    assert_eq!(offered_count(site.fire(Timer::Cycle)), 1);
}

#[test]
fn changing_dissemination_clears_hot_rumors() {
    let mut site = site("Pway-rumor");
    assert_eq!(site.state().hot_rumors.len(), 1);
    site.set("way", 0);
    assert_eq!(site.fire(Timer::Cycle).state().hot_rumors, []);
}

#[test]
fn last_peel_back_batch_covers_all_older_items() {
    let mut site = site("Pexchange-peelback Ptiming-events");
    site.deliver(C, Message::Checksum(0, Unhashed(Mode::PushPull)));
    assert!(matches!(site.sent[..], [(C, Message::Recent { since: 0, .. })]));
    assert_eq!(site.deliver(C, checksum_mismatch_reply(0, 0)).sent, []);
}

#[test]
fn peel_back_batches_double_in_size() {
    let mut site = NodeHarness::<AntiEntropy>::boot(A, "Pexchange-peelback Ptiming-events");
    for number in 1..=15 {
        let key = Key::new(&format!("k{number}")).expect("the key should be valid");
        let timestamp = Timestamp { time: Tick::from(number), site: B };
        let item = Item { key, timestamp, content: Content::Value(1), id: write(number).id };
        site.deliver(B, Message::Rumor(item));
    }
    site.deliver(C, Message::Checksum(0, Unhashed(Mode::PushPull)));
    for size in [1, 2, 4, 8] {
        let Some((C, Message::Recent { since, items, .. })) = site.sent.pop() else {
            panic!("A should have sent a batch of {size}")
        };
        assert_eq!(items.len(), size);
        site.deliver(C, checksum_mismatch_reply(0, since));
    }
}

#[test]
fn only_current_exchange_continues_with_older_items() {
    let mut site = site("Pexchange-recent");
    site.clock = 9;
    assert_eq!(site.fire(Timer::Cycle).receivers(), [B]);
    assert_eq!(
        site.deliver(C, checksum_mismatch_reply(9, 7)).sent,
        [],
        "a reply from a different peer should be ignored"
    );
    assert_eq!(
        site.deliver(B, checksum_mismatch_reply(8, 7)).sent,
        [],
        "a reply from an earlier cycle should be ignored"
    );
    assert_eq!(site.deliver(B, checksum_mismatch_reply(9, 7)).receivers(), [B]);
}

#[test]
fn mail_table_is_hidden_when_empty() {
    let mut site = site("Pway-mail");
    let table_count = site.view().tables.len();
    assert_eq!(site.request(write(2)).view().tables.len(), table_count + 1);
}

#[test]
fn full_mail_queue_drops_only_its_own_oldest_message() {
    let mut site = NodeHarness::<AntiEntropy>::boot(A, "n3 Pway-mail Pqueue-2");
    site.request(write(1)).request(write(2));
    // B acknowledges the second update, so B has the oldest message, but only C's queue is full.
    let Some((_, Message::Mail(second))) = site.sent.pop() else {
        panic!("A should have mailed the update")
    };
    site.deliver(B, Message::Ack(second.timestamp)).request(write(3));
    let dropped = site.disk().outbox.dropped.iter().map(|mail| (mail.to, mail.item.id));
    assert_eq!(dropped.collect::<Vec<_>>(), [(C, write(1).id)]);
}
