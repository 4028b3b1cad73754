//! The narration above the stage: a headline, one line under it and the buttons beside it. One function tells every run,
//! whether it is the playground, a demonstration, an author's scenario or a lesson. It depends only on the run and on the
//! user's answer to a prediction.

mod aftermath;
mod as_it_happens;
mod caption;
mod comparison;
mod demo;
pub mod first_minute;
mod narration;
mod news;
mod overload;
mod pacelc;
mod panel;
mod partition;
mod pauses;
mod phenomena;
mod prediction;
mod question;
mod rejection;
mod rounds;
mod schedule;
mod situation;
mod state;
pub mod statement;
mod verdict;
mod wording;

pub use comparison::ComparedRun;
pub use demo::{Demo, HOME_SCENARIO, is_home, is_playground};
pub use narration::{Audience, StoryProgress, url_for};
pub use panel::{HEADLINE_MAX, StoryAction, StoryChoice, StoryPanel};
pub use pauses::SiblingChoice;
pub use prediction::{commands_after_answer, correct_answer, heal_commands};
pub use question::{Answer, Question, planned_commands};
pub use schedule::{MainEventSearch, StorySchedule};
pub use state::ClusterState;
