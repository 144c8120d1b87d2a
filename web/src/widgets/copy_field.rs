//! A read-only field with a button that copies its text.

use yew::{Html, Properties, component, html, use_node_ref};

use super::copy_button::CopyButton;

#[derive(Properties, PartialEq)]
pub(crate) struct CopyFieldProps {
    pub(crate) label: &'static str,
    pub(crate) text: String,
    pub(crate) button: &'static str,
    /// True to use a multiline text area.
    #[prop_or_default]
    pub(crate) multiline: bool,
    /// Further classes of the button.
    #[prop_or_default]
    pub(crate) class: &'static str,
    /// A note below the field.
    #[prop_or_default]
    pub(crate) note: Option<String>,
}

/// A read-only field with a copy button.
#[component]
pub(crate) fn CopyField(props: &CopyFieldProps) -> Html {
    let field = use_node_ref();
    let text = props.text.clone();
    html! {
        <div class="copy-field flex-column">
            <label class="field">
                <span>{ props.label }</span>
                if props.multiline {
                    <textarea readonly={true} rows="3" value={text.clone()} ref={field.clone()}
                        spellcheck="false" />
                } else {
                    <input type="text" readonly={true} value={text.clone()} ref={field.clone()} />
                }
            </label>
            if let Some(note) = &props.note {
                <p class="faint">{ note }</p>
            }
            <div class="buttons">
                <CopyButton label={props.button} class={props.class} {text} {field} />
            </div>
        </div>
    }
}
