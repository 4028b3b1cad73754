//! Exports the stage as a standalone SVG or PNG image, for slides and pages that can't show an iframe.

mod overlays;

use std::fmt::Write;

use leptos::prelude::*;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{CanvasRenderingContext2d, Element, HtmlCanvasElement, HtmlImageElement, XmlSerializer};

/// The CSS properties that are copied into attributes, since the image has no style sheet.
const INLINED_PROPERTIES: [&str; 14] = [
    "fill",
    "fill-opacity",
    "stroke",
    "stroke-width",
    "stroke-dasharray",
    "stroke-linecap",
    "stroke-opacity",
    "opacity",
    "font-family",
    "font-size",
    "font-weight",
    "text-anchor",
    "dominant-baseline",
    "paint-order",
];

/// The pixels of an exported PNG per CSS pixel of the cluster diagram.
const PNG_SCALE: f64 = 2.0;

/// All elements below `root`, in document order.
fn descendants(root: &Element) -> Vec<Element> {
    let Ok(found) = root.query_selector_all("*") else { return Vec::new() };
    (0..found.length()).filter_map(|at| found.item(at)?.dyn_into().ok()).collect()
}

/// The computed value of an element's CSS property.
fn value(element: &Element, name: &str) -> String {
    let style = window().get_computed_style(element).ok().flatten();
    style.and_then(|style| style.get_property_value(name).ok()).unwrap_or_default()
}

/// The current stage (the cluster diagram) as a standalone SVG document; `None` if there is no stage.
pub(crate) fn svg() -> Option<String> {
    let ground = document().query_selector(".ground, .load-stage, .space-time").ok().flatten()?;
    let stage = ground.query_selector(":scope > svg").ok().flatten()?;
    let copy: Element = stage.clone_node_with_deep(true).ok()?.dyn_into().ok()?;
    // A small frame hides a whole stage under load behind its chart.
    let visibility = value(&stage, "visibility");
    for (shown, copied) in descendants(&stage).iter().zip(descendants(&copy)) {
        if value(shown, "visibility") != visibility || value(shown, "display") == "none" {
            copied.remove();
            continue;
        }
        for name in INLINED_PROPERTIES {
            let _ = copied.set_attribute(name, &value(shown, name));
        }
        for name in ["class", "style", "tabindex", "role", "aria-label", "aria-haspopup", "aria-expanded"] {
            let _ = copied.remove_attribute(name);
        }
    }
    let (width, height) = (ground.client_width(), ground.client_height());
    let paper = window().get_computed_style(&document().document_element()?).ok().flatten()?;
    let paper = paper.get_property_value("--paper").unwrap_or_default();
    let mut around = String::new();
    let canvas = ground.query_selector("canvas").ok().flatten().and_then(|it| it.dyn_into::<HtmlCanvasElement>().ok());
    if let Some(messages) = canvas.and_then(|canvas| canvas.to_data_url().ok()) {
        let _ = write!(around, r#"<image width="{width}" height="{height}" href="{messages}"/>"#);
    }
    around += &overlays::as_svg(&ground);
    let inside = XmlSerializer::new().ok()?.serialize_to_string(&copy).ok()?;
    Some(format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{width}\" height=\"{height}\" viewBox=\"0 0 {width} {height}\">\
         <rect width=\"{width}\" height=\"{height}\" fill=\"{}\"/>{inside}{around}</svg>",
        paper.trim()
    ))
}

/// The current stage (the cluster diagram) as a PNG `data:` URL.
///
/// # Errors
///
/// If there is no stage, or the browser can't render the image.
pub(crate) async fn png() -> Result<String, String> {
    let svg = svg().ok_or("there is no picture yet")?;
    let image = HtmlImageElement::new().map_err(|_| "this browser makes no pictures")?;
    let address = format!("data:image/svg+xml;charset=utf-8,{}", String::from(js_sys::encode_uri_component(&svg)));
    let loaded = js_sys::Promise::new(&mut |done, failed| {
        let done = Closure::once_into_js(move || drop(done.call0(&JsValue::UNDEFINED)));
        let failed = Closure::once_into_js(move || drop(failed.call0(&JsValue::UNDEFINED)));
        image.set_onload(Some(done.unchecked_ref()));
        image.set_onerror(Some(failed.unchecked_ref()));
    });
    image.set_src(&address);
    JsFuture::from(loaded).await.map_err(|_| "this browser cannot draw the picture")?;
    let canvas: HtmlCanvasElement = document()
        .create_element("canvas")
        .ok()
        .and_then(|it| it.dyn_into().ok())
        .ok_or("this browser has no canvas")?;
    let (width, height) = (f64::from(image.width()) * PNG_SCALE, f64::from(image.height()) * PNG_SCALE);
    canvas.set_width(width as u32);
    canvas.set_height(height as u32);
    let pen = canvas.get_context("2d").ok().flatten().and_then(|pen| pen.dyn_into::<CanvasRenderingContext2d>().ok());
    pen.ok_or("this browser has no canvas")?
        .draw_image_with_html_image_element_and_dw_and_dh(&image, 0.0, 0.0, width, height)
        .map_err(|_| "this browser cannot draw the picture")?;
    canvas.to_data_url().map_err(|_| "this browser does not hand out the picture".to_owned())
}
