//! The trace: every record in one canonical binary encoding, and a running hash over it.
//!
//! A record is encoded by postcard (integers as little-endian base-128, sequences with their length) as
//! `(time since the last record, events since the last record, distance to the cause or 0, kind)`. The hash is chained:
//! the bytes of each record are hashed by XXH64 (Y. Collet) with the previous hash as seed, starting from 0. The same
//! bytes are stored, in sealed chunks that all clones of a world share.

use std::marker::PhantomData;
use std::sync::Arc;

use serde::Serialize;
use serde::de::DeserializeOwned;
use xxhash_rust::xxh64::xxh64;

use super::command::Command;
use super::record::{Kind, Payload, Record};
use crate::base::packing::Packer;
use crate::base::{Moment, OpId, RecordId, SharedVec, SimTime};
use crate::protocol::Protocol;

/// The name of the algorithm that hashes a trace, for outputs that include the hash.
pub const TRACE_HASH_NAME: &str = "xxh64-chain-1";

/// A trace record with the message and note (logged decision) types of protocol `P`.
pub type TraceRecord<P> = Record<Payload<<P as Protocol>::Message>, <P as Protocol>::Note>;

/// A position in a trace, for a reader that polls for new records.
#[derive(Clone, Debug, Default)]
pub struct TraceCursor {
    chunk: usize,
    /// How many records and bytes of the chunk have been read.
    records: u64,
    bytes: usize,
    /// The moment of the last record read.
    moment: Moment,
}

/// A chunk of the trace is sealed (made immutable and shareable) once it holds this many records.
const CHUNK_RECORDS: u64 = 256;
/// A chunk of the trace is sealed (made immutable and shareable) once its encoded records reach this size.
const CHUNK_BYTES: usize = 4096;

/// The append-only log of everything that has happened in one run, stored encoded and with a running hash.
#[derive(Clone, Debug)]
pub struct Trace<P: Protocol> {
    sealed: SharedVec<Arc<Chunk>>,
    /// The record of each operation's invocation, in the order of the operations.
    invoked: SharedVec<RecordId>,
    /// The record of the last operation that was invoked or text that was edited.
    last_user_action: Option<RecordId>,
    /// The chunk that new records are appended to.
    open: Chunk,
    /// The moment of the last record.
    last: Moment,
    len: u64,
    bytes: u64,
    hash: u64,
    protocol: PhantomData<fn() -> P>,
}

/// A block of consecutive encoded trace records, with what is needed to decode them.
#[derive(Clone, Debug, Default)]
struct Chunk {
    first: u64,
    records: u64,
    /// The moment of the record before the first.
    before: Moment,
    bytes: Vec<u8>,
}

impl<P: Protocol> Default for Trace<P> {
    fn default() -> Self {
        let (sealed, invoked, open) = (SharedVec::default(), SharedVec::default(), Chunk::default());
        let last = Moment::default();
        Self { sealed, invoked, last_user_action: None, open, last, len: 0, bytes: 0, hash: 0, protocol: PhantomData }
    }
}

