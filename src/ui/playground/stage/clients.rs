//! The clients on the stage: each one's card, with its latest request and the outcome, and its connection to a node.

mod form;

use leptos::prelude::*;
use netsplit_session::lesson::{Reading, Tool};
use netsplit_sim::base::{ClientId, SimTime};
use netsplit_sim::sim::Command;
use netsplit_view::facts::{Hue, SeenBy};
use netsplit_view::layout::Rect;
use netsplit_view::stage::client_cards::{CardShape, CardText, ClientCardContent, ResponseStatus, Sibling};

use super::gestures::Gestures;
use super::keyboard_navigation::on_key_down;
use super::layout_state::LayoutState;
use crate::ui::kit::icon::Icon;
use crate::ui::kit::text_width::measure;
use crate::ui::playground::embedded;
use crate::ui::playground::run_state::moves::Place;
use crate::ui::playground::run_state::{RunState, Selected, use_run_state};
use crate::ui::playground::stage::highlights::is_marked;

/// The width and height of a card with its form, in pixels.
const FULL_SIZE: (f32, f32) = (148.0, 158.0);

/// The least width and height of a card whose form is one row, in pixels.
const ROW_SIZE: (f32, f32) = (132.0, 100.0);

/// The height of a card without a form, in pixels.
const PLAIN_HEIGHT: f32 = 88.0;

/// How many clients have their form open from the start.
const OPEN_FORMS: usize = 2;

/// The dotted line from each client's card to the node that it talks to, and its place on a map.
#[component]
pub(super) fn Clients() -> impl IntoView {
    let (run_state, placing) = (use_run_state(), expect_context::<LayoutState>());
    let looks = Memo::new(move |_| {
        let frame = run_state.frame.read();
        let hue = |id| frame.cards.iter().find(|card| card.client == id).map_or(Hue::Neutral, |card| card.hue);
        frame.clients.iter().map(|it| (it.id, hue(it.id), it.is_cut_off, it.is_hidden)).collect::<Vec<_>>()
    });
    let lines = move || {
        let layout = placing.layout.read();
        let line = |&(id, hue, is_cut_off, is_hidden): &(ClientId, Hue, bool, bool)| {
            let place = layout.client(id)?;
            let mut path = place.curve.map(|curve| curve.path()).unwrap_or_default();
            let pin = place.map_pin.map(|at| {
                let edge = place.card.clamp(at);
                path += &format!("M{:.1} {:.1}L{:.1} {:.1}", edge.x, edge.y, at.x, at.y);
                format!("M{:.1} {:.1}h0", at.x, at.y)
            });
            let class = format!("client-line {}{}", hue.class(), if is_cut_off || is_hidden { " faint" } else { "" });
            let cut = place.curve.filter(|_| is_cut_off).map(|curve| curve.point_at(0.5));
            Some(view! {
                <g class=class><path class="tie" d=path></path><path class="pin" d=pin.unwrap_or_default()></path></g>
                {cut.map(|at| view! { <path class="client-cut" d=format!("M{:.1} {:.1}m-5-5l10 10m0-10l-10 10", at.x, at.y) /> })}
            })
        };
        looks.read().iter().filter_map(line).collect_view()
    };
    view! { <g aria-hidden="true">{lines}</g> }
}

/// The clients' cards, as HTML above the stage's SVG.
#[component]
pub(super) fn ClientCards() -> impl IntoView {
    let run_state = use_run_state();
    let ids = Memo::new(move |_| {
        let frame = run_state.frame.read();
        // Where nodes are cards, they stand for their clients.
        frame.clients.iter().map(|client| client.id).filter(|_| frame.diagram.is_none()).collect::<Vec<ClientId>>()
    });
    view! { <div class="client-cards"><For each=move || ids.get() key=|id| *id children=client_card /></div> }
}

/// Whether the user may make requests from a card. Locks and shared texts have controls of their own. Tracked.
fn allows_forms(run_state: RunState) -> bool {
    let frame = run_state.frame.read();
    run_state.allows(Tool::Write)
        && frame.lock.is_none()
        && frame.texts.is_empty()
        && embedded::has_tools()
        && run_state.hides_after().is_none()
}

