//! A challenge that is solved with settings: offers them, runs the search against them, and plays the attack that
//! breaks them, or the one that they have stopped.

use std::sync::Arc;

use leptos::prelude::*;
use netsplit_challenge::defence::{Breach, Changes, Defence, Offer, Protection, replay_failed_attack};
use netsplit_challenge::search::{Query, Search, USUAL_DEPTH};
use netsplit_challenge::wording;
use netsplit_challenge::{Arena, Attempt, Failure, Goal, Move};
use netsplit_guide::settings::InputKind;
use netsplit_guide::story::StoryPanel;
use netsplit_session::lesson::Tool;
use netsplit_view::playback::Playback;
use netsplit_view::stage::StageFrame;
use netsplit_view::text::terms::Terms;

use super::panel::{Author, Game, Parts};
use crate::ui::kit::icon::Icon;
use crate::ui::pages::moves::{SearchState, Searcher};
use crate::ui::playground::run_state::moves::{Input, MovesOnStage, Place};

/// The URL parameter with the changes of a shared attempt.
pub(super) const PARAMETER: &str = "changes";

/// What the checks have made of the current settings.
#[derive(Clone, PartialEq)]
enum Verdict {
    Unchecked,
    /// Why the cluster doesn't work at all.
    Invalid(String),
    Breached(Breach),
    /// The search found nothing.
    Holds {
        /// How far it looked.
        extent: String,
        /// Why the attack on the stage fails, if there is one.
        protection: Option<Protection>,
    },
}

impl Verdict {
    /// Whether an attack is on the stage.
    fn has_attack(&self) -> bool {
        matches!(self, Self::Breached(_) | Self::Holds { protection: Some(_), .. })
    }
}

#[derive(Clone, Copy)]
struct Defender {
    game: Game,
    defence: StoredValue<Defence>,
    changes: RwSignal<Changes>,
    /// The changes before each of the player's edits.
    earlier: RwSignal<Vec<Changes>>,
    verdict: RwSignal<Verdict>,
    /// The latest attack that has caused a failure, whatever the settings were.
    last_attack: StoredValue<Option<(Failure, Vec<Move>)>>,
    searcher: Searcher,
}

/// Sets the stage up for a defence.
pub(super) fn start(game: Game, defence: &Defence) -> Parts {
    let (changes, earlier, verdict) = (RwSignal::default(), RwSignal::default(), RwSignal::new(Verdict::Unchecked));
    let defender = Defender {
        game,
        defence: StoredValue::new(defence.clone()),
        changes,
        earlier,
        verdict,
        last_attack: StoredValue::new(None),
        searcher: Searcher::new(),
    };
    let guided = game.sequence.run_state.guided;
    guided.allowed_tools.set(Some(vec![Tool::Play, Tool::Timeline]));
    guided.moves.set(Some(Arc::new(defender)));
    game.sequence.is_known.set(true);
    Parts {
        body: body(defender, defence),
        buttons: buttons(defender),
        open: Callback::new(move |text: String| defender.open(&text)),
    }
}

impl Defender {
    /// Replaces the changes. Somebody else's are checked at once.
    fn open(self, text: &str) -> Result<(), String> {
        let changes =
            Changes::parse(text, &self.defence.read_value(), &self.game.record.challenge.read_value().scenario)?;
        self.earlier.set(Vec::new());
        self.set(changes);
        if self.game.author.get_untracked() != Author::Player {
            self.check();
        }
        Ok(())
    }

    /// Shows the healthy cluster with these changes.
    fn set(self, changes: Changes) {
        let is_first = self.game.sequence.attempt.read_untracked().is_none();
        if self.game.author.get_untracked() == Author::Player && !is_first {
            self.game.record.save_begun(changes.to_string());
        }
        self.searcher.stop();
        self.changes.set(changes);
        self.game.solved_in.set(None);
        self.verdict.set(Verdict::Unchecked);
        self.arena().into_iter().for_each(|arena| self.play(arena, None, &[]));
    }

