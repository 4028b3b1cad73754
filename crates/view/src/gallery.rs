//! The page "Explore": its chosen runs with a picture each.

pub mod sketch;
