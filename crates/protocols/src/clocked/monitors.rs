//! Monitors for T1 to T5, checked from outside after every event. They know true time, and they build their own versions from the
//! committed logs.

use netsplit_check::invariant::{Invariant, InvariantBroken, Report};
use netsplit_sim::base::{NodeId, OpId, SharedMap, SimDuration, SimTime};
use netsplit_sim::protocol::{Key, Value};
use netsplit_sim::sim::{Kind, TraceCursor, World};

use super::node::{Clocked, ClockedConfig, ClockedNote, DAWN, Item, MOST_GROUPS, Read, Stamp, Told, Versions};
use crate::raft::node::{Index, Term};

/// The monitors of one run.
#[derive(Clone, Debug, Default)]
pub struct Monitors {
    place: TraceCursor,
    groups: [Watched; MOST_GROUPS as usize],
    versions: Versions,
    /// For each key, the latest moment at which it was read.
    read_at: SharedMap<Key, Stamp>,
    /// The highest stamp of a write that was confirmed or read: of each key with hybrid clocks, and otherwise of all.
    known: SharedMap<Option<Key>, Stamp>,
    /// What that was for each open operation, when it began.
    known_before: SharedMap<OpId, Stamp>,
    report: Report,
}

/// What is known of one group.
#[derive(Clone, Debug, Default)]
struct Watched {
    committed: Index,
    terms: Vec<Used>,
}

/// The stamps that the leader of a term has used.
#[derive(Clone, Copy, Debug)]
struct Used {
    term: Term,
    first_write: Option<Stamp>,
    highest: Stamp,
}

impl netsplit_check::Monitors<Clocked> for Monitors {
    fn see(&mut self, world: &World<Clocked>) {
        self.report.set_moment(world.now());
        self.see_clocks(world);
        self.see_logs(world);
        while let Some(record) = world.trace().read_on(&mut self.place) {
            match record.kind {
                Kind::Invoked { op, operation, .. } => {
                    let known = self.known.get(&scope(world.protocol(), &operation.key));
                    self.known_before.insert(op, known.copied().unwrap_or(DAWN));
                }
                Kind::Ended { op, .. } => {
                    self.known_before.remove(&op);
                }
                Kind::Note { node, note } => self.see_note(world, (node, record.moment.time), note),
                _ => {}
            }
        }
    }

    fn broken(&self) -> &[InvariantBroken] {
        self.report.broken()
    }
}

/// Among which operations stamps must follow real time. Hybrid clocks promise nothing across keys.
fn scope(config: &ClockedConfig, key: &Key) -> Option<Key> {
    config.is_hybrid().then(|| key.clone())
}

fn servers(world: &World<Clocked>) -> impl Iterator<Item = (NodeId, &Clocked, netsplit_sim::base::LocalTime)> {
    let all = world.nodes().filter_map(|(node, slot)| Some((node, slot.process()?, slot.clock(world.now().time))));
    all.filter(|(_, it, _)| !it.has_stopped())
}

fn first<'a>(world: &'a World<Clocked>, key: &Key) -> Option<&'a Value> {
    world.config().data.iter().find(|(other, _)| other == key).map(|(_, value)| value)
}

impl Monitors {
    /// T1.
    fn see_clocks(&mut self, world: &World<Clocked>) {
        let (config, truth) = (world.protocol(), world.now().time.0 as i64);
        if config.is_hybrid() {
            let walls = || servers(world).map(|(node, _, clock)| (clock.wall.0, node));
            let Some(((low, slow), (high, fast))) = walls().min().zip(walls().max()) else { return };
            let apart = SimDuration(high.abs_diff(low));
            return self.report.must(apart <= config.bound, Invariant::ClocksWithinBound, || {
                format!("the clock of {fast} is {apart} ahead of that of {slow}, and the bound is {}", config.bound)
            });
        }
        for (node, it, clock) in servers(world) {
            let Some(now) = it.interval(clock) else { continue };
            let outside = now.earliest.0.saturating_sub(truth).max(truth.saturating_sub(now.latest.0));
            self.report.must(outside <= 0, Invariant::ClocksWithinBound, || {
                format!("true time is {} outside the interval of {node}", SimDuration(outside.unsigned_abs()))
            });
        }
    }

