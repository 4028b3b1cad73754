//! Causal order across keys: a replica applies a version only when it holds all dependencies of that version, and holds it back
//! until then, as COPS does (Lloyd et al., SOSP 2011, section 4.3). Held-back versions are not acknowledged, so a crash loses
//! nothing that others rely on. The replica does not only wait: it requests the missing dependencies from the sender, which holds
//! them too. A client's request waits in the same way for what the client has seen elsewhere (D. B. Terry et al., "Session
//! Guarantees for Weakly Consistent Replicated Data", PDIS 1994). Every node must be a replica of every key, or it could not know
//! whether dependencies are met.

use netsplit_sim::base::{NodeId, RequestId};
use netsplit_sim::protocol::{Context, Effects, Key, Reply, Request};

use super::coordinate::{Coordination, Phase};
use super::past::{Past, Seen, Session};
use super::replica::{Arrival, Then};
use super::{Leaderless, LeaderlessMessage, LeaderlessNote, PAST_WAIT, Versions, Way};

/// Received versions whose dependencies are missing here.
#[derive(Clone, Debug)]
pub(super) struct HeldBack {
    arrival: Arrival,
    /// Whether the missing dependencies have not been requested yet.
    is_new: bool,
    /// Whether a note says already that they are held back.
    is_told: bool,
}

impl Leaderless {
    /// Received versions that are held back because their dependencies are missing here.
    pub fn held_back(&self) -> impl Iterator<Item = (NodeId, &Key, &Versions)> {
        self.held_back.iter().map(|held| (held.arrival.from, &held.arrival.key, &held.arrival.versions))
    }

    /// The dependencies that are missing here, apart from those that arrive together with `beside`.
    pub(super) fn lacks(&self, past: &Past, beside: &Past) -> Vec<Key> {
        past.iter()
            .filter(|(key, seen)| !self.is_here(key, seen, beside.get(key)))
            .map(|(key, _)| key.clone())
            .collect()
    }

    /// Whether a dependency on a key is met here. One that is older than the grace period of tombstones counts as met: the key
    /// may have been deleted since, and the tombstone purged.
    fn is_here(&self, key: &Key, seen: &Seen, beside: Option<&Seen>) -> bool {
        let age = |at: netsplit_sim::base::Wall| u64::try_from(self.now.wall.0.saturating_sub(at.0)).unwrap_or(0);
        if seen.at.is_none_or(|at| age(at) >= self.config.tombstone_grace.0) {
            return true;
        }
        let mut here = self.store.get(key).map(Versions::seen).unwrap_or_default();
        if let Some(more) = beside {
            here.join(more);
        }
        here.includes(seen)
    }

    /// Holds received versions back until their dependencies are checked. If the same versions are offered again, they replace
    /// the earlier ones.
    pub(super) fn hold_back(&mut self, arrival: Arrival) {
        let is_same = |held: &HeldBack| held.arrival.is_replaced_by(&arrival);
        let is_told = self.held_back.iter().any(|held| is_same(held) && held.is_told);
        self.held_back.retain(|held| !is_same(held));
        self.held_back.push(HeldBack { arrival, is_new: true, is_told });
    }

    /// Applies every held-back version whose dependencies are met now, and resumes the requests that waited for them.
    pub(super) fn let_in(&mut self, out: &mut Effects<Self>) {
        let ready = self.take_ready();
        if !ready.is_empty() {
            // Versions may depend on each other, so they are written to disk atomically.
            self.writes.begin_together();
            for arrival in ready {
                self.take_up(arrival, out);
            }
            self.end_together(out);
        }
        self.ask_for_missing(out);
        self.go_on_with_requests(out);
    }

    /// The largest set of held-back versions whose dependencies are all here or in the set itself.
    fn take_ready(&mut self) -> Vec<Arrival> {
        let mut waits = vec![false; self.held_back.len()];
        loop {
            let mut beside = Past::default();
            for (held, _) in self.held_back.iter().zip(&waits).filter(|(_, waits)| !**waits) {
                beside.add(&held.arrival.key, &held.arrival.versions.seen());
            }
            let is_lacking = |held: &HeldBack| {
                held.arrival.versions.past().is_some_and(|past| !self.lacks(past, &beside).is_empty())
            };
            let now: Vec<bool> =
                self.held_back.iter().zip(&waits).map(|(held, waits)| *waits || is_lacking(held)).collect();
            if now == waits {
                break;
            }
            waits = now;
        }
        let mut ready = Vec::new();
        for (held, waits) in std::mem::take(&mut self.held_back).into_iter().zip(waits) {
            if waits {
                self.held_back.push(held);
            } else {
                ready.push(held.arrival);
            }
        }
        ready
    }

