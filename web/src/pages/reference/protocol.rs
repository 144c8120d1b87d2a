//! A protocol's reference page: the reference text, pseudocode, lessons, bugs and sources.

use gloo::utils::document;
use quorate_catalog::{COURSE, CourseLab};
use quorate_core::{AnyProtocol, Bug, Language, Property, tr};
use quorate_reference_html::appendix::{self, Appendix, Content};
use quorate_reference_html::{Reference, Section, algorithm};
use yew::{Html, MouseEvent, html};

use super::markup;
use super::normal_case::NormalCase;
use crate::pages::gallery::bugs::bug_list;
use crate::pages::gallery::lesson_list::{Progress, new_run_button};
use crate::pages::gallery::{HEADING_ID, breadcrumb};
use crate::platform::browser::{self, ScrollAlignment, scroll_into_view};
use crate::simulator::lesson::completed_lessons;
use crate::state::{AppContext, GalleryPage};

/// The ID of the correctness section. The pseudocode is inserted before this section, which refers
/// to it.
pub(super) const CORRECTNESS_SECTION: &str = "why-it-is-correct";

/// A section of the page, with an entry in the table of contents.
pub(super) struct PageSection {
    pub(super) id: &'static str,
    pub(super) title: &'static str,
    pub(super) is_nested: bool,
    pub(super) content: Html,
}

/// Renders the reference page for a protocol.
pub(super) fn protocol_page(protocol: &'static dyn AnyProtocol, app: &AppContext) -> Html {
    let (meta, language) = (protocol.meta(), app.language());
    let progress = Progress::new(meta.id, &completed_lessons());
    let mut page_sections = reference_sections(protocol, language);
    for Appendix { id, title, content } in appendix::all(protocol, language) {
        let content = match content {
            Content::Html(html) => markup(html),
            Content::Lessons => progress.lesson_list(language),
            Content::Properties => properties(protocol, app),
        };
        page_sections.push(PageSection { id, title, is_nested: false, content });
    }
    let link = |section: &str| GalleryPage::Section { protocol: meta.id, section }.fragment();
    html! {
        <article class="reference protocol-page" key={meta.id}>
            { breadcrumb(GalleryPage::Lessons(meta.id), language) }
            <header class="page-head wrap-row">
                <h2 id={HEADING_ID} tabindex="-1">{ meta.title.as_str(language) }</h2>
                <button type="button" class="button is-quiet is-large"
                    onclick={|_: MouseEvent| _ = gloo::utils::window().print()}>
                    { tr!(language, "Print") }
                </button>
                { new_run_button(meta.id, language, "button is-large") }
                { progress.next_lesson_link(language, "button is-primary is-large") }
            </header>
            <p class="reference-lead">{ meta.summary.as_str(language) }</p>
            { columns(page_sections, &link, language) }
        </article>
    }
}

/// Scrolls a section to the top of the window and moves the focus to its heading. If the section is
/// an answer or an anchor within one, the answer opens.
pub(super) fn scroll_to(section: &str) {
    let Some(mut heading) = document().get_element_by_id(&heading_id(section)) else { return };
    if let Ok(Some(answer)) = heading.closest("details") {
        _ = answer.set_attribute("open", "");
        heading = answer.first_element_child().unwrap_or(heading);
    }
    browser::focus(&heading.id());
    scroll_into_view(&heading, ScrollAlignment::Top);
}

pub(super) fn heading_id(section: &str) -> String {
    format!("section-{section}")
}

/// Renders the sections beside their table of contents. `link` gives the URL of a section ID.
pub(super) fn columns(
    page_sections: Vec<PageSection>,
    link: &dyn Fn(&str) -> String,
    language: Language,
) -> Html {
    let entries = page_sections.iter().map(|&PageSection { id, title, is_nested, .. }| {
        let href = link(id);
        // Scroll explicitly, because the route does not change if the URL already points to this
        // section.
        let onclick = move |_: MouseEvent| scroll_to(id);
        let class = is_nested.then_some("is-nested");
        html! { <li {class}><a {href} {onclick}>{ title }</a></li> }
    });
    html! {
        <div class="reference-columns">
            <nav class="contents" aria-labelledby="contents-title">
                <h3 id="contents-title">{ tr!(language, "Contents") }</h3>
                <ol>{ for entries }</ol>
            </nav>
            <div class="prose">{ for page_sections.into_iter().map(render_section) }</div>
        </div>
    }
}

fn render_section(PageSection { id, title, is_nested, content }: PageSection) -> Html {
    html! {
        <section data-section={id}>
            <@{if is_nested { "h4" } else { "h3" }} id={heading_id(id)} tabindex="-1">{ title }</@>
            { content }
        </section>
    }
}

/// Builds the sections for the protocol's reference text and pseudocode.
fn reference_sections(protocol: &dyn AnyProtocol, language: Language) -> Vec<PageSection> {
    let meta = protocol.meta();
    let text = |section: &Section| PageSection {
        id: section.id,
        title: section.title.get(language),
        is_nested: section.is_nested,
        content: html! {
            <>
                <div class="markdown">{ markup(section.html.get(language)) }</div>
                if let Some(rest) = section.after_diagram {
                    <NormalCase protocol={meta.id} {language} />
                    <div class="markdown">{ markup(rest.get(language)) }</div>
                }
            </>
        },
    };
    let sections = Reference::find(meta.id).map_or_default(|it| it.sections);
    let mut page_sections: Vec<PageSection> = sections.iter().map(text).collect();
    let listing = PageSection {
        id: "pseudocode",
        title: algorithm::title(protocol, language),
        is_nested: false,
        content: html! {
            <>
                { markup(algorithm::html(protocol, language)) }
                if let Some(lab) = COURSE.lab(meta.id) {
                    <p>
                        <a class="button" href={lab.fragment()}>
                            { CourseLab::TITLE.as_str(language) }
                        </a>
                        { " " }{ lab.summary.as_str(language) }
                    </p>
                }
            </>
        },
    };
    page_sections
        .insert(sections.iter().take_while(|it| it.id != CORRECTNESS_SECTION).count(), listing);
    page_sections
}

/// Lists the properties, starting with those that have injectable bugs. Each bug appears under the
/// first property that it violates.
fn properties(protocol: &'static dyn AnyProtocol, app: &AppContext) -> Html {
    let language = app.language();
    let is_listed_under = |bug: &Bug, property: &Property| bug.breaks.first() == Some(&property.id);
    let all = protocol.properties();
    let (with_bugs, others): (Vec<&Property>, Vec<&Property>) =
        all.iter().partition(|it| protocol.meta().bugs.iter().any(|bug| is_listed_under(bug, it)));
    let statement = |property: &Property| {
        html! {
            <>
                { property.statement.as_str(language) }{ " " }
                <code class="faint">{ property.id }</code>
            </>
        }
    };
    html! {
        <div class="known-bugs">
            for property in with_bugs {
                <div>
                    <h4>{ statement(property) }</h4>
                    { bug_list(protocol, |bug| is_listed_under(bug, property), app) }
                </div>
            }
            if !others.is_empty() {
                <h4>{ tr!(language, "Also checked in every run") }</h4>
                <ul class="entries">
                    { for others.iter().map(|it| html! { <li>{ statement(it) }</li> }) }
                </ul>
            }
        </div>
    }
}
