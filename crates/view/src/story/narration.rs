//! The narration under the stage: a headline, a second line, and the choices offered to the user.

use netsplit_session::lesson::{LinkTarget, StoryPrediction};
use netsplit_sim::base::{ClientId, SimTime};
use netsplit_sim::protocol::Update;
use netsplit_sim::sim::Command;

use super::schedule::StorySchedule;
use super::sentence::current_sentence;
use super::verdict::{StoryConclusion, conclude};
use crate::caption::CaptionSubject;
use crate::first_screen;
use crate::layout_input::partition_groups;
use crate::locks::LockFrame;
use crate::partition_preview::{self, AvailabilityRule};
use crate::playback::Playback;
use crate::settings::is_changed;
use crate::stage::{Hue, NodeFrame, StageFrame};

/// The narration and buttons shown under the cluster diagram.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StoryPanel {
    pub headline: String,
    pub detail: String,
    /// Whether the narration reports a lost write or another violated guarantee.
    pub shows_violation: bool,
    pub choices: Vec<StoryChoice>,
    /// Whether the story has ended, so playback can stop.
    pub is_finished: bool,
}

/// A button offered with the narration under the cluster diagram.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum StoryChoice {
    /// An action of the landing screen.
    Intro(first_screen::IntroAction),
    /// Skip ahead to the partition or the question.
    Skip { label: &'static str, to: SimTime },
    /// An answer to the prediction, with the value that it refers to.
    Answer { index: usize, label: String, value: Option<(Hue, String)> },
    /// Continue without answering. Holds the button's label.
    Continue(&'static str),
    /// Heal the partition at the end of the story, to see which values survive.
    Heal,
    /// Open another run or a lesson at this URL.
    Open { label: String, address: String },
}

/// The user's progress through a story: a narrated run that may pause to ask them to predict the outcome.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StoryProgress {
    pub schedule: StorySchedule,
    /// The user's answer to the prediction: `None` until they respond, and `Some(None)` if they skipped it.
    pub answer: Option<Option<usize>>,
    /// The number of commands that belong to the story. Any further command takes the run off the story.
    pub command_count: usize,
}

impl StoryProgress {
    /// The progress at the start of a narrated run with the key times `course`, before the user has predicted anything.
    #[must_use]
    pub fn new(course: StorySchedule, playback: &Playback) -> Self {
        Self { schedule: course, answer: None, command_count: count_commands(playback) }
    }

    /// The time after which nothing may be shown, while the prediction is unanswered.
    #[must_use]
    pub fn spoiler_cutoff(&self) -> Option<SimTime> {
        self.schedule.prediction_at.filter(|_| self.answer.is_none())
    }

    /// Whether the user has left the narrated run as it is, without adding commands of their own.
    #[must_use]
    pub fn is_on_script(&self, playback: &Playback) -> bool {
        self.command_count == count_commands(playback)
    }

    /// The question that asks the user to predict the run's outcome, while it is still unanswered.
    #[must_use]
    pub fn open_prediction<'a>(&self, playback: &'a Playback) -> Option<&'a StoryPrediction> {
        let bet = playback.session().scenario().story.bet.as_ref();
        bet.filter(|_| self.spoiler_cutoff().is_some() && self.is_on_script(playback))
    }
}

/// The number of commands on the run's active branch.
fn count_commands(playback: &Playback) -> usize {
    playback.session().active_branch().commands().len()
}

impl From<first_screen::IntroStory> for StoryPanel {
    fn from(
        first_screen::IntroStory {
            headline: line,
            detail: more,
            shows_violation: is_broken,
            next_actions: next,
            is_finished: is_over,
            ..
        }: first_screen::IntroStory,
    ) -> Self {
        Self {
            headline: line,
            detail: more,
            shows_violation: is_broken,
            choices: next.into_iter().map(StoryChoice::Intro).collect(),
            is_finished: is_over,
        }
    }
}

