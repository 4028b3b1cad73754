//! Redlock in scenario files.

impl crate::system::InFiles for netsplit_protocols::redlock::node::RedlockConfig {}
