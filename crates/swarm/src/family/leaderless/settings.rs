//! Draws the settings of a seed's replicas, and those of its links.

use netsplit_protocols::leaderless::node::{
    AntiEntropy, Breaks, Conflicts, Coordinator, Detector, Fanout, KeyRule, LeaderlessConfig, ReadRepair,
};
use netsplit_sim::base::{Distribution, SimDuration};
use netsplit_sim::sim::{DiskSettings, LinkSettings};

use crate::Class;
use crate::draws::{Draws, Topic};

/// Draws each setting independently. In the class of wiped disks W is at least 2, so that an acknowledged write outlives a lost
/// disk.
pub(super) fn leaderless(draws: &mut Draws, class: Class, nodes: u8, breaks: Breaks) -> LeaderlessConfig {
    let is_wipe = class == Class::Wipe;
    let n = draws.range(if is_wipe { 3 } else { 1 }, u64::from(nodes.min(5))) as u8;
    let all = u64::from(n);
    let r = draws.range(1, if is_wipe { all - 1 } else { all }) as u8;
    let w = if is_wipe { draws.range(2, all - 1) } else { draws.range(1, all) } as u8;
    let anti_entropy = draws.percent(85).then(|| AntiEntropy {
        interval: draws.any_size(50_000, 400_000),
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
        request_timeout: draws.any_size(50_000, 600_000),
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
        handoff_interval: draws.any_size(20_000, 300_000),
        hint_expiry: draws.percent(20).then(|| draws.any_size(100_000, 2_000_000)),
        anti_entropy,
        tombstone_grace: if draws.percent(40) {
            draws.any_size(50_000, 1_000_000)
        } else {
            SimDuration::from_secs(864_000)
        },
        compaction_interval: draws.any_size(50_000, 500_000),
        gossip_interval: draws.any_size(20_000, 100_000),
        detector: match draws.range(0, 3) {
            0 => Detector::Off,
            1 => Detector::PhiMilli(draws.range(1_000, 9_000) as u32),
            _ => Detector::Timeout(draws.any_size(200_000, 800_000)),
        },
        causal: false,
        break_it: breaks,
        hint_window: None,
        ask_first: false,
        one_owner: false,
    };
    // Linearizability takes several settings at once, which would seldom be drawn together.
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

/// Turns on causal order in one seed of four, if the conflict rule allows it. Then every node is a replica of every key, and the
/// grace period of tombstones outlasts the run, since replicas do not wait for dependencies that are older than that.
pub(super) fn causal(class: Class, seed: u32, nodes: u8, config: LeaderlessConfig) -> LeaderlessConfig {
    let has_order = !matches!(config.conflicts, Conflicts::Counter | Conflicts::Set | Conflicts::Text);
    if !has_order || !Draws::new(class, seed, Topic::Causal).percent(25) {
        return config;
    }
    LeaderlessConfig { causal: true, n: nodes, tombstone_grace: SimDuration::from_secs(864_000), ..config }
}

/// Lets writes ask first in half of the seeds where that can make a difference.
pub(super) fn stamps(class: Class, seed: u32, config: LeaderlessConfig) -> LeaderlessConfig {
    let is_possible = config.conflicts == Conflicts::LastWriterWins && !config.causal;
    let ask_first = is_possible && Draws::new(class, seed, Topic::Stamps).percent(50);
    LeaderlessConfig { ask_first, ..config }
}

/// Gives each key an owner in half of the seeds where that is possible. Not where the owner may be gone for good, as nobody takes its
/// place.
pub(super) fn owners(class: Class, seed: u32, config: LeaderlessConfig) -> LeaderlessConfig {
    let is_possible = config.conflicts == Conflicts::LastWriterWins && !config.causal && !config.ask_first;
    let is_there = class != Class::Wipe || super::returns(class, seed).is_some();
    let one_owner = is_possible && is_there && Draws::new(class, seed, Topic::Owners).percent(50);
    LeaderlessConfig { one_owner, ..config }
}

/// In one seed of four, all copies of a write must confirm it, and no other node may stand in for one. Only where every server is
/// up in the end, since no write would succeed otherwise.
pub(super) fn all_copies(class: Class, seed: u32, config: LeaderlessConfig) -> LeaderlessConfig {
    let is_complete = match class {
        Class::Safe => true,
        Class::Wipe => super::returns(class, seed).is_some(),
        Class::Hostile => false,
    };
    if !is_complete || !Draws::new(class, seed, Topic::AllCopies).percent(25) {
        return config;
    }
    LeaderlessConfig { w: config.n, sloppy: false, ..config }
}

/// The default links, or random delays with or without reordering.
pub(super) fn link(draws: &mut Draws) -> LinkSettings {
    if draws.percent(50) {
        return LinkSettings::default();
    }
    let mean = draws.any_size(200, 10_000);
    let delay = Distribution::Exponential { min: SimDuration(50), mean: SimDuration(mean.0 + 50) };
    LinkSettings { delay, loss_ppm: 0, duplicate_ppm: 0, reorder: draws.percent(50) }
}

/// Frequent crashes while disks are slow. A reply that is sent before its write is durable does harm only if the node crashes
/// between the two and is soon back, which is rare otherwise.
pub(super) struct Wear {
    /// How long disks take.
    pub(super) disk: DiskSettings,
    /// The time from one fault to the next. Nearly all faults are crashes.
    pub(super) every: Distribution,
    /// How long each lasts.
    pub(super) lasts: Distribution,
    /// The conflict rule.
    pub(super) conflicts: Conflicts,
}

/// Applies to one seed of five.
pub(super) fn wear(class: Class, seed: u32) -> Option<Wear> {
    let mut draws = Draws::new(class, seed, Topic::Wear);
    if !draws.percent(20) {
        return None;
    }
    let typical = draws.any_size(5_000, 40_000);
    let sync = draws.lengths(typical);
    let mut mean = |min, max| Distribution::Exponential {
        min: SimDuration(min),
        mean: draws.length(SimDuration(min), SimDuration(max)),
    };
    let (every, lasts) = (mean(10_000, 150_000), mean(2_000, 60_000));
    let conflicts = draws.pick(&[
        Conflicts::Siblings,
        Conflicts::Siblings,
        Conflicts::Counter,
        Conflicts::Set,
        Conflicts::LastWriterWins,
    ]);
    Some(Wear { disk: DiskSettings { sync }, every, lasts, conflicts })
}
