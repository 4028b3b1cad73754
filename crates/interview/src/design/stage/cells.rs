//! Many shards at a glance: a small tile for each, with a dot for each node.

use netsplit_load::Sample;
use netsplit_load_view::load::drawing::{Area, Drawing, circle, cross, rectangle};

use super::Picture;
use super::store::is_torn;

/// The space between the tiles of neighbouring shards, in pixels.
const GAP: f64 = 4.0;

/// Draws all shards as a grid of small tiles, at most `width` pixels wide. A shard with a cut link between its running
/// nodes is crossed out; any other shows up to three dots for its nodes.
pub(in crate::design) fn cells(sample: &Sample, width: f64) -> Picture {
    let count = sample.shards.len();
    let columns = count.min(10);
    let pitch = ((width + GAP) / columns as f64).min(76.0);
    let height = if count > columns { (pitch - GAP).min(28.0) } else { 64.0 };
    let [mut healthy, mut torn, mut nodes, mut crosses]: [String; 4] = Default::default();
    for (at, shard) in sample.shards.iter().enumerate() {
        let tile = Area::new(
            0.5 + pitch * (at % columns) as f64,
            0.5 + (height + GAP) * (at / columns) as f64,
            pitch - GAP - 1.0,
            height,
        );
        let (centre, reach) = ((tile.x + tile.width / 2.0, tile.middle()), tile.width.min(height) / 5.0);
        if is_torn(shard) {
            torn += &rectangle(tile, 6.0);
            crosses += &cross(centre, reach);
        } else {
            healthy += &rectangle(tile, 6.0);
            let places = [(-1.1, 0.0), (0.9, -1.0), (0.9, 1.0)].into_iter().take(shard.nodes.len());
            nodes.extend(places.map(|(dx, dy)| circle((centre.0 + dx * reach, centre.1 + dy * reach), reach * 0.65)));
        }
    }
    let mut drawing = Drawing::default();
    for (class, data) in [("sheet", healthy), ("torn", torn), ("mark-calm", nodes), ("cross", crosses)] {
        drawing.path(class, data);
    }
    Picture {
        drawing,
        size: (pitch * columns as f64 - GAP, (height + GAP) * count.div_ceil(columns) as f64 - GAP + 1.0),
    }
}
