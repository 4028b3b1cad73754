//! The timeline below a run: the figure that tells its story, over time, with its faults.

use netsplit_load::SAMPLE_INTERVAL;
use netsplit_load::application::{Frame, Report, Workload};
use netsplit_load_view::load::drawing::{CHARACTER_WIDTH, Drawing, Point, circle, line};
use netsplit_load_view::load::units::round_step;

use super::Run;
use super::words::{capital, plural, whole};

/// Below this width in pixels, the chart has no axes.
const NARROW: f64 = 400.0;
/// The number of requests queued at one node from which the chart plots the length of node queues.
const BACKED_UP: u32 = 20;
/// The number of outstanding writes to timelines from which the chart plots them.
const LONG_FAN_OUT: u32 = 100;

/// The x coordinate at which the time axis begins in a chart of this width, both in pixels.
#[must_use]
pub fn left_margin(width: f64) -> f64 {
    if width < NARROW { 0.0 } else { 72.0 }
}

/// Draws `values` up to and including `index` as an area chart within the given edges, scaled so that `most` reaches
/// the top. Returns the position of the last point drawn.
pub(super) fn plot(
    drawing: &mut Drawing,
    values: &[u32],
    index: usize,
    [left, right, top, bottom]: [f64; 4],
    most: f64,
) -> Point {
    let point = |(at, value): (usize, &u32)| {
        (
            left + (right - left) * (at + 1) as f64 / values.len() as f64,
            bottom - (bottom - top) * f64::from(*value) / most,
        )
    };
    let points: Vec<Point> =
        [(left, bottom)].into_iter().chain(values[..=index].iter().enumerate().map(point)).collect();
    let last = points[points.len() - 1];
    drawing.path("under-series", line(&[&points[..], &[(last.0, bottom)]].concat()));
    drawing.path("series waiting", line(&points));
    drawing.path("event", line(&[(left, bottom), (right, bottom)]));
    last
}

impl Run {
    /// For each 100 ms sample of the run, the number of requests in the longest queue at any node.
    pub(super) fn node_queues(&self) -> Vec<u32> {
        self.report.samples.iter().map(|it| it.nodes().map(|node| node.queued).max().unwrap_or(0)).collect()
    }

    /// The title and the values, one for each 100 ms sample, of the metric that the timeline chart plots. It is the one
    /// most relevant to this run, such as the backlog, the replication lag or the number of sales.
    fn series(&self) -> (String, Vec<u32>) {
        let (report, settings, queues) = (&self.report, self.settings(), self.node_queues());
        let (name, values): (&str, Vec<u32>) = match settings.workload {
            _ if self.app().load.work_queue => ("Backlog", report.samples.iter().map(|it| it.gauges.backlog).collect()),
            Workload::Feed if report.frames.iter().any(|it| it.fan_out_backlog >= LONG_FAN_OUT) => {
                ("Timeline writes to do", report.frames.iter().map(|it| it.fan_out_backlog).collect())
            }
            _ if queues.iter().any(|queued| *queued >= BACKED_UP) => ("Longest node queue", queues),
            Workload::Transfer => {
                ("Unfinished transfers", report.samples.iter().map(|it| it.gauges.transfers.iter().sum()).collect())
            }
            Workload::Chat if report.frames.iter().any(|it| it.offline > 0) => {
                ("Phones offline", report.frames.iter().map(|it| it.offline).collect())
            }
            Workload::Feed | Workload::Chat => (
                "Store requests per 100 ms",
                report.samples.iter().map(|it| it.shards.iter().map(|shard| shard.counts.requests).sum()).collect(),
            ),
            _ if settings.read_replicas > 0 => {
                ("Replication lag in ms", report.frames.iter().map(|it| (it.lag.0 / 1_000) as u32).collect())
            }
            _ if settings.users == 0 => {
                let served = report.frames.iter().map(|it| it.sum(|site| site.readers - site.failed_reads)).collect();
                return (format!("{} served", capital(&plural(&self.words().reader, 2))), served);
            }
            Workload::Claim => {
                return (capital(&plural(&self.words().claim, 2)), report.frames.iter().map(Frame::charged).collect());
            }
            Workload::Count => {
                let served = report.frames.iter().map(|it| it.sum(|site| site.served)).collect();
                return (capital(&plural(&self.words().record, 2)), served);
            }
        };
        (name.to_owned(), values)
    }

