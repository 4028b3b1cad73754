//! The coordinator above its two shards, with the messages between them. A phone and a slide get a compact form.

use netsplit_load::details::{Lock, Report};
use netsplit_load::{Action, Target};
use netsplit_sim::protocol::Role;
use netsplit_view::stage::mechanisms::Tone;

use super::{Message, Transfer, change, dollars, holds_lock};
use crate::load::Moment;
use crate::load::drawing::{Area, Drawing, Phrase, Point, Px, arrowhead, bent_line, circle, line, rectangle};
use crate::load::mechanism::parts::{NARROW, Pile, link, pill, pill_width, polar, sheet, tinted};
use crate::load::units::{counted, whole};

/// The heights of the coordinator's card, of a shard's card and of the report's strip on a phone.
const NARROW_HEIGHTS: [f64; 3] = [66.0, 118.0, 30.0];
/// What a shard's card on a phone needs for the button that crashes its leader.
const BUTTON_ROW: f64 = 26.0;

pub(super) fn height(it: &Transfer, moment: &Moment, width: f64) -> f64 {
    let [coordinator, shard, report] = NARROW_HEIGHTS;
    let shard = shard + 6.0 + if moment.is_free { BUTTON_ROW } else { 0.0 };
    if width < NARROW { coordinator + 2.0 * shard + if it.has_reports { report + 6.0 } else { 1.0 } } else { 404.0 }
}

pub(super) fn low_height(it: &Transfer) -> f64 {
    let [coordinator, shard, report] = NARROW_HEIGHTS;
    coordinator + shard + 9.0 + if it.has_reports { report + 5.0 } else { 0.0 }
}

pub(super) fn draw(it: &Transfer, moment: &Moment, drawing: &mut Drawing, stage: Area) {
    if stage.width < NARROW {
        return draw_compact(it, moment, drawing, stage, false);
    }
    sheet(drawing, stage);
    let top = ((stage.height - 420.0) / 2.0).max(0.0);
    let bottom = stage.height - top - 14.0 - if it.has_reports { 48.0 } else { 0.0 };
    let width = if stage.width < 800.0 { 216.0 } else { 236.0 };
    let coordinator = Area::new((stage.width - width) / 2.0, top + 16.0, width, 132.0);
    draw_coordinator(it, drawing, coordinator);
    for at in 0..2 {
        let width = stage.width / 2.0 - 22.0;
        let card = Area::new(14.0 + (width + 16.0) * at as f64, top + 186.0, width, bottom - top - 186.0);
        draw_shard(it, moment, drawing, at, card);
        let mirrored = |x: f64| if at == 0 { x } else { stage.width - x };
        // The lowest pill lies on the innermost arrow, between the others and the coordinator.
        let inner = coordinator.x - 86.0;
        let legs = [(inner - 162.0).max(26.0), (inner - 102.0).max(56.0), inner];
        for (row, message) in it.messages(at).into_iter().enumerate() {
            let (x, y, edge) = (legs[row], coordinator.y + 22.0 + 34.0 * row as f64, coordinator.x - 6.0);
            let mut points = [(mirrored(edge), y), (mirrored(x), y), (mirrored(x), card.y - 5.0)];
            if row == 1 {
                points.reverse();
            }
            let label = if row == 2 { (mirrored(x), y + 40.0) } else { (mirrored(x.midpoint(edge)), y) };
            message.into_iter().for_each(|message| draw_message(drawing, &message, points, label));
        }
    }
    if it.has_reports {
        draw_report(it, drawing, Area::new(14.0, bottom + 8.0, stage.width - 28.0, 40.0));
    }
}

fn draw_message(drawing: &mut Drawing, message: &Message, points: [Point; 3], label: Point) {
    let head = if message.is_missing() { String::new() } else { arrowhead(points[1], points[2]) };
    drawing.path(message.wire, bent_line(&points) + &head);
    if message.is_pending {
        drawing.path("wire moving", bent_line(&points));
    }
    pill(drawing, label, &message.text, message.style);
}

