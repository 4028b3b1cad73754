//! Visits in which disks are wiped.

use netsplit_guide::setup::{Change, Protocol};
use netsplit_guide::story::statement::Statement;
use netsplit_protocols::leaderless::node::Conflicts;
use netsplit_sim::base::NodeId;
use netsplit_sim::protocol::Class;

use super::{Action, database, expect_no_contradiction};

#[test]
fn an_add_that_is_acknowledged_as_every_disk_is_wiped_is_counted() {
    let late = (0..60).step_by(3).filter(|events| {
        let wipes = (0..5).map(Action::Wipe);
        let set_up = [Action::Auto(0, false), Action::Auto(1, false), Action::Send(0, 1), Action::Step(*events)];
        let actions: Vec<Action> = set_up.into_iter().chain(wipes).chain([Action::Watch(2)]).collect();
        let (visitor, checks) = expect_no_contradiction(&actions);
        assert!(checks.has_seen("an add that no log has is lost"));
        visitor.has_late_acknowledgement()
    });
    assert!(late.count() > 0, "no wipe came while the acknowledgement was in flight");
}

#[test]
fn what_wiped_nodes_have_lost_is_not_said_to_be_kept() {
    use Action::{CutForMe, Reinstall, Watch};
    let (visitor, _) =
        expect_no_contradiction(&[vec![CutForMe, Watch(40), Reinstall(2, 3)], vec![Watch(3); 10]].concat());
    assert!(visitor.score().lost_writes.count > 0 && visitor.statements().contains(&Statement::LogsForked));
    expect_no_contradiction(&[vec![Reinstall(0, 5)], vec![Action::Step(5); 60]].concat());
}

#[test]
fn a_write_that_a_wiped_node_had_is_neither_safe_nor_said_to_be_missed_by_its_side() {
    use Action::{Auto, Cut, HealAll, PressButton, Send, ToggleCrash, Watch, Wipe};
    let commit = [Auto(0, false), Auto(1, false), Watch(10), Cut(3, 0), Send(0, 1), Watch(3)];
    let forget = [Wipe(2), ToggleCrash(2), HealAll, Cut(2, 0), Watch(30), Send(1, 5), Watch(5)];
    let heal = [HealAll, Watch(40), PressButton, Watch(20)];
    // n1 and n2 have dropped the entry, but their sums include it until they restart.
    for (crashes, at_risk_and_lost) in [(&[][..], (1, 0)), (&[ToggleCrash(0), ToggleCrash(1), Watch(5)], (0, 1))] {
        let (visitor, checks) = expect_no_contradiction(&[&commit[..], &forget, &heal, crashes].concat());
        assert!(checks.has_seen("LogsForked"));
        assert_eq!((visitor.score().writes_at_risk, visitor.score().lost_writes.count), at_risk_and_lost);
    }
}

#[test]
fn two_leaders_in_one_term_fork_the_logs_and_put_adds_at_risk() {
    use Action::{Auto, CutForMe, HealAll, Reinstall, ToggleCrash, Watch};
    let rivals = [vec![Watch(40), CutForMe, Reinstall(2, 3)], vec![Watch(10); 6]].concat();
    let (visitor, _) = expect_no_contradiction(&rivals);
    let rivalry = visitor.frame().mechanisms.rivalry.expect("both lead");
    assert_eq!((rivalry.old, rivalry.old_term), (NodeId(1), rivalry.new_term));
    let heal = [HealAll, Watch(40), Auto(0, false), Auto(1, false), Watch(20)];
    let (visitor, _) = expect_no_contradiction(&[&rivals[..], &heal].concat());
    assert!(visitor.score().writes_at_risk > 0 && visitor.statements().contains(&Statement::LogsForked));
    // An add is only lost with the last node that has it.
    for (then, is_lost) in [([ToggleCrash(4), ToggleCrash(3)], false), ([Reinstall(0, 5), Watch(1)], true)] {
        let (visitor, checks) =
            expect_no_contradiction(&[&rivals[..], &[HealAll, Watch(8)], &then, &[Watch(30)]].concat());
        assert!(checks.has_seen("a stale read stays stale"));
        assert_eq!(visitor.score().lost_writes.count > 0, is_lost);
    }
}

#[test]
fn wipes_of_a_whole_side_show_no_contradiction() {
    use Action::{CutForMe, HealAll, PressButton, Reinstall, Watch};
    // A message that is under way brings the wiped entries back.
    let diverge = [CutForMe, Watch(15), Watch(30), Reinstall(1, 1), Watch(27), PressButton, Watch(10), CutForMe];
    expect_no_contradiction(&[&diverge[..], &[Watch(35), Reinstall(2, 4), HealAll, Watch(35)]].concat());
    // A key's owner coordinates nothing until it has caught up.
    expect_no_contradiction(&[database("pnuts"), CutForMe, Reinstall(1, 4)]);
    // Nor do fallback nodes fill in for replicas that are up, but decline what is forwarded to them.
    let fast = Action::Change(Change::Class(Class::ALL[3]));
    expect_no_contradiction(&[Reinstall(1, 4), database("riak"), fast, CutForMe]);
}

#[test]
fn a_wiped_node_is_not_said_to_hold_the_counter() {
    use Action::{Auto, Reinstall, Watch};
    let wipe = [database("single-server"), Auto(0, false), Auto(1, false), Watch(10), Reinstall(0, 1), Watch(90)];
    assert!(expect_no_contradiction(&wipe).1.has_seen("EmptyReplicas"));
}

