//! The vertical position of each node's strand on the timeline: bundled together, or curving apart during a partition.
//! Builds one SVG path per colour.

use std::collections::BTreeMap;
use std::fmt::Write;

use netsplit_sim::base::{NodeId, SimTime};

use super::{ConnectivityPeriod, StrandColours, TimelineSize};
use crate::stage::Hue;

/// All stretches of the nodes' lines (strands) on the timeline that have one colour, as an SVG path.
#[derive(Clone, Debug, PartialEq)]
pub struct StrandPath {
    pub hue: Hue,
    /// Whether the value is acknowledged. Otherwise the path is dashed.
    pub is_acknowledged: bool,
    pub path: String,
}

/// The number of straight lines used to approximate a curve.
const CURVE_SEGMENTS: usize = 12;

/// The vertical positions of all nodes' lines on the timeline, from one x coordinate onwards.
struct BundleSegment {
    x: f64,
    /// The width of the curve from the previous segment's positions to these.
    transition_width: f64,
    strand_ys: Vec<f64>,
}

/// The geometry of the nodes' lines (strands) along the timeline, which run together and split during a partition.
pub(super) struct StrandBundle {
    segments: Vec<BundleSegment>,
    /// Where the coloured strands end.
    coloured_end_x: f64,
    width: f64,
    pub(super) thickness: f64,
}

impl StrandBundle {
    /// Lays out one line per node. `x` maps times to x coordinates, and `question` is the x coordinate of the question
    /// mark that stands for a still unresolved write conflict.
    pub(super) fn new(
        periods: &[ConnectivityPeriod],
        x: &dyn Fn(SimTime) -> f64,
        question: Option<f64>,
        size: TimelineSize,
    ) -> Self {
        let count = periods[0].groups.iter().map(|group| group.len()).sum::<usize>();
        let (room, widest, gap, bend) =
            if size.is_compact { (45.0, 7.5, 14.5, 29.0) } else { (60.0, 10.5, 21.5, 64.0) };
        let pitch = f64::min(widest, (room - gap) / count as f64);
        // While the strands are bundled, order them by the next partition so that none has to cross another.
        let order = periods.iter().find(|it| it.is_partitioned()).unwrap_or(&periods[0]);
        let heights = |partition: Option<&ConnectivityPeriod>| {
            let groups = &partition.unwrap_or(order).groups;
            let gaps = if partition.is_some() { (groups.len() - 1) as f64 } else { 0.0 };
            let gap = if gaps > 0.0 { f64::min(gap, (room - pitch * count as f64) / gaps) } else { 0.0 };
            let mut heights = vec![0.0; count];
            let mut y = size.centre_y() - (pitch * (count - 1) as f64 + gap * gaps) / 2.0;
            for group in groups {
                for node in group.iter() {
                    heights[node.slot()] = y;
                    y += pitch;
                }
                y += gap;
            }
            heights
        };
        let segment = |it: &ConnectivityPeriod| BundleSegment {
            x: x(it.from),
            transition_width: bend,
            strand_ys: heights(Some(it).filter(|it| it.is_partitioned())),
        };
        let mut segments: Vec<BundleSegment> = periods.iter().map(segment).collect();
        if let Some(question) = question {
            let last = segments.last().map_or(0.0, |segment| segment.x + segment.transition_width);
            segments.push(BundleSegment {
                x: (question - 16.0 - bend).max(last),
                transition_width: bend,
                strand_ys: heights(None),
            });
        }
        for at in 1..segments.len() {
            let next = segments.get(at + 1).map_or(size.width, |next| next.x);
            segments[at].transition_width = f64::min(bend, next - segments[at].x).max(0.1);
        }
        Self { segments, coloured_end_x: question.unwrap_or(size.width), width: size.width, thickness: pitch * 0.86 }
    }

    /// The y coordinate at `x` of the line for the node with index `strand`.
    pub(super) fn strand_y(&self, strand: usize, x: f64) -> f64 {
        let at = self.segments.partition_point(|segment| segment.x <= x).max(1) - 1;
        let (here, before) = (&self.segments[at], &self.segments[at.max(1) - 1]);
        let share = ((x - here.x) / here.transition_width).clamp(0.0, 1.0);
        let smooth = share * share * (3.0 - 2.0 * share);
        before.strand_ys[strand] + (here.strand_ys[strand] - before.strand_ys[strand]) * smooth
    }

    /// The top and bottom edge of all nodes' lines together at `x`.
    pub(super) fn edges(&self, x: f64) -> [f64; 2] {
        let heights = (0..self.segments[0].strand_ys.len()).map(|strand| self.strand_y(strand, x));
        let (top, bottom) = heights.fold((f64::MAX, f64::MIN), |(top, bottom), y| (top.min(y), bottom.max(y)));
        [top - self.thickness / 2.0, bottom + self.thickness / 2.0]
    }

    /// Appends to an SVG path the line of the node with index `strand`, between two x coordinates.
    fn append_strand(&self, path: &mut String, strand: usize, from: f64, until: f64) {
        let _ = write!(path, "M{:.1} {:.1}", from, self.strand_y(strand, from));
        for segment in self
            .segments
            .iter()
            .skip(1)
            .filter(|segment| segment.x < until && segment.x + segment.transition_width > from)
        {
            for step in 0..=CURVE_SEGMENTS {
                let x = segment.x + segment.transition_width * step as f64 / CURVE_SEGMENTS as f64;
                if x > from && x < until {
                    let _ = write!(path, "L{:.1} {:.1}", x, self.strand_y(strand, x));
                }
            }
        }
        let _ = write!(path, "L{:.1} {:.1}", until, self.strand_y(strand, until));
    }

    /// The nodes' lines on the timeline, as one SVG path per value colour. `x` maps times to x coordinates.
    pub(super) fn coloured_paths(&self, colours: &StrandColours, x: &dyn Fn(SimTime) -> f64) -> Vec<StrandPath> {
        let mut paths: BTreeMap<(Hue, bool), String> = BTreeMap::new();
        for strand in 0..self.segments[0].strand_ys.len() {
            let colours = colours.stops_of(NodeId::from_slot(strand));
            for (at, tint) in colours.iter().enumerate() {
                let until =
                    colours.get(at + 1).map_or(self.coloured_end_x, |next| x(next.from).min(self.coloured_end_x));
                let from = x(tint.from);
                if until - from > 0.2 {
                    self.append_strand(paths.entry((tint.hue, tint.is_acknowledged)).or_default(), strand, from, until);
                }
            }
        }
        paths.into_iter().map(|((hue, is_firm), path)| StrandPath { hue, is_acknowledged: is_firm, path }).collect()
    }

    /// The SVG path of the nodes' lines after the question mark that stands for an unresolved write conflict, where
    /// their values aren't known yet.
    pub(super) fn tail_path(&self) -> String {
        let mut path = String::new();
        if self.coloured_end_x < self.width {
            (0..self.segments[0].strand_ys.len())
                .for_each(|strand| self.append_strand(&mut path, strand, self.coloured_end_x, self.width));
        }
        path
    }
}
