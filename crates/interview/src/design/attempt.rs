//! A candidate's design and answers in one question. Like an `Attempt`, which has the rest of their work, it is
//! saved as lines of `kind|id|value` that refer to things by id.

mod saved;

use std::collections::{BTreeMap, BTreeSet};

use netsplit_load::application::Harm;
use netsplit_sim::words;

use super::cost::{CostAnswers, Estimates, Revision};
use super::rounds::design_after;
use super::words::counted;
use super::{Design, DesignQuestion, Draft, HarmPrice, Help, Level, Round};

words! {
    /// A part of a question, with its word in addresses.
    Part {
        Requirements = "requirements", "Requirements";
        Design = "design", "Design";
        Faults = "faults", "Faults";
        Cost = "cost", "Cost";
        Review = "review", "Review";
        Answer = "answer", "Model answer";
        TakeAway = "take-away", "Take away";
    }
}

impl Part {
    /// The part that a word stands for in addresses and saved progress. Earlier releases wrote `follow-ups` for `faults`.
    #[must_use]
    pub fn named(word: &str) -> Option<Self> {
        let word = if word == "follow-ups" { Self::Faults.word() } else { word };
        Self::ALL.into_iter().find(|it| it.0 == word).map(|it| it.1)
    }

    /// The tab under which the page shows this part of the interview. The model answer and the takeaways are under
    /// `Review`; every other part is its own tab.
    #[must_use]
    pub fn tab(self) -> Self {
        self.min(Self::Review)
    }
}

/// What a candidate saved before the question had predictions.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct EarlierWork {
    /// From format 2, display texts for each alternative that they picked, and each price that couldn't be carried over.
    pub choices: Vec<String>,
    /// The requirement of each follow-up that they were asked, and whether they skipped it.
    pub follow_ups: Vec<(usize, bool)>,
    /// Whether they saw a review, which judged only the final design.
    pub is_reviewed: bool,
    pub level: Option<Level>,
}

impl EarlierWork {
    /// What they achieved then, as a sentence or two.
    #[must_use]
    pub fn summary(&self) -> Option<String> {
        let asked = counted(self.follow_ups.len() as u32, "follow-up");
        let result = match self.level {
            Some(level) => format!(
                ", and were rated at {}. That rating judged only your final design, after any corrections",
                level.phrase()
            ),
            None => String::new(),
        };
        (self.is_reviewed || !self.follow_ups.is_empty())
            .then(|| format!("Before this question had predictions, you went through {asked}{result}."))
    }
}

/// A candidate's saved progress in a question.
#[derive(Clone, Debug, PartialEq)]
pub struct DesignAttempt {
    /// The part that was open last; `None` until the candidate has begun.
    pub part: Option<Part>,
    /// It decides the order of the options, and what a colleague changes.
    pub seed: u32,
    /// How many attempts were committed before this one.
    pub repeats: u32,
    /// For how many minutes the question has been open.
    pub minutes: u32,
    pub draft: Draft,
    /// The help that the candidate had before committing.
    pub help: Help,
    /// The trials that they have watched before being asked about them.
    pub previewed: BTreeSet<usize>,
    /// The trials and designs whose outcomes the candidate has been told, in this attempt or an earlier one.
    pub told: BTreeSet<(usize, Design)>,
    pub submitted: Option<Design>,
    /// Only the last may be open.
    pub rounds: Vec<Round>,
    /// `None` until the cost round begins, and if there is none.
    pub cost: Option<CostAnswers>,
    /// Whether they have given their last answer.
    pub is_finished: bool,
    /// The level of the review, for the list of questions.
    pub level: Option<Level>,
    /// Whether it was finished under a release that judged differently. Its `level` then stays as it was earned.
    pub has_earlier_rules: bool,
    /// The candidate's own figures for the prices, in cents, by harm and trial.
    pub prices: BTreeMap<(Harm, Option<usize>), u64>,
    pub earlier: EarlierWork,
}

impl DesignAttempt {
    /// An attempt that hasn't begun.
    #[must_use]
    pub fn new(question: &DesignQuestion) -> Self {
        Self {
            part: None,
            seed: 0,
            repeats: 0,
            minutes: 0,
            draft: question.opening_draft(),
            help: Help::default(),
            previewed: BTreeSet::new(),
            told: BTreeSet::new(),
            submitted: None,
            rounds: Vec::new(),
            cost: None,
            is_finished: false,
            level: None,
            has_earlier_rules: false,
            prices: BTreeMap::new(),
            earlier: EarlierWork::default(),
        }
    }

    /// The next attempt. It counts as a repeat if this one was committed, and otherwise keeps the help that this one had.
    #[must_use]
    pub fn again(&self, question: &DesignQuestion) -> Self {
        let fresh = Self {
            told: self.told.clone(),
            prices: self.prices.clone(),
            earlier: self.earlier.clone(),
            ..Self::new(question)
        };
        match self.submitted {
            Some(_) => Self { repeats: self.repeats.saturating_add(1), ..fresh },
            None => Self { repeats: self.repeats, help: self.help, previewed: self.previewed.clone(), ..fresh },
        }
    }

