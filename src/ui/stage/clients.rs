//! The clients' cards: each client's latest request and its response.

use leptos::prelude::*;
use netsplit_sim::base::ClientId;
use netsplit_view::client_cards::{ClientCardContent, OVERDUE_LABEL, ResponseStatus};
use netsplit_view::layout::{ClientLayout, Point, Rect};
use netsplit_view::lessons::prediction::PredictionStatus;

use super::gestures::Gestures;
use super::layout_state::LayoutState;
use super::prediction::PredictionBadge;
use crate::ui::lessons::is_marked;
use crate::ui::run_state::{RunState, Selected, use_run_state};
use crate::ui::text_width::{Ruler, ellipsize};

/// Draws a card for each client in the cluster diagram.
#[component]
pub(super) fn Clients() -> impl IntoView {
    let run_state = use_run_state();
    let ids =
        Memo::new(move |_| run_state.frame.read().clients.iter().map(|client| client.id).collect::<Vec<ClientId>>());
    view! {
        <g role="list" aria-label="Clients">
            <For each=move || ids.get() key=|id| *id children=|id| view! { <ClientCardView id /> } />
        </g>
    }
}

/// Draws one client's card, with its latest request and response, and the link to its contact node.
#[component]
fn ClientCardView(id: ClientId) -> impl IntoView {
    let (run_state, placing, gestures) =
        (use_run_state(), expect_context::<LayoutState>(), expect_context::<Gestures>());
    let which = Selected::Client(id);
    let frame = Memo::new(move |_| run_state.frame.read().clients.iter().find(|client| client.id == id).cloned());
    let place = Memo::new(move |_| placing.layout.read().client(id).copied());
    let is_cut_off = Memo::new(move |_| frame.read().as_ref().is_some_and(|frame| frame.is_cut_off));
    let person = Memo::new(move |_| shown_card(run_state, id));
    let class = move || {
        let is_dim = frame.read().as_ref().is_some_and(|frame| frame.is_hidden);
        let (hue, told) = person.read().as_ref().map_or(("calm", "idle"), |it| (it.hue.class(), it.status.class()));
        let selected = if run_state.selected.get() == Some(which) { " selected" } else { "" };
        let marked = if is_marked(run_state, id.into()) { " marked" } else { "" };
        format!("client {hue} {told}{selected}{marked}{}", if is_dim { " dim" } else { "" })
    };
    let spoken = move || {
        let person = person.get()?;
        let cut_off = if is_cut_off.get() { "cut off from its server".to_owned() } else { String::new() };
        let parts = [person.name, person.request, person.response, cut_off];
        Some(parts.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join(", "))
    };
    let wire = move || place.get().and_then(|place| place.curve).map(|wire| wire.path());
    let card = Memo::new(move |_| place.read().as_ref().map_or_else(Rect::default, |place| place.card));
    let lined =
        move || Some(CardLayout::new(&person.read().as_ref()?.name, card.get(), placing.layout.read().font_size));
    let slot = Memo::new(move |_| lined().map_or_else(Rect::default, |lines| lines.response_rect()));
    view! {
        <g role="listitem" class=class>
            <path class="tie" class:cut=move || is_cut_off.get() d=wire></path>
            {move || place.get().zip(person.get()).map(|(place, person)| map_pin(&place, &person))}
            <g
                id=format!("{}client-{id}", run_state.id_prefix)
                role="button"
                aria-haspopup="menu"
                aria-expanded=move || if gestures.has_menu(which) { "true" } else { "false" }
                aria-label=spoken
                tabindex=move || if gestures.is_tab_stop(which) { "0" } else { "-1" }
                on:focus=move |_| gestures.focus(which)
                on:click=move |event| gestures.click(which, &event)
            >
                <rect
                    class="card"
                    x=move || card.get().x
                    y=move || card.get().y
                    width=move || card.get().width
                    height=move || card.get().height
                    rx=move || (card.get().height / 3.0).min(18.0)
                ></rect>
            </g>
            // Visible text is outside of the button, which has an accessible name of its own.
            <g class="lines" aria-hidden="true">
                {move || person.get().zip(lined()).map(|(person, lines)| lines.draw(&person))}
            </g>
            <PredictionBadge client=id card slot_of_answer=slot />
        </g>
    }
}

