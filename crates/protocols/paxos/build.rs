//! Compiles this crate's lessons from `content/lessons`.

fn main() {
    content_build::protocols(&["basic-paxos", "fast-paxos", "multi-paxos"]);
}
