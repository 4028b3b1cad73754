//! Released names that have been replaced. They keep working, but are hidden and deprecated. Each inner module is re-exported by
//! the module that it is named after. Enums, tuple structs and traits are re-exported, not aliased, because an alias can't stand in
//! for them everywhere; the compiler gives no warning for those.

use crate::frozen::{Frozen, back, up_all};

pub(crate) mod lesson {
    #[deprecated = "renamed to `round_trip_between`"]
    pub fn between(one: &netsplit_sim::sim::Site, other: &netsplit_sim::sim::Site) -> netsplit_sim::base::SimDuration {
        crate::lesson::round_trip_between(one, other)
    }
    #[deprecated = "renamed to `highest_term`"]
    pub fn epoch(facts: &dyn netsplit_check::Facts) -> u64 {
        crate::lesson::highest_term(facts)
    }
    #[deprecated = "renamed to `move_command`"]
    pub fn moving(
        who: netsplit_sim::base::Endpoint,
        to: netsplit_sim::sim::Site,
        all: &[(netsplit_sim::base::Endpoint, netsplit_sim::sim::Site)],
    ) -> netsplit_sim::sim::Command {
        crate::lesson::move_command(who, to, all)
    }
    #[deprecated = "renamed to `one_way_delay`"]
    pub fn one_way(arg0: netsplit_sim::base::SimDuration) -> netsplit_sim::base::Distribution {
        crate::lesson::one_way_delay(arg0)
    }
    #[deprecated = "renamed to `current_sites`"]
    pub fn whereabouts(
        config: &netsplit_sim::sim::WorldConfig,
        moved: &[(netsplit_sim::base::Endpoint, netsplit_sim::sim::Site)],
    ) -> Vec<(netsplit_sim::base::Endpoint, netsplit_sim::sim::Site)> {
        crate::lesson::current_sites(config, moved)
    }
    #[deprecated = "renamed to `PredictionChoice`"]
    pub type Answer = crate::lesson::PredictionChoice;
    #[deprecated = "renamed to `CommonQuestion`"]
    pub type Asked = crate::lesson::CommonQuestion;
    #[deprecated = "renamed to `StoryPrediction`"]
    pub type Bet = crate::lesson::StoryPrediction;
    #[deprecated = "renamed to `GalleryCard`"]
    pub type Card = crate::lesson::GalleryCard;
    #[deprecated = "renamed to `ScenarioChange`"]
    pub type Change = crate::lesson::ScenarioChange;
    #[deprecated = "renamed to `AnswerChoice`"]
    pub type Choice = crate::lesson::AnswerChoice;
    #[deprecated = "renamed to `ScenarioEntry`"]
    pub type Entry = crate::lesson::ScenarioEntry;
    #[deprecated = "renamed to `GalleryGroup`"]
    pub type Group = crate::lesson::GalleryGroup;
    #[deprecated = "renamed to `ScenarioIndex`"]
    pub type Index = crate::lesson::ScenarioIndex;
    #[deprecated = "renamed to `FactSubjects`"]
    pub type Named = crate::lesson::FactSubjects;
    #[deprecated = "renamed to `FollowUpLink`"]
    pub type Next = crate::lesson::FollowUpLink;
    #[deprecated = "renamed to `MeasuredSystem`"]
    pub type Placed = crate::lesson::MeasuredSystem;
    #[deprecated = "renamed to `PublishedClass`"]
    pub type Published = crate::lesson::PublishedClass;
    #[deprecated = "renamed to `MultipleChoice`"]
    pub type Question = crate::lesson::MultipleChoice;
    #[deprecated = "renamed to `StepSetup`"]
    pub type Setup = crate::lesson::StepSetup;
    #[deprecated = "renamed to `FactContext`"]
    pub type Sight<'a> = crate::lesson::FactContext<'a>;
    #[deprecated = "renamed to `Citation`"]
    pub type Source = crate::lesson::Citation;
    #[deprecated = "renamed to `ComparisonStart`"]
    pub type Start = crate::lesson::ComparisonStart;
    #[deprecated = "renamed to `LessonStep`"]
    pub type Step = crate::lesson::LessonStep;
    #[deprecated = "renamed to `ExtraStore`"]
    pub type Store = crate::lesson::ExtraStore;
    #[deprecated = "renamed to `FactDescriber`"]
    pub type Telling<'t> = crate::lesson::FactDescriber<'t>;
    #[deprecated = "renamed to `PartitionBehaviour`"]
    pub type UnderCut = crate::lesson::PartitionBehaviour;
    #[deprecated = "renamed to `WaitUntil`"]
    pub type Until = crate::lesson::WaitUntil;
    #[deprecated = "renamed to `ClaimMonitor`"]
    pub type Watcher = crate::lesson::ClaimMonitor;
    #[deprecated = "renamed to `StepProperties`"]
    pub type Way = crate::lesson::StepProperties;
    #[deprecated = "renamed to `ClaimedOutcome`"]
    pub use crate::lesson::ClaimedOutcome as OutcomeWord;
    #[deprecated = "renamed to `DecidingRecord`"]
    pub use crate::lesson::DecidingRecord as Deciding;
    #[deprecated = "renamed to `LinkTarget`"]
    pub use crate::lesson::LinkTarget as Opens;
    #[deprecated = "renamed to `MinorityRead`"]
    pub use crate::lesson::MinorityRead as Heard;
    #[deprecated = "renamed to `MinorityWrite`"]
    pub use crate::lesson::MinorityWrite as Fate;
    #[deprecated = "renamed to `ProcessState`"]
    pub use crate::lesson::ProcessState as NodeWord;
    #[deprecated = "renamed to `RunMode`"]
    pub use crate::lesson::RunMode as Runs;
    #[deprecated = "renamed to `ScriptAction`"]
    pub use crate::lesson::ScriptAction as Act;
    #[deprecated = "renamed to `StageHighlight`"]
    pub use crate::lesson::StageHighlight as Mark;
    #[deprecated = "renamed to `StepActivity`"]
    pub use crate::lesson::StepActivity as Happening;
    #[deprecated = "renamed to `StepKeyword`"]
    pub use crate::lesson::StepKeyword as StepWord;
}