/// The card of a client about which the current perspective knows nothing.
fn blank_card(client: ClientId, name: String) -> ClientCardContent {
    ClientCardContent {
        client,
        name,
        hue: Default::default(),
        request: String::new(),
        response: String::new(),
        status: ResponseStatus::Idle,
    }
}

/// Marks a client's location on the map, with a line to its card.
fn map_pin(place: &ClientLayout, person: &ClientCardContent) -> impl IntoView + use<> {
    let name = initial(person);
    place.map_pin.map(|at| {
        view! {
            <path class="tie" d=format!("M{:.1} {:.1}L{:.1} {:.1}", place.card.clamp(at).x, place.card.clamp(at).y, at.x, at.y)></path>
            <circle class="face" cx=at.x cy=at.y r="12"></circle>
            <text class="initial" style=("font-size", "13px") x=at.x y=at.y + 4.7>{name}</text>
        }
    })
}

/// The first letter of a client's name, for its avatar.
fn initial(person: &ClientCardContent) -> String {
    person.name.chars().take(1).collect()
}

/// A shorter and an even shorter form of a card's line, such as "takes the book out", "price to 7" or "7 is gone".
fn abbreviations(action: &str) -> [String; 2] {
    let without = |(long, short): (&str, &str)| Some(format!("{}{short}", action.split_once(long)?.0));
    let rest =
        ["her ", "his ", "their ", "the "].into_iter().find_map(|whose| action.strip_prefix(whose)).map(str::to_owned);
    let short = rest.or_else(|| [(" out of the ", " out"), (" into the ", " in")].into_iter().find_map(without));
    let short = short.unwrap_or_else(|| action.replacen(" the ", " ", 1));
    let shorter = ["sets ", "writes ", "changes ", "takes the "]
        .into_iter()
        .find_map(|verb| short.strip_prefix(verb))
        .unwrap_or(&short);
    [short.clone(), shorter.to_owned()]
}

/// The smallest base font size on a card, in pixels. The lines are set slightly larger.
const MIN_TEXT_UNIT: f32 = 11.4;

/// The positions of a card's lines: the client's name, its request and, largest, the response. A short card omits the
/// request, and a very short one has a single line. Each line is given by the start of its baseline and its font size.
struct CardLayout {
    /// Where all lines end.
    right_edge: f32,
    /// The avatar's centre and radius.
    avatar: (Point, f32),
    name: (Point, f32),
    request: Option<(Point, f32)>,
    response: (Point, f32),
}

impl CardLayout {
    /// Positions the lines within a client's card, as many as its height allows. `text` is the base font size.
    fn new(name: &str, card: Rect, text: f32) -> Self {
        let (has_deed, has_two) = (card.height >= 7.0 * text, card.height >= 3.4 * text);
        // All sizes go by the card's height, which has room for three, two or one line; no letter gets too small to read.
        let (lines, face) = match (has_deed, has_two) {
            (true, _) => (7.4, 1.0),
            (false, true) => (3.7, 0.95),
            (false, false) => (1.9, 0.75),
        };
        let unit = (card.height / lines).min(text).max(MIN_TEXT_UNIT);
        let (face, back) = (unit * face, unit * if has_deed { 0.25 } else { 0.0 });
        let left = card.x + unit * if has_deed { 1.12 } else { 0.6 };
        let beside = left + 2.0 * face + 0.5 * unit;
        let first = card.y + if has_deed { 1.94 * unit } else { card.height / 2.0 };
        let (who, told, end) = (1.125 * unit, unit * if has_deed { 1.32 } else { 1.15 }, card.right() - 0.6 * unit);
        let name_y = if has_deed || !has_two { first + 0.36 * who } else { card.y + 0.43 * card.height };
        let told_at = match (has_deed, has_two) {
            (true, _) => Point::new(left, card.y + 6.1 * unit),
            (false, true) => Point::new(beside, card.y + 0.83 * card.height),
            (false, false) => {
                Point::new((beside + Ruler(who).bold_width(name)).min(end) + 0.6 * unit, first + 0.36 * told)
            }
        };
        Self {
            right_edge: end,
            avatar: (Point::new(left + face - back, first), face),
            name: (Point::new(beside - back, name_y), who),
            request: has_deed.then(|| (Point::new(left, card.y + 4.35 * unit), 1.06 * unit)),
            response: (told_at, told),
        }
    }

