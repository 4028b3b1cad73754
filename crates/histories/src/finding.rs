//! A verdict with its explanation: the sentences, and the marks that the picture adds to the bars.

mod counter;
mod order;
mod possible;
mod proof;
mod surroundings;
mod weaker;
mod words;

use netsplit_check::{Consistency, Undecided, Verdict, Violation};
use serde::{Deserialize, Serialize};

pub use self::order::Order;
use self::weaker::Argument;
use self::words::Cast;
pub use self::words::capitalise;
use crate::verdict_sentences::PhraseKind;
use crate::witness::{self, SHORT, Witness};
use crate::{Checked, CheckedModel, Remark};

/// The most operations that are drawn for a violation without a short proof.
const SHOWN_MAX: usize = 12;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Standing {
    Satisfied,
    Violated,
    Undecided,
    /// The search ran out of steps, so a longer one may decide it.
    OutOfSteps,
    /// The model is about real time, and the history has none.
    NeedsTimes,
}

impl Standing {
    pub const fn label(self) -> &'static str {
        match self {
            Self::Satisfied => "Satisfied",
            Self::Violated => "Violated",
            Self::Undecided | Self::OutOfSteps => "Undecided",
            Self::NeedsTimes => "Needs times",
        }
    }
}

/// Numbers of operations are indexes in [`crate::timeline::Timeline::bars`].
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Finding {
    pub standing: Standing,
    pub headline: String,
    pub summary: String,
    /// The heading of the steps.
    pub heading: String,
    /// The argument for a violation. The steps of an [`Order`] depend on what is in view.
    pub steps: Vec<Step>,
    pub closing: String,
    /// The operations that show a violation.
    pub shown: Vec<usize>,
    /// The one among them that can't be explained.
    pub wrong: Option<usize>,
    /// What some bars say instead of their whole value.
    pub labels: Vec<(usize, String)>,
    pub possible: Option<PossibleValues>,
    pub order: Option<Order>,
    pub notes: Vec<Remark>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Step {
    pub text: String,
    /// Where its operation is in the file, such as "Lines 3 and 4".
    pub lines: String,
    pub mark: Mark,
}

/// Where the picture has a step's number.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Mark {
    Nowhere,
    On(usize),
    /// On an arrow from an operation to one that began after it had ended.
    EndsBefore(usize, usize),
    /// On an arrow from a write to an operation that saw it.
    SeenBy(usize, usize),
}

/// The values that a key could hold around a violation.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct PossibleValues {
    /// What holds them, such as "Key x".
    pub subject: String,
    pub stretches: Vec<Stretch>,
    /// Whether none of them fits the operation that is wrong, while it runs.
    pub rules_out_wrong: bool,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Stretch {
    pub from: f64,
    pub to: f64,
    pub text: String,
    /// Whether only one value is possible, which is then the text.
    pub is_certain: bool,
}

impl Finding {
    fn new(standing: Standing, headline: String, summary: String) -> Self {
        Self {
            standing,
            headline,
            summary,
            heading: String::new(),
            steps: Vec::new(),
            closing: String::new(),
            shown: Vec::new(),
            wrong: None,
            labels: Vec::new(),
            possible: None,
            order: None,
            notes: Vec::new(),
        }
    }

    pub fn has_arrows(&self) -> bool {
        self.steps.iter().any(|step| matches!(step.mark, Mark::EndsBefore(..) | Mark::SeenBy(..)))
    }

    /// The finding for the `weaker` model, which this satisfied one, for the `stronger` model, implies.
    #[must_use]
    pub fn implied(&self, stronger: CheckedModel, weaker: CheckedModel) -> Self {
        let reason = stronger.verdict_text(PhraseKind::Satisfied);
        let summary = format!("This follows because the history is {reason}, which is a stronger guarantee.");
        Self { headline: satisfied_headline(weaker, false), summary, ..self.clone() }
    }
}

/// Explains the verdict on a history. A violation of linearizability may have a `witness`.
pub(crate) fn describe(checked: &Checked, witness: Option<&Witness>) -> Finding {
    let (model, cast) = (checked.model, Cast::new(checked));
    let finding = match &checked.result.verdict {
        Verdict::Satisfied(order) => satisfied(checked, order.as_deref()),
        Verdict::Undecided(why) => undecided(checked, *why),
        Verdict::Violated(violation) if model.searches_for_linearization() => {
            let wrong = witness::wrong_response(&checked.history.observed, violation).unwrap_or(violation.operation);
            let short = witness.filter(|it| it.size() <= SHORT);
            short.and_then(|it| proof::explain(&cast, it)).unwrap_or_else(|| surroundings::without_proof(&cast, wrong))
        }
        Verdict::Violated(violation) => violated(&cast, violation),
    };
    Finding { notes: checked.notes.clone(), ..finding }
}

