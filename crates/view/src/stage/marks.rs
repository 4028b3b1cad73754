//! The marks that tell nodes and links apart on the stage: the pill above a node, the weight of a link, and the places
//! of the hints that teach the gestures.

use netsplit_sim::base::{NodeId, NodeSet, SimTime};

use crate::facts::{ClockSkew, DisplayRole, ReplicaKeyState};
use crate::layout::{Layout, NodeLayout, Point};
use crate::stage::{LinkFrame, LinkState, NodeFrame, StageFrame};
use crate::text::describe::{capitalize, list};

/// What sets a node apart. Followers and ordinary replicas have no such mark.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RoleMark {
    Leader,
    /// A primary, even one that has been replaced, as long as it can acknowledge writes.
    Primary,
    /// A primary that has been replaced, and knows that it has no lease.
    Fenced,
    /// A leader that has been superseded and can't commit anything.
    Zombie,
    /// It accepts all writes to the key on the stage.
    Owner,
    /// It has just stepped down.
    Follower,
    PreCandidate,
    Candidate,
    Learner,
    Arbiter,
    Storage,
    Down,
    /// It starts late, and hasn't run yet.
    NotStarted,
    Paused,
    Removed,
    /// It has been started, but has never been a member.
    Spare,
    Slow,
    /// It holds writes for replicas that it couldn't reach.
    Hint,
    /// It holds a tombstone for the key on the stage.
    Tombstone,
    /// Its value of a second key, on which the replicas disagree.
    OtherKey,
    /// The version vectors of its siblings.
    Vectors,
    /// Its clock is wrong.
    Skewed,
    /// Its family has a name of its own for it, such as "Head".
    Named,
}

impl RoleMark {
    /// Its name, the name of its icon if it has one, and the CSS classes of its pill.
    #[must_use]
    pub fn look(self) -> (&'static str, &'static str, &'static str) {
        match self {
            Self::Leader => ("Leader", "crown", "role"),
            Self::Primary => ("Primary", "crown", "role"),
            Self::Owner => ("Owner", "crown", "role"),
            Self::Fenced => ("Fenced", "cross", "role minor"),
            Self::Zombie => ("Zombie leader", "ghost", "role zombie"),
            Self::Follower => ("Follower", "", "role minor"),
            Self::PreCandidate => ("Pre-candidate", "up", "role minor"),
            Self::Candidate => ("Candidate", "up", "role minor"),
            Self::Learner => ("Learner", "", "role minor"),
            Self::Arbiter => ("Arbiter", "", "role minor"),
            Self::Storage => ("Storage", "", "role minor"),
            Self::Down => ("Down", "cross", "role fault"),
            Self::NotStarted => ("Not started", "", "role minor"),
            Self::Paused => ("Paused", "pause", "role minor"),
            Self::Removed => ("Removed", "", "role minor"),
            Self::Spare => ("Not a member", "", "role minor"),
            Self::Slow => ("Slow", "", "role minor"),
            Self::Hint => ("Hint", "", "role minor"),
            Self::Tombstone => ("Tombstone", "", "role minor"),
            Self::Skewed => ("", "clock", "role minor"),
            Self::Named | Self::OtherKey | Self::Vectors => ("", "", "role minor"),
        }
    }
}

/// The pill above a node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RolePill {
    pub node: NodeId,
    pub mark: RoleMark,
    pub name: String,
    /// What follows the name: "term 2", "paused", "clock +500 ms".
    pub detail: String,
    /// Whether the detail is the node's term or epoch.
    pub names_term: bool,
    /// Whether the detail is about its lease.
    pub names_lease: bool,
}