    /// Requests missing dependencies from the sender of the versions, which should have them; after a failed attempt, from
    /// everybody.
    fn ask_for_missing(&mut self, out: &mut Effects<Self>) {
        let mut held_back = std::mem::take(&mut self.held_back);
        for held in held_back.iter_mut().filter(|held| held.is_new) {
            held.is_new = false;
            let Arrival { from, key, versions, .. } = &held.arrival;
            let keys = versions.past().map(|past| self.lacks(past, &Past::default())).unwrap_or_default();
            let whom = (!held.is_told).then_some(*from);
            if !std::mem::replace(&mut held.is_told, true) {
                out.note(LeaderlessNote::HeldBack { key: key.clone(), from: *from, lacks: keys.clone() });
            }
            self.ask_for(whom, &keys, out);
        }
        self.held_back = held_back;
    }

    /// Requests missing dependencies again.
    pub(super) fn ask_again(&mut self) {
        for held in &mut self.held_back {
            held.is_new = true;
        }
    }

    /// Requests keys from one node, or from all that seem alive.
    fn ask_for(&self, whom: Option<NodeId>, keys: &[Key], out: &mut Effects<Self>) {
        let whom = whom.filter(|node| *node != self.id);
        for node in self.alive().without(self.id).iter().filter(|node| whom.is_none_or(|whom| whom == *node)) {
            out.send(node, LeaderlessMessage::Lacks { keys: keys.to_vec() });
        }
    }

    pub(super) fn on_lacks(&self, from: NodeId, keys: &[Key], out: &mut Effects<Self>) {
        let held = |key: &Key| self.store.get(key).map(|versions| (key.clone(), versions.clone()));
        let cells: Vec<(Key, Versions)> = keys.iter().filter_map(held).collect();
        if !cells.is_empty() {
            out.send_after(self.must_be_durable(), from, LeaderlessMessage::Causes { cells });
        }
    }

    pub(super) fn on_causes(&mut self, from: NodeId, cells: Vec<(Key, Versions)>, out: &mut Effects<Self>) {
        for (key, versions) in cells {
            self.receive(Arrival { from, key, versions, way: Way::Causes, then: Then::Nothing }, out);
        }
    }
}

impl Leaderless {
    /// The dependencies of a request that are missing here: for a read, what its client has seen of the key; for a write,
    /// everything that its client has seen.
    fn lacks_for(&self, request: &Request) -> Vec<Key> {
        let session = Session::of(&request.context);
        let mut lacks = self.lacks(&session.past, &Past::default());
        if request.operation.update.is_read() {
            lacks.retain(|key| *key == request.operation.key);
        }
        lacks
    }

    /// Returns the request if its dependencies are met. Otherwise it waits for them without having any effect, until its timeout.
    pub(super) fn unless_behind(
        &mut self,
        request: Box<Request>,
        asker: Option<NodeId>,
        out: &mut Effects<Self>,
    ) -> Option<Box<Request>> {
        let lacks = if self.config.causal { self.lacks_for(&request) } else { Vec::new() };
        if lacks.is_empty() {
            return Some(request);
        }
        let wait = self.begin_wait(PAST_WAIT, request.id, (self.alive(), 1), out);
        self.ask_for(None, &lacks, out);
        out.note(LeaderlessNote::Behind { request: request.id, lacks });
        let (id, key) = (request.id, request.operation.key.clone());
        let context = Context::default();
        let phase = Phase::Behind { request };
        self.watch(Coordination { request: id, key, asker, is_answered: false, phase, context, wait }, out);
        None
    }

    fn go_on_with_requests(&mut self, out: &mut Effects<Self>) {
        let is_ready = |open: &Coordination| match &open.phase {
            Phase::Behind { request } => self.lacks_for(request).is_empty(),
            Phase::Write { .. } | Phase::Read { .. } | Phase::WriteBack { .. } | Phase::Forwarded { .. } => false,
        };
        let ready: Vec<RequestId> = self.open.values().filter(|open| is_ready(open)).map(|open| open.request).collect();
        for id in ready {
            let Some(open) = self.open.remove(&id) else { continue };
            out.settle(open.wait);
            if let Phase::Behind { request } = open.phase {
                self.see_to(request, open.asker, out);
            }
        }
    }

    /// The context for a client that has read or written these versions of a key.
    pub(super) fn past_after(&self, context: &Context, key: &Key, versions: &Versions, has_read: bool) -> Context {
        let mut session = Session::of(context);
        session.sees(key, versions, has_read);
        session.context()
    }

    /// The reply to a write. It has a context only with causal order. Otherwise it has none, as in Riak: a version vector cannot name
    /// this write without all earlier ones of its replica, and the client may not have seen those.
    pub(super) fn reply_to_write(&self, request: RequestId) -> Reply {
        let Some(open) = self.open.get(&request).filter(|_| self.config.causal) else { return Reply::done() };
        let Phase::Write { versions, .. } = &open.phase else { return Reply::done() };
        let context = self.past_after(&open.context, &open.key, versions, false);
        Reply::Done { values: Vec::new(), context, swapped: true }
    }
}
