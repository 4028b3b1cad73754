//! The databases, one file each.

mod etcd;
mod mongodb;
mod mysql;
mod postgresql;
mod redis;
mod zookeeper;

use anyhow::{Context, Result};

use crate::database::Database;

/// Each database with the setting that matters in its default position, and then changed.
fn all() -> impl Iterator<Item = Box<dyn Database>> {
    let all = [etcd::new, mongodb::new, mysql::new, postgresql::new, redis::new, zookeeper::new];
    all.into_iter().flat_map(|new| [new(false), new(true)])
}

pub(crate) fn ids() -> Vec<&'static str> {
    all().map(|it| it.plan().id).collect()
}

pub(crate) fn find(id: &str) -> Result<Box<dyn Database>> {
    all().find(|it| it.plan().id == id).with_context(|| format!("cannot record {id}; choose from {}", ids().join(", ")))
}
