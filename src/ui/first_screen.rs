//! The playground's first minute: how it begins, and the actions that advance it.

pub(crate) mod home;
pub(crate) mod story;
