//! The timeline: a run drawn as a bundle with one strand for each node. The bundle splits during a partition, takes the
//! colour of each side's value, and rejoins when the partition heals. Above it, each request is a bar from its call to its response. It is a
//! pure function of the visible part of the run, computes positions in CSS pixels, and doesn't touch the DOM.

mod bars;
mod bundle;
mod groups;
mod notes;
mod planned;
mod response_labels;
mod scale;
mod strand_colours;

pub use bars::{BarLabel, Overlap, RequestBar};
pub use bundle::StrandPath;
pub use groups::{ConnectivityPeriod, connectivity_periods};
pub use notes::{Note, slider_value_text};
pub(crate) use response_labels::place_labels as place_answers;
pub use response_labels::{ResponseMarker, client_rows, find_bad_responses};
pub use scale::TimeScale;
pub use strand_colours::{ColourStop, StrandColours};

use netsplit_sim::base::{ClientId, NodeId, OpId, SimDuration, SimTime};
use netsplit_sim::protocol::{Key, Value};
use netsplit_sim::sim::Command;

use crate::facts::SeenBy;
use crate::playback::Playback;
use crate::playback::demo_start::demo_index;
use crate::text::describe::Names;
use crate::trace::index::{Outage, OutageKind, TraceIndex, TracePoint};
use bundle::StrandBundle;

/// The part of a run that the timeline may show, and the viewpoint.
#[derive(Clone, Copy)]
pub struct TimelineInput<'a> {
    pub trace_index: &'a TraceIndex,
    pub names: Names<'a>,
    /// What the keys held in the beginning.
    pub initial_data: &'a [(Key, Value)],
    /// The number of trace records that may be shown.
    pub record_count: u64,
    /// The simulated time that the visible records extend to.
    pub end_time: SimTime,
    pub seen_by: SeenBy,
    /// The operations that were stale reads or lost writes.
    pub bad_responses: &'a [OpId],
    /// Whether the scenario cuts a link later, so that the timeline should reserve room for it.
    pub has_future_partition: bool,
    /// The cursor, if the timeline shows only the seconds around it. Steady traffic would crowd a whole run.
    pub window_at: Option<SimTime>,
    /// Whether the clients share a counter.
    pub has_counter: bool,
    /// The client that the user has selected, which gets a lane of its own.
    pub selected: Option<ClientId>,
    /// What the script will do next, while a question about it is open.
    pub planned: &'a [(SimTime, Command)],
    /// When the requests of a second run on the same scale began and ended, so that their bars get room too.
    pub times_beside: &'a [SimTime],
    /// Whether to leave out terms and epochs, which a learner hasn't met yet.
    pub hides_terms: bool,
    /// Whether responses say how long they took, as they always do on a map.
    pub shows_latency: bool,
}

/// The space available for the timeline.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct TimelineSize {
    pub width: f64,
    pub shape: TimelineShape,
}

/// How much a timeline has room to show.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum TimelineShape {
    /// The clients' lanes, and the strands with their notes.
    #[default]
    Full,
    /// One of two runs that share the height. It has no notes.
    Half,
    /// A single run on a phone, also without notes.
    Phone,
    /// The same where height is short.
    Compact,
}

/// The timeline, laid out for drawing.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Timeline {
    pub size: TimelineSize,
    /// The nodes' strands, as one path per colour.
    pub strands: Vec<StrandPath>,
    /// The thickness of a strand.
    pub thickness: f64,
    /// The x ranges during which the network is partitioned.
    pub partitions: Vec<(f64, f64)>,
    pub bars: Vec<RequestBar>,
    /// Where a read overlaps a write that it may therefore miss.
    pub overlaps: Vec<Overlap>,
    pub notes: Vec<Note>,
    /// The places of the requests that are still to come.
    pub planned: Vec<(f64, f64)>,
    /// The names of the clients' lanes and of the strands, each after the y coordinate of its middle.
    pub row_names: Vec<(f64, String)>,
    /// The time at its left edge, and the width of half a second, if it shows a window of the run.
    pub window: Option<(SimTime, f64)>,
}

impl<'a> TimelineInput<'a> {
    /// Everything simulated so far on the active branch or, with `hides_outcomes`, only the part up to the cursor.
    #[must_use]
    pub fn from_playback(playback: &'a Playback, seen_by: SeenBy, hides_outcomes: bool) -> Self {
        let session = playback.session();
        let (known, through) = match hides_outcomes {
            true => (playback.records_at_cursor(), session.now().time),
            false => (playback.known_records(), session.furthest().now().time),
        };
        let config = session.cluster().config();
        let is_cut_to_come = config.schedule.iter().any(|(time, command)| *time > through && command.cuts_links());
        let (trace_index, names, data) = (playback.trace_index(), Names::new(config), &*config.data);
        Self {
            trace_index,
            names,
            initial_data: data,
            record_count: known,
            end_time: through,
            seen_by,
            bad_responses: &[],
            has_future_partition: is_cut_to_come,
            window_at: (session.scenario().counter.is_some() && demo_index(session.scenario()).is_none())
                .then_some(session.now().time),
            has_counter: session.scenario().counter.is_some(),
            selected: None,
            planned: &[],
            times_beside: &[],
            hides_terms: false,
            shows_latency: false,
        }
    }

