//! The cards on the board, one for each part, with the settings that the candidate selects and points at.

use netsplit_load::Setting;
use netsplit_load::application::{Application, Fault, Workload};
use netsplit_load_view::load::drawing::{Area, Drawing, circle, curve, rectangle};
use netsplit_load_view::load::units::duration;

use super::faults::announce;
use super::price::{BROKERS, nodes_of};
use super::{Draft, store};
use crate::design::stage::{NARROW, Picture};
use crate::design::words::{counted, whole};
use crate::design::{Changes, DesignQuestion, Slot, USUAL_LOAD, Words};

/// The padding and border on both sides of a card, in pixels.
const PADDING: f64 = 20.0;
const GAP: f64 = 6.0;
/// The shortest arrow between two cards, in pixels.
const ARROW: f64 = 22.0;
/// The height of a large card's picture above two rows of settings, and of each further row.
const PICTURE_HEIGHT: f64 = 168.0;
const ROW_HEIGHT: f64 = 50.0;
/// What a value adds to its row if it wraps.
const LINE_HEIGHT: f64 = 16.0;

/// A choice as it is shown on its card.
#[derive(Clone, Debug, PartialEq)]
pub struct BoardSetting {
    pub choice: usize,
    pub label: String,
    /// `None` while it is unset.
    pub value: Option<String>,
    /// The width that it needs in pixels, which is its share of the row.
    pub width: f64,
}

/// A picture on a card, such as that of one shard.
#[derive(Clone, Debug, PartialEq)]
pub struct Tile {
    pub picture: Picture,
    /// Whether the trial's fault strikes here.
    pub is_struck: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub struct BoardCard {
    pub slot: Slot,
    /// Its width in pixels, in the left-to-right layout.
    pub width: f64,
    /// The text beside its name, such as "7 nodes".
    pub note: String,
    pub tiles: Vec<Tile>,
    /// The faults that will strike it.
    pub fault: Option<String>,
    /// The label of the way around it, if only writes pass through it.
    pub bypass: Option<String>,
    /// The arrival rate, on the card of the clients.
    pub figure: String,
    /// Whether that rate stands for a higher one.
    pub is_scaled: bool,
    pub rows: Vec<Vec<BoardSetting>>,
}

/// The request path of a draft, before anything runs.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Board {
    /// Whether it runs from top to bottom.
    pub is_narrow: bool,
    pub cards: Vec<BoardCard>,
}

/// What the pictures on the cards are drawn from.
pub(super) struct Sketch<'s> {
    pub(super) app: &'s Application,
    pub(super) words: &'s Words,
    /// The trial's faults. There are none while the candidate designs.
    pub(super) faults: Vec<Fault>,
    pub(super) is_narrow: bool,
    /// Whether the choices that decide the protocol, the number of shards and the number of workers are unset.
    pub(super) lacks_system: bool,
    pub(super) lacks_shards: bool,
    lacks_workers: bool,
    /// Whether each user stands for several.
    is_scaled: bool,
}

/// The width of a setting whose longest line has this many letters, in pixels.
fn chip_width(letters: usize) -> f64 {
    letters as f64 * 7.3 + 20.0
}

/// Fills rows from left to right.
fn rows(settings: Vec<BoardSetting>, width: f64) -> Vec<Vec<BoardSetting>> {
    let mut rows: Vec<Vec<BoardSetting>> = Vec::new();
    for it in settings {
        match rows.last_mut().filter(|row| row.iter().map(|it| it.width + GAP).sum::<f64>() + it.width <= width) {
            Some(row) => row.push(it),
            None => rows.push(vec![it]),
        }
    }
    rows
}

