//! Draws the clients of a seed. All use one kind of object, so that their history can be checked; pace, contact, retries and
//! timeouts differ.

use netsplit_protocols::raft::node::RaftConfig;
use netsplit_sim::base::{NodeId, SimDuration, SimTime};
use netsplit_sim::sim::{ClientConfig, Contact, Jitter, Mix, Pace, Retry, ValueKind, Workload};

use crate::PROBE;
use crate::draws::Draws;

/// The clients' names in the log and on the page.
const CLIENT_NAMES: [&str; 4] = ["Alice", "Bob", "Carol", "Dave"];

/// Draws the clients that run random workloads. They stop two maximum election timeouts after healing at `heal_at`.
pub(super) fn draw_clients(draws: &mut Draws, nodes: u8, raft: &RaftConfig, heal_at: SimTime) -> Vec<ClientConfig> {
    let count = draws.range(1, CLIENT_NAMES.len() as u64);
    let (mix, keys) = (draw_mix(draws), draws.range(1, 3) as u32);
    // Whether retries are safe is one decision for all clients: a single one that retries unsafely makes the whole history
    // uncheckable.
    let retries_safely = draws.percent(80);
    let stop = Some(heal_at + SimDuration(2 * raft.election_timeout.max.0));
    let draw_client = |name: &&str| {
        let pace = draw_pace(draws, count);
        let contact = match draws.range(0, 9) {
            0 => Contact::Pinned(NodeId(draws.range(1, u64::from(nodes)) as u8)),
            1..=3 => Contact::Any,
            _ => Contact::Sticky,
        };
        let session = draws.percent(60);
        let retry = Retry {
            attempts: draws.range(1, 8) as u16,
            after_unknown: draws.percent(60) && (session || !retries_safely),
            backoff: draws.log_uniform(1_000, 50_000),
            growth_percent: 200,
            backoff_max: SimDuration::from_millis(400),
            jitter: draws.pick(&[Jitter::None, Jitter::Equal, Jitter::Full]),
        };
        let timeout = draws.log_uniform(20_000, 600_000);
        let start = SimTime(draws.range(0, 600_000));
        let workload = Workload { start, stop, pace, mix, keys, values: ValueKind::Int, ..Workload::default() };
        ClientConfig {
            name: (*name).to_owned(),
            contact,
            timeout,
            retry,
            session,
            workload: Some(workload),
            holder: None,
        }
    };
    CLIENT_NAMES[..count as usize].iter().map(draw_client).collect()
}

/// Draws the mix of operations. Histories of registers, lists or counters can be checked; with a mixture, only whether
/// the nodes agree.
fn draw_mix(draws: &mut Draws) -> Mix {
    let reads = draws.range(1, 3) as u32;
    let nothing = Mix { read: reads, write: 0, cas: 0, append: 0, add: 0 };
    match draws.range(0, 9) {
        0..=3 => Mix { write: 2, cas: draws.pick(&[0, 0, 1]), ..nothing },
        4..=7 => Mix { append: 2, ..nothing },
        8 => Mix { add: 2, ..nothing },
        _ => Mix { write: 1, cas: 1, append: 1, add: 1, ..nothing },
    }
}

/// Draws how fast a client invokes operations, in a closed or open loop. It is slower the more clients (`count`) there
/// are.
fn draw_pace(draws: &mut Draws, count: u64) -> Pace {
    if draws.percent(60) {
        let think = draws.log_uniform(5_000 * count, 100_000);
        return Pace::Closed { think: draws.distribution(think) };
    }
    let interval = draws.log_uniform(15_000 * count, 150_000);
    Pace::Open { interval: draws.distribution(interval) }
}

/// The client that tests progress after healing: it retries with short timeouts until it succeeds. It always writes the same
/// value, so that retries are harmless.
pub(super) fn probe_client() -> ClientConfig {
    let retry = Retry {
        attempts: u16::MAX,
        after_unknown: true,
        backoff: SimDuration::from_millis(5),
        growth_percent: 150,
        backoff_max: SimDuration::from_millis(40),
        jitter: Jitter::Equal,
    };
    let timeout = SimDuration::from_millis(60);
    ClientConfig { name: PROBE.to_owned(), timeout, retry, ..ClientConfig::default() }
}
