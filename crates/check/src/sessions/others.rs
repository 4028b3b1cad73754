//! Checks monotonic writes and writes-follow-reads: what a reader may see of the order of other sessions' writes. The
//! reader learns from values that only one write can explain; a read is wrong if every write that can explain it is
//! known to have been overwritten.

use std::collections::BTreeMap;

use super::SessionFindings;
use super::registers::{KeyId, Registers, SessionRead, ValueSource};

/// Checks monotonic writes: a reader that has seen a write has also seen those that the writer's session had completed
/// before it.
pub(super) fn monotonic_writes(registers: &Registers<'_>, report: &mut SessionFindings) {
    for session in registers.sessions.values() {
        let mut known = KnownWrites::default();
        for read in &session.reads {
            if let Some(against) = known.contradiction(registers, read) {
                report.add(read.op, read.returned, against);
            }
            for value in &read.values {
                report.is_ambiguous |= registers.sources(read, value).nth(1).is_some();
                if let Some(write) = registers.only_writer(read, value) {
                    known.learn(registers, read, write);
                }
            }
        }
    }
}

/// For the monotonic writes check: the latest write of each session that one reader has seen.
#[derive(Default)]
struct KnownWrites {
    /// Each session's write that was invoked last among those seen, with the read that showed it.
    latest: BTreeMap<u64, WitnessedWrite>,
    /// The same for each key.
    latest_of_key: BTreeMap<(u64, KeyId), WitnessedWrite>,
}

/// A known write, and the read that showed it.
#[derive(Clone, Copy)]
struct WitnessedWrite {
    /// The write's invocation event.
    call: usize,
    write: usize,
    read: usize,
}

impl WitnessedWrite {
    /// The operations that a violation cites: the write and the read that returned it.
    fn evidence(self) -> Vec<usize> {
        vec![self.write, self.read]
    }
}

/// Stores `witnessed` under `key`, unless the write already there was invoked no earlier.
fn keep_latest<K: Ord>(map: &mut BTreeMap<K, WitnessedWrite>, key: K, witnessed: WitnessedWrite) {
    let latest = map.entry(key).or_insert(witnessed);
    if latest.call < witnessed.call {
        *latest = witnessed;
    }
}

impl KnownWrites {
    /// Records that `read` returned the value of operation `write`.
    fn learn(&mut self, registers: &Registers<'_>, read: &SessionRead, write: usize) {
        let op = registers.op(write);
        let witnessed = WitnessedWrite { call: op.invoked, write, read: read.op };
        keep_latest(&mut self.latest, op.session, witnessed);
        keep_latest(&mut self.latest_of_key, (op.session, read.key), witnessed);
    }

    /// The operations that prove a read returned an overwritten value; `None` if any of its values has a source that
    /// isn't known to be overwritten.
    fn contradiction(&self, registers: &Registers<'_>, read: &SessionRead) -> Option<Vec<usize>> {
        let mut first = None;
        for value in &read.values {
            for source in registers.sources(read, value) {
                let against = match source {
                    ValueSource::Initial => self.overwriter_of_initial(registers, read.key),
                    ValueSource::Write(write) => self.overwriter_of(registers, read.key, write),
                }?;
                first.get_or_insert(against);
            }
        }
        first
    }

    /// A write of the key that its session completed before one that was seen: it has overwritten the initial value.
    fn overwriter_of_initial(&self, registers: &Registers<'_>, key: KeyId) -> Option<Vec<usize>> {
        self.latest.iter().find_map(|(session, witnessed)| {
            let (_, earlier) = registers.sessions[session].acknowledged.get(&key)?.latest_before(witnessed.call)?;
            Some([earlier].into_iter().chain(witnessed.evidence()).collect())
        })
    }

    /// Evidence that operation `write` was overwritten: a known write of the same session and key that began after it
    /// was acknowledged.
    fn overwriter_of(&self, registers: &Registers<'_>, key: KeyId, write: usize) -> Option<Vec<usize>> {
        let op = registers.op(write);
        let returned = op.returned()?;
        if let Some(witnessed) =
            self.latest_of_key.get(&(op.session, key)).filter(|witnessed| witnessed.call > returned)
        {
            return Some(witnessed.evidence());
        }
        let witnessed = self.latest.get(&op.session)?;
        let acknowledged = registers.sessions[&op.session].acknowledged.get(&key)?;
        let (call, later) = acknowledged.latest_before(witnessed.call)?;
        (call > returned).then(|| [later].into_iter().chain(witnessed.evidence()).collect())
    }
}

