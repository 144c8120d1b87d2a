//! Shows the picture of a comparison or a curve.

use std::str::FromStr;

use quorate_comparison::{CurvePicture, Row, Timelines};
use quorate_core::{Language, Tick};
use quorate_diagram::Shape;
use quorate_scenario::address_of_link;
use web_sys::Element;
use yew::{
    AttrValue, Event, Html, MouseEvent, Properties, TargetCast, classes, component, html, use_memo,
    use_node_ref, use_state_eq,
};

use super::deployment::DeploymentPane;
use super::measure::{Measured, use_measured};
use super::selection::selected_point;
use super::source::Source;
use crate::platform::browser::{self, use_element_size};
use crate::platform::needs::use_needs;
use crate::state::use_app;
use crate::widgets::{Picture, loading_text};

/// The link of a timeline's mark. Screen readers skip it, so a click must not focus it.
const UNFOCUSABLE_LINK: &str = "a[tabindex]";

/// Results, and the part of them that is shown.
#[derive(Clone, PartialEq)]
pub(super) struct View {
    pub(super) measured: Measured,
    /// The point whose timelines are shown, or `None` for all points of a curve.
    pub(super) point: Option<usize>,
}

/// Where the links of a picture lead.
#[derive(Clone, PartialEq)]
pub(super) enum Links {
    /// Runs and points open in this page.
    InPlace { point_urls: Vec<String> },
    /// An embed has no way back from a run, so it opens one in a new tab.
    Embedded { point_urls: Vec<String> },
    /// A homework's question shows nothing but the picture.
    None,
}

impl View {
    /// A plain comparison always shows its only point.
    pub(super) fn new(measured: Measured, point: Option<usize>) -> Self {
        let point = if measured.curve.is_varied() { point } else { Some(0) };
        Self { point: point.filter(|point| *point < measured.curve.points.len()), measured }
    }

    /// The point of a curve that the user has opened.
    pub(super) fn opened_point(&self) -> Option<usize> {
        self.point.filter(|_| self.measured.curve.is_varied())
    }

    pub(super) fn summary(&self, language: Language) -> String {
        let table = self.measured.table(language);
        match self.point {
            Some(point) => table.point(point).summary(),
            None => table.summary(),
        }
    }

    /// The point to describe beside the charts, if they have no table. `choice` is the user's.
    pub(super) fn selection(&self, choice: Option<usize>) -> Option<usize> {
        if self.point.is_some() {
            return None;
        }
        let first = self.measured.table(Language::English).first_selection()?;
        Some(choice.filter(|point| *point < self.measured.curve.points.len()).unwrap_or(first))
    }

    pub(super) fn shape(
        &self,
        width: f64,
        selected: Option<usize>,
        links: &Links,
        language: Language,
    ) -> Shape {
        let table = self.measured.table(language);
        let has_links = *links != Links::None;
        let Some(point) = self.point else {
            let point_url = |point| links.point_url(point).unwrap_or_default();
            let url = if has_links { Some(&point_url as _) } else { None };
            return CurvePicture { table, width, url, selected }.shape();
        };
        let run_url = |row: &Row, time| links.run_url(row, time, language);
        let url = if has_links { Some(&run_url as _) } else { None };
        let target = if matches!(links, Links::Embedded { .. }) { "_blank" } else { "_self" };
        Timelines { table: table.point(point), width, url, target }.shape()
    }

    /// Gives the mark under the pointer its URL, before the browser follows or copies it.
    fn complete_mark(&self, event: &Event, links: &Links, language: Language) -> Option<()> {
        let (mark, time) = number_at(event, Timelines::MARK_TIME)?;
        let (_, row) = number_at::<usize>(event, Timelines::MARK_ROW)?;
        let row = self.measured.curve.points[self.point?].rows.get(row)?;
        mark.set_attribute("href", &links.run_url(row, time, language)?).ok()
    }
}

impl Links {
    fn point_url(&self, point: usize) -> Option<String> {
        match self {
            Self::InPlace { point_urls } | Self::Embedded { point_urls } => {
                point_urls.get(point).cloned()
            }
            Self::None => None,
        }
    }

    fn run_url(&self, row: &Row, time: Tick, language: Language) -> Option<String> {
        let link = row.link(Some(time))?;
        let title = row.scenario.title.as_deref();
        match self {
            Self::InPlace { .. } => Some(address_of_link("", &link, title)),
            Self::Embedded { .. } => {
                let address = address_of_link(&browser::absolute_url(""), &link, title);
                Some(format!("{address}&lang={}", language.tag()))
            }
            Self::None => None,
        }
    }
}