impl Sketch<'_> {
    fn clients(&self, width: f64) -> Picture {
        let (mut drawing, sites) = (Drawing::default(), &self.app.sites);
        let columns = if self.is_narrow { 16 } else { ((width / 11.6) as usize).min(10) };
        let dots = |top: f64, rows: usize| {
            let dot =
                |at: usize| circle((5.0 + 11.6 * (at % columns) as f64, top + 5.0 + 11.6 * (at / columns) as f64), 3.8);
            (0..rows * columns).map(dot).collect::<String>()
        };
        let width = if self.is_narrow { 11.6 * columns as f64 } else { width };
        if sites.len() == 1 || self.is_narrow {
            let rows = if self.is_narrow { 2 } else { 6 };
            drawing.path("mark-old", dots(0.0, rows));
            return Picture { drawing, size: (width, 11.6 * rows as f64) };
        }
        for (at, site) in sites.iter().enumerate() {
            let name = site
                .users_in
                .as_deref()
                .and_then(netsplit_session::lesson::region)
                .map_or(site.name.as_str(), |it| it.name);
            drawing.text("mute", (0.0, 12.0 + 46.0 * at as f64), name);
            drawing.path("mark-old", dots(17.0 + 46.0 * at as f64, 2));
        }
        Picture { drawing, size: (width, 46.0 * sites.len() as f64) }
    }

    /// The log of each broker, or one in memory, and the workers that it feeds.
    fn queue(&self, width: f64, height: f64) -> Picture {
        let (mut drawing, brokers) = (Drawing::default(), nodes_of(self.app)[1].1);
        let (logs, middle) = (brokers.max(1), (height - 20.0) / 2.0);
        let (log_width, pitch) = ((width * 0.43).min(100.0), ((height - 30.0) / f64::from(BROKERS)).min(32.0));
        for at in 0..logs {
            let y = middle + pitch * (f64::from(at) - f64::from(logs - 1) / 2.0) - 11.0;
            let entry = |at: u32| rectangle(Area::new(21.0 + 15.0 * f64::from(at), y + 5.5, 11.0, 11.0), 2.5);
            drawing.path("box", rectangle(Area::new(14.0, y, log_width, 22.0), 6.0));
            drawing.path("mark-old", (0..((log_width - 10.0) / 15.0) as u32).map(entry).collect());
        }
        let (workers, x) = (self.app.load.workers, width - 46.0);
        let rings = workers.clamp(1, if height < 110.0 { 3 } else { 4 });
        let step = ((height - 22.0) / f64::from(rings)).min(34.0);
        for at in 0..rings {
            let y = middle + step * (f64::from(at) - f64::from(rings - 1) / 2.0);
            let name = match workers - at {
                _ if self.lacks_workers => "?".to_owned(),
                more if at + 1 == rings && more > 1 => format!("+{more}"),
                _ if step < 30.0 => (at + 1).to_string(),
                _ => format!("w{}", at + 1),
            };
            drawing.path("wire idle", curve((log_width + 22.0, middle), (x - 15.0, y)));
            drawing
                .path(if self.lacks_workers { "unset" } else { "ring" }, circle((x, y), (step / 2.0 - 1.0).min(14.0)));
            drawing.text("centre", (x, y + 4.0), name);
        }
        let kind = if brokers > 0 { counted(brokers, "broker") } else { "In memory".to_owned() };
        drawing.text("mute centre", (14.0 + log_width / 2.0, height - 10.0), kind);
        let count = if self.lacks_workers { "Workers".to_owned() } else { counted(workers, "worker") };
        drawing.text("mute centre", (x, height - 10.0), count);
        Picture { drawing, size: (width, height) }
    }

    fn card(&self, slot: Slot, width: f64, settings: Vec<BoardSetting>) -> BoardCard {
        let (app, inner) = (self.app, width - PADDING);
        let rows = rows(settings, inner);
        let wraps = |row: &&Vec<BoardSetting>| {
            let stretch = (inner - GAP * (row.len() - 1) as f64) / row.iter().map(|it| it.width).sum::<f64>();
            row.iter()
                .any(|it| it.value.as_ref().is_some_and(|value| chip_width(value.chars().count()) > it.width * stretch))
        };
        let extra =
            ROW_HEIGHT * rows.len().saturating_sub(2) as f64 + LINE_HEIGHT * rows.iter().filter(wraps).count() as f64;
        let height = (PICTURE_HEIGHT - extra).max(96.0);
        let struck = self.faults.iter().map(|it| announce(*it, app, self.words)).filter(|it| it.1 == Some(slot));
        let fault = struck.map(|it| it.0).next();
        let tile = |picture| vec![Tile { picture, is_struck: fault.is_some() }];
        let tiles = match slot {
            Slot::Clients => tile(self.clients(inner)),
            Slot::Queue if !self.is_narrow => tile(self.queue(inner, height)),
            Slot::Store => store::tiles(self, inner, if self.is_narrow { 108.0 } else { height }, fault.is_some()),
            _ => Vec::new(),
        };
        let everyone = app.settings.users + app.settings.readers;
        let rate = format!("{}/s", whole((u64::from(everyone) * 1_000_000).div_ceil(app.settings.rush.0) as u32));
        let capacity = 1_000_000 * u64::from(app.load.threads) / app.load.service_time.0;
        let (note, figure) = match (slot, nodes_of(app).iter().filter(|it| it.0 == slot).map(|it| it.1).sum()) {
            (Slot::Clients, _) if self.is_narrow => (rate, String::new()),
            (Slot::Clients, _) if app.settings.workload == Workload::Chat => {
                (counted(app.settings.records * app.settings.members, "phone"), rate)
            }
            (Slot::Clients, _) => (whole(everyone), rate),
            (Slot::Cache, 2..) => ("1 per site".to_owned(), String::new()),
            (_, 0) => Default::default(),
            // Whoever sizes a design has to know what a node can take.
            (Slot::Store, nodes) => {
                (format!("{}, {} requests/s each", counted(nodes, "node"), whole(capacity as u32)), String::new())
            }
            (_, nodes) => (counted(nodes, "node"), String::new()),
        };
        let is_scaled = self.is_scaled && !figure.is_empty();
        BoardCard { slot, width, note, tiles, fault, bypass: None, figure, is_scaled, rows }
    }
}

