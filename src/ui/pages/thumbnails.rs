//! The thumbnails in the lists of lessons and scenarios. Each comes from a real run, which is simulated when its card
//! nears the viewport.

use std::pin::Pin;

use leptos::html::Div;
use leptos::prelude::*;
use leptos::task::spawn_local;
use netsplit_load::LoadScenario;
use netsplit_load_view::load::{Drawing, LoadRun, Topic};
use netsplit_view::stage::thumbnail::{SIZE, Thumbnail, ThumbnailDisc};

use super::search::Search;
use crate::ui::pages::load::drawing::scaled;
use crate::ui::pages::load::player::simulate_in_slices;

/// A thumbnail is drawn once it is within this many pixels of the viewport.
const PRELOAD_MARGIN: f64 = 400.0;

/// A card's thumbnail, of a cluster's run or of a run under load.
#[derive(Clone)]
pub(crate) enum Picture {
    Cluster(Thumbnail),
    UnderLoad(Drawing),
}

impl Picture {
    /// Simulates a load scenario in time slices up to the moment that its thumbnail shows, and draws that moment.
    pub(crate) async fn under_load(scenario: LoadScenario, topic: Topic) -> Option<Self> {
        let mut run = LoadRun::new(scenario, topic).ok()?;
        let time = run.thumbnail_time();
        simulate_in_slices(&mut run, time).await;
        run.thumbnail().map(Self::UnderLoad)
    }

    fn view(self) -> AnyView {
        match self {
            Self::Cluster(thumbnail) => thumbnail_view(thumbnail),
            Self::UnderLoad(drawing) => scaled(drawing, (SIZE.0.into(), SIZE.1.into())),
        }
    }
}

/// A box for the thumbnail that `run` computes, on a page that has only a few.
pub(crate) fn thumbnail_box(run: impl Future<Output = Option<Picture>> + 'static) -> AnyView {
    let result = RwSignal::new(None);
    spawn_local(async move { _ = result.try_set(run.await) });
    view! { <div class="thumbnail">{move || result.get().map(Picture::view)}</div> }.into_any()
}

/// A thumbnail that hasn't been drawn yet.
struct Pending {
    element: NodeRef<Div>,
    run: Pin<Box<dyn Future<Output = Option<Picture>>>>,
    result: RwSignal<Option<Picture>>,
}

/// The thumbnails that are waiting to be drawn, one at a time.
#[derive(Clone, Copy)]
pub(crate) struct ThumbnailQueue {
    pending: StoredValue<Vec<Pending>, LocalStorage>,
    is_drawing: StoredValue<bool>,
}

impl ThumbnailQueue {
    /// The queue of a list that is hidden while `search` is active.
    pub(crate) fn new(search: Search) -> Self {
        let queue = Self { pending: StoredValue::new_local(Vec::new()), is_drawing: StoredValue::new(false) };
        let scrolled = window_event_listener(leptos::ev::scroll, move |_| queue.draw());
        let resized = window_event_listener(leptos::ev::resize, move |_| queue.draw());
        on_cleanup(move || {
            scrolled.remove();
            resized.remove();
        });
        Effect::new(move |_: Option<()>| {
            if !search.is_active() {
                request_animation_frame(move || queue.draw());
            }
        });
        queue
    }

    /// A box for the thumbnail that `run` computes. A card still works as a link if that fails.
    pub(crate) fn view(self, run: impl Future<Output = Option<Picture>> + 'static) -> AnyView {
        let (element, result) = (NodeRef::<Div>::new(), RwSignal::new(None));
        self.pending.update_value(|all| all.push(Pending { element, run: Box::pin(run), result }));
        // The box has no position until it is on the page.
        request_animation_frame(move || self.draw());
        view! { <div class="thumbnail" node_ref=element>{move || result.get().map(Picture::view)}</div> }.into_any()
    }

    /// Starts drawing the pending thumbnails near the viewport, unless that is already under way.
    pub(crate) fn draw(self) {
        if self.is_drawing.try_get_value() != Some(false) {
            return;
        }
        self.is_drawing.set_value(true);
        spawn_local(async move {
            while let Some(next) = self.take_nearby() {
                next.result.try_set(next.run.await);
            }
            self.is_drawing.try_set_value(false);
        });
    }

    /// Removes and returns a pending thumbnail that is near the viewport.
    fn take_nearby(self) -> Option<Pending> {
        let bottom = window().inner_height().ok()?.as_f64()? + PRELOAD_MARGIN;
        let is_near = |it: &Pending| {
            let place = it.element.try_get_untracked().flatten().map(|place| place.get_bounding_client_rect());
            place.is_some_and(|place| place.height() > 0.0 && place.bottom() > -PRELOAD_MARGIN && place.top() < bottom)
        };
        let take = |all: &mut Vec<Pending>| {
            all.retain(|it| !it.result.is_disposed());
            all.iter().position(is_near).map(|at| all.remove(at))
        };
        self.pending.try_update_value(take).flatten()
    }
}

/// Draws a thumbnail. The card's text says what it is about, so it is hidden from screen readers.
fn thumbnail_view(Thumbnail { pieces, tears, links, discs }: Thumbnail) -> AnyView {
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
