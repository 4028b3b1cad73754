//! What led to an answer that is missing, refused, old or gone, in up to three steps. Each is a fact of the run, with its time and place,
//! so that the sentence, the stage and the lanes can give it the same number.

use netsplit_sim::base::{ClientId, Endpoint, NodeId, SimTime};
use netsplit_sim::protocol::Refusal;
use netsplit_sim::sim::{DropReason, Outcome};

use super::{asked, gone, is_old};
use crate::chronicle::{Broken, Chronicle, Crossing, Ending, OperationBar, Stamp};
use crate::describe::{Names, plain, shown};
use crate::playback::Playback;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reason {
    pub text: String,
    pub at: SimTime,
    /// To whom it happened.
    pub end: Endpoint,
    /// Whether it is the cut itself, which stands at the tear while there is one.
    pub is_cut: bool,
}

fn reason(text: String, at: SimTime, end: impl Into<Endpoint>) -> Reason {
    Reason { text, at, end: end.into(), is_cut: false }
}

/// The steps to the last write that is gone, or else to the latest bad answer that is somebody's last. None if the run shows no cause.
#[must_use]
pub fn why(playback: &Playback) -> Vec<Reason> {
    let (chronicle, config) = (playback.chronicle(), playback.session().cluster().config());
    let names = Names::new(config);
    let is_over = |bar: &&OperationBar| bar.ended.as_ref().is_some_and(|(end, _)| end.record.0 < playback.seen());
    let steps = |bar: &OperationBar, is_gone: bool| {
        let ((end, outcome), node) = (bar.ended.as_ref()?, bar.attempts.last()?.to);
        let what = match outcome {
            Outcome::Ok { .. } if is_gone => "was told ok all the same".to_owned(),
            Outcome::Ok { values, .. } if is_old(playback, bar) => format!("read {}", plain(&shown(values))),
            Outcome::Failed(Refusal::Down | Refusal::Unavailable | Refusal::NotLeader { hint: None }) => {
                "was refused".to_owned()
            }
            Outcome::Unknown => "got no answer".to_owned(),
            Outcome::Ok { .. } | Outcome::Failed(_) => return None,
        };
        let mut steps = match outcome {
            Outcome::Ok { .. } if !is_gone => missed(chronicle, &names, bar, node)?,
            Outcome::Ok { .. } => cut_off(chronicle, &names, (bar, *end), node)?,
            _ => stopped(chronicle, *end, node).or_else(|| cut_off(chronicle, &names, (bar, *end), node))?,
        };
        steps.push(reason(format!("{} {what}", names.client(bar.client)), end.at, bar.client));
        Some(steps)
    };
    let lost = gone(playback).into_iter().max().and_then(|op| chronicle.operation(op)).filter(is_over);
    let last = (0..config.clients.len()).filter_map(|slot| asked(playback, ClientId(slot as u8)).find(is_over));
    let found = match lost {
        Some(bar) => steps(bar, true),
        None => last.filter_map(|bar| steps(bar, false)).max_by_key(|steps| steps.last().map(|step| step.at)),
    };
    found.unwrap_or_default()
}

/// The confirmed write that a read has missed.
fn missed(chronicle: &Chronicle, names: &Names<'_>, read: &OperationBar, node: NodeId) -> Option<Vec<Reason>> {
    let changes = |bar: &&OperationBar| bar.operation.key == read.operation.key && !bar.operation.update.is_read();
    let (write, told) = chronicle.operations().iter().rev().filter(changes).find_map(|bar| match &bar.ended {
        Some((end, Outcome::Ok { swapped: true, .. })) if end.record < read.record => Some((bar, end.at)),
        _ => None,
    })?;
    let value = plain(write.operation.update.written()?);
    Some(vec![
        reason(format!("{} was told ok for {value}", names.client(write.client)), told, write.client),
        reason(format!("{node} answered without it"), read.attempts.last()?.made.at, node),
    ])
}

/// Since when a fault had lasted at a moment, if it was there.
fn since(chronicle: &Chronicle, what: &Broken, when: Stamp) -> Option<Stamp> {
    let mut all = chronicle.outages().iter().filter(|it| it.what == *what && it.from < when);
    all.rfind(|it| it.until.is_none_or(|until| until > when)).map(|it| it.from)
}

/// The server that was asked did not run.
fn stopped(chronicle: &Chronicle, end: Stamp, node: NodeId) -> Option<Vec<Reason>> {
    [(Broken::Down(node), "went down"), (Broken::Paused(node), "froze")]
        .into_iter()
        .find_map(|(what, verb)| Some(vec![reason(format!("{node} {verb}"), since(chronicle, &what, end)?.at, node)]))
}

/// The person was cut off from the server, or that from other servers; and what was lost there until the answer.
fn cut_off(
    chronicle: &Chronicle,
    names: &Names<'_>,
    (bar, end): (&OperationBar, Stamp),
    node: NodeId,
) -> Option<Vec<Reason>> {
    let (person, server) = (Endpoint::from(bar.client), Endpoint::from(node));
    let cut = |from, to| since(chronicle, &Broken::Link { from, to }, end);
    let between = |one, other| cut(one, other).or_else(|| cut(other, one));
    let (who, from) = match between(person, server) {
        Some(from) => (person, from),
        None => {
            let sides = chronicle.sides_at(end.record);
            let away = sides.iter().filter(|side| !side.nodes.contains(node)).flat_map(|side| side.nodes.iter());
            (server, away.filter_map(|other| between(server, other.into())).max()?)
        }
    };
    let sent = chronicle.crossings();
    let sent =
        &sent[sent.partition_point(|it| it.message < from.record)..sent.partition_point(|it| it.message < end.record)];
    let died = |it: &Crossing| it.end.filter(|it| it.how == Ending::Dropped(DropReason::Cut) && it.record < end.record);
    let lost: Vec<SimTime> =
        sent.iter().filter(|it| it.from == who || it.to == who).filter_map(died).map(|it| it.at).collect();
    let name = names.endpoint(who);
    let text = match lost.len() {
        0 => format!("{name} did not reach the other side"),
        1 => format!("1 message to or from {name} was lost"),
        count => format!("{count} messages to or from {name} were lost"),
    };
    let cut = Reason { is_cut: true, ..reason("The cable was cut".to_owned(), from.at, who) };
    Some(vec![cut, reason(text, lost.last().copied().unwrap_or(end.at), who)])
}
