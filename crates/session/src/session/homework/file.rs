//! The file that a learner submits: a readable summary, followed by the same data encoded for replay. Old files always
//! decode. The summary of a format version never changes, because it is compared with the encoded data.

use std::collections::BTreeMap;
use std::fmt::Write;

use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD as BASE64;
use netsplit_sim::base::packing::{self, UnpackError};
use xxhash_rust::xxh64::xxh64;

use super::{Homework, StepWork};
use crate::lesson::hands::action_keyword;
use crate::session::link::is_base64;

/// The prefix before the format version. A dot follows the version, and another ends the encoded data.
pub(super) const KEY: &str = "homework=";
/// The label before the learner's name in the summary.
pub(super) const NAME: &str = "Name:";
/// The label before the lesson and the seed.
pub(super) const LESSON: &str = "Lesson:";
/// The start of the heading above a written answer.
pub(super) const WRITTEN: &str = "Written answer to";
/// The start of each line of a written answer, so that none is mistaken for another part of the file.
pub(super) const QUOTE: char = '|';

/// The maximum length of a written answer, in characters.
#[doc(hidden)]
pub const WRITTEN_MAX: usize = 10_000;

/// Why a text is not a valid homework file.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum HomeworkFileError {
    /// It is not a homework file at all.
    #[error("it is not a homework file: no line starts with `{KEY}`")]
    Foreign,
    #[error("the code in its last line is incomplete or damaged")]
    Damaged,
    #[error("it was written by a newer version of Netsplit")]
    Newer,
}

/// Everything that a homework file holds.
#[doc(hidden)]
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HomeworkFile {
    pub homework: Homework,
    /// The learner's written answers, by the id of their step. Format 1 has none.
    pub written: BTreeMap<String, String>,
}

impl From<Homework> for HomeworkFile {
    fn from(homework: Homework) -> Self {
        Self { homework, written: BTreeMap::new() }
    }
}

impl HomeworkFile {
    /// The text of the file: a readable summary, then the same data encoded with a checksum. Only a file with written
    /// answers needs format 2, so any other stays readable for earlier releases.
    #[must_use]
    pub fn to_text(&self) -> String {
        let bytes = packing::pack(&self.homework, Vec::new());
        let (version, mut bytes) =
            if self.written.is_empty() { (1, bytes) } else { (2, packing::pack(&self.written, bytes)) };
        bytes.extend(checksum(&bytes));
        let (name, lines, code) = (&self.homework.name, self.summary(), BASE64.encode(&bytes));
        format!("Netsplit homework\n{NAME} {name}\n{lines}\n{KEY}{version}.{code}.\n")
    }

    /// The readable summary below the name: the lesson and seed, a line for each visited step, and the written answers.
    pub(super) fn summary(&self) -> String {
        let Homework { lesson, seed, steps, .. } = &self.homework;
        let mut lines = format!("{LESSON} {lesson}, seed {seed}\n\n");
        let mut add = |line: String| writeln!(lines, "{line}").expect("a string takes any text");
        for work in steps {
            add(format!("{}: {}", work.step, work.summary_parts().join("; ")));
        }
        for (step, answer) in &self.written {
            add(format!("\n{WRITTEN} {step}:"));
            answer.lines().for_each(|line| add(format!("{QUOTE} {line}")));
        }
        lines
    }

    /// Decodes the text after `homework=`, checking its version and checksum.
    pub(super) fn decode(code: &str) -> Result<Self, HomeworkFileError> {
        let mut parts = code.split('.');
        let (version, letters) = parts.next().zip(parts.next()).ok_or(HomeworkFileError::Damaged)?;
        let has_written = match version.trim().parse::<u32>() {
            Ok(1) => false,
            Ok(2) => true,
            Ok(3..) => return Err(HomeworkFileError::Newer),
            Ok(0) | Err(_) => return Err(HomeworkFileError::Damaged),
        };
        let letters: String = letters.chars().filter(|letter| is_base64(*letter)).collect();
        let bytes = BASE64.decode(letters).map_err(|_| HomeworkFileError::Damaged)?;
        let checked = bytes.split_last_chunk().filter(|(body, sum)| checksum(body) == **sum);
        let (body, _) = checked.ok_or(HomeworkFileError::Damaged)?;
        let unreadable = |error| match error {
            UnpackError::Newer => HomeworkFileError::Newer,
            UnpackError::Damaged => HomeworkFileError::Damaged,
        };
        let (homework, rest) = packing::unpack(body).map_err(unreadable)?;
        let (written, rest) =
            if has_written { packing::unpack(rest).map_err(unreadable)? } else { (BTreeMap::new(), rest) };
        if rest.is_empty() { Ok(Self { homework, written }) } else { Err(HomeworkFileError::Damaged) }
    }
}

impl Homework {
    /// The text of the file that the learner hands in: a readable summary, then the same data encoded with a checksum.
    #[must_use]
    pub fn to_file(&self) -> String {
        HomeworkFile::from(self.clone()).to_text()
    }
}

impl StepWork {
    /// The phrases that summarize this step in a homework file: time spent, answers, help used, how the goal was
    /// reached.
    fn summary_parts(&self) -> Vec<String> {
        let mut told = vec![format!("{} s", self.ms / 1_000)];
        let answer = |it: &Option<u8>| it.map_or("none".to_owned(), |choice| (u32::from(choice) + 1).to_string());
        if !self.answers.is_empty() {
            told.push(format!("answer {}", self.answers.iter().map(answer).collect::<Vec<_>>().join(", then ")));
        }
        told.extend((self.hints > 0).then(|| format!("hints {}", self.hints)));
        told.extend(self.was_shown.then(|| "solution shown".to_owned()));
        told.extend(self.actions.as_ref().map(|actions| {
            let words: Vec<String> =
                actions.commands.iter().map(|(_, it)| action_keyword(it).replace('_', " ")).collect();
            format!("reached by {}", if words.is_empty() { "waiting".to_owned() } else { words.join(", ") })
        }));
        told
    }
}

fn checksum(bytes: &[u8]) -> [u8; 8] {
    xxh64(bytes, 0).to_le_bytes()
}
