//! Translates the messages and notes of leaderless replicas into the chronicle's terms, which all protocols share.

use netsplit_protocols::leaderless::node::{Leaderless, LeaderlessConfig, LeaderlessMessage, LeaderlessNote, Versions};
use netsplit_sim::base::{RequestId, TimerId, WaitId};
use netsplit_sim::data::{Branch, Stamp};
use netsplit_sim::protocol::Key;

use crate::chronicle::MessageKind;
use crate::chronicle::said::{About, Chronicled, News, Said, WaitFor};

impl Chronicled for Leaderless {
    fn said(message: &LeaderlessMessage) -> Said {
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
            | LeaderlessMessage::Forward(_) => MessageKind::Ask,
            LeaderlessMessage::GetReply { .. }
            | LeaderlessMessage::NotYet { .. }
            | LeaderlessMessage::Forwarded { .. } => MessageKind::Held,
            LeaderlessMessage::Compare { .. } => MessageKind::Compare,
            LeaderlessMessage::Differ { .. } => MessageKind::Compared,
            LeaderlessMessage::Gossip { .. } => MessageKind::Gossip,
        };
        let about = if is_routine(message) { About::Routine } else { About::Other };
        Said { kind, term: None, about }
    }

    fn news(note: &LeaderlessNote) -> News {
        match note {
            LeaderlessNote::TooFewAlive { .. }
            | LeaderlessNote::OwnerAway { .. }
            | LeaderlessNote::GaveUp { .. }
            | LeaderlessNote::NoText { .. }
            | LeaderlessNote::NotYet { .. } => News::Refusal,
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
            | LeaderlessNote::Typed { .. } => News::Other,
        }
    }

    fn is_election_timer(_: TimerId) -> bool {
        false
    }

    /// Each key has its own replicas, and each request its own quorum.
    fn has_majorities(_: &LeaderlessConfig) -> bool {
        false
    }

    fn leaderless(config: &LeaderlessConfig) -> Option<&LeaderlessConfig> {
        Some(config)
    }

    fn as_replicas(note: &LeaderlessNote) -> Option<&LeaderlessNote> {
        Some(note)
    }

    fn stamps(message: &LeaderlessMessage) -> Vec<(Option<Key>, Stamp)> {
        let one = |key: Option<&Key>, versions: &Versions| newest(versions).map(|stamp| (key.cloned(), stamp));
        match message {
            LeaderlessMessage::Put { key, versions, .. }
            | LeaderlessMessage::Repair { key, versions }
            | LeaderlessMessage::Handoff { key, versions, .. } => one(Some(key), versions).into_iter().collect(),
            LeaderlessMessage::GetReply { versions, .. } => {
                versions.as_ref().and_then(|versions| one(None, versions)).into_iter().collect()
            }
            LeaderlessMessage::Sync { cells, .. }
            | LeaderlessMessage::Causes { cells }
            | LeaderlessMessage::CatchUpPart { cells, .. } => {
                cells.iter().filter_map(|(key, versions)| one(Some(key), versions)).collect()
            }
            LeaderlessMessage::PutAck { .. }
            | LeaderlessMessage::Get { .. }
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

    fn write_in(message: &LeaderlessMessage) -> Option<RequestId> {
        if let LeaderlessMessage::Put { request, .. } = message { Some(*request) } else { None }
    }

    fn wait(wait: WaitId) -> WaitFor {
        WaitFor::Replicas(wait.kind, wait.number)
    }
}

fn newest(versions: &Versions) -> Option<Stamp> {
    match versions {
        Versions::Lww(register) => register.newest().map(|newest| newest.stamp),
        Versions::Resting(resting) => newest(&resting.versions),
        Versions::Siblings(_)
        | Versions::ServerVectors(_)
        | Versions::Counter(_)
        | Versions::Set(_)
        | Versions::Text(_)
        | Versions::TwoPhaseSet(_)
        | Versions::LwwSet(_) => None,
    }
}

/// Heartbeats and comparisons of Merkle trees. Where a comparison finds a difference, its first answer and the versions sent are
/// news. The descent between them takes so many short messages that nothing else would be told.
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
