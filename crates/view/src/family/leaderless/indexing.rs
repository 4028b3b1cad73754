//! Summarizes the messages and notes of leaderless replicas for the trace index.

use netsplit_protocols::leaderless::node::{Leaderless, LeaderlessConfig, LeaderlessMessage, LeaderlessNote, Versions};
use netsplit_sim::base::{RequestId, TimerId, WaitId};
use netsplit_sim::data::{Branch, LwwTimestamp};
use netsplit_sim::protocol::Key;

use crate::trace::index::MessageKind;
use crate::trace::index::summary::{Indexable, MessageContent, MessageSummary, NoteSummary, WaitFor};

impl Indexable for Leaderless {
    fn summarize_message(message: &LeaderlessMessage) -> MessageSummary {
        let kind = match message {
            LeaderlessMessage::Put { .. }
            | LeaderlessMessage::Repair { .. }
            | LeaderlessMessage::Handoff { .. }
            | LeaderlessMessage::Sync { .. }
            | LeaderlessMessage::Causes { .. }
            | LeaderlessMessage::CatchUpPart { .. }
            | LeaderlessMessage::Letters { .. } => MessageKind::Version,
            LeaderlessMessage::PutAck { .. }
            | LeaderlessMessage::HandoffAck { .. }
            | LeaderlessMessage::LettersAck { .. } => MessageKind::VersionAck,
            LeaderlessMessage::Get { .. }
            | LeaderlessMessage::Lacks { .. }
            | LeaderlessMessage::CatchUp { .. }
            | LeaderlessMessage::Forward(_) => MessageKind::Query,
            LeaderlessMessage::GetReply { .. }
            | LeaderlessMessage::NotYet { .. }
            | LeaderlessMessage::Forwarded { .. } => MessageKind::QueryReply,
            LeaderlessMessage::Compare { .. } => MessageKind::MerkleCompare,
            LeaderlessMessage::Differ { .. } => MessageKind::MerkleDiff,
            LeaderlessMessage::Gossip { .. } => MessageKind::Gossip,
        };
        let content = match message {
            LeaderlessMessage::PutAck { request } | LeaderlessMessage::GetReply { request, .. } => {
                MessageContent::About(*request)
            }
            _ if is_routine(message) => MessageContent::Routine,
            _ => MessageContent::Other,
        };
        MessageSummary { kind, term: None, content }
    }

    fn summarize_note(note: &LeaderlessNote) -> NoteSummary {
        match note {
            LeaderlessNote::TooFewAlive { .. }
            | LeaderlessNote::OwnerAway { .. }
            | LeaderlessNote::GaveUp { .. }
            | LeaderlessNote::NoText { .. }
            | LeaderlessNote::NotYet { .. } => NoteSummary::Rejected,
            LeaderlessNote::Wrote { .. }
            | LeaderlessNote::Enough { .. }
            | LeaderlessNote::HintForgotten { .. }
            | LeaderlessNote::Merged { .. }
            | LeaderlessNote::Repairs { .. }
            | LeaderlessNote::HintKept { .. }
            | LeaderlessNote::HintDelivered { .. }
            | LeaderlessNote::HintExpired { .. }
            | LeaderlessNote::TreesDiffer { .. }
            | LeaderlessNote::Purged { .. }
            | LeaderlessNote::Suspects { .. }
            | LeaderlessNote::Trusts { .. }
            | LeaderlessNote::HeldBack { .. }
            | LeaderlessNote::Behind { .. }
            | LeaderlessNote::Erased
            | LeaderlessNote::CaughtUp { .. }
            | LeaderlessNote::Typed { .. } => NoteSummary::Other,
        }
    }

    fn is_election_timer(_: TimerId) -> bool {
        false
    }

    /// Each key has its own replicas, and each request its own quorum.
    fn needs_majority(_: &LeaderlessConfig) -> bool {
        false
    }

    fn leaderless_config(config: &LeaderlessConfig) -> Option<&LeaderlessConfig> {
        Some(config)
    }

