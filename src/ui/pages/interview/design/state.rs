//! The state of an open question, and the ways to move through it.

use std::sync::Arc;

use leptos::prelude::*;
use netsplit_interview::design::{Design, DesignAttempt, DesignQuestion, Part, Pending, Round, Runs, USUAL_LOAD};

use super::address::Address;
use super::player::Player;
use super::runner::Runner;
use crate::ui::kit::focus::focus;
use crate::ui::pages::interview::progress::Progress;
use crate::ui::pages::interview::storage;

/// What the main column shows of a round or a replay.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum View {
    Board,
    /// The run as it plays. If it `goes_on`, the outcome follows.
    Stage {
        goes_on: bool,
    },
    Outcome,
    /// Every requirement, with its verdict.
    Requirements,
}

/// What the main column shows of the review.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Section {
    Rounds,
    Estimates,
    Costs,
    Rubric,
}

/// A run to show.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Shown {
    pub(super) design: Design,
    /// The design that its outcome is compared with.
    pub(super) before: Option<Design>,
    pub(super) trial: usize,
    pub(super) load: u32,
    /// What its outcome is about. Without one, the first requirement that is missed.
    pub(super) requirement: Option<usize>,
}

impl Shown {
    pub(super) fn new(design: Design, trial: usize) -> Self {
        Self { design, before: None, trial, load: USUAL_LOAD, requirement: None }
    }

    /// The run by which a requirement is judged.
    pub(super) fn test(question: &DesignQuestion, design: Design, requirement: usize) -> Self {
        Self { requirement: Some(requirement), ..Self::new(design, question.requirements[requirement].trial) }
    }
}

/// It holds only handles, so it is `Copy`.
#[derive(Clone, Copy)]
pub(super) struct State {
    pub(super) progress: Progress,
    pub(super) runner: Runner,
    pub(super) player: Player,
    pub(super) saved: RwSignal<DesignAttempt>,
    /// They are saved with the next change, since saving by itself would disturb other tabs.
    pub(super) unsaved_minutes: RwSignal<u32>,
    pub(super) round: Memo<Option<Round>>,
    /// During a replay, the part that the candidate returns to.
    pub(super) part: RwSignal<Part>,
    /// A run from a link, the review, the model answer or a preview, which is shown in place of the part.
    pub(super) replay: RwSignal<Option<Shown>>,
    pub(super) view: RwSignal<View>,
    pub(super) section: RwSignal<Section>,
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

/// The attempt with a seed of its own, so that neither its options' order nor a colleague's changes can be learnt by heart.
fn seeded(attempt: DesignAttempt) -> DesignAttempt {
    let seed = if attempt.seed == 0 { (js_sys::Date::now() as u64 as u32).max(1) } else { attempt.seed };
    DesignAttempt { seed, ..attempt }
}

impl State {
    /// Opens what the address says, or else where the candidate left off.
    pub(super) fn new(progress: Progress, question: Arc<DesignQuestion>) -> Self {
        let saved = RwSignal::new(seeded(storage::load_design(&question)));
        let state = Self {
            progress,
            saved,
            unsaved_minutes: RwSignal::new(0),
            round: Memo::new(move |_| saved.read().open_round().cloned()),
            runner: Runner::new(question),
            player: Player::new(),
            part: RwSignal::new(Part::Design),
            replay: RwSignal::new(None),
            view: RwSignal::new(View::Board),
            section: RwSignal::new(Section::Rounds),
            is_raised: RwSignal::new(false),
        };
        state.follow_address();
        let listener = window_event_listener(leptos::ev::popstate, move |_| state.follow_address());
        on_cleanup(move || listener.remove());
        storage::follow_design(&state.question().id, move || {
            state.saved.set(state.stored());
            if state.replay.read_untracked().is_none() {
                state.show_part(state.part.get_untracked());
            }
        });
        state
    }

    pub(super) fn question(self) -> Arc<DesignQuestion> {
        self.runner.question.get_value()
    }

