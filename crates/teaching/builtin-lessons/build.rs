//! Compiles the lessons in `content`.

fn main() {
    content_build::lessons();
}
