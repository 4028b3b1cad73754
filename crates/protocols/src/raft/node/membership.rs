//! Membership changes, one node at a time (thesis, chapter 4), with the correction of 2015: a leader starts no change
//! before an entry of its own term is committed. A node uses the latest configuration in its log, committed or not, and
//! reverts to the previous one if that entry is overwritten. New nodes join as learners and become voters once they
//! have caught up.

use std::sync::Arc;

use netsplit_sim::base::{NodeId, NodeSet};
use netsplit_sim::protocol::{AdminCommand, Effects};
use serde::{Deserialize, Serialize};

use super::breaks::Break;
use super::log::{Command, Entry, Index};
use super::note::{OrderRefusal, RaftNote, StepDownReason};
use super::progress::FollowerProgress;
use super::quorum::Quorum;
use super::{ELECTION_TIMER, Raft, RaftRole};

/// A cluster configuration: voters and learners.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Configuration {
    /// Voting members.
    pub voters: NodeSet,
    /// Non-voting members, which only replicate the log.
    pub learners: NodeSet,
    /// The learners that become voters as soon as they have caught up. They are part of the configuration, so that a later leader
    /// promotes them too.
    pub joining: NodeSet,
}

impl Configuration {
    /// A configuration with these voters and no learners.
    #[must_use]
    pub fn of(voters: NodeSet) -> Self {
        Self { voters, ..Self::default() }
    }

    /// The quorum of its voters.
    #[must_use]
    pub fn quorum(&self) -> Quorum {
        Quorum::of(self.voters)
    }

    /// All nodes that get the log: voters and learners.
    #[must_use]
    pub fn members(&self) -> NodeSet {
        self.voters.union(self.learners)
    }

    /// With one more learner, which becomes a voter once it has caught up if it is joining.
    fn with_learner(self, node: NodeId, is_joining: bool) -> Self {
        let joining = if is_joining { self.joining.with(node) } else { self.joining };
        Self { learners: self.learners.with(node), joining, ..self }
    }

    /// With a learner promoted to voter.
    fn with_voter(self, node: NodeId) -> Self {
        let Self { voters, learners, joining } = self;
        Self { voters: voters.with(node), learners: learners.without(node), joining: joining.without(node) }
    }

    fn without(self, node: NodeId) -> Self {
        let Self { voters, learners, joining } = self;
        Self { voters: voters.without(node), learners: learners.without(node), joining: joining.without(node) }
    }
}

/// The configurations in a log, oldest first. The last one is in use.
#[derive(Clone, Debug)]
pub(super) struct ConfigurationHistory {
    /// Never empty: the first is that of the snapshot, or of the cluster's beginning.
    all: Vec<(Index, Configuration)>,
}

impl ConfigurationHistory {
    pub(super) fn starting_with(configuration: Configuration) -> Self {
        Self { all: vec![(Index(0), configuration)] }
    }

    /// The configuration in use, and the index of its entry.
    pub(super) fn latest(&self) -> (Index, Configuration) {
        *self.all.last().expect("there is always a first one")
    }

    /// The configuration in use at an index, and all later ones.
    fn since(&self, index: Index) -> &[(Index, Configuration)] {
        let acting = self.all.iter().rposition(|(since, _)| *since <= index).unwrap_or(0);
        &self.all[acting..]
    }

    /// The configuration in use at an index.
    pub(super) fn at(&self, index: Index) -> Configuration {
        self.since(index)[0].1
    }

    pub(super) fn add(&mut self, index: Index, configuration: Configuration) {
        self.all.push((index, configuration));
    }

    /// Removes the configurations of truncated entries. Returns whether there were any.
    pub(super) fn truncate_from(&mut self, first: Index) -> bool {
        let before = self.all.len();
        while self.all.len() > 1 && self.latest().0 >= first {
            self.all.pop();
        }
        self.all.len() < before
    }

    /// Removes the configurations that a snapshot up to an index makes obsolete.
    pub(super) fn compact(&mut self, through: Index) {
        self.all.drain(..self.all.len() - self.since(through).len());
    }
}

impl Raft {
    /// The latest configuration in this node's log.
    #[must_use]
    pub fn configuration(&self) -> Configuration {
        self.memberships.latest().1
    }

    /// The index of the latest configuration's entry; 0 for the initial one, or one that came with a snapshot.
    #[must_use]
    pub fn configuration_index(&self) -> Index {
        self.memberships.latest().0
    }

    pub(super) fn is_voter(&self) -> bool {
        self.configuration().voters.contains(self.id)
    }

