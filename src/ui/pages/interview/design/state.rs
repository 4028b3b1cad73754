//! The state of an open question, and every change to it.

use std::sync::Arc;

use leptos::prelude::*;
use netsplit_interview::design::{Answered, Design, DesignAttempt, DesignQuestion, Part, RunKey, Slot, USUAL_LOAD};

use super::address::Address;
use super::player::Player;
use super::runner::Runner;
use crate::ui::kit::focus::focus;
use crate::ui::pages::interview::progress::Progress;
use crate::ui::pages::interview::storage;

/// What the main column shows of the run. Without a `requirement`, the outcome is about the first that is missed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum View {
    /// With `then`, the outcome of that requirement follows when the run has played.
    Stage {
        then: Option<usize>,
    },
    Outcome {
        requirement: Option<usize>,
    },
}

/// It holds only handles, so it is `Copy`.
#[derive(Clone, Copy)]
pub(super) struct State {
    pub(super) progress: Progress,
    pub(super) runner: Runner,
    pub(super) player: Player,
    pub(super) saved: RwSignal<DesignAttempt>,
    /// A design from a link or from the model answer, which is shown instead of the saved one until it is changed.
    pub(super) borrowed: RwSignal<Option<Design>>,
    /// The follow-ups answered on a borrowed design, which are saved only if that design is.
    borrowed_history: RwSignal<Vec<Answered>>,
    /// The designs that Undo returns to, the latest last.
    earlier: RwSignal<Vec<Design>>,
    /// The design that an outcome is compared with.
    pub(super) before: RwSignal<Option<Design>>,
    pub(super) part: RwSignal<Part>,
    pub(super) trial: RwSignal<usize>,
    pub(super) load: RwSignal<u32>,
    pub(super) view: RwSignal<View>,
    chosen_slot: RwSignal<Option<Slot>>,
    /// Where the panel is a bottom sheet, whether all of it is in view.
    pub(super) is_raised: RwSignal<bool>,
}

/// The next view reuses the elements of the last one, which would stay scrolled.
fn scroll_to_top() {
    for selector in [".replay-main", ".text-sheet", ".design-panel > div"] {
        document().query_selector(selector).into_iter().flatten().for_each(|element| element.set_scroll_top(0));
    }
}

/// Shows the next view from its top, with the focus on the heading that has this id.
pub(super) fn begin_at(heading: &'static str) {
    request_animation_frame(move || {
        scroll_to_top();
        focus(heading);
    });
}

impl State {
    /// Opens what the address says, or else where the candidate left off.
    pub(super) fn new(progress: Progress, question: Arc<DesignQuestion>) -> Self {
        let state = Self {
            progress,
            saved: RwSignal::new(storage::load_design(&question)),
            runner: Runner::new(question),
            player: Player::new(),
            borrowed: RwSignal::new(None),
            borrowed_history: RwSignal::default(),
            earlier: RwSignal::default(),
            before: RwSignal::new(None),
            part: RwSignal::new(Part::Design),
            trial: RwSignal::new(0),
            load: RwSignal::new(USUAL_LOAD),
            view: RwSignal::new(View::Stage { then: None }),
            chosen_slot: RwSignal::new(None),
            is_raised: RwSignal::new(false),
        };
        state.follow_address();
        let listener = window_event_listener(leptos::ev::popstate, move |_| state.follow_address());
        on_cleanup(move || listener.remove());
        storage::follow_design(&state.question().id, move || {
            state.saved.set(storage::load_design(&state.question()));
            state.write_address(false);
        });
        state
    }

    pub(super) fn question(self) -> Arc<DesignQuestion> {
        self.runner.question.get_value()
    }

    /// Whether the question is a short exercise, which has only a design and a review, rather than a full interview.
    pub(super) fn is_exercise(self) -> bool {
        self.progress.question().is_exercise
    }

