//! The URL parameters of a scene: how it is shown and who may control it. Parsing is lenient. An invalid value is
//! reported and replaced by its default.

use netsplit_sim::base::SimTime;
use netsplit_view::playback::pace::Speed;

use crate::ui::kit::prefs::Theme;
use crate::ui::kit::url_parameters::{SCENE_PARAMETERS, parse_flag};

/// What an embedded view is for: a lesson, free exploration, a slide, a projector or a quiz.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum EmbedMode {
    /// A lesson as its author meant it, or a run.
    #[default]
    Lesson,
    /// Everything is allowed from the start.
    Explore,
    /// A slide: large text, no help, and a remote's keys go through the steps.
    Present,
    /// A lecture hall's projector: a whole lesson as a slide that fills its window.
    Projector,
    /// Questions without their answers.
    Quiz,
}

/// How many controls an embedded view shows below the cluster diagram.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Controls {
    Full,
    #[default]
    Min,
    /// Only play and pause, so that motion can always be stopped.
    None,
}

/// When the right answer to a question is revealed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum AnswerReveal {
    Hide,
    /// After the learner has answered.
    #[default]
    After,
    /// From the start.
    Show,
}

/// An optional panel that an embedded view can show besides the cluster diagram.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum EmbedPanel {
    /// The lesson's text.
    Notes,
    /// The timeline.
    History,
    /// The metrics.
    Metrics,
    /// The list of events.
    Log,
}

/// The message format in which an embedded view reports its size to the host page.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum ResizeProtocol {
    #[default]
    None,
    Netsplit,
    Embedly,
    /// `lti.frameResize`, for learning management systems.
    Lti,
    /// A bare `{ height }` object.
    Height,
}

/// The options of an embedded view, parsed from its URL.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct EmbedOptions {
    pub(crate) mode: EmbedMode,
    pub(crate) controls: Controls,
    /// The panels to show; `None` for the default.
    pub(crate) panels: Option<Vec<EmbedPanel>>,
    pub(crate) autoplay: bool,
    pub(crate) loops: bool,
    /// Whether a scene that is left and entered again starts over.
    pub(crate) restarts_on_reentry: bool,
    /// When a run stops, in simulated time.
    pub(crate) end: Option<SimTime>,
    pub(crate) speed: Option<Speed>,
    pub(crate) theme: Option<Theme>,
    /// Whether to force motion on or off; `None` follows the system setting.
    pub(crate) has_motion: Option<bool>,
    pub(crate) is_read_only: bool,
    pub(crate) has_no_links: bool,
    pub(crate) answers: AnswerReveal,
    /// Whether the host page may control the scene.
    pub(crate) is_api_enabled: bool,
    /// The only origin that may control the scene, and the only one that receives private messages.
    pub(crate) origin: Option<String>,
    /// An identifier chosen by the host page, included in every message.
    pub(crate) id: Option<String>,
    pub(crate) resize: ResizeProtocol,
    /// Whether keys that the scene can't use are forwarded to the host page.
    pub(crate) forwards_keys: bool,
}

/// All other known URL parameters. The last four are reserved for features that the page doesn't have yet.
const OTHER_PARAMETERS: [&str; 23] = [
    "page",
    "lesson",
    "step",
    "option",
    "challenge",
    "version",
    "moves",
    "changes",
    "scenario",
    "system",
    "beside",
    "seed",
    "start",
    "run",
    "theme",
    "src",
    "keys",
    "homework",
    "positions",
    "lang",
    "locale",
    "sound",
    "store",
];

