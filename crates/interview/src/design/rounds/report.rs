//! What the page says about an answered round: what the candidate said, what the runs did, and why a miss is one.

use netsplit_load::application::Harm;

use super::reasons::Reason;
use super::{Answer, Repair, Round};
use crate::design::outcome::Comparison;
use crate::design::words::{capital, counted, lower, whole};
use crate::design::{Design, DesignQuestion, Pending, Runs, USUAL_LOAD};

/// An answer of the candidate's, with a line of detail under it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mark {
    /// Whether it was right, and given without help.
    pub is_right: bool,
    pub text: String,
    pub detail: String,
    /// Whether the detail is the part that was wrong.
    pub is_detail_wrong: bool,
}

/// Why an answer was wrong, and the run that shows it beside the round's own.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Contrast {
    pub sentence: String,
    /// The other design. `None` if the round's own run says it all.
    pub other: Option<Design>,
    pub requirement: usize,
}

/// A row of the review.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RoundReport {
    pub prediction: Mark,
    /// The requirement that the round came to be about.
    pub requirement: usize,
    /// What the run showed, as a sentence.
    pub result: String,
    /// What another run showed, or the cause.
    pub evidence: String,
    /// What to say instead until the attempt is finished, because the evidence could give away a colleague's version.
    pub interim_evidence: Option<&'static str>,
    /// `None` if the design held.
    pub repair: Option<Mark>,
    pub contrast: Option<Contrast>,
    /// The other design whose run the evidence describes.
    pub(super) cited_by_evidence: Option<Design>,
    /// The same for the contrast, with its trial.
    pub(super) cited_by_contrast: Option<(usize, Design)>,
}

impl DesignQuestion {
    /// The headline and the line under it, above the board of a round.
    #[must_use]
    pub fn round_texts(&self, round: &Round) -> (String, String) {
        let trial = &self.trials[round.trial];
        let is_again = round.kept.iter().any(|at| self.requirements[*at].trial == round.trial);
        let headline = match () {
            () if round.is_colleagues() => format!("{}, in a colleague’s version.", trial.name),
            () if is_again => format!("{}, after your repair.", trial.name),
            () => format!("{}.", trial.name),
        };
        // A second line would push the palette out of sight.
        (
            headline,
            format!(
                "{}{}",
                trial.about,
                if round.answer.is_none() && trial.about.len() <= 96 { " Nothing has run yet." } else { "" }
            ),
        )
    }

    /// An answer to "What happens?" in a trial.
    #[must_use]
    pub fn outcome_label(&self, trial: usize, harm: Option<Harm>) -> String {
        let words = &self.trials[trial].words;
        let is_count =
            || self.application(&self.key(&self.model(), trial, USUAL_LOAD)).is_ok_and(|it| it.is_fungible());
        match harm {
            None => "The design holds".to_owned(),
            Some(harm) => words.prediction(harm, is_count()),
        }
    }

    /// A design's option for a choice, as a noun phrase. Format 3 also has infinitives, such as "to retry at once".
    pub(super) fn noun_phrase(&self, design: &Design, choice: usize) -> String {
        let phrase = &self.option(design, choice).phrase;
        let is_infinitive = ["to ", "not to ", "never to "].iter().any(|start| phrase.starts_with(start));
        format!("{}{phrase}", if is_infinitive { "the choice " } else { "" })
    }

    /// A choice as the answer to "Because of what?".
    #[must_use]
    pub fn cause_label(&self, design: &Design, choice: usize) -> String {
        capital(&self.noun_phrase(design, choice))
    }

    /// One change as an instruction: "Remove the cache", "Add: Kafka topic" or "Quorum".
    #[must_use]
    pub fn change_label(&self, design: &Design, choice: usize, option: u8) -> String {
        let it = &self.choices[choice];
        let to = &it.options[usize::from(option)];
        match it.absent {
            Some(absent) if option == absent => format!("Remove {}", it.subject),
            Some(absent) if design.0[choice] == absent => format!("Add {}", to.phrase),
            _ if it.counts.is_some() => to.phrase.clone(),
            _ => to.label.clone(),
        }
    }