    /// What follows from some runs, or `None` while one of them is being simulated. Tracked.
    pub(super) fn with_runs<T>(
        self,
        derive: impl FnOnce(&DesignQuestion, Runs<'_>) -> Result<T, Pending>,
    ) -> Option<T> {
        derive(&self.question(), &|key| self.runner.get(key)).ok()
    }

    /// Whether the question is a warm-up, which has no requirements to ask about, and ends with its review.
    pub(super) fn is_exercise(self) -> bool {
        self.progress.question().is_exercise
    }

    /// The parts that this question has, in order.
    pub(super) fn parts(self) -> Vec<Part> {
        let has = |part: &Part| match part {
            Part::Design | Part::Faults | Part::Review => true,
            Part::Cost => self.question().cost_round.is_some(),
            Part::Requirements | Part::Answer | Part::TakeAway => !self.is_exercise(),
        };
        Part::ALL.into_iter().map(|it| it.1).filter(has).collect()
    }

    /// Whether the replay is of a run that the cost round measures. Those have no requirement, and so no outcome. Tracked.
    pub(super) fn replays_cost_run(self) -> bool {
        self.replay.read().as_ref().is_some_and(|it| it.trial >= self.question().trials.len())
    }

    /// The run of the replay or of the open round. `None` while it isn't known yet which that is. Tracked.
    pub(super) fn shown(self) -> Option<Shown> {
        if let Some(replay) = self.replay.get() {
            return Some(replay);
        }
        let round = self.round.get()?;
        if self.view.get() != View::Outcome {
            let retried = round.shown_repair.as_ref().or(round.retries.last());
            return Some(Shown::new(retried.unwrap_or(&round.design).clone(), round.trial));
        }
        self.with_runs(|question, runs| {
            Ok(match question.last_repair_verdict(&round, runs)?.zip(round.last_repair()) {
                Some((verdict, repair)) => {
                    let shown = Shown::test(question, repair.clone(), question.requirement_to_show(&round, verdict));
                    Shown { before: Some(round.design.clone()), ..shown }
                }
                None => {
                    let requirement = question.report(&round, runs)?.map(|it| it.requirement);
                    Shown { requirement, ..Shown::new(round.design.clone(), round.trial) }
                }
            })
        })
    }

    /// The attempt as it is stored now, which another tab may have changed.
    fn stored(self) -> DesignAttempt {
        let stored = storage::load_design(&self.question());
        if stored.seed == 0 { DesignAttempt { seed: self.saved.read_untracked().seed, ..stored } } else { stored }
    }

    pub(super) fn save(self, change: impl FnOnce(&mut DesignAttempt)) {
        let mut attempt = self.stored();
        attempt.minutes = attempt.minutes.saturating_add(self.unsaved_minutes.get_untracked());
        self.unsaved_minutes.set(0);
        change(&mut attempt);
        attempt.part.get_or_insert(self.part.get_untracked());
        storage::save_design(&self.question(), &attempt);
        self.saved.set(attempt);
    }

    /// Changes the open round, unless another tab has gone on to the next one.
    pub(super) fn save_round(self, change: impl FnOnce(&mut Round)) {
        let count = self.saved.read_untracked().rounds.len();
        self.save(|attempt| {
            let is_same = attempt.rounds.len() == count;
            if let Some(round) = attempt.rounds.last_mut().filter(|it| is_same && !it.is_closed) {
                change(round);
            }
        });
    }

    /// Opens what the URL says, and reports anything in it that the question doesn't have.
    fn follow_address(self) {
        let question = self.question();
        let (Address { part, design, trial, load }, unknown) = Address::read(&question);
        if !unknown.is_empty() {
            self.runner.error.set(Some(format!(
                "this question has no “{}”, so that part of the link is ignored",
                unknown.join("”, “")
            )));
        }
        let view = match part {
            None | Some(Part::Design) if design.is_some() || trial.is_some() || load.is_some() => {
                Some(View::Stage { goes_on: false })
            }
            Some(Part::Faults) if design.is_some() => Some(View::Outcome),
            Some(Part::Review) if design.is_some() => Some(View::Requirements),
            _ => None,
        };
        let (saved, parts) = (self.saved.get_untracked(), self.parts());
        self.show_part(
            part.filter(|_| view.is_none()).or(saved.part).filter(|it| parts.contains(it)).unwrap_or(parts[0]),
        );
        if let Some(view) = view {
            let design = design.or(saved.design().cloned()).or(question.complete(&saved.draft).ok());
            let shown = Shown::new(design.unwrap_or_else(|| question.start()), trial.unwrap_or(0));
            self.show_replay(Shown { load: load.unwrap_or(USUAL_LOAD), ..shown }, view);
        }
        self.write_address(false);
    }

    /// Writes the part or the replay to the URL, in a new browser history entry if `is_new`.
    fn write_address(self, is_new: bool) {
        let address = match self.replay.get_untracked() {
            Some(Shown { design, trial, load, .. }) => {
                let part = if self.view.get_untracked() == View::Requirements { Part::Review } else { Part::Design };
                Address { part: Some(part), design: Some(design), trial: Some(trial), load: Some(load) }
            }
            None => Address { part: Some(self.part.get_untracked()), ..Address::default() },
        };
        address.write(&self.question(), is_new);
    }

    /// Shows a part in place of any replay. One that hasn't been reached, or can't be opened again, gives way to the
    /// one that is due.
    fn show_part(self, part: Part) {
        let saved = self.saved.get_untracked();
        self.part.set(match part {
            Part::Cost if saved.cost.is_some() => Part::Cost,
            Part::Faults | Part::Cost if saved.submitted.is_none() => Part::Design,
            Part::Faults | Part::Cost if saved.is_finished => Part::Review,
            Part::Faults if saved.are_faults_over() => Part::Cost,
            Part::Cost => Part::Faults,
            part => part,
        });
        self.replay.set(None);
        self.show(if saved.open_round().is_some_and(|it| it.answer.is_some()) { View::Outcome } else { View::Board });
    }

    /// Opens a part, in a new entry of the browser's history.
    pub(super) fn go_to(self, part: Part) {
        let is_new = self.part.get_untracked() != part || self.replay.read_untracked().is_some();
        self.show_part(part);
        self.is_raised.set(false);
        self.save(|attempt| {
            attempt.part = Some(self.part.get_untracked());
            if matches!(part, Part::Answer | Part::TakeAway) {
                attempt.record_reading();
            }
        });
        self.write_address(is_new);
        begin_at("headline");
    }

    /// Plays the run from its start, or skips to its end for any other view.
    pub(super) fn show(self, view: View) {
        let has_no_outcome = view == View::Outcome && untrack(|| self.replays_cost_run());
        self.view.set(if has_no_outcome { View::Stage { goes_on: false } } else { view });
        if matches!(view, View::Stage { .. }) {
            self.player.restart()
        } else {
            self.player.seek(1.0)
        }
        request_animation_frame(scroll_to_top);
    }

    /// Whoever follows a link without having begun the question gets nothing saved.
    fn show_replay(self, shown: Shown, view: View) {
        let all = 0..self.question().trials.len();
        let seen = all.filter(|trial| view == View::Requirements || *trial == shown.trial);
        if self.saved.read_untracked().part.is_some() {
            self.save(|attempt| seen.for_each(|trial| attempt.record_preview(trial)));
        }
        self.replay.set(Some(shown));
        self.show(view);
    }

    /// Replays a run. The first replay is a new entry in the browser's history.
    pub(super) fn watch(self, shown: Shown, view: View) {
        let is_new = self.replay.read_untracked().is_none() || self.view.get_untracked() == View::Requirements;
        self.show_replay(shown, view);
        self.is_raised.set(false);
        self.write_address(is_new);
        if is_new {
            begin_at("headline");
        }
    }

    /// Deletes the design, the answers and the grades, but nothing that the candidate has written.
    pub(super) fn start_again(self) {
        storage::start_again(&self.progress.question(), &self.question());
        self.progress.reload();
        self.saved.set(seeded(storage::load_design(&self.question())));
        self.section.set(Section::Rounds);
        self.go_to(self.parts()[0]);
    }
}
