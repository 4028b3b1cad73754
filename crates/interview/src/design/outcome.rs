//! The outcome of a run, with the harm as its main picture. After a change, the run before it stands beside it.

mod body;
mod card;
mod case;
mod causes;
mod chat;
mod contradictions;
mod delays;
mod feed;
mod payments;
mod remarks;
mod repeats;
mod steps;
mod subject;
mod successes;

use std::cmp::Ordering;
use std::sync::Arc;

use netsplit_load::application::{Harm, Report, Workload};
use netsplit_load_view::load::drawing::{Drawing, circle, line};
use netsplit_sim::base::SimTime;

use super::chart::{left_margin, plot};
use super::words::{capital, counted, lower, plural, times, whole};
use super::{Requirement, Run, Verdict};
pub use body::{
    Bar, BigTicket, Body, Bubble, Chat, Claimant, Holders, Line, LoadingPage, Note, Person, Region, ResultPage,
    SeenAndStored, Statement, Stretch, TornRegions, Version,
};
pub use card::{Frequency, OutcomeCard};
use case::Case;
pub use steps::Step;
use subject::Subject;

/// The caption of a chart in which no run has any harm.
const NO_HARM: &str = "The harm stays at zero";

/// One side of a before-and-after comparison: a simulation run, judged against one requirement, with the bad outcome
/// and the example that the page shows for it.
#[derive(Clone, Debug, PartialEq)]
struct Side {
    run: Arc<Run>,
    /// The index of the requirement that the run is judged against.
    requirement: usize,
    verdict: Verdict,
    /// The kind of bad outcome that is shown: one that happened or, if none did, one that the design avoided.
    harm: Harm,
    /// The record or user that serves as the example, or all users together.
    subject: Subject,
    /// The users in the subject's story who have a name, in the order of the names. A user has the same one in both runs.
    cast: Vec<u32>,
    /// The requests that the card draws.
    case: Case,
}

/// The outcome view of a simulation run, judged against one requirement, optionally beside the run of the design before
/// the candidate's last change.
#[derive(Clone, Debug, PartialEq)]
pub struct Comparison {
    /// The run of the previous design. `None` if there is none, or if it is the same run.
    before: Option<Side>,
    /// The run of the current design.
    after: Side,
}

impl Side {
    /// A side that has no case yet.
    fn new(run: &Arc<Run>, requirement: usize, verdict: Verdict, harm: Harm, subject: Subject) -> Self {
        Self { run: run.clone(), requirement, verdict, harm, subject, cast: subject.cast(run), case: Case::default() }
    }

    fn requirement(&self) -> &Requirement {
        &self.run.question.requirements[self.requirement]
    }

    /// Whether the bad outcomes stayed within the requirement's limit.
    fn is_harmless(&self) -> bool {
        self.verdict != Verdict::Missed
    }

    /// The view of a run that exceeds the limit of the requirement with this index, focused on its worst bad outcome.
    /// `None` if the run stays within the limit.
    fn of_miss(run: &Arc<Run>, requirement: usize) -> Option<Self> {
        let it = &run.question.requirements[requirement];
        let harm = it.worst_in(run.harms()).filter(|_| !it.is_met_by(run.harms()))?;
        Some(Self::new(run, requirement, Verdict::Missed, harm, Subject::of_harm(run, harm)))
    }

    /// The view of a run that stays within the limit of the requirement with this index. If it has none of the bad
    /// outcomes and the `other` run misses the requirement, it focuses on the same outcome and a matching example.
    fn of_success(run: &Arc<Run>, requirement: usize, other: Option<&Self>) -> Self {
        let it = &run.question.requirements[requirement];
        let (harm, subject) = match (it.worst_in(run.harms()), other) {
            (Some(allowed), _) => (allowed, Subject::Everyone),
            (None, Some(other)) => (other.harm, other.subject.counterpart(run, other.harm)),
            (None, None) => {
                // A goal that limits the wait is about speed, even if errors are worse.
                let harm = if it.harms.contains(&Harm::Slow) { Harm::Slow } else { it.harms[0] };
                (harm, Subject::of_success(run, harm))
            }
        };
        // An oversold record is a poor example of success, even if this requirement is about another harm.
        let is_oversold = matches!(subject, Subject::Record(record) if run.report.last().oversold.contains(&record));
        let subject = if is_oversold { Subject::Everyone } else { subject };
        Self::new(run, requirement, run.verdict(it), harm, subject)
    }

