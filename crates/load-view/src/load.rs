//! What the page shows of a run under load, and of a sweep. Everything here is derived from the run's samples.

pub mod drawing;
mod fit;
mod main_action;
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
pub mod units;

pub use drawing::{Area, Drawing, Phrase, Shape};
pub use fit::Fit;
pub use main_action::MainAction;
pub use moment::Moment;
pub use narration::Narration;
pub use netsplit_load::{Control, Controls, Topic};
pub use notes::{Bar, Bars};
pub use run::LoadRun;
pub use stage::ShardDetail;
pub use summary::{Figure, Summary};
pub use sweep_plot::{Dot, SweepPlot};
pub use sweep_results::{SweepResults, SweepTable};
pub use timeline::TIMELINE_MARGINS;
