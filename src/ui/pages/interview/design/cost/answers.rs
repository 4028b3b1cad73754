//! The panel of the cost round: the fields for the candidate's figures, their decision, and the verdicts.

use leptos::prelude::*;
use netsplit_cost::Unit;
use netsplit_interview::design::Part;
use netsplit_interview::design::cost::{CostAnswers, CostMark, CostProblem, Estimates, Revision, Side};

use super::{use_answers, use_problem};
use crate::ui::kit::storage::StoredText;
use crate::ui::pages::cost::field::FigureField;
use crate::ui::pages::interview::design::notes;
use crate::ui::pages::interview::design::panel::titled;
use crate::ui::pages::interview::design::pieces::{main_button, radio, tick};
use crate::ui::pages::interview::design::state::{State, begin_at};
use crate::ui::pages::interview::storage;

/// The amounts that can be typed, in dollars.
const LIMITS: (f64, f64) = (0.0, 1e13);

/// What the candidate has entered, but not yet given as their answer.
#[derive(Clone, Copy)]
struct Entries {
    /// By side.
    totals: [StoredText; 2],
    break_even: StoredText,
    new_total: StoredText,
    recommended: RwSignal<Option<Side>>,
}

/// Tracked.
fn amount_in(text: StoredText) -> Option<f64> {
    Unit::Dollars.read_within(&text.get(), LIMITS).ok()
}

impl Entries {
    fn new(id: &str) -> Self {
        Self {
            totals: Side::BOTH.map(|side| storage::cost_estimate(id, side.word())),
            break_even: storage::cost_estimate(id, "break-even"),
            new_total: storage::cost_estimate(id, "new-total"),
            recommended: RwSignal::new(None),
        }
    }

    /// The first answer, or what it still lacks. Tracked.
    fn estimates(self) -> Result<Estimates, &'static str> {
        let [own, other] = self.totals.map(|it| amount_in(it).ok_or("Enter both costs"));
        Ok(Estimates {
            totals: [own?, other?],
            break_even: amount_in(self.break_even).ok_or("Enter the break-even")?,
            recommended: self.recommended.get().ok_or("Recommend one")?,
        })
    }

    /// The second answer, or what it still lacks. Tracked.
    fn revision(self) -> Result<Revision, &'static str> {
        Ok(Revision {
            total: amount_in(self.new_total).ok_or("Enter the new cost")?,
            recommended: self.recommended.get().ok_or("Keep it or switch")?,
        })
    }

    /// The two sides to choose from, with their labels.
    fn decision(self, name: &'static str, options: [(Side, &str); 2]) -> AnyView {
        let option = |(side, label): (Side, &str)| {
            let is_on = Signal::derive(move || self.recommended.get() == Some(side));
            let pick = move || self.recommended.set(Some(side));
            radio("recommended".to_owned(), side.word().to_owned(), label.to_owned(), String::new(), is_on, pick)
        };
        view! { <fieldset class="radios"><legend>{name}</legend> {options.map(option)}</fieldset> }.into_any()
    }
}

fn field(id: &str, label: String, stored: StoredText) -> AnyView {
    let on_typed = Callback::new(move |typed: String| {
        let amount = Unit::Dollars.read_within(&typed, LIMITS);
        stored.set(amount.as_ref().map_or(String::new(), |it| Unit::Dollars.write(*it)));
        amount.map(|_| ())
    });
    let text = Signal::derive(move || stored.get());
    view! { <FigureField id=format!("cost-{id}") text on_typed placeholder="$">{label}</FigureField> }.into_any()
}

fn marks(marks: Vec<CostMark>) -> AnyView {
    let mark = |it: CostMark| {
        view! { <p class="cost-verdict">{tick(it.is_right)} <span>{it.label}</span> " " <b>{it.said}</b> " " <small>{it.note}</small></p> }
    };
    marks.into_iter().map(mark).collect_view().into_any()
}

