//! People: what each did last, and what they were told.

use super::gestures::Gestures;
use super::placing::Placing;
use crate::base::ClientId;
use crate::ui::lab::{Selected, use_lab};
use crate::ui::text_width::{Ruler, shortened};
use crate::view::layout::{ClientPlace, Rect};
use crate::view::lessons::ui::is_marked;
use crate::view::people::{Person, Tone};
use leptos::prelude::*;

#[component]
pub(super) fn Clients() -> impl IntoView {
    let lab = use_lab();
    let ids = Memo::new(move |_| lab.frame.read().clients.iter().map(|client| client.id).collect::<Vec<ClientId>>());
    view! {
        <g role="list" aria-label="Clients">
            <For each=move || ids.get() key=|id| *id children=|id| view! { <Client id /> } />
        </g>
    }
}

#[component]
fn Client(id: ClientId) -> impl IntoView {
    let (lab, placing, gestures) = (use_lab(), expect_context::<Placing>(), expect_context::<Gestures>());
    let which = Selected::Client(id);
    let frame = Memo::new(move |_| lab.frame.read().clients.iter().find(|client| client.id == id).cloned());
    let place = Memo::new(move |_| placing.layout.read().client(id).copied());
    let is_cut_off = Memo::new(move |_| frame.read().as_ref().is_some_and(|frame| frame.is_cut_off));
    let person = Memo::new(move |_| {
        let frame = lab.frame.read();
        let person = frame.people.iter().find(|person| person.client == id).cloned();
        let name = || frame.clients.iter().find(|client| client.id == id).map(|client| client.name.clone());
        let mut person = person.or_else(|| Some(nobody(id, name()?)))?;
        if lab.guided.hides_outcomes.get() && person.tone != Tone::Idle {
            // A lesson asks what comes next: the question mark is not about a request that is over.
            if person.tone != Tone::Waits {
                person.deed.clear();
            }
            (person.told, person.tone) = ("?".to_owned(), Tone::Unknown);
        }
        Some(person)
    });
    let class = move || {
        let is_dim = frame.read().as_ref().is_some_and(|frame| frame.is_dim);
        let (hue, told) = person.read().as_ref().map_or(("calm", "idle"), |it| (it.hue.class(), it.tone.class()));
        let selected = if lab.selected.get() == Some(which) { " selected" } else { "" };
        let marked = if is_marked(lab, id.into()) { " marked" } else { "" };
        format!("client {hue} {told}{selected}{marked}{}", if is_dim { " dim" } else { "" })
    };
    let spoken = move || {
        let person = person.get()?;
        let cut_off = if is_cut_off.get() { "cut off from its server".to_owned() } else { String::new() };
        let parts = [person.name, person.deed, person.told, cut_off];
        Some(parts.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join(", "))
    };
    let wire = move || place.get().and_then(|place| place.wire).map(|wire| wire.path());
    let card = Memo::new(move |_| place.read().as_ref().map_or_else(Rect::default, |place| place.card));
    view! {
        <g role="listitem" class=class>
            <path class="tie" class:cut=move || is_cut_off.get() d=wire></path>
            {move || place.get().zip(person.get()).map(|(place, person)| pin(&place, &person))}
            <g
                id=format!("{}client-{id}", lab.prefix)
                role="button"
                aria-haspopup="menu"
                aria-expanded=move || if gestures.has_menu(which) { "true" } else { "false" }
                aria-label=spoken
                tabindex=move || if gestures.is_stop(which) { "0" } else { "-1" }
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
                {move || person.get().map(|person| lines(&person, card.get(), placing.layout.read().text))}
            </g>
        </g>
    }
}

/// The card of somebody of whom a party knows nothing.
fn nobody(client: ClientId, name: String) -> Person {
    Person { client, name, hue: Default::default(), deed: String::new(), told: String::new(), tone: Tone::Idle }
}

/// Where somebody is on the map, away from their card.
fn pin(place: &ClientPlace, person: &Person) -> impl IntoView + use<> {
    let name = initial(person);
    place.pin.map(|at| {
        view! {
            <path class="tie" d=format!("M{:.1} {:.1}L{:.1} {:.1}", place.card.clamp(at).x, place.card.clamp(at).y, at.x, at.y)></path>
            <circle class="face" cx=at.x cy=at.y r="12"></circle>
            <text class="initial" style=("font-size", "13px") x=at.x y=at.y + 4.7>{name}</text>
        }
    })
}

