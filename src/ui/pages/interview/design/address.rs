//! What the address says about an open question: its part, or the run that is replayed.

use leptos::prelude::*;
use netsplit_interview::design::{Design, DesignQuestion, LOADS, Part, USUAL_LOAD};
use netsplit_session::session::link::trim_punctuation;
use wasm_bindgen::JsValue;
use web_sys::History;

use crate::ui::kit::url_parameters::{Query, shortened};
use crate::ui::pages::interview::LIST_ADDRESS;

/// With a design, a trial or a load, it is the address of a replay.
#[derive(Default)]
pub(super) struct Address {
    pub(super) part: Option<Part>,
    pub(super) design: Option<Design>,
    pub(super) trial: Option<usize>,
    pub(super) load: Option<u32>,
}

impl Address {
    /// Also returns the values that the question doesn't have.
    pub(super) fn read(question: &DesignQuestion) -> (Self, Vec<String>) {
        let (mut it, mut unknown) = (Self::default(), Vec::new());
        for (name, value) in Query::pairs() {
            // A minus sign isn't stray punctuation.
            let value = if value.starts_with('-') { &value } else { trim_punctuation(&value) };
            let known = match name.as_str() {
                "part" => Part::named(value).map(|part| it.part = Some(part)),
                "fault" => question.all_trials().position(|trial| trial.id == value).map(|at| it.trial = Some(at)),
                "load" => value.parse().ok().filter(|load| LOADS.contains(load)).map(|load| it.load = Some(load)),
                "design" => {
                    unknown
                        .extend(question.decode(it.design.insert(question.start()), value).into_iter().map(shortened));
                    Some(())
                }
                _ => Some(()),
            };
            unknown.extend(known.is_none().then(|| format!("{name}={}", shortened(value))));
        }
        (it, unknown)
    }

    /// Puts it into the address bar, as a new entry in the browser's history if `is_new`.
    pub(super) fn write(&self, question: &DesignQuestion, is_new: bool) {
        let mut url = format!("{LIST_ADDRESS}&question={}", question.id);
        url.extend(self.part.map(|part| format!("&part={}", part.word())));
        url.extend(self.design.as_ref().map(|design| format!("&design={}", question.encode(design))));
        url.extend(self.trial.filter(|at| *at > 0).map(|at| format!("&fault={}", question.trial(at).id)));
        url.extend(self.load.filter(|load| *load != USUAL_LOAD).map(|load| format!("&load={load}")));
        url.extend(Query::read().theme.map(|theme| format!("&theme={}", js_sys::encode_uri_component(&theme))));
        let record = if is_new { History::push_state_with_url } else { History::replace_state_with_url };
        let _ = window().history().and_then(|history| record(&history, &JsValue::NULL, "", Some(&url)));
    }
}