fn first_question(problem: &CostProblem, entries: Entries) -> AnyView {
    let total = |side: Side| field(side.word(), format!("{}, per year", side.meaning()), entries.totals[side as usize]);
    view! {
        <section class="cost-answers">
            <blockquote>"“" {problem.opening()} "”"</blockquote>
            {Side::BOTH.map(total)}
            {field("break-even", "Break-even".to_owned(), entries.break_even)}
            <small>{format!("That is the cost per {} at which the two designs cost the same.", problem.round.harm)}</small>
            {entries.decision("You recommend", Side::BOTH.map(|side| (side, side.meaning())))}
        </section>
    }
    .into_any()
}

/// The verdicts on the first answer, and then the change of fact, with its fields or its verdicts.
fn second_question(
    problem: &CostProblem,
    estimates: Estimates,
    revision: Option<Revision>,
    entries: Entries,
) -> AnyView {
    let ([before, figure, after], winner) = (problem.news(), problem.card.before.winner());
    let answer = match revision {
        Some(revision) => marks(problem.revision_marks(revision)),
        None => view! {
            {field("new-total", format!("{} now, per year", problem.card.affected.meaning()), entries.new_total)}
            {entries.decision("Your decision", [(winner, "Keep it"), (winner.other(), "Switch")])}
        }
        .into_any(),
    };
    view! {
        <section class="cost-answers">{marks(problem.estimate_marks(estimates))}</section>
        <section class="cost-answers is-change">
            <h2>"Now one fact changes"</h2>
            <blockquote>"“" {before} <b>{figure}</b> {after} "”"</blockquote>
            {answer}
        </section>
    }
    .into_any()
}

fn next_button(state: State, answers: Memo<CostAnswers>, entries: Entries) -> AnyView {
    let lacks = Memo::new(move |_| match answers.get() {
        CostAnswers { estimates: None, .. } => entries.estimates().err(),
        CostAnswers { revision: None, .. } => entries.revision().err(),
        _ => None,
    });
    let label = Signal::derive(move || match answers.get().revision {
        Some(_) => "Next: Review".to_owned(),
        None => lacks.get().unwrap_or("Answer").to_owned(),
    });
    let go_on = move || {
        match untrack(|| (answers.get(), entries.estimates(), entries.revision())) {
            (CostAnswers { estimates: None, .. }, Ok(estimates), _) => state.save(|it| it.estimate(estimates)),
            (CostAnswers { revision: None, .. }, _, Ok(revision)) => state.save(|it| it.revise(revision)),
            _ => return state.go_to(Part::Review),
        }
        entries.recommended.set(None);
        state.is_raised.set(false);
        begin_at("headline");
    };
    main_button(label, Signal::derive(move || lacks.get().is_none()), go_on)
}

pub(in crate::ui::pages::interview::design) fn panel(state: State, clock: Signal<String>) -> AnyView {
    let (problem, answers, shows_notes) = (use_problem(state), use_answers(state), RwSignal::new(false));
    let entries = Entries::new(&state.question().id);
    let body = move || {
        let (problem, answers, shows_notes) = (problem.get(), answers.get(), shows_notes.get());
        untrack(|| match (problem, answers.estimates) {
            _ if shows_notes => notes::fields(state),
            (Some(problem), Some(estimates)) => second_question(&problem, estimates, answers.revision, entries),
            (Some(problem), None) => first_question(&problem, entries),
            (None, _) => ().into_any(),
        })
    };
    view! {
        <div tabindex="0" role="group" aria-label="Your answers">
            <section class="round-title">
                {titled("Defend it to the VP".to_owned(), clock)}
                <small>"An estimate counts if it’s within a factor of two."</small>
            </section>
            {body}
        </div>
        <footer>
            {notes::buttons(state, shows_notes, "More")}
            <span id="next">{next_button(state, answers, entries)}</span>
        </footer>
    }
    .into_any()
}
