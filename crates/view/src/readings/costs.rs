//! What requests cost those who make them: how long each kind of request takes, how far reads are behind, how many requests are
//! refused, and how many get no answer. For everybody, and for each region or person. Owns what each figure means; the command
//! line shows the same ones.

mod account;
mod measure;
mod tally;
mod whole;

pub use account::Account;
pub use measure::{Measure, weigh};
pub(super) use tally::Tally;

use netsplit_session::lesson::region;
use netsplit_sim::base::{ClientId, SimDuration};
use netsplit_sim::sim::WorldConfig;

use super::spread::Spread;
use crate::describe::Names;

/// The costs of a run's requests.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Costs {
    pub all: Cost,
    /// By region, in the order of the clients, if they are in several; else by client. Empty if there is one only, or too many
    /// to be read.
    pub parts: Vec<Cost>,
    /// Whether the parts are regions.
    pub by_region: bool,
}

/// The costs of some requests.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Cost {
    /// The region or client that made them.
    pub whose: String,
    /// How long writes took, and everything else that changes data.
    ///
    /// From the invocation until the client was answered or gave up. A pending request counts with its present age, so that
    /// waiting is not hidden. A refused one does not count: a quick no would make writes look quick.
    pub write: Spread,
    /// How long reads took, counted in the same way.
    pub read: Spread,
    pub stale: Stale,
    /// How many requests have ended.
    pub ended: usize,
    /// How many of them were refused: definitely not done.
    pub refused: usize,
    /// How many of them have an unknown outcome: the client gave up.
    pub unknown: usize,
    /// How many requests are pending.
    pub waiting: usize,
}

/// How stale the answered reads of registers were.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Stale {
    /// How many there were, stale or not.
    pub reads: usize,
    /// How far behind the stale ones were: see [`super::Missed::newest`].
    pub behind: Spread,
    /// For how long at most such a value had been out of date: see [`super::Missed::first`].
    pub out_of_date: Option<SimDuration>,
}

/// The most clients with a line of their own.
const CLIENTS: usize = 4;

impl Costs {
    /// The costs from an account for each client, in their order.
    #[must_use]
    pub fn of(config: &WorldConfig, accounts: &[Account]) -> Self {
        let sum = |whose: String, clients: &[usize]| {
            let own = clients.iter().filter_map(|&client| accounts.get(client));
            own.fold(Account::default(), |sum, own| sum.with(own)).cost(whose)
        };
        let everybody: Vec<usize> = (0..config.clients.len()).collect();
        let all = sum(String::new(), &everybody);
        let regions = by_region(config);
        if regions.len() > 1 {
            let parts = regions.into_iter().map(|(name, clients)| sum(name, &clients)).collect();
            return Self { all, parts, by_region: true };
        }
        if !(2..=CLIENTS).contains(&everybody.len()) {
            return Self { all, parts: Vec::new(), by_region: false };
        }
        let names = Names::new(config);
        let parts = everybody.iter().map(|&at| sum(names.client(ClientId(at as u8)), &[at])).collect();
        Self { all, parts, by_region: false }
    }
}

/// The clients of each region, by name. Empty if some client is in none.
fn by_region(config: &WorldConfig) -> Vec<(String, Vec<usize>)> {
    let mut all: Vec<(String, Vec<usize>)> = Vec::new();
    for at in 0..config.clients.len() {
        let own = config.regions.iter().find(|(end, _)| *end == ClientId(at as u8).into());
        let Some((_, id)) = own else { return Vec::new() };
        let name = region(id).map_or(id.as_str(), |region| region.name);
        match all.iter_mut().find(|(known, _)| known == name) {
            Some((_, clients)) => clients.push(at),
            None => all.push((name.to_owned(), vec![at])),
        }
    }
    all
}
