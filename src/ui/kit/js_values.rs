//! Plain JavaScript objects and arrays, for messages and for the exporter.

use js_sys::{Array, Object, Reflect};
use wasm_bindgen::JsValue;

/// Makes an object of names and values.
pub(crate) fn js_object(fields: &[(&str, JsValue)]) -> JsValue {
    let object = Object::new();
    for (name, value) in fields.iter().filter(|(_, value)| !value.is_undefined()) {
        let _ = Reflect::set(&object, &(*name).into(), value);
    }
    object.into()
}

pub(crate) fn js_array<T: Into<JsValue>>(items: impl IntoIterator<Item = T>) -> JsValue {
    items.into_iter().map(Into::into).collect::<Array>().into()
}
