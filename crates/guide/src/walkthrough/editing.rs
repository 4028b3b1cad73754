//! What the editor does to a walkthrough's steps. `runs` always has one replayed run for each part.

use netsplit_session::lesson::{StageHighlight, Stop};

use super::{Caption, HIGHLIGHTS_MAX, Question, ReplayedRun, STEPS_MAX, Step, Walkthrough};

/// The place of a step.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct StepIndex {
    pub part: usize,
    pub step: usize,
}

impl Step {
    /// Highlights something, or stops doing so.
    pub fn toggle_highlight(&mut self, highlight: StageHighlight) {
        match self.highlights.iter().position(|other| *other == highlight) {
            Some(at) => drop(self.highlights.remove(at)),
            // The stage of a run under load has one shard in focus.
            None if matches!(highlight, StageHighlight::Shard(_)) => self.highlights = vec![highlight],
            None if self.highlights.len() < HIGHLIGHTS_MAX => self.highlights.push(highlight),
            None => {}
        }
    }
}

impl Walkthrough {
    /// The places of all steps, in the order of their numbers.
    pub fn indexes(&self) -> impl Iterator<Item = StepIndex> {
        let parts = self.parts.iter().enumerate();
        parts.flat_map(|(part, it)| (0..it.steps.len()).map(move |step| StepIndex { part, step }))
    }

    /// The number of a step, from 1.
    #[must_use]
    pub fn number(&self, at: StepIndex) -> usize {
        self.parts[..at.part].iter().map(|part| part.steps.len()).sum::<usize>() + at.step + 1
    }

    #[must_use]
    pub fn step(&self, at: StepIndex) -> Option<&Step> {
        self.parts.get(at.part)?.steps.get(at.step)
    }

    pub fn step_mut(&mut self, at: StepIndex) -> Option<&mut Step> {
        self.parts.get_mut(at.part)?.steps.get_mut(at.step)
    }

    /// The stop from which a step plays. A part's first step has none.
    #[must_use]
    pub fn stop_before(&self, at: StepIndex) -> Option<Stop> {
        Some(self.step(StepIndex { step: at.step.checked_sub(1)?, ..at })?.stop)
    }

    /// The caption that is suggested for a step.
    pub fn suggested_caption(&self, at: StepIndex, runs: &mut [ReplayedRun]) -> Option<Caption> {
        let caption = runs[at.part].suggested_caption(self.step(at)?);
        Some(if at.part > 0 && at.step == 0 { self.parts[at.part].introduction(&caption) } else { caption })
    }

    /// The questions that a step can ask.
    pub fn offered_questions(&self, at: StepIndex, runs: &mut [ReplayedRun]) -> Vec<Question> {
        let stops = self.stop_before(at).zip(self.step(at).map(|step| step.stop));
        stops.map_or(Vec::new(), |(from, to)| runs[at.part].questions(from, to))
    }

    /// Adds a step with the suggested caption. `None` if the walkthrough is full.
    pub fn add_step(&mut self, part: usize, stop: Stop, runs: &mut [ReplayedRun]) -> Option<StepIndex> {
        let step = runs[part].step_at(stop);
        self.insert(part, step, runs)
    }

    /// Puts the step that was set aside with this index back, at a stop. `None` if the walkthrough is full.
    pub fn place(&mut self, aside: usize, part: usize, stop: Stop, runs: &mut [ReplayedRun]) -> Option<StepIndex> {
        let step =
            Step { stop: runs[part].possible_stop(stop), needs_check: true, ..self.set_aside.get(aside)?.clone() };
        let placed = self.insert(part, step, runs)?;
        self.set_aside.remove(aside);
        Some(placed)
    }

    fn insert(&mut self, part: usize, step: Step, runs: &mut [ReplayedRun]) -> Option<StepIndex> {
        if self.step_count() >= STEPS_MAX {
            return None;
        }
        let steps = &mut self.parts[part].steps;
        let at = steps.partition_point(|other| other.stop <= step.stop);
        steps.insert(at, step);
        self.renew_questions(part, &mut runs[part]);
        Some(StepIndex { part, step: at })
    }

    /// Moves a step's stop, and returns its new place. A suggested caption follows the stop, and an edited one stays.
    pub fn move_stop(&mut self, at: StepIndex, stop: Stop, runs: &mut [ReplayedRun]) -> StepIndex {
        let (run, steps) = (&mut runs[at.part], &mut self.parts[at.part].steps);
        let mut step = steps.remove(at.step);
        let is_suggested = step.caption == run.suggested_caption(&step);
        let own = run.milestone_at(step.stop, &step.highlights).map(|at| run.own_highlights(at));
        let moved = run.step_at(stop);
        if step.highlights == own.unwrap_or_default() {
            step.highlights = moved.highlights;
        }
        step.stop = moved.stop;
        if is_suggested {
            step.caption = run.suggested_caption(&step);
        }
        // Among steps with the same stop, it keeps its place.
        let [first, last] =
            [steps.partition_point(|it| it.stop < step.stop), steps.partition_point(|it| it.stop <= step.stop)];
        let place = at.step.clamp(first, last);
        steps.insert(place, step);
        self.renew_questions(at.part, run);
        StepIndex { step: place, ..at }
    }

    /// Removes a step, unless it is the only one of its part. The next step then plays its actions.
    pub fn remove_step(&mut self, at: StepIndex, runs: &mut [ReplayedRun]) {
        if self.parts[at.part].steps.len() > 1 {
            self.parts[at.part].steps.remove(at.step);
            self.renew_questions(at.part, &mut runs[at.part]);
        }
    }

    /// Fits a part's questions to what their steps now play, and keeps their wording. If a step no longer decides its
    /// question, it has to be checked. It isn't asked then, but its text isn't lost.
    pub(super) fn renew_questions(&mut self, part: usize, run: &mut ReplayedRun) {
        let steps = &mut self.parts[part].steps;
        for at in 0..steps.len() {
            let (from, step) = (steps[at.saturating_sub(1)].stop, &mut steps[at]);
            let Some(question) = &mut step.question else { continue };
            let renewed = run.questions(from, step.stop).into_iter().find(|it| it.subject == question.subject);
            step.needs_check |= renewed.is_none() && !question.choices.is_empty();
            question.choices = renewed.map(|it| it.choices).unwrap_or_default();
        }
    }
}