    fn edit(self, offer: &Offer, value: &str) {
        let mut changes = self.changes.get_untracked();
        self.earlier.update(|earlier| earlier.push(changes.clone()));
        changes.set(offer.field, value, &self.game.record.challenge.read_value().scenario);
        self.set(changes);
    }

    fn undo(self) {
        let earlier = self.earlier.write().pop();
        earlier.into_iter().for_each(|changes| self.set(changes));
    }

    /// The cluster with the current changes. If it doesn't work, the verdict says so.
    fn arena(self) -> Option<Arc<Arena>> {
        let challenge = self.game.record.challenge.read_value();
        let arena = Arena::new(&self.changes.read_untracked().applied_to(&challenge.scenario), &challenge.kinds);
        arena.map(Arc::new).map_err(|error| self.verdict.set(Verdict::Invalid(error.to_string()))).ok()
    }

    /// Plays moves on the stage, up to the failure if they cause one.
    fn play(self, arena: Arc<Arena>, failure: Option<Failure>, moves: &[Move]) {
        let start = arena.start();
        if let Ok(attempt) = Attempt::replay(arena, failure.map_or_else(Goal::never, Goal::from), moves) {
            self.game.sequence.play_within(attempt, start);
        }
    }

    fn breach(self, arena: Arc<Arena>, breach: Breach) {
        match &breach {
            Breach::Failure(failure, moves) => {
                self.last_attack.set_value(Some((*failure, moves.clone())));
                self.play(arena, Some(*failure), moves);
            }
            Breach::Unavailable(moves) => self.play(arena, None, moves),
        }
        self.verdict.set(Verdict::Breached(breach));
    }

    /// Runs the quick checks, and then the searches.
    fn check(self) {
        let Some(arena) = self.arena() else { return };
        self.verdict.set(Verdict::Unchecked);
        let breach = self.defence.read_value().quick_breach(&arena);
        match breach {
            Some(breach) => self.breach(arena, breach),
            None => self.search(arena, 0, 0),
        }
    }

    /// Searches for the failure with this index and all later ones. `tried` sequences have caused none of the earlier ones.
    fn search(self, arena: Arc<Arena>, at: usize, tried: u64) {
        let Some(failure) = self.defence.read_value().failures.get(at).copied() else {
            let changes = self.changes.get_untracked();
            if self.game.author.get_untracked() == Author::Player {
                self.game.record.save_solution(changes.to_string(), changes.0.len(), None);
            }
            return self.with_earlier_attack(move |attack| self.win(arena.clone(), tried, attack));
        };
        self.attack(&arena.clone(), failure, move |state| match state.found() {
            Some(moves) => self.breach(arena.clone(), Breach::Failure(failure, moves.to_vec())),
            None => self.search(arena.clone(), at + 1, tried + state.deepening.findings().tried),
        });
    }

    /// Starts the search for one failure.
    fn attack(self, arena: &Arena, failure: Failure, on_end: impl Fn(SearchState) + 'static) {
        let query = Query {
            scenario: arena.scenario.clone(),
            kinds: arena.kinds.clone(),
            goal: failure.into(),
            uses_symmetry: true,
        };
        let Ok(search) = Search::new(query) else { return };
        self.searcher.start(SearchState::new(search, USUAL_DEPTH), on_end);
    }

    /// Passes on the last attack that the player has seen succeed, or else finds one against the challenge's own settings.
    fn with_earlier_attack(self, then: impl Fn(Option<(Failure, Vec<Move>)>) + 'static) {
        if let Some(attack) = self.last_attack.get_value() {
            return then(Some(attack));
        }
        let original = self.game.record.challenge.with_value(|it| Arena::new(&it.scenario, &it.kinds));
        let (Ok(original), defence) = (original.map(Arc::new), self.defence.get_value()) else { return then(None) };
        match (defence.quick_breach(&original), defence.failures.first().copied()) {
            (Some(Breach::Failure(failure, moves)), _) => then(Some((failure, moves))),
            (_, Some(failure)) => {
                self.attack(&original, failure, move |state| then(state.found().map(|it| (failure, it.to_vec()))));
            }
            (_, None) => then(None),
        }
    }

