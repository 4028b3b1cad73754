//! Released names that have been replaced. They keep working, but are hidden and deprecated. Each inner module is re-exported by
//! the module that it is named after. Enums, tuple structs and traits are re-exported, not aliased, because an alias can't stand in
//! for them everywhere; the compiler gives no warning for those.

pub(crate) mod root {
    #[deprecated = "renamed to `request_of`"]
    pub fn asked(update: &netsplit_sim::protocol::Update) -> crate::OpRequest {
        crate::request_of(update)
    }
    #[deprecated = "renamed to `completion_of`"]
    pub fn end_of(
        update: &netsplit_sim::protocol::Update,
        outcome: Option<&netsplit_sim::sim::Outcome>,
    ) -> crate::Completion {
        crate::completion_of(update, outcome)
    }
    #[deprecated = "renamed to `ElementOutcome`"]
    pub type Fate = crate::ElementOutcome;
    #[deprecated = "renamed to `LeadershipPeriod`"]
    pub type Leadership = crate::LeadershipPeriod;
    #[deprecated = "renamed to `SetMember`"]
    pub type Member = crate::SetMember;
    #[deprecated = "renamed to `RecordedOp`"]
    pub type Recorded = crate::RecordedOp;
    #[deprecated = "renamed to `ReadFreshness`"]
    pub type Sight = crate::ReadFreshness;
    #[deprecated = "renamed to `Completion`"]
    pub use crate::Completion as End;
    #[deprecated = "renamed to `HistoryDialect`"]
    pub use crate::HistoryDialect as Reading;
    #[deprecated = "renamed to `OpRequest`"]
    pub use crate::OpRequest as Ask;
    #[deprecated = "renamed to `OpResponse`"]
    pub use crate::OpResponse as Answer;
    #[deprecated = "renamed to `ReadAge`"]
    pub use crate::ReadAge as Age;
}

#[doc(hidden)]
impl crate::EventLine {
    #[deprecated = "renamed to `from_fields`"]
    pub fn of<'n>(fields: impl IntoIterator<Item = (&'n str, crate::Datum)>) -> Result<Self, crate::BadEvent> {
        Self::from_fields(fields)
    }
}

#[doc(hidden)]
impl crate::History {
    #[deprecated = "renamed to `from_trace`"]
    pub fn of<B, N>(records: impl IntoIterator<Item = netsplit_sim::sim::Record<B, N>>) -> Self {
        Self::from_trace(records)
    }
}

#[doc(hidden)]
impl crate::Invariant {
    #[deprecated = "renamed to `from_id`"]
    pub fn of_id(id: &str) -> Option<Self> {
        Self::from_id(id)
    }
}

#[doc(hidden)]
impl crate::Leaderships {
    #[deprecated = "renamed to `observe`"]
    pub fn see(&mut self, now: netsplit_sim::base::SimTime, facts: &dyn crate::Facts) {
        self.observe(now, facts)
    }
}

#[doc(hidden)]
impl crate::LineReader {
    #[deprecated = "renamed to `add_line`"]
    pub fn take(&mut self, number: usize, line: crate::EventLine) -> Result<(), crate::BadLine> {
        self.add_line(number, line)
    }
}

#[doc(hidden)]
impl crate::LiveRegisters {
    #[deprecated = "renamed to `replay`"]
    pub fn read(&mut self, observed: &crate::Observed) {
        self.replay(observed)
    }

    #[deprecated = "renamed to `has_non_registers`"]
    pub fn has_others(&self) -> bool {
        self.has_non_registers()
    }

    #[deprecated = "renamed to `last_read`"]
    pub fn last_sight(&self, key: &std::sync::Arc<str>) -> Option<crate::ReadFreshness> {
        self.last_read(key)
    }

    #[deprecated = "renamed to `reads`"]
    pub fn sights(&self) -> impl Iterator<Item = crate::ReadFreshness> + '_ {
        self.reads()
    }
}

#[doc(hidden)]
impl crate::Observed {
    #[deprecated = "renamed to `from_history`"]
    pub fn of(history: &crate::History) -> Self {
        Self::from_history(history)
    }

    #[deprecated = "renamed to `set_time`"]
    pub fn pass(&mut self, now: Option<netsplit_sim::base::SimTime>) {
        self.set_time(now)
    }
}

#[doc(hidden)]
impl crate::ObservedOp {
    #[deprecated = "renamed to `response`"]
    pub fn answer(&self) -> Option<&crate::OpResponse> {
        self.response()
    }
}

#[doc(hidden)]
impl crate::Staleness {
    #[deprecated = "renamed to `from_registers`"]
    pub fn of(live: &crate::LiveRegisters, observed: &crate::Observed) -> Self {
        Self::from_registers(live, observed)
    }
}

#[doc(hidden)]
impl<W> crate::Verdict<W> {
    #[deprecated = "renamed to `without_witness`"]
    pub fn plain(self) -> crate::Verdict {
        self.without_witness()
    }
}
