//! The Back and Next buttons, which are always in the same place. Next says what it does now, or why it does nothing.

use leptos::prelude::*;

use super::button_labels::{leads_to, why_not};
use super::state::{Course, Phase, use_course};
use crate::ui::embed::use_scene;
use crate::ui::misclick_guard::Rest;

/// What the Next button does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Does {
    Nothing,
    Play,
    Skip,
    /// Plays the two runs of a twin step.
    PlayPair,
    GoOn,
    /// Returns to the guided lesson.
    Return,
    /// Opens the next lesson, or the list of lessons.
    Leave,
}

/// The Next button.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Next {
    says: String,
    pub(super) does: Does,
    /// Why it does nothing, or which lesson it opens.
    about: String,
}

impl Course {
    pub(super) fn next(self) -> Next {
        let (phase, here) = (self.phase.get(), self.here.get());
        let open = |says: &str, does| Next { says: says.to_owned(), does, about: String::new() };
        if self.roams.get() {
            return open("Back to the lesson", Does::Return);
        }
        let shut = || {
            let missing = self.missing.get().filter(|_| phase == Phase::Ready);
            let about = missing.unwrap_or_else(|| self.with_step(here, |step| why_not(step, &phase)).to_owned());
            Next { about, ..open("Next", Does::Nothing) }
        };
        let onward = || match (self.is_last(here), self.next_lesson.get()) {
            (false, _) => open(self.with_step(here + 1, leads_to), Does::GoOn),
            (true, _) if self.is_homework() => open("Hand in", Does::Leave),
            (true, None) => open("All lessons", Does::Leave),
            (true, Some(next)) => {
                Next { about: format!("{}, {} min", next.title, next.minutes), ..open("Next lesson", Does::Leave) }
            }
        };
        match phase {
            Phase::Walking | Phase::Failed(_) => shut(),
            Phase::Running => open("Skip to the end", Does::Skip),
            Phase::Done if self.owes_verdict() => {
                Next { about: "The first of these runs shows whether you were right.".to_owned(), ..shut() }
            }
            Phase::Done => onward(),
            Phase::Ready => match self.with_step(here, |step| step.kind.word()) {
                netsplit_session::lesson::StepWord::Run => open("Play", Does::Play),
                netsplit_session::lesson::StepWord::Twin => self.next_of_twin(),
                // A chosen run is paused before its end: the learner has changed it, or has undone that.
                netsplit_session::lesson::StepWord::Vary if self.shown.get().is_some() => open("Play on", Does::Play),
                // A step that was completed before can be left at once.
                _ if self.is_done(here) => onward(),
                _ => shut(),
            },
        }
    }

    fn next_of_twin(self) -> Next {
        let says = if self.is_at_parting() { "Play on" } else { "Play both" };
        Next { says: says.to_owned(), does: Does::PlayPair, about: String::new() }
    }

    pub(super) fn press(self) {
        match untrack(|| self.next()).does {
            Does::Nothing => {}
            Does::Play => self.play(),
            Does::PlayPair => self.play_pair(),
            Does::Skip if self.is_twin() => self.skip_pair(),
            Does::Skip => self.skip(),
            Does::GoOn => self.go_on(),
            Does::Return => {
                // It is about the run that the learner leaves.
                self.lab.notice.set(None);
                self.again();
            }
            Does::Leave => self.leave_lesson(),
        }
    }
}

/// The panel's footer.
#[component]
pub(super) fn Foot() -> impl IntoView {
    let course = use_course();
    let next = Memo::new(move |_| course.next());
    let is_framed = use_scene().is_some();
    let slide = use_scene().filter(|scene| scene.is_slide());
    let rest = Rest::after(move || next.read().does == Does::Skip);
    let is_shut = move || (next.read().does == Does::Nothing || rest.is_on()) && slide.is_none();
    let is_first = move || course.here.get() == 0;
    // Pulses once when a step is done that the learner had to watch or to solve.
    let pulses = move || course.phase.get() == Phase::Done && has_an_end(course);
    view! {
        <footer class="lesson-foot">
            <p class="why-not" id="why-not">
                {move || next.read().about.clone()}
                // No host can help that, and its readers expect no more of a frame.
                {move || (course.is_unkept.get() && !is_framed).then_some(" Not saved here: this browser blocks storage for this page.")}
            </p>
            <div class="go-keys">
                <button
                    type="button"
                    class="go plain"
                    id="back"
                    aria-disabled=move || if is_first() { "true" } else { "false" }
                    on:click=move |_| course.go_back()
                >
                    "Back"
                </button>
                <button
                    type="button"
                    class="go"
                    class:pulse=pulses
                    class:plain=move || next.read().does == Does::Skip
                    id="next"
                    aria-disabled=move || if is_shut() { "true" } else { "false" }
                    aria-describedby="why-not"
                    on:click=move |_| match slide {
                        Some(scene) => scene.press_on(),
                        None if untrack(|| rest.is_on()) => {}
                        None => {
                            rest.skip();
                            course.press();
                        }
                    }
                >
                    {move || if slide.is_some() && next.read().does == Does::GoOn { "Next".to_owned() } else { next.read().says.clone() }}
                </button>
            </div>
        </footer>
    }
}

fn has_an_end(course: Course) -> bool {
    course.with_step(course.here.get(), |step| step.kind.word().has_an_end())
}
