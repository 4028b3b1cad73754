//! Captions for the outcome of a client's operation, with its cause: which replicas had stored the write by then, or
//! why too few could.

use netsplit_sim::base::{ClientId, NodeSet, OpId, RequestId, SimDuration};
use netsplit_sim::protocol::Refusal;
use netsplit_sim::sim::{AttemptEnd, Outcome};

use super::Rank;
use super::replicas::{describe_write, quote_key};
use super::wording::{CaptionWriter, first_fitting};
use crate::text::describe::{format_values, list, round_to_ms};
use crate::trace::index::{KeyEvent, KeyEventKind, OperationSpan, QuorumTally, ReplicaEvent, TracePoint};

/// The rank and text of a caption, or `None` if the event gets no caption.
type OutcomeCaption = Option<(Rank, String)>;

impl CaptionWriter<'_> {
    /// The caption for how a client's operation ended, at the trace position `when`. `timed_out` says whether the
    /// client stopped waiting.
    pub(super) fn outcome_caption(
        &self,
        (op, client): (OpId, ClientId),
        outcome: &Outcome,
        timed_out: bool,
        when: TracePoint,
    ) -> OutcomeCaption {
        let op_span = self.trace_index.operation(op)?;
        let name = self.names.client(client);
        if let Some(caption) = op_span.operation.update.lock().and_then(|act| self.lock_outcome(act, &name, outcome)) {
            return caption;
        }
        let key = &op_span.operation.key;
        let took = op_span.ended.as_ref().map_or(SimDuration::ZERO, |(end, _)| end.at.since(op_span.invoked_at));
        let (rank, forms) = match outcome {
            Outcome::Ok { values, .. } if op_span.operation.update.is_read() => {
                let forms = vec![
                    format!("{name} read {key} = {}, after {}.", format_values(values), round_to_ms(took)),
                    format!("{name} read {}, after {}.", quote_key(key), round_to_ms(took)),
                ];
                (Rank::Commit, forms)
            }
            Outcome::Ok { swapped: false, values } => {
                let forms = vec![
                    format!(
                        "{name}'s compare-and-set found {} = {}, so nothing changed.",
                        quote_key(key),
                        format_values(values)
                    ),
                    format!("{name}'s compare-and-set changed nothing."),
                ];
                (Rank::Commit, forms)
            }
            Outcome::Ok { .. } => self.success_wordings(op_span, &name, when),
            Outcome::Failed(refusal) => {
                let why = rejection_reason(op_span, *refusal, self.last_decision(op_span, when));
                let forms = vec![
                    format!("{name} was rejected: {why}. Nothing was changed."),
                    format!("{name} was rejected: {why}."),
                ];
                (Rank::BadOutcome, forms)
            }
            Outcome::Unknown => (Rank::BadOutcome, self.unknown_outcome_wordings(op_span, &name, timed_out, when)),
        };
        Some((rank, first_fitting(&forms)))
    }

    /// Whether a key event is a commit or a normal successful response. These are never notable.
    pub(super) fn is_plain_success(&self, event: &KeyEvent) -> bool {
        match &event.kind {
            KeyEventKind::Committed { .. } => true,
            KeyEventKind::OperationEnded { op, outcome: Outcome::Ok { .. }, .. } => {
                let op_span = self.trace_index.operation(*op);
                if op_span.is_some_and(|op_span| op_span.operation.update.lock().is_some()) {
                    return false;
                }
                let decided = op_span.and_then(|op_span| self.last_decision(op_span, event.when));
                !matches!(decided, Some(KeyEventKind::Replica(ReplicaEvent::WriteQuorum { rival: Some(_), .. })))
            }
            _ => false,
        }
    }

    /// The last quorum decision (reached or missed) about an operation before its client learned the outcome.
    fn last_decision(&self, op_span: &OperationSpan, when: TracePoint) -> Option<&KeyEventKind> {
        let events = self.trace_index.key_events();
        let end = events.partition_point(|event| event.when.record < when.record);
        let since = events[..end].iter().rev().take_while(|event| event.when.at >= op_span.invoked_at);
        let is_about = |request: &RequestId| request.op == op_span.op;
        since.map(|event| &event.kind).find(|what| match what {
            KeyEventKind::Committed { request, .. } | KeyEventKind::TooFewAcks { request, .. } => {
                request.as_ref().is_some_and(is_about)
            }
            KeyEventKind::Replica(
                ReplicaEvent::WriteQuorum { request, .. }
                | ReplicaEvent::GaveUp { request, .. }
                | ReplicaEvent::TooFewAlive { request, .. },
            ) => is_about(request),
            _ => false,
        })
    }

    /// The caption's priority and alternative wordings, longest first, for a write acknowledged to the client called
    /// `name`.
    fn success_wordings(&self, op_span: &OperationSpan, name: &str, when: TracePoint) -> (Rank, Vec<String>) {
        let (key, what) = (quote_key(&op_span.operation.key), describe_write(&op_span.operation.key, op_span));
        match self.last_decision(op_span, when) {
            Some(KeyEventKind::Committed { tally: Some(QuorumTally { have, of, need }), .. }) if have >= need => {
                // The entry is on disk but not applied yet, so the replicas on the stage still show the previous value.
                let who = if *of == 1 { "the only disk had".to_owned() } else { format!("{have} of {of} disks had") };
                let forms = vec![
                    format!("{name}'s write was acknowledged: {who} {what}."),
                    format!("{name}'s write was acknowledged: {who} it."),
                ];
                (Rank::Commit, forms)
            }
            Some(KeyEventKind::Replica(ReplicaEvent::WriteQuorum { rival: Some(_), .. })) => {
                let forms = vec![
                    format!("{name}'s write was acknowledged too: both sides of the partition wrote {key}."),
                    format!("{name}'s write was acknowledged too, on the other side of the partition."),
                ];
                (Rank::Quorum, forms)
            }
            Some(KeyEventKind::Replica(ReplicaEvent::WriteQuorum { acked, home, .. })) => {
                (Rank::Commit, write_quorum_wordings(name, &what, *acked, *home))
            }
            _ if op_span.committed.is_none_or(|at| at.record > when.record)
                && !self.trace_index.leadership_spans().is_empty() =>
            {
                let forms = vec![
                    format!("{name}'s write was acknowledged before a majority had {what}."),
                    format!("{name}'s write was acknowledged before a majority had it."),
                ];
                (Rank::Commit, forms)
            }
            _ => (
                Rank::Commit,
                vec![
                    format!("{name}'s request was acknowledged: {}.", op_span.operation),
                    format!("{name}'s write was acknowledged."),
                ],
            ),
        }
    }

    /// The caption wordings that explain why the client called `name` does not know the outcome of its operation.
    fn unknown_outcome_wordings(
        &self,
        op_span: &OperationSpan,
        name: &str,
        timed_out: bool,
        when: TracePoint,
    ) -> Vec<String> {
        let contact = op_span.attempts.last().map_or_else(|| "nobody".to_owned(), |last| last.to.to_string());
        let ended = op_span.attempts.last().and_then(|last| last.ended).map(|(_, end)| end);
        let why = match (self.last_decision(op_span, when), ended) {
            (Some(KeyEventKind::Committed { .. }), _) if !op_span.operation.update.is_read() => {
                "the write was committed, but no reply arrived".to_owned()
            }
            (Some(KeyEventKind::TooFewAcks { tally, .. }), _) => {
                let QuorumTally { have, need, .. } = tally;
                let what = if op_span.operation.update.is_read() { "responded" } else { "acknowledged the write" };
                format!("{have} of the {need} required nodes {what}")
            }
            (Some(KeyEventKind::Replica(ReplicaEvent::GaveUp { need, replied, .. })), _) => {
                reply_count_text(replied.len(), *need)
            }
            _ if timed_out => {
                let patience = self.names.timeout(op_span.client);
                return vec![format!("{name}'s request to {contact} timed out after {patience}.")];
            }
            (_, Some(AttemptEnd::Reset)) => "the connection broke".to_owned(),
            (_, Some(AttemptEnd::GaveUp)) => format!("{contact} gave up waiting for other nodes"),
            _ => "an earlier attempt may have succeeded".to_owned(),
        };
        vec![format!("{name}'s outcome was unknown: {why}.")]
    }

    /// The caption for a write that commits after its client gave up with an unknown outcome.
    pub(super) fn late_commit_text(&self, request: RequestId, when: TracePoint) -> Option<String> {
        let op_span = self.trace_index.operation(request.op)?;
        let (end, outcome) = op_span.ended.as_ref()?;
        let is_late = end.record < when.record && *outcome == Outcome::Unknown && !op_span.operation.update.is_read();
        let name = self.names.client(op_span.client);
        is_late.then(|| format!("{name}'s write was committed after all, but {name} had stopped waiting."))
    }
}

