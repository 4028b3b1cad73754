//! What the address of a scene wishes for: how it is shown, and who drives it. Values are read as people write them; what cannot be read
//! is told, and its default holds.

use netsplit_sim::base::SimTime;
use netsplit_view::pace::Speed;

use crate::ui::prefs::Theme;

/// What the frame is for.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Mode {
    /// A lesson as its author meant it, or a run.
    #[default]
    Lesson,
    /// Everything is allowed from the start.
    Explore,
    /// A slide: large letters, no help, and a remote's keys go through the steps.
    Present,
    /// The wall of a lecture hall: a slide that fills its window with a whole lesson.
    Wall,
    /// Questions without their answers.
    Quiz,
}

/// The controls below the stage.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Controls {
    Full,
    #[default]
    Min,
    /// Only what pauses and plays: whatever moves can be stopped.
    None,
}

/// When a learner is told what was right.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Answers {
    Hide,
    #[default]
    After,
    /// From the start.
    Show,
}

/// What is shown besides the stage.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Extra {
    /// The lesson's text.
    Notes,
    /// The timeline.
    History,
    /// The readings.
    Metrics,
    /// The list of events.
    Log,
}

/// The dialect in which the host page is told the scene's size.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Resize {
    #[default]
    None,
    Netsplit,
    Embedly,
    Lti,
    Height,
}

/// The wishes of an address.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Wishes {
    pub(crate) mode: Mode,
    pub(crate) controls: Controls,
    /// `None` for what the scene has by itself.
    pub(crate) panels: Option<Vec<Extra>>,
    pub(crate) autoplay: bool,
    pub(crate) loops: bool,
    /// Whether a scene that is left and entered again starts over.
    pub(crate) starts_over: bool,
    /// When a run stops, in simulated time.
    pub(crate) end: Option<SimTime>,
    pub(crate) speed: Option<Speed>,
    pub(crate) theme: Option<Theme>,
    /// Whether motion was asked for, or to be reduced; `None` follows the system.
    pub(crate) moves: Option<bool>,
    pub(crate) is_read_only: bool,
    pub(crate) has_no_links: bool,
    pub(crate) answers: Answers,
    /// Whether the host page may steer the scene.
    pub(crate) takes_orders: bool,
    /// The only page that may steer it, and the only one that is told more than sizes and steps.
    pub(crate) origin: Option<String>,
    /// The name that the host page gave it, in every message.
    pub(crate) id: Option<String>,
    pub(crate) resize: Resize,
    /// Whether keys that the scene has no use for are handed on to the host page.
    pub(crate) hands_on_keys: bool,
}

/// The names that only a scene reads.
pub(crate) const OF_SCENES: [&str; 18] = [
    "embed", "mode", "controls", "panels", "autoplay", "loop", "again", "end", "speed", "motion", "edit", "links",
    "answers", "preview", "api", "origin", "id", "resize",
];

/// The others that an address may have. The last four wait until the page has what they set.
const OTHERS: [&str; 18] = [
    "page", "lesson", "step", "option", "scenario", "system", "beside", "seed", "start", "run", "theme", "src", "keys",
    "homework", "lang", "locale", "sound", "store",
];

/// The meaning of a yes or no, as people write it; a name without a value is a yes.
pub(crate) fn yes_or_no(text: &str) -> Option<bool> {
    match text.trim().to_ascii_lowercase().as_str() {
        "" | "1" | "true" | "yes" | "on" => Some(true),
        "0" | "false" | "no" | "off" => Some(false),
        _ => None,
    }
}

impl Wishes {
    /// Reads the names and values of an address. Also returns what is wrong with them, a sentence each.
    pub(crate) fn read(words: &[(String, String)]) -> (Self, Vec<String>) {
        let mut it = Reader { words, problems: Vec::new() };
        let mode = it.one_of(
            "mode",
            &[
                ("lesson", Mode::Lesson),
                ("explore", Mode::Explore),
                ("present", Mode::Present),
                ("wall", Mode::Wall),
                ("quiz", Mode::Quiz),
            ],
        );
        let mode = mode.unwrap_or_default();
        let is_shown = mode == Mode::Present;
        let controls =
            it.one_of("controls", &[("full", Controls::Full), ("min", Controls::Min), ("0", Controls::None)]);
        let explores = if mode == Mode::Explore { Controls::Full } else { Controls::Min };
        let answers =
            it.one_of("answers", &[("hide", Answers::Hide), ("after", Answers::After), ("show", Answers::Show)]);
        let untold = if mode == Mode::Quiz { Answers::Hide } else { Answers::After };
        let resize = [
            ("none", Resize::None),
            ("netsplit", Resize::Netsplit),
            ("embedly", Resize::Embedly),
            ("lti", Resize::Lti),
            ("height", Resize::Height),
        ];
        let wishes = Self {
            mode,
            controls: controls.unwrap_or(explores),
            panels: it.panels(),
            autoplay: it.flag("autoplay", false),
            loops: it.flag("loop", false),
            starts_over: it.one_of("again", &[("go-on", false), ("start-over", true)]).unwrap_or_default(),
            end: it.end(),
            speed: it.speed(),
            theme: it.one_of("theme", &Theme::ALL),
            moves: it.one_of("motion", &[("auto", None), ("reduce", Some(false)), ("full", Some(true))]).flatten(),
            is_read_only: !it.flag("edit", true),
            has_no_links: !it.flag("links", true),
            answers: answers.unwrap_or(untold),
            takes_orders: it.flag("api", false),
            origin: it.origin(),
            id: it.id(),
            resize: it.one_of("resize", &resize).unwrap_or_default(),
            hands_on_keys: it.one_of("keys", &[("own", false), ("forward", true)]).unwrap_or(is_shown),
        };
        it.flag("embed", false);
        it.flag("preview", false);
        it.near_misses();
        (wishes, it.problems)
    }
}

