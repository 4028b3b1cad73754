//! Primary/backup replication in scenario files. Every setting is a single value, so none needs a format of its own.

use netsplit_protocols::backup::node::BackupConfig;

use crate::system::FileConfigurable;

impl FileConfigurable for BackupConfig {}