#[test]
fn a_read_that_lacks_only_wiped_adds_is_not_stale() {
    use Action::{Auto, CutForMe, Read, Send, Step, Watch, Wipe};
    let failover = [Action::Change(Change::Protocol(Protocol::Backup)), Auto(0, false), Auto(1, false), Watch(4)];
    // At some of these instants, messages still carry the add or its acknowledgement.
    let losses = (8..24).filter(|events| {
        let wipe = [CutForMe, Watch(40), Send(1, 5), Step(*events), Wipe(2), Wipe(3), Wipe(4), Watch(4)];
        let score = expect_no_contradiction(&[&failover[..], &wipe, &[Read(0), Watch(4)]].concat()).0.score();
        assert_eq!(score.stale_reads.count, 0, "{events}");
        score.lost_writes.count > 0
    });
    assert!(losses.count() > 0, "the add was never acknowledged");
}

#[test]
fn committed_entries_that_a_deposed_leader_discards_are_not_called_uncommitted() {
    use Action::{CutForMe, HealAll, Reinstall, ToggleCrash, Watch};
    // Whichever of the wiped nodes leads term 1, the restarts bring a later term.
    let restarts = (2..5).flat_map(|node| [ToggleCrash(node), ToggleCrash(node)]).collect();
    let wipe = vec![Watch(30), CutForMe, Reinstall(2, 3), Watch(20)];
    let (visitor, _) = expect_no_contradiction(&[wipe, restarts, vec![Watch(30), HealAll, Watch(20)]].concat());
    let step = visitor.frame().mechanisms.step_down.expect("the run pauses for it");
    assert!(step.captions().contains(&("Conflicting entries are discarded".to_owned(), true)));
}

#[test]
fn a_wiped_node_that_changes_sides_gives_the_old_leader_a_quorum_and_its_reads_are_stale() {
    use Action::{ChangeSides, CutForMe, Reinstall, Step, Watch};
    // The result must not depend on which messages are in flight when the partition begins.
    for events in (0..40).step_by(8) {
        let failover = [Step(events), CutForMe, Watch(35)];
        let leader = expect_no_contradiction(&failover).0.frame().mechanisms.rivalry.expect("n1 is replaced").new;
        let follower = if leader == NodeId(3) { 3 } else { 2 };
        let crossing = [Reinstall(follower, 1), ChangeSides(follower), Watch(40), Watch(20)];
        let (visitor, checks) = expect_no_contradiction(&[&failover[..], &crossing].concat());
        let stamp = visitor.frame().mechanisms.rivalry.and_then(|it| it.stamp());
        assert_eq!(stamp, Some(("Split brain", "both have acknowledged writes")), "{events}");
        assert!(checks.has_seen("a read that can't have seen a forked add is stale"), "{events}");
    }
}

#[test]
fn a_wiped_backup_that_changes_sides_lets_the_old_primary_go_on() {
    use Action::{ChangeSides, CutForMe, Reinstall, Watch};
    for (id, node) in ["mysql-waits", "postgresql", "kafka"].into_iter().flat_map(|id| [(id, 1), (id, 2)]) {
        let failover = [database(id), CutForMe, Watch(40), Watch(40), Watch(40)];
        expect_no_contradiction(
            &[&failover[..], &[Reinstall(node, 1), ChangeSides(node), Watch(5), Watch(40)]].concat(),
        );
    }
}

#[test]
fn an_add_to_a_wiped_cluster_is_not_called_uncommitted() {
    use Action::{Auto, OpenLog, Reinstall, Send, Watch};
    let quiet = [OpenLog, Watch(40), Auto(0, false), Auto(1, false), Watch(10)];
    let (_, checks) =
        expect_no_contradiction(&[&quiet[..], &[Reinstall(0, 5), Watch(20), Send(1, 5), Watch(10)]].concat());
    assert!(checks.has_seen("with all its rules, Raft acknowledges only what it commits"));
}

#[test]
fn an_old_primarys_writes_stay_at_risk_while_the_newer_history_is_on_crashed_nodes() {
    use Action::{CutForMe, ToggleCrash, Watch};
    let split = [Action::Change(Change::Protocol(Protocol::Backup)), CutForMe, Watch(40)];
    let before = expect_no_contradiction(&split).0.score().writes_at_risk;
    let crashes = [ToggleCrash(2), ToggleCrash(3), ToggleCrash(4)];
    assert!(before > 0);
    assert_eq!(expect_no_contradiction(&[split, crashes].concat()).0.score().writes_at_risk, before);
}

#[test]
fn an_add_is_lost_if_its_last_copies_answer_an_earlier_attempt_to_catch_up() {
    use Action::{CutForMe, HealAll, PressButton, Reinstall, Step, Watch};
    // Only n1 and n2 have Alice's add, and they are wiped again while they are sending it to each other.
    let first_wipe = [database("etcd-serializable"), Watch(37), CutForMe, Step(14), Reinstall(0, 3), Watch(28)];
    let second_wipe = [PressButton, Watch(24), PressButton, Watch(38), CutForMe, Watch(28), Reinstall(0, 2)];
    let replay = [HealAll, Watch(14), Action::Change(Change::Conflicts(Conflicts::Siblings))];
    let (visitor, _) = expect_no_contradiction(&[&first_wipe[..], &second_wipe, &replay].concat());
    assert_eq!(visitor.score().lost_writes.count, 1);
}
