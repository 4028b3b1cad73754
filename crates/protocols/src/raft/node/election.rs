//! Elections (sections 5.2 and 5.4.1; thesis, 9.6): election timeouts, pre-votes, candidates, and counting votes. The decision
//! whether to grant a vote is in `vote`.

use netsplit_sim::base::{NodeId, NodeSet, PersistToken, SimDuration, WaitId};
use netsplit_sim::protocol::Effects;

use super::breaks::Break;
use super::bugs::Bug;
use super::log::Term;
use super::message::RaftMessage;
use super::note::{RaftNote, StepDownReason, VoteRefusal};
use super::quorum::majority;
use super::vote::{self, Ballot, VoteRequest, Voter};
use super::{
    CHECK_QUORUM_TIMER, ELECTION_TIMER, HEARTBEAT_TIMER, PRE_VOTES_WAIT, Raft, RaftRole, TRANSFER_TIMER, VOTES_WAIT,
};

/// The state of a candidate or pre-candidate.
#[derive(Clone, Debug)]
pub struct Candidacy {
    term: Term,
    votes: NodeSet,
    /// The disk write of its vote for itself, until that is durable.
    own_vote: Option<PersistToken>,
}

impl Candidacy {
    /// The term that it campaigns for.
    #[must_use]
    pub fn term(&self) -> Term {
        self.term
    }

    /// The votes received so far; its own counts once it is durable.
    #[must_use]
    pub fn votes(&self) -> NodeSet {
        self.votes
    }
}

impl Raft {
    /// Restarts the election timeout, unless this node cannot become a candidate.
    pub(super) fn reset_election_timer(&mut self, out: &mut Effects<Self>) {
        if self.may_campaign() {
            out.set_timer(ELECTION_TIMER, self.config.election_timeout);
        }
    }

    pub(super) fn on_election_timeout(&mut self, out: &mut Effects<Self>) {
        if !self.may_campaign() {
            return;
        }
        if self.config.pre_vote { self.start_pre_vote(out) } else { self.campaign(Ballot::Real, out) }
    }

    /// Starts a pre-vote: asks whether a majority would vote for it, without incrementing the term (thesis, 9.6).
    fn start_pre_vote(&mut self, out: &mut Effects<Self>) {
        self.end_election_wait(out);
        if self.config.breaks(Break::PreVoteRaisesTerm) {
            self.term.0 += 1;
            self.voted_for = None;
            self.persist_term(out);
        }
        let term = Term(self.term.0 + 1);
        self.role = RaftRole::PreCandidate(Candidacy { term, votes: NodeSet::EMPTY, own_vote: None });
        out.note(RaftNote::BecamePreCandidate { term });
        self.reject_follower_reads(out);
        self.give_up_forwarded(out);
        self.request_votes(Ballot::Pre, term, None, out);
        self.count_vote(self.id, out);
    }

    /// Starts an election: increments the term, votes for itself and requests votes. `ballot` says whether it is part
    /// of a leadership transfer.
    pub(super) fn campaign(&mut self, ballot: Ballot, out: &mut Effects<Self>) {
        self.end_election_wait(out);
        self.term.0 += 1;
        self.voted_for = Some(self.id);
        let own_vote = self.persist_term(out);
        self.role = RaftRole::Candidate(Candidacy { term: self.term, votes: NodeSet::EMPTY, own_vote });
        out.note(RaftNote::BecameCandidate { term: self.term });
        self.reject_follower_reads(out);
        self.give_up_forwarded(out);
        self.request_votes(ballot, self.term, own_vote, out);
        self.maybe_count_own_vote(out);
    }

    /// Asks the other voters for a vote or pre-vote (`ballot`) in `term`, once the disk write `after` (if any) is
    /// durable.
    fn request_votes(&mut self, ballot: Ballot, term: Term, after: Option<PersistToken>, out: &mut Effects<Self>) {
        self.reset_election_timer(out);
        let voters = self.other_voters();
        let request = RaftMessage::RequestVote { term, last: self.log.end(), ballot };
        for voter in voters.iter() {
            out.send_after(after, voter, request.clone());
        }
        let need = majority(self.configuration().voters.len()) - usize::from(self.is_voter());
        out.wait(election_wait(ballot, term), None, voters, need as u8);
    }