/// What stands above a node. `None` for an ordinary follower or replica.
fn role_mark(frame: &StageFrame, node: &NodeFrame, has_primary: bool) -> Option<RoleMark> {
    Some(match node.role {
        DisplayRole::Down if node.awaits_start => RoleMark::NotStarted,
        DisplayRole::Down => RoleMark::Down,
        DisplayRole::StaleLeader if frame.mechanisms.is_fenced(node.id) => RoleMark::Fenced,
        DisplayRole::StaleLeader if !frame.mechanisms.keeps_crown(node.id) => RoleMark::Zombie,
        DisplayRole::Leader | DisplayRole::StaleLeader if has_primary => RoleMark::Primary,
        DisplayRole::Leader | DisplayRole::StaleLeader => RoleMark::Leader,
        _ if frame.mechanisms.step_down.as_ref().is_some_and(|it| it.node == node.id) => RoleMark::Follower,
        _ if node.is_paused => RoleMark::Paused,
        DisplayRole::Storage => RoleMark::Storage,
        _ if node.is_removed && node.term == Some(0) => RoleMark::Spare,
        _ if node.is_removed => RoleMark::Removed,
        DisplayRole::Candidate if node.is_pre_candidate() => RoleMark::PreCandidate,
        DisplayRole::Candidate => RoleMark::Candidate,
        DisplayRole::Learner => RoleMark::Learner,
        DisplayRole::Arbiter => RoleMark::Arbiter,
        _ if node.is_slow => RoleMark::Slow,
        _ if node.key_state.as_ref().is_some_and(|it| it.is_owner) => RoleMark::Owner,
        _ if node.has_named_role && frame.diagram.is_none() => RoleMark::Named,
        _ if node.clock_skew.and_then(ClockSkew::label).is_some() => RoleMark::Skewed,
        _ if node.key_state.as_ref().is_some_and(|it| !it.hints_for.is_empty()) => RoleMark::Hint,
        _ if node.key_state.as_ref().is_some_and(ReplicaKeyState::is_deleted) => RoleMark::Tombstone,
        _ if detailed_state(frame, node).is_some_and(|it| it.disputed_other.is_some()) => RoleMark::OtherKey,
        _ if detailed_state(frame, node).and_then(ReplicaKeyState::version_vectors).is_some() => RoleMark::Vectors,
        DisplayRole::Follower | DisplayRole::Replica | DisplayRole::Unknown => return None,
    })
}

/// A replica's state, if its pill may show details of it. Those of a shared counter would change with every add, and a larger
/// cluster has no room for them.
fn detailed_state<'a>(frame: &StageFrame, node: &'a NodeFrame) -> Option<&'a ReplicaKeyState> {
    node.key_state.as_ref().filter(|_| !frame.has_counter && frame.nodes.len() <= FEW_NODES)
}

/// The pills above the nodes. Terms appear once they matter, or if a lesson `asks_for_terms`. A primary in a
/// minority shows how much of its lease is left at the time `now`.
#[must_use]
pub fn role_pills(frame: &StageFrame, has_primary: bool, asks_for_terms: bool, now: SimTime) -> Vec<RolePill> {
    let terms_matter = !frame.sides.is_empty()
        || !frame.mechanisms.tallies.is_empty()
        || frame.nodes.iter().any(|node| node.term > Some(1));
    // Two primaries look alike without their epochs.
    let shows_terms = asks_for_terms || terms_matter && (has_primary || !frame.has_counter);
    let pill = |node: &NodeFrame| {
        let clock = node.clock_skew.and_then(ClockSkew::label);
        let mark = role_mark(frame, node, has_primary)?;
        let has_term = matches!(mark, RoleMark::Leader | RoleMark::Primary | RoleMark::Fenced | RoleMark::Zombie)
            || matches!(mark, RoleMark::PreCandidate | RoleMark::Candidate);
        let term = node.term.filter(|_| has_term && shows_terms);
        let is_in_minority =
            frame.sides.iter().any(|side| side.nodes.contains(node.id) && side.total_voters > 0 && !side.has_quorum());
        let lease_end = node
            .lease_end
            .filter(|end| (is_in_minority || has_primary && *end == SimTime::ZERO) && node.role == DisplayRole::Leader);
        let is_busy = has_term && (node.is_paused || node.is_slow);
        let names_term = term.is_some() && clock.is_none() && lease_end.is_none() && !is_busy;
        let names_lease = lease_end.is_some() && clock.is_none() && !is_busy;
        // The pill has room for one detail.
        let detail = match term {
            _ if mark == RoleMark::Removed && node.is_removal_pending => "if committed".to_owned(),
            _ if mark == RoleMark::Removed && node.is_unaware_of_removal => "unaware".to_owned(),
            _ if let Some(state) = node.key_state.as_ref().filter(|_| mark == RoleMark::Hint) => {
                format!("for {}", list(state.hints_for.iter()))
            }
            _ if has_term && node.is_paused => "paused".to_owned(),
            _ if has_term && node.is_slow => "slow".to_owned(),
            _ if let Some(end) = lease_end.filter(|_| clock.is_none()) => {
                match end.0.saturating_sub(now.0).div_ceil(100_000) {
                    0 => "no lease".to_owned(),
                    tenths => format!("lease {}.{} s", tenths / 10, tenths % 10),
                }
            }
            // It may return to its old epoch if it isn't elected.
            Some(term) if clock.is_none() && has_primary && mark == RoleMark::Candidate => format!("for epoch {term}"),
            Some(term) if clock.is_none() => {
                format!("{} {term}", if has_primary { "epoch" } else { frame.terms.election.term_name() })
            }
            _ => clock.unwrap_or_default(),
        };
        let is_named = node.has_named_role
            && matches!(
                mark,
                RoleMark::Named | RoleMark::Candidate | RoleMark::Leader | RoleMark::Zombie | RoleMark::Fenced
            );
        let name = match mark {
            RoleMark::OtherKey => node.key_state.as_ref()?.disputed_other.clone()?,
            RoleMark::Vectors => node.key_state.as_ref()?.version_vectors()?,
            _ if is_named => capitalize(&node.role_label),
            _ => mark.look().0.to_owned(),
        };
        Some(RolePill { node: node.id, mark, name, detail: frame.terms.reword(&detail), names_term, names_lease })
    };
    frame.nodes.iter().filter_map(pill).collect()
}

