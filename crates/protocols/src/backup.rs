//! Primary/backup replication. By default the first node accepts all writes and acknowledges each once it is durable on
//! its own disk; the others replicate its log asynchronously. Every node serves reads from its own state, but backups
//! redirect strong reads to the primary.

pub mod monitors;
pub mod node;
