//! The picture of the chosen verdict, with its headline, legend and minimap.

use std::sync::Arc;

use leptos::html::Div;
use leptos::prelude::*;
use netsplit_histories::finding::Finding;
use netsplit_histories::picture::minimap::{self, Minimap};
use netsplit_histories::picture::{self, Framing, Palette, Picture, Scene};
use netsplit_histories::timeline::{Axis, Edit, Timeline};

use super::checks::{Checks, Progress};
use super::gestures::{Gestures, KEYS};
use crate::ui::kit::element_size::use_size;
use crate::ui::kit::icon::Icon;
use crate::ui::kit::url_parameters::Query;

#[derive(Clone, Copy)]
pub(super) struct Sheet {
    pub(super) checks: Checks,
    pub(super) timeline: StoredValue<Arc<Timeline>>,
    /// The verdict that the picture shows. There is none while a drag has outdated it.
    pub(super) finding: Memo<Option<Arc<Finding>>>,
    pub(super) framing: RwSignal<Framing>,
    /// The edits that are drawn. During a drag, they can be ahead of those that are checked.
    pub(super) edits: RwSignal<Vec<Edit>>,
    pub(super) selected: RwSignal<Option<usize>>,
    pub(super) is_dragging: RwSignal<bool>,
    shows_everything: RwSignal<bool>,
    pub(super) picture: Memo<Picture>,
    pub(super) room: NodeRef<Div>,
    width: RwSignal<f64>,
}

impl Sheet {
    pub(super) fn new(checks: Checks) -> Self {
        let timeline = checks.timeline.get_untracked().expect("an open history has its timeline");
        let (room, edits, selected) = (NodeRef::new(), RwSignal::new(Vec::new()), RwSignal::new(None));
        let [width, height] = use_size(room);
        let framing = RwSignal::new(Framing::around(&timeline, 0, 0.0));
        let timeline = StoredValue::new(timeline);
        // Findings can be large, so they are compared by identity.
        let finding = Memo::new_with_compare(
            move |_| checks.finding().filter(|_| *edits.read() == *checks.edits.read()),
            |old: Option<&Option<Arc<Finding>>>, new| {
                old.map(|it| it.as_ref().map(Arc::as_ptr)) != new.map(|it| it.as_ref().map(Arc::as_ptr))
            },
        );
        let picture = Memo::new(move |_| {
            let (timeline, finding, framing, edits) =
                (&timeline.read_value(), finding.get(), &framing.read(), &edits.read());
            let (finding, size) = (finding.as_deref(), (width.get().max(280.0), height.get()));
            picture::draw(&Scene {
                timeline,
                finding,
                framing,
                edits,
                selected: selected.get(),
                size,
                palette: Palette::Page,
                is_preview: false,
            })
        });
        let (is_dragging, shows_everything) = (RwSignal::new(false), RwSignal::new(false));
        let sheet = Self {
            checks,
            timeline,
            finding,
            framing,
            edits,
            selected,
            is_dragging,
            shows_everything,
            picture,
            room,
            width,
        };
        sheet.keep_framed();
        sheet
    }

    /// Whether times can be changed. An exercise without times has none.
    pub(super) fn is_editable(self) -> bool {
        self.timeline.read_value().axis != Axis::None
    }

    /// Frames each new verdict. After an edit, the picture only changes if the verdict is about operations that aren't in it.
    fn keep_framed(self) {
        Effect::new(move |before: Option<Option<(usize, bool, f64)>>| {
            let wanted = (self.checks.chosen.get(), self.shows_everything.get(), self.width.get());
            let (finding, before) = (self.finding.get(), before.flatten());
            let is_current =
                self.checks.slots.read_untracked().get(wanted.0).is_some_and(|it| it.progress == Progress::Done);
            if self.is_dragging.get() || before.is_some() && !(is_current && finding.is_some()) {
                return before;
            }
            let (timeline, edits, finding) =
                (&self.timeline.read_value(), &self.edits.read_untracked(), finding.as_deref());
            let is_in_picture =
                finding.is_none_or(|it| it.shown.iter().all(|bar| self.picture.read_untracked().bars.contains(bar)));
            let is_scrolled =
                self.framing.read_untracked().bars.is_none() && finding.is_some_and(|it| it.shown.is_empty());
            let keeps_view =
                before.is_some_and(|it| it.1 == wanted.1 && (is_scrolled || it.2 == wanted.2 && !edits.is_empty()));
            if !(keeps_view && is_in_picture) {
                let frame = if wanted.1 { Framing::everything } else { Framing::of };
                self.framing.set(frame(timeline, finding, edits, wanted.2.max(280.0), false));
                self.selected.set(
                    finding.and_then(|it| it.wrong).or(edits.last().map(|it| it.bar)).filter(|_| self.is_editable()),
                );
            }
            Some(wanted)
        });
    }

