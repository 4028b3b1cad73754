//! The preview of a partition: which sides to offer, and what each could still do, in words. Also the same for a network
//! that is partitioned now. Votes are counted here, replicas in `replicas`; knows no dialog.

mod replicas;

pub use replicas::{Replication, Rules};

use netsplit_sim::base::{NodeId, NodeSet};

use crate::describe::list;
use crate::sides::Side;
use crate::stage::{Look, NodeFrame, StageFrame};
use replicas::Ground;

/// The sides to offer, those that show most: the leader is cut off with as many other nodes as a minority can have. An
/// existing partition is offered as it is.
#[must_use]
pub fn offered(frame: &StageFrame) -> Vec<NodeSet> {
    if frame.sides.len() > 1 {
        return frame.sides.iter().map(|side| side.nodes).collect();
    }
    let all: Vec<NodeId> = frame.nodes.iter().map(|node| node.id).collect();
    let leads = |node: &NodeFrame| matches!(node.look, Look::Leader);
    let first = frame.nodes.iter().position(leads).unwrap_or_default();
    // With two nodes there is no minority, and even so they can be partitioned.
    let few = (all.len().saturating_sub(1) / 2).max(usize::from(all.len() == 2));
    let minority: NodeSet = all.iter().cycle().skip(first).take(few).copied().collect();
    let majority: NodeSet = all.iter().copied().filter(|node| !minority.contains(*node)).collect();
    [majority, minority].into_iter().filter(|side| !side.is_empty()).collect()
}

/// What each side of a partition could do, in a sentence or two each, and what holds for all of them.
#[must_use]
pub fn preview(frame: &StageFrame, rules: &Rules, sides: &[(NodeSet, Vec<String>)]) -> Vec<String> {
    let peopled = sides.iter().filter(|(nodes, people)| !nodes.is_empty() || !people.is_empty()).count();
    if peopled < 2 {
        return vec!["Everyone is on one side, so every link works.".to_owned()];
    }
    match rules {
        Rules::Majority => preview_of_votes(frame, sides, NodeSet::EMPTY, false),
        Rules::Alone { primaries, has_lease } => preview_of_votes(frame, sides, *primaries, *has_lease),
        Rules::Writer { node, copies } => {
            let words = |nodes: NodeSet| {
                if nodes.is_empty() { NO_NODE.to_owned() } else { around(frame, *node, *copies, nodes) }
            };
            sides.iter().filter_map(|(nodes, people)| line(*nodes, people, &words(*nodes))).collect()
        }
        Rules::Replicas(replication) => preview_of_replicas(frame, replication, sides),
    }
}

/// What a side can do if one node takes all writes.
fn around(frame: &StageFrame, writer: NodeId, copies: usize, side: NodeSet) -> String {
    let here = frame.nodes.iter().filter(|node| side.contains(node.id) && runs(node)).count();
    match frame.node(writer).is_some_and(runs) {
        true if side.contains(writer) && here < copies => {
            format!("answers reads; writes to {writer} wait for copies on another side")
        }
        true if side.contains(writer) => format!("{writer} takes writes, and everyone answers reads"),
        _ => "answers reads, perhaps with old data, but takes no writes".to_owned(),
    }
}

/// Whether a node handles messages.
fn runs(node: &NodeFrame) -> bool {
    node.look != Look::Down && !node.is_paused
}

/// "n1, n2 and Alice: what they can do"; none for an empty side.
fn line(nodes: NodeSet, people: &[String], words: &str) -> Option<String> {
    let names: Vec<String> = nodes.iter().map(|node| node.to_string()).chain(people.iter().cloned()).collect();
    (!names.is_empty()).then(|| format!("{}: {words}.", list(names.into_iter())))
}

const NO_NODE: &str = "no server, so no answers";

/// `alone` are the primaries that confirm without the others, for good or until their lease is over.
fn preview_of_votes(
    frame: &StageFrame,
    sides: &[(NodeSet, Vec<String>)],
    alone: NodeSet,
    has_lease: bool,
) -> Vec<String> {
    let votes = |node: &NodeFrame| node.look != Look::Learner;
    let of = frame.nodes.iter().filter(|node| votes(node)).count();
    let need = of / 2 + 1;
    let mut can_confirm = false;
    let mut lines = Vec::new();
    for (nodes, people) in sides {
        let here = || frame.nodes.iter().filter(|node| nodes.contains(node.id) && votes(node));
        let run = here().filter(|node| runs(node)).count();
        let (count, idle) = (here().count(), here().count() - run);
        let primary = alone.intersection(*nodes).iter().next();
        let words = match () {
            () if nodes.is_empty() => NO_NODE.to_owned(),
            () if run >= need => format!("{count} of {of}, a majority, so this side goes on"),
            () if let Some(node) = primary => {
                let until = if has_lease { " until its lease is over" } else { "" };
                format!("{count} of {of}, no majority, and yet {node} confirms writes{until}")
            }
            () if count >= need => format!("{count} of {of}, but {idle} not running, so no write can be confirmed"),
            () => format!("{count} of {of}, no majority, so no write can be confirmed"),
        };
        can_confirm |= run >= need || primary.is_some();
        lines.extend(line(*nodes, people, &words));
    }
    if !can_confirm {
        lines.push("No side has a majority, so no write can be confirmed until you heal the links.".to_owned());
    }
    lines
}

