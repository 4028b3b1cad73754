//! Captions on the outcome of a client's operation, with the reason: which replicas had stored the write by then,
//! or why too few could.

use netsplit_sim::base::{ClientId, NodeSet, OpId, RequestId, SimDuration};
use netsplit_sim::protocol::Refusal;
use netsplit_sim::sim::{AttemptEnd, Outcome};

use super::Rank;
use super::replicas::{named, written};
use super::wording::{Teller, fitting};
use crate::chronicle::{Attempt, Beat, BeatKind, OperationBar, ReplicaBeat, Stamp, TallyOf};
use crate::describe::{list, rounded, shown};

type Told = Option<(Rank, String)>;

impl Teller<'_> {
    pub(super) fn ended(
        &self,
        (op, client): (OpId, ClientId),
        outcome: &Outcome,
        timed_out: bool,
        when: Stamp,
    ) -> Told {
        let bar = self.chronicle.operation(op)?;
        let name = self.names.client(client);
        if let Some(told) = bar.operation.update.lock().and_then(|act| self.lock_ended(act, &name, outcome)) {
            return told;
        }
        let key = &bar.operation.key;
        let took = bar.ended.as_ref().map_or(SimDuration::ZERO, |(end, _)| end.at.since(bar.invoked_at));
        let (rank, forms) = match outcome {
            Outcome::Ok { values, .. } if bar.operation.update.is_read() => {
                let forms = vec![
                    format!("{name} reads {key} = {}, after {}.", shown(values), rounded(took)),
                    format!("{name} reads {}, after {}.", named(key), rounded(took)),
                ];
                (Rank::Commit, forms)
            }
            Outcome::Ok { swapped: false, values } => {
                let forms = vec![
                    format!("{name} is told that {} is {}, so nothing was changed.", named(key), shown(values)),
                    format!("{name} is told that nothing was changed."),
                ];
                (Rank::Commit, forms)
            }
            Outcome::Ok { .. } => self.confirmed(bar, &name, when),
            Outcome::Failed(refusal) => {
                let why = refused(bar, *refusal);
                let forms = vec![
                    format!("{name} is refused: {why}. Nothing was changed."),
                    format!("{name} is refused: {why}."),
                ];
                (Rank::Outcome, forms)
            }
            Outcome::Unknown => (Rank::Outcome, self.unknown(bar, &name, timed_out, when)),
        };
        Some((rank, fitting(&forms)))
    }

    /// Whether a beat is a commit or an answer that came as it should. That is never news.
    pub(super) fn is_plain_success(&self, beat: &Beat) -> bool {
        match &beat.what {
            BeatKind::Committed { .. } => true,
            BeatKind::Ended { op, outcome: Outcome::Ok { .. }, .. } => {
                let bar = self.chronicle.operation(*op);
                if bar.is_some_and(|bar| bar.operation.update.lock().is_some()) {
                    return false;
                }
                let decided = bar.and_then(|bar| self.decided(bar, beat.when));
                !matches!(decided, Some(BeatKind::Replica(ReplicaBeat::Enough { rival: Some(_), .. })))
            }
            _ => false,
        }
    }

    /// The last decision about an operation before its client learned the outcome.
    fn decided(&self, bar: &OperationBar, when: Stamp) -> Option<&BeatKind> {
        let beats = self.chronicle.beats();
        let end = beats.partition_point(|beat| beat.when.record < when.record);
        let since = beats[..end].iter().rev().take_while(|beat| beat.when.at >= bar.invoked_at);
        let is_about = |request: &RequestId| request.op == bar.op;
        since.map(|beat| &beat.what).find(|what| match what {
            BeatKind::Committed { request, .. } | BeatKind::ShortOfAcks { request, .. } => {
                request.as_ref().is_some_and(is_about)
            }
            BeatKind::Replica(ReplicaBeat::Enough { request, .. } | ReplicaBeat::GaveUp { request, .. }) => {
                is_about(request)
            }
            _ => false,
        })
    }

    fn confirmed(&self, bar: &OperationBar, name: &str, when: Stamp) -> (Rank, Vec<String>) {
        let (key, what) = (named(&bar.operation.key), written(&bar.operation.key, bar));
        match self.decided(bar, when) {
            Some(BeatKind::Committed { tally: Some(TallyOf { have, of, need }), .. }) if have >= need => {
                // On disk, and not applied yet: the copies on the stage still show what was before.
                let who = if *of == 1 { "the only disk has".to_owned() } else { format!("{have} of {of} disks have") };
                let forms = vec![format!("{name} is told ok: {who} {what}."), format!("{name} is told ok: {who} it.")];
                (Rank::Commit, forms)
            }
            Some(BeatKind::Replica(ReplicaBeat::Enough { rival: Some(_), .. })) => {
                let forms = vec![
                    format!("{name} is told ok, too: both sides of the cut have written {key}."),
                    format!("{name} is told ok, too, on the other side of the cut."),
                ];
                (Rank::Quorum, forms)
            }
            Some(BeatKind::Replica(ReplicaBeat::Enough { acked, home, .. })) => {
                (Rank::Commit, acknowledged(name, &what, *acked, *home))
            }
            _ if bar.committed.is_none_or(|at| at.record > when.record) && !self.chronicle.reigns().is_empty() => {
                let forms = vec![
                    format!("{name} is told ok before a majority has {what}."),
                    format!("{name} is told ok before a majority has it."),
                ];
                (Rank::Commit, forms)
            }
            _ => (Rank::Commit, vec![format!("{name} is told ok: {}.", bar.operation), format!("{name} is told ok.")]),
        }
    }

    fn unknown(&self, bar: &OperationBar, name: &str, timed_out: bool, when: Stamp) -> Vec<String> {
        let contact = bar.attempts.last().map_or_else(|| "nobody".to_owned(), |last| last.to.to_string());
        let ended = bar.attempts.last().and_then(|last| last.ended).map(|(_, end)| end);
        let why = match (self.decided(bar, when), ended) {
            (Some(BeatKind::Committed { .. }), _) if !bar.operation.update.is_read() => {
                "the write is committed, but the reply did not arrive".to_owned()
            }
            (Some(BeatKind::ShortOfAcks { tally, .. }), _) => {
                let TallyOf { have, need, .. } = tally;
                let what = if bar.operation.update.is_read() { "answered" } else { "have the write" };
                format!("{have} of the {need} servers needed {what}")
            }
            (Some(BeatKind::Replica(ReplicaBeat::GaveUp { need, replied, .. })), _) => answered(replied.len(), *need),
            _ if timed_out => {
                let patience = self.names.patience(bar.client);
                let has_refused = |attempt: &&Attempt| matches!(attempt.ended, Some((_, AttemptEnd::Refused(_))));
                let refused = bar.attempts.iter().rev().find(has_refused).map(|attempt| attempt.to);
                return vec![match refused {
                    Some(node) => format!("{node} refused {name}, and {contact} did not answer within {patience}."),
                    None => format!("{name} got no answer from {contact} within {patience}."),
                }];
            }
            (_, Some(AttemptEnd::Reset)) => "the connection broke".to_owned(),
            (_, Some(AttemptEnd::GaveUp)) => "too few replicas answered".to_owned(),
            _ => "an earlier attempt got none".to_owned(),
        };
        vec![format!("{name} got no clear answer: {why}.")]
    }

    /// A write is committed after its client ended it with an unknown outcome.
    pub(super) fn after_all(&self, request: RequestId, when: Stamp) -> Option<String> {
        let bar = self.chronicle.operation(request.op)?;
        let (end, outcome) = bar.ended.as_ref()?;
        let is_late = end.record < when.record && *outcome == Outcome::Unknown && !bar.operation.update.is_read();
        let name = self.names.client(bar.client);
        is_late.then(|| format!("{name}'s write is committed after all, but {name} has stopped waiting."))
    }
}