    /// All changes from one design to another, with the settings of a part that is added.
    #[must_use]
    pub fn changes_label(&self, design: &Design, other: &Design) -> String {
        let is_new =
            |at: &usize| self.is_open(other, *at) && (!self.is_open(design, *at) || design.0[*at] != other.0[*at]);
        let labels = (0..self.choices.len()).filter(is_new).map(|at| self.change_label(design, at, other.0[at]));
        labels.enumerate().map(|(at, it)| if at == 0 { it } else { lower(&it) }).collect::<Vec<_>>().join(", ")
    }

    /// How `other` differs, to begin a sentence: "Without the cache", or "With a quorum".
    #[must_use]
    pub fn supposing(&self, design: &Design, other: &Design) -> String {
        let changes = self.changes_between(design, other);
        // A choice that a change brings with it goes without saying if it has the model's option.
        let is_unusual = |at: &usize| {
            !self.is_open(design, *at) && self.is_open(other, *at) && other.0[*at] != self.choices[*at].model
        };
        let opened: Vec<String> =
            (0..self.choices.len()).filter(is_unusual).map(|at| self.noun_phrase(other, at)).collect();
        let clause = |&at: &usize| {
            let is_swap = changes.len() + opened.len() == 1 && self.choices[at].absent != Some(design.0[at]);
            let instead = if is_swap { " instead" } else { "" };
            let (phrase, option) = (self.noun_phrase(other, at), self.option(other, at));
            // Neither "With retrying at once" nor "With a store with a quorum" is good English.
            let is_verb = phrase != option.phrase || phrase.split([' ', ',']).take(2).any(|word| word.ends_with("ing"));
            let is_clumsy = is_verb || phrase.contains(" with ") || phrase.contains(" without ");
            match self.choices[at].absent == Some(other.0[at]) {
                true => format!("without {}", self.choices[at].subject),
                false if is_clumsy => format!("with “{}”{instead}", option.label),
                false => format!("with {phrase}{instead}"),
            }
        };
        capital(&changes.iter().map(clause).chain(opened.iter().cloned()).collect::<Vec<_>>().join(" and "))
    }

    /// What a design's run shows about a requirement, as a sentence.
    fn shows(&self, design: &Design, requirement: usize, runs: Runs<'_>) -> Result<String, Pending> {
        Ok(Comparison::new(None, self.run_for(design, requirement, runs)?, Some(requirement)).headline())
    }

    /// The same, to follow a comma.
    pub(super) fn then_shows(&self, design: &Design, requirement: usize, runs: Runs<'_>) -> Result<String, Pending> {
        let sentence = self.shows(design, requirement, runs)?;
        Ok(if sentence.starts_with("Alice") { sentence } else { lower(&sentence) })
    }

    /// The verdict on a repair, as a sentence.
    pub fn repair_sentence(
        &self,
        round: &Round,
        repair: &Design,
        verdict: Repair,
        runs: Runs<'_>,
    ) -> Result<String, Pending> {
        let supposing = self.supposing(&round.design, repair);
        Ok(match verdict {
            Repair::Works(met) => format!("{supposing}, {}", self.then_shows(repair, met, runs)?),
            Repair::Fails(target) => format!("{supposing}, it still fails: {}", self.then_shows(repair, target, runs)?),
            Repair::Breaks { broken, .. } if self.requirements[broken].trial == round.trial => {
                format!("{supposing}, that harm is gone, but {}", self.then_shows(repair, broken, runs)?)
            }
            Repair::Breaks { broken, .. } => {
                let trial = &self.trials[self.requirements[broken].trial].name;
                format!("{supposing}, this is solved, but “{trial}” breaks: {}", self.then_shows(repair, broken, runs)?)
            }
            Repair::OverBudget(_) => {
                let (nodes, budget) = (counted(self.nodes(repair), "node"), self.budget.unwrap_or(0));
                format!("{supposing}, it works, but takes {nodes}. The budget is {budget}.")
            }
            Repair::Needless { choice, .. } => {
                format!("It works, but no requirement needed a change to {}.", self.choices[choice].subject)
            }
        })
    }

