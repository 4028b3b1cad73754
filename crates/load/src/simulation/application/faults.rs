//! Injects an application's faults.

use netsplit_sim::base::{Distribution, Endpoint, NodeId, SimDuration, SimTime, sort_by_key};
use netsplit_sim::protocol::AdminCommand;
use netsplit_sim::sim::{Command, LinkPatch, LinkSpec};

use super::Event;
use super::migration::NEW;
use super::store::Purpose;
use crate::application::{Fault, RecordEventKind};
use crate::group::router;
use crate::simulation::Simulation;
use crate::simulation::coordinator::Step;
use crate::simulation::operations::Owner;
use crate::simulation::shard::Shard;
use crate::{Action, SAMPLE_INTERVAL, Target};

/// The node that is promoted when the primary dies, in a shard that also has read replicas.
const STANDBY: NodeId = NodeId(2);

/// The state of the faults that have been injected into an application's run.
#[derive(Clone, Debug, Default)]
pub(super) struct Active {
    /// How many more replies to successful writes will be dropped.
    replies_to_lose: u32,
    /// Whether the first shard's leader will be killed right after it acknowledges its next claim.
    is_leader_doomed: bool,
    /// The faults whose time the run decided, with that time.
    pub(super) struck: Vec<(SimTime, Fault)>,
    /// The site that a partition has cut off from the others, if any.
    pub(super) partitioned_site: Option<u8>,
    /// Whether the background job that frees expired reservations has been killed.
    pub(super) is_sweeper_dead: bool,
    /// The current replication lag of the read replicas.
    pub(super) lag: SimDuration,
    /// How long the batch job still has to work.
    batch_work: SimDuration,
}

/// The commands that apply `patch` to the one-way links from one node to some others.
fn patch_links(from: NodeId, to: impl Iterator<Item = NodeId>, patch: &LinkPatch) -> Vec<Command> {
    let others = to.filter(|node| *node != from);
    others.map(|node| Command::SetLink { wire: LinkSpec::one_way(from, node), patch: patch.clone() }).collect()
}

/// A change to a link that sets a constant delay and leaves everything else as it is.
fn delay_of(delay: SimDuration) -> LinkPatch {
    LinkPatch { delay: Some(Distribution::Constant(delay)), ..LinkPatch::default() }
}

impl Simulation {
    /// Carries out one of an application's faults or other scheduled events at the current time.
    pub(super) fn inject(&mut self, fault: Fault) {
        let sites = self.app.sites.len() as u8;
        match fault {
            Fault::LoseReplies(count) => self.app.faults.replies_to_lose += count,
            Fault::Lag(delay) => self.delay_replication(delay),
            Fault::KillLeader => {
                let node = self.shards[0].leaders(self.shards[0].nodes).max().map(|(_, node)| node);
                // What it has sent but is still on the way is lost with it.
                self.apply(Action::Isolate(Target { shard: 0, node }));
                self.apply(Action::Crash(Target { shard: 0, node }));
                if let Some(delay) = self.app.standby_promoted_after {
                    self.after(delay, Event::PromoteStandby);
                }
            }
            Fault::KillLeaderAfterClaim => self.app.faults.is_leader_doomed = true,
            Fault::Partition(site) => {
                self.app.faults.partitioned_site = Some(site);
                self.start_lease_timer(site);
                self.command_shards(|_, shard| {
                    let nodes = shard.nodes.iter().map(|node| (Endpoint::from(node), shard.node_sites[node.slot()]));
                    let all: Vec<(Endpoint, u8)> = nodes.chain((0..sites).map(|at| (router(at), at))).collect();
                    let side = |is_cut_off: bool| {
                        all.iter().filter(|it| (it.1 == site) == is_cut_off).map(|it| it.0).collect()
                    };
                    vec![Command::Partition { groups: vec![side(true), side(false)] }]
                });
            }
            Fault::SplitShard => self.command_shards(|at, shard| {
                let cuts_of = |one: NodeId| {
                    let others = shard.nodes.iter().filter(move |other| one < *other);
                    others.map(move |other| Command::Cut(LinkSpec::both(one, other)))
                };
                shard.nodes.iter().filter(|_| at == 0).flat_map(cuts_of).collect()
            }),
            Fault::Heal => {
                self.app.faults.partitioned_site = None;
                self.command_shards(|_, _| vec![Command::HealAll]);
            }
            Fault::LoseMessages(ppm) => self.command_shards(|_, shard| {
                let patch = LinkPatch { loss_ppm: Some(ppm), ..LinkPatch::default() };
                shard.nodes.iter().flat_map(|from| patch_links(from, shard.nodes.iter(), &patch)).collect()
            }),
            Fault::KillQueue => self.kill_queue(),
            Fault::KillSweeper => self.app.faults.is_sweeper_dead = true,
            Fault::BatchJob(length) => self.app.faults.batch_work = length,
            Fault::CrashWorker => self.app.crashes.planned += 1,
            Fault::CrashCoordinator => {
                self.crash_coordinator();
                if !self.app.settings.coordinator_failover.is_zero() {
                    self.after(self.app.settings.coordinator_failover, Event::Fault(Fault::PromoteCoordinator));
                }
            }
            Fault::PromoteCoordinator => {
                self.app.faults.struck.extend(self.coordinator.is_down.then_some((self.now, fault)));
                self.restart_coordinator();
            }
            Fault::RestartCoordinator => self.restart_coordinator(),
            Fault::Backfill(delay) => self.start_backfill(delay),
            Fault::Outage => self.command_shards(|at, _| {
                (0..sites).filter(|_| at == NEW).map(|site| Command::Isolate(router(site))).collect()
            }),
            Fault::Cutover => self.start_cutover(),
            Fault::CelebrityPosts => self.app.feed.is_celebrity_next = true,
            Fault::SkewClocks(skew) => self.app.chat.skew = skew,
            Fault::KillGateway(unnoticed) => self.kill_gateway(unnoticed),
        }
    }

