//! What a question gets for the keys of format 4 that it leaves out. That is also how one of format 3 is migrated.

use super::{Changes, DesignQuestion, Group, Opening, Slot};

impl DesignQuestion {
    /// Chooses an opening if there is none, and recognises the choices between having a cache or a queue and not.
    #[must_use]
    pub(crate) fn with_defaults(mut self, is_exercise: bool) -> Self {
        self.opening.get_or_insert(match self.listing.group {
            _ if is_exercise => Opening::Parts,
            Group::Reviews => Opening::Start,
            _ => Opening::Empty,
        });
        // Where the setup has the part already, an option that changes nothing doesn't remove it.
        let has_changed = |setting| self.setup.changes.load.iter().any(|(it, value)| *it == setting && *value > 0);
        let slots = [(Slot::Cache, netsplit_load::Setting::CacheTtl), (Slot::Queue, netsplit_load::Setting::WorkQueue)];
        for (slot, setting) in slots.into_iter().filter(|(_, setting)| !has_changed(*setting)) {
            let Some(first) = self.choices.iter_mut().find(|it| it.slot == slot) else { continue };
            let adds_part = first.options.iter().any(|it| it.changes.load.iter().any(|(other, _)| *other == setting));
            if first.absent.is_none() && first.when.is_empty() && adds_part {
                first.absent = first.options.iter().position(|it| it.changes == Changes::default()).map(|at| at as u8);
            }
        }
        self
    }
}