/// Checks writes-follow-reads: a reader that has seen a write has also seen what the writer's session had read before
/// it.
pub(super) fn writes_follow_reads(registers: &Registers<'_>, report: &mut SessionFindings) {
    let pasts = seen_writes_by_session(registers);
    for session in registers.sessions.values() {
        let mut known = KnownReads::default();
        for read in &session.reads {
            if let Some(against) = known.contradiction(registers, &pasts, read) {
                report.add(read.op, read.returned, against);
            }
            for value in &read.values {
                report.is_ambiguous |= registers.sources(read, value).nth(1).is_some();
                if let Some(write) = registers.only_writer(read, value) {
                    known.learn(registers, &pasts, read, write);
                }
            }
        }
    }
}

/// The writes that a session has certainly seen, in the order of its reads.
#[derive(Default)]
struct SeenWrites {
    /// The end of the read, the key, the write.
    seen: Vec<(usize, KeyId, usize)>,
    /// The end of the first read that showed a write.
    first: BTreeMap<usize, usize>,
}

/// For each session, the writes that it has certainly seen: those that alone can explain one of its reads.
fn seen_writes_by_session(registers: &Registers<'_>) -> BTreeMap<u64, SeenWrites> {
    let mut pasts: BTreeMap<u64, SeenWrites> = BTreeMap::new();
    for (&name, session) in &registers.sessions {
        let past = pasts.entry(name).or_default();
        for read in &session.reads {
            for write in read.values.iter().filter_map(|value| registers.only_writer(read, value)) {
                past.seen.push((read.returned, read.key, write));
                past.first.entry(write).or_insert(read.returned);
            }
        }
    }
    pasts
}

/// For the writes-follow-reads check: the writes that one reader has seen, and those that their sessions had seen
/// before them.
#[derive(Default)]
struct KnownReads {
    /// For each key and session, the known write that was invoked last.
    latest: BTreeMap<(KeyId, u64), WitnessedWrite>,
    /// For each key, a known write that precedes one that was seen.
    before: BTreeMap<KeyId, WitnessedWrite>,
    /// How many of each session's seen writes are already included.
    consumed: BTreeMap<u64, usize>,
}

impl KnownReads {
    /// Records that `read` saw `write`, and with it everything that the writer had read before. `pasts` has the writes
    /// that each session has seen.
    fn learn(
        &mut self,
        registers: &Registers<'_>,
        pasts: &BTreeMap<u64, SeenWrites>,
        read: &SessionRead,
        write: usize,
    ) {
        let op = registers.op(write);
        let witnessed = WitnessedWrite { call: op.invoked, write, read: read.op };
        keep_latest(&mut self.latest, (read.key, op.session), witnessed);
        let taken = self.consumed.entry(op.session).or_default();
        let Some(past) = pasts.get(&op.session) else { return };
        while let Some(&(_, key, earlier)) = past.seen.get(*taken).filter(|(returned, ..)| *returned < op.invoked) {
            *taken += 1;
            let of = registers.op(earlier);
            let witnessed = WitnessedWrite { call: of.invoked, write: earlier, read: read.op };
            keep_latest(&mut self.latest, (key, of.session), witnessed);
            self.before.entry(key).or_insert(witnessed);
        }
    }

    /// The operations that prove a read returned an overwritten value; `None` if any of its values has a source that
    /// isn't known to be overwritten.
    fn contradiction(
        &self,
        registers: &Registers<'_>,
        pasts: &BTreeMap<u64, SeenWrites>,
        read: &SessionRead,
    ) -> Option<Vec<usize>> {
        let mut first = None;
        for value in &read.values {
            for source in registers.sources(read, value) {
                let witnessed = match source {
                    ValueSource::Initial => self.before.get(&read.key).copied(),
                    ValueSource::Write(write) => self.overwriter_of(pasts, read.key, write),
                }?;
                first.get_or_insert(witnessed.evidence());
            }
        }
        first
    }

    /// A write of the key, known to the reader, whose session had seen `write` before and so overwrote it.
    fn overwriter_of(&self, pasts: &BTreeMap<u64, SeenWrites>, key: KeyId, write: usize) -> Option<WitnessedWrite> {
        let of_key = self.latest.range((key, 0)..=(key, u64::MAX));
        of_key.map(|((_, session), witnessed)| (session, *witnessed)).find_map(|(session, witnessed)| {
            let first = *pasts.get(session)?.first.get(&write)?;
            (witnessed.write != write && first < witnessed.call).then_some(witnessed)
        })
    }
}
