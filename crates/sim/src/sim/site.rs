//! Places on the earth. The world keeps where nodes and clients were moved to and does nothing else with it: how far one place is from
//! another is known to whoever makes the command.

use serde::{Deserialize, Serialize};

/// A place on the earth, with its name for people.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Site {
    pub name: String,
    /// Latitude in hundredths of a degree; minus is south.
    pub north: i32,
    /// Longitude in hundredths of a degree; minus is west.
    pub east: i32,
}

impl Site {
    /// The most letters of a name.
    pub const NAME_MAX: usize = 40;

    /// What is wrong with it, if anything is.
    #[must_use]
    pub fn problem(&self) -> Option<&'static str> {
        if self.name.is_empty() || self.name.chars().count() > Self::NAME_MAX {
            return Some("its name has 1 to 40 letters");
        }
        let is_there = (-9_000..=9_000).contains(&self.north) && (-18_000..=18_000).contains(&self.east);
        (!is_there).then_some("it is not on the earth")
    }
}
