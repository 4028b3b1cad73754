//! The pictures in the list of lessons. Each is a frame of the lesson's own run, computed in the background.

use leptos::prelude::*;
use netsplit_session::lesson::StepKeyword;
use netsplit_session::session::walk::Walk;
use netsplit_view::lessons::thumbnail::{LessonThumbnail, SIZE, ThumbnailDisc};
use netsplit_view::pace::Speed;
use netsplit_view::playback::Playback;
use netsplit_view::stage::{SeenBy, StageFrame};

use super::compute::run_to_completion;
use super::fetching::fetch;

/// How many of a lesson's runs are searched for an eventful picture.
const RUNS_SEARCHED: usize = 3;

/// The end of the lesson's first run in which something can be seen. `None` if the lesson can't be loaded or has no run.
pub(super) async fn compute(id: &str) -> Option<LessonThumbnail> {
    let (lesson, _) = fetch(id, None).await.ok()?;
    let runs = (0..lesson.steps.len()).filter(|step| lesson.steps[*step].kind.word() == StepKeyword::Run);
    let mut picture = None;
    for step in runs.take(RUNS_SEARCHED) {
        let start = run_to_completion(Walk::jump_to(&lesson, step).ok()?).await.ok()?;
        let end = run_to_completion(Walk::solve(&lesson, start).ok()?).await.ok()?;
        let playback = Playback::without_invariants(end.trunk, Speed::Story { skip_quiet: true });
        if picture.insert(LessonThumbnail::of(&StageFrame::at_cursor(&playback, SeenBy::Observer))).is_eventful() {
            break;
        }
    }
    picture
}

/// Draws a thumbnail. The card's text says what the lesson is about, so it is hidden from screen readers.
pub(super) fn thumbnail_view(LessonThumbnail { pieces, tears, links, discs }: LessonThumbnail) -> AnyView {
    let disc = |ThumbnailDisc { x, y, radius, class, text, badge }| {
        view! {
            <g class=class transform=format!("translate({x:.0} {y:.0})")>
                <circle r=radius.to_string() />
                <text>{text}</text>
                {badge.map(|badge| view! { <path class="leads" d=format!("M0 {}a7.5 7.5 0 1 0 .1 0z{badge}", -radius - 10.0) /> })}
            </g>
        }
    };
    view! {
        <svg viewBox=format!("0 0 {} {}", SIZE.0, SIZE.1) aria-hidden="true">
            {pieces.into_iter().map(|(hue, data)| view! { <path class=format!("piece {}", hue.class()) d=data /> }).collect_view()}
            <path class="torn" d=tears />
            <path d=links />
            {discs.into_iter().map(disc).collect_view()}
        </svg>
    }
    .into_any()
}