pub(crate) mod lesson_hands {
    #[deprecated = "renamed to `closest_manual_operation`"]
    pub fn by_hand(
        wanted: &netsplit_sim::protocol::Operation,
        scenario: &crate::lesson::Scenario,
        asked: u64,
        has_conflict: bool,
    ) -> Option<netsplit_sim::protocol::Operation> {
        crate::lesson::hands::closest_manual_operation(wanted, scenario, asked, has_conflict)
    }
    #[deprecated = "renamed to `manual_key`"]
    pub fn own_key(scenario: &crate::lesson::Scenario) -> netsplit_sim::protocol::Key {
        crate::lesson::hands::manual_key(scenario)
    }
    #[deprecated = "renamed to `manual_value`"]
    pub fn own_value(asked: u64) -> netsplit_sim::protocol::Value {
        crate::lesson::hands::manual_value(asked)
    }
    #[deprecated = "renamed to `equivalent_tools`"]
    pub fn ways_to(command: &netsplit_sim::sim::Command) -> &'static [crate::lesson::Tool] {
        crate::lesson::hands::equivalent_tools(command)
    }
    #[deprecated = "renamed to `command_keyword`"]
    pub fn word(command: &netsplit_sim::sim::Command) -> &'static str {
        crate::lesson::hands::command_keyword(command)
    }
}

pub(crate) mod lesson_text {
    #[deprecated = "renamed to `plain_text`"]
    pub fn plain(spans: &[crate::lesson::text::TextSpan]) -> String {
        crate::lesson::text::plain_text(spans)
    }
    #[deprecated = "renamed to `TextSpan`"]
    pub use crate::lesson::text::TextSpan as Span;
}

pub(crate) mod session {
    #[deprecated = "renamed to `CheckpointSpacing`"]
    pub type Spacing = crate::session::CheckpointSpacing;
}

pub(crate) mod session_homework {
    #[deprecated = "renamed to `lesson_hash`"]
    pub fn edition(lesson: &crate::lesson::Lesson) -> u64 {
        crate::session::homework::lesson_hash(lesson)
    }
    #[deprecated = "renamed to `GoalActions`"]
    pub type Actions = crate::session::homework::GoalActions;
    #[deprecated = "renamed to `Submission`"]
    pub type HandedIn = crate::session::homework::Submission;
    #[deprecated = "renamed to `HomeworkGrades`"]
    pub type Marks = crate::session::homework::HomeworkGrades;
    #[deprecated = "renamed to `StepWork`"]
    pub type Work = crate::session::homework::StepWork;
    #[deprecated = "renamed to `GoalGrade`"]
    pub use crate::session::homework::GoalGrade as Mark;
    #[deprecated = "renamed to `HomeworkFileError`"]
    pub use crate::session::homework::HomeworkFileError as FileError;
}

pub(crate) mod session_link {
    #[deprecated = "renamed to `trim_punctuation`"]
    pub fn bare(name: &str) -> &str {
        crate::session::link::trim_punctuation(name)
    }
    #[deprecated = "renamed to `query_and_fragment`"]
    pub fn parts(search: &str, fragment: String) -> (String, String) {
        crate::session::link::query_and_fragment(search, fragment)
    }
}

