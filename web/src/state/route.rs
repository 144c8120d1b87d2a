//! Routes, which are encoded in the URL fragment.

use quorate_catalog::{CatalogExample, Page};
use quorate_scenario::unescape;

use crate::state::url::{pairs, settings, split_fragment};

/// A location in the app.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Route {
    /// The home page: an introduction, a running cluster and links to the other pages.
    Home,
    /// The simulator page, with the run to open.
    Simulator(Source),
    /// Any other page, with the rest of its path and its query string. The page parses both.
    Page { page: Page, rest: String, query: String },
}

/// The source of the run on the simulator page.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Source {
    /// A new run of the given protocol. The default is the first protocol in the catalog.
    NewRun(Option<String>),
    /// A scenario in link format. A scenario with a title is stored as the query string `?s=…&t=…`.
    Link(String),
    /// Like [`Self::Link`], but opens shortly before the first event with a timeline marker,
    /// instead of at the end.
    Replay(String),
    /// A built-in example: the protocol ID and the example ID.
    Example(String, String),
    /// An example's lesson at a given step. Steps are numbered from 1.
    Step(String, String, usize),
    /// A lesson whose run the user has modified. It resumes at the end of that run. The fields are
    /// the link, the protocol ID and the example ID.
    ModifiedLesson(String, String, String),
    /// A script that is too long for a URL.
    Script(String),
}

/// The URL parameters that select the content. All other parameters control its display_options.
const CONTENT_PARAMETERS: [&str; 6] = ["s", "t", "p", "preset", "story", "stop"];
/// The parameters of gallery pages. A page uses at most one at a time.
const GALLERY_PARAMETERS: [&str; 4] = ["q", "weeks", "select", "section"];

impl Route {
    /// The route to a page.
    pub(crate) fn to(page: Page) -> Self {
        Self::under(page, "")
    }

    /// The route to a path below that of a page.
    pub(crate) fn under(page: Page, rest: &str) -> Self {
        Self::Page { page, rest: rest.to_owned(), query: String::new() }
    }

    /// The route that compares protocols in a scenario. `link` is as in [`Source::Link`].
    pub(crate) fn comparison(link: &str) -> Self {
        let query = link.strip_prefix('?').map_or_else(|| format!("s={link}"), str::to_owned);
        Self::to(Page::Compare).with_query(query)
    }

    /// Replaces the query string of a route to a page. Its values must be safe in a URL.
    pub(crate) fn with_query(self, query: String) -> Self {
        match self {
            Self::Page { page, rest, .. } => Self::Page { page, rest, query },
            Self::Home | Self::Simulator(_) => self,
        }
    }

    /// The page, unless this is the home page or the simulator.
    pub(crate) const fn page(&self) -> Option<Page> {
        if let Self::Page { page, .. } = self { Some(*page) } else { None }
    }

    /// The decoded value of a page's parameter.
    pub(crate) fn parameter(&self, name: &str) -> Option<String> {
        let Self::Page { query, .. } = self else { return None };
        settings(query).find(|it| it.0 == name).map(|(_, value)| value)
    }

    /// Parses a fragment such as `#/lab?s=…`. The scenario may be in the query string instead,
    /// because some chat apps strip fragments.
    pub(crate) fn parse(fragment: &str, query: &str) -> Self {
        let (path, fragment_query) = split_fragment(fragment);
        // Match a page first. It may have its own `s`, and the URL's query string stays after the
        // user navigates away from the run that it describes.
        match Page::find(&path) {
            Some((Page::Course, id)) if !id.is_empty() => {
                let group = CatalogExample::COURSE.to_owned();
                Self::Simulator(Source::lesson(group, unescape(id), fragment_query))
            }
            Some((page, rest)) => {
                Self::under(page, rest).with_query(page_query(page, fragment_query))
            }
            None => match Source::parse(fragment_query).or_else(|| Source::parse(query)) {
                Some(source) => Self::Simulator(source),
                None if path.trim_end_matches('/') == "lab" => {
                    Self::Simulator(Source::NewRun(None))
                }
                None => Self::Home,
            },
        }
    }

