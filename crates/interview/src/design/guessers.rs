//! Plays a question without understanding it, to find out whether its level means anything.

use std::collections::BTreeSet;

use netsplit_load::application::Harm;

use super::shuffle::shuffled;
use super::{Answer, Choice, Design, DesignAttempt, DesignQuestion, Help, Level, Pending, Round, Runs, USUAL_LOAD};

/// How many attempts are played at random.
pub const RANDOM_ATTEMPTS: u32 = 1_000;
/// Each fixed strategy is played with this many seeds, because they decide what the colleague changes.
pub(super) const SEEDS: u32 = 3;

/// How the guessers fared.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Guessing {
    pub strategies: usize,
    /// The fixed strategies that reach senior level, in words.
    pub winners: Vec<String>,
    /// How many of the random attempts do.
    pub random_wins: u32,
    /// The trials with a distractor that really happened while every requirement was met.
    pub(super) tolerated: BTreeSet<(usize, Harm)>,
}

impl Guessing {
    /// Whether a fixed strategy reaches senior level, or 1% of the random attempts do.
    #[must_use]
    pub fn is_beaten(&self) -> bool {
        !self.winners.is_empty() || self.random_wins * 100 >= RANDOM_ATTEMPTS
    }

    /// The result in words, without a full stop.
    #[must_use]
    pub fn finding(&self) -> String {
        let (fixed, random) = (self.winners.len(), self.random_wins);
        let example = self.winners.first().map(|it| format!(", such as {it}")).unwrap_or_default();
        format!(
            "senior level for {random} of {RANDOM_ATTEMPTS} random attempts and {fixed} of {} fixed strategies{example}",
            self.strategies
        )
    }
}

/// A fixed answer to "What happens?".
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Outcome {
    Holds,
    First,
    Last,
    /// Where it isn't offered, the first.
    Always(Harm),
}

impl Outcome {
    /// The prediction in a trial that offers these harms.
    pub(super) fn among(self, offered: &[Harm]) -> Option<Harm> {
        match self {
            Self::Holds => None,
            Self::Always(harm) if offered.contains(&harm) => Some(harm),
            Self::First | Self::Always(_) => offered.first().copied(),
            Self::Last => offered.last().copied(),
        }
    }

    /// Every way to predict harm in trials that offer these.
    fn harmful(offered: &[Vec<Harm>]) -> impl Iterator<Item = Self> + use<> {
        let harms: BTreeSet<Harm> = offered.iter().flatten().copied().collect();
        [Self::First, Self::Last].into_iter().chain(harms.into_iter().map(Self::Always))
    }

    fn describe(self) -> String {
        match self {
            Self::Holds => "“it holds”".to_owned(),
            Self::First => "the first harm".to_owned(),
            Self::Last => "the last harm".to_owned(),
            Self::Always(harm) => format!("`{}`", harm.word()),
        }
    }
}

/// A guesser who gives the same answers in every round.
#[derive(Clone, Copy)]
struct Strategy {
    /// The answers about their own design, and about a colleague's, which they expect to be broken.
    outcomes: [Outcome; 2],
    /// The choice that they blame. Where it doesn't apply, or a colleague hasn't changed it, they blame the first that does.
    cause: usize,
}

