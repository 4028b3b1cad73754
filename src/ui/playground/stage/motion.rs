//! Paints what moves on a canvas above the stage, once per animation frame. The view model decides every shape.

mod painter;
mod sprites;

use leptos::html::Canvas;
use leptos::prelude::*;
use netsplit_view::stage::motion::figure::Setting;
use wasm_bindgen::JsCast;

use super::hints::covered_rects;
use super::layout_state::LayoutState;
use super::mechanisms::visible_mechanisms;
use crate::ui::kit::canvas::{Enlargement, Surface, pixel_ratio};
use crate::ui::kit::canvas_colours::use_palette;
use crate::ui::kit::text_width::measure;
use crate::ui::playground::run_state::use_run_state;
use painter::Painter;
use sprites::Sprites;

/// The canvas with the tokens, rings and pips.
#[component]
pub(super) fn MotionCanvas() -> impl IntoView {
    let (run_state, placing) = (use_run_state(), expect_context::<LayoutState>());
    let (canvas, palette) = (NodeRef::<Canvas>::new(), use_palette());
    let mechanisms = Memo::new(move |_| visible_mechanisms(run_state));
    let taken = Memo::new(move |_| covered_rects(&mechanisms.read(), &placing.layout.read()));
    // The line among the pips would give away a question about the quorum.
    let hides_pips = Memo::new(move |_| run_state.guided.hides_outcomes.get() || run_state.hides_after().is_some());
    // What was prepared for one size, pixel ratio and palette. It is all lost when the browser has to restore its canvases.
    let (prepared, restored) = (StoredValue::new_local(None::<(Surface, Sprites)>), Trigger::new());
    let palette = Memo::new_with_compare(
        move |_| {
            restored.track();
            prepared.set_value(None);
            palette.get()
        },
        |_, _| true,
    );
    let shapes = move || {
        let (layout, taken) = (placing.layout.get(), taken.read());
        let untaught = run_state.main().guided.untaught.get();
        let shapes = run_state.motion.read().shapes(&Setting {
            layout: &layout,
            measure: &measure,
            taken: &taken,
            hovered: run_state.hovered.get(),
            shows_pips: !hides_pips.get(),
        });
        shapes.into_iter().map(|shape| untaught.shape(shape)).collect::<Vec<_>>()
    };
    let enlargement = use_context::<Enlargement>();
    Effect::new(move |_| {
        let (layout, palette, shapes) = (placing.layout.get(), palette.read(), shapes());
        let ratio = pixel_ratio() * enlargement.map_or(1.0, |Enlargement(factor)| factor.get());
        let size = ((f64::from(layout.size.width) * ratio) as u32, (f64::from(layout.size.height) * ratio) as u32);
        prepared.update_value(|prepared| {
            if prepared.as_ref().is_none_or(|(surface, _)| (surface.size, surface.ratio) != (size, ratio)) {
                let surface = canvas.get().and_then(|canvas| Surface::new(&canvas, size, ratio));
                surface.iter().for_each(|it| Painter { pen: &it.pen, palette: &palette }.set_up());
                *prepared = surface.map(|surface| (surface, Sprites::default()));
            }
            let Some((surface, sprites)) = prepared else { return };
            surface.clear();
            let painter = Painter { pen: &surface.pen, palette: &palette };
            shapes.iter().for_each(|shape| sprites.paint(shape, &painter, ratio));
        });
    });
    let on_restored = move |_: web_sys::Event| restored.notify();
    // The exporter can't get paths back from pixels, so it asks for the shapes again, with a pen that records them.
    let on_repaint = move |event: web_sys::Event| {
        let Ok(pen) = js_sys::Reflect::get(&event, &"detail".into()) else { return };
        let painter = Painter { pen: pen.unchecked_ref(), palette: &palette.read_untracked() };
        painter.set_up();
        untrack(shapes).iter().for_each(|shape| painter.paint(shape));
        event.prevent_default();
    };
    view! { <canvas node_ref=canvas class="messages" aria-hidden="true" on:contextrestored=on_restored on:repaint=on_repaint></canvas> }
}
