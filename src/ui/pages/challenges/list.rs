//! The list of challenges, with the player's progress.

use leptos::prelude::*;
use netsplit_challenge::Challenge;
use netsplit_challenge::challenge::group_summary;
use netsplit_challenge::progress::Progress;

use super::{address_of, fetch_all, not_loaded, pips, record};
use crate::ui::kit::header::Header;
use crate::ui::kit::storage;

#[component]
pub(crate) fn ChallengesPage() -> impl IntoView {
    document().set_title("Challenges – Netsplit");
    let (fetched, stored) = (fetch_all(), RwSignal::new(record::stored()));
    storage::follow(record::KEY, move || stored.set(record::stored()));
    let is_asking = RwSignal::new(false);
    let forget = move |_| {
        if is_asking.get_untracked() {
            record::delete_all();
            stored.set(String::new());
        }
        is_asking.update(|is_asking| *is_asking = !*is_asking);
    };
    view! {
        <Header />
        <main class="list-page course challenge-list">
            {move || match fetched.get() {
                None => view! { <p role="status">"Loading …"</p> }.into_any(),
                Some(Err(reason)) => not_loaded(&reason),
                Some(Ok(all)) => ladder(&all, &stored.read()),
            }}
            {(!storage::is_available()).then(|| view! {
                <p class="forget" role="status">"Your progress is not saved, because this browser’s storage is full or blocked."</p>
            })}
            <p class="forget" hidden=move || stored.read().is_empty()>
                "Your progress is kept in this browser only. "
                <button type="button" class="link" on:click=forget>
                    {move || if is_asking.get() { "Press again to delete your progress and homework" } else { "Forget it" }}
                </button>
            </p>
        </main>
    }
}

/// A challenge, its number from 1, and the player's progress in it.
type Entry<'a> = (usize, &'a Challenge, Progress);

/// "used" if it was solved at par, "over" if with more, and otherwise nothing.
fn result_class((_, challenge, progress): &Entry<'_>) -> &'static str {
    progress.best.map_or("", |best| if best <= challenge.par() { "used" } else { "over" })
}

fn ladder(all: &[Challenge], stored: &str) -> AnyView {
    let entries: Vec<Entry<'_>> = (1..).zip(all).map(|(number, it)| (number, it, Progress::read(stored, it))).collect();
    let unsolved = || entries.iter().filter(|(.., progress)| progress.best.is_none());
    let next = unsolved()
        .find(|(.., progress)| progress.begun_count() > 0)
        .or_else(|| unsolved().next())
        .map(|(number, ..)| *number);
    let groups = || entries.chunk_by(|one, other| one.1.group == other.1.group);
    let section = |group: &[Entry<'_>]| {
        let (title, cards) =
            (group[0].1.group.clone(), group.iter().map(|entry| card(entry, Some(entry.0) == next)).collect_view());
        view! { <section><h2>{title.clone()} " " <small>{group_summary(&title)}</small></h2> <ol class="lessons">{cards}</ol></section> }
    };
    let bars = |group: &[Entry<'_>]| view! { <span>{group.iter().map(|it| view! { <i class=result_class(it)></i> }).collect_view()}</span> };
    let (solved, at_par) =
        (all.len() - unsolved().count(), entries.iter().filter(|it| result_class(it) == "used").count());
    view! {
        <div class="course-head">
            <div>
                <h1>"Break a database in as few moves as you can."</h1>
                <p>"Every cluster is simulated. Par is the fewest moves that work: a search has tried every shorter sequence. A “best known” length might be beaten."</p>
            </div>
            <p class="total">
                <span><b>{format!("{solved} of {}", all.len())}</b> " solved" {(solved > 0).then(|| format!(", {at_par} at par"))}</span>
                <span class="bars" aria-hidden="true">{groups().map(bars).collect_view()}</span>
            </p>
        </div>
        {groups().map(section).collect_view()}
    }
    .into_any()
}

/// A challenge's card, all of which is a link to it.
fn card(entry @ (number, challenge, progress): &Entry<'_>, is_next: bool) -> AnyView {
    let marks = match progress.best {
        Some(best) => pips(challenge, best, "used"),
        None => pips(challenge, progress.begun_count(), "begun"),
    };
    let result = match progress.best {
        Some(best) if best == challenge.par() && challenge.is_par_proven() => {
            view! { <span class="used">"Solved at par"</span> }.into_any()
        }
        Some(best) => view! { <span class=result_class(entry)>{format!("Solved in {best}")}</span> }.into_any(),
        None if is_next => {
            let label = if progress.begun_count() > 0 { "Continue" } else { "Start" };
            view! { <a class="go" href=address_of(challenge)>{label} <span class="unseen">": " {challenge.name.clone()}</span></a> }.into_any()
        }
        None => ().into_any(),
    };
    view! {
        <li class="card" class:next=is_next class:solved=!result_class(entry).is_empty()>
            <h3><span class="number">{*number}</span> " " <a href=address_of(challenge)>{challenge.name.clone()}</a></h3>
            <p>{challenge.summary.clone()}</p>
            <div class="facts">{marks} <span>{format!("{}: {}", challenge.par_name(), challenge.count(challenge.par()))}</span> {result}</div>
        </li>
    }
    .into_any()
}
