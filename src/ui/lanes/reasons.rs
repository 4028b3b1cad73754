//! The numbers 1, 2, 3 that link the sentence, the stage and the lanes: when they are shown, and where they stand.

use leptos::prelude::*;
use netsplit_sim::base::Endpoint;
use netsplit_view::lanes::Lanes;
use netsplit_view::layout::{Layout, Point};
use netsplit_view::people::{Reason, why};
use netsplit_view::stage::SeenBy;

use crate::ui::embed::use_scene;
use crate::ui::lab::Lab;
use crate::ui::time_cable::Slider;

const RADIUS: f32 = 10.0;

/// Keeps the reasons current while the caller is on the page. They are for a single run that stands still, and take the line below the
/// sentence: not while a bet, a lesson or a frame needs it.
pub(super) fn follow(lab: Lab) {
    let has_room = use_scene().is_none();
    Effect::new(move |_| {
        let is_free = lab.guided.address.read().is_empty() && lab.twin.read().is_none() && lab.hides_after().is_none();
        let is_shown = has_room && is_free && !lab.clock.read().is_playing && lab.seen_by.get() == SeenBy::Observer;
        let reasons = is_shown.then(|| lab.read(why)).flatten().unwrap_or_default();
        if *lab.reasons.read_untracked() != reasons {
            lab.reasons.set(reasons);
        }
    });
    on_cleanup(move || drop(lab.reasons.try_set(Vec::new())));
}

/// On a person's lane it stands left of their answer.
pub(super) fn on_lanes(reasons: &[Reason], lanes: &Lanes, slider: Slider) -> AnyView {
    let view = slider.view.get();
    numbers(reasons, &|reason| {
        let row = lanes.lanes.iter().position(|lane| lane.end == reason.end)?;
        let x = slider.scale.with_value(|scale| scale.share(reason.at)) * view.zoom * slider.room() - view.left;
        let label = lanes.answers.iter().find(|it| it.row == row && (it.left..=it.left + it.width).contains(&x));
        Some(Point::new(label.map_or(x as f32, |it| it.left as f32 - RADIUS), lanes.lanes[row].y as f32))
    })
}

pub(crate) fn on_stage(reasons: &[Reason], layout: &Layout) -> AnyView {
    numbers(reasons, &|reason| match (reason.end, layout.handle.filter(|_| reason.is_cut)) {
        (_, Some((handle, radius))) => Some(handle.plus(Point::new(0.0, radius + 2.0 * RADIUS))),
        _ if reason.is_cut => None,
        (Endpoint::Node(node), _) => layout.node(node).map(|it| it.centre.plus(Point::new(0.8, -0.8).times(it.radius))),
        (Endpoint::Client(client), _) => {
            layout.client(client).map(|it| Point::new(it.card.right() - 1.8 * RADIUS, it.card.y + 1.6 * RADIUS))
        }
    })
}

/// A number that would lie on a later one moves to the left of it.
fn numbers(reasons: &[Reason], place: &dyn Fn(&Reason) -> Option<Point>) -> AnyView {
    let mut taken: Vec<Point> = Vec::new();
    let number = |(before, reason): (usize, &Reason)| {
        let mut at = place(reason)?;
        for other in &taken {
            if other.distance(at) < 2.0 * RADIUS {
                at.x = other.x - 2.2 * RADIUS;
            }
        }
        taken.push(at);
        let to = format!("translate({:.1} {:.1})", at.x, at.y);
        Some(
            view! { <g class="reason" aria-hidden="true" transform=to><circle r=RADIUS></circle><text y="4.5">{before + 1}</text></g> },
        )
    };
    reasons.iter().enumerate().rev().map(number).collect_view().into_any()
}