/// The clients whose cards have a form, and so need the most room. Tracked.
pub(super) fn clients_with_form(run_state: RunState) -> Vec<ClientId> {
    let count = if allows_forms(run_state) && run_state.main().comparison.read().is_none() { OPEN_FORMS } else { 0 };
    run_state.frame.read().clients.iter().map(|client| client.id).take(count).collect()
}

/// Whether a card shows its form.
#[derive(Clone, Copy, PartialEq)]
enum FormState {
    Absent,
    /// The layout has left room for it.
    Fixed,
    Collapsed,
    /// The card has grown over its surroundings to show it.
    Expanded,
}

/// Everything that a card draws, apart from its place and its form.
#[derive(Clone, PartialEq)]
struct Shown {
    card: ClientCardContent,
    text: CardText,
    /// The accessible name of the card's header.
    spoken: String,
    class: String,
}

/// Puts on a card what a lesson's step measures: the request's latency, or that it breaks linearizability. Tracked.
fn add_readings(run_state: RunState, card: &mut ClientCardContent) {
    let guided = run_state.main().guided;
    if guided.asks_for(Reading::Latency) {
        card.show_latency();
    }
    let is_told = run_state.seen_by.get() == SeenBy::Observer && !guided.hides_outcomes.get();
    // Returning siblings isn't linearizable, but it is what such a store promises.
    let keeps_siblings =
        || run_state.frame.read().nodes.iter().flat_map(|it| &it.key_state).any(|it| it.keeps_siblings);
    let is_offending = || card.op.is_some() && card.op == run_state.offending_op.get() && !keeps_siblings();
    // The list of requests under each of a lesson's two runs says so too.
    let is_listed = run_state.main().comparison.read().as_ref().is_some_and(|pair| pair.lesson_start.is_some());
    if is_told && (is_listed || guided.asks_for(Reading::Consistency)) && is_offending() {
        card.mark_inconsistent();
    }
}

/// What a client's card shows, given its shape, its width and whether it can fold.
/// While a lesson asks for a prediction, the outcome is hidden. Tracked.
fn shown(run_state: RunState, id: ClientId, room: (CardShape, f32, bool)) -> Shown {
    let frame = run_state.frame.read();
    let client = frame.clients.iter().find(|client| client.id == id);
    let blank = || ClientCardContent::blank(id, client.map(|client| client.name.clone()).unwrap_or_default());
    let mut card = frame.cards.iter().find(|card| card.client == id).cloned().unwrap_or_else(blank);
    // A lesson's requests count as the user's, and must not hide the loss that it is about.
    if let Some(later) = card.after_loss.take().filter(|_| run_state.allows(Tool::Read)) {
        card = *later;
    }
    // A lesson's two runs list every request below the stage, so the card can stay with the write that failed.
    let is_listed = run_state.main().comparison.read().as_ref().is_some_and(|pair| pair.lesson_start.is_some());
    let is_routine = is_listed && card.status == ResponseStatus::Ok && !run_state.allows(Tool::Read);
    if let Some(write) = card.rejected_write.take().filter(|_| is_routine) {
        card = *write;
    }
    add_readings(run_state, &mut card);
    if let Some((_, Command::Invoke { client, operation, .. })) = run_state.planned_commands().first()
        && *client == id
        && !card.is_pending
    {
        card.announce(&operation.update);
    }
    // Whether a response is stale or a write is lost may be the answer, and so may the fate of a pending request.
    let is_known = matches!(card.status, ResponseStatus::Ok | ResponseStatus::Rejected | ResponseStatus::Unknown);
    let is_bystander =
        is_known && run_state.guided.asked_clients.read().as_ref().is_some_and(|asked| !asked.contains(&id));
    let predictions = run_state.guided.predictions.read();
    if let Some(prediction) = predictions.iter().find(|it| it.client == id) {
        card.predict(prediction);
    } else if run_state.guided.hides_outcomes.get() && card.status != ResponseStatus::Idle && !is_bystander {
        card.hide_outcome("?");
    }
    let region = frame.map.as_ref().and_then(|map| map.site(id.into())).map(|site| site.name.to_string());
    let when = |holds: bool, words: &'static str| if holds { words } else { "" };
    let mut spoken = card.name.clone();
    for part in [
        region.as_deref().unwrap_or_default(),
        &card.request,
        &card.response,
        when(card.status == ResponseStatus::Lost, "lost"),
        when(client.is_some_and(|client| client.is_cut_off), "cut off from its node"),
    ] {
        spoken += when(!part.is_empty(), ", ");
        spoken += part;
    }
    let is_hidden = client.is_some_and(|client| client.is_hidden);
    let class = format!(
        "client-card {} {} is-{}{}{}{}{}{}{}{}{}",
        room.0.class(),
        card.hue.class(),
        card.status.class(),
        when(card.is_pending, " is-pending"),
        when(card.is_predicted, " is-predicted"),
        when(card.is_earlier, " is-earlier"),
        when(card.predates_fault, " predates-fault"),
        when(!card.siblings.is_empty(), " is-asked"),
        when(run_state.selected.get() == Some(Selected::Client(id)), " selected"),
        when(is_marked(run_state, id.into()), " marked"),
        when(is_hidden, " dim"),
    );
    let mut text = card.fitted(region.as_deref().unwrap_or_default(), room, &measure);
    if is_hidden {
        // This viewpoint doesn't know that there are no requests.
        text.request.clear();
    }
    Shown { card, text, spoken, class }
}

