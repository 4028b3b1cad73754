//! Keeps an image of each badge, because copying one costs a fraction of drawing its curves and text again on every frame.

use leptos::prelude::document;
use netsplit_view::layout::Point;
use netsplit_view::stage::motion::figure::{Badge, Shape};
use wasm_bindgen::JsCast;
use web_sys::HtmlCanvasElement;

use super::painter::{MARGIN, Painter};
use crate::ui::kit::canvas::Surface;

/// How many images are kept. Values keep changing, so the cache starts again when it is full.
const MAX_SPRITES: usize = 96;

/// The image of a badge at one pixel ratio.
struct Sprite {
    /// The badge, opaque and at the origin.
    badge: Badge,
    image: HtmlCanvasElement,
    /// Half its width and height, in the screen's pixels.
    half: (f64, f64),
}

/// The images for one palette and pixel ratio.
#[derive(Default)]
pub(super) struct Sprites(Vec<Sprite>);

impl Sprites {
    /// Paints a shape, from an image if it is a badge that is neither scaled nor turned.
    pub(super) fn paint(&mut self, shape: &Shape, painter: &Painter<'_>, ratio: f64) {
        let sprite = match shape {
            Shape::Badge(badge) if badge.scale == 1.0 && badge.turn == 0.0 => {
                self.sprite_of(badge, painter, ratio).zip(Some(badge))
            }
            _ => None,
        };
        let Some((Sprite { image, half, .. }, badge)) = sprite else { return painter.paint(shape) };
        // Between two pixels, the image would be blurred.
        let start = |centre: f32, half: f64| ((f64::from(centre) * ratio).round() - half) / ratio;
        let (x, y) = (start(badge.centre.x, half.0), start(badge.centre.y, half.1));
        let (width, height) = (2.0 * half.0 / ratio, 2.0 * half.1 / ratio);
        painter.pen.set_global_alpha(f64::from(badge.opacity));
        let _ = painter.pen.draw_image_with_html_canvas_element_and_dw_and_dh(image, x, y, width, height);
    }

    fn sprite_of(&mut self, badge: &Badge, painter: &Painter<'_>, ratio: f64) -> Option<&Sprite> {
        let badge = Badge { centre: Point::new(0.0, 0.0), opacity: 1.0, ..badge.clone() };
        if let Some(at) = self.0.iter().position(|sprite| sprite.badge == badge) {
            return self.0.get(at);
        }
        if self.0.len() >= MAX_SPRITES {
            self.0.clear();
        }
        self.0.push(Sprite::draw(badge, painter, ratio)?);
        self.0.last()
    }
}

impl Sprite {
    fn draw(badge: Badge, painter: &Painter<'_>, ratio: f64) -> Option<Self> {
        let half_of = |length: f32| (f64::from(length / 2.0 + MARGIN) * ratio).ceil() + 1.0;
        let half = (half_of(badge.width), half_of(badge.height));
        let image: HtmlCanvasElement = document().create_element("canvas").ok()?.unchecked_into();
        let surface = Surface::new(&image, ((2.0 * half.0) as u32, (2.0 * half.1) as u32), ratio)?;
        let _ = surface.pen.translate(half.0 / ratio, half.1 / ratio);
        let own = Painter { pen: &surface.pen, palette: painter.palette };
        own.set_up();
        own.paint(&Shape::Badge(badge.clone()));
        Some(Self { badge, image, half })
    }
}
