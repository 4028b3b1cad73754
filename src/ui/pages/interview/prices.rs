//! The field in which the candidate says what one case of a harm costs.

use leptos::prelude::*;
use netsplit_cost::{Assumption, FigureError, Unit};

/// A price as its input field shows it.
fn price_text(cents: u64) -> String {
    format!("{}.{:02}", cents / 100, cents % 100).trim_end_matches(".00").to_owned()
}

/// The price in an input field, in cents.
fn cents_in(typed: &str) -> Result<u64, FigureError> {
    Unit::Dollars.read_within(typed, Assumption::LostWrite.limits()).map(|dollars| (dollars * 100.0).round() as u64)
}

/// `source` says where the price comes from. `set` is called with each valid price that is typed.
pub(super) fn price_field(
    label: String,
    source: Signal<String>,
    cents: Memo<u64>,
    set: impl Fn(u64) + 'static,
) -> AnyView {
    let text = RwSignal::new(price_text(cents.get_untracked()));
    // Another tab may change the price. What is being typed here stays as it is.
    Effect::new(move |_| {
        let cents = cents.get();
        if cents_in(&text.read_untracked()) != Ok(cents) {
            text.set(price_text(cents));
        }
    });
    let edit = move |event| {
        text.set(event_target_value(&event));
        cents_in(&text.get_untracked()).into_iter().for_each(&set);
    };
    let is_invalid = move || cents_in(&text.read()).is_err();
    let note = move || match cents_in(&text.read()) {
        Ok(_) => source.get(),
        Err(problem) => format!("{problem} The last price still counts."),
    };
    view! {
        <label class="price">
            <span>{label} ", in $" <small class="quiet">{note}</small></span>
            <input type="text" inputmode="decimal" aria-invalid=move || is_invalid().to_string() prop:value=text on:input=edit />
        </label>
    }
    .into_any()
}
