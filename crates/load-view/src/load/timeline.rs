//! The timeline under the stage: a chart of the run so far, or a lane for each shard.

use std::sync::Arc;

use netsplit_load::settings::CrashPoint;
use netsplit_load::{Action, Measure, Sample, Setting, Settings, Window};
use netsplit_sim::base::SimTime;
use netsplit_view::stage::mechanisms::Tone;
use netsplit_view::text::describe::capitalize;

use super::drawing::{Area, CHARACTER_WIDTH, Drawing, Phrase, Point, circle, line, rectangle, spread};
use super::main_action::flushed_part;
use super::mechanism::TimeAxis;
use super::moment::{SAMPLES_PER_SECOND, last, seconds};
use super::shard::Health;
use super::units::{duration, round_step, whole};
use super::{LoadRun, Moment, SweepResults, Topic};

/// How many of the latest seconds the latency percentiles cover. One second has too few calls.
pub(super) const LATENCY_SECONDS: usize = 5;
/// The time axis covers at least this much, unless the whole run is shorter, and grows with the run after that.
const SHORTEST_AXIS: SimTime = SimTime::from_secs(36);
/// The most lanes that the timeline has. With more shards, those of little interest share the last one.
const LANES_MAX: usize = 4;

/// What a timeline shows, which decides its size.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TimelineKind {
    Chart,
    /// A lane for each shard.
    Lanes,
    /// The history of a transfer or of a cache.
    Mechanism,
    Ring,
    /// Latencies instead of times, under a thin track for seeking.
    Histogram,
}

impl TimelineKind {
    /// The CSS class that gives it its height.
    #[must_use]
    pub fn class(self) -> &'static str {
        ["has-chart", "has-lanes", "has-mechanism", "has-ring", "has-histogram"][self as usize]
    }

    /// The left and right margins of its axis, in pixels.
    #[must_use]
    pub fn margins(self) -> [f64; 2] {
        [[40.0, 76.0], [72.0, 12.0], [56.0, 12.0], [56.0, 12.0], [26.0, 38.0]][self as usize]
    }
}

impl Moment {
    #[must_use]
    pub fn timeline_kind(&self) -> TimelineKind {
        match &self.mechanism {
            Some(mechanism) => mechanism.timeline_kind(),
            None if self.topic.is_about_shards() => TimelineKind::Lanes,
            None => TimelineKind::Chart,
        }
    }
}

/// The definition of the timeline's line chart: which metrics a topic plots over time.
pub(super) struct Chart {
    title: &'static str,
    /// The name, metric and CSS classes of each line.
    lines: &'static [(&'static str, Measure, &'static str)],
    /// Formats a line's current value, with its unit.
    label: fn(f64) -> String,
}

impl Chart {
    /// The chart for a topic, or `None` if its timeline never has one.
    pub(super) fn of(topic: Topic) -> Option<Self> {
        let (title, lines, label): (_, &[_], fn(f64) -> String) = match topic {
            Topic::Shards | Topic::Cells | Topic::Resharding | Topic::Transactions => return None,
            Topic::TailLatency => (
                "Latency over the last 5 s, in ms",
                &[("p99", Measure::P99, "series"), ("Median", Measure::P50, "series good")],
                |ms| duration(ms / 1e3),
            ),
            Topic::Cache => ("The store’s longest queue in each second", &[("Queue", Measure::Queue, "series")], whole),
            Topic::WorkQueue => ("Unfinished jobs", &[("Backlog", Measure::Backlog, "series")], whole),
            Topic::Retries | Topic::Herd | Topic::Capacity | Topic::Election | Topic::Repair => (
                "Requests in each second",
                &[("Offered", Measure::Requests, "series"), ("Goodput", Measure::Goodput, "series good")],
                |rate| whole(rate) + "/s",
            ),
        };
        Some(Self { title, lines, label })
    }