struct Reader<'a> {
    words: &'a [(String, String)],
    problems: Vec<String>,
}

/// The most characters of a wrong value that are repeated.
const SHOWN: usize = 40;

impl Reader<'_> {
    fn value(&self, name: &str) -> Option<String> {
        let (_, value) = self.words.iter().find(|(other, _)| other == name)?;
        Some(value.trim().to_owned())
    }

    fn is_wrong(&mut self, name: &str, value: &str, instead: &str) {
        let value: String = value.chars().take(SHOWN).collect();
        self.problems.push(format!("“{value}” is no value of “{name}”. Write {instead}"));
    }

    fn flag(&mut self, name: &str, or: bool) -> bool {
        let Some(value) = self.value(name) else { return or };
        yes_or_no(&value).unwrap_or_else(|| {
            self.is_wrong(name, &value, "1 or 0");
            or
        })
    }

    /// One of several words, in any case.
    fn one_of<T: Copy>(&mut self, name: &str, words: &[(&str, T)]) -> Option<T> {
        let value = self.value(name).filter(|value| !value.is_empty())?;
        let found = words.iter().find(|(word, _)| word.eq_ignore_ascii_case(&value)).map(|(_, it)| *it);
        if found.is_none() {
            let all: Vec<&str> = words.iter().map(|(word, _)| *word).collect();
            self.is_wrong(name, &value, &all.join(", "));
        }
        found
    }

    fn panels(&mut self) -> Option<Vec<Extra>> {
        let value = self.value("panels").filter(|value| !value.is_empty())?;
        let mut panels = Vec::new();
        for word in value.split(',').map(|word| word.trim().to_ascii_lowercase()) {
            match word.as_str() {
                // The stage is always there.
                "" | "diagram" => {}
                "notes" => panels.push(Extra::Notes),
                "history" => panels.push(Extra::History),
                "metrics" => panels.push(Extra::Metrics),
                "log" => panels.push(Extra::Log),
                other => self.is_wrong("panels", other, "diagram, notes, history, metrics, log"),
            }
        }
        Some(panels)
    }

    fn number(&mut self, name: &str, value: &str, most: f64, instead: &str) -> Option<f64> {
        let number = value.parse::<f64>().ok().filter(|number| *number > 0.0 && *number <= most);
        if number.is_none() {
            self.is_wrong(name, value, instead);
        }
        number
    }

    fn end(&mut self) -> Option<SimTime> {
        let value = self.value("end").filter(|value| !value.is_empty())?;
        let ms = self.number("end", &value, 1e12, "a number of simulated milliseconds")?;
        Some(SimTime((ms * 1_000.0) as u64))
    }

    fn speed(&mut self) -> Option<Speed> {
        let value = self.value("speed").filter(|value| !value.is_empty())?;
        if value.eq_ignore_ascii_case("story") {
            return Some(Speed::Story { skip_quiet: true });
        }
        speed_of(&value).or_else(|| {
            self.is_wrong("speed", &value, "story, or a number from 0.001 to 100");
            None
        })
    }

    fn origin(&mut self) -> Option<String> {
        let value = self.value("origin").filter(|value| !value.is_empty())?;
        let is_origin = value.split_once("://").is_some_and(|(scheme, host)| {
            !scheme.is_empty() && !host.is_empty() && !host.contains(['/', '?', '#', '*', ' '])
        });
        if !is_origin {
            self.is_wrong("origin", &value, "a scheme and a host, such as https://slides.example");
        }
        // Nobody may steer it rather than anybody.
        Some(if is_origin { value.to_ascii_lowercase() } else { "null".to_owned() })
    }

    /// Any text: it is an element's name in somebody else's page, and only repeated to that.
    fn id(&self) -> Option<String> {
        let (_, id) = self.words.iter().find(|(name, _)| name == "id")?;
        Some(id.clone()).filter(|id| !id.is_empty())
    }

    /// Names that are almost right. Others belong to somebody else, such as `utm_source`.
    fn near_misses(&mut self) {
        for (name, _) in self.words {
            if OF_SCENES.iter().chain(&OTHERS).any(|known| known == name) {
                continue;
            }
            let low = name.trim().to_ascii_lowercase();
            let near =
                OF_SCENES.iter().chain(&OTHERS).find(|known| **known == low || known.len() > 3 && is_near(&low, known));
            if let Some(near) = near {
                let name: String = name.chars().take(SHOWN).collect();
                self.problems.push(format!("“{name}” is not known. Did you mean “{near}”"));
            }
        }
    }
}

