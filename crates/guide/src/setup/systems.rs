//! Chooses the protocol and settings for a mode, a PACELC class, a protocol family or a known database.

use netsplit_protocols::backup::node::{BackupConfig, Failover, ReadRouting, Terminology};
use netsplit_protocols::clocked::node::ClockedConfig;
use netsplit_protocols::leaderless::node::{Conflicts, LeaderlessConfig};
use netsplit_protocols::raft::node::FollowerReads;
use netsplit_session::lesson::hands::manual_key;
use netsplit_session::lesson::{Family, KnownSystem, Scenario, System};
use netsplit_sim::base::{Distribution, SimDuration, SimTime, TimeSpan};
use netsplit_sim::protocol::{Class, OnPartition, Otherwise};
use netsplit_sim::sim::{Contact, Pace};

use super::members::{resize_contact, usual_home};
use super::{Change, Draft, Mode, Protocol, switch_position};
use crate::settings::{
    TEACHING_DELAY, clear_regions, is_changed, raft_system_for, spans_the_globe, spread_over_the_globe, with_system,
};

/// The shortest election timeout that outlasts the round trip between any two regions.
const GLOBAL_ELECTION_TIMEOUT: SimDuration = SimDuration::from_millis(400);

/// How long a client waits around the globe, where a forwarded request crosses several oceans.
const GLOBAL_CLIENT_TIMEOUT: SimDuration = SimDuration::from_secs(2);

/// The attempts that a client needs to be redirected to the leader or primary and still retry once.
const ATTEMPTS_WITH_REDIRECT: u16 = 3;

/// The `replica.lag.time.max.ms` of the model of Kafka with acks=all.
const KAFKA_REPLICA_LAG: SimDuration = SimDuration::from_secs(5);

impl<'a> Draft<'a> {
    /// Moves the CP | AP | PACELC switch. PACELC spreads the cluster over the world map. CP and AP leave the map, and
    /// usually restore the settings last used in that mode, or else apply PC/EC or PA/EL.
    pub(super) fn set_mode(&mut self, to: Mode) {
        if to == Mode::Pacelc {
            return self.enter_map();
        }
        let is_leaderless = Protocol::of(&self.scenario.system) == Some(Protocol::Leaderless);
        let keeps_settings = to == Mode::Ap && is_leaderless && switch_position(&self.scenario).is_none();
        self.leave_map();
        match self.latest(&|it| switch_position(it) == Some(to)) {
            Some(earlier) if !keeps_settings => self.restore(earlier),
            _ if switch_position(&self.scenario) == Some(to) => {}
            _ if to == Mode::Cp => self.set_class(Class::new(OnPartition::Refuse, Otherwise::Wait)),
            _ => self.set_class(Class::new(OnPartition::Answer, Otherwise::BeFast)),
        }
    }

    /// Raft for the PC classes, a fenced primary that doesn't wait for its backups for PA/EC, and leaderless replicas
    /// with R = W = 1 for PA/EL.
    pub(super) fn set_class(&mut self, class: Class) {
        let protocol = match (class.when_cut, class.otherwise) {
            (OnPartition::Refuse, _) => Protocol::Raft,
            (OnPartition::Answer, Otherwise::Wait) => Protocol::Backup,
            (OnPartition::Answer, Otherwise::BeFast) => Protocol::Leaderless,
        };
        match self.latest(&|it| Protocol::of(&it.system) == Some(protocol)) {
            Some(earlier) => self.restore(earlier),
            None => self.set_system(self.usual_system(protocol)),
        }
        let (nodes, mut system) = (self.scenario.world.nodes, self.scenario.system.clone());
        match &mut system {
            System::Raft(raft) => {
                raft.restore_rules();
                raft.follower_reads = match (class.otherwise, raft.follower_reads.may_be_stale()) {
                    (Otherwise::Wait, true) => FollowerReads::ReadIndex,
                    (Otherwise::BeFast, false) => FollowerReads::Local,
                    _ => raft.follower_reads,
                };
            }
            System::Leaderless(it) => {
                (it.n, it.r, it.w) = (if it.sloppy { it.n } else { nodes }, 1, 1);
                (it.one_owner, it.ask_first, it.break_it) = (false, false, Default::default());
            }
            _ => {
                let (failover, reads) = (Failover::Automatic, ReadRouting::Primary);
                system = System::from(BackupConfig { failover, reads, ..BackupConfig::default() });
            }
        }
        self.set_system(system);
    }

