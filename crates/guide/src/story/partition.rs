//! What to say while the network is partitioned: what each side can do, and what it has done.

use netsplit_session::lesson;
use netsplit_session::lesson::hands::manual_key;
use netsplit_sim::base::{ClientId, NodeId, NodeSet, SimDuration, SimTime};
use netsplit_sim::protocol::{OnPartition, Otherwise};
use netsplit_sim::sim::Outcome;
use netsplit_view::facts::{AvailabilityRule, DisplayRole, Hue, Obstacle, RivalryKind};
use netsplit_view::stage::NodeFrame;
use netsplit_view::stage::client_cards::OVERDUE_AFTER;
use netsplit_view::stage::mechanisms::TallyState;
use netsplit_view::stage::partition_preview::{
    Election, Forecast, has_forecast, members_disagree, reaches_majority, unreliable_link,
};
use netsplit_view::stage::values_on_discs::displayed_key;
use netsplit_view::trace::index::{KeyEventKind, MessageKind, MessageSpan, OperationSpan};
use netsplit_view::trace::sides::Side;

use super::first_minute::has_clients_on_both_sides;
use super::panel::{StoryAction, StoryChoice, StoryPanel};
use super::situation::Situation;
use super::state::ClusterState;
use super::statement::Statement;

/// How long the narration waits for an answer on the majority's side before it says that the majority goes on.
const ANSWER_WAIT: SimDuration = SimDuration::from_secs(2);
/// How long the narration allows for votes that are already on their way to a candidate.
const VOTES_IN_FLIGHT: SimDuration = SimDuration::from_millis(400);

