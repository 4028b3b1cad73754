//! Notes on a verdict: what was assumed, what could not be checked, and which option may help.

use netsplit_check::{Access, Completion, Consistency, Datum, Observed, OpResponse, Setup, Verdict};

use super::history::HistoryFile;
use super::judge::CheckerResult;
use super::model::CheckedModel;
use super::order::reordered;
use super::report::has_unrecorded_result;
use super::{coverage, missing_keys, remedies};
use crate::options::{Adjustment, InputDialect, TimeUnit};
use crate::remark::Remark;

/// The notes printed below a history's verdict: what was assumed, what went unchecked, and which option may help.
pub(super) fn notes(
    model: CheckedModel,
    dialect: InputDialect,
    file: &HistoryFile,
    judged: &CheckerResult,
    setup: &Setup,
) -> Vec<Remark> {
    let mut notes: Vec<Remark> = judged.notes.iter().cloned().map(Remark::from).collect();
    if file.is_split {
        let said = "each value [a, b] was taken as the key a and its value b, as in Jepsen's independent tests; ";
        notes.push(Remark::from(said).option(Adjustment::KeepPairs).words(" takes it whole"));
    }
    if file.has_inexact_times() {
        notes.push(
            "`time` is not always in the order of the lines; they are numbered by `index`, so they were kept \
            in file order"
                .into(),
        );
    }
    // These models report durations, so the time unit matters.
    if matches!(
        model,
        CheckedModel::Staleness | CheckedModel::Consistency(Consistency::Convergence | Consistency::SetFull)
    ) {
        notes.extend(time_unit_note(file));
    }
    notes.extend(unchecked_reads_note(model, &file.observed, dialect, judged, setup));
    notes.extend(missing_keys::note(model, file, judged, setup).map(Remark::from));
    if !judged.verdict.is_violated() {
        notes.extend(coverage::notes(setup.model, file.observed.ops()).into_iter().map(Remark::from));
    }
    notes.extend(unknown_keys_note(&file.observed, setup));
    if let Some(violation) = judged.verdict.violation() {
        notes.extend(remedies::suggest_remedy(model, file, violation, setup));
    } else if model == CheckedModel::Consistency(Consistency::MonotonicReads) && !file.observed.ops().is_empty() {
        notes.push(
            "this check finds a session that goes back to the initial value, or to a value that it has already read; \
             monotonic-writes and linearizable find other steps back"
                .into(),
        );
    }
    notes
}

/// A note if the timestamps look like Unix time in milliseconds or microseconds, although they were read as
/// nanoseconds.
fn time_unit_note(file: &HistoryFile) -> Option<Remark> {
    let spans = file.time_ranges();
    // From 2008 to 2033. Nanoseconds since the start of a test could also fall in these ranges, though rarely, so this
    // is only a hint.
    let all_are_in =
        |unit: i128| spans.iter().all(|(first, last)| *first >= 1_200_000_000 * unit && *last < 2_000_000_000 * unit);
    let unit = [(1_000, TimeUnit::Ms), (1_000_000, TimeUnit::Us)]
        .into_iter()
        .find_map(|(per_second, unit)| (!spans.is_empty() && all_are_in(per_second)).then_some(unit))?;
    let said =
        format!("times were taken as nanoseconds; if they are {} since 1970, lengths are right with ", unit.names().1);
    Some(Remark::from(said).option(Adjustment::TimeUnit(unit)))
}

/// Caveats about merging several logs into one history.
pub(super) fn merge_notes(file: &HistoryFile, clock_error: i128) -> Vec<Remark> {
    let mut notes = Vec::new();
    if clock_error == 0 {
        let said = Remark::from("the events are ordered by time, as if all clocks agreed; ");
        notes.push(
            said.either("--clock-error TIME", "the clock error under Options").words(" says how far they may be off"),
        );
    }
    let spans = file.time_ranges();
    let is_apart = |(first, last): &(i128, i128)| {
        spans.iter().all(|(begin, end)| (begin, end) == (first, last) || end < first || last < begin)
    };
    if spans.len() > 1 && spans.iter().all(is_apart) {
        notes.push(
            "the files' time ranges don't overlap: if their clients ran concurrently, their clocks have \
             different origins or units"
                .into(),
        );
    }
    notes
}

/// A note on the reads that could not be checked because the history does not record their results.
fn unchecked_reads_note(
    model: CheckedModel,
    observed: &Observed,
    dialect: InputDialect,
    judged: &CheckerResult,
    setup: &Setup,
) -> Option<Remark> {
    let count = observed.ops().iter().filter(|op| has_unrecorded_result(op)).count();
    if count == 0 {
        return None;
    }
    let reads = if count == 1 { "1 read was".to_owned() } else { format!("{count} reads were") };
    if dialect != InputDialect::Jepsen {
        return Some(format!("{reads} not judged: the history does not say what was read").into());
    }
    let said = format!("{reads} not judged: what was read is null, which says nothing in the dialect jepsen");
    let plain =
        remedies::recheck(model, &reordered(observed, 0..observed.len(), |_, end| unknown_reads_as_nil(end)), setup);
    let advice = Remark::from(format!("{said}; where null means that nothing is there, "))
        .advise(Adjustment::Dialect(InputDialect::Plain));
    Some(match plain.verdict {
        _ if plain.agrees_with(judged) => said.into(),
        Verdict::Undecided(_) => advice,
        _ => advice.words(format!(": then the history is {}", plain.verdict_name())),
    })
}

/// Returns the completion with every unrecorded read result replaced by `nil`.
fn unknown_reads_as_nil(end: &Completion) -> Completion {
    let told = |step: &Access| match step {
        Access::Read(name, None) => Access::Read(name.clone(), Some(Datum::Nil)),
        other => other.clone(),
    };
    match end {
        Completion::Ok(OpResponse::Unsaid) => Completion::Ok(OpResponse::Value(Datum::Nil)),
        Completion::Ok(OpResponse::Transacted(steps)) => {
            Completion::Ok(OpResponse::Transacted(steps.iter().map(told).collect()))
        }
        other => other.clone(),
    }
}

/// A note on the keys in `--data` that don't occur in the history.
fn unknown_keys_note(observed: &Observed, setup: &Setup) -> Option<Remark> {
    let is_unknown = |key: &&std::sync::Arc<str>| !observed.ops().iter().any(|op| op.key.as_ref() == Some(*key));
    let unknown: Vec<&str> = setup.data.keys().filter(is_unknown).map(|key| &**key).collect();
    let subject = Remark::default().either("--data names", "the initial values name");
    (!unknown.is_empty()).then(|| subject.words(format!(" keys that no operation here uses: {}", unknown.join(", "))))
}
