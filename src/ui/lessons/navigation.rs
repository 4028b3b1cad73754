//! Moving through a lesson: on, back, out into free exploration, and back into the guided lesson. Owns what a step sets up on the
//! page; its runs are in `runs`, the labels of its buttons in `back_and_next`.

use leptos::prelude::*;
use netsplit_session::lesson::{Panel, Step, StepKind, StepWord, Tool};
use netsplit_session::session::link::{self, LinkError};
use netsplit_session::session::walk::{self, Place};
use netsplit_sim::base::SimTime;
use netsplit_view::decisive::{About, decisive};
use netsplit_view::pace::{Rate, Speed};
use netsplit_view::playback::Playback;
use netsplit_view::stage::SeenBy;
use netsplit_view::time_cable::Mark;
use wasm_bindgen::JsValue;
use web_sys::UrlSearchParams;

use super::driven::Heard;
use super::state::{Course, Phase};
use super::walking::{Goes, Made};
use crate::ui::lab::{Lab, Selected};
use crate::ui::time_slice;

impl Course {
    /// Goes to the next step. If the learner has been there, and has changed nothing since, it is restored as it was.
    pub(super) fn go_on(self) {
        let (step, kind_is_goal) = (self.here.get_untracked(), self.is_goal());
        let was_redone = kind_is_goal && self.keep.with_value(|keep| keep.reached.is_some());
        let was_changed = self.is_changed.get_untracked() || was_redone;
        self.note(|done| {
            done.steps.insert(self.id(step));
            // All that the last step asks for is to play.
            done.is_finished |= self.is_last(step + 1);
        });
        if self.is_last(step + 1) {
            self.tell_score();
        }
        let kept = self.keep.with_value(|keep| keep.entered.get(step + 1).cloned().flatten()).filter(|_| !was_changed);
        let goes = match kept {
            Some(place) => Goes::Return(place),
            None => {
                self.keep.update_value(|keep| keep.entered.iter_mut().skip(step + 1).for_each(|place| *place = None));
                // The teacher replays a goal from where its author begins it.
                let is_marked = self.is_homework() && self.with_step(step + 1, |it| it.kind.word() == StepWord::Goal);
                match self.leave().filter(|_| !is_marked) {
                    Some(place) => Goes::Enter(step + 1, place),
                    None => Goes::Reach(step + 1),
                }
            }
        };
        // The button said "Next: watch", so play at once.
        self.go_then(goes, move || {
            if self.with_step(self.here.get_untracked(), |step| matches!(step.kind, StepKind::Run { .. })) {
                self.play();
            }
        });
    }

    pub(super) fn go_back(self) {
        if let Some(step) = self.here.get_untracked().checked_sub(1) {
            self.go(self.way_to(step));
        }
    }

    /// Restarts the current step exactly as it was entered. This is also the way back from free exploration.
    pub(super) fn again(self) {
        self.go(self.way_to(self.here.get_untracked()));
    }

    /// Leaves the guided lesson: the run stays, and everything is allowed.
    pub(crate) fn roam(self) {
        let lab = self.lab;
        self.roams.set(true);
        lab.pause();
        set_free(lab);
        lab.spoken.set("You can use all tools. The lesson waits for you.".to_owned());
    }

    /// Leaves the lesson for the next one, or for the list of lessons.
    pub(super) fn leave_lesson(self) {
        let step = self.here.get_untracked();
        self.note(|done| {
            done.steps.insert(self.id(step));
        });
        if self.is_homework() {
            return self.hand_in();
        }
        let location = window().location();
        let next = self.next_lesson.get_untracked();
        let address = next.map_or("?page=lessons".to_owned(), |next| {
            // A frame keeps its other settings.
            let words = UrlSearchParams::new_with_str(&location.search().unwrap_or_default());
            let Ok(words) = words else { return format!("?lesson={}", next.id) };
            words.delete("step");
            words.delete("option");
            words.set("lesson", &next.id);
            format!("?{}", String::from(words.to_string()))
        });
        let _ = location.set_href(&address);
    }

