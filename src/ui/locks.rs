//! The board of a lock above the sheet: people face each other across the service and the storage. And the one setting of such a run.

use leptos::prelude::*;
use netsplit_sim::base::SimDuration;
use netsplit_sim::protocol::storage::Saved;
use netsplit_sim::protocol::{LockTerms, StorageMode};
use netsplit_view::describe::tenths;
use netsplit_view::locks::{Countdown, HolderFrame, LastSave, LockFrame, Service, StorageFrame, hue};

use crate::ui::desk::title::run_with;
use crate::ui::lab::{Lab, use_lab};
use crate::ui::settings::classes::Half;

/// Nothing in a run without a lock.
#[component]
pub(crate) fn LockBoard() -> impl IntoView {
    let lab = use_lab();
    let lock = Memo::new(move |_| lab.frame.read().lock.clone());
    let is_there = Memo::new(move |_| lock.read().is_some());
    // Each part is drawn anew when it changes, and no more often: it would begin to move again.
    let holders = Memo::new(move |_| lock.read().as_ref().map(|it| (it.holders.clone(), it.terms)));
    let service = Memo::new(move |_| lock.read().as_ref().and_then(|it| Some((it.service.clone()?, it.terms))));
    let storage = Memo::new(move |_| lock.read().as_ref().and_then(|it| Some((it.storage.clone()?, it.terms))));
    let has_two = move || lock.read().as_ref().and_then(LockFrame::rivalry).is_some();
    view! {
        <Show when=move || is_there.get()>
            <div class="board lock" class:rivals=has_two role="group" aria-label="The lock">
                {move || holders.get().map(|(all, terms)| all.into_iter().map(|it| holder(lab, it, terms)).collect_view())}
                <div class="between">
                    {move || service.get().map(|(it, terms)| lock_service(lab, it, terms))}
                    {move || storage.get().map(|(it, terms)| beside(&it, terms))}
                </div>
            </div>
        </Show>
    }
}

fn holder(lab: Lab, it: HolderFrame, terms: LockTerms) -> impl IntoView {
    let believes = if it.believes.is_some() { " believes" } else { "" };
    let class = format!("holder {}{believes}{}", hue(it.client).class(), if it.is_mistaken { " mistaken" } else { "" });
    let key = it.believes.map(|(token, lease)| {
        let clock = if matches!(lease, Countdown::Stands(left) if !left.is_zero()) { "clock stands" } else { "own clock" };
        view! { <p class="token"><span class="unseen">"token "</span><b>{token}</b></p> {countdown(lab, lease, terms.lease, clock)} }
    });
    view! {
        <div class=class>
            <p class="whose">{it.name} {it.is_asleep.then(|| view! { <i>" sleeps"</i> })}</p>
            <p class="says">{if it.believes.is_some() { "“The lock is mine.”" } else { "has no lock" }}</p>
            {key}
        </div>
    }
}

/// How long a lease still runs, as a bar and in words.
fn countdown(lab: Lab, lease: Countdown, whole: SimDuration, clock: &'static str) -> impl IntoView {
    let left = Memo::new(move |_| lease.left(lab.clock.read().time));
    let words =
        move || if left.get().is_zero() { "lease over".to_owned() } else { format!("{} left", tenths(left.get())) };
    let width = move || format!("{:.1}%", (100.0 * left.get().0 as f32 / whole.0.max(1) as f32).min(100.0));
    view! {
        <p class="lease">
            <span class="bar" aria-hidden="true"><span style:width=width></span></span>
            <span><span class="clock">{clock} ": "</span>{words}</span>
        </p>
    }
}

fn lock_service(lab: Lab, service: Service, terms: LockTerms) -> impl IntoView {
    let who = if terms.are_independent { "Majority: " } else { "Lock service: " };
    let (class, says, lease) = match service {
        Service::Free => ("calm", if terms.are_independent { "nobody's" } else { "free" }.to_owned(), None),
        Service::Held { holder, name, token, lease } => {
            (hue(holder).class(), format!("{name}, token {token}"), Some(lease))
        }
    };
    let lease = lease.map(|lease| match lease {
        Some(lease) => {
            countdown(lab, lease, terms.lease, if terms.are_independent { "their clocks" } else { "its clock" })
                .into_any()
        }
        None => view! { <p class="lease">"no leader counts the lease"</p> }.into_any(),
    });
    view! { <div class=format!("service {class}")><p><span class="whose">{who}</span><b>{says}</b></p>{lease}</div> }
}

/// A save as a page with its token, in its writer's colour.
fn page(save: Saved, fate: &'static str) -> impl IntoView {
    view! { <b class=format!("saved {} {fate}", hue(save.by.client).class())>{save.token}</b> }
}

fn beside(storage: &StorageFrame, terms: LockTerms) -> impl IntoView + use<> {
    let checks = terms.storage == StorageMode::Checks;
    let does = match checks {
        _ if storage.is_down => "is down",
        true => "checks the token",
        false => "does not check",
    };
    let fate =
        |save, class, word: &'static str| view! { <span class="fate">{page(save, class)} <span>{word}</span></span> };
    let (before, after) = match storage.last {
        Some(LastSave::Refused(save)) => (Some(fate(save, "bounced", "refused")), None),
        Some(LastSave::Overwrote(lost)) => (None, Some(fate(lost, "replaced", "lost"))),
        None => (None, None),
    };
    view! {
        <div class="storage">
            <p><span class="whose">"Storage "</span><b>{does}</b></p>
            <p class="files">
                {before}
                {storage.fence.map(|fence| view! { <span class="gate"><span class="unseen">"takes "</span>{fence} "+"</span> })}
                {storage.holds.map(|save| view! { <span class="unseen">"holds "</span> {page(save, "")} })}
                {after}
            </p>
        </div>
    }
}

/// The sentence under the title, with its switch where the tokens have an order.
#[component]
pub(crate) fn LockLever() -> impl IntoView {
    let lab = use_lab();
    let terms = Memo::new(move |_| lab.running().and_then(|scenario| scenario.system.locks()));
    let half = move |mode: StorageMode, words: &'static str| {
        let is_on = Signal::derive(move || terms.get().is_some_and(|terms| terms.storage == mode));
        let choose = move |_| {
            if is_on.get_untracked() {
                return;
            }
            run_with(lab, None, |scenario| {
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
        view! { <Half is_on on:click=choose>{words}</Half> }
    };
    let has_switch =
        Memo::new(move |_| terms.get().is_some_and(|it| it.storage != StorageMode::None && !it.are_independent));
    let lease = move || terms.get().map(|terms| format!("A lease lasts {}.", terms.lease));
    view! {
        <span class="classes">
            <Show when=move || has_switch.get() fallback=move || lease>
                "The storage "
                <span class="either" role="group" aria-label="The storage">
                    {half(StorageMode::Trusts, "trusts")} {half(StorageMode::Checks, "checks the token")}
                </span>
            </Show>
        </span>
    }
}
