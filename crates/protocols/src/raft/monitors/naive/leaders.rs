//! Checks election safety, terms and votes, pre-vote, check-quorum, lease safety, and the up-to-date rule for votes.

use netsplit_check::invariant::{Invariant, ViolationLog};
use netsplit_sim::base::{Endpoint, Monotonic, NodeId, NodeSet, RecordId};
use netsplit_sim::sim::{Command, Kind, Payload, TraceRecord};

use super::super::elections::promise;
use super::{NaiveMonitors, NodeCapture, is_majority};
use crate::raft::node::{Ballot, Lease, Raft, RaftMessage, RaftNote, RaftRole, ReadPath, StepDownReason, Term};

const TERMS_AND_VOTES: Invariant = Invariant::TermsAndVotes;
const PRE_VOTE_AND_CHECK_QUORUM: Invariant = Invariant::PreVoteAndCheckQuorum;
const LEASE_SAFETY: Invariant = Invariant::LeaseSafety;

impl NaiveMonitors {
    /// Checks election safety, the rules for terms and votes, pre-vote, check-quorum and lease safety.
    pub(super) fn check_leaders(&self, report: &mut ViolationLog) {
        let all = self.states.iter().flat_map(|state| &state.nodes).filter(|capture| capture.is_leader());
        let leaders: Vec<(Term, NodeId)> = all.map(|capture| (capture.term(), capture.node)).collect();
        for now in self.now().nodes.iter().filter(|capture| capture.is_leader()) {
            let alone = leaders.iter().all(|(term, node)| *term != now.term() || *node == now.node);
            report.require(alone, Invariant::ElectionSafety, String::new);
        }
        self.check_terms(report);
        for record in self.new_records() {
            match &record.kind {
                Kind::Sent { from: Endpoint::Node(from), payload: Payload::Node(message), .. } => {
                    let sender = self.now().nodes[from.slot()].process.as_ref();
                    let holds = sender.is_none_or(|raft| message.is_about_next_term() || message.term() <= raft.term());
                    report.require(holds, TERMS_AND_VOTES, String::new);
                }
                Kind::Note { node, note } => self.check_note(*node, note, record.cause, report),
                _ => {}
            }
        }
        if self.now().config.check_quorum {
            for capture in self.now().nodes.iter().filter(|capture| capture.is_leader() && capture.can_act) {
                self.check_contact(capture, report);
            }
        }
        self.check_leases(report);
    }

    /// The term, and the vote if any, that each message sent in these records commits its sender to, with that sender.
    fn promises(&self, records: &[TraceRecord<Raft>]) -> Vec<(NodeId, Term, Option<NodeId>)> {
        let of = |record: &TraceRecord<Raft>| match &record.kind {
            Kind::Sent { from: Endpoint::Node(from), to: Endpoint::Node(to), payload: Payload::Node(message) } => {
                promise(*from, *to, message).map(|(term, vote)| (*from, term, vote))
            }
            _ => None,
        };
        records.iter().filter_map(of).collect()
    }

    /// Checks that no node votes twice in a term, and that no node's term decreases, even across a restart.
    fn check_terms(&self, report: &mut ViolationLog) {
        let promises = self.promises(&self.records);
        for (at, &(node, term, vote)) in promises.iter().enumerate().filter(|(_, (_, _, vote))| vote.is_some()) {
            let other =
                |&(by, of, to): &(NodeId, Term, Option<NodeId>)| by == node && of == term && to.is_some() && to != vote;
            report.require(!promises[..at].iter().any(other), TERMS_AND_VOTES, String::new);
        }
        let before = self.promises(&self.records[..self.now().first_record]);
        for (was, is) in self.nodes_with_previous() {
            let Some(raft) = &is.process else { continue };
            if let Some(before) = was.and_then(|was| was.process.as_ref()) {
                let is_same_term = before.term() == raft.term();
                let keeps = !is_same_term || before.voted_for().is_none() || before.voted_for() == raft.voted_for();
                report.require(raft.term() >= before.term() && keeps, TERMS_AND_VOTES, String::new);
            } else {
                let spoken = before.iter().filter(|(node, _, _)| *node == is.node).map(|(_, term, _)| *term).max();
                report.require(raft.term() >= spoken.unwrap_or_default(), TERMS_AND_VOTES, String::new);
            }
        }
    }

    /// Checks a decision that `node` recorded in the trace against the rules for votes, pre-votes and check-quorum.
    /// `cause` is the record that triggered it.
    fn check_note(&self, node: NodeId, note: &RaftNote, cause: Option<RecordId>, report: &mut ViolationLog) {
        let Some((was, is)) = self.nodes_with_previous().find(|(_, is)| is.node == node) else { return };
        let before = was.and_then(|was| was.process.as_ref());
        match (note, before, &is.process) {
            (RaftNote::BecamePreCandidate { term }, Some(before), Some(now)) => {
                let stays = !matches!(now.role(), RaftRole::PreCandidate(_)) || now.term() == before.term();
                report.require(stays && term.0 == before.term().0 + 1, PRE_VOTE_AND_CHECK_QUORUM, String::new);
            }
            (RaftNote::SteppedDown { why: StepDownReason::LostQuorum { .. }, .. }, Some(before), Some(now)) => {
                let stays = now.term() == before.term() || !self.now().config.check_quorum;
                report.require(stays, PRE_VOTE_AND_CHECK_QUORUM, String::new);
            }
            (RaftNote::PreVoteGranted { .. }, _, Some(now)) => {
                report.require(
                    before.is_none_or(|before| voter_state(before) == voter_state(now)),
                    PRE_VOTE_AND_CHECK_QUORUM,
                    String::new,
                );
                self.check_vote(was, is, now, cause, report);
            }
            (RaftNote::VoteGranted { .. }, _, Some(now)) => self.check_vote(was, is, now, cause, report),
            _ => {}
        }
    }

