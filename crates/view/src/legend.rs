//! The legend.
