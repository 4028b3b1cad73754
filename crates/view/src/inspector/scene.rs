//! What all sheets are made from: the world at the cursor, the chronicle up to it, and the describer's text, in
//! which names become links.

use netsplit_sim::base::{ClientId, Endpoint, NodeId, OpId, RecordId, SimDuration, SimTime};
use netsplit_sim::sim::{Kind, World};

use super::{Piece, Reason, Target};
use crate::chronicle::{Chronicle, Crossing, CrossingEnd, OperationBar};
use crate::describe::{Describer, Names, Vocabulary, payload};

/// The longest chain of reasons.
const REASONS: usize = 7;

pub(crate) struct Scene<'a, P: Vocabulary> {
    pub(crate) world: &'a World<P>,
    pub(crate) chronicle: &'a Chronicle,
    pub(crate) describer: Describer<'a, P>,
    pub(crate) now: SimTime,
    /// Whether it is the observer who looks. A party does not know what became of its messages, or what others believe.
    pub(crate) is_observed: bool,
    /// The number of records before the cursor.
    seen: u64,
}

impl<'a, P: Vocabulary> Scene<'a, P> {
    pub(crate) fn new(world: &'a World<P>, chronicle: &'a Chronicle, is_observed: bool) -> Self {
        let describer = Describer::new(world.config(), world.trace());
        Self { world, chronicle, describer, now: world.now().time, is_observed, seen: world.trace().len() }
    }

    pub(crate) fn names(&self) -> &Names<'a> {
        self.describer.names()
    }

    pub(crate) fn has(&self, record: RecordId) -> bool {
        record.0 < self.seen
    }

    pub(crate) fn operations(&self) -> &'a [OperationBar] {
        let all = self.chronicle.operations();
        &all[..all.partition_point(|bar| self.has(bar.record))]
    }

    pub(crate) fn crossings(&self) -> &'a [Crossing] {
        let all = self.chronicle.crossings();
        &all[..all.partition_point(|crossing| self.has(crossing.message))]
    }

    /// How a message ended, as far as is known at the cursor.
    pub(crate) fn end(&self, crossing: &Crossing) -> Option<CrossingEnd> {
        let known = |end: Option<CrossingEnd>| end.filter(|end| self.has(end.record));
        known(crossing.released).or_else(|| known(crossing.end))
    }

    pub(crate) fn carries(&self, message: RecordId) -> String {
        let Some(record) = self.world.trace().get(message) else { return "a message".to_owned() };
        match (&record.kind, record.cause) {
            (Kind::Sent { payload: it, .. }, _) => payload(it, self.names()),
            (Kind::Duplicated { .. }, Some(original)) => format!("{} (second copy)", self.carries(original)),
            _ => "a message".to_owned(),
        }
    }

    /// A record and its causes, latest first.
    pub(crate) fn reasons(&self, record: RecordId) -> Vec<Reason> {
        let mut reasons = Vec::new();
        let mut next = Some(record);
        while let Some(record) = next.filter(|_| reasons.len() < REASONS).and_then(|id| self.world.trace().get(id)) {
            let words = self.pieces(&self.describer.line(&record));
            reasons.push(Reason { at: record.moment.time, words });
            next = record.cause;
        }
        reasons
    }

    pub(crate) fn endpoint(&self, endpoint: Endpoint) -> Piece {
        let target = match endpoint {
            Endpoint::Node(node) => Target::Node(node),
            Endpoint::Client(client) => Target::Client(client),
        };
        Piece::Mention(self.names().endpoint(endpoint), target)
    }

    /// Splits a text so that the names in it link to their targets.
    pub(crate) fn pieces(&self, words: &str) -> Vec<Piece> {
        let mut pieces = Vec::new();
        let mut plain = String::new();
        let mut rest = words;
        while !rest.is_empty() {
            let is_word = |letter: char| letter.is_alphanumeric() || letter == '_';
            let begins = rest.starts_with(is_word);
            let end = rest.find(|letter| is_word(letter) != begins).unwrap_or(rest.len());
            let (word, after) = rest.split_at(end);
            match self.named(word).filter(|_| begins) {
                Some(target) => {
                    if !plain.is_empty() {
                        pieces.push(Piece::Text(std::mem::take(&mut plain)));
                    }
                    pieces.push(Piece::Mention(word.to_owned(), target));
                }
                None => plain.push_str(word),
            }
            rest = after;
        }
        if !plain.is_empty() {
            pieces.push(Piece::Text(plain));
        }
        pieces
    }

    /// The target that a word names, if there is such a target at the cursor.
    fn named(&self, word: &str) -> Option<Target> {
        let number = |prefix: &str| word.strip_prefix(prefix).and_then(|digits| digits.parse::<u32>().ok());
        if let Some(node) = number("n").and_then(|number| u8::try_from(number).ok()).map(NodeId) {
            return self.world.node(node).map(|_| Target::Node(node));
        }
        if let Some(op) = number("op").map(OpId) {
            return self.chronicle.operation(op).filter(|bar| self.has(bar.record)).map(|_| Target::Operation(op));
        }
        let clients = (0..self.world.config().clients.len()).map(|at| ClientId(at as u8));
        clients.into_iter().find(|client| self.names().client(*client) == word).map(Target::Client)
    }
}

/// A short duration: "0.7 ms", "25 ms", "1.40 s".
pub(crate) fn length(length: SimDuration) -> String {
    match length.0 {
        us @ 0..1_000 => format!("{us} µs"),
        us @ 1_000..10_000 => format!("{}.{} ms", us / 1_000, us / 100 % 10),
        us @ 10_000..1_000_000 => format!("{} ms", us / 1_000),
        us => format!("{}.{:02} s", us / 1_000_000, us / 10_000 % 100),
    }
}
