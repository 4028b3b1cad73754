//! The parameters in the page's URL: configuration in the query string, and a run in the fragment.

use js_sys::Array;
use leptos::prelude::window;
use netsplit_guide::story::is_home;
use netsplit_guide::walkthrough::link::has_walkthrough;
use netsplit_session::session::link::{self, LinkError, query_and_fragment, trim_punctuation};
use netsplit_sim::base::SimTime;
use web_sys::UrlSearchParams;

/// The URL's parameters. Unknown ones are ignored, and invalid values are reported where they are used.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Query {
    /// A part of the page by name: `lessons`, `explore`, `challenges`, `databases`, `recording`, `load`, `sweep`, `interview`, `runs`, `pack`, `teacher`,
    /// `walkthrough`, `cost`, `histories`.
    pub(crate) page: Option<String>,
    /// A lesson's id.
    pub(crate) lesson: Option<String>,
    /// A step of the lesson: its position from 1, or its name.
    pub(crate) step: Option<String>,
    /// Which of the runs that the step compares, from 1.
    pub(crate) option: Option<String>,
    /// Whether the lesson is homework.
    pub(crate) is_homework: bool,
    /// A challenge's id.
    pub(crate) challenge: Option<String>,
    /// An interview question's id.
    pub(crate) question: Option<String>,
    /// A scenario's id.
    pub(crate) scenario: Option<String>,
    /// A well-known database, by any of its names. It is shown under a partition, or in `scenario` if that is set.
    pub(crate) system: Option<String>,
    /// A second database to compare with `system`, under the same partition.
    pub(crate) beside: Option<String>,
    /// One seed, or a range of them.
    pub(crate) seeds: Option<String>,
    /// The simulated time to open the run at, in milliseconds.
    pub(crate) start: Option<String>,
    /// Whether to start a batch of runs at once.
    pub(crate) run: bool,
    /// Whether the page is a scene in another page or on a slide: see `embed`.
    pub(crate) is_scene: bool,
    /// The URL of a scenario that doesn't ship with the page.
    pub(crate) source: Option<String>,
    pub(crate) theme: Option<String>,
    /// The fragment, with its `#`.
    pub(crate) fragment: String,
}

/// The top-level page that a URL leads to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Route {
    /// The main page: home, a lesson, a scenario, or a run from a link.
    Main,
    /// The list of lessons.
    Catalogue,
    /// The end of a lesson.
    Summary,
    /// The gallery of scenarios.
    Gallery,
    /// The list of challenges.
    Challenges,
    /// The overview of well-known databases.
    Databases,
    /// A real database's recording beside its simulation.
    Recording,
    /// A run under load.
    Load,
    /// A load scenario over many settings and seeds.
    Sweep,
    /// Batches of runs.
    Runs,
    /// What a teacher needs to prepare a lesson.
    TeacherPack,
    /// The window from which a teacher presents one.
    Teacher,
    /// The editor of a walkthrough.
    Walkthrough,
    /// What a cluster costs under each PACELC class.
    Cost,
    /// A history of the user's own.
    Histories,
    /// No page has the name that the address gives.
    NotFound,
}

/// A section of the site, as the header lists them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Section {
    Playground,
    Lessons,
    Challenges,
    Databases,
    Histories,
    Interview,
}

impl Query {
    /// Parses the address of this page.
    pub(crate) fn read() -> Query {
        let location = window().location();
        let (search, fragment) =
            query_and_fragment(&location.search().unwrap_or_default(), location.hash().unwrap_or_default());
        let Ok(words) = UrlSearchParams::new_with_str(&search) else { return Query { fragment, ..Query::default() } };
        let is_set = |name: &str| words.get(name).is_some_and(|value| parse_flag(&value) != Some(false));
        let is_slide =
            words.get("mode").is_some_and(|mode| ["present", "wall"].contains(&mode.trim().to_lowercase().as_str()));
        let name = |of: &str| words.get(of).map(|value| trim_punctuation(&value).to_owned());
        Query {
            page: name("page"),
            lesson: name("lesson"),
            step: name("step"),
            option: name("option"),
            is_homework: is_set("homework"),
            challenge: name("challenge"),
            question: name("question"),
            scenario: name("scenario"),
            system: name("system"),
            beside: name("beside"),
            seeds: words.get("seed"),
            start: words.get("start"),
            run: is_set("run"),
            is_scene: is_set("embed") || is_slide,
            source: words.get("src").map(|source| source.trim().to_owned()).filter(|source| !source.is_empty()),
            theme: words.get("theme"),
            fragment,
        }
    }

