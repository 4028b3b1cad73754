//! Two nodes that both believe that they lead, and whether the older is fenced, a zombie, or half of a split brain.

use netsplit_sim::base::{NodeId, NodeSet};

use super::Now;
use crate::family::run_view::view_of;
use crate::trace::index::LeadershipRole;

/// A leader or primary that has been superseded and doesn't know it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Rivalry {
    pub old: NodeId,
    pub old_term: u64,
    pub new: NodeId,
    pub new_term: u64,
    pub kind: RivalryKind,
    /// Whether the two are primaries of epochs, rather than leaders of terms.
    pub has_primary: bool,
}

/// What harm a superseded leader does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RivalryKind {
    /// It knows that it has no lease, and rejects requests.
    Fenced,
    /// It goes on acting as the leader, but cannot acknowledge writes.
    Zombie,
    /// It could, but the two haven't both acknowledged one yet.
    TwoPrimaries,
    /// Both have acknowledged writes that the other lacks.
    SplitBrain,
}

impl RivalryKind {
    /// Whether the superseded leader can acknowledge writes.
    #[must_use]
    pub fn can_acknowledge(self) -> bool {
        matches!(self, Self::TwoPrimaries | Self::SplitBrain)
    }
}

impl Rivalry {
    /// The verdict that is stamped on the stage, and its reason. `None` while it is open.
    #[must_use]
    pub fn stamp(self) -> Option<(&'static str, &'static str)> {
        match self.kind {
            RivalryKind::Fenced => Some(("No split brain", "the old primary is fenced")),
            RivalryKind::Zombie if self.has_primary => Some(("No split brain", "the old primary can’t acknowledge")),
            RivalryKind::Zombie => Some(("No split brain", "only the majority can acknowledge")),
            RivalryKind::TwoPrimaries => None,
            RivalryKind::SplitBrain => Some(("Split brain", "both sides acknowledge writes")),
        }
    }
}

/// The newest leader and the one before it, if both are running.
pub(super) fn find_rivalry(now: &Now<'_>) -> Option<Rivalry> {
    let (new_term, new) = now.leaders().max()?;
    let (old_term, old) = now.leaders().filter(|(_, node)| *node != new).max()?;
    let mut spans = now.index.leadership_spans().iter();
    let elected =
        spans.rfind(|it| it.node == new && it.role == LeadershipRole::Leader && now.has_passed(it.from))?.from;
    let (old_only, new_only) = (NodeSet::EMPTY.with(old), NodeSet::EMPTY.with(new));
    let cut = now.last_cut(old_only, new_only).filter(|cut| cut.until.is_none_or(|until| until > elected));
    let apart_since = cut.map_or(elected, |cut| cut.from.min(elected));
    let cluster = now.playback.session().cluster();
    let kind = view_of(cluster).superseded_leader(old);
    // A fenced primary also acknowledges writes after the cut, but it has stopped by the time that it is replaced.
    let since = if kind.can_acknowledge() { apart_since } else { elected };
    let has_old_acknowledged = now.acknowledged_write(old_only, since).is_some();
    // A follower may forward a write to the new leader.
    let new_side = now.frame.sides.iter().map(|side| side.nodes).find(|side| side.contains(new) && !side.contains(old));
    let kind = if has_old_acknowledged && now.acknowledged_write(new_side.unwrap_or(new_only), elected).is_some() {
        RivalryKind::SplitBrain
    } else if kind != RivalryKind::Fenced && (has_old_acknowledged || old_term == new_term) {
        RivalryKind::TwoPrimaries
    } else {
        kind
    };
    Some(Rivalry { old, old_term, new, new_term, kind, has_primary: now.index.is_primary_backup() })
}
