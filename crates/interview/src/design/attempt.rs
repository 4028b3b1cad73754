//! A candidate's design and follow-ups in one question. Like an `Attempt`, which has the rest of their work, it is
//! saved as lines of `kind|id|value` that refer to things by id.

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
    /// The part of the interview that `word` stands for in URLs and saved progress, such as `follow-ups`. `None` if
    /// there is no such part.
    #[must_use]
    pub fn named(word: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|it| it.0 == word).map(|it| it.1)
    }

    /// The tab under which the page shows this part of the interview. The model answer and the takeaways are under
    /// `Review`; every other part is its own tab.
    #[must_use]
    pub fn tab(self) -> Self {
        self.min(Self::Review)
    }
}

/// A candidate's saved progress in a format 3 question: their design, the follow-ups so far, and the review's result.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DesignAttempt {
    /// The part that was open last; `None` until the candidate has begun.
    pub part: Option<Part>,
    /// The options that the candidate currently has selected.
    pub design: Design,
    /// The follow-up questions that the candidate has answered or skipped, oldest first.
    pub history: Vec<Answered>,
    /// Whether the candidate has seen the review of their own design.
    pub is_reviewed: bool,
    /// The seniority level that the latest review awarded. `None` before a review, or if the design reached no level.
    pub rating: Option<Level>,
    /// The candidate's own figures for what one occurrence of a bad outcome costs, in cents.
    pub prices: BTreeMap<Harm, u64>,
    /// Display texts for what the candidate saved in the format 2 version of this question: each alternative that they
    /// picked, and each price that couldn't be carried over.
    pub earlier_choices: Vec<String>,
}

impl DesignAttempt {
    /// An attempt that hasn't begun, with the question's starting design.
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

    /// What one occurrence of a bad outcome costs, in cents: the candidate's figure, or else the question's. `None` if
    /// the question puts no price on it.
    #[must_use]
    pub fn price(&self, question: &DesignQuestion, harm: Harm) -> Option<u64> {
        let given = question.prices.iter().find(|it| it.harm == harm)?;
        Some(self.prices.get(&harm).copied().unwrap_or(given.cents))
    }

    /// Serializes the candidate's progress as lines of `kind|id|value`, for saving.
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
            attempt.restore_saved_line(question, line);
        }
        attempt
    }

    /// Restores the piece of progress in one `kind|id|value` line that `to_text` wrote. Returns `None` if the line is
    /// malformed or names an unknown part, requirement or harm; a line of an unknown kind is ignored.
    fn restore_saved_line(&mut self, question: &DesignQuestion, line: &str) -> Option<()> {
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
