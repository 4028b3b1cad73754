//! The picture on the card of a load scenario or of a lesson under load: its mechanism, or its queues at their worst.

use netsplit_load::Sample;
use netsplit_load::details::Details;
use netsplit_sim::base::{SimDuration, SimTime};
use netsplit_sim::protocol::Role;
use netsplit_view::stage::thumbnail::SIZE;

use super::drawing::{Area, Drawing, circle, cross, line, rectangle};
use super::moment::time_of;
use super::shard::Health;
use super::stage::queue;
use super::{LoadRun, Moment, Topic};

/// The most queues that a thumbnail draws as rows. With more shards than this, it draws tiles.
const ROWS_MAX: usize = 5;
/// How long after a scenario's last scheduled action the search for its worst moment goes on.
const AFTERMATH: SimDuration = SimDuration::from_secs(8);

/// One row of a thumbnail: a queue, and the shard or replica that serves it.
struct Row {
    /// How many requests and jobs are waiting, and how many of those have expired.
    queued: [u32; 2],
    health: Health,
    /// Whether its disc is drawn as a leader: the replica is one, or the shard has one and isn't split by a partition.
    has_leader: bool,
}

impl LoadRun {
    /// How far the run must be simulated for its thumbnail.
    #[must_use]
    pub fn thumbnail_time(&self) -> SimTime {
        let last_event = self.scenario().schedule.last().map_or(SimTime::ZERO, |(time, _)| *time);
        (last_event + AFTERMATH).min(self.end())
    }

    /// Draws a small picture of the worst moment so far: the one with the most failing shards, and then the most
    /// waiting work. `None` if nothing has been simulated yet.
    pub fn thumbnail(&mut self) -> Option<Drawing> {
        let whole = self.moment(self.reached())?;
        let waiting = |it: &Sample| match &it.details {
            Details { bank: Some(bank), .. } => bank.waiting_reads + 100 * u32::from(it.gauges.is_coordinator_down),
            Details { moves: Some(_), .. } => u32::MAX,
            Details { calls, .. } if whole.topic == Topic::TailLatency && whole.mechanism.is_some() => {
                calls.iter().flat_map(|call| &call.requests).map(|request| request.end.0 as u32).max().unwrap_or(0)
            }
            _ => it.nodes().map(|node| node.queued).sum::<u32>() + it.gauges.backlog,
        };
        let failing = |at: usize| self.health[at].iter().filter(|it| **it == Health::Failing).count();
        let worst = (0..whole.samples.len()).max_by_key(|at| (failing(*at), waiting(&whole.samples[*at])))?;
        let (moment, mut drawing) = (self.moment(time_of(worst + 1))?, Drawing::default());
        match (&moment.mechanism, moment.shards.len()) {
            (Some(it), _) => {
                it.draw_thumbnail(&moment, &mut drawing, Area::new(0.0, 0.0, SIZE.0.into(), SIZE.1.into()))
            }
            (None, ..=ROWS_MAX) => draw_rows(&mut drawing, &rows(&moment)),
            _ => draw_tiles(&mut drawing, &moment),
        }
        Some(drawing)
    }
}

/// A row for each shard or, if the replicas of a single shard all take requests, for each of those.
fn rows(moment: &Moment) -> Vec<Row> {
    let (first, backlog) = (&moment.shards[0], moment.sample().gauges.backlog);
    if moment.shows_replicas() {
        let row = |node: &netsplit_load::NodeSample| Row {
            queued: [node.queued, node.expired],
            health: if node.role.is_none() { Health::Failing } else { Health::Healthy },
            has_leader: node.role == Some(Role::Leader),
        };
        return first.sample.nodes.iter().take(ROWS_MAX).map(row).collect();
    }
    let row = |it: &super::shard::ShardState| Row {
        queued: [it.queued() + backlog, it.expired()],
        health: it.health,
        has_leader: it.sample.leader.is_some() && !it.is_torn(),
    };
    moment.shards.iter().map(row).collect()
}

/// Draws a thumbnail's rows, each as a queue that leads to a node.
fn draw_rows(drawing: &mut Drawing, rows: &[Row]) {
    let (width, height) = (f64::from(SIZE.0), f64::from(SIZE.1));
    let pitch = ((height - 12.0) / rows.len() as f64).min(52.0);
    let (top, radius) = ((height - pitch * rows.len() as f64) / 2.0, (pitch / 2.0 - 2.0).min(17.0));
    for (at, row) in rows.iter().enumerate() {
        let middle = top + pitch * (at as f64 + 0.5);
        let trough = Area::new(14.0, middle - pitch / 2.0 + 2.0, width - 48.0 - 2.0 * radius, pitch - 4.0);
        drawing.path("sheet", rectangle(trough, 6.0));
        let class = if row.queued[0] < 30 { "mark-line" } else { "mark-slow" };
        queue::draw(drawing, trough.grown(-3.0), (pitch / 12.0).max(1.0) as usize, row.queued, class);
        let centre = (width - 14.0 - radius, middle);
        if row.health == Health::Failing && row.queued[0] == 0 {
            drawing.path("cross", cross((trough.right() + 10.0, middle), 3.5));
        } else {
            drawing.path("wire", line(&[(trough.right() + 3.0, middle), (centre.0 - radius - 3.0, middle)]));
        }
        drawing.path(if row.has_leader { "mark-leader" } else { "mark-calm" }, circle(centre, radius));
    }
}

/// Draws a thumbnail of many shards as a grid of tiles, ten to a row, coloured by their health.
fn draw_tiles(drawing: &mut Drawing, moment: &Moment) {
    let rows = moment.shards.len().div_ceil(10) as f64;
    let (left, top) = (f64::from(SIZE.0) / 2.0 - 95.0, f64::from(SIZE.1) / 2.0 - rows * 8.5);
    let mut paths: [String; 3] = Default::default();
    for (at, shard) in moment.shards.iter().enumerate() {
        let tile = Area::new(left + 19.0 * (at % 10) as f64 + 1.5, top + 17.0 * (at / 10) as f64 + 1.5, 16.0, 14.0);
        // A failing tile is round, so that colour isn't the only signal.
        paths[shard.health as usize] += &rectangle(tile, if shard.health == Health::Failing { 7.0 } else { 3.0 });
    }
    for (class, data) in ["mark-calm", "mark-slow", "mark-failing"].into_iter().zip(paths) {
        drawing.path(class, data);
    }
}
