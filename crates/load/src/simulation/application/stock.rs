//! Where each record is kept, which one a user gets to try, and how sites that own records share them.

use netsplit_sim::base::SimTime;
use netsplit_sim::protocol::Key;

use super::Event;
use super::store::{Entry, Purpose};
use crate::application::{Application, HoldExpiry, Pick, WhenEmpty};
use crate::simulation::Simulation;
use crate::simulation::operations::Answer;
use crate::simulation::router::Location;

/// The inventory of records that users can claim: where each is stored, which seem to be taken, and who was given
/// which.
#[derive(Clone, Debug, Default)]
pub(super) struct Stock {
    /// Whether the records are divided among the sites, each of which hands out its own share.
    is_escrow: bool,
    /// Whether one leader hands out the records for all sites.
    is_shared: bool,
    /// For each site, the shard on which it believes each record to be.
    pub(super) homes: Vec<Vec<u8>>,
    /// Each record's key in the store. A record that moves gets a new key, so that it can return to a shard that has it
    /// marked as moved.
    pub(super) names: Vec<Key>,
    /// For each site that hands out records (see `keeper`), whether it believes each record to be taken.
    taken: Vec<Vec<bool>>,
    /// How many requests have checked a record because all seemed taken.
    probes: u32,
    /// For each site, how many records are moving to it.
    incoming: Vec<u32>,
    /// For each site, how many users it has served without a record.
    pub(super) overdrawn: Vec<u32>,
    /// The records that the partitioned site last reported as free.
    last_report: Vec<u32>,
    /// For each record, the users whose claims were acknowledged, in order.
    pub(super) claimants: Vec<Vec<u32>>,
    /// For each record, when its first claim was acknowledged.
    pub(super) first_claimed_at: Vec<Option<SimTime>>,
    /// For each user, how many of their claims were acknowledged.
    pub(super) charges: Vec<u32>,
}

impl Stock {
    /// An inventory in which every record is free, and the records are spread round-robin over the shards.
    pub(super) fn new(application: &Application) -> Self {
        let (records, sites) = (application.records(), application.sites.len());
        let homes: Vec<u8> = (0..records).map(|record| (record % application.shards()) as u8).collect();
        Self {
            is_escrow: application.is_escrow(),
            is_shared: application.settings.pick == Pick::Next && application.has_leaders(),
            homes: vec![homes; sites],
            names: (0..records).map(|record| record.to_string().as_str().into()).collect(),
            taken: vec![vec![false; records as usize]; sites],
            incoming: vec![0; sites],
            overdrawn: vec![0; sites],
            claimants: vec![Vec::new(); records as usize],
            first_claimed_at: vec![None; records as usize],
            charges: vec![0; application.settings.users as usize],
            ..Self::default()
        }
    }

    /// How many records there are, whether free or taken.
    pub(super) fn len(&self) -> u32 {
        self.names.len() as u32
    }

    /// The shard on which a site believes a record to be stored.
    pub(super) fn home(&self, site: u8, record: u32) -> u8 {
        self.homes[usize::from(site)][record as usize]
    }

    /// The index into `taken` of whoever hands a record out to the users of a site: the site that owns it, 0 for a
    /// leader that serves all sites, or else the site itself.
    fn keeper(&self, site: u8, record: u32) -> usize {
        usize::from(match (self.is_escrow, self.is_shared) {
            (true, _) => self.home(site, record),
            (_, true) => 0,
            _ => site,
        })
    }

    /// Marks a record as taken or free in the list from which `site` is offered records. The store isn't changed.
    pub(super) fn set_taken(&mut self, site: u8, record: u32, is_taken: bool) {
        let keeper = self.keeper(site, record);
        self.taken[keeper][record as usize] = is_taken;
    }

    /// Marks a record as free at every site, so that it is offered to users again. The store isn't changed.
    pub(super) fn release(&mut self, record: u32) {
        self.taken.iter_mut().for_each(|taken| taken[record as usize] = false);
    }

    /// The records that a site believes to be free, in ascending order. The store may disagree.
    fn seemingly_free(&self, site: u8) -> impl Iterator<Item = u32> {
        (0..self.len()).filter(move |record| !self.taken[self.keeper(site, *record)][*record as usize])
    }

    /// The records on one shard that a site believes to be free, in ascending order.
    fn free_at(&self, site: u8, shard: u8) -> impl Iterator<Item = u32> {
        self.seemingly_free(site).filter(move |record| self.home(site, *record) == shard)
    }

    /// The next record to check in the store when all seem taken, in rotation, so that one that a failover has freed is
    /// found. `None` if the records are divided among the sites.
    pub(super) fn next_probe(&mut self) -> Option<u32> {
        self.probes += 1;
        (!self.is_escrow).then(|| self.probes % self.len())
    }
}

impl Simulation {
    /// The address of a record on the given shard, under the record's current key.
    pub(super) fn location(&self, shard: u8, record: u32) -> Location {
        Location::new(shard, self.app.stock.names[record as usize].clone())
    }

    /// Whether a record with this stored entry can be claimed at the current time. An expired reservation counts as
    /// free only with `HoldExpiry::Deadline`.
    pub(super) fn is_free(&self, entry: Entry) -> bool {
        match entry {
            Entry::Absent | Entry::Free => true,
            Entry::Held { until, .. } => self.app.settings.hold_expiry == HoldExpiry::Deadline && until <= self.now,
            Entry::Claimed { .. } | Entry::Moved => false,
        }
    }