    /// Goes to a step, wherever the learner is.
    pub(crate) fn go_to(self, step: usize) {
        self.go(self.way_to(step));
    }

    /// Tells how many questions were answered rightly at the first try.
    fn tell_score(self) {
        let lesson = self.lesson();
        let is_right = |step: &Step| {
            let question = step.kind.question()?;
            let answer = self.done.read_untracked().answers.get(&step.id).copied().flatten();
            Some(answer.is_some_and(|choice| question.choices.get(choice).is_some_and(|choice| choice.is_right)))
        };
        let answers: Vec<bool> = lesson.steps.iter().filter_map(is_right).collect();
        let score = answers.iter().filter(|is_right| **is_right).count() as u32;
        let ms = time_slice::now() - self.began;
        self.heard.set(Some(Heard::Finished { lesson: lesson.id.clone(), score, most: answers.len() as u32, ms }));
    }

    fn way_to(self, step: usize) -> Goes {
        let kept = self.keep.with_value(|keep| keep.entered.get(step).cloned().flatten());
        kept.map_or(Goes::Reach(step), Goes::Return)
    }

    /// Computes the current step's run as the lesson has it, whatever was done in the steps before.
    pub(super) fn own_run(self) {
        self.go(Goes::Reach(self.here.get_untracked()));
    }

    fn go(self, goes: Goes) {
        self.go_then(goes, || {});
    }

    fn go_then(self, goes: Goes, then: impl FnOnce() + 'static) {
        self.lab.pause();
        self.walk(goes, move |made| {
            self.arrive(made);
            then();
        });
    }

    fn is_goal(self) -> bool {
        self.with_step(self.here.get_untracked(), |step| matches!(step.kind, StepKind::Goal { .. }))
    }

    /// The place from which the next step is entered.
    fn leave(self) -> Option<Place> {
        let shown = self.lab.read(|playback| playback.session().clone());
        let step = self.here.get_untracked();
        let lesson = self.lesson();
        self.keep.with_value(|keep| {
            let place = keep.place.clone()?;
            Some(match &lesson.steps[step].kind {
                StepKind::Run { .. } => keep.end.clone().unwrap_or(place),
                StepKind::Goal { .. } => {
                    let since = place.since();
                    let is_reached = |run: &_| walk::is_reached(&lesson.steps[step], 0, run, &since);
                    // Who has done the step before may leave it without doing it again: then the run goes on as the author would have it.
                    let run = shown.filter(is_reached).or_else(|| keep.reached.clone())?;
                    Place { trunk: run, ..place }
                }
                StepKind::Explore => Place { trunk: shown.unwrap_or_else(|| place.trunk.clone()), ..place },
                _ => place,
            })
        })
    }

    /// Shows a step at its beginning.
    pub(super) fn arrive(self, made: Made) {
        let Made { place, end } = made;
        let step = place.step;
        self.note_leaving(step);
        self.roams.set(false);
        self.arrivals.update(|count| *count += 1);
        self.hints.set(0);
        self.lit.set(None);
        self.is_changed.set(false);
        self.missing.set(None);
        self.parting.set(None);
        self.here.set(step);
        self.shown.set(None);
        self.lab.set_twin(None);
        self.keep.update_value(|keep| {
            keep.entered[step] = Some(place.clone());
            keep.place = Some(place.clone());
            keep.end = end;
            keep.reached = None;
        });
        self.set_speed(step);
        if place.sides.len() == 2 {
            self.show_pair(&place);
        } else {
            self.show_run(place.shown().clone(), self.end_of(0), place.since().records);
        }
        self.with_step(step, |step| self.set_rails(step));
        self.mark_steps(&place);
        self.phase.set(self.first_phase(step));
        // Without a question, show the deciding moment at once.
        let is_shown_at_once =
            self.with_step(step, |step| matches!(step.kind, StepKind::Observe { question: None, .. }));
        if is_shown_at_once {
            self.light();
        }
        self.note(|done| done.here = self.id(step));
        self.write_address(step);
        if self.is_last(step) {
            self.find_next_lesson();
        }
    }

