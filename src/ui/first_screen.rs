//! The first screen: how it begins, the hint on its stage, and the sentence that tells its story.

pub(crate) mod home;
pub(crate) mod story;
