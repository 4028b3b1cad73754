//! The timeline: a run drawn as a bundle with one strand for each node. The bundle splits during a partition, takes the
//! colour of each side's value, and rejoins when the partition heals. Client responses are attached as labels. It is a
//! pure function of the visible part of the run, computes positions in CSS pixels, and doesn't touch the DOM.

mod bundle;
mod groups;
mod notes;
mod response_labels;
mod scale;
mod strand_colours;

pub use bundle::StrandPath;
pub use groups::{ConnectivityPeriod, connectivity_periods};
pub use notes::{Note, slider_value_text};
pub(crate) use response_labels::place_labels as place_answers;
pub use response_labels::{ResponseMarker, client_rows, find_bad_responses};
pub use scale::TimeScale;
pub use strand_colours::{ColourStop, StrandColours};

use netsplit_sim::base::{ClientId, OpId, SimTime};
use netsplit_sim::protocol::{Key, Value};

use crate::playback::Playback;
use crate::stage::SeenBy;
use crate::text::describe::Names;
use crate::trace::index::{TraceIndex, TracePoint};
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
    /// The strands, with a row of responses above and below.
    #[default]
    Full,
    /// One of two runs that share the height. Only notable responses are shown, on top of the strands.
    Half,
    /// Only the strands, for phones.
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
    pub responses: Vec<ResponseMarker>,
    /// The notes, each after the y coordinate of its middle.
    pub notes: Vec<(f64, Note)>,
    /// The names of the rows of responses, above the strands and below.
    pub row_names: [String; 2],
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
        }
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
            TimelineShape::Compact => 56.0,
        }
    }

    /// The y coordinate of the middle of the upper (0) or lower (1) row of responses.
    #[must_use]
    pub fn row_y(self, row: usize) -> f64 {
        let inset = if self.shape == TimelineShape::Full { 15.0 } else { 12.0 };
        if row == 0 { inset } else { self.height() - inset }
    }
}

impl Timeline {
    /// Lays out the timeline and returns it with its time scale, which also positions the cursor. `measure` returns the
    /// width of a text in the label font.
    #[must_use]
    pub fn lay_out(input: &TimelineInput<'_>, size: TimelineSize, measure: &dyn Fn(&str) -> f64) -> (Self, TimeScale) {
        let scale = TimeScale::new(input, &connectivity_periods(input));
        (Self::on_scale(input, size, &scale, measure), scale)
    }

    /// Lays out the timeline on a given scale, so that two runs can share one playhead.
    #[must_use]
    pub fn on_scale(
        input: &TimelineInput<'_>,
        size: TimelineSize,
        scale: &TimeScale,
        measure: &dyn Fn(&str) -> f64,
    ) -> Self {
        let periods = connectivity_periods(input);
        if periods[0].groups.is_empty() {
            return Self { size, ..Self::default() };
        }
        let colours = StrandColours::compute(input, &periods);
        let x = |time: SimTime| scale.fraction_at(time) * size.width;
        let bundle = StrandBundle::new(&periods, &x, size);
        let cuts = periods.iter().enumerate().filter(|(_, it)| it.is_partitioned());
        let cuts = cuts.map(|(at, it)| (x(it.from), periods.get(at + 1).map_or(size.width, |next| x(next.from))));
        let clients = periods[0].client_groups.len();
        let (mut responses, mut notes) = (Vec::new(), Vec::new());
        if size.shape != TimelineShape::Compact {
            let is_full = size.shape == TimelineShape::Full;
            let rows: Vec<usize> = (0..clients).map(|client| client.min(1)).collect();
            responses = response_labels::place_labels(input, &colours, &rows, [0.0; 2], size.width, &x, measure);
            responses.retain(|response| is_full || !response.is_routine());
            notes =
                notes::place_notes(input, &periods, (&bundle, 1 + usize::from(is_full)), &mut responses, &x, measure);
        }
        for response in &mut responses {
            let period = periods.iter().rfind(|period| x(period.from) <= response.x).unwrap_or(&periods[0]);
            let client = input.trace_index.operation(response.op).map_or(0, |op_span| op_span.client.slot());
            response.stem_end = bundle.edges(period.groups[period.client_groups[client]], response.x)[response.row];
        }
        let note_y = |note: &Note| match note.row {
            // Without a row of its own, a note has to clear the strands.
            Some(_) if size.shape == TimelineShape::Half => 8.0,
            Some(row) => size.row_y(row),
            None => bundle.gap_y(note.left).unwrap_or_default(),
        };
        let name =
            |slot: u8| if usize::from(slot) < clients { input.names.client(ClientId(slot)) } else { String::new() };
        Self {
            size,
            strands: bundle.coloured_paths(&colours, &x),
            thickness: bundle.thickness,
            partitions: cuts.collect(),
            responses,
            notes: notes.into_iter().map(|note| (note_y(&note), note)).collect(),
            row_names: [name(0), if clients > 2 { "Others".to_owned() } else { name(1) }],
        }
    }
}
