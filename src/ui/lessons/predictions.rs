//! The learner's prediction beside what happened. It stays visible after the run that decides it.

use leptos::prelude::*;
use netsplit_session::lesson::{Choice, Deciding, Lesson, Mark, Question, StepKind};
use netsplit_session::session::walk;
use netsplit_sim::base::{ClientId, Endpoint};
use netsplit_view::decisive::{About, decisive};
use netsplit_view::lessons::guess::{Guess, Progress, guesses};
use netsplit_view::stage::SeenBy;

use super::prose::line;
use super::questions::{without_yes, words};
use super::state::{Course, Phase, use_course};
use crate::ui::lab::Selected;

/// The last prediction before a step, and the step whose run decides it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Asked {
    step: usize,
    decided_by: usize,
}

fn asked_before(lesson: &Lesson, here: usize) -> Option<Asked> {
    let is_question = |step: &usize| matches!(lesson.steps[*step].kind, StepKind::Predict(_));
    let step = (0..here).rev().find(is_question)?;
    let decides = |at: &usize| lesson.steps[*at].kind.word().decides();
    let decided_by = (step + 1..lesson.steps.len()).find(decides)?;
    // Show a question until it is decided, and where the learner then looks closer at that run.
    let looks_closer = here == decided_by + 1 && matches!(lesson.steps[here].kind, StepKind::Observe { .. });
    (here <= decided_by || looks_closer).then_some(Asked { step, decided_by })
}

impl Course {
    /// Whether the run that decides a question was watched to its end.
    fn is_decided(self, asked: Asked) -> bool {
        if self.here.get() != asked.decided_by {
            return self.here.get() > asked.decided_by;
        }
        let watched = |side: usize| self.watched.read().contains_key(&(asked.decided_by, side));
        match self.with_step(asked.decided_by, |step| step.kind.word()) {
            netsplit_session::lesson::StepWord::Vary => watched(0),
            netsplit_session::lesson::StepWord::Twin => watched(1),
            _ => self.phase.get() == Phase::Done,
        }
    }

    /// Whether the learner has made a prediction that a run of this step decides, and has not watched that run.
    pub(super) fn owes_verdict(self) -> bool {
        let (lesson, here) = (self.lesson(), self.here.get());
        let asked = asked_before(&lesson, here).filter(|asked| asked.decided_by == here);
        asked.is_some_and(|asked| self.answer(asked.step).flatten().is_some() && !self.is_decided(asked))
    }

    /// What the learner says that people will be told, from the question until the run that decides it is left.
    pub(super) fn guesses(self) -> Vec<Guess> {
        let (lesson, here) = (self.lesson(), self.here.get());
        if let StepKind::Predict(question) = &lesson.steps[here].kind {
            return guesses(question, self.answer(here).flatten(), Progress::Asked);
        }
        // Of several runs, only one is the question's.
        let is_its_run = |asked: &Asked| asked.decided_by == here && self.shown.get().is_none_or(|option| option == 0);
        let Some(asked) = asked_before(&lesson, here).filter(is_its_run) else { return Vec::new() };
        let StepKind::Predict(question) = &lesson.steps[asked.step].kind else { return Vec::new() };
        let progress = match self.is_decided(asked) {
            _ if self.lab.twin.read().is_some() => None,
            true => self.borne_out.read().get(&asked.step).copied().flatten().map(Progress::Decided),
            false => Some(Progress::Running),
        };
        progress.map_or_else(Vec::new, |progress| guesses(question, self.answer(asked.step).flatten(), progress))
    }

    /// Determines which answer the deciding run has confirmed. If the learner has changed more than was asked, it may differ from
    /// the lesson's.
    pub(super) fn bear_out(self) {
        let (lesson, here) = (self.lesson(), self.here.get_untracked());
        let Some(asked) = asked_before(&lesson, here).filter(|asked| asked.decided_by == here) else { return };
        let StepKind::Predict(question) = &lesson.steps[asked.step].kind else { return };
        if self.shown.get_untracked().is_some_and(|option| option != 0) {
            return;
        }
        let seen = self.keep.with_value(|keep| {
            let end = keep.end.as_ref()?;
            let (run, since) =
                end.sides.last().map_or_else(|| (&end.trunk, end.since()), |side| (&side.session, side.since));
            question.choices.iter().position(|choice| walk::is_so(&choice.shows, run, &since))
        });
        self.borne_out.update(|all| {
            all.insert(asked.step, seen);
        });
    }

    /// Called when the run that decides a prediction is over. It may have been shown from one party's perspective: now show
    /// everything, and highlight the deciding moment.
    pub(super) fn reveal(self) {
        let (lesson, here) = (self.lesson(), self.here.get_untracked());
        let Some(asked) = asked_before(&lesson, here).filter(|asked| asked.decided_by == here) else { return };
        self.lab.see_as(SeenBy::Observer);
        self.show_outcome(lesson.steps[asked.step].view.see_as);
    }

