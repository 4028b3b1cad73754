//! How many copies of a key are up to date, in systems without a leader.

use leptos::prelude::*;
use netsplit_session::lesson::Reading as Asked;
use netsplit_view::readings::Replicas;

use super::parts::figure;
use super::{Reading, is_leaderless};

pub(super) const READING: Reading = Reading {
    title: "Copies up to date",
    asked: &[(Asked::Consistency, is_leaderless)],
    has: |all| all.replicas.as_ref().is_some_and(|replicas| replicas.worst.is_some()),
    view: |shown| shown.words(|_, all| words(all.replicas.as_ref())),
};

fn words(it: Option<&Replicas>) -> AnyView {
    let Some((it, worst)) = it.and_then(|it| Some((it, it.worst.as_ref()?))) else { return ().into_any() };
    let looked = if it.keys < it.all_keys {
        format!(" Only {} of {} keys were compared.", it.keys, it.all_keys)
    } else {
        String::new()
    };
    let hints = match it.hints {
        0 => String::new(),
        1 => " 1 hint is waiting to be handed over.".to_owned(),
        several => format!(" {several} hints are waiting to be handed over."),
    };
    let versions = match worst.versions {
        0 | 1 => String::new(),
        several => format!(", with {several} versions side by side"),
    };
    let keys = if it.keys == 1 {
        format!("of {}{versions}.", worst.key)
    } else if it.same == it.keys {
        format!("of all {} keys{versions}.", it.keys)
    } else {
        format!("of {}{versions}. {} of {} keys are the same everywhere.", worst.key, it.same, it.keys)
    };
    view! {
        {figure("", format!("{} of {}", worst.have, worst.of))}
        <p class="detail">{keys} {looked} {hints}</p>
    }
    .into_any()
}
