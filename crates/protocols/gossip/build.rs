//! Compiles this crate's lessons from `content/lessons`.

fn main() {
    content_build::protocols(&[
        "anti-entropy",
        "detectors",
        "direct-mail",
        "rumor",
        "scuttlebutt",
        "swim",
    ]);
}