/// Draws the coordinator's card with its title, and a pill if it has crashed.
fn draw_coordinator_frame(it: &Transfer, drawing: &mut Drawing, card: Area, title_y: f64) {
    drawing.path(if it.is_coordinator_down { "crashed" } else { "lifted" }, rectangle(card, 14.0));
    drawing.text("title", (card.x + 12.0, title_y), "Coordinator");
    if it.is_coordinator_down {
        let centre = (card.right() - 10.0 - pill_width("Crashed") / 2.0, title_y - 5.0);
        pill(drawing, centre, "Crashed", tinted(Tone::Bad));
    }
}

fn draw_coordinator(it: &Transfer, drawing: &mut Drawing, card: Area) {
    let (left, right) = (card.x + 12.0, card.right() - 12.0);
    draw_coordinator_frame(it, drawing, card, card.y + 27.0);
    drawing.text("mute", (left, card.y + 48.0), it.subject());
    drawing.path("grid", line(&[(left, card.y + 60.5), (right, card.y + 60.5)]));
    for ((name, value, tone), y) in it.records().into_iter().zip([87.0, 113.0]) {
        drawing.text("mute body", (left, card.y + y), name);
        drawing.text("body end", (right, card.y + y), Phrase::new("", &value, "", tone));
    }
}

/// Draws a shard's card with its name and the transfer's state there.
fn draw_shard_frame(it: &Transfer, moment: &Moment, drawing: &mut Drawing, at: usize, card: Area, title: Point) {
    let name = format!("Shard {}", it.account(at).shard + 1);
    let after_name = title.0 + 9.5 * name.len() as f64 + 10.0;
    drawing.path("sheet", rectangle(card, 16.0));
    drawing.other_shards.push((it.account(at).shard.into(), card));
    drawing.text("title", title, name);
    if let Some((text, tone)) = it.status(moment, at) {
        pill(drawing, (after_name + pill_width(&text) / 2.0, title.1 - 5.0), &text, tinted(tone));
    }
}

fn draw_shard(it: &Transfer, moment: &Moment, drawing: &mut Drawing, at: usize, card: Area) {
    draw_shard_frame(it, moment, drawing, at, card, (card.x + 16.0, card.y + 28.0));
    let account = Area::new(card.right() - 234.0, card.y + 54.0, 122.0, 88.0);
    let trough = Area::new(card.x + 16.0, card.y + 76.0, account.x - card.x - 36.0, 54.0);
    let waiting = f64::from(it.account(at).waiting_reads);
    let label = match trough.width < 140.0 {
        true => format!("{} waiting", whole(waiting)),
        false => format!("{} waiting", counted(waiting, "read")),
    };
    drawing.text(if waiting > 0.0 { "strong warn" } else { "mute body" }, (trough.x, trough.y - 10.0), label);
    let scale = draw_waiting(it, drawing, at, trough, account.x, 15.0);
    if scale > 1.0 && waiting > 0.0 {
        drawing.text("mute", (trough.x, trough.bottom() + 15.0), format!("1 square: {}", whole(scale)));
    }
    draw_account(it, drawing, at, account);
    draw_replicas(it, moment, drawing, at, Area::new(card.right() - 104.0, card.y + 54.0, 94.0, card.height - 54.0));
    draw_leader_button(it, moment, drawing, at, (card.right() - 14.0, card.y + 28.0));
    if moment.settings.keys > 2 && card.height >= 200.0 {
        draw_other_accounts(
            it,
            moment,
            drawing,
            at,
            trough.x,
            Area::new(account.x, card.bottom() - 54.0, account.width, 38.0),
        );
    }
}

/// Draws the reads that wait for an account, and their way to its left edge. Returns how many each square stands for.
fn draw_waiting(it: &Transfer, drawing: &mut Drawing, at: usize, trough: Area, account: f64, pitch: f64) -> f64 {
    let (state, y) = (it.account(at), trough.middle());
    let (from, to) = ((trough.right() + 3.0, y), (account - 6.0, y));
    match state.lock {
        Some(Lock::Transfer(_)) => {
            drawing.path("series", line(&[from, to]) + &line(&[(to.0, y - 10.0), (to.0, y + 10.0)]))
        }
        _ => drawing.arrow(from, to),
    }
    Pile { count: state.waiting_reads, most: it.most_waiting, pitch, class: "mark-slow", is_round: false }
        .draw(drawing, trough)
}