    fn undo(self) {
        self.edits.set(Vec::new());
        self.checks.edit(Vec::new());
    }

    pub(super) fn head(self, is_scene: bool) -> AnyView {
        let words = move || {
            let slots = self.checks.slots.read();
            let Some(slot) = slots.get(self.checks.chosen.get()) else { return Default::default() };
            let title = slot.model.title();
            match (self.finding.get(), &slot.outcome, slot.progress) {
                (Some(finding), ..) => (finding.headline.clone(), finding.summary.clone()),
                _ if self.is_dragging.get() => {
                    ("Let go to check your edit.".to_owned(), "Only a copy of the history changes.".to_owned())
                }
                (_, Some(Err(_)), _) => (format!("{title}: this can’t be checked."), String::new()),
                (.., Progress::Cancelled) => {
                    (format!("{title}: cancelled."), "Choose it in the list to check it.".to_owned())
                }
                _ => (format!("{title}: checking …"), String::new()),
            }
        };
        let words = Memo::new(move |_| words());
        let is_edited = Memo::new(move |_| !self.edits.read().is_empty());
        let has_part = Memo::new(move |_| {
            self.finding.get().is_some_and(|it| (1..self.timeline.read_value().bars.len()).contains(&it.shown.len()))
        });
        let segment = move |is_everything: bool, label: &'static str| {
            let is_pressed = move || (self.shows_everything.get() == is_everything).to_string();
            view! { <button type="button" aria-pressed=is_pressed on:click=move |_| self.shows_everything.set(is_everything)>{label}</button> }
        };
        let controls = move || {
            match (is_edited.get(), has_part.get()) {
            (true, _) => view! { <button type="button" class="go quiet" id="undo-edit" on:click=move |_| self.undo()>"Undo the edit"</button> }.into_any(),
            (_, true) => view! { <div class="segmented" role="group" aria-label="Operations shown">{segment(false, "Proof")} {segment(true, "Everything")}</div> }.into_any(),
            _ => ().into_any(),
        }
        };
        let outside = is_scene.then(|| {
            view! { <a class="go quiet" href=Query::standalone_url() target="_blank" rel="noopener" aria-label="Open in its own window"><Icon name="open" /></a> }
        });
        view! {
            <div class="history-head" class:long=move || { words.read().0.chars().count() > 48 }>
                <div role="status"><h1>{move || words.read().0.clone()}</h1><p>{move || words.read().1.clone()}</p></div>
                <div>{controls} {outside}</div>
            </div>
        }
        .into_any()
    }

    pub(super) fn view(self) -> AnyView {
        let gestures = Gestures::new(self);
        let has_minimap = self.timeline.read_value().bars.len() >= minimap::OPERATIONS_MIN;
        view! {
            <div class="history-sheet" id="history-sheet" node_ref=self.room tabindex="0" role="group" aria-label="Timeline" aria-description=KEYS
                class:scrolls=move || self.framing.read().bars.is_none()
                on:pointerdown=move |event| gestures.press(&event) on:pointermove=move |event| gestures.drag(&event)
                on:pointerup=move |_| gestures.release() on:pointercancel=move |_| gestures.release()
                on:touchstart=move |event| if self.is_dragging.get_untracked() { event.prevent_default() }
                on:wheel=move |event| gestures.wheel(&event) on:keydown=move |event| gestures.key(&event)>
                <div inner_html=move || self.picture.read().svg.clone()></div>
            </div>
            {self.legend(gestures)}
            {has_minimap.then(|| self.minimap())}
        }
        .into_any()
    }

    fn legend(self, gestures: Gestures) -> AnyView {
        let scrolls = Memo::new(move |_| self.framing.read().bars.is_none());
        let has_order = Memo::new(move |_| self.finding.get().map(|it| it.order.is_some()));
        let last = move || match has_order.get() {
            Some(true) => {
                view! { <span><i class="history-number round">"1"</i>"Its place in this order"</span> }.into_any()
            }
            Some(false) if self.finding.get().is_some_and(|it| it.has_arrows()) => {
                view! { <span><Icon name="arrow" />"Must come before"</span> }.into_any()
            }
            _ => ().into_any(),
        };
        let end = move || match scrolls.get() {
            true => untrack(|| self.scroll_controls(gestures)),
            false if !self.is_editable() || !self.edits.read().is_empty() => ().into_any(),
            false => {
                let (verb, rest) = match self.selected.get() {
                    Some(_) => ("Drag a bar’s end", " to see the verdict change"),
                    None => ("Click a bar", " to move its ends"),
                };
                view! { <p class="history-hint"><b>{verb}</b>{rest}</p> }.into_any()
            }
        };
        view! {
            <div class="history-legend">
                <span><i class="history-swatch"></i>"Write"</span>
                <span><i class="history-swatch read"></i>"Read"</span>
                <span><i class="history-swatch open"></i>"Unknown outcome"</span>
                {last} {end}
            </div>
        }
        .into_any()
    }

    /// The choice of the key, and the zoom.
    fn scroll_controls(self, gestures: Gestures) -> AnyView {
        let keys = self.timeline.read_value().keys.clone();
        let choose = move |key: u32| {
            let middle = self.framing.read_untracked().scale.moment(0.5);
            self.framing.set(Framing::around(&self.timeline.read_value(), key, middle));
        };
        let option = |(key, name): (u32, &String)| view! { <option value=key>{format!("Key {name}")}</option> };
        let chooser = (keys.len() > 1).then(|| {
            let key = Memo::new(move |_| self.framing.read().key.unwrap_or(0));
            view! {
                <select aria-label="Key" prop:value=key on:change:target=move |event| choose(event.target().value().parse().unwrap_or(0))>
                    {(0..).zip(&keys).map(option).collect_view()}
                </select>
            }
        });
        view! {
            <div class="history-zoom">
                {chooser}
                <button type="button" class="go quiet" aria-label="Zoom out" on:click=move |_| gestures.zoom(2.0, 0.5)>"−"</button>
                <button type="button" class="go quiet" aria-label="Zoom in" on:click=move |_| gestures.zoom(0.5, 0.5)>"+"</button>
            </div>
        }
        .into_any()
    }

    fn minimap(self) -> AnyView {
        let room = NodeRef::<Div>::new();
        let [width, _] = use_size(room);
        let map = Memo::new_with_compare(
            move |_| Minimap::new(&self.timeline.read_value(), width.get().max(280.0)),
            |_, _| true,
        );
        let drawing = move || {
            let timeline = &self.timeline.read_value();
            let violation = self.finding.get().and_then(|it| it.wrong).map(|bar| timeline.bars[bar].end);
            map.read().draw(timeline, Some(self.framing.read().scale.span()), violation, Palette::Page)
        };
        let jump = move |event: web_sys::PointerEvent| {
            let Some(room) = room.get_untracked().filter(|_| event.buttons() == 1) else { return };
            let _ = room.set_pointer_capture(event.pointer_id());
            let moment =
                map.read_untracked().moment(f64::from(event.client_x()) - room.get_bounding_client_rect().left());
            let key = self.framing.read_untracked().key.unwrap_or(0);
            self.framing.set(Framing::around(&self.timeline.read_value(), key, moment));
        };
        view! { <div class="history-minimap"><div node_ref=room on:pointerdown=jump on:pointermove=jump inner_html=drawing></div></div> }.into_any()
    }
}
