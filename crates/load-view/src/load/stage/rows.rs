//! A row for each shard, or for each replica of a single shard, with its queue.

use netsplit_sim::protocol::Role;
use netsplit_view::stage::mechanisms::Tone;

use super::{cluster, queue};
use crate::load::Moment;
use crate::load::drawing::{Area, Drawing, Phrase, Point, curve, line, rectangle};
use crate::load::moment::node_capacity;
use crate::load::shard::{Health, LONG_QUEUE};
use crate::load::units::{counted, duration, percent, whole};

/// The space between neighbouring rows, in pixels.
const GAP: f64 = 8.0;
/// The greatest height of a row, in pixels.
const TALLEST: f64 = 105.0;

/// The space between the rows of a low stage, and the least height of each, in pixels.
const LOW_GAP: f64 = 3.0;
const LOWEST: f64 = 34.0;

/// How the rows are arranged.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Form {
    Wide,
    Narrow,
    /// The words beside the queue, and no picture of a shard's nodes.
    Low,
}

/// The least height of this many rows on a low stage, in pixels.
pub(super) fn low_height(rows: usize) -> f64 {
    rows as f64 * (LOWEST + LOW_GAP)
}

/// The least height that this many rows of shards or replicas need, in pixels.
pub(super) fn height(rows: usize, is_narrow: bool, is_compact: bool) -> f64 {
    let row = match (is_narrow, is_compact) {
        (true, true) => 72.0,
        (true, false) => 96.0,
        (false, _) => 80.0,
    };
    rows as f64 * (row + GAP) - GAP + 1.0
}

/// The areas of `count` rows of equal height, from the top down, centred vertically in `room`.
fn areas(room: Area, count: usize, form: Form) -> impl Iterator<Item = Area> {
    let room = if form == Form::Wide { Area { x: room.x + 40.0, width: room.width - 40.0, ..room } } else { room };
    let (gap, tallest) = if form == Form::Low { (LOW_GAP, 2.0 * LOWEST) } else { (GAP, TALLEST) };
    let height = ((room.height + gap) / count as f64 - gap).min(tallest);
    let top = room.middle() - (count as f64 * (height + gap) - gap) / 2.0;
    (0..count).map(move |at| Area { y: top + at as f64 * (height + gap), height, ..room })
}

/// What the row of a shard or a replica shows, apart from its nodes.
struct Row {
    title: Phrase,
    status: Phrase,
    health: Health,
    /// How many requests are waiting, and how many of those have expired.
    queued: [u32; 2],
    /// Whether every request is being rejected, which explains an empty queue.
    rejects_all: bool,
}

impl Row {
    /// Draws the row's title, queue and status in `area`, and the line to it from the router at `exit`. It leaves
    /// `nodes` pixels free on the right, for the nodes.
    fn draw(self, drawing: &mut Drawing, exit: Point, area: Area, nodes: f64, form: Form) {
        let (entry, has_trunk) = ((area.x, area.middle()), form != Form::Wide);
        // Where the rows share one trunk, only the branch may show a row's health.
        let route = if has_trunk { line(&[(exit.0, entry.1), entry]) } else { curve(exit, entry) };
        drawing.path("route", if has_trunk { line(&[exit, (exit.0, entry.1 + 2.0)]) } else { String::new() });
        drawing.path(["route", "route slow", "route failing"][self.health as usize], route);
        drawing.path("sheet", rectangle(area, 14.0));
        let left = area.x + if has_trunk { 10.0 } else { 16.0 };
        let (reach, half, queue_left) = match form {
            Form::Low => (7.5, 12.0, left + 300.0),
            _ => ((area.height * 0.31).max(27.0).min(area.height / 2.0 - 12.0), (area.height * 0.145).min(15.0), left),
        };
        drawing.text("mute body", (left, area.middle() - reach + 4.0), self.title);
        let trough = Area::new(queue_left, area.middle() - half, area.right() - nodes - queue_left, 2.0 * half);
        drawing.path("trough", rectangle(trough, 8.0));
        drawing.arrow((trough.right(), area.middle()), (trough.right() + 13.0, area.middle()));
        let inside = Area::new(trough.x + 6.0, trough.y + 3.0, trough.width - 10.0, trough.height - 6.0);
        let class = if self.health == Health::Healthy { "mark-line" } else { "mark-slow" };
        let filled = queue::draw(drawing, inside, 3, self.queued, class);
        let text = match self.queued[0] {
            0 if self.rejects_all => "Rejected at once".to_owned(),
            0 => "Queue is empty".to_owned(),
            count => format!("{} queued", whole(count.into())),
        };
        let fits = filled.start - trough.x > 100.0;
        drawing.text("mute", (trough.x + 10.0, area.middle() + 4.0), if fits { text } else { String::new() });
        drawing.text("mute", (left, area.middle() + reach + 4.0), self.status);
    }
}

