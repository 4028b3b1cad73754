//! The Back and Next buttons, which are always in the same place. Next says what it does now, or why it does nothing.

use leptos::prelude::*;
use netsplit_guide::lessons::outline::next_label;
use netsplit_session::lesson::{LessonEntry, LessonStep};

use super::state::{LessonPlayer, StepPhase, use_lesson_player};
use crate::ui::kit::icon::Icon;
use crate::ui::kit::misclick_guard::MisclickGuard;
use crate::ui::kit::storage;
use crate::ui::kit::url_parameters::Query;
use crate::ui::pages::embed::use_scene;

/// What the Next button does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum NextAction {
    Nothing,
    Play,
    Skip,
    /// Plays the two runs of a comparison step.
    PlayPair,
    NextStep,
    /// Returns to the guided lesson.
    Return,
    /// Opens the summary, the next lesson or the list of lessons, or ends a retry.
    Leave,
}

/// The current label and action of the Next button.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct NextButton {
    label: String,
    pub(super) action: NextAction,
    /// Why the button is disabled, or which lesson it opens.
    note: String,
}

impl NextButton {
    fn new(label: &str, action: NextAction) -> Self {
        Self { label: label.to_owned(), action, note: String::new() }
    }

    /// A disabled Next button, with a note that says why.
    fn blocked(why: &str) -> Self {
        Self { note: why.to_owned(), ..Self::new("Next", NextAction::Nothing) }
    }

    /// While the run that decides a prediction hasn't been watched.
    fn awaiting_first_run() -> Self {
        Self::blocked("The first of these runs shows whether you were right.")
    }

    /// In the last step.
    fn leaving_for(next: Option<LessonEntry>) -> Self {
        next.map_or(Self::new("All lessons", NextAction::Leave), |next| Self {
            note: format!("{}, {} min", next.title, next.minutes),
            ..Self::new("Next lesson", NextAction::Leave)
        })
    }
}

impl LessonPlayer {
    /// The label, action and note that the lesson's Next button has in the current state of the step.
    pub(super) fn next_button(self) -> NextButton {
        let (phase, here) = (self.phase.get(), self.current_step.get());
        let open = NextButton::new;
        if self.is_exploring.get() {
            return open("Back to the lesson", NextAction::Return);
        }
        let shut = || {
            let missing = self.goal_feedback.get().filter(|_| phase == StepPhase::Ready);
            let about = missing.unwrap_or_else(|| self.with_step(here, |step| blocked_reason(step, &phase)).to_owned());
            NextButton::blocked(&about)
        };
        let onward = || match (self.is_last(here), self.next_lesson.get()) {
            _ if let Some((label, _)) = self.way_from_retry(here) => open(label, NextAction::Leave),
            (false, _) => open(&next_label(&self.lesson(), here + 1), NextAction::NextStep),
            (true, _) if self.is_homework() => open("Hand in", NextAction::Leave),
            (true, _) if self.has_summary() => open("Next: your summary", NextAction::Leave),
            (true, next) => NextButton::leaving_for(next),
        };
        match phase {
            StepPhase::Computing | StepPhase::Failed(_) => shut(),
            StepPhase::Running => open("Skip to the end", NextAction::Skip),
            StepPhase::Done if self.has_unsettled_prediction() => NextButton::awaiting_first_run(),
            StepPhase::Done => onward(),
            StepPhase::Ready => match self.with_step(here, |step| step.kind.word()) {
                netsplit_session::lesson::StepKeyword::Run => open("Play", NextAction::Play),
                netsplit_session::lesson::StepKeyword::Twin => self.next_button_for_comparison(),
                // A chosen run is paused before its end: the learner has changed it, or has undone that.
                netsplit_session::lesson::StepKeyword::Vary if self.shown_option.get().is_some() => {
                    open("Play on", NextAction::Play)
                }
                // A step that was completed before can be left at once.
                _ if self.is_done(here) => onward(),
                _ => shut(),
            },
        }
    }

    /// The Next button of a step that compares two runs: it plays both, or resumes them where they diverge.
    fn next_button_for_comparison(self) -> NextButton {
        let says = if self.is_at_divergence() { "Play on" } else { "Play both" };
        NextButton::new(says, NextAction::PlayPair)
    }

    /// Does what the Next button currently says: plays, skips, goes to the next step, or returns to or leaves the
    /// lesson.
    pub(super) fn press_next(self) {
        match untrack(|| self.next_button()).action {
            NextAction::Nothing => {}
            NextAction::Play => self.play(),
            NextAction::PlayPair => self.play_pair(),
            NextAction::Skip if self.is_comparison_step() => self.skip_pair(),
            NextAction::Skip => self.skip(),
            NextAction::NextStep => self.go_to_next_step(),
            NextAction::Return => {
                // Any notice refers to the run that the learner is leaving.
                self.run_state.notice.set(None);
                self.restart_step();
            }
            NextAction::Leave => self.leave_lesson(),
        }
    }
}

/// The Back and Next buttons, with a note on why Next is disabled or where it leads, and any warning that progress can't be saved.
/// On a slide, Next moves on as the presenter's remote does.
#[component]
pub(super) fn LessonFooter() -> impl IntoView {
    let player = use_lesson_player();
    let (slide, is_framed) = (use_scene().filter(|scene| scene.is_slide()), Query::read().is_scene);
    let next = Memo::new(move |_| match player.next_button() {
        next if slide.is_some() && next.action == NextAction::NextStep => NextButton::new("Next", next.action),
        next => next,
    });
    let rest = MisclickGuard::new(move || next.read().action == NextAction::Skip);
    let press = move |_| match slide {
        Some(scene) => scene.press_next(),
        None if untrack(|| rest.is_blocking()) => {}
        None => {
            rest.mark_skipped();
            player.press_next();
        }
    };
    let is_shut = move || (next.read().action == NextAction::Nothing || rest.is_blocking()) && slide.is_none();
    view! {
        <footer class="lesson-foot">
            <p class="why-not" id="why-not">
                {move || next.read().note.clone()}
                // Skip this in a frame: the host can't fix it, and users don't expect a frame to save anything.
                {move || storage::warning().filter(|_| !is_framed).map(|warning| format!(" {warning}"))}
            </p>
            <div class="go-keys">
                <button
                    type="button"
                    class="go quiet"
                    id="back"
                    hidden=move || player.is_exploring.get() || player.is_retry()
                    aria-disabled=move || (player.current_step.get() == 0).to_string()
                    on:click=move |_| player.go_back()
                >
                    "Back"
                </button>
                <button
                    type="button"
                    class="go"
                    class:pulse=move || player.phase.get() == StepPhase::Done && has_an_end(player)
                    class:quiet=move || next.read().action == NextAction::Skip
                    id="next"
                    aria-disabled=move || is_shut().to_string()
                    aria-describedby="why-not"
                    on:click=press
                >
                    <span>{move || next.read().label.clone()}</span>
                    <Icon name="right" />
                </button>
            </div>
        </footer>
    }
}

/// The note above the disabled Next button that says why a lesson step cannot be left yet.
fn blocked_reason(step: &LessonStep, phase: &StepPhase) -> &'static str {
    match phase {
        StepPhase::Computing => "One moment: preparing the run.",
        StepPhase::Failed(_) => "This step cannot be shown.",
        StepPhase::Ready | StepPhase::Running | StepPhase::Done => step.kind.word().properties().first,
    }
}

/// Whether the current step has something to finish, such as a run to watch or a goal to reach.
fn has_an_end(player: LessonPlayer) -> bool {
    player.with_step(player.current_step.get(), |step| step.kind.word().has_an_end())
}
