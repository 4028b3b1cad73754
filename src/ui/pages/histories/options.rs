//! The dialog that says how a file is to be read.

use leptos::prelude::*;
use netsplit_histories::{EventOrder, InputDialect, Options, TimeUnit};
use netsplit_sim::base::SimDuration;

use super::Page;
use crate::ui::kit::modal::modal;

const DIALECTS: [(Option<InputDialect>, &str); 3] = [
    (None, "Jepsen: a read of null says nothing"),
    (Some(InputDialect::Porcupine), "Porcupine: a failed cas found another value"),
    (Some(InputDialect::Plain), "Plain: null is an absent key"),
];

const ORDERS: [(Option<EventOrder>, &str); 4] = [
    (None, "Automatic"),
    (Some(EventOrder::Lines), "By lines"),
    (Some(EventOrder::Index), "By index"),
    (Some(EventOrder::Time), "By time"),
];

const UNITS: [(Option<TimeUnit>, &str); 5] = [
    (None, "Automatic"),
    (Some(TimeUnit::Ns), "Nanoseconds"),
    (Some(TimeUnit::Us), "Microseconds"),
    (Some(TimeUnit::Ms), "Milliseconds"),
    (Some(TimeUnit::S), "Seconds"),
];

/// A list of `choices` for the option that `field` leads to.
fn chooser<T: Copy + PartialEq + Send + Sync>(
    label: &'static str,
    draft: StoredValue<Options>,
    field: fn(&mut Options) -> &mut T,
    choices: &'static [(T, &'static str)],
) -> AnyView {
    let current = *field(&mut draft.get_value());
    let option = |(value, name): &(T, &'static str)| view! { <option selected=*value == current>{*name}</option> };
    let choose = move |name: String| {
        choices.iter().find(|it| it.1 == name).inspect(|(value, _)| *field(&mut draft.write_value()) = *value);
    };
    view! { <label>{label}<select on:change:target=move |event| choose(event.target().value())>{choices.iter().map(option).collect_view()}</select></label> }
        .into_any()
}

/// The initial values in a text, in which a line is the value of all keys, or `KEY=VALUE` for one.
fn set_initial_values(options: &mut Options, text: &str) {
    let lines = text.lines().map(str::trim).filter(|line| !line.is_empty());
    let (data, all): (Vec<&str>, Vec<&str>) =
        lines.partition(|line| line.contains('=') && !line.starts_with(['"', '{', '[']));
    let entry = |line: &str| Vec::from_iter(line.splitn(2, '=').map(str::trim)).join("=");
    (options.initial, options.data) = (all.last().map(|it| (*it).to_owned()), data.into_iter().map(entry).collect());
}

pub(super) fn dialog(page: Page) -> AnyView {
    let options = page.checks.options.get_value();
    let initial = Vec::from_iter(options.initial.iter().chain(&options.data).cloned()).join("\n");
    let (keeps_pairs, error) = (options.keep_pairs, options.clock_error.map_or(0.0, |it| it.0 as f64 / 1e3));
    let draft = StoredValue::new(options);
    let set_error = move |text: String| {
        draft.write_value().clock_error =
            text.parse().ok().filter(|ms| *ms > 0.0).map(|ms: f64| SimDuration((ms.min(1e9) * 1e3) as u64));
    };
    let apply = move |_| {
        let options = draft.get_value();
        page.dialog.set(None);
        page.checks.reopen(|it| *it = options);
    };
    let body = view! {
        <div class="history-options">
            {chooser("Dialect", draft, |it| &mut it.dialect, &DIALECTS)}
            {chooser("Order of events", draft, |it| &mut it.order, &ORDERS)}
            {chooser("Unit of times", draft, |it| &mut it.time_unit, &UNITS)}
            <label>"Clock error in milliseconds, if ordered by time"
                <input type="number" min="0" step="any" prop:value=error on:input:target=move |event| set_error(event.target().value()) />
            </label>
            <label>"Initial values: one for all keys, or a line such as x=1 for each"
                <textarea rows="2" spellcheck="false" prop:value=initial
                    on:input:target=move |event| set_initial_values(&mut draft.write_value(), &event.target().value())></textarea>
            </label>
            <label class="history-tick">
                <input type="checkbox" checked=keeps_pairs on:change:target=move |event| draft.write_value().keep_pairs = event.target().checked() />
                "Take a value [a, b] whole, not as a key with its value"
            </label>
            <button type="button" class="go" id="check-again" on:click=apply>"Check again"</button>
        </div>
    };
    modal("Options", body.into_any(), Callback::new(move |()| page.dialog.set(None))).into_any()
}