    /// A sentence that states what went wrong in the run, such as "Ticket 3 was sold twice."
    fn complaint(&self) -> String {
        let (run, words) = (&self.run, self.run.words());
        match self.subject {
            Subject::Everyone => format!("{}.", run.sentence(self.harm, run.report.last())),
            Subject::User(user) => {
                let count = subject::purchases_of(run, user, run.report.end()).len();
                match run.has_unpaid_duplicates() && count > 1 {
                    true => format!("Alice got {}.", self.several_records(count)),
                    false => format!("Alice was charged {}.", times(count as u32)),
                }
            }
            Subject::Record(record) => {
                let name = format!("{} {}", capital(&words.record), record + 1);
                match self.harm {
                    Harm::Stuck if run.report.owners[record as usize].is_some() => {
                        format!("{name} is {}, but its {} doesn’t know.", words.claimed, words.user)
                    }
                    Harm::Stuck => format!("{name} is stuck."),
                    Harm::Lost => format!("The {} of {} was lost.", words.claim, lower(&name)),
                    Harm::Stale => format!("{name} was {}, but shown as “{}”.", words.claimed, words.free),
                    _ => format!("{name} was {} {}.", words.claimed, times(run.report.last().claims[record as usize])),
                }
            }
        }
    }

    /// A sentence that says how this run differs from the one `before`, such as "Now it’s sold once." In the headline,
    /// it follows the statement of what went wrong before.
    fn relief(&self, before: &Self) -> String {
        let (run, words) = (&self.run, self.run.words());
        let is_once = |record: u32| run.report.last().claims[record as usize] == 1;
        match (before.subject, self.subject) {
            (Subject::Everyone, _) if self.harm == before.harm => {
                let [then, now] = [before, self].map(|side| side.run.records_with(side.harm, side.run.report.last()));
                let figure = self.figure();
                match now.cmp(&then) {
                    _ if now == 0 => "Not any more.".to_owned(),
                    Ordering::Less => format!("That falls to {figure}."),
                    Ordering::Equal => format!("It’s still {figure}."),
                    Ordering::Greater => format!("That rises to {figure}."),
                }
            }
            (Subject::Record(record), _)
                if before.harm == Harm::Stuck && before.run.report.owners[record as usize].is_some() =>
            {
                "Not any more.".to_owned()
            }
            (Subject::User(_), Subject::User(_)) if before.run.has_unpaid_duplicates() => {
                "Now she gets one.".to_owned()
            }
            (Subject::User(_), Subject::User(_)) => "Now she’s charged once.".to_owned(),
            (Subject::Record(earlier), Subject::Record(record))
                if earlier == record && is_once(record) && !matches!(self.harm, Harm::Lost | Harm::Stale) =>
            {
                format!("Now it’s {} once.", words.claimed)
            }
            _ if self.requirement().harm_in(run.harms()) > 0 => "Now it’s within the limit.".to_owned(),
            // Nobody got that record this time, so the card shows another one.
            (Subject::Record(earlier), Subject::Record(record))
                if earlier != record && matches!(before.harm, Harm::Oversold | Harm::Duplicated) =>
            {
                format!("Now no {} is {} twice.", words.record, words.claimed)
            }
            _ => "Not any more.".to_owned(),
        }
    }

    /// How much of the harm there is in the end, as its sentence gives it: "3", or "$120".
    fn figure(&self) -> String {
        let (count, records) = (self.run.harms()[self.harm], self.run.records_with(self.harm, self.run.report.last()));
        let sentence = self.run.words().sentence(self.harm, count, records);
        sentence.split(' ').next().unwrap_or_default().to_owned()
    }

