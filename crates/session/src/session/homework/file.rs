//! The file that a learner hands in: lines for people, and below them the same as a code for the replay. Old files always decode, and
//! the lines of a format never change, since they are compared with the code.

use std::fmt::Write;

use netsplit_sim::base::packing::{self, UnpackError};
use xxhash_rust::xxh64::xxh64;

use super::{Homework, Work};
use crate::lesson::hands::word;
use crate::session::base64;

/// What stands before the version of the format. A dot follows that, and another ends the code.
const KEY: &str = "homework=";
const VERSION: &str = "1";
const NAME: &str = "Name:";

/// Why a text is no homework.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum FileError {
    #[error("it is no homework: it has no line that begins with `{KEY}`")]
    Foreign,
    #[error("its code was changed or cut short")]
    Damaged,
    #[error("a newer Netsplit wrote it")]
    Newer,
}

/// A file that was read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HandedIn {
    /// What its code says.
    pub homework: Homework,
    /// The name in its lines, if that is another than the one in its code.
    pub other_name: Option<String>,
    /// Whether its other lines say something else than its code.
    pub is_edited: bool,
}

impl Homework {
    #[must_use]
    pub fn to_file(&self) -> String {
        let mut bytes = packing::pack(self, Vec::new());
        bytes.extend(checksum(&bytes));
        let (name, lines, code) = (&self.name, self.lines(), base64::encode(&bytes));
        format!("Netsplit homework\n{NAME} {name}\n{lines}\n{KEY}{VERSION}.{code}.\n")
    }

    fn lines(&self) -> String {
        let mut lines = format!("Lesson: {}, seed {}\n\n", self.lesson, self.seed);
        for work in &self.steps {
            writeln!(lines, "{}: {}", work.step, work.told().join("; ")).expect("a string takes any text");
        }
        lines
    }
}

impl Work {
    fn told(&self) -> Vec<String> {
        let mut told = vec![format!("{} s", self.ms / 1_000)];
        let answer = |it: &Option<u8>| it.map_or("none".to_owned(), |choice| (u32::from(choice) + 1).to_string());
        if !self.answers.is_empty() {
            told.push(format!("answer {}", self.answers.iter().map(answer).collect::<Vec<_>>().join(", then ")));
        }
        told.extend((self.hints > 0).then(|| format!("hints {}", self.hints)));
        told.extend(self.was_shown.then(|| "solution shown".to_owned()));
        told.extend(self.actions.as_ref().map(|actions| {
            let words: Vec<String> = actions.commands.iter().map(|(_, it)| word(it).replace('_', " ")).collect();
            format!("reached by {}", if words.is_empty() { "waiting".to_owned() } else { words.join(", ") })
        }));
        told
    }
}

impl HandedIn {
    /// Reads a file, whatever mail programs and editors have done to its line breaks, or put around it. The code alone is enough.
    ///
    /// # Errors
    /// When it has no code that can be read.
    pub fn read(text: &str) -> Result<Self, FileError> {
        let (lines, code) = text.rsplit_once(KEY).ok_or(FileError::Foreign)?;
        let homework = decode(code)?;
        // An editor that cannot keep a letter writes one of these. A mail program may break a long name, and quote its lines.
        let is_lossy = |name: &str| !homework.name.is_ascii() && name.contains(['\u{fffd}', '?']);
        let solid = |text: &str| text.replace(|letter: char| letter.is_whitespace() || letter == '>', "");
        let written = lines.split_once(NAME).and_then(|(_, rest)| rest.rsplit_once("Lesson:")).map(|(name, _)| name);
        let written = written.map(|name| name.trim_matches(|letter: char| letter.is_whitespace() || letter == '>'));
        let other = written.filter(|name| solid(name) != solid(&homework.name) && !is_lossy(name));
        let letters = |text: &str| text.chars().filter(char::is_ascii_alphanumeric).collect::<String>();
        let is_edited = lines.contains("Lesson:") && !letters(lines).ends_with(&letters(&homework.lines()));
        Ok(Self { other_name: other.map(str::to_owned), is_edited, homework })
    }
}

fn decode(code: &str) -> Result<Homework, FileError> {
    let mut parts = code.split('.');
    let (version, letters) = parts.next().zip(parts.next()).ok_or(FileError::Damaged)?;
    if version.trim() != VERSION {
        return Err(if version.parse::<u32>().is_ok() { FileError::Newer } else { FileError::Damaged });
    }
    let letters: String = letters.chars().filter(|letter| base64::is_letter(*letter)).collect();
    let bytes = base64::decode(&letters).ok_or(FileError::Damaged)?;
    let (body, _) =
        bytes.split_last_chunk().filter(|(body, told)| checksum(body) == **told).ok_or(FileError::Damaged)?;
    match packing::unpack(body) {
        Ok((homework, [])) => Ok(homework),
        Err(UnpackError::Newer) => Err(FileError::Newer),
        Ok(_) | Err(UnpackError::Damaged) => Err(FileError::Damaged),
    }
}

fn checksum(bytes: &[u8]) -> [u8; 8] {
    xxh64(bytes, 0).to_le_bytes()
}
