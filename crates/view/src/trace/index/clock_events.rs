//! Key events caused by clock uncertainty or skew, and their captions.

use netsplit_sim::base::{NodeId, RequestId, SimDuration};

use crate::text::describe::Names;

/// A shorter commit wait gets no caption: it would be over before the caption could be read.
const MIN_CAPTIONED_WAIT: SimDuration = SimDuration::from_millis(10);

/// A visible effect of clock uncertainty or skew.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClockEvent {
    /// A write is replicated and must wait another `left` for its timestamp to be in the past.
    CommitWait { request: RequestId, left: SimDuration },
    /// A read found a write inside its uncertainty window and restarts.
    ReadRestart { request: RequestId },
    /// The node shut itself down because its clock is too far from the others.
    SelfShutdown,
}

impl ClockEvent {
    /// The client request that the event concerns, if any.
    #[must_use]
    pub fn request(self) -> Option<RequestId> {
        match self {
            Self::CommitWait { request, .. } | Self::ReadRestart { request } => Some(request),
            Self::SelfShutdown => None,
        }
    }

    /// The sentence shown to the user for this event at `node`; `None` for a commit wait that is too short to mention.
    pub(crate) fn caption(self, node: NodeId, names: &Names<'_>) -> Option<String> {
        match self {
            Self::CommitWait { request, left } => (left >= MIN_CAPTIONED_WAIT).then(|| {
                format!("{}'s write was replicated, and began to wait for the clock.", names.client(request.client))
            }),
            Self::ReadRestart { request } => {
                Some(format!("{}'s read met a write that might be older, and restarted.", names.client(request.client)))
            }
            Self::SelfShutdown => Some(format!("{node} found its clock far from the others, and stopped itself.")),
        }
    }
}
