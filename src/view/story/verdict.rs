//! What has come of a story without a bet, as after a change of settings: its author's words are about another run. Says what is lost,
//! and how each person fared.

use std::collections::BTreeSet;

use crate::base::{ClientId, SimTime};
use crate::sim::Outcome;
use crate::view::chronicle::{Broken, OperationBar, Outage};
use crate::view::describe::{Names, count, list};
use crate::view::locks::wording::is_background;
use crate::view::people::{PATIENCE, gone, is_old};
use crate::view::places::groups;
use crate::view::playback::Playback;
use crate::view::stage::StageFrame;

pub(super) struct Verdict {
    pub(super) line: String,
    pub(super) more: String,
    pub(super) is_broken: bool,
}

/// The verdict at the cursor on what was asked since a time; none if nobody has asked.
pub(super) fn verdict(playback: &Playback, frame: &StageFrame, since: SimTime) -> Option<Verdict> {
    let is_of_story = |bar: &&OperationBar| bar.invoked_at >= since && bar.record.0 < playback.seen();
    let all = playback.chronicle().operations().iter().filter(is_of_story);
    let asked: Vec<&OperationBar> = all.filter(|bar| !is_background(bar)).collect();
    let config = playback.session().cluster().config();
    let of = |client: ClientId| {
        let own: Vec<&OperationBar> = asked.iter().copied().filter(|bar| bar.client == client).collect();
        fared(playback, &own).map(|words| format!("{} {words}.", Names::new(config).client(client)))
    };
    let more: Vec<String> = (0..config.clients.len() as u8).map(ClientId).filter_map(of).collect();
    let more = (!more.is_empty()).then(|| more.join(" "))?;
    let lost = gone(playback).into_iter().collect::<BTreeSet<_>>().len() as u64;
    // Of replicas that merge, the trace does not always tell what a crash has taken.
    let is_crash = |it: &Outage| matches!(it.what, Broken::Down(_)) && it.from.record.0 < playback.seen();
    let is_unsure =
        playback.session().cluster().as_leaderless().is_some() && playback.chronicle().outages().iter().any(is_crash);
    let line = match (lost, groups(frame).is_empty()) {
        (0, _) if is_unsure => return Some(Verdict { line: more, more: String::new(), is_broken: false }),
        (0, true) => "Nothing that was confirmed is lost.".to_owned(),
        (0, false) => "Nothing is lost so far, but the cable is still cut.".to_owned(),
        _ => format!("{} lost.", count(lost, "confirmed change is", "confirmed changes are")),
    };
    Some(Verdict { line, more, is_broken: lost > 0 })
}

/// What somebody's requests came to, as a sentence without its subject; none before the first is due.
fn fared(playback: &Playback, own: &[&OperationBar]) -> Option<String> {
    let (mut answered, mut old, mut refused, mut unanswered) = (0, 0, 0, 0);
    for bar in own {
        match bar.ended.as_ref().filter(|(end, _)| end.record.0 < playback.seen()) {
            Some((_, Outcome::Ok { .. })) if is_old(playback, bar) => old += 1,
            Some((_, Outcome::Ok { .. })) => answered += 1,
            Some((_, Outcome::Failed(_))) => refused += 1,
            Some((_, Outcome::Unknown)) => unanswered += 1,
            None => unanswered += u64::from(playback.session().now().time.since(bar.invoked_at) > PATIENCE),
        }
    }
    let bad = [("was refused", refused), ("got no answer", unanswered), ("read an old value", old)];
    let times = |times: u64| match times {
        1 => "once".to_owned(),
        2 => "twice".to_owned(),
        _ => format!("{times} times"),
    };
    let bad: Vec<String> =
        bad.iter().filter(|(_, n)| *n > 0).map(|(what, n)| format!("{what} {}", times(*n))).collect();
    if bad.is_empty() { (answered > 0).then(|| "was always answered".to_owned()) } else { Some(list(bad)) }
}
