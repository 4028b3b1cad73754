//! A guesser who repeats what earlier verdicts said, and takes back a colleague's change. They play twice, because the
//! second attempt has all of the first one's review to go by.

use netsplit_load::application::Harm;

use super::guessers::{Outcome, SEEDS};
use super::{Answer, Design, DesignAttempt, DesignQuestion, Pending, Round, Runs, Told, USUAL_LOAD};

impl DesignQuestion {
    /// The harm that the guesser was told of when one of a colleague's changes broke a design, in this trial if possible.
    fn remembered_harm(
        &self,
        round: &Round,
        choice: usize,
        told: &Told,
        runs: Runs<'_>,
    ) -> Result<Option<Harm>, Pending> {
        let has_change = |design: &Design| self.is_open(design, choice) && design.0[choice] == round.design.0[choice];
        let (here, elsewhere): (Vec<_>, Vec<_>) =
            told.iter().filter(|it| has_change(&it.1)).partition(|it| it.0 == round.trial);
        let offered = self.offered_harms(round.trial);
        for (trial, design) in if here.is_empty() { elsewhere } else { here } {
            let run = runs(&self.key(design, *trial, USUAL_LOAD))?;
            if let Some(harm) = run.worst_harm().filter(|it| offered.contains(it))
                && self.broken(&design.with(choice, round.own.0[choice]), *trial, runs)?.is_empty()
            {
                return Ok(Some(harm));
            }
        }
        Ok(None)
    }

    /// The guesser's answer. If nothing that they were told applies, they predict the `fallback`.
    fn echo(
        &self,
        round: &Round,
        attempt: &DesignAttempt,
        fallback: Outcome,
        runs: Runs<'_>,
    ) -> Result<Answer, Pending> {
        // The model answer has explained the model design.
        let is_known = |design: &Design| {
            attempt.told.contains(&(round.trial, design.clone())) || attempt.repeats > 0 && *design == self.model()
        };
        if is_known(&round.design) {
            return self.right_answer(round, runs);
        }
        let undoing = |harm: Option<Harm>, cause: usize| Answer {
            harm,
            cause,
            repair: Some(round.design.with(cause, round.own.0[cause])),
        };
        for &choice in &round.marked {
            if let Some(harm) = self.remembered_harm(round, choice, &attempt.told, runs)? {
                return Ok(undoing(Some(harm), choice));
            }
        }
        let protector = match is_known(&round.own) {
            true => self.right_answer(&self.new_round(round.trial, &round.own, round.own.clone(), &[]), runs)?.cause,
            false => self.applying(&round.design, round.trial).next().unwrap_or(0),
        };
        let suspect = round.marked.iter().find(|it| **it == protector).or(round.marked.first());
        Ok(match fallback.among(&self.offered_harms(round.trial)).zip(suspect) {
            Some((harm, &choice)) => undoing(Some(harm), choice),
            None => Answer { harm: None, cause: protector, repair: None },
        })
    }

    /// Plays an attempt to its end, and returns whether it reaches senior level.
    fn echoes_to_senior(
        &self,
        attempt: &mut DesignAttempt,
        fallback: Outcome,
        runs: Runs<'_>,
    ) -> Result<bool, Pending> {
        self.play(attempt, runs, |round, attempt| self.echo(round, attempt, fallback, runs))?;
        let (mut predictions, mut repairs) = (0, 0);
        for round in &attempt.rounds {
            predictions += u32::from(!self.is_prediction_right(round, runs)?);
            repairs += u32::from(self.is_repair_right(round, runs)? == Some(false));
        }
        Ok(predictions.max(repairs) <= 1)
    }

    /// Which attempt, if any, reaches senior level for a guesser who submits the model design each time.
    pub(super) fn echoing_win(&self, fallback: Outcome, runs: Runs<'_>) -> Result<Option<&'static str>, Pending> {
        for seed in 0..SEEDS {
            let mut attempt = DesignAttempt::new(self);
            for (name, seed) in [("first", seed), ("second", seed + SEEDS)] {
                (attempt.seed, attempt.submitted) = (seed, Some(self.model()));
                if self.echoes_to_senior(&mut attempt, fallback, runs)? {
                    return Ok(Some(name));
                }
                attempt = attempt.again(self);
            }
        }
        Ok(None)
    }
}
