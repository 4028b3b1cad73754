//! A lock on the stage: who believes that they hold it and for how long, whom the service takes for its holder, and what the storage beside it
//! has taken. Knows no family: each says whose the lock is (`Pictured::lock`).

mod storage;
pub(crate) mod wording;

pub use storage::{LastSave, StorageFrame};
pub(crate) use storage::{storage_frame, storage_sheet};

use netsplit_session::with_world;
use netsplit_sim::base::{ClientId, NodeId, SimDuration, SimTime};
use netsplit_sim::protocol::{Key, LockTerms};
use netsplit_sim::sim::{ClientView, World};

use crate::Pictured;
use crate::chronicle::OperationBar;
use crate::describe::{Names, list};
use crate::playback::Playback;
use crate::stage::{Hue, Item, SeenBy, Shown, StageFrame};

/// Whose a lock is, as its service knows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Kept {
    pub(crate) holder: ClientId,
    pub(crate) token: u64,
    /// None while no leader counts.
    pub(crate) left: Option<SimDuration>,
}

/// A lock at one moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LockFrame {
    pub terms: LockTerms,
    pub holders: Vec<HolderFrame>,
    /// What the service says; none for a party that cannot know.
    pub service: Option<Service>,
    pub storage: Option<StorageFrame>,
}

/// Somebody who wants the lock.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HolderFrame {
    pub client: ClientId,
    pub name: String,
    pub is_asleep: bool,
    /// The token and the lease on their own clock, if they believe that they hold the lock.
    pub believes: Option<(u64, Countdown)>,
    /// Whether the service no longer takes them for the holder.
    pub is_mistaken: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Service {
    Free,
    Held {
        holder: ClientId,
        name: String,
        token: u64,
        /// None while no leader counts.
        lease: Option<Countdown>,
    },
}

/// How long a lease still runs on somebody's clock.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Countdown {
    /// It ends at this true time.
    Runs(SimTime),
    /// The clock stands, with so much left.
    Stands(SimDuration),
}

impl Countdown {
    #[must_use]
    pub fn left(self, now: SimTime) -> SimDuration {
        match self {
            Self::Runs(ends) => ends.max(now).since(now),
            Self::Stands(left) => left,
        }
    }
}

/// Under a lock people compete, and not values: each keeps a colour.
#[must_use]
pub fn hue(client: ClientId) -> Hue {
    [Hue::First, Hue::Second, Hue::Third].get(client.slot()).copied().unwrap_or(Hue::Further)
}

impl LockFrame {
    /// The lock at the cursor; none in a run in which nobody wants one.
    #[must_use]
    pub fn of(playback: &Playback, seen_by: SeenBy) -> Option<Self> {
        with_world!(playback.session().cluster(), world => Self::of_world(world, playback, seen_by))
    }

    fn of_world<P: Pictured>(world: &World<P>, playback: &Playback, seen_by: SeenBy) -> Option<Self> {
        let (terms, now, names) = (P::locks(world.protocol())?, world.now().time, Names::new(world.config()));
        let lock = named(playback, false)?;
        let kept = P::lock(world, &lock);
        let sees_all = seen_by == SeenBy::Observer;
        let has_asked = |client| asked(playback).any(|bar| bar.client == client);
        let wants = |(id, it): &(ClientId, ClientView<'_>)| {
            seen_by.is_at((*id).into()) && (it.config.holder.is_some() || has_asked(*id))
        };
        let holder = |(client, it): (ClientId, ClientView<'_>)| {
            let own = it.clock.read(now);
            let believes = it.tenure.filter(|tenure| tenure.lock == lock).map(|tenure| {
                let left = tenure.until.max(own).since(own);
                (
                    tenure.token,
                    if it.clock.stands() || left.is_zero() {
                        Countdown::Stands(left)
                    } else {
                        Countdown::Runs(now + left)
                    },
                )
            });
            let is_mistaken = sees_all && believes.is_some() && kept.is_none_or(|kept| kept.holder != client);
            HolderFrame { client, name: names.client(client), is_asleep: it.is_asleep, believes, is_mistaken }
        };
        let service = kept.map_or(Service::Free, |Kept { holder, token, left }| Service::Held {
            holder,
            name: names.client(holder),
            token,
            lease: left.map(|left| Countdown::Runs(now + left)),
        });
        let storage = world.storage().filter(|node| seen_by.is_at((*node).into()));
        Some(Self {
            terms,
            holders: world.clients().filter(wants).map(holder).collect(),
            service: sees_all.then_some(service),
            storage: storage.map(|node| StorageFrame::of(world, node, playback)),
        })
    }

