//! The verdict on a file as `netsplit check` prints it, as data and as text.

use std::collections::BTreeSet;
use std::fmt;

use netsplit_check::{Access, BadPattern, LossDoubt, ObservedOp, OpResponse, Undecided, Verdict, Violation};
use serde::{Serialize, Serializer};

use super::history::HistoryFile;
use super::judge::CheckerResult;
use super::model::CheckedModel;
use super::remark::Remark;
use super::shorten::shorten;
use super::verdict_sentences;
use crate::document::numbered;
use crate::finding::Finding;
use crate::options::InputDialect;
use crate::witness::{SHORT, Witness};

/// The possible verdicts, from best to worst.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum FileVerdict {
    Satisfied,
    Undecided,
    Violated,
    BadInput,
}

/// The verdict on one file.
#[derive(Debug, Serialize)]
pub struct FileReport {
    file: String,
    pub verdict: FileVerdict,
    operations: usize,
    /// How many of them succeeded.
    succeeded: usize,
    sessions: usize,
    keys: usize,
    /// The operation that cannot be explained.
    operation: Option<ReportedOp>,
    /// The operations that it contradicts.
    against: Vec<ReportedOp>,
    /// Whether the search ran out of steps before that operation, so that it may not be the first violation.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    may_have_earlier_violation: bool,
    /// The invocation lines of the operations, in an order that explains the history.
    order: Option<Vec<usize>>,
    /// Counts and durations, if the checker provides some besides its verdict.
    #[serde(serialize_with = "as_map", skip_serializing_if = "Vec::is_empty")]
    figures: Vec<(&'static str, u64)>,
    /// The bad pattern of a history that is not causally consistent.
    #[serde(skip_serializing_if = "Option::is_none")]
    pattern: Option<&'static str>,
    /// Why it is undecided or bad, or what the violation means.
    reason: Option<String>,
    /// The format of the file.
    format: Option<String>,
    /// How many operations could not be checked because the history does not record their results.
    unjudged_reads: usize,
    /// Notes on the verdict.
    notes: Vec<String>,
    /// How many lines and objects were skipped because they are not events.
    passed_over: usize,
    /// What ordered the events.
    ordered_by: Option<&'static str>,
    /// If there are several files, the file of each line in `order`.
    #[serde(skip_serializing_if = "Option::is_none")]
    order_files: Option<Vec<String>>,
    /// For a violation of linearizability, the operations that prove it, unless no short proof was found.
    #[serde(skip_serializing_if = "Option::is_none")]
    witness: Option<ReportedWitness>,
    /// The lines that explain the witness, or say that there is none.
    #[serde(skip)]
    proof: Vec<String>,
    /// The verdict in words.
    #[serde(skip)]
    words: String,
    #[serde(skip)]
    dialect: &'static str,
    /// Whether the search ran out of budget, so that a larger one might decide it.
    #[serde(skip)]
    is_spent: bool,
}

#[derive(Debug, Serialize)]
struct ReportedWitness {
    core: Vec<ReportedOp>,
    rivals: Vec<ReportedOp>,
    /// Whether the proof relies on the initial value.
    from_start: bool,
    /// The argument, in sentences.
    steps: Vec<String>,
}

/// An operation with its lines in the file.
#[derive(Debug, Serialize)]
pub(super) struct ReportedOp {
    /// The operation in words.
    text: String,
    key: Option<String>,
    /// The line in which it begins.
    invoked_line: Option<usize>,
    /// The line in which it ends; `None` if it never does.
    completed_line: Option<usize>,
    /// The file that has these lines, if there are several.
    #[serde(skip_serializing_if = "Option::is_none")]
    file: Option<String>,
}

/// The most operations that a report lists as contradicting the violating one. The rest are only counted.
const AGAINST_MAX: usize = 10;

impl ReportedOp {
    /// Describes the history's operation at index `at`, with its lines in the file.
    pub(super) fn new(file: &HistoryFile, at: usize) -> Self {
        let op: &ObservedOp = &file.observed.ops()[at];
        Self {
            text: op.to_string(),
            key: op.key.as_ref().map(|key| key.to_string()),
            invoked_line: file.line(op.invoked),
            completed_line: op.end.as_ref().and_then(|(event, _)| file.line(*event)),
            file: file.file(op.invoked).map(str::to_owned),
        }
    }
}

impl FileReport {
    /// Builds the report on a history file from the checker's result for `model`.
    pub(super) fn from_result(file: &HistoryFile, judged: &CheckerResult, model: CheckedModel) -> Self {
        let ops = file.observed.ops();
        let mut report = Self {
            operations: ops.len(),
            succeeded: ops.iter().filter(|op| op.response().is_some()).count(),
            sessions: ops.iter().map(|op| op.session).collect::<BTreeSet<_>>().len(),
            keys: ops.iter().map(|op| &op.key).collect::<BTreeSet<_>>().len(),
            format: Some(file.format()),
            unjudged_reads: ops.iter().filter(|op| has_unrecorded_result(op)).count(),
            figures: judged.stats.clone(),
            pattern: judged.pattern.map(BadPattern::name),
            passed_over: file.skipped_count(),
            ordered_by: Some(file.order.name()),
            ..Self::empty(file.name(), FileVerdict::Satisfied)
        };
        match &judged.verdict {
            Verdict::Satisfied(order) => {
                report.words = model.verdict_text(verdict_sentences::PhraseKind::Satisfied);
                let line = |at: &usize| file.line(ops[*at].invoked);
                report.order = order.as_ref().map(|order| order.iter().filter_map(line).collect());
                let name = |at: &usize| file.file(ops[*at].invoked).map(str::to_owned);
                let files = order.as_ref().and_then(|order| order.iter().map(name).collect());
                report.order_files = files.filter(|files: &Vec<String>| !files.is_empty());
            }
            Verdict::Violated(Violation { operation, against, .. }) => {
                report.verdict = FileVerdict::Violated;
                report.words = judged
                    .violation_text
                    .map_or_else(|| model.verdict_text(verdict_sentences::PhraseKind::Violated), str::to_owned);
                report.operation = Some(ReportedOp::new(file, *operation));
                report.against = against.iter().map(|at| ReportedOp::new(file, *at)).collect();
                report.may_have_earlier_violation = judged.may_have_earlier_violation;
                report.is_spent = judged.may_have_earlier_violation;
                report.reason = Some(model.explanation(judged, ops[*operation].has_failed()).to_owned());
            }
            Verdict::Undecided(why) => {
                report.verdict = FileVerdict::Undecided;
                report.words = model.verdict_text(verdict_sentences::PhraseKind::Undecided);
                report.is_spent = matches!(why, Undecided::Budget(_));
                report.reason = Some(undecided_reason(file, judged, *why));
            }
        }
        report
    }

