//! The lock board beside the cluster: who believes that they hold the lock, the lock service and the storage. Also the
//! main setting of a run with a lock.

use leptos::prelude::*;
use netsplit_sim::base::SimDuration;
use netsplit_sim::protocol::storage::Saved;
use netsplit_sim::protocol::{LockPolicy, StorageMode};
use netsplit_view::stage::locks::{
    Countdown, LockContender, LockFrame, LockServiceState, StaleSave, StorageFrame, contender_hue,
};
use netsplit_view::text::describe::format_tenths;

use crate::ui::playground::run_state::{RunState, use_run_state};
use crate::ui::playground::side_panel::settings::classes::ToggleButton;
use crate::ui::playground::side_panel::settings::run_again::rerun_with;

/// The panel that shows who holds the lock, as each client and the lock service see it, and the storage that it guards.
/// Empty in runs without a lock.
#[component]
pub(crate) fn LockBoard() -> impl IntoView {
    let run_state = use_run_state();
    let lock = Memo::new(move |_| run_state.frame.read().lock.clone());
    let is_there = Memo::new(move |_| lock.read().is_some());
    let holders = Memo::new(move |_| lock.read().as_ref().map(|it| (it.contenders.clone(), it.terms)));
    let service = Memo::new(move |_| lock.read().as_ref().and_then(|it| Some((it.service.clone()?, it.terms))));
    let storage = Memo::new(move |_| lock.read().as_ref().and_then(|it| Some((it.storage.clone()?, it.terms))));
    let has_two = move || lock.read().as_ref().and_then(LockFrame::double_holder_warning).is_some();
    view! {
        <Show when=move || is_there.get()>
            <div class="board lock" class:rivals=has_two role="group" aria-label="The lock" tabindex="0">
                <div class="holders">
                    <p class="beliefs">"What the clients believe"</p>
                    {move || holders.get().map(|(all, terms)| all.into_iter().filter_map(|it| holder_view(run_state, it, terms)).collect_view())}
                    <p class="nobody">"No client believes that it holds the lock."</p>
                </div>
                {move || service.get().map(|(it, terms)| lock_service(run_state, it, terms))}
                {move || storage.get().map(|(it, terms)| storage_view(run_state, &it, terms))}
            </div>
        </Show>
    }
}

/// A client's belief that it holds the lock, with its token and the lease time left. `None` if it has no such belief.
fn holder_view(run_state: RunState, it: LockContender, terms: LockPolicy) -> Option<impl IntoView> {
    let (token, lease) = it.believed_lease?;
    let class = format!("holder {}{}", contender_hue(it.client).class(), if it.is_mistaken { " mistaken" } else { "" });
    let is_stopped = matches!(lease, Countdown::Stopped(left) if !left.is_zero());
    let clock = if is_stopped { "clock stopped" } else { "own clock" };
    Some(view! {
        <div class=class>
            <p><b>{it.name}</b> {it.is_asleep.then_some(" paused")} <span class="says">" “The lock is mine.”"</span></p>
            <p class="token"><span class="unseen">"token "</span><b>{token}</b></p>
            {lease_countdown(run_state, lease, terms.lease, clock)}
        </div>
    })
}

/// The time left on a lease of length `whole`, as a bar and in words. `clock` names the clock that measures it.
fn lease_countdown(run_state: RunState, lease: Countdown, whole: SimDuration, clock: &'static str) -> impl IntoView {
    let left = Memo::new(move |_| lease.remaining(run_state.status.read().time));
    let words = move || {
        if left.get().is_zero() { "lease over".to_owned() } else { format!("{} left", format_tenths(left.get())) }
    };
    let width = move || format!("{:.1}%", (100.0 * left.get().0 as f32 / whole.0.max(1) as f32).min(100.0));
    view! {
        <p class="lease">
            <span class="bar" aria-hidden="true"><span style:width=width></span></span>
            <span><span class="clock">{clock} ": "</span>{words}</span>
        </p>
    }
}