    /// True if `fragment` refers to an unknown page and this route is the fallback. Returns false
    /// for a fragment without a leading slash, since other sites and apps sometimes append such
    /// fragments to URLs.
    pub(crate) fn is_fallback_for(&self, fragment: &str) -> bool {
        *self == Self::Home && fragment.starts_with("#/") && !split_fragment(fragment).0.is_empty()
    }

    /// The URL fragment for this route.
    pub(crate) fn fragment(&self) -> String {
        // Paths are normalized, so a malformed ID would not survive in one.
        let is_id_byte = |it| matches!(it, b'a'..=b'z' | b'0'..=b'9' | b'-');
        let is_course_path =
            |id: &str| self.is_course() && !id.is_empty() && id.bytes().all(is_id_byte);
        match self {
            Self::Home => "#/".to_owned(),
            Self::Page { page, rest, query } if query.is_empty() => page.fragment(rest),
            Self::Page { page, rest, query } => format!("{}?{query}", page.fragment(rest)),
            Self::Simulator(Source::Example(_, id)) if is_course_path(id) => {
                Page::Course.fragment(id)
            }
            Self::Simulator(Source::Step(_, id, step_number)) if is_course_path(id) => {
                format!("{}?stop={step_number}", Page::Course.fragment(id))
            }
            Self::Simulator(Source::NewRun(None) | Source::Script(_)) => "#/lab".to_owned(),
            Self::Simulator(Source::NewRun(Some(protocol))) => format!("#/lab?p={protocol}"),
            Self::Simulator(Source::Link(link)) if link.starts_with('?') => format!("#/lab{link}"),
            Self::Simulator(Source::Link(link)) => format!("#/lab?s={link}"),
            Self::Simulator(Source::Replay(link)) if link.starts_with('?') => {
                format!("#/lab{link}&story=1")
            }
            Self::Simulator(Source::Replay(link)) => format!("#/lab?s={link}&story=1"),
            Self::Simulator(Source::Example(protocol, example_id)) => {
                format!("#/lab?preset={protocol}/{example_id}")
            }
            Self::Simulator(Source::Step(protocol, example_id, step_number)) => {
                format!("#/lab?preset={protocol}/{example_id}&stop={step_number}")
            }
            Self::Simulator(Source::ModifiedLesson(link, protocol, example_id)) => {
                format!("#/lab?s={link}&story={protocol}/{example_id}")
            }
        }
    }

    /// Returns the URL fragment for this route, with the presentation options copied from
    /// `current`.
    pub(crate) fn fragment_with_options(&self, current: &str) -> String {
        let mut fragment = self.fragment();
        let is_content =
            |name: &str| CONTENT_PARAMETERS.iter().any(|it| name.eq_ignore_ascii_case(it));
        for (name, value) in pairs(split_fragment(current).1).filter(|(name, _)| !is_content(name))
        {
            let separator = if fragment.contains('?') { '&' } else { '?' };
            fragment.push(separator);
            fragment.push_str(&format!("{name}={value}"));
        }
        fragment
    }

    /// The scenario title in the URL, if any.
    pub(crate) fn title(&self) -> Option<String> {
        let Self::Simulator(Source::Link(link) | Source::Replay(link)) = self else { return None };
        let (_, title) = pairs(link.strip_prefix('?')?).find(|(name, _)| *name == "t")?;
        Some(unescape(title)).filter(|title| !title.trim().is_empty())
    }

    /// True if the page is a teacher's preview of an assignment.
    pub(crate) fn is_preview(&self) -> bool {
        self.parameter("preview").as_deref() == Some("1")
    }

    /// True if the page plays a lesson of the course.
    pub(crate) fn is_course(&self) -> bool {
        matches!(self, Self::Simulator(source) if source.is_course())
    }