impl Situation<'_> {
    /// The first minute is about the majority, so a zombie leader gets only the second line until the user does more
    /// than cut. It also matters less than that no side has a quorum.
    pub(super) fn partition_before_zombie(&self) -> Option<StoryPanel> {
        let is_zombie = self.frame.mechanisms.rivalry.as_ref()?.kind == RivalryKind::Zombie;
        let counts_votes = self.scenario().system.is_consensus();
        let is_minor = self.is_home() && self.is_only_cut || !self.frame.sides.iter().any(|side| side.has_quorum());
        (is_zombie && counts_votes && is_minor && !self.frame.sides.is_empty()).then(|| self.partitioned())
    }

    /// A failover that fences the old primary is part of what a PACELC class does in a partition.
    pub(super) fn fenced_failover(&self) -> Option<StoryPanel> {
        let is_fenced = self.frame.mechanisms.rivalry?.kind == RivalryKind::Fenced;
        let panel = self.conflict().filter(|_| is_fenced && !self.frame.sides.is_empty())?;
        // If the new primary has lost its lease too, the outage is the news.
        if let Some(blocked @ Statement::LeaderBlocked(_, Obstacle::LeaseExpired)) = self.blocked_leader() {
            let statements = vec![Statement::State(ClusterState::of(self.frame)), blocked];
            return Some(StoryPanel { statements, ..panel });
        }
        Some(self.pacelc_in_partition(panel, false))
    }

    /// The narration while the network is partitioned: what each side can do, and where it applies, what that means in
    /// PACELC terms.
    pub(super) fn partitioned(&self) -> StoryPanel {
        let nodes = self.scenario().world.nodes;
        let quorums = self.scenario().system.capabilities().quorums();
        let is_available = quorums.is_some_and(|it| it.w == 1 && it.r == 1 && !it.has_one_owner && it.n == nodes);
        let rules = AvailabilityRule::from_cluster(self.playback.session().cluster());
        let recovering = if let AvailabilityRule::Quorums(setup) = &rules { setup.recovering } else { NodeSet::EMPTY };
        let answers =
            |node: NodeId| !recovering.contains(node) && self.frame.node(node).is_some_and(NodeFrame::is_running);
        let is_available = is_available && self.frame.sides.iter().all(|side| side.nodes.iter().any(answers));
        self.pacelc_in_partition(self.describe_sides(&rules, is_available), is_available)
    }

    /// What the sides of a partition can do. `is_available` says whether every node answers on its own.
    fn describe_sides(&self, rules: &AvailabilityRule, is_available: bool) -> StoryPanel {
        let heal = self.heal_action();
        let what_if = (self.is_home() && heal == Some(StoryAction::Heal) && has_clients_on_both_sides(self.frame))
            .then_some(StoryAction::ReplayAsAvailable);
        let majorities = self.frame.sides.iter().filter(|side| side.has_quorum()).count();
        if !self.frame.nodes.iter().any(NodeFrame::is_running) || self.frame.has_counter && !has_forecast(self.playback)
        {
            let mut statements = vec![Statement::State(ClusterState::of(self.frame))];
            let link = unreliable_link(self.playback).map(|(one, other)| Statement::UnreliableLink(one, other));
            statements.extend(link.or_else(|| members_disagree(self.playback).then_some(Statement::MembersDisagree)));
            return StoryPanel::of(statements).offering(heal.map(StoryChoice::Optional));
        }
        if *rules == AvailabilityRule::Majority && self.frame.lock.is_none() && majorities < 2 {
            return self.partitioned_by_majority(what_if.or(heal).map(StoryChoice::Main));
        }
        let forecast = Forecast::of(self.frame, rules);
        let (writing, sides) = (self.writing_sides(forecast.as_ref()), self.frame.sides.len());
        let capabilities = self.scenario().system.capabilities();
        let key = || displayed_key(self.playback).unwrap_or_else(|| manual_key(self.scenario()));
        if let Some(quorums) = capabilities.quorums()
            && let Some(conflicts) = capabilities.conflict_rule(&key())
        {
            if writing >= 2 && self.scenario().system.switched_off().is_empty() {
                let statement = Statement::SidesDiverge { writing, sides, w: quorums.w, conflicts };
                return StoryPanel::of(vec![statement]).offering(heal.map(StoryChoice::Main));
            }
            if is_available {
                let statement = Statement::EverySideAnswers(conflicts);
                return StoryPanel::of(vec![statement]).offering(heal.map(StoryChoice::Optional));
            }
        }
        let mut statements = vec![Statement::State(ClusterState::of(self.frame))];
        statements.extend(forecast.map(Statement::Forecast));
        let mut tallies = self.frame.mechanisms.side_tallies.iter().filter(|tally| !tally.has_leader);
        if let Some(statement) = self.add_forwarded_across(&statements) {
            statements.push(statement);
        } else if let Some(client) = self.reader_without_answer(&statements) {
            statements.push(Statement::ReadAskedCutOffReplica(client));
        } else if tallies.any(|tally| tally.reached < tally.needed && tally.values.len() > 1)
            && self.has_unacknowledged_write()
        {
            statements.push(Statement::UnacknowledgedAddStored);
        }
        StoryPanel::of(statements).offering(heal.map(StoryChoice::Optional))
    }

    /// Explains an add that is overdue or has failed on a side that the forecast says can write. A node that can't apply it
    /// forwards it to a replica that it doesn't yet suspect.
    fn add_forwarded_across(&self, statements: &[Statement]) -> Option<Statement> {
        let Some(Statement::Forecast(Forecast::Quorums(sides))) = statements.last() else { return None };
        let (index, seen) = (self.playback.trace_index(), self.playback.records_at_cursor());
        let (all, messages, now) = (index.operations(), index.messages(), self.playback.session().now().time);
        let end = |it: &OperationSpan| it.ended.as_ref().map(|(end, _)| end.record.0).filter(|end| *end < seen);
        // Unless it asks for timestamps, an add's only query is its forward.
        let applies = self.frame.has_counter
            && self.scenario().system.capabilities().quorums().is_some_and(|it| !it.asks_for_timestamps);
        self.frame.clients.iter().filter(|_| applies).find_map(|client| {
            let own = all[..all.partition_point(|it| it.record.0 < seen)].iter().filter(|it| it.client == client.id);
            let mut adds = own.filter(|it| !it.operation.update.is_read());
            let add = adds.rfind(|it| end(it).is_some() || now.since(it.invoked_at) > OVERDUE_AFTER)?;
            if add.invoked_at < self.cut_at || end(add).is_some() && add.is_acknowledged() {
                return None;
            }
            let since = messages[messages.partition_point(|it| it.message < add.record)..].iter();
            let mut sent = since.take_while(|it| it.message.0 < end(add).unwrap_or(seen));
            let own =
                |it: &&MessageSpan| it.kind == MessageKind::Request && it.request.is_some_and(|it| it.op == add.op);
            let arrival = sent.clone().filter(own).last()?.end?.record;
            let forward = sent.find(|it| it.kind == MessageKind::Query && it.cause == Some(arrival))?;
            let (from, to) = (forward.from.node()?, forward.to.node()?);
            let (side, able) = sides.iter().find(|(running, _)| running.contains(from))?;
            let is_across = !side.contains(to) && self.frame.node(to)?.is_running();
            (is_across && client.reachable_nodes.contains(from) && able.writable_keys > 0 && !able.needs_fallbacks)
                .then_some(Statement::AddForwardedAcross(client.id, to))
        })
    }

    /// A client whose latest read is overdue or has failed on a side that the forecast says can read. Some databases ask only R of
    /// the replicas, and so wait for one that they don't yet suspect.
    fn reader_without_answer(&self, statements: &[Statement]) -> Option<ClientId> {
        let Some(Statement::Forecast(Forecast::Quorums(sides))) = statements.last() else { return None };
        let (index, seen) = (self.playback.trace_index(), self.playback.records_at_cursor());
        let (all, now) = (index.operations(), self.playback.session().now().time);
        let end = |it: &OperationSpan| it.ended.as_ref().map(|(end, _)| *end).filter(|end| end.record.0 < seen);
        let has_shown = |it: &&OperationSpan| end(it).is_some() || now.since(it.invoked_at) > OVERDUE_AFTER;
        self.frame.clients.iter().map(|client| client.id).find(|client| {
            let own = all[..all.partition_point(|it| it.record.0 < seen)].iter().filter(|it| it.client == *client);
            let read = own.filter(|it| it.operation.update.is_read()).rfind(has_shown);
            let is_unanswered =
                |it: &&OperationSpan| end(it).is_none_or(|end| end.at >= self.cut_at && !it.is_acknowledged());
            let Some(read) = read.filter(is_unanswered) else { return false };
            // A node that isn't a replica passes the read on, and starts no round of its own.
            let contact = read.attempts.last().and_then(|it| self.frame.node(it.to));
            let forwarder = contact.filter(|it| it.key_state.as_ref().is_some_and(|it| it.replica_rank.is_none()));
            let forwarded = forwarder.map(|it| (it.id, self.frame.nodes_where(|_| true)));
            index.asked_replicas(read.op).or(forwarded).is_some_and(|(coordinator, asked)| {
                let side = sides.iter().find(|(running, able)| {
                    running.difference(able.poorly_linked).contains(coordinator)
                        && able.readable_keys > 0
                        && !able.needs_fallbacks
                });
                side.is_some_and(|(running, _)| !asked.difference(*running).is_empty())
            })
        })
    }

    /// Whether a write that was sent since the partition began has not been acknowledged.
    fn has_unacknowledged_write(&self) -> bool {
        let (all, seen) = (self.playback.trace_index().operations(), self.playback.records_at_cursor());
        let since =
            all[all.partition_point(|it| it.invoked_at < self.cut_at)..].iter().take_while(|it| it.record.0 < seen);
        since.filter(|it| !it.operation.update.is_read()).count() > self.acknowledged_writes().count()
    }

    /// Whether a node that isn't one of these has rejected a request since the partition began.
    fn has_rejected_outside(&self, nodes: NodeSet) -> bool {
        let (all, seen) = (self.playback.trace_index().operations(), self.playback.records_at_cursor());
        all[all.partition_point(|it| it.invoked_at < self.cut_at)..].iter().any(|request| {
            matches!(request.ended, Some((end, Outcome::Failed(_))) if end.record.0 < seen)
                && request.attempts.iter().all(|attempt| !nodes.contains(attempt.to))
        })
    }

    /// How many sides of a leaderless cluster have acknowledged a write since they were cut off, and still can.
    pub(super) fn writing_sides(&self, forecast: Option<&Forecast>) -> usize {
        let Some(Forecast::Quorums(able)) = forecast else { return 0 };
        let sides = self.frame.sides.iter().zip(able).filter(|(_, (_, able))| able.writable_keys > 0);
        sides.filter(|(side, _)| self.frame.side_hue(side.nodes) != Hue::Neutral).count()
    }

    /// Whether a candidate may still win with votes that were cast before the user's last command.
    fn may_win_election(&self) -> bool {
        let session = self.playback.session();
        let last = session.active_branch().commands()[..session.applied()].last();
        last.is_some_and(|(moment, _)| session.now().time.since(moment.time) < VOTES_IN_FLIGHT)
            && self.frame.nodes.iter().any(|node| node.role == DisplayRole::Candidate)
    }

    /// The narration of a partition in a system that needs a majority. `next` is offered once its effect has shown.
    fn partitioned_by_majority(&self, next: Option<StoryChoice>) -> StoryPanel {
        let (quorum, voters) =
            self.frame.sides.first().map_or((0, 0), |side| (side.majority_size(), side.total_voters));
        let has_primary = self.scenario().system.capabilities().has_primary();
        let Some(majority) = self.frame.sides.iter().find(|side| side.has_quorum()) else {
            let statement = match has_primary {
                true if self.may_win_election() => {
                    Statement::JustSplit { state: ClusterState::of(self.frame), quorum, voters, has_primary }
                }
                true => Statement::NoSideCanElect { quorum, voters },
                false => Statement::NoSideHasQuorum { quorum, voters },
            };
            return StoryPanel::of(vec![statement]).offering(next);
        };
        if let Some(forecast @ Forecast::NoLeader(_)) = Forecast::of(self.frame, &AvailabilityRule::Majority) {
            let statements = vec![Statement::State(ClusterState::of(self.frame)), Statement::Forecast(forecast)];
            return StoryPanel::of(statements).offering(self.heal_action().map(StoryChoice::Optional));
        }
        let leader =
            self.frame.nodes.iter().find(|it| it.role == DisplayRole::Leader && reaches_majority(self.frame, it.id));
        let is_recent = self.playback.session().now().time.since(self.cut_at) <= ANSWER_WAIT;
        let has_shown = self.acknowledged().next().is_some() || self.is_idle() || !is_recent;
        // A primary that waits for its in-sync replicas can be stuck although it reaches a majority.
        let is_stuck = |leader: NodeId| {
            let has_written = self.acknowledged_writes().next().is_some() || self.is_idle();
            has_primary && self.frame.has_counter && !has_written
                || self.frame.mechanisms.tallies.iter().any(|it| it.node == leader && it.state == TallyState::Stuck)
                || self.has_failed_write(majority.nodes)
        };
        let Some(leader) =
            leader.filter(|leader| has_shown && !is_stuck(leader.id) && leader.lease_end != Some(SimTime::ZERO))
        else {
            let state = ClusterState::of(self.frame);
            let statements = match leader.and(self.blocked_leader()) {
                Some(wait @ Statement::LeaderBlocked(_, Obstacle::InSyncReplica(_))) => {
                    vec![Statement::State(state), wait]
                }
                _ if self.is_only_cut || is_recent => {
                    self.with_election(Statement::JustSplit { state, quorum, voters, has_primary }, majority)
                }
                _ => self.with_election(Statement::State(state), majority),
            };
            return StoryPanel::of(statements).offering(self.heal_action().map(StoryChoice::Optional));
        };
        self.majority_goes_on(leader.id, majority).offering(next)
    }

    /// A statement about a partition, together with what the shared counter's majority does about having no leader.
    fn with_election(&self, statement: Statement, majority: &Side) -> Vec<Statement> {
        let own = || self.frame.nodes.iter().filter(|it| majority.running_voters.contains(it.id));
        let index = self.playback.trace_index();
        let is_by_votes =
            index.election() == lesson::Election::Votes && !self.scenario().system.capabilities().has_primary();
        let is_new = |it: &&NodeFrame| {
            let mut spans = index.leadership_spans().iter().rev();
            let own = spans.find(|span| span.node == it.id && span.from.record.0 < self.playback.records_at_cursor());
            it.role == DisplayRole::Leader
                && it.lease_end.is_none()
                && own.is_some_and(|span| span.from.at > self.cut_at)
        };
        let winner = own().find(is_new).filter(|it| reaches_majority(self.frame, it.id));
        if let Some(winner) = winner.filter(|_| is_by_votes && self.frame.has_counter && self.is_only_cut) {
            return vec![Statement::Campaigns { node: winner.id, has_won: true }];
        }
        let is_led = own().any(|it| matches!(it.role, DisplayRole::Leader | DisplayRole::StaleLeader));
        if !self.frame.has_counter || is_led || Election::of(self.frame) != Election::Certain {
            return vec![statement];
        }
        let timer = own().find_map(|it| it.countdown).map(|it| it.name);
        let passed = &self.playback.trace_index().key_events()[..self.playback.events_before_cursor()];
        let timed_out = |node: &&NodeFrame| {
            passed
                .iter()
                .rposition(|it| matches!(it.kind, KeyEventKind::ElectionTimeout { node: own } if own == node.id))
        };
        match (own().filter(|it| it.role == DisplayRole::Candidate).min_by_key(timed_out), timer) {
            (Some(first), _) if is_by_votes => vec![Statement::Campaigns { node: first.id, has_won: false }],
            (None, Some(timer)) => {
                let nodes =
                    own().filter(|it| it.countdown.is_some_and(|it| it.name == timer)).map(|it| it.id).collect();
                vec![statement, Statement::TimersRunDown { nodes, timer }]
            }
            _ => vec![statement],
        }
    }

    /// Whether the latest write that reached a side has failed, well after the partition began.
    fn has_failed_write(&self, side: NodeSet) -> bool {
        let (all, seen) = (self.playback.trace_index().operations(), self.playback.records_at_cursor());
        let late = &all[all.partition_point(|it| it.invoked_at < self.cut_at + ANSWER_WAIT)..];
        let has_reached = |write: &&OperationSpan| {
            let reached = self.frame.clients.iter().find(|it| it.id == write.client).map(|it| it.reachable_nodes);
            write
                .attempts
                .last()
                .zip(reached)
                .is_some_and(|(last, reached)| reached.intersection(side).contains(last.to))
        };
        let ended = late.iter().filter(|it| it.ended.as_ref().is_some_and(|(end, _)| end.record.0 < seen));
        let latest = ended.filter(|it| !it.operation.update.is_read()).rfind(has_reached);
        // Without further requests, an old failure says nothing of the present.
        self.frame.has_counter && !self.is_idle() && latest.is_some_and(|it| !it.is_acknowledged())
    }

    /// The narration of a partition in which `leader` commits writes with the `majority`.
    fn majority_goes_on(&self, leader: NodeId, majority: &Side) -> StoryPanel {
        let has_primary = self.scenario().system.capabilities().has_primary();
        let class = self.scenario().system.class(self.scenario().world.nodes);
        let has_client = |side: &Side| {
            !self.frame.has_counter || self.frame.clients.iter().any(|it| side.nodes.contains(it.contact))
        };
        let minority_waits = class
            .is_some_and(|it| (it.when_cut, it.otherwise) == (OnPartition::Refuse, Otherwise::Wait))
            && self.frame.sides.iter().any(|it| !it.has_quorum() && it.size() > 0 && has_client(it))
            && has_client(majority)
            && !self.has_rejected_outside(majority.nodes);
        // With a counter, the badges and the sides' tallies already say who leads and who has a quorum.
        let reason = match self.frame.has_counter {
            true if has_primary => Statement::AddNeedsBackups,
            true => Statement::AddNeedsQuorum,
            false => Statement::MinorityCommitsNothing {
                leader,
                minority: self
                    .frame
                    .sides
                    .iter()
                    .filter(|it| !it.has_quorum())
                    .flat_map(|it| it.nodes.iter())
                    .collect(),
                zombie: self.frame.mechanisms.rivalry.map(|rivalry| rivalry.old),
                quorum: majority.majority_size(),
            },
        };
        StoryPanel::of(vec![Statement::MajorityCommits { minority_waits }, reason])
    }
}