    /// The name-value pairs of this page's query string, in order.
    pub(crate) fn pairs() -> Vec<(String, String)> {
        let location = window().location();
        let (search, _) =
            query_and_fragment(&location.search().unwrap_or_default(), location.hash().unwrap_or_default());
        let Ok(words) = UrlSearchParams::new_with_str(&search) else { return Vec::new() };
        let text = |pair: &Array, at| pair.get(at).as_string().unwrap_or_default();
        Array::from(&words).iter().map(|pair| Array::from(&pair)).map(|pair| (text(&pair, 0), text(&pair, 1))).collect()
    }

    /// This page's URL without the embedding parameters.
    pub(crate) fn standalone_url() -> String {
        let location = window().location();
        let search = location.search().unwrap_or_default();
        let words = UrlSearchParams::new_with_str(&search).map(|words| {
            // What only a scene reads would do nothing there.
            for name in SCENE_PARAMETERS {
                words.delete(name);
            }
            words.to_string().as_string().unwrap_or_default()
        });
        format!("?{}{}", words.unwrap_or_default(), location.hash().unwrap_or_default())
    }

    /// Whether the address asks for the interview questions.
    pub(crate) fn is_interview(&self) -> bool {
        self.page.as_deref() == Some("interview")
    }

    /// Whether the address holds a walkthrough, which the main page plays as a lesson.
    pub(crate) fn has_walkthrough(&self) -> bool {
        self.lesson.is_none() && has_walkthrough(&self.fragment)
    }

    /// Whether the main page shows a run that is the user's own, as opposed to one that guides them.
    pub(crate) fn is_free_play(&self) -> bool {
        self.lesson.is_none() && self.challenge.is_none() && !self.is_interview() && !self.has_walkthrough()
    }

    /// Whether the URL names no page, lesson, scenario or run, so that the home page's intro is shown.
    pub(crate) fn is_home(&self) -> bool {
        !self.names_run() && !self.is_interview() && self.route() == Route::Main
    }

    /// Whether the URL names a lesson, a challenge, a scenario or a database, or holds a run.
    fn names_run(&self) -> bool {
        [&self.lesson, &self.challenge, &self.scenario, &self.system, &self.source].into_iter().any(Option::is_some)
            || self.has_walkthrough()
            || !matches!(link::decode(&self.fragment), Err(LinkError::NoRun))
    }

    /// The section of the site that the URL belongs to, if any.
    pub(crate) fn section(&self) -> Option<Section> {
        Some(match self.route() {
            Route::Runs | Route::NotFound => return None,
            Route::Catalogue | Route::Summary | Route::TeacherPack | Route::Teacher => Section::Lessons,
            Route::Gallery | Route::Load | Route::Sweep => Section::Lessons,
            Route::Challenges => Section::Challenges,
            Route::Histories => Section::Histories,
            Route::Databases | Route::Recording => Section::Databases,
            Route::Main if self.lesson.is_some() => Section::Lessons,
            Route::Main if self.challenge.is_some() => Section::Challenges,
            Route::Main if self.is_interview() => Section::Interview,
            Route::Main if self.system.is_some() => Section::Databases,
            Route::Main if self.scenario.as_ref().is_some_and(|id| id != "own-cluster" && !is_home(id)) => {
                Section::Lessons
            }
            Route::Main | Route::Walkthrough | Route::Cost => Section::Playground,
        })
    }

    /// The top-level page that these URL parameters lead to.
    pub(crate) fn route(&self) -> Route {
        match self.page.as_deref() {
            Some("runs") => Route::Runs,
            Some("lessons") => Route::Catalogue,
            Some("explore") => Route::Gallery,
            Some("challenges") => Route::Challenges,
            Some("databases") => Route::Databases,
            Some("recording") => Route::Recording,
            Some("load") => Route::Load,
            Some("sweep") => Route::Sweep,
            // The command line prints such links without a page.
            None if self.fragment.starts_with("#load") && !self.has_walkthrough() => Route::Load,
            Some("pack") => Route::TeacherPack,
            Some("teacher") => Route::Teacher,
            Some("walkthrough") => Route::Walkthrough,
            Some("cost") => Route::Cost,
            Some("histories") => Route::Histories,
            Some("summary") => Route::Summary,
            _ if self.run => Route::Runs,
            None | Some("" | "interview") => Route::Main,
            Some(_) if self.is_scene || self.names_run() => Route::Main,
            Some(_) => Route::NotFound,
        }
    }