    /// Marks the steps on the cable: those so far where each began, if that is in this run.
    fn mark_steps(self, place: &Place) {
        let mut at = SimTime::ZERO;
        let mark = |(step, it): (usize, &Step)| {
            at = place.trail.entry(step).map_or(at, |entry| entry.moment.time.max(at));
            Mark { number: step + 1, title: it.title.clone(), at: (step <= place.step).then_some(at) }
        };
        self.lab.guided.steps.set(self.lesson().steps.iter().enumerate().map(mark).collect());
        self.lab.guided.go_to.set_value(Some(Callback::new(move |step| self.go_to(step))));
    }

    /// A step may have a speed of its own. The step after it returns to story pace, unless the learner has chosen another speed.
    fn set_speed(self, step: usize) {
        let wanted = self.with_step(step, |step| step.view.speed).map(|length| Speed::Fixed(Rate::per_second(length)));
        let before = self.keep.try_update_value(|keep| std::mem::replace(&mut keep.speed, wanted)).flatten();
        let is_the_steps = before == Some(self.lab.speed.get_untracked());
        if let Some(speed) = wanted.or(is_the_steps.then_some(Speed::Story { skip_quiet: true })) {
            self.lab.speed.set(speed);
        }
    }

    fn first_phase(self, step: usize) -> Phase {
        let is_answered = untrack(|| self.answer(step)).is_some();
        let was_watched = self.watched.read_untracked().keys().any(|(watched, _)| *watched == step);
        let is_done = self.with_step(step, |step| match &step.kind {
            StepKind::Vary { .. } => was_watched,
            kind if kind.question().is_some() => is_answered,
            kind => !kind.word().has_an_end(),
        });
        if is_done { Phase::Done } else { Phase::Ready }
    }

    /// Sets what the page shows and allows in a step.
    fn set_rails(self, step: &Step) {
        let lab = self.lab;
        if matches!(step.kind, StepKind::Explore) {
            set_free(lab);
            lab.guided
                .panels
                .set(step.view.panels.iter().copied().filter(|it| matches!(it, Panel::Terms | Panel::Logs)).collect());
            return;
        }
        let asks = matches!(step.kind, StepKind::Predict(_)) && untrack(|| self.answer(self.here.get())).is_none();
        lab.guided.readings.set(Some(step.view.readings.clone()));
        lab.guided.cue.set(step.view.cue);
        let beside = lab.twin.get_untracked().map(|twin| twin.lab);
        for lab in beside.into_iter().chain([lab]) {
            lab.guided.allowed.set(Some(self.allowed(step)));
            lab.guided.panels.set(step.view.panels.clone());
            lab.guided.hides_outcomes.set(asks);
            lab.guided.marked.set(step.view.highlight.clone());
        }
        lab.tool.set(if step.view.cue == Some(Tool::Knife) {
            crate::ui::lab::Tool::Knife
        } else {
            crate::ui::lab::Tool::Move
        });
        lab.see_as(step.view.see_as.map_or(SeenBy::Observer, |end| match end {
            netsplit_sim::base::Endpoint::Node(node) => SeenBy::Node(node),
            netsplit_sim::base::Endpoint::Client(client) => SeenBy::Client(client),
        }));
    }

    /// The tools that a step allows now. Before one of its runs is chosen, there is nothing to play.
    pub(super) fn allowed(self, step: &Step) -> Vec<Tool> {
        let is_open = matches!(step.kind, StepKind::Vary { .. }) && self.shown.get_untracked().is_none();
        step.allow.iter().copied().filter(|tool| !is_open || *tool != Tool::Play).collect()
    }

