//! Where each strand lies: together, or parted with a smooth curve. Makes the paths of strands, one for each colour.

use std::collections::BTreeMap;
use std::fmt::Write;

use netsplit_sim::base::{NodeId, SimTime};

use super::{Grouping, Size, Tints};
use crate::stage::Hue;

/// The strands that have one colour, as an SVG path.
#[derive(Clone, Debug, PartialEq)]
pub struct Strand {
    pub hue: Hue,
    pub is_firm: bool,
    pub path: String,
}

/// The number of lines that a curve is drawn with.
const SMOOTH: usize = 12;

/// The heights of all strands from a place on.
struct Run {
    x: f64,
    /// The width of the curve that leads there from the heights before.
    bend: f64,
    heights: Vec<f64>,
}

pub(super) struct Bundle {
    runs: Vec<Run>,
    /// Where the coloured strands end.
    end: f64,
    width: f64,
    pub(super) thickness: f64,
}

impl Bundle {
    pub(super) fn new(groupings: &[Grouping], x: &dyn Fn(SimTime) -> f64, question: Option<f64>, size: Size) -> Self {
        let count = groupings[0].groups.iter().map(|group| group.len()).sum::<usize>();
        let (room, widest, apart, bend) =
            if size.is_small { (45.0, 7.5, 14.5, 29.0) } else { (60.0, 10.5, 21.5, 64.0) };
        let pitch = f64::min(widest, (room - apart) / count as f64);
        // While the strands are together, they are in the order of the next cut, so that none has to cross another.
        let order = groupings.iter().find(|it| it.is_parted()).unwrap_or(&groupings[0]);
        let heights = |parted: Option<&Grouping>| {
            let groups = &parted.unwrap_or(order).groups;
            let gaps = if parted.is_some() { (groups.len() - 1) as f64 } else { 0.0 };
            let apart = if gaps > 0.0 { f64::min(apart, (room - pitch * count as f64) / gaps) } else { 0.0 };
            let mut heights = vec![0.0; count];
            let mut y = size.middle() - (pitch * (count - 1) as f64 + apart * gaps) / 2.0;
            for group in groups {
                for node in group.iter() {
                    heights[node.slot()] = y;
                    y += pitch;
                }
                y += apart;
            }
            heights
        };
        let run = |it: &Grouping| Run { x: x(it.from), bend, heights: heights(Some(it).filter(|it| it.is_parted())) };
        let mut runs: Vec<Run> = groupings.iter().map(run).collect();
        if let Some(question) = question {
            let last = runs.last().map_or(0.0, |run| run.x + run.bend);
            runs.push(Run { x: (question - 16.0 - bend).max(last), bend, heights: heights(None) });
        }
        for at in 1..runs.len() {
            let next = runs.get(at + 1).map_or(size.width, |next| next.x);
            runs[at].bend = f64::min(bend, next - runs[at].x).max(0.1);
        }
        Self { runs, end: question.unwrap_or(size.width), width: size.width, thickness: pitch * 0.86 }
    }

    /// The height of a strand at a place.
    pub(super) fn height(&self, strand: usize, x: f64) -> f64 {
        let at = self.runs.partition_point(|run| run.x <= x).max(1) - 1;
        let (here, before) = (&self.runs[at], &self.runs[at.max(1) - 1]);
        let share = ((x - here.x) / here.bend).clamp(0.0, 1.0);
        let smooth = share * share * (3.0 - 2.0 * share);
        before.heights[strand] + (here.heights[strand] - before.heights[strand]) * smooth
    }

    /// The upper and the lower edge of the whole cable at a place.
    pub(super) fn edges(&self, x: f64) -> [f64; 2] {
        let heights = (0..self.runs[0].heights.len()).map(|strand| self.height(strand, x));
        let (top, bottom) = heights.fold((f64::MAX, f64::MIN), |(top, bottom), y| (top.min(y), bottom.max(y)));
        [top - self.thickness / 2.0, bottom + self.thickness / 2.0]
    }

    /// Adds a piece of a strand to a path.
    fn trace(&self, path: &mut String, strand: usize, from: f64, until: f64) {
        let _ = write!(path, "M{:.1} {:.1}", from, self.height(strand, from));
        for run in self.runs.iter().skip(1).filter(|run| run.x < until && run.x + run.bend > from) {
            for step in 0..=SMOOTH {
                let x = run.x + run.bend * step as f64 / SMOOTH as f64;
                if x > from && x < until {
                    let _ = write!(path, "L{:.1} {:.1}", x, self.height(strand, x));
                }
            }
        }
        let _ = write!(path, "L{:.1} {:.1}", until, self.height(strand, until));
    }

    /// The strands by their colours.
    pub(super) fn strands(&self, tints: &Tints, x: &dyn Fn(SimTime) -> f64) -> Vec<Strand> {
        let mut paths: BTreeMap<(Hue, bool), String> = BTreeMap::new();
        for strand in 0..self.runs[0].heights.len() {
            let tints = tints.node(NodeId::from_slot(strand));
            for (at, tint) in tints.iter().enumerate() {
                let until = tints.get(at + 1).map_or(self.end, |next| x(next.from).min(self.end));
                let from = x(tint.from);
                if until - from > 0.2 {
                    self.trace(paths.entry((tint.hue, tint.is_firm)).or_default(), strand, from, until);
                }
            }
        }
        paths.into_iter().map(|((hue, is_firm), path)| Strand { hue, is_firm, path }).collect()
    }

    /// The strands where nobody knows yet what they hold.
    pub(super) fn tail(&self) -> String {
        let mut path = String::new();
        if self.end < self.width {
            (0..self.runs[0].heights.len()).for_each(|strand| self.trace(&mut path, strand, self.end, self.width));
        }
        path
    }
}