fn initial(person: &Person) -> String {
    person.name.chars().take(1).collect()
}

/// A line without what can go first: "takes the book out", "sets price to 7", "7 is gone".
fn briefly(deed: &str) -> String {
    if let Some(rest) = ["her ", "his ", "their "].into_iter().find_map(|whose| deed.strip_prefix(whose)) {
        return rest.to_owned();
    }
    let without = |(long, short): (&str, &str)| Some(format!("{}{short}", deed.split_once(long)?.0));
    let short = [(" out of the ", " out"), (" into the ", " in")].into_iter().find_map(without);
    short.unwrap_or_else(|| deed.replacen(" the ", " ", 1))
}

/// The least unit of a card: what people did is written a little larger.
const SMALLEST: f32 = 11.4;

/// The card's lines: who it is, what they did, and what they were told, largest of all. A low card leaves out what they did, and a very
/// low one has one line.
fn lines(person: &Person, card: Rect, text: f32) -> impl IntoView + use<> {
    let (has_deed, has_two) = (card.height >= 7.0 * text, card.height >= 3.4 * text);
    // All sizes go by the card's height, which has room for three, two or one line; no letter gets too small to read.
    let (lines, face) = match (has_deed, has_two) {
        (true, _) => (7.4, 1.0),
        (false, true) => (3.7, 0.95),
        (false, false) => (1.9, 0.75),
    };
    let unit = (card.height / lines).min(text).max(SMALLEST);
    let face = unit * face;
    let left = card.x + unit * if has_deed { 1.12 } else { 0.6 };
    let (middle, beside) = (left + face - unit * if has_deed { 0.25 } else { 0.0 }, 2.0 * face + 0.5 * unit);
    let first = card.y + if has_deed { 1.94 * unit } else { card.height / 2.0 };
    let indent = if has_deed { left } else { left + beside };
    let room = |from: f32| (card.right() - 0.6 * unit - from).max(0.0);
    let fitting = |words: &str, size: f32, from: f32, is_bold: bool| {
        let fits = |words: &str| {
            let ruler = Ruler(size);
            (if is_bold { ruler.bold(words) } else { ruler.plain(words) }) <= room(from)
        };
        if fits(words) { words.to_owned() } else { shortened(&briefly(words), fits) }
    };
    let line = |class: &'static str, words: String, x: f32, y: f32, size: f32| {
        view! { <text class=class style=("font-size", format!("{size:.1}px")) x=format!("{x:.1}") y=format!("{y:.1}")>{words}</text> }
    };
    let (who, deed, told) = (1.125 * unit, 1.06 * unit, unit * if has_deed { 1.32 } else { 1.15 });
    let name_at = left + beside - unit * if has_deed { 0.25 } else { 0.0 };
    let name = fitting(&person.name, who, name_at, true);
    let name_end = name_at + Ruler(who).bold(&name) + 0.6 * unit;
    let told_at = match (has_deed, has_two) {
        (true, _) => (left, card.y + 6.1 * unit),
        (false, true) => (indent, card.y + 0.83 * card.height),
        (false, false) => (name_end, first + 0.36 * told),
    };
    // An "ok" that did not hold is struck out, if there is room for both.
    let both = || Ruler(told).bold(&format!("ok {}", person.told)) <= room(told_at.0);
    let struck = (person.tone == Tone::Broken && both()).then_some("ok ");
    let told_x = told_at.0 + struck.map_or(0.0, |ok| Ruler(told).bold(ok));
    // How long they wait goes before a letter of "no answer" does.
    let is_long = person.tone == Tone::Waits && Ruler(told).bold(&person.told) > room(told_x);
    let answer = person.told.split_once(", ").filter(|_| is_long).map_or(person.told.as_str(), |(answer, _)| answer);
    let name_y = if has_deed || !has_two { first + 0.36 * who } else { card.y + 0.43 * card.height };
    view! {
        <circle class="face" cx=middle cy=first r=face></circle>
        <text class="initial" style=("font-size", format!("{:.1}px", (0.94 * face).max(12.0))) x=middle y=first + 0.34 * face>{initial(person)}</text>
        {line("who", name, name_at, name_y, who)}
        {has_deed.then(|| line("deed", fitting(&person.deed, deed, left, false), left, card.y + 4.35 * unit, deed))}
        {struck.map(|ok| line("told was", ok.trim().to_owned(), told_at.0, told_at.1, told))}
        {line("told", fitting(answer, told, told_x, true), told_x, told_at.1, told)}
    }
}
