//! The store on the board: a picture of each shard's nodes, before anything runs.

use netsplit_load::application::{Fault, Regions};
use netsplit_load_view::load::drawing::{Drawing, Phrase, Point, circle, line};
use netsplit_load_view::load::units::duration;
use netsplit_sim::protocol::Role;
use netsplit_view::stage::mechanisms::Tone;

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

/// The first node above the others, with a crown if it leads. Nodes are dashed while the protocol is unset.
fn shard(sketch: &Sketch<'_>, at: u32, size @ (width, height): Point) -> Picture {
    let (mut drawing, app) = (Drawing::default(), sketch.app);
    let leads = !sketch.lacks_system && app.system_of(at).roles().contains(&Role::Leader);
    let (others, is_low) = (app.load.nodes - 1, height < 140.0);
    let pitch = ((width - 8.0) / f64::from(others.max(2))).min(if width > 200.0 { 120.0 } else { 84.0 });
    let radius = (pitch * 0.36).min(if is_low { 9.0 } else { 14.0 });
    let (top, top_radius) =
        ((width / 2.0, if is_low { height - 62.0 } else { 70.0 }), radius + if leads { 3.0 } else { 0.0 });
    let row = height - if is_low { 34.0 } else { 46.0 };
    let below: Vec<Point> =
        (0..others).map(|at| (width / 2.0 + pitch * (f64::from(at) - f64::from(others - 1) / 2.0), row)).collect();
    let lag = sketch.faults.iter().find_map(|it| if let Fault::Lag(lag) = it { Some(*lag) } else { None });
    let mut wires: String = below.iter().map(|it| line(&[top, *it])).collect();
    if !leads && below.len() > 1 {
        wires += &line(&below);
    }
    drawing.path(if lag.is_some() { "wire slow" } else { "wire idle" }, wires);
    let class = if sketch.lacks_system || sketch.lacks_shards { "unset" } else { "disc" };
    let standbys = (others - app.settings.read_replicas.min(others)) as usize;
    drawing.path(
        class,
        circle(top, top_radius) + &below[..standbys].iter().map(|it| circle(*it, radius)).collect::<String>(),
    );
    drawing.path("box", below[standbys..].iter().map(|it| circle(*it, radius)).collect());
    if radius >= 8.0 {
        below[standbys..].iter().for_each(|(x, y)| drawing.text("mute centre", (*x, y + 4.0), "R"));
    }
    if at == 0 && sketch.faults.iter().any(|it| matches!(it, Fault::KillLeader | Fault::KillLeaderAfterClaim)) {
        drawing.path("coming", circle(top, top_radius + 9.0));
    }
    if leads {
        drawing.crown((top.0, top.1 - top_radius));
    }
    if let Some(lag) = lag.filter(|_| others == 2 && pitch - 2.0 * radius >= 36.0 && leads) {
        drawing.text(
            "centre",
            (width / 2.0, row + 4.0),
            Phrase::new("", &duration(lag.0 as f64 / 1e6), "", Tone::Wait),
        );
    }
    drawing.text("mute centre", (width / 2.0, height - if is_low { 6.0 } else { 10.0 }), name(sketch, at, width));
    Picture { drawing, size }
}
