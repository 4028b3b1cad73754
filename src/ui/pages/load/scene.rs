//! The stage and the timeline of a run under load in an embedded view, which never scrolls.

use leptos::html::Div;
use leptos::prelude::*;
use netsplit_load_view::load::{Area, Moment, TimelineKind};

use super::player::Player;
use super::{error_bar, main_action, narration, stage_with, timeline};
use crate::ui::kit::element_size::use_size;
use crate::ui::kit::icon::Icon;
use crate::ui::pages::embed::slide_scale;

/// Both, fitted into their box, and whether there is only room for one. Then `shows_chart` says which.
pub(crate) fn picture(player: Player, shows_chart: Signal<bool>, is_busy: Signal<bool>) -> (AnyView, Signal<bool>) {
    let element = NodeRef::<Div>::new();
    let [width, height] = use_size(element);
    let fit = Memo::new(move |_| player.moment.read().fit(width.get(), height.get()));
    let part = move |is_chart: bool, content: AnyView| {
        let place = move || if is_chart { (fit.get().timeline, 1.0) } else { (fit.get().stage, fit.get().scale) };
        let px = move |length: fn(Area, f64) -> f64| move || format!("{}px", length(place().0, place().1).floor());
        view! {
            <div
                class:behind=move || fit.read().is_either && shows_chart.get() != is_chart
                style:left=px(|area, _| area.x)
                style:top=px(|area, _| area.y)
                style:width=px(|area, scale| area.width / scale)
                style:height=px(|area, scale| area.height / scale)
                style:scale=move || place().1.to_string()
            >
                {content}
            </div>
        }
    };
    let stage =
        stage_with(player, Moment::least_height, Callback::new(move |shard| player.chosen_shard.set(Some(shard))));
    let picture = view! {
        <div class="stages load-scene" class:is-playing=player.playhead.is_playing aria-busy=move || is_busy.get().to_string()>
            <div class="window under-load" node_ref=element>{part(false, stage.into_any())} {part(true, timeline(player).into_any())}</div>
            {error_bar(player.error)}
        </div>
    };
    (picture.into_any(), Signal::derive(move || fit.read().is_either))
}

/// The button for where there is room for either the stage or the timeline.
pub(crate) fn stage_or_chart(shows_chart: RwSignal<bool>) -> impl IntoView {
    view! {
        <button type="button" class="go quiet stage-or-chart" on:click=move |_| shows_chart.update(|it| *it = !*it)>
            {move || if shows_chart.get() { "Stage" } else { "Chart" }}
        </button>
    }
}

/// A run in another page's frame, with Play, its headline and its main fault, but without its settings.
pub(super) fn embedded(player: Player, is_slide: bool) -> AnyView {
    let shows_chart = RwSignal::new(player.moment.read_untracked().timeline_kind() == TimelineKind::Chart);
    let (picture, is_either) = picture(player, shows_chart.into(), player.is_behind.into());
    let (told, is_playing, scale) =
        (narration(player, Signal::stored(None)), player.playhead.is_playing, slide_scale());
    view! {
        <main class="scene bare alone" class:present=is_slide style=("--slide-scale", move || format!("{:.4}", scale.get())) id="lab">
            {picture}
            <div class="scene-foot" role="group" aria-label="Playback">
                <button type="button" class="key play" aria-label=move || if is_playing.get() { "Pause" } else { "Play" } on:click=move |_| player.toggle()>
                    <Icon name=Signal::derive(move || if is_playing.get() { "pause" } else { "play" }) />
                </button>
            </div>
            <section class="story" aria-label="What happened">
                <div>
                    <h1 class="happened">{move || told.read().headline.clone()}</h1>
                    <p class="matters">{move || told.read().detail.clone()}</p>
                </div>
                <p class="deeds">{main_action(player)} {move || is_either.get().then(|| stage_or_chart(shows_chart))}</p>
            </section>
        </main>
    }
    .into_any()
}
