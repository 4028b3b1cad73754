//! The main page: a run on the stage, and everything that steers or explains it. Lessons and embeds are built from these parts.

pub(crate) mod boards;
pub(crate) mod context_menu;
pub(crate) mod dialogs;
pub(crate) mod embedded;
pub(crate) mod interventions;
pub(crate) mod later;
pub(crate) mod legend;
pub(crate) mod network_buttons;
pub(crate) mod new_window;
pub(crate) mod page_layout;
pub(crate) mod page_panels;
pub(crate) mod playback;
pub(crate) mod present;
pub(crate) mod run_state;
pub(crate) mod saved_cluster;
pub(crate) mod show_me;
pub(crate) mod side_by_side;
pub(crate) mod side_panel;
pub(crate) mod space_time;
pub(crate) mod stage;
pub(crate) mod story;
pub(crate) mod timeline;
