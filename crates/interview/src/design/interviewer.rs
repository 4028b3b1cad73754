//! Chooses the next follow-up from what the design does in its trials.
//!
//! The interviewer raises the first requirement that the design misses, and finds the choice to blame by running the
//! design with that choice changed. A design that misses none is probed with the hardest requirements instead.

use super::{Design, DesignQuestion, Pending, Runs};

/// How many follow-up questions even a flawless design gets, provided that there are as many requirements.
const FOLLOW_UPS_MIN: usize = 3;

/// A follow-up question that the candidate has answered or skipped.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Answered {
    /// The index of the requirement that it asked about.
    pub requirement: usize,
    /// Whether the candidate skipped it, in which case the interviewer doesn't raise that requirement again.
    pub was_skipped: bool,
}

/// The interviewer's next question, which challenges the candidate's design on one requirement.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FollowUp {
    /// The index of the requirement that it asks about.
    pub requirement: usize,
    /// The index of the design choice that prompted it, whose options are the possible answers.
    pub choice: usize,
    /// Its position among the follow-ups of the interview, from 1.
    pub number: usize,
    /// How many follow-ups the interview will have in all, if each answer fixes only its own requirement.
    pub total: usize,
}

impl DesignQuestion {
    /// The interviewer's next question: about the first requirement that the design misses and the candidate hasn't
    /// skipped or, to reach the minimum number of follow-ups, about the last one that is met and hasn't been raised.
    /// `None` if there is nothing more to ask.
    pub fn next_follow_up(
        &self,
        design: &Design,
        history: &[Answered],
        runs: Runs<'_>,
    ) -> Result<Option<FollowUp>, Pending> {
        let all = 0..self.requirements.len();
        // Asking for every run before giving up lets the page simulate them all in one go.
        let verdicts: Vec<_> = all.clone().map(|at| self.meets(design, at, runs)).collect();
        let verdicts: Vec<bool> = verdicts.into_iter().collect::<Result<_, _>>()?;
        let is_skipped = |at: usize| history.contains(&Answered { requirement: at, was_skipped: true });
        let missed: Vec<usize> = all.clone().filter(|at| !verdicts[*at] && !is_skipped(*at)).collect();
        let is_new = |at: &usize| history.iter().all(|it| it.requirement != *at);
        let probes = all.rev().filter(|at| verdicts[*at]).filter(is_new);
        let probes = probes.take(FOLLOW_UPS_MIN.saturating_sub(history.len() + missed.len()));
        let coming: Vec<usize> = missed.iter().copied().chain(probes).collect();
        let Some(&requirement) = coming.first() else { return Ok(None) };
        let choice = match missed.is_empty() {
            true => self.nearest_open(design, self.requirements[requirement].choice),
            false => self.blame(design, requirement, runs)?,
        };
        Ok(Some(FollowUp { requirement, choice, number: history.len() + 1, total: history.len() + coming.len() }))
    }

    /// Returns `choice` if it is available in the design, and otherwise the closest available choice that it depends on
    /// and that keeps it hidden.
    fn nearest_open(&self, design: &Design, choice: usize) -> usize {
        let is_unmet =
            |(other, any): &&(usize, Vec<u8>)| !any.contains(&design.0[*other]) || !self.is_open(design, *other);
        self.choices[choice].when.iter().find(is_unmet).map_or(choice, |(other, _)| self.nearest_open(design, *other))
    }

    /// The index of the choice most responsible for a design missing a requirement. Among those that differ from the
    /// model design, it prefers one that alone fixes the miss, then one that alone breaks the model design, and then
    /// the one whose change leaves the least harm.
    fn blame(&self, design: &Design, requirement: usize, runs: Runs<'_>) -> Result<usize, Pending> {
        let (it, model) = (&self.requirements[requirement], self.model());
        let main = self.nearest_open(design, it.choice);
        let mut suspects: Vec<usize> = self.differences(design, &model, it.trial).collect();
        netsplit_sim::base::sort_by_key(&mut suspects, |at| *at != main);
        let mut improved = Vec::new();
        for &at in &suspects {
            let run = self.run_for(&design.with(at, model.0[at]), requirement, runs)?;
            if run.verdict(it).is_met() {
                return Ok(at);
            }
            improved.push((it.harm_in(run.harms()), at != main, at));
        }
        for &at in &suspects {
            if !self.meets(&model.with(at, design.0[at]), requirement, runs)? {
                return Ok(at);
            }
        }
        Ok(improved.into_iter().min().map_or(main, |(.., at)| at))
    }

    /// The sentence that says which option prompted a follow-up: "Asked because you chose a conditional write." If it
    /// is the starting option, the sentence doesn't say that the candidate chose it.
    #[must_use]
    pub fn reason(&self, design: &Design, follow_up: FollowUp) -> String {
        let phrase = &self.option(design, follow_up.choice).phrase;
        let lead = match design.0[follow_up.choice] == self.choices[follow_up.choice].start {
            false => "you chose",
            true if ["to ", "not to ", "never to "].iter().any(|start| phrase.starts_with(start)) => {
                "your design is still set"
            }
            true => "your design still has",
        };
        format!("Asked because {lead} {phrase}.")
    }
}
