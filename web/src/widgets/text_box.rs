//! A text field that shows an error for overlong text instead of truncating it.

use quorate_core::text;
use web_sys::{HtmlInputElement, HtmlTextAreaElement};
use yew::{AttrValue, Callback, Html, InputEvent, Properties, TargetCast, component, html};

use crate::state::use_app;

#[derive(Properties, PartialEq)]
pub(crate) struct TextBoxProps {
    pub(crate) label: AttrValue,
    pub(crate) value: String,
    /// The maximum number of characters. Longer text is kept and marked as invalid.
    pub(crate) limit: usize,
    /// Called on every keystroke.
    pub(crate) oninput: Callback<String>,
    #[prop_or(1)]
    pub(crate) rows: u8,
    #[prop_or_default]
    pub(crate) id: Option<AttrValue>,
    #[prop_or_default]
    pub(crate) placeholder: Option<AttrValue>,
    /// A validation error from the parent component.
    #[prop_or_default]
    pub(crate) error: Option<&'static str>,
    /// True if the label is visible only to screen readers.
    #[prop_or_default]
    pub(crate) hides_label: bool,
    /// The field's purpose, as a value of the `autocomplete` attribute.
    #[prop_or("off")]
    pub(crate) autocomplete: &'static str,
}

/// A text field with one or more lines. It has no `maxlength`, because browsers enforce that
/// attribute by silently truncating pasted text.
#[component]
pub(crate) fn TextBox(props: &TextBoxProps) -> Html {
    let language = use_app().language();
    let oninput = props.oninput.reform(|event: InputEvent| {
        let line = event.target_dyn_into::<HtmlInputElement>().map(|input| input.value());
        let lines = || event.target_dyn_into::<HtmlTextAreaElement>().map(|area| area.value());
        line.or_else(lines).unwrap_or_default()
    });
    let length = props.value.chars().count();
    let error = if length > props.limit {
        Some(
            text!("This text has {length} characters. Shorten it to {max}.", max = props.limit)
                .render(language),
        )
    } else {
        props.error.map(str::to_owned)
    };
    let (id, value, placeholder) = (&props.id, props.value.clone(), &props.placeholder);
    let invalid = error.is_some().to_string();
    html! {
        <div class="text-box">
            <label class="field">
                <span class={props.hides_label.then_some("visually-hidden")}>{ &props.label }</span>
                if props.rows > 1 {
                    <textarea {id} rows={props.rows.to_string()} {value} {placeholder} {oninput}
                        aria-invalid={invalid} />
                } else {
                    <input {id} type="text" {value} {placeholder} {oninput}
                        autocomplete={props.autocomplete} aria-invalid={invalid} />
                }
            </label>
            if let Some(error) = error {
                <p class="note is-error" role="alert">{ error }</p>
            }
        </div>
    }
}
