//! The store on the board: a picture of each shard's nodes, before anything runs.

use netsplit_load::application::{Fault, Regions};
use netsplit_load_view::load::drawing::{Drawing, Point, circle, line};
use netsplit_load_view::load::units::duration;
use netsplit_sim::protocol::Role;

use super::cards::{Sketch, Tile};
use crate::design::stage::Picture;
use crate::design::words::{capital, counted, plural};

/// With more shards, each is only a dot.
const TILES_MAX: u32 = 4;

/// A tile for each shard, side by side in `width` pixels. A fault that `strikes` the store marks those that it affects.
pub(super) fn tiles(sketch: &Sketch<'_>, width: f64, height: f64, strikes: bool) -> Vec<Tile> {
    let count = sketch.app.shards();
    if count > TILES_MAX {
        return vec![Tile { picture: dots(sketch, count, (width, height), strikes), is_struck: false }];
    }
    let is_struck = |shard: u32| {
        sketch.faults.iter().any(|it| match it {
            Fault::KillLeader | Fault::KillLeaderAfterClaim | Fault::SplitShard => shard == 0,
            Fault::Partition(site) => sketch.app.node_sites(shard).contains(site),
            Fault::Outage => shard == 1,
            Fault::Lag(_) | Fault::Heal => false,
            _ => strikes,
        })
    };
    let each = ((width - 6.0 * f64::from(count - 1)) / f64::from(count)).floor();
    (0..count).map(|at| Tile { picture: shard(sketch, at, (each, height)), is_struck: is_struck(at) }).collect()
}

fn dots(sketch: &Sketch<'_>, count: u32, size @ (width, height): Point, strikes: bool) -> Picture {
    let (mut drawing, columns) = (Drawing::default(), count.min(10));
    let (rows, pitch) = (count.div_ceil(columns), (width / 11.0).min(26.0));
    let pitch_down = pitch.min((height - 56.0) / f64::from(rows));
    let place = |at: u32| {
        let x = width / 2.0 + pitch * (f64::from(at % columns) - f64::from(columns - 1) / 2.0);
        (x, height / 2.0 + 6.0 + pitch_down * (f64::from(at / columns) - f64::from(rows - 1) / 2.0))
    };
    drawing.path("mark-calm", (0..count).map(|at| circle(place(at), pitch_down * 0.36)).collect());
    drawing.path("coming", if strikes { circle(place(0), pitch_down * 0.36 + 4.0) } else { String::new() });
    drawing.text("mute centre", (width / 2.0, height - 10.0), counted(count, &sketch.words.shard));
    Picture { drawing, size }
}

fn name(sketch: &Sketch<'_>, at: u32, width: f64) -> String {
    let app = sketch.app;
    match app.settings.regions {
        _ if sketch.lacks_shards => capital(&plural(&sketch.words.shard, 2)),
        _ if app.is_migration() => ["Old database", "New store"][at as usize].to_owned(),
        _ if app.sites.len() > 1 && sketch.lacks_system => String::new(),
        Regions::PerSite => app.sites[at as usize].name.clone(),
        Regions::Home if app.sites.len() > 1 && app.shards() == 1 => format!("In {}", app.sites[0].name),
        Regions::Spread if app.sites.len() > 1 && app.shards() == 1 => "Across the sites".to_owned(),
        _ if width < 56.0 => (at + 1).to_string(),
        _ => sketch.words.shard_name(at as usize),
    }
}

/// The first node's centre, those of the others, and their radius. It is above them or, in a low tile, to their left.
fn place(others: u32, (width, height): Point) -> (Point, Vec<Point>, f64) {
    let is_low = height < 140.0;
    if is_low && others == 2 && width >= 130.0 {
        let (middle, reach) = (height / 2.0 + 6.0, width.min(240.0) / 2.0);
        let right = |down: f64| (width / 2.0 + reach - 22.0, middle + down);
        return ((width / 2.0 - reach + 32.0, middle + 2.0), vec![right(-18.0), right(20.0)], 10.0);
    }
    let radius = ((width - 8.0) / f64::from(others.max(2)) * 0.36).min(if is_low { 9.0 } else { 13.0 });
    let pitch = ((width - 2.0 * radius - 18.0).max(2.0 * radius + 4.0) / f64::from(others.max(2) - 1)).min(130.0);
    let row = height - if is_low { 32.0 } else { 46.0 };
    let below = (0..others).map(|at| (width / 2.0 + pitch * (f64::from(at) - f64::from(others - 1) / 2.0), row));
    ((width / 2.0, if is_low { height - 56.0 } else { 70.0 }), below.collect(), radius)
}

