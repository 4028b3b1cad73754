//! Keeps what a user wrote from steering the terminal, or from reversing a line with bidirectional controls. Such
//! characters are written as escapes like `\u202e`, which leaves the meaning of JSON as it is.

use std::io::{self, Write};

use netsplit_sim::base::is_bidi_control;

/// A writer that escapes control characters, except for tabs and line ends.
pub(crate) struct Escaping<W: Write> {
    inner: W,
    /// The end of the last write, if only the next can tell what it is: part of a character, or a carriage return.
    undecided: Vec<u8>,
}

impl<W: Write> Escaping<W> {
    pub(super) fn new(inner: W) -> Self {
        Self { inner, undecided: Vec::new() }
    }
}

impl<W: Write> Write for Escaping<W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        let mut all = std::mem::take(&mut self.undecided);
        all.extend_from_slice(bytes);
        let last = all.utf8_chunks().last().map_or(0, |chunk| chunk.invalid().len());
        self.undecided = all.split_off(all.len() - if all.ends_with(b"\r") { 1 } else { last });
        self.inner.write_all(escape(&String::from_utf8_lossy(&all)).as_bytes())?;
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        let rest = std::mem::take(&mut self.undecided);
        self.inner.write_all(escape(&String::from_utf8_lossy(&rest)).as_bytes())?;
        self.inner.flush()
    }
}

/// Replaces control characters and bidirectional controls with `\uXXXX` escapes, but keeps tabs and line endings.
pub(super) fn escape(text: &str) -> String {
    let mut escaped = String::with_capacity(text.len());
    for (at, character) in text.char_indices() {
        let is_layout = matches!(character, '\n' | '\t') || text[at..].starts_with("\r\n");
        if (character.is_control() && !is_layout) || is_bidi_control(character) {
            escaped += &format!("\\u{:04x}", u32::from(character));
        } else {
            escaped.push(character);
        }
    }
    escaped
}
