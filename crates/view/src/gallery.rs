//! The "Explore" page: a gallery of selected runs, each with a thumbnail.

pub mod thumbnail;
