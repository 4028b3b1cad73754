//! Which operations a picture has, and where moments lie in it. It stays the same during an edit, so only the edited bar moves.

use super::bars::label_width;
use super::layout;
use crate::finding::{Finding, Mark};
use crate::timeline::{Action, Edit, Outcome, Timeline};

/// A history with at most this many operations is drawn whole, with all its keys.
const WHOLE_MAX: usize = 16;

/// How many operations of a longer history are in view at first.
const FIRST_IN_VIEW: usize = 10;

/// The most bars that are drawn at once.
pub(super) const BARS_MAX: usize = 200;

/// The least distance in pixels between two events, so that their order shows; and between the ends of an arrow along a lane.
const EVENT_GAP: f64 = 12.0;
const ARROW_GAP: f64 = 44.0;

/// Maps moments to the share of the axis that lies before them. It is linear between its knots, and beyond them.
#[derive(Clone, Debug, PartialEq)]
pub struct Scale(Vec<(f64, f64)>);

impl Scale {
    pub fn linear(from: f64, to: f64) -> Self {
        Self(vec![(from, 0.0), (to.max(from + 1e-7), 1.0)])
    }

    pub fn is_linear(&self) -> bool {
        self.0.len() == 2
    }

    pub(super) fn knots(&self) -> &[(f64, f64)] {
        &self.0
    }

    pub fn share(&self, moment: f64) -> f64 {
        self.interpolate(moment, |knot| knot)
    }

    pub fn moment(&self, share: f64) -> f64 {
        self.interpolate(share, |(moment, share)| (share, moment))
    }

    /// The moments at the two ends of the axis.
    pub fn span(&self) -> (f64, f64) {
        (self.moment(0.0), self.moment(1.0))
    }

