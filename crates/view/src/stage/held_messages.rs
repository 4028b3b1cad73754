//! The messages that links hold, as labels that the user can pick to deliver, drop or duplicate them.

use netsplit_sim::base::{Endpoint, RecordId};
use netsplit_sim::sim::HeldMessage;

use super::client_hue;
use crate::facts::Hue;
use crate::family::run_view::{MessageContents, view_of};
use crate::layout::{CardForm, Layout, Point, Rect};
use crate::playback::Playback;
use crate::text::describe::Names;
use crate::text::values::short_operation;
use crate::trace::index::MessageKind;

/// The height of a label, in pixels.
pub const LABEL_HEIGHT: f32 = 24.0;

/// How many messages of a link are listed. The others follow as these are delivered or dropped.
const LISTED_MAX: usize = 40;

/// How many labels a link gets if few links hold messages. The last one stands for the rest too.
const LABELS_MAX: usize = 3;

/// A message that a link holds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Held {
    /// The record of its sending, which stays the same while older messages leave the link.
    pub record: RecordId,
    pub message: HeldMessage,
    pub text: String,
    pub hue: Hue,
    pub may_duplicate: bool,
}

/// The messages that a link holds in one direction.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HeldQueue {
    pub from: Endpoint,
    pub to: Endpoint,
    /// "from n1 to n2".
    pub route: String,
    /// The oldest ones.
    pub listed: Vec<Held>,
    pub count: usize,
}

impl HeldQueue {
    /// The links that hold any messages at the playback position.
    #[must_use]
    pub fn at_cursor(playback: &Playback) -> Vec<Self> {
        let cluster = playback.session().cluster();
        let (names, mut queues) = (Names::new(cluster.config()), Vec::<Self>::new());
        for flight in cluster.held_messages() {
            let (from, to) = (flight.from, flight.to);
            let at = queues.iter().position(|it| (it.from, it.to) == (from, to)).unwrap_or_else(|| {
                let route = format!("from {} to {}", names.endpoint(from), names.endpoint(to));
                queues.push(Self { from, to, route, listed: Vec::new(), count: 0 });
                queues.len() - 1
            });
            let queue = &mut queues[at];
            if queue.count < LISTED_MAX {
                let (text, hue) = describe(playback, flight.message);
                let message = HeldMessage { from, to, older: queue.count as u32 };
                queue.listed.push(Held {
                    record: flight.message,
                    message,
                    text,
                    hue,
                    may_duplicate: flight.may_duplicate,
                });
            }
            queue.count += 1;
        }
        netsplit_sim::base::sort_by_key(&mut queues, |queue| (queue.from, queue.to));
        queues
    }
}

/// A message's label and colour. Unlike a token, it has to say what kind of message it is, because the user chooses among them.
fn describe(playback: &Playback, message: RecordId) -> (String, Hue) {
    let index = playback.trace_index();
    let Some(span) = index.message(message) else { return ("message".to_owned(), Hue::Neutral) };
    let contents = view_of(playback.session().cluster()).contents(message, None);
    match span.carried_write.and_then(|op| index.operation(op)) {
        _ if let (MessageKind::Other, Some(MessageContents::Tag(tag))) = (span.kind, contents) => {
            (tag.text, tag.client.map(client_hue).unwrap_or_default())
        }
        _ if span.is_rejection => ("rejection".to_owned(), Hue::Neutral),
        Some(write) => {
            (format!("{} {}", span.kind.label(), short_operation(&write.operation)), client_hue(write.client))
        }
        None => (span.kind.label().to_owned(), Hue::Neutral),
    }
}

/// The label of a held message on the stage.
#[derive(Clone, Debug, PartialEq)]
pub struct HeldLabel {
    /// Its message, followed by the newer ones on its link if it stands for those too.
    pub messages: Vec<Held>,
    /// How many messages it stands for, of which not all may be listed.
    pub count: usize,
    /// Its message's label, with that count; or the count alone where there is no room.
    pub text: String,
    pub route: String,
    pub rect: Rect,
    /// The direction of its link in degrees, if the link's arrow doesn't make that clear.
    pub heading: Option<f32>,
}

