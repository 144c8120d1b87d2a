//! Renders the references, the concepts and the manual to HTML.

fn main() {
    content_build::reference();
}