    /// Returns to the settings with which the run first used this protocol, or else to its usual ones.
    pub(super) fn set_protocol(&mut self, protocol: Protocol) {
        let first = self.versions.iter().copied().find(|it| Protocol::of(&it.system) == Some(protocol));
        // Later versions may be those of a known database, which the user is now leaving.
        let is_plain = |it: &Scenario| it.system != self.scenario.system || it.counter.is_some() && !is_changed(it);
        match first.filter(|it| std::ptr::eq(*it, self.versions[0]) && is_plain(it)) {
            Some(first) => self.restore(first),
            None => self.set_system(self.usual_system(protocol)),
        }
    }

    /// Adopts a known database's protocol, settings and node count. Only a database with a primary can shrink the
    /// cluster.
    pub(super) fn set_database(&mut self, known: &KnownSystem) {
        // What a primary guarantees depends on its number of backups.
        let least = if known.system.capabilities().has_primary() { 0 } else { self.scenario.world.nodes };
        self.set_nodes(known.nodes.max(least));
        self.set_system(with_system(&self.scenario, &known.system).system);
    }

    /// Delays clients, faults and the cursor until a database with long election timeouts has its first leader.
    pub(super) fn wait_for_first_election(&mut self) {
        let Some((timeout, _)) = election_timers(&mut self.scenario.system) else { return };
        let ready = SimTime::ZERO + timeout.max + SimDuration::from_millis(500);
        // A narrated run has its own timing.
        if self.scenario.story.event.is_some() {
            return;
        }
        let world = &self.scenario.world;
        let starts = world.clients.iter().filter_map(|client| Some(client.workload.as_ref()?.start));
        let commands = world.schedule.iter().map(|(time, _)| *time).chain(self.commands.iter().map(|(at, _)| at.time));
        // What happens at the very start prepares the run, and stays there.
        let first = starts.chain(commands).filter(|time| *time > SimTime::ZERO).fold(self.cursor, SimTime::min);
        let delay = SimDuration(ready.0.saturating_sub(first.0));
        let postpone = |time: &mut SimTime| *time = if *time == SimTime::ZERO { *time } else { *time + delay };
        self.edit_commands(&mut |time, _| {
            postpone(time);
            true
        });
        for workload in self.scenario.world.clients.iter_mut().filter_map(|client| client.workload.as_mut()) {
            workload.start += delay;
            workload.stop.iter_mut().for_each(postpone);
        }
        postpone(&mut self.scenario.until);
        self.cursor += delay;
    }

