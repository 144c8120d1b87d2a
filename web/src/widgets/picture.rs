//! A component that renders a [`Shape`] as SVG.

use quorate_diagram::Shape;
use yew::{Html, Properties, component, use_mut_ref};

use crate::platform::browser::svg::ShapeElement;

#[derive(Properties, PartialEq)]
pub(crate) struct PictureProps {
    /// The root shape.
    pub(crate) shape: Shape,
}

/// Renders a shape as an SVG element. Attach event handlers to a parent element.
#[component]
pub(crate) fn Picture(props: &PictureProps) -> Html {
    let root = use_mut_ref(|| ShapeElement::root(""));
    let Some(root) = &mut *root.borrow_mut() else { return Html::default() };
    root.update(&props.shape);
    root.html()
}