    fn as_leaderless_note(note: &LeaderlessNote) -> Option<&LeaderlessNote> {
        Some(note)
    }

    fn as_leaderless_message(message: &LeaderlessMessage) -> Option<&LeaderlessMessage> {
        Some(message)
    }

    fn version_timestamps(message: &LeaderlessMessage) -> Vec<(Key, LwwTimestamp)> {
        let one = |key: &Key, versions: &Versions| newest_timestamp(versions).map(|stamp| (key.clone(), stamp));
        match message {
            LeaderlessMessage::Put { key, versions, .. }
            | LeaderlessMessage::Repair { key, versions }
            | LeaderlessMessage::Handoff { key, versions, .. } => one(key, versions).into_iter().collect(),
            LeaderlessMessage::Sync { cells, .. }
            | LeaderlessMessage::Causes { cells }
            | LeaderlessMessage::CatchUpPart { cells, .. } => {
                cells.iter().filter_map(|(key, versions)| one(key, versions)).collect()
            }
            LeaderlessMessage::PutAck { .. }
            | LeaderlessMessage::Get { .. }
            | LeaderlessMessage::GetReply { .. }
            | LeaderlessMessage::HandoffAck { .. }
            | LeaderlessMessage::Forward(_)
            | LeaderlessMessage::Forwarded { .. }
            | LeaderlessMessage::Compare { .. }
            | LeaderlessMessage::Differ { .. }
            | LeaderlessMessage::Gossip { .. }
            | LeaderlessMessage::Letters { .. }
            | LeaderlessMessage::LettersAck { .. }
            | LeaderlessMessage::CatchUp { .. }
            | LeaderlessMessage::NotYet { .. }
            | LeaderlessMessage::Lacks { .. } => Vec::new(),
        }
    }

    fn carried_write(message: &LeaderlessMessage) -> Option<RequestId> {
        if let LeaderlessMessage::Put { request, .. } = message { Some(*request) } else { None }
    }

    fn classify_wait(wait: WaitId) -> WaitFor {
        WaitFor::Replicas(wait.kind, wait.number)
    }
}

/// The timestamp of the winning version, under last-writer-wins.
fn newest_timestamp(versions: &Versions) -> Option<LwwTimestamp> {
    match versions {
        Versions::Lww(register) => register.newest().map(|newest| newest.stamp),
        Versions::Resting(resting) => newest_timestamp(&resting.versions),
        Versions::Siblings(_)
        | Versions::ServerVectors(_)
        | Versions::Counter(_)
        | Versions::Set(_)
        | Versions::Text(_)
        | Versions::TwoPhaseSet(_)
        | Versions::LwwSet(_) => None,
    }
}

/// Whether a message is background traffic: gossip and Merkle tree comparisons. When a comparison finds a difference,
/// its first reply and the versions sent are foreground. The descent in between takes so many short messages that it
/// would crowd out everything else.
fn is_routine(message: &LeaderlessMessage) -> bool {
    match message {
        LeaderlessMessage::Gossip { .. } | LeaderlessMessage::Compare { .. } => true,
        LeaderlessMessage::Differ { branches } => !branches.contains(&Branch::ROOT),
        LeaderlessMessage::Put { .. }
        | LeaderlessMessage::PutAck { .. }
        | LeaderlessMessage::Get { .. }
        | LeaderlessMessage::GetReply { .. }
        | LeaderlessMessage::Repair { .. }
        | LeaderlessMessage::Handoff { .. }
        | LeaderlessMessage::HandoffAck { .. }
        | LeaderlessMessage::Forward(_)
        | LeaderlessMessage::Forwarded { .. }
        | LeaderlessMessage::Sync { .. }
        | LeaderlessMessage::Letters { .. }
        | LeaderlessMessage::LettersAck { .. }
        | LeaderlessMessage::Lacks { .. }
        | LeaderlessMessage::Causes { .. }
        | LeaderlessMessage::CatchUp { .. }
        | LeaderlessMessage::CatchUpPart { .. }
        | LeaderlessMessage::NotYet { .. } => false,
    }
}