    /// The value of each line at the end of some samples; `None` where there is nothing to measure.
    pub(super) fn values(&self, samples: &[Arc<Sample>]) -> Vec<Option<f64>> {
        let window = |measure: Measure| match measure {
            Measure::P50 | Measure::P99 => last(samples, LATENCY_SECONDS),
            // The stage shows it as it is now, not its peak.
            Measure::Backlog => Window(&samples[samples.len() - 1..]),
            _ => last(samples, 1),
        };
        let is_known = |measure: Measure| !is_rate(measure) || samples.len() >= SAMPLES_PER_SECOND;
        self.lines
            .iter()
            .map(|&(_, measure, _)| window(measure).measure(measure).filter(|_| is_known(measure)))
            .collect()
    }
}

/// Whether a line shows events per second. It then has a point for each second, but its label is smoothed.
fn is_rate(measure: Measure) -> bool {
    matches!(measure, Measure::Requests | Measure::Goodput)
}

/// Maps times to positions in the plot.
#[derive(Clone, Copy)]
struct Axis {
    /// The area in which the data is drawn.
    plot: Area,
    /// The time at the right edge, in seconds.
    end: f64,
}

impl Axis {
    /// The x coordinate of a time. Times after the end of the axis map to its right edge.
    fn x(self, seconds: f64) -> f64 {
        self.plot.x + self.plot.width * (seconds / self.end).min(1.0)
    }
}

impl LoadRun {
    /// The time at the right end of the axis.
    #[must_use]
    pub fn axis_end(&self) -> SimTime {
        self.reached().max(SHORTEST_AXIS.min(self.end()))
    }

    /// Draws the timeline of the run so far: its chart or lanes, its events, and the playhead at `moment`. The size is
    /// in pixels.
    #[must_use]
    pub fn timeline(&self, moment: &Moment, width: f64, height: f64) -> Drawing {
        let [left, right] = moment.timeline_kind().margins();
        if let Some(mechanism) = &moment.mechanism {
            let (plot, mut drawing) =
                (Area::new(left, 0.0, (width - left - right).max(1.0), height), Drawing::default());
            mechanism.draw_timeline(moment, &mut drawing, TimeAxis { plot, end: self.axis_end() });
            return drawing;
        }
        let top = if moment.timeline_kind() == TimelineKind::Lanes { 28.0 } else { 50.0 };
        let plot = Area::new(left, top, (width - left - right).max(1.0), (height - top - 28.0).max(1.0));
        let (axis, mut drawing) = (Axis { plot, end: seconds(self.axis_end().0) }, Drawing::default());
        match Chart::of(self.topic) {
            Some(chart) => self.draw_chart(&mut drawing, &chart, moment, axis),
            None => self.draw_lanes(&mut drawing, axis),
        }
        self.draw_events(&mut drawing, moment, axis, width);
        let step = round_step(axis.end * 60.0 / plot.width);
        for time in (0..).map(|at| f64::from(at) * step).take_while(|time| *time <= axis.end) {
            drawing.text(
                "mute centre",
                (axis.x(time).min(width - 18.0), plot.bottom() + 19.0),
                format!("{} s", whole(time)),
            );
        }
        let x = axis.x(seconds(moment.time.0));
        drawing.path("playhead", line(&[(x, plot.y), (x, plot.bottom())]) + &circle((x, plot.y + 1.0), 4.0));
        drawing
    }

