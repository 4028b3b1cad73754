//! R10, check-quorum: a leader that has not heard from a majority for the minimum election timeout, by its own clock, steps down
//! in the same term. A leader that is paused or has queued inputs cannot act and is not checked, nor is one whose timer is due at
//! this very moment.

use std::collections::BTreeMap;

use netsplit_check::invariant::{Invariant, Report};
use netsplit_sim::base::{Monotonic, NodeId, SimDuration};
use netsplit_sim::sim::NodeStatus;

use super::look::{Look, Seen};
use super::mail::Letter;
use crate::raft::node::{Configuration, RaftNote, StepDown, Term};

const R10: Invariant = Invariant::PreVoteAndCheckQuorum;

/// A tolerance: the most that a drifting clock advances in one true microsecond, plus one microsecond for rounding. Within it,
/// the timer's event may still be to come.
const SAME_MOMENT: SimDuration = SimDuration(3);

/// When each leader last heard from its followers.
#[derive(Clone, Debug, Default)]
pub(super) struct Contacts {
    leaders: BTreeMap<NodeId, Led>,
}

/// One leadership.
#[derive(Clone, Debug)]
struct Led {
    term: Term,
    incarnation: u32,
    configuration: Configuration,
    /// When it began to lead with this configuration, by its own clock.
    since: Monotonic,
    heard: BTreeMap<NodeId, Monotonic>,
}

impl Contacts {
    pub(super) fn see(&mut self, look: &Look<'_>, report: &mut Report) {
        if !look.config.check_quorum {
            return;
        }
        for (node, was, is) in look.servers() {
            if !is.leads() {
                self.leaders.remove(&node);
                continue;
            }
            let led = self.led(node, was, is, look);
            for handled in look.handled.iter().filter(|handled| handled.to == node) {
                if handled.letter == (Letter::Answer { term: is.term }) {
                    led.heard.insert(handled.from, look.reading(node));
                }
            }
            led.check(node, look, report);
        }
        for (node, note, _) in look.notes() {
            let (was, is) = (&look.was[node.slot()], &look.is[node.slot()]);
            if let RaftNote::SteppedDown { why: StepDown::LostQuorum { .. }, .. } = note {
                report.must(is.term == was.term || !is.continues(was), R10, || {
                    format!("{node} lost its majority in term {}, and steps down into term {}", was.term, is.term)
                });
            }
        }
    }

    fn led(&mut self, node: NodeId, was: &Seen, is: &Seen, look: &Look<'_>) -> &mut Led {
        let now = look.reading(node);
        let fresh = || Led {
            term: is.term,
            incarnation: is.incarnation,
            configuration: is.configuration,
            since: now,
            heard: BTreeMap::new(),
        };
        let led = self.leaders.entry(node).or_insert_with(fresh);
        if is.has_come_to_lead(was) || (led.term, led.incarnation) != (is.term, is.incarnation) {
            *led = fresh();
        }
        if led.configuration != is.configuration {
            // A new configuration has another majority, from which the leader cannot have heard yet.
            led.configuration = is.configuration;
            led.since = now;
        }
        led
    }
}

impl Led {
    fn check(&self, node: NodeId, look: &Look<'_>, report: &mut Report) {
        let can_act =
            look.world.node(node).is_some_and(|slot| slot.status() == NodeStatus::Up && slot.inbox_len() == 0);
        let (now, patience) = (look.reading(node), look.config.election_timeout.min);
        if !can_act || now.since(self.since) <= patience + SAME_MOMENT {
            return;
        }
        let heard_at = |voter: NodeId| match self.heard.get(&voter) {
            _ if voter == node => now,
            Some(&at) => at,
            None => self.since,
        };
        let heard = self.configuration.quorum().reached(heard_at).unwrap_or(now).max(self.since);
        let silent_for = now.since(heard);
        report.must(silent_for <= patience + SAME_MOMENT, R10, || {
            format!("{node} still leads term {}, though it has not heard from a majority for {silent_for}", self.term)
        });
    }
}
