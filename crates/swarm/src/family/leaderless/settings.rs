//! Draws a seed's leaderless configuration and link settings.

use netsplit_protocols::leaderless::node::{
    AntiEntropy, Breaks, Conflicts, Coordinator, Detector, Fanout, KeyRule, LeaderlessConfig, ReadRepair,
};
use netsplit_sim::base::{Distribution, SimDuration};
use netsplit_sim::sim::{DiskSettings, LinkSettings};

use crate::FaultClass;
use crate::draws::{DrawTopic, Draws};

/// Draws each leaderless setting independently, with the protocol rules in `breaks` switched off. In the wipe class W
/// is at least 2, so that an acknowledged write outlives a lost disk.
pub(super) fn draw_config(draws: &mut Draws, class: FaultClass, nodes: u8, breaks: Breaks) -> LeaderlessConfig {
    let is_wipe = class == FaultClass::Wipe;
    let n = draws.range(if is_wipe { 3 } else { 1 }, u64::from(nodes.min(5))) as u8;
    let all = u64::from(n);
    let r = draws.range(1, if is_wipe { all - 1 } else { all }) as u8;
    let w = if is_wipe { draws.range(2, all - 1) } else { draws.range(1, all) } as u8;
    let anti_entropy = draws.percent(85).then(|| AntiEntropy {
        interval: draws.log_uniform(50_000, 400_000),
        bytes_per_second: draws.pick(&[2_000, 20_000, 1_000_000]),
        depth: draws.range(0, 6) as u8,
    });
    let drawn = LeaderlessConfig {
        n,
        r,
        w,
        sloppy: draws.percent(40),
        coordinator: if draws.percent(25) { Coordinator::Proxy } else { Coordinator::Replica },
        read_fanout: if draws.percent(40) { Fanout::Quorum } else { Fanout::All },
        request_timeout: draws.log_uniform(50_000, 600_000),
        conflicts: draws.pick(&[
            Conflicts::LastWriterWins,
            Conflicts::LastWriterWins,
            Conflicts::Siblings,
            Conflicts::Siblings,
            Conflicts::Union,
            Conflicts::Highest,
            Conflicts::Counter,
            Conflicts::Set,
            Conflicts::Text,
        ]),
        // The client that tests progress writes a plain value.
        rules: vec![KeyRule { key: "probe".into(), conflicts: Conflicts::LastWriterWins }],
        read_repair: draws.pick(&[ReadRepair::Off, ReadRepair::Async, ReadRepair::Blocking, ReadRepair::Blocking]),
        hinted_handoff: draws.percent(70),
        handoff_interval: draws.log_uniform(20_000, 300_000),
        hint_expiry: draws.percent(20).then(|| draws.log_uniform(100_000, 2_000_000)),
        anti_entropy,
        tombstone_grace: if draws.percent(40) {
            draws.log_uniform(50_000, 1_000_000)
        } else {
            SimDuration::from_secs(864_000)
        },
        compaction_interval: draws.log_uniform(50_000, 500_000),
        gossip_interval: draws.log_uniform(20_000, 100_000),
        detector: match draws.range(0, 3) {
            0 => Detector::Off,
            1 => Detector::PhiMilli(draws.range(1_000, 9_000) as u32),
            _ => Detector::Timeout(draws.log_uniform(200_000, 800_000)),
        },
        causal: false,
        break_it: breaks,
        hint_window: None,
        ask_first: false,
        one_owner: false,
    };
    // Linearizability needs several settings at once, which would rarely be drawn together.
    if !draws.percent(25) {
        return drawn;
    }
    LeaderlessConfig {
        sloppy: false,
        conflicts: Conflicts::LastWriterWins,
        read_repair: ReadRepair::Blocking,
        r: drawn.r.max(drawn.n + 1 - drawn.w),
        tombstone_grace: SimDuration::from_secs(864_000),
        ..drawn
    }
}