    /// The parts that this question has, in order. An exercise has only Design and Review.
    pub(super) fn parts(self) -> Vec<Part> {
        let has = |part: &Part| !self.is_exercise() || matches!(part, Part::Design | Part::Review);
        Part::ALL.into_iter().map(|it| it.1).filter(has).collect()
    }

    /// Tracked.
    pub(super) fn design(self) -> Design {
        self.borrowed.get().unwrap_or_else(|| self.saved.read().design.clone())
    }

    /// The follow-ups that are behind the candidate. Tracked.
    pub(super) fn history(self) -> Vec<Answered> {
        [self.saved.read().history.as_slice(), &self.borrowed_history.read()].concat()
    }

    /// Adds an answered or skipped follow-up to the history, which is saved only if the design is the candidate's own.
    pub(super) fn record(self, answered: Answered) {
        if self.borrowed.read_untracked().is_some() {
            self.borrowed_history.write().push(answered);
        } else {
            self.save(|attempt| attempt.history.push(answered));
        }
    }

    /// Shows a design in place of the saved one, or with `None`, the saved one again.
    fn borrow(self, design: Option<Design>) {
        let design = design.filter(|design| *design != self.saved.read_untracked().design);
        if design != self.borrowed.get_untracked() {
            self.borrowed_history.set(Vec::new());
        }
        self.borrowed.set(design);
    }

    /// The run of a design in the trial and at the load that are on the stage. Tracked.
    pub(super) fn key(self, design: &Design) -> RunKey {
        self.question().key(design, self.trial.get(), self.load.get())
    }

    /// The selected slot, if the trial has it, or else the first that has a choice. Tracked.
    pub(super) fn slot(self) -> Slot {
        let (question, design, trial) = (self.question(), self.design(), self.trial.get());
        let slots: Vec<Slot> = question.applying(&design, trial).map(|at| question.choices[at].slot).collect();
        let chosen = self.chosen_slot.get().filter(|slot| *slot == Slot::Clients || slots.contains(slot));
        chosen.or(slots.first().copied()).unwrap_or(Slot::Clients)
    }

    /// Selects a slot of the request path, and opens the Design part if another is open.
    pub(super) fn select(self, slot: Slot) {
        self.chosen_slot.set(Some(slot));
        if self.part.get_untracked() != Part::Design {
            self.go_to(Part::Design);
        }
    }

    /// Changes what is saved, starting from what is stored now, since another tab may have changed it.
    pub(super) fn save(self, change: impl FnOnce(&mut DesignAttempt)) {
        let question = self.question();
        let mut attempt = storage::load_design(&question);
        change(&mut attempt);
        storage::save_design(&question, &attempt);
        self.saved.set(attempt);
    }

    /// Sets the part, design, trial and load from the URL, and reports anything in it that the question doesn't have.
    fn follow_address(self) {
        let (Address { part, design, trial, load }, unknown) = Address::read(&self.question());
        let (saved, parts) = (self.saved.get_untracked(), self.parts());
        if !unknown.is_empty() {
            self.runner.error.set(Some(format!(
                "this question has no “{}”, so that part of the link is ignored",
                unknown.join("”, “")
            )));
        }
        self.borrow(design);
        self.part.set(part.or(saved.part).filter(|part| parts.contains(part)).unwrap_or(parts[0]));
        self.before.set(None);
        self.trial.set(trial);
        self.load.set(load);
        self.play(None);
        if self.part.get_untracked() == Part::FollowUps {
            self.show_outcome(None);
        }
    }

    /// Writes the part, design, trial and load to the URL, in a new browser history entry if `is_new`.
    fn write_address(self, is_new: bool) {
        untrack(|| {
            let address = Address {
                part: Some(self.part.get()),
                design: Some(self.design()),
                trial: self.trial.get(),
                load: self.load.get(),
            };
            address.write(&self.question(), self.borrowed.read().is_none(), is_new);
        });
    }

