//! The level of a submitted design: each level includes the requirements of those below it.

use netsplit_interview::design::{Help, Level};

use crate::designs::{Tried, named};

/// The level that the starting design earns with these changes, if every answer is right.
fn level(it: &Tried, changes: &str) -> Option<Level> {
    let design = it.changed(it.question.start(), changes);
    it.question.rate(&design, Help::default(), &[], &it.runs()).expect("no run is pending").level
}

#[test]
fn a_design_that_misses_a_mid_level_requirement_has_no_level_however_easy_the_repair() {
    assert_eq!(level(&named("global-stock"), "place.anywhere_retry.id"), None, "it oversells without a fault");
    assert_eq!(level(&named("election-storm"), "cache.release"), None);
}

#[test]
fn a_choice_that_a_repair_opens_is_a_change_too() {
    let it = named("global-stock");
    assert_eq!(level(&it, "place.own_replication.async_empty.later_retry.id"), Some(Level::Senior));
    // Stock per region would repair it, but only with the right replication, which this candidate never chose.
    assert_eq!(level(&it, "place.quorum_retry.id"), Some(Level::Mid));
}
