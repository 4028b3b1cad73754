//! Messages between a scene and its host page, as plain JavaScript objects. Incoming ones are untrusted: each field is
//! read with a type check, and unknown fields are ignored.

use js_sys::{Array, JSON, Reflect};
use wasm_bindgen::JsValue;

/// An untrusted object received through `postMessage`.
#[derive(Clone, Debug)]
pub(crate) struct IncomingMessage(JsValue);

/// The length limit for a message, in characters.
const MAX_LENGTH: u32 = 65_536;

/// The error for a message from the host page that exceeds `MAX_LENGTH`.
#[derive(Clone, Copy, Debug)]
pub(crate) struct TooLong;

impl IncomingMessage {
    /// Reads a posted object or its JSON text. `None` if it isn't addressed to an embedded Netsplit view.
    pub(crate) fn read(data: &JsValue) -> Result<Option<Self>, TooLong> {
        let Some(text) = data.as_string() else {
            let message = Self(data.clone());
            let is_too_long = || JSON::stringify(data).map_or(true, |text| text.length() > MAX_LENGTH);
            return match message.is_for_scenes() {
                true if is_too_long() => Err(TooLong),
                true => Ok(Some(message)),
                false => Ok(None),
            };
        };
        if !text.contains("\"netsplit\"") {
            return Ok(None);
        }
        if text.len() > MAX_LENGTH as usize {
            return Err(TooLong);
        }
        Ok(JSON::parse(&text).ok().map(Self).filter(Self::is_for_scenes))
    }

    /// Whether the message is addressed to an embedded Netsplit view: an object with `netsplit: 1`.
    fn is_for_scenes(&self) -> bool {
        self.0.is_object() && self.number("netsplit") == Some(1.0)
    }

    /// The field `name`, unless it is missing or null.
    fn get(&self, name: &str) -> Option<JsValue> {
        Reflect::get(&self.0, &name.into()).ok().filter(|value| !value.is_undefined() && !value.is_null())
    }

    /// The field `name`, if it is a string.
    pub(crate) fn text(&self, name: &str) -> Option<String> {
        self.get(name)?.as_string()
    }

    /// The field `name`, if it is a finite number.
    pub(crate) fn number(&self, name: &str) -> Option<f64> {
        self.get(name)?.as_f64().filter(|number| number.is_finite())
    }

    /// Whether the message has this field with a value that is truthy in JavaScript.
    pub(crate) fn is_truthy(&self, name: &str) -> bool {
        self.get(name).is_some_and(|value| value.is_truthy())
    }

    /// A string field, or a numeric field converted to a string.
    pub(super) fn text_or_number(&self, name: &str) -> Option<String> {
        self.text(name).or_else(|| self.number(name).map(|number| number.to_string()))
    }

    /// The field `name` as a list of strings. A single string counts as a list of one.
    pub(super) fn string_list(&self, name: &str) -> Option<Vec<String>> {
        self.get(name).map(|list| to_strings(&list))
    }

    /// The field `name` as a list of lists of strings, if it is an array.
    pub(super) fn string_lists(&self, name: &str) -> Option<Vec<Vec<String>>> {
        let list = self.get(name).filter(Array::is_array)?;
        Some(Array::from(&list).iter().map(|group| to_strings(&group)).collect())
    }
}

/// The strings in a JavaScript array, or the value itself if it is a string. Anything else is skipped.
fn to_strings(list: &JsValue) -> Vec<String> {
    if !Array::is_array(list) {
        return list.as_string().into_iter().collect();
    }
    Array::from(list).iter().filter_map(|word| word.as_string()).collect()
}