/// One client's card. Its form is built once, so that the field keeps its text and the focus while the run plays.
fn client_card(id: ClientId) -> AnyView {
    let (run_state, placing) = (use_run_state(), expect_context::<LayoutState>());
    let is_expanded = RwSignal::new(false);
    // The question about the siblings that it has read takes the form's place.
    let is_asked =
        Memo::new(move |_| run_state.frame.read().cards.iter().any(|it| it.client == id && !it.siblings.is_empty()));
    let rect = move || {
        let card = placing.layout.read().client(id).map_or_else(Rect::default, |place| place.card);
        if is_asked.get() { Rect { height: card.height.min(PLAIN_HEIGHT), ..card } } else { card }
    };
    let form = Memo::new(move |_| {
        let card = rect();
        let has_room = placing.layout.read().is_upright || card.width >= ROW_SIZE.0 && card.height >= ROW_SIZE.1;
        match () {
            () if !allows_forms(run_state) || is_asked.get() => FormState::Absent,
            () if has_room && clients_with_form(run_state).contains(&id) => FormState::Fixed,
            () if is_expanded.get() => FormState::Expanded,
            () => FormState::Collapsed,
        }
    });
    let has_form = Memo::new(move |_| matches!(form.get(), FormState::Fixed | FormState::Expanded));
    let room = Memo::new(move |_| {
        let card = rect();
        let (width, height) = if form.get() == FormState::Expanded { FULL_SIZE } else { (card.width, card.height) };
        let can_fold = matches!(form.get(), FormState::Collapsed | FormState::Expanded);
        (CardShape::of(width, height, has_form.get()), width.floor(), can_fold)
    });
    let shown = Memo::new(move |_| shown(run_state, id, room.get()));
    let place = move || {
        let (mut card, layout) = (rect(), placing.layout.read());
        if form.get() == FormState::Expanded {
            (card.width, card.height) = FULL_SIZE;
            card.x = card.x.min(layout.size.width - card.width - 4.0);
            card.y = card.y.min(layout.size.height - card.height - 4.0).max(0.0);
        }
        let Rect { x, y, width, height } = card;
        format!("{y:.0}px calc(100% - {:.0}px) calc(100% - {:.0}px) {x:.0}px", x.round() + width, y.round() + height)
    };
    let toggle = move || {
        let (can_fold, is_open) = (room.get().2, is_expanded.get());
        can_fold.then(|| view! {
            <button type="button" class="fold" aria-label="Show the form" aria-expanded=is_open.to_string() on:click=move |_| is_expanded.set(!is_open)>
                <Icon name="down" />
            </button>
        })
    };
    view! {
        <div class=move || shown.read().class.clone() role="group" aria-label=move || shown.read().card.name.clone() style:inset=place>
            <div class="face">
                {header(id, shown)}
                {lines(shown)}
                {toggle}
                {move || has_form.get().then(|| run_state.moves_view(Place::ClientForm(id)).unwrap_or_else(|| form::request_form(id, shown)))}
            </div>
        </div>
    }
    .into_any()
}

