//! A candidate's design and follow-ups in one question. Like an [`Attempt`](crate::Attempt), which has the rest of their
//! work, it is saved as lines of `kind|id|value` that refer to things by id.

use std::collections::BTreeMap;

use netsplit_load::application::Harm;
use netsplit_sim::words;

use super::{Answered, Design, DesignQuestion, Level};

words! {
    /// A part of a question, with its word in addresses.
    Part {
        Requirements = "requirements", "Requirements";
        Design = "design", "Design";
        FollowUps = "follow-ups", "Follow-ups";
        Review = "review", "Review";
        Answer = "answer", "Model answer";
        TakeAway = "take-away", "Take away";
    }
}

impl Part {
    #[must_use]
    pub fn named(word: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|it| it.0 == word).map(|it| it.1)
    }

    /// The tab that it is under.
    #[must_use]
    pub fn tab(self) -> Self {
        self.min(Self::Review)
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DesignAttempt {
    /// The part that was open last; `None` until the candidate has begun.
    pub part: Option<Part>,
    pub design: Design,
    pub history: Vec<Answered>,
    /// Whether the candidate has seen the review of their own design, and the level that it gave.
    pub is_reviewed: bool,
    pub rating: Option<Level>,
    /// The prices that the candidate has changed, in cents.
    pub prices: BTreeMap<Harm, u64>,
    /// What they chose when the question was still of format 2.
    pub earlier_choices: Vec<String>,
}

impl DesignAttempt {
    #[must_use]
    pub fn new(question: &DesignQuestion) -> Self {
        Self {
            part: None,
            design: question.start(),
            history: Vec::new(),
            is_reviewed: false,
            rating: None,
            prices: BTreeMap::new(),
            earlier_choices: Vec::new(),
        }
    }

    /// What one case of a harm costs: the candidate's figure, or else the question's.
    #[must_use]
    pub fn price(&self, question: &DesignQuestion, harm: Harm) -> Option<u64> {
        let given = question.prices.iter().find(|it| it.harm == harm)?;
        Some(self.prices.get(&harm).copied().unwrap_or(given.cents))
    }

    #[must_use]
    pub fn to_text(&self, question: &DesignQuestion) -> String {
        let mut lines = vec![format!("design||{}", question.encode(&self.design))];
        lines.extend(self.part.map(|part| format!("part|{}|", part.word())));
        let answered =
            |it: &Answered| format!("follow_up|{}|{}", question.requirements[it.requirement].id, it.was_skipped);
        lines.extend(self.history.iter().map(answered));
        lines.extend(self.is_reviewed.then(|| format!("reviewed|{}|", self.rating.map_or("", Level::word))));
        lines.extend(self.prices.iter().map(|(harm, cents)| format!("price|{}|{cents}", harm.word())));
        lines.extend(self.earlier_choices.iter().map(|label| format!("earlier||{label}")));
        lines.join("\n")
    }

    /// Parses the output of `to_text`, ignoring whatever no longer fits the question.
    #[must_use]
    pub fn from_text(question: &DesignQuestion, text: &str) -> Self {
        let mut attempt = Self::new(question);
        for line in text.lines() {
            attempt.apply_line(question, line);
        }
        attempt
    }

    fn apply_line(&mut self, question: &DesignQuestion, line: &str) -> Option<()> {
        let mut parts = line.splitn(3, '|');
        let (what, which, rest) = (parts.next()?, parts.next()?, parts.next()?);
        match what {
            "design" => _ = question.decode(&mut self.design, rest),
            "part" => self.part = Some(Part::named(which)?),
            "follow_up" => {
                let requirement = question.requirements.iter().position(|it| it.id == which)?;
                self.history.push(Answered { requirement, was_skipped: rest == "true" });
            }
            "reviewed" => {
                (self.is_reviewed, self.rating) =
                    (true, Level::ALL.into_iter().find(|it| it.0 == which).map(|it| it.1));
            }
            "price" => _ = self.prices.insert(Harm::ALL.into_iter().find(|it| it.0 == which)?.1, rest.parse().ok()?),
            "earlier" => self.earlier_choices.push(rest.to_owned()),
            _ => {}
        }
        Some(())
    }
}
