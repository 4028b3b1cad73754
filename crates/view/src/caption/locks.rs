//! Captions on locks: who gets one, who loses it and how they learn of that, and what the storage makes of a late save.

use netsplit_sim::base::SimDuration;
use netsplit_sim::protocol::locks::token_in;
use netsplit_sim::protocol::{LockAct, Refusal};
use netsplit_sim::sim::Outcome;

use super::Rank;
use super::wording::Teller;
use crate::chronicle::{BeatKind, LockBeat, Stamp};

impl Teller<'_> {
    pub(super) fn lock(&self, beat: LockBeat, when: Stamp) -> Option<(Rank, String)> {
        let name = |client| self.names.client(client);
        Some(match beat {
            LockBeat::Noticed { .. } if self.has_just_overwritten(when) => return None,
            LockBeat::LeaseEnded { client } => {
                (Rank::Leader, format!("{}'s lease is over, so the service frees the lock.", name(client)))
            }
            LockBeat::Forgotten { node, client } => {
                (Rank::Quorum, format!("By {node}'s clock, {}'s lease is over.", name(client)))
            }
            LockBeat::Noticed { client } => {
                (Rank::Leader, format!("{} looks at the clock and stops: the lease is over.", name(client)))
            }
            LockBeat::Fenced { save, seen } => (
                Rank::Outcome,
                format!("The storage refuses {}'s token {}: it has seen {seen}.", name(save.by.client), save.token),
            ),
            LockBeat::Overwritten { save, lost } => {
                let (late, holder) = (name(save.by.client), name(lost.by.client));
                (Rank::LostWrite, format!("{late}'s late save overwrites {holder}'s. The storage cannot tell."))
            }
        })
    }

    /// Whether a late save has just done its harm: that its sender notices afterwards must not take the place of that.
    fn has_just_overwritten(&self, when: Stamp) -> bool {
        let beats = self.chronicle.beats();
        let before = beats[..beats.partition_point(|beat| beat.when.record < when.record)].iter().rev();
        let mut recent = before.take_while(|beat| when.at.since(beat.when.at) < SimDuration::from_secs(1));
        recent.any(|beat| matches!(beat.what, BeatKind::Lock(LockBeat::Overwritten { .. })))
    }

    /// The end of an operation about a lock, unless it is told like any other.
    pub(super) fn lock_ended(&self, act: LockAct, name: &str, outcome: &Outcome) -> Option<Option<(Rank, String)>> {
        let (values, is_yes) = match outcome {
            Outcome::Ok { values, swapped } => (values, *swapped),
            // The storage's refusal has said it.
            Outcome::Failed(Refusal::OldToken { .. }) => return Some(None),
            Outcome::Failed(_) | Outcome::Unknown => return None,
        };
        Some(match (act, token_in(values)) {
            (LockAct::Acquire, Some(token)) => {
                Some((Rank::Leader, format!("{name} gets the lock, with token {token}.")))
            }
            (LockAct::Acquire, None) => Some((Rank::Commit, format!("{name} asks for the lock, and it is not free."))),
            (LockAct::KeepAlive(_), _) if is_yes => Some((Rank::Routine, format!("{name} renews the lease."))),
            (LockAct::KeepAlive(_), _) => Some((Rank::Commit, format!("{name} learns that the lock is gone."))),
            (LockAct::Withdraw(_), _) => None,
            (LockAct::Release(_), _) => is_yes.then(|| (Rank::Quorum, format!("{name} releases the lock."))),
            (LockAct::Save(token), _) => {
                Some((Rank::Commit, format!("{name} saves with token {token}, and is told ok.")))
            }
        })
    }
}