/// The lock service's card in the lock panel: whom it considers the holder, with the token and the lease time left.
fn lock_service(run_state: RunState, service: LockServiceState, terms: LockPolicy) -> impl IntoView {
    let who = if terms.are_independent { "Majority: " } else { "Lock service: " };
    let (class, says, lease) = match service {
        LockServiceState::Free => ("calm", if terms.are_independent { "nobody's" } else { "free" }.to_owned(), None),
        LockServiceState::Held { holder, name, token, lease } => {
            (contender_hue(holder).class(), format!("{name}, token {token}"), Some(lease))
        }
    };
    let lease = lease.map(|lease| match lease {
        Some(lease) => lease_countdown(
            run_state,
            lease,
            terms.lease,
            if terms.are_independent { "their clocks" } else { "its clock" },
        )
        .into_any(),
        None => view! { <p class="lease">"no leader counts the lease"</p> }.into_any(),
    });
    view! { <div class=format!("service {class}")><p><span class="whose">{who}</span><b>{says}</b></p>{lease}</div> }
}

/// A write to the storage, shown as its fencing token in the writer's colour. `fate` is a CSS class for a rejected or
/// overwritten one.
fn saved_write_badge(save: Saved, fate: &'static str) -> impl IntoView {
    view! { <b class=format!("saved {} {fate}", contender_hue(save.by.client).class())>{save.token}</b> }
}

/// The storage server's card in the lock panel: whether it checks fencing tokens, the write that it holds, and any
/// rejected or lost write.
fn storage_view(run_state: RunState, storage: &StorageFrame, terms: LockPolicy) -> impl IntoView + use<> {
    let checks = terms.storage == StorageMode::Checks;
    let does = match checks {
        _ if storage.is_down => "is down",
        true => "checks the token",
        false => "does not check",
    };
    let fate = |save, class, word: &'static str| view! { <span class="fate">{saved_write_badge(save, class)} <span>{word}</span></span> };
    let (before, after) = match storage.stale_save {
        Some(StaleSave::Rejected(save)) => (Some(fate(save, "bounced", "rejected")), None),
        Some(StaleSave::Overwrote(lost)) => (None, Some(fate(lost, "replaced", "lost"))),
        None => (None, None),
    };
    // The style sheet draws a stale save's arrival as a function of the screen time since then.
    let arrived_at = storage.stale_save_at;
    let age = move || {
        let at = arrived_at.filter(|_| run_state.status.read().is_playing)?;
        run_state.with_playback(|it| it.seconds_since(at)).filter(|age| *age < 1.0).map(|age| format!("{age:.2}s"))
    };
    view! {
        <div class="storage" style=("--age", age)>
            <p><span class="whose">"Storage "</span><b>{does}</b></p>
            <p class="files">
                {before}
                {storage.min_token.map(|fence| view! { <span class="gate"><span class="unseen">"takes "</span>{fence} "+"</span> })}
                {storage.current_save.map(|save| view! { <span class="unseen">"holds "</span> {saved_write_badge(save, "")} })}
                {after}
            </p>
        </div>
    }
}

/// The sentence under the title: a switch for whether the storage checks fencing tokens or, if that doesn't apply, the
/// lease duration.
#[component]
pub(crate) fn FencingSwitch() -> impl IntoView {
    let run_state = use_run_state();
    let terms = Memo::new(move |_| run_state.tracked_scenario().and_then(|scenario| scenario.system.locks()));
    let half = move |mode: StorageMode, words: &'static str| {
        let is_on = Signal::derive(move || terms.get().is_some_and(|terms| terms.storage == mode));
        let choose = move |_| {
            if is_on.get_untracked() {
                return;
            }
            rerun_with(run_state, move |scenario| {
                let mut scenario = scenario.clone();
                scenario
                    .system
                    .as_raft_mut()
                    .and_then(|raft| raft.locks.as_mut())
                    .into_iter()
                    .for_each(|it| it.storage = mode);
                scenario
            });
        };
        view! { <ToggleButton is_on on:click=choose>{words}</ToggleButton> }
    };
    let has_switch =
        Memo::new(move |_| terms.get().is_some_and(|it| it.storage != StorageMode::None && !it.are_independent));
    let lease = move || terms.get().map(|terms| format!("A lease lasts {}.", terms.lease));
    view! {
        <span class="classes">
            <Show when=move || has_switch.get() fallback=move || lease>
                "The storage "
                <span class="segmented" role="group" aria-label="The storage">
                    {half(StorageMode::Trusts, "trusts")} {half(StorageMode::Checks, "checks the token")}
                </span>
            </Show>
        </span>
    }
}