/// SVG path data for a padlock whose body is centred on a point.
fn padlock((x, y): Point) -> String {
    rectangle(Area::new(x - 5.0, y - 3.5, 10.0, 8.0), 1.0)
        + &format!("M{} {}v-3a3 3 0 0 1 6 0v3", Px(x - 3.0), Px(y - 3.5))
}

/// Draws an account's name, lock and balance. A low box has the name and the balance on one line.
fn draw_account(it: &Transfer, drawing: &mut Drawing, at: usize, area: Area) {
    let (state, centre) = (it.account(at), area.x + area.width / 2.0);
    drawing.path(if state.lock.is_some() { "locked" } else { "sheet" }, rectangle(area, 12.0));
    let balance = state.balance.map_or("?".to_owned(), dollars);
    let shift = if state.lock.is_some() { 8.0 } else { 0.0 };
    let lock_y = if area.height < 60.0 {
        drawing.text("title centre", (centre + shift, area.y + 20.0), format!("{}: {balance}", it.names[at]));
        area.y + 16.0
    } else {
        drawing.text("strong centre", (centre + shift, area.y + 24.0), format!("Account {}", it.names[at]));
        drawing.text(
            if balance.chars().count() > 7 { "title centre" } else { "big centre" },
            (centre, area.y + 54.0),
            balance,
        );
        area.y + 20.0
    };
    let note = match (state.lock, it.bank.transfer.zip(state.balance)) {
        (_, Some((transfer, balance))) if holds_lock(&it.bank, at) => match it.decision() {
            Some(false) => "to be unlocked".to_owned(),
            _ => match dollars(balance + change(&transfer, at)) {
                new if new.chars().count() > 5 && area.width < 140.0 => format!("commit: {new}"),
                new => format!("{new} on commit"),
            },
        },
        (Some(Lock::Transfer(_)), _) => "another transfer".to_owned(),
        (Some(Lock::Report), _) => "read lock".to_owned(),
        (None, _) => return,
    };
    drawing.path("bracket", padlock((area.x + 16.0, lock_y)));
    drawing.text("first hue centre", (centre, area.bottom() - if area.height < 60.0 { 8.0 } else { 13.0 }), note);
}

/// Draws a shard's nodes in a circle, and says how many have the account's lock.
fn draw_replicas(it: &Transfer, moment: &Moment, drawing: &mut Drawing, at: usize, room: Area) {
    let state = it.account(at);
    let nodes = &moment.sample().shards[usize::from(state.shard)].nodes;
    let (centre, count) = ((room.x + room.width / 2.0, room.y + 62.0), nodes.len());
    let (spread, radius) = match count {
        1 => (0.0, 17.0),
        2 | 3 => (29.0, 17.0),
        4 | 5 => (31.0, 14.0),
        _ => (35.0, 10.0),
    };
    let place = |slot: usize| polar(centre, spread, -(slot as f64) / count as f64);
    let whole_links = (0..count).filter(|slot| nodes[*slot].cut_links >> ((slot + 1) % count + 1) & 1 == 0);
    drawing.path("wire", whole_links.map(|slot| line(&[place(slot), place((slot + 1) % count)])).collect());
    for (slot, node) in nodes.iter().enumerate() {
        let ((x, y), is_down) = (place(slot), node.role.is_none());
        drawing.path(if is_down { "down" } else { "mark-calm" }, circle((x, y), radius));
        drawing.text(if is_down { "mute centre" } else { "on-disc" }, (x, y + 4.0), format!("n{}", slot + 1));
    }
    for slot in (0..count).filter(|slot| nodes[*slot].role == Some(Role::Leader)) {
        drawing.crown((place(slot).0, place(slot).1 - radius - 5.0));
    }
    if state.nodes_with_lock > 0 && room.height >= 146.0 && !moment.is_asked_about() {
        drawing.text(
            "mute centre",
            (centre.0, room.bottom() - 42.0),
            format!("{} of {count} nodes", state.nodes_with_lock),
        );
        drawing.text(
            "mute centre",
            (centre.0, room.bottom() - 26.0),
            if state.nodes_with_lock == 1 { "has the lock" } else { "have the lock" },
        );
    }
}

