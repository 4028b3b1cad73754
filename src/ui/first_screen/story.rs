//! What the reader of the first screen can do next, and a speaker with one press.

use leptos::prelude::*;
use leptos::task::spawn_local;
use netsplit_view::first_screen::{self, Deed, Story};
use netsplit_view::partition_preview::offered;
use netsplit_view::playback::Playback;
use netsplit_view::stage::{SeenBy, StageFrame};

use crate::ui::desk::load;
use crate::ui::lab::Lab;
use crate::ui::settings::run_again::run_again;
use crate::ui::{interventions, prefs};

/// What a button of this story says, and what it does; a link for the last ones.
pub(crate) fn button(lab: Lab, deed: Deed) -> AnyView {
    let (id, words, press): (_, _, fn(Lab)) = match deed {
        Deed::Cut => ("cut-for-me", "Cut it for me", cut),
        Deed::BothAnswer => ("both-answer", "What if both sides answered?", answer_both),
        Deed::Mend => ("mend", "Mend the cable", mend),
        Deed::Again => ("again", "Try your own cut", load::begin_again),
        Deed::Learn => {
            let (lesson, minutes) = first_screen::LESSON;
            let words = format!("Why? Learn it in {minutes} minutes");
            return view! { <a class="go" id="learn" href=format!("?lesson={lesson}")>{words}</a> }.into_any();
        }
    };
    view! { <button type="button" class="go" id=id on:click=move |_| press(lab)>{words}</button> }.into_any()
}

/// What a speaker can do next; `None` while that is still to be told. Tracked.
pub(crate) fn next_deed(lab: Lab) -> Option<Deed> {
    let frame = lab.frame.get();
    lab.read(|playback| Story::of(playback, &frame)).unwrap_or_default().next.first().copied()
}

/// Whether a press of a speaker's remote has anything left to tell. Tracked.
pub(crate) fn goes_on(lab: Lab) -> bool {
    !matches!(next_deed(lab), Some(Deed::Learn | Deed::Again))
}

/// Goes on in the story by one press. Returns whether there was anything left to tell.
pub(crate) fn advance(lab: Lab) -> bool {
    match untrack(|| next_deed(lab)) {
        Some(Deed::Cut) => cut(lab),
        Some(Deed::BothAnswer) => answer_both(lab),
        Some(Deed::Mend) => mend(lab),
        Some(Deed::Learn | Deed::Again) => return false,
        // What will be said next comes at once.
        None => skip(lab),
    }
    true
}

fn cut(lab: Lab) {
    let frame = lab.frame.get_untracked();
    lab.act(&first_screen::split(&offered(&frame), frame.clients.len()));
    go_on(lab);
}

fn mend(lab: Lab) {
    interventions::heal_all(lab);
    go_on(lab);
}

/// Shows the same cut with servers that all answer.
fn answer_both(lab: Lab) {
    let prepared = lab.read(|playback| first_screen::both_answer(playback, &lab.former_classes.get_value()));
    let Some(Ok(prepared)) = prepared else { return };
    spawn_local(async move {
        run_again(lab, prepared, &[]).await;
        go_on(lab);
    });
}

/// What was done takes effect: time runs. Who wants no motion sees the result at once.
pub(crate) fn go_on(lab: Lab) {
    if prefs::wants_still() { skip(lab) } else { lab.play() }
}

/// Goes to the next moment at which there is something to say.
fn skip(lab: Lab) {
    lab.change(|playback: &mut Playback| {
        playback.play();
        for _ in 0..FRAMES {
            playback.tick(FRAME);
            let frame = StageFrame::of(playback.session().cluster(), SeenBy::Observer);
            let story = Story::of(playback, &frame);
            if story.is_over || !story.is_broken && !story.next.is_empty() && !story.line.is_empty() {
                break;
            }
        }
        playback.pause();
    });
}

/// The frames that are passed at once at most, and their length in microseconds: 20 s in all.
const FRAMES: usize = 200;
const FRAME: u64 = 100_000;
