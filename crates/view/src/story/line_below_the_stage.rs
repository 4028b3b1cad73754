//! What stands under the stage: a sentence, a second line, and what its reader can choose.

use netsplit_session::lesson::{Bet, Opens};
use netsplit_sim::base::{ClientId, SimTime};
use netsplit_sim::protocol::Update;
use netsplit_sim::sim::Command;

use super::opening_and_end::Course;
use super::sentence::sentence;
use super::verdict::{Verdict, verdict};
use crate::caption::About;
use crate::first_screen;
use crate::locks::LockFrame;
use crate::partition_preview::{self, Rules};
use crate::places::groups;
use crate::playback::Playback;
use crate::settings::is_changed;
use crate::stage::{Hue, NodeFrame, StageFrame};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Telling {
    pub line: String,
    pub more: String,
    /// Whether somebody was told something false.
    pub is_broken: bool,
    pub choices: Vec<Choice>,
    /// Whether all is told, so that the picture can stand still.
    pub is_over: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Choice {
    /// What the first screen offers.
    First(first_screen::Deed),
    /// Go to the cut, or to what the run asks, at once.
    Skip { say: &'static str, to: SimTime },
    /// An answer to the bet, with the value that it is about.
    Answer { at: usize, say: String, value: Option<(Hue, String)> },
    /// Go on without an answer, in these words.
    GoOn(&'static str),
    /// Mend the cable at the story's end, and see what is left.
    Mend,
    /// Another run or a lesson, at this address.
    Open { say: String, address: String },
}

/// How far the reader of a story has come.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reader {
    pub course: Course,
    /// The answer to the bet, which can be none of those offered; none before it is given.
    pub answer: Option<Option<usize>>,
    /// The number of commands in the run that belong to its story. Who does something else tells another one.
    pub commands: usize,
}

impl Reader {
    #[must_use]
    pub fn new(course: Course, playback: &Playback) -> Self {
        Self { course, answer: None, commands: commands(playback) }
    }

    /// Nothing after this moment may be shown while the bet is open.
    #[must_use]
    pub fn hides_after(&self) -> Option<SimTime> {
        self.course.bet.filter(|_| self.answer.is_none())
    }

    /// Whether the run is still the one that the story is about.
    #[must_use]
    pub fn is_followed(&self, playback: &Playback) -> bool {
        self.commands == commands(playback)
    }

    /// The bet, while its answer is still to come.
    #[must_use]
    pub fn open_bet<'a>(&self, playback: &'a Playback) -> Option<&'a Bet> {
        let bet = playback.session().scenario().story.bet.as_ref();
        bet.filter(|_| self.hides_after().is_some() && self.is_followed(playback))
    }
}

fn commands(playback: &Playback) -> usize {
    playback.session().active_branch().commands().len()
}

impl From<first_screen::Story> for Telling {
    fn from(first_screen::Story { line, more, is_broken, next, is_over }: first_screen::Story) -> Self {
        Self { line, more, is_broken, choices: next.into_iter().map(Choice::First).collect(), is_over }
    }
}

impl Telling {
    /// What is told at the cursor. `right` is the answer that the run has proved right, if that is decided.
    #[must_use]
    pub fn of(playback: &Playback, frame: &StageFrame, reader: Option<&Reader>, right: Option<usize>) -> Self {
        let now = playback.session().now().time;
        let Some(reader) = reader.filter(|reader| reader.is_followed(playback)) else {
            return running(playback, frame, SimTime::ZERO, SimTime::ZERO);
        };
        if now < reader.course.event {
            return soon(playback, reader);
        }
        if let Some(bet) = reader.open_bet(playback).filter(|bet| now >= bet.at) {
            return asked(playback, frame, bet);
        }
        // A bet's words are for its author's seed and settings. It has summed up what came before it.
        let story = &playback.session().scenario().story;
        let bet = story.bet.as_ref().filter(|_| reader.course.bet.is_some());
        let told = bet.map(|bet| bet.at).filter(|at| now >= *at).unwrap_or_default();
        let mut telling = running(playback, frame, reader.course.event, told);
        // What each side can still do is what the bet on a database asks.
        if reader.hides_after().is_some() && reader.course.turns.is_some() {
            telling.more.clear();
        }
        if now >= reader.course.end {
            if let Some((bet, right)) = bet.filter(|_| now == reader.course.end).zip(right) {
                telling.line.clone_from(&bet.answers[right].then);
                let said = match reader.answer.flatten() {
                    Some(answer) if answer == right => "You were right.".to_owned(),
                    Some(answer) => {
                        format!("You said: {}. It is: {}.", bet.answers[answer].say, bet.answers[right].say)
                    }
                    None => String::new(),
                };
                telling.more = [bet.why.clone(), said].join(" ").trim().to_owned();
            } else if bet.is_none() && story.is_told() && now == reader.course.end {
                telling = ended(playback, frame, &reader.course, telling);
            }
            telling.choices = ways_on(playback, frame, reader.course.end);
        }
        telling
    }
}

/// The end of a story that has no bet, in place of what was `running`.
fn ended(playback: &Playback, frame: &StageFrame, course: &Course, running: Telling) -> Telling {
    let undecided = match (rivals(frame), groups(frame).is_empty()) {
        (Some((one, other)), false) => Some(format!("The cable is still cut: {one} has yet to meet {other}.")),
        (Some((one, other)), true) => Some(format!("Servers still hold both {one} and {other}.")),
        (None, false) => Some("The cable is still cut.".to_owned()),
        (None, true) => None,
    };
    let Some(Verdict { line, more, is_broken }) = verdict(playback, course, undecided) else { return running };
    // A loss that is being told says who has lost what.
    if running.is_broken { Telling { more, ..running } } else { Telling { line, more, is_broken, ..running } }
}