    /// Draws the timeline's line chart, with its title, grid and any capacity line, and labels each line with its value
    /// at `moment`.
    fn draw_chart(&self, drawing: &mut Drawing, chart: &Chart, moment: &Moment, axis: Axis) {
        let (plot, capacity, now) = (axis.plot, moment.capacity(), chart.values(&moment.samples));
        let has_goodput = chart.lines.iter().any(|(_, measure, _)| *measure == Measure::Goodput);
        // Until the first rate is measured, the load gives the chart its scale.
        let least = if has_goodput && self.values.is_empty() { moment.settings.rate.max(1).into() } else { 1.0 };
        let highest =
            self.values.iter().chain([&now]).flatten().flatten().copied().chain(capacity).fold(least, f64::max);
        let top = highest.max(capacity.unwrap_or(0.0) * 2.6) * 1.08;
        let y = |value: f64| plot.bottom() - plot.height * value / top;
        let notes = self.chart_notes(moment, axis).filter(|_| has_goodput).unwrap_or_default();
        let hint = match plot.width {
            _ if !has_goodput || notes.iter().any(|(class, ..)| *class == "good centre") => "",
            520.0.. => " · Goodput counts the replies that arrive in time.",
            350.0.. => " · Goodput: replies in time",
            _ => "",
        };
        drawing.text("mute body", (4.0, 22.0), Phrase::new("", chart.title, hint, Tone::Plain));
        let step = round_step(top / 3.5);
        for value in (0..).map(|at| f64::from(at) * step).take_while(|value| *value <= top) {
            drawing.path("grid", line(&[(plot.x, y(value)), (plot.right(), y(value))]));
            let text = if value >= 10_000.0 { whole(value / 1e3) + "k" } else { whole(value) };
            drawing.text("mute end", (plot.x - 5.0, y(value) + 4.0), text);
        }
        let mut labels: Vec<(&str, f64, &'static str)> = Vec::new();
        let mut lines = Vec::new();
        for (at, &(name, measure, class)) in chart.lines.iter().enumerate() {
            let past = self.values.iter().zip(1_u32..).map(|(values, second)| (f64::from(second), values[at]));
            let newest = (moment.time == self.reached()).then(|| (seconds(moment.time.0), now[at]));
            let points: Vec<Point> =
                past.chain(newest).filter_map(|(time, value)| Some((axis.x(time), y(value?)))).collect();
            if let (Measure::Goodput, Some(first), Some(last)) = (measure, points.first(), points.last()) {
                let outline = [&[(first.0, plot.bottom())], &points[..], &[(last.0, plot.bottom())]].concat();
                drawing.path("goodput", line(&outline));
            }
            lines.push((class, line(&points)));
            let current = if is_rate(measure) { moment.rate(measure) } else { now[at] };
            labels.extend(current.map(|value| (name, value, class)));
        }
        if let Some(capacity) = capacity.filter(|_| !moment.is_asked_about()) {
            drawing.path("capacity", line(&[(plot.x, y(capacity)), (plot.right(), y(capacity))]));
            labels.push(("Capacity", capacity, "mute"));
        }
        lines.into_iter().for_each(|(class, data)| drawing.path(class, data));
        for (class, x, text) in notes {
            drawing.text(class, (x, plot.bottom() - 10.0), text);
        }
        if has_goodput && moment.has_rates() {
            // In a low chart, the labels reach up to the title.
            let y = if plot.height < 80.0 { 13.0 } else { 22.0 };
            drawing.text(
                "mute end",
                (plot.right() + TimelineKind::Chart.margins()[1], y),
                capitalize(moment.recent_name()),
            );
        }
        let wanted: Vec<f64> = labels.iter().map(|(_, value, _)| y(*value) - 3.0).collect();
        for ((name, value, class), y) in
            labels.into_iter().zip(spread(&wanted, 33.0, plot.y - 8.0, plot.bottom() - 15.0))
        {
            let [plain, strong] = match class {
                "series good" => ["good", "strong good"],
                "mute" => ["mute", "strong mute"],
                _ => ["mute", "strong"],
            };
            drawing.text(plain, (plot.right() + 10.0, y), name);
            let sign = if class == "mute" { "≈" } else { "" };
            drawing.text(strong, (plot.right() + 10.0, y + 16.0), format!("{sign}{}", (chart.label)(value)));
        }
    }

    /// The annotations of a retry storm's chart that have room, as (CSS classes, centre x, text): one in the goodput
    /// before the storm, and one where that goodput is missing. `None` for other topics, or if the capacity is unknown.
    fn chart_notes(&self, moment: &Moment, axis: Axis) -> Option<Vec<(&'static str, f64, &'static str)>> {
        let capacity = moment.capacity().filter(|_| self.topic == Topic::Retries)?;
        let line_of = |values: &Vec<Option<f64>>, at: usize| values[at].unwrap_or(0.0) / capacity;
        let is_low = self.values.iter().all(|values| line_of(values, 0) < 3.2);
        let healthy = self.values.iter().take_while(|values| line_of(values, 1) >= 0.6).count();
        let dead = self.values.iter().rev().take_while(|it| line_of(it, 1) == 0.0 && line_of(it, 0) >= 0.6).count();
        let note = |class, [from, to]: [usize; 2], text: &'static str| {
            let [left, right] = [from, to].map(|second| axis.x(second as f64));
            (is_low && right - left >= text.len() as f64 * 6.4).then_some((class, left.midpoint(right), text))
        };
        let storm = [self.values.len() - dead + 1, self.values.len()];
        let storm = note("mute centre", storm, "Retries keep the queue growing.").filter(|_| moment.is_metastable());
        Some(note("good centre", [1, healthy], "Goodput: replies in time").into_iter().chain(storm).collect())
    }

