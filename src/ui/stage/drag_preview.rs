//! The preview while a node or client is dragged over the map: where it was, where it would land, and what that would
//! change.

use std::cmp::Ordering;

use leptos::prelude::*;
use netsplit_view::layout::{Point, Rect};
use netsplit_view::map::{MoveEffect, place_name, project_site};
use netsplit_view::scoreboard::expected_stale_percent;

use super::layout_state::{LayoutState, MapDrag, contacts};
use super::map::label_at;
use crate::ui::run_state::{RunState, use_run_state};
use crate::ui::text_width::Ruler;

/// While a node or client is dragged over the map, marks where it came from.
#[component]
pub(super) fn DragPreview() -> impl IntoView {
    let (run_state, placing) = (use_run_state(), expect_context::<LayoutState>());
    let marks = move || {
        let (drag, layout, frame) = (placing.map_drag.get()?, placing.layout.read(), run_state.frame.read());
        let map = layout.map.as_ref()?;
        let from = map.to_stage(project_site(frame.map.as_ref()?.site(drag.endpoint)?));
        let over = from.towards(drag.at, 0.5).minus(Point::new(0.0, 0.3 * from.distance(drag.at)));
        let trail = format!(
            "M{:.1} {:.1}Q{:.1} {:.1} {:.1} {:.1}",
            from.x,
            from.y - 13.0,
            over.x,
            over.y.max(0.0),
            drag.at.x,
            drag.at.y - 34.0
        );
        Some(format!("M{:.1} {:.1}a13 13 0 1 0 .1 0", from.x, from.y - 13.0) + &trail)
    };
    view! { <path class="carried" d=marks></path> }
}

/// The card that says what dropping the dragged node or client would change. Adds what it covers to `taken`.
pub(super) fn move_card(
    run_state: RunState,
    placing: LayoutState,
    drag: &MapDrag,
    taken: &mut Vec<Rect>,
) -> Option<AnyView> {
    let (frame, layout) = (run_state.frame.read(), placing.layout.read());
    let (map, who) = (frame.map.as_ref()?, drag.endpoint);
    let client = frame.clients.iter().find(|client| who == client.id.into());
    let name = client.map_or_else(|| who.to_string(), |client| client.name.clone());
    let (from, to) = (place_name(&map.site(who)?.name), place_name(&drag.target.site.name));
    let title =
        if layout.is_tall { format!("Moving {name} to {to}") } else { format!("Moving {name} from {from} to {to}") };
    let (trips, scenario) = (placing.round_trips.read(), run_state.scenario()?);
    let in_ms = |MoveEffect { subject, before, after }| {
        (subject, [before, after].map(|time| time.map(|it| (it.0 + 500) / 1_000)), " ms", "tone-wait")
    };
    let mut effects: Vec<_> =
        map.move_effects(who, &trips, &frame.clients, &contacts(run_state)).into_iter().map(in_ms).collect();
    if let stale @ [Some(_), Some(_)] = [&map.round_trips, &*trips].map(|it| expected_stale_percent(&scenario, map, it))
    {
        effects.insert(effects.len().min(1), ("Stale reads".to_owned(), stale, "%", "tone-bad"));
        effects.truncate(4);
    }
    let size = (Ruler(13.0).bold_width(&title).max(236.0) + 30.0, 42.0 + 22.0 * effects.len() as f32);
    // At the bottom right. If nothing is free, it lies over the cards, which can't be used during a drag anyway.
    let wish = Point::new(0.64 * layout.size.width, layout.size.height);
    let last_resort = Rect::new((layout.size.width - size.0) / 2.0, layout.size.height - size.1 - 8.0, size.0, size.1);
    let rect = layout.free_rect(wish, (size.0 + 24.0, size.1), taken).unwrap_or(last_resort);
    let row = |(subject, [before, after], unit, worse): (String, [Option<u64>; 2], &str, &'static str)| {
        let figure = |value: Option<u64>| value.map_or_else(|| "never".to_owned(), |it| format!("{it}{unit}"));
        let tone = match after.unwrap_or(u64::MAX).cmp(&before.unwrap_or(u64::MAX)) {
            Ordering::Less => "tone-ok",
            Ordering::Equal => "tone-plain",
            Ordering::Greater => worse,
        };
        view! { <span>{subject}</span><small>{figure(before) + " →"}</small><b class=tone>{figure(after)}</b> }
    };
    let origin = layout.map.as_ref()?.to_stage(project_site(map.site(who)?));
    let was = format!("{name} was in {from}");
    let was_size = (Ruler(12.0).plain_width(&was), 16.0);
    taken.push(rect);
    let was_rect = layout.free_rect(origin.minus(Point::new(20.0 + was_size.0 / 2.0, 10.0)), was_size, taken);
    taken.extend(was_rect.into_iter().chain([Rect::around(origin, 26.0, 26.0)]));
    let (left, top) = (format!("{:.0}px", rect.centre().x), format!("{:.0}px", rect.centre().y));
    let card = view! {
        {was_rect.filter(|_| from != to).map(|it| label_at("origin", it.centre(), String::new(), was))}
        <div class="effect" style:left=left style:top=top><strong>{title}</strong>{effects.into_iter().map(row).collect_view()}</div>
    };
    Some(card.into_any())
}