/// Turns on causal consistency for one seed in four, if the conflict rule allows it. Every node is then a replica of
/// every key, and the tombstone grace period outlasts the run, since replicas do not wait for dependencies older than
/// that.
pub(super) fn maybe_enable_causal(
    class: FaultClass,
    seed: u32,
    nodes: u8,
    config: LeaderlessConfig,
) -> LeaderlessConfig {
    let has_order = !matches!(config.conflicts, Conflicts::Counter | Conflicts::Set | Conflicts::Text);
    if !has_order || !Draws::new(class, seed, DrawTopic::Causal).percent(25) {
        return config;
    }
    LeaderlessConfig { causal: true, n: nodes, tombstone_grace: SimDuration::from_secs(864_000), ..config }
}

/// Turns on timestamp queries before writes for half of the seeds where that can make a difference.
pub(super) fn maybe_enable_timestamp_query(class: FaultClass, seed: u32, config: LeaderlessConfig) -> LeaderlessConfig {
    let is_possible = config.conflicts == Conflicts::LastWriterWins && !config.causal;
    let ask_first = is_possible && Draws::new(class, seed, DrawTopic::Timestamps).percent(50);
    LeaderlessConfig { ask_first, ..config }
}

/// Gives each key an owner, the only node that takes its writes, for half of the seeds where that is possible. Not
/// where the owner may be gone permanently, since no node takes its place.
pub(super) fn maybe_enable_owners(class: FaultClass, seed: u32, config: LeaderlessConfig) -> LeaderlessConfig {
    let is_possible = config.conflicts == Conflicts::LastWriterWins && !config.causal && !config.ask_first;
    let is_there = class != FaultClass::Wipe || super::draw_restart_after_wipe(class, seed).is_some();
    let one_owner = is_possible && is_there && Draws::new(class, seed, DrawTopic::Owners).percent(50);
    LeaderlessConfig { one_owner, ..config }
}

/// For one seed in four, sets W = N with strict quorums. Only where every node is up in the end, since no write would
/// succeed otherwise.
pub(super) fn maybe_write_to_all(class: FaultClass, seed: u32, config: LeaderlessConfig) -> LeaderlessConfig {
    let is_complete = match class {
        FaultClass::Safe => true,
        FaultClass::Wipe => super::draw_restart_after_wipe(class, seed).is_some(),
        FaultClass::Hostile => false,
    };
    if !is_complete || !Draws::new(class, seed, DrawTopic::WriteToAll).percent(25) {
        return config;
    }
    LeaderlessConfig { w: config.n, sloppy: false, ..config }
}

/// Draws the network links' settings: the default, or random delays with or without reordering.
pub(super) fn draw_link(draws: &mut Draws) -> LinkSettings {
    if draws.percent(50) {
        return LinkSettings::default();
    }
    let mean = draws.log_uniform(200, 10_000);
    let delay = Distribution::Exponential { min: SimDuration(50), mean: SimDuration(mean.0 + 50) };
    LinkSettings { delay, loss_ppm: 0, duplicate_ppm: 0, reorder: draws.percent(50) }
}

/// A stress profile of frequent crashes and slow disks. A reply sent before its write is durable does harm only if the
/// node crashes in between and is soon back, which is rare otherwise.
pub(super) struct CrashStress {
    /// How long disks take.
    pub(super) disk: DiskSettings,
    /// The time from one fault to the next. Nearly all faults are crashes.
    pub(super) every: Distribution,
    /// How long each lasts.
    pub(super) lasts: Distribution,
    /// The conflict rule.
    pub(super) conflicts: Conflicts,
}

/// Draws a crash stress profile for one seed in five.
pub(super) fn draw_crash_stress(class: FaultClass, seed: u32) -> Option<CrashStress> {
    let mut draws = Draws::new(class, seed, DrawTopic::CrashStress);
    if !draws.percent(20) {
        return None;
    }
    let typical = draws.log_uniform(5_000, 40_000);
    let sync = draws.distribution(typical);
    let mut mean = |min, max| Distribution::Exponential {
        min: SimDuration(min),
        mean: draws.duration(SimDuration(min), SimDuration(max)),
    };
    let (every, lasts) = (mean(10_000, 150_000), mean(2_000, 60_000));
    let conflicts = draws.pick(&[
        Conflicts::Siblings,
        Conflicts::Siblings,
        Conflicts::Counter,
        Conflicts::Set,
        Conflicts::LastWriterWins,
    ]);
    Some(CrashStress { disk: DiskSettings { sync }, every, lasts, conflicts })
}
