//! Whether a scenario's settings are CP, AP or neither, and why. This is stricter than the PACELC class, which has no
//! "neither": CP needs linearizability, and AP needs two sides that both serve reads and writes, and merge afterwards.

use netsplit_protocols::backup::node::{ReadRouting, Terminology};
use netsplit_protocols::leaderless::node::{Conflicts, LeaderlessConfig};
use netsplit_protocols::raft::node::ReadPath;
use netsplit_session::lesson::{BackupSettings, ReadFreshness, Scenario, System};
use netsplit_session::session::Session;
use netsplit_sim::protocol::{Class, OnPartition, Otherwise};
use netsplit_sim::sim::{Command, NodeStatus};

use crate::settings::spans_the_globe;

/// A position of the CP | AP | PACELC switch.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mode {
    Cp,
    Ap,
    /// The cluster spans the globe, so that latency matters too.
    Pacelc,
}

/// What a cluster keeps up during a partition.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cap {
    /// CP or AP; `None` if it is neither.
    pub mode: Option<Mode>,
    /// The verdict, if the switch alone would mislead: "CP for writes." Otherwise empty.
    pub qualifier: &'static str,
    pub explanation: &'static str,
}

/// What the promise of CP or AP relies on, and the user has taken away.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BrokenAssumption {
    Disks,
    Clocks,
    /// A key's only replica orders its writes by a clock, which has been set back.
    RisingTimestamps,
    /// An available system has a node that is down or paused, and that may be all of a side.
    RunningNodes,
}

impl BrokenAssumption {
    /// The first that the commands before the playback position have broken.
    #[must_use]
    pub fn of(session: &Session) -> Option<Self> {
        let uses_clocks = matches!(session.scenario().system, System::Clocked(_));
        let has_one_clock = matches!(&session.scenario().system, System::Leaderless(it)
            if it.n == 1 && it.conflicts == Conflicts::LastWriterWins && !it.ask_first && !it.one_owner);
        let broken =
            session.active_branch().commands()[..session.applied()].iter().find_map(|(_, action)| {
                match action.command()? {
                    Command::Wipe(_) => Some(Self::Disks),
                    Command::StepWall { .. } | Command::SetDrift { .. } if uses_clocks => Some(Self::Clocks),
                    Command::StepWall { by_us: ..0, .. } if has_one_clock => Some(Self::RisingTimestamps),
                    Command::SetDrift { .. } if has_lease(&session.scenario().system) => Some(Self::Clocks),
                    _ => None,
                }
            });
        let cluster = session.cluster();
        let has_stopped_node = cluster.nodes().into_iter().any(|node| cluster.status(node) != Some(NodeStatus::Up));
        broken.or_else(|| {
            (has_stopped_node && cap(session.scenario()).mode == Some(Mode::Ap)).then_some(Self::RunningNodes)
        })
    }
}

/// Whether a leader serves reads on the strength of a lease, which a slow clock can outlast.
fn has_lease(system: &System) -> bool {
    match system {
        System::Backup(config) => config.fencing && config.has_failover(),
        System::Clocked(_) => true,
        System::Other(_) => read_freshness(system) == Some(ReadFreshness::UnderLease),
        _ => system.as_raft().is_some_and(|config| config.reads == ReadPath::Lease),
    }
}

fn read_freshness(system: &System) -> Option<ReadFreshness> {
    system.capabilities().replicated_log().filter(|_| system.is_consensus()).map(|it| it.reads)
}

const EVERY_SIDE: &str = "In a partition, every side answers, so replicas diverge and have to merge later.";
const SIDES_WITH_REPLICAS: &str = "Every side with enough replicas answers, so they diverge and have to merge later.";
const ADDS_ARE_NOT_ATOMIC: &str =
    "Reads and writes are linearizable. An add is one of each, so concurrent adds can be lost.";

impl Cap {
    const MAJORITY: Self = Self::cp("No read is stale or goes back in time, even if some clients get no answer.");
    const LEASE: Self = Self::cp("No read is stale or goes back in time, provided that clocks are accurate.");
    const STALE_READS: Self = Self::cp_for_writes("At most one side acknowledges writes, but reads can be stale.");

    const fn cp(explanation: &'static str) -> Self {
        Self { mode: Some(Mode::Cp), qualifier: "", explanation }
    }