impl EmbedOptions {
    /// Parses a URL's name-value pairs. Also returns a sentence for each problem with them.
    pub(crate) fn parse(words: &[(String, String)]) -> (Self, Vec<String>) {
        let mut it = ParameterParser { pairs: words, problems: Vec::new() };
        let mode = it.one_of(
            "mode",
            &[
                ("lesson", EmbedMode::Lesson),
                ("explore", EmbedMode::Explore),
                ("present", EmbedMode::Present),
                ("wall", EmbedMode::Projector),
                ("quiz", EmbedMode::Quiz),
            ],
        );
        let mode = mode.unwrap_or_default();
        let is_shown = mode == EmbedMode::Present;
        let controls =
            it.one_of("controls", &[("full", Controls::Full), ("min", Controls::Min), ("0", Controls::None)]);
        let explores = if mode == EmbedMode::Explore { Controls::Full } else { Controls::Min };
        let answers = it.one_of(
            "answers",
            &[("hide", AnswerReveal::Hide), ("after", AnswerReveal::After), ("show", AnswerReveal::Show)],
        );
        let untold = if mode == EmbedMode::Quiz { AnswerReveal::Hide } else { AnswerReveal::After };
        let resize = [
            ("none", ResizeProtocol::None),
            ("netsplit", ResizeProtocol::Netsplit),
            ("embedly", ResizeProtocol::Embedly),
            ("lti", ResizeProtocol::Lti),
            ("height", ResizeProtocol::Height),
        ];
        let options = Self {
            mode,
            controls: controls.unwrap_or(explores),
            panels: it.panels(),
            autoplay: it.flag("autoplay", false),
            loops: it.flag("loop", false),
            restarts_on_reentry: it.one_of("again", &[("go-on", false), ("start-over", true)]).unwrap_or_default(),
            end: it.end(),
            speed: it.speed(),
            theme: it.one_of("theme", &Theme::ALL),
            has_motion: it.one_of("motion", &[("auto", None), ("reduce", Some(false)), ("full", Some(true))]).flatten(),
            is_read_only: !it.flag("edit", true),
            has_no_links: !it.flag("links", true),
            answers: answers.unwrap_or(untold),
            is_api_enabled: it.flag("api", false),
            origin: it.origin(),
            id: it.id(),
            resize: it.one_of("resize", &resize).unwrap_or_default(),
            forwards_keys: it.one_of("keys", &[("own", false), ("forward", true)]).unwrap_or(is_shown),
        };
        it.flag("embed", false);
        it.flag("preview", false);
        it.report_typos();
        (options, it.problems)
    }
}

/// Parses URL parameters, and collects the problems that it finds.
struct ParameterParser<'a> {
    pairs: &'a [(String, String)],
    problems: Vec<String>,
}

/// How much of an invalid value an error message quotes.
const MAX_ECHOED_CHARS: usize = 40;

