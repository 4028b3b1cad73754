//! The runs: an operation as it was chosen, on the stage, with its counts in business words, and the interviewer's follow-ups.

use super::choose::{about, name_of};
use super::countdown::Left;
use super::{Talk, line, use_talk};
use crate::base::{SimDuration, SimTime};
use crate::interview::{Count, Counts, Operation, Play, Question, Turn};
use crate::lesson::Scenario;
use crate::session::Session;
use crate::ui::lab::Clock;
use crate::ui::time_labels;
use leptos::prelude::*;

/// How much of the run is shown before its first event that matters.
const BEFORE: SimDuration = SimDuration::from_millis(300);

/// How much is shown after everybody knows where they stand.
const AFTER: SimDuration = SimDuration::from_millis(300);

/// A run on the stage, whose counts are told when it has come to its end.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Running {
    turn: Turn,
    counts: Counts,
    ends: SimTime,
}

impl Talk {
    /// Plays a run of the current question on the stage, and tells its result.
    pub(super) fn play(self, turn: Turn) {
        self.running.set(self.here.get_untracked().and_then(|at| self.show(at, turn)));
    }

    /// Plays a run of any question on the stage.
    pub(super) fn show(self, at: usize, turn: Turn) -> Option<Running> {
        let Play { scenario, counts, decided } = self.questions.with_value(|all| all[at].play(turn));
        let ends = (decided + AFTER).min(scenario.until);
        match Session::new(&scenario, scenario.seed) {
            Ok(session) => {
                self.lab.show(session, 0);
                self.lab.change(|playback| {
                    playback.seek(begins(&scenario));
                    playback.stop_at(Some(ends));
                });
                self.lab.play();
                Some(Running { turn, counts, ends })
            }
            Err(error) => {
                self.lab.notice.set(Some(format!("This run cannot be shown: {error}")));
                None
            }
        }
    }

    /// Goes to the end of the run on the stage.
    pub(super) fn finish(self) {
        let Some(running) = self.running.get_untracked() else { return };
        self.lab.pause();
        self.lab.change(|playback| playback.seek(running.ends));
    }

    /// Tells the result once the run on the stage has come to its end.
    pub(super) fn look(self, clock: Clock) {
        let Some(Running { turn, counts, .. }) = self.running.get_untracked().filter(|it| clock.time >= it.ends) else {
            return;
        };
        self.running.set(None);
        self.played.update(|all| {
            all.retain(|(other, _)| *other != turn);
            all.push((turn, counts));
        });
    }

    /// The result of an operation's latest run, if it was run as it is chosen now.
    fn result(self, turn: Option<Turn>) -> Option<Counts> {
        self.played.read().iter().find(|(other, _)| Some(*other) == turn).map(|(_, counts)| *counts)
    }
}

/// A little before somebody asks. What was cut before is told in words, and seen.
fn begins(scenario: &Scenario) -> SimTime {
    let errands = scenario.world.clients.iter().filter_map(|client| client.workload.as_ref()).map(|it| it.start);
    let first = errands.min().unwrap_or_default();
    SimTime(first.0.saturating_sub(BEFORE.0))
}

#[component]
pub(super) fn Runs(question: Question) -> impl IntoView {
    let talk = use_talk();
    let question = StoredValue::new(question);
    let operations = question.with_value(|question| question.operations.len());
    let cards = (0..operations).map(|at| {
        let turn = Memo::new(move |_| talk.turn(at, None));
        view! {
            <section class="card asked">
                {question.with_value(|question| {
                    let operation = &question.operations[at];
                    view! { <h2>{operation.name.clone()}</h2> {about(operation)} }
                })}
                <Result question turn />
            </section>
        }
    });
    view! {
        <Left />
        {cards.collect_view()}
        <Price />
    }
}

#[component]
pub(super) fn FollowUps(question: Question) -> impl IntoView {
    let talk = use_talk();
    let question = StoredValue::new(question);
    let count = question.with_value(|question| question.follow_ups.len());
    let cards = (0..count).map(|at| {
        let operation = question.with_value(|question| question.follow_ups[at].operation);
        let turn = Memo::new(move |_| talk.turn(operation, Some(at)));
        view! {
            <section class="card asked">
                {question.with_value(|question| {
                    let follow_up = &question.follow_ups[at];
                    let name = question.operations[operation].name.clone();
                    view! { <p><strong>{line(&follow_up.ask)}</strong></p> <p class="quiet">{name}</p> }
                })}
                <Result question turn />
            </section>
        }
    });
    view! { <p>"The same people and the same moment, with one thing changed. Answer aloud, then run it."</p> {cards.collect_view()} }
}

