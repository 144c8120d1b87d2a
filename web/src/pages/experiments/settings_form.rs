//! The experiment settings form. Settings are stored in the URL.

use quorate_core::{Language, tr};
use quorate_experiment::{Domain, Experiment, Setting, SettingValue, Settings, find};
use yew::{Callback, Html, Properties, component, html};

use crate::platform::browser;
use crate::state::{AppAction, AppContext, Page, Route, settings, use_app};
use crate::widgets::{NumberField, SelectField, ValidatedField};

#[derive(Properties, PartialEq)]
pub(super) struct SettingsFormProps {
    /// The experiment ID.
    pub(super) id: &'static str,
    /// The settings, as a query string.
    pub(super) settings: String,
}

/// Renders a field for each setting.
#[component]
pub(super) fn SettingsForm(props: &SettingsFormProps) -> Html {
    let app = use_app();
    let Some(experiment) = find(props.id) else { return Html::default() };
    let values = parse(experiment, &props.settings);
    let fields = experiment.settings.iter().map(|setting| field(&app, props.id, setting, &values));
    html! {
        <div
            class="settings-grid"
            role="group"
            aria-label={tr!(app.language(), "Experiment settings")}
        >
            { for fields }
        </div>
    }
}

/// Parses the settings in a query string. The parent component reports invalid values.
fn parse(experiment: &'static Experiment, query: &str) -> Settings {
    let mut values = experiment.defaults();
    for (name, value) in settings(query) {
        let _ = values.set(name, &value, Language::English);
    }
    values
}

fn field(
    app: &AppContext,
    experiment: &'static str,
    setting: &'static Setting,
    values: &Settings,
) -> Html {
    let language = app.language();
    let label = setting.label.as_str(language);
    let value = values.get(setting.id).map_or_default(SettingValue::format);
    let onchange = set_in_url(app, experiment, setting.id, values);
    match &setting.domain {
        Domain::Number(range, _) => html! {
            <NumberField key={setting.id} {label} value={value.parse::<u64>().unwrap_or(0)}
                range={(*range.start(), *range.end())}
                onchange={onchange.reform(|number: u64| number.to_string())} />
        },
        Domain::Choice(choices, _) => {
            let options = choices.iter();
            let options = options
                .map(|choice| (choice.id.to_owned(), choice.label.as_str(language).to_owned()));
            html! {
                <SelectField key={setting.id} {label} options={options.collect::<Vec<_>>()} {value}
                    {onchange} />
            }
        }
        domain => {
            let is_valid = Callback::from(move |text: String| domain.parse(&text).is_some());
            let error = format!("{} {}", tr!(language, "Expected:"), domain.describe(language));
            html! {
                <ValidatedField key={setting.id} {label} {value} {is_valid} {error} {onchange} />
            }
        }
    }
}

/// A handler that writes a setting's new value to the URL.
fn set_in_url(
    app: &AppContext,
    experiment: &'static str,
    setting: &'static str,
    values: &Settings,
) -> Callback<String> {
    let (app, values) = (app.clone(), values.clone());
    Callback::from(move |text: String| {
        let mut values = values.clone();
        // Another field may have changed the route since the last render.
        if let Route::Page { query, .. } = &app.route
            && let Some(experiment) = find(experiment)
        {
            values = parse(experiment, query);
        }
        if values.set(setting, &text, Language::English).is_ok() {
            let route = Route::under(Page::Experiments, experiment).with_query(query(&values));
            browser::replace_fragment(&route.fragment());
            app.dispatch(AppAction::Navigate(route));
        }
    })
}

/// Encodes the non-default settings as a query string.
fn query(values: &Settings) -> String {
    let changed_settings =
        values.iter().filter(|(setting, value)| setting.domain.default_value() != **value);
    let pairs =
        changed_settings.map(|(setting, value)| format!("{}={}", setting.id, value.format()));
    pairs.collect::<Vec<_>>().join("&")
}