fn acknowledged(name: &str, what: &str, acked: NodeSet, home: NodeSet) -> Vec<String> {
    let who = list(acked.iter());
    let have = if acked.len() == 1 { "has" } else { "have" };
    let stand_ins = acked.difference(home);
    if !stand_ins.is_empty() {
        let stand = if stand_ins.len() == 1 { "stands" } else { "stand" };
        return vec![format!("{name} is told ok, although {} only {stand} in.", list(stand_ins.iter()))];
    }
    if acked == home && home.len() > 1 {
        return vec![
            format!("{name} is told ok: all {} replicas have {what}.", home.len()),
            format!("{name} is told ok: all {} replicas have it.", home.len()),
        ];
    }
    vec![
        format!("{name} is told ok as soon as {who} {have} {what}."),
        format!("{name} is told ok as soon as {who} {have} it."),
        format!("{name} is told ok as soon as {} of {} have it.", acked.len(), home.len()),
    ]
}

/// How many servers answered, of those that a request needed.
pub(super) fn answered(have: usize, need: u8) -> String {
    if need == 1 { "no server answered".to_owned() } else { format!("{have} of the {need} servers needed answered") }
}

fn refused(bar: &OperationBar, refusal: Refusal) -> String {
    let contact = bar.attempts.last().map_or_else(|| "the node".to_owned(), |last| last.to.to_string());
    match refusal {
        Refusal::NotLeader { hint: Some(leader) } => format!("{contact} follows {leader}"),
        Refusal::NotLeader { hint: None } => format!("{contact} knows no leader"),
        Refusal::Down => format!("{contact} is down"),
        Refusal::Unsupported | Refusal::WrongType | Refusal::Unavailable | Refusal::OldToken { .. } => {
            refusal.to_string()
        }
    }
}
