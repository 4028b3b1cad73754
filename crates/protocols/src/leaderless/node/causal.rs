//! Causal order across keys: a replica applies a version only when it holds all dependencies of that version, and holds it back
//! until then, as COPS does (Lloyd et al., SOSP 2011, section 4.3). Held-back versions are not acknowledged, so a crash loses
//! nothing that others rely on. The replica does not only wait: it requests the missing dependencies from the sender, which holds
//! them too. A client's request waits in the same way for what the client has seen elsewhere (D. B. Terry et al., "Session
//! Guarantees for Weakly Consistent Replicated Data", PDIS 1994). Every node must be a replica of every key, or it could not know
//! whether dependencies are met.

use netsplit_sim::base::{NodeId, RequestId};
use netsplit_sim::protocol::{Context, Effects, Key, Reply, Request};

use super::causal_deps::{CausalDeps, CausalSession, KeyDep};
use super::coordinate::{Coordination, RequestPhase};
use super::replica::{AfterMerge, Arrival};
use super::{ArrivalPath, CAUSAL_DEPS_WAIT, Leaderless, LeaderlessMessage, LeaderlessNote, Versions};

/// Received versions whose dependencies are missing here.
#[derive(Clone, Debug)]
pub(super) struct HeldBack {
    arrival: Arrival,
    /// Whether the missing dependencies have not been requested yet.
    needs_fetch: bool,
    /// Whether the trace already records that they are held back.
    is_noted: bool,
}

impl Leaderless {
    /// Received versions that are held back because their dependencies are missing here.
    pub fn held_back(&self) -> impl Iterator<Item = (NodeId, &Key, &Versions)> {
        self.held_back.iter().map(|held| (held.arrival.from, &held.arrival.key, &held.arrival.versions))
    }

    /// The keys whose dependencies are met neither by the store nor by the versions `arriving` at the same time.
    pub(super) fn missing_deps(&self, deps: &CausalDeps, arriving: &CausalDeps) -> Vec<Key> {
        deps.iter()
            .filter(|(key, dep)| !self.is_dep_met(key, dep, arriving.get(key)))
            .map(|(key, _)| key.clone())
            .collect()
    }

    /// Whether a dependency on a key is met here. One that is older than the grace period of tombstones counts as met: the key
    /// may have been deleted since, and the tombstone purged.
    fn is_dep_met(&self, key: &Key, dep: &KeyDep, arriving: Option<&KeyDep>) -> bool {
        let age = |at: netsplit_sim::base::Wall| u64::try_from(self.now.wall.0.saturating_sub(at.0)).unwrap_or(0);
        if dep.at.is_none_or(|at| age(at) >= self.config.tombstone_grace.0) {
            return true;
        }
        let mut here = self.store.get(key).map(Versions::as_dep).unwrap_or_default();
        if let Some(more) = arriving {
            here.join(more);
        }
        here.includes(dep)
    }

    /// Holds received versions back until their dependencies are checked. If the same versions are offered again, they replace
    /// the earlier ones.
    pub(super) fn hold_back(&mut self, arrival: Arrival) {
        let is_same = |held: &HeldBack| held.arrival.is_replaced_by(&arrival);
        let is_noted = self.held_back.iter().any(|held| is_same(held) && held.is_noted);
        self.held_back.retain(|held| !is_same(held));
        self.held_back.push(HeldBack { arrival, needs_fetch: true, is_noted });
    }

    /// Applies every held-back version whose dependencies are met now, and resumes the requests that waited for them.
    pub(super) fn release_held_back(&mut self, out: &mut Effects<Self>) {
        let ready = self.take_ready();
        if !ready.is_empty() {
            // Versions may depend on each other, so they are written to disk atomically.
            self.disk_writes.begin_batch();
            for arrival in ready {
                self.apply_arrival(arrival, out);
            }
            self.end_batch(out);
        }
        self.fetch_missing_deps(out);
        self.resume_deferred_requests(out);
    }