/// A button that runs it, and then the counts and what they mean.
#[component]
fn Result(question: StoredValue<Question>, turn: Memo<Option<Turn>>) -> impl IntoView {
    let talk = use_talk();
    let is_running = move || talk.running.get().is_some_and(|running| Some(running.turn) == turn.get());
    let has_run = move || talk.result(turn.get()).is_some();
    let says = move || match (is_running(), has_run()) {
        (true, _) => "Running …",
        (false, true) => "Run again",
        (false, false) => "Run it",
    };
    let chosen = move || turn.get().map(|turn| format!("{}: {}", turn.class, words_of(turn)));
    view! {
        <p class="quiet">{chosen}</p>
        <button type="button" class="quiet-key edged run-it" on:click=move |_| if let Some(turn) = turn.get_untracked() { talk.play(turn) }>
            {says}
        </button>
        {move || turn.get().zip(talk.result(turn.get())).map(|(turn, counts)| {
            question.with_value(|question| {
                let say = question.end(turn, &counts).map(|end| line(&end.say).into_any());
                view! {
                    <div class="result news" role="status">
                        {told(&question.operations[turn.operation], &counts)}
                        <p>{say}</p>
                        {question.rests_on_one_copy(turn).then_some(view! {
                            <p class="quiet">"An ok stands for one copy here. If that server is lost too soon, so is the change."</p>
                        })}
                        {question.copies(turn).map(|copies| view! {
                            <p class="quiet">"Each value has its copies on " {copies} " of the servers. Others stand in for those that cannot be reached."</p>
                        })}
                    </div>
                }
            })
        })}
        {move || turn.get().map(|turn| {
            let others = talk.played.get().into_iter();
            let others = others.filter(|(other, _)| {
                *other != turn && (other.operation, other.follow_up) == (turn.operation, turn.follow_up)
            });
            let before = |(other, counts): (Turn, Counts)| question.with_value(|question| view! {
                <div class="before"><p class="quiet">"Before, " {words_of(other)}</p> {told(&question.operations[other.operation], &counts)}</div>
            });
            others.map(before).collect_view()
        })}
    }
}

/// A choice in words: "answers during a cut, else is fast; conflicts: last writer wins".
pub(super) fn words_of(turn: Turn) -> String {
    let rule = turn.rule.map(|rule| format!("; conflicts: {}", name_of(rule)));
    turn.class.words() + &rule.unwrap_or_default()
}

/// The counts that matter, in the question's words.
pub(super) fn told(operation: &Operation, counts: &Counts) -> impl IntoView + use<> {
    let row = |(count, word): &(Count, String)| {
        let number = counts.of(*count);
        (number > 0).then(|| view! { <li class:wrong=count.is_wrong()><b>{number}</b> " " {word.clone()}</li> })
    };
    let rows = operation.words.iter().filter_map(row).collect_view();
    let longest = (counts.longest > SimDuration(0)).then(|| {
        view! { <li><b>{time_labels::length(counts.longest)}</b> " was the longest that anybody waited"</li> }
    });
    view! { <ul class="counts">{rows} {longest}</ul> }
}

/// What refusing and a wrong answer cost, and from where on one is cheaper.
#[component]
fn Price() -> impl IntoView {
    let (minute, wrong) = (RwSignal::new(Some(1_000.0)), RwSignal::new(Some(1_000.0)));
    let number = |id: &'static str, words: &'static str, value: RwSignal<Option<f64>>| {
        view! {
            <p class="price">
                <label for=id>{words}</label>
                <input
                    id=id
                    type="number"
                    min="0"
                    step="any"
                    inputmode="decimal"
                    prop:value=value.get_untracked()
                    on:input=move |event| value.set(event_target_value(&event).parse().ok().filter(|price| *price >= 0.0))
                />
            </p>
        }
    };
    let says = move || {
        let Some((minute, wrong)) = minute.get().zip(wrong.get()) else {
            return "Both prices are numbers, from 0 up.".to_owned();
        };
        match (minute > 0.0, wrong > 0.0) {
            (_, false) => "A wrong answer costs nothing, so answer always.".to_owned(),
            (false, true) => "Refusing costs nothing, so refuse.".to_owned(),
            (true, true) => {
                let even = minute / wrong;
                let short = |number: f64| if number < 10.0 { format!("{number:.1}") } else { format!("{number:.0}") };
                let wrong = if even < 1.0 {
                    format!("one wrong answer in {} minutes", short(1.0 / even))
                } else {
                    format!("{} wrong answers a minute", short(even))
                };
                format!("Refusing is cheaper if answering would bring more than {wrong}.")
            }
        }
    };
    view! {
        <section class="card asked">
            <h2>"What it costs"</h2>
            {number("price-minute", "A minute in which one side refuses", minute)}
            {number("price-wrong", "One wrong answer", wrong)}
            <p role="status">{says}</p>
        </section>
    }
}
