//! The sentence that leads the readings: the worst that has happened in the run so far. A lost write or a broken rule comes first,
//! then a wrong answer, then people without a clear answer, and good news last.

use netsplit_sim::base::{NodeId, OpId, SimTime};
use netsplit_sim::sim::Outcome;

use super::linearizability::{Consistency, Word};
use super::lost::Loss;
use super::sights::Sight;
use super::{Leaders, Promises, Replicas, Seen, Untold, WINDOW, told};
use crate::chronicle::OperationBar;
use crate::describe::{count, list, shown};

/// The leading sentence.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Headline {
    pub tone: Tone,
    pub words: String,
    /// One more sentence, or nothing.
    pub detail: String,
    /// The moment that it is about, and the operation, if it is about one.
    pub moment: Option<(SimTime, Option<OpId>)>,
}

/// How bad a headline is, the worst first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Tone {
    /// A confirmed write is lost, or a rule of the protocol is broken.
    Broken,
    /// Somebody was told something wrong.
    Wrong,
    /// Somebody does not know what became of a request.
    Unclear,
    /// Nothing bad was seen, and nothing could be: nobody has read, say.
    Plain,
    /// People have read, and every answer was right.
    Good,
}

impl Headline {
    fn new(tone: Tone, words: impl Into<String>, detail: impl Into<String>) -> Self {
        Self { tone, words: words.into(), detail: detail.into(), moment: None }
    }

    fn at(self, at: SimTime, op: Option<OpId>) -> Self {
        Self { moment: Some((at, op)), ..self }
    }
}

/// The other readings, from which the headline is made.
pub(super) struct Parts<'a> {
    pub(super) consistency: &'a Consistency,
    pub(super) promises: &'a Promises,
    pub(super) replicas: Option<&'a Replicas>,
    pub(super) untold: &'a Untold,
    pub(super) leaders: &'a Leaders,
    /// What every answered read has seen.
    pub(super) sights: &'a [Sight],
}

pub(super) fn headline(seen: &Seen<'_>, parts: &Parts<'_>) -> Headline {
    let wrong = wrong(seen, parts);
    lost(parts)
        .or_else(|| rule(parts.promises, wrong.as_ref()))
        .or(wrong)
        .or_else(|| several(seen, parts.consistency))
        .or_else(|| parts.leaders.wanted.map(leaderless))
        .or_else(|| unclear(seen, parts.untold))
        .unwrap_or_else(|| rest(seen, parts.consistency))
}

fn lost(parts: &Parts<'_>) -> Option<Headline> {
    let by_rule = parts.replicas.map_or(&[][..], |replicas| &replicas.broken);
    let all = || parts.promises.lost.iter().chain(by_rule);
    // The last one is what the stage has just shown.
    let Loss { op, words, fate, at } = all().max_by_key(|loss| loss.at)?;
    let detail = match all().count() {
        1 => fate.why().to_owned(),
        several => format!("{several} confirmed changes are lost so far."),
    };
    Some(Headline::new(Tone::Broken, words.clone(), detail).at(*at, Some(*op)))
}

/// A broken rule, with what came of it for people if anything did.
fn rule(promises: &Promises, wrong: Option<&Headline>) -> Option<Headline> {
    let first = promises.rules.first()?;
    let detail = wrong.map_or_else(|| first.meaning.to_owned(), |wrong| format!("{}.", wrong.words));
    Some(Headline::new(Tone::Broken, format!("Rule broken: {}", first.name), detail).at(first.at, None))
}

/// The reads that missed a confirmed write: each of them is wrong by itself.
fn stale(parts: &Parts<'_>) -> impl Iterator<Item = OpId> {
    parts.sights.iter().filter(|sight| sight.missed.is_some()).map(|sight| sight.op)
}

/// The operations whose answers were wrong.
pub(super) fn wrong_answers(parts: &Parts<'_>) -> Vec<OpId> {
    stale(parts).collect()
}

/// The read that missed a confirmed write, or that several answers do not fit together, each of which could be right.
fn wrong(seen: &Seen<'_>, parts: &Parts<'_>) -> Option<Headline> {
    let offender = offender(seen, parts.consistency).filter(|bar| versions(bar) < 2);
    let detail = parts.consistency.why_not().unwrap_or_default();
    let is_stale = |bar: &&OperationBar| stale(parts).any(|op| op == bar.op);
    let first = || seen.chronicle.operation(stale(parts).next()?);
    let (bar, words) = match offender.filter(is_stale).or_else(first) {
        Some(bar) => (bar, format!("Wrong answer: {}, which had been replaced", answer(seen, bar))),
        None => (offender?, "No single copy could have given all these answers".to_owned()),
    };
    Some(Headline::new(Tone::Wrong, words, detail).at(ended_at(bar), Some(bar.op)))
}

