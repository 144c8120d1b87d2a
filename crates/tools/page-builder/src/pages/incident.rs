//! The page of each incident, and the list of incidents.

use eyre::{OptionExt, Result};
use minijinja::{Value, context};
use quorate_catalog::{INCIDENT_GROUPS, Incident, example, find, incidents};
use quorate_core::{Language, phrase, tr};
use quorate_reference_html::incident::{IMPLEMENTATION_DISCLAIMER, verification_link};

use super::protocol::protocol_card;
use super::{Page, card, lesson, link};

pub(super) fn pages(language: Language) -> Result<Vec<Page>> {
    let groups = INCIDENT_GROUPS.iter().map(|group| {
        let cards = group.incidents.iter().map(|it| {
            let route = format!("#/gallery/incident/{}", it.id);
            card(&route, it.title.as_str(language), &byline(it, language))
        });
        context! { title => group.title.as_str(language), cards => Value::from_iter(cards) }
    });
    let index = Page::index(
        language,
        "incidents/index",
        [
            phrase!("Real-world incidents"),
            phrase!(
                "Bugs that were reported in real systems, each simulated with and without the fix."
            ),
        ],
        groups,
    );
    incidents().map(|incident| page(incident, language)).chain([Ok(index)]).collect()
}

fn page(incident: &Incident, language: Language) -> Result<Page> {
    let lesson = example(&incident.name()).ok_or_eyre(format!("cannot run {}", incident.id))?;
    let verification = &incident.verification;
    let evidence = verification_link(verification.status).as_str(language);
    let disclaimer = IMPLEMENTATION_DISCLAIMER.with([incident.report.system.into()]);
    let sections = vec![
        context! {
            id => "fix",
            title => tr!(language, "The fix"),
            text => incident.rule.as_str(language),
        },
        context! {
            id => "verification",
            title => tr!(language, "Comparison with the upstream fix"),
            text => verification.finding.as_str(language),
            link => link(verification.url, evidence),
        },
        context! {
            id => "differences",
            title => tr!(language, "Differences from the original incident"),
            text => disclaimer.render(language) + incident.differences.as_str(language),
        },
    ];
    let protocol = find(incident.protocol).map(|it| protocol_card(it.meta(), language));
    Ok(Page {
        language,
        path: format!("incidents/{}", incident.id),
        template: "incident.html",
        title: incident.title.as_str(language).to_owned(),
        description: incident.summary.as_str(language).to_owned(),
        content: context! {
            system => incident.report.system,
            byline => byline(incident, language),
            report => link(incident.report.url, tr!(language, "Read the original report")),
            lesson => lesson::article(lesson, &lesson::route(lesson), language)?,
            sections,
            related => Value::from_iter(protocol),
        },
    })
}

fn byline(incident: &Incident, language: Language) -> String {
    let report = &incident.report;
    let year = report.year.to_string();
    let status = incident.verification.status.label().as_str(language);
    let mut parts = vec![report.system, report.number, &year, status];
    parts.extend(report.evidence.caveat().map(|it| it.as_str(language)));
    parts.join(" · ")
}