    /// The label and the shard indexes of each lane of the timeline. With many shards, only a few that were added,
    /// targeted by a fault or unhealthy get their own, and the rest share one.
    fn lanes(&self) -> Vec<(String, Vec<usize>)> {
        let count = self.health.last().map_or(0, |shards| shards.len());
        let own = |shard: usize| (format!("{} {}", capitalize(self.topic.group()), shard + 1), vec![shard]);
        if count <= LANES_MAX {
            return (0..count).map(own).collect();
        }
        let trouble = |shard: usize| {
            self.health.iter().filter(|it| it.get(shard).is_some_and(|it| *it != Health::Healthy)).count()
        };
        let is_named = |shard: usize| {
            let is_target = |(_, it): &(SimTime, Action)| it.target().is_some_and(|it| usize::from(it.shard) == shard);
            shard >= self.scenario().settings.shards as usize || self.scenario().schedule.iter().any(is_target)
        };
        let mut notable: Vec<usize> = (0..count).filter(|shard| is_named(*shard)).collect();
        notable.extend((0..count).filter(|shard| !is_named(*shard) && trouble(*shard) >= SAMPLES_PER_SECOND));
        notable.truncate(LANES_MAX - 1);
        let others: Vec<usize> = (0..count).filter(|shard| !notable.contains(shard)).collect();
        let name = if notable.is_empty() { format!("All {count}") } else { format!("{} others", others.len()) };
        notable.into_iter().map(own).chain([(name, others)]).collect()
    }

    /// Draws the timeline's lanes, each coloured over time by the worst health among its shards.
    fn draw_lanes(&self, drawing: &mut Drawing, axis: Axis) {
        let (plot, lanes) = (axis.plot, self.lanes());
        let pitch = (plot.height - 4.0) / lanes.len().max(1) as f64;
        let mut paths: [String; 4] = Default::default();
        for (row, (name, shards)) in lanes.into_iter().enumerate() {
            let middle = plot.y + 4.0 + pitch * (row as f64 + 0.5);
            drawing.text("mute", (0.0, middle + 4.0), name);
            paths[0] += &rectangle(Area::new(plot.x, middle - 6.0, plot.width, 12.0), 0.0);
            let worst = |all: &[Health]| shards.iter().filter_map(|shard| all.get(*shard).copied()).max();
            let history: Vec<Option<Health>> = self.health.iter().map(|all| worst(all)).collect();
            let mut start = 0;
            for stretch in history.chunk_by(PartialEq::eq) {
                let [from, to] = [start, start + stretch.len()].map(|at| axis.x(at as f64 / SAMPLES_PER_SECOND as f64));
                start += stretch.len();
                if let Some(health) = stretch[0] {
                    // Trouble is taller too, so that colour isn't the only signal.
                    let half = [6.0, 7.5, 9.0][health as usize];
                    paths[1 + health as usize] +=
                        &rectangle(Area::new(from, middle - half, to - from, 2.0 * half), 0.0);
                }
            }
        }
        for (class, data) in ["lane", "mark-calm", "mark-slow", "mark-failing"].into_iter().zip(paths) {
            drawing.path(class, data);
        }
    }

