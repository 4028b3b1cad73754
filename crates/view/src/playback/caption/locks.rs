//! Captions for locks: who acquires one, who loses it and how they find out, and how the storage handles a stale
//! holder's write.

use netsplit_sim::base::SimDuration;
use netsplit_sim::protocol::locks::token_in;
use netsplit_sim::protocol::{LockOp, Refusal};
use netsplit_sim::sim::Outcome;

use super::Rank;
use super::wording::CaptionWriter;
use crate::trace::index::{KeyEventKind, LockEvent, TracePoint};

impl CaptionWriter<'_> {
    /// The priority and text of the caption for a lease expiry, or for a stale lock holder's write. `None` if it gets
    /// none.
    pub(super) fn lock_caption(&self, event: LockEvent, when: TracePoint) -> Option<(Rank, String)> {
        let name = |client| self.names.client(client);
        Some(match event {
            LockEvent::ExpiredAtClient { .. } if self.has_just_overwritten(when) => return None,
            LockEvent::LeaseEnded { client } => {
                (Rank::Leader, format!("{}'s lease expired, so the service released the lock.", name(client)))
            }
            LockEvent::ExpiredAtNode { node, client } => {
                (Rank::Quorum, format!("By {node}'s clock, {}'s lease expired.", name(client)))
            }
            LockEvent::ExpiredAtClient { client } => {
                (Rank::Leader, format!("{} checked the clock and stopped: the lease had expired.", name(client)))
            }
            LockEvent::Fenced { save, seen } => (
                Rank::BadOutcome,
                format!(
                    "Storage rejected {}'s token {}: it had already seen {seen}.",
                    name(save.by.client),
                    save.token
                ),
            ),
            LockEvent::Overwritten { save, lost } => {
                let (late, holder) = (name(save.by.client), name(lost.by.client));
                (Rank::LostWrite, format!("{late}'s late save overwrote {holder}'s. Storage couldn't tell."))
            }
        })
    }

    /// Whether a stale lock holder overwrote newer data in the second before `when`. If so, its noticing the expiry
    /// must not displace that caption.
    fn has_just_overwritten(&self, when: TracePoint) -> bool {
        let events = self.trace_index.key_events();
        let before = events[..events.partition_point(|event| event.when.record < when.record)].iter().rev();
        let mut recent = before.take_while(|event| when.at.since(event.when.at) < SimDuration::from_secs(1));
        recent.any(|event| matches!(event.kind, KeyEventKind::Lock(LockEvent::Overwritten { .. })))
    }

    /// The caption for the outcome of a lock operation. `None` means use the generic caption; `Some(None)` means show
    /// no caption.
    pub(super) fn lock_outcome(&self, act: LockOp, name: &str, outcome: &Outcome) -> Option<Option<(Rank, String)>> {
        let (values, is_yes) = match outcome {
            Outcome::Ok { values, swapped } => (values, *swapped),
            // The storage's rejection already has a caption.
            Outcome::Failed(Refusal::OldToken { .. }) => return Some(None),
            Outcome::Failed(_) | Outcome::Unknown => return None,
        };
        Some(match (act, token_in(values)) {
            (LockOp::Acquire, Some(token)) => Some((Rank::Leader, format!("{name} got the lock, with token {token}."))),
            (LockOp::Acquire, None) => Some((Rank::Commit, format!("{name} asked for the lock, but it was taken."))),
            (LockOp::KeepAlive(_), _) if is_yes => Some((Rank::Routine, format!("{name} renewed the lease."))),
            (LockOp::KeepAlive(_), _) => Some((Rank::Commit, format!("{name} learned that the lock was gone."))),
            (LockOp::Withdraw(_), _) => None,
            (LockOp::Release(_), _) => is_yes.then(|| (Rank::Quorum, format!("{name} released the lock."))),
            (LockOp::Save(token), _) => {
                Some((Rank::Commit, format!("{name}'s save with token {token} was acknowledged.")))
            }
        })
    }
}
