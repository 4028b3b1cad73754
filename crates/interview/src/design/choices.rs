//! A design, which of its choices apply, and how it is written in an address.

use serde::{Deserialize, Serialize};

use super::{Choice, DesignOption, DesignQuestion, Slot};

/// The index of an option for each choice, including the choices that don't apply at the moment.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Design(pub Vec<u8>);

impl Design {
    #[must_use]
    pub fn with(&self, choice: usize, option: u8) -> Self {
        let mut changed = self.clone();
        changed.0[choice] = option;
        changed
    }
}

impl Choice {
    #[must_use]
    pub fn is_in_trial(&self, trial: usize) -> bool {
        self.trials.is_empty() || self.trials.contains(&trial)
    }
}

impl DesignQuestion {
    #[must_use]
    pub fn start(&self) -> Design {
        Design(self.choices.iter().map(|it| it.start).collect())
    }

    #[must_use]
    pub fn model(&self) -> Design {
        Design(self.choices.iter().map(|it| it.model).collect())
    }

    #[must_use]
    pub fn option(&self, design: &Design, choice: usize) -> &DesignOption {
        &self.choices[choice].options[usize::from(design.0[choice])]
    }

    /// Whether the options that a choice depends on are chosen.
    #[must_use]
    pub fn is_open(&self, design: &Design, choice: usize) -> bool {
        let holds = |(other, any): &(usize, Vec<u8>)| any.contains(&design.0[*other]) && self.is_open(design, *other);
        self.choices[choice].when.iter().all(holds)
    }

    /// The choices that make a difference to a design's run in a trial.
    pub fn applying(&self, design: &Design, trial: usize) -> impl Iterator<Item = usize> {
        (0..self.choices.len()).filter(move |at| self.choices[*at].is_in_trial(trial) && self.is_open(design, *at))
    }

    /// Those of them that belong to a slot.
    pub fn in_slot(&self, design: &Design, trial: usize, slot: Slot) -> impl Iterator<Item = usize> {
        self.applying(design, trial).filter(move |at| self.choices[*at].slot == slot)
    }

    /// The choices that apply in both designs, but with different options.
    pub fn differences(&self, one: &Design, other: &Design, trial: usize) -> impl Iterator<Item = usize> {
        self.applying(one, trial).filter(move |at| self.is_open(other, *at) && one.0[*at] != other.0[*at])
    }

    /// Finds a choice and one of its options by their ids.
    #[must_use]
    pub fn find(&self, choice: &str, option: &str) -> Option<(usize, u8)> {
        let at = self.choices.iter().position(|it| it.id == choice)?;
        Some((at, self.choices[at].options.iter().position(|it| it.id == option)? as u8))
    }

    /// A design as text: `queue.kafka_workers.4`.
    #[must_use]
    pub fn encode(&self, design: &Design) -> String {
        let pair = |(at, choice): (usize, &Choice)| format!("{}.{}", choice.id, self.option(design, at).id);
        self.choices.iter().enumerate().map(pair).collect::<Vec<_>>().join("_")
    }

    /// Applies the text from [`Self::encode`] to a design. Returns the parts of it that the question doesn't have.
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