    /// The latest version of the scenario that passes a test.
    fn latest(&self, test: &dyn Fn(&Scenario) -> bool) -> Option<&'a Scenario> {
        self.versions.iter().copied().rfind(|it| test(it))
    }

    /// Restores the protocol and contacts of an earlier version, for the present nodes and clients.
    fn restore(&mut self, earlier: &Scenario) {
        let (from, to) = (earlier.world.nodes, self.scenario.world.nodes);
        let mut system = earlier.system.clone();
        resize_system(&mut system, from, to);
        self.set_system(system);
        for (slot, client) in self.scenario.world.clients.iter_mut().enumerate() {
            if let Some(same) = earlier.world.clients.iter().find(|it| it.name == client.name) {
                client.contact = resize_contact(same.contact, slot, from, to);
            }
        }
    }

    /// The settings that show a protocol best: those that let a partition have its typical effect.
    fn usual_system(&self, protocol: Protocol) -> System {
        match protocol {
            Protocol::Raft => raft_system_for(&self.scenario),
            Protocol::Backup => {
                System::from(BackupConfig { failover: Failover::Automatic, fencing: false, ..BackupConfig::default() })
            }
            Protocol::Leaderless => {
                let n = self.scenario.world.nodes;
                System::Leaderless(LeaderlessConfig { n, r: 1, w: 1, ..LeaderlessConfig::default() })
            }
            Protocol::Clocked => System::Clocked(ClockedConfig { groups: 1, ..ClockedConfig::default() }),
            Protocol::Registered(name) => {
                Family::named(name).map_or_else(|| self.scenario.system.clone(), Family::playground_system)
            }
        }
    }

    /// Replaces the system. Clients stay at their nodes, and follow redirects for whatever those can't serve.
    fn set_system(&mut self, system: System) {
        if system == self.scenario.system {
            return;
        }
        let world = &mut self.scenario.world;
        let redirects = system.has_leaders() && !system.capabilities().forwards_requests();
        let reads_anywhere = system.class(world.nodes).is_some_and(|class| class.otherwise == Otherwise::BeFast);
        let contact = if redirects && reads_anywhere { Contact::ReadsNear } else { Contact::Near };
        for (slot, client) in world.clients.iter_mut().enumerate() {
            client.contact = match client.contact {
                Contact::Near(node) | Contact::ReadsNear(node) => contact(node),
                Contact::Sticky if reads_anywhere || !system.has_leaders() => contact(usual_home(slot, world.nodes)),
                other => other,
            };
            if redirects {
                client.retry.attempts = client.retry.attempts.max(ATTEMPTS_WITH_REDIRECT);
            }
        }
        self.scenario.system = system;
        if spans_the_globe(&self.scenario) {
            self.fit_timeouts_to_the_globe();
        }
    }

    /// Switches to the PACELC world map: spreads the cluster over the globe, raises timeouts to match, and shifts
    /// readers out of step with the writer.
    fn enter_map(&mut self) {
        spread_over_the_globe(&mut self.scenario);
        self.start_rhythm();
        // A reader in step with a writer would never catch a replica while it lags, so it gets its own interval.
        let mut workloads: Vec<_> =
            self.scenario.world.clients.iter_mut().filter_map(|it| it.workload.as_mut()).collect();
        let writer = workloads.iter().find(|it| it.mix.read == 0).map(|it| it.pace);
        for reader in workloads.iter_mut().filter(|it| it.mix.read > 0 && Some(it.pace) == writer) {
            if let Pace::Open { interval: Distribution::Constant(interval) } = &mut reader.pace {
                interval.0 -= interval.0 * 2 / 9;
            }
        }
        self.fit_timeouts_to_the_globe();
    }

    /// Raises election and client timeouts that are too short for intercontinental round trips. The heartbeat interval
    /// follows a raised election timeout.
    fn fit_timeouts_to_the_globe(&mut self) {
        if let Some((timeout, heartbeat)) = election_timers(&mut self.scenario.system)
            && timeout.min < GLOBAL_ELECTION_TIMEOUT
        {
            let min = GLOBAL_ELECTION_TIMEOUT;
            (*timeout, *heartbeat) = (TimeSpan { min, max: min + min }, SimDuration(min.0 / 4));
        }
        for client in &mut self.scenario.world.clients {
            client.timeout = client.timeout.max(GLOBAL_CLIENT_TIMEOUT);
        }
    }

    /// Returns to the network from before PACELC. A map that the scenario came with stays.
    fn leave_map(&mut self) {
        if !spans_the_globe(&self.scenario) {
            return;
        }
        self.end_rhythm();
        let before = self.latest(&|it| !spans_the_globe(it)).map(|it| &it.world);
        if before.is_none_or(|it| it.regions.is_empty()) {
            clear_regions(&mut self.scenario);
            self.update_moves();
        }
        let world = &mut self.scenario.world;
        // After a reload there is no earlier version, so the network is the playground's usual one.
        let usual = TEACHING_DELAY;
        world.network.between_nodes.delay = before.map_or(usual, |it| it.network.between_nodes.delay);
        world.network.to_clients.delay = before.map_or(usual, |it| it.network.to_clients.delay);
        for client in &mut world.clients {
            let clients = before.map_or(&[][..], |it| &it.clients);
            let same = clients.iter().find(|it| it.name == client.name);
            client.timeout = same.or(clients.last()).map_or(client.timeout, |it| it.timeout);
            if let Some((workload, same)) = client.workload.as_mut().zip(same.and_then(|it| it.workload.as_ref())) {
                workload.pace = same.pace;
            }
        }
    }
}

