//! One leader's queue in detail, with the loop that timeouts and retries form around it.

use netsplit_load::Measure;
use netsplit_view::stage::mechanisms::Tone;

use super::{clients, cluster, queue};
use crate::load::Moment;
use crate::load::drawing::{Area, Drawing, Phrase, Point, arrowhead, bent_line, line, rectangle};
use crate::load::shard::ShardState;
use crate::load::units::{counted, percent, whole};

/// How many markers stand for the clients in the close-up.
const CLIENTS: usize = 60;
/// The caption that explains the numbers on the nodes.
const NODE_NUMBERS: &str = "Nodes count applied log entries";

/// The least height of the low form, in pixels.
pub(super) const LOW_HEIGHT: f64 = 224.0;

/// The least height of the close-up of a leader's queue, in pixels.
pub(super) fn height(is_narrow: bool) -> f64 {
    if is_narrow { 538.0 } else { 352.0 }
}

/// Draws the close-up of a single shard: the clients, the leader's queue, the nodes, and the flows of retries and
/// replies.
pub(super) fn draw(drawing: &mut Drawing, moment: &Moment, whole_stage: Area, is_narrow: bool) {
    let sheet = whole_stage.grown(-0.5);
    drawing.path("sheet", rectangle(sheet, 20.0));
    if is_narrow { draw_narrow(drawing, moment, sheet) } else { draw_wide(drawing, moment, sheet) }
}

/// Draws the close-up from left to right on the background area `sheet`: clients, queue, nodes.
fn draw_wide(drawing: &mut Drawing, moment: &Moment, sheet: Area) {
    let (shard, width, middle) = (&moment.shards[0], sheet.right(), sheet.middle() + 2.0);
    let card = Area::new(12.0, middle - 102.0, 148.0, 204.0);
    draw_clients(drawing, moment, card, Area::new(24.0, card.y + 57.0, 124.0, 81.0), (26.0, card.y + 166.0));
    let queue = Area::new(222.0, middle - 48.0, width - 520.0, 96.0);
    drawing.arrow((161.0, middle), (218.0, middle));
    drawing.text("label centre", (189.0, middle - 11.0), offered(moment));
    draw_queue(drawing, moment, queue, queue.right());
    let (top, bottom) = (middle - 140.0, middle + 138.0);
    draw_retries(drawing, moment, &[(234.0, queue.y - 4.0), (234.0, top), (86.0, top), (86.0, card.y - 5.0)]);
    drawing.text("mute body", (248.0, top + 10.0), retries(moment, true));
    let leader = (width - 216.0, middle);
    drawing.arrow((queue.right(), middle), (leader.0 - 58.0, middle));
    cluster::draw(drawing, shard, (leader, 48.0), Area::new(width - 110.0, middle - 140.0, 80.0, 280.0), 40.0, sheet);
    drawing.text("label centre", (leader.0, middle + 75.0), activity(moment));
    let centre = leader.0.midpoint(86.0) + 40.0;
    let back = [(centre - 152.0, bottom), (86.0, bottom), (86.0, card.bottom() + 7.0)];
    drawing.path(
        "reply",
        bent_line(&[(leader.0, middle + 88.0), (leader.0, bottom), (centre + 152.0, bottom)]) + &bent_line(&back),
    );
    drawing.path("wire", arrowhead(back[1], back[2]));
    drawing.text("mute body centre", (centre, bottom + 4.0), replies(moment));
    drawing.text("mute end", (width - 16.0, sheet.bottom() - 10.0), NODE_NUMBERS);
    drawing.text("mute", (16.0, sheet.bottom() - 10.0), format!("{}, and vary by chance", rate_window(moment)));
}

/// Draws the close-up from left to right on a low stage, without its footnotes.
pub(super) fn draw_low(drawing: &mut Drawing, moment: &Moment, whole_stage: Area) {
    let sheet = whole_stage.grown(-0.5);
    drawing.path("sheet", rectangle(sheet, 20.0));
    let (shard, width, middle) = (&moment.shards[0], sheet.right(), sheet.middle());
    let card = Area::new(10.0, middle - 102.0, 148.0, 204.0);
    draw_clients(drawing, moment, card, Area::new(22.0, card.y + 57.0, 124.0, 81.0), (24.0, card.y + 166.0));
    let leader = (width - 124.0, middle);
    let queue = Area::new(210.0, middle - 28.0, leader.0 - 260.0, 56.0);
    drawing.arrow((card.right() + 2.0, middle), (queue.x - 4.0, middle));
    drawing.text("label centre", (184.0, middle - 11.0), offered(moment));
    draw_queue(drawing, moment, queue, queue.right());
    let (top, bottom, back) = (middle - 88.0, middle + 92.0, card.right() + 6.0);
    draw_retries(drawing, moment, &[(220.0, queue.y - 4.0), (220.0, top), (back, top)]);
    drawing.text("mute", (232.0, top + 4.0), retries(moment, true));
    drawing.arrow((queue.right(), middle), (leader.0 - 36.0, middle));
    cluster::draw(drawing, shard, (leader, 30.0), Area::new(width - 62.0, middle - 84.0, 50.0, 168.0), 20.0, sheet);
    drawing.text("label centre", (leader.0, middle + 50.0), activity(moment));
    let (route, centre) = ([(leader.0, middle + 60.0), (leader.0, bottom), (back, bottom)], leader.0.midpoint(back));
    drawing.path("reply", bent_line(&route));
    drawing.path("wire", arrowhead(route[1], route[2]));
    drawing.text("mute centre halo", (centre, bottom + 4.0), replies(moment));
}

