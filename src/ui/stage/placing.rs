//! The layout of the stage on this screen: follows the stage's size and its nodes and clients, and animates from one layout to
//! the next. Knows nothing of what is drawn there.

use std::sync::Arc;

use leptos::html::Div;
use leptos::prelude::*;
use netsplit_sim::base::Endpoint;
use netsplit_view::layout::{Layout, Point, StageSize};
use netsplit_view::map::{Aim, Trips};
use netsplit_view::places::Who;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::ResizeObserver;

use crate::ui::embed::{by_touch, use_scene};
use crate::ui::lab::Lab;
use crate::ui::time_slice;

/// A layout that is compared by identity: it differs only after it was computed again.
#[derive(Clone, Debug)]
pub(crate) struct Placed(pub(crate) Arc<Layout>);

impl PartialEq for Placed {
    fn eq(&self, other: &Self) -> bool {
        Arc::ptr_eq(&self.0, &other.0)
    }
}

impl std::ops::Deref for Placed {
    type Target = Layout;

    fn deref(&self) -> &Layout {
        &self.0
    }
}

/// Somebody who is carried over the map.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Held {
    pub(crate) who: Endpoint,
    /// Where on the stage.
    pub(crate) at: Point,
    /// The place that this means.
    pub(crate) aim: Aim,
}

#[derive(Clone, Copy)]
pub(crate) struct Placing {
    /// The stage's size in CSS pixels.
    pub(crate) size: RwSignal<StageSize>,
    /// Whether the user is dragging a node, which must follow the pointer without an animation.
    pub(crate) is_in_hand: StoredValue<bool>,
    /// The layout as it is shown, also in the middle of an animation.
    pub(crate) layout: RwSignal<Placed>,
    /// Who is carried over the map.
    pub(crate) held: RwSignal<Option<Held>>,
    who: Memo<Who>,
    target: Memo<Placed>,
    /// The round trips on the map: those that a drop would make, while somebody is carried.
    pub(crate) trips: Memo<Trips>,
}

/// The duration of an animation, in milliseconds.
const GLIDE: f64 = 600.0;

impl Placing {
    /// Follows the size of an element, and the nodes and clients of a laboratory.
    pub(crate) fn new(lab: Lab, ground: NodeRef<Div>) -> Placing {
        let size = RwSignal::new(StageSize::default());
        follow_size(ground, size);
        let stacks = use_scene().is_some_and(|scene| !scene.has_tools()) && by_touch();
        let who = Memo::new(move |_| {
            let who = Who::of(&lab.frame.read());
            if stacks { who.stacked() } else { who }
        });
        let held = RwSignal::new(None::<Held>);
        let trips = Memo::new(move |_| {
            let (frame, held) = (lab.frame.read(), held.read());
            let Some(map) = &frame.map else { return Trips::default() };
            let moves = held.as_ref().map(|held| map.moving(held.who, held.aim.site.clone()));
            moves.map_or_else(|| map.trips.clone(), |command| map.trips.after(&command))
        });
        let target = Memo::new(move |_| {
            let (size, who, places) = (size.get(), who.get(), lab.places.get());
            Placed(Arc::new(who.carrying(size, &places, held.read().as_ref().map(|held| (held.who, held.at)))))
        });
        let layout = RwSignal::new(target.get_untracked());
        let placing = Placing { size, layout, is_in_hand: StoredValue::new(false), held, who, target, trips };
        let run = StoredValue::new(0_u32);
        Effect::watch(
            move || target.get(),
            move |to, from, _| {
                run.update_value(|run| *run = run.wrapping_add(1));
                match from {
                    Some(from) if !placing.is_in_hand.get_value() && glides(from, to) => {
                        placing.glide(run, placing.layout.get_untracked(), to.clone())
                    }
                    _ => placing.layout.set(to.clone()),
                }
            },
            // Call it at once: the size may be known already.
            true,
        );
        placing
    }

    /// The layout that is shown, untracked.
    pub(crate) fn now(self) -> Placed {
        self.layout.get_untracked()
    }

    /// Shows the torn sheet with its pieces pushed together by a share.
    pub(super) fn push(self, share: f32) {
        let torn = self.target.get_untracked();
        let whole = self.who.get_untracked().mended().arranged(self.size.get_untracked(), &[]);
        let pushed = whole.between(&torn, share.clamp(0.0, 0.97));
        self.layout.set(if share > 0.0 { Placed(Arc::new(pushed)) } else { torn });
    }

    /// Animates from one layout to another.
    fn glide(self, run: StoredValue<u32>, from: Placed, to: Placed) {
        let (own, began) = (run.get_value(), time_slice::now());
        fn step(placing: Placing, run: StoredValue<u32>, own: u32, began: f64, from: Placed, to: Placed) {
            if run.try_get_value() != Some(own) {
                return;
            }
            let share = ((time_slice::now() - began) / GLIDE).clamp(0.0, 1.0) as f32;
            if share >= 1.0 {
                placing.layout.try_set(to);
                return;
            }
            let eased = share * share * (3.0 - 2.0 * share);
            placing.layout.try_set(Placed(Arc::new(to.between(&from, eased))));
            request_animation_frame(move || step(placing, run, own, began, from, to));
        }
        step(self, run, own, began, from, to);
    }
}

/// Only a new arrangement of the same nodes at the same size is animated, and only if the user wants motion.
fn glides(from: &Placed, to: &Placed) -> bool {
    from.size == to.size && from.nodes.len() == to.nodes.len() && !crate::ui::prefs::wants_still()
}

fn follow_size(ground: NodeRef<Div>, size: RwSignal<StageSize>) {
    Effect::new(move |_| {
        let Some(ground) = ground.get() else { return };
        let element: web_sys::Element = (*ground).clone().unchecked_into();
        let measure = {
            let element = element.clone();
            move || {
                let (width, height) = (element.client_width() as f32, element.client_height() as f32);
                let now = StageSize { width, height };
                if size.try_get_untracked().is_some_and(|size| size != now) {
                    size.try_set(now);
                }
            }
        };
        measure();
        let on_resize = Closure::<dyn FnMut()>::new(measure);
        if let Ok(observer) = ResizeObserver::new(on_resize.as_ref().unchecked_ref()) {
            observer.observe(&element);
            on_cleanup(move || observer.disconnect());
        }
        on_resize.forget();
    });
}
