//! Chooses the narration for a run: by its author's script while the user follows that, and else by what the stage
//! shows.

use netsplit_session::lesson::{LinkTarget, Scenario, StoryPrediction};
use netsplit_sim::base::{ClientId, SimTime};
use netsplit_view::facts::{AvailabilityRule, Hue};
use netsplit_view::playback::Playback;
use netsplit_view::playback::caption::CaptionSubject;
use netsplit_view::stage::layout_input::partition_groups;
use netsplit_view::stage::locks::LockFrame;
use netsplit_view::stage::partition_preview::Forecast;
use netsplit_view::stage::{NodeFrame, StageFrame};

use super::as_it_happens;
use super::news::latest_news;
use super::panel::{StoryAction, StoryChoice, StoryPanel, fits};
use super::pauses::SiblingChoice;
use super::rejection::rejection_panel;
use super::schedule::StorySchedule;
use super::situation::{Situation, news_since};
use super::state::{ClusterState, name_cut_off};
use super::statement::Statement;
use super::verdict::{StoryConclusion, conclude};
use super::wording::Wording;
use crate::settings::is_changed;

/// Who the narration is for, which decides how much it may say.
#[derive(Clone, Copy, Debug)]
pub enum Audience<'a> {
    /// A user who drives the run.
    Driver,
    /// A user who follows a story, and the index of the right answer to its prediction once that is decided.
    Reader(&'a StoryProgress, Option<usize>),
    /// A learner in a lesson or interview, who is told what has happened, but never what will.
    Learner,
    /// A learner who is making a prediction, and is told only how the cluster stands.
    Predictor,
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

impl StoryPanel {
    /// The playground's headline while there is nothing else to tell.
    pub const INVITATION: &'static str = "Pull the cable and see what your database does.";

    /// What stands under the headline when there is nothing else to say.
    #[must_use]
    pub fn protocol_line(scenario: &Scenario) -> String {
        format!("This cluster uses {}.", scenario.system.title())
    }

    /// The narration at the playback position. `frame` is the stage as it is drawn there.
    #[must_use]
    pub fn at_cursor(playback: &Playback, frame: &StageFrame, audience: Audience<'_>) -> Self {
        let (scenario, now) = (playback.session().scenario(), playback.session().now().time);
        let (state, fault) = (ClusterState::of(frame).to_string(), ClusterState::fault(frame));
        let protocol = || Self::protocol_line(scenario);
        let news = || running_panel(playback, frame, (SimTime::ZERO, SimTime::ZERO), false);
        let recent_news = || match audience {
            Audience::Driver if scenario.counter.is_some() => {
                running_panel(playback, frame, (SimTime::ZERO, news_since(now)), false)
            }
            _ => news(),
        };
        if let Some(panel) = as_it_happens::narrate(playback, frame, audience, recent_news) {
            return panel.reworded(frame);
        }
        let mut panel = match audience {
            Audience::Predictor => Self::new(&state, &protocol()),
            Audience::Learner => {
                let panel = news().fitted(&state);
                let panel = rejection_panel(playback, frame, &panel).unwrap_or(panel);
                if panel.detail.is_empty() { Self { detail: protocol(), ..panel } } else { panel }
            }
            Audience::Reader(reader, right) if reader.schedule.demo.is_none() && reader.is_on_script(playback) => {
                let title = Self::title_of(scenario).headline;
                scripted_panel(playback, frame, reader, right).fitted(if fault.is_some() { &state } else { &title })
            }
            // The title names the settings that the run began with.
            Audience::Reader(reader, _) if now < reader.schedule.main_event && is_changed(scenario) => {
                Self::new("The same run again, with your new settings.", &protocol())
            }
            Audience::Reader(reader, _) if now < reader.schedule.main_event => Self::title_of(scenario),
            // A demonstration stops at its own end.
            Audience::Reader(..) => StoryPanel { is_finished: false, ..Situation::new(playback, frame).narrate() },
            Audience::Driver => Situation::new(playback, frame).narrate(),
        };
        panel.is_status = fault.is_none() && panel.headline == state;
        panel.reworded(frame)
    }

    /// The same narration in the words of the database that is running.
    pub(super) fn reworded(mut self, frame: &StageFrame) -> Self {
        for text in [&mut self.headline, &mut self.detail, &mut self.gist] {
            *text = frame.terms.reword(text);
        }
        self
    }

    /// The client that has just read siblings, and what it could write back. `None` unless the run has paused for that.
    #[must_use]
    pub fn sibling_question(playback: &Playback, frame: &StageFrame) -> Option<(ClientId, Vec<SiblingChoice>)> {
        let read = frame.mechanisms.sibling_read.as_ref()?;
        Some((playback.trace_index().operation(read.op)?.client, Situation::new(playback, frame).sibling_choices(read)))
    }

    /// A scenario's title and summary. A title that is too long for a headline stands in the summary's place.
    pub(super) fn title_of(scenario: &Scenario) -> Self {
        match fits(&scenario.title) {
            true => Self::new(&scenario.title, &scenario.summary),
            false => Self::new("Watch what the clients are told.", &scenario.title),
        }
    }
}

/// The narration of a story that the user follows. Its headline may be empty or too long.
fn scripted_panel(playback: &Playback, frame: &StageFrame, reader: &StoryProgress, right: Option<usize>) -> StoryPanel {
    let now = playback.session().now().time;
    if now < reader.schedule.main_event {
        return lead_in_panel(playback, reader);
    }
    if reader.open_prediction(playback).is_some_and(|bet| now >= bet.at) {
        return StoryPanel::new(&name_cut_off(frame), "The run is paused for your prediction.");
    }
    // A prediction's text assumes its author's seed and settings, and sums up what came before it.
    let story = &playback.session().scenario().story;
    let bet = story.bet.as_ref().filter(|_| reader.schedule.prediction_at.is_some());
    let told = bet.map(|bet| bet.at).filter(|at| now >= *at).unwrap_or_default();
    // While the prediction is open, saying what each side can do would give the answer away.
    let may_forecast = reader.spoiler_cutoff().is_none();
    let mut telling = running_panel(playback, frame, (reader.schedule.main_event, told), may_forecast);
    if now >= reader.schedule.end {
        if let Some((bet, right)) = bet.filter(|_| now == reader.schedule.end).zip(right) {
            telling.headline.clone_from(&bet.answers[right].then);
            telling.detail.clone_from(&bet.why);
            telling.verdict = reader.answer.flatten().map(|answer| match answer == right {
                true => (true, "You were right".to_owned()),
                false => (false, format!("You predicted: {}", bet.answers[answer].say)),
            });
        } else if bet.is_none() && story.is_scripted() && now == reader.schedule.end {
            telling = final_panel(playback, frame, &reader.schedule, telling);
        }
        telling.choices = follow_up_choices(playback, frame, reader.schedule.end);
    }
    telling
}

/// The closing narration of a story that asks for no prediction. It replaces `running`, the narration of current
/// events.
fn final_panel(playback: &Playback, frame: &StageFrame, course: &StorySchedule, running: StoryPanel) -> StoryPanel {
    let undecided = match (conflicting_values(frame), partition_groups(frame).is_empty()) {
        (Some([one, other]), false) => Some(format!("The partition hasn’t healed: {one} has yet to meet {other}.")),
        (Some([one, other]), true) => Some(format!("Replicas still hold both {one} and {other}.")),
        (None, false) => Some("The partition hasn’t healed.".to_owned()),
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
        // Without an author's links, a merge of numbers leads on to the other way of merging them.
        if scenario.story.next.is_empty() && frame.mechanisms.merge.is_some() {
            let merge = Situation::new(playback, frame).conflict();
            return merge.filter(|_| frame.nodes.iter().all(|node| node.number.is_some())).unwrap_or_default().choices;
        }
        return scenario.story.next.iter().map(|next| open(&next.say, url_for(&next.open))).collect();
    }
    let is_cut = !partition_groups(frame).is_empty() && playback.session().now().time == end;
    let databases = open("Real databases", url_for(&LinkTarget::Databases));
    let first = if is_cut { StoryChoice::Main(StoryAction::Heal) } else { databases };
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
        _ if is_cut => ("Links are cut in a moment.", "Skip to the partition", event),
        Some(bet) => ("Watch what the clients are told.", "Skip to the question", bet),
        None => ("Watch what the clients are told.", "Skip ahead", event),
    };
    // The summary would give the outcome away.
    StoryPanel::new(&playback.session().scenario().title, more).offering(Some(StoryChoice::Skip { label: say, to }))
}

