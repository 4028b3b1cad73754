//! A later part: the same faults, replayed with other settings.

use netsplit_protocols::leaderless::node::Conflicts;
use netsplit_session::lesson::Scenario;
use netsplit_session::session::{ScenarioRef, SessionError};

use super::cluster_run::ClusterRun;
use super::replayed::replay_at_once;
use super::text::{clean, leading_sentences};
use super::{Caption, HEADLINE_MAX, PARTS_MAX, Part, ReplayedRun, STEPS_MAX, Walkthrough};
use crate::settings::{Rerun, prepare_rerun};
use crate::setup::{Change, Mode, prepare_change, switch_position};

/// The fewest steps that make a part worth adding: its start, a fault and its end.
const PART_STEPS_MIN: usize = 3;

/// Other settings with which a run can be replayed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Variation {
    /// The settings in a word or two, as they follow "with": "AP", "a CRDT".
    pub label: String,
    rerun: Rerun,
}

impl ReplayedRun {
    /// The variations that this run's protocol offers, the switch between CP and AP first. A run under load has none, since its
    /// settings can change within it.
    pub fn variations(&mut self) -> Vec<Variation> {
        self.cluster().map_or(Vec::new(), ClusterRun::variations)
    }

    /// Replays this run's actions on the scenario of `other`, as after the first part has changed. `None` if that fails.
    pub(super) fn replayed_like(&mut self, other: &Self) -> Option<Self> {
        let run = self.cluster()?;
        run.playback.seek(run.record.at.time);
        Self::of_rerun(prepare_rerun(run.session(), other.session().scenario().clone()).ok()?).ok()
    }

    fn of_rerun(Rerun { scenario, record, .. }: Rerun) -> Result<Self, SessionError> {
        Ok(Self::of_session(&replay_at_once(&scenario, record)?, ScenarioRef::Inline(Box::new(scenario))))
    }
}

impl ClusterRun {
    fn variations(&mut self) -> Vec<Variation> {
        self.playback.seek(self.record.at.time);
        let (session, scenario) = (self.session(), self.session().scenario());
        let offer = |label: &str, rerun: Rerun| {
            (rerun.scenario.system != scenario.system).then(|| Variation { label: label.to_owned(), rerun })
        };
        if let Some(diagram) = self.diagram(&[]) {
            let options = diagram.switch.into_iter().flat_map(|switch| switch.options);
            let rerun = |system| prepare_rerun(session, Scenario { system, ..scenario.clone() }).ok();
            return options.filter_map(|(name, system)| offer(&format!("“{name}”"), rerun(system)?)).collect();
        }
        let changes = [
            ("CP", Change::Mode(Mode::Cp)),
            ("AP", Change::Mode(Mode::Ap)),
            ("a CRDT", Change::Conflicts(Conflicts::Counter)),
            ("last-writer-wins", Change::Conflicts(Conflicts::LastWriterWins)),
            ("siblings", Change::Conflicts(Conflicts::Siblings)),
            ("fencing", Change::Fencing(true)),
            ("no fencing", Change::Fencing(false)),
            ("CheckQuorum", Change::CheckQuorum(true)),
            ("no CheckQuorum", Change::CheckQuorum(false)),
        ];
        let is_current =
            |change: &Change| matches!(change, Change::Mode(mode) if Some(*mode) == switch_position(scenario));
        let applicable =
            changes.into_iter().filter(|(_, it)| scenario.system.capabilities().states_writes() && !is_current(it));
        applicable.filter_map(|(label, change)| offer(label, prepare_change(session, &change, &[]).ok()?)).collect()
    }
}

impl Part {
    /// The caption with which a later part opens, in place of the one that its run suggests.
    pub(super) fn introduction(&self, suggested: &Caption) -> Caption {
        let headline = clean(&format!("The same run again, with {}.", self.label), HEADLINE_MAX);
        Caption { headline, text: leading_sentences(&format!("{} {}", suggested.headline, suggested.text)) }
    }
}

impl Walkthrough {
    /// Whether there is room for another part.
    #[must_use]
    pub fn can_add_part(&self) -> bool {
        self.parts.len() < PARTS_MAX && self.step_count() + PART_STEPS_MIN <= STEPS_MAX
    }

    /// Adds a part that replays the last one with other settings, and returns its run.
    ///
    /// # Errors
    /// When the changed scenario can't run.
    pub fn add_part(&mut self, variation: Variation) -> Result<ReplayedRun, SessionError> {
        let mut run = ReplayedRun::of_rerun(variation.rerun)?;
        let steps = run.proposed_steps(STEPS_MAX.saturating_sub(self.step_count()));
        self.parts.push(Part { label: variation.label, steps, ..run.part() });
        self.introduce_part(self.parts.len() - 1, &mut run);
        Ok(run)
    }

    /// Makes `runs` those of this walkthrough's parts, as after undoing a part's addition or removal.
    pub fn restore_runs(&self, runs: &mut Vec<ReplayedRun>) {
        runs.truncate(self.parts.len());
        for part in &self.parts[runs.len()..] {
            let ScenarioRef::Inline(scenario) = &part.record.scenario else {
                unreachable!("a later part has its own settings")
            };
            runs.push(ReplayedRun::of_record(scenario, &part.record).expect("it has run before"));
        }
    }

    /// Makes a later part's first step say what has changed, unless its author has edited it.
    pub(super) fn introduce_part(&mut self, part: usize, run: &mut ReplayedRun) {
        let suggested = run.suggested_caption(&self.parts[part].steps[0]);
        if part > 0 && self.parts[part].steps[0].caption == suggested {
            self.parts[part].steps[0].caption = self.parts[part].introduction(&suggested);
        }
    }
}