    /// The largest set of held-back versions whose dependencies are all here or in the set itself.
    fn take_ready(&mut self) -> Vec<Arrival> {
        let mut waits = vec![false; self.held_back.len()];
        loop {
            let mut arriving = CausalDeps::default();
            for (held, _) in self.held_back.iter().zip(&waits).filter(|(_, waits)| !**waits) {
                arriving.add(&held.arrival.key, &held.arrival.versions.as_dep());
            }
            let is_lacking = |held: &HeldBack| {
                held.arrival.versions.causal_deps().is_some_and(|deps| !self.missing_deps(deps, &arriving).is_empty())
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

    /// Requests missing dependencies from the sender of the versions, which should have them; after a failed attempt,
    /// from all nodes.
    fn fetch_missing_deps(&mut self, out: &mut Effects<Self>) {
        let mut held_back = std::mem::take(&mut self.held_back);
        for held in held_back.iter_mut().filter(|held| held.needs_fetch) {
            held.needs_fetch = false;
            let Arrival { from, key, versions, .. } = &held.arrival;
            let keys =
                versions.causal_deps().map(|deps| self.missing_deps(deps, &CausalDeps::default())).unwrap_or_default();
            let source = (!held.is_noted).then_some(*from);
            if !std::mem::replace(&mut held.is_noted, true) {
                out.note(LeaderlessNote::HeldBack { key: key.clone(), from: *from, lacks: keys.clone() });
            }
            self.fetch_keys(source, &keys, out);
        }
        self.held_back = held_back;
    }

    /// Marks all missing dependencies to be requested again.
    pub(super) fn retry_missing_deps(&mut self) {
        for held in &mut self.held_back {
            held.needs_fetch = true;
        }
    }

    /// Requests keys from one node, or from all that seem alive.
    fn fetch_keys(&self, source: Option<NodeId>, keys: &[Key], out: &mut Effects<Self>) {
        let source = source.filter(|node| *node != self.id);
        for node in self.alive().without(self.id).iter().filter(|node| source.is_none_or(|source| source == *node)) {
            out.send(node, LeaderlessMessage::Lacks { keys: keys.to_vec() });
        }
    }

    /// Sends a peer the versions held here of `keys`, which it is missing as causal dependencies.
    pub(super) fn on_deps_request(&self, from: NodeId, keys: &[Key], out: &mut Effects<Self>) {
        let held = |key: &Key| self.store.get(key).map(|versions| (key.clone(), versions.clone()));
        let cells: Vec<(Key, Versions)> = keys.iter().filter_map(held).collect();
        if !cells.is_empty() {
            out.send_after(self.reply_barrier(), from, LeaderlessMessage::Causes { cells });
        }
    }

    /// Takes in the versions that a peer has sent because they were missing here as causal dependencies.
    pub(super) fn on_deps_response(&mut self, from: NodeId, cells: Vec<(Key, Versions)>, out: &mut Effects<Self>) {
        for (key, versions) in cells {
            self.receive(
                Arrival { from, key, versions, path: ArrivalPath::Causes, after_merge: AfterMerge::Nothing },
                out,
            );
        }
    }
}

impl Leaderless {
    /// The dependencies of a request that are missing here: for a read, what its client has seen of the key; for a write,
    /// everything that its client has seen.
    fn missing_deps_for(&self, request: &Request) -> Vec<Key> {
        let session = CausalSession::from_context(&request.context);
        let mut lacks = self.missing_deps(&session.past, &CausalDeps::default());
        if request.operation.update.is_read() {
            lacks.retain(|key| *key == request.operation.key);
        }
        lacks
    }

    /// Returns the request if its causal dependencies are met. Otherwise it waits for them without having any effect,
    /// until its timeout. `forwarder` is the node that relayed it, if any.
    pub(super) fn defer_if_deps_missing(
        &mut self,
        request: Box<Request>,
        forwarder: Option<NodeId>,
        out: &mut Effects<Self>,
    ) -> Option<Box<Request>> {
        let lacks = if self.config.causal { self.missing_deps_for(&request) } else { Vec::new() };
        if lacks.is_empty() {
            return Some(request);
        }
        let wait = self.begin_wait(CAUSAL_DEPS_WAIT, request.id, (self.alive(), 1), out);
        self.fetch_keys(None, &lacks, out);
        out.note(LeaderlessNote::Behind { request: request.id, lacks });
        let (id, key) = (request.id, request.operation.key.clone());
        let context = Context::default();
        let phase = RequestPhase::Behind { request };
        self.track_request(
            Coordination { request: id, key, asker: forwarder, is_answered: false, phase, context, wait },
            out,
        );
        None
    }

    /// Starts coordinating the waiting client requests whose causal dependencies have now arrived.
    fn resume_deferred_requests(&mut self, out: &mut Effects<Self>) {
        let is_ready = |open: &Coordination| match &open.phase {
            RequestPhase::Behind { request } => self.missing_deps_for(request).is_empty(),
            RequestPhase::Write { .. }
            | RequestPhase::Read { .. }
            | RequestPhase::WriteBack { .. }
            | RequestPhase::Forwarded { .. } => false,
        };
        let ready: Vec<RequestId> = self.open.values().filter(|open| is_ready(open)).map(|open| open.request).collect();
        for id in ready {
            let Some(open) = self.open.remove(&id) else { continue };
            out.end_wait(open.wait);
            if let RequestPhase::Behind { request } = open.phase {
                self.coordinate(request, open.asker, out);
            }
        }
    }

    /// The client's causal context, extended by these versions of a key, which it has read (`has_read`) or written.
    pub(super) fn context_after(&self, context: &Context, key: &Key, versions: &Versions, has_read: bool) -> Context {
        let mut session = CausalSession::from_context(context);
        session.observe(key, versions, has_read);
        session.to_context()
    }

    /// The reply to a write. It carries a context only with causal consistency. Otherwise it has none, as in Riak: a
    /// version vector cannot cover this write without covering all earlier ones of the same replica, which the client
    /// may not have seen.
    pub(super) fn reply_to_write(&self, request: RequestId) -> Reply {
        let Some(open) = self.open.get(&request).filter(|_| self.config.causal) else { return Reply::done() };
        let RequestPhase::Write { versions, .. } = &open.phase else { return Reply::done() };
        let context = self.context_after(&open.context, &open.key, versions, false);
        Reply::Done { values: Vec::new(), context, swapped: true }
    }
}