impl ParameterParser<'_> {
    /// The trimmed value of the first URL parameter with this name.
    fn value(&self, name: &str) -> Option<String> {
        let (_, value) = self.pairs.iter().find(|(other, _)| other == name)?;
        Some(value.trim().to_owned())
    }

    /// Records that `value` is invalid for the parameter `name`. `instead` says what would be valid.
    fn report_invalid(&mut self, name: &str, value: &str, instead: &str) {
        let value: String = value.chars().take(MAX_ECHOED_CHARS).collect();
        self.problems.push(format!("“{value}” is no value of “{name}”. Write {instead}"));
    }

    /// Parses a boolean URL parameter, falling back to `or` if it is missing or invalid.
    fn flag(&mut self, name: &str, or: bool) -> bool {
        let Some(value) = self.value(name) else { return or };
        parse_flag(&value).unwrap_or_else(|| {
            self.report_invalid(name, &value, "1 or 0");
            or
        })
    }

    /// Parses one of several keywords, ignoring case.
    fn one_of<T: Copy>(&mut self, name: &str, words: &[(&str, T)]) -> Option<T> {
        let value = self.value(name).filter(|value| !value.is_empty())?;
        let found = words.iter().find(|(word, _)| word.eq_ignore_ascii_case(&value)).map(|(_, it)| *it);
        if found.is_none() {
            let all: Vec<&str> = words.iter().map(|(word, _)| *word).collect();
            self.report_invalid(name, &value, &all.join(", "));
        }
        found
    }

    /// Parses `panels`, the comma-separated list of optional panels to show.
    fn panels(&mut self) -> Option<Vec<EmbedPanel>> {
        let value = self.value("panels").filter(|value| !value.is_empty())?;
        let mut panels = Vec::new();
        for word in value.split(',').map(|word| word.trim().to_ascii_lowercase()) {
            match word.as_str() {
                // The stage is always there.
                "" | "diagram" => {}
                "notes" => panels.push(EmbedPanel::Notes),
                "history" => panels.push(EmbedPanel::History),
                "metrics" => panels.push(EmbedPanel::Metrics),
                "log" => panels.push(EmbedPanel::Log),
                other => self.report_invalid("panels", other, "diagram, notes, history, metrics, log"),
            }
        }
        Some(panels)
    }

    /// Parses the `value` of parameter `name` as a number above 0 and up to `most`, or else reports it with the advice
    /// `instead`.
    fn number(&mut self, name: &str, value: &str, most: f64, instead: &str) -> Option<f64> {
        let number = value.parse::<f64>().ok().filter(|number| *number > 0.0 && *number <= most);
        if number.is_none() {
            self.report_invalid(name, value, instead);
        }
        number
    }

    /// Parses `end`, the simulated time in milliseconds at which playback stops.
    fn end(&mut self) -> Option<SimTime> {
        let value = self.value("end").filter(|value| !value.is_empty())?;
        let ms = self.number("end", &value, 1e12, "a number of simulated milliseconds")?;
        Some(SimTime((ms * 1_000.0) as u64))
    }

    /// Parses `speed`: a factor of real time, or `story` for automatic pacing.
    fn speed(&mut self) -> Option<Speed> {
        let value = self.value("speed").filter(|value| !value.is_empty())?;
        if value.eq_ignore_ascii_case("story") {
            return Some(Speed::Story { skip_quiet: true });
        }
        parse_speed(&value).or_else(|| {
            self.report_invalid("speed", &value, "story, or a number from 0.001 to 100");
            None
        })
    }

    /// Parses `origin`, the only web origin that may control the embedded view. An invalid one allows none.
    fn origin(&mut self) -> Option<String> {
        let value = self.value("origin").filter(|value| !value.is_empty())?;
        let is_origin = value.split_once("://").is_some_and(|(scheme, host)| {
            !scheme.is_empty() && !host.is_empty() && !host.contains(['/', '?', '#', '*', ' '])
        });
        if !is_origin {
            self.report_invalid("origin", &value, "a scheme and a host, such as https://slides.example");
        }
        // Fail closed: with an invalid origin, no page may control the scene.
        Some(if is_origin { value.to_ascii_lowercase() } else { "null".to_owned() })
    }

    /// The `id` parameter. Any text is accepted, since it is an element's id in the host page and is only echoed back.
    fn id(&self) -> Option<String> {
        let (_, id) = self.pairs.iter().find(|(name, _)| name == "id")?;
        Some(id.clone()).filter(|id| !id.is_empty())
    }

    /// Reports parameter names that look misspelled. Other unknown names, such as `utm_source`, are ignored.
    fn report_typos(&mut self) {
        for (name, _) in self.pairs {
            if SCENE_PARAMETERS.iter().chain(&OTHER_PARAMETERS).any(|known| known == name) {
                continue;
            }
            let low = name.trim().to_ascii_lowercase();
            let near = SCENE_PARAMETERS
                .iter()
                .chain(&OTHER_PARAMETERS)
                .find(|known| **known == low || known.len() > 3 && is_one_edit_away(&low, known));
            if let Some(near) = near {
                let name: String = name.chars().take(MAX_ECHOED_CHARS).collect();
                self.problems.push(format!("“{name}” is not known. Did you mean “{near}”"));
            }
        }
    }
}

/// A speed as a factor of real time.
fn parse_speed(text: &str) -> Option<Speed> {
    let factor = text.trim().parse::<f64>().ok().filter(|factor| (0.001..=100.0).contains(factor))?;
    let length = netsplit_sim::base::SimDuration((factor * 1_000_000.0) as u64);
    Some(Speed::Fixed(netsplit_view::playback::pace::Rate::per_second(length)))
}