/// Draws a row for each shard in `room`, with its queue, its nodes and a line from the router at `exit`. If there are
/// several, they are clickable, and the `selected` one is outlined.
pub(super) fn draw_shards(
    drawing: &mut Drawing,
    moment: &Moment,
    exit: Point,
    room: Area,
    selected: usize,
    form: Form,
) {
    let count = moment.shards.len();
    for ((at, shard), area) in moment.shards.iter().enumerate().zip(areas(room, count, form)) {
        let name = if count > 1 || moment.topic.is_about_shards() { moment.shard_name(at) } else { "Store".to_owned() };
        let about = match () {
            () if count == 1 && !moment.has_rates() => String::new(),
            () if count == 1 => format!(" · {} requests/s", whole(shard.requests)),
            () if moment.sample().gauges.keys_to_move > 0 => format!(" · {} of requests", percent(moment.share(at))),
            () if form == Form::Narrow => format!(" · expects {}", percent(moment.share(at))),
            () => format!(" · expects {} of requests", percent(moment.share(at))),
        };
        let is_compact = area.width < 480.0;
        let mut status = shard.status(moment.is_hot(at));
        if is_compact && shard.is_torn() {
            // The tear runs through where the rest would be.
            status = Phrase::new("", "Partitioned", "", status.tone);
        }
        let row = Row {
            title: Phrase::new("", &name, &about, Tone::Plain),
            status,
            health: shard.health,
            queued: [shard.queued(), shard.expired()],
            rejects_all: shard.rejects_all,
        };
        let nodes = match form {
            Form::Low => 22.0,
            _ if is_compact => 150.0,
            _ => 216.0,
        };
        row.draw(drawing, exit, area, nodes, form);
        if count > 1 {
            drawing.path("selected", if at == selected { rectangle(area, 14.0) } else { String::new() });
            drawing.shards.push((area, name));
        }
        if form == Form::Low {
            continue;
        }
        let (right, middle) = (area.right(), area.middle());
        let (front, behind, radius) = match is_compact {
            true => (((right - nodes + 31.0, middle), 15.0), Area::new(right - 62.0, middle - 27.0, 54.0, 50.0), 12.0),
            false => {
                (((right - nodes + 40.0, middle), 20.0), Area::new(right - 107.0, middle - 28.0, 86.0, 62.0), 15.0)
            }
        };
        cluster::draw(drawing, shard, front, behind, radius, area);
    }
}

/// Draws a row for each replica of the first shard in `room`, with its queue, its status and a line from the router at
/// `exit`.
pub(super) fn draw_replicas(drawing: &mut Drawing, moment: &Moment, exit: Point, room: Area, form: Form) {
    let shard = &moment.shards[0];
    for ((slot, node), area) in shard.sample.nodes.iter().enumerate().zip(areas(room, shard.sample.nodes.len(), form)) {
        let is_backed_up = f64::from(node.queued) >= LONG_QUEUE * f64::from(moment.settings.threads);
        let queued = format!(" {} queued", whole(node.queued.into()));
        let (health, status) = match node.role {
            None => (Health::Failing, Phrase::new("", "Down", "", Tone::Bad)),
            _ if node.cut_links & 1 == 1 => {
                (Health::Failing, Phrase::new("", "Partitioned", " from the router", Tone::Bad))
            }
            _ if node.is_stalled => (Health::Slow, Phrase::new("", "Stalled:", &queued, Tone::Wait)),
            _ if node.repair_keys > 0 && shard.busy[slot] >= 0.9 => {
                let requests = format!(" and {} wait", counted(node.queued.into(), "request"));
                let after = if node.queued > 0 { requests.as_str() } else { " to apply" };
                (
                    if is_backed_up { Health::Slow } else { Health::Healthy },
                    Phrase::new("", &counted(node.repair_keys.into(), "repair"), after, Tone::Wait),
                )
            }
            _ if is_backed_up => {
                let wait = duration(f64::from(node.queued) / node_capacity(&moment.settings));
                (Health::Slow, Phrase::new("", "Backed up:", &format!("{queued}, ≈{wait} wait"), Tone::Wait))
            }
            _ => (Health::Healthy, format!("{} busy", percent(shard.busy[slot])).into()),
        };
        let newest = shard.sample.nodes.iter().map(|it| it.applied).max().unwrap_or(0);
        let about = match (node.role, newest - node.applied) {
            (None, _) => String::new(),
            (Some(Role::Follower), behind @ 2..) => format!(" · follower, {} entries behind", whole(behind.into())),
            (Some(role), _) => format!(" · {}", role.word()),
        };
        let title = Phrase::new("", &format!("n{}", slot + 1), &about, Tone::Plain);
        let row = Row { title, status, health, queued: [node.queued, node.expired], rejects_all: false };
        row.draw(drawing, exit, area, if form == Form::Low { 22.0 } else { 72.0 }, form);
        if form != Form::Low {
            cluster::draw_node(drawing, node, slot, ((area.right() - 34.0, area.middle()), 20.0));
        }
    }
}