    /// The area in which the response is written.
    fn response_rect(&self) -> Rect {
        let (at, size) = self.response;
        Rect { x: at.x, y: at.y - 0.8 * size, width: self.right_edge - at.x, height: size }
    }

    /// Draws the avatar, name, request and response of a client's card, shortening text that doesn't fit.
    fn draw(&self, person: &ClientCardContent) -> impl IntoView + use<> {
        let fits = |words: &str, (at, size): (Point, f32), is_bold: bool| {
            (if is_bold { Ruler(size).bold_width(words) } else { Ruler(size).plain_width(words) })
                <= (self.right_edge - at.x).max(0.0)
        };
        let line = |class: &'static str, words: &str, place: (Point, f32)| {
            let fits = |words: &str| fits(words, place, class != "deed");
            let [short, shorter] = abbreviations(words);
            let words = [words, &short]
                .into_iter()
                .find(|it| fits(it))
                .map_or_else(|| ellipsize(&shorter, fits), str::to_owned);
            let (Point { x, y }, size) = place;
            view! { <text class=class style=("font-size", format!("{size:.1}px")) x=format!("{x:.1}") y=format!("{y:.1}")>{words}</text> }
        };
        // An "ok" for a write that was later lost is struck through, if there is room for both.
        let is_struck =
            person.status == ResponseStatus::Lost && fits(&format!("ok {}", person.response), self.response, true);
        let (at, size) = self.response;
        let told = (Point::new(at.x + if is_struck { Ruler(size).bold_width("ok ") } else { 0.0 }, at.y), size);
        // If space is short, drop the waiting time before truncating "no answer".
        let is_long = person.status == ResponseStatus::Overdue && !fits(&person.response, told, true);
        let answer = if is_long { OVERDUE_LABEL } else { person.response.as_str() };
        let (middle, face) = self.avatar;
        view! {
            <circle class="face" cx=middle.x cy=middle.y r=face></circle>
            <text class="initial" style=("font-size", format!("{:.1}px", (0.94 * face).max(12.0))) x=middle.x y=middle.y + 0.34 * face>{initial(person)}</text>
            {line("who", &person.name, self.name)}
            {self.request.map(|place| line("deed", &person.request, place))}
            {is_struck.then(|| line("told was", "ok", self.response))}
            {line("told", answer, told)}
        }
    }
}

/// What a client's card shows. While a lesson asks for a prediction, the response is hidden.
fn shown_card(run_state: RunState, id: ClientId) -> Option<ClientCardContent> {
    let frame = run_state.frame.read();
    let card = frame.cards.iter().find(|card| card.client == id).cloned();
    let name = || frame.clients.iter().find(|client| client.id == id).map(|client| client.name.clone());
    let mut card = card.or_else(|| Some(blank_card(id, name()?)))?;
    let has_slot = run_state
        .guided
        .predictions
        .read()
        .iter()
        .any(|prediction| prediction.client == id && prediction.status == PredictionStatus::Asked);
    if has_slot || run_state.guided.hides_outcomes.get() && card.status != ResponseStatus::Idle {
        // The lesson is asking what happens next, so don't let the question mark refer to a finished request.
        if card.status != ResponseStatus::Overdue {
            card.request.clear();
        }
        (card.response, card.status) = (if has_slot { "" } else { "?" }.to_owned(), ResponseStatus::Unknown);
    }
    Some(card)
}

/// The clients' cards, as HTML above the stage's SVG.
#[component]
pub(super) fn ClientCards() -> impl IntoView {}

/// The clients whose cards have a form, and so need the most room. Tracked.
pub(super) fn clients_with_form(run_state: RunState) -> Vec<ClientId> {
    let is_free = run_state.guided.allowed_tools.read().is_none() && run_state.main().comparison.read().is_none();
    run_state.frame.read().clients.iter().map(|client| client.id).filter(|_| is_free).take(2).collect()
}