/// How strongly a link is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LinkWeight {
    /// It carries a leader's traffic, belongs to the selected node, or is one of only a few.
    Strong,
    Idle,
    /// It is idle, and one of so many that they would hide everything else.
    Faded,
    /// The protocol never uses it, or one of its nodes has left the cluster.
    Unused,
}

/// Up to this many connected nodes without a leader have all their links drawn strongly.
const FEW_NODES: usize = 4;
/// From this many connected nodes, idle links fade.
const MANY_NODES: usize = 7;

/// The weight of the link between two nodes.
#[must_use]
pub fn link_weight(frame: &StageFrame, from: NodeId, to: NodeId, selected: Option<NodeId>) -> LinkWeight {
    let ends = NodeSet::EMPTY.with(from).with(to);
    let any_end = |is_so: fn(&NodeFrame) -> bool| frame.nodes.iter().any(|node| ends.contains(node.id) && is_so(node));
    let side = frame.sides.iter().find(|side| side.nodes.contains(from));
    let connected = side.map_or(frame.nodes.len(), |side| side.nodes.len());
    let is_cut = |link: &LinkFrame| matches!(link.state, LinkState::Cut | LinkState::OneWay);
    match () {
        // A node outside the cluster can be all that joins two groups, so its links must show once others are cut.
        () if any_end(|node| node.is_removed) && frame.has_counter && frame.links.iter().any(is_cut) => {
            LinkWeight::Idle
        }
        () if any_end(|node| node.is_removed) => LinkWeight::Unused,
        () if frame.mechanisms.step_down.is_some() => LinkWeight::Faded,
        () if selected.is_some_and(|node| ends.contains(node)) => LinkWeight::Strong,
        () if frame.lock.as_ref().is_some_and(|lock| !lock.nodes_communicate(from, to)) => LinkWeight::Unused,
        () if any_end(|node| matches!(node.role, DisplayRole::Leader | DisplayRole::StaleLeader)) => LinkWeight::Strong,
        () if connected <= FEW_NODES && any_end(|node| node.role == DisplayRole::Replica) => LinkWeight::Strong,
        () if connected <= FEW_NODES && frame.map.is_some() => LinkWeight::Strong,
        () if connected >= MANY_NODES => LinkWeight::Faded,
        () => LinkWeight::Idle,
    }
}

