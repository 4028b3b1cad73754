//! Challenges on the page: their list, and the page at a challenge's address.

mod attack;
mod defence;
mod list;
mod panel;
mod record;

use std::sync::Arc;

use leptos::prelude::*;
use leptos::task::spawn_local;
use netsplit_challenge::Challenge;
use netsplit_challenge::challenge::{CHALLENGE_FORMAT, ChallengeList, TaskKind};

use crate::ui::kit::fetch;
use crate::ui::kit::header::Header;
use crate::ui::kit::not_found::message;
use crate::ui::kit::panic_screen::remove_boot_message;
use crate::ui::kit::url_parameters::{Query, shortened};
use crate::ui::pages::embed::{ScenePage, leave_keys_to_deck};
use crate::ui::playground::page_layout::PageLayout;
pub(crate) use list::ChallengesPage;
pub(crate) use panel::ChallengePanel;

const LIST_ADDRESS: &str = "?page=challenges";

/// Context: all challenges, and the index of the one that the address names.
#[derive(Clone)]
struct Opened(Arc<Vec<Challenge>>, usize);

/// All challenges, in the order of the list, once they have been fetched.
fn fetch_all() -> RwSignal<Option<Result<Arc<Vec<Challenge>>, String>>> {
    let fetched = RwSignal::new(None);
    spawn_local(async move {
        fetched.set(Some(match fetch::packed::<ChallengeList>("challenges/index.bin").await {
            Ok(list) if list.format == CHALLENGE_FORMAT => Ok(Arc::new(list.challenges)),
            Ok(list) => {
                Err(format!("Their list has format {}, but the page reads format {CHALLENGE_FORMAT}", list.format))
            }
            Err(error) => Err(error.to_string()),
        }));
    });
    fetched
}

fn address_of(challenge: &Challenge) -> String {
    format!("?challenge={}", challenge.id)
}

fn not_loaded(reason: &str) -> AnyView {
    message("unlisted", "The challenges couldn’t be loaded", reason, None)
}

/// Fetches the challenge that the URL names, and shows it in the playground's frame or as an embedded scene.
#[component]
pub(crate) fn ChallengePage(query: Query) -> impl IntoView {
    let fetched = fetch_all();
    move || {
        let (query, id) = (query.clone(), query.challenge.clone().unwrap_or_default());
        let opened = fetched.get()?.map_err(|reason| not_loaded(&reason)).and_then(|all| {
            let reason = format!("There is no challenge “{}”", shortened(&id));
            let missing =
                || message("not-found", "Challenge not found", &reason, Some((LIST_ADDRESS, "See all challenges")));
            all.iter().position(|it| it.id == id).map(|at| Opened(all, at)).ok_or_else(missing)
        });
        Some(match opened.map(provide_context) {
            Ok(()) if query.is_scene => view! { <ScenePage query /> }.into_any(),
            Ok(()) => view! { <PageLayout query /> }.into_any(),
            Err(problem) => {
                remove_boot_message();
                leave_keys_to_deck();
                view! { {(!query.is_scene).then(|| view! { <Header /> })} <main>{problem}</main> }.into_any()
            }
        })
    }
}

/// A card that offers a challenge at the end of a lesson. It stays away if the site has no such challenge.
pub(crate) fn invitation(id: String) -> AnyView {
    let fetched = fetch_all();
    let card = move || {
        let all = fetched.get()?.ok()?;
        let (at, it) = all.iter().enumerate().find(|(_, it)| it.id == id)?;
        Some(view! {
            <div class="next-up">
                <small>"Now do it yourself: challenge " {at + 1}</small>
                <b>{it.task.clone()}</b>
                <p>{pips(it, 0, "")} {it.par_name()} ": " {it.count(it.par())} <a class="go quiet" href=address_of(it)>"Start"</a></p>
            </div>
        })
    };
    card.into_any()
}

/// A mark for each move or change up to par, and for each beyond it. `used` of them have the class `class`.
fn pips(challenge: &Challenge, used: usize, class: &'static str) -> AnyView {
    /// More would push the text beside them out of its card.
    const EXTRA_MAX: usize = 2;
    let (par, is_defence) = (challenge.par(), matches!(challenge.task_kind, TaskKind::Defence(_)));
    let class_of = |at: usize| match at {
        _ if at >= par => "over",
        _ if at < used => class,
        _ => "",
    };
    let pip = |at: usize| view! { <i class=class_of(at)></i> };
    view! { <span class="par" class:of-changes=is_defence aria-hidden="true">{(0..used.clamp(par, par + EXTRA_MAX)).map(pip).collect_view()}</span> }.into_any()
}