fn satisfied_headline(model: CheckedModel, is_edited: bool) -> String {
    let phrase = model.verdict_text(PhraseKind::Satisfied);
    match (model.searches_for_linearization(), is_edited) {
        (true, false) => "This history is linearizable.".to_owned(),
        (true, true) => "With your edit, it\u{2019}s linearizable.".to_owned(),
        (false, false) => format!("{}.", capitalise(&phrase)),
        (false, true) => format!("With your edit: {phrase}."),
    }
}

fn satisfied(checked: &Checked, order: Option<&[usize]>) -> Finding {
    let is_in_time = checked.model.searches_for_linearization();
    let headline = satisfied_headline(checked.model, checked.moments.is_edited());
    let Some(order) = order else {
        return Finding {
            heading: "No violation".to_owned(),
            closing: "This model is checked without putting all operations in one order, so there is none to show."
                .to_owned(),
            ..Finding::new(Standing::Satisfied, headline, rule(checked.model))
        };
    };
    let (summary, closing) = match is_in_time {
        true => (
            "One order explains every result, and keeps each operation between its start and its end.",
            "Each operation takes effect inside its own bar, and each read gets the latest value. Other orders may work too.",
        ),
        false => (
            "One order explains every result, and keeps each client\u{2019}s own order.",
            "Each read gets the latest value in this order, which may ignore real time between clients. Other orders may work too.",
        ),
    };
    Finding {
        heading: "One valid order".to_owned(),
        closing: closing.to_owned(),
        order: Some(Order::new(checked, order, is_in_time)),
        ..Finding::new(Standing::Satisfied, headline, summary.to_owned())
    }
}

fn undecided(checked: &Checked, why: Undecided) -> Finding {
    let headline = match why {
        // Another model's verdict may settle the question, so this doesn't say that nobody can tell.
        Undecided::NoTimes => "This check needs times.".to_owned(),
        _ => format!("{}.", capitalise(&checked.model.verdict_text(PhraseKind::Undecided))),
    };
    let reason = format!("{}.", capitalise(&crate::report::undecided_reason(&checked.history, &checked.result, why)));
    let (standing, summary) = match why {
        Undecided::Budget(_) => (Standing::OutOfSteps, reason),
        Undecided::NoTimes if checked.model == CheckedModel::Consistency(Consistency::Linearizable) => (
            Standing::NeedsTimes,
            "Give each operation a start and an end. No times can help if the history isn\u{2019}t sequentially consistent."
                .to_owned(),
        ),
        Undecided::NoTimes => (Standing::NeedsTimes, "Give each operation a start and an end.".to_owned()),
        _ => (Standing::Undecided, reason),
    };
    Finding {
        heading: standing.label().to_owned(),
        closing: rule(checked.model),
        ..Finding::new(standing, headline, summary)
    }
}

fn rule(model: CheckedModel) -> String {
    match model {
        CheckedModel::Object(_) => format!("The rule: {}", Consistency::Linearizable.meaning()),
        _ => format!("The rule: {}.", model.meaning()),
    }
}

/// A violation of another model than linearizability.
fn violated(cast: &Cast, violation: &Violation) -> Finding {
    let Checked { model, result, .. } = cast.checked;
    let phrase = result.violation_text.map_or_else(|| model.verdict_text(PhraseKind::Violated), str::to_owned);
    let Argument { summary, heading, ops, steps, closing, labels, wrong } =
        weaker::argument(cast, violation).unwrap_or_else(|| named_by_checker(cast, violation));
    let mut shown = Vec::from_iter(ops.into_iter().map(|op| cast.bar(op)));
    shown.sort_unstable();
    shown.dedup();
    Finding {
        heading,
        steps,
        closing,
        shown,
        labels,
        wrong: Some(cast.bar(wrong)),
        ..Finding::new(Standing::Violated, format!("{}.", capitalise(&phrase)), summary.unwrap_or_else(|| rule(*model)))
    }
}

/// The operations that a model's checker names, which need not prove the violation by themselves.
fn named_by_checker(cast: &Cast, violation: &Violation) -> Argument {
    let Checked { model, result, history, .. } = cast.checked;
    let ops = history.observed.ops();
    let mut named: Vec<usize> =
        violation.against.iter().copied().take(SHOWN_MAX - 1).chain([violation.operation]).collect();
    named.sort_unstable();
    named.dedup();
    // The checker of sequential consistency names one operation, which means nothing without the others.
    let is_alone = *model == CheckedModel::Consistency(Consistency::Sequential);
    let shown = match () {
        () if is_alone && ops.len() <= 2 * SHOWN_MAX => Vec::from_iter(0..ops.len()),
        () if is_alone => surroundings::neighbours(cast, violation.operation),
        () => named.clone(),
    };
    let closing = result.pattern.map_or_else(|| words::why_violated(*model), |pattern| pattern.meaning());
    Argument {
        summary: None,
        heading: match named.len() {
            1 => "The operation that doesn\u{2019}t fit".to_owned(),
            _ => "The operations involved".to_owned(),
        },
        ops: shown,
        steps: named.iter().map(|op| weaker::plain_step(cast, *op)).collect(),
        closing: closing.to_owned(),
        labels: Vec::new(),
        wrong: violation.operation,
    }
}
