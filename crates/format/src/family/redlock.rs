//! Redlock in scenario files.

impl crate::system::FileConfigurable for netsplit_protocols::redlock::node::RedlockConfig {}