    /// Adds the notes, and the dialect in which the file was read.
    pub(super) fn with_notes(self, notes: &[Remark], dialect: InputDialect) -> Self {
        Self { notes: notes.iter().map(Remark::to_string).collect(), dialect: dialect.name(), ..self }
    }

    /// Adds the proof of a violation of linearizability, which `finding` explains.
    pub(super) fn with_proof(self, file: &HistoryFile, witness: Option<&Witness>, finding: &Finding) -> Self {
        let Some(witness) = witness.filter(|it| it.size() <= SHORT) else {
            return Self { proof: vec![finding.summary.clone()], ..self };
        };
        let ops = |ops: &[usize]| ops.iter().map(|op| ReportedOp::new(file, *op)).collect();
        let steps = finding.steps.iter().map(|step| step.text.clone()).chain([finding.closing.clone()]).collect();
        let rivals = witness.rivals.iter().map(|op| format!("  also involved: {}", ReportedOp::new(file, *op)));
        let proof =
            [format!("{}:", finding.heading)].into_iter().chain(numbered(&finding.steps).map(|it| format!("  {it}")));
        Self {
            proof: proof.chain(rivals).chain([format!("  {}", finding.closing)]).collect(),
            witness: Some(ReportedWitness {
                core: ops(&witness.core),
                rivals: ops(&witness.rivals),
                from_start: witness.is_from_start,
                steps,
            }),
            ..self
        }
    }

    /// The report on a file that could not be read or parsed, with the reason.
    pub fn bad_input(name: String, reason: String) -> Self {
        Self { reason: Some(reason), ..Self::empty(name, FileVerdict::BadInput) }
    }

    /// A report with only the file's name and verdict, and no counts or details.
    fn empty(file: String, verdict: FileVerdict) -> Self {
        Self {
            file,
            verdict,
            operations: 0,
            succeeded: 0,
            sessions: 0,
            keys: 0,
            operation: None,
            against: Vec::new(),
            may_have_earlier_violation: false,
            order: None,
            figures: Vec::new(),
            pattern: None,
            reason: None,
            format: None,
            unjudged_reads: 0,
            notes: Vec::new(),
            passed_over: 0,
            ordered_by: None,
            order_files: None,
            witness: None,
            proof: Vec::new(),
            words: String::new(),
            dialect: "",
            is_spent: false,
        }
    }

