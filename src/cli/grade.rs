//! `netsplit grade`: reads what a class has handed in, replays it, and accounts for every file.

mod collect;
mod documents;
mod gradebook;
mod marking;
mod names;
mod rtf;
mod similarity;
mod submitter;
mod table;

use std::collections::BTreeSet;
use std::io::Write;
use std::path::Path;

use netsplit_session::session::homework::{
    FoundHomework, HomeworkFile, HomeworkFileError, NAME_MAX, SummaryCheck, WRITTEN_MAX,
};

use self::collect::{Content, Entry};
use self::marking::{Marker, Marks};
use self::submitter::Submitter;
use crate::args::GradeArguments;
use crate::progress::ProgressReporter;
use crate::{Failure, interrupt, output};

/// The extensions of files that were probably meant as homework, even if there is none to be found in them.
const DOCUMENTS: &str = "txt html htm rtf doc docx odt pages pdf zip rar 7z";

/// The grading result for one submitted file.
#[derive(Default)]
struct GradedFile {
    file: String,
    submitter: Option<Submitter>,
    /// `None` if it cannot be read.
    work: Option<HomeworkFile>,
    /// The name it was submitted under, if that differs from the name it was made for.
    other_name: Option<String>,
    marks: Option<Marks>,
    /// What the teacher must look at: it couldn't be graded, or there are signs of cheating.
    flags: Vec<String>,
    /// Observations that may be coincidence.
    remarks: Vec<String>,
}

/// A file that is nobody's homework.
struct SkippedFile {
    file: String,
    why: String,
}

/// `netsplit grade`: grades homework files, compares them for copying and prints a table. Returns whether none is
/// flagged.
pub(super) fn run(arguments: &GradeArguments) -> Result<bool, Failure> {
    let mut marker = Marker::new(&arguments.lesson)?;
    let (mut rows, skipped) = sort_out(collect::collect(&arguments.files)?, arguments.only.as_deref());
    if rows.is_empty() {
        let mut message = b"error: there is no homework to grade\n".to_vec();
        table::write_skipped(&skipped, &mut message)?;
        return Err(Failure::Input(String::from_utf8_lossy(&message).into_owned()));
    }
    let mut progress = ProgressReporter::counting(rows.len() as u64, "grading");
    for (done, row) in rows.iter_mut().enumerate() {
        interrupt::check()?;
        progress.set(done as u64);
        marker.mark(row)?;
    }
    drop(progress);
    similarity::compare(&mut rows);
    rows.sort_by_cached_key(|row| {
        let (lesson, name) = row.lesson_and_name();
        (lesson.is_empty(), lesson.to_owned(), names::key(name))
    });
    // The file comes first, so that it is complete even if the table's reader stops early.
    let written = arguments.out.as_ref().map_or(Ok(()), |path| gradebook::write(&rows, path));
    let mut out = output::stdout();
    let is_out_taken = arguments.out.as_deref() == Some(Path::new("-"));
    if arguments.csv || is_out_taken {
        table::write_skipped(&skipped, &mut std::io::stderr())?;
    }
    match (is_out_taken, arguments.csv) {
        (true, _) => {}
        (false, true) => table::write_csv(&rows, &mut out)?,
        (false, false) => table::write_text(&rows, &skipped, &mut out)?,
    }
    out.flush()?;
    written.map(|()| rows.iter().all(|row| row.flags.is_empty()))
}

/// Turns the files that were found into ungraded rows and skipped files. A file without homework gets a flagged row
/// if a student might otherwise go without a grade. `only` is the lesson to keep.
fn sort_out(entries: Vec<Entry>, only: Option<&str>) -> (Vec<GradedFile>, Vec<SkippedFile>) {
    let has_homework =
        |entry: &&Entry| matches!(&entry.content, Content::Searched(all) if all.iter().any(Result::is_ok));
    let with_homework: BTreeSet<_> =
        entries.iter().filter(has_homework).filter_map(|it| Submitter::of(&it.path)).collect();
    let (mut rows, mut skipped) = (Vec::new(), Vec::new());
    for Entry { path: file, is_named, content } in entries {
        let submitter = Submitter::of(&file);
        let is_missed = match &submitter {
            Some(submitter) => !with_homework.contains(submitter),
            None => is_named || collect::has_extension(&file, DOCUMENTS),
        };
        let outcomes = match content {
            Content::System => vec![Err(("a system file".to_owned(), false))],
            Content::Unreadable(why) => vec![Err((why, is_missed))],
            Content::Searched(all) if all.is_empty() && submitter::is_receipt(&file) => {
                vec![Err(("Blackboard's receipt".to_owned(), false))]
            }
            Content::Searched(all) if all.is_empty() => vec![Err((HomeworkFileError::Foreign.to_string(), is_missed))],
            Content::Searched(all) => {
                let damaged = |error: HomeworkFileError| (error.to_string(), is_missed || submitter.is_none());
                all.into_iter().map(|found| found.map_err(damaged)).collect()
            }
        };
        for outcome in outcomes {
            let (file, submitter) = (file.clone(), submitter.clone());
            match outcome {
                Ok(found) if only.is_some_and(|lesson| lesson != found.file.homework.lesson) => {
                    let why = format!("it is for the lesson {}", names::shortened(&found.file.homework.lesson));
                    skipped.push(SkippedFile { file, why });
                }
                Ok(found) => rows.push(GradedFile { file, submitter, ..GradedFile::from(found) }),
                Err((why, true)) => {
                    rows.push(GradedFile {
                        file,
                        submitter,
                        flags: vec![format!("not graded: {why}")],
                        ..Default::default()
                    });
                }
                Err((why, false)) => skipped.push(SkippedFile { file, why }),
            }
        }
    }
    (rows, skipped)
}

impl From<FoundHomework> for GradedFile {
    /// An ungraded row, flagged if the file's text was edited.
    fn from(FoundHomework { mut file, other_name, summary }: FoundHomework) -> Self {
        let (mut row, homework) = (Self::default(), &mut file.homework);
        if homework.name.chars().count() > NAME_MAX {
            row.flags.push(format!("tampered with: the page allows no name of more than {NAME_MAX} characters"));
        }
        let other_name = other_name.filter(|name| !names::is_respelled(name, &homework.name));
        row.other_name = other_name.filter(|name| !name.is_empty()).map(|name| names::shortened(&name));
        homework.name = names::shortened(&homework.name);
        homework.lesson = names::shortened(&homework.lesson);
        if row.other_name.is_some() {
            row.flags.push(format!("for another name: it was made for {}", homework.name));
        }
        match summary {
            SummaryCheck::Agrees => {}
            SummaryCheck::Unclear => {
                row.remarks.push("its text was reformatted or added to; its code is intact".to_owned())
            }
            SummaryCheck::Contradicts => row.flags.push("tampered with: its lines differ from its code".to_owned()),
        }
        Self { work: Some(file), ..row }
    }
}

impl GradedFile {
    /// The submission's lesson id and the learner's name it was submitted under; empty if the file is unreadable.
    fn lesson_and_name(&self) -> (&str, &str) {
        let homework = self.work.as_ref().map(|work| &work.homework);
        homework.map_or(("", ""), |it| (&it.lesson, self.other_name.as_ref().unwrap_or(&it.name)))
    }

    /// What the learner wrote in a step, on one line.
    fn written_answer(&self, step: &str) -> Option<String> {
        let words: Vec<&str> = self.work.as_ref()?.written.get(step)?.split_whitespace().collect();
        Some(words.join(" ").chars().take(WRITTEN_MAX).collect())
    }
}
