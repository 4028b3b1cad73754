//! The requests of a client, added up one by one. Accounts of several clients can be put together.

use netsplit_sim::base::SimDuration;
use netsplit_sim::protocol::Update;
use netsplit_sim::sim::Outcome;

use super::{Cost, Stale};
use crate::readings::{Missed, Spread};

/// What some requests came to. Each length is kept, since percentiles cannot be added up.
#[derive(Clone, Debug, Default)]
pub struct Account {
    writes: Vec<SimDuration>,
    reads: Vec<SimDuration>,
    /// The answered reads of registers, stale or not.
    sights: usize,
    missed: Vec<Missed>,
    refused: usize,
    unknown: usize,
    ended: usize,
    waiting: usize,
}

impl Account {
    /// Adds a request with its outcome and length; for a pending one, that is its present age.
    pub fn request(&mut self, update: &Update, length: SimDuration, outcome: Option<&Outcome>) {
        match outcome {
            Some(Outcome::Failed(_)) => self.refused += 1,
            Some(Outcome::Unknown) => self.unknown += 1,
            Some(Outcome::Ok { .. }) => {}
            None => self.waiting += 1,
        }
        self.ended += usize::from(outcome.is_some());
        if !matches!(outcome, Some(Outcome::Failed(_))) {
            let lengths = if update.is_read() { &mut self.reads } else { &mut self.writes };
            lengths.push(length);
        }
    }

    /// Adds an answered read of a register, and what it missed if it was stale.
    pub fn sight(&mut self, missed: Option<Missed>) {
        self.sights += 1;
        self.missed.extend(missed);
    }

    /// Both accounts together.
    pub(super) fn with(mut self, other: &Self) -> Self {
        self.writes.extend(&other.writes);
        self.reads.extend(&other.reads);
        self.missed.extend(&other.missed);
        self.sights += other.sights;
        self.refused += other.refused;
        self.unknown += other.unknown;
        self.ended += other.ended;
        self.waiting += other.waiting;
        self
    }

    pub(super) fn cost(mut self, whose: String) -> Cost {
        let mut behind: Vec<SimDuration> = self.missed.iter().map(|missed| missed.newest).collect();
        Cost {
            whose,
            write: Spread::of(&mut self.writes),
            read: Spread::of(&mut self.reads),
            stale: Stale {
                reads: self.sights,
                behind: Spread::of(&mut behind),
                out_of_date: self.missed.iter().map(|missed| missed.first).max(),
            },
            ended: self.ended,
            refused: self.refused,
            unknown: self.unknown,
            waiting: self.waiting,
        }
    }
}