/// A speed as a factor of real time.
fn speed_of(text: &str) -> Option<Speed> {
    let factor = text.trim().parse::<f64>().ok().filter(|factor| (0.001..=100.0).contains(factor))?;
    let length = netsplit_sim::base::SimDuration((factor * 1_000_000.0) as u64);
    Some(Speed::Fixed(netsplit_view::pace::Rate::per_second(length)))
}

/// Whether two words differ in one letter: changed, missing, added, or swapped with the next.
fn is_near(one: &str, other: &str) -> bool {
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

    fn read(words: &[(&str, &str)]) -> (Wishes, Vec<String>) {
        let words: Vec<(String, String)> = words.iter().map(|(a, b)| ((*a).to_owned(), (*b).to_owned())).collect();
        Wishes::read(&words)
    }

    #[test]
    fn yes_and_no_are_read_as_people_write_them() {
        for yes in ["True", "1", "YES", "1 ", "", "on"] {
            assert!(read(&[("autoplay", yes)]).0.autoplay, "{yes:?}");
        }
        for no in ["False", "0", " no", "OFF"] {
            assert!(!read(&[("autoplay", no)]).0.autoplay, "{no:?}");
        }
        let (wishes, problems) = read(&[("autoplay", "sometimes"), ("edit", "perhaps")]);
        assert!(!wishes.autoplay && !wishes.is_read_only && problems.len() == 2, "{problems:?}");
    }

    #[test]
    fn a_wrong_value_is_told_with_the_right_ones_and_its_default_holds() {
        let (wishes, problems) = read(&[("mode", "presnt"), ("speed", "fast"), ("panels", "log,code"), ("end", "-1")]);
        assert_eq!((wishes.mode, wishes.speed, wishes.end), (Mode::Lesson, None, None));
        assert_eq!(wishes.panels, Some(vec![Extra::Log]));
        assert_eq!(problems.len(), 4, "{problems:?}");
        assert_eq!(problems[0], "“presnt” is no value of “mode”. Write lesson, explore, present, wall, quiz");
    }

    #[test]
    fn names_that_are_almost_right_are_told_and_others_are_not() {
        let words =
            [("Theme", "dark"), ("autopaly", "1"), ("lesso", "x"), ("utm_source", "news"), ("ref", "a"), ("v", "2")];
        let (_, problems) = read(&words);
        assert_eq!(problems.len(), 3, "{problems:?}");
        assert!(problems.iter().zip(["theme", "autoplay", "lesson"]).all(|(text, name)| text.contains(name)));
    }

    #[test]
    fn a_page_that_may_steer_is_named_exactly_or_nobody_may() {
        assert_eq!(read(&[("origin", "https://Slides.example")]).0.origin.as_deref(), Some("https://slides.example"));
        for wrong in ["*", "slides.example", "https://slides.example/deck"] {
            let (wishes, problems) = read(&[("origin", wrong)]);
            assert_eq!((wishes.origin.as_deref(), problems.len()), (Some("null"), 1), "{wrong}");
        }
    }

    #[test]
    fn whatever_html_takes_for_an_id_is_a_name() {
        for id in ["scene.1", "#1", "größe", "a:b/c", "🦀", &"x".repeat(200)] {
            assert_eq!(read(&[("id", id)]), (Wishes { id: Some(id.to_owned()), ..Wishes::default() }, Vec::new()));
        }
    }

    #[test]
    fn a_slide_hands_keys_on_and_a_quiz_hides_its_answers() {
        assert!(read(&[("mode", "present")]).0.hands_on_keys);
        assert!(!read(&[("mode", "present"), ("keys", "own")]).0.hands_on_keys);
        assert_eq!(read(&[("mode", "quiz")]).0.answers, Answers::Hide);
        assert_eq!(read(&[("mode", "quiz"), ("answers", "after")]).0.answers, Answers::After);
    }
}
