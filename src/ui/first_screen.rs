//! The first screen: its setup, the hint on its stage, and the actions that advance its story.

pub(crate) mod home;
pub(crate) mod story;
