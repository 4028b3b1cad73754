//! The settings that are newer than the released `BackupConfig`, which can't gain fields.

use serde::{Deserialize, Serialize};

use super::BackupConfig;

/// Further settings of a primary/backup cluster, all off by default.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
#[non_exhaustive]
pub struct BackupOptions {
    /// Whether a primary whose lease has expired rejects every read too, as when Patroni shuts PostgreSQL down.
    pub shuts_down_without_lease: bool,
    pub terminology: Terminology,
}

/// Whose words the page uses for the cluster. It has no effect on the run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
pub enum Terminology {
    #[default]
    General,
    Kafka,
    MongoDb,
    MySql,
    PostgreSql,
    Redis,
}

impl Terminology {
    pub(super) const ALL: [Self; 6] =
        [Self::General, Self::Kafka, Self::MongoDb, Self::MySql, Self::PostgreSql, Self::Redis];
}

impl BackupOptions {
    pub(super) const NONE: Self = Self { shuts_down_without_lease: false, terminology: Terminology::General };
}

impl BackupConfig {
    #[must_use]
    pub fn options(&self) -> BackupOptions {
        self.break_it.options
    }

    /// The options are stored in `break_it`, the only field whose type can grow, so assigning that field replaces them.
    pub fn options_mut(&mut self) -> &mut BackupOptions {
        &mut self.break_it.options
    }
}