    /// Marks every action so far on the timeline. Where labels would overlap, a stall's has priority, and then the one
    /// nearest to the playhead.
    fn draw_events(&self, drawing: &mut Drawing, moment: &Moment, axis: Axis, width: f64) {
        let plot = axis.plot;
        let mut events = self.scenario().actions_until(self.reached()).to_vec();
        netsplit_sim::base::sort_by_key(&mut events, |(time, action)| {
            (!matches!(action, Action::Stall(..)), time.0.abs_diff(moment.time.0))
        });
        let mut taken: Vec<(f64, f64)> = Vec::new();
        for (time, action) in events {
            let x = axis.x(seconds(time.0));
            if let Action::Stall(_, length) = action {
                drawing.path(
                    "stall",
                    rectangle(Area::new(x, plot.y, axis.x(seconds((time + length).0)) - x, plot.height), 0.0),
                );
            }
            let label = event_label(action, self.topic, &self.settings_at(time));
            let length = label.chars().count() as f64 * CHARACTER_WIDTH + 12.0;
            let is_free = |from: f64| {
                (0.0..=width - length).contains(&from)
                    && taken.iter().all(|&(start, end)| from + length <= start || end <= from)
            };
            let sides = [(x, "label", x + 6.0), (x - length, "label end", x - 6.0)];
            let side = sides.into_iter().find(|(from, ..)| is_free(*from));
            drawing
                .path("event", line(&[(x, if side.is_some() { plot.y - 18.0 } else { plot.y }), (x, plot.bottom())]));
            if let Some((from, class, anchor)) = side {
                taken.push((from, from + length));
                drawing.text(class, (anchor, plot.y - 7.0), label);
            }
        }
    }
}

/// The short label that marks an action on the timeline, such as "Crash" or "Cache flushed".
pub(super) fn event_label(action: Action, topic: Topic, settings: &Settings) -> String {
    match action {
        Action::Set(Setting::Zipf, 1..) => "One key turns hot".to_owned(),
        Action::Set(setting, value) => {
            format!("{}: {}", setting.describe().label, SweepResults::value_name(setting, value).to_lowercase())
        }
        Action::Burst(calls) => format!("{} calls at once", whole(calls.into())),
        Action::Stall(_, length) => format!("Stall for {length}"),
        Action::Partition(_) | Action::Isolate(_) => "Partition".to_owned(),
        Action::Lag(_, delay) => format!("Lag of {delay}"),
        Action::Degrade { .. } => "Bad links".to_owned(),
        Action::Heal(_) => "Heal".to_owned(),
        Action::Crash(_) => "Crash".to_owned(),
        Action::Restart(_) | Action::RestartCoordinator => "Restart".to_owned(),
        Action::AddShard => format!("New {}", topic.group()),
        Action::FlushCache if let Some(part) = flushed_part(settings) => format!("{part} flushed"),
        Action::FlushCache => "Cache flushed".to_owned(),
        Action::CrashWorkers => "Workers crash".to_owned(),
        Action::CrashCoordinator if settings.crash_point != CrashPoint::AtOnce => "Crash planned".to_owned(),
        Action::CrashCoordinator => "Coordinator crashes".to_owned(),
    }
}
