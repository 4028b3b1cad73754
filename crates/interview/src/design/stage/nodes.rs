//! The nodes of one shard, each with what it holds, and the links between them.

use std::f64::consts::TAU;

use netsplit_load::ShardSample;
use netsplit_load_view::load::drawing::{Drawing, Point, circle, distance, line, toward};
use netsplit_sim::protocol::Role;

use super::Picture;

/// The size and layout in which a shard's nodes are drawn.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Size {
    /// This many pixels wide, with a label for each node.
    Large(f64),
    /// 196 pixels wide, without labels.
    Medium,
    /// A compact triangle of up to three nodes. More are drawn as in `Row`.
    Small,
    /// Small nodes in a single horizontal line.
    Row,
    /// The same with larger nodes, which have room for a count in thousands.
    WideRow,
}

/// The centre and radius of the circle that stands for a node, in pixels.
type Disc = (Point, f64);

/// Lays out `count` nodes, and returns the picture's width and height in pixels, and each node's circle.
fn place(count: usize, size: Size) -> ((f64, f64), Vec<Disc>) {
    let around = |(x, y): Point, reach: Point, radius: f64| {
        let angle = |at: usize| TAU * at as f64 / count as f64;
        (0..count)
            .map(|at| ((x - reach.0 * libm::cos(angle(at)), y - reach.1 * libm::sin(angle(at))), radius))
            .collect()
    };
    let first = |discs: [Disc; 3]| discs[..count].to_vec();
    match (size, count) {
        (Size::Large(width @ 380.0..), ..=3) => {
            let discs = [((width * 0.18, 66.0), 36.0), ((width / 2.0, 148.0), 36.0), ((width * 0.82, 66.0), 36.0)];
            ((width, if count == 1 { 130.0 } else { 210.0 }), first(discs))
        }
        (Size::Large(width), ..=3) => {
            let (radius, edge) = if width < 260.0 { (20.0, 36.0) } else { (26.0, width * 0.17) };
            let discs = [((edge, 42.0), radius), ((width / 2.0, 84.0), radius), ((width - edge, 42.0), radius)];
            ((width, if count == 1 { 92.0 } else { 130.0 }), first(discs))
        }
        (Size::Large(width), _) => ((width, 164.0), around((width / 2.0, 84.0), (width / 2.0 - 50.0, 38.0), 18.0)),
        (Size::Medium, ..=3) => {
            ((196.0, 74.0), first([((38.0, 44.0), 20.0), ((106.0, 27.0), 14.0), ((160.0, 57.0), 14.0)]))
        }
        (Size::Medium, _) => ((196.0, 74.0), around((98.0, 44.0), (72.0, 19.0), 11.0)),
        (Size::Small, ..=3) => {
            ((92.0, 72.0), first([((27.0, 41.0), 16.0), ((73.0, 17.0), 11.0), ((73.0, 55.0), 11.0)]))
        }
        (Size::WideRow, _) => {
            ((46.0 * count as f64 + 6.0, 52.0), (0..count).map(|at| ((26.0 + 46.0 * at as f64, 32.0), 18.0)).collect())
        }
        _ => {
            ((32.0 * count as f64 + 6.0, 46.0), (0..count).map(|at| ((20.0 + 32.0 * at as f64, 30.0), 11.0)).collect())
        }
    }
}

/// Draws the network links between a shard's nodes, with a cut link as two stubs. With `only_neighbours`, it joins only
/// adjacent nodes, and leaves out cut links.
fn links(drawing: &mut Drawing, shard: &ShardSample, discs: &[Disc], only_neighbours: bool) {
    let (mut whole, mut idle, mut stubs) = (String::new(), String::new(), String::new());
    for (one, other) in (0..discs.len()).flat_map(|other| (0..other).map(move |one| (one, other))) {
        let ((from, near), (to, far)) = (discs[one], discs[other]);
        let (start, end) = (toward(from, to, near + 3.0), toward(to, from, far + 3.0));
        let leads = [one, other].iter().any(|slot| shard.nodes[*slot].role == Some(Role::Leader));
        if other - one > 1 && (only_neighbours || discs.len() > 3 && !leads) {
            continue;
        }
        if shard.nodes[one].cut_links >> (other + 1) & 1 == 0 {
            *if leads { &mut whole } else { &mut idle } += &line(&[start, end]);
        } else if !only_neighbours {
            let length = (distance(start, end) / 3.0).min(40.0);
            for (root, tip) in [(start, toward(start, end, length)), (end, toward(end, start, length))] {
                idle += &line(&[root, tip]);
                stubs += &circle(tip, 2.0 + length / 16.0);
            }
        }
    }
    drawing.path("wire", whole);
    drawing.path("wire idle", idle);
    drawing.path("mark-failing", stubs);
}

/// Draws a shard's nodes and links, with a crown on each leader. A node shows its entry in `values`, or else its name;
/// at the large size, `label` gives its caption from its index.
pub(super) fn draw(
    shard: &ShardSample,
    values: &[Option<String>],
    size: Size,
    label: impl Fn(usize) -> String,
) -> Picture {
    let (mut drawing, (extent, discs)) = (Drawing::default(), place(shard.nodes.len(), size));
    links(&mut drawing, shard, &discs, discs.iter().all(|disc| disc.0.1 == discs[0].0.1));
    for (slot, (node, &((x, y), radius))) in shard.nodes.iter().zip(&discs).enumerate() {
        let (name, leads) = (format!("n{}", slot + 1), node.role == Some(Role::Leader));
        let text = values[slot].clone().unwrap_or_else(|| name.clone());
        let (class, drop) = match 2.0 * radius / text.len().max(2) as f64 {
            _ if node.role.is_none() => ("mute centre", 4.0),
            19.0.. => ("on-disc large", 6.5),
            12.5.. => ("on-disc title", 5.0),
            _ => ("on-disc label", 4.0),
        };
        drawing.path(if node.role.is_some() { "disc" } else { "disc down" }, circle((x, y), radius));
        drawing.text(class, (x, y + drop), text.clone());
        if leads {
            drawing.crown((x, y - radius - 4.0));
        }
        if let (Size::Large(_), label) = (size, label(slot))
            && label != text
        {
            let is_above = discs.len() > 3 && y < 70.0;
            let y = if is_above { y - radius - if leads { 16.0 } else { 7.0 } } else { y + radius + 17.0 };
            drawing.text("mute centre", (x, y), label);
        }
    }
    Picture { drawing, size: extent }
}
