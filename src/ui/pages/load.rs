//! The page of a run under load, and the page of a sweep.

pub(crate) mod controls;
pub(crate) mod drawing;
pub(crate) mod panel;
pub(crate) mod player;
pub(crate) mod scene;
pub(crate) mod sharing;
pub(crate) mod source;
mod sweep;

use leptos::html::Div;
use leptos::prelude::*;
use leptos::task::spawn_local;
use netsplit_load::Action;
use netsplit_load_view::load::{Area, LoadRun, Moment, Narration, StageButton};
use netsplit_sim::base::SimTime;

use crate::ui::kit::element_size::use_size;
use crate::ui::kit::header::Header;
use crate::ui::kit::url_parameters::Query;
use drawing::picture;
use player::Player;
use source::Opened;

/// The page of the run that the address asks for.
pub(super) fn run_page(query: Query) -> AnyView {
    page(query, false, run_view)
}

/// The page of the sweep that the address asks for.
pub(super) fn sweep_page(query: Query) -> AnyView {
    page(query, true, |opened, query| Ok(framed(query, sweep::sweep_view(opened)?)))
}

fn page(query: Query, is_sweep: bool, render: fn(Opened, &Query) -> Result<AnyView, String>) -> AnyView {
    let (opened, asked) = (RwSignal::new(None::<Result<Opened, String>>), query.clone());
    spawn_local(async move { opened.set(Some(Opened::from_address(&asked, is_sweep).await)) });
    let content = move || {
        let message = match opened.get().map(|it| untrack(|| render(it?, &query))) {
            Some(Ok(view)) => return view,
            None => view! { <main class="page"><p role="status">"Loading …"</p></main> }.into_any(),
            Some(Err(why)) => view! {
                <main class="page replay-empty">
                    <h1>"This run can’t be opened"</h1>
                    <p role="alert">{sentence(&why)}</p>
                    <p><a href="?page=explore">"All scenarios"</a></p>
                </main>
            }
            .into_any(),
        };
        framed(&query, message)
    };
    content.into_any()
}

fn framed(query: &Query, content: AnyView) -> AnyView {
    view! { <div class="replay under-load">{(!query.is_scene).then(|| view! { <Header /> })} {content}</div> }
        .into_any()
}

/// An error message of the engine, as a sentence.
pub(super) fn sentence(message: &str) -> String {
    let mut letters = message.chars().filter(|letter| *letter != '`');
    letters.next().map(|first| first.to_ascii_uppercase()).into_iter().chain(letters).chain(['.']).collect()
}

/// A dismissible alert that shows the error while there is one.
pub(crate) fn error_bar(error: RwSignal<Option<String>>) -> impl IntoView {
    let bar = move |text: String| {
        let dismiss = move |_| error.set(None);
        view! { <p class="replay-error" role="alert">{sentence(&text)} " " <button type="button" class="link" on:click=dismiss>"Dismiss"</button></p> }
    };
    move || error.get().map(bar)
}

/// Sets the document's title, starts the load scenario, and renders its stage, timeline and settings panel.
fn run_view(opened: Opened, query: &Query) -> Result<AnyView, String> {
    document().set_title(&format!("{} – Netsplit", opened.scenario.title));
    let (player, parameters) = (Player::start(&opened)?, Query::pairs());
    let has = |name: &str, value: &str| parameters.iter().any(|it| it.0 == name && it.1.eq_ignore_ascii_case(value));
    // Below this width, the settings are a sheet that would cover the picture.
    let has_room = window().match_media("(min-width: 70rem)").ok().flatten().is_some_and(|it| it.matches());
    let is_slide = has("mode", "present");
    if query.is_scene && (is_slide || !has_room) && !has("controls", "full") {
        return Ok(scene::embedded(player, is_slide));
    }
    let dialog = sharing::provide(player, &query.fragment);
    let content = view! {
        {error_bar(player.error)}
        <main class="replay-frame" class:is-playing=player.playhead.is_playing aria-busy=move || player.is_behind.get().to_string()>
            {run_column(player, main_action(player).into_any(), Signal::stored(None))}
            {panel::panel(player, &opened)}
        </main>
        {dialog}
    };
    Ok(framed(query, content.into_any()))
}

/// The button beside the headline: the picture's own replay, or else the fault or repair that suits the moment.
pub(crate) fn main_action(player: Player) -> impl IntoView {
    let action = Memo::new(move |_| player.moment.read().main_action(player.selected()));
    let replay = move || player.moment.read().replay().filter(|_| !action.read().is_repair());
    let label = Memo::new(move |_| replay().map_or_else(|| action.read().label.clone(), |it| it.label.to_owned()));
    let press = move |_| match untrack(replay) {
        Some(replay) => player.replay(replay),
        None => player.act(action.get_untracked().action),
    };
    view! { <button type="button" class="go" class:is-replay=move || replay().is_some() on:click=press>{label}</button> }
}

/// The headline and the line under it. `detail` replaces that line.
pub(crate) fn narration(player: Player, detail: Signal<Option<&'static str>>) -> Memo<Narration> {
    Memo::new(move |_| {
        let (moment, time) = (player.moment.read(), player.time.get());
        let mut told = match player.is_catching_up() {
            true => Narration {
                headline: format!("Simulating up to {} s …", time.0 / 1_000_000),
                detail: "The picture is catching up with the playhead.".to_owned(),
            },
            false => moment.narration(),
        };
        detail.get().into_iter().for_each(|detail| detail.clone_into(&mut told.detail));
        told
    })
}

