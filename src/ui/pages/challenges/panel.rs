//! The side panel of a challenge: what both kinds share, which is the description, the hints and the ending.

use std::sync::Arc;

use leptos::prelude::*;
use netsplit_challenge::Challenge;
use netsplit_challenge::challenge::TaskKind;
use netsplit_challenge::wording::ABOUT_A_MODEL;
use netsplit_guide::glossary::TermFinder;
use netsplit_session::session::link::trim_punctuation;

use super::record::Record;
use super::{LIST_ADDRESS, Opened, address_of, attack, defence, pips};
use crate::ui::kit::icon::Icon;
use crate::ui::kit::storage;
use crate::ui::kit::url_parameters::Query;
use crate::ui::pages::lessons::{line, line_with_terms, load_homework, name_form, scroll_to_new_feedback, storage_key};
use crate::ui::pages::moves::Sequence;
use crate::ui::playground::embedded::is_embedded;
use crate::ui::playground::run_state::{Dialog, use_run_state};

/// Whose attempt is on the stage. Only the player's own counts.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Author {
    Player,
    Link,
    Solution,
}

/// What both kinds of challenge keep.
#[derive(Clone, Copy)]
pub(super) struct Game {
    pub(super) sequence: Sequence,
    pub(super) record: Record,
    pub(super) author: RwSignal<Author>,
    /// The number of moves or changes, once they have been seen to solve the challenge.
    pub(super) solved_in: RwSignal<Option<usize>>,
}

/// What one kind of challenge puts into the panel.
pub(super) struct Parts {
    pub(super) body: AnyView,
    /// The footer's buttons: the one that takes something back, and the one that goes on.
    pub(super) buttons: [AnyView; 2],
    /// Shows an attempt, which is written as in links.
    pub(super) open: Callback<String, Result<(), String>>,
}

impl Game {
    /// The headline: the task, or how it was solved. Tracked.
    pub(super) fn headline(self) -> String {
        let challenge = self.record.challenge.read_value();
        let Some(count) = self.solved_in.get() else { return challenge.task.clone() };
        let (own, par, name) = (challenge.count(count), challenge.par(), challenge.par_name());
        match self.author.get() {
            Author::Link | Author::Solution => format!("This solution takes {own}. {name}: {par}."),
            Author::Player => challenge.solved_headline(count),
        }
    }

    /// The query of a link to the challenge with an attempt, which goes into the parameter `name`, and what it opens.
    pub(super) fn link(self, name: &str, attempt: &str) -> (String, &'static str) {
        let challenge = self.record.challenge.read_value();
        match address_of(&challenge) {
            address if self.record.is_homework => {
                (address + "&homework=1", "This link leads to the homework, without your solution.")
            }
            address if attempt.is_empty() => (address, "Anyone who opens this link can try this challenge."),
            address => (
                format!("{address}&version={}&{name}={attempt}", challenge.version),
                "Anyone who opens this link sees this challenge with your attempt, and can then try it themselves.",
            ),
        }
    }

    /// The heading above the player's moves or changes, with their count beside the par.
    pub(super) fn tally(self, title: &'static str, count: Memo<usize>) -> AnyView {
        let challenge = self.record.challenge;
        let par = challenge.with_value(|it| (it.par_name().to_lowercase(), it.par()));
        let state = move || if self.solved_in.get().is_some() { " · " } else { " so far · " };
        view! {
            <div class="tally">
                <h3>{title}</h3>
                <p>{move || pips(&challenge.read_value(), count.get(), "begun")} " " <b>{count}</b> {state} {par.0} " " <b>{par.1}</b></p>
            </div>
        }
        .into_any()
    }
}

/// The panel of the challenge that the page has fetched. Homework asks for a name first.
#[component]
pub(crate) fn ChallengePanel() -> impl IntoView {
    let Opened(all, at) = expect_context();
    let (challenge, is_homework) = (all[at].clone(), Query::read().is_homework);
    document().set_title(&format!("{} – Netsplit", challenge.task.trim_end_matches('.')));
    let has_begun = RwSignal::new(!is_homework || load_homework(&challenge.homework_id()).is_some());
    move || {
        if has_begun.get() {
            return untrack(|| panel(all.clone(), at, is_homework));
        }
        let own = challenge.clone();
        let begin = Callback::new(move |name: String| {
            // Another tab may have begun it meanwhile.
            if let Some(homework) = own.new_homework(&name).filter(|it| load_homework(&it.lesson).is_none()) {
                storage::write(&storage_key(&homework.lesson), &homework.to_file());
            }
            has_begun.set(true);
        });
        let about = [
            "Solve the challenge as usual. At the end, you save a small file and give it to your teacher. It has your name, your best \
             solution, the hints that you looked at, and your time.",
            "A solution earns a point, and one at par earns another. You can try as often as you like, but nothing counts once you have \
             looked at the solution. Nothing leaves this browser by itself.",
        ];
        name_form(&challenge.title, about, begin)
    }
}

