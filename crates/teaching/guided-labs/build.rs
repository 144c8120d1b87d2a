//! Compiles the templates and the lab instructions from `content`.

fn main() {
    content_build::labs();
}
