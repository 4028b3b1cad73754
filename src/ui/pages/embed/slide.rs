//! What a slide has beyond other embedded views: its scale, and its side of a recording.

use leptos::prelude::*;
use wasm_bindgen::JsValue;
use wasm_bindgen::closure::Closure;

use super::Scene;

/// The size at which a slide is laid out. At 960 by 540, that makes its smallest text 18 px.
const SLIDE_SIZE: [f64; 2] = [640.0, 360.0];

/// The name that the exporter gives the frame which it records.
const RECORDED_FRAME: &str = "netsplit-recording";

/// How much a slide is enlarged to fill the frame.
pub(crate) fn slide_scale() -> RwSignal<f64> {
    let measure = || {
        let [width, height] = [window().inner_width(), window().inner_height()].map(|it| it.ok()?.as_f64());
        width.zip(height).map_or(1.0, |(width, height)| (width / SLIDE_SIZE[0]).min(height / SLIDE_SIZE[1]).max(1.0))
    };
    let scale = RwSignal::new(measure());
    let listener = window_event_listener(leptos::ev::resize, move |_| scale.set(measure()));
    on_cleanup(move || listener.remove());
    scale
}

/// In a frame that is being recorded, lets the exporter ask what the slide says.
pub(super) fn report_slides_to_recorder(scene: Scene) {
    if window().name().is_ok_and(|name| name == RECORDED_FRAME) {
        let slide = move || scene.player.get().map_or(JsValue::NULL, |it| it.recorded_slide(scene.step_range.get().1));
        let ask = Closure::<dyn Fn() -> JsValue>::new(move || untrack(slide)).into_js_value();
        let _ = js_sys::Reflect::get(&window(), &"netsplit".into())
            .and_then(|script| js_sys::Reflect::set(&script, &"currentSlide".into(), &ask));
    }
}
