//! The card of the store: a tile for each shard, with its nodes and its state.

use netsplit_load::ShardSample;
use netsplit_load::application::{MigrationPhase, Pick, Regions, Workload};
use netsplit_load_view::load::drawing::Phrase;
use netsplit_load_view::load::units::duration;
use netsplit_view::stage::mechanisms::Tone;

use super::nodes::{self, Size};
use super::{Moment, Picture, cells};
use crate::design::Slot;
use crate::design::words::{counted, lower, plural, whole};

/// The minimum width of the store's card, in pixels.
pub(super) const NARROWEST: f64 = 218.0;
/// The maximum width of the store's card, in pixels.
const WIDEST: f64 = 470.0;
/// The most shards that are each drawn with their own nodes and status. More are summarized in a single grid.
const TILES_MAX: usize = 4;
/// The number of requests queued at one node from which its shard's status line reports the queue.
const BACKED_UP: u32 = 20;

/// The panel for one shard on the store's card in the request path diagram: a picture of its nodes, its name and its
/// status. If there are many shards, a single panel summarizes them all.
#[derive(Clone, Debug, PartialEq)]
pub struct ShardTile {
    pub picture: Picture,
    pub name: String,
    /// The status line, such as "12 tickets left" or "no leader".
    pub state: Phrase,
    /// Whether the name and status are beside the picture, not below it.
    pub is_row: bool,
}

/// The card for the database at the end of the request path diagram, with a panel for each shard.
#[derive(Clone, Debug, PartialEq)]
pub struct Store {
    /// Its width in pixels, in the left-to-right layout.
    pub width: f64,
    /// The option selected for the store's first design choice. Empty if there is no such choice.
    pub subtitle: String,
    /// The legend for the numbers on the nodes. Empty if there is no room for it, or they show none.
    pub corner: String,
    pub tiles: Vec<ShardTile>,
    /// The number of columns in which the tiles are arranged.
    pub columns: usize,
    /// In a migration, the line shown between the old and the new database.
    pub migration: Option<Phrase>,
}

/// Formats a number compactly, abbreviating thousands: "950", "1.2k", "12k".
pub(super) fn short(number: i64) -> String {
    match number {
        ..1_000 => number.to_string(),
        1_000..9_950 => format!("{:.1}k", number as f64 / 1e3),
        _ => format!("{}k", (number + 500) / 1_000),
    }
}

