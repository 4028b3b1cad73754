//! Visits that change the members of a Raft cluster.

use super::{Action, expect_no_contradiction};

#[test]
fn a_removal_is_pending_until_it_is_committed() {
    use Action::{Cut, Isolate, ToggleMember, Watch};
    for (cut, is_pending) in [(Cut(2, 0), true), (Isolate(4), false)] {
        let frame = expect_no_contradiction(&[cut, ToggleMember(4), Watch(3)]).0.frame();
        assert!(frame.nodes[4].is_unaware_of_removal);
        assert_eq!(frame.nodes[4].is_removal_pending, is_pending);
    }
}

#[test]
fn a_removal_stays_committed_when_the_members_restart() {
    use Action::{Isolate, ToggleCrash, ToggleMember, Watch};
    let restarts = (0..4).chain(0..4).map(ToggleCrash);
    let actions: Vec<_> = [ToggleMember(4), Watch(10), Isolate(4)].into_iter().chain(restarts).collect();
    let removed = &expect_no_contradiction(&actions).0.frame().nodes[4];
    assert!(removed.is_removed && !removed.is_removal_pending);
}