    /// Orders the first shard's standby to take over as primary, unless it is down.
    pub(super) fn promote_standby(&mut self) {
        let promote = Command::Order { node: Some(STANDBY), order: AdminCommand::Transfer { to: STANDBY } };
        self.with_group(0, |group, now| {
            if group.observe(STANDBY).is_some() {
                group.apply(now, &promote);
            }
        });
    }

    /// Sets the delay of the links from each shard's leader (or n1) to its other nodes, except the read replicas, which
    /// keep a lag of their own.
    fn delay_replication(&mut self, delay: SimDuration) {
        let read_replicas = self.app.settings.read_replicas as usize;
        self.command_shards(|_, shard| {
            let leader = shard.leaders(shard.nodes).max().map_or(NodeId(1), |(_, node)| node);
            patch_links(leader, shard.nodes.iter().take(shard.nodes.len() - read_replicas), &delay_of(delay))
        });
    }

    /// Triggers a pending `Fault::KillLeaderAfterClaim`, given the shard and node that have just acknowledged a claim.
    /// Only the first shard triggers it and, if that is leaderless, only n1.
    pub(super) fn kill_leader_if_doomed(&mut self, shard: u8, node: NodeId) {
        let is_first = self.shards[0].has_leaders || node == NodeId(1);
        if shard == 0 && is_first && std::mem::take(&mut self.app.faults.is_leader_doomed) {
            self.app.faults.struck.push((self.now, Fault::KillLeader));
            self.inject(Fault::KillLeader);
        }
    }

    /// The planned faults in time order, with those that wait for an event at the time at which they struck, or left
    /// out if they never did. So is a coordinator's restart after its standby has taken over.
    pub(super) fn faults_as_they_happened(&self, planned: &[(SimTime, Fault)]) -> Vec<(SimTime, Fault)> {
        let struck = &self.app.faults.struck;
        let is_timed = |(time, fault): &&(SimTime, Fault)| match fault {
            Fault::KillLeaderAfterClaim | Fault::CrashWorker | Fault::CelebrityPosts => false,
            Fault::RestartCoordinator => !struck.iter().any(|it| it.1 == Fault::PromoteCoordinator && it.0 <= *time),
            _ => true,
        };
        let mut all: Vec<_> = planned.iter().filter(is_timed).chain(struck).copied().collect();
        sort_by_key(&mut all, |(time, _)| *time);
        all
    }

    /// Executes on every shard the simulator commands that `commands_for` returns for its index and state.
    fn command_shards(&mut self, commands_for: impl Fn(u8, &Shard) -> Vec<Command>) {
        for shard in 0..self.shards.len() as u8 {
            let commands = commands_for(shard, &self.shards[usize::from(shard)]);
            self.with_group(shard, |group, now| commands.iter().for_each(|command| group.apply(now, command)));
        }
    }

    /// Decides whether `Fault::LoseReplies` drops the reply to a successful write and, if so, uses up one of its
    /// losses. It drops only replies that would complete a user's request or a batch.
    pub(in crate::simulation) fn loses_reply(&mut self, owner: Owner) -> bool {
        let visit = match owner {
            _ if self.app.faults.replies_to_lose == 0 => return false,
            Owner::Coordinator { step: Step::Credit | Step::Commit, .. } => None,
            Owner::Application { task, .. } => match self.app.store.purpose(task) {
                Some(Purpose::Claim { visit } | Purpose::Confirm { visit }) => Some(visit),
                Some(
                    Purpose::Count { .. } | Purpose::Flush { .. } | Purpose::Publish { .. } | Purpose::Send { .. },
                ) => None,
                _ => return false,
            },
            _ => return false,
        };
        self.app.faults.replies_to_lose -= 1;
        if let Some(visit) = visit {
            self.note(visit, RecordEventKind::ReplyLost);
        }
        true
    }

    /// Sets the delay of the links from each shard's other nodes to its read replicas. Does nothing if there are no
    /// read replicas.
    pub(super) fn set_replica_lag(&mut self, lag: SimDuration) {
        let count = self.app.settings.read_replicas as usize;
        if count > 0 && lag != self.app.faults.lag {
            self.app.faults.lag = lag;
            self.command_shards(|_, shard| {
                let first = shard.nodes.len() - count;
                let from = |node: NodeId| patch_links(node, shard.nodes.iter().skip(first), &delay_of(lag));
                shard.nodes.iter().take(first).flat_map(from).collect()
            });
        }
    }

    /// Advances the batch job and the read replicas' lag by one sample interval. While the job works, the lag grows by
    /// a second each second; while it is paused or done, the lag shrinks as fast, down to `replica_lag`.
    pub(super) fn advance_batch_job(&mut self) {
        let (Active { lag, batch_work, .. }, settings) = (self.app.faults.clone(), self.app.settings);
        let is_paused = !settings.lag_limit.is_zero() && lag >= settings.lag_limit;
        if batch_work.is_zero() || is_paused {
            self.set_replica_lag(SimDuration(lag.0.saturating_sub(SAMPLE_INTERVAL.0)).max(settings.replica_lag));
        } else {
            self.app.faults.batch_work = SimDuration(batch_work.0.saturating_sub(SAMPLE_INTERVAL.0));
            self.set_replica_lag(lag + SAMPLE_INTERVAL);
        }
    }
}
