//! The answers that the candidate is putting together in the open round, and the step from one round to the next.

use leptos::prelude::*;
use netsplit_interview::design::board::Piece;
use netsplit_interview::design::{Answer, Design, Draft, Part};
use netsplit_load::application::Harm;

use crate::ui::pages::interview::design::state::{State, View, begin_at};

/// The three questions of a round.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Step {
    Outcome,
    Cause,
    Repair,
}

/// What selecting something on the board means.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Pointing {
    Cause,
    /// The cause is a missing part, and the palette is open.
    MissingPart,
    /// It is to be changed.
    Change,
}

/// It holds only handles, so it is `Copy`.
#[derive(Clone, Copy)]
pub(in crate::ui::pages::interview::design) struct Form {
    pub(in crate::ui::pages::interview::design) state: State,
    /// `Some(None)` is "The design holds".
    pub(super) harm: RwSignal<Option<Option<Harm>>>,
    pub(super) cause: RwSignal<Option<usize>>,
    pub(super) repair: RwSignal<Draft>,
    /// The choice whose options the third question lists.
    pub(super) changing: RwSignal<Option<usize>>,
    pub(super) pointing: RwSignal<Pointing>,
    /// The question that a bottom sheet shows.
    pub(super) step: RwSignal<Step>,
    pub(super) shows_hint: RwSignal<bool>,
}

impl Form {
    /// A form that is cleared for each round. It also begins the next round whenever none is open.
    pub(in crate::ui::pages::interview::design) fn new(state: State) -> Self {
        let form = Self {
            state,
            harm: RwSignal::new(None),
            cause: RwSignal::new(None),
            repair: RwSignal::new(state.saved.read_untracked().draft.clone()),
            changing: RwSignal::new(None),
            pointing: RwSignal::new(Pointing::Cause),
            step: RwSignal::new(Step::Outcome),
            shows_hint: RwSignal::new(false),
        };
        let identity = Memo::new(move |_| {
            let saved = state.saved.read();
            (saved.seed, saved.rounds.len(), saved.open_round().is_some())
        });
        Effect::new(move |_| {
            // Only reading a memo makes it follow its sources.
            let _ = identity.get();
            untrack(|| form.clear());
        });
        Effect::new(move |_| form.advance());
        form
    }

    fn clear(self) {
        self.harm.set(None);
        self.cause.set(None);
        self.step.set(Step::Outcome);
        self.pointing.set(Pointing::Cause);
        self.shows_hint.set(false);
        self.take_back();
    }

    /// Takes back every change of the repair.
    pub(super) fn take_back(self) {
        self.changing.set(self.cause.get_untracked());
        if let Some(round) = self.state.round.get_untracked() {
            self.repair.set(self.state.question().draft_of(&round.design));
        }
    }

    /// Begins the next round, or ends the attempt, once the runs that decide that are there. Tracked.
    fn advance(self) {
        let (state, mut saved) = (self.state, self.state.saved.get());
        let is_due = state.part.get() == Part::Faults && saved.open_round().is_none() && !saved.are_faults_over();
        if !is_due || saved.submitted.is_none() {
            return;
        }
        let next = state.with_runs(|question, runs| {
            if let Some(last) = saved.rounds.last() {
                saved.told.extend(question.told_in(last, false, runs)?);
            }
            let next = question.next_round(&saved, runs)?;
            for round in saved.rounds.iter().filter(|_| next.is_none()) {
                saved.told.extend(question.told_in(round, true, runs)?);
            }
            Ok(next)
        });
        let Some(next) = next else { return };
        let is_over = next.is_none();
        state.save(|attempt| {
            if attempt.rounds == saved.rounds {
                attempt.told.append(&mut saved.told);
                match next {
                    Some(round) => attempt.begin(round),
                    None => attempt.end_faults(&state.question()),
                }
            }
        });
        if is_over { state.go_to(Part::Cost) } else { begin_at("headline") }
    }

