//! Writes SVG elements. All text passes through [`escape`], so markup in a history stays text.

use std::fmt::Write;

/// Where colours come from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Palette {
    /// The page's design tokens, which follow its theme.
    Page,
    /// Their light values, for a file that any program can open.
    File,
}

/// The name of a design token, and its value in the light theme.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Colour(&'static str, &'static str);

impl Colour {
    pub(crate) const CARD: Self = Self("card", "#ffffff");
    pub(crate) const RAISED: Self = Self("raised", "#eef1f5");
    pub(crate) const INK: Self = Self("ink", "#111827");
    pub(crate) const MUTE: Self = Self("mute", "#475569");
    pub(crate) const LINE: Self = Self("line", "#64748b");
    pub(crate) const RULE: Self = Self("rule", "#d5dae2");
    pub(crate) const BROKEN: Self = Self("broken", "#b3261e");
}

/// The colours of a value.
#[derive(Clone, Copy)]
pub(super) struct Hue {
    pub(super) fill: Colour,
    /// For text on `fill`.
    pub(super) ink: Colour,
    /// For text on `paper`.
    pub(super) text: Colour,
    pub(super) paper: Colour,
}

impl Hue {
    pub(super) const CALM: Self = Self {
        fill: Colour("calm", "#a9b5c7"),
        ink: Colour("calm-ink", "#121a2b"),
        text: Colour("calm-text", "#46536a"),
        paper: Colour::CARD,
    };

    pub(super) const DISTINCT: [Self; 3] = [
        Self {
            fill: Colour("first", "#ffad5c"),
            ink: Colour("first-ink", "#2a1500"),
            text: Colour("first-text", "#9a4a00"),
            paper: Colour("first-paper", "#ffe9d2"),
        },
        Self {
            fill: Colour("second", "#74bbff"),
            ink: Colour("second-ink", "#04203f"),
            text: Colour("second-text", "#0a559f"),
            paper: Colour("second-paper", "#dcecfd"),
        },
        Self {
            fill: Colour("third", "#b34da7"),
            ink: Colour("third-ink", "#ffffff"),
            text: Colour("third-text", "#8f2f83"),
            paper: Colour("third-paper", "#f6e2f3"),
        },
    ];
}

/// Makes a text safe inside an element or a quoted attribute. XML allows no control characters, and those that turn the
/// direction of text would garble what follows, so both are replaced.
pub fn escape(text: &str) -> String {
    let mut escaped = String::with_capacity(text.len());
    for letter in text.chars() {
        match letter {
            '&' => escaped += "&amp;",
            '<' => escaped += "&lt;",
            '>' => escaped += "&gt;",
            '"' => escaped += "&quot;",
            '\u{fffe}' | '\u{ffff}' => escaped.push('\u{fffd}'),
            _ if letter.is_control() || netsplit_sim::base::is_bidi_control(letter) => escaped.push('\u{fffd}'),
            _ => escaped.push(letter),
        }
    }
    escaped
}

/// About how wide a text is in the widest of the usual system fonts.
pub(crate) fn text_width(text: &str, size: f64) -> f64 {
    let width = |letter: char| match letter {
        ' ' | 'i' | 'l' | 'j' | 't' | 'r' | 'f' | '.' | ',' | ':' | '(' | ')' | '[' | ']' | '\u{2019}' => 0.37,
        'm' | 'w' | 'M' | 'W' | '\u{2026}' | '\u{2192}' | '\u{2e80}'.. => 0.95,
        '0'..='9' | 'A'..='Z' => 0.68,
        _ => 0.61,
    };
    text.chars().map(width).sum::<f64>() * size
}

/// The style of a text.
#[derive(Clone, Copy)]
pub(crate) struct Text {
    pub(crate) size: f64,
    pub(crate) colour: Colour,
    /// `start`, `middle` or `end`.
    pub(crate) anchor: &'static str,
}

impl Text {
    pub(crate) const NOTE: Self = Self { size: 12.0, colour: Colour::MUTE, anchor: "middle" };
    pub(crate) const NAME: Self = Self { size: 13.0, colour: Colour::MUTE, anchor: "start" };
}

/// A line, or the outline of a shape.
#[derive(Clone, Copy)]
pub(super) struct Stroke {
    pub(super) colour: Colour,
    pub(super) width: f64,
    /// The lengths of dashes and gaps; empty for a solid line.
    pub(super) dashes: &'static str,
}

impl Stroke {
    pub(super) const DOTTED: Self = Self { colour: Colour::LINE, width: 1.0, dashes: "2 4" };

    pub(super) const fn solid(colour: Colour, width: f64) -> Self {
        Self { colour, width, dashes: "" }
    }
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Rect {
    pub(super) left: f64,
    pub(super) top: f64,
    pub(super) right: f64,
    pub(super) bottom: f64,
}

impl Rect {
    pub(super) fn around((x, y): (f64, f64), width: f64, height: f64) -> Self {
        Self { left: x - width / 2.0, top: y - height / 2.0, right: x + width / 2.0, bottom: y + height / 2.0 }
    }

