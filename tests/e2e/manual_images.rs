//! Tests that the site shows the manual's images. [`crate::pictures`] generates the screenshots.

use quorate_tests::{repository, tracked_files};
use serde_json::json;

use crate::page::{Page, PageBuilder};

/// Checks the first image of the manual in `root`, a JavaScript expression.
pub(crate) fn assert_image_loads(page: &Page, root: &str) {
    let find = format!("const image = {root}.querySelector('.manual img');");
    page.wait_until(
        "the image",
        &format!("{find} image?.scrollIntoView(); return image?.complete"),
    );
    let checks = page.evaluate(&format!(
        "{find} return {{
            has_reserved_size: image.naturalWidth == image.getAttribute('width')
                && image.naturalHeight == image.getAttribute('height'),
            fits: image.getBoundingClientRect().right <= innerWidth,
        }}"
    ));
    assert_eq!(checks, json!({ "has_reserved_size": true, "fits": true }), "{}", page.url());
}

#[test]
fn each_illustrated_page_shows_its_image() {
    let page = PageBuilder::new("#/gallery/manual/hosting").phone().open();
    let mut count = 0;
    for file in tracked_files() {
        let Some(name) = file.strip_prefix("docs/").and_then(|name| name.strip_suffix(".md"))
        else {
            continue;
        };
        let text = std::fs::read_to_string(repository().join(&file)).expect(&file);
        for rest in text.split("](images/").skip(1) {
            let (image, _) = rest.split_once(')').expect(&file);
            page.evaluate(&format!("location.hash = '#/gallery/manual/{name}'"));
            let paragraph = format!("document.querySelector('p:has([src$=\"/{image}\"])')?");
            assert_image_loads(&page, &paragraph);
            count += 1;
        }
    }
    assert!(count >= 6, "only {count} images were found");
}

#[test]
fn a_plain_page_shows_its_image() {
    let page = PageBuilder::new("read/zh-CN/manual/exploring.html").phone().open();
    assert_image_loads(&page, "document");
}

mod smoke {
    use super::*;

    #[test]
    fn the_help_dialog_shows_an_image() {
        let page = PageBuilder::new("#/gallery").reduced_motion().open();
        page.find("button", "Help").click();
        page.find("button", "Exploring a run").click();
        assert_image_loads(&page, "document");
    }
}
