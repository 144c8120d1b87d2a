//! Bug demos. A demo plays the counterexample for an injectable bug as a lesson, and links back to
//! the previous page.
//!
//! The return location is stored in the `back` URL parameter, so it survives a reload.

use quorate_core::{AnyProtocol, Bug, Language, text, tr};
use quorate_player::{LEAD_IN_TO_VIOLATION, Player};
use quorate_scenario::{Annotation, Scenario, decode};
use quorate_simulator::{PropertyStatus, Record, Timestamp};

use crate::navigation::{oversized_script, route_to, route_to_lesson};
use crate::platform::browser;
use crate::session::SessionHandle;
use crate::state::{AppAction, AppContext, Route, Source, fragment_settings};
use crate::widgets::bug_sentences;

/// The URL parameter that stores the return location. Its value is a URL fragment.
const BACK_PARAMETER: &str = "back";
/// An upper bound on the number of events in a counterexample run.
const EVENTS_MAX: u64 = 200_000;

/// A run of a bug's counterexample script, with the bug either enabled or disabled.
#[derive(Clone, Copy)]
pub(crate) struct BugDemo {
    pub(crate) protocol: &'static dyn AnyProtocol,
    /// The index of the bug in the protocol's bug list.
    pub(crate) bug_index: usize,
    pub(crate) is_fixed: bool,
}

impl BugDemo {
    /// Opens the run on the simulator page, with a link back to `origin`.
    pub(crate) fn open(self, origin: &Route, app: &AppContext) {
        let Some(scenario) = self.scenario(app.language()) else { return };
        let route = route_to(&scenario);
        let origin = String::from(js_sys::encode_uri_component(&origin.fragment()));
        browser::push_history_entry(
            &route.fragment_with_options(&format!("?{BACK_PARAMETER}={origin}")),
            oversized_script(&route),
        );
        app.dispatch(AppAction::Navigate(route));
    }

    fn scenario(self, language: Language) -> Option<Scenario> {
        let bug = self.protocol.meta().bugs.get(self.bug_index)?;
        let mut scenario = decode(bug.script, &[self.protocol]).ok()?.scenario;
        scenario.setup.bugs = scenario.setup.bugs.with(self.bug_index, !self.is_fixed);
        if !self.is_fixed {
            scenario.title = Some(text!("Injected bug {bug}", bug = bug.id).render(language));
            scenario.annotations = demo_annotations(bug, &scenario, language);
        }
        Some(scenario)
    }
}

/// Builds the lesson steps for a demo. The first step describes the bug and the correct behavior,
/// and each later step shows a property violation. All violations are included because the first is
/// often just the bug's immediate effect, and the later ones show the damage that it causes.
fn demo_annotations(bug: &Bug, scenario: &Scenario, language: Language) -> Vec<Annotation> {
    let run = scenario.replay(EVENTS_MAX, &mut Record::default());
    let violated = run.world().verdicts().iter().filter(|it| it.status == PropertyStatus::Violated);
    let demo_annotations = violated.filter_map(|verdict| {
        let site = verdict.site?;
        let name = text!("{name} is violated", name = verdict.property.id).render(language);
        let details = site.text.unwrap_or_else(|| verdict.property.statement.text());
        let text = format!("{name}{}{}", tr!(language, ": "), details.render(language));
        let after = Timestamp { index: site.timestamp.index.saturating_add(1), ..site.timestamp };
        Annotation::new(after, &text)
    });
    let mut demo_annotations: Vec<Annotation> = demo_annotations.collect();
    demo_annotations.sort_by_key(|annotation| annotation.at);
    demo_annotations.dedup_by_key(|annotation| annotation.at);
    let first_violation_tick = demo_annotations.first().map_or(0, |annotation| annotation.at.tick);
    let start = Timestamp::at(first_violation_tick.saturating_sub(LEAD_IN_TO_VIOLATION).max(1));
    let sentences = bug_sentences(scenario.setup.protocol.meta(), bug, language);
    let sentences: Vec<_> = sentences.map(|(label, sentence)| label + sentence).collect();
    Annotation::new(start, &sentences.join(" ")).into_iter().chain(demo_annotations).collect()
}

/// Returns the route that a bug demo's back link should lead to. If a demo is already open, this is
/// the route of its back link. Otherwise, it is the current or most recent lesson step, or the
/// current run if there is no such step.
pub(crate) fn return_route(session: &SessionHandle, app: &AppContext) -> Route {
    let lesson = || {
        let source = app.source()?;
        route_to_lesson(session, &source).or_else(|| {
            let ((group, id), step) =
                source.example().zip(session.player(Player::suspended_step))?;
            Some(Route::Simulator(Source::Step(group.to_owned(), id.to_owned(), step)))
        })
    };
    origin().or_else(lesson).unwrap_or_else(|| route_to(&session.player(Player::scenario)))
}

/// Returns the route of the previous page if the current run is a bug demo.
pub(crate) fn origin() -> Option<Route> {
    origin_in(&browser::fragment())
}

fn origin_in(fragment: &str) -> Option<Route> {
    let (_, origin) = fragment_settings(fragment).find(|(name, _)| *name == BACK_PARAMETER)?;
    // Parsing the value as a route prevents redirects to other sites.
    Some(Route::parse(&quorate_scenario::clean_url(&origin), ""))
}

#[cfg(test)]
mod tests {
    use quorate_catalog::{PROTOCOLS, correct_rule};
    use quorate_scenario::link;

    use super::*;

    #[test]
    fn every_bug_demo_reaches_a_violation() {
        for &protocol in PROTOCOLS {
            for (bug_index, bug) in protocol.meta().bugs.iter().enumerate() {
                let demo = BugDemo { protocol, bug_index, is_fixed: false };
                let scenario = demo.scenario(Language::Chinese).expect(bug.id);
                let decoded = decode(&link(&scenario), PROTOCOLS).expect(bug.id).scenario;
                assert!(decoded.annotations.len() > 1, "{}: {:?}", bug.id, decoded.annotations);
            }
        }
    }

    #[test]
    fn first_step_shows_bug_label_and_full_correct_rule() {
        for (&protocol, language) in PROTOCOLS.iter().flat_map(|it| Language::ALL.map(|l| (it, l)))
        {
            for (bug_index, bug) in protocol.meta().bugs.iter().enumerate() {
                let name = format!("{} {}", protocol.meta().id, bug.id);
                let rule = correct_rule(protocol.meta().id, bug.id);
                let rule = rule.unwrap_or_else(|| panic!("{name} has no correct rule"));
                let demo = BugDemo { protocol, bug_index, is_fixed: false };
                let text = &demo.scenario(language).expect(&name).annotations[0].text;
                let label = text!("Injected bug {bug}", bug = bug.id).render(language);
                assert!(text.starts_with(&label), "{name}: {text}");
                assert!(text.ends_with(rule.as_str(language)), "{name} is too long: {text}");
            }
        }
    }

    #[test]
    fn back_parameter_cannot_redirect_off_site() {
        let step_route = Route::Simulator(Source::Step("a".to_owned(), "b".to_owned(), 2));
        assert_eq!(
            origin_in("#/lab?s=1.a&back=%23%2Flab%3Fpreset%3Da%2Fb%26stop%3D2"),
            Some(step_route)
        );
        assert_eq!(origin_in("#/lab?s=1.a&back=https%3A%2F%2Fexample.org"), Some(Route::Home));
        assert_eq!(origin_in("#/lab?s=1.a"), None);
    }
}
