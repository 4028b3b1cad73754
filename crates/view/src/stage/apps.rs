//! Widgets at the edge of the stage: text boxes at replicas, and small client apps. Each shows only what its own replica or
//! client knows. Knows nothing of DOM elements and events.

mod client;
mod splice;
mod text_box;
mod undo;

pub use client::{AppAction, AppContent, AppStatus, ClientApp, client_apps, has_apps};
pub use netsplit_session::lesson::hands::AppKind;
pub use splice::{Splice, char_to_utf16_offset, utf16_to_char_offset};
pub use text_box::{apply_splice, shared_text, text_box};
pub use undo::{UndoHistory, UndoResult};