    /// Whether this node may become a candidate: it is a voter, or the entry that removed it is not known to be
    /// committed. While other nodes lack that entry, it may be the only one that can win (thesis, 4.2.2 and figure
    /// 4.6).
    #[must_use]
    pub fn may_campaign(&self) -> bool {
        self.memberships.since(self.commit_index).iter().any(|(_, known)| known.voters.contains(self.id))
    }

    /// The nodes to replicate to: the members, and those removed by an entry that is not known to be committed.
    pub(super) fn replication_targets(&self) -> NodeSet {
        let known = self.memberships.since(self.commit_index).iter();
        known.fold(NodeSet::EMPTY, |all, (_, known)| all.union(known.members())).without(self.id)
    }

    /// Carries out an operator's leadership transfer or membership change, or records in the trace why it is refused.
    pub(super) fn on_order(&mut self, order: AdminCommand, out: &mut Effects<Self>) {
        let result = match order {
            AdminCommand::Transfer { to } => self.begin_transfer(to, out),
            AdminCommand::AddServer(node) => self.change_membership(self.with_node(node), out),
            AdminCommand::AddLearner(node) => self.change_membership(self.with_learner(node), out),
            AdminCommand::RemoveServer(node) => self.change_membership(self.configuration().without(node), out),
        };
        if let Err(why) = result {
            out.note(RaftNote::OrderRefused { order, why });
        }
    }

    /// The configuration with one more node: a learner that will be promoted, or a voter if it already has the log.
    fn with_node(&self, node: NodeId) -> Configuration {
        let now = self.configuration();
        match &self.role {
            _ if now.voters.contains(node) => now,
            RaftRole::Leader(leadership) if leadership.has_replicated(node, self.log.last_index()) => {
                now.with_voter(node)
            }
            _ => now.with_learner(node, true),
        }
    }

    /// The configuration with one more learner. A voter stays a voter.
    fn with_learner(&self, node: NodeId) -> Configuration {
        let now = self.configuration();
        if now.members().contains(node) { now } else { now.with_learner(node, false) }
    }

    /// Proposes `next` as the new configuration, unless no change may start now, it changes nothing, or it leaves no
    /// voter.
    fn change_membership(&mut self, next: Configuration, out: &mut Effects<Self>) -> Result<(), OrderRefusal> {
        self.may_change()?;
        if next == self.configuration() {
            return Err(OrderRefusal::ChangesNothing);
        }
        if next.voters.is_empty() {
            return Err(OrderRefusal::NobodyLeft);
        }
        self.append_configuration(next, out);
        Ok(())
    }

    /// Whether this node may start a membership change now.
    fn may_change(&self) -> Result<(), OrderRefusal> {
        let RaftRole::Leader(leadership) = &self.role else {
            return Err(OrderRefusal::NotLeader { hint: self.known_leader() });
        };
        if leadership.is_transferring() {
            return Err(OrderRefusal::Transferring);
        }
        let index = self.configuration_index();
        if index > self.commit_index && !self.config.breaks(Break::ManyChangesAtOnce) {
            return Err(OrderRefusal::ChangeUnderWay { index });
        }
        if !self.has_committed_in_own_term() && !self.config.breaks(Break::MembershipWithoutCorrection) {
            return Err(OrderRefusal::NothingCommittedYet { term: self.term });
        }
        Ok(())
    }

    fn append_configuration(&mut self, next: Configuration, out: &mut Effects<Self>) {
        self.append(Command::Configure(Arc::new(next)), None, out);
        self.replicate(out);
        self.maybe_commit(out);
    }

    /// Uses a new configuration as soon as its entry is in the log.
    pub(super) fn adopt_membership(&mut self, index: Index, entry: &Entry, out: &mut Effects<Self>) {
        if let Command::Configure(next) = &entry.command {
            self.memberships.add(index, **next);
            out.note(RaftNote::Configured { index, configuration: **next });
            self.membership_changed(out);
        }
    }

    /// Returns to an earlier configuration when the entries from `first` on are truncated.
    pub(super) fn revert_memberships(&mut self, first: Index, out: &mut Effects<Self>) {
        if self.memberships.truncate_from(first) {
            let (index, configuration) = self.memberships.latest();
            out.note(RaftNote::Configured { index, configuration });
            self.membership_changed(out);
        }
    }

    /// Recovers the configurations in the log after a restart.
    pub(super) fn recover_memberships(&mut self) {
        for (index, entry) in self.log.iter() {
            if let Command::Configure(next) = &entry.command {
                self.memberships.add(index, **next);
            }
        }
    }