/// Alternative caption wordings, longest first, for a leaderless write (`what`) by client `name` that reached its
/// quorum. `acked` are the nodes that acknowledged it, and `home` the key's own replicas.
fn write_quorum_wordings(name: &str, what: &str, acked: NodeSet, home: NodeSet) -> Vec<String> {
    let who = list(acked.iter());
    let stand_ins = acked.difference(home);
    if !stand_ins.is_empty() {
        let stand = if stand_ins.len() == 1 { "a fallback node" } else { "fallback nodes" };
        return vec![format!("{name}'s write was acknowledged, counting {} as {stand}.", list(stand_ins.iter()))];
    }
    if acked == home && home.len() > 1 {
        return vec![
            format!("{name}'s write was acknowledged: all {} replicas had {what}.", home.len()),
            format!("{name}'s write was acknowledged: all {} replicas had it.", home.len()),
        ];
    }
    vec![
        format!("{name}'s write was acknowledged once {who} had {what}."),
        format!("{name}'s write was acknowledged once {who} had it."),
        format!("{name}'s write was acknowledged once {} of {} replicas had it.", acked.len(), home.len()),
    ]
}

/// Says how many of the required nodes replied.
pub(super) fn reply_count_text(have: usize, need: u8) -> String {
    if need == 1 { "no node responded".to_owned() } else { format!("{have} of the {need} required nodes responded") }
}

/// A clause that says why a client's operation was rejected: "n2 knew no leader". `decision` is the last one about its
/// quorum.
fn rejection_reason(op_span: &OperationSpan, refusal: Refusal, decision: Option<&KeyEventKind>) -> String {
    let contact = op_span.attempts.last().map_or_else(|| "the node".to_owned(), |last| last.to.to_string());
    match refusal {
        Refusal::NotLeader { hint: Some(leader) } => format!("{contact} pointed to {leader}"),
        Refusal::NotLeader { hint: None } => format!("{contact} knew no leader"),
        Refusal::Down => format!("{contact} was down"),
        Refusal::Unavailable if decision.is_none() => format!("{contact} couldn't serve the request"),
        Refusal::Unsupported | Refusal::WrongType | Refusal::Unavailable | Refusal::OldToken { .. } => {
            refusal.to_string()
        }
    }
}