    /// Opens a part, in a new entry of the browser's history.
    fn enter(self, part: Part) {
        if self.part.get_untracked() != part {
            self.part.set(part);
            self.write_address(true);
            begin_at("headline");
        }
        self.is_raised.set(false);
        if self.borrowed.read_untracked().is_none() {
            self.save(|attempt| attempt.part = Some(part));
        }
    }

    /// Opens a part. Entering Design plays the run, and Follow-ups shows its outcome.
    pub(super) fn go_to(self, part: Part) {
        let is_on_stage = self.part.get_untracked() == Part::Design;
        self.enter(part);
        match part {
            Part::Design if !is_on_stage => self.play(None),
            Part::FollowUps => self.show_outcome(None),
            _ => {}
        }
    }

    /// Plays the design on the stage, from the start.
    pub(super) fn play(self, then: Option<usize>) {
        self.view.set(View::Stage { then });
        self.player.restart();
        self.write_address(false);
    }

    /// Skips to the end of the run and shows its outcome, judged by `requirement` if one is given.
    pub(super) fn show_outcome(self, requirement: Option<usize>) {
        self.view.set(View::Outcome { requirement });
        self.player.seek(1.0);
        request_animation_frame(scroll_to_top);
    }

    /// Selects a trial, and plays the design in it from the start.
    pub(super) fn set_trial(self, trial: usize) {
        self.trial.set(trial);
        self.play(None);
    }

    /// Plays the run by which a requirement is judged, and then its outcome.
    pub(super) fn test(self, requirement: usize) {
        self.trial.set(self.question().requirements[requirement].trial);
        self.load.set(USUAL_LOAD);
        self.play(Some(requirement));
    }

    /// Puts a design on the stage without saving it, and tests it for a `requirement` if one is given.
    pub(super) fn try_out(self, design: Design, requirement: Option<usize>) {
        self.enter(Part::Design);
        self.borrow(Some(design));
        self.before.set(None);
        match requirement {
            Some(requirement) => self.test(requirement),
            None => self.set_trial(0),
        }
    }

    /// Replaces a design from a link or the model answer with the candidate's saved one, and plays it.
    pub(super) fn return_to_own_design(self) {
        self.borrow(None);
        self.before.set(None);
        self.play(None);
    }

    /// Saves a design as the candidate's own, to be compared with the one that was shown.
    pub(super) fn adopt(self, design: Design) {
        let (shown, own, part) =
            (untrack(|| self.design()), self.saved.get_untracked().design, self.part.get_untracked());
        self.before.set(Some(shown));
        self.earlier.write().extend((own != design).then_some(own));
        let answered = self.borrowed_history.get_untracked();
        self.borrow(None);
        self.save(|attempt| {
            (attempt.design, attempt.part) = (design, Some(part));
            attempt.history.extend(answered);
        });
    }

    /// Sets one choice of the shown design, saves the result as the candidate's own, and plays it.
    pub(super) fn choose(self, choice: usize, option: u8) {
        self.adopt(untrack(|| self.design()).with(choice, option));
        self.play(None);
    }

    /// Tracked.
    pub(super) fn can_undo(self) -> bool {
        !self.earlier.read().is_empty() && self.borrowed.read().is_none()
    }

    /// Restores and plays the candidate's previous design, if a change can be undone.
    pub(super) fn undo(self) {
        if untrack(|| self.can_undo())
            && let Some(design) = self.earlier.try_update(Vec::pop).flatten()
        {
            self.before.set(Some(untrack(|| self.design())));
            self.save(|attempt| attempt.design = design);
            self.play(None);
        }
    }

    /// Deletes the design, the follow-ups and the grades, but nothing that the candidate has written.
    pub(super) fn start_again(self) {
        storage::clear_attempt(&self.progress.question());
        self.progress.reload();
        self.saved.set(DesignAttempt::new(&self.question()));
        self.earlier.set(Vec::new());
        self.trial.set(0);
        self.return_to_own_design();
        self.go_to(self.parts()[0]);
    }
}
