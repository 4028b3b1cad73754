//! Keys on a hash ring, and where they go when a shard is added.

mod circle;
mod flows;
mod ownership;
mod spacing;
mod timeline;

use std::sync::Arc;

use netsplit_load::details::Moves;
use netsplit_load::settings::Placement;
use netsplit_load::{Action, Setting};
use netsplit_view::stage::mechanisms::Tone;

use super::parts::{NARROW, sheet, text_width, verb};
use super::{Mechanism, Table, TimeAxis};
use crate::load::drawing::{self, StageButton, rectangle};
use crate::load::moment::seconds;
use crate::load::narration::say;
use crate::load::units::{counted, percent, whole};
use crate::load::{Area, Drawing, Moment, Narration, TimelineKind};
pub(in crate::load) use ownership::Ownership;
use spacing::Spacing;

/// How long the virtual nodes of a new shard take to land on the ring, in seconds.
const LANDING: f64 = 0.6;
/// The most shards that each get a colour.
const COLOURED_MAX: usize = 4;
/// The height of the legend under the picture.
const LEGEND: f64 = 30.0;

/// The CSS classes for one shard's colour.
#[derive(Clone, Copy, PartialEq, Eq)]
struct Hue {
    fill: &'static str,
    /// A fill with a dark outline, for a key that moves.
    moved: &'static str,
    stroke: &'static str,
    /// A stroke for a key that hasn't begun to move.
    faint: &'static str,
    /// The bands of keys that stay, and of keys that move.
    pale: &'static str,
    band: &'static str,
    /// Its line on the timeline, and the same while it receives keys.
    stripe: &'static str,
    dashed_stripe: &'static str,
    /// A number on its fill.
    number: &'static str,
    /// Its name, anchored at the start and at the end.
    names: [&'static str; 2],
}

macro_rules! hue {
    ($name:literal) => {
        Hue {
            fill: concat!($name, " hued"),
            moved: concat!($name, " hued rimmed"),
            stroke: concat!($name, " hued-line"),
            faint: concat!($name, " hued-line faint"),
            pale: concat!($name, " hued pale"),
            band: concat!($name, " hued band"),
            stripe: concat!($name, " stripe"),
            dashed_stripe: concat!($name, " stripe dashed"),
            number: concat!($name, " on-hue label centre"),
            names: [concat!($name, " hue strong"), concat!($name, " hue strong end")],
        }
    };
}

/// The colours of the first three shards, and of the fourth or the new one.
const HUES: [Hue; COLOURED_MAX] = [hue!("second"), hue!("third"), hue!("calm"), hue!("first")];

/// The keys' shards at one moment.
#[derive(Debug)]
pub(super) struct Ring {
    ownership: Arc<Ownership>,
    /// `None` until a shard is added.
    moves: Option<Moves>,
    /// The keys that still have to move.
    keys_left: u32,
    /// How far the new virtual nodes have landed, from 0 to 1.
    landed: f64,
}

/// Where a key is on its way to its new shard.
#[derive(Clone, Copy, PartialEq)]
enum Journey {
    Stays,
    Waits,
    /// It has covered this share of the way.
    Travels(f64),
    Arrived,
}

impl Ring {
    pub(super) fn of(moment: &Moment, cached: &mut Option<Arc<Ownership>>) -> Self {
        let moves = moment.sample().details.moves.as_deref().cloned();
        let shards = moves.as_ref().map_or([moment.settings.shards; 2], |it| it.shards);
        let ownership = cached.take().filter(|it| it.is_for(&moment.settings, shards));
        let ownership = cached.insert(ownership.unwrap_or_else(|| Arc::new(Ownership::of(&moment.settings, shards))));
        let landed =
            moves.as_ref().map_or(1.0, |it| (seconds(moment.playhead.since(it.began_at).0) / LANDING).min(1.0));
        Self { ownership: Arc::clone(ownership), moves, keys_left: moment.sample().gauges.keys_to_move, landed }
    }

    fn is_new(&self, shard: usize) -> bool {
        shard >= self.ownership.shards[0]
    }

    /// A shard's colour. Among many shards, only the new ones have one of their own.
    fn hue(&self, shard: usize) -> Hue {
        match self.ownership.shards[1] {
            _ if self.is_new(shard) => HUES[3],
            ..=COLOURED_MAX => HUES[shard],
            _ => HUES[2],
        }
    }

