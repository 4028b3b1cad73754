//! The interviewer's follow-ups. The candidate answers one by changing a choice and running the design again.

use std::cmp::Ordering;

use leptos::prelude::*;
use netsplit_interview::design::{Answered, DesignOption, FollowUp, Part, Pending, Verdict};

use super::choices::radio;
use super::panel::{footer, titled};
use super::pieces::{button, interviewer};
use super::state::{State, View, begin_at};
use crate::ui::pages::interview::progress::text_field;
use crate::ui::pages::interview::storage;

/// A follow-up whose answer is being run, and whether the design met its requirement before.
#[derive(Clone, Copy, PartialEq)]
struct Running {
    follow_up: FollowUp,
    was_met: bool,
}

/// The state of the panel in which the interviewer asks follow-up questions.
#[derive(Clone, Copy)]
struct FollowUps {
    state: State,
    running: RwSignal<Option<Running>>,
    /// The interviewer's reaction to the last answer.
    reaction: RwSignal<&'static str>,
    /// How many follow-ups there were to be when the last one was solved.
    total_when_solved: RwSignal<Option<usize>>,
}

/// The panel's content in the Follow-ups part: the current follow-up, or a message while runs are pending or when none
/// is left.
pub(super) fn panel(state: State) -> AnyView {
    let it = FollowUps {
        state,
        running: RwSignal::new(None),
        reaction: RwSignal::new(""),
        total_when_solved: RwSignal::new(None),
    };
    let current = Memo::new(move |_| match it.running.get() {
        Some(running) => Ok(Some(running.follow_up)),
        None => state.question().next_follow_up(&state.design(), &state.history(), &|key| state.runner.get(key)),
    });
    Effect::new(move |_| it.judge_answer());
    let content = move || match current.get() {
        Ok(Some(follow_up)) => it.question(follow_up),
        Ok(None) => {
            it.pause("No more follow-ups", "That’s all I wanted to ask. Let’s see how your design did overall.", true)
        }
        Err(Pending) => it.pause("One moment", "Let me look at how your design holds up …", false),
    };
    content.into_any()
}

impl FollowUps {
    /// Whether the current design meets a requirement, or `Pending` until the necessary runs have been simulated.
    fn verdict(self, requirement: usize) -> Result<Verdict, Pending> {
        self.state.question().verdict(&self.state.design(), requirement, &|key| self.state.runner.get(key))
    }

    /// Once the outcome is shown, moves on if the requirement is met, and otherwise asks again.
    fn judge_answer(self) {
        let Some(Running { follow_up: FollowUp { requirement, total, .. }, was_met }) = self.running.get() else {
            return;
        };
        match (self.state.view.get(), self.verdict(requirement)) {
            (View::Stage { then: Some(_) }, _) | (_, Err(Pending)) => return,
            (View::Stage { then: None }, _) => self.reaction.set(""),
            (_, Ok(Verdict::Lucky)) => self.reaction.set("That run was lucky: your design still allows the harm. "),
            (_, Ok(Verdict::Missed)) => {
                self.reaction.set(if was_met { "That change breaks it. " } else { "That doesn’t solve it yet. " })
            }
            (_, Ok(Verdict::Met)) => {
                self.reaction.set(if was_met { "That holds. " } else { "That fixes it. " });
                self.total_when_solved.set(Some(total));
                self.state.record(Answered { requirement, was_skipped: false });
            }
        }
        self.running.set(None);
        begin_at("panel-title");
    }

    /// The interviewer's message when no follow-up is shown. Its button leads to the review if `is_over`, and is
    /// otherwise disabled.
    fn pause(self, title: &'static str, words: &'static str, is_over: bool) -> AnyView {
        let state = self.state;
        let next = match is_over {
            true => button("Next: Review", "go", move || state.go_to(Part::Review)),
            false => view! { <button type="button" class="go" aria-disabled="true">"One moment …"</button> }.into_any(),
        };
        view! {
            <div><section>{titled(title.to_owned(), String::new().into())} {interviewer(view! { <p>{self.reaction.get_untracked()} {words}</p> }.into_any())}</section></div>
            {footer(().into_any(), next)}
        }
        .into_any()
    }

