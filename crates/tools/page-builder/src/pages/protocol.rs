//! The reference page of each protocol.

use eyre::{OptionExt, Result, eyre};
use minijinja::{Value, context};
use quorate_catalog::{CatalogExample, Listing, example, examples_of};
use quorate_core::{AnyProtocol, Language, Meta};
use quorate_reference_html::appendix::{self, Appendix, Content};
use quorate_reference_html::html::paragraphs;
use quorate_reference_html::{Recording, Reference, algorithm};
use quorate_scenario::find_protocol;

use super::{Page, card, lesson};
use crate::figure::{Figures, NARROW, WIDE};

/// The number of lessons that get a thumbnail.
const FEATURED_LESSONS: usize = 4;

pub(super) fn pages(language: Language) -> Result<Vec<Page>> {
    all()?.iter().map(|protocol| page(*protocol, language)).collect()
}

pub(super) fn protocol_card(meta: &Meta, language: Language) -> Value {
    let route = format!("#/gallery/protocol/{}", meta.id);
    card(&route, meta.title.as_str(language), meta.summary.as_str(language))
}

fn page(protocol: &'static dyn AnyProtocol, language: Language) -> Result<Page> {
    let meta = protocol.meta();
    let reference = Reference::find(meta.id).ok_or_eyre(format!("{} has no reference", meta.id))?;
    // The first paragraph moves to the top of the page.
    let introduction = reference.sections[0].html.get(language);
    let lead = introduction.split_inclusive("</p>").next().unwrap_or_default();
    let sections = reference.sections.iter().map(|section| {
        context! {
            id => section.id,
            title => section.title.get(language),
            is_nested => section.is_nested,
            html => section.html.get(language).trim_start_matches(lead),
            has_diagram => section.after_diagram.is_some(),
            after_diagram => section.after_diagram.map(|it| it.get(language)),
        }
    });
    let lessons =
        examples_of(meta.id).filter(CatalogExample::is_listed).map(|it| lesson::card(it, language));
    let properties = protocol.properties();
    let properties = properties.iter().map(|it| it.statement.as_str(language));
    Ok(Page {
        language,
        path: format!("protocols/{}", meta.id),
        template: "protocol.html",
        title: reference.title.get(language).to_owned(),
        description: paragraphs(lead).concat(),
        content: context! {
            id => meta.id,
            name => meta.title.as_str(language),
            lead,
            opening => opening_figure(reference, language)?,
            algorithm_title => algorithm::title(protocol, language),
            algorithm => algorithm::html(protocol, language),
            lab => quorate_catalog::COURSE.lab(meta.id).map(|it| super::course::lab(it, language)),
            featured => featured_lessons(meta, language)?,
            lessons => Value::from_iter(lessons),
            sections => Value::from_iter(sections),
            normal_case => normal_case(reference, language)?,
            properties => Value::from_iter(properties),
            related => related_protocols(meta, language)?,
            ..appendices(protocol, language)
        },
    })
}

/// Loads every protocol.
pub(super) fn all() -> Result<Vec<&'static dyn AnyProtocol>> {
    let load =
        |id| find_protocol(id, &[]).map_err(|it| eyre!("{id}: {}", it.render(Language::English)));
    quorate_catalog::entries().map(|entry| load(entry.id)).collect()
}

fn opening_figure(reference: &Reference, language: Language) -> Result<Value> {
    let (id, number) = reference.figure;
    let protocol = reference.protocol;
    let lesson = example(&format!("{protocol}/{id}"))
        .filter(|it| (1..=it.step_count).contains(&number))
        .ok_or_eyre(format!("the reference page of {protocol}: `{id}` has no step {number}"))?;
    let mut figures = Figures::new(lesson, language)?;
    Ok(lesson::step(lesson, number - 1, &lesson::route(lesson), &mut figures, language))
}

fn featured_lessons(meta: &'static Meta, language: Language) -> Result<Value> {
    let lessons = examples_of(meta.id).filter(CatalogExample::is_listed);
    let mut lessons: Vec<_> = lessons.collect();
    lessons.sort_by_key(|it| it.listing != Listing::Essential);
    let cards = lessons.into_iter().take(FEATURED_LESSONS).map(|lesson| {
        let thumbnail = Figures::new(lesson, language)?.thumbnail(lesson.step_count / 2);
        Ok(context! { thumbnail, ..lesson::card(lesson, language) })
    });
    cards.collect()
}

fn normal_case(reference: &Reference, language: Language) -> Result<Value> {
    let Some((lesson, _)) = reference.normal_case else { return Ok(Value::default()) };
    let recording = Recording::from_reference(reference)
        .ok_or_eyre(format!("cannot run {}/{lesson}", reference.protocol))?;
    let [wide, narrow] = [WIDE, NARROW].map(|size| recording.svg(size.width as u32, language));
    Ok(context! { wide, narrow, caption => recording.caption(language) })
}

/// The template places the lessons and the properties itself, so it needs only their titles.
fn appendices(protocol: &'static dyn AnyProtocol, language: Language) -> Value {
    let mut appendices = Vec::new();
    let mut lessons_title = "";
    let mut properties_title = "";
    for Appendix { id, title, content } in appendix::all(protocol, language) {
        match content {
            Content::Html(html) => appendices.push(context! { id, title, html }),
            Content::Lessons => lessons_title = title,
            Content::Properties => properties_title = title,
        }
    }
    context! { appendices, lessons_title, properties_title }
}

/// The protocols of the same family, and those that a lesson compares with this one.
fn related_protocols(meta: &Meta, language: Language) -> Result<Value> {
    let is_compared = |id| {
        examples_of(CatalogExample::COMPARISON)
            .any(|it| it.protocols().eq([meta.id, id]) || it.protocols().eq([id, meta.id]))
    };
    let others = all()?.into_iter().map(AnyProtocol::meta).filter(|it| it.id != meta.id);
    let related = others.filter(|it| it.family == meta.family || is_compared(it.id));
    Ok(related.map(|it| protocol_card(it, language)).collect())
}