    /// True if the page shows the protocol editor, rather than the list of labs.
    pub(crate) fn is_editor(&self) -> bool {
        let Self::Page { page, rest, .. } = self else { return false };
        *page == Page::Editor || (*page == Page::Labs && !rest.is_empty())
    }

    /// True if the page is a full-window view of a run.
    pub(crate) fn fills_window(&self) -> bool {
        matches!(self, Self::Simulator(_)) || self.is_editor()
    }

    /// The source of the run to open, or `None` on pages without a run.
    pub(crate) fn source(&self) -> Option<Source> {
        match self {
            Self::Home => Some(Source::NewRun(None)),
            Self::Page { .. } => None,
            Self::Simulator(source) => Some(source.clone()),
        }
    }
}

impl Source {
    /// The demo run on the home page. It opens at the event in which the leader appends the third
    /// write, so that this sentence leads instead of the outcome. Slow messages keep the picture
    /// in motion, and need a wider range of election timeouts than the default.
    pub(crate) fn demo() -> Self {
        const RUN: &str = "n5.c1.x1.d20-50.w0.f1.Pelectionmin-200.Pelectionmax-700.Pheartbeat-100\
                           ~10.fire.A.election~150.X.L.S1~400.X.L.S4~600.X.L.S7~635726u_1.end";
        Self::Link(format!("1.{}.{RUN}", quorate_catalog::DEFAULT_LESSON.0))
    }

    /// The number of the initial lesson step, starting from 1.
    pub(crate) fn step_number(&self) -> Option<usize> {
        match self {
            Self::Step(_, _, step_number) => Some(*step_number),
            Self::Link(link) => {
                let step_number =
                    pairs(link.strip_prefix('?')?).find(|(name, _)| *name == "stop")?;
                step_number.1.parse().ok()
            }
            _ => None,
        }
    }

    /// The protocol ID or scenario text, which determines the protocol to load.
    pub(crate) fn text(&self) -> &str {
        match self {
            Self::NewRun(name) => name.as_deref().unwrap_or_default(),
            Self::Example(text, _)
            | Self::Step(text, _, _)
            | Self::ModifiedLesson(text, _, _)
            | Self::Link(text)
            | Self::Replay(text)
            | Self::Script(text) => text,
        }
    }

    /// The protocol ID and example ID, if this is a built-in example.
    pub(crate) fn example(&self) -> Option<(&str, &str)> {
        match self {
            Self::Example(protocol, example_id)
            | Self::Step(protocol, example_id, _)
            | Self::ModifiedLesson(_, protocol, example_id) => Some((protocol, example_id)),
            Self::NewRun(_) | Self::Link(_) | Self::Replay(_) | Self::Script(_) => None,
        }
    }

    /// True if this is a lesson of the course.
    pub(crate) fn is_course(&self) -> bool {
        self.example().is_some_and(|(group, _)| group == CatalogExample::COURSE)
    }

    /// A built-in lesson, at the step that the query string specifies.
    fn lesson(group: String, id: String, query: &str) -> Self {
        let stop = pairs(query).find(|(name, _)| name.eq_ignore_ascii_case("stop"));
        match stop.and_then(|(_, step_number)| step_number.parse().ok()) {
            Some(step_number) => Self::Step(group, id, step_number),
            None => Self::Example(group, id),
        }
    }

