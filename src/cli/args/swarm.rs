//! The arguments of `netsplit swarm`.

use std::num::NonZeroUsize;
use std::path::PathBuf;

use clap::{Args, ValueEnum};
use netsplit_swarm::FaultClass;

use crate::Failure;

#[derive(Debug, Args)]
#[command(
    after_help = "Exit codes: 0 no seed failed, 1 some did, 2 bad input, 130 Ctrl-C (what was found so far is printed)."
)]
pub(crate) struct SwarmArguments {
    /// Which faults may be drawn; can be repeated, and defaults to all three
    #[arg(long, value_enum, value_name = "CLASS")]
    pub(crate) class: Vec<FaultClassArg>,
    /// Run the seeds from 1 to N in each class
    #[arg(long, value_name = "N", default_value_t = 2_000, conflicts_with_all = ["seed", "from", "count"])]
    pub(crate) seeds: u32,
    /// Run this seed alone
    #[arg(long, value_name = "N", conflicts_with_all = ["from", "count", "shard"])]
    pub(crate) seed: Option<u32>,
    /// The first seed
    #[arg(long, value_name = "A", requires = "count")]
    pub(crate) from: Option<u32>,
    /// How many seeds in each class
    #[arg(long, value_name = "N", requires = "from")]
    pub(crate) count: Option<u32>,
    /// Run only the i-th of n equal parts, such as 3/8
    #[arg(long, value_name = "I/N", value_parser = shard)]
    pub(crate) shard: Option<Shard>,
    /// How many threads; by default, as many as the machine has. Results don't depend on it
    #[arg(long, value_name = "N")]
    pub(crate) threads: Option<NonZeroUsize>,
    /// Print one JSON object
    #[arg(long)]
    pub(crate) json: bool,
    /// Print the fingerprint of each seed's run as well
    #[arg(long)]
    pub(crate) each: bool,
    /// Write the scenario of each failure that is shown, reduced unless that is switched off, into this folder
    #[arg(long, value_name = "DIR")]
    pub(crate) write: Option<PathBuf>,
    /// Do not look for smaller scenarios that fail in the same way
    #[arg(long)]
    pub(crate) no_reduce: bool,
    /// Switch a rule of the protocol off in every seed, to check that the tests catch it; may be given more than once
    #[arg(long = "break", value_name = "RULE")]
    pub(crate) breaks: Vec<String>,
    /// What to test: a protocol's key in scenario files (`raft`, `leaderless`, `backup`, `redlock`, `paxos`, …), `locks` (on
    /// Raft), `resharding`, `two-phase-commit` or `saga` with settings that each seed draws, or a database that
    /// `netsplit systems` names or a .toml file of yours describes, with its own
    #[arg(long, value_name = "SYSTEM", default_value = "raft", conflicts_with = "replay")]
    pub(crate) system: String,
    /// The same as --system leaderless
    #[arg(long, conflicts_with_all = ["replay", "system"])]
    pub(crate) leaderless: bool,
    /// Judge a scenario that --write has written, and run no seeds
    #[arg(long, value_name = "FILE", conflicts_with_all = ["class", "seeds", "seed", "from", "count", "shard", "breaks"])]
    pub(crate) replay: Option<PathBuf>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(crate) enum FaultClassArg {
    /// All faults but wiped disks, lying disks, and clocks beyond the drift bound
    Safe,
    /// The same, and nodes whose disks are wiped and that are replaced under new names
    Wipe,
    /// Any fault; guarantees that rest on a broken assumption aren't checked
    Hostile,
}

impl From<FaultClassArg> for FaultClass {
    fn from(word: FaultClassArg) -> Self {
        match word {
            FaultClassArg::Safe => Self::Safe,
            FaultClassArg::Wipe => Self::Wipe,
            FaultClassArg::Hostile => Self::Hostile,
        }
    }
}

/// One of several equal slices of the seed range.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Shard {
    /// The zero-based index of this shard.
    pub(crate) at: u64,
    /// The total number of shards.
    pub(crate) of: u64,
}

impl Shard {
    pub(crate) const WHOLE: Self = Self { at: 0, of: 1 };

    /// How many of `total` things fall into this shard.
    pub(crate) fn count_of(self, total: u64) -> u64 {
        total.saturating_sub(self.at).div_ceil(self.of)
    }

    /// The index of this shard's `n`th thing among all of them.
    pub(crate) fn nth(self, n: u64) -> u64 {
        self.at + n * self.of
    }
}

impl SwarmArguments {
    /// The first seed, and how many there are.
    pub(crate) fn seed_range(&self) -> Result<(u32, u32), Failure> {
        let (first, count) = match (self.seed, self.from, self.count) {
            (Some(seed), ..) => (seed, 1),
            (None, Some(first), Some(count)) => (first, count),
            _ => (1, self.seeds),
        };
        if count == 0 {
            return Err(Failure::Input("error: no seeds at all: write --seeds 2000".to_owned()));
        }
        if u64::from(first) + u64::from(count) > u64::from(u32::MAX) + 1 {
            return Err(Failure::Input(format!("error: there is no seed above {}", u32::MAX)));
        }
        Ok((first, count))
    }
}

/// Parses a shard such as `3/8`.
pub(crate) fn shard(text: &str) -> Result<Shard, String> {
    let parts = text.split_once('/').and_then(|(at, of)| Some((at.parse::<u64>().ok()?, of.parse::<u64>().ok()?)));
    match parts {
        Some((at, of)) if (1..=of).contains(&at) => Ok(Shard { at: at - 1, of }),
        Some((at, of)) => Err(format!("there is no part {at} of {of}: the first is 1/{}", of.max(1))),
        None => Err(format!("`{text}` is no part: write 3/8")),
    }
}
