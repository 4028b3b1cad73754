//! The user's assumptions: the panel in which they are edited, and the line that lists them where there is no panel.

use leptos::prelude::*;
use netsplit_cost::{Assumption, Business, Inputs, Kind, Part};
use netsplit_session::lesson::Priced;

use super::address::Address;
use super::bar::swatch;
use super::field::FigureField;
use super::state::{Costs, Dialog};
use crate::ui::kit::focus::focus;
use crate::ui::kit::icon::Icon;

const GROUPS: [(&str, &[Assumption]); 3] = [
    ("Business", &[Assumption::Margin, Assumption::Requests, Assumption::WriteShare, Assumption::WriteInterval]),
    ("Partitions", &[Assumption::Partitions, Assumption::PartitionLength]),
    ("Prices", &[Assumption::GivingUp, Assumption::LostWrite, Assumption::StaleRead, Assumption::Slowness]),
];

pub(super) fn panel(costs: Costs, address: Address) -> AnyView {
    let (is_raised, business) = (RwSignal::new(false), Memo::new(move |_| costs.inputs.read().business));
    let group = move |(heading, figures): (&'static str, &[Assumption])| {
        view! { <h3>{heading}</h3> {figures.iter().map(|it| field(costs, *it)).collect_view()} }
    };
    let is_pending = move || !costs.estimate.read().is_complete;
    // The memo would silently use an earlier figure in place of one that can't be read.
    let show_memo = move |_| match document().query_selector(".cost-panel [aria-invalid=true]").ok().flatten() {
        None => address.show_memo(true),
        Some(field) => {
            is_raised.set(true);
            request_animation_frame(move || focus(&field.id()));
        }
    };
    let lead = move || match costs.inputs.read().has_edits() {
        true => "Figures that you haven’t changed are examples.",
        false => "These are examples. Replace them with your own.",
    };
    view! {
        <aside class="cost-panel" class:is-raised=is_raised aria-labelledby="assumptions-title">
            <header><h2 id="assumptions-title">"Your assumptions"</h2> <small>{lead}</small></header>
            {businesses(costs)}
            <div class="cost-figures">
                {move || {
                    // Another example starts without the messages of this one.
                    let _ = business.get();
                    untrack(|| GROUPS.map(group))
                }}
                <small>"The often-quoted 1% is an anecdote from 2006."</small>
                <fieldset><legend>"Never acceptable:"</legend> {Kind::ALL.map(|kind| never(costs, kind))}</fieldset>
            </div>
            <footer>
                <button type="button" class="cost-raise" aria-expanded=move || is_raised.get().to_string() on:click=move |_| is_raised.update(|it| *it = !*it)>
                    "Your assumptions" <Icon name=Signal::derive(move || if is_raised.get() { "down" } else { "up" }) />
                </button>
                <button type="button" class="go quiet" id="show-sums" disabled=is_pending on:click=move |_| costs.dialog.set(Some(Dialog::Sums(None)))>
                    "Show the sums"
                </button>
                <button type="button" class="go" id="show-memo" disabled=is_pending on:click=show_memo>"Decision memo"</button>
            </footer>
        </aside>
    }
    .into_any()
}

/// The four examples. Each keeps the figures that the user typed for it, until the page is left.
pub(super) fn businesses(costs: Costs) -> impl IntoView {
    let left = StoredValue::new(Vec::<Inputs>::new());
    let choose = move |business: Business| {
        left.write_value().push(costs.inputs.get_untracked());
        let earlier = left.read_value().iter().rfind(|it| it.business == business).copied();
        costs.inputs.set(earlier.unwrap_or_else(|| Inputs::example(business)));
    };
    let button = move |business: Business| {
        let is_chosen = move || (costs.inputs.read().business == business).to_string();
        view! { <button type="button" aria-pressed=is_chosen on:click=move |_| choose(business)>{business.meaning()}</button> }
    };
    view! { <div class="segmented" role="group" aria-label="Example">{Business::all().map(button).collect_view()}</div> }
}

fn field(costs: Costs, assumption: Assumption) -> AnyView {
    let (label, part) = match assumption {
        Assumption::Partitions => ("How many a year", None),
        Assumption::PartitionLength => ("How long each lasts", None),
        Assumption::GivingUp => (assumption.meaning(), Some(Part::Failed)),
        Assumption::LostWrite | Assumption::StaleRead => (assumption.meaning(), Some(Part::Wrong)),
        Assumption::Slowness => (assumption.meaning(), Some(Part::Slow)),
        _ => (assumption.meaning(), None),
    };
    let text = Signal::derive(move || costs.inputs.read().assumed.text(assumption));
    // Each keystroke counts at once. If the text then turns out wrong, the figure from before it comes back, not its beginning.
    let current = move || costs.inputs.read_untracked().assumed.get(assumption);
    let settled = StoredValue::new(current());
    let on_typed = Callback::new(move |typed: String| {
        let assumed = costs.inputs.read_untracked().assumed;
        let result = assumed.with_typed([(assumption, &*typed)]).map_err(|it| it.1);
        costs.inputs.write().assumed = result.clone().unwrap_or(assumed.with(assumption, settled.get_value()));
        result.map(drop)
    });
    let settle = move || settled.set_value(current());
    view! {
        <div on:focusin=move |_| settle() on:change=move |_| settle()>
            <FigureField id=format!("assumed-{}", assumption.word()) text on_typed keeps_figure=true>{part.map(swatch)} {label}</FigureField>
        </div>
    }
    .into_any()
}

fn never(costs: Costs, kind: Kind) -> impl IntoView {
    let toggle = move |event| costs.inputs.write().assumed.never[kind] = event_target_checked(&event);
    view! { <label><input type="checkbox" prop:checked=move || costs.inputs.read().assumed.never[kind] on:change=toggle /> {kind.harm()} "s"</label> }
}

/// The assumptions that go into the bars, read-only.
pub(super) fn summary(costs: Costs) -> AnyView {
    use Assumption::{
        GivingUp, LostWrite, Margin, PartitionLength, Partitions, Requests, Slowness, StaleRead, WriteInterval,
        WriteShare,
    };
    let figure = move |assumption: Assumption| {
        let text = move || {
            costs.inputs.with(|it| match it.ruled_out().any(|kind| Assumption::price_of(kind) == assumption) {
                true => "Never".to_owned(),
                false => it.assumed.text(assumption),
            })
        };
        view! { <div><dt>{assumption.meaning()}</dt> <dd class="cost-assumed">{text}</dd></div> }
    };
    let all = [
        Margin,
        Partitions,
        PartitionLength,
        GivingUp,
        Requests,
        WriteShare,
        WriteInterval,
        LostWrite,
        StaleRead,
        Slowness,
    ];
    let count = if costs.priced == Priced::Nothing { 4 } else { all.len() };
    view! { <dl class="cost-summary" aria-label="Assumptions">{all.into_iter().take(count).map(figure).collect_view()}</dl> }.into_any()
}