    /// What one case of a harm costs, in cents: the candidate's figure, or else the question's.
    #[must_use]
    pub fn price(&self, given: &HarmPrice) -> u64 {
        self.prices.get(&(given.harm, given.trial)).copied().unwrap_or(given.cents)
    }

    /// The submitted design with its working repairs.
    #[must_use]
    pub fn design(&self) -> Option<&Design> {
        Some(design_after(self.submitted.as_ref()?, &self.rounds))
    }

    #[must_use]
    pub fn open_round(&self) -> Option<&Round> {
        self.rounds.last().filter(|it| !it.is_closed)
    }

    /// Begins a round, which has had a preview if its trial has.
    pub fn begin(&mut self, mut round: Round) {
        round.help.previews += u32::from(!round.is_colleagues() && self.previewed.remove(&round.trial));
        self.rounds.push(round);
    }

    /// Goes on from the last fault to the cost round, or finishes the attempt if the question has none.
    pub fn end_faults(&mut self, question: &DesignQuestion) {
        match question.cost_round {
            Some(_) => _ = self.cost.get_or_insert_default(),
            None => self.is_finished = true,
        }
    }

    #[must_use]
    pub fn are_faults_over(&self) -> bool {
        self.is_finished || self.cost.is_some()
    }

    /// Records the first answers of the cost round, unless it has them already.
    pub fn estimate(&mut self, estimates: Estimates) {
        if let Some(cost) = &mut self.cost {
            cost.estimates.get_or_insert(estimates);
        }
    }

    /// Records the answers that follow those, which finishes the attempt.
    pub fn revise(&mut self, revision: Revision) {
        if let Some(cost) = self.cost.as_mut().filter(|it| it.estimates.is_some()) {
            cost.revision.get_or_insert(revision);
            self.is_finished = true;
        }
    }

    /// Records that the candidate has watched a trial outside its round. That is help until they have answered it.
    pub fn record_preview(&mut self, trial: usize) {
        let is_asked = self.rounds.iter().any(|it| it.trial == trial);
        match self.rounds.last_mut().filter(|it| it.trial == trial && it.answer.is_none()) {
            Some(round) => round.help.previews = round.help.previews.max(1),
            None if !is_asked => _ = self.previewed.insert(trial),
            None => {}
        }
    }

    /// Whether the model answer and the rubric can be read without that counting as help.
    #[must_use]
    pub fn may_read_answer(&self) -> bool {
        self.are_faults_over() || self.earlier.is_reviewed && self.submitted.is_none()
    }

    /// Records that they were opened, as a hint for the design and for a round that awaits its answer.
    pub fn record_reading(&mut self) {
        if !self.may_read_answer() {
            let round = self.rounds.last_mut().filter(|it| it.answer.is_none()).map(|it| &mut it.help);
            [&mut self.help].into_iter().chain(round).for_each(|help| help.hints = help.hints.max(1));
        }
    }

    /// The level for the list of questions, which says if it is from a repeat or from earlier rules.
    #[must_use]
    pub fn level_label(&self) -> Option<String> {
        let level = if self.is_finished { self.level } else { self.earlier.level }?;
        let repeat =
            self.repeat_label().filter(|_| self.is_finished).map(|it| format!(", {}", it.to_ascii_lowercase()));
        let rules = if self.has_earlier_rules || !self.is_finished { " (earlier rules)" } else { "" };
        Some(format!("Rated {}{}{rules}", level.meaning().to_ascii_lowercase(), repeat.unwrap_or_default()))
    }

    /// What the review says about an attempt that was finished under earlier rules.
    #[must_use]
    pub fn earlier_rules_note(&self) -> Option<String> {
        let then = match self.level {
            Some(level) => format!("This attempt was rated at {} under earlier rules.", level.phrase()),
            None => "This attempt was finished under earlier rules.".to_owned(),
        };
        self.has_earlier_rules.then(|| format!("{then} This review judges the same answers by today’s rules."))
    }

    /// "1 hint, no preview".
    #[must_use]
    pub fn help_summary(&self) -> String {
        let all = self.rounds.iter().fold(self.help, |sum, it| sum.plus(it.help).plus(it.later_help));
        let count = |count: u32, noun: &str| if count == 0 { format!("no {noun}") } else { counted(count, noun) };
        if all.is_any() {
            format!("{}, {}", count(all.hints, "hint"), count(all.previews, "preview"))
        } else {
            "None".to_owned()
        }
    }

    /// "Attempt 2", unless it is the first.
    #[must_use]
    pub fn repeat_label(&self) -> Option<String> {
        (self.repeats > 0).then(|| format!("Attempt {}", self.repeats.saturating_add(1)))
    }
}
