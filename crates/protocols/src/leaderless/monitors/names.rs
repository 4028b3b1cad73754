//! What D4 depends on: a dot names a single write. If it named two, a replica that has seen one of them would take the other for
//! seen as well, and drop it silently.

use std::collections::BTreeMap;

use netsplit_check::invariant::{Invariant, Report};
use netsplit_sim::base::{NodeId, SharedMap};
use netsplit_sim::data::Dot;
use netsplit_sim::protocol::Key;

use super::look::Look;
use crate::leaderless::node::{Versions, Written};

/// The write that each dot was first seen on. Only disks are checked: a dot that is neither durable nor sent to anybody may be
/// lost in a crash, and then be assigned again. A dot that was on a disk is never free again, even if no disk has it any more: a
/// client may have seen its write, and would overwrite the other one unread.
#[derive(Clone, Debug, Default)]
pub(super) struct Names {
    disks: BTreeMap<NodeId, SharedMap<Key, Versions>>,
    writes: BTreeMap<(Key, Dot), Written>,
}

impl Names {
    pub(super) fn see(&mut self, look: &Look<'_>, report: &mut Report) {
        for (node, slot) in look.touched() {
            let disk = &slot.disk().durable().cells;
            let before = self.disks.insert(node, disk.clone()).unwrap_or_default();
            for (key, versions) in disk.unshared(&before) {
                let versions = if let Versions::Resting(resting) = versions { &resting.versions } else { versions };
                if let Versions::Siblings(siblings) = versions {
                    for version in siblings.versions() {
                        self.named(key, version.dot, &version.value, report);
                    }
                }
            }
        }
    }

    fn named(&mut self, key: &Key, dot: Dot, written: &Written, report: &mut Report) {
        let first = self.writes.entry((key.clone(), dot)).or_insert_with(|| written.clone());
        report.must(first == written, Invariant::NoLostUpdate, || {
            format!(
                "{dot} of {key} names two writes, {} and {}, so a node that has one drops the other",
                first.content, written.content
            )
        });
    }
}
