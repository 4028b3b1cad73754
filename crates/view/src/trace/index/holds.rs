//! What the index knows about messages that links held, and timers that were fired by hand.

use netsplit_sim::base::{NodeId, SimTime};

use super::{KeyEventKind, MessageSpan, TraceIndex, TracePoint};

impl TraceIndex {
    /// Whether a link holds a message, or held it until it was delivered or dropped.
    pub(crate) fn was_held(&self, span: &MessageSpan) -> bool {
        let ended = span.end.map(|end| end.record);
        self.by_hand.as_ref().is_some_and(|it| it.has_held((span.from, span.to), span.message, ended))
    }

    /// The times at which held messages were delivered or dropped, in order.
    pub(crate) fn releases(&self) -> &[SimTime] {
        self.by_hand.as_ref().map_or(&[], |it| it.handled_at())
    }

    /// Whether the timer that a node has handled last before `when`, at the same instant, is its election timer and was
    /// fired by hand.
    pub(crate) fn follows_fired_timer(&self, node: NodeId, when: TracePoint) -> bool {
        let before = &self.key_events()[..self.key_events().partition_point(|it| it.when.record < when.record)];
        let mut at_once = before.iter().rev().take_while(|it| it.when.at == when.at);
        let timeout = at_once.find(|it| matches!(it.kind, KeyEventKind::ElectionTimeout { node: own } if own == node));
        timeout.zip(self.by_hand.as_ref()).is_some_and(|(timeout, it)| it.was_fired(timeout.when.record))
    }
}