fn closest(event: &Event, selector: &str) -> Option<Element> {
    event.target_dyn_into::<Element>()?.closest(selector).ok()?
}

/// The innermost element around an event's target that has an attribute, and that number.
fn number_at<T: FromStr>(event: &Event, attribute: &str) -> Option<(Element, T)> {
    let element = closest(event, &format!("[{attribute}]"))?;
    let number = element.get_attribute(attribute)?.parse().ok()?;
    Some((element, number))
}

/// What the picture of the current script still lacks. A handout waits for it before printing.
fn pending_work(current: Option<&View>) -> Option<&'static str> {
    match current {
        None => Some("runs"),
        // The first seed is drawn, and the others will add their ranges.
        Some(view) if !view.measured.is_complete => Some("ranges"),
        Some(_) => None,
    }
}

#[derive(Properties, PartialEq)]
pub(super) struct ResultProps {
    /// `None` until there are results.
    pub(super) view: Option<View>,
    /// True if the view belongs to the previous script.
    pub(super) is_outdated: bool,
    pub(super) links: Links,
}

/// The timelines, table or curve, in the width that is available.
#[component]
pub(super) fn ResultPicture(ResultProps { view, is_outdated, links }: &ResultProps) -> Html {
    let language = use_app().language();
    let host = use_node_ref();
    let width = use_element_size(&host).map(|(width, _)| width);
    let choice = use_state_eq(|| None);
    let selected = view.as_ref().and_then(|view| view.selection(*choice));
    let onselect = choice.setter().to_callback().reform(Some);
    let inputs = (view.clone(), width, selected, links.clone(), language);
    let shape = use_memo(inputs, |(view, width, selected, links, language)| {
        Some(view.as_ref()?.shape(f64::from((*width)?), *selected, links, *language))
    });
    let onclick = onselect.filter_reform(|event: MouseEvent| {
        number_at(&event, CurvePicture::POINT).map(|(_, point)| point)
    });
    let onmousedown = {
        let (view, links) = (view.clone(), links.clone());
        move |event: MouseEvent| {
            if closest(&event, UNFOCUSABLE_LINK).is_some() {
                event.prevent_default();
            }
            if let Some(view) = &view {
                view.complete_mark(&event, &links, language);
            }
        }
    };
    let pending = pending_work(view.as_ref().filter(|_| !is_outdated));
    let outdated = is_outdated.then_some("is-outdated");
    html! {
        <>
            <div class={classes!("compare-picture", outdated)} ref={host} data-pending={pending}
                inert={*is_outdated} onclick={move |event| _ = onclick.emit(event)} {onmousedown}>
                if let Some(shape) = (*shape).clone() {
                    <Picture {shape} />
                } else {
                    { loading_text(language) }
                }
            </div>
            if let Some((view, point)) = view.as_ref().zip(selected) {
                <div class={classes!("compare-selection", outdated)} inert={*is_outdated}>
                    { selected_point(&view.measured.table(language), point, links.point_url(point),
                        &onselect) }
                </div>
            }
        </>
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct ComparisonPictureProps {
    /// A script or a link.
    pub(crate) script: AttrValue,
}

/// The deployment and its results, without a lesson or a summary that would answer a question.
#[component]
pub(crate) fn ComparisonPicture(
    ComparisonPictureProps { script }: &ComparisonPictureProps,
) -> Html {
    let language = use_app().language();
    let source = Source::Text(script.to_string());
    let is_ready = use_needs(Some(source.needs()));
    let opened = use_memo((source, language, is_ready), |(source, language, is_ready)| {
        is_ready.then(|| source.open(*language).curve)
    });
    let view = use_measured((*opened).clone().and_then(Result::ok))
        .map(|measured| View::new(measured, None));
    match &*opened {
        None => loading_text(language),
        Some(Err(error)) => html! { <p class="note is-error" role="alert">{ error }</p> },
        Some(Ok(curve)) => html! {
            <div class="compare-frame">
                <div class="compare-card">
                    <DeploymentPane curve={Some(curve.clone())} point={None::<usize>}
                        script={String::new()} is_editing={false} onclose={|()| {}} />
                    <ResultPicture {view} is_outdated={false} links={Links::None} />
                </div>
            </div>
        },
    }
}
