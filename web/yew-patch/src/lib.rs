//! Yew, except that every function component and context provider renders at least one DOM node.
//!
//! Yew 0.23 locates a component that renders nothing by its next sibling. If one render removes
//! that sibling and inserts a node before the component, Yew uses the removed sibling and panics.
//!
//! The web app depends on this crate under the name `yew`. The code that `#[component]` generates
//! therefore calls our [`html::IntoHtmlResult`], and no component has to opt in. Delete this crate
//! once a release of Yew includes <https://github.com/yewstack/yew/pull/4093>.

#[doc(no_inline)]
pub use yew::*;

/// Yew's `html` module, with one trait replaced.
pub mod html {
    #[doc(no_inline)]
    pub use yew::html::*;

    /// Converts the return value of a function component.
    pub trait IntoHtmlResult {
        /// Returns what the component renders.
        fn into_html_result(self) -> HtmlResult;
    }

    impl IntoHtmlResult for Html {
        fn into_html_result(self) -> HtmlResult {
            Ok(crate::with_anchor(self))
        }
    }
}

/// Provides a context to its children, which may be empty.
#[component]
pub fn ContextProvider<T: Clone + PartialEq + 'static>(
    props: &context::ContextProviderProps<T>,
) -> Html {
    with_anchor(html! { <yew::ContextProvider<T> ..props.clone() /> })
}

/// Prepends an empty text node, which affects neither layout nor CSS selectors.
fn with_anchor(content: Html) -> Html {
    [Html::from(""), content].into_iter().collect()
}
