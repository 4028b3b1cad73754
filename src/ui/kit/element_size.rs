//! Measures elements whose drawing depends on their size.

use leptos::html::Div;
use leptos::prelude::*;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::ResizeObserver;

/// The width and height of an element, kept current.
pub(crate) fn use_size(element: NodeRef<Div>) -> [RwSignal<f64>; 2] {
    let size = [RwSignal::new(0.0), RwSignal::new(0.0)];
    Effect::new(move |_| {
        let Some(element) = element.get() else { return };
        let measured = element.clone();
        let measure = move || {
            for (length, new) in size.iter().zip([measured.client_width(), measured.client_height()].map(f64::from)) {
                if length.try_get_untracked().is_some_and(|old| old != new) {
                    length.try_set(new);
                }
            }
        };
        measure();
        let on_resize = Closure::<dyn FnMut()>::new(measure);
        if let Ok(observer) = ResizeObserver::new(on_resize.as_ref().unchecked_ref()) {
            observer.observe(&element);
            on_cleanup(move || observer.disconnect());
        }
        on_resize.forget();
    });
    size
}