    /// Adapts to a new configuration: a leader starts replicating to new members, and a follower starts or stops its
    /// election timer.
    pub(super) fn membership_changed(&mut self, out: &mut Effects<Self>) {
        let (may_campaign, members, now) = (self.may_campaign(), self.configuration().members(), self.now);
        match &mut self.role {
            RaftRole::Leader(leadership) => {
                // New members lack the latest entry at least, so probe from there. The log is empty only if this leader has just
                // dropped all its entries.
                let next = self.log.last_index().max(self.log.base().index.next());
                leadership.add_followers(members.without(self.id), next, now);
            }
            RaftRole::Follower { .. } if may_campaign => self.reset_election_timer(out),
            RaftRole::Follower { .. } => out.cancel_timer(ELECTION_TIMER),
            // A candidate's log does not change: only a leader's message could change it, and that makes the candidate a follower
            // first.
            RaftRole::PreCandidate(_) | RaftRole::Candidate(_) => {}
        }
    }

    /// Called when a configuration is committed: a leader stops replicating to removed nodes, and a removed node steps
    /// down and starts no more elections (thesis, 4.2.2).
    pub(super) fn membership_committed(&mut self, out: &mut Effects<Self>) {
        self.drop_removed_followers(out);
        if self.may_campaign() {
            return;
        }
        if matches!(self.role, RaftRole::Leader(_)) {
            self.become_follower(None, StepDownReason::Removed, out);
        }
        out.cancel_timer(ELECTION_TIMER);
    }

    /// Stops replicating to removed nodes once they have the entry that removed them, or have been silent for an
    /// election timeout. One that never learns of its removal keeps starting elections, which every node with a current
    /// leader ignores.
    pub(super) fn drop_removed_followers(&mut self, out: &mut Effects<Self>) {
        let (removal_index, _) = self.memberships.since(self.commit_index)[0];
        let (stay, now, timeout) = (self.replication_targets(), self.now, self.config.election_timeout.max);
        let RaftRole::Leader(leadership) = &self.role else { return };
        let is_done =
            |progress: &FollowerProgress| progress.matched >= removal_index || now.since(progress.heard_at) >= timeout;
        let removed =
            leadership.followers().iter().filter(|(node, progress)| !stay.contains(*node) && is_done(progress));
        for node in removed.map(|(node, _)| *node).collect::<NodeSet>().iter() {
            self.send_append(node, out);
            if let RaftRole::Leader(leadership) = &mut self.role {
                leadership.remove_follower(node);
            }
        }
    }

    /// Promotes a learner that has caught up to voter, if it is joining.
    pub(super) fn maybe_promote(&mut self, learner: NodeId, out: &mut Effects<Self>) {
        let now = self.configuration();
        if !now.joining.contains(learner) {
            return;
        }
        let (last, at, timeout) = (self.log.last_index(), self.now, self.config.election_timeout.min);
        let RaftRole::Leader(leadership) = &mut self.role else { return };
        let has_caught_up = leadership.check_caught_up(learner, last, at, timeout);
        if has_caught_up && self.may_change().is_ok() {
            out.note(RaftNote::CaughtUp { learner });
            self.append_configuration(now.with_voter(learner), out);
        }
    }

    /// Whether an entry of the leader's own term is committed. Before that, its commit index may be too low.
    pub(super) fn has_committed_in_own_term(&self) -> bool {
        self.log.term_at(self.commit_index) == Some(self.term)
    }

    pub(super) fn other_voters(&self) -> NodeSet {
        self.configuration().voters.without(self.id)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn of(count: u8) -> Configuration {
        Configuration::of(NodeSet::first(count))
    }

    #[test]
    fn each_index_uses_the_latest_configuration_before_it() {
        let mut memberships = ConfigurationHistory::starting_with(of(1));
        memberships.add(Index(4), of(2));
        memberships.add(Index(7), of(3));
        assert_eq!(memberships.latest(), (Index(7), of(3)));
        for (index, expected) in [(0, 1), (3, 1), (4, 2), (6, 2), (7, 3), (9, 3)] {
            assert_eq!(memberships.at(Index(index)), of(expected), "at {index}");
        }
        assert!(!memberships.truncate_from(Index(8)));
        assert!(memberships.truncate_from(Index(4)));
        assert_eq!(memberships.latest(), (Index(0), of(1)));
        assert!(!memberships.truncate_from(Index(0)), "the first stays");
    }

    #[test]
    fn compaction_keeps_the_configuration_in_use_and_later_ones() {
        let mut memberships = ConfigurationHistory::starting_with(of(1));
        for index in [2, 4, 7] {
            memberships.add(Index(index), of(index as u8));
        }
        memberships.compact(Index(6));
        assert_eq!(memberships.all, [(Index(4), of(4)), (Index(7), of(7))]);
        memberships.compact(Index(9));
        assert_eq!(memberships.all, [(Index(7), of(7))], "they do not pile up");
    }
}
