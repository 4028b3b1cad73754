//! A run presented as a story: where it opens, the narration under the stage, the prediction asked before the outcome,
//! and where it ends. All of it is a function of the run and the user's answer.

mod narration;
mod prediction;
mod schedule;
mod sentence;
mod verdict;

pub use narration::{StoryChoice, StoryPanel, StoryProgress, url_for};
pub use prediction::{commands_after_answer, correct_answer, heal_commands};
pub use schedule::{MainEventSearch, StorySchedule};
