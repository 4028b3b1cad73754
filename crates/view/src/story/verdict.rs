//! What has come of a story without a bet, as after a change of settings: its author's words are about another run. Says what is lost,
//! and how each person fared.

use std::collections::BTreeSet;

use netsplit_sim::base::{ClientId, OpId};
use netsplit_sim::sim::Outcome;

use super::opening_and_end::Course;
use crate::chronicle::{Broken, OperationBar, Outage};
use crate::describe::{Names, count, list};
use crate::locks::wording::is_background;
use crate::people::{PATIENCE, gone, gone_since, is_old};
use crate::playback::Playback;

pub(super) struct Verdict {
    pub(super) line: String,
    pub(super) more: String,
    pub(super) is_broken: bool,
}

/// The verdict at the cursor; none if nobody has asked for anything. `undecided` says why it may not be the last word.
pub(super) fn verdict(playback: &Playback, course: &Course, undecided: Option<String>) -> Option<Verdict> {
    let (chronicle, cluster) = (playback.chronicle(), playback.session().cluster());
    let event = chronicle.beats().get(chronicle.beats().partition_point(|beat| beat.when.at < course.event));
    let lost: BTreeSet<OpId> = event.iter().flat_map(|event| gone_since(playback, event.when.record)).collect();
    let is_of_story = |bar: &&OperationBar| {
        (bar.invoked_at >= course.from || lost.contains(&bar.op)) && bar.record.0 < playback.seen()
    };
    let asked = || chronicle.operations().iter().filter(is_of_story).filter(|bar| !is_background(bar));
    let of = |client: ClientId| {
        let words = fared(playback, asked().filter(|bar| bar.client == client), &lost)?;
        Some(format!("{} {words}.", Names::new(cluster.config()).client(client)))
    };
    let more: Vec<String> = (0..cluster.config().clients.len() as u8).map(ClientId).filter_map(of).collect();
    let people = (!more.is_empty()).then(|| more.join(" "))?;
    // The tally beside the title counts these too.
    let earlier = gone(playback).into_iter().collect::<BTreeSet<_>>().difference(&lost).count() as u64;
    let before = (earlier > 0).then(|| format!("Earlier, {} lost.", count(earlier, "change was", "changes were")));
    // Of replicas that merge, the trace does not always tell what a crash has taken.
    let is_crash = |it: &Outage| matches!(it.what, Broken::Down(_)) && it.from.record.0 < playback.seen();
    let is_unsure = cluster.as_leaderless().is_some() && chronicle.outages().iter().any(is_crash);
    let (line, more) = if !lost.is_empty() {
        (format!("{} lost.", count(lost.len() as u64, "confirmed change is", "confirmed changes are")), Some(people))
    } else if is_unsure || undecided.is_some() || earlier > 0 {
        (people, undecided)
    } else {
        ("Nothing that was confirmed is lost.".to_owned(), Some(people))
    };
    let more = more.into_iter().chain(before).collect::<Vec<_>>().join(" ");
    Some(Verdict { line, more, is_broken: !lost.is_empty() })
}

/// What somebody's requests came to, as a sentence without its subject; none before the first is due.
fn fared<'a>(
    playback: &Playback,
    own: impl Iterator<Item = &'a OperationBar>,
    lost: &BTreeSet<OpId>,
) -> Option<String> {
    const ANSWERED: &str = "was answered";
    const BAD: [&str; 5] = ["lost a change", "read an old value", "was refused", "got no answer", "had to wait"];
    let [loses, old, refused, unanswered, waited] = BAD;
    let came_to = |bar: &OperationBar| {
        let end = bar.ended.as_ref().filter(|(end, _)| end.record.0 < playback.seen());
        // By then a person's card has said "no answer".
        let is_late = end.map_or(playback.session().now().time, |(end, _)| end.at).since(bar.invoked_at) > PATIENCE;
        match end.map(|(_, outcome)| outcome) {
            Some(Outcome::Ok { .. }) if lost.contains(&bar.op) => Some(loses),
            Some(Outcome::Ok { .. }) if is_old(playback, bar) => Some(old),
            Some(Outcome::Ok { .. }) => Some(if is_late { waited } else { ANSWERED }),
            Some(Outcome::Failed(_)) => Some(refused),
            Some(Outcome::Unknown) => Some(unanswered),
            None => is_late.then_some(unanswered),
        }
    };
    let all: Vec<&str> = own.filter_map(came_to).collect();
    let counted = |what: &str| match all.iter().filter(|it| **it == what).count() {
        0 => None,
        1 if what == loses => Some(what.to_owned()),
        1 => Some(format!("{what} once")),
        2 => Some(format!("{what} twice")),
        times => Some(format!("{what} {times} times")),
    };
    let bad: Vec<String> = BAD.into_iter().filter_map(counted).collect();
    match all[..] {
        [] => None,
        [only] => Some(only.to_owned()),
        _ if bad.is_empty() => Some("was always answered".to_owned()),
        _ => Some(list(bad)),
    }
}
