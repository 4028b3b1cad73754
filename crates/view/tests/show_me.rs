//! The show_me.