fn panel(all: Arc<Vec<Challenge>>, at: usize, is_homework: bool) -> AnyView {
    let (run_state, challenge) = (use_run_state(), &all[at]);
    let record = Record::new(challenge.clone(), is_homework);
    let game = Game {
        sequence: Sequence::new(run_state),
        record,
        author: RwSignal::new(Author::Player),
        solved_in: RwSignal::new(None),
    };
    run_state.guided.lesson_query.set(address_of(challenge));
    let (parts, parameter) = match &challenge.task_kind {
        TaskKind::Attack(it) => (attack::start(game, it), attack::PARAMETER),
        TaskKind::Defence(it) => (Ok(defence::start(game, it)), defence::PARAMETER),
    };
    let Parts { body, buttons: [back, onward], open } = match parts {
        Ok(parts) => parts,
        Err(why) => {
            return view! { <p class="trouble" role="alert">{format!("This challenge can’t be played: {why}.")}</p> }
                .into_any();
        }
    };
    open_first_attempt(game, parameter, open);
    let hints = RwSignal::new(0);
    Effect::new(move |_| {
        let _ = (hints.get(), game.solved_in.get(), game.sequence.seen.get());
        game.sequence.attempt.track();
        request_animation_frame(|| {
            // The prompt for the next move stays the same element, but is news after every step.
            let prompt = document().query_selector(".moves .is-next").ok().flatten();
            prompt.into_iter().for_each(|it| drop(it.remove_attribute("data-read")));
            scroll_to_new_feedback();
        });
    });
    let shown_hints = move || {
        let item = |hint: &Vec<_>| view! { <li class="news">{line(hint)}</li> };
        let items = record.challenge.read_value().hints.iter().take(hints.get()).map(item).collect_view();
        (hints.get() > 0 && game.solved_in.get().is_none())
            .then(|| view! { <ol class="hints feedback" aria-label="Hints">{items}</ol> })
    };
    let next =
        all.get(at + 1).map_or((LIST_ADDRESS.to_owned(), "All challenges"), |it| (address_of(it), "Next challenge"));
    let is_solved = Memo::new(move |_| game.solved_in.get().is_some());
    let start_over = move |_| {
        game.author.set(Author::Player);
        let _ = open.run(String::new());
    };
    view! {
        <section class="lesson challenge" aria-labelledby="step-title">
            <div class="lesson-column" tabindex="0" role="group" aria-labelledby="step-title">
                {outline(&all, at, game)}
                <h2 id="step-title">{challenge.title.clone()} " " <small>"simulated"</small></h2>
                <p>{line_with_terms(&challenge.about, &mut TermFinder::default())}</p>
                {body}
                <div aria-live="polite">{shown_hints} {move || is_solved.get().then(|| ending(game))}</div>
                <p class="asides"><button type="button" class="link" id="again" on:click=start_over>"Start over"</button></p>
            </div>
            <footer class="lesson-foot">
                <p class="why-not" role="status">{storage::warning}</p>
                <div class="go-keys">
                    {back}
                    <div hidden=is_solved>{onward} {hint_button(game, hints, open)}</div>
                    {move || (is_solved.get() && !is_embedded()).then(|| way_on(game, next.clone(), start_over))}
                </div>
            </footer>
        </section>
    }
    .into_any()
}