    /// Reports on a round. `None` until it has been answered.
    pub fn report(&self, round: &Round, runs: Runs<'_>) -> Result<Option<RoundReport>, Pending> {
        let Some(answer) = &round.answer else { return Ok(None) };
        let (design, targets) = (&round.design, self.targets(round, runs)?);
        let is_outcome_right = self.is_outcome_right(round, answer.harm, runs)?;
        let reason = is_outcome_right.then(|| self.judge_reason(round, answer, runs)).transpose()?;
        let evidence = self.evidence_for(round, answer, reason, runs)?;
        let requirement = evidence.requirement;
        let verdict = match &answer.repair {
            Some(repair) if !targets.is_empty() => Some((repair, self.judge_repair(round, &targets, repair, runs)?)),
            _ => None,
        };
        let (contrast, cited) = match (reason, verdict) {
            (Some(Reason::Wrong), _) => {
                let (contrast, cited) = self.wrong_reason(round, answer, requirement, runs)?;
                (Some(contrast), Some(cited))
            }
            (Some(_), Some((repair, verdict))) if !verdict.works() => {
                let sentence = self.repair_sentence(round, repair, verdict, runs)?;
                let requirement =
                    if let Repair::Breaks { broken, .. } = verdict { broken } else { verdict.requirement() };
                (Some(Contrast { sentence, other: Some(repair.clone()), requirement }), Some(repair.clone()))
            }
            _ => {
                let remark = self.remark_on(round, answer, is_outcome_right, requirement, runs)?;
                (remark.map(|sentence| Contrast { sentence, other: None, requirement }), None)
            }
        };
        let is_withheld = targets.is_empty() && evidence.other.is_some() && self.has_colleague();
        let run = self.run_for(design, requirement, runs)?;
        Ok(Some(RoundReport {
            prediction: self.prediction_mark(round, answer, reason),
            requirement,
            result: Comparison::new(None, run, Some(requirement)).result(answer.harm),
            evidence: evidence.sentence,
            interim_evidence: is_withheld.then_some(match reason {
                Some(Reason::Right) => "The review shows what would happen with a different setting.",
                _ => "The review at the end shows what protects it.",
            }),
            repair: (!targets.is_empty()).then(|| self.repair_mark(round, verdict)),
            cited_by_evidence: evidence.other,
            cited_by_contrast: contrast.as_ref().map(|it| self.requirements[it.requirement].trial).zip(cited),
            contrast,
        }))
    }

    /// `reason` is `None` if the predicted outcome was wrong.
    fn prediction_mark(&self, round: &Round, answer: &Answer, reason: Option<Reason>) -> Mark {
        let link = if answer.harm.is_some() { "because of" } else { "thanks to" };
        Mark {
            is_right: reason.is_some_and(|it| it != Reason::Wrong) && !round.help.is_any(),
            text: self.outcome_label(round.trial, answer.harm),
            detail: match reason {
                Some(Reason::Moot) => "the reason isn’t scored".to_owned(),
                _ => format!("{link} {}", self.noun_phrase(&round.design, answer.cause)),
            },
            is_detail_wrong: reason == Some(Reason::Wrong),
        }
    }