    /// Adopts a newer term, perhaps with a vote in it, and becomes a follower.
    pub(super) fn enter_term(&mut self, term: Term, vote: Option<NodeId>, out: &mut Effects<Self>) {
        self.term = term;
        self.voted_for = vote;
        self.persist_term(out);
        self.become_follower(None, StepDownReason::NewerTerm, out);
    }

    /// Becomes a follower, with or without a known leader. A follower's election timer keeps running.
    pub(super) fn become_follower(&mut self, leader: Option<NodeId>, why: StepDownReason, out: &mut Effects<Self>) {
        let steps_down = !matches!(self.role, RaftRole::Follower { .. });
        self.end_election_wait(out);
        let was_leader = matches!(self.role, RaftRole::Leader(_));
        if was_leader {
            self.relinquish_leadership(out);
        }
        let before = self.known_leader();
        self.role = RaftRole::Follower { leader };
        if steps_down {
            out.note(RaftNote::SteppedDown { term: self.term, why });
        }
        if was_leader {
            self.reset_election_timer(out);
        }
        if before != leader {
            self.reject_follower_reads(out);
            self.give_up_forwarded(out);
        }
    }

    /// Cleans up after leading: abandons uncommitted requests, rejects pending reads and cancels the leader's timers.
    fn relinquish_leadership(&mut self, out: &mut Effects<Self>) {
        self.abandon_pending(out);
        self.reject_pending_reads(out);
        for timer in [HEARTBEAT_TIMER, CHECK_QUORUM_TIMER, TRANSFER_TIMER] {
            out.cancel_timer(timer);
        }
    }

    pub(super) fn on_request_vote(&mut self, request: VoteRequest, out: &mut Effects<Self>) {
        let refusal = self.vote_refusal(&request);
        match (request.ballot, refusal) {
            (_, Some(why)) => self.reject_vote(request, why, out),
            (Ballot::Pre, None) => {
                out.note(RaftNote::PreVoteGranted { candidate: request.candidate, term: request.term })
            }
            (Ballot::Real | Ballot::Transfer, None) => self.grant_vote(request, out),
        }
        let granted = refusal.is_none();
        let term = if granted { request.term } else { self.term };
        let response = RaftMessage::Vote { term, granted, ballot: request.ballot };
        let after = if request.ballot == Ballot::Pre { None } else { self.latest_pending_vote() };
        out.send_after(after, request.candidate, response);
    }

    /// The reason to reject a vote request, if there is one.
    fn vote_refusal(&self, request: &VoteRequest) -> Option<VoteRefusal> {
        let is_member = self.configuration().voters.contains(request.candidate);
        let bound_since = self.heard_leader_ago().filter(|_| self.config.leader_stickiness || !is_member);
        let voter = Voter { term: self.term, voted_for: self.voted_for, last: self.log.end(), bound_since };
        vote::refusal(&voter, request).filter(|why| {
            !(matches!(why, VoteRefusal::LogBehind { .. }) && self.config.breaks(Break::IgnoreLogUpToDateness))
        })
    }

    /// How long ago this node heard from a leader, if less than the minimum election timeout. A leader counts as
    /// hearing itself.
    fn heard_leader_ago(&self) -> Option<SimDuration> {
        if matches!(self.role, RaftRole::Leader(_)) {
            return Some(SimDuration::ZERO);
        }
        let ago = self.now.since(self.heard_leader_at?);
        (ago < self.config.election_timeout.min).then_some(ago)
    }

    /// Whether to ignore the newer term of a message: this node has a current leader, and the sender is neither a
    /// member nor the leader of that term. So a removed node, which may not know that it was removed, cannot depose a
    /// leader (thesis, 4.2.3).
    pub(super) fn ignores_term_from(&self, from: NodeId, body: &RaftMessage) -> bool {
        let leads = matches!(body, RaftMessage::Append(_) | RaftMessage::InstallSnapshot(_));
        !leads && !self.configuration().members().contains(from) && self.heard_leader_ago().is_some()
    }