    /// The explanation, unless the user has broken an assumption that its promise depends on.
    #[must_use]
    pub fn explanation_despite(self, broken: Option<BrokenAssumption>) -> &'static str {
        if self.explanation == EVERY_SIDE
            && matches!(broken, Some(BrokenAssumption::Disks | BrokenAssumption::RunningNodes))
        {
            return SIDES_WITH_REPLICAS;
        }
        match broken.filter(|_| self.mode == Some(Mode::Cp) && self.qualifier.is_empty()) {
            Some(BrokenAssumption::Disks) => {
                "No read is stale as long as nodes keep their disks, but not all of them have."
            }
            Some(BrokenAssumption::Clocks) => "No read is stale as long as all clocks stay within their bound.",
            Some(BrokenAssumption::RisingTimestamps) => {
                "Consistent only until the replica’s clock goes back. Then LWW can drop new writes."
            }
            Some(BrokenAssumption::RunningNodes) | None => self.explanation,
        }
    }

    /// The qualifier and the sentence for settings that keep less than their PACELC class seems to promise.
    pub(super) fn caveat(self, class: Class, broken: Option<BrokenAssumption>) -> Option<(&'static str, &'static str)> {
        let explanation = self.explanation_despite(broken);
        match (class.when_cut, self.mode) {
            (_, Some(Mode::Ap)) => None,
            (OnPartition::Answer, _) => {
                Some(("", "Here, PA means giving up consistency. A minority may still get no answer."))
            }
            (_, None) => Some(("", explanation)),
            _ if !self.qualifier.is_empty() => Some(("PC for writes.", explanation)),
            _ => (broken.is_some() || explanation == ADDS_ARE_NOT_ATOMIC).then_some(("", explanation)),
        }
    }

    /// A CP classification that is qualified as holding only for writes.
    const fn cp_for_writes(explanation: &'static str) -> Self {
        Self { mode: Some(Mode::Cp), qualifier: "CP for writes.", explanation }
    }

    const fn ap(explanation: &'static str) -> Self {
        Self { mode: Some(Mode::Ap), qualifier: "", explanation }
    }

    /// The classification of settings that are neither CP nor AP.
    const fn neither(explanation: &'static str) -> Self {
        Self { mode: None, qualifier: "Neither CP nor AP.", explanation }
    }

    /// The verdict in a few words, for embeds.
    #[must_use]
    pub fn summary(self) -> &'static str {
        match self.mode {
            _ if !self.qualifier.is_empty() => self.qualifier.trim_end_matches('.'),
            Some(Mode::Ap) => "Available during a partition",
            _ => "Consistent during a partition",
        }
    }
}

/// Where the page's CP | AP | PACELC switch stands for a scenario. `None` if its settings are none of the three.
#[must_use]
pub fn switch_position(scenario: &Scenario) -> Option<Mode> {
    if spans_the_globe(scenario) { Some(Mode::Pacelc) } else { cap(scenario).mode }
}

/// Whether a scenario's settings are CP, AP or neither.
#[must_use]
pub fn cap(scenario: &Scenario) -> Cap {
    let nodes = scenario.world.nodes;
    match (&scenario.system, scenario.system.class(nodes)) {
        _ if nodes < 2 => Cap::neither("A single node has no replicas to be partitioned from."),
        (system, _) if !system.switched_off().is_empty() => {
            Cap::neither("A rule is switched off, so the usual guarantees may not hold.")
        }
        (system @ System::Other(_), _) if let Some(reads) = read_freshness(system) => match reads {
            ReadFreshness::Linearizable => Cap::MAJORITY,
            ReadFreshness::UnderLease => Cap::LEASE,
            ReadFreshness::MayBeStale(_) => Cap::STALE_READS,
        },
        (System::Other(_), None) => Cap::neither("This protocol isn’t a general data store, so it has no class."),
        (System::Other(_), Some(class)) => match class.when_cut {
            OnPartition::Refuse => Cap::cp("During a partition, requests may wait or fail."),
            OnPartition::Answer => Cap::ap("During a partition, replicas answer on their own."),
        },
        (System::Redlock(_), _) | (_, None) => {
            Cap::neither("A lock needs a majority, and is only as safe as the clocks.")
        }
        (System::Backup(config), _) => backup_cap(config, nodes),
        (System::Leaderless(config), Some(class)) => leaderless_cap(config, scenario, class),
        (system, Some(Class { otherwise: Otherwise::Wait, .. })) if has_lease(system) => Cap::LEASE,
        (_, Some(Class { otherwise: Otherwise::Wait, .. })) => Cap::MAJORITY,
        (_, Some(_)) => Cap::STALE_READS,
    }
}

