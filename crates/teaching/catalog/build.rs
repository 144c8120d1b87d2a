//! Compiles the comparisons, incidents, exercises and topics from `content`.

fn main() {
    content_build::catalog();
}