impl StoryPanel {
    /// The narration at the playback position. `reader` is the user's progress if the run is a story, and `right` is
    /// the index of the correct answer to its prediction, once that is decided.
    #[must_use]
    pub fn at_cursor(
        playback: &Playback,
        frame: &StageFrame,
        reader: Option<&StoryProgress>,
        right: Option<usize>,
    ) -> Self {
        let now = playback.session().now().time;
        let Some(reader) = reader.filter(|reader| reader.is_on_script(playback)) else {
            return running_panel(playback, frame, SimTime::ZERO, SimTime::ZERO);
        };
        if now < reader.schedule.main_event {
            return lead_in_panel(playback, reader);
        }
        if let Some(bet) = reader.open_prediction(playback).filter(|bet| now >= bet.at) {
            return question_panel(playback, frame, bet);
        }
        // A prediction's text assumes its author's seed and settings, and sums up what came before it.
        let story = &playback.session().scenario().story;
        let bet = story.bet.as_ref().filter(|_| reader.schedule.prediction_at.is_some());
        let told = bet.map(|bet| bet.at).filter(|at| now >= *at).unwrap_or_default();
        let mut telling = running_panel(playback, frame, reader.schedule.main_event, told);
        // A database story's prediction asks what each side can still do, so don't give that away.
        if reader.spoiler_cutoff().is_some() && reader.schedule.database_milestones.is_some() {
            telling.detail.clear();
        }
        if now >= reader.schedule.end {
            if let Some((bet, right)) = bet.filter(|_| now == reader.schedule.end).zip(right) {
                telling.headline.clone_from(&bet.answers[right].then);
                let said = match reader.answer.flatten() {
                    Some(answer) if answer == right => "You were right.".to_owned(),
                    Some(answer) => {
                        format!("You said: {}. It is: {}.", bet.answers[answer].say, bet.answers[right].say)
                    }
                    None => String::new(),
                };
                telling.detail = [bet.why.clone(), said].join(" ").trim().to_owned();
            } else if bet.is_none() && story.is_scripted() && now == reader.schedule.end {
                telling = final_panel(playback, frame, &reader.schedule, telling);
            }
            telling.choices = follow_up_choices(playback, frame, reader.schedule.end);
        }
        telling
    }
}

/// The closing narration of a story that asks for no prediction. It replaces `running`, the narration of current
/// events.
fn final_panel(playback: &Playback, frame: &StageFrame, course: &StorySchedule, running: StoryPanel) -> StoryPanel {
    let undecided = match (conflicting_values(frame), partition_groups(frame).is_empty()) {
        (Some((one, other)), false) => Some(format!("The cable is still cut: {one} has yet to meet {other}.")),
        (Some((one, other)), true) => Some(format!("Servers still hold both {one} and {other}.")),
        (None, false) => Some("The cable is still cut.".to_owned()),
        (None, true) => None,
    };
    let Some(StoryConclusion { headline: line, detail: more, shows_violation: is_broken }) =
        conclude(playback, course, undecided)
    else {
        return running;
    };
    // Keep a headline that already reports a loss, since it says who lost what.
    if running.shows_violation {
        StoryPanel { detail: more, ..running }
    } else {
        StoryPanel { headline: line, detail: more, shows_violation: is_broken, ..running }
    }
}

/// The links offered at the end of a story. The author's follow-up links assume unchanged settings, so a changed run
/// gets generic ones.
fn follow_up_choices(playback: &Playback, frame: &StageFrame, end: SimTime) -> Vec<StoryChoice> {
    let scenario = playback.session().scenario();
    let open = |say: &str, address: String| StoryChoice::Open { label: say.to_owned(), address };
    if !is_changed(scenario) || scenario.story.is_of_database() || !scenario.story.is_scripted() {
        return scenario.story.next.iter().map(|next| open(&next.say, url_for(&next.open))).collect();
    }
    let is_cut = !partition_groups(frame).is_empty() && playback.session().now().time == end;
    let first = if is_cut { StoryChoice::Heal } else { open("Real databases", url_for(&LinkTarget::Databases)) };
    vec![first, open("Another run", "?page=explore".to_owned())]
}

/// The relative URL that opens a run, lesson or list.
#[must_use]
pub fn url_for(open: &LinkTarget) -> String {
    match open {
        LinkTarget::Scenario(id) => format!("?scenario={id}"),
        LinkTarget::Lesson(id) => format!("?lesson={id}"),
        LinkTarget::System(id) => format!("?system={id}"),
        LinkTarget::Systems([one, other]) => format!("?system={one}&beside={other}"),
        LinkTarget::Databases => "?page=databases".to_owned(),
    }
}