fn preview_of_replicas(frame: &StageFrame, rules: &Replication, sides: &[(NodeSet, Vec<String>)]) -> Vec<String> {
    let all_run: NodeSet = frame.nodes.iter().filter(|node| runs(node)).map(|node| node.id).collect();
    let ground = |nodes: NodeSet| Ground { runs: nodes.intersection(all_run), meets: &|_, _| true };
    let words = |nodes: NodeSet| if nodes.is_empty() { NO_NODE.to_owned() } else { rules.able(&ground(nodes)).words() };
    let mut lines: Vec<String> =
        sides.iter().filter_map(|(nodes, people)| line(*nodes, people, &words(*nodes))).collect();
    let grounds: Vec<Ground<'_>> = sides.iter().map(|(nodes, _)| ground(*nodes)).collect();
    if rules.may_conflict(&grounds) {
        lines.push(
            "More than one side can confirm writes to the same key. Their versions meet when you heal the links."
                .to_owned(),
        );
    }
    lines
}

/// What a partitioned network can still do, in two short sentences. `None` while it is whole.
#[must_use]
pub fn now(frame: &StageFrame, rules: &Rules) -> Option<String> {
    let sides = &frame.sides;
    let of = sides.first()?.of;
    match rules {
        Rules::Alone { primaries, .. } if primaries.len() > 1 => {
            Some("Two servers take writes, and each says ok. Only what the new primary took will stay.".to_owned())
        }
        Rules::Alone { primaries, has_lease }
            if let Some(node) = sides
                .iter()
                .filter(|side| !side.is_quorum())
                .find_map(|side| side.nodes.intersection(*primaries).iter().next()) =>
        {
            Some(match has_lease {
                true => format!(
                    "{node} confirms writes alone until its lease is over. Then the others choose a new primary."
                ),
                false => format!("{node} goes on alone. Once the others have a new primary, both confirm writes."),
            })
        }
        Rules::Majority | Rules::Alone { .. } => Some(match sides.iter().find(|side| side.is_quorum()) {
            Some(side) => format!(
                "{} of {of} are a majority, so {} can go on. The others cannot confirm a write.",
                side.size(),
                list(side.able.iter())
            ),
            None => format!(
                "No side has a majority of the {of}, so no write can be confirmed until you heal the \
                             links."
            ),
        }),
        Rules::Writer { node: writer, copies } => {
            let at = sides.iter().position(|side| side.nodes.contains(*writer))?;
            let here = frame.nodes.iter().filter(|node| sides[at].nodes.contains(node.id) && runs(node)).count();
            let but = if here < *copies { ", and they wait for copies on the other side" } else { "" };
            Some(format!("Only {writer} takes writes{but}. The other side answers reads, perhaps with old data."))
        }
        Rules::Replicas(replication) => {
            let all_run: NodeSet = frame.nodes.iter().filter(|node| runs(node)).map(|node| node.id).collect();
            let meets = |one: NodeId, other: NodeId| {
                frame.link(one.into(), other.into()).is_some_and(|link| link.there && link.back)
            };
            let ground = |side: &Side| Ground { runs: side.nodes.intersection(all_run), meets: &meets };
            let grounds: Vec<Ground<'_>> = sides.iter().map(ground).collect();
            Some(replicas::now(replication, &grounds))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::replicas::Writer;
    use super::*;
    use crate::stage::nodes::blank;

    fn frame(looks: &[Look]) -> StageFrame {
        let node = |(at, look): (usize, &Look)| blank(NodeId::from_slot(at), *look, String::new(), String::new());
        StageFrame { nodes: looks.iter().enumerate().map(node).collect(), ..StageFrame::default() }
    }

    fn set(numbers: &[u8]) -> NodeSet {
        numbers.iter().map(|&number| NodeId(number)).collect()
    }

    fn side(numbers: &[u8]) -> (NodeSet, Vec<String>) {
        (set(numbers), Vec::new())
    }

    const F: Look = Look::Follower;

    #[test]
    fn the_leader_is_offered_in_a_minority() {
        assert_eq!(offered(&frame(&[F, F, Look::Leader, F, F])), [set(&[1, 2, 5]), set(&[3, 4])]);
        assert_eq!(offered(&frame(&[F, F, F, F, Look::Leader])), [set(&[2, 3, 4]), set(&[1, 5])]);
        assert_eq!(offered(&frame(&[F, Look::Leader, F, F])), [set(&[1, 3, 4]), set(&[2])]);
        assert_eq!(offered(&frame(&[F, F])), [set(&[2]), set(&[1])]);
        assert_eq!(offered(&frame(&[Look::Leader])), [set(&[1])]);
    }

    #[test]
    fn each_side_is_told_what_it_could_do() {
        let five = frame(&[Look::Leader, F, F, F, F]);
        let sides = [(set(&[3, 4, 5]), vec!["Bob".to_owned()]), (set(&[1, 2]), vec!["Alice".to_owned()])];
        assert_eq!(
            preview(&five, &Rules::Majority, &sides),
            [
                "n3, n4, n5 and Bob: 3 of 5, a majority, so this side goes on.",
                "n1, n2 and Alice: 2 of 5, no majority, so no write can be confirmed.",
            ]
        );
        let last = "No side has a majority, so no write can be confirmed until you heal the links.";
        assert_eq!(
            preview(&five, &Rules::Majority, &[side(&[1, 2]), side(&[3, 4]), side(&[5])]).last().map(String::as_str),
            Some(last)
        );
        assert_eq!(preview(&five, &Rules::Majority, &[side(&[1, 2, 3, 4, 5])]).len(), 1);
        let crashed = frame(&[Look::Leader, F, Look::Down, F, F]);
        let told = preview(&crashed, &Rules::Majority, &[side(&[3, 4, 5]), side(&[1, 2])]);
        assert_eq!(told[0], "n3, n4 and n5: 3 of 5, but 1 not running, so no write can be confirmed.");
        assert_eq!(told[2], last);
    }

    #[test]
    fn a_primary_that_confirms_alone_is_told_on_its_side() {
        let rules = |primaries: &[u8], has_lease| Rules::Alone { primaries: set(primaries), has_lease };
        let three = frame(&[Look::Leader, F, F]);
        let told = preview(&three, &rules(&[1], true), &[side(&[1]), side(&[2, 3])]);
        assert_eq!(told[0], "n1: 1 of 3, no majority, and yet n1 confirms writes until its lease is over.");
        let told = preview(&three, &rules(&[1, 2], false), &[side(&[1]), side(&[2, 3])]);
        assert_eq!(told[0], "n1: 1 of 3, no majority, and yet n1 confirms writes.");
        let told = preview(&three, &rules(&[1], false), &[side(&[1]), side(&[2]), side(&[3])]);
        assert_eq!(told.len(), 3, "somebody confirms: {told:?}");
    }

    #[test]
    fn what_is_parted_now_is_told_by_who_has_a_majority() {
        let side = |able: &[u8]| Side { nodes: set(able), able: set(able), reach: able.len() as u8, of: 5 };
        let now = |sides: &[Side]| now(&StageFrame { sides: sides.to_vec(), ..frame(&[F; 5]) }, &Rules::Majority);
        let told = now(&[side(&[3, 4, 5]), side(&[1, 2])]);
        assert!(told.is_some_and(|told| told.starts_with("3 of 5 are a majority, so n3, n4 and n5 can go on.")));
        let told = now(&[side(&[1, 2]), side(&[3, 4]), side(&[5])]);
        assert!(told.is_some_and(|told| told.starts_with("No side has a majority of the 5, ")));
        assert_eq!(now(&[]), None);
    }

    #[test]
    fn replicas_are_told_by_the_keys_that_a_side_can_serve() {
        let five = frame(&[Look::Replica; 5]);
        let homes =
            [((set(&[1, 2, 3]), Writer::Anybody), 1), ((set(&[3, 4, 5]), Writer::Anybody), 1)].into_iter().collect();
        let rules =
            Rules::Replicas(Replication { reads: 2, writes: 2, has_stand_ins: false, homes, silent: NodeSet::EMPTY });
        let sides = [
            (set(&[1, 2]), vec!["Alice".to_owned()]),
            (set(&[3, 4, 5]), Vec::new()),
            (NodeSet::EMPTY, vec!["Bob".into()]),
        ];
        assert_eq!(
            preview(&five, &rules, &sides),
            [
                "n1, n2 and Alice: writes and reads of 1 of 2 keys.",
                "n3, n4 and n5: writes and reads of 1 of 2 keys.",
                "Bob: no server, so no answers.",
            ]
        );
        let down = frame(&[Look::Replica, Look::Down, Look::Replica, Look::Replica, Look::Replica]);
        assert_eq!(preview(&down, &rules, &sides)[0], "n1, n2 and Alice: no writes and no reads.");
        let Rules::Replicas(strict) = rules else { return };
        let loose = Rules::Replicas(Replication { has_stand_ins: true, ..strict });
        let told = preview(&five, &loose, &sides);
        assert_eq!(told[0], "n1, n2 and Alice: writes and reads of every key, with stand-ins.");
        assert!(told[3].starts_with("More than one side can confirm writes to the same key"));
    }
}