/// A shard's nodes, with a crown on the first if it leads. They are dashed while the protocol is unset, and have their
/// site's initial if they are spread. A read replica is hollow.
fn shard(sketch: &Sketch<'_>, at: u32, size @ (width, height): Point) -> Picture {
    let (mut drawing, app) = (Drawing::default(), sketch.app);
    let leads = !sketch.lacks_system && app.system_of(at).roles().contains(&Role::Leader);
    let (first, others, radius) = place(app.load.nodes - 1, size);
    let (first_radius, sites) = (radius + if leads { 3.0 } else { 0.0 }, app.node_sites(at));
    let lag = sketch.faults.iter().find_map(|it| if let Fault::Lag(lag) = it { Some(*lag) } else { None });
    let is_cut = |one: u8, other: u8| {
        let cuts_off = |site: u8| sketch.faults.contains(&Fault::Partition(site));
        cuts_off(one) != cuts_off(other) || at == 0 && sketch.faults.contains(&Fault::SplitShard)
    };
    let mut links: Vec<(Point, Point, bool)> =
        others.iter().zip(&sites[1..]).map(|(it, site)| (first, *it, is_cut(sites[0], *site))).collect();
    links.extend(
        (1..others.len()).filter(|_| !leads).map(|at| (others[at - 1], others[at], is_cut(sites[at], sites[at + 1]))),
    );
    let wires = |are_cut: bool| links.iter().filter(|it| it.2 == are_cut).map(|it| line(&[it.0, it.1])).collect();
    drawing.path(if lag.is_some() { "wire slow" } else { "wire idle" }, wires(false));
    drawing.path("coming", wires(true));
    let (standbys, replicas) = others.split_at(others.len().saturating_sub(app.settings.read_replicas as usize));
    let discs = |centres: &[Point]| centres.iter().map(|it| circle(*it, radius)).collect::<String>();
    let is_unset = sketch.lacks_system || sketch.lacks_shards;
    drawing.path(if is_unset { "unset" } else { "disc" }, circle(first, first_radius) + &discs(standbys));
    drawing.path("expired", discs(replicas));
    replicas.iter().filter(|_| radius >= 9.0).for_each(|(x, y)| drawing.text("mute centre", (*x, y + 4.0), "R"));
    if !is_unset && radius >= 9.0 && sites.iter().any(|it| *it != sites[0]) {
        for ((x, y), site) in [&first].into_iter().chain(standbys).zip(&sites) {
            drawing.text(
                "on-disc",
                (*x, y + 5.0),
                app.sites[usize::from(*site)].name.chars().take(1).collect::<String>(),
            );
        }
    }
    if at == 0 && sketch.faults.iter().any(|it| matches!(it, Fault::KillLeader | Fault::KillLeaderAfterClaim)) {
        drawing.path("coming", circle(first, first_radius + 8.0));
    }
    if leads {
        drawing.crown((first.0, first.1 - first_radius - 2.0));
    }
    let between = match others[..] {
        [one, other] if one.0 == other.0 => Some((one.0 - 34.0, first.1 + 4.0)),
        [one, other] if other.0 - one.0 >= 2.0 * radius + 54.0 && leads => Some((width / 2.0, one.1 + 4.0)),
        _ => None,
    };
    if let Some((lag, place)) = lag.zip(between) {
        drawing.text("warn centre", place, duration(lag.0 as f64 / 1e6));
    }
    drawing.text(
        "mute centre",
        (width / 2.0, height - if height < 140.0 { 6.0 } else { 10.0 }),
        name(sketch, at, width),
    );
    Picture { drawing, size }
}
