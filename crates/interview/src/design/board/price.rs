//! The price of a design. Each broker, worker, cache and replica is one node, as the first trial has them.

use netsplit_load::application::{Application, QueueKind};

use super::{Draft, Piece};
use crate::design::words::counted;
use crate::design::{Design, DesignQuestion, Slot, USUAL_LOAD};

/// The brokers of a replicated log.
pub(super) const BROKERS: u32 = 3;

/// The nodes of a draft, against the budget.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Price {
    /// Each kind of node that it has, with their number and a label such as "3 brokers".
    pub groups: Vec<(u32, String)>,
    /// "13 nodes".
    pub total: String,
    /// "3 left in the budget". It is empty without a budget.
    pub note: String,
    pub is_over: bool,
}

/// The nodes of an application by kind, each with the part that has them.
pub(super) fn nodes_of(app: &Application) -> [(Slot, u32, &'static str); 4] {
    let (queues, sites) = (u32::from(app.load.work_queue), app.sites.len() as u32);
    [
        (Slot::Cache, if app.load.cache_ttl.is_zero() { 0 } else { sites }, "cache"),
        (Slot::Queue, if app.settings.queue == QueueKind::Memory { 0 } else { queues * BROKERS }, "broker"),
        (Slot::Queue, queues * app.load.workers, "worker"),
        (Slot::Store, app.shards() * app.load.nodes, "replica"),
    ]
}

impl DesignQuestion {
    fn first_application(&self, design: &Design) -> Option<Application> {
        self.application(&self.key(design, 0, USUAL_LOAD)).ok()
    }

    #[must_use]
    pub fn nodes(&self, design: &Design) -> u32 {
        self.first_application(design).map_or(0, |app| nodes_of(&app).iter().map(|it| it.1).sum())
    }

    /// While choices are unset, it is the least that the draft can cost.
    #[must_use]
    pub fn price(&self, draft: &Draft) -> Price {
        let Some(app) = self.first_application(&self.cheapest(draft)) else { return Price::default() };
        let is_there = |slot: Slot| draft.slots.contains(&slot) || !self.needed_slots().contains(&slot);
        let kinds = nodes_of(&app).into_iter().filter(|(slot, count, _)| *count > 0 && is_there(*slot));
        let groups: Vec<(u32, String)> = kinds.map(|(_, count, noun)| (count, counted(count, noun))).collect();
        let total: u32 = groups.iter().map(|it| it.0).sum();
        let note = match self.budget {
            Some(budget) if total > budget => format!("{} over: mid-level at best", total - budget),
            Some(budget) => format!("{} left in the budget", budget - total),
            None => String::new(),
        };
        Price { groups, total: counted(total, "node"), note, is_over: self.budget.is_some_and(|it| total > it) }
    }

    /// What a part in the palette adds to the price, and whether that includes brokers or replicas.
    pub(super) fn price_of(&self, piece: Piece) -> (String, bool) {
        let (slot, design, without) = match piece {
            Piece::Slot(slot) => (slot, self.cheapest(&self.opening_draft()), None),
            Piece::Option(at, option) => {
                let absent = self.choices[at].absent.map(|absent| self.model().with(at, absent));
                (
                    self.choices[at].slot,
                    self.model().with(at, option),
                    absent.and_then(|it| self.first_application(&it)),
                )
            }
        };
        let Some(app) = self.first_application(&design) else { return Default::default() };
        let [(_, caches, _), (_, brokers, _), ..] = nodes_of(&app);
        let text = match (slot, app.load.nodes.saturating_sub(without.map_or(0, |it| it.load.nodes))) {
            (Slot::Cache, _) if caches > 1 => "1 node per site".to_owned(),
            (Slot::Cache, _) if caches == 1 => "1 node".to_owned(),
            (Slot::Queue, _) if brokers > 0 => format!("{brokers} nodes + workers"),
            (Slot::Queue, _) if app.load.work_queue => "1 node per worker".to_owned(),
            (Slot::Store, count @ 1..) => format!("{} per {}", counted(count, "node"), self.trials[0].words.shard),
            _ => "No extra node".to_owned(),
        };
        (text, slot == Slot::Store || brokers > 0)
    }
}
