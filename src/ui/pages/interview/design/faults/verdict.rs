//! The panel after a run: whether the prediction and the repair were right, and the way on.

use leptos::prelude::*;
use netsplit_interview::design::{Repair, RoundReport};

use super::form::Form;
use crate::ui::pages::interview::design::pieces::{button, main_button, marked};
use crate::ui::pages::interview::design::review::{contrast, lesson_link};
use crate::ui::pages::interview::design::state::{State, View};

/// What the runs say about the open round.
#[derive(Clone, PartialEq)]
struct Judged {
    report: RoundReport,
    /// The verdict on the latest repair, with its sentence.
    repair: Option<(Repair, String)>,
}

/// It is simulated while the run plays, but `None` until that is over.
fn use_judged(state: State) -> Memo<Option<Judged>> {
    Memo::new(move |_| {
        let round = state.round.get()?;
        let judged = state.with_runs(|question, runs| {
            let report = question.report(&round, runs)?;
            let repair = question.last_repair_verdict(&round, runs)?.zip(round.last_repair());
            let repair =
                repair.map(|(it, design)| Ok((it, question.repair_sentence(&round, design, it, runs)?))).transpose()?;
            Ok(report.map(|report| Judged { report, repair }))
        });
        judged?.filter(|_| state.view.get() != View::Stage { goes_on: true })
    })
}

pub(super) fn sections(form: Form) -> AnyView {
    let (state, judged) = (form.state, use_judged(form.state));
    let content = move || {
        let (Some(Judged { report, repair }), Some(round)) = (judged.get(), state.round.get()) else {
            return view! { <p class="quiet">"Your answer is in. Watch what happens."</p> }.into_any();
        };
        let is_retried = !round.retries.is_empty() || round.shown_repair.is_some();
        let why = report.contrast.filter(|_| !is_retried).map(|it| (it.other.clone(), contrast(state, &round, it)));
        let repair_view = report.repair.map(|_| match repair.zip(round.last_repair()) {
            Some(((verdict, sentence), design)) => {
                let label = state.question().changes_label(&round.design, design);
                let is_said = sentence == report.evidence || why.as_ref().is_some_and(|it| it.0.as_ref() == Some(design));
                let heading = if round.shown_repair.is_some() { "A repair that works" } else { "Your repair" };
                view! { <h2>{heading}</h2> {marked(verdict.works(), label, if is_said { String::new() } else { sentence }, false)} }.into_any()
            }
            None => view! { <h2>"It needs a repair"</h2> }.into_any(),
        });
        let said = report.prediction;
        // A remark without a run of its own is about the prediction, so it comes before the repair.
        let (remark, evidence) = match why {
            Some((None, remark)) => (Some(remark), None),
            other => (None, other.map(|it| it.1)),
        };
        view! {
            <h2>"You said"</h2> {marked(said.is_right, said.text, said.detail, said.is_detail_wrong)}
            <h2>"It did"</h2> <p>{report.result} <small>{report.interim_evidence.map_or(report.evidence, str::to_owned)}</small></p>
            {remark} {repair_view} {evidence} {lesson_link(state, report.requirement).map(|it| view! { <p class="to-lesson">{it}</p> })}
        }
        .into_any()
    };
    view! { <section class="round-verdict" role="status">{content}</section> }.into_any()
}

pub(super) fn buttons(form: Form) -> AnyView {
    let (state, judged, wants_repair) = (form.state, use_judged(form.state), RwSignal::new(false));
    Effect::new(move |_| {
        let Some(round) = state.round.get().filter(|_| wants_repair.get()) else { return };
        if let Some(repair) = state.with_runs(|question, runs| question.repair_to_show(&round, runs)) {
            wants_repair.set(false);
            state.save_round(|round| round.shown_repair = repair);
        }
    });
    let close = move |repaired: Option<usize>| {
        state.save_round(|round| (round.is_closed, round.repaired) = (true, repaired));
        state.show(View::Board);
    };
    let main = |label: &str, is_ready: bool, act: Box<dyn Fn()>| {
        view! { <span id="next">{main_button(label.to_owned().into(), is_ready.into(), act)}</span> }.into_any()
    };
    let buttons = move || {
        match judged.get().filter(|_| !wants_repair.get()) {
        None if state.view.get() == (View::Stage { goes_on: true }) => {
            main("Skip to the outcome", true, Box::new(move || state.show(View::Outcome)))
        }
        None => main("One moment …", false, Box::new(|| ())),
        Some(Judged { report: RoundReport { repair: None, .. }, .. }) => {
            main("Next", true, Box::new(move || close(None)))
        }
        Some(Judged { repair: Some((Repair::Works(met), _)), .. }) => {
            main("Next", true, Box::new(move || close(Some(met))))
        }
        Some(Judged { repair, .. }) => view! {
            {button("Show a repair", "go quiet show-repair", move || wants_repair.set(true))}
            {main("Try a repair", true, Box::new(move || form.retry(repair.as_ref().is_some_and(|it| !matches!(it.0, Repair::Fails(_))))))}
        }
        .into_any(),
    }
    };
    buttons.into_any()
}
