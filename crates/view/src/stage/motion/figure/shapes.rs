//! The few shapes that everything which moves is made of, and the colours of the theme that they can have.

use crate::facts::Hue;
use crate::layout::{Point, Rect};
use crate::stage::motion::{Face, Form};

use super::Setting;

/// A colour of the theme.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Paint {
    /// The fill of a hue, the colour of text on that fill, its colour as text on paper, and its tint for paper.
    Fill(Hue),
    OnFill(Hue),
    Text(Hue),
    Paper(Hue),
    Ink,
    Card,
    Line,
    Rule,
    Promised,
    Broken,
    Unknown,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Shape {
    /// A line with round ends.
    Line {
        points: Vec<Point>,
        width: f32,
        paint: Paint,
        opacity: f32,
    },
    Polygon {
        points: Vec<Point>,
        paint: Paint,
        opacity: f32,
    },
    /// The part of a circle between two shares of it, clockwise from the top.
    Arc {
        centre: Point,
        radius: f32,
        shares: (f32, f32),
        width: f32,
        paint: Paint,
        opacity: f32,
    },
    /// Erases the earlier shapes here, so that what lies under them shows.
    Gap(Rect),
    Badge(Badge),
}

/// A rectangle with fully rounded ends, which is a circle if it is as wide as it is high. It may have a tick and a text.
#[derive(Clone, Debug, PartialEq)]
pub struct Badge {
    pub centre: Point,
    pub width: f32,
    pub height: f32,
    /// Around its centre. The turn is in degrees.
    pub scale: f32,
    pub turn: f32,
    pub opacity: f32,
    pub fill: Paint,
    /// The colour and width of its outline.
    pub edge: Option<(Paint, f32)>,
    pub is_dashed: bool,
    /// Whether a margin in the stage's colour sets it off from the lines behind it.
    pub has_margin: bool,
    pub has_tick: bool,
    /// It is bold, and in the colour `ink`, like the tick.
    pub text: String,
    pub font_size: f32,
    pub ink: Paint,
}

/// The fill, the text on that fill, and the outline of something in a hue, or else in the colour of text.
pub(super) fn paints(hue: Option<Hue>) -> [Paint; 3] {
    hue.map_or([Paint::Ink, Paint::Card, Paint::Ink], |hue| [Paint::Fill(hue), Paint::OnFill(hue), Paint::Text(hue)])
}

impl Badge {
    /// A plain circle.
    pub(super) fn dot(centre: Point, diameter: f32, fill: Paint) -> Self {
        Self {
            centre,
            width: diameter,
            height: diameter,
            scale: 1.0,
            turn: 0.0,
            opacity: 1.0,
            fill,
            edge: None,
            is_dashed: false,
            has_margin: false,
            has_tick: false,
            text: String::new(),
            font_size: 0.0,
            ink: Paint::Ink,
        }
    }

    /// A badge of this height that is wide enough for a text.
    pub(super) fn with_text(self, text: &str, (font_size, height): (f32, f32), setting: &Setting<'_>) -> Self {
        let width = ((setting.measure)(text, font_size, true) + 0.6 * height).max(1.35 * height);
        let tick = if self.has_tick { 12.0 } else { 0.0 };
        Self { text: text.to_owned(), font_size, width: width + tick, height, has_margin: true, ..self }
    }

    /// The token with a face.
    pub(super) fn of_face(Face { form, text, hue }: &Face, centre: Point, setting: &Setting<'_>) -> Self {
        let [fill, ink, edge] = paints(*hue);
        let is_compact = setting.is_compact();
        let solid = Self { edge: Some((edge, 1.2)), ink, ..Self::dot(centre, 12.0, fill) };
        let hollow = |width| Self { edge: Some((edge, width)), ink: edge, ..Self::dot(centre, 12.0, Paint::Card) };
        let verdict = |fill| Self { ink: Paint::Card, ..Self::dot(centre, 0.0, fill) };
        match form {
            Form::Pulse => Self::dot(centre, 6.0, Paint::Line),
            Form::Solid if text.is_empty() => solid,
            Form::Solid if is_compact || text.chars().count() > 4 => solid.with_text(text, (13.0, 22.0), setting),
            Form::Solid => solid.with_text(text, (16.0, 28.0), setting),
            Form::Hollow if text.is_empty() => hollow(2.0),
            Form::Hollow => hollow(1.5).with_text(text, (12.0, if is_compact { 20.0 } else { 22.0 }), setting),
            Form::Tick => Self { width: 18.0, height: 18.0, has_tick: true, has_margin: true, ..solid },
            Form::Success => Self { has_tick: true, ..verdict(Paint::Promised) }.with_text(text, (13.0, 24.0), setting),
            Form::Rejection => verdict(Paint::Broken).with_text(text, (12.0, 22.0), setting),
        }
    }
}