    /// The options of a choice, beginning with the design's `own`, and with none picked.
    fn options(self, choice: usize, own: u8, picked: RwSignal<Option<u8>>) -> Vec<AnyView> {
        let question = self.state.question();
        picked.set(None);
        let all = (0..).zip(&question.choices[choice].options);
        let row = |(to, it): (u8, &DesignOption)| {
            let (label, means) = if to == own {
                ("Leave it as it is".to_owned(), format!("{}. {}", it.label, it.means))
            } else {
                (it.label.clone(), it.means.clone())
            };
            let is_on = Signal::derive(move || picked.get() == Some(to));
            radio(
                it.id.clone(),
                label,
                Signal::derive(move || if is_on.get() { means.clone() } else { String::new() }),
                is_on,
                move || picked.set(Some(to)),
            )
        };
        all.clone().filter(|(to, _)| *to == own).chain(all.filter(|(to, _)| *to != own)).map(row).collect()
    }

    /// The view of one follow-up: the question, the options, a field for the explanation, and buttons to run or skip
    /// it.
    fn question(self, follow_up: FollowUp) -> AnyView {
        let (state, question, FollowUp { requirement, choice, number, total }) =
            (self.state, self.state.question(), follow_up);
        let (it, design) = (&question.requirements[requirement], Memo::new(move |_| state.design()));
        // While the answer runs, the options stay as they were when it was given.
        let asked = Memo::new(move |last| {
            if self.running.read().is_some() { last.cloned().unwrap_or_else(|| design.get()) } else { design.get() }
        });
        let picked = RwSignal::new(None::<u8>);
        let options = move || self.options(choice, asked.read().0[choice], picked);
        let run = move || {
            if self.running.get_untracked().is_some() {
                return state.show_outcome(Some(requirement));
            }
            let (design, was_met) = (design.get_untracked(), untrack(|| self.verdict(requirement)) == Ok(Verdict::Met));
            self.running.set(Some(Running { follow_up, was_met }));
            self.reaction.set("");
            self.total_when_solved.set(None);
            // Running a design from a link as it is mustn't replace the saved one.
            match picked.get_untracked().filter(|to| *to != design.0[choice]) {
                Some(to) => state.adopt(design.with(choice, to)),
                None => state.before.set(None),
            }
            state.is_raised.set(false);
            state.test(requirement);
        };
        let skip = move || {
            self.reaction.set("");
            self.total_when_solved.set(None);
            state.record(Answered { requirement, was_skipped: true });
        };
        let runs = question.trials[it.trial].button.clone();
        let label =
            Signal::derive(
                move || if self.running.read().is_some() { "Skip to the outcome".to_owned() } else { runs.clone() },
            );
        // A lowered sheet has no room for the options, so it offers to raise itself instead of running the design.
        let raise = move || state.is_raised.set(true);
        let side = move || {
            self.running
                .read()
                .is_none()
                .then(|| view! { {button("Skip", "go quiet", skip)} {button("Answer", "go to-answer", raise)} })
        };
        // An answer can change what else the design misses, and with it the number of follow-ups.
        let transition = move || match self.total_when_solved.get()?.cmp(&total) {
            Ordering::Greater => Some("It also settles something that I was going to ask. "),
            Ordering::Less => Some("But it gives me more to ask about. "),
            Ordering::Equal => Some("Moving on. "),
        };
        let words = view! { <p><i>{self.reaction} {transition}</i> {it.situation.clone()}</p> <b>{it.ask.clone()}</b> };
        view! {
            <div>
                <section>
                    {titled(it.title.clone(), format!("Follow-up {number} of {total}").into())}
                    <small>{move || state.question().reason(&asked.read(), follow_up)}</small>
                    {interviewer(words.into_any())}
                </section>
                <section class="own-words">
                    <h2 id="change">"Change your design" <small>{question.choices[choice].label.clone()}</small></h2>
                    <fieldset class="radios" aria-labelledby="change" disabled=move || self.running.read().is_some()>{options}</fieldset>
                    <h2><label for="explanation">"Explain your choice"</label></h2>
                    {text_field("explanation", storage::explanation(&question.id, &it.id), "Type or dictate it as you would say it.")}
                </section>
            </div>
            {footer(side.into_any(), button(label, "go", run))}
        }
        .into_any()
    }
}
