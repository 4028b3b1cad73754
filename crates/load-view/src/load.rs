//! What the page shows of a run under load, and of a sweep. Everything here is derived from the run's samples.

pub mod drawing;
mod fit;
mod main_action;
mod mechanism;
mod moment;
mod narration;
mod notes;
mod run;
mod shard;
mod stage;
mod status;
mod summary;
mod sweep_finding;
mod sweep_plot;
mod sweep_results;
mod thumbnail;
mod timeline;
pub mod units;

pub use drawing::{Area, Drawing, Phrase, Shape, StageButton};
pub use fit::Fit;
pub use main_action::MainAction;
pub use mechanism::{Replay, Table};
pub use moment::Moment;
pub use narration::Narration;
pub use netsplit_load::{Control, Controls, Topic};
pub use notes::{Bar, Bars};
pub use run::LoadRun;
pub use stage::ShardDetail;
pub use summary::{Figure, Summary};
pub use sweep_finding::Finding;
pub use sweep_plot::{Dot, SweepPlot};
pub use sweep_results::{SweepResults, SweepTable};
pub use timeline::TimelineKind;