/// Draws the shard's other accounts, with dots on the way to them while it serves requests.
fn draw_other_accounts(it: &Transfer, moment: &Moment, drawing: &mut Drawing, at: usize, left: f64, area: Area) {
    let (y, shard) = (area.middle(), usize::from(it.account(at).shard));
    drawing.path("trough", rectangle(area, 10.0));
    drawing.text("mute centre", (area.x + area.width / 2.0, y + 4.0), "Other accounts");
    drawing.arrow((left, y), (area.x - 6.0, y));
    let is_served = moment.last(1).0.iter().any(|sample| sample.shards[shard].counts.succeeded > 0);
    let own_locks = (0..2).filter(|at| {
        usize::from(it.account(*at).shard) == shard && matches!(it.account(*at).lock, Some(Lock::Transfer(_)))
    });
    let locks = moment.sample().shards[shard].locks.saturating_sub(own_locks.count() as u32);
    drawing.text(
        "mute",
        (left, y - 13.0),
        if locks == 0 { "No others locked".to_owned() } else { format!("{locks} more locked") },
    );
    if is_served {
        drawing.path("wire moving toned tone-ok", line(&[(left + 20.0, y), (area.x - 20.0, y)]));
    }
}

/// Draws the button that crashes a shard's leader, or restarts its nodes, if the user may change the run.
fn draw_leader_button(it: &Transfer, moment: &Moment, drawing: &mut Drawing, at: usize, end: Point) {
    let shard = it.account(at).shard;
    let sample = &moment.sample().shards[usize::from(shard)];
    let (text, action) = match (sample.nodes.iter().position(|node| node.role.is_none()), sample.leader) {
        _ if !moment.is_free => return,
        (Some(slot), _) => (format!("Restart n{}", slot + 1), Action::Restart(shard)),
        (None, Some(leader)) => (format!("Crash {leader}"), Action::Crash(Target { shard, node: Some(leader) })),
        (None, None) => return,
    };
    let name = format!("{text} in shard {}", shard + 1);
    link(drawing, end, [text, name], action);
}

/// Draws what the latest report has read, as a sum.
fn draw_report(it: &Transfer, drawing: &mut Drawing, strip: Area) {
    let (balances, total) = it.bank.report.map_or(([None; 2], None), |report| (report.balances, report.total()));
    let tone = match total {
        None => Tone::Plain,
        Some(Report::RIGHT_TOTAL) => Tone::Ok,
        Some(_) => Tone::Bad,
    };
    let (y, is_wide) = (strip.middle() + 5.0, strip.width >= 500.0);
    let amount = |cents: Option<i64>| cents.map_or("?".to_owned(), dollars);
    let term = |at: usize| match (balances[it.account(at).key as usize], is_wide) {
        (cents, true) => format!("{} in {}", amount(cents), it.names[at]),
        (cents, false) => amount(cents),
    };
    drawing.path(tinted(tone)[0], rectangle(strip, 12.0));
    drawing.text(if is_wide { "title" } else { "label" }, (strip.x + 14.0, y), "Report");
    let right = dollars(Report::RIGHT_TOTAL);
    let after = if tone == Tone::Bad && is_wide { format!(" instead of {right}") } else { String::new() };
    let sum = Phrase::new(&format!("{} + {} = ", term(0), term(1)), &amount(total), &after, tone);
    match is_wide {
        true => drawing.text("large-text centre", (strip.x + strip.width / 2.0, y), sum),
        false => drawing.text("end", (strip.right() - 12.0, y), sum),
    }
}