impl DesignQuestion {
    fn board_setting(&self, draft: &Draft, choice: usize) -> BoardSetting {
        let it = &self.choices[choice];
        let value = draft.options[choice].map(|option| it.options[usize::from(option)].label.clone());
        let ttl = it.options.iter().flat_map(|it| &it.changes.load).find(|(setting, _)| *setting == Setting::CacheTtl);
        let is_alone = self.choices.iter().filter(|other| other.slot == it.slot).count() == 1;
        // The card's name already says that it is a cache, so the chip of the only one on offer says what it does.
        if let Some((_, ttl)) = ttl.filter(|_| it.absent.is_some() && it.options.len() == 2 && is_alone) {
            let value = Some(format!("for {}", duration(*ttl as f64 / 1e6)));
            return BoardSetting { choice, label: "Answer kept".to_owned(), value, width: 96.0 };
        }
        // A long value wraps. The longest is measured, so that the rows don't move when another is chosen.
        let longest = it.options.iter().map(|it| it.label.chars().count()).fold(7, usize::max).min(16);
        let width = chip_width(it.label.chars().count().max(longest));
        BoardSetting { choice, label: it.label.clone(), value, width }
    }

    /// Lays out a draft in `width` pixels. With a `trial`, it has only what applies there, and announces its faults.
    #[must_use]
    pub fn board(&self, draft: &Draft, trial: Option<usize>, width: f64) -> Board {
        let key = self.key(&self.cheapest(draft), trial.unwrap_or(0), USUAL_LOAD);
        let (Ok(app), is_narrow) = (self.application(&key), width < NARROW) else { return Board::default() };
        let shown: Vec<usize> = (0..self.choices.len())
            .filter(|at| self.is_on_board(draft, *at) && trial.is_none_or(|it| self.choices[*at].is_in_trial(it)))
            .collect();
        let lacks = |decides: &dyn Fn(&Changes) -> bool| {
            shown.iter().any(|at| {
                draft.options[*at].is_none() && self.choices[*at].options.iter().any(|it| decides(&it.changes))
            })
        };
        let sets = |setting: Setting| move |it: &Changes| it.load.iter().any(|(other, _)| *other == setting);
        let sketch = Sketch {
            app: &app,
            words: &self.trial(key.trial).words,
            faults: trial.map(|_| app.faults.iter().map(|it| it.1).collect()).unwrap_or_default(),
            is_narrow,
            lacks_system: lacks(&|it| it.system.is_some()),
            lacks_shards: lacks(&sets(Setting::Shards)),
            lacks_workers: lacks(&sets(Setting::Workers)),
            is_scaled: self.setup.scale > 1,
        };
        let settings_of = |slot: Slot| shown.iter().copied().filter(move |at| self.choices[*at].slot == slot);
        let is_there = |slot: &Slot| match slot {
            Slot::Clients => true,
            Slot::Store => draft.slots.contains(slot),
            _ if self.needed_slots().contains(slot) => settings_of(*slot).next().is_some(),
            _ => settings_of(*slot).next().is_some() || nodes_of(&app).iter().any(|it| it.0 == *slot && it.1 > 0),
        };
        let slots: Vec<Slot> = Slot::PATH.into_iter().filter(is_there).collect();
        // Small cards keep their width, and the large ones share what is left.
        let wanted = |slot: Slot| match (slot, settings_of(slot).count()) {
            (Slot::Clients, 0) => (104.0, false),
            (Slot::Cache, ..=1) => (116.0, false),
            (Slot::Queue, 0) => (200.0, false),
            (Slot::Queue, _) => (256.0, true),
            (Slot::Store, _) => (if slots.len() > 3 { 304.0 } else { 380.0 }, true),
            _ => (164.0, false),
        };
        let sum = |is_large: bool| {
            slots.iter().map(|it| wanted(*it)).filter(|it| it.1 == is_large).map(|it| it.0).sum::<f64>()
        };
        let share =
            ((width - 24.0 - ARROW * (slots.len() - 1) as f64 - sum(false)) / sum(true).max(1.0)).clamp(0.6, 1.0);
        let card = |slot: Slot| {
            let own = match wanted(slot) {
                _ if is_narrow => width - 20.0,
                (own, is_large) => own * if is_large { share } else { 1.0 },
            };
            let settings = settings_of(slot).map(|at| self.board_setting(draft, at)).collect();
            BoardCard { bypass: self.bypass(slot, key.trial), ..sketch.card(slot, own.floor(), settings) }
        };
        Board { is_narrow, cards: slots.iter().copied().map(card).collect() }
    }
}
