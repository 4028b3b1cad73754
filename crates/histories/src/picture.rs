//! Draws a finding as SVG. The page shows this text, and a report saves it, so the two can't differ.

mod arrows;
mod axis;
mod bars;
mod framing;
mod layout;
pub mod minimap;
mod strip;
mod svg;

pub use self::framing::{Framing, Scale};
use self::layout::Layout;
pub(crate) use self::svg::{Colour, Svg, Text, text_width};
pub use self::svg::{Palette, escape};
use crate::finding::Finding;
use crate::timeline::{Edit, Timeline};

/// Everything that a picture depends on.
#[derive(Clone, Copy)]
pub struct Scene<'s> {
    pub timeline: &'s Timeline,
    /// `None` while the verdict is unknown, as it is during an edit.
    pub finding: Option<&'s Finding>,
    pub framing: &'s Framing,
    pub edits: &'s [Edit],
    /// The bar that has handles at its ends.
    pub selected: Option<usize>,
    /// The room in pixels. The picture grows beyond it if it must.
    pub size: (f64, f64),
    pub palette: Palette,
    /// Whether to draw only the bars, and small, as a preview does.
    pub is_preview: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Picture {
    /// An `svg` element. A bar has its index in `data-bar`, and a handle has `data-end`, which is `start` or `end`.
    pub svg: String,
    pub size: (f64, f64),
    /// Where the axis begins and ends.
    pub plot: (f64, f64),
    /// The bars that are drawn, in the order of their starts.
    pub bars: Vec<usize>,
    /// Those that have a number in a valid order, in that order.
    pub numbered: Vec<usize>,
}

pub fn draw(scene: &Scene) -> Picture {
    let layout = Layout::new(scene);
    let mut svg = Svg::new(scene.palette);
    if !scene.is_preview {
        axis::draw_lanes(&mut svg, scene, &layout);
        strip::draw(&mut svg, scene, &layout);
    }
    axis::draw(&mut svg, scene, &layout);
    arrows::draw_lines(&mut svg, scene, &layout);
    bars::draw(&mut svg, scene, &layout);
    arrows::draw_labels(&mut svg, scene, &layout);
    Picture {
        svg: svg.finish(layout.size, scene.finding.map_or("The operations of the history", |it| &it.summary)),
        size: layout.size,
        plot: layout.plot,
        bars: layout.bars.iter().map(|it| it.index).collect(),
        numbered: layout.numbered,
    }
}
