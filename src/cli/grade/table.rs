//! Prints a class's grades as a table, for a terminal or as CSV. Names are typed by learners, so both formats sanitize
//! them.

use std::io::{self, Write};

use netsplit::session::homework::GoalGrade;

use super::GradedFile;

/// The grade table's columns that count a lesson's goals: solved alone, with hints, solution shown, and skipped.
const GOAL_COLUMNS: [GoalGrade; 4] = [GoalGrade::Alone, GoalGrade::WithHints, GoalGrade::Shown, GoalGrade::Skipped];

/// The legend printed below the grade table, which explains its columns.
const KEY: &str = "\
right: questions answered rightly at the first attempt. attempts: answers given in all.
alone, hints, shown, skipped: the goals. Those under alone and hints were replayed.
The learner's word: hints, what was shown, which attempt came first, and the minutes.";

/// Replaces control characters and bidirectional overrides, which a terminal would interpret.
fn printable(text: &str) -> String {
    let is_unsafe = |it: char| it.is_control() || matches!(it, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}');
    text.chars().map(|letter| if is_unsafe(letter) { '\u{fffd}' } else { letter }).collect()
}

impl GradedFile {
    /// The numeric columns: correct answers, questions, attempts, the four goal counts and minutes. Empty if the file
    /// was not graded.
    fn numbers(&self) -> [String; 8] {
        let Some((marks, homework)) = self.marks.as_ref().zip(self.homework.as_ref()) else {
            return Default::default();
        };
        let [alone, hints, shown, skipped] = GOAL_COLUMNS.map(|mark| marks.count(&mark));
        [marks.right, marks.questions, marks.attempts, alone, hints, shown, skipped, homework.minutes() as usize]
            .map(|it| it.to_string())
    }

    /// The submission's lesson id and the learner's name it was submitted under; empty if the file is unreadable.
    pub(super) fn lesson_and_name(&self) -> (&str, &str) {
        self.homework.as_ref().map_or(("", ""), |it| (&it.lesson, self.other_name.as_ref().unwrap_or(&it.name)))
    }
}

/// Prints the grades as an aligned table per lesson, with each file's flags and remarks.
pub(super) fn write_text(rows: &[GradedFile], out: &mut impl Write) -> io::Result<()> {
    for rows in rows.chunk_by(|one, other| one.lesson_and_name().0 == other.lesson_and_name().0) {
        let lesson = Some(rows[0].lesson_and_name().0).filter(|it| !it.is_empty()).unwrap_or("other files");
        let width = rows.iter().map(|row| row.lesson_and_name().1.chars().count()).max().unwrap_or(0).max(4);
        writeln!(
            out,
            "{}\n  {:width$}  right  attempts  alone  hints  shown  skipped  minutes  file",
            printable(lesson),
            "name"
        )?;
        for row in rows {
            let [right, questions, attempts, alone, hints, shown, skipped, minutes] = row.numbers();
            let right = if right.is_empty() { right } else { format!("{right}/{questions}") };
            let (name, file) = (printable(row.lesson_and_name().1), printable(&row.file));
            writeln!(
                out,
                "  {name:width$}  {right:>5}  {attempts:>8}  {alone:>5}  {hints:>5}  {shown:>5}  {skipped:>7}  {minutes:>7}  {file}"
            )?;
            row.flags.iter().try_for_each(|flag| writeln!(out, "    ! {}", printable(flag)))?;
            row.remarks.iter().try_for_each(|remark| writeln!(out, "    - {}", printable(remark)))?;
        }
        writeln!(out)?;
    }
    let flagged = rows.iter().filter(|row| !row.flags.is_empty()).count();
    writeln!(out, "{KEY}\nFiles: {}. Flagged with !: {flagged}.", rows.len())
}

/// Prints the grades as CSV, escaping cells that a spreadsheet would take for formulas.
pub(super) fn write_csv(rows: &[GradedFile], out: &mut impl Write) -> io::Result<()> {
    // A spreadsheet takes a cell that begins with one of these for a formula.
    let cell =
        |text: &str| format!("{}{}", if text.starts_with(['=', '+', '-', '@']) { "'" } else { "" }, printable(text));
    let mut table = csv::Writer::from_writer(out);
    let heading = "lesson,name,right,questions,attempts,alone,with_hints_as_told,shown_as_told,skipped,minutes_as_told,flags,remarks,file";
    table.write_record(heading.split(','))?;
    for row in rows {
        let (lesson, name) = row.lesson_and_name();
        let said = [row.flags.join("; "), row.remarks.join("; "), row.file.clone()].map(|it| cell(&it));
        table.write_record([cell(lesson), cell(name)].into_iter().chain(row.numbers()).chain(said))?;
    }
    table.flush()
}
