//! The timeline: a run drawn as a bundle with one strand for each node. The bundle splits during a partition, takes the
//! colour of each side's value, and rejoins when the partition heals. Client responses are attached as labels. It is a
//! pure function of the visible part of the run, computes positions in CSS pixels, and doesn't touch the DOM.

mod bundle;
mod groups;
mod labels_below;
mod response_labels;
mod scale;
mod strand_colours;

pub use bundle::StrandPath;
pub use groups::{ConnectivityPeriod, connectivity_periods};
pub use labels_below::{AxisLabel, LessonStepMarker, slider_value_text};
pub(crate) use response_labels::place_labels as place_answers;
pub use response_labels::{ResponseMarker, client_rows, find_bad_responses};
pub use scale::TimeScale;
pub use strand_colours::{ColourStop, StrandColours};

use netsplit_sim::base::{OpId, SimTime};
use netsplit_sim::protocol::{Key, Value};

use crate::describe::Names;
use crate::playback::Playback;
use crate::stage::SeenBy;
use crate::trace_index::{TraceIndex, TracePoint};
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
    /// Whether to use the compact layout for phones.
    pub is_compact: bool,
}

/// The timeline, laid out for drawing.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Timeline {
    pub size: TimelineSize,
    /// The nodes' strands, as one path per colour.
    pub strands: Vec<StrandPath>,
    /// The thickness of a strand.
    pub thickness: f64,
    /// The SVG path of the strands after the question mark, where the outcome is still open.
    pub tail_path: String,
    /// For each response label, the top and bottom edge of the strand bundle at its position.
    pub response_anchors: Vec<[f64; 2]>,
    /// The x coordinate of the question mark that shows that a conflict is still unresolved.
    pub question_mark_x: Option<f64>,
    /// The x ranges during which the network is partitioned.
    pub partitions: Vec<(f64, f64)>,
    pub responses: Vec<ResponseMarker>,
    /// The names of the clients whose responses are above the timeline, and of those below.
    pub row_names: [String; 2],
    pub axis_labels: Vec<AxisLabel>,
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
    /// The height without the axis labels.
    #[must_use]
    pub fn height(self) -> f64 {
        if self.is_compact { 104.0 } else { 108.0 }
    }

    /// The y coordinate of the timeline's centre line, in pixels.
    pub fn centre_y(self) -> f64 {
        if self.is_compact { 52.0 } else { 54.0 }
    }
}

impl Timeline {
    /// Lays out the timeline and returns it with its time scale, which also positions the cursor. `measure` returns the
    /// width of a text in the label font.
    #[must_use]
    pub fn lay_out(
        input: &TimelineInput<'_>,
        size: TimelineSize,
        steps: &[LessonStepMarker],
        measure: &dyn Fn(&str) -> f64,
    ) -> (Self, TimeScale) {
        let periods = connectivity_periods(input);
        if periods[0].groups.is_empty() {
            return Default::default();
        }
        let scale = TimeScale::new(input, &periods);
        let colours = StrandColours::compute(input, &periods);
        let x = |time: SimTime| scale.fraction_at(time) * size.width;
        let question = question_mark_position(&periods, &colours, x(input.end_time), size);
        let bundle = StrandBundle::new(&periods, &x, question, size);
        let cuts = periods.iter().enumerate().filter(|(_, it)| it.is_partitioned()).map(|(at, it)| {
            let end = periods.get(at + 1).map_or(question.unwrap_or(size.width), |next| x(next.from));
            (x(it.from), end)
        });
        let client_names = response_labels::client_names_by_row(input, &periods);
        // On a phone, there is no room for names.
        let named = client_names.each_ref().map(|name| if size.is_compact { 0.0 } else { measure(name) });
        let answers =
            response_labels::place_labels(input, &colours, &client_rows(&periods), named, size.width, &x, measure);
        let timeline = Self {
            size,
            strands: bundle.coloured_paths(&colours, &x),
            thickness: bundle.thickness,
            tail_path: bundle.tail_path(),
            question_mark_x: question,
            partitions: cuts.collect(),
            response_anchors: answers.iter().map(|answer| bundle.edges(answer.x)).collect(),
            responses: answers,
            row_names: client_names,
            axis_labels: labels_below::place_axis_labels(input, &periods, steps, size, &x, measure),
        };
        (timeline, scale)
    }
}

/// The x coordinate of the question mark, if the run ends partitioned with conflicting values, so that it isn't known
/// yet which will survive.
fn question_mark_position(
    periods: &[ConnectivityPeriod],
    colours: &StrandColours,
    end: f64,
    size: TimelineSize,
) -> Option<f64> {
    let is_open = periods.last().is_some_and(ConnectivityPeriod::is_partitioned) && colours.ends_in_conflict();
    let margin = if size.is_compact { 45.0 } else { 128.0 };
    is_open.then(|| (size.width - margin).max(end + 24.0).min(size.width - 17.0))
}
