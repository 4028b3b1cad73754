//! What the page says about an answered round: what the candidate said, what the runs did, and why a miss is one.

use netsplit_load::application::Harm;

use super::judge::first;
use super::{Answer, Repair, Round};
use crate::design::outcome::Comparison;
use crate::design::words::{capital, counted, lower};
use crate::design::{Design, DesignQuestion, Pending, Runs, USUAL_LOAD, Verdict};

/// An answer of the candidate's, with a line of detail under it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mark {
    /// Whether it earned its point.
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
    /// `None` if the design held.
    pub repair: Option<Mark>,
    pub contrast: Option<Contrast>,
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
    fn noun_phrase(&self, design: &Design, choice: usize) -> String {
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
    fn supposing(&self, design: &Design, other: &Design) -> String {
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
            // "With retrying at once" isn't English.
            let is_verb = phrase != option.phrase || phrase.split([' ', ',']).take(2).any(|word| word.ends_with("ing"));
            match self.choices[at].absent == Some(other.0[at]) {
                true => format!("without {}", self.choices[at].subject),
                false if is_verb => format!("with “{}”{instead}", option.label),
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
    fn then_shows(&self, design: &Design, requirement: usize, runs: Runs<'_>) -> Result<String, Pending> {
        let sentence = self.shows(design, requirement, runs)?;
        Ok(match self.verdict(design, requirement, runs)? {
            Verdict::Lucky => "only luck prevents the harm.".to_owned(),
            _ if sentence.starts_with("Alice") => sentence,
            _ => lower(&sentence),
        })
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
        let is_cause_right = is_outcome_right && self.is_cause_right(round, answer, runs)?;
        let (requirement, evidence) = self.evidence_for(round, answer, &targets, is_cause_right, runs)?;
        let link = if answer.harm.is_some() { "because of" } else { "thanks to" };
        let prediction = Mark {
            is_right: is_cause_right && !round.help.is_any(),
            text: self.outcome_label(round.trial, answer.harm),
            detail: format!("{link} {}", self.noun_phrase(design, answer.cause)),
            is_detail_wrong: is_outcome_right && !is_cause_right,
        };
        let verdict = match &answer.repair {
            Some(repair) if !targets.is_empty() => Some((repair, self.judge_repair(round, &targets, repair, runs)?)),
            _ => None,
        };
        let own_run = |sentence: &str| Some(Contrast { sentence: sentence.to_owned(), other: None, requirement });
        let contrast = match (answer.harm, verdict) {
            (None, _) if !is_outcome_right => own_run(
                "You expected the design to hold. A failure that you didn’t foresee costs the prediction and the repair.",
            ),
            (Some(_), _) if !is_outcome_right && targets.is_empty() => {
                own_run("You expected harm, but the design met every requirement that this fault tests.")
            }
            (Some(_), _) if !is_outcome_right => {
                own_run("You expected another harm than the one that broke the requirement.")
            }
            _ if !is_cause_right => Some(self.wrong_cause(round, answer, requirement, runs)?),
            (_, Some((repair, verdict))) if !verdict.works() => Some(Contrast {
                sentence: self.repair_sentence(round, repair, verdict, runs)?,
                other: Some(repair.clone()),
                requirement: if let Repair::Breaks { broken, .. } = verdict { broken } else { verdict.requirement() },
            }),
            _ if round.help.is_any() => {
                own_run("Your answer was right, but you had help before it, so it doesn’t count.")
            }
            (Some(_), _) if targets.is_empty() => own_run("That did happen, but no requirement rules it out here."),
            (Some(harm), _) if self.run_for(design, requirement, runs)?.harms()[harm] == 0 => {
                own_run("The same flaw also allows the harm that you named, so your prediction counts.")
            }
            _ => None,
        };
        let repair = (!targets.is_empty()).then(|| self.repair_mark(round, verdict));
        Ok(Some(RoundReport {
            prediction,
            requirement,
            result: Comparison::new(None, self.run_for(design, requirement, runs)?, Some(requirement))
                .result(answer.harm),
            evidence,
            repair,
            contrast,
        }))
    }

    /// The requirement that a round is about, and a sentence on what its verdict depends on.
    fn evidence_for(
        &self,
        round: &Round,
        answer: &Answer,
        targets: &[usize],
        is_cause_right: bool,
        runs: Runs<'_>,
    ) -> Result<(usize, String), Pending> {
        let (design, all) = (&round.design, self.requirements_of(round.trial).collect::<Vec<_>>());
        let own = match targets {
            _ if !is_cause_right => None,
            [] => self.protection(round, answer.cause, runs)?,
            // The candidate's own repair is the best evidence, if it changes just what they blamed.
            _ if let Some(repair) = &answer.repair
                && self.changes_between(design, repair) == [answer.cause]
                && let Some(&met) = first(targets, |at| self.meets(repair, **at, runs))? =>
            {
                Some((repair.clone(), met))
            }
            _ => self.reversal(design, answer.cause, targets, runs)?,
        };
        let shown = match (own, targets.first()) {
            (Some(own), _) => Some(own),
            (None, None)
                if answer.harm.is_none()
                    && let Some((other, harm)) = self.prevented_harm(round, answer.cause, runs)? =>
            {
                let run = self.run_for(&other, all[0], runs)?;
                let sentence = run.sentence(harm, run.report.last());
                return Ok((all[0], format!("{}, {sentence}.", self.supposing(design, &other))));
            }
            // A candidate who expected harm wants to know what prevented that one.
            (None, None) => {
                let is_feared = |at: &usize| answer.harm.is_some_and(|it| self.requirements[*at].harms.contains(&it));
                let feared: Vec<usize> = all.iter().copied().filter(is_feared).collect();
                match self.weak_point_in(round, &feared, runs)? {
                    None => self.weak_point(round, runs)?,
                    found => found,
                }
            }
            (None, Some(&target))
                if is_cause_right && let Some(other) = self.partial_cure(round, answer, target, runs)? =>
            {
                let rest = match self.verdict(&other, target, runs)? {
                    Verdict::Lucky => "only luck prevents another.".to_owned(),
                    _ => self.then_shows(&other, target, runs)?,
                };
                return Ok((target, format!("{}, that harm is gone, but {rest}", self.supposing(design, &other))));
            }
            (None, Some(&target)) => {
                let changes = self.changes_between(design, &self.smallest_repair(round, target, runs)?);
                let causes: Vec<String> = changes.into_iter().map(|at| self.noun_phrase(design, at)).collect();
                return Ok((target, format!("The cause was {}.", causes.join(", together with "))));
            }
        };
        Ok(match shown {
            Some((other, at)) => {
                (at, format!("{}, {}", self.supposing(design, &other), self.then_shows(&other, at, runs)?))
            }
            None => (all[0], "No single change would break it.".to_owned()),
        })
    }

    /// Shows that the verdict stays the same when the blamed choice is changed.
    fn wrong_cause(
        &self,
        round: &Round,
        answer: &Answer,
        requirement: usize,
        runs: Runs<'_>,
    ) -> Result<Contrast, Pending> {
        let (design, choice) = (&round.design, &self.choices[answer.cause]);
        let own = answer.repair.clone().filter(|it| self.changes_between(design, it) == [answer.cause]);
        let other = own.or_else(|| self.variants(design, answer.cause).next()).expect("a choice has two options");
        let supposing = match choice.absent == Some(other.0[answer.cause]) {
            true => "Without it".to_owned(),
            false => self.supposing(design, &other),
        };
        let blamed = if choice.absent.is_some_and(|it| it != design.0[answer.cause]) {
            choice.subject.clone()
        } else {
            self.noun_phrase(design, answer.cause)
        };
        let sentence = match answer.harm {
            Some(_) => format!(
                "You blamed {blamed}. {supposing}, it still fails: {}",
                self.then_shows(&other, requirement, runs)?
            ),
            None if choice.options.len() > 2 => {
                format!(
                    "You credited {blamed}. {supposing}, the design still holds, as it does with any option of this setting."
                )
            }
            None => format!("You credited {blamed}. {supposing}, the design still holds."),
        };
        Ok(Contrast { sentence, other: Some(other), requirement })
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