pub(crate) mod session_pacelc {
    #[deprecated = "renamed to `measure_pacelc`"]
    pub async fn place(
        scenario: &crate::lesson::Scenario,
        goes_on: impl AsyncFnMut() -> bool,
    ) -> Result<crate::session::pacelc::PacelcMeasurement, crate::session::pacelc::PacelcError> {
        crate::session::pacelc::measure_pacelc(scenario, goes_on).await
    }
    #[deprecated = "renamed to `PacelcMeasurement`"]
    pub type Place = crate::session::pacelc::PacelcMeasurement;
    #[deprecated = "renamed to `PacelcError`"]
    pub use crate::session::pacelc::PacelcError as PlaceError;
}

pub(crate) mod session_proof {
    #[deprecated = "renamed to `SeedProver`"]
    pub type Seeds = crate::session::proof::SeedProver;
}

pub(crate) mod session_under_cut {
    #[deprecated = "renamed to `measure_partition`"]
    pub fn under_cut(known: &crate::lesson::KnownSystem) -> crate::session::under_cut::PartitionOutcome {
        crate::session::under_cut::measure_partition(known)
    }
    #[deprecated = "renamed to `PartitionOutcome`"]
    pub type Met = crate::session::under_cut::PartitionOutcome;
}

pub(crate) mod session_walk {
    #[deprecated = "renamed to `find_deciding_record`"]
    pub fn deciding(
        what: crate::lesson::DecidingRecord,
        session: &crate::session::Session,
        since: &crate::session::walk::EntryPoint,
    ) -> Option<netsplit_sim::base::RecordId> {
        crate::session::walk::find_deciding_record(what, session, since)
    }
    #[deprecated = "renamed to `predicate_holds`"]
    pub fn is_so(
        predicate: &crate::lesson::Predicate,
        session: &crate::session::Session,
        since: &crate::session::walk::EntryPoint,
    ) -> bool {
        crate::session::walk::predicate_holds(predicate, session, since)
    }
    #[deprecated = "renamed to `end_condition`"]
    pub fn until(step: &crate::lesson::LessonStep, option: usize) -> Option<crate::lesson::WaitUntil> {
        crate::session::walk::end_condition(step, option)
    }
    #[deprecated = "renamed to `EntryPoint`"]
    pub type Entry = crate::session::walk::EntryPoint;
    #[deprecated = "renamed to `LessonCursor`"]
    pub type Place = crate::session::walk::LessonCursor;
    #[deprecated = "renamed to `SideRun`"]
    pub type Side = crate::session::walk::SideRun;
    #[deprecated = "renamed to `StepEntries`"]
    pub use crate::session::walk::StepEntries as Trail;
    #[deprecated = "renamed to `StepProgress`"]
    pub use crate::session::walk::StepProgress as Progress;
}

#[doc(hidden)]
impl crate::lesson::Claim {
    #[deprecated = "renamed to `expected_violations`"]
    pub fn broken(&self) -> impl Iterator<Item = netsplit_check::Invariant> {
        self.expected_violations()
    }
}

#[doc(hidden)]
impl crate::lesson::ClaimMonitor {
    #[deprecated = "renamed to `period_boundaries`"]
    pub fn edges(&self) -> Vec<netsplit_sim::base::SimTime> {
        self.period_boundaries()
    }

    #[deprecated = "renamed to `check`"]
    pub fn see(
        &mut self,
        now: netsplit_sim::base::SimTime,
        facts: &dyn netsplit_check::Facts,
        invariants: &netsplit_protocols::Invariants,
    ) {
        self.check(now, facts, invariants)
    }
}

#[doc(hidden)]
impl crate::lesson::CommonQuestion {
    #[deprecated = "renamed to `match_score`"]
    pub fn likeness(&self, search: &str) -> usize {
        self.match_score(search)
    }
}

#[doc(hidden)]
impl crate::lesson::Fact {
    #[deprecated = "renamed to `evaluate`"]
    pub fn judge(&self, sight: &crate::lesson::FactContext<'_>) -> Result<bool, netsplit_check::Undecided> {
        self.evaluate(sight)
    }
}

#[doc(hidden)]
impl crate::lesson::KnownSystem {
    #[deprecated = "renamed to `partition_scenario`"]
    pub fn cut_in_two(&self) -> crate::lesson::Scenario {
        self.partition_scenario()
    }

    #[deprecated = "renamed to `partition_scenario_beside`"]
    pub fn cut_beside(&self, other: &Self) -> crate::lesson::Scenario {
        self.partition_scenario_beside(other)
    }

    #[deprecated = "renamed to `partition_scenario_with`"]
    pub fn cut_with(&self, bob_writes: bool, late: Option<netsplit_sim::protocol::Update>) -> crate::lesson::Scenario {
        self.partition_scenario_with(bob_writes, late)
    }
}

