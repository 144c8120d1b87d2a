//! Compiles this crate's lessons from `content/lessons`.

fn main() {
    content_build::protocols(&["bully"]);
}
