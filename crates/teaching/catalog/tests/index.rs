//! Tests protocol lookup by ID, the topic list and the reading order of examples.

use std::pin::pin;
use std::task::{Context, Poll, Waker};

use quorate_catalog::{
    CatalogExample, DEFAULT_LESSON, DEFAULT_PROTOCOL, PROTOCOLS, TOPICS, example, examples, load,
};

#[test]
fn protocols_load_by_id() {
    for id in PROTOCOLS.iter().map(|protocol| protocol.meta().id) {
        let loaded = pin!(load(id)).poll(&mut Context::from_waker(Waker::noop()));
        assert!(matches!(loaded, Poll::Ready(Some(it)) if it.meta().id == id), "{id}");
    }
}

#[test]
fn default_lesson_is_first_example_of_default_protocol() {
    assert_eq!(
        DEFAULT_LESSON,
        (DEFAULT_PROTOCOL.meta().id, DEFAULT_PROTOCOL.meta().examples[0].id)
    );
}

#[test]
fn topic_examples_exist() {
    for name in TOPICS.iter().flat_map(|topic| topic.examples) {
        assert!(example(name).is_some(), "{name}");
    }
}

#[test]
fn reading_order_covers_all_listed_examples() {
    let count = examples().filter(CatalogExample::is_listed).count();
    let first = CatalogExample::listed(DEFAULT_PROTOCOL.meta()).next();
    let sequence = std::iter::successors(first, CatalogExample::next);
    // Duplicate example names would create a cycle.
    assert_eq!(sequence.take(count + 1).count(), count);
}

#[test]
fn paxos_follows_last_raft_lesson() {
    let last = CatalogExample::listed(DEFAULT_PROTOCOL.meta()).last();
    assert_eq!(last.and_then(|last| last.next()).map(|next| next.group), Some("basic-paxos"));
}