/// Places the labels, as near to their links as they fit. `width_of` measures a text.
#[must_use]
pub fn place_labels(queues: &[HeldQueue], layout: &Layout, width_of: &dyn Fn(&str) -> f32) -> Vec<HeldLabel> {
    let mut taken: Vec<Rect> = layout.nodes.iter().map(|node| node.disc_rect()).collect();
    taken.extend(layout.clients.iter().map(|client| client.card).chain(layout.roles.iter().map(|pill| pill.rect)));
    let is_crowded = queues.len() > 12;
    let is_roomy = !is_crowded && !layout.is_tall;
    let mut labels = Vec::new();
    // Every link gets one label before any gets a second.
    for place in 0..if is_roomy { LABELS_MAX } else { 1 } {
        for queue in queues.iter().filter(|queue| queue.listed.len() > place) {
            let is_two_way = queues.iter().any(|other| (other.to, other.from) == (queue.from, queue.to));
            // A long queue is one label, or a busy link would keep moving its neighbours' labels.
            let is_whole = !is_roomy || queue.count > LABELS_MAX;
            if place > 0 && is_whole {
                continue;
            }
            let messages = if is_whole { queue.listed.clone() } else { vec![queue.listed[place].clone()] };
            let count = if is_whole { queue.count } else { 1 };
            let full =
                if count > 1 { format!("{} +{}", messages[0].text, count - 1) } else { messages[0].text.clone() };
            let width = |text: &str| width_of(text) + if is_two_way { 32.0 } else { 18.0 };
            let free = |text: String| Some((free_spot(layout, queue, width(&text), &taken)?, text));
            let (rect, text) =
                (!is_crowded).then_some(full).and_then(free).or_else(|| free(format!("×{count}"))).unwrap_or_else(
                    || {
                        let (centre, text) = (point_at(layout, queue, 0.3), format!("×{count}"));
                        (Rect::around(centre, width(&text), LABEL_HEIGHT), text)
                    },
                );
            taken.push(rect.grown(2.0, 2.0));
            let heading = layout.message_at(queue.from, queue.to, 0.45).filter(|_| is_two_way).map(|it| it.heading);
            labels.push(HeldLabel { messages, count, text, route: queue.route.clone(), rect, heading });
        }
    }
    netsplit_sim::base::sort_by_key(&mut labels, |label| label.messages[0].record);
    labels
}

/// A point on a queue's link. Where the stage doesn't draw that link, it is beside the node at one of its ends.
fn point_at(layout: &Layout, queue: &HeldQueue, share: f32) -> Point {
    let node = || Some(layout.node(queue.to.node().or(queue.from.node())?)?.outline);
    let beside = || node().map(|it| Point::new(it.centre().x, it.bottom() + 16.0)).unwrap_or_default();
    layout.message_at(queue.from, queue.to, share).map_or_else(beside, |at| at.point)
}

/// The first place along a queue's link, or just above or below it, where a label covers nothing.
fn free_spot(layout: &Layout, queue: &HeldQueue, width: f32, taken: &[Rect]) -> Option<Rect> {
    let shifts = [0.0, 1.0, -1.0].map(|rows| Point::new(0.0, rows * (LABEL_HEIGHT + 3.0)));
    // Between rows of cards, the links are too short to keep their labels apart, but their cards in the middle do.
    let column = layout.card_form.filter(|(form, _)| *form == CardForm::Rows).and_then(|_| {
        let ends = [queue.from, queue.to].map(|end| layout.node(end.node()?));
        let narrower =
            ends.into_iter().flatten().min_by(|one, other| one.outline.width.total_cmp(&other.outline.width))?;
        Some(Point::new(narrower.centre.x, point_at(layout, queue, 0.5).y))
    });
    let along = [0.5, 0.58, 0.42, 0.66, 0.34, 0.74, 0.26, 0.82, 0.18].map(|share| point_at(layout, queue, share));
    let sheet = layout.sheet().grown(-2.0 - width / 2.0, -2.0 - LABEL_HEIGHT / 2.0);
    let spots =
        shifts.into_iter().flat_map(|shift| column.into_iter().chain(along).map(move |at| sheet.clamp(at.plus(shift))));
    spots.map(|at| Rect::around(at, width, LABEL_HEIGHT)).find(|rect| !taken.iter().any(|other| other.overlaps(*rect)))
}
