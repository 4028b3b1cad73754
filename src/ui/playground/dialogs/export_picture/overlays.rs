//! Redraws the HTML above the stage (client cards, role labels, tallies) as SVG boxes and text, where the browser has
//! laid it out. Programs for slides can't show HTML within an SVG file.

use std::fmt::Write;

use leptos::prelude::*;
use wasm_bindgen::prelude::*;
use web_sys::{DomRect, Element, Node};

use super::value;
use crate::ui::playground::dialogs::embed_snippet::escape_html;

#[wasm_bindgen]
extern "C" {
    /// The part of the DOM's `Range` that measures a word.
    type Range;
    #[wasm_bindgen(constructor)]
    fn new() -> Range;
    #[wasm_bindgen(method, js_name = setStart)]
    fn set_start(this: &Range, node: &Node, offset: usize);
    #[wasm_bindgen(method, js_name = setEnd)]
    fn set_end(this: &Range, node: &Node, offset: usize);
    #[wasm_bindgen(method, js_name = getBoundingClientRect)]
    fn bounds(this: &Range) -> DomRect;
}

/// What a picture leaves out: the other layers, switches, and text for screen readers.
const LEFT_OUT: &str = "svg:not(.icon), canvas, label:has([role=switch]), .unseen";

/// Collects the SVG elements, in the stage's own pixels.
struct Painter {
    origin: DomRect,
    /// How much the stage is enlarged on the screen.
    scale: f64,
    out: String,
}

/// The HTML within `ground`, as SVG elements.
pub(super) fn as_svg(ground: &Element) -> String {
    let origin = ground.get_bounding_client_rect();
    let scale = origin.width() / f64::from(ground.client_width().max(1));
    let mut painter = Painter { origin, scale, out: String::new() };
    painter.children(ground);
    painter.out
}

impl Painter {
    /// The left edge, top edge, width and height of a box on the screen.
    fn place(&self, rect: &DomRect) -> [f64; 4] {
        [rect.x() - self.origin.x(), rect.y() - self.origin.y(), rect.width(), rect.height()].map(|it| it / self.scale)
    }

    /// Redraws each child element and text node of `parent` as SVG.
    fn children(&mut self, parent: &Element) {
        for child in std::iter::successors(parent.first_child(), Node::next_sibling) {
            match child.dyn_ref::<Element>() {
                Some(element) => self.element(element),
                None if child.node_type() == Node::TEXT_NODE => self.text(parent, &child),
                None => {}
            }
        }
    }

    /// Draws an icon, or an element's background, border and content.
    fn element(&mut self, element: &Element) {
        let style = |name| value(element, name);
        let is_hidden = style("display") == "none" || style("visibility") == "hidden" || style("opacity") == "0";
        if is_hidden || element.matches(LEFT_OUT) == Ok(true) {
            return;
        }
        let [x, y, width, height] = self.place(&element.get_bounding_client_rect());
        let frame = format!(r#"x="{x:.1}" y="{y:.1}" width="{width:.1}" height="{height:.1}""#);
        let symbol = element.first_element_child().and_then(|it| it.get_attribute("href"));
        if let Some(symbol) = symbol.and_then(|id| document().get_element_by_id(id.strip_prefix('#')?)) {
            let (colour, drawing) = (style("color"), symbol.inner_html());
            let pen = r#"fill="none" stroke="currentColor" stroke-width="1.6" stroke-linecap="round""#;
            let _ = write!(self.out, r#"<svg {frame} viewBox="0 0 16 16" color="{colour}" {pen}>{drawing}</svg>"#);
            return;
        }
        let fill = style("background-color").replace("rgba(0, 0, 0, 0)", "none");
        let line = if style("border-left-style") == "none" { "none".to_owned() } else { style("border-left-color") };
        if fill != "none" || line != "none" {
            // A radius in percent is that of a circle.
            let radius = style("border-top-left-radius").trim_end_matches("px").parse().unwrap_or(height);
            let dashes = if style("border-left-style") == "dashed" { "4 3" } else { "none" };
            let look = format!(r#"fill="{fill}" stroke="{line}" stroke-dasharray="{dashes}""#);
            let _ = write!(self.out, r#"<rect {frame} rx="{:.1}" {look}/>"#, f64::min(radius, height / 2.0));
        }
        self.children(element);
    }

    /// Draws a text word by word, since SVG doesn't wrap lines.
    fn text(&mut self, parent: &Element, node: &Node) {
        let names = ["font-family", "font-size", "font-weight", "letter-spacing"];
        let mut font = names.map(|name| format!(r#"{name}="{}" "#, escape_html(&value(parent, name)))).concat();
        if parent.closest("s").is_ok_and(|it| it.is_some()) || value(parent, "text-decoration-line") == "line-through" {
            font += r#"text-decoration="line-through" "#;
        }
        let (range, colour, mut start) = (Range::new(), value(parent, "color"), 0);
        for word in node.text_content().unwrap_or_default().split([' ', '\n']) {
            let end = start + word.encode_utf16().count();
            range.set_start(node, start);
            range.set_end(node, end);
            start = end + 1;
            let [x, y, width, height] = self.place(&range.bounds());
            if width > 0.0 {
                let (baseline, word) = (y + 0.8 * height, escape_html(word));
                let _ = write!(self.out, r#"<text x="{x:.1}" y="{baseline:.1}" {font}fill="{colour}">{word}</text>"#);
            }
        }
    }
}
