//! The coordinator of transfers, with a dot for each transfer that it hasn't finished.

use netsplit_load::settings::Writes;
use netsplit_view::stage::mechanisms::Tone;
use netsplit_view::text::numbers::format_number;

use crate::load::Moment;
use crate::load::drawing::{Area, Drawing, Phrase, circle, rectangle};
use crate::load::units::{counted, whole};

/// The height of the coordinator's card in the wide layout, in pixels.
pub(super) const CARD_HEIGHT: f64 = 116.0;
/// The height of the coordinator's one-line bar in the narrow layout, in pixels.
pub(super) const BAR_HEIGHT: f64 = 28.0;
/// The distance between the centres of neighbouring dots, in pixels.
const DOT_PITCH: f64 = 12.0;

/// For each of the two phases of a transfer, a label such as "3 preparing", and the number of transfers in it.
fn phases(moment: &Moment) -> [(String, u32); 2] {
    let names = match moment.settings.writes {
        Writes::Saga => ["to debit", "debited"],
        _ => ["preparing", "decided"],
    };
    let counts = moment.sample().gauges.transfers;
    [0, 1].map(|at| (format!("{} {}", whole(counts[at].into()), names[at]), counts[at]))
}

/// A label for the dollars that sagas have debited and not yet credited or refunded, or `None` if there are none.
fn in_transit(moment: &Moment) -> Option<String> {
    let cents = moment.sample().gauges.cents_in_transit;
    (cents > 0).then(|| format!("${} in transit", format_number(f64::from(cents) / 100.0)))
}

/// How many transfers a crashed coordinator has left unfinished, or `None` while it is up.
fn abandoned(moment: &Moment) -> Option<u32> {
    let gauges = moment.sample().gauges;
    gauges.is_coordinator_down.then(|| gauges.transfers.iter().sum())
}

/// Draws as many of `count` dots as fit into a row.
fn dots(drawing: &mut Drawing, class: &'static str, row: Area, count: u32) {
    let shown = count.min((row.width / DOT_PITCH) as u32);
    let dot = |at: u32| circle((row.x + 4.0 + DOT_PITCH * f64::from(at), row.middle()), 4.0);
    drawing.path(class, (0..shown).map(dot).collect());
}

/// Draws the coordinator as a card, with a dot for each unfinished transfer: by phase, or in one row if it has crashed.
pub(super) fn draw_card(drawing: &mut Drawing, moment: &Moment, card: Area) {
    let (x, abandoned) = (card.x + 10.0, abandoned(moment));
    let row = |y: f64| Area::new(x, card.y + y, card.width - 20.0, 10.0);
    drawing.path(if abandoned.is_some() { "down" } else { "lifted" }, rectangle(card, 14.0));
    drawing.text("strong", (x, card.y + 23.0), "Coordinator");
    if let Some(count) = abandoned {
        drawing.text("label bad", (x, card.y + 44.0), "Crashed");
        drawing.text("mute", (x, card.y + 68.0), counted(count.into(), "transfer"));
        drawing.text("mute", (x, card.y + 84.0), in_transit(moment).unwrap_or_else(|| "left unfinished".to_owned()));
        return dots(drawing, "mark-failing", row(93.0), count);
    }
    for ((text, count), y) in phases(moment).into_iter().zip([46.0, 84.0]) {
        drawing.text("mute", (x, card.y + y), text);
        drawing.path("trough", rectangle(row(y + 9.0).grown(2.0), 7.0));
        dots(drawing, "mark-line", Area { x: x + 2.0, ..row(y + 9.0) }, count);
    }
}

/// Draws the coordinator and its unfinished transfers as one line of text, for the narrow layout.
pub(super) fn draw_bar(drawing: &mut Drawing, moment: &Moment, bar: Area) {
    let (y, abandoned) = (bar.middle() + 4.5, abandoned(moment));
    drawing.path(if abandoned.is_some() { "down" } else { "lifted" }, rectangle(bar, 10.0));
    drawing.text("label", (bar.x + 9.5, y), "Coordinator");
    let state = match abandoned {
        Some(count) => {
            let left = in_transit(moment).unwrap_or_else(|| format!("{} unfinished", whole(count.into())));
            Phrase::new("", "Crashed:", &format!(" {left}"), Tone::Bad)
        }
        None => phases(moment).map(|(text, _)| text).join(", ").into(),
    };
    drawing.text("mute end", (bar.right() - 9.5, y), state);
}