    fn journey(&self, moment: &Moment, key: &ownership::Key) -> Journey {
        let Some(moves) = self.moves.as_ref().filter(|_| key.owners[0] != key.owners[1]) else { return Journey::Stays };
        match moves.moving.iter().find(|it| it.key == key.number) {
            Some(moving) => {
                // Reading it is the first half of the way, and writing it the second. Neither's end is known yet.
                let taken = seconds(moment.playhead.since(moving.since).0) / seconds(moment.settings.service_time.0);
                let half = 1.0 - libm::exp(-2.0 * taken);
                Journey::Travels((f64::from(u8::from(moving.is_being_written)) + half) / 2.0)
            }
            None if key.number < moves.next_key => Journey::Arrived,
            None => Journey::Waits,
        }
    }

    /// Draws the switch between the two placements.
    fn draw_switch(&self, drawing: &mut Drawing, (x, y): drawing::Point, width: f64) {
        drawing.path("trough outlined-faintly", rectangle(Area::new(x, y, 2.0 * width + 4.0, 32.0), 9.0));
        for (at, (text, placement)) in [("mod N", Placement::Modulo), ("Ring", Placement::Ring)].into_iter().enumerate()
        {
            let area = Area::new(x + 2.0 + width * at as f64, y + 2.0, width, 28.0);
            let is_pressed = self.ownership.placement == placement;
            drawing.path("ink", if is_pressed { rectangle(area, 7.0) } else { String::new() });
            drawing.text(
                if is_pressed { "label centre on-solid" } else { "label centre" },
                (area.x + width / 2.0, y + 20.0),
                text,
            );
            let (name, action) = (
                Setting::Placement.describe().kind.label(placement as u64),
                Action::Set(Setting::Placement, placement as u64),
            );
            drawing.buttons.push(StageButton { area, name, action, is_pressed: Some(is_pressed) });
        }
    }

    fn draw_legend(&self, drawing: &mut Drawing, y: f64) {
        let (mut x, it) = (6.0, &self.ownership);
        let mut entry = |drawing: &mut Drawing, class: &'static str, radius: f64, text: String| {
            drawing.path(class, drawing::circle((x + radius, y - 4.0), radius));
            let start = x + 2.0 * radius + 8.0;
            x = start + text_width(&text) * 0.9 + 22.0;
            drawing.text("mute", (start, y), text);
        };
        match self.moves {
            Some(_) => {
                entry(drawing, HUES[2].fill, 3.5, "Key that stays".to_owned());
                // Only the outline says that it moves. Its colour is that of its new shard.
                entry(drawing, HUES[2].moved, 4.5, "Key that moves".to_owned());
            }
            None => entry(drawing, HUES[2].fill, 3.5, "Key, in its shard’s colour".to_owned()),
        }
        if it.has_discs() {
            entry(drawing, self.hue(it.shards[1] - 1).fill, 8.0, "Virtual node, spaced out if crowded".to_owned());
        }
        if it.drawn.len() < it.keys as usize {
            entry(drawing, "grid", 0.0, format!("{} of {} keys are drawn", it.drawn.len(), whole(it.keys.into())));
        }
    }

    /// The subject of the headline, such as "A fourth shard".
    fn newcomer(&self) -> String {
        let [before, after] = self.ownership.shards;
        match ["second", "third", "fourth", "fifth", "sixth"].get(before - 1) {
            _ if after > before + 1 => format!("Adding {} shards", after - before),
            Some(ordinal) => format!("A {ordinal} shard"),
            None => format!("Shard {after}"),
        }
    }
}

impl Mechanism for Ring {
    fn height(&self, moment: &Moment, width: f64) -> f64 {
        match (width < NARROW, moment.is_compact) {
            (true, true) => 324.0,
            (true, false) => 560.0,
            (false, _) => 400.0,
        }
    }

