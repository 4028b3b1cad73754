//! What the page shows of a run under load, and of a sweep. Everything here is derived from the run's samples.

mod controls;
pub mod drawing;
mod lesson;
mod moment;
mod narration;
mod notes;
mod run;
mod shard;
mod stage;
mod summary;
mod sweep_plot;
mod sweep_results;
mod thumbnail;
mod timeline;
mod topic;
pub mod units;

pub use controls::{Control, Controls, MainAction};
pub use drawing::{Area, Drawing, Phrase, Shape};
pub use lesson::{lesson_run, prove_lesson};
pub use moment::Moment;
pub use narration::Narration;
pub use notes::{Bar, Bars};
pub use run::LoadRun;
pub use stage::ShardDetail;
pub use summary::{Figure, Summary};
pub use sweep_plot::{Dot, SweepPlot};
pub use sweep_results::{SweepResults, SweepTable};
pub use timeline::TIMELINE_MARGINS;
pub use topic::Topic;
