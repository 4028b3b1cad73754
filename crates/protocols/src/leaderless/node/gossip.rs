//! Failure detection (the paper, section 4.8.3; R. van Renesse, Y. Minsky, M. Hayden, "A Gossip-Style Failure Detection Service",
//! 1998): each node counts its own heartbeats, and gossips the latest counts that it has heard of. A node whose count stands
//! still for too long is suspected, by each of the others independently. Gossip gets around a cut link by way of a third node.

use std::collections::BTreeMap;

use netsplit_sim::base::{NodeId, NodeSet, SimDuration, TimeSpan};
use netsplit_sim::data::PhiAccrualDetector;
use netsplit_sim::protocol::Effects;
use serde::{Deserialize, Serialize};

use super::config_and_defaults::Detector;
use super::{GOSSIP_TIMER, Leaderless, LeaderlessChange, LeaderlessMessage, LeaderlessNote};

/// How many intervals between heartbeats the failure detector remembers.
const WINDOW: u16 = 32;

/// A gossip heartbeat; the later of two compares greater.
///
/// A node whose disk was erased restarts its count, so others would treat its heartbeats as stale. It learns of this
/// through gossip and jumps past the highest value they know, like a node refuting a suspicion in SWIM (A. Das, I.
/// Gupta, A. Motivala, 2002). No clock is used, since one may have been set back.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Heartbeat {
    /// The incarnation number: at least the number of times the node's process was started.
    pub start: u64,
    /// The heartbeat counter within that incarnation.
    pub count: u64,
}

/// A node's gossip and failure detector state.
#[derive(Clone, Debug, Default)]
pub(super) struct Gossip {
    own: Heartbeat,
    heartbeats: BTreeMap<NodeId, Heartbeat>,
    detectors: BTreeMap<NodeId, PhiAccrualDetector>,
    suspected: NodeSet,
}

impl Gossip {
    /// Restarts this node's own heartbeat counter under the incarnation number `start`.
    pub(super) fn start_incarnation(&mut self, start: u64) {
        self.own = Heartbeat { start, count: 0 };
    }
}

impl Leaderless {
    /// Whether this node's failure detector does not suspect `node`. No node suspects itself.
    #[must_use]
    pub fn is_alive(&self, node: NodeId) -> bool {
        !self.gossip.suspected.contains(node)
    }

    /// The members that this node's failure detector does not suspect.
    #[must_use]
    pub fn alive(&self) -> NodeSet {
        self.members.difference(self.gossip.suspected)
    }

    /// The time since this node last learned of a new heartbeat from `node`.
    pub(super) fn silence(&self, node: NodeId) -> SimDuration {
        let last = self.gossip.detectors.get(&node).and_then(PhiAccrualDetector::last);
        last.map_or(SimDuration::ZERO, |last| self.now.monotonic.since(last))
    }

    pub(super) fn start_gossip(&mut self, out: &mut Effects<Self>) {
        if self.config.detector == Detector::Off {
            return;
        }
        let interval = self.config.gossip_interval;
        for node in self.members.without(self.id).iter() {
            let mut suspicion = PhiAccrualDetector::new(WINDOW, interval);
            // After a restart, wait a full timeout before suspecting any node.
            suspicion.record_heartbeat(self.now.monotonic);
            self.gossip.detectors.insert(node, suspicion);
        }
        out.set_timer(GOSSIP_TIMER, TimeSpan { min: SimDuration(1), max: interval });
    }

    /// Runs a gossip round: suspects silent nodes, counts a heartbeat, and sends all known heartbeats to the next peer
    /// in turn.
    pub(super) fn on_gossip_due(&mut self, out: &mut Effects<Self>) {
        out.set_timer_exactly(GOSSIP_TIMER, self.config.gossip_interval);
        self.suspect_silent(out);
        self.gossip.own.count += 1;
        let others: Vec<NodeId> = self.members.without(self.id).iter().collect();
        if others.is_empty() {
            return;
        }
        let mut beats: Vec<(NodeId, Heartbeat)> =
            self.gossip.heartbeats.iter().map(|(node, heartbeat)| (*node, *heartbeat)).collect();
        beats.push((self.id, self.gossip.own));
        let behind = others.iter().filter(|node| **node < self.id).count();
        let turn = (behind as u64 + self.gossip.own.count) % others.len() as u64;
        out.send_after(self.reply_barrier(), others[turn as usize], LeaderlessMessage::Gossip { beats });
    }

    /// Merges gossiped heartbeats. A newer one feeds the failure detector and clears any suspicion of its node.
    pub(super) fn on_gossip(&mut self, beats: Vec<(NodeId, Heartbeat)>, out: &mut Effects<Self>) {
        for (node, heartbeat) in beats {
            if node == self.id {
                self.refute_stale_heartbeat(heartbeat, out);
                continue;
            }
            if self.gossip.heartbeats.get(&node) >= Some(&heartbeat) {
                continue;
            }
            self.gossip.heartbeats.insert(node, heartbeat);
            if let Some(suspicion) = self.gossip.detectors.get_mut(&node) {
                if self.gossip.suspected.remove(node) {
                    // Start over: the silence of a suspected node is not a sample of normal heartbeat intervals.
                    *suspicion = PhiAccrualDetector::new(WINDOW, self.config.gossip_interval);
                    out.note(LeaderlessNote::Trusts { node });
                }
                suspicion.record_heartbeat(self.now.monotonic);
            }
        }
    }

    /// Starts a higher incarnation if others know of a heartbeat from this node that is later than its current one.
    fn refute_stale_heartbeat(&mut self, heard: Heartbeat, out: &mut Effects<Self>) {
        if heard > self.gossip.own {
            let start = heard.start.saturating_add(1);
            self.gossip.start_incarnation(start);
            self.persist(LeaderlessChange::Started(start), out);
        }
    }

    /// Marks as suspected the nodes whose heartbeats have stood still for longer than the failure detector allows.
    fn suspect_silent(&mut self, out: &mut Effects<Self>) {
        let now = self.now.monotonic;
        for (node, suspicion) in &self.gossip.detectors {
            let silence = suspicion.last().map_or(SimDuration::ZERO, |last| now.since(last));
            let is_silent = match self.config.detector {
                Detector::Off => false,
                Detector::Timeout(longest) => silence > longest,
                Detector::PhiMilli(threshold) => suspicion.phi_milli(now) > u64::from(threshold),
            };
            if is_silent && self.gossip.suspected.insert(*node) {
                out.note(LeaderlessNote::Suspects { node: *node });
            }
        }
    }
}