    /// The caption and the values, one for each frame, of a chart of the bad outcome over time. For an outcome that is
    /// only counted at the end, it is a metric that leads to it, such as the unanswered requests.
    fn series(&self) -> (&'static str, Vec<u32>) {
        let (frames, workload) = (self.run.report.frames.iter(), self.run.settings().workload);
        match (self.harm, workload) {
            (Harm::Waiting, _) => {
                ("Requests without a final answer", frames.map(|it| it.sum(|site| site.waiting())).collect())
            }
            (Harm::Unsold, _) => {
                ("Requests turned away so far", frames.map(|it| it.sum(|site| site.rejected + site.errors)).collect())
            }
            (Harm::Lost | Harm::Duplicated, Workload::Count) => {
                let gap = frames.map(|it| it.total.abs_diff(it.sum(|site| site.served).into()) as u32);
                ("Gap between what was accepted and what the store has", gap.collect())
            }
            (Harm::Lost | Harm::Duplicated, Workload::Transfer) => (
                "Dollars in transit or unaccounted for",
                frames.map(|it| it.total.unsigned_abs().div_ceil(100) as u32).collect(),
            ),
            (Harm::Lost, _) if self.run.app().is_fungible() => (
                "Updates that the count is known to have lost",
                frames.map(|it| it.repeats().max(it.harms[Harm::Lost])).collect(),
            ),
            (harm, _) if self.run.report.frames.iter().all(|it| it.harms[harm] == 0) => {
                (NO_HARM, frames.map(|_| 0).collect())
            }
            (harm, _) if frames.clone().rev().skip(1).all(|it| it.harms[harm] == 0) => {
                ("This harm can only be counted at the end", frames.map(|it| it.harms[harm]).collect())
            }
            (harm, _) => ("How the harm builds up", frames.map(|it| it.harms[harm]).collect()),
        }
    }
}

impl Comparison {
    /// Compares the run `after` with an earlier one, if given, on the requirement with this index. Without an index, it
    /// takes the trial's first requirement that either run misses, or else its first requirement.
    #[must_use]
    pub fn new(before: Option<Arc<Run>>, after: Arc<Run>, requirement: Option<usize>) -> Self {
        let before = before.filter(|before| *before != after);
        let is_missed = |it: &Requirement| before.iter().chain([&after]).any(|run| !run.verdict(it).is_met());
        let own = after.requirements().find(|(_, it)| is_missed(it)).or(after.requirements().next());
        let requirement = requirement.or(own.map(|(at, _)| at)).expect("every trial has a requirement");
        let misses = [before.as_ref(), Some(&after)].map(|run| Side::of_miss(run?, requirement));
        let side = |run: &Arc<Run>, at: usize| {
            misses[at].clone().unwrap_or_else(|| Side::of_success(run, requirement, misses[1 - at].as_ref()))
        };
        let (mut before, mut after) = (before.as_ref().map(|run| side(run, 0)), side(&after, 1));
        case::choose(before.as_mut(), &mut after);
        Self { before, after }
    }

    /// The runs to show, each with its title: "Before" and "After", or just "Result".
    fn sides(&self) -> impl Iterator<Item = (&'static str, &Side)> {
        let name = if self.before.is_some() { "After" } else { "Result" };
        self.before.iter().map(|side| ("Before", side)).chain([(name, &self.after)])
    }

    /// The headline of the outcome view: what went wrong, how that changed from the earlier run, or the goal that is
    /// met.
    #[must_use]
    pub fn headline(&self) -> String {
        let after = &self.after;
        let now = || match after.subject {
            Subject::User(_) => format!("Now {}", after.complaint()),
            _ => format!("Now {}", lower(&after.complaint())),
        };
        match &self.before {
            Some(before) if after.is_harmless() && !before.is_harmless() => {
                format!("{} {}", before.complaint(), after.relief(before))
            }
            _ if after.is_harmless() => after.requirement().goal.clone(),
            Some(before) if before.is_harmless() || before.harm != after.harm => now(),
            Some(before)
                if (before.subject, after.subject) == (Subject::Everyone, Subject::Everyone)
                    && before.complaint() != after.complaint() =>
            {
                format!("{} {}", before.complaint(), after.relief(before))
            }
            _ => after.complaint(),
        }
    }