/// The narration before the fault or anomaly that a story is about, with a button to skip ahead.
fn lead_in_panel(playback: &Playback, reader: &StoryProgress) -> StoryPanel {
    let event = reader.schedule.main_event;
    let schedule = &playback.session().scenario().world.schedule;
    let is_cut = schedule.iter().any(|(at, command)| *at == event && command.cuts_links());
    let (more, say, to) = match reader.spoiler_cutoff() {
        _ if is_cut => ("The cable is cut in a moment.", "Skip to the cut", event),
        Some(bet) => ("Watch what people are told.", "Skip to the question", bet),
        None => ("Watch what people are told.", "Skip ahead", event),
    };
    StoryPanel { detail: more.to_owned(), choices: vec![StoryChoice::Skip { label: say, to }], ..StoryPanel::default() }
}

/// The panel that asks for the user's prediction.
fn question_panel(playback: &Playback, frame: &StageFrame, bet: &StoryPrediction) -> StoryPanel {
    let hue =
        |client| frame.cards.iter().find(|person| person.client == client).map_or(Hue::Neutral, |person| person.hue);
    let value = |client: ClientId| Some((hue(client), last_acknowledged_value(playback, client)?));
    let answers = bet.answers.iter().enumerate().map(|(at, answer)| StoryChoice::Answer {
        index: at,
        label: answer.say.clone(),
        value: answer.client.and_then(value),
    });
    let schedule = &playback.session().scenario().world.schedule;
    let next = schedule.iter().filter(|(at, _)| (bet.at..=bet.decided).contains(at)).min_by_key(|(at, _)| *at);
    let is_mended = next.is_some_and(|(_, it)| matches!(it, Command::HealAll));
    let go_on = StoryChoice::Continue(if bet.mends || is_mended { "Just mend it" } else { "Just show me" });
    let choices = answers.chain([go_on]).collect();
    StoryPanel { headline: bet.say.clone(), detail: bet.ask.clone(), choices, ..StoryPanel::default() }
}

/// The value of a client's last acknowledged write.
fn last_acknowledged_value(playback: &Playback, client: ClientId) -> Option<String> {
    let seen = playback.records_at_cursor();
    let is_seen = |at: u64| at < seen;
    playback.trace_index().operations().iter().rev().find_map(|bar| match &bar.operation.update {
        Update::Write(value) if bar.client == client && bar.is_acknowledged() => {
            bar.ended.as_ref().filter(|(end, _)| is_seen(end.record.0)).map(|_| value.to_string())
        }
        _ => None,
    })
}

/// The narration of what is happening now, and of what a partition means for clients. Requests are counted from
/// `since`, and captions from before `told` have already been shown.
fn running_panel(playback: &Playback, frame: &StageFrame, since: SimTime, told: SimTime) -> StoryPanel {
    let (line, is_broken) = current_sentence(playback, since, told, conflicting_values(frame)).unwrap_or_default();
    let is_turn = playback.last_notable_caption().is_none_or(|news| news.subject == CaptionSubject::Intervention);
    let rules = AvailabilityRule::from_cluster(playback.session().cluster());
    // Before anybody has written, there is nothing that a side could do.
    let is_unused = matches!(&rules, AvailabilityRule::Quorums(rules) if rules.key_counts.is_empty());
    let more = partition_preview::describe_current_partition(frame, &rules)
        .filter(|_| is_turn && !is_unused && !partition_groups(frame).is_empty());
    let more = match frame.lock.as_ref().and_then(LockFrame::double_holder_warning) {
        Some(rivalry) if line.is_empty() => return StoryPanel { headline: rivalry, ..StoryPanel::default() },
        Some(rivalry) => Some(rivalry),
        // Redlock's nodes are independent, so what matters is which of them a client reaches, not what a side can do.
        None => more.filter(|_| frame.lock.as_ref().is_none_or(|lock| !lock.terms.are_independent)),
    };
    StoryPanel { headline: line, detail: more.unwrap_or_default(), shows_violation: is_broken, ..StoryPanel::default() }
}

/// Two conflicting values that nodes currently hold, if there are any.
fn conflicting_values(frame: &StageFrame) -> Option<(&str, &str)> {
    let competes =
        |node: &&NodeFrame| !matches!(node.disc.hue, Hue::Neutral | Hue::Stale) && node.disc.items.len() == 1;
    let mut held = frame.nodes.iter().filter(competes);
    let first = held.next()?;
    let other = held.find(|node| node.disc.hue != first.disc.hue)?;
    Some((&first.disc.items[0].text, &other.disc.items[0].text))
}
