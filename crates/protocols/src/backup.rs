//! Primary/backup with asynchronous replication: the first server accepts all writes and acknowledges each once it is durable on
//! its own disk; the others replicate its log. Every server answers reads from its own state, but backups redirect strong reads
//! to the primary.

pub mod monitors;
pub mod node;