/// Whether two words differ in one letter: changed, missing, added, or swapped with the next.
fn is_one_edit_away(one: &str, other: &str) -> bool {
    let (a, b): (Vec<char>, Vec<char>) = (one.chars().collect(), other.chars().collect());
    let same = a.iter().zip(&b).take_while(|(a, b)| a == b).count();
    let (rest_a, rest_b) = (&a[same..], &b[same..]);
    match (rest_a, rest_b) {
        ([], []) => true,
        ([x, y, more @ ..], [v, w, others @ ..]) if x == w && y == v && more == others => true,
        ([_, more @ ..], [_, others @ ..]) if more == others => true,
        ([_, more @ ..], _) if more == rest_b => true,
        (_, [_, others @ ..]) => rest_a == others,
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(words: &[(&str, &str)]) -> (EmbedOptions, Vec<String>) {
        let words: Vec<(String, String)> = words.iter().map(|(a, b)| ((*a).to_owned(), (*b).to_owned())).collect();
        EmbedOptions::parse(&words)
    }

    #[test]
    fn flags_are_parsed_leniently() {
        for yes in ["True", "1", "YES", "1 ", "", "on"] {
            assert!(read(&[("autoplay", yes)]).0.autoplay, "{yes:?}");
        }
        for no in ["False", "0", " no", "OFF"] {
            assert!(!read(&[("autoplay", no)]).0.autoplay, "{no:?}");
        }
        let (options, problems) = read(&[("autoplay", "sometimes"), ("edit", "perhaps")]);
        assert!(!options.autoplay && !options.is_read_only && problems.len() == 2, "{problems:?}");
    }

    #[test]
    fn invalid_value_is_reported_and_falls_back_to_default() {
        let (options, problems) = read(&[("mode", "presnt"), ("speed", "fast"), ("panels", "log,code"), ("end", "-1")]);
        assert_eq!((options.mode, options.speed, options.end), (EmbedMode::Lesson, None, None));
        assert_eq!(options.panels, Some(vec![EmbedPanel::Log]));
        assert_eq!(problems.len(), 4, "{problems:?}");
        assert_eq!(problems[0], "“presnt” is no value of “mode”. Write lesson, explore, present, wall, quiz");
    }

    #[test]
    fn only_misspelled_names_are_reported() {
        let words =
            [("Theme", "dark"), ("autopaly", "1"), ("lesso", "x"), ("utm_source", "news"), ("ref", "a"), ("v", "2")];
        let (_, problems) = read(&words);
        assert_eq!(problems.len(), 3, "{problems:?}");
        assert!(problems.iter().zip(["theme", "autoplay", "lesson"]).all(|(text, name)| text.contains(name)));
    }

    #[test]
    fn invalid_origin_allows_no_host() {
        assert_eq!(read(&[("origin", "https://Slides.example")]).0.origin.as_deref(), Some("https://slides.example"));
        for wrong in ["*", "slides.example", "https://slides.example/deck"] {
            let (options, problems) = read(&[("origin", wrong)]);
            assert_eq!((options.origin.as_deref(), problems.len()), (Some("null"), 1), "{wrong}");
        }
    }

    #[test]
    fn any_html_id_is_accepted() {
        for id in ["scene.1", "#1", "größe", "a:b/c", "🦀", &"x".repeat(200)] {
            assert_eq!(
                read(&[("id", id)]),
                (EmbedOptions { id: Some(id.to_owned()), ..EmbedOptions::default() }, Vec::new())
            );
        }
    }

    #[test]
    fn slides_forward_keys_and_quizzes_hide_answers() {
        assert!(read(&[("mode", "present")]).0.forwards_keys);
        assert!(!read(&[("mode", "present"), ("keys", "own")]).0.forwards_keys);
        assert_eq!(read(&[("mode", "quiz")]).0.answers, AnswerReveal::Hide);
        assert_eq!(read(&[("mode", "quiz"), ("answers", "after")]).0.answers, AnswerReveal::After);
    }
}
