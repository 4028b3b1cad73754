//! Shapes that several pictures use.

use std::f64::consts::TAU;

use netsplit_load::Action;
use netsplit_view::stage::mechanisms::Tone;

use crate::load::drawing::{Area, Drawing, Point, Px, StageButton, circle, rectangle};
use crate::load::units::round_step;

/// The width in pixels below which a picture is arranged for a phone.
pub(super) const NARROW: f64 = 700.0;

/// A generous estimate of a bold text's width at 12 px.
pub(super) fn text_width(text: &str) -> f64 {
    text.chars().map(|letter| if " .,il’".contains(letter) { 4.3 } else { 8.0 }).sum()
}

/// Draws the card that a picture lies on.
pub(super) fn sheet(drawing: &mut Drawing, area: Area) {
    drawing.path("sheet", rectangle(area.grown(-0.5), 20.0_f64.min(area.width / 24.0)));
}

/// The CSS classes of a pill's background and of its text.
pub(super) type PillStyle = [&'static str; 2];

/// The style of a pale pill that tells a state.
pub(super) fn tinted(tone: Tone) -> PillStyle {
    match tone {
        Tone::Ok => ["tint tone-ok", "label centre toned tone-ok"],
        Tone::Wait => ["tint tone-wait", "label centre toned tone-wait"],
        Tone::Bad => ["tint tone-bad", "label centre toned tone-bad"],
        Tone::Plain => ["tint tone-plain", "label centre"],
    }
}

/// The width of a pill with this text.
pub(super) fn pill_width(text: &str) -> f64 {
    text_width(text) + 16.0
}

/// Draws a short text on a rounded background.
pub(super) fn pill(drawing: &mut Drawing, (x, y): Point, text: &str, [background, letters]: PillStyle) {
    let width = pill_width(text);
    drawing.path(background, rectangle(Area::new(x - width / 2.0, y - 11.0, width, 22.0), 11.0));
    drawing.text(letters, (x, y + 4.0), text);
}

/// Draws an underlined text that ends at a point, and gives an action when it is pressed.
pub(super) fn link(drawing: &mut Drawing, (right, y): Point, [text, name]: [String; 2], action: Action) {
    let width = text_width(&text) + 12.0;
    drawing.text("link end", (right, y), text);
    let area = Area::new(right + 6.0 - width, y - 18.0, width, 28.0);
    drawing.buttons.push(StageButton { area, name, action, is_pressed: None });
}

/// The point at `radius` from a centre, a share of a turn clockwise from the top.
pub(super) fn polar((x, y): Point, radius: f64, turn: f64) -> Point {
    (x + radius * libm::sin(turn * TAU), y - radius * libm::cos(turn * TAU))
}

/// SVG path data for a clockwise arc between two shares of a turn.
pub(super) fn arc(centre: Point, radius: f64, from: f64, to: f64) -> String {
    // An arc whose ends meet isn't drawn at all.
    let to = to.min(from + 0.999);
    let (start, end) = (polar(centre, radius, from), polar(centre, radius, to));
    let [x1, y1, r, x2, y2] = [start.0, start.1, radius, end.0, end.1].map(Px);
    format!("M{x1} {y1}A{r} {r} 0 {} 1 {x2} {y2}", u8::from(to - from > 0.5))
}

/// The things that wait in a pile.
#[derive(Clone, Copy)]
pub(super) struct Pile {
    pub(super) count: u32,
    /// The most that it has recently held or is about to. That sets its scale, so that it shrinks as it drains.
    pub(super) most: u32,
    /// The distance between two marks, unless they have to be smaller to fit.
    pub(super) pitch: f64,
    pub(super) class: &'static str,
    /// Readers are round, and requests are square.
    pub(super) is_round: bool,
}

impl Pile {
    /// Draws a trough that fills from the right, and returns how many things each mark stands for.
    pub(super) fn draw(self, drawing: &mut Drawing, trough: Area) -> f64 {
        drawing.path("trough", rectangle(trough, 8.0));
        let grid = |pitch: f64| [trough.width, trough.height].map(|length| (((length - 8.0) / pitch) as usize).max(1));
        let (most, smallest) = (self.most.max(self.count), (self.pitch * 0.6).max(7.0));
        let fits = |pitch: &f64| *pitch >= smallest && grid(*pitch).iter().product::<usize>() >= most as usize;
        let pitch = [self.pitch, self.pitch * 0.8].into_iter().find(fits).unwrap_or(smallest);
        let [columns, rows] = grid(pitch);
        let scale = round_step(f64::from(most) / (rows * columns) as f64);
        let (top, size) = (trough.middle() - pitch * rows as f64 / 2.0, pitch * 0.8);
        let mark = |at: usize| {
            let x = trough.right() - 5.0 - pitch * ((at / rows) as f64 + 0.5);
            let y = top + pitch * ((at % rows) as f64 + 0.5);
            match self.is_round {
                true => circle((x, y), size / 2.0),
                false => rectangle(Area::new(x - size / 2.0, y - size / 2.0, size, size), size / 5.0),
            }
        };
        drawing.path(self.class, (0..(f64::from(self.count) / scale).ceil() as usize).map(mark).collect());
        scale
    }
}

/// The form of a verb for a count: "is" or "are", "waits" or "wait".
pub(super) fn verb(count: u32, one: &'static str, many: &'static str) -> &'static str {
    if count == 1 { one } else { many }
}
