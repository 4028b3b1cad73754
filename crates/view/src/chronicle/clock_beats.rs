//! What the error of a server's clock leads to, as beats of the chronicle, and the captions of these.

use netsplit_sim::base::{NodeId, RequestId, SimDuration};

use crate::describe::Names;

/// A shorter wait for the clock gets no caption: it is over before one is read.
const WORTH_TELLING: SimDuration = SimDuration::from_millis(10);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClockBeat {
    /// A write has its copies, and waits so long for its stamp to pass.
    Waits { request: RequestId, left: SimDuration },
    /// A read has met a write inside its uncertainty window.
    Restarts { request: RequestId },
    /// The server has stopped itself.
    Stops,
}

impl ClockBeat {
    /// The attempt that it is about.
    #[must_use]
    pub fn request(self) -> Option<RequestId> {
        match self {
            Self::Waits { request, .. } | Self::Restarts { request } => Some(request),
            Self::Stops => None,
        }
    }

    /// Its caption, if it has one.
    pub(crate) fn words(self, node: NodeId, names: &Names<'_>) -> Option<String> {
        match self {
            Self::Waits { request, left } => (left >= WORTH_TELLING)
                .then(|| format!("{}'s write is copied, and waits for the clock.", names.client(request.client))),
            Self::Restarts { request } => Some(format!(
                "{}'s read meets a write that may be older, and starts again.",
                names.client(request.client)
            )),
            Self::Stops => Some(format!("{node} finds its clock far from the others, and stops itself.")),
        }
    }
}