    /// Prints the checker's counts and durations on one line, if it has any.
    fn write_stats(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.figures.is_empty() {
            return Ok(());
        }
        let shown: Vec<String> = self.figures.iter().map(|(name, figure)| format!("{name} {figure}")).collect();
        writeln!(f, "  {}", shown.join(", "))
    }

    /// A phrase with the history's numbers of operations, sessions, keys and skipped lines, and its format and dialect.
    fn size_summary(&self) -> String {
        let counted = |count: usize, word: &str| format!("{count} {word}{}", if count == 1 { "" } else { "s" });
        let sizes = [(self.operations, "operation"), (self.sessions, "session"), (self.keys, "key")];
        let sizes = sizes.map(|(count, word)| counted(count, word)).join(", ");
        let format = self.format.as_deref().unwrap_or_default();
        let others = match self.passed_over {
            0 => String::new(),
            1 => "; 1 line that isn't an event was skipped".to_owned(),
            count => format!("; {count} lines that aren't events were skipped"),
        };
        format!("{sizes}; {format} in dialect {}{others}", self.dialect)
    }
}

pub(super) fn undecided_reason(file: &HistoryFile, judged: &CheckerResult, why: Undecided) -> String {
    judged.doubt.map_or_else(|| why.to_string(), |doubt| describe_doubt(file, doubt))
}

/// Says why the history can't show whether a write was lost.
fn describe_doubt(file: &HistoryFile, doubt: LossDoubt) -> String {
    let op = |at: usize| ReportedOp::new(file, at);
    match doubt {
        LossDoubt::NoWrites => "no write was acknowledged".to_owned(),
        LossDoubt::NotRead { write } => {
            format!("no read shows what a key holds after its last acknowledged write: {}", op(write))
        }
        LossDoubt::Missed { write, read } => format!(
            "a read missed a write that was then overwritten, so either the read was stale or the write was lost: {}, then {}",
            op(write),
            op(read)
        ),
        LossDoubt::NoOrder { write } => format!(
            "no order of a key's writes lets every cas find what it expected, up to {}; if the key had an initial value, \
             give it with --init or --data",
            op(write)
        ),
    }
}

/// Whether the operation returned a result that the history does not record.
pub(super) fn has_unrecorded_result(op: &ObservedOp) -> bool {
    match op.response() {
        Some(OpResponse::Unsaid) => true,
        Some(OpResponse::Transacted(steps)) => steps.iter().any(|step| matches!(step, Access::Read(_, None))),
        _ => false,
    }
}

/// Serializes name-value pairs as a map, keeping their order.
fn as_map<S: Serializer>(figures: &[(&'static str, u64)], serializer: S) -> Result<S::Ok, S::Error> {
    serializer.collect_map(figures.iter().copied())
}

impl fmt::Display for FileReport {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let verdict = match self.verdict {
            FileVerdict::Satisfied => "satisfied",
            FileVerdict::Undecided => "undecided",
            FileVerdict::Violated => "violated",
            // The error was printed to stderr.
            FileVerdict::BadInput => return writeln!(f, "{}: bad input, not checked", self.file),
        };
        writeln!(f, "{}: {verdict}: {} ({})", self.file, self.words, self.size_summary())?;
        self.write_stats(f)?;
        self.pattern.iter().try_for_each(|pattern| writeln!(f, "  {pattern}"))?;
        self.operation.iter().try_for_each(|shown| writeln!(f, "  \u{2717} {shown}"))?;
        self.reason.iter().try_for_each(|reason| writeln!(f, "  {reason}"))?;
        if self.is_spent {
            writeln!(f, "  --budget STEPS allows more; a history that is cut off earlier needs less")?;
        }
        for shown in self.against.iter().take(AGAINST_MAX) {
            writeln!(f, "    {shown}")?;
        }
        let more = self.against.len().saturating_sub(AGAINST_MAX);
        if more > 0 {
            writeln!(f, "    ... and {more} more")?;
        }
        self.proof.iter().try_for_each(|line| writeln!(f, "  {line}"))?;
        self.notes.iter().try_for_each(|note| writeln!(f, "  note: {note}"))
    }
}

impl fmt::Display for ReportedOp {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        shorten(&self.text).fmt(f)?;
        let of = self.file.as_ref().map_or(String::new(), |file| format!(" of {file}"));
        match (self.invoked_line, self.completed_line) {
            (Some(invoked), Some(completed)) if invoked == completed => write!(f, " (line {invoked}{of})"),
            (Some(invoked), Some(completed)) => write!(f, " (lines {invoked} and {completed}{of})"),
            (Some(invoked), None) => write!(f, " (line {invoked}{of}, never ended)"),
            (None, _) => Ok(()),
        }
    }
}