    /// Parses the source from a query string. Like the link parser, this uses the first source if
    /// there are several.
    fn parse(query: &str) -> Option<Self> {
        let first = |wanted: &str| pairs(query).find(|(name, _)| name.eq_ignore_ascii_case(wanted));
        let source = pairs(query).find_map(|(name, value)| match &*name.to_ascii_lowercase() {
            // Strip any leading `?`, because `Source::Link` uses that prefix to mark a link that
            // has a title.
            "s" => Some(Self::Link(value.trim_start_matches('?').to_owned())),
            "p" => Some(Self::NewRun(Some(unescape(value)))),
            "preset" => {
                // If the example ID is missing, use an empty ID so that the user gets a "not found"
                // error.
                let example_ids = split_example_name(value);
                let (protocol, example_id) =
                    example_ids.unwrap_or_else(|| (unescape(value), String::new()));
                Some(Self::lesson(protocol, example_id, query))
            }
            _ => None,
        })?;
        let Self::Link(link) = source else { return Some(source) };
        if let Some((protocol, example_id)) =
            first("story").and_then(|(_, name)| split_example_name(name))
        {
            return Some(Self::ModifiedLesson(link, protocol, example_id));
        }
        let extra_parameters = ["t", "stop"].into_iter().filter_map(first);
        let extra_parameters: String =
            extra_parameters.map(|(name, value)| format!("&{name}={value}")).collect();
        let link =
            if extra_parameters.is_empty() { link } else { format!("?s={link}{extra_parameters}") };
        let is_replay = first("story").is_some_and(|(_, value)| value == "1");
        Some(if is_replay { Self::Replay(link) } else { Self::Link(link) })
    }
}

/// The part of a fragment's query string that belongs to the route of a page.
fn page_query(page: Page, query: &str) -> String {
    match page {
        Page::Course | Page::Editor | Page::Labs => String::new(),
        _ if page.is_in_gallery() => {
            let parameter = pairs(query).find(|(name, _)| GALLERY_PARAMETERS.contains(name));
            parameter.map_or_default(|(name, value)| format!("{name}={value}"))
        }
        _ => query.to_owned(),
    }
}