    /// The headline, and what it leaves out of a miss: the extent of a harm of which it gives one example, and how much
    /// there was of another harm that the candidate `predicted`.
    pub(super) fn result(&self, predicted: Option<Harm>) -> String {
        let (side, frame) = (&self.after, self.after.run.report.last());
        let mut text = self.headline();
        if side.is_harmless() {
            return text;
        }
        match (side.subject, side.harm, side.run.records_with(side.harm, frame)) {
            (Subject::Everyone, ..) | (.., 0 | 1) => {}
            (_, Harm::Oversold, count) => {
                let words = side.run.words();
                text += &format!(" In all, {} were {} more than once.", counted(count, &words.record), words.claimed);
            }
            (_, harm, _) => text += &format!(" In all, {}.", side.run.sentence(harm, frame)),
        }
        if let Some(harm) = predicted.filter(|it| *it != side.harm && frame.harms[*it] > 0) {
            text += &format!(" Also, {}.", side.run.sentence(harm, frame));
        }
        text
    }

    /// The indexes of the choices in which the two runs' designs differ. Empty if there is no earlier run.
    fn changed(&self) -> Vec<usize> {
        let (question, key) = (&self.after.run.question, &self.after.run.key);
        self.before
            .iter()
            .flat_map(|before| question.differences(&key.design, &before.run.key.design, key.trial))
            .collect()
    }

    /// The line under the headline: what changed between the two runs or, if nothing, the description of the trial. In a
    /// replay, the change may not be the candidate's.
    #[must_use]
    pub fn detail(&self, is_replay: bool) -> String {
        let (verb, preposition) = if is_replay { ("They differ", "in ") } else { ("You changed", "") };
        let change = match self.changed()[..] {
            [] => return self.after.run.trial().about.clone(),
            [only] => format!("only {preposition}{}", self.after.run.question.choices[only].subject),
            ref several => format!("{preposition}{} choices", several.len()),
        };
        let has_same_seed = self.before.as_ref().is_some_and(|it| it.run.timing == self.after.run.timing);
        format!("Two runs with the same load{}. {verb} {change}.", if has_same_seed { " and seed" } else { "" })
    }

    /// The result card of each run, the earlier one first, at playback position `progress` (0 to 1). `width` is that of
    /// one card, in pixels.
    #[must_use]
    pub fn cards(&self, progress: f64, width: f64) -> Vec<OutcomeCard> {
        let changed = self.changed();
        let card = |(name, side): (&'static str, &Side)| {
            let label = |at: &usize| {
                let (choice, option) =
                    (&side.run.question.choices[*at], side.run.question.option(&side.run.key.design, *at));
                if choice.counts.is_some() { option.phrase.clone() } else { option.label.clone() }
            };
            let mut labels: Vec<String> = changed.iter().take(2).map(label).collect();
            labels.extend((changed.len() > 2).then(|| "…".to_owned()));
            let subtitle = if changed.is_empty() { side.run.trial().name.clone() } else { labels.join(" · ") };
            side.card(name, subtitle, self.time_of(side, progress), width)
        };
        self.sides().map(card).collect()
    }

    /// The number of steps in the longer of the runs' event lists. `None` if either run is about all users together, so
    /// that the timeline is a chart instead.
    fn step_count(&self) -> Option<usize> {
        self.sides()
            .map(|(_, side)| (side.subject != Subject::Everyone).then(|| side.steps().len()))
            .try_fold(0, |most, count| Some(count?.max(most)))
    }

    /// How many steps of the event lists are revealed at playback position `progress` (0 to 1); at 1, it is one more
    /// than there are. `None` if the timeline is a chart.
    fn steps_shown(&self, progress: f64) -> Option<usize> {
        self.step_count().map(|count| (progress * (count + 1) as f64) as usize)
    }

