//! Renders [`Shape`]s to the DOM without yew, updating only what has changed.
//!
//! DOM errors are ignored, since a stale drawing is better than a panic.

use quorate_diagram::{Coordinate, Point, Shape};
use wasm_bindgen::JsCast;
use web_sys::{Element, SvgGraphicsElement, SvgTransform};
use yew::Html;

const SVG_NAMESPACE: &str = "http://www.w3.org/2000/svg";

/// A DOM element and the shape that it currently shows.
pub(crate) struct ShapeElement {
    pub(crate) element: Element,
    /// A prefix for element IDs, so that a document can contain two drawings of the same kind.
    id_prefix: &'static str,
    shape: Option<Shape>,
    children: Vec<ShapeElement>,
    /// The element's transform object, cached when the element is first moved. Updating it is
    /// faster than setting the attribute as a string.
    transform: Option<SvgTransform>,
}

impl ShapeElement {
    /// Creates an empty `svg` element, or returns `None` if that fails.
    pub(crate) fn root(id_prefix: &'static str) -> Option<Self> {
        Self::new("svg", id_prefix)
    }

    fn new(tag: &str, id_prefix: &'static str) -> Option<Self> {
        let element = gloo::utils::document().create_element_ns(Some(SVG_NAMESPACE), tag).ok()?;
        Some(Self { element, id_prefix, shape: None, children: Vec::new(), transform: None })
    }

    /// The element as an opaque yew node.
    pub(crate) fn html(&self) -> Html {
        Html::VRef(self.element.clone().into())
    }

    /// Updates the element to match `shape`.
    pub(crate) fn update(&mut self, shape: &Shape) {
        let old_shape = self.shape.replace(shape.clone());
        let old_shape = old_shape.as_ref();
        match (old_shape.and_then(Shape::offset), shape.offset()) {
            (None, Some(to)) => {
                self.set(
                    "transform",
                    &format!("translate({} {})", Coordinate(to.x), Coordinate(to.y)),
                );
            }
            (Some(_), None) => {
                self.transform = None;
                self.set("transform", "");
            }
            (Some(from), Some(to)) if from != to => self.move_to(to),
            _ => {}
        }
        if old_shape.is_some_and(|old_shape| old_shape.is_shared_with(shape)) {
            return;
        }
        if let (None, Some(id)) = (old_shape, shape.id()) {
            self.set("id", &format!("{}{id}", self.id_prefix));
        }
        for (name, _) in old_shape.map_or_default(Shape::attributes) {
            if shape.attribute(name).is_none() {
                let _ = self.element.remove_attribute(name);
            }
        }
        for (name, value) in shape.attributes() {
            if old_shape.and_then(|old_shape| old_shape.attribute(name)) != Some(value) {
                self.set(name, &value.to_string());
            }
        }
        let old_content = old_shape.map_or("", Shape::content);
        if old_content != shape.content() {
            // Replacing the text node would make the browser reevaluate its `:has()` rules.
            match self.element.first_child().filter(|_| !old_content.is_empty()) {
                Some(text) => text.set_node_value(Some(shape.content())),
                None => self.element.set_text_content(Some(shape.content())),
            }
        }
        self.update_children(shape.children());
    }

    fn set(&self, name: &str, value: &str) {
        let _ = self.element.set_attribute(name, value);
    }

    fn move_to(&mut self, to: Point) {
        if self.transform.is_none() {
            let graphics: &SvgGraphicsElement = self.element.unchecked_ref();
            self.transform = graphics.transform().base_val().get_item(0).ok();
        }
        if let Some(transform) = &self.transform {
            let _ = transform.set_translate(to.x as f32, to.y as f32);
        }
    }

    /// Matches each shape with the next reusable element, or creates a new element. Shapes never
    /// change order, so unmatched elements can be removed without moving the others.
    fn update_children(&mut self, shapes: &[Shape]) {
        for (index, shape) in shapes.iter().enumerate() {
            match self.children[index..].iter().position(|child| child.is_reusable_for(shape)) {
                Some(stale) => {
                    (0..stale).for_each(|_| self.children.remove(index).element.remove());
                }
                None => {
                    let Some(child) = Self::new(shape.tag(), self.id_prefix) else { return };
                    let next = self.children.get(index).map(|next| next.element.as_ref());
                    let _ = self.element.insert_before(&child.element, next);
                    self.children.insert(index, child);
                }
            }
            self.children[index].update(shape);
        }
        self.children[shapes.len()..].iter().for_each(|stale| stale.element.remove());
        self.children.truncate(shapes.len());
    }

    /// True if the element can be reused for `shape`. The first CSS class identifies what kind of
    /// object a shape represents.
    fn is_reusable_for(&self, shape: &Shape) -> bool {
        self.shape.as_ref().is_some_and(|current_shape| {
            current_shape.is_shared_with(shape)
                || current_shape.id() == shape.id()
                    && current_shape.tag() == shape.tag()
                    && current_shape.class().split(' ').next() == shape.class().split(' ').next()
        })
    }
}