    /// Draws the run's timeline chart at a size in pixels: its most relevant metric up to the sample `index`, with a
    /// playhead there. Unless the chart is narrow, it also has axes and marks the faults.
    #[must_use]
    pub fn chart(&self, index: usize, width: f64, height: f64) -> Drawing {
        let (mut drawing, (name, values)) = (Drawing::default(), self.series());
        let (left, end) = (left_margin(width), self.report.end().0 as f64);
        let most = f64::from(values.iter().copied().max().unwrap_or(0).max(1));
        let x_of = |time: u64| left + (width - left) * time as f64 / end;
        if width < NARROW {
            let (x, y) = plot(&mut drawing, &values, index, [0.0, width, 28.0, height - 10.0], most);
            let time = format!("{:.1} s", Report::time_of(index).0 as f64 / 1e6);
            drawing.path("playhead", line(&[(x, 24.0), (x, height - 8.0)]) + &circle((x, y), 5.0));
            drawing.text("mute", (0.0, 17.0), name);
            drawing.text("label end", (width, 17.0), time);
            return drawing;
        }
        let (top, bottom) = (50.0, height - 26.0);
        let step = [1.0, 2.0, 5.0]
            .into_iter()
            .map(|part| round_step(most / 2.5 * part))
            .rfind(|it| *it <= most)
            .unwrap_or(1.0);
        let level = bottom - (bottom - top) * step / most;
        drawing.text("label", (0.0, 26.0), name.clone());
        drawing.text("mute end", (left - 8.0, bottom + 4.0), "0");
        drawing.text("mute end", (left - 8.0, level + 4.0), whole(step as u32));
        drawing.path("grid", line(&[(left, level), (width, level)]));
        let tick = round_step(end / 1e6 / ((width - left) / 110.0)) as u64 * 1_000_000;
        for time in (0..end as u64).step_by(tick as usize).filter(|time| x_of(*time) < width - 16.0) {
            drawing.text("mute centre", (x_of(time), bottom + 18.0), format!("{} s", time / 1_000_000));
        }
        let faults = self.app().faults.iter().map(|(time, fault)| (time.0, self.describe_fault(*fault).0));
        let rush = self.settings().rush.0;
        let mut marks: Vec<(u64, &str)> = faults.collect();
        marks.extend((marks.is_empty() && rush + SAMPLE_INTERVAL.0 < end as u64).then_some((rush, "Rush ends")));
        let mut free_from = name.chars().count() as f64 * (CHARACTER_WIDTH + 0.6) + 8.0;
        for (time, label) in marks {
            let (x, length) = (x_of(time), label.len() as f64 * CHARACTER_WIDTH);
            drawing.path("capacity", line(&[(x, if x < free_from { 32.0 } else { 12.0 }), (x, bottom)]));
            let start = (x + 6.0).max(free_from);
            if start + length <= width {
                drawing.text("mute", (start, 24.0), label);
                free_from = start + length + 8.0;
            }
        }
        let (x, y) = plot(&mut drawing, &values, index, [left, width, top, bottom], most);
        drawing.path("playhead", line(&[(x, 32.0), (x, bottom)]) + &circle((x, y), 5.0));
        let (class, shift) = if x < left + 70.0 { ("label", 10.0) } else { ("label end", -10.0) };
        drawing.text(class, (x + shift, y - 9.0), whole(values[index]));
        drawing
    }
}
