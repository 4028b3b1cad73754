//! The stage of a run under load. One leader gets a close-up of its queue, a few shards or replicas get a row each, and
//! many shards get tiles. A mechanism that has a picture of its own replaces all that.

mod clients;
mod close_up;
mod cluster;
pub(super) mod queue;
mod rows;
mod tiles;

use netsplit_load::Action;
use netsplit_load::settings::Balancing;
use netsplit_view::stage::mechanisms::Tone;
use netsplit_view::text::describe::capitalize;

use self::rows::Form;
use super::drawing::{Area, Drawing, rectangle};
use super::moment::seconds;
use super::shard::{Cause, Health};
use super::units::whole;
use super::{Moment, Topic};

/// The width in pixels below which the cluster is drawn from top to bottom, instead of from left to right.
const NARROW: f64 = 700.0;
/// The least width of a stage's low form, which has fewer details and fits a slide.
const LOW_WIDTH: f64 = 560.0;
/// The most shards that get a row each. More are drawn as tiles.
const ROWS_MAX: usize = 5;

/// How the main picture of the cluster is arranged.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Layout {
    /// A single leader's queue in detail, with its retries and replies.
    CloseUp,
    /// A row for each replica of a single shard.
    Replicas,
    /// A row for each shard.
    Shards,
    /// A grid with a small tile for each shard.
    Tiles,
}

/// The side panel's close-up of the selected shard, for when the main picture shows only small tiles.
#[derive(Clone, Debug, PartialEq)]
pub struct ShardDetail {
    pub name: String,
    /// Its health in a few words, such as "Slow" or "Partitioned for 3 s".
    pub state: String,
    /// Whether `state` is shown as good, bad or a warning.
    pub tone: Tone,
    /// Its nodes and links.
    pub drawing: Drawing,
    /// The explanation that goes with the drawing.
    pub text: String,
}

impl ShardDetail {
    /// The height of the drawing, in pixels.
    pub const HEIGHT: f64 = 160.0;
}

impl Moment {
    /// Chooses how to arrange the picture of the cluster, from the number of shards and the scenario's topic.
    fn layout(&self) -> Layout {
        let has_one_queue = self.scenario.has_leaders() && self.settings.balancing == Balancing::Leader;
        match (self.shards.len(), self.topic) {
            (1, Topic::Retries | Topic::Herd | Topic::Capacity) if has_one_queue => Layout::CloseUp,
            (
                1,
                Topic::TailLatency | Topic::Repair | Topic::Election | Topic::Retries | Topic::Herd | Topic::Capacity,
            ) => Layout::Replicas,
            (..=ROWS_MAX, _) => Layout::Shards,
            _ => Layout::Tiles,
        }
    }

    /// Whether each replica of a single shard gets a row.
    pub(super) fn shows_replicas(&self) -> bool {
        self.layout() == Layout::Replicas
    }

    /// The least height that the main picture of the cluster needs at this width, both in pixels.
    #[must_use]
    pub fn stage_height(&self, width: f64) -> f64 {
        if let Some(mechanism) = &self.mechanism {
            return mechanism.height(self, width);
        }
        let is_narrow = width < NARROW;
        let above = clients::narrow_height(self);
        let beside_clients = |height: f64| if is_narrow { above + height } else { height.max(352.0) };
        let rows = |count: usize| rows::height(count, is_narrow, self.is_compact);
        match self.layout() {
            Layout::CloseUp => close_up::height(is_narrow),
            Layout::Replicas => beside_clients(rows(self.settings.nodes as usize)),
            Layout::Shards => beside_clients(rows(self.shards.len())),
            Layout::Tiles => beside_clients(tiles::height(self.shards.len(), width, is_narrow)),
        }
    }

    /// The least height of its low form.
    fn low_height(&self) -> f64 {
        if let Some(mechanism) = &self.mechanism {
            return mechanism.low_height(self);
        }
        match self.layout() {
            Layout::CloseUp => close_up::LOW_HEIGHT,
            Layout::Replicas => clients::BAR_HEIGHT + rows::low_height(self.settings.nodes as usize),
            Layout::Shards => clients::BAR_HEIGHT + rows::low_height(self.shards.len()),
            Layout::Tiles => clients::BAR_HEIGHT + tiles::low_height(self.shards.len()),
        }
    }

    /// The least height at which the picture can be drawn at this width, in its low form if need be.
    #[must_use]
    pub fn least_height(&self, width: f64) -> f64 {
        if width >= LOW_WIDTH { self.stage_height(width).min(self.low_height()) } else { self.stage_height(width) }
    }

