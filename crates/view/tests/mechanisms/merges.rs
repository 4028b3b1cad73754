//! Merge cards.

use netsplit_sim::base::{NodeId, SimTime};
use netsplit_sim::sim::Command;
use netsplit_view::facts::{Hue, SeenBy};
use netsplit_view::stage::StageFrame;
use netsplit_view::stage::client_cards::ResponseStatus;
use netsplit_view::stage::mechanisms::{MergeCard, MergeRule, Phenomenon};

use super::{changes, frame, notes, played, tags};
use crate::runs::scenario;

fn card(frame: &StageFrame) -> &MergeCard {
    frame.mechanisms.merge.as_ref().expect("a merge card")
}

fn columns(card: &MergeCard) -> Vec<(&str, [u64; 3])> {
    card.columns().iter().map(|column| (column.label.as_str(), column.cells)).collect()
}

#[test]
fn the_later_timestamp_wins_and_the_loser_is_gone_once_no_replica_holds_it() {
    let fates = changes(&scenario("show-lww-merge"), (2_600, 3_500, 10), |frame| {
        frame.mechanisms.merge.as_ref().map(|card| (card.fate(0), card.fate(1), card.versions[0].is_gone))
    });
    assert_eq!(fates, [None, Some(("Discarded", "Later, wins", false)), Some(("Discarded", "Later, wins", true))]);
    let merged = frame("show-lww-merge", 3_500);
    let shown = card(&merged);
    assert_eq!(shown.brief()[1..3], ["9 at 12:00:01.910", "7 at 12:00:02.510"]);
    assert_eq!(shown.origin(0), ["Alice’s timestamp", "12:00:01.910"]);
    assert!(tags(&merged).is_empty() && notes(&merged).is_empty(), "the card says it all");
    assert!(merged.nodes.iter().all(|node| node.disc.hue == Hue::Second) && shown.former_sides.len() == 2);
}

#[test]
fn a_write_is_marked_lost_only_once_no_replica_holds_it() {
    for (id, until) in [("show-lww-merge", 3_500), ("lww-concurrent", 3_000)] {
        let seen = changes(&scenario(id), (1_000, until, 10), |frame| {
            let is_gone = frame.mechanisms.merge.as_ref().is_some_and(|card| card.versions[0].is_gone);
            (is_gone, frame.cards[0].status == ResponseStatus::Lost)
        });
        assert_eq!(seen, [(false, false), (true, true)], "{id}");
    }
}

#[test]
fn equal_timestamps_show_the_tie_break() {
    let mut scenario = scenario("lww-concurrent");
    for (time, _) in scenario.world.schedule.iter_mut().filter(|(time, _)| *time == SimTime::from_millis(700)) {
        *time = SimTime::from_millis(600);
    }
    let merged = StageFrame::at_cursor(&played(&scenario, 2_500), SeenBy::Observer);
    let shown = card(&merged);
    assert_eq!(shown.title(), format!("{} breaks the tie by node", shown.node));
    assert_eq!([shown.timestamp(0), shown.timestamp(1)], ["12:00:00.601, n1", "12:00:00.601, n2"]);
    assert_eq!((shown.fate(1), shown.result.as_str()), ("Wins the tie", "b"));
}

#[test]
fn a_later_write_with_a_slow_clock_loses() {
    let mut seen = changes(&scenario("lww-skew"), (0, 4_000, 50), |frame| frame.mechanisms.merge.clone());
    let shown = seen.pop().flatten().expect("a merge card");
    assert_eq!(shown.brief()[1..3], ["a at 12:00:00.201", "b at 12:00:00.151"]);
    assert!(shown.versions[1].is_gone && shown.former_sides.is_empty());
}

#[test]
fn a_counter_takes_the_maximum_of_each_count() {
    let merged = frame("show-crdt-merge", 3_500);
    let shown = card(&merged);
    let expected = [("n1", [6, 1, 6]), ("n2", [1, 1, 1]), ("n4", [2, 5, 5])];
    assert_eq!(columns(shown), expected);
    assert_eq!(shown.conclusion(), "4 + 5 + 3 = 12");
    assert_eq!(shown.brief(), ["A count per node", "n1’s count + 5", "n4’s count + 3", "4 + 5 + 3 = 12"]);
    assert!(merged.nodes.iter().all(|node| node.disc.merged_hues == Some((Hue::First, Hue::Second))));
    assert_eq!(card(&frame("counter-crdt", 4_000)).conclusion(), "5 + 1 + 1 = 7", "a read leaves the card");
    let stock = frame("stock-below-zero", 4_000);
    assert_eq!(columns(card(&stock))[1..], [("−n1", [1, 0, 1]), ("−n2", [0, 1, 1])]);
    assert_eq!(card(&stock).brief()[1..], ["n1’s count − 1", "n2’s count − 1", "1 − 1 − 1 = -1"]);
}

#[test]
fn the_replicas_of_a_counter_show_their_shares_until_they_merge() {
    assert_eq!(
        tags(&frame("counter-crdt", 900)),
        ["n1: Shares n1: 6", "n2: Shares n1: 5, n2: 1", "n3: Shares n1: 5, n2: 1"]
    );
    assert_eq!(tags(&frame("counter-crdt", 4_000)), [""; 0]);
}

#[test]
fn a_set_merges_its_elements_and_siblings_are_both_kept() {
    let cart = frame("cart-set", 2_500);
    assert!(matches!(card(&cart).rule, MergeRule::Set { name: "OR-Set", .. }));
    assert_eq!(columns(card(&cart)), [("cup", [1, 1, 1]), ("book", [0, 1, 0]), ("lamp", [0, 1, 1])]);
    let siblings = frame("siblings-concurrent", 2_500);
    assert_eq!(siblings.mechanisms.phenomenon(), Some(Phenomenon::Siblings));
    assert_eq!((card(&siblings).fate(0), card(&siblings).fate(1)), ("Kept", "Kept"));
}

#[test]
fn ordinary_replication_is_no_merge() {
    let cards = |scenario, until| changes(&scenario, (0, until, 50), |frame| frame.mechanisms.merge.is_some());
    for id in ["show-lww-merge", "show-crdt-merge"] {
        let mut healthy = scenario(id);
        healthy.world.schedule.retain(|(_, command)| !command.cuts_links());
        assert_eq!(cards(healthy, 3_500), [false], "{id} without a partition");
        let mut one_sided = scenario(id);
        one_sided.world.schedule.retain(|(time, _)| *time != SimTime::from_millis(2_500));
        assert_eq!(cards(one_sided, 3_500), [false], "{id} with writes on one side only");
    }
    assert_eq!(cards(scenario("quorums-meet"), 3_000), [false]);
    let own = StageFrame::at_cursor(&played(&scenario("lww-concurrent"), 2_500), SeenBy::Node(NodeId(3)));
    assert_eq!(own.mechanisms.merge, None);
}

#[test]
fn a_card_goes_with_the_next_write_or_partition() {
    let original = scenario("lww-concurrent");
    let repeats = |is_wanted: fn(&Command) -> bool| {
        let mut scenario = original.clone();
        let (_, command) = scenario.world.schedule.iter().find(|(_, it)| is_wanted(it)).expect("it is there").clone();
        scenario.world.schedule.push((SimTime::from_millis(3_500), command));
        changes(&scenario, (0, 4_000, 100), |frame| frame.mechanisms.merge.is_some())
    };
    assert_eq!(repeats(Command::cuts_links), [false, true, false]);
    assert_eq!(repeats(|command| matches!(command, Command::Invoke { .. })), [false, true, false]);
}