/// Its author's ways on start from the author's settings.
fn ways_on(playback: &Playback, frame: &StageFrame, end: SimTime) -> Vec<Choice> {
    let scenario = playback.session().scenario();
    let open = |say: &str, address: String| Choice::Open { say: say.to_owned(), address };
    if !is_changed(scenario) || scenario.story.is_of_database() || !scenario.story.is_told() {
        return scenario.story.next.iter().map(|next| open(&next.say, address(&next.open))).collect();
    }
    let is_cut = !groups(frame).is_empty() && playback.session().now().time == end;
    let first = if is_cut { Choice::Mend } else { open("Real databases", address(&Opens::Databases)) };
    vec![first, open("Another run", "?page=explore".to_owned())]
}

/// The page's address of a run or a list.
#[must_use]
pub fn address(open: &Opens) -> String {
    match open {
        Opens::Scenario(id) => format!("?scenario={id}"),
        Opens::Lesson(id) => format!("?lesson={id}"),
        Opens::System(id) => format!("?system={id}"),
        Opens::Systems([one, other]) => format!("?system={one}&beside={other}"),
        Opens::Databases => "?page=databases".to_owned(),
    }
}

/// Before the event there is nothing to say, and a way to it.
fn soon(playback: &Playback, reader: &Reader) -> Telling {
    let event = reader.course.event;
    let schedule = &playback.session().scenario().world.schedule;
    let is_cut = schedule.iter().any(|(at, command)| *at == event && command.is_cut());
    let (more, say, to) = match reader.hides_after() {
        _ if is_cut => ("The cable is cut in a moment.", "Skip to the cut", event),
        Some(bet) => ("Watch what people are told.", "Skip to the question", bet),
        None => ("Watch what people are told.", "Skip ahead", event),
    };
    Telling { more: more.to_owned(), choices: vec![Choice::Skip { say, to }], ..Telling::default() }
}

fn asked(playback: &Playback, frame: &StageFrame, bet: &Bet) -> Telling {
    let hue =
        |client| frame.people.iter().find(|person| person.client == client).map_or(Hue::Calm, |person| person.hue);
    let value = |client: ClientId| Some((hue(client), last_value(playback, client)?));
    let answers = bet.answers.iter().enumerate().map(|(at, answer)| Choice::Answer {
        at,
        say: answer.say.clone(),
        value: answer.client.and_then(value),
    });
    let schedule = &playback.session().scenario().world.schedule;
    let next = schedule.iter().filter(|(at, _)| (bet.at..=bet.decided).contains(at)).min_by_key(|(at, _)| *at);
    let is_mended = next.is_some_and(|(_, it)| matches!(it, Command::HealAll));
    let go_on = Choice::GoOn(if bet.mends || is_mended { "Just mend it" } else { "Just show me" });
    let choices = answers.chain([go_on]).collect();
    Telling { line: bet.say.clone(), more: bet.ask.clone(), choices, ..Telling::default() }
}

/// What somebody has last written and was told ok for.
fn last_value(playback: &Playback, client: ClientId) -> Option<String> {
    let seen = playback.seen();
    let is_seen = |at: u64| at < seen;
    playback.chronicle().operations().iter().rev().find_map(|bar| match &bar.operation.update {
        Update::Write(value) if bar.client == client && bar.is_acknowledged() => {
            bar.ended.as_ref().filter(|(end, _)| is_seen(end.record.0)).map(|_| value.to_string())
        }
        _ => None,
    })
}

/// What happens now, and what a cut means for people.
fn running(playback: &Playback, frame: &StageFrame, since: SimTime, told: SimTime) -> Telling {
    let (mut line, is_broken) = sentence(playback, since, told).unwrap_or_default();
    if line == MENDED
        && let Some((one, other)) = rivals(frame)
    {
        line = format!("The cable is mended. Now {one} meets {other}.");
    }
    let is_turn = playback.news().is_none_or(|news| news.about == About::Deed);
    let rules = Rules::of(playback.session().cluster());
    // Before anybody has written, there is nothing that a side could do.
    let is_unused = matches!(&rules, Rules::Replicas(rules) if rules.homes.is_empty());
    let more = partition_preview::now(frame, &rules).filter(|_| is_turn && !is_unused && !groups(frame).is_empty());
    let more = match frame.lock.as_ref().and_then(LockFrame::rivalry) {
        Some(rivalry) if line.is_empty() => return Telling { line: rivalry, ..Telling::default() },
        Some(rivalry) => Some(rivalry),
        // Redlock's servers do not go on, or stop: it is their clients that count.
        None => more.filter(|_| frame.lock.as_ref().is_none_or(|lock| !lock.terms.are_independent)),
    };
    Telling { line, more: more.unwrap_or_default(), is_broken, ..Telling::default() }
}

/// What the captions say once every link is whole.
const MENDED: &str = "All links are healed.";

/// Two values that servers hold and that compete.
fn rivals(frame: &StageFrame) -> Option<(&str, &str)> {
    let competes = |node: &&NodeFrame| !matches!(node.shown.hue, Hue::Calm | Hue::Old) && node.shown.items.len() == 1;
    let mut held = frame.nodes.iter().filter(competes);
    let first = held.next()?;
    let other = held.find(|node| node.shown.hue != first.shown.hue)?;
    Some((&first.shown.items[0].text, &other.shown.items[0].text))
}