/// Splits `PROTOCOL/EXAMPLE` into its two IDs.
fn split_example_name(name: &str) -> Option<(String, String)> {
    let name = unescape(name);
    let (protocol, example_id) = name.split_once('/')?;
    Some((protocol.to_owned(), example_id.to_owned()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn course_routes_round_trip_and_ignore_a_leftover_query() {
        for fragment in ["#/learn", "#/learn/log", "#/learn/log?stop=3"] {
            assert_eq!(Route::parse(fragment, "?s=1.some").fragment(), fragment);
        }
        assert_eq!(Route::parse("#/lab?preset=learn/log", ""), Route::parse("#/learn/log/", ""));
    }

    #[test]
    fn routes_round_trip_through_fragments() {
        let link = Route::Simulator(Source::Link("1.some.n5~end".to_owned()));
        let example_route =
            Route::Simulator(Source::Example("some".to_owned(), "partition".to_owned()));
        let new_run_route = Route::Simulator(Source::NewRun(Some("some".to_owned())));
        let replay = Route::Simulator(Source::Replay("1.some.n5~end".to_owned()));
        let titled_route = Route::Simulator(Source::Replay("?s=1.some~end&t=x".to_owned()));
        let experiment_with_settings =
            Route::under(Page::Experiments, "some").with_query("trials=9&ranges=1..2,3..4".into());
        let assignment = Route::to(Page::Assignments).with_query("a=Ab".to_owned());
        let [some, partition] = ["some", "partition"].map(str::to_owned);
        let step_route = Route::Simulator(Source::Step(some.clone(), partition.clone(), 4));
        let modified_lesson =
            Route::Simulator(Source::ModifiedLesson("1.some~end".to_owned(), some, partition));
        let lesson_routes = [replay, titled_route, step_route, modified_lesson];
        let others =
            [Route::Home, link, example_route, new_run_route, experiment_with_settings, assignment];
        for route in lesson_routes.into_iter().chain(others) {
            assert_eq!(Route::parse(&route.fragment(), ""), route);
        }
    }

    #[test]
    fn scenario_is_parsed_from_query() {
        let route = Route::Simulator(Source::Link("1.some".to_owned()));
        assert_eq!(Route::parse("", "?embed=1&s=1.some"), route);
        assert_eq!(Route::parse("#/", "?s=1.some"), route);
    }

    #[test]
    fn web_app_and_cli_pick_the_same_scenario() {
        let (one, other) = ("1.raft.n3~1.end", "1.raft.n4~2.end"); // tidy: any protocol does
        let url_parts = [
            (format!("?s={one}&s={other}"), String::new()),
            (String::new(), format!("#/lab?s={one}&s={other}")),
            (format!("?s={other}"), format!("#/lab?s={one}")),
        ];
        for (query, fragment) in url_parts {
            let route = Route::parse(&fragment, &query);
            assert_eq!(route, Route::Simulator(Source::Link(one.to_owned())));
            let url = format!("https://example.org/{query}{fragment}");
            let decoded = quorate_scenario::decode(&url, quorate_catalog::PROTOCOLS);
            assert_eq!(decoded.expect("the link should parse").scenario.setup.nodes, 3, "{url}");
        }
    }

    #[test]
    fn title_is_kept_with_scenario() {
        let route = Route::parse("#/lab?s=1.some&t=分区", "");
        assert_eq!(route, Route::Simulator(Source::Link("?s=1.some&t=分区".to_owned())));
        assert_eq!(Route::parse(&route.fragment(), ""), route);
        assert_eq!(route.title().as_deref(), Some("分区"));
        assert_eq!(Route::parse("#/lab?s=1.some&t=a%26b", "").title().as_deref(), Some("a&b"));
    }

    #[test]
    fn a_page_is_matched_before_a_run() {
        for &page in Page::ALL {
            assert_eq!(Route::parse(page.href(), "?s=1.some"), Route::to(page));
            for query in ["s=1.some", "p=some", "preset=some/one"] {
                assert_eq!(
                    Route::parse(&format!("{}?{query}", page.href()), "").page(),
                    Some(page)
                );
            }
        }
    }

    #[test]
    fn presentation_options_are_preserved() {
        let link = Route::Simulator(Source::Link("1.some~end".to_owned()));
        let current = "#/lab?preset=some/thing&speed=2&t=title&motion=off";
        assert_eq!(link.fragment_with_options(current), "#/lab?s=1.some~end&speed=2&motion=off");
        assert_eq!(link.fragment_with_options("#/"), "#/lab?s=1.some~end");
        assert_eq!(
            Route::to(Page::Browse).fragment_with_options("#/?lang=en"),
            "#/gallery?lang=en"
        );
    }

    #[test]
    fn third_party_parameters_are_ignored() {
        assert_eq!(Route::parse("#/lab?appinstall=0", ""), Route::Simulator(Source::NewRun(None)));
        assert_eq!(Route::parse("#nonsense", "?x"), Route::Home);
        assert!(!Route::Home.is_fallback_for("#nonsense"));
    }

    #[test]
    fn parsing_is_case_insensitive() {
        let link = Route::Simulator(Source::Link("1.some~end".to_owned()));
        assert_eq!(Route::parse("#/LAB?S=1.some~end", ""), link);
        assert_eq!(Route::parse("#/Gallery", ""), Route::to(Page::Browse));
        assert_eq!(
            Route::to(Page::Browse).fragment_with_options("#/LAB?S=1.some&speed=2"),
            "#/gallery?speed=2"
        );
    }

    #[test]
    fn unknown_page_is_distinguished_from_home() {
        let is_unknown = |fragment| Route::parse(fragment, "").is_fallback_for(fragment);
        for page in ["#/nowhere", "#/nowhere?lang=en", "#/experimental", "#/editorial", "#/labs"] {
            assert!(is_unknown(page), "{page}");
        }
        for page in ["", "#/", "#/?lang=en", "#/lab", "#/gallery", "#/experiment", "#/x?s=1.some"] {
            assert!(!is_unknown(page), "{page}");
        }
    }

    #[cfg(not(target_arch = "wasm32"))]
    #[test]
    fn manual_documents_content_parameters() {
        let page = quorate_protocol_harness::manual::read("reference/urls-and-messages.md");
        let mut documented = quorate_protocol_harness::manual::first_column(&page, "contents");
        let mut expected = CONTENT_PARAMETERS;
        documented.sort();
        expected.sort_unstable();
        assert_eq!(documented, expected);
    }
}
