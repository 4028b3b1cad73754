//! Released names that have been replaced. They keep working, but are hidden and deprecated. Each inner module is
//! re-exported by the module that it is named after. Enums, tuple structs and traits are re-exported, not aliased,
//! because an alias can't stand in for them everywhere; the compiler gives no warning for those.

pub(crate) mod root {
    #[deprecated = "renamed to `format_number`"]
    pub fn grouped(number: f64) -> String {
        crate::format_number(number)
    }
    #[deprecated = "renamed to `replace_cas_with_read_then_write`"]
    pub fn look_then_write(scenario: &mut netsplit_released::lesson::Scenario) {
        crate::replace_cas_with_read_then_write(scenario)
    }
    #[deprecated = "renamed to `best_keyword_match`"]
    pub fn with_most<'t>(texts: Vec<&'t str>, words: &[String]) -> Option<&'t str> {
        crate::best_keyword_match(texts, words)
    }
    #[deprecated = "renamed to `AnswerClaim`"]
    pub type Claimed = crate::AnswerClaim;
    #[deprecated = "renamed to `ClarifyingQuestion`"]
    pub type Clarify = crate::ClarifyingQuestion;
    #[deprecated = "renamed to `CountingRules`"]
    pub type Counting = crate::CountingRules;
    #[deprecated = "renamed to `DotGrid`"]
    pub type Dots = crate::DotGrid;
    #[deprecated = "renamed to `EndingV1`"]
    pub type End = crate::EndingV1;
    #[deprecated = "renamed to `BusinessNeed`"]
    pub type Need = crate::BusinessNeed;
    #[deprecated = "renamed to `OperationV1`"]
    pub type Operation = crate::OperationV1;
    #[deprecated = "renamed to `SimulatedUser`"]
    pub type Person = crate::SimulatedUser;
    #[deprecated = "renamed to `CountedRunV1`"]
    pub type Play = crate::CountedRunV1;
    #[deprecated = "renamed to `CountedRun`"]
    pub type Played = crate::CountedRun;
    #[deprecated = "renamed to `RubricPoint`"]
    pub type Point = crate::RubricPoint;
    #[deprecated = "renamed to `QuestionV1`"]
    pub type Question = crate::QuestionV1;
    #[deprecated = "renamed to `QuestionsV1`"]
    pub type Questions = crate::QuestionsV1;
    #[deprecated = "renamed to `ValueTrail`"]
    pub type Row = crate::ValueTrail;
    #[deprecated = "renamed to `DesignRun`"]
    pub type Run = crate::DesignRun;
    #[deprecated = "renamed to `ExclusiveItem`"]
    pub type Thing = crate::ExclusiveItem;
    #[deprecated = "renamed to `RunIdV1`"]
    pub type Turn = crate::RunIdV1;
    #[deprecated = "renamed to `WaitChart`"]
    pub type Waits = crate::WaitChart;
    #[deprecated = "renamed to `BusinessMetric`"]
    pub use crate::BusinessMetric as Count;
    #[deprecated = "renamed to `InterviewPhase`"]
    pub use crate::InterviewPhase as Part;
    #[deprecated = "renamed to `SCREEN_TIME_MAX`"]
    pub use crate::SCREEN_TIME_MAX as ON_SCREEN;
    #[deprecated = "renamed to `UserOutcome`"]
    pub use crate::UserOutcome as Fate;
}

#[cfg(feature = "files")]
pub(crate) mod file {
    #[deprecated = "renamed to `ParsedQuestion`"]
    pub use crate::file::ParsedQuestion as Written;
}

#[doc(hidden)]
impl crate::Attempt {
    #[deprecated = "renamed to `mark_seen`"]
    pub fn see(&mut self, id: crate::RunId) {
        self.mark_seen(id)
    }

    #[deprecated = "renamed to `previous_design`"]
    pub fn before(&self, id: crate::RunId) -> Option<crate::RunId> {
        self.previous_design(id)
    }
}

#[doc(hidden)]
impl crate::CountedRun {
    #[deprecated = "renamed to `user_dots_at`"]
    pub fn people_at(
        &self,
        now: netsplit_sim::base::SimTime,
        words: &[(crate::BusinessMetric, String)],
    ) -> crate::DotGrid {
        self.user_dots_at(now, words)
    }

    #[deprecated = "renamed to `item_dots_at`"]
    pub fn things_at(&self, now: netsplit_sim::base::SimTime) -> crate::DotGrid {
        self.item_dots_at(now)
    }

    #[deprecated = "renamed to `playback_range`"]
    pub fn shown(&self) -> (netsplit_sim::base::SimTime, netsplit_sim::base::SimTime) {
        self.playback_range()
    }
}

#[doc(hidden)]
impl crate::Counts {
    #[deprecated = "renamed to `satisfy`"]
    pub fn fit(&self, bounds: &[(crate::BusinessMetric, netsplit_session::lesson::Comparison)]) -> bool {
        self.satisfy(bounds)
    }
}

#[doc(hidden)]
impl crate::QuestionV1 {
    #[deprecated = "renamed to `acks_before_replicating`"]
    pub fn rests_on_one_copy(&self, turn: crate::RunIdV1) -> bool {
        self.acks_before_replicating(turn)
    }

    #[deprecated = "renamed to `sloppy_replication_factor`"]
    pub fn copies(&self, turn: crate::RunIdV1) -> Option<u8> {
        self.sloppy_replication_factor(turn)
    }
}

#[doc(hidden)]
impl crate::Task {
    #[deprecated = "renamed to `outcome_text`"]
    pub fn told(
        &self,
        run: usize,
        counts: &crate::Counts,
    ) -> Option<(String, Vec<netsplit_session::lesson::text::TextSpan>)> {
        self.outcome_text(run, counts)
    }
}