    /// Checks a granted vote: the candidate's log is up to date, and leader stickiness was respected. `was` and `is`
    /// are the voter before and after; `cause` is the request's delivery.
    fn check_vote(
        &self,
        was: Option<&NodeCapture>,
        is: &NodeCapture,
        raft: &Raft,
        cause: Option<RecordId>,
        report: &mut ViolationLog,
    ) {
        let handled = cause.and_then(|cause| self.handled(&self.records[cause.0 as usize]));
        let Some((_, _, &RaftMessage::RequestVote { last, ballot, .. })) = handled else { return };
        let own = raft.log().end();
        let is_up_to_date = (last.term, last.index) >= (own.term, own.index);
        report.require(is_up_to_date, Invariant::ElectionAndCommitRules, String::new);
        if !self.now().config.leader_stickiness || ballot == Ballot::Transfer {
            return;
        }
        report.require(!was.is_some_and(NodeCapture::is_leader), LEASE_SAFETY, String::new);
        let ago = is.clock.since(self.heard_leader(is));
        report.require(ago >= self.now().config.election_timeout.min, LEASE_SAFETY, String::new);
    }

    /// When a node last heard from a leader of its term before this event, by its own clock. Its start counts as
    /// hearing one.
    fn heard_leader(&self, capture: &NodeCapture) -> Monotonic {
        let mut heard = capture.started_at;
        for (at, state) in self.states.iter().enumerate() {
            let Some(then) =
                state.nodes.get(capture.node.slot()).filter(|then| then.incarnation == capture.incarnation)
            else {
                continue;
            };
            let is_last = at + 1 == self.states.len();
            let until = self.states.get(at + 1).map_or(self.records.len(), |next| next.first_record);
            let leads = |record: &TraceRecord<Raft>| match self.handled(record) {
                Some((_, to, RaftMessage::Append(append))) => to == capture.node && append.term == then.term(),
                Some((_, to, RaftMessage::InstallSnapshot(install))) => {
                    to == capture.node && install.term == then.term()
                }
                _ => false,
            };
            if !is_last && then.process.is_some() && self.records[state.first_record..until].iter().any(leads) {
                heard = then.clock;
            }
        }
        heard
    }

    /// Checks that a leader has recently heard from a majority (check-quorum), using every response that it has handled
    /// since its leadership began.
    fn check_contact(&self, leader: &NodeCapture, report: &mut ViolationLog) {
        let Some(raft) = &leader.process else { return };
        let is_led = |capture: &&NodeCapture| {
            capture.is_leader() && capture.incarnation == leader.incarnation && capture.term() == leader.term()
        };
        let then = |at: usize| self.states[at].nodes.get(leader.node.slot()).filter(is_led);
        let first = (0..self.states.len()).rev().take_while(|at| then(*at).is_some()).last().unwrap_or_default();
        let mut since = leader.clock;
        let mut heard: Vec<(NodeId, Monotonic)> = Vec::new();
        for at in first..self.states.len() {
            let Some(capture) = then(at) else { continue };
            let before = if at > first { then(at - 1).and_then(|capture| capture.process.as_ref()) } else { None };
            let configuration = capture.process.as_ref().map(Raft::configuration);
            if before.map(Raft::configuration) != configuration {
                since = capture.clock;
            }
            let until = self.states.get(at + 1).map_or(self.records.len(), |next| next.first_record);
            for record in &self.records[self.states[at].first_record..until] {
                if let Some((from, to, RaftMessage::AppendReply { term, .. })) = self.handled(record)
                    && to == leader.node
                    && *term == leader.term()
                {
                    heard.push((from, capture.clock));
                }
            }
        }
        let timeout = self.now().config.election_timeout.min.0 + 3;
        let is_recent = |at: Monotonic| leader.clock.since(at).0 <= timeout;
        let mut recent: NodeSet = heard.iter().filter(|(_, at)| is_recent(*at)).map(|(node, _)| *node).collect();
        recent.insert(leader.node);
        let has_contact = is_majority(recent, raft.configuration().voters);
        report.require(has_contact || is_recent(since), PRE_VOTE_AND_CHECK_QUORUM, String::new);
    }

    /// Checks that at most one node holds a leader lease, unless a clock has exceeded the drift bound.
    fn check_leases(&self, report: &mut ViolationLog) {
        let config = &self.now().config;
        let is_beyond = |record: &TraceRecord<Raft>| match &record.kind {
            Kind::Command(Command::SetDrift { drift, .. }) => drift.0.unsigned_abs() > config.drift_bound_ppm,
            _ => false,
        };
        if config.reads != ReadPath::Lease || self.records.iter().any(is_beyond) {
            return;
        }
        let holds = |capture: &&NodeCapture| {
            capture.process.as_ref().is_some_and(|raft| matches!(raft.lease(capture.clock), Lease::Until(_)))
        };
        report.require(self.now().nodes.iter().filter(holds).count() <= 1, LEASE_SAFETY, String::new);
    }
}

/// The state that granting a pre-vote must not change.
fn voter_state(raft: &Raft) -> impl PartialEq + use<> {
    let part = match raft.role() {
        RaftRole::Follower { leader } => (0, *leader),
        RaftRole::PreCandidate(_) => (1, None),
        RaftRole::Candidate(_) => (2, None),
        RaftRole::Leader(_) => (3, None),
    };
    (raft.term(), raft.voted_for(), part, raft.log().end(), raft.commit_index())
}