/// The election timeout and heartbeat interval of a system that starts by electing a leader.
fn election_timers(system: &mut System) -> Option<(&mut TimeSpan, &mut SimDuration)> {
    match system {
        System::Raft(it) => Some((&mut it.config.election_timeout, &mut it.config.heartbeat_interval)),
        System::Clocked(it) => Some((&mut it.election_timeout, &mut it.heartbeat_interval)),
        System::Leaderless(_) | System::Backup(_) | System::Redlock(_) | System::Other(_) => None,
    }
}

/// Adapts the settings that count nodes to a cluster that changes from `from` to `to` nodes: all stay all, a majority
/// stays a majority, and nothing exceeds what there is.
pub(crate) fn resize_system(system: &mut System, from: u8, to: u8) {
    match system {
        _ if from == to => {}
        System::Leaderless(it) => {
            let n = if it.n == from { to } else { it.n.min(to) };
            let resize = |quorum: u8| match quorum {
                1 => 1,
                _ if quorum == it.n / 2 + 1 => n / 2 + 1,
                _ if quorum == it.n => n,
                _ => quorum.min(n),
            };
            (it.n, it.r, it.w) = (n, resize(it.r), resize(it.w));
        }
        System::Backup(it) => {
            it.arbiters = it.arbiters.min(to.saturating_sub(2));
            let backups = to - 1 - it.arbiters;
            let waits = it.wait_for_replica_count;
            it.wait_for_replica_count = if waits > 0 && waits == from / 2 { to / 2 } else { waits }.min(backups);
            it.least_in_touch = it.least_in_touch.min(backups);
            it.witness = it.witness.map(|witness| witness.min(to));
        }
        System::Raft(_) | System::Redlock(_) | System::Clocked(_) | System::Other(_) => {}
    }
}

/// Applies a change of one setting, and changes those that it would contradict.
pub(super) fn apply_setting(scenario: &mut Scenario, change: &Change) {
    let (nodes, key) = (scenario.world.nodes, manual_key(scenario));
    match (&mut scenario.system, change) {
        (System::Raft(it), Change::CheckQuorum(on)) => {
            it.check_quorum = *on;
            if !on && it.follower_reads == FollowerReads::WithLeader {
                it.follower_reads = FollowerReads::Local;
            }
        }
        (System::Raft(it), Change::ForwardRequests) => it.apps = Some(it.apps.take().unwrap_or_default()),
        (System::Backup(it), Change::Fencing(on)) => it.fencing = *on,
        // Kafka can't wait for a number of followers: it has acks=all or acks=1.
        (System::Backup(it), Change::Synchronous(true))
            if it.options.terminology == Terminology::Kafka && it.has_failover() =>
        {
            it.semi_sync_timeout = None;
            it.in_sync_within.get_or_insert(KAFKA_REPLICA_LAG);
        }
        (System::Backup(it), Change::Synchronous(on)) => {
            let backups = (nodes - 1).saturating_sub(it.arbiters);
            it.wait_for_replica_count = if *on { (nodes / 2).min(backups) } else { 0 };
            (it.semi_sync_timeout, it.in_sync_within) = (None, None);
        }
        (System::Leaderless(it), Change::Quorums { n, r, w }) => {
            it.n = (*n).clamp(1, nodes);
            (it.r, it.w) = ((*r).clamp(1, it.n), (*w).clamp(1, it.n));
            it.causal &= it.n == nodes;
        }
        (System::Leaderless(it), Change::Conflicts(conflicts)) => {
            *it.rules.iter_mut().find(|rule| rule.key == key).map_or(&mut it.conflicts, |rule| &mut rule.conflicts) =
                *conflicts;
            it.causal &= conflicts.supports_causal_deps();
            it.one_owner &= *conflicts == Conflicts::LastWriterWins;
        }
        _ => {}
    }
}
