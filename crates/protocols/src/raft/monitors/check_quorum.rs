//! Monitors check-quorum: a leader that has not heard from a majority for the minimum election timeout, by its own
//! clock, steps down in the same term. A leader that is paused or has queued inputs cannot act and is not checked, nor
//! is one whose timer is due at this very moment.

use std::collections::BTreeMap;

use netsplit_check::invariant::{Invariant, ViolationLog};
use netsplit_sim::base::{Monotonic, NodeId, SimDuration};
use netsplit_sim::sim::NodeStatus;

use super::input::{MonitorInput, NodeSummary};
use super::messages::RpcSummary;
use crate::raft::node::{Configuration, RaftNote, StepDownReason, Term};

const PRE_VOTE_AND_CHECK_QUORUM: Invariant = Invariant::PreVoteAndCheckQuorum;

/// How far past its check-quorum deadline a leader may be, since its timer may not have fired yet: the most that a
/// drifting clock advances in one true microsecond, plus one microsecond for rounding.
const TIMER_TOLERANCE: SimDuration = SimDuration(3);

/// Checks that a leader steps down when it loses its majority, by tracking when each leader last heard from its
/// followers.
#[derive(Clone, Debug, Default)]
pub(super) struct CheckQuorumMonitor {
    leaders: BTreeMap<NodeId, LeaderContacts>,
}

/// When one leader, in one term, last heard from each follower.
#[derive(Clone, Debug)]
struct LeaderContacts {
    term: Term,
    incarnation: u32,
    configuration: Configuration,
    /// When it began to lead with this configuration, by its own clock.
    since: Monotonic,
    heard: BTreeMap<NodeId, Monotonic>,
}

impl CheckQuorumMonitor {
    /// Checks that a leader that has not heard from a majority for the minimum election timeout steps down, in the same
    /// term.
    pub(super) fn check(&mut self, input: &MonitorInput<'_>, report: &mut ViolationLog) {
        if !input.config.check_quorum {
            return;
        }
        for (node, was, is) in input.nodes() {
            if !is.is_leader() {
                self.leaders.remove(&node);
                continue;
            }
            let contacts = self.contacts_of(node, was, is, input);
            for handled in input.handled.iter().filter(|handled| handled.to == node) {
                if handled.summary == (RpcSummary::AppendReply { term: is.term }) {
                    contacts.heard.insert(handled.from, input.clock(node));
                }
            }
            contacts.check(node, input, report);
        }
        for (node, note, _) in input.notes() {
            let (was, is) = (&input.before[node.slot()], &input.after[node.slot()]);
            if let RaftNote::SteppedDown { why: StepDownReason::LostQuorum { .. }, .. } = note {
                report.require(is.term == was.term || !is.is_same_process(was), PRE_VOTE_AND_CHECK_QUORUM, || {
                    format!("{node} lost its majority in term {}, and steps down into term {}", was.term, is.term)
                });
            }
        }
    }

    /// When a leader last heard from each follower, reset if its leadership is new. `was` and `is` are its state before
    /// and after the event.
    fn contacts_of(
        &mut self,
        node: NodeId,
        was: &NodeSummary,
        is: &NodeSummary,
        input: &MonitorInput<'_>,
    ) -> &mut LeaderContacts {
        let now = input.clock(node);
        let fresh = || LeaderContacts {
            term: is.term,
            incarnation: is.incarnation,
            configuration: is.configuration,
            since: now,
            heard: BTreeMap::new(),
        };
        let contacts = self.leaders.entry(node).or_insert_with(fresh);
        if is.became_leader(was) || (contacts.term, contacts.incarnation) != (is.term, is.incarnation) {
            *contacts = fresh();
        }
        if contacts.configuration != is.configuration {
            // A new configuration has another majority, from which the leader cannot have heard yet.
            contacts.configuration = is.configuration;
            contacts.since = now;
        }
        contacts
    }
}

impl LeaderContacts {
    /// Reports a violation if the leader `node` is able to act but has not heard from a majority for the minimum
    /// election timeout.
    fn check(&self, node: NodeId, input: &MonitorInput<'_>, report: &mut ViolationLog) {
        let can_act =
            input.world.node(node).is_some_and(|slot| slot.status() == NodeStatus::Up && slot.inbox_len() == 0);
        let (now, timeout) = (input.clock(node), input.config.election_timeout.min);
        if !can_act || now.since(self.since) <= timeout + TIMER_TOLERANCE {
            return;
        }
        let heard_at = |voter: NodeId| match self.heard.get(&voter) {
            _ if voter == node => now,
            Some(&at) => at,
            None => self.since,
        };
        let heard = self.configuration.quorum().reached(heard_at).unwrap_or(now).max(self.since);
        let silent_for = now.since(heard);
        report.require(silent_for <= timeout + TIMER_TOLERANCE, PRE_VOTE_AND_CHECK_QUORUM, || {
            format!("{node} still leads term {}, though it has not heard from a majority for {silent_for}", self.term)
        });
    }
}