#[doc(hidden)]
impl crate::lesson::Predicate {
    #[deprecated = "renamed to `describe_mismatch`"]
    pub fn instead(&self, telling: &crate::lesson::FactDescriber<'_>) -> String {
        self.describe_mismatch(telling)
    }

    #[deprecated = "renamed to `describe_match`"]
    pub fn so(&self, telling: &crate::lesson::FactDescriber<'_>) -> String {
        self.describe_match(telling)
    }

    #[deprecated = "renamed to `evaluate`"]
    pub fn judge(&self, sight: &crate::lesson::FactContext<'_>) -> Result<bool, netsplit_check::Undecided> {
        self.evaluate(sight)
    }
}

#[doc(hidden)]
impl crate::lesson::Scenario {
    #[deprecated = "renamed to `on_nodes_of`"]
    pub fn on_servers_of(&self, other: &Self) -> Self {
        self.on_nodes_of(other)
    }

    #[deprecated = "renamed to `per_store`"]
    pub fn of_each_store(&self) -> Vec<Self> {
        self.per_store()
    }
}

#[doc(hidden)]
impl crate::lesson::StepKeyword {
    #[deprecated = "renamed to `properties`"]
    pub const fn way(self) -> crate::lesson::StepProperties {
        self.properties()
    }

    #[deprecated = "renamed to `settles_prediction`"]
    pub fn decides(self) -> bool {
        self.settles_prediction()
    }

    #[deprecated = "renamed to `advances_run`"]
    pub fn happens(self) -> bool {
        self.advances_run()
    }
}

#[doc(hidden)]
impl crate::lesson::StepKind {
    #[deprecated = "renamed to `activity`"]
    pub fn happening(&self) -> crate::lesson::StepActivity<'_> {
        self.activity()
    }
}

#[doc(hidden)]
impl crate::lesson::Story {
    #[deprecated = "renamed to `is_scripted`"]
    pub fn is_told(&self) -> bool {
        self.is_scripted()
    }
}

#[doc(hidden)]
impl crate::lesson::System {
    #[deprecated = "renamed to `has_invariant`"]
    pub fn has(&self, invariant: netsplit_check::Invariant) -> bool {
        self.has_invariant(invariant)
    }
}

#[doc(hidden)]
impl crate::session::Cluster {
    #[deprecated = "renamed to `check_invariants`"]
    pub fn show(&self, invariants: &mut netsplit_protocols::Invariants) {
        self.check_invariants(invariants)
    }
}

#[doc(hidden)]
impl crate::session::Replay {
    #[deprecated = "renamed to `advance_lenient`"]
    pub fn advance_anyway(&mut self, events: u64) -> bool {
        self.advance_lenient(events)
    }

    #[deprecated = "renamed to `skipped_count`"]
    pub fn left_out(&self) -> usize {
        self.skipped_count()
    }

    #[deprecated = "renamed to `progress_permille`"]
    pub fn thousandths(&self) -> u16 {
        self.progress_permille()
    }
}

#[doc(hidden)]
impl crate::session::Session {
    #[deprecated = "renamed to `rewind`"]
    pub fn unplay(&mut self, applied: usize, time: netsplit_sim::base::SimTime) {
        self.rewind(applied, time)
    }
}

#[doc(hidden)]
impl crate::session::walk::Walk {
    #[deprecated = "renamed to `jump_to`"]
    pub fn reach(
        lesson: &std::sync::Arc<crate::lesson::Lesson>,
        step: usize,
    ) -> Result<Self, crate::session::walk::WalkError> {
        Self::jump_to(lesson, step)
    }
}

#[doc(hidden)]
impl<'a> crate::lesson::FactContext<'a> {
    #[deprecated = "renamed to `without_invariants`"]
    pub fn plain(facts: &'a dyn netsplit_check::Facts, epoch: u64) -> Self {
        Self::without_invariants(facts, epoch)
    }
}

impl netsplit_sim::compat::ClassOfScenario<Self> for crate::lesson::Scenario {
    fn obstacle(&self, class: netsplit_sim::protocol::Class) -> Option<&'static str> {
        netsplit_guide::settings::class_obstacle(class, &self.up())
    }

    fn beside(&self, class: netsplit_sim::protocol::Class) -> netsplit_sim::protocol::Class {
        netsplit_guide::settings::comparison_class(class, &self.up())
    }

    fn applied(&self, class: netsplit_sim::protocol::Class, known: &[std::sync::Arc<Self>]) -> Self {
        back(netsplit_guide::settings::with_class(class, &self.up(), &up_all(known)))
    }
}