    /// Rejects a vote request. A node that recently heard from a leader does not adopt the candidate's newer term
    /// either, since that would depose the leader.
    fn reject_vote(&mut self, request: VoteRequest, why: VoteRefusal, out: &mut Effects<Self>) {
        let VoteRequest { candidate, term, ballot, .. } = request;
        out.note(RaftNote::VoteRefused { candidate, term, ballot, why });
        let has_leader = matches!(why, VoteRefusal::HeardLeader { .. });
        if ballot != Ballot::Pre && term > self.term && !has_leader {
            self.enter_term(term, None, out);
        }
        // A pre-vote never touches the timer, and a leader has none.
        let affects_timer = ballot != Ballot::Pre && !matches!(self.role, RaftRole::Leader(_));
        if affects_timer && self.config.has_bug(Bug::RefusedVoteResetsTimer) {
            self.reset_election_timer(out);
        }
    }

    fn grant_vote(&mut self, request: VoteRequest, out: &mut Effects<Self>) {
        if request.term > self.term {
            self.enter_term(request.term, Some(request.candidate), out);
        } else if self.voted_for.is_none() {
            self.voted_for = Some(request.candidate);
            self.persist_term(out);
        }
        out.note(RaftNote::VoteGranted { candidate: request.candidate, term: request.term });
        if !self.config.has_bug(Bug::GrantedVoteKeepsTimer) {
            self.reset_election_timer(out);
        }
    }

    pub(super) fn on_vote(&mut self, from: NodeId, term: Term, granted: bool, out: &mut Effects<Self>) {
        if term < self.term || !matches!(self.role, RaftRole::Candidate(_)) {
            return;
        }
        out.answered(from, election_wait(Ballot::Real, term));
        if granted {
            self.count_vote(from, out);
        }
    }

    pub(super) fn on_pre_vote(&mut self, from: NodeId, term: Term, out: &mut Effects<Self>) {
        let RaftRole::PreCandidate(candidacy) = &self.role else { return };
        if candidacy.term == term {
            out.answered(from, election_wait(Ballot::Pre, term));
            self.count_vote(from, out);
        }
    }

    /// Counts the vote for itself once it is durable.
    pub(super) fn maybe_count_own_vote(&mut self, out: &mut Effects<Self>) {
        let RaftRole::Candidate(candidacy) = &self.role else { return };
        if candidacy.own_vote.is_none_or(|token| self.disk_writes.is_durable(token)) {
            self.count_vote(self.id, out);
        }
    }

    /// Counts a vote if it comes from a voter of the current configuration: a removed candidate does not count itself (thesis,
    /// 4.2.2).
    fn count_vote(&mut self, voter: NodeId, out: &mut Effects<Self>) {
        let voters = self.configuration().voters;
        if let RaftRole::Candidate(candidacy) | RaftRole::PreCandidate(candidacy) = &mut self.role {
            candidacy.votes = candidacy.votes.with(voter).intersection(voters);
            self.maybe_win(out);
        }
    }

    /// Once a majority has voted for this node, moves on from the pre-vote to the election, or from the election to
    /// leading.
    fn maybe_win(&mut self, out: &mut Effects<Self>) {
        let quorum = self.configuration().quorum();
        match &self.role {
            RaftRole::PreCandidate(candidacy) if quorum.is_reached_by(candidacy.votes) => {
                self.campaign(Ballot::Real, out)
            }
            RaftRole::Candidate(candidacy) if quorum.is_reached_by(candidacy.votes) => {
                let votes = candidacy.votes;
                self.end_election_wait(out);
                self.become_leader(votes, out);
            }
            RaftRole::Follower { .. } | RaftRole::PreCandidate(_) | RaftRole::Candidate(_) | RaftRole::Leader(_) => {}
        }
    }

    /// Records in the trace that this node no longer waits for votes or pre-votes, if it did.
    fn end_election_wait(&mut self, out: &mut Effects<Self>) {
        match &self.role {
            RaftRole::PreCandidate(candidacy) => out.end_wait(election_wait(Ballot::Pre, candidacy.term)),
            RaftRole::Candidate(candidacy) => out.end_wait(election_wait(Ballot::Real, candidacy.term)),
            RaftRole::Follower { .. } | RaftRole::Leader(_) => {}
        }
    }
}

/// The id under which the trace records a candidate's wait for votes or pre-votes in `term`.
fn election_wait(ballot: Ballot, term: Term) -> WaitId {
    let kind = if ballot == Ballot::Pre { PRE_VOTES_WAIT } else { VOTES_WAIT };
    WaitId { kind, number: term.0 }
}