/// Shows the attempt in the address, or else the one that the player has left unfinished.
fn open_first_attempt(game: Game, parameter: &str, open: Callback<String, Result<(), String>>) {
    let (pairs, notice) = (Query::pairs(), game.sequence.run_state.notice);
    let value =
        |name: &str| pairs.iter().find(|(key, _)| key == name).map(|(_, value)| trim_punctuation(value).to_owned());
    let is_other_version =
        value("version").is_some_and(|it| it != game.record.challenge.read_value().version.to_string());
    let changed = "This link was made for another version of the challenge";
    if let Some(linked) = value(parameter).filter(|it| !it.is_empty() && !game.record.is_homework) {
        game.author.set(Author::Link);
        match open.run(linked) {
            Ok(()) => return notice.set(is_other_version.then(|| format!("{changed}, so it may end differently"))),
            Err(why) => {
                let cause = if is_other_version { format!("{changed}. ") } else { String::new() };
                game.author.set(Author::Player);
                let _ = open.run(game.record.begun()).or_else(|_| open.run(String::new()));
                return notice.set(Some(format!("{cause}Its attempt can’t be shown: {why}")));
            }
        }
    }
    // A slide starts afresh.
    let begun = if is_embedded() { String::new() } else { game.record.begun() };
    let _ = open.run(begun).or_else(|_| open.run(String::new()));
}

/// The challenge's group and number, which opens the list of all. Homework has the button that hands it in instead.
fn outline(all: &[Challenge], at: usize, game: Game) -> AnyView {
    let is_open = RwSignal::new(false);
    let link = |(other, it): (usize, &Challenge)| {
        view! { <li><a href=address_of(it) aria-current=(other == at).then_some("page")><small>{other + 1}</small> {it.name.clone()}</a></li> }
    };
    let button = match () {
        () if game.record.is_homework => hand_in_button(game, "link"),
        () if is_embedded() => ().into_any(),
        () => view! {
            <button type="button" id="step-line" aria-expanded=move || is_open.get().to_string() on:click=move |_| is_open.update(|it| *it = !*it)>
                {format!("Challenge {} of {}", at + 1, all.len())} <Icon name="down" />
            </button>
        }
        .into_any(),
    };
    view! {
        <div class="so-far"><b>{all[at].group.clone()}</b> {button}</div>
        <ol class="lesson-steps" hidden=move || !is_open.get()>{all.iter().enumerate().map(link).collect_view()}</ol>
    }
    .into_any()
}

fn hand_in_button(game: Game, class: &'static str) -> AnyView {
    let open = move |_| game.sequence.run_state.dialog.set(game.record.hand_in());
    view! { <button type="button" class=class on:click=open>"Hand in"</button> }.into_any()
}

/// The button that shows the next hint, and after the last one the solution.
fn hint_button(game: Game, hints: RwSignal<usize>, open: Callback<String, Result<(), String>>) -> AnyView {
    let has_more = move || hints.get() < game.record.challenge.read_value().hints.len();
    let help = move |_| {
        let shows_solution = !untrack(has_more);
        if shows_solution {
            game.author.set(Author::Solution);
            let solution = game.record.challenge.read_value().solution_text();
            let _ = open.run(solution);
        } else {
            hints.update(|count| *count += 1);
        }
        game.record.save_help(hints.get_untracked(), shows_solution);
    };
    view! { <button type="button" class="go plain" id="hint" on:click=help>{move || if has_more() { "Hint" } else { "Solution" }}</button> }.into_any()
}

/// Why the solution works, and the lesson that explains it.
fn ending(game: Game) -> AnyView {
    let challenge = game.record.challenge.read_value();
    let lesson =
        challenge.lesson.as_ref().map(|id| view! { <a href=format!("?lesson={id}")>"Take the lesson on this"</a> });
    let is_own = game.author.get() == Author::Player && !game.record.is_homework && !is_embedded();
    let share = is_own.then(|| {
        let open = move |_| game.sequence.run_state.dialog.set(Some(Dialog::Share));
        view! { <button type="button" class="link" on:click=open>"Share your solution"</button> }
    });
    view! {
        <div class="feedback ending news">
            <p><strong>"Why it works. "</strong> {line(&challenge.why)}</p>
            <p class="asides">{lesson} {share}</p>
            <small>{ABOUT_A_MODEL}</small>
        </div>
    }
    .into_any()
}

/// The main button after a solution.
fn way_on(
    game: Game,
    (address, label): (String, &'static str),
    start_over: impl Fn(web_sys::MouseEvent) + 'static,
) -> AnyView {
    match game.author.get() {
        Author::Link | Author::Solution => {
            view! { <button type="button" class="go" on:click=start_over>"Try it yourself"</button> }.into_any()
        }
        Author::Player if game.record.is_homework => hand_in_button(game, "go"),
        Author::Player => view! { <a class="go" href=address>{label}</a> }.into_any(),
    }
}
