//! Carries a walkthrough over to a changed run, without discarding anything that its author has written.

use netsplit_session::lesson::{StageHighlight, Stop};
use netsplit_sim::base::{SimTime, sort_by_key};

use super::milestones::Cause;
use super::replayed::Run;
use super::{Part, ReplayedRun, STEPS_MAX, Step, Walkthrough, under_load};

impl Walkthrough {
    /// Moves the walkthrough from its parts' runs to a changed first run, and returns the parts' new runs. The later parts
    /// keep their settings, and get its faults.
    pub fn change_run(&mut self, old: Vec<ReplayedRun>, mut first: ReplayedRun) -> Vec<ReplayedRun> {
        if first_difference(&old[0], &first).is_none() {
            return old;
        }
        let later: Vec<Option<ReplayedRun>> = old[1..].iter().map(|run| first.replayed_like(run)).collect();
        let changed = old.into_iter().zip([Some(first)].into_iter().chain(later)).enumerate();
        let rebase = |(part, (mut old, new)): (usize, (ReplayedRun, Option<ReplayedRun>))| match new {
            Some(mut new) => {
                self.rebase(part, &mut old, &mut new);
                new
            }
            None => old,
        };
        changed.map(rebase).collect()
    }

    /// Moves a part from the run `old` to the run `new`. Steps before the first difference stay. Of the later ones, the
    /// edited steps follow their actions or events, and the others are proposed again.
    fn rebase(&mut self, part: usize, old: &mut ReplayedRun, new: &mut ReplayedRun) {
        let Part { record, under_load, .. } = new.part();
        (self.parts[part].record, self.parts[part].under_load) = (record, under_load);
        let Some(changed_at) = first_difference(old, new) else { return };
        let earlier = std::mem::take(&mut self.parts[part].steps);
        let room = STEPS_MAX.saturating_sub(self.step_count()).max(1);
        let mut steps = Vec::new();
        for step in earlier {
            let is_end = old.milestone_at(step.stop, &[]).is_some_and(|at| old.milestones[at].cause == Cause::End);
            if step.stop.time < changed_at && !is_end {
                steps.push(step);
            } else if is_edited(&step, old, &self.parts[part]) {
                match follow(&step, old, new) {
                    Some(moved) => steps.push(moved),
                    None => self.set_aside.push(step),
                }
            }
        }
        let proposed = new.proposed_steps(room);
        let milestone = |step: &Step| new.milestone_at(step.stop, &step.highlights);
        let taken: Vec<Option<usize>> = steps.iter().map(milestone).collect();
        let is_due = |step: &Step| steps.is_empty() || step.stop.time >= changed_at;
        let added: Vec<Step> =
            proposed.into_iter().filter(|it| is_due(it) && !taken.contains(&milestone(it))).collect();
        let free = room.saturating_sub(steps.len());
        steps.extend(added.into_iter().take(free));
        sort_by_key(&mut steps, |step| (step.stop, milestone(step)));
        self.parts[part].steps = steps;
        self.renew_questions(part, new);
        self.introduce_part(part, new);
    }
}

/// The time from which two runs differ. `None` if they are the same.
fn first_difference(old: &ReplayedRun, new: &ReplayedRun) -> Option<SimTime> {
    let action = match (&old.run, &new.run) {
        (Run::UnderLoad(old), Run::UnderLoad(new)) => under_load::first_difference(old.scenario(), new.scenario()),
        (Run::Cluster(old), Run::Cluster(new))
            if old.session().scenario() == new.session().scenario() && old.record.seed == new.record.seed =>
        {
            let (before, after) = (&old.record.commands, &new.record.commands);
            let same = before.iter().zip(after).take_while(|(one, other)| one == other).count();
            [before, after].into_iter().filter_map(|commands| Some(commands.get(same)?.0.time)).min()
        }
        _ => Some(SimTime::ZERO),
    };
    action.into_iter().chain((old.end() != new.end()).then(|| old.end().min(new.end()))).min()
}

/// Whether a step holds any of its author's work.
fn is_edited(step: &Step, run: &mut ReplayedRun, part: &Part) -> bool {
    let Some(at) = run.milestone_at(step.stop, &step.highlights) else { return true };
    let proposed = run.step_for(at);
    let is_introduction = at == 0 && !part.label.is_empty() && step.caption == part.introduction(&proposed.caption);
    step.question.is_some()
        || step.highlights != proposed.highlights
        || step.caption != proposed.caption && !is_introduction
}

/// An edited step at the place of its action or event in the new run. One that was placed by hand keeps its distance
/// from the action before it. `None` if the new run has no such place.
fn follow(step: &Step, old: &mut ReplayedRun, new: &mut ReplayedRun) -> Option<Step> {
    let mut moved = step.clone();
    match old.milestone_at(step.stop, &step.highlights) {
        Some(at) => {
            let counterpart = counterpart(at, old, new)?;
            moved.stop = new.milestones[counterpart].stop;
        }
        None => {
            let is_anchor = |cause: &Cause| matches!(cause, Cause::Start | Cause::Action(_) | Cause::Drawn(_));
            let anchor = old.milestones.iter().rposition(|it| it.stop <= step.stop && is_anchor(&it.cause));
            let time = match anchor {
                Some(at) => {
                    let distance = step.stop.time.since(old.milestones[at].stop.time);
                    new.milestones[counterpart(at, old, new)?].stop.time + distance
                }
                None => step.stop.time,
            };
            moved.stop = Stop::after(Some(time).filter(|time| *time <= new.end())?);
        }
    }
    moved.highlights = step.highlights.iter().filter_map(|it| follow_highlight(*it, old, new)).collect();
    let (before, after) = (old.suggested_caption(step), new.suggested_caption(&moved));
    let answer = |run: &mut ReplayedRun, step: &Step| run.answer(step.question.as_ref()?, step.stop);
    let has_other_answer = answer(old, step) != answer(new, &moved);
    moved.needs_check |= has_other_answer || before != after && step.caption != before;
    if step.caption == before {
        moved.caption = after;
    }
    Some(moved)
}

/// The new run's milestone that has the same cause as an old one, and as many others of that cause before it.
fn counterpart(at: usize, old: &ReplayedRun, new: &ReplayedRun) -> Option<usize> {
    let cause = &old.milestones[at].cause;
    let earlier = old.milestones[..at].iter().filter(|it| it.cause == *cause).count();
    let last = (*cause == Cause::End).then(|| new.milestones.len() - 1);
    (0..new.milestones.len()).filter(|at| new.milestones[*at].cause == *cause).nth(earlier).or(last)
}

/// The same highlight in the new run, if that still has its nodes, clients or event.
fn follow_highlight(highlight: StageHighlight, old: &ReplayedRun, new: &ReplayedRun) -> Option<StageHighlight> {
    let StageHighlight::Event(event) = highlight else { return new.can_highlight(highlight).then_some(highlight) };
    let at = Some(usize::from(event) + 1).filter(|at| *at < old.milestones.len())?;
    new.own_highlights(counterpart(at, old, new)?).pop()
}