/// The stroke that the hint suggests: its start, the control point of its curve, and its end. It runs down the stage, or
/// across an upright one, and cuts off the largest minority that it can.
#[must_use]
pub fn suggested_stroke(layout: &Layout) -> Option<[Point; 3]> {
    let (nodes, turn) = (&layout.nodes, |at: Point| if layout.is_upright { Point::new(at.y, at.x) } else { at });
    let across = || nodes.iter().map(|node| turn(node.centre).x);
    let lane_right_of = |node: &NodeLayout| {
        let x = turn(node.centre).x;
        let next = across().filter(|other| *other > x + 1.0).reduce(f32::min)?;
        let left = across().filter(|other| *other <= x + 1.0).count();
        (next - x > 2.0 * node.ring_radius() + 16.0).then_some((left, x.midpoint(next)))
    };
    let minority = (nodes.len().saturating_sub(1) / 2).max(1);
    let (_, x) = nodes.iter().filter_map(lane_right_of).min_by_key(|(left, _)| left.abs_diff(minority))?;
    let (top, bottom) = match () {
        () if layout.is_upright => (20.0, layout.size.width - 20.0),
        () if layout.is_tall => (20.0, lowest_node(layout)?.centre.y + 12.0),
        () => (50.0, layout.size.height - 40.0),
    };
    Some([Point::new(x - 8.0, top), Point::new(x + 20.0, top.midpoint(bottom)), Point::new(x - 5.0, bottom)].map(turn))
}

/// The node nearest to the bottom of the stage.
#[must_use]
pub fn lowest_node(layout: &Layout) -> Option<&NodeLayout> {
    layout.nodes.iter().max_by_key(|node| node.centre.y as i32)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::facts::RivalryKind;
    use crate::stage::network_edits::tests::playground;
    use crate::stage::nodes::blank_frame;

    fn cluster(nodes: &[(DisplayRole, u64)]) -> StageFrame {
        let node = |(slot, (role, term)): (usize, &(DisplayRole, u64))| NodeFrame {
            term: Some(*term),
            ..blank_frame(NodeId::from_slot(slot), *role, String::new(), String::new())
        };
        StageFrame { nodes: nodes.iter().enumerate().map(node).collect(), ..StageFrame::default() }
    }

    fn pills(frame: &StageFrame, has_primary: bool) -> Vec<String> {
        let words = |pill: RolePill| format!("{} {} {}", pill.node, pill.mark.look().0, pill.detail).trim().to_owned();
        role_pills(frame, has_primary, false, SimTime::ZERO).into_iter().map(words).collect()
    }

    #[test]
    fn the_first_leader_needs_no_term() {
        assert_eq!(pills(&playground(&[]).0, false), ["n1 Leader"]);
    }

    #[test]
    fn a_superseded_leader_is_a_zombie_but_a_replaced_primary_keeps_its_crown() {
        let mut frame = cluster(&[(DisplayRole::StaleLeader, 1), (DisplayRole::Follower, 1), (DisplayRole::Leader, 2)]);
        assert_eq!(pills(&frame, false), ["n1 Zombie leader term 1", "n3 Leader term 2"]);
        frame.mechanisms.superseded = vec![(NodeId(1), RivalryKind::TwoPrimaries)];
        assert_eq!(pills(&frame, true), ["n1 Primary epoch 1", "n3 Primary epoch 2"]);
    }

    #[test]
    fn a_paused_leader_keeps_its_role_and_a_removed_node_loses_its_links() {
        let mut frame = cluster(&[(DisplayRole::Leader, 1), (DisplayRole::Follower, 1), (DisplayRole::Candidate, 1)]);
        (frame.nodes[0].is_paused, frame.nodes[1].is_paused, frame.nodes[2].is_removed) = (true, true, true);
        assert_eq!(pills(&frame, false), ["n1 Leader paused", "n2 Paused", "n3 Removed"]);
        assert_eq!(link_weight(&frame, NodeId(1), NodeId(3), Some(NodeId(3))), LinkWeight::Unused, "even if selected");
        frame.nodes[2].term = Some(0);
        assert_eq!(pills(&frame, false)[2], "n3 Not a member");
    }

    #[test]
    fn idle_links_fade_from_seven_nodes_unless_their_node_is_selected() {
        let weight = |count: usize, from: u8, selected: Option<u8>| {
            let mut frame = cluster(&vec![(DisplayRole::Follower, 1); count]);
            frame.nodes[0].role = DisplayRole::Leader;
            link_weight(&frame, NodeId(from), NodeId(3), selected.map(NodeId))
        };
        assert_eq!([weight(6, 1, None), weight(6, 2, None)], [LinkWeight::Strong, LinkWeight::Idle]);
        assert_eq!([weight(7, 1, None), weight(7, 2, None)], [LinkWeight::Strong, LinkWeight::Faded]);
        assert_eq!(weight(7, 2, Some(3)), LinkWeight::Strong);
    }
}