    pub(super) fn width(self) -> f64 {
        self.right - self.left
    }

    pub(super) fn centre(self) -> (f64, f64) {
        (self.left.midpoint(self.right), self.top.midpoint(self.bottom))
    }

    pub(super) fn overlaps(self, other: Self) -> bool {
        self.left < other.right && other.left < self.right && self.top < other.bottom && other.top < self.bottom
    }
}

pub(crate) struct Svg {
    elements: String,
    palette: Palette,
}

impl Svg {
    pub(crate) fn new(palette: Palette) -> Self {
        Self { elements: String::new(), palette }
    }

    /// Adds markup in which every text has been escaped.
    pub(crate) fn add(&mut self, markup: std::fmt::Arguments) {
        self.elements.write_fmt(markup).expect("a string can always grow");
    }

    pub(crate) fn colour(&self, Colour(token, light): Colour) -> String {
        if self.palette == Palette::Page { format!("var(--{token})") } else { light.to_owned() }
    }

    fn paint(&self, fill: Option<Colour>, stroke: Option<Stroke>) -> String {
        let mut paint = format!(r#"fill="{}""#, fill.map_or("none".to_owned(), |it| self.colour(it)));
        if let Some(Stroke { colour, width, dashes }) = stroke {
            paint += &format!(r#" stroke="{}" stroke-width="{width}""#, self.colour(colour));
            if !dashes.is_empty() {
                paint += &format!(r#" stroke-dasharray="{dashes}""#);
            }
        }
        paint
    }

    pub(super) fn rect(&mut self, rect: Rect, radius: f64, fill: Colour, stroke: Option<Stroke>) {
        let (Rect { left, top, .. }, paint) = (rect, self.paint(Some(fill), stroke));
        let (width, height) = (rect.width().max(1.0), rect.bottom - top);
        self.add(format_args!(
            r#"<rect x="{left:.1}" y="{top:.1}" width="{width:.1}" height="{height:.1}" rx="{radius}" {paint}/>"#
        ));
    }

    pub(super) fn path(&mut self, path: &str, fill: Option<Colour>, stroke: Option<Stroke>) {
        let paint = self.paint(fill, stroke);
        self.add(format_args!(r#"<path d="{path}" {paint} stroke-linejoin="round"/>"#));
    }

    /// Writes `plain` and then `bold` on one line, whose middle is at the height `y`.
    pub(crate) fn text(&mut self, (x, y): (f64, f64), style: Text, plain: &str, bold: &str) {
        let (Text { size, anchor, .. }, fill, plain) = (style, self.colour(style.colour), escape(plain));
        let bold = if bold.is_empty() {
            String::new()
        } else {
            format!(r#"<tspan font-weight="700">{}</tspan>"#, escape(bold))
        };
        let y = y + size * 0.35;
        self.add(format_args!(
            r#"<text x="{x:.1}" y="{y:.1}" font-size="{size}" text-anchor="{anchor}" fill="{fill}">{plain}{bold}</text>"#
        ));
    }

    /// The number of a step, in a square, or of a point in an order, in a circle.
    pub(super) fn number(&mut self, at: (f64, f64), number: usize, is_round: bool) {
        self.rect(Rect::around(at, 20.0, 20.0), if is_round { 10.0 } else { 6.0 }, Colour::INK, None);
        self.text(at, Text { colour: Colour::CARD, ..Text::NOTE }, "", &number.to_string());
    }

    /// A cross in a red disc, which marks a violation.
    pub(super) fn cross(&mut self, (x, y): (f64, f64), radius: f64) {
        self.rect(Rect::around((x, y), 2.0 * radius, 2.0 * radius), radius, Colour::BROKEN, None);
        let (arm, both) = (radius / 3.0, radius / 1.5);
        let path = format!("M{:.1} {:.1}l{both:.1} {both:.1}m0 -{both:.1}l-{both:.1} {both:.1}", x - arm, y - arm);
        self.path(&path, None, Some(Stroke::solid(Colour::CARD, 2.0)));
    }

    /// The whole element, with a description for screen readers.
    pub(crate) fn finish(self, (width, height): (f64, f64), description: &str) -> String {
        let font = match self.palette {
            Palette::Page => "",
            Palette::File => {
                r#" font-family="system-ui, Segoe UI, Roboto, Noto Sans, Liberation Sans, DejaVu Sans, sans-serif""#
            }
        };
        format!(
            r#"<svg xmlns="http://www.w3.org/2000/svg" width="{width:.0}" height="{height:.0}" viewBox="0 0 {width:.0} {height:.0}" role="img" aria-label="{}"{font}>{}</svg>"#,
            escape(description),
            self.elements
        )
    }
}
