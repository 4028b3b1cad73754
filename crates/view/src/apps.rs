//! Widgets at the edge of the stage: text boxes at replicas, and small client apps. Each shows only what its own replica or
//! client knows. Knows nothing of DOM elements and events.

mod client;
mod erased;
mod splice;
mod text_box;
mod undo;

pub use client::{App, AppDeed, AppStatus, Shown, client_apps};
pub use erased::Erased;
pub use netsplit_session::lesson::hands::AppKind;
pub use splice::{Splice, letters_before, units_before};
pub(crate) use text_box::closed;
pub use text_box::{Ink, Page, TextBox, inked, page, text_box};
pub use undo::{Undo, Undone};
