//! Where each record is kept, which one a user gets to try, and how sites that own records share them.

use netsplit_sim::base::SimTime;
use netsplit_sim::protocol::Key;

use super::Event;
use super::store::{Entry, Purpose};
use crate::application::{Application, HoldExpiry, Pick, WhenEmpty};
use crate::simulation::Simulation;
use crate::simulation::operations::Answer;
use crate::simulation::router::Location;

#[derive(Clone, Debug, Default)]
pub(super) struct Stock {
    is_escrow: bool,
    /// Whether one leader hands out the records for all sites.
    is_shared: bool,
    /// For each site, the shard that has each record.
    pub(super) homes: Vec<Vec<u8>>,
    /// A record that moves gets a new name, so that it can return to a shard that has it as moved.
    pub(super) names: Vec<Key>,
    /// For whoever hands records out, the ones that are taken as far as it knows.
    taken: Vec<Vec<bool>>,
    /// How many requests have checked a record because all seemed taken.
    probes: u32,
    /// For each site, how many records are moving to it, and how many users it has served without one.
    incoming: Vec<u32>,
    pub(super) overdrawn: Vec<u32>,
    /// The records that the partitioned site last reported as free.
    last_report: Vec<u32>,
    /// For each record, the users whose claims were acknowledged, and when the first was.
    pub(super) claimants: Vec<Vec<u32>>,
    pub(super) first_claimed_at: Vec<Option<SimTime>>,
    /// For each user, how many of their claims were acknowledged.
    pub(super) charges: Vec<u32>,
}

impl Stock {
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

    pub(super) fn len(&self) -> u32 {
        self.names.len() as u32
    }

    pub(super) fn home(&self, site: u8, record: u32) -> u8 {
        self.homes[usize::from(site)][record as usize]
    }

    /// Who hands a record out to the users of a site: its owner, the one leader, or the site itself.
    fn keeper(&self, site: u8, record: u32) -> usize {
        usize::from(match (self.is_escrow, self.is_shared) {
            (true, _) => self.home(site, record),
            (_, true) => 0,
            _ => site,
        })
    }

    pub(super) fn set_taken(&mut self, site: u8, record: u32, is_taken: bool) {
        let keeper = self.keeper(site, record);
        self.taken[keeper][record as usize] = is_taken;
    }

    /// Puts a record on offer again at every site.
    pub(super) fn release(&mut self, record: u32) {
        self.taken.iter_mut().for_each(|taken| taken[record as usize] = false);
    }

    fn seemingly_free(&self, site: u8) -> impl Iterator<Item = u32> {
        (0..self.len()).filter(move |record| !self.taken[self.keeper(site, *record)][*record as usize])
    }

    fn free_at(&self, site: u8, shard: u8) -> impl Iterator<Item = u32> {
        self.seemingly_free(site).filter(move |record| self.home(site, *record) == shard)
    }

    /// A record to check when all seem taken. Each gets its turn, so one that a failover has freed is found.
    pub(super) fn next_probe(&mut self) -> Option<u32> {
        self.probes += 1;
        (!self.is_escrow).then(|| self.probes % self.len())
    }
}

impl Simulation {
    pub(super) fn location(&self, shard: u8, record: u32) -> Location {
        Location { shard, name: self.app.stock.names[record as usize].clone() }
    }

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

    /// Whether a site that has run out can't tell if the others have too.
    pub(super) fn is_cut_off_from_stock(&self, site: u8) -> bool {
        self.app.stock.is_escrow && self.reachable_from(site).next().is_none()
    }

    /// A record that seems free, for a user who will take any.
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

    /// Takes over records from the site that has the most, unless that would leave it with fewer than this one.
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

    pub(super) fn start_lease_timer(&mut self, site: u8) {
        if self.app.stock.is_escrow && !self.app.settings.reclaim_after.is_zero() && site != 0 {
            self.app.stock.last_report = self.app.stock.free_at(site, site).collect();
            self.after(self.app.settings.reclaim_after, Event::Reclaim);
        }
    }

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