    fn low_stage(&self, whole: Area, selected: usize) -> Drawing {
        let (mut drawing, layout) = (Drawing::default(), self.layout());
        match &self.mechanism {
            Some(mechanism) => mechanism.draw_low(self, &mut drawing, whole),
            None if layout == Layout::CloseUp => close_up::draw_low(&mut drawing, self, whole),
            None => {
                let (exit, rest) = clients::draw_bar_with_router(&mut drawing, self, whole);
                match layout {
                    Layout::Tiles => tiles::draw_low(&mut drawing, self, exit, rest, selected),
                    Layout::Replicas => rows::draw_replicas(&mut drawing, self, exit, rest, Form::Low),
                    _ => rows::draw_shards(&mut drawing, self, exit, rest, selected, Form::Low),
                }
            }
        }
        drawing
    }

    /// Draws the main picture of the cluster: clients, router, queues and nodes, with the shard `selected` highlighted.
    /// If `height` is too little, it takes its low form, or else is taller.
    #[must_use]
    pub fn stage(&self, width: f64, height: f64, selected: usize) -> Drawing {
        if (self.least_height(width)..self.stage_height(width)).contains(&height) {
            return self.low_stage(Area::new(0.0, 0.0, width, height), selected);
        }
        let (mut drawing, layout) = (Drawing::default(), self.layout());
        let (whole, is_narrow) = (Area::new(0.0, 0.0, width, height.max(self.stage_height(width))), width < NARROW);
        if let Some(mechanism) = &self.mechanism {
            mechanism.draw(self, &mut drawing, whole);
            return drawing;
        }
        if layout == Layout::CloseUp {
            close_up::draw(&mut drawing, self, whole, is_narrow);
            return drawing;
        }
        let (exit, rest) = match is_narrow && self.is_compact {
            true => clients::draw_compact(&mut drawing, self, whole),
            false => clients::draw_with_router(&mut drawing, self, whole, is_narrow),
        };
        let form = if is_narrow { Form::Narrow } else { Form::Wide };
        match layout {
            Layout::Tiles => tiles::draw(&mut drawing, self, exit, rest, selected, is_narrow),
            Layout::Replicas => rows::draw_replicas(&mut drawing, self, exit, rest, form),
            _ => rows::draw_shards(&mut drawing, self, exit, rest, selected, form),
        }
        drawing
    }

    /// The display name of the shard with this index: "Shard 1" or "Cell 1" for index 0.
    fn shard_name(&self, shard: usize) -> String {
        format!("{} {}", capitalize(self.topic.group()), shard + 1)
    }

    /// The side panel's close-up of a shard, `width` pixels wide. `None` unless the shard exists and the main picture
    /// shows tiles, which are too small to tell what it is doing.
    #[must_use]
    pub fn shard_detail(&self, shard: usize, width: f64) -> Option<ShardDetail> {
        let it = self.shards.get(shard).filter(|_| self.layout() == Layout::Tiles && self.mechanism.is_none())?;
        let (mut drawing, sheet) = (Drawing::default(), Area::new(0.5, 0.5, width - 1.0, ShardDetail::HEIGHT - 1.0));
        drawing.path("sheet", rectangle(sheet, 14.0));
        let followers = Area::new(width - 146.0, 32.0, 130.0, 120.0);
        cluster::draw(&mut drawing, it, ((66.0, 80.0), 32.0), followers, 29.0, sheet);
        let since = self.latest(|action| {
            matches!(action, Action::Partition(target) | Action::Isolate(target) if usize::from(target.shard) == shard)
        });
        let (state, tone) = match (it.health, since) {
            (_, Some((time, _))) if it.cause() == Cause::Partition => {
                (format!("Partitioned for {} s", whole(seconds(self.time.since(time).0).floor())), Tone::Bad)
            }
            (Health::Failing, _) => ("Failing".to_owned(), Tone::Bad),
            (Health::Slow, _) => ("Slow".to_owned(), Tone::Wait),
            (Health::Healthy, _) => ("Healthy".to_owned(), Tone::Ok),
        };
        let text = match it.is_torn() && it.rejects_all {
            true => format!(
                "The router can reach only {}, which has no quorum, so this {} rejects every request.",
                it.sample.contact,
                self.topic.group()
            ),
            false => format!(
                "{}. Each node shows how many log entries it has applied.",
                it.status(self.is_hot(shard)).text()
            ),
        };
        Some(ShardDetail { name: self.shard_name(shard), state, tone, drawing, text })
    }
}