    fn draw(&self, moment: &Moment, drawing: &mut Drawing, stage: Area) {
        let (width, is_narrow) = (stage.width, stage.width < NARROW);
        let card = Area { height: stage.height - if is_narrow { 0.0 } else { LEGEND }, ..stage };
        sheet(drawing, card);
        let (centre, radius, flows) = if is_narrow && card.height < 500.0 {
            let (lower, radius) = (card.height * 0.56, (card.height * 0.28 - 14.0).min(width / 2.0 - 74.0));
            (
                (width - radius - 24.0, lower / 2.0 + 4.0),
                radius,
                Area::new(0.0, lower + 2.0, width, card.height - lower - 12.0),
            )
        } else if is_narrow {
            let radius = (width / 2.0 - 34.0).min(124.0);
            ((width / 2.0, 190.0), radius, Area::new(0.0, 344.0, width, card.height - 360.0))
        } else {
            let radius = (card.height / 2.0 - 52.0).min(width * 0.205);
            (
                (width * 0.286, card.middle() + 16.0),
                radius,
                Area::new(width * 0.54, 56.0, width * 0.46, card.height - 88.0),
            )
        };
        circle::draw(self, moment, drawing, centre, radius, !is_narrow);
        flows::draw(self, moment, drawing, flows);
        match is_narrow {
            true => self.draw_switch(drawing, (8.0, 8.0), 54.0),
            false => self.draw_switch(drawing, (14.0, 14.0), 72.0),
        }
        if !is_narrow {
            self.draw_legend(drawing, stage.height - 5.0);
        }
    }

    fn low_height(&self, _: &Moment) -> f64 {
        224.0
    }

    fn draw_low(&self, moment: &Moment, drawing: &mut Drawing, stage: Area) {
        sheet(drawing, stage);
        let radius = (stage.height / 2.0 - 30.0).min(105.0);
        let (centre, left) = ((radius + 96.0, stage.middle()), 2.0 * radius + 112.0);
        circle::draw(self, moment, drawing, centre, radius, false);
        flows::draw(self, moment, drawing, Area::new(left, stage.middle() - 88.0, stage.width - left, 176.0));
        self.draw_switch(drawing, (8.0, 8.0), 54.0);
    }

    fn draw_timeline(&self, moment: &Moment, drawing: &mut Drawing, axis: TimeAxis) {
        timeline::draw(self, moment, drawing, axis);
    }

    fn draw_thumbnail(&self, moment: &Moment, drawing: &mut Drawing, card: Area) {
        circle::draw_arcs(self, &Spacing::default(), drawing, (52.0, card.middle()), 38.0);
        flows::draw_ribbons(self, moment, drawing, Area::new(116.0, 10.0, card.width - 134.0, card.height - 20.0));
    }

    fn timeline_kind(&self) -> TimelineKind {
        TimelineKind::Ring
    }

    fn narration(&self, _: &Moment) -> Narration {
        let it = &self.ownership;
        let ([before, after], keys) = (it.shards, whole(it.keys.into()));
        let number = if it.placement == Placement::RoundRobin { "number" } else { "hash" };
        if self.moves.is_none() {
            let headline = format!(
                "{} {} {}.",
                counted(before as f64, "shard"),
                verb(before as u32, "holds", "share"),
                counted(it.keys.into(), "key")
            );
            return match it.placement {
                Placement::Ring => {
                    say(headline, "A key belongs to the shard of the next virtual node clockwise from its hash.")
                }
                _ => say(headline, format!("A key’s shard is given by its {number} mod {before}.")),
            };
        }
        let rule = match it.placement {
            Placement::Ring => {
                "A new shard takes over the arc before each of its virtual nodes. No key moves between the old shards."
                    .to_owned()
            }
            _ if it.moved_between_old() > 0 => {
                format!(
                    "The owner was {number} mod {before} and is now {number} mod {after}, so keys also move between the old shards."
                )
            }
            _ => format!("The owner was {number} mod {before}, and is now {number} mod {after}."),
        };
        let tense = if self.keys_left > 0 { "moves" } else { "moved" };
        say(format!("{} {tense} {} of {keys} keys.", self.newcomer(), whole(it.moved().into())), rule)
    }

    fn table(&self, _: &Moment) -> Option<Table> {
        let (it, _) = (&self.ownership, self.moves.as_ref()?);
        let row = |name, moved: u32, expected: f64| {
            let counted = format!("{} ({})", whole(moved.into()), percent(f64::from(moved) / f64::from(it.keys)));
            (name, [(counted, Tone::Plain), (percent(expected), Tone::Plain)])
        };
        let [modulo, ring] = it.expected_shares();
        let mut rows = vec![row("mod N", it.moved_by_modulo, modulo)];
        rows.extend((it.placement == Placement::Ring).then(|| row("Ring", it.moved(), ring)));
        Some(Table { headings: ["Keys moved", "These keys", "Expected"].map(str::to_owned), rows })
    }
}