/// The button that covers a card: it opens the client's menu, and drags the client on a map. It has no text of its own,
/// because its accessible name says more than the card has room for.
fn header(id: ClientId, shown: Memo<Shown>) -> AnyView {
    let (run_state, placing, gestures) =
        (use_run_state(), expect_context::<LayoutState>(), expect_context::<Gestures>());
    let which = Selected::Client(id);
    view! {
        <div
            id=format!("{}client-{id}", run_state.id_prefix)
            role="button"
            aria-haspopup="menu"
            aria-expanded=move || if gestures.has_menu(which) { "true" } else { "false" }
            aria-label=move || shown.read().spoken.clone()
            tabindex=move || if gestures.is_tab_stop(which) { "0" } else { "-1" }
            on:focus=move |_| gestures.focus(which)
            on:click=move |event| gestures.click(which, &event)
            on:pointerdown=move |event| gestures.on_pointer_down(&event)
            on:pointermove=move |event| gestures.on_pointer_move(&event)
            on:pointerup=move |event| gestures.on_pointer_up(&event)
            on:pointercancel=move |_| gestures.cancel()
            on:contextmenu=move |event| gestures.context_menu(&event)
            on:keydown=move |event| on_key_down(run_state, placing, gestures, &event)
        ></div>
    }
    .into_any()
}

/// A card's text. It changes with every request, so it is updated in place.
fn lines(shown: Memo<Shown>) -> AnyView {
    let run_state = use_run_state();
    // Each new figure lays the page out again, so it isn't updated with every step of the clock. On a map, it must match
    // the card of read costs.
    let clock = Memo::new(move |before: Option<&(Option<u64>, SimTime)>| {
        let tick = run_state.slow_tick().filter(|_| run_state.frame.read_untracked().map.is_none());
        let now = run_state.status.read().time;
        before.copied().filter(|it| tick.is_some() && it.0 == tick).unwrap_or((tick, now))
    });
    let waited = Memo::new(move |_| {
        let text = &shown.read().text;
        text.waiting_since.map_or_else(String::new, |_| text.waited(clock.get().1))
    });
    let text = move |part: fn(&CardText) -> String| move || part(&shown.read().text);
    let class = move |at: usize, usual: &'static str, tight: &'static str| {
        move || if shown.read().text.is_tight[at] { tight } else { usual }
    };
    view! {
        <p class="who" aria-hidden="true">
            <i>{text(|it| it.initial.clone())}</i>
            <b>{text(|it| it.name.clone())}</b>
            <small>{text(|it| it.region.clone())}</small>
        </p>
        <p class="lines" class:has-outcome=move || !shown.read().text.response.is_empty() aria-hidden="true">
            <span class=class(0, "request", "request tight")>{text(|it| it.request.clone())}</span>
            <b class=class(1, "told", "told tight") data-waited=waited>{move || outcome(&shown.read())}</b>
            <mark>{move || if shown.read().card.status == ResponseStatus::Lost { "lost" } else { "" }}</mark>
        </p>
    }
    .into_any()
}

/// A card's outcome. Siblings keep the colours that they have on the nodes, if there is room to name them all.
fn outcome(Shown { card, text, .. }: &Shown) -> AnyView {
    if card.siblings.is_empty() || text.response != card.response {
        return text.response.clone().into_any();
    }
    let chip =
        |it: &Sibling| view! { " " <span class=format!("chip {}", it.hue.class())>{it.value.to_string()}</span> };
    view! { "got" {card.siblings.iter().map(chip).collect_view()} }.into_any()
}
