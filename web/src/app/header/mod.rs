//! The page header: the title of the current run, the navigation links, and the language, theme,
//! share and help buttons.

mod help;
mod manual;
mod navigation;
mod protocol_menu;
mod title;

use quorate_core::Language;
use yew::{Callback, Html, component, html};

use crate::platform::browser;
use crate::state::{AppAction, AppContext, DisplayMode, Route, Theme, use_app};
use crate::text::shell;
use crate::widgets::{HEADER_BUTTONS, HEADER_TITLE, Icon, icon};
pub(crate) use help::Help;
use navigation::Navigation;
pub(crate) use protocol_menu::ProtocolMenu;
pub(crate) use title::{PageTitle, RunTitle};

/// The page header. When the app is embedded, the header shows only the logo, the title and a link
/// to the full app. In presentation mode, it is visible only to screen readers.
#[component]
pub(crate) fn Header() -> Html {
    let app = use_app();
    let language = app.language();
    let name = html! { <>{ icon(Icon::Logo) }<span>{ shell::NAME.as_str(language) }</span></> };
    // The home page has its own top-level heading.
    let logo = if app.shows_home() {
        html! { <span class="logo">{ name }</span> }
    } else {
        html! { <h1 class="logo">{ name }</h1> }
    };
    if app.presentation.display_mode == DisplayMode::Slide {
        return html! { <header class="visually-hidden">{ logo }</header> };
    }
    if app.presentation.is_embedded() {
        let href = browser::absolute_url(&app.route.fragment());
        return html! {
            <header class="topbar is-bare">
                { logo }
                if let Some(title) = app.route.title() {
                    <strong class="frame-title">{ title }</strong>
                }
                <a class="button is-quiet" {href} target="_blank" rel="noopener">
                    { shell::OPEN_IN_FULL_APP.as_str(language) }{ icon(Icon::External) }
                </a>
            </header>
        };
    }
    html! {
        <header class="topbar">
            <a class="home" href={Route::Home.fragment()}>{ logo }</a>
            <div id={HEADER_TITLE} class="bar-slot"></div>
            <div id={HEADER_BUTTONS} class="bar-slot"></div>
            <Navigation>{ language_button(&app) }{ theme_button(&app) }</Navigation>
        </header>
    }
}

/// Renders a button that switches to the other language. Its label is the native name of that
/// language.
fn language_button(app: &AppContext) -> Html {
    let (other_language, name) = match app.language() {
        Language::English => (Language::Chinese, "中文"),
        Language::Chinese => (Language::English, "English"),
    };
    let dispatcher = app.dispatcher();
    let onclick =
        Callback::from(move |_| dispatcher.dispatch(AppAction::SetLanguage(other_language)));
    html! {
        <button class="button is-quiet" type="button"
            lang={other_language.tag()} {onclick}>{ name }</button>
    }
}

/// Renders a button that cycles through the themes.
fn theme_button(app: &AppContext) -> Html {
    let theme = app.preferences.theme;
    let (symbol, label) = match theme {
        Theme::Auto => (Icon::Theme, &shell::THEME_AUTO),
        Theme::Light => (Icon::Sun, &shell::THEME_LIGHT),
        Theme::Dark => (Icon::Moon, &shell::THEME_DARK),
    };
    let label = label.as_str(app.language());
    let dispatcher = app.dispatcher();
    let onclick = Callback::from(move |_| dispatcher.dispatch(AppAction::SetTheme(theme.next())));
    html! {
        <button class="button is-quiet is-icon" type="button" aria-label={label} title={label}
            {onclick}>
            { icon(symbol) }
        </button>
    }
}