    /// Ends the challenge, and replays an attack that its settings have stopped.
    fn win(self, arena: Arc<Arena>, tried: u64, attack: Option<(Failure, Vec<Move>)>) {
        let (extent, start) = (wording::defence_holds(&arena, &self.defence.read_value(), tried), arena.start());
        let replayed = attack.and_then(|(failure, moves)| replay_failed_attack(arena, failure, &moves));
        let (attempt, protection) = replayed.unzip();
        attempt.into_iter().for_each(|attempt| self.game.sequence.play_within(attempt, start));
        self.verdict.set(Verdict::Holds { extent, protection });
        self.game.solved_in.set(Some(self.changes.read_untracked().0.len()));
    }
}

/// What a breach shows, as a headline.
fn describe(breach: &Breach) -> String {
    match breach {
        Breach::Failure(failure, moves) => wording::headline("It", *failure, moves),
        Breach::Unavailable(moves) if moves.iter().any(|it| matches!(it, Move::Write(_))) => {
            "One isolated node blocks all writes.".to_owned()
        }
        Breach::Unavailable(_) => "One isolated node blocks all reads.".to_owned(),
    }
}

impl MovesOnStage for Defender {
    fn narrate(&self, told: &mut StoryPanel) {
        let (headline, opening) = match &*self.verdict.read() {
            Verdict::Breached(breach) => (describe(breach), "It starts from a healthy cluster."),
            Verdict::Holds { protection: Some(_), .. } => {
                (self.game.headline(), "Watch the attack that used to work, against these settings.")
            }
            Verdict::Holds { protection: None, .. } => {
                (self.game.headline(), "The search found no failure, and the majority still answers.")
            }
            _ => (
                self.game.headline(),
                "Change the settings. The search then attacks them with short sequences of faults.",
            ),
        };
        self.game.sequence.narrate(told, headline, opening);
        let sequence = self.game.sequence;
        let has_ended =
            || sequence.attempt.read().as_ref().is_some_and(|it| sequence.run_state.status.read().time >= it.end());
        match *self.verdict.read() {
            Verdict::Breached(Breach::Unavailable(_)) => {
                told.detail = "Whichever node is isolated, the others have to go on serving requests.".to_owned();
            }
            Verdict::Holds { protection: Some(protection), .. } if has_ended() => {
                told.detail = wording::why_attack_fails(protection).to_owned();
            }
            _ => {}
        }
    }

    fn mark(&self, frame: &mut StageFrame, playback: &Playback) {
        self.game.sequence.mark(frame, playback);
    }

    fn view(&self, place: Place<'_>) -> Option<AnyView> {
        let (sequence, verdict) = (self.game.sequence, self.verdict);
        match place {
            Place::Head => Some((move || verdict.read().has_attack().then(|| sequence.stepper())).into_any()),
            Place::Timeline(&slider, timelines) => Some(sequence.badges(slider, timelines)),
            Place::ClientForm(_) => None,
        }
    }

    fn takes(&self, input: Input<'_>) -> bool {
        match input {
            Input::Stroke(_) | Input::Press(_) => return false,
            Input::Undo => self.undo(),
            Input::Play if self.verdict.read_untracked().has_attack() => self.game.sequence.replay(),
            Input::StartOver => drop(self.open("")),
            Input::Action(_) | Input::Play | Input::Redo => {
                self.game
                    .sequence
                    .run_state
                    .notice
                    .set(Some("Here the search makes the moves. Change a setting, and run it".to_owned()));
            }
        }
        true
    }

    fn link(&self) -> Option<(String, &'static str)> {
        Some(self.game.link(PARAMETER, &self.changes.read_untracked().to_string()))
    }
}

