//! A user's own history: reads it from the bytes of its files, checks it against a model, and explains and draws the
//! verdict. The command line and the page both use it, so it knows nothing of files, terminals or browsers.

mod checker;
mod clock;
mod coverage;
pub mod document;
pub mod encoding;
mod faults;
pub mod finding;
mod first_violation;
mod history;
mod initial_values;
mod judge;
mod keys;
mod missing_keys;
mod model;
mod notes;
mod options;
mod order;
pub mod picture;
mod read;
mod remark;
mod remedies;
mod report;
mod sets;
mod shorten;
pub mod study;
pub mod timeline;
mod verdict_sentences;
pub mod witness;

pub use checker::{Checked, Checker};
pub use model::CheckedModel;
pub use options::{Adjustment, EventOrder, HistoryFormat, InputDialect, Options, TimeUnit};
pub use read::EventFile;
pub use read::exercise::write as write_exercise;
pub use remark::{PagePart, Remark};
pub use report::{FileReport, FileVerdict};