    /// What there is to say about a predicted outcome, beyond what the round's own run shows.
    fn remark_on(
        &self,
        round: &Round,
        answer: &Answer,
        is_right: bool,
        requirement: usize,
        runs: Runs<'_>,
    ) -> Result<Option<String>, Pending> {
        let run = self.run_for(&round.design, requirement, runs)?;
        let holds = run.worst_harm().is_none();
        let text = match answer.harm {
            None if !is_right => {
                "You expected the design to hold. A failure that you didn’t foresee costs the prediction and the repair."
            }
            Some(_) if !is_right && holds => {
                "You expected harm, but the design met every requirement that is tested here."
            }
            Some(Harm::Oversold)
                if !is_right
                    && run.app().is_fungible()
                    && run.harms()[Harm::Lost] > 0
                    && run.harms()[Harm::Oversold] == 0 =>
            {
                let (words, given) = (run.words(), whole(run.report.last().given_out()));
                return Ok(Some(format!(
                    "What was forgotten could be {claimed} again, but that didn’t exceed the limit here: only {given} of {} were {claimed}.",
                    counted(run.app().records(), &words.record),
                    claimed = words.claimed
                )));
            }
            Some(_) if !is_right => "The harm that you named isn’t the one that broke the requirement.",
            _ if round.help.is_any() => "Your answer was right, but you had help before it, so it doesn’t count.",
            Some(_) if holds => "That did happen, but no requirement rules it out here.",
            Some(Harm::Slow) if run.harms()[Harm::Slow] == 0 && run.times_out_in(requirement) => {
                "Requests waited until they timed out, so your prediction counts."
            }
            Some(harm)
                if run.harms()[harm] == 0
                    && let Some(witness) = self.witness(&round.design, requirement, harm, runs)? =>
            {
                let sentence = lower(&witness.sentence(harm, witness.report.last()));
                return Ok(Some(format!("In a run with different timing, {sentence}, so your prediction counts.")));
            }
            _ => return Ok(None),
        };
        Ok(Some(text.to_owned()))
    }

    /// The first repair of a round that broke, and what followed it.
    fn repair_mark(&self, round: &Round, first: Option<(&Design, Repair)>) -> Mark {
        let lead = match round.shown_repair {
            Some(_) => "Shown to you",
            None if round.later_help.hints > 0 => "Then, with a hint",
            None => "Then",
        };
        let later = round.last_repair().filter(|_| round.shown_repair.is_some() || !round.retries.is_empty());
        let detail = match (first, later) {
            (Some((repair, Repair::Works(_))), _) if self.merely_undoes(round, repair) && !round.help.is_any() => {
                "Undoing the change works, but isn’t scored".to_owned()
            }
            (Some((_, Repair::Works(met))), _) => self.requirements[met].met.clone(),
            (_, Some(later)) => format!("{lead}: {}", lower(&self.changes_label(&round.design, later))),
            _ => String::new(),
        };
        Mark {
            is_right: first.is_some_and(|(_, verdict)| verdict.works()) && !round.help.is_any(),
            text: first
                .map_or("None before the run".to_owned(), |(repair, _)| self.changes_label(&round.design, repair)),
            detail,
            is_detail_wrong: false,
        }
    }

    /// The interviewer's hint for a round. Before the first answer, it doesn't say whether anything breaks.
    pub fn hint(&self, round: &Round, runs: Runs<'_>) -> Result<String, Pending> {
        let target = self.targets(round, runs)?.first().copied();
        let at = target.or(self.requirements_of(round.trial).next()).expect("every trial has a requirement");
        let it = &self.requirements[at];
        Ok(match target.filter(|_| round.answer.is_some()) {
            Some(target) => {
                let changes = self.changes_between(&round.design, &self.smallest_repair(round, target, runs)?);
                let subjects: Vec<&str> = changes.iter().map(|at| self.choices[*at].subject.as_str()).collect();
                format!("{} Think about {}.", it.ask, subjects.join(", and about ")).trim().to_owned()
            }
            None if it.ask.is_empty() => format!("This is what matters here. {}", it.goal),
            None => format!("{} {}", it.situation, it.ask),
        })
    }
}
