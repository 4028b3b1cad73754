//! What the card of one of two compared runs says below its stage: the requests with their outcomes, and a verdict.

use netsplit_sim::base::{NodeSet, OpId, SimTime};
use netsplit_sim::sim::{Command, Outcome};
use netsplit_view::facts::SeenBy;
use netsplit_view::panels::readings::{LinearizabilityResult, Readings};
use netsplit_view::panels::timeline::{TimelineInput, connectivity_periods};
use netsplit_view::playback::Playback;
use netsplit_view::stage::client_cards::{expected_total, lost_writes, misses_an_addition};
use netsplit_view::text::describe::{Names, describe_action, short_outcome, unquoted};
use netsplit_view::trace::index::{OperationSpan, is_listed};

/// How many requests a card lists.
const MAX_ROWS: usize = 4;

/// How many of the latest requests are considered for the list.
const REQUESTS_SEARCHED: usize = 64;

/// The requests of a run up to the playback position, and the verdict on them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Ledger {
    /// The latest request and the most notable ones before it, oldest first.
    pub rows: Vec<LedgerRow>,
    /// The verdict in a few words.
    pub verdict: &'static str,
    /// Whether the history is linearizable; `None` if it is empty, the checker can't decide, or no read could have noticed a fault.
    pub is_linearizable: Option<bool>,
    /// How many requests were answered, stale and lost, as a sentence.
    pub counts: String,
    /// What the worst of the listed outcomes means for its client. Empty if all went well.
    pub consequence: String,
}

/// One request and what became of it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LedgerRow {
    /// "Alice adds 5 to the price".
    pub request: String,
    /// "acknowledged, later lost".
    pub outcome: String,
    pub fate: Fate,
}

/// What became of a request, from the least to the most serious.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Fate {
    Answered,
    Waiting,
    Rejected,
    TimedOut,
    /// A response that no linearizable store could have given, although it isn't a stale read.
    Inconsistent,
    Stale,
    /// An acknowledged write that was lost or undone.
    Lost,
}

impl Fate {
    /// The CSS class of its colour.
    #[must_use]
    pub fn tone(self) -> &'static str {
        match self {
            Self::Answered => "tone-ok",
            Self::Waiting => "tone-plain",
            Self::Rejected | Self::TimedOut => "tone-wait",
            Self::Inconsistent | Self::Stale | Self::Lost => "tone-bad",
        }
    }

    /// What it means for the client, to follow the client's name.
    fn consequence(self) -> Option<&'static str> {
        Some(match self {
            Self::Answered | Self::Waiting => return None,
            Self::Rejected => "knows that the request had no effect.",
            Self::TimedOut => "can’t tell whether the request took effect.",
            Self::Inconsistent => "got a response that isn’t linearizable.",
            Self::Stale => "read a stale value, and can’t tell.",
            Self::Lost => "believes that the write is safe, but it’s gone.",
        })
    }
}

impl Ledger {
    /// The ledger as of the playback position. `readings` are the same run's.
    #[must_use]
    pub fn at_cursor(playback: &Playback, readings: &Readings) -> Self {
        let (index, seen) = (playback.trace_index(), playback.records_at_cursor());
        let lost = lost_writes(playback);
        let is_relevant = |it: &&OperationSpan| it.record.0 < seen && is_listed(it);
        let requests: Vec<&OperationSpan> = index.operations().iter().filter(is_relevant).collect();
        let outcomes = || requests.iter().filter_map(|it| outcome_seen(it, seen));
        let (ended, answered) = (outcomes().count(), outcomes().filter(|it| matches!(it, Outcome::Ok { .. })).count());
        let lost_count = requests.iter().filter(|it| lost.contains(&it.op)).count();
        let has_read = requests.iter().any(|it| it.operation.update.is_read() && outcome_seen(it, seen).is_some());
        let is_linearizable = match readings.consistency.verdict {
            // Writes alone are linearizable however far the replicas diverge.
            LinearizabilityResult::Linearizable if !has_read && answered == ended => None,
            // No read has noticed the loss yet, but the badge would pass for approval.
            LinearizabilityResult::Linearizable if lost_count > 0 => None,
            LinearizabilityResult::Linearizable if ended > 0 => Some(true),
            LinearizabilityResult::NotLinearizable(_) => Some(false),
            _ => None,
        };
        let recent = &requests[requests.len().saturating_sub(REQUESTS_SEARCHED)..];
        let mut listed: Vec<_> = recent.iter().map(|it| (*it, fate(playback, it, &lost, readings))).collect();
        let is_earlier = |op: &&OpId| recent.first().is_some_and(|first| **op < first.op);
        let earlier = readings.stale_reads.iter().filter(is_earlier).filter_map(|op| index.operation(*op));
        let stale = earlier.filter(is_relevant).count() + listed.iter().filter(|it| it.1 == Fate::Stale).count();
        while listed.len() > MAX_ROWS {
            let dullest = (0..listed.len() - 1).min_by_key(|at| listed[*at].1);
            listed.remove(dullest.unwrap_or(0));
        }
        let names = Names::new(playback.session().cluster().config());
        let worst = listed.iter().max_by_key(|(_, fate)| *fate);
        let consequence =
            worst.and_then(|(it, fate)| Some(format!("{} {}", names.client(it.client), fate.consequence()?)));
        let things = &playback.session().scenario().story.things;
        let healed = healed_partition(playback).map(|(at, _)| at);
        let first_healed = healed.and_then(|at| listed.iter().position(|(it, _)| it.invoked_at >= at));
        let row = |(at, (it, fate)): (usize, &(&OperationSpan, Fate))| {
            let when = if at > 0 && first_healed == Some(at) { "After healing, " } else { "" };
            let action = unquoted(&describe_action(&it.operation, things));
            let request = format!("{when}{} {action}", names.client(it.client));
            LedgerRow { request, outcome: describe_fate(playback, it, *fate), fate: *fate }
        };
        let verdict = match (is_linearizable, answered == ended) {
            _ if ended == 0 => "No responses yet",
            (Some(false), true) => "Available, but not consistent",
            (Some(false), false) => "Not consistent or available",
            _ if lost_count > 0 => "Acknowledged, but lost",
            (Some(true), false) if was_partitioned(playback) => "Consistent, but not available",
            (_, false) => "Not every request succeeded",
            (_, true) if ended < requests.len() => "No failure so far",
            (_, true) => "Every request succeeded",
        };
        Self {
            rows: listed.iter().enumerate().map(row).collect(),
            verdict,
            is_linearizable,
            counts: describe_counts([answered, ended, requests.len()], stale, lost_count),
            consequence: consequence.unwrap_or_default(),
        }
    }
}

