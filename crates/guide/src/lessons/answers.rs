//! How an answer to a multiple-choice question is marked.

/// The state of one answer to a question.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AnswerMark {
    /// Neither picked nor known to be correct.
    Unmarked,
    /// Picked, and not judged yet.
    Picked,
    /// Picked, and wrong.
    Wrong,
    /// Known to be correct, whether or not it was picked.
    Correct,
}

impl AnswerMark {
    /// The mark of an answer. `is_correct` is `None` as long as that must not be shown.
    #[must_use]
    pub fn new(is_picked: bool, is_correct: Option<bool>) -> Self {
        match (is_picked, is_correct) {
            (_, Some(true)) => Self::Correct,
            (true, Some(false)) => Self::Wrong,
            (true, None) => Self::Picked,
            (false, _) => Self::Unmarked,
        }
    }

    /// The CSS classes of the answer's row.
    #[must_use]
    pub fn class(self) -> &'static str {
        match self {
            Self::Unmarked => "answer unmarked",
            Self::Picked => "answer picked tone-plain",
            Self::Wrong => "answer was-wrong tone-bad",
            Self::Correct => "answer right tone-ok",
        }
    }

    /// The icon before the answer, if it has been judged, and the label after it.
    #[must_use]
    pub fn icon_and_label(self) -> (Option<&'static str>, &'static str) {
        match self {
            Self::Unmarked => (None, ""),
            Self::Picked => (None, "Your pick"),
            Self::Wrong => (Some("cross"), "Your pick"),
            Self::Correct => (Some("check"), "Correct"),
        }
    }
}