    /// The other sites' shards that a site can reach.
    fn reachable_from(&self, site: u8) -> impl Iterator<Item = u8> {
        let is_reachable =
            move |shard: &u8| !self.shards[usize::from(*shard)].views[usize::from(site)].healthy.is_empty();
        (0..self.shards.len() as u8).filter(move |shard| *shard != site).filter(is_reachable)
    }

    /// Whether the records are divided among the sites, and this site can't reach any other to ask for more.
    pub(super) fn is_cut_off_from_stock(&self, site: u8) -> bool {
        self.app.stock.is_escrow && self.reachable_from(site).next().is_none()
    }

    /// A record of a site's share whose claim a failover seems to have forgotten. The count is in the store, so a site that
    /// has run out finds it there.
    pub(super) fn forgotten_at(&self, site: u8) -> Option<u32> {
        let stock = &self.app.stock;
        let was_claimed =
            |record: &u32| stock.home(site, *record) == site && !stock.claimants[*record as usize].is_empty();
        (0..stock.len()).filter(was_claimed).find(|record| self.stored(site, *record) == Some(Entry::Absent))
    }

    /// Picks a seemingly free record for a user who will take any, or returns `None` if there is none or the user wants
    /// a particular one. With `Pick::Next` it marks the record as taken, and may send a provisional response or start
    /// moving records to the user's site.
    pub(super) fn hand_out(&mut self, visit: u32) -> Option<u32> {
        let (site, settings) = (self.app.visit(visit).site, self.app.settings);
        let stock = &self.app.stock;
        let forwards = matches!(settings.when_empty, WhenEmpty::Forward | WhenEmpty::ConfirmLater);
        let record = match settings.pick {
            Pick::Popular | Pick::Own => return None,
            _ if !stock.is_escrow => stock.seemingly_free(site).next(),
            _ => stock.free_at(site, site).next().or_else(|| {
                let others = self.reachable_from(site).filter(|_| forwards);
                let stocked = others.filter_map(|shard| Some((shard, stock.free_at(site, shard).next()?)));
                stocked.min_by_key(|(shard, _)| self.app.distance(site, *shard)).map(|(_, record)| record)
            }),
        };
        if let Some(record) = record.filter(|_| settings.pick == Pick::Next) {
            self.app.stock.set_taken(site, record, true);
            if self.app.stock.is_escrow
                && settings.when_empty == WhenEmpty::ConfirmLater
                && self.app.stock.home(site, record) != site
            {
                self.respond(visit);
            }
        }
        if self.app.stock.is_escrow && settings.when_empty == WhenEmpty::Refill {
            self.refill(site);
        }
        record
    }

    /// Starts moving free records to a site, each from the reachable site that has the most, until it has `block` of
    /// them. Unless it has none at all, it never leaves the giver with fewer than itself.
    fn refill(&mut self, site: u8) {
        loop {
            let stock = &self.app.stock;
            let in_hand = stock.free_at(site, site).count() + stock.incoming[usize::from(site)] as usize;
            let richest = self.reachable_from(site).map(|shard| (stock.free_at(site, shard).count(), shard)).max();
            let can_give = |(count, _): &(usize, u8)| *count > in_hand + 1 || in_hand == 0;
            let Some((shard, record)) = richest
                .filter(|it| in_hand < self.app.settings.block as usize && can_give(it))
                .and_then(|(_, shard)| Some((shard, stock.free_at(site, shard).last()?)))
            else {
                return;
            };
            self.app.stock.set_taken(site, record, true);
            self.app.stock.incoming[usize::from(site)] += 1;
            let give_up = Entry::Moved.replacing(Entry::Absent);
            self.ask(Purpose::Move { record, to: site }, site, self.location(shard, record), give_up);
        }
    }

    /// Handles the old shard's answer to giving up a record. If it did, the record gets a new key, and becomes a free
    /// record of the site `to`.
    pub(super) fn on_moved(&mut self, record: u32, to: u8, answer: Option<Answer>) {
        let stock = &mut self.app.stock;
        stock.incoming[usize::from(to)] -= 1;
        // Only this move can have marked the record, so a retry that finds the mark has succeeded too.
        if answer.is_some_and(|it| it.swapped || Entry::of(it.value.as_ref()) == Entry::Moved) {
            stock.names[record as usize] = format!("{record}.{}", self.now.0).as_str().into();
            stock.homes.iter_mut().for_each(|homes| homes[record as usize] = to);
            stock.set_taken(to, record, false);
        }
    }

    /// Notes which records a newly partitioned site has free, and schedules their takeover by the first site after
    /// `reclaim_after`. Does nothing for the first site itself, or unless sites own records and reclaiming is on.
    pub(super) fn start_lease_timer(&mut self, site: u8) {
        if self.app.stock.is_escrow && !self.app.settings.reclaim_after.is_zero() && site != 0 {
            self.app.stock.last_report = self.app.stock.free_at(site, site).collect();
            self.after(self.app.settings.reclaim_after, Event::Reclaim);
        }
    }

    /// Makes the first site take over the records that the partitioned site last reported as free, unless the partition
    /// has healed. That site isn't told, so both may hand out the same record.
    pub(super) fn reclaim(&mut self) {
        let Some(silent) = self.app.faults.partitioned_site else { return };
        let stock = &mut self.app.stock;
        for record in std::mem::take(&mut stock.last_report) {
            for (_, homes) in (0..).zip(&mut stock.homes).filter(|(site, _)| *site != silent) {
                homes[record as usize] = 0;
            }
            stock.set_taken(0, record, false);
        }
    }
}