impl Moment<'_> {
    /// The diagram's card for the database, with its shards at this moment. `room` is the width available, in pixels.
    pub(super) fn store(&self, room: f64) -> Store {
        let (app, question, key) = (self.run.app(), &self.run.question, &self.run.key);
        let (count, width) = (self.sample.shards.len(), room.clamp(NARROWEST, WIDEST));
        let inner = if self.is_narrow { self.inner_width + 8.0 } else { width - 22.0 };
        let choices: Vec<usize> = question.in_slot(&key.design, key.trial, Slot::Store).collect();
        let is_named =
            app.is_migration() || app.settings.regions == Regions::PerSite || !self.run.words().shard_names.is_empty();
        let size = match (count, self.is_narrow) {
            (1, _) if inner >= 280.0 || app.sites.len() > 1 => Size::Large(inner),
            (_, true) if is_named => Size::Row,
            (_, true) => Size::Small,
            (..=2, _) if !app.is_migration() => Size::Medium,
            (..=3, _) if inner >= 250.0 => Size::Small,
            _ if inner >= 400.0 && !app.is_migration() => Size::WideRow,
            _ => Size::Row,
        };
        let tiles = match count {
            ..=TILES_MAX => (0..count).map(|shard| self.tile(shard, size)).collect(),
            _ => {
                let failing = self.sample.shards.iter().filter(|shard| is_torn(shard)).count() as u32;
                let state = Phrase::new(
                    "",
                    &format!("{} partitioned", whole(failing)),
                    "",
                    if failing > 0 { Tone::Bad } else { Tone::Ok },
                );
                let name = counted(count as u32, &self.run.words().shard);
                vec![ShardTile { picture: cells(self.sample, inner - 16.0), name, state, is_row: false }]
            }
        };
        let first =
            choices.first().map(|at| (&question.choices[*at].label, lower(&question.option(&key.design, *at).label)));
        Store {
            width,
            subtitle: first.map_or(
                String::new(),
                |(label, option)| if self.is_narrow { option } else { format!("{label}: {option}") },
            ),
            corner: match app.settings.workload {
                _ if width < 380.0 || count > TILES_MAX || self.frame.values[0].iter().all(Option::is_none) => {
                    String::new()
                }
                Workload::Claim if app.settings.pick == Pick::Own => {
                    format!("Nodes show {} not yet {}", plural(&self.run.words().record, 2), self.run.words().claimed)
                }
                Workload::Claim => format!("Nodes show {} left", plural(&self.run.words().record, 2)),
                _ => "Nodes show their counts".to_owned(),
            },
            columns: if size == Size::Small && self.is_narrow && tiles.len() > 1 && inner >= 320.0 { 2 } else { 1 },
            tiles,
            migration: app.is_migration().then(|| self.migration()),
        }
    }

    /// The line between the old and the new database: the selected migration method, and how many changes are still in
    /// transit.
    fn migration(&self) -> Phrase {
        let behind = match self.frame.relay_backlog {
            0 => String::new(),
            count => format!(", {} on the way", counted(count, "change")),
        };
        Phrase::new("", "Migration", &format!(" · {}{behind}", lower(&self.first_label(Slot::Migration))), Tone::Plain)
    }

    /// The panel for the shard with index `at`: its name, its status, and its nodes drawn at this size.
    fn tile(&self, at: usize, size: Size) -> ShardTile {
        let (app, words, shard) = (self.run.app(), self.run.words(), &self.sample.shards[at]);
        let (sites, replicas) = (app.node_sites(at as u32), app.settings.read_replicas as usize);
        let label = |slot: usize| match app.settings.regions {
            _ if slot + replicas >= sites.len() && shard.leader.is_some_and(|it| it.slot() == slot) => {
                "New primary".to_owned()
            }
            _ if slot + replicas >= sites.len() => "Read replica".to_owned(),
            Regions::Spread if app.sites.len() > 1 => app.sites[usize::from(sites[slot])].name.clone(),
            _ => format!("n{}", slot + 1),
        };
        let name = match app.settings.regions {
            _ if app.is_migration() => ["Old database", "New store"][at].to_owned(),
            Regions::PerSite => app.sites[at].name.clone(),
            Regions::Home if app.sites.len() > 1 && app.shards() == 1 => app.sites[0].name.clone(),
            _ if app.shards() == 1 && !self.is_offered(Slot::Router) && app.sites.len() > 1 => "One cluster".to_owned(),
            _ => words.shard_name(at),
        };
        // A node without a value has its site's initial, as on the board.
        let is_spread = sites.iter().any(|it| *it != sites[0]);
        let initial = |slot: usize| {
            sites.get(slot).filter(|_| is_spread).map(|it| app.sites[usize::from(*it)].name.chars().take(1).collect())
        };
        let values: Vec<Option<String>> = self.frame.values[at]
            .iter()
            .enumerate()
            .map(|(slot, value)| value.map(short).or_else(|| initial(slot)))
            .collect();
        let picture = nodes::draw(shard, &values, size, label);
        ShardTile {
            picture,
            name,
            state: self.shard_status(at, size),
            is_row: matches!(size, Size::Small | Size::Row | Size::WideRow),
        }
    }

    /// The status line of the shard with index `at`: its most serious problem at this moment, such as "no leader", or
    /// else a summary such as "12 tickets left". The smaller sizes get a shorter wording.
    fn shard_status(&self, at: usize, size: Size) -> Phrase {
        let (app, words, shard) = (self.run.app(), self.run.words(), &self.sample.shards[at]);
        let queued = shard.nodes.iter().map(|node| node.queued).max().unwrap_or(0);
        let has_leaders = app.system_of(at as u32).roles().contains(&netsplit_sim::protocol::Role::Leader);
        let is_own_site_cut = app.settings.regions == Regions::PerSite && self.frame.partitioned_site == Some(at as u8);
        let value = shard
            .leader
            .map_or(self.frame.values[at].iter().flatten().next().copied(), |it| self.frame.values[at][it.slot()]);
        let is_brief = size == Size::Small && self.is_narrow;
        let usual = match (app.settings.workload, value) {
            _ if app.is_migration() => match (self.frame.phase, at) {
                (MigrationPhase::Paused, _) => "writes paused",
                (MigrationPhase::Both, _) | (MigrationPhase::Old, 0) | (MigrationPhase::New, 1) => "takes the writes",
                (MigrationPhase::Old, _) => "follows",
                (MigrationPhase::New, _) => "retired",
            }
            .to_owned(),
            (Workload::Claim, Some(left)) if is_brief || size == Size::Row => format!("{left} left"),
            (Workload::Claim, Some(left)) => format!("{} left", counted(left as u32, &words.record)),
            (Workload::Count, Some(count)) => counted(count as u32, &words.record),
            (Workload::Transfer, _) => format!("{} locked", counted(shard.locks, &words.record)),
            _ => "healthy".to_owned(),
        };
        let up = shard.nodes.iter().filter(|node| node.role.is_some()).count();
        let awaited = app.system_of(at as u32).capabilities().synchronous_backups();
        let lacks_replicas = awaited.is_some_and(|count| usize::from(count) >= up);
        let alert = |text: &str, tone: Tone| Phrase::new("", text, "", tone);
        match () {
            () if shard.nodes.iter().all(|node| node.role.is_none()) => alert("down", Tone::Bad),
            () if is_torn(shard) => alert("partitioned", Tone::Bad),
            () if is_own_site_cut => Phrase::new(&format!("{usual}, "), "cut off", "", Tone::Bad),
            () if self.frame.partitioned_site.is_none() && shard.nodes.iter().all(|node| node.cut_links & 1 == 1) => {
                alert("unreachable", Tone::Bad)
            }
            () if has_leaders && shard.leader.is_none() => alert("no leader", Tone::Bad),
            () if lacks_replicas => alert("too few replicas to commit", Tone::Bad),
            () if queued >= BACKED_UP => alert(&format!("{} queued", whole(queued)), Tone::Wait),
            () if !self.frame.lag.is_zero() => {
                format!("replicas {} behind", duration(self.frame.lag.0 as f64 / 1e6)).into()
            }
            () => usual.into(),
        }
    }
}

/// Whether a shard is partitioned internally: a link between two of its running nodes is cut. It may still have a
/// quorum.
pub(super) fn is_torn(shard: &ShardSample) -> bool {
    let up = shard.nodes.iter().enumerate().filter(|(_, node)| node.role.is_some());
    let bits: u16 = up.clone().map(|(slot, _)| 2 << slot).sum();
    up.into_iter().any(|(_, node)| node.cut_links & bits != 0)
}
