//! The plot of a sweep, whose dots lead to their runs.

use leptos::html::Div;
use leptos::prelude::*;
use netsplit_load::link;
use netsplit_load_view::load::{Dot, SweepPlot};
use netsplit_sim::base::SimTime;
use web_sys::{KeyboardEvent, MouseEvent, PointerEvent};

use super::Sweeper;
use crate::ui::kit::element_size::use_size;
use crate::ui::pages::load::drawing::picture;

/// The sweep's interactive plot, with a dot for each run. Pointing at a dot describes its run, and clicking opens it.
pub(super) fn plot(sweeper: Sweeper) -> impl IntoView {
    let element = NodeRef::<Div>::new();
    let [width, height] = use_size(element);
    let focus = Memo::new(move |_| sweeper.focus());
    let plot = Memo::new(move |_| match width.get() {
        0.0 => SweepPlot::default(),
        width => sweeper.results.read().plot(width, height.get(), focus.get()),
    });
    let near = move |event: &MouseEvent| {
        let frame = element.get_untracked()?.get_bounding_client_rect();
        plot.read_untracked()
            .dot_near(f64::from(event.client_x()) - frame.left(), f64::from(event.client_y()) - frame.top())
    };
    let point_at = move |dot: Option<Dot>| {
        if sweeper.pointed.get_untracked() != dot {
            sweeper.pointed.set(dot);
        }
    };
    let open = move |dot: Dot| {
        sweeper.stop();
        sweeper.keep_results();
        let scenario = sweeper.results.with_untracked(|it| it.sweep.scenario(&it.scenario, dot.run));
        let _ = window().location().set_href(&format!("?page=load#{}", link::encode(&scenario, SimTime::ZERO)));
    };
    // A finger can't hover, so its first tap describes a dot and its second opens it.
    let click = move |event: MouseEvent| match near(&event) {
        Some(dot) if sweeper.pointed.get_untracked().is_some_and(|it| it.run == dot.run) => open(dot),
        dot => point_at(dot),
    };
    let hover = move |event: PointerEvent| {
        if event.pointer_type() != "touch" {
            point_at(near(&event).filter(|_| event.type_() != "pointerleave"));
        }
    };
    let press = move |event: KeyboardEvent| {
        let (current, sweep) = (sweeper.pointed.get_untracked(), sweeper.results.read_untracked().sweep);
        let step = match (event.key().as_str(), current) {
            ("Enter", Some(dot)) => return open(dot),
            ("Escape", _) => return point_at(None),
            ("ArrowRight", _) => i64::from(sweep.seeds * sweep.series()),
            ("ArrowLeft", _) => -i64::from(sweep.seeds * sweep.series()),
            ("ArrowDown", _) => 1,
            ("ArrowUp", _) => -1,
            _ => return,
        };
        event.prevent_default();
        let wanted = current.map_or(0, |dot| i64::from(dot.run) + step);
        point_at(plot.read_untracked().dots.iter().copied().find(|dot| i64::from(dot.run) == wanted).or(current));
    };
    view! {
        <div
            class="load-stage sweep-plot"
            class:is-pointing=move || sweeper.pointed.read().is_some()
            node_ref=element
            tabindex="0"
            role="application"
            aria-label="Plot of all runs. The arrow keys choose a run, and Enter opens it."
            on:pointermove=hover
            on:pointerleave=hover
            on:click=click
            on:keydown=press
        >
            {picture(Memo::new(move |_| plot.read().drawing.clone()), [width, height])}
            <div class="sweep-tip" aria-live="polite">{move || tip(sweeper, plot, width)}</div>
        </div>
    }
}

/// Describes the run whose dot is pointed at.
fn tip(sweeper: Sweeper, plot: Memo<SweepPlot>, width: RwSignal<f64>) -> Option<impl IntoView> {
    let pointed = sweeper.pointed.get()?;
    // The scale changes as runs finish, and takes the dot along.
    let same = plot.read().dots.iter().copied().filter(|dot| dot.run == pointed.run).collect::<Vec<_>>();
    let dot =
        same.into_iter().min_by(|one, other| (one.y - pointed.y).abs().total_cmp(&(other.y - pointed.y).abs()))?;
    let lines = sweeper.results.read().describe(dot.run).into_iter().map(|line| view! { <span>{line}" "</span> });
    let left = if dot.x > 250.0 { dot.x - 240.0 } else { (dot.x + 16.0).min(width.get() - 226.0) };
    Some(view! {
        <i style:left=format!("{}px", dot.x) style:top=format!("{}px", dot.y)></i>
        <p style:left=format!("{left}px") style:top=format!("{}px", if dot.y > 130.0 { dot.y - 120.0 } else { dot.y + 14.0 })>
            {lines.collect_view()} <b>"Click to open this run →"</b>
        </p>
    })
}
