//! The help dialog, opened with `?`: the manual, keyboard shortcuts, preferences and a glossary.

use gloo::events::EventListener;
use gloo::utils::document;
use quorate_core::Phrase;
use quorate_reference::manual::{self, ManualPage};
use wasm_bindgen::JsCast;
use web_sys::KeyboardEvent;
use yew::{Callback, Html, component, html, use_effect_with};

use super::manual::Manual;
use crate::platform::browser::{is_typing, license_url};
use crate::state::{AppAction, AppContext, HelpPage, Motion, Shortcuts, use_app};
use crate::text::share as texts;
use crate::widgets::{Dialog, Switch};

const SHORTCUT_KEYS: [(&[&str], &Phrase<0>); 10] = [
    (&["Page Down", "Page Up"], &texts::KEY_PAGES),
    (&["Space"], &texts::KEY_SPACE),
    (&["Ctrl+Z", "Ctrl+Shift+Z"], &texts::KEY_UNDO),
    (&[".", ","], &texts::KEY_STEP),
    (&["]", "["], &texts::KEY_MARK),
    (&["-", "+"], &texts::KEY_SPEED),
    (&["←", "↑", "→", "↓"], &texts::KEY_ARROWS),
    (&["Enter"], &texts::KEY_ENTER),
    (&["Esc"], &texts::KEY_ESCAPE),
    (&["?"], &texts::KEY_HELP),
];

const GLOSSARY: [&Phrase<0>; 4] = [
    &texts::GLOSSARY_TERM,
    &texts::GLOSSARY_QUORUM,
    &texts::GLOSSARY_COMMIT,
    &texts::GLOSSARY_DURABLE,
];

/// The help dialog and its keyboard shortcut.
#[component]
pub(crate) fn Help() -> Html {
    let app = use_app();
    let show = {
        let dispatcher = app.dispatcher();
        Callback::from(move |page| dispatcher.dispatch(AppAction::SetHelp(page)))
    };
    let show_contents = show.reform(|()| Some(HelpPage::Contents));
    let open = show_contents.clone();
    use_effect_with(app.has_shortcuts() && app.help.is_none(), move |is_listening| {
        let listener = is_listening.then(|| {
            EventListener::new(&document(), "keydown", move |event| {
                let event = event.dyn_ref::<KeyboardEvent>();
                if event.is_some_and(|it| it.key() == "?" && !is_typing(it)) {
                    open.emit(());
                }
            })
        });
        move || drop(listener)
    });
    let label = texts::HELP.as_str(app.language());
    let page =
        manual::pages().into_iter().find(|page| app.help == Some(HelpPage::Manual(page.name)));
    let open_page =
        show.reform(|to: Option<&'static ManualPage>| to.map(|to| HelpPage::Manual(to.name)));
    let title = page.map_or(label, |page| page.title(app.language()));
    html! {
        if app.help.is_some() {
            <Dialog {title} onclose={show.reform(|()| None)}>
                if let Some(page) = page {
                    <div class="buttons">
                        <button type="button" class="button"
                            onclick={show_contents.reform(|_| ())}>
                            { texts::BACK.as_str(app.language()) }
                        </button>
                    </div>
                    <Manual {page} onleave={open_page} />
                } else {
                    { help_contents(&app, &open_page) }
                }
            </Dialog>
        }
    }
}

fn help_contents(app: &AppContext, open_page: &Callback<Option<&'static ManualPage>>) -> Html {
    let language = app.language();
    let pages = manual::pages().into_iter().map(|page| {
        let onclick = open_page.reform(move |_| Some(page));
        html! {
            <li>
                <button type="button" class="button" {onclick}>{ page.title(language) }</button>
            </li>
        }
    });
    let keys = SHORTCUT_KEYS.iter().map(|(keys, effect)| {
        html! {
            <div class="fact">
                <dt>{ for keys.iter().map(|key| html! { <kbd>{ *key }</kbd> }) }</dt>
                <dd>{ effect.as_str(language) }</dd>
            </div>
        }
    });
    let terms = GLOSSARY.iter().map(|term| html! { <li>{ term.as_str(language) }</li> });
    html! {
        <>
            <section class="part">
                <h3>{ texts::MANUAL.as_str(language) }</h3>
                <ul class="buttons">{ for pages }</ul>
            </section>
            <section class="part">
                <h3>{ texts::SHORTCUTS.as_str(language) }</h3>
                <dl class="facts keys">{ for keys }</dl>
            </section>
            { preferences_section(app) }
            <section class="part">
                <h3>{ texts::GLOSSARY.as_str(language) }</h3>
                <ul class="plain">{ for terms }</ul>
            </section>
            if let Some(href) = license_url() {
                <p><a {href} target="_blank">{ texts::LICENSES.as_str(language) }</a></p>
            }
        </>
    }
}

fn preferences_section(app: &AppContext) -> Html {
    let language = app.language();
    let dispatch = |action: fn(bool) -> AppAction| {
        let dispatcher = app.dispatcher();
        Callback::from(move |on| dispatcher.dispatch(action(on)))
    };
    let set_shortcuts =
        dispatch(|on| AppAction::SetShortcuts(if on { Shortcuts::On } else { Shortcuts::Off }));
    let set_motion =
        dispatch(|reduced| AppAction::SetMotion(if reduced { Motion::Off } else { Motion::Auto }));
    html! {
        <section class="part">
            <h3>{ texts::PREFERENCES.as_str(language) }</h3>
            <Switch label={texts::ENABLE_SHORTCUTS.as_str(language)} on={app.has_shortcuts()}
                onchange={set_shortcuts} />
            <Switch label={texts::REDUCE_MOTION.as_str(language)}
                on={app.preferences.motion == Motion::Off} onchange={set_motion} />
        </section>
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use quorate_core::Language;
    use quorate_testing::manual::{assert_up_to_date, replace_section};

    use super::SHORTCUT_KEYS;

    #[test]
    fn manual_lists_all_shortcuts() {
        let pages = [(Language::English, "teaching.md"), (Language::Chinese, "zh-CN/teaching.md")];
        for (language, page) in pages {
            let rows = SHORTCUT_KEYS.iter().map(|(keys, effect)| {
                let keys: Vec<String> = keys.iter().map(|key| format!("`{key}`")).collect();
                format!("| {} | {} |\n", keys.join(" "), effect.as_str(language))
            });
            let table: String = ["| | |\n|---|---|\n".to_owned()].into_iter().chain(rows).collect();
            assert_up_to_date(page, |page| replace_section(page, "keys", &table));
        }
    }
}
