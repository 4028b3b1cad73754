//! Places the lanes and the bars.

use super::Scene;
use super::framing::BARS_MAX;
use super::strip;
use super::svg::{Hue, Rect};
use crate::timeline::{Axis, Bar, Outcome};

/// Below this width, a lane's name is above it instead of beside it.
const NARROW: f64 = 560.0;

/// The most points of an order that get numbers.
const NUMBERED_MAX: usize = 24;

const STRIP_HEIGHT: f64 = 28.0;

/// Where the axis begins and ends in a picture of this width.
pub(super) fn plot(width: f64, is_preview: bool) -> (f64, f64) {
    match () {
        () if is_preview => (10.0, width - 10.0),
        () if width < NARROW => (8.0, width - 8.0),
        () => (100.0, width - 24.0),
    }
}

pub(super) fn font_size(width: f64, is_preview: bool) -> f64 {
    match () {
        () if is_preview => 12.0,
        () if width < NARROW => 13.0,
        () => 15.0,
    }
}

pub(super) struct PlacedBar {
    pub(super) index: usize,
    pub(super) bar: Bar,
    pub(super) rect: Rect,
    /// Whether it runs off the right edge, because it may take effect at any later time.
    pub(super) is_endless: bool,
}

pub(super) struct Layout<'s> {
    scene: &'s Scene<'s>,
    pub(super) size: (f64, f64),
    pub(super) plot: (f64, f64),
    pub(super) is_narrow: bool,
    pub(super) font: f64,
    /// Each lane's client and height. A client whose operations overlap has several.
    pub(super) lanes: Vec<(u32, f64)>,
    /// The distance between lanes.
    pub(super) pitch: f64,
    pub(super) bars: Vec<PlacedBar>,
    /// How many more bars are in view than are drawn.
    pub(super) omitted: usize,
    pub(super) numbered: Vec<usize>,
    /// The top and the bottom of the strip of values.
    pub(super) strip: (f64, f64),
    pub(super) axis: f64,
}

impl<'s> Layout<'s> {
    pub(super) fn new(scene: &'s Scene) -> Self {
        let (room, is_preview) = (plot(scene.size.0, scene.is_preview), scene.is_preview);
        let extra = (scene.framing.width_min - (room.1 - room.0)).max(0.0);
        let mut indexes = in_view(scene);
        let omitted = indexes.len().saturating_sub(BARS_MAX);
        indexes.truncate(BARS_MAX);
        let order = scene.finding.and_then(|it| it.order.as_ref()).filter(|_| !is_preview);
        let mut layout = Self {
            scene,
            size: (scene.size.0 + extra, scene.size.1),
            plot: (room.0, room.1 + extra),
            is_narrow: scene.size.0 < NARROW,
            font: font_size(scene.size.0, is_preview),
            lanes: Vec::new(),
            pitch: 0.0,
            bars: Vec::new(),
            omitted,
            numbered: order.map(|it| it.sorted(&indexes)).unwrap_or_default(),
            strip: (0.0, 0.0),
            axis: 0.0,
        };
        if let Some(order) = order.filter(|it| it.is_in_time && scene.framing.bars.is_none()) {
            let (from, to) = scene.framing.scale.span();
            layout.numbered.retain(|bar| order.points[*bar].is_some_and(|(_, moment)| (from..=to).contains(&moment)));
        }
        if layout.numbered.len() > NUMBERED_MAX {
            layout.numbered.clear();
        }
        layout.bars = indexes.into_iter().map(|index| layout.horizontally(index)).collect();
        layout.stack();
        layout
    }

    pub(super) fn x(&self, moment: f64) -> f64 {
        self.plot.0 + self.scene.framing.scale.share(moment).clamp(0.0, 1.0) * (self.plot.1 - self.plot.0)
    }

    pub(super) fn bar(&self, index: usize) -> Option<&PlacedBar> {
        self.bars.iter().find(|it| it.index == index)
    }

    pub(super) fn hue(&self, is_value: impl Fn(u32) -> bool) -> Hue {
        let place = self.scene.framing.coloured.iter().position(|value| is_value(*value));
        place.and_then(|at| Hue::DISTINCT.get(at).copied()).unwrap_or(Hue::CALM)
    }

    /// Where a bar takes effect in a valid order that respects real time.
    pub(super) fn point(&self, index: usize) -> Option<f64> {
        let order = self.scene.finding?.order.as_ref().filter(|it| it.is_in_time)?;
        order.points[index].map(|(_, moment)| self.x(moment))
    }