    /// The `option` parameter as a zero-based index: which of the runs that a lesson step compares to show.
    pub(crate) fn option(&self) -> Option<usize> {
        self.option.as_ref()?.trim().parse::<usize>().ok()?.checked_sub(1)
    }

    /// The single seed in the address, if there is one.
    ///
    /// # Errors
    /// The text in its place, shortened, if that is no seed.
    pub(crate) fn seed(&self) -> Result<Option<u32>, String> {
        let Some(text) = self.seeds.as_deref().map(str::trim).filter(|text| !text.is_empty()) else { return Ok(None) };
        text.parse().map(Some).map_err(|_| shortened(text))
    }

    /// The simulated time to open the run at.
    ///
    /// # Errors
    /// The text in its place, shortened, if that is no time.
    pub(crate) fn start(&self) -> Result<SimTime, String> {
        let text = self.start.as_deref().map_or("", str::trim);
        match text.parse::<f64>() {
            _ if text.is_empty() => Ok(SimTime::ZERO),
            Ok(ms) if ms.is_finite() && ms >= 0.0 => Ok(SimTime((ms * 1_000.0) as u64)),
            _ => Err(shortened(text)),
        }
    }
}

pub(crate) const HISTORIES_PAGE: &str = "?page=histories";

/// The fragment with which the Histories page opens an exercise. Brackets are encoded too, because they would end a link in
/// Markdown or a chat.
pub(crate) fn exercise_fragment(text: &str) -> String {
    let encoded = String::from(js_sys::encode_uri_component(text));
    format!("#exercise={}", encoded.replace('(', "%28").replace(')', "%29").replace('!', "%21"))
}

/// How many characters of an invalid URL parameter's value an error message quotes.
const MAX_ECHOED_CHARS: usize = 40;

/// Truncates an invalid parameter value to `MAX_ECHOED_CHARS`, for quoting in an error message.
pub(crate) fn shortened(text: &str) -> String {
    text.chars().take(MAX_ECHOED_CHARS).collect()
}

/// The URL parameters that only an embedded view (a scene) reads.
pub(crate) const SCENE_PARAMETERS: [&str; 18] = [
    "embed", "mode", "controls", "panels", "autoplay", "loop", "again", "end", "speed", "motion", "edit", "links",
    "answers", "preview", "api", "origin", "id", "resize",
];

/// Parses a boolean leniently. A parameter without a value means yes.
pub(crate) fn parse_flag(text: &str) -> Option<bool> {
    match text.trim().to_ascii_lowercase().as_str() {
        "" | "1" | "true" | "yes" | "on" => Some(true),
        "0" | "false" | "no" | "off" => Some(false),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn seed(text: Option<&str>) -> Result<Option<u32>, String> {
        Query { seeds: text.map(str::to_owned), ..Query::default() }.seed()
    }

    #[test]
    fn unknown_page_is_not_found_unless_the_address_names_a_run() {
        let unknown = Query { page: Some("nope".to_owned()), ..Query::default() };
        assert_eq!((unknown.route(), unknown.section(), unknown.is_home()), (Route::NotFound, None, false));
        let with_run = Query { scenario: Some("home".to_owned()), ..unknown };
        assert_eq!((with_run.route(), with_run.section()), (Route::Main, Some(Section::Lessons)));
    }

    #[test]
    fn invalid_seed_is_returned_as_the_error() {
        assert_eq!(seed(None), Ok(None));
        assert_eq!(seed(Some(" ")), Ok(None));
        assert_eq!(seed(Some(" 7 ")), Ok(Some(7)));
        assert_eq!(seed(Some("4294967295")), Ok(Some(u32::MAX)));
        for wrong in ["4294967296", "-1", "0-39", "seven", "1.5"] {
            assert_eq!(seed(Some(wrong)), Err(wrong.to_owned()));
        }
        assert_eq!(seed(Some(&"é".repeat(900))).map_err(|text| text.chars().count()), Err(MAX_ECHOED_CHARS));
    }
}
