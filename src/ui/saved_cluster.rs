//! Keeps the cluster across a reload.