    /// Whether two nodes ever send each other anything. A storage talks to no server, and Redlock's servers to nobody.
    #[must_use]
    pub fn talk(&self, one: NodeId, other: NodeId) -> bool {
        !self.terms.are_independent && self.storage.as_ref().is_none_or(|storage| ![one, other].contains(&storage.node))
    }

    /// The sentence for two who believe, if there are two.
    #[must_use]
    pub fn rivalry(&self) -> Option<String> {
        let names: Vec<&str> =
            self.holders.iter().filter(|it| it.believes.is_some()).map(|it| it.name.as_str()).collect();
        let all = if names.len() == 2 { "both" } else { "all" };
        (names.len() > 1).then(|| format!("{} {all} believe that they hold the lock.", list(&names)))
    }
}

/// The requests about locks and files before the cursor, the last first.
fn asked(playback: &Playback) -> impl Iterator<Item = &OperationBar> {
    let all = playback.chronicle().operations();
    let before = all[..all.partition_point(|bar| bar.record.0 < playback.seen())].iter().rev().take(RECENT);
    before.filter(|bar| bar.operation.update.lock().is_some())
}

/// How many of the latest requests are searched.
const RECENT: usize = 256;

/// The lock or the file that the run is about: the one that was last asked for, else that of the first holder.
fn named(playback: &Playback, is_file: bool) -> Option<Key> {
    let last =
        asked(playback).find(|bar| bar.operation.update.is_save() == is_file).map(|bar| bar.operation.key.clone());
    let mut holders = playback.session().scenario().world.clients.iter().filter_map(|client| client.holder.as_ref());
    last.or_else(|| holders.find_map(|it| if is_file { it.file.clone() } else { Some(it.lock.clone()) }))
}

/// Shows on each server whose token it has for the lock, and on the storage whose it has for the file.
pub(crate) fn show_tokens(frame: &mut StageFrame, playback: &Playback) {
    use netsplit_check::Facts;
    let Some(lock) = &frame.lock else { return };
    let (cluster, keys) = (playback.session().cluster(), [named(playback, false), named(playback, true)]);
    for node in frame.nodes.iter_mut().filter(|node| !node.is_dim) {
        let values = keys.iter().flatten().find_map(|key| cluster.values(node.id, key).filter(|it| !it.is_empty()));
        let token = values.as_deref().and_then(netsplit_sim::protocol::locks::token_in);
        let saved =
            lock.storage.as_ref().filter(|it| it.node == node.id).and_then(|it| it.holds).map(|it| it.by.client);
        let hue = saved.or_else(|| owner(playback, token?)).map_or(Hue::Calm, hue);
        let items = token.map(|token| Item { text: token.to_string(), hue, ..Item::default() }).into_iter().collect();
        node.shown = Shown { hue, items, is_confirmed: true, ..Shown::default() };
    }
    for person in &mut frame.people {
        person.hue = hue(person.client);
    }
}

/// Who has got a token, once somebody knows.
fn owner(playback: &Playback, token: u64) -> Option<ClientId> {
    let has_got = |bar: &&OperationBar| wording::granted(bar, playback.seen()) == Some(token);
    asked(playback).find(has_got).map(|bar| bar.client)
}
