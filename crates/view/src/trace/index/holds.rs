//! What the index knows about messages that links held.

use netsplit_sim::base::SimTime;

use super::{MessageSpan, TraceIndex};

impl TraceIndex {
    /// Whether a link holds a message, or held it until it was delivered or dropped.
    pub(crate) fn was_held(&self, span: &MessageSpan) -> bool {
        let ended = span.end.map(|end| end.record);
        self.holds.as_ref().is_some_and(|holds| holds.has_held((span.from, span.to), span.message, ended))
    }

    /// The times at which held messages were delivered or dropped, in order.
    pub(crate) fn releases(&self) -> &[SimTime] {
        self.holds.as_ref().map_or(&[], |holds| holds.handled_at())
    }
}
