//! The lower part of the Setup tab: the settings that matter most for the running protocol, or the PACELC classes.

use leptos::prelude::*;
use netsplit_guide::setup::{Change, Controls, Setup, least_nodes};
use netsplit_protocols::leaderless::node::Conflicts;
use netsplit_sim::base::SimDuration;
use netsplit_sim::protocol::Class;
use netsplit_view::text::describe::format_duration;

use super::widgets::{Count, button, stepper, switch};
use crate::ui::playground::later::awaited_view;
use crate::ui::playground::run_state::RunState;

/// Which optional controls the Setup tab shows because of what has happened in the run.
#[derive(PartialEq)]
pub(super) struct Offers {
    /// A follower has just rejected a request by the user.
    pub(super) forwarding: bool,
    /// The clients only add and read, so a counter CRDT can serve their requests.
    pub(super) crdt: bool,
}

/// What a switch says in place of its effect while a safety rule is switched off.
const NO_PROMISE: &str = "With a rule off, this may not work.";

/// Renders the lower part of the Setup tab: the PACELC class selector, or the main settings of the running protocol.
pub(super) fn render(run_state: RunState, setup: Setup, offers: &Offers) -> AnyView {
    let promise = |text: String| if setup.has_broken_rule { NO_PROMISE.to_owned() } else { text };
    match setup.controls {
        Controls::Classes(current) => classes(run_state, current, setup.nodes),
        Controls::Quorum { check_quorum, followers_reject: [writes, reads] } => {
            quorum(run_state, setup.nodes, check_quorum, reads || writes && offers.forwarding, &promise)
        }
        Controls::Backup { fencing, waits_for, timeout } => backup(run_state, fencing, waits_for, timeout, &promise),
        Controls::Leaderless { n, r, w, has_fallbacks, conflicts } => {
            let overlap = (!setup.has_broken_rule).then(|| overlap([n, r, w], has_fallbacks));
            view! { <div class="setup-slot">{quorum_sizes(run_state, &setup)} {overlap} {conflict_rule(run_state, conflicts, offers.crdt)}</div> }
                .into_any()
        }
        Controls::Locks => {
            view! { <div class="setup-card">{awaited_view(|code| (code.fencing_switch)())}</div> }.into_any()
        }
        Controls::None => {
            view! { <p class="detail">"This protocol’s settings and rules are under All settings."</p> }.into_any()
        }
    }
}

/// The four PACELC classes as a selector.
fn classes(run_state: RunState, current: Option<Class>, nodes: u8) -> AnyView {
    let cell = |at: usize, examples: &'static str| {
        let class = Class::ALL[at];
        let change = (nodes >= least_nodes(class)).then_some(Change::Class(class));
        button(run_state, class.name(), examples, Some(current == Some(class)), change)
    };
    view! {
        <div class="setup-classes" role="group" aria-label="PACELC class">
            <b>"In a\npartition"</b>
            <b>"Else, on a healthy network"</b>
            <span>"stay consistent"</span>
            <span>"keep latency low"</span>
            <p>"stay\nconsistent"</p>
            {cell(0, "etcd,\nSpanner")}
            {cell(1, "ZooKeeper,\nPNUTS")}
            <p>"stay\navailable"</p>
            {cell(2, "MongoDB\nwith w: 1")}
            {cell(3, "Cassandra,\nRiak")}
        </div>
    }
    .into_any()
}

/// The CheckQuorum switch where that is a setting, and the offer to let followers forward requests.
fn quorum(
    run_state: RunState,
    nodes: u8,
    check_quorum: Option<(bool, SimDuration)>,
    followers_reject: bool,
    promise: &dyn Fn(String) -> String,
) -> AnyView {
    let steps_down = |(is_on, after)| {
        let effect = format!("Makes a leader step down after {} without a quorum.", format_duration(after));
        switch(run_state, "CheckQuorum", promise(effect), is_on, Change::CheckQuorum)
    };
    let forward = || {
        let offer = button(run_state, "Forward them", "", None, Some(Change::ForwardRequests));
        view! { <p class="setup-offer">"Followers reject requests. " {offer}</p> }
    };
    view! {
        <div class="setup-quorum">{check_quorum.map(steps_down)}</div>
        {(followers_reject && nodes > 1).then(forward)}
    }
    .into_any()
}

