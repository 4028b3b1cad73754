//! A user's edit in a text box at a replica. It is not a client request, since no network lies between the two.

use serde::{Deserialize, Serialize};

use super::Key;

/// A user's edit of a collaborative text, which replaces some of the visible characters. Characters, called letters in
/// the code, are Unicode code points.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Typing {
    pub key: Key,
    /// An index into the text that the replica shows.
    pub at: u64,
    /// How many characters are deleted from there. A range that goes beyond the end is cut off.
    pub remove: u64,
    pub insert: String,
}

impl Typing {
    /// The most characters that can be typed or pasted at once.
    pub const LETTERS_MAX: usize = 20_000;
}