    fn horizontally(&self, index: usize) -> PlacedBar {
        let bar = self.scene.timeline.bar(index, self.scene.edits);
        let is_endless =
            bar.outcome == Outcome::Unknown && (self.scene.framing.bars.is_some() || bar.end - bar.start < 1e-7);
        let left = self.x(bar.start);
        let right = if is_endless {
            self.plot.1
        } else {
            self.x(bar.end).max(self.point(index).unwrap_or(left)).max(left + 3.0)
        };
        PlacedBar { index, bar, rect: Rect { left, right, top: 0.0, bottom: 0.0 }, is_endless }
    }

    /// Gives each bar the first lane of its client in which there is room, and spreads the lanes over the height.
    fn stack(&mut self) {
        let scene = self.scene;
        let mut lanes: Vec<(u32, Vec<usize>)> = Vec::new();
        // In the original order, so that an edit doesn't move a lane.
        let mut places = Vec::from_iter(0..self.bars.len());
        places.sort_by_key(|at| {
            (scene.framing.bars.as_ref().map_or(self.bars[*at].bar.client, |_| 0), self.bars[*at].index)
        });
        for at in places {
            let PlacedBar { bar, is_endless, .. } = self.bars[at];
            let is_clear = |other: &usize| {
                let other = &self.bars[*other];
                !other.is_endless && other.bar.end <= bar.start + 1e-6
                    || !is_endless && bar.end <= other.bar.start + 1e-6
            };
            match lanes.iter().position(|(client, taken)| *client == bar.client && taken.iter().all(is_clear)) {
                Some(lane) => lanes[lane].1.push(at),
                None => {
                    let after = lanes.iter().rposition(|(client, _)| *client == bar.client);
                    lanes.insert(after.map_or(lanes.len(), |lane| lane + 1), (bar.client, vec![at]));
                }
            }
        }
        if scene.timeline.axis == Axis::None || scene.is_preview {
            lanes.sort_by_key(|(client, _)| *client);
        }
        let has_axis = scene.timeline.axis != Axis::None && (!scene.is_preview || scene.size.1 > 140.0);
        let below = match (scene.is_preview, strip::is_possible(scene)) {
            (true, _) => 6.0,
            (false, true) => 142.0,
            (false, false) => 60.0,
        };
        let above = match (scene.is_preview, has_axis) {
            (true, true) => 44.0,
            (true, false) => 6.0,
            (false, _) => {
                if self.is_narrow {
                    8.0
                } else {
                    14.0
                }
            }
        };
        let has_arrows = scene.finding.is_some_and(|it| !it.steps.is_empty()) || !scene.edits.is_empty();
        let (least, most) = match (scene.is_preview, has_arrows && scene.framing.bars.is_some()) {
            (true, _) => (24.0, 32.0),
            (false, true) => (54.0, 92.0),
            (false, false) => (if self.is_narrow { 48.0 } else { 30.0 }, 92.0),
        };
        let count = lanes.len().max(1) as f64;
        self.pitch = ((scene.size.1 - above - below) / count).clamp(least, most);
        self.size.1 = scene.size.1.max(above + self.pitch * count + below);
        let top = above
            + (self.size.1 - above - below - self.pitch * count) / if scene.is_preview && has_axis { 8.0 } else { 2.0 };
        let height = if scene.is_preview { self.pitch.min(25.0) - 3.0 } else { (self.pitch / 2.0).clamp(24.0, 38.0) };
        for (row, (client, taken)) in lanes.into_iter().enumerate() {
            let y = top + self.pitch * (row as f64 + if self.is_narrow && !scene.is_preview { 0.68 } else { 0.5 });
            self.lanes.push((client, y));
            for at in taken {
                (self.bars[at].rect.top, self.bars[at].rect.bottom) = (y - height / 2.0, y + height / 2.0);
            }
        }
        self.axis = if scene.is_preview { if has_axis { 8.0 } else { f64::NAN } } else { self.size.1 - 44.0 };
        self.strip = (self.axis - 20.0 - STRIP_HEIGHT, self.axis - 20.0);
    }
}

/// The bars to draw, in the order of their starts in the file.
fn in_view(scene: &Scene) -> Vec<usize> {
    if let Some(chosen) = &scene.framing.bars {
        let mut chosen = chosen.clone();
        chosen.sort_unstable();
        return chosen;
    }
    let (from, to) = scene.framing.scale.span();
    let points = scene.finding.and_then(|it| it.order.as_ref()).filter(|it| it.is_in_time).map(|it| &it.points);
    let is_in_view = |(index, bar): &(usize, &Bar)| {
        if scene.framing.key.is_some_and(|key| key != bar.key) {
            return false;
        }
        let bar = scene.timeline.bar(*index, scene.edits);
        // A write that timed out is drawn until it takes effect.
        let end = points.and_then(|points| points[*index]).map_or(bar.end, |(_, moment)| moment.max(bar.end));
        bar.start <= to && end >= from
    };
    scene.timeline.bars.iter().enumerate().filter(is_in_view).map(|(index, _)| index).collect()
}