/// Each shard has its messages as a row of pills, and its replicas as a line of text. The shards are stacked on a phone, and
/// side by side if the stage `is_low`.
pub(super) fn draw_compact(it: &Transfer, moment: &Moment, drawing: &mut Drawing, stage: Area, is_low: bool) {
    let [coordinator, shard, report] = NARROW_HEIGHTS;
    let shard = shard + if moment.is_free && !is_low { BUTTON_ROW } else { 0.0 };
    let spare = if is_low { (stage.height - low_height(it)).max(0.0) } else { 0.0 };
    let gap = (spare * 0.6).min(30.0);
    let bar = Area::new(0.5, 0.5 + (spare - gap) / 2.0, stage.width - 1.0, coordinator);
    let card_of = |at: usize| match is_low {
        true => Area::new(
            0.5 + (bar.width + 8.0) / 2.0 * at as f64,
            bar.bottom() + 8.0 + gap,
            (bar.width - 8.0) / 2.0,
            shard,
        ),
        false => Area::new(18.5, bar.bottom() + 6.0 + (shard + 6.0) * at as f64, stage.width - 19.0, shard),
    };
    for at in 0..2 {
        let card = card_of(at);
        draw_shard_frame(it, moment, drawing, at, card, (card.x + 10.0, card.y + 22.0));
        let (mut x, y, messages) = (card.x + 10.0, card.y + 45.0, it.messages(at));
        let wire = messages.iter().flatten().last().map_or("grid", |message| message.wire);
        let (edge, centre) = (7.0 - 3.0 * at as f64, card.x + card.width / 2.0);
        let route = match is_low {
            true => line(&[(centre, bar.bottom()), (centre, card.y)]),
            false => bent_line(&[(edge, bar.bottom() - 4.0), (edge, y), (card.x, y)]),
        };
        drawing.path(wire, route);
        for message in messages.into_iter().flatten() {
            pill(drawing, (x + pill_width(message.short) / 2.0, y), message.short, message.style);
            x += pill_width(message.short) + 4.0;
        }
        let account = Area::new(card.right() - 158.0, card.y + 64.0, 148.0, 46.0);
        let trough = Area::new(card.x + 10.0, card.y + 80.0, account.x - card.x - 30.0, 30.0);
        let waiting = it.account(at).waiting_reads;
        drawing.text(
            if waiting > 0 { "label warn" } else { "mute" },
            (trough.x, trough.y - 5.0),
            format!("{} waiting", whole(waiting.into())),
        );
        draw_waiting(it, drawing, at, trough, account.x, 10.0);
        draw_account(it, drawing, at, account);
        let leader = moment.sample().shards[usize::from(it.account(at).shard)].leader;
        if card.width >= 320.0 && !is_low {
            drawing.text(
                "mute end",
                (card.right() - 10.0, card.y + 22.0),
                leader.map_or("No leader".to_owned(), |node| format!("{node} leads")),
            );
        }
        let button_y = if is_low { card.y + 22.0 } else { card.bottom() - 12.0 };
        draw_leader_button(it, moment, drawing, at, (card.right() - 12.0, button_y));
    }
    draw_coordinator_frame(it, drawing, bar, bar.y + 22.0);
    drawing.text("mute", (12.0, bar.y + 40.0), it.subject());
    for ((name, value, tone), (class, x)) in
        it.records().into_iter().zip([("mute", 12.0), ("mute end", bar.right() - 10.0)])
    {
        drawing.text(class, (x, bar.y + 57.0), Phrase::new(&format!("{name}: "), &value, "", tone));
    }
    if it.has_reports {
        draw_report(it, drawing, Area::new(0.5, card_of(1).bottom() + 5.0, stage.width - 1.0, report));
    }
}

/// The coordinator, and the two accounts with whoever waits for them.
pub(super) fn draw_thumbnail(it: &Transfer, drawing: &mut Drawing, card: Area) {
    let coordinator = Area::new(card.width / 2.0 - 30.0, 10.0, 60.0, 26.0);
    drawing.path(if it.is_coordinator_down { "crashed" } else { "locked" }, rectangle(coordinator, 8.0));
    for at in 0..2 {
        let left = 12.0 + (card.width / 2.0 - 6.0) * at as f64;
        let account = Area::new(left + 56.0, 58.0, 32.0, 32.0);
        let (x, edge) = (account.x + 16.0, if at == 0 { coordinator.x - 3.0 } else { coordinator.right() + 3.0 });
        let x = if at == 0 { x - 24.0 } else { x };
        let class = if it.is_coordinator_down { "awaited" } else { "wire" };
        drawing.path(class, bent_line(&[(edge, coordinator.middle()), (x, coordinator.middle()), (x, 54.0)]));
        let pile =
            Pile { count: it.account(at).waiting_reads, most: 0, pitch: 8.0, class: "mark-slow", is_round: false };
        pile.draw(drawing, Area::new(left, 58.0, 52.0, 32.0));
        drawing.path("locked", rectangle(account, 8.0));
        if it.account(at).lock.is_some() {
            drawing.path("bracket", padlock((account.x + 16.0, account.middle() + 2.0)));
        }
    }
}