    /// The simulated time that one run's card shows at playback position `progress` (0 to 1). If the timeline lists
    /// steps, it is that of the last step revealed, until playback ends.
    fn time_of(&self, side: &Side, progress: f64) -> SimTime {
        match self.steps_shown(progress) {
            _ if progress >= 1.0 => side.run.report.end(),
            Some(shown) => side.steps().iter().take(shown).next_back().map_or(SimTime::ZERO, |step| step.at),
            None => Report::time_of(side.run.index_at(progress)),
        }
    }

    /// The caption above the timeline: the metric that it plots, or the record or user whose events it lists.
    #[must_use]
    pub fn timeline_caption(&self) -> String {
        let name = |side: &Side| match side.subject {
            Subject::Record(record) => format!("{} {}", side.run.words().record, record + 1),
            _ => "Alice".to_owned(),
        };
        match (self.step_count(), &self.before) {
            (None, Some(before)) if before.harm != self.after.harm => {
                "How each run’s harm builds up. The two harms differ.".to_owned()
            }
            (None, _) => {
                self.sides().map(|(_, side)| side.series().0).find(|it| *it != NO_HARM).unwrap_or(NO_HARM).to_owned()
            }
            (_, Some(before)) if name(before) != name(&self.after) => {
                format!("What happened to {} before, and to {} after", name(before), name(&self.after))
            }
            _ if self.sides().any(|(_, side)| side.subject.has_unnamed_users(&side.run, &side.cast)) => {
                format!(
                    "What happened to {}, for some of the {}",
                    name(&self.after),
                    plural(&self.after.run.words().user, 2)
                )
            }
            _ => format!("What happened to {}, in the order of the responses", name(&self.after)),
        }
    }

    /// For each run, its title and all steps of its event list, marked by whether they have happened at playback
    /// position `progress` (0 to 1). Empty if the timeline is a chart.
    #[must_use]
    pub fn lanes(&self, progress: f64) -> Vec<(&'static str, Vec<Step>)> {
        let Some(shown) = self.steps_shown(progress) else { return Vec::new() };
        let lane = |(name, side): (&'static str, &Side)| {
            let steps =
                side.steps().into_iter().enumerate().map(|(at, step)| Step { has_happened: at < shown, ..step });
            (name, steps.collect())
        };
        self.sides().map(lane).collect()
    }

    /// Draws each run's bad outcome over time up to playback position `progress` (0 to 1), one above the other on a
    /// common scale. The size is in pixels.
    #[must_use]
    pub fn chart(&self, progress: f64, width: f64, height: f64) -> Drawing {
        let (mut drawing, left) = (Drawing::default(), left_margin(width).max(52.0));
        let lanes: Vec<(&str, &Side, Vec<u32>)> =
            self.sides().map(|(name, side)| (name, side, side.series().1)).collect();
        let most = lanes.iter().flat_map(|lane| &lane.2).copied().max().unwrap_or(0).max(1);
        let (pitch, right) = ((height - 4.0) / lanes.len() as f64, width - 56.0);
        let mut x = left;
        for (at, (name, side, values)) in lanes.iter().enumerate() {
            let (index, bottom) = (side.run.index_at(progress), pitch * (at + 1) as f64 - 2.0);
            x = plot(&mut drawing, values, index, [left, right, bottom - pitch + 8.0, bottom], most.into()).0;
            drawing.text("label", (0.0, bottom), *name);
            drawing.text("label end", (width, bottom), whole(values[index]));
        }
        drawing.path("playhead", line(&[(x, 2.0), (x, height - 2.0)]) + &circle((x, height / 2.0), 5.0));
        drawing
    }

    /// How long the timeline takes to play, in seconds.
    #[must_use]
    pub fn screen_seconds(&self) -> f64 {
        self.step_count().map_or(6.0, |count| (count + 1) as f64 * 0.8)
    }
}