impl DesignQuestion {
    /// The model design stands in for "the strongest option everywhere", which can't be better.
    fn fixed_designs(&self) -> [(&'static str, Design); 4] {
        let design = |option: fn(&Choice) -> u8| Design(self.choices.iter().map(option).collect());
        let most = |it: &Choice| match it.absent {
            Some(absent) if absent == it.model => (0..it.options.len() as u8).rfind(|at| *at != absent).unwrap_or(0),
            _ if it.counts.is_some() => it.options.len() as u8 - 1,
            _ => it.model,
        };
        [
            ("the first options", design(|_| 0)),
            ("the last options", design(|it| it.options.len() as u8 - 1)),
            ("the strongest options", self.model()),
            ("every part", design(most)),
        ]
    }

    fn strategies(&self, offered: &[Vec<Harm>]) -> Vec<Strategy> {
        let breaks = Outcome::harmful(offered);
        let outcomes = breaks.flat_map(|it| [[it, it], [Outcome::Holds, it]]).chain([[Outcome::Holds; 2]]);
        outcomes.flat_map(|outcomes| (0..self.choices.len()).map(move |cause| Strategy { outcomes, cause })).collect()
    }

    /// The choices that a guesser picks a cause from, after predicting this harm.
    fn suspects(&self, round: &Round, harm: Option<Harm>) -> Vec<usize> {
        if round.is_colleagues() && harm.is_some() {
            round.marked.clone()
        } else {
            self.applying(&round.design, round.trial).collect()
        }
    }

    fn fixed_answer(&self, round: &Round, strategy: Strategy, offered: &[Harm]) -> Answer {
        let harm = strategy.outcomes[usize::from(round.is_colleagues())].among(offered);
        let suspects = self.suspects(round, harm);
        let cause =
            if suspects.contains(&strategy.cause) { strategy.cause } else { suspects.first().copied().unwrap_or(0) };
        Answer { harm, cause, repair: harm.and_then(|_| self.variants(&round.design, cause).next()) }
    }

    /// `place` makes each round's draws its own.
    fn random_answer(&self, round: &Round, offered: &[Harm], seed: u32, place: usize) -> Answer {
        let harm = shuffled(offered.iter().copied().map(Some).chain([None]), seed, 100 + place)[0];
        let cause = shuffled(self.suspects(round, harm), seed, 200 + place).first().copied().unwrap_or(0);
        Answer {
            harm,
            cause,
            repair: harm.and_then(|_| shuffled(self.variants(&round.design, cause), seed, 300 + place).pop()),
        }
    }

    /// Closes a round as a candidate does who asks to be shown a repair if their own fails.
    pub fn close(&self, round: &mut Round, runs: Runs<'_>) -> Result<(), Pending> {
        if !self.last_repair_verdict(round, runs)?.is_some_and(|it| it.works()) {
            round.shown_repair = self.repair_to_show(round, runs)?;
        }
        (round.repaired, round.is_closed) = (self.last_repair_verdict(round, runs)?.map(|it| it.requirement()), true);
        Ok(())
    }

    /// Plays an attempt until it can no longer reach senior level, and returns whether it did.
    fn reaches_senior(
        &self,
        design: &Design,
        seed: u32,
        runs: Runs<'_>,
        mut answer: impl FnMut(&Round, usize) -> Answer,
    ) -> Result<bool, Pending> {
        if !self.is_within_budget(design) {
            return Ok(false);
        }
        let (mut attempt, mut predictions, mut repairs) = (self.attempt_with(design, seed), 0, 0);
        while let Some(mut round) = self.next_round(&attempt, runs)? {
            round.answer = Some(answer(&round, attempt.rounds.len()));
            predictions += u32::from(!self.is_prediction_right(&round, runs)?);
            repairs += u32::from(predictions < 2 && self.is_repair_right(&round, runs)? == Some(false));
            if predictions.max(repairs) > 1 {
                return Ok(false);
            }
            self.close(&mut round, runs)?;
            let is_last_trial = round.is_colleagues() || round.trial + 1 == self.trials.len();
            attempt.rounds.push(round);
            // Only the colleague needs to know what was told, and most guessers never get that far.
            for round in attempt.rounds.iter().filter(|_| is_last_trial) {
                attempt.told.extend(self.told_in(round, false, runs)?);
            }
        }
        self.is_senior(design, runs)
    }

    fn attempt_with(&self, design: &Design, seed: u32) -> DesignAttempt {
        DesignAttempt { seed, submitted: Some(design.clone()), ..DesignAttempt::new(self) }
    }

    /// Plays all the rounds of an attempt whose design is submitted, and reads their review.
    pub fn play(
        &self,
        attempt: &mut DesignAttempt,
        runs: Runs<'_>,
        mut answer: impl FnMut(&Round, &DesignAttempt) -> Result<Answer, Pending>,
    ) -> Result<(), Pending> {
        while let Some(mut round) = self.next_round(attempt, runs)? {
            round.answer = Some(answer(&round, attempt)?);
            self.close(&mut round, runs)?;
            attempt.told.extend(self.told_in(&round, false, runs)?);
            attempt.rounds.push(round);
        }
        for round in &attempt.rounds {
            attempt.told.extend(self.told_in(round, true, runs)?);
        }
        Ok(())
    }

    /// Every round of a candidate who submits this design and gives only right answers.
    pub fn play_perfectly(&self, design: &Design, seed: u32, runs: Runs<'_>) -> Result<Vec<Round>, Pending> {
        let mut attempt = self.attempt_with(design, seed);
        self.play(&mut attempt, runs, |round, _| self.right_answer(round, runs))?;
        Ok(attempt.rounds)
    }

    /// Whether the model design with right answers gets staff level in all three results.
    pub(super) fn can_reach_staff(&self, runs: Runs<'_>) -> Result<bool, Pending> {
        let rounds = self.play_perfectly(&self.model(), 0, runs)?;
        let rating = self.rate(&self.model(), Help::default(), &rounds, runs)?;
        Ok(rating.scores.iter().all(|it| it.level == Some(Level::Staff)))
    }

    /// Plays every fixed design with every fixed answer, the guesser who echoes verdicts, and random answers on the `sample` of designs in turn.
    pub(super) fn play_guessers(&self, sample: &[Design], runs: Runs<'_>) -> Result<Guessing, Pending> {
        let offered: Vec<Vec<Harm>> = (0..self.trials.len()).map(|trial| self.offered_harms(trial)).collect();
        let (mut guessing, mut asked) = (Guessing::default(), BTreeSet::new());
        for (name, design) in self.fixed_designs() {
            for strategy in self.strategies(&offered) {
                guessing.strategies += 1;
                let answer = |round: &Round, _| self.fixed_answer(round, strategy, &offered[round.trial]);
                let wins = (0..SEEDS).map(|seed| self.reaches_senior(&design, seed, runs, answer));
                if wins.collect::<Result<Vec<_>, _>>()?.contains(&true) {
                    guessing.winners.push(self.describe_strategy(name, strategy));
                }
            }
        }
        for fallback in Outcome::harmful(&offered).chain([Outcome::Holds]) {
            guessing.strategies += 1;
            guessing.winners.extend(self.echoing_win(fallback, runs)?.map(|attempt| {
                format!(
                    "echoing earlier verdicts in a {attempt} attempt, and otherwise predicting {}",
                    fallback.describe()
                )
            }));
        }
        for (seed, design) in (0..RANDOM_ATTEMPTS).zip(sample.iter().cycle()) {
            let answer = |round: &Round, place| {
                asked.insert(self.key(&round.design, round.trial, USUAL_LOAD));
                self.random_answer(round, &offered[round.trial], seed, place)
            };
            guessing.random_wins += u32::from(self.reaches_senior(design, seed, runs, answer)?);
        }
        asked.extend((0..self.trials.len()).map(|trial| self.key(&self.model(), trial, USUAL_LOAD)));
        for key in asked {
            let run = runs(&key)?;
            if run.requirements().all(|(_, it)| run.verdict(it).is_met()) {
                guessing
                    .tolerated
                    .extend(offered[key.trial].iter().filter(|it| run.tolerates(**it)).map(|it| (key.trial, *it)));
            }
        }
        Ok(guessing)
    }

    fn describe_strategy(&self, design: &str, Strategy { outcomes, cause }: Strategy) -> String {
        let [own, colleagues] = outcomes.map(Outcome::describe);
        let other =
            if own == colleagues { String::new() } else { format!(" ({colleagues} for a colleague's version)") };
        format!("{design}, always predicting {own}{other} and blaming `{}`", self.choices[cause].id)
    }
}