/// The two remedies for split brain and lost writes.
fn backup(
    run_state: RunState,
    fencing: Option<bool>,
    waits_for: Option<u8>,
    timeout: Option<SimDuration>,
    promise: &dyn Fn(String) -> String,
) -> AnyView {
    let fence = |is_on: bool| {
        let effect =
            "It rejects writes once its lease expires, and only then is it replaced. This prevents split brain.";
        let replay = if is_on { "Replay without fencing" } else { "Replay with fencing" };
        view! {
            <div class="setup-card" class:advised=!is_on>
                {switch(run_state, "Fence the old primary", promise(effect.to_owned()), is_on, Change::Fencing)}
                {button(run_state, replay, "", None, Some(Change::Fencing(!is_on)))}
            </div>
        }
    };
    let effect = match waits_for {
        Some(0) if fencing.is_some() => "With fencing, this also prevents lost writes.".to_owned(),
        Some(0) => "The primary would wait for its replicas.".to_owned(),
        Some(_) if let Some(timeout) = timeout.map(format_duration) => {
            format!("It turns asynchronous once a write has waited {timeout}.")
        }
        Some(count) => format!("Each write waits for the primary and {count} more."),
        None => "Each write waits for all in-sync replicas.".to_owned(),
    };
    view! {
        <div class="setup-slot">
            {fencing.map(fence)}
            <div class="setup-card minor">
                {switch(run_state, "Synchronous replication", promise(effect), waits_for != Some(0), Change::Synchronous)}
            </div>
        </div>
    }
    .into_any()
}

/// The steppers for N, R and W.
fn quorum_sizes(run_state: RunState, setup: &Setup) -> AnyView {
    let fields = [
        ("N", " replicas", ["Raise N", "Lower N"], Count::Replicas),
        ("R", " per read", ["Raise R", "Lower R"], Count::ReadQuorum),
        ("W", " per write", ["Raise W", "Lower W"], Count::WriteQuorum),
    ];
    let fields = fields.into_iter().map(|(letter, meaning, names, count)| {
        view! { <div><small><b>{letter}</b> {meaning}</small> {stepper(run_state, names, count, setup)}</div> }
    });
    view! { <div class="setup-sizes">{fields.collect_view()}</div> }.into_any()
}

/// Whether read and write quorums overlap, and what follows.
fn overlap([n, r, w]: [u8; 3], has_fallbacks: bool) -> AnyView {
    // That is plain AP, which the switch explains.
    if r == 1 && w == 1 && n > 1 {
        return ().into_any();
    }
    let overlaps = r + w > n;
    let (tone, effect) = match overlaps {
        false => ("tone-wait", "A trade-off: small quorums answer sooner, but may not overlap, so reads can be stale."),
        true if has_fallbacks => {
            ("tone-wait", "But the quorums are sloppy: with fallback nodes, they may not overlap.")
        }
        true => ("tone-ok", "Every read asks a replica that the last acknowledged write reached."),
    };
    let sign = if overlaps { '>' } else { '≤' };
    view! {
        <p class=format!("setup-overlap {tone}")>
            <b>{format!("R + W {sign} N ")}</b> <b>{format!("{r} + {w} {sign} {n} ")}</b> <span>{effect}</span>
        </p>
    }
    .into_any()
}

/// LWW | CRDT | Siblings. A counter CRDT can't be overwritten, so it is offered only if the run `only_adds`.
fn conflict_rule(run_state: RunState, current: Conflicts, only_adds: bool) -> AnyView {
    // A set or a text is a CRDT already, and must not become a counter.
    let crdt = if current.is_crdt() { current } else { Conflicts::Counter };
    let options = [("LWW", Conflicts::LastWriterWins), ("CRDT", crdt), ("Siblings", Conflicts::Siblings)];
    let option = |(name, rule)| button(run_state, name, "", Some(rule == current), Some(Change::Conflicts(rule)));
    view! {
        <div class="setup-row">
            "Conflicts"
            <div class="segmented" role="group" aria-label="Conflicts">{options.into_iter().filter(|(_, rule)| only_adds || *rule != Conflicts::Counter || *rule == current).map(option).collect_view()}</div>
        </div>
    }
    .into_any()
}