    /// Whether the first answer is in, so that only a repair is asked for. Tracked.
    pub(super) fn is_retry(self) -> bool {
        self.state.round.read().as_ref().is_some_and(|it| it.answer.is_some())
    }

    /// Whether the repair differs from the round's design. Tracked.
    pub(super) fn is_changed(self) -> bool {
        let (question, repair) = (self.state.question(), self.repair.read());
        self.state.round.read().as_ref().is_some_and(|round| {
            let differs = |at: usize| repair.options.get(at).is_some_and(|it| *it != Some(round.design.0[at]));
            (0..question.choices.len()).any(|at| question.is_open(&round.design, at) && differs(at))
        })
    }

    /// The repaired design, if something is changed and nothing is unset. Tracked.
    pub(super) fn repaired(self) -> Result<Design, ()> {
        self.state.question().complete(&self.repair.read()).ok().filter(|_| self.is_changed()).ok_or(())
    }

    pub(super) fn predict(self, harm: Option<Harm>) {
        self.harm.set(Some(harm));
        if harm.is_none() {
            self.pointing.update(|it| *it = if *it == Pointing::Change { Pointing::Cause } else { *it });
            self.take_back();
        }
    }

    pub(super) fn blame(self, choice: usize) {
        self.cause.set(Some(choice));
        self.pointing.set(Pointing::Cause);
        self.take_back();
        if self.harm.get_untracked().is_some() {
            self.step.set(Step::Cause);
        }
    }

    pub(super) fn point_at(self, choice: usize) {
        if self.pointing.get_untracked() == Pointing::Change {
            self.changing.set(Some(choice))
        } else {
            self.blame(choice)
        }
    }

    /// Blames a part for being missing, or adds it to the repair or removes it.
    pub(super) fn place(self, piece: Piece) {
        let Piece::Option(choice, _) = piece else { return };
        if self.pointing.get_untracked() == Pointing::MissingPart {
            self.blame(choice);
        }
        // Whoever adds a part before naming a cause blames its absence.
        self.cause.update(|it| *it = it.or(Some(choice)));
        if self.harm.get_untracked() != Some(None) || untrack(|| self.is_retry()) {
            self.changing.set(Some(choice));
            self.repair.update(|draft| self.state.question().toggle(draft, piece));
        }
    }

    /// Whether every question that applies has its answer. Tracked.
    pub(super) fn is_complete(self) -> bool {
        match self.harm.get() {
            _ if self.is_retry() => self.repaired().is_ok(),
            Some(harm) => self.cause.get().is_some() && (harm.is_none() || self.repaired().is_ok()),
            None => false,
        }
    }

    /// Saves the answers before anything is shown, and plays the run.
    pub(super) fn submit(self) {
        let (harm, cause, repair) = untrack(|| (self.harm.get().flatten(), self.cause.get(), self.repaired().ok()));
        self.state.save_round(|round| match round.answer {
            Some(_) => round.retries.extend(repair),
            None => round.answer = cause.map(|cause| Answer { harm, cause, repair: repair.filter(|_| harm.is_some()) }),
        });
        self.shows_hint.set(false);
        self.state.is_raised.set(false);
        self.state.show(View::Stage { goes_on: true });
        begin_at("headline");
    }

    /// Opens or closes the palette, to blame a part for being missing.
    pub(super) fn toggle_palette(self) {
        self.cause.set(None);
        self.take_back();
        self.pointing
            .update(|it| *it = if *it == Pointing::MissingPart { Pointing::Cause } else { Pointing::MissingPart });
    }

    /// Returns to the board for another repair, which begins with the last one if that is worth `amending`.
    pub(super) fn retry(self, amending: bool) {
        self.cause.set(None);
        self.take_back();
        if let Some(last) =
            self.state.round.read_untracked().as_ref().and_then(|it| it.last_repair()).filter(|_| amending)
        {
            self.repair.set(self.state.question().draft_of(last));
        }
        self.pointing.set(Pointing::Change);
        self.step.set(Step::Repair);
        self.state.show(View::Board);
        begin_at("headline");
    }
}