/// The headline with a `button` beside it, the stage and the timeline. `detail` replaces the line under the headline.
pub(crate) fn run_column(player: Player, button: AnyView, detail: Signal<Option<&'static str>>) -> AnyView {
    let narration = narration(player, detail);
    view! {
        <div class="replay-main">
            <div class="replay-head">
                <h1>{move || narration.read().headline.clone()}</h1>
                {button}
                <p>{move || narration.read().detail.clone()}</p>
            </div>
            {stage(player)}
            {timeline(player)}
        </div>
    }
    .into_any()
}

/// The drawing of the system at the playhead, with a button over each shard to select it, and over each of its own controls.
pub(crate) fn stage(player: Player) -> impl IntoView {
    stage_with(player, Moment::stage_height, Callback::new(move |shard| player.chosen_shard.set(Some(shard))))
}

/// The same with another least height for its width, and where a press on a shard calls `choose`.
pub(crate) fn stage_with(
    player: Player,
    least_height: fn(&Moment, f64) -> f64,
    choose: Callback<usize>,
) -> impl IntoView {
    let element = NodeRef::<Div>::new();
    let [width, height] = use_size(element);
    let drawing = Memo::new(move |_| match width.get() {
        0.0 => Default::default(),
        width => player.moment.read().stage(width, height.get(), player.selected()),
    });
    let targets = Memo::new(move |_| drawing.read().shards.clone());
    let target = move |(shard, (area, name)): (usize, (Area, String))| {
        view! {
            <button
                type="button"
                aria-label=name
                aria-pressed=move || (player.selected() == shard).to_string()
                style:left=px(area.x)
                style:top=px(area.y)
                style:width=px(area.width)
                style:height=px(area.height)
                on:click=move |_| choose.run(shard)
            ></button>
        }
    };
    let marks = Memo::new(move |_| {
        player.marked_shards.read().iter().filter_map(|shard| drawing.read().area_of(*shard)).collect::<Vec<_>>()
    });
    let mark = |area: Area| {
        view! { <div class="load-mark" style:left=px(area.x) style:top=px(area.y) style:width=px(area.width) style:height=px(area.height)></div> }
    };
    let controls = Memo::new(move |_| drawing.read().buttons.clone());
    let least = move || format!("{}px", least_height(&player.moment.read(), width.get()));
    view! {
        <div class="load-stage" node_ref=element style:min-height=least>
            {picture(drawing, [width, height])}
            {move || marks.get().into_iter().map(mark).collect_view()}
            {move || targets.get().into_iter().enumerate().map(target).collect_view()}
            <For each=move || 0..controls.read().len() key=|at| *at children=move |at| stage_button(player, controls, at) />
        </div>
    }
}

fn px(length: f64) -> String {
    format!("{}px", length.round())
}

/// The button over a control that the stage has drawn. It stays the same element when that changes, so it keeps the focus.
fn stage_button(player: Player, controls: Memo<Vec<StageButton>>, at: usize) -> impl IntoView {
    let control = Memo::new(move |_| controls.read().get(at).cloned());
    let is_allowed = Memo::new(move |_| control.get().is_some_and(|it| player.allows(it.action)));
    let length = move |of: fn(Area) -> f64| move || control.get().map(|it| px(of(it.area)));
    let press = move |_| match control.get_untracked().map(|it| it.action) {
        Some(Action::Set(setting, value)) => player.set(setting, value),
        Some(action) => player.act(action),
        None => {}
    };
    view! {
        <button
            type="button"
            class="stage-control"
            aria-label=move || control.get().map(|it| it.name)
            aria-pressed=move || control.get().and_then(|it| it.is_pressed).map(|it| it.to_string())
            title=move || (!is_allowed.get()).then_some("This step doesn’t let you change it")
            disabled=move || !is_allowed.get()
            style:left=length(|area| area.x)
            style:top=length(|area| area.y)
            style:width=length(|area| area.width)
            style:height=length(|area| area.height)
            on:click=press
        ></button>
    }
}

/// The timeline of a run under load: its chart, the slider for seeking, and the playback buttons.
pub(crate) fn timeline(player: Player) -> impl IntoView {
    timeline_with(player, player.buttons())
}

/// The same with other buttons.
pub(crate) fn timeline_with(player: Player, buttons: AnyView) -> impl IntoView {
    let kind = Memo::new(move |_| player.moment.read().timeline_kind());
    let element = NodeRef::<Div>::new();
    let [width, height] = use_size(element);
    let drawing = Memo::new(move |_| match width.get() {
        0.0 => Default::default(),
        width => player.read(|run| run.timeline(&player.moment.read(), width, height.get())),
    });
    let margins = move || kind.get().margins();
    let seconds = |time: SimTime| (time.0 as f64 / 1e6).to_string();
    let end = move || {
        player.moment.track();
        seconds(player.read(LoadRun::axis_end).max(player.time.get()))
    };
    let seek = move |event| {
        let tenths = event_target_value(&event).parse::<f64>().map_or(0, |it| (it * 10.0).round() as u64);
        player.seek(SimTime(tenths * 100_000));
    };
    view! {
        <div class=move || format!("load-timeline {}", kind.get().class())>
            {buttons}
            <div class="replay-plot" node_ref=element>
                {picture(drawing, [width, height])}
                <input
                    type="range"
                    aria-label="Time in seconds"
                    min="0"
                    step="0.1"
                    max=end
                    prop:value=move || seconds(player.time.get())
                    style:left=move || format!("{}px", margins()[0])
                    style:width=move || format!("calc(100% - {}px)", margins()[0] + margins()[1])
                    on:input=seek
                    on:change=move |_| player.update_address()
                />
            </div>
        </div>
    }
}
