//! A shard's nodes and links. The node that the router talks to is in front, on the left.

use netsplit_load::NodeSample;
use netsplit_sim::protocol::Role;

use crate::load::drawing::{Area, Drawing, Point, circle, crown, distance, line, rectangle, toward};
use crate::load::shard::ShardState;

/// A node's centre and radius.
pub(super) type Disc = (Point, f64);

/// The radius in pixels from which a node's disc has room for a number above its name.
const LARGE: f64 = 26.0;

/// The centre and radius of each node, in node order. The node that the router talks to gets `front`; two others sit in
/// opposite corners of `behind`, and more form a column there, shrunk from `radius` to fit.
pub(super) fn place(shard: &ShardState, front: Disc, behind: Area, radius: f64) -> Vec<Disc> {
    let count = shard.sample.nodes.len() - 1;
    let radius = if count > 2 { radius.min(behind.height / count as f64 / 2.0 - 1.0).max(1.5) } else { radius };
    let follower = |at: usize| {
        let along = if count == 1 { 0.5 } else { at as f64 / (count - 1) as f64 };
        let x = if count == 2 && at == 0 { behind.x + radius } else { behind.right() - radius };
        ((x, behind.y + radius + (behind.height - 2.0 * radius) * along), radius)
    };
    let mut discs: Vec<Disc> = (0..count).map(follower).collect();
    discs.insert(shard.sample.contact.slot(), front);
    discs
}

/// The links to draw, as the indexes of both nodes and whether the link is cut. They join the router's contact node to
/// every other node, and each of those to its neighbours.
pub(super) fn links(shard: &ShardState) -> Vec<(usize, usize, bool)> {
    let (nodes, front) = (&shard.sample.nodes, shard.sample.contact.slot());
    let followers: Vec<usize> = (0..nodes.len()).filter(|slot| *slot != front).collect();
    let pairs = followers.iter().map(|slot| (front, *slot)).chain(followers.windows(2).map(|pair| (pair[0], pair[1])));
    pairs.map(|(one, other)| (one, other, nodes[one].cut_links >> (other + 1) & 1 == 1)).collect()
}

/// The left and right edges of the jagged vertical tear that depicts a partition. They run down `area`, `gap` pixels
/// apart and centred on `x`.
pub(super) fn tear(x: f64, area: Area, gap: f64) -> [Vec<Point>; 2] {
    let steps = (area.height / 13.0) as usize;
    let edge = |shift: f64| {
        let point = |at: usize| {
            (x + shift + gap * [0.2, -0.25, 0.3, -0.1][at % 4], area.y + area.height * at as f64 / steps as f64)
        };
        (0..=steps).map(point).collect()
    };
    [edge(-gap / 2.0), edge(gap / 2.0)]
}

/// Draws a shard's nodes and links: the node that the router talks to at `front`, and the others in `behind`. A
/// partition between them is drawn as a tear across the background area `sheet`.
pub(super) fn draw(drawing: &mut Drawing, shard: &ShardState, front: Disc, behind: Area, radius: f64, sheet: Area) {
    let discs = place(shard, front, behind, radius);
    let (mut whole, mut idle, mut stubs) = (String::new(), String::new(), String::new());
    let tear_x = (front.0.0 + front.1).midpoint(behind.x);
    if shard.is_torn() {
        let [left, right] = tear(tear_x, sheet.grown(0.6), 14.0);
        let outline: Vec<Point> = left.iter().chain(right.iter().rev()).copied().collect();
        drawing.path("gap", line(&outline));
        drawing.path("grid", line(&left) + &line(&right));
    }
    for (one, other, is_cut) in links(shard) {
        let ((from, near), (to, far)) = (discs[one], discs[other]);
        let (start, end) = (toward(from, to, near + 3.0), toward(to, from, far + 3.0));
        if distance(from, to) < near + far + 8.0 {
            continue;
        }
        if is_cut {
            let length = (distance(start, end) / 4.0).min(16.0);
            for (root, tip) in [(start, toward(start, end, length)), (end, toward(end, start, length))] {
                idle += &line(&[root, tip]);
                stubs += &circle(tip, 2.5);
            }
        } else {
            let leads = [one, other].iter().any(|slot| shard.sample.nodes[*slot].role == Some(Role::Leader));
            *if leads { &mut whole } else { &mut idle } += &line(&[start, end]);
        }
    }
    drawing.path("wire", whole);
    drawing.path("wire idle", idle);
    drawing.path("stub", stubs);
    for (slot, disc) in discs.into_iter().enumerate() {
        draw_node(drawing, &shard.sample.nodes[slot], slot, disc);
    }
}

/// Draws the node with index `slot` as a disc, with a badge if it leads. As far as there is room, it shows the node's
/// name and how many log entries it has applied.
pub(super) fn draw_node(drawing: &mut Drawing, node: &NodeSample, slot: usize, ((x, y), radius): Disc) {
    let (name, is_down) = (format!("n{}", slot + 1), node.role.is_none());
    drawing.path(
        if is_down {
            "disc down"
        } else if radius >= LARGE {
            "disc large"
        } else {
            "disc"
        },
        circle((x, y), radius),
    );
    if radius >= LARGE && !is_down && node.role != Some(Role::Replica) {
        let digits = node.applied.to_string();
        let class = match 2.0 * radius / digits.len().max(3) as f64 {
            22.0.. => "on-disc huge",
            18.0.. => "on-disc big",
            13.0.. => "on-disc title",
            _ => "on-disc label",
        };
        drawing.text(class, (x, y + 3.0), digits);
        drawing.text("on-disc", (x, y + 6.0 + radius * 0.45), name);
    } else if radius >= 11.0 {
        drawing.text(if is_down { "mute centre" } else { "on-disc label" }, (x, y + 4.0), name);
    }
    if node.role != Some(Role::Leader) {
        return;
    }
    if radius >= LARGE {
        let pill = Area::new(x - 41.0, y - radius - 18.0, 82.0, 22.0);
        drawing.path("ink", rectangle(pill, 11.0));
        drawing.path("on-ink", crown((pill.x + 15.0, pill.middle())));
        drawing.text("on-ink label centre", (x + 9.0, pill.middle() + 4.0), "Leader");
    } else {
        drawing.crown((x, y - radius - 4.0));
    }
}