/// When the last partition before the playback position healed, and its sides. `None` while a partition lasts.
#[must_use]
pub fn healed_partition(playback: &Playback) -> Option<(SimTime, Vec<NodeSet>)> {
    let mut periods = connectivity_periods(&TimelineInput::from_playback(playback, SeenBy::Observer, true));
    let whole = periods.pop().filter(|period| !period.is_partitioned())?;
    Some((whole.from, periods.pop()?.groups))
}

/// A request's outcome, if it is among the first `seen` trace records.
fn outcome_seen(request: &OperationSpan, seen: u64) -> Option<&Outcome> {
    request.ended.as_ref().filter(|(end, _)| end.record.0 < seen).map(|(_, outcome)| outcome)
}

/// What has become of a request as of the playback position.
fn fate(playback: &Playback, request: &OperationSpan, lost: &[OpId], readings: &Readings) -> Fate {
    let offends =
        matches!(&readings.consistency.verdict, LinearizabilityResult::NotLinearizable(it) if it.op == request.op);
    match outcome_seen(request, playback.records_at_cursor()) {
        None => Fate::Waiting,
        Some(Outcome::Failed(_)) => Fate::Rejected,
        Some(Outcome::Unknown) => Fate::TimedOut,
        Some(_) if lost.contains(&request.op) => Fate::Lost,
        Some(_) if readings.stale_reads.contains(&request.op) || misses_an_addition(playback, request) => Fate::Stale,
        Some(_) if offends || expected_total(playback, request).is_some() => Fate::Inconsistent,
        Some(_) => Fate::Answered,
    }
}

/// A request's outcome in a few words: "rejected", "1, stale".
fn describe_fate(playback: &Playback, request: &OperationSpan, fate: Fate) -> String {
    let update = &request.operation.update;
    let response = match &request.ended {
        Some((_, Outcome::Ok { swapped: true, .. })) if !update.is_read() && update.lock().is_none() => {
            "acknowledged".to_owned()
        }
        Some((_, outcome)) => unquoted(&short_outcome(&request.operation, outcome)),
        None => String::new(),
    };
    match fate {
        Fate::Answered => response,
        Fate::Waiting => "waiting".to_owned(),
        Fate::Rejected => "rejected".to_owned(),
        Fate::TimedOut if request.is_interrupted => "no result".to_owned(),
        Fate::TimedOut => "timed out".to_owned(),
        Fate::Inconsistent => match expected_total(playback, request) {
            Some(total) if total.start() == total.end() => format!("{response}, should be {}", total.start()),
            Some(total) => format!("{response}, should be at least {}", total.start()),
            None => response + ", inconsistent",
        },
        Fate::Stale => response + ", stale",
        Fate::Lost => response + ", later lost",
    }
}

/// "3 of 4 requests succeeded, none stale, no write lost." Empty before the first response.
fn describe_counts([answered, ended, all]: [usize; 3], stale: usize, lost: usize) -> String {
    if ended == 0 {
        return String::new();
    }
    let plural = |count: usize| if count == 1 { "" } else { "s" };
    let stale = if stale == 0 { "none stale".to_owned() } else { format!("{stale} stale read{}", plural(stale)) };
    let lost = if lost == 0 { "no write".to_owned() } else { format!("{lost} write{}", plural(lost)) };
    let waiting = if all > ended { format!(", {} more waiting", all - ended) } else { String::new() };
    format!("{answered} of {ended} request{} succeeded{waiting}, {stale}, {lost} lost.", plural(ended))
}

/// Whether any link has been cut so far. Only then do unanswered requests show the trade-off that CAP is about.
fn was_partitioned(playback: &Playback) -> bool {
    let (session, now) = (playback.session(), playback.session().now());
    let planned = session.scenario().world.schedule.iter().filter(|(at, _)| *at <= now.time).map(|(_, it)| it);
    let given =
        session.active_branch().commands().iter().filter(|(at, _)| *at <= now).filter_map(|(_, it)| it.command());
    planned
        .chain(given)
        .any(|it| matches!(it, Command::Cut(_) | Command::CutMany(_) | Command::Partition { .. } | Command::Isolate(_)))
}