/// The narration of what is happening now, and with `may_forecast` also of what that leads to. Requests are counted from
/// `since`, and captions from before `told` have already been shown.
fn running_panel(
    playback: &Playback,
    frame: &StageFrame,
    (since, told): (SimTime, SimTime),
    may_forecast: bool,
) -> StoryPanel {
    let wording = Wording(playback);
    let news = latest_news(playback, since, told, conflicting_values(frame));
    let mut panel = wording.fill(StoryPanel::of(news.into_iter().collect()));
    if let Some(named) = Situation::new(playback, frame).conflict().map(|it| wording.fill(it)) {
        let is_explained = frame.mechanisms.merge.is_some() || may_forecast && panel.headline.is_empty();
        panel.detail = if is_explained { named.detail } else { panel.headline };
        panel.statements.extend(named.statements);
        return StoryPanel { headline: named.headline, ..panel };
    }
    let is_turn = playback.last_notable_caption().is_none_or(|news| news.subject == CaptionSubject::Intervention);
    let rules = AvailabilityRule::from_cluster(playback.session().cluster());
    // Before anybody has written, there is nothing that a side could do.
    let is_unused = matches!(&rules, AvailabilityRule::Quorums(rules) if rules.key_counts.is_empty());
    // Redlock's nodes are independent, so what matters is which of them a client reaches, not what a side can do.
    let has_sides =
        !partition_groups(frame).is_empty() && frame.lock.as_ref().is_none_or(|it| !it.terms.are_independent);
    match frame.lock.as_ref().and_then(LockFrame::double_holder_warning) {
        Some(holders) if panel.headline.is_empty() => StoryPanel { headline: holders, ..panel },
        Some(holders) => StoryPanel { detail: holders, ..panel },
        None => {
            let forecast = Forecast::of(frame, &rules).filter(|_| may_forecast && is_turn && !is_unused && has_sides);
            panel.statements.extend(forecast.map(Statement::Forecast));
            wording.fill(panel)
        }
    }
}

/// Two conflicting values that nodes currently hold, if there are any.
fn conflicting_values(frame: &StageFrame) -> Option<[&str; 2]> {
    let competes =
        |node: &&NodeFrame| !matches!(node.disc.hue, Hue::Neutral | Hue::Stale) && node.disc.items.len() == 1;
    let mut held = frame.nodes.iter().filter(competes);
    let first = held.next()?;
    let other = held.find(|node| node.disc.hue != first.disc.hue)?;
    Some([&first.disc.items[0].text, &other.disc.items[0].text])
}
