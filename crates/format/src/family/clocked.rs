//! Leader groups with clocks in scenario files. Every setting is a single value, so none needs a format of its own.

use netsplit_protocols::clocked::node::ClockedConfig;

use crate::system::FileConfigurable;

impl FileConfigurable for ClockedConfig {}