/// The goal, the settings, and what the search has made of them.
fn body(defender: Defender, defence: &Defence) -> AnyView {
    let Defender { game, changes, verdict, .. } = defender;
    let challenge = game.record.challenge.get_value();
    let (scenario, terms) = (challenge.scenario.clone(), Terms::of(&challenge.scenario.system));
    let setting = |offer: Offer| {
        let (key, original) = (offer.field.key(), offer.field.get(&scenario));
        let changed = move || changes.read().0.iter().find(|(other, _)| other == key).map(|(_, value)| value.clone());
        let option = |(value, words): &(String, String)| {
            let (own, original) = (value.clone(), original.clone());
            view! { <option value=value.clone() prop:selected=move || changed().as_ref().unwrap_or(&original) == &own>{terms.reword(words)}</option> }
        };
        let (name, options) = (terms.reword(&offer.name()), offer.values.iter().map(option).collect_view());
        view! {
            <label class:changed=move || changed().is_some()>
                <span>{name}</span> <select on:change=move |event| defender.edit(&offer, &event_target_value(&event))>{options}</select>
            </label>
        }
    };
    let explain = |offer: Offer| {
        let (name, Offer { field, values }) = (offer.name(), offer);
        let options = if let InputKind::Choice(options) = field.input_kind() { options } else { &[] };
        let offered = options.iter().filter(|option| values.iter().any(|(value, _)| value == option.key));
        let meanings =
            offered.map(|it| view! { <dd><i>{terms.reword(it.name)}</i> ": " {terms.reword(it.sentence)}</dd> });
        view! { <dt>{terms.reword(&name)}</dt> <dd>{terms.reword(&field.explanation())}</dd> {meanings.collect_view()} }
    };
    let failures: Vec<String> = defence.failures.iter().map(|it| format!("no {}", it.noun())).collect();
    let holds = move || matches!(*verdict.read(), Verdict::Holds { .. });
    let condition = move |words: String| view! { <li class:met=holds><i><Icon name="check" /></i> {words}</li> };
    view! {
        <h3>"Goal"</h3>
        <ul class="goal">
            {condition(format!("The search finds {}.", failures.join(" and ")))}
            {condition("With any one node isolated, the others still serve writes and reads.".to_owned())}
        </ul>
        {game.tally("Settings", Memo::new(move |_| changes.read().0.len()))}
        <div class="offers">{defence.offers(&scenario).into_iter().map(setting).collect_view()}</div>
        <details class="explained"><summary>"What these settings do"</summary> <dl>{defence.offers(&scenario).into_iter().map(explain).collect_view()}</dl></details>
        {move || result(defender)}
    }
    .into_any()
}

/// The search's progress, or its verdict with the moves that are on the stage. Tracked.
fn result(Defender { game, verdict, searcher, .. }: Defender) -> AnyView {
    let attack =
        |title: String| view! { <h3 class="news">{title}</h3> <ol class="moves news">{game.sequence.items()}</ol> };
    match verdict.get() {
        _ if searcher.is_running.get() => searcher.progress(),
        Verdict::Unchecked => ().into_any(),
        Verdict::Invalid(why) => {
            view! { <p class="feedback news" role="alert">{format!("These settings don’t work: {why}.")}</p> }
                .into_any()
        }
        Verdict::Breached(breach) => attack(describe(&breach)).into_any(),
        Verdict::Holds { extent, protection } => {
            view! { <small>{extent}</small> {protection.map(|it| attack(wording::why_attack_fails(it).to_owned()))} }
                .into_any()
        }
    }
}

fn buttons(defender: Defender) -> [AnyView; 2] {
    let is_running = defender.searcher.is_running;
    let run = move |_| if is_running.get_untracked() { drop(defender.searcher.stop()) } else { defender.check() };
    [
        view! {
            <button type="button" class="go quiet" id="undo-move" aria-disabled=move || defender.earlier.read().is_empty().then_some("true") on:click=move |_| defender.undo()>
                <Icon name="undo" /> "Undo"
            </button>
        }
        .into_any(),
        view! { <button type="button" class="go" id="run-search" on:click=run>{move || if is_running.get() { "Stop" } else { "Run the search" }}</button> }.into_any(),
    ]
}
