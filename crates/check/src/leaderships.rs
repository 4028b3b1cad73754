//! Periods of leadership in a run, as an observer sees them.

use netsplit_sim::base::{NodeId, SimTime};
use netsplit_sim::protocol::Role;
use serde::Serialize;

use super::facts::Facts;

/// A period in which a process considered itself the leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct LeadershipPeriod {
    pub node: NodeId,
    pub term: u64,
    pub from: SimTime,
    /// `None` while it lasts.
    pub until: Option<SimTime>,
}

/// Records which node was leader in which term, and for how long. It must see every state of a run in order.
#[derive(Clone, Debug, Default)]
pub struct Leaderships {
    all: Vec<LeadershipPeriod>,
    /// Indexes of the current leaderships in `all`.
    open: Vec<usize>,
}

impl Leaderships {
    /// Ends and begins periods of leadership according to the nodes' roles at time `now`, as `facts` reports them.
    pub fn observe(&mut self, now: SimTime, facts: &dyn Facts) {
        let leads = |node: NodeId| {
            facts.observation(node).filter(|seen| seen.role == Role::Leader).map(|seen| (node, seen.epoch))
        };
        let Self { all, open } = self;
        open.retain(|&at| {
            let lasts = leads(all[at].node) == Some((all[at].node, all[at].term));
            if !lasts {
                all[at].until = Some(now);
            }
            lasts
        });
        for (node, term) in facts.nodes().into_iter().filter_map(leads) {
            if open.iter().all(|&at| all[at].node != node) {
                open.push(all.len());
                all.push(LeadershipPeriod { node, term, from: now, until: None });
            }
        }
    }

    /// All leaderships, in the order in which they began.
    #[must_use]
    pub fn all(&self) -> &[LeadershipPeriod] {
        &self.all
    }
}
