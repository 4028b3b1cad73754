//! Compares a class's homework, to find files that were handed in twice or copied. Where a goal has an obvious solution,
//! many learners take the same actions, but no two take the same number of milliseconds.

use std::collections::BTreeMap;

use netsplit_session::session::homework::{Homework, StepWork};

use super::{GradedFile, names};

/// The most files that a flag or a remark lists by name. More are only counted.
const LISTED_FILES_MAX: usize = 3;

/// How one file relates to another for the same lesson.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Relation {
    Twice,
    Copy,
    Renamed,
    /// One student submitted the same work in two ways, such as a file and pasted text.
    Duplicate,
    Namesake,
    SameActions,
}

impl Relation {
    /// The words before the other files' names, and whether they are a flag rather than a remark.
    fn wording(self) -> (&'static str, bool) {
        match self {
            Self::Twice => ("handed in twice: also in", true),
            Self::Copy => ("a copy: the same actions and times as in", true),
            Self::Renamed => ("handed in under another name in", false),
            Self::Duplicate => ("the same student submitted this work in", false),
            Self::Namesake => ("another student has the same name, in", false),
            Self::SameActions => ("the same actions as in", false),
        }
    }
}

/// The parts of a file that are compared. Each is numbered, so that comparing all pairs is cheap.
struct Fingerprint {
    lesson: usize,
    name: usize,
    submitter: Option<usize>,
    steps: usize,
    /// The actions that reached goals, and these with the time spent on them; `None` if no goal was reached.
    goals: Option<(usize, usize)>,
    is_renamed: bool,
}

impl Fingerprint {
    /// The fingerprint of a graded file, or `None` if it has no homework. `number` interns a string, so that equal
    /// strings get equal numbers.
    fn of(row: &GradedFile, number: &mut impl FnMut(String) -> usize) -> Option<Self> {
        let Homework { lesson, name, steps, .. } = &row.work.as_ref()?.homework;
        let mut solved: Vec<&StepWork> = steps.iter().filter(|work| work.actions.is_some()).collect();
        solved.sort_by_key(|work| &work.step);
        let (actions, times): (Vec<_>, Vec<_>) = solved.iter().map(|work| (&work.actions, work.ms)).unzip();
        Some(Self {
            lesson: number(lesson.clone()),
            name: number(names::key(name)),
            submitter: row.submitter.as_ref().map(|it| number(it.id.clone())),
            steps: number(format!("{steps:?}")),
            goals: (!solved.is_empty()).then(|| (number(format!("{actions:?}")), number(format!("{times:?}")))),
            is_renamed: row.other_name.is_some(),
        })
    }

    /// How this submission relates to another for the same lesson, such as a duplicate or a copy, or `None` if there is
    /// nothing to report.
    fn relation_to(&self, other: &Self) -> Option<Relation> {
        let is_same_submitter = self.submitter.zip(other.submitter).map(|(own, other)| own == other);
        let is_copy = self.goals.is_some() && self.goals == other.goals;
        if self.is_renamed || self.lesson != other.lesson {
            None
        } else if other.is_renamed {
            (self.name == other.name).then_some(Relation::Renamed)
        } else if self.name == other.name {
            Some(match is_same_submitter {
                Some(true) if self.steps == other.steps || is_copy => Relation::Duplicate,
                Some(false) if self.steps != other.steps && !is_copy => Relation::Namesake,
                _ => Relation::Twice,
            })
        } else if is_copy {
            Some(Relation::Copy)
        } else {
            self.goals.zip(other.goals).filter(|(own, other)| own.0 == other.0).map(|_| Relation::SameActions)
        }
    }
}

/// Adds a flag or a remark to each row that resembles others.
pub(super) fn compare(rows: &mut [GradedFile]) {
    let mut numbers = BTreeMap::new();
    let mut number = |text: String| {
        let next = numbers.len();
        *numbers.entry(text).or_insert(next)
    };
    let prints: Vec<_> =
        rows.iter().enumerate().filter_map(|(at, row)| Some((at, Fingerprint::of(row, &mut number)?))).collect();
    for (at, own) in &prints {
        let mut related: BTreeMap<Relation, Vec<usize>> = BTreeMap::new();
        for (other, print) in prints.iter().filter(|(other, _)| other != at) {
            if let Some(relation) = own.relation_to(print) {
                related.entry(relation).or_default().push(*other);
            }
        }
        for (relation, others) in related {
            let files = match others.len() {
                ..=LISTED_FILES_MAX => others.iter().map(|it| rows[*it].file.as_str()).collect::<Vec<_>>().join(", "),
                many => format!("{many} other files"),
            };
            let ((lead, is_flag), row) = (relation.wording(), &mut rows[*at]);
            if is_flag { &mut row.flags } else { &mut row.remarks }.push(format!("{lead} {files}"));
        }
    }
}