    fn interpolate(&self, input: f64, turn: fn((f64, f64)) -> (f64, f64)) -> f64 {
        let after = self.0.partition_point(|knot| turn(*knot).0 <= input).clamp(1, self.0.len() - 1);
        let ((from, low), (to, high)) = (turn(self.0[after - 1]), turn(self.0[after]));
        low + (input - from) / (to - from) * (high - low)
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct Framing {
    /// The chosen bars, or `None` for all that are in view.
    pub bars: Option<Vec<usize>>,
    /// The only key that is drawn, if there is one.
    pub key: Option<u32>,
    pub scale: Scale,
    /// The width in pixels that the axis needs for every label to fit.
    pub(super) width_min: f64,
    /// The values that have colours of their own.
    pub(super) coloured: Vec<u32>,
}

impl Framing {
    /// What is shown first of a finding, in a picture of this width: its own operations, or the start of the history.
    pub fn of(timeline: &Timeline, finding: Option<&Finding>, edits: &[Edit], width: f64, is_preview: bool) -> Self {
        match finding.filter(|it| !it.shown.is_empty() && !is_preview) {
            Some(finding) => Self::of_bars(timeline, finding.shown.clone(), Some(finding), edits, width, is_preview),
            None => Self::everything(timeline, finding, edits, width, is_preview),
        }
    }

    /// All operations of a short history. Of a longer one, those on one key around the finding's operations, or at the start.
    pub fn everything(
        timeline: &Timeline,
        finding: Option<&Finding>,
        edits: &[Edit],
        width: f64,
        is_preview: bool,
    ) -> Self {
        if timeline.bars.len() <= WHOLE_MAX {
            return Self::of_bars(timeline, Vec::from_iter(0..timeline.bars.len()), finding, edits, width, is_preview);
        }
        let centre = finding.and_then(|it| it.wrong).or(edits.last().map(|edit| edit.bar)).unwrap_or(0);
        let mut framing = Self::around(timeline, timeline.bars[centre].key, timeline.bars[centre].start);
        if let Some(finding) = finding.filter(|it| !it.shown.is_empty()) {
            framing.coloured = written_values(timeline, &finding.shown);
            // Where operations on the key are rare, a view of several would squeeze the proof into a sliver.
            let bars = finding.shown.iter().map(|at| timeline.bar(*at, edits));
            let (from, to) = bars.fold((f64::MAX, f64::MIN), |(from, to), bar| (from.min(bar.start), to.max(bar.end)));
            let (view, margin) = (framing.scale.span(), to - from);
            if 3.0 * margin < view.1 - view.0 {
                framing.scale = Scale::linear(from - margin, to + margin);
            }
        }
        framing
    }

    /// A few operations on a key around a moment.
    pub fn around(timeline: &Timeline, key: u32, moment: f64) -> Self {
        let on_key: Vec<usize> = (0..timeline.bars.len()).filter(|at| timeline.bars[*at].key == key).collect();
        let centre = on_key.partition_point(|at| timeline.bars[*at].start < moment);
        let last = (centre + FIRST_IN_VIEW / 3).max(FIRST_IN_VIEW).min(on_key.len());
        let chosen = &on_key[last.saturating_sub(FIRST_IN_VIEW)..last];
        let from = chosen.first().map_or(moment, |at| timeline.bars[*at].start);
        let to = chosen.iter().map(|at| timeline.bars[*at].end).fold(from, f64::max);
        let margin = (to - from) * 0.04;
        let scale = Scale::linear(from - margin, to + margin);
        Self { bars: None, key: Some(key), scale, width_min: 0.0, coloured: written_values(timeline, chosen) }
    }

    /// Chosen bars, to scale if all their labels and arrows fit that way.
    fn of_bars(
        timeline: &Timeline,
        bars: Vec<usize>,
        finding: Option<&Finding>,
        edits: &[Edit],
        width: f64,
        is_preview: bool,
    ) -> Self {
        let room = layout::plot(width, is_preview);
        let key = bars
            .first()
            .map(|at| timeline.bars[*at].key)
            .filter(|key| bars.iter().all(|at| timeline.bars[*at].key == *key));
        let font = layout::font_size(width, is_preview);
        // Pairs of moments, each with the pixels that are needed between them.
        let mut needs: Vec<(f64, f64, f64)> = Vec::new();
        let mut moments: Vec<f64> = Vec::new();
        let mut open = Vec::new();
        for at in &bars {
            let bar = timeline.bar(*at, edits);
            let needed = label_width(timeline, finding, *at, key.is_none(), font) + if is_preview { 8.0 } else { 40.0 };
            moments.push(bar.start);
            if bar.outcome == Outcome::Unknown {
                open.push((bar.start, needed));
            } else {
                moments.push(bar.end);
                needs.push((bar.start, bar.end, needed));
            }
        }
        for step in finding.iter().flat_map(|it| &it.steps).filter(|_| !is_preview) {
            if let Mark::EndsBefore(first, second) | Mark::SeenBy(first, second) = step.mark {
                let (first, second) = (timeline.bar(first, edits), timeline.bar(second, edits));
                let is_along_lane = first.client == second.client && first.outcome != Outcome::Unknown;
                needs.extend((is_along_lane && first.end < second.start).then_some((
                    first.end,
                    second.start,
                    ARROW_GAP,
                )));
            }
        }
        moments.sort_by(f64::total_cmp);
        moments.dedup();
        let (first, last) = (moments.first().copied().unwrap_or(0.0), moments.last().copied().unwrap_or(0.0));
        let span = if last > first { last - first } else { 1.0 };
        let margin = if is_preview { 0.01 } else { 0.06 };
        let ends_open = open.iter().any(|(start, _)| *start > last - span / 6.0);
        let (from, to) = (first - span * margin, last + span * if ends_open { 0.3 } else { margin });
        needs.extend(open.into_iter().map(|(start, needed)| (start, to, needed)));
        let moments = [vec![from], moments, vec![to]].concat();
        let (scale, width_min) = spread(&moments, &needs, room.1 - room.0, if is_preview { 1.0 } else { EVENT_GAP });
        Self { coloured: written_values(timeline, &bars), bars: Some(bars), key, scale, width_min }
    }

    /// The same view, moved by a share of its width, and made wider by a factor around the share `fixed`. Chosen bars don't move.
    #[must_use]
    pub fn moved(&self, timeline: &Timeline, by: f64, factor: f64, fixed: f64) -> Self {
        if self.bars.is_some() {
            return self.clone();
        }
        let ((from, to), (first, last)) = (self.scale.span(), timeline.span);
        let length = ((to - from) * factor).min((last - first) * 1.1).max(1e-7);
        let from = self.scale.moment(fixed) + (by - fixed) * length;
        let from = from.clamp(first - length / 2.0, last - length / 2.0);
        Self { scale: Scale::linear(from, from + length), ..self.clone() }
    }
}

/// The first values that `bars` write. Those compete, and so get colours.
fn written_values(timeline: &Timeline, bars: &[usize]) -> Vec<u32> {
    let writes = bars
        .iter()
        .map(|at| timeline.bars[*at])
        .filter(|it| it.action != Action::Read && it.outcome != Outcome::Mismatch);
    let mut values = Vec::new();
    for value in writes.filter_map(|bar| bar.value) {
        if !values.contains(&value) {
            values.push(value);
        }
    }
    values
}

/// A scale for sorted `moments` that meets all `needs` and keeps them `gap` pixels apart, and the width that it takes.
fn spread(moments: &[f64], needs: &[(f64, f64, f64)], room: f64, gap: f64) -> (Scale, f64) {
    let (from, to) = (moments[0], moments[moments.len() - 1]);
    let pixels = |start: f64, end: f64| (end - start) / (to - from) * room;
    // Moments that only an instant separates are the same time, and look like it.
    let is_apart = |pair: &[f64]| pair[1] - pair[0] < 1e-7 || pixels(pair[0], pair[1]) >= gap / 3.0;
    if needs.iter().all(|(start, end, needed)| pixels(*start, *end) >= needed * 0.8) && moments.windows(2).all(is_apart)
    {
        return (Scale::linear(from, to), 0.0);
    }
    let mut places: Vec<f64> = vec![0.0];
    for moment in &moments[1..] {
        let place_of = |start: f64| places[moments.partition_point(|it| *it < start).min(places.len() - 1)];
        let ending =
            needs.iter().filter(|(_, end, _)| end == moment).map(|(start, _, needed)| place_of(*start) + needed);
        places.push(ending.fold(places[places.len() - 1] + gap, f64::max));
    }
    let width = places[places.len() - 1];
    // Room to spare goes to all gaps alike.
    let spare = (room - width).max(0.0) / (places.len() - 1) as f64;
    let share = |at: usize| (places[at] + spare * at as f64) / width.max(room);
    (Scale(moments.iter().enumerate().map(|(at, moment)| (*moment, share(at))).collect()), width)
}