    /// Highlights the deciding moment: seeks to it, and marks what happened there.
    pub(super) fn light(self) {
        let (lab, lesson, step) = (self.lab, self.lesson(), self.here.get_untracked());
        let StepKind::Observe { deciding, .. } = &lesson.steps[step].kind else { return };
        let found = self.keep.with_value(|keep| {
            let place = keep.place.as_ref()?;
            let record = walk::deciding(*deciding, &place.trunk, &place.observed_since(&lesson))?;
            decisive(place.trunk.cluster(), record)
        });
        let Some(moment) = found else { return };
        lab.see_as(SeenBy::Observer);
        lab.change(|playback| playback.seek(moment.at));
        let (selected, marked) = match moment.about {
            About::Message { sent, from, to } => {
                let ends = [netsplit_session::lesson::Mark::End(from), netsplit_session::lesson::Mark::End(to)];
                let link = netsplit_session::lesson::Mark::Link(netsplit_sim::sim::Wire::both(from, to));
                (Some(Selected::Message(sent)), [ends.as_slice(), &[link]].concat())
            }
            About::Operation(operation) => {
                (Some(Selected::Operation(operation)), lesson.steps[step].view.highlight.clone())
            }
            About::End(end) => (None, vec![netsplit_session::lesson::Mark::End(end)]),
            About::All => (None, Vec::new()),
        };
        lab.selected.set(selected);
        lab.guided.marked.set(marked);
        self.lit.set(Some(format!("At {}: {}.", crate::ui::time_labels::seconds(moment.at), moment.words)));
    }

    /// Sets what a share link contains besides the run: the lesson, the step, and which of its runs is shown.
    pub(super) fn lead_here(self, step: usize, option: Option<usize>) {
        let (lesson, id) = (self.lesson.with_value(|lesson| lesson.id.clone()), self.id(step));
        let option = option.map(|option| format!("&option={}", option + 1)).unwrap_or_default();
        let homework = if self.is_homework() { "&homework=1" } else { "" };
        self.lab.guided.address.set(format!("?lesson={lesson}&step={id}{option}{homework}"));
    }

    /// Puts the step into the page's address, so that it can be bookmarked and reloaded.
    fn write_address(self, step: usize) {
        let location = window().location();
        let Ok(words) = UrlSearchParams::new_with_str(&location.search().unwrap_or_default()) else { return };
        let (lesson, id) = (self.lesson.with_value(|lesson| lesson.id.clone()), self.id(step));
        self.lead_here(step, None);
        // A link whose run cannot be decoded is still a link to a run.
        let has_run = location.hash().is_ok_and(|fragment| !matches!(link::decode(&fragment), Err(LinkError::NoRun)));
        if has_run && words.get("step").as_deref() == Some(&id) {
            // Keep the link that was opened: it still leads here.
            return;
        }
        words.delete("option");
        words.set("lesson", &lesson);
        words.set("step", &id);
        let address = format!("?{}", String::from(words.to_string()));
        if let Ok(history) = window().history() {
            let _ = history.replace_state_with_url(&JsValue::NULL, "", Some(&address));
        }
    }
}

/// Allows and shows everything.
fn set_free(lab: Lab) {
    let beside = lab.twin.get_untracked().map(|twin| twin.lab);
    for lab in beside.into_iter().chain([lab]) {
        lab.guided.allowed.set(None);
        lab.guided.readings.set(None);
        lab.guided.panels.set(Vec::new());
        lab.guided.hides_outcomes.set(false);
        lab.guided.marked.set(Vec::new());
        lab.guided.cue.set(None);
        lab.guided.floor.set(0);
        lab.change(|playback: &mut Playback| {
            playback.stop_at(None);
            playback.stop_when(None);
        });
        lab.see_as(SeenBy::Observer);
    }
}