/// Draws the close-up from top to bottom on the background area `sheet`: clients, queue, nodes.
fn draw_narrow(drawing: &mut Drawing, moment: &Moment, sheet: Area) {
    let (shard, width) = (&moment.shards[0], sheet.right());
    let card = Area::new(12.0, 12.0, width - 24.0, 100.0);
    draw_clients(drawing, moment, card, Area::new(card.right() - 134.0, 22.0, 124.0, 81.0), (26.0, 79.0));
    let queue = Area::new(12.0, 196.0, width - 24.0, 96.0);
    drawing.arrow((26.0, 114.0), (26.0, 192.0));
    drawing.text("label", (34.0, 137.0), offered(moment));
    draw_queue(drawing, moment, queue, width - 40.0);
    draw_retries(drawing, moment, &[(width - 26.0, 192.0), (width - 26.0, 117.0)]);
    drawing.text("mute end", (width - 40.0, 137.0), retries(moment, false));
    // The nodes read from left to right here too, so the served requests double back to the leader.
    let leader = (88.0, 408.0);
    let served = [(width - 22.0, 294.0), (width - 22.0, 346.0), (22.0, 346.0), (22.0, leader.1), (44.0, leader.1)];
    drawing.path("wire", bent_line(&served) + &arrowhead(served[3], served[4]));
    let nodes = Area::new(0.5, 352.0, sheet.width, 112.0);
    cluster::draw(drawing, shard, (leader, 36.0), Area::new(width - 146.0, 356.0, 130.0, 104.0), 28.0, nodes);
    drawing.text("label centre", (leader.0, 464.0), activity(moment));
    drawing.text("mute centre", (width / 2.0, 486.0), replies(moment));
    drawing.text("mute centre", (width / 2.0, 506.0), rate_window(moment));
    drawing.text("mute centre", (width / 2.0, 524.0), NODE_NUMBERS);
}

/// The caption that says what the rates in the picture are based on.
fn rate_window(moment: &Moment) -> String {
    format!("Rates are measured over the {}", moment.recent_name())
}

/// The label of the arrow into the queue: the requests per second, including retries.
fn offered(moment: &Moment) -> String {
    moment.rate(Measure::Requests).map_or(String::new(), |rate| whole(rate) + "/s")
}

/// Draws the clients' card with a grid of markers. The fraction marked as retrying is the fraction of the recent
/// requests that were retries.
fn draw_clients(drawing: &mut Drawing, moment: &Moment, card: Area, grid: Area, legend: Point) {
    clients::card(drawing, card, clients::load(moment));
    let share =
        moment.recent().rate(|it| it.retries) / moment.recent().measure(Measure::Requests).unwrap_or(0.0).max(1.0);
    let retrying = (share * CLIENTS as f64).round() as usize;
    // 37 and 60 have no common factor, so this scatters the marks and uses each position once.
    let kinds: Vec<usize> = (0..CLIENTS).map(|at| if at * 37 % CLIENTS < retrying { 1 } else { 2 }).collect();
    clients::marks(drawing, grid, 10, &kinds, legend, [None, Some("retrying".into()), Some("first attempt".into())]);
}