    /// When the visible requests that were made on purpose began and ended.
    #[must_use]
    pub fn request_times(&self) -> Vec<SimTime> {
        let asked = self.trace_index.operations().iter().take_while(|it| it.record.0 < self.record_count);
        let times = asked.filter(|it| it.is_scheduled).flat_map(|it| {
            [Some(it.invoked_at), it.ended.as_ref().filter(|(end, _)| self.is_visible(end)).map(|(end, _)| end.at)]
        });
        times.flatten().collect()
    }

    /// Whether a point in the trace may be shown.
    pub(crate) fn is_visible(&self, point: &TracePoint) -> bool {
        point.record.0 < self.record_count
    }
}

impl TimelineSize {
    /// The height in pixels.
    #[must_use]
    pub fn height(self) -> f64 {
        match self.shape {
            TimelineShape::Full => 104.0,
            TimelineShape::Half => 50.0,
            TimelineShape::Phone => 76.0,
            TimelineShape::Compact => 56.0,
        }
    }

    /// The y coordinate of the middle of the nodes' strands.
    #[must_use]
    pub fn strands_y(self) -> f64 {
        match self.shape {
            TimelineShape::Full => 75.0,
            TimelineShape::Half => 41.0,
            TimelineShape::Phone => 59.0,
            TimelineShape::Compact => 45.0,
        }
    }
}

impl Timeline {
    /// Lays out the timeline and returns it with its time scale, which also positions the cursor. `measure` returns the
    /// width of a text in the label font, bold or not.
    #[must_use]
    pub fn lay_out(
        input: &TimelineInput<'_>,
        size: TimelineSize,
        measure: &dyn Fn(&str, bool) -> f64,
    ) -> (Self, TimeScale) {
        let scale = TimeScale::of_timeline(input, size.width);
        (Self::on_scale(input, size, &scale, measure), scale)
    }

    /// The time of the heal whose note is at a point.
    #[must_use]
    pub fn heal_at(&self, x: f64, y: f64) -> Option<SimTime> {
        let is_hit = |note: &&Note| (note.left..=note.left + note.width).contains(&x) && (note.y - y).abs() <= 12.0;
        self.notes.iter().filter(is_hit).find_map(|note| note.heal)
    }

    /// The request whose bar is at a point. Of several, it is the one on top.
    #[must_use]
    pub fn request_at(&self, x: f64, y: f64) -> Option<OpId> {
        let is_hit =
            |bar: &&RequestBar| (bar.left..=bar.right).contains(&x) && (bar.top..=bar.top + bar.height).contains(&y);
        self.bars.iter().rfind(is_hit).map(|bar| bar.op)
    }

    /// Whether a line at `x` would cross a label beside a bar, or come between the two.
    #[must_use]
    pub fn has_label_at(&self, x: f64) -> bool {
        self.bars.iter().any(|bar| {
            bar.label.as_ref().is_some_and(|it| it.left > bar.right && (bar.left..it.left + it.width).contains(&x))
        })
    }

    /// Lays out the timeline on a given scale, so that two runs can share one playhead.
    #[must_use]
    pub fn on_scale(
        input: &TimelineInput<'_>,
        size: TimelineSize,
        scale: &TimeScale,
        measure: &dyn Fn(&str, bool) -> f64,
    ) -> Self {
        let periods = connectivity_periods(input);
        if periods[0].groups.is_empty() {
            return Self { size, ..Self::default() };
        }
        let colours = StrandColours::compute(input, &periods);
        let x = |time: SimTime| scale.fraction_at(time) * size.width;
        let end = x(input.end_time);
        let bundle = StrandBundle::new(&periods, &x, (end, planned::heal_x(input, end, size.width)), size);
        let cuts = periods.iter().enumerate().filter(|(_, it)| it.is_partitioned());
        let cuts = cuts.map(|(at, it)| (x(it.from), periods.get(at + 1).map_or(size.width, |next| x(next.from))));
        let lanes = bars::Lanes::new(input, periods[0].client_groups.len(), size);
        let plain = |text: &str| measure(text, false);
        let bars = bars::lay_out(input, &colours, &lanes, &x, measure);
        let overlaps = bars::overlaps(input, &bars);
        let is_full = size.shape == TimelineShape::Full;
        let notes =
            if is_full { notes::place_notes(input, &periods, (&bundle, &overlaps), &x, &plain) } else { Vec::new() };
        let mut row_names = lanes.names(input);
        row_names.extend(is_full.then(|| (size.strands_y(), "Nodes".to_owned())));
        let mut timeline = Self {
            size,
            planned: Vec::new(),
            strands: bundle.coloured_paths(&colours, &down_times(input), &x),
            thickness: bundle.thickness,
            partitions: cuts.collect(),
            bars,
            overlaps,
            notes,
            row_names,
            window: scale.window_start().map(|start| (start, x(start + SimDuration::from_millis(500)))),
        };
        timeline.add_planned(input, &lanes, end, &plain);
        timeline
    }
}

/// The periods in which a node is down, as far as the viewpoint knows. One that has no end yet lasts for ever.
fn down_times(input: &TimelineInput<'_>) -> Vec<(NodeId, SimTime, Option<SimTime>)> {
    let outages =
        input.trace_index.outages().iter().filter(|it| input.is_visible(&it.from) && input.seen_by == SeenBy::Observer);
    let period = |it: &Outage| match it.fault {
        OutageKind::Down(node) => {
            Some((node, it.from.at, it.until.filter(|end| input.is_visible(end)).map(|end| end.at)))
        }
        _ => None,
    };
    outages.filter_map(period).collect()
}
