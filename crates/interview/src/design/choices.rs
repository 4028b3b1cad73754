//! A design, which of its choices apply, and how it is written in an address.

use serde::{Deserialize, Serialize};

use super::{Choice, DesignOption, DesignQuestion, Slot};

/// A candidate's design: for each of the question's choices, the index of the selected option. It includes the choices
/// that are hidden at the moment.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Design(pub Vec<u8>);

impl Design {
    /// A copy of this design in which the choice with index `choice` is set to the option with index `option`.
    #[must_use]
    pub fn with(&self, choice: usize, option: u8) -> Self {
        let mut changed = self.clone();
        changed.0[choice] = option;
        changed
    }
}

impl Choice {
    /// Whether this choice applies in the trial (a test with a given load and faults) that has this index.
    #[must_use]
    pub fn is_in_trial(&self, trial: usize) -> bool {
        self.trials.is_empty() || self.trials.contains(&trial)
    }
}

impl DesignQuestion {
    /// The design that the candidate starts with.
    #[must_use]
    pub fn start(&self) -> Design {
        Design(self.choices.iter().map(|it| it.start).collect())
    }

    /// The design that the model answer recommends.
    #[must_use]
    pub fn model(&self) -> Design {
        Design(self.choices.iter().map(|it| it.model).collect())
    }

    /// The option that a design selects for the choice with this index.
    #[must_use]
    pub fn option(&self, design: &Design, choice: usize) -> &DesignOption {
        &self.choices[choice].options[usize::from(design.0[choice])]
    }

    /// Whether a choice is available in a design: every earlier choice that it depends on is itself available, and is
    /// set to one of the required options.
    #[must_use]
    pub fn is_open(&self, design: &Design, choice: usize) -> bool {
        let holds = |(other, any): &(usize, Vec<u8>)| any.contains(&design.0[*other]) && self.is_open(design, *other);
        self.choices[choice].when.iter().all(holds)
    }

    /// The indexes of the choices that take effect when a design is simulated in a trial: those that are available in
    /// the design and apply to that trial.
    pub fn applying(&self, design: &Design, trial: usize) -> impl Iterator<Item = usize> {
        (0..self.choices.len()).filter(move |at| self.choices[*at].is_in_trial(trial) && self.is_open(design, *at))
    }

    /// The indexes of the choices for one component of the request path, such as the cache, that take effect when a
    /// design is simulated in a trial.
    pub fn in_slot(&self, design: &Design, trial: usize, slot: Slot) -> impl Iterator<Item = usize> {
        self.applying(design, trial).filter(move |at| self.choices[*at].slot == slot)
    }

    /// The indexes of the choices that take effect in a trial in both designs, but are set to different options.
    pub fn differences(&self, one: &Design, other: &Design, trial: usize) -> impl Iterator<Item = usize> {
        self.applying(one, trial).filter(move |at| self.is_open(other, *at) && one.0[*at] != other.0[*at])
    }

    /// Looks up a choice and one of its options by id, and returns their indexes. `None` if either id is unknown.
    #[must_use]
    pub fn find(&self, choice: &str, option: &str) -> Option<(usize, u8)> {
        let at = self.choices.iter().position(|it| it.id == choice)?;
        Some((at, self.choices[at].options.iter().position(|it| it.id == option)? as u8))
    }

    /// A design as text for URLs and saved progress: `choice.option` pairs of ids joined by underscores, such as
    /// `queue.kafka_workers.4`.
    #[must_use]
    pub fn encode(&self, design: &Design) -> String {
        let pair = |(at, choice): (usize, &Choice)| format!("{}.{}", choice.id, self.option(design, at).id);
        self.choices.iter().enumerate().map(pair).collect::<Vec<_>>().join("_")
    }

    /// Sets the options that `text`, in the format of `encode`, names, and leaves the design's other choices as they
    /// are. Returns the pairs that are malformed or unknown to the question.
    pub fn decode<'t>(&self, design: &mut Design, text: &'t str) -> Vec<&'t str> {
        let mut apply = |pair: &str| {
            let (choice, option) = pair.split_once('.')?;
            let (choice, option) = self.find(choice, option)?;
            design.0[choice] = option;
            Some(())
        };
        text.split('_').filter(|pair| !pair.is_empty() && apply(pair).is_none()).collect()
    }
}