/// Draws the first shard's queue in `area`, with its length and trend above it and, if any requests have expired,
/// brackets below it. The labels end at the x coordinate `right`.
fn draw_queue(drawing: &mut Drawing, moment: &Moment, area: Area, right: f64) {
    let shard = &moment.shards[0];
    let (queued, expired) = (shard.queued(), shard.expired());
    let has_room = right - area.x >= 300.0;
    drawing.path("trough", rectangle(area, 10.0));
    let inside = area.grown(-6.5);
    let filled = queue::draw(drawing, inside, 6, [queued, expired], "ink");
    // Above a short queue, the full title would run into the line of the retries.
    let length = if right - area.x >= 220.0 { counted(queued.into(), "request") } else { whole(queued.into()) };
    drawing.text("title end", (right, area.y - 30.0), length + " queued");
    let growth = moment.queue_growth();
    let trend = match growth.abs() >= 10.0 && shard.is_backed_up && has_room && moment.has_rates() {
        true => format!("{} by {}/s · ", if growth > 0.0 { "growing" } else { "shrinking" }, whole(growth.abs())),
        false => String::new(),
    };
    drawing.text("mute end", (right, area.y - 11.0), format!("{trend}one square is {}", whole(filled.scale)));
    if expired == 0 {
        return;
    }
    let (y, end) = (area.bottom() + 5.0, inside.right().min(right + 10.0));
    let bracket =
        |from: f64, to: f64| line(&[(from + 2.0, y), (from + 2.0, y + 4.0), (to - 2.0, y + 4.0), (to - 2.0, y)]);
    if filled.start < filled.expired_start {
        drawing.path("bracket", bracket(filled.start, filled.expired_start.min(end)));
    }
    if filled.expired_start + 4.0 < end {
        drawing.path("event", bracket(filled.expired_start, end));
    }
    let x = filled.start.min(right - 280.0).max(inside.x) + 2.0;
    drawing.text("label", (x, y + 22.0), whole((queued - expired).into()) + " live");
    drawing.text("label end", (end.min(right) - 2.0, y + 22.0), whole(expired.into()) + " expired");
    if has_room {
        drawing.text("mute", (x, y + 38.0), "still awaited");
    }
    drawing.text("mute end", (end.min(right) - 2.0, y + 38.0), "their clients have timed out");
}

/// Draws the arrow along `route` from the queue back to the clients, animated if there were recent retries.
fn draw_retries(drawing: &mut Drawing, moment: &Moment, route: &[Point]) {
    let is_active = moment.recent().count(|it| it.retries) > 0.0;
    let head = arrowhead(route[route.len() - 2], route[route.len() - 1]);
    drawing.path(if is_active { "loop" } else { "wire idle" }, bent_line(route) + &head);
    drawing.path("loop moving", if is_active { bent_line(route) } else { String::new() });
}

/// The label of the retry arrow: the retries per second and, if `has_room`, what causes them.
fn retries(moment: &Moment, has_room: bool) -> Phrase {
    let window = moment.recent();
    let rate = window.rate(|it| it.retries);
    let cause = match window.count(|it| it.shed) > 0.0 {
        _ if moment.settings.retries == 0 => return "Clients don’t retry".into(),
        _ if rate == 0.0 => return "No call is retrying".into(),
        _ if rate < 0.5 || !moment.has_rates() => return "Some calls are retrying".into(),
        _ if !has_room => String::new(),
        true => "Rejections cause ".to_owned(),
        false if moment.shards[0].expired() > 0 || window.count(|it| it.dropped) > 0.0 => {
            format!("Timeouts after {} cause ", moment.settings.timeout)
        }
        false => "Failed attempts cause ".to_owned(),
    };
    Phrase::new(&cause, &format!("{} retries/s", whole(rate)), "", Tone::Wait)
}

/// The label under the leader: "Stalled", or the recent utilization of the shard's busiest node.
fn activity(moment: &Moment) -> Phrase {
    match moment.shards[0].front().is_stalled {
        true => Phrase::new("", "Stalled", "", Tone::Bad),
        false => format!("{} busy", percent(ShardState::of(moment.recent(), 0, &moment.settings).busiest())).into(),
    }
}

/// The label of the reply arrow: the replies per second, and whether they are in time or requests are being rejected.
fn replies(moment: &Moment) -> Phrase {
    let window = moment.recent();
    let (in_time, late, shed) =
        (window.rate(|it| it.succeeded), window.rate(|it| it.late_replies), window.rate(|it| it.shed));
    let (after, tone) = match (in_time > 0.0, late > 0.0) {
        _ if moment.shards[0].front().is_stalled => return "No replies during the stall".into(),
        _ if !moment.has_rates() => return "Replies".into(),
        _ if shed >= 0.5 => (format!(", and {} rejections/s", whole(shed)), Tone::Wait),
        (false, false) => return "No replies".into(),
        (false, true) => (", all too late to be used".to_owned(), Tone::Bad),
        (true, true) if late < 0.5 => (", nearly all in time".to_owned(), Tone::Wait),
        (true, true) => (format!(", {} of them too late", whole(late)), Tone::Wait),
        (true, false) => (", all in time".to_owned(), Tone::Ok),
    };
    Phrase::new("", &format!("{} replies/s", whole(in_time + late)), &after, tone)
}