    /// Highlights the outcome that decided: that of the client that the question was about, else the last one.
    fn show_outcome(self, asked_about: Option<Endpoint>) {
        let frame = self.lab.frame.get_untracked();
        let of_question = |client: &ClientId| asked_about.is_none_or(|end| end.client().is_none_or(|it| it == *client));
        let found = self.keep.with_value(|keep| {
            let end = keep.end.as_ref()?;
            let ended = |client| walk::deciding(Deciding::Ended(client), end.shown(), &end.since());
            let clients = frame.clients.iter().map(|client| client.id).filter(of_question);
            let (record, client) = clients.filter_map(|client| Some((ended(client)?, client))).max()?;
            Some((decisive(end.shown().cluster(), record)?, client))
        });
        let Some((moment, client)) = found else { return };
        // What is selected takes the place of the readings.
        if let About::Operation(operation) = moment.about
            && self.with_step(self.here.get_untracked(), |step| step.view.readings.is_empty())
        {
            self.lab.selected.set(Some(Selected::Operation(operation)));
        }
        self.lab.guided.marked.set(vec![Mark::End(client.into())]);
        self.lit.set(Some(format!("At {}: {}.", crate::ui::time_labels::seconds(moment.at), moment.words)));
    }
}

#[component]
pub(super) fn Recall() -> impl IntoView {
    let course = use_course();
    let lesson = course.lesson();
    let here = course.here.get_untracked();
    let asked = asked_before(&lesson, here)?;
    let StepKind::Predict(question) = lesson.steps[asked.step].kind.clone() else { return None };
    let is_decided = Memo::new(move |_| course.is_decided(asked));
    let question = StoredValue::new(question);
    let is_news = here == asked.decided_by;
    Some(move || {
        let answer = course.answer(asked.step).flatten();
        // After opening a link, the learner has not watched the run: assume the lesson's own.
        let seen = course.borne_out.read().get(&asked.step).copied();
        let is_decided = is_decided.get();
        // Of several runs, only the first is the question's.
        if is_news && course.shown.get().is_some_and(|option| option != 0) {
            return ().into_any();
        }
        question.with_value(|question| {
            let seen = seen.unwrap_or_else(|| question.choices.iter().position(|choice| choice.is_right));
            card(question, answer, is_decided.then_some(seen), is_news).into_any()
        })
    })
}

/// What the learner predicted, and once the run is over, the answer that it has confirmed, if any.
fn card(
    question: &Question,
    answer: Option<usize>,
    decided: Option<Option<usize>>,
    is_news: bool,
) -> impl IntoView + use<> {
    let chosen = answer.and_then(|at| question.choices.get(at));
    let said = chosen.map_or("You made no prediction.".to_owned(), |choice| format!("You said: {}", words(choice)));
    let Some(seen) = decided else {
        if chosen.is_none() {
            return ().into_any();
        }
        return view! { <section class="card recall" aria-label="Your prediction"><p><strong>{said}</strong></p></section> }.into_any();
    };
    let verdict = verdict(question, chosen, seen.and_then(|at| question.choices.get(at)));
    if is_news {
        view! { <section class="card recall news" aria-label="Your prediction" role="status"><p><strong>{said}</strong></p>{verdict}</section> }
            .into_any()
    } else {
        view! { <details class="card recall"><summary><strong>{said}</strong></summary>{verdict}</details> }.into_any()
    }
}

/// What happened, compared with the prediction.
fn verdict(question: &Question, chosen: Option<&Choice>, seen: Option<&Choice>) -> AnyView {
    let right = question.choices.iter().find(|choice| choice.is_right);
    let because = |choice: Option<&Choice>| choice.map(|choice| line(&without_yes(&choice.why)).into_any());
    if !seen.is_some_and(|seen| seen.is_right) {
        // The lesson's explanations are about its own run.
        let here = seen
            .map_or("None of these happened in your run.".to_owned(), |seen| format!("In your run: {}", words(seen)));
        return view! {
            <p>{here}</p>
            <p>"In the lesson's run: " <strong>{right.map(words)}</strong> " " {because(right)}</p>
        }
        .into_any();
    }
    match chosen {
        Some(chosen) if chosen.is_right => view! {
            <p><span class="promised">"That is what happened. "</span>{because(Some(chosen))}</p>
        }
        .into_any(),
        // A wrong answer has a reason of its own, which is not about what happened.
        Some(chosen) => view! {
            <p>"What happened: " <strong>{right.map(words)}</strong></p>
            <p>"Why not what you said: " {because(Some(chosen))}</p>
        }
        .into_any(),
        None => view! { <p>"What happened: " <strong>{right.map(words)}</strong> " " {because(right)}</p> }.into_any(),
    }
}
