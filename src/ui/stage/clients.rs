//! People: what each did last, and what they were told.

use leptos::prelude::*;
use netsplit_sim::base::ClientId;
use netsplit_view::layout::{ClientPlace, Point, Rect};
use netsplit_view::lessons::guess::Fate;
use netsplit_view::people::{Person, Tone};

use super::gestures::Gestures;
use super::guess::GuessOnCard;
use super::placing::Placing;
use crate::ui::lab::{Selected, use_lab};
use crate::ui::lessons::is_marked;
use crate::ui::text_width::{Ruler, shortened};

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
        let has_slot = lab.guided.guesses.read().iter().any(|guess| guess.client == id && guess.fate == Fate::Asked);
        if has_slot || lab.guided.hides_outcomes.get() && person.tone != Tone::Idle {
            // A lesson asks what comes next: the question mark is not about a request that is over.
            if person.tone != Tone::Waits {
                person.deed.clear();
            }
            (person.told, person.tone) = (if has_slot { "" } else { "?" }.to_owned(), Tone::Unknown);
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
    let lined = move || Some(Lines::of(&person.read().as_ref()?.name, card.get(), placing.layout.read().text));
    let slot = Memo::new(move |_| lined().map_or_else(Rect::default, |lines| lines.slot()));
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
                {move || person.get().zip(lined()).map(|(person, lines)| lines.draw(&person))}
            </g>
            <GuessOnCard client=id card slot_of_answer=slot />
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

/// A line without what can go first, and then without more: "takes the book out", "sets price to 7", "price to 7", "7 is gone".
fn briefly(deed: &str) -> [String; 2] {
    let without = |(long, short): (&str, &str)| Some(format!("{}{short}", deed.split_once(long)?.0));
    let rest =
        ["her ", "his ", "their ", "the "].into_iter().find_map(|whose| deed.strip_prefix(whose)).map(str::to_owned);
    let short = rest.or_else(|| [(" out of the ", " out"), (" into the ", " in")].into_iter().find_map(without));
    let short = short.unwrap_or_else(|| deed.replacen(" the ", " ", 1));
    let shorter = ["sets ", "writes ", "changes ", "takes the "]
        .into_iter()
        .find_map(|verb| short.strip_prefix(verb))
        .unwrap_or(&short);
    [short.clone(), shorter.to_owned()]
}

/// The least unit of a card: what people did is written a little larger.
const SMALLEST: f32 = 11.4;

/// Where a card's lines stand: who it is, what they did, and what they were told, largest of all. A low card leaves out what they did,
/// and a very low one has one line. A line is its beginning on the base line, and the size of its letters.
struct Lines {
    /// Where all lines end.
    end: f32,
    face: (Point, f32),
    who: (Point, f32),
    deed: Option<(Point, f32)>,
    told: (Point, f32),
}

impl Lines {
    fn of(name: &str, card: Rect, text: f32) -> Self {
        let (has_deed, has_two) = (card.height >= 7.0 * text, card.height >= 3.4 * text);
        // All sizes go by the card's height, which has room for three, two or one line; no letter gets too small to read.
        let (lines, face) = match (has_deed, has_two) {
            (true, _) => (7.4, 1.0),
            (false, true) => (3.7, 0.95),
            (false, false) => (1.9, 0.75),
        };
        let unit = (card.height / lines).min(text).max(SMALLEST);
        let (face, back) = (unit * face, unit * if has_deed { 0.25 } else { 0.0 });
        let left = card.x + unit * if has_deed { 1.12 } else { 0.6 };
        let beside = left + 2.0 * face + 0.5 * unit;
        let first = card.y + if has_deed { 1.94 * unit } else { card.height / 2.0 };
        let (who, told, end) = (1.125 * unit, unit * if has_deed { 1.32 } else { 1.15 }, card.right() - 0.6 * unit);
        let name_y = if has_deed || !has_two { first + 0.36 * who } else { card.y + 0.43 * card.height };
        let told_at = match (has_deed, has_two) {
            (true, _) => Point::new(left, card.y + 6.1 * unit),
            (false, true) => Point::new(beside, card.y + 0.83 * card.height),
            (false, false) => Point::new((beside + Ruler(who).bold(name)).min(end) + 0.6 * unit, first + 0.36 * told),
        };
        Self {
            end,
            face: (Point::new(left + face - back, first), face),
            who: (Point::new(beside - back, name_y), who),
            deed: has_deed.then(|| (Point::new(left, card.y + 4.35 * unit), 1.06 * unit)),
            told: (told_at, told),
        }
    }

    /// The room of what the person is told.
    fn slot(&self) -> Rect {
        let (at, size) = self.told;
        Rect { x: at.x, y: at.y - 0.8 * size, width: self.end - at.x, height: size }
    }

    fn draw(&self, person: &Person) -> impl IntoView + use<> {
        let fits = |words: &str, (at, size): (Point, f32), is_bold: bool| {
            (if is_bold { Ruler(size).bold(words) } else { Ruler(size).plain(words) }) <= (self.end - at.x).max(0.0)
        };
        let line = |class: &'static str, words: &str, place: (Point, f32)| {
            let fits = |words: &str| fits(words, place, class != "deed");
            let [short, shorter] = briefly(words);
            let words = [words, &short]
                .into_iter()
                .find(|it| fits(it))
                .map_or_else(|| shortened(&shorter, fits), str::to_owned);
            let (Point { x, y }, size) = place;
            view! { <text class=class style=("font-size", format!("{size:.1}px")) x=format!("{x:.1}") y=format!("{y:.1}")>{words}</text> }
        };
        // An "ok" that did not hold is struck out, if there is room for both.
        let is_struck = person.tone == Tone::Broken && fits(&format!("ok {}", person.told), self.told, true);
        let (at, size) = self.told;
        let told = (Point::new(at.x + if is_struck { Ruler(size).bold("ok ") } else { 0.0 }, at.y), size);
        // How long they wait goes before a letter of "no answer" does.
        let is_long = person.tone == Tone::Waits && !fits(&person.told, told, true);
        let answer =
            person.told.split_once(", ").filter(|_| is_long).map_or(person.told.as_str(), |(answer, _)| answer);
        let (middle, face) = self.face;
        view! {
            <circle class="face" cx=middle.x cy=middle.y r=face></circle>
            <text class="initial" style=("font-size", format!("{:.1}px", (0.94 * face).max(12.0))) x=middle.x y=middle.y + 0.34 * face>{initial(person)}</text>
            {line("who", &person.name, self.who)}
            {self.deed.map(|place| line("deed", &person.deed, place))}
            {is_struck.then(|| line("told was", "ok", self.told))}
            {line("told", answer, told)}
        }
    }
}