impl<P: Protocol> Trace<P> {
    #[must_use]
    pub fn len(&self) -> u64 {
        self.len
    }

    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.len == 0
    }

    /// The size of all encoded records.
    #[must_use]
    pub fn bytes(&self) -> u64 {
        self.bytes
    }

    /// The running hash over all records.
    #[must_use]
    pub fn hash(&self) -> u64 {
        self.hash
    }

    /// Appends a record of what happened at `moment`, updates the hash, and returns the new record's id.
    pub(super) fn push<N: Serialize>(
        &mut self,
        moment: Moment,
        cause: Option<RecordId>,
        kind: &Kind<&Payload<P::Message>, &N>,
    ) -> RecordId {
        let id = RecordId(self.len);
        if let Kind::Invoked { op, .. } = kind {
            self.invoked.push(id);
            debug_assert_eq!(op.0 as usize, self.invoked.len(), "operations are numbered from 1 as they are invoked");
        }
        if matches!(kind, Kind::Invoked { .. } | Kind::Command(Command::Type { .. })) {
            self.last_user_action = Some(id);
        }
        let start = self.open.bytes.len();
        let head: RecordHeader =
            (moment.time.since(self.last.time).0, moment.events - self.last.events, distance(id, cause));
        encode(head, kind, &mut self.open.bytes);
        self.hash = xxh64(&self.open.bytes[start..], self.hash);
        self.bytes += (self.open.bytes.len() - start) as u64;
        self.open.records += 1;
        self.len += 1;
        self.last = moment;
        if self.open.records == CHUNK_RECORDS || self.open.bytes.len() >= CHUNK_BYTES {
            self.seal();
        }
        id
    }

    /// Freezes the chunk of records being appended to, so that clones of the trace can share it, and starts a new one.
    fn seal(&mut self) {
        // The sealed copy is as long as its content. The next records reuse the buffer, which has already grown.
        self.sealed.push(Arc::new(self.open.clone()));
        let mut bytes = std::mem::take(&mut self.open.bytes);
        bytes.clear();
        self.open = Chunk { first: self.len, records: 0, before: self.last, bytes };
    }

    #[must_use]
    pub fn get(&self, id: RecordId) -> Option<TraceRecord<P>> {
        self.iter_from(id).next()
    }

    /// The record of an operation's invocation, which has its client and its request.
    #[must_use]
    pub fn invocation(&self, op: OpId) -> Option<TraceRecord<P>> {
        let at = usize::try_from(op.0).ok()?.checked_sub(1)?;
        self.get(*self.invoked.get(at)?)
    }

    /// The record of the last operation that was invoked or text that was edited.
    #[must_use]
    pub fn last_user_action(&self) -> Option<TraceRecord<P>> {
        self.get(self.last_user_action?)
    }

    pub fn iter(&self) -> impl Iterator<Item = TraceRecord<P>> {
        self.iter_from(RecordId(0))
    }

    /// Decodes the records from `first` on, in order.
    pub fn iter_from(&self, first: RecordId) -> impl Iterator<Item = TraceRecord<P>> {
        let skipped = self.chunk_of(first);
        let chunks = self.sealed.iter_from(skipped).map(Arc::as_ref).chain(std::iter::once(&self.open));
        chunks.flat_map(decode_chunk::<P>).skip_while(move |record| record.id < first)
    }

    /// Returns the record at the cursor, and moves the cursor behind it; `None` at the end of the trace. Unlike
    /// [`Trace::iter_from`], which starts at the beginning of a chunk, this decodes nothing twice.
    pub fn read_next(&self, cursor: &mut TraceCursor) -> Option<TraceRecord<P>> {
        let mut chunk = self.chunk(cursor.chunk)?;
        if cursor.records == chunk.records && cursor.chunk < self.sealed.len() {
            *cursor = TraceCursor { chunk: cursor.chunk + 1, records: 0, bytes: 0, moment: cursor.moment };
            chunk = self.chunk(cursor.chunk)?;
        }
        if cursor.records == chunk.records {
            return None;
        }
        let id = RecordId(chunk.first + cursor.records);
        let (record, rest) = decode_record::<P>(id, cursor.moment, &chunk.bytes[cursor.bytes..]);
        cursor.bytes = chunk.bytes.len() - rest.len();
        cursor.records += 1;
        cursor.moment = record.moment;
        Some(record)
    }

    /// The chunk of encoded records at index `at`. The last one is the chunk that is still being appended to.
    fn chunk(&self, at: usize) -> Option<&Chunk> {
        if at == self.sealed.len() { Some(&self.open) } else { self.sealed.get(at).map(Arc::as_ref) }
    }

    /// The id of the first record at or after `time`, or one past the last id if there is none.
    #[must_use]
    pub fn first_at(&self, time: SimTime) -> RecordId {
        let mut chunk = 0;
        let (mut low, mut high) = (0, self.sealed.len());
        while low < high {
            let middle = usize::midpoint(low, high);
            if self.sealed.get(middle).is_some_and(|chunk| chunk.before.time < time) {
                chunk = middle;
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        let start = self.sealed.get(chunk).map_or(0, |chunk| chunk.first);
        let later = self.iter_from(RecordId(start)).find(|record| record.moment.time >= time);
        later.map_or(RecordId(self.len), |record| record.id)
    }

    /// The index of the sealed chunk that holds a record; the number of sealed chunks if none does.
    fn chunk_of(&self, id: RecordId) -> usize {
        let (mut low, mut high) = (0, self.sealed.len());
        while low < high {
            let middle = usize::midpoint(low, high);
            let is_before = self.sealed.get(middle).is_some_and(|chunk| chunk.first + chunk.records <= id.0);
            if is_before { low = middle + 1 } else { high = middle }
        }
        low
    }
}

/// Decodes the trace records stored in one chunk, in order.
fn decode_chunk<P: Protocol>(chunk: &Chunk) -> impl Iterator<Item = TraceRecord<P>> {
    let (mut rest, mut moment) = (chunk.bytes.as_slice(), chunk.before);
    (0..chunk.records).map(move |offset| {
        let (record, after) = decode_record::<P>(RecordId(chunk.first + offset), moment, rest);
        (rest, moment) = (after, record.moment);
        record
    })
}

/// Decodes the record at the start of `bytes`, and returns the bytes after it. `before` is the moment of the previous
/// record.
fn decode_record<P: Protocol>(id: RecordId, before: Moment, bytes: &[u8]) -> (TraceRecord<P>, &[u8]) {
    let (((time, events, back), kind), rest) = decode(bytes).expect("the trace decodes what it encoded itself");
    let moment = Moment { time: SimTime(before.time.0 + time), events: before.events + events };
    (Record { id, cause: cause_at(id, back), moment, kind }, rest)
}

/// The header of a record: time and events since the last record, and the distance to the cause.
type RecordHeader = (u64, u64, u64);

/// Decodes one record's header and event kind `K` from the start of `bytes`, and returns the remaining bytes too.
fn decode<K: DeserializeOwned>(bytes: &[u8]) -> Option<((RecordHeader, K), &[u8])> {
    postcard::take_from_bytes(bytes).ok()
}

/// Encodes a record's cause as how many records back it lies, or 0 for no cause. Causes are usually recent, so this
/// takes fewer bytes than the id.
fn distance(id: RecordId, cause: Option<RecordId>) -> u64 {
    cause.map_or(0, |cause| id.0 - cause.0)
}

/// The id of the cause that lies `distance` records before `id`. `None` for 0, which encodes no cause.
fn cause_at(id: RecordId, distance: u64) -> Option<RecordId> {
    (distance > 0).then(|| RecordId(id.0 - distance))
}

/// Appends a trace record's header and event kind to `bytes`, in postcard encoding.
fn encode<K: Serialize>((time, events, back): RecordHeader, kind: &K, bytes: &mut Vec<u8>) {
    let mut packer = Packer::<false>(bytes);
    for number in [time, events, back] {
        packer.number(number);
    }
    kind.serialize(&mut packer).expect("all that is recorded knows its length");
}
