//! A link in the inspector, one direction after the other, with its messages in flight.

use netsplit_sim::base::{Endpoint, RecordId, SimDuration, SimTime};
use netsplit_sim::sim::{Command, DropReason, Link, LinkHealth};

use super::message::died;
use super::scene::{Scene, length};
use super::{Group, Piece, Sheet, Target};
use crate::chronicle::{BeatKind, Broken, Crossing, CrossingEnd, Ending, Outage};
use crate::describe::{Vocabulary, lengths, per_cent};

/// The most messages in flight that are listed per direction.
const MESSAGES: usize = 8;

/// The most dropped messages that are listed per direction.
const DEATHS: usize = 3;

pub(super) fn sheet<P: Vocabulary>(scene: &Scene<'_, P>, from: Endpoint, to: Endpoint) -> Option<Sheet> {
    let way = |a: Endpoint, b: Endpoint| {
        scene.world.links().find(|(one, other, _)| (*one, *other) == (a, b)).map(|(.., link)| link)
    };
    let (there, back) = (way(from, to), way(to, from));
    there.or(back)?;
    let name = |end| scene.names().endpoint(end);
    let mut sheet = Sheet::new(format!("Link {}–{}", name(from), name(to)));
    let mut ends = Group::new("Ends");
    ends.row("between", vec![scene.endpoint(from), Piece::Text(" and ".to_owned()), scene.endpoint(to)]);
    sheet.add(ends);
    for (title, link, a, b) in [("There", there, from, to), ("Back", back, to, from)] {
        if let Some(link) = link {
            sheet.add(one_way(scene, title, link, (a, b)));
        }
    }
    sheet.why = why(scene, from, to).map(|record| scene.reasons(record)).unwrap_or_default();
    Some(sheet)
}

/// The record that explains the link's state: what broke it, while it is broken; else the last change of its
/// settings, or its repair.
fn why<P: Vocabulary>(scene: &Scene<'_, P>, from: Endpoint, to: Endpoint) -> Option<RecordId> {
    let ways = [(from, to), (to, from)];
    let is_here = |outage: &&Outage| {
        matches!(&outage.what, Broken::Link { from, to } if ways.contains(&(*from, *to)))
            && scene.has(outage.from.record)
    };
    let outages = scene.chronicle.outages().iter().filter(is_here);
    let mended = |outage: &Outage| outage.until.map(|until| until.record).filter(|record| scene.has(*record));
    let broken = outages.clone().filter(|outage| mended(outage).is_none()).map(|outage| outage.from.record).max();
    let set = scene.chronicle.beats().iter().rev().find(|beat| {
        let BeatKind::Command(Command::SetLink { wire, .. }) = &beat.what else { return false };
        scene.has(beat.when.record) && wire.directed().any(|way| ways.contains(&way))
    });
    let last = || outages.filter_map(mended).chain(set.map(|beat| beat.when.record)).max();
    broken.or_else(last)
}

fn one_way<P: Vocabulary>(
    scene: &Scene<'_, P>,
    title: &'static str,
    link: &Link,
    (from, to): (Endpoint, Endpoint),
) -> Group {
    let mut group = Group::new(title);
    let settings = link.settings();
    group.row("route", vec![scene.endpoint(from), Piece::Text(" → ".to_owned()), scene.endpoint(to)]);
    group.text(
        "state",
        match (link.health(), link.is_flapping()) {
            (LinkHealth::Up, false) => "up",
            (LinkHealth::Up, true) => "flapping, up right now",
            (LinkHealth::Down, _) => "flapping, down right now",
            (LinkHealth::Cut, _) => "cut: messages are lost, and nobody is told",
        },
    );
    group.text("a message takes", lengths(&settings.delay));
    group.text(
        "loses",
        if settings.loss_ppm == 0 { "nothing".to_owned() } else { per_cent(u64::from(settings.loss_ppm)) },
    );
    group.text(
        "duplicates",
        if settings.duplicate_ppm == 0 { "nothing".to_owned() } else { per_cent(u64::from(settings.duplicate_ppm)) },
    );
    group.text("order", if settings.reorder { "messages may overtake each other" } else { "is kept" });
    group.text("lost of those sent in the last second", died_lately(scene, from, to).count().to_string());
    for (crossing, end, how) in died_lately(scene, from, to).take(DEATHS) {
        let words = scene.carries(crossing.message);
        let why = format!(", {} ago: {}", length(scene.now.since(end.at)), died(how));
        group.row("", vec![Piece::Mention(words, Target::Message(crossing.message)), Piece::Text(why)]);
    }
    let mut flights: Vec<_> = scene.world.flights().filter(|flight| (flight.from, flight.to) == (from, to)).collect();
    netsplit_sim::base::sort_by_key(&mut flights, |flight| flight.message);
    group.text(
        "on the way now",
        match flights.len() {
            0 => "nothing".to_owned(),
            1 => "1 message".to_owned(),
            count => format!("{count} messages"),
        },
    );
    for flight in flights.iter().take(MESSAGES) {
        let age = format!(", sent {} ago", length(scene.now.since(flight.sent_at)));
        let words = scene.carries(flight.message);
        group.row("", vec![Piece::Mention(words, Target::Message(flight.message)), Piece::Text(age)]);
    }
    group
}

/// The dropped messages among those sent in the last second, latest first, with the reason.
fn died_lately<'a, P: Vocabulary>(
    scene: &Scene<'a, P>,
    from: Endpoint,
    to: Endpoint,
) -> impl Iterator<Item = (&'a Crossing, CrossingEnd, DropReason)> {
    let since = SimTime(scene.now.0.saturating_sub(SimDuration::from_secs(1).0));
    let recent = scene.crossings().iter().rev().take_while(move |crossing| crossing.sent_at >= since);
    let here = recent.filter(move |crossing| (crossing.from, crossing.to) == (from, to));
    here.filter_map(|crossing| {
        let end = scene.end(crossing)?;
        if let Ending::Dropped(why) = end.how { Some((crossing, end, why)) } else { None }
    })
}