    /// Takes in what is newly committed. T5: none of it may change a moment that was read.
    fn see_logs(&mut self, world: &World<Clocked>) {
        for (at, group) in servers(world).flat_map(|(_, it, _)| it.groups().iter().enumerate()) {
            let committed = &mut self.groups[at].committed;
            while *committed < group.raft().commit_index() {
                *committed = committed.next();
                let item = group.raft().log().get(*committed).and_then(Item::of);
                let Some(Item::Write { stamp, operation, .. }) = item else { continue };
                let key = &operation.key;
                self.versions.write((key, &operation.update), stamp, first(world, key));
                let read = self.read_at.get(key).copied().unwrap_or(DAWN);
                self.report.must(stamp > read, Invariant::SnapshotReads, || {
                    format!("{key} was read as of {}, and now a write of {} is committed", Told(read), Told(stamp))
                });
            }
        }
    }

    fn see_note(&mut self, world: &World<Clocked>, (node, now): (NodeId, SimTime), note: ClockedNote) {
        let config = world.protocol();
        match note {
            ClockedNote::Stamped { request, key, term, stamp } => {
                self.uses(config.group_of(&key), (node, term), stamp, true);
                let known = self.known_before.get(&request.op).copied().unwrap_or(DAWN);
                self.report.must(stamp > known, Invariant::ExternalConsistency, || {
                    let (stamp, known) = (Told(stamp), Told(known));
                    format!("{node} stamps a write of {key} {stamp}, though one of {known} was done before it began")
                });
            }
            ClockedNote::Confirmed { key, stamp, .. } => self.tells(config, (node, now), &key, stamp),
            ClockedNote::Served { read, version, value, term } => {
                if let Some(term) = term {
                    self.uses(config.group_of(&read.key), (node, term), read.stamp, false);
                }
                self.see_read(world, node, &read, value.as_ref());
                if read.is_now && version > DAWN {
                    self.tells(config, (node, now), &read.key, version);
                }
            }
            _ => {}
        }
    }

    /// A client is told of a write. T2.
    fn tells(&mut self, config: &ClockedConfig, (node, now): (NodeId, SimTime), key: &Key, stamp: Stamp) {
        self.report.must(config.is_hybrid() || stamp.l.0 < now.0 as i64, Invariant::CommitWait, || {
            format!("at {now}, {node} tells of a write of {key} whose stamp is {}", Told(stamp))
        });
        let known = self.known.get_or_insert_with(scope(config, key), || stamp);
        *known = stamp.max(*known);
    }

    /// T3 and T5, for a read.
    fn see_read(&mut self, world: &World<Clocked>, node: NodeId, read: &Read, value: Option<&Value>) {
        let Read { request, key, stamp, is_now, .. } = read;
        let known = self.known_before.get(&request.op).copied().unwrap_or(DAWN);
        self.report.must(!is_now || *stamp >= known, Invariant::ExternalConsistency, || {
            let (stamp, known) = (Told(*stamp), Told(known));
            format!("{node} reads {key} as of {stamp}, though a write of {known} was done before the read began")
        });
        let (version, right) = self.versions.at(key, *stamp, first(world, key));
        self.report.must(value == right, Invariant::SnapshotReads, || {
            format!("{node} reads {key} as of {}, and misses the write of {}", Told(*stamp), Told(version))
        });
        let read_at = self.read_at.get_or_insert_with(key.clone(), || *stamp);
        *read_at = (*stamp).max(*read_at);
    }

    /// A leader uses a stamp. T4: a write's is above all that it and earlier leaders use, before or afterwards.
    fn uses(&mut self, at: usize, (node, term): (NodeId, Term), stamp: Stamp, is_write: bool) {
        let terms = &mut self.groups[at].terms;
        for used in terms.iter() {
            let holds = if used.term <= term {
                !is_write || stamp > used.highest
            } else {
                used.first_write.is_none_or(|first| stamp < first)
            };
            self.report.must(holds, Invariant::StampsRise, || {
                format!(
                    "{node} uses the stamp {} in term {term}, which crosses those of term {}",
                    Told(stamp),
                    used.term
                )
            });
        }
        let first_write = is_write.then_some(stamp);
        match terms.iter_mut().find(|used| used.term == term) {
            Some(used) => {
                (used.first_write, used.highest) = (used.first_write.or(first_write), used.highest.max(stamp))
            }
            None => terms.push(Used { term, first_write, highest: stamp }),
        }
    }
}
