//! The mechanisms.