/// The CAP classification of primary/backup replication on `nodes` nodes, which is never AP.
fn backup_cap(config: &BackupSettings, nodes: u8) -> Cap {
    let is_unfenced = config.has_failover() && !config.fencing;
    if !config.preserves_acked_writes(nodes) {
        return Cap::neither(cause_of_lost_writes(config));
    }
    if config.reads != ReadRouting::Primary && (config.wait_for_replica_count > 0 || config.has_in_sync_set()) {
        Cap::cp_for_writes("A read from a backup can be stale, or see an uncommitted write.")
    } else if config.reads != ReadRouting::Primary {
        Cap::STALE_READS
    } else if is_unfenced {
        Cap::cp_for_writes("At most one side commits, but an old primary’s reads can be stale.")
    } else if config.shows_unconfirmed {
        Cap::cp_for_writes("At most one side commits, but reads can see uncommitted data.")
    } else if config.has_failover() {
        Cap::LEASE
    } else {
        Cap::cp("In a partition, at most one primary answers, so no client ever reads stale data.")
    }
}

/// Why primary/backup replication can lose acknowledged writes. For a real database, that is how it replicates, whether or
/// not it fences.
fn cause_of_lost_writes(config: &BackupSettings) -> &'static str {
    let is_asynchronous = config.wait_for_replica_count == 0 && !config.has_in_sync_set();
    match config.options.terminology {
        _ if !config.has_failover() => "Only the primary takes writes, and a restart erases them.",
        Terminology::General if !config.fencing => "Failover without fencing isn’t consistent, and it can’t merge.",
        Terminology::Kafka if is_asynchronous => "With acks=1, a failover loses records that only the leader had.",
        Terminology::Redis if is_asynchronous => "Replication is asynchronous, so a failover can lose writes.",
        _ if !is_asynchronous && config.semi_sync_timeout.is_some() => {
            "After a timeout, replication turns asynchronous, so writes can be lost."
        }
        _ => "A failover can discard writes that the old primary acknowledged.",
    }
}

/// The CAP classification of leaderless replication in a scenario, given the PACELC `class` of its settings.
fn leaderless_cap(config: &LeaderlessConfig, scenario: &Scenario, class: Class) -> Cap {
    let nodes = scenario.world.nodes;
    let has_fallbacks = config.sloppy && config.n < nodes;
    let both_sides_read = 2 * config.r <= nodes && (has_fallbacks || 2 * config.r <= config.n);
    if class.when_cut == OnPartition::Answer && both_sides_read {
        // Only a CRDT can add to the counter on a node that doesn't hold it.
        let fallbacks_write = has_fallbacks && (scenario.counter.is_none() || config.conflicts == Conflicts::Counter);
        Cap::ap(if config.r.max(config.w) == 1 && (fallbacks_write || config.n == nodes) {
            EVERY_SIDE
        } else {
            SIDES_WITH_REPLICAS
        })
    } else if (config.is_linearizable() || config.n == 1 && scenario.counter.is_some()) && !has_fallbacks {
        Cap::cp(match scenario.counter {
            // A key's only coordinator applies one add after the other.
            Some(_) if !config.one_owner && config.n > 1 => ADDS_ARE_NOT_ATOMIC,
            _ => "In a partition, a request needs a quorum, so no client ever reads stale data.",
        })
    } else if config.one_owner && config.quorums_overlap() && !has_fallbacks {
        Cap::cp_for_writes("Only the owner takes writes, but a read can see one that isn’t acknowledged.")
    } else if config.one_owner {
        Cap::STALE_READS
    } else if config.quorums_overlap() && !has_fallbacks {
        Cap::neither("R + W > N makes quorums overlap, but that isn’t linearizability.")
    } else {
        Cap::neither("R or W is too high for a minority of the replicas, yet reads can be stale.")
    }
}