/// Somebody was told all versions that nobody has decided between. No single copy would do that, and yet none of it is wrong.
fn several(seen: &Seen<'_>, consistency: &Consistency) -> Option<Headline> {
    let bar = offender(seen, consistency)?;
    let detail = "They were written at the same time, and nobody has decided between them yet.";
    Some(Headline::new(Tone::Unclear, answer(seen, bar), detail).at(ended_at(bar), Some(bar.op)))
}

fn offender<'a>(seen: &Seen<'a>, consistency: &Consistency) -> Option<&'a OperationBar> {
    let Word::NotLinearizable(offender) = &consistency.word else { return None };
    seen.chronicle.operation(offender.op)
}

/// How many versions an operation has returned.
fn versions(bar: &OperationBar) -> usize {
    match &bar.ended {
        Some((_, Outcome::Ok { values, .. })) => values.len(),
        _ => 0,
    }
}

fn ended_at(bar: &OperationBar) -> SimTime {
    bar.ended.as_ref().map_or(bar.invoked_at, |(stamp, _)| stamp.at)
}

/// What somebody was told: "Bob was told x = 3".
fn answer(seen: &Seen<'_>, bar: &OperationBar) -> String {
    let (who, key) = (seen.names().client(bar.client), &bar.operation.key);
    match &bar.ended {
        Some((_, Outcome::Ok { values, .. })) if bar.operation.update.is_read() => match values.as_slice() {
            [] => format!("{who} was told that {key} has no value"),
            values => format!("{who} was told {key} = {}", shown(values)),
        },
        _ => told(seen, bar),
    }
}

/// Nobody leads, and the cluster waits for an order. The menu of each server has it under these words.
fn leaderless(to: NodeId) -> Headline {
    let detail =
        format!("Failover is by hand. Click {to}, which has the latest log, and choose \"Make it the leader\".");
    Headline::new(Tone::Unclear, "Nobody leads, and no server takes over without an order", detail)
}

fn unclear(seen: &Seen<'_>, untold: &Untold) -> Option<Headline> {
    let names = seen.names();
    let overdue = untold.waiting.iter().filter(|waiting| seen.now.since(waiting.since) > WINDOW);
    let mut waits: Vec<String> = Vec::new();
    for name in overdue.map(|waiting| names.client(waiting.client)) {
        if !waits.contains(&name) {
            waits.push(name);
        }
    }
    let words = match (untold.unknown.is_empty(), waits.len()) {
        (true, 0) => return None,
        (true, 1) => format!("{} still waits for an answer", waits[0]),
        (true, _) => format!("{} still wait for an answer", list(waits)),
        (false, _) => {
            let whose = list(untold.unknown.iter().map(|(client, _)| names.client(*client)));
            let all = untold.unknown.iter().map(|(_, count)| u64::from(*count)).sum();
            format!("{} by {whose} got no clear answer", count(all, "request", "requests"))
        }
    };
    Some(Headline::new(Tone::Unclear, words, "What was asked for may have been done, or not."))
}

fn rest(seen: &Seen<'_>, consistency: &Consistency) -> Headline {
    let (mut reads, mut changes, mut refused) = (0, 0, 0);
    let ended = |bar: &'_ OperationBar| bar.ended.as_ref().is_some_and(|(stamp, _)| seen.has(stamp.record));
    for bar in seen.operations().iter().filter(|bar| ended(bar)) {
        match bar.ended {
            Some((_, Outcome::Ok { .. })) if bar.operation.update.is_read() => reads += 1,
            // A compare-and-set that found another value has changed nothing.
            Some((_, Outcome::Ok { swapped: false, .. })) => {}
            Some((_, Outcome::Ok { .. })) => changes += 1,
            Some((_, Outcome::Failed(_))) => refused += 1,
            Some((_, Outcome::Unknown)) | None => {}
        }
    }
    let kept = match changes {
        0 => String::new(),
        1 => "The one confirmed write is kept.".to_owned(),
        2 => "Both confirmed writes are kept.".to_owned(),
        several => format!("All {several} confirmed writes are kept."),
    };
    let no = match refused {
        0 => String::new(),
        refused => format!(" {}.", count(refused, "request was refused", "requests were refused")),
    };
    let detail = format!("{kept}{no}").trim_start().to_owned();
    match &consistency.word {
        Word::Nothing => Headline::new(Tone::Plain, "Nobody has asked anything yet", ""),
        _ if reads + changes + refused == 0 => Headline::new(Tone::Plain, "Nobody has been answered yet", ""),
        _ if reads + changes == 0 => Headline::new(Tone::Plain, "Every request was refused", "Nothing was done."),
        _ if reads == 0 => Headline::new(Tone::Plain, "Nobody has read yet", detail),
        Word::Undecided(why) => {
            let detail = format!("The check stopped early: {why}.");
            Headline::new(Tone::Plain, "It is not clear whether every answer was right", detail)
        }
        Word::Linearizable | Word::NotLinearizable(_) => Headline::new(Tone::Good, "Every answer was right", detail),
    }
}
