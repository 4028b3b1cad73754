//! Draws Kafka's logs and in-sync replicas on a board beside the cluster.

use leptos::prelude::*;
use netsplit_view::family::backup::partition_log::{BrokerLog, PartitionLog};

use crate::ui::kit::url_parameters::Query;
use crate::ui::playground::run_state::use_run_state;

/// The board that shows each Kafka broker's log, with the in-sync replicas (ISR) and the high watermark.
#[component]
pub(crate) fn PartitionLogBoard() -> impl IntoView {
    let run_state = use_run_state();
    // Interviews and comparisons need the room for their outcomes.
    let has_room = run_state.id_prefix.is_empty() && !Query::read().is_interview();
    let log = Memo::new(move |_| {
        run_state.frame.track();
        let seen_by = (has_room && run_state.comparison.read().is_none()).then(|| run_state.seen_by.get())?;
        run_state.with_playback(|playback| PartitionLog::from_cluster(playback.session().cluster(), seen_by)).flatten()
    });
    move || {
        let PartitionLog { offsets, brokers } = log.get()?;
        let offsets: Vec<_> = offsets.map(|offset| view! { <span>{offset.to_string()}</span> }).collect();
        let sets = brokers.iter().filter_map(|BrokerLog { node, in_sync, .. }| {
            let (members, watermark) = in_sync.clone()?;
            Some(view! { <p>{format!("{node}’s ISR: ")}<b>{members}</b>{format!(". High watermark\u{a0}{watermark} (exclusive).")}</p> })
        });
        Some(view! {
            <div class="board logs partition-log" role="group" aria-label="The log of each broker" tabindex="0">
                <table>
                    <thead><tr><th scope="col">"Offset"</th><th scope="col"><div>{offsets}</div></th></tr></thead>
                    <tbody>{brokers.iter().map(broker_row).collect_view()}</tbody>
                </table>
                {sets.collect_view()}
            </div>
        })
    }
}

/// A broker's table row: its role and its log's records, each marked as committed or not.
fn broker_row(broker: &BrokerLog) -> AnyView {
    let role = broker.role;
    let records = broker.records.iter().map(|(text, is_committed)| {
        let (class, state) =
            if *is_committed { ("entry committed", "") } else { ("entry", ", not known to be committed") };
        view! { <span class=class role="img" aria-label=format!("{text}{state}")>{text.clone()}</span> }
    });
    view! { <tr class=role><th scope="row">{format!("{} {role}", broker.node)}</th><td><div>{records.collect_view()}</div></td></tr> }.into_any()
}
