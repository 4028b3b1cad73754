//! A thumbnail of a run at one moment: what each replica holds, which nodes are connected, and each client's last
//! response. Plain values in the thumbnail's own coordinates, independent of colours and the DOM.

use std::f32::consts::TAU;

use netsplit_check::Facts;
use netsplit_session::session::Cluster;
use netsplit_sim::base::{ClientId, Endpoint, NodeId, sort_by_key};
use netsplit_sim::protocol::{Key, Value};

use crate::layout::{Point, Rect};
use crate::playback::Playback;
use crate::readings::{HeadlineSeverity, ReadingsTracker};
use crate::stage::{ClientFrame, ClientOutcome, DisplayRole, LinkState, NodeFrame, SeenBy, StageFrame, last_response};

/// The width of a thumbnail.
pub const WIDTH: f32 = 320.0;
/// The height of a thumbnail.
pub const HEIGHT: f32 = 196.0;

/// The radius of the circle that draws a node in a thumbnail.
pub const NODE_RADIUS: f32 = 22.0;

/// The width and height of a client's card.
pub const CARD_SIZE: (f32, f32) = (128.0, 38.0);

/// The vertical centre of the nodes, measured from the top.
const NODES_CENTRE_Y: f32 = 72.0;

/// The maximum number of client cards that fit.
const MAX_CLIENTS: usize = 2;

/// The maximum length of a value shown on a node.
const MAX_VALUE_CHARS: usize = 5;
/// The maximum length of a response shown on a client's card.
const MAX_RESPONSE_CHARS: usize = 17;

/// A small picture of a run at one moment.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ThumbnailFrame {
    pub nodes: Vec<ThumbnailNode>,
    /// The links over which messages pass both ways.
    pub links: Vec<(Point, Point)>,
    /// The links over which messages pass in one direction only.
    pub one_way: Vec<(Point, Point)>,
    pub clients: Vec<ThumbnailClient>,
}

/// A node in a thumbnail.
#[derive(Clone, Debug, PartialEq)]
pub struct ThumbnailNode {
    pub id: NodeId,
    pub centre: Point,
    pub role: DisplayRole,
    /// Its region if it has one, else its name.
    pub name: String,
    /// The node's value, as one or two lines of text.
    pub value_lines: Vec<String>,
}

/// A client's card in a thumbnail.
#[derive(Clone, Debug, PartialEq)]
pub struct ThumbnailClient {
    pub card: Rect,
    pub name: String,
    /// The client's last response, as text.
    pub response: String,
    pub status: ThumbnailStatus,
}

/// The status of a client's last request, which determines how its card is styled.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ThumbnailStatus {
    /// No request yet, or the request was rejected.
    Neutral,
    Ok,
    /// The request is pending, or its outcome is unknown.
    Unknown,
    /// The client got a wrong response, or its acknowledged write was lost.
    Wrong,
}

impl ThumbnailFrame {
    /// The thumbnail of a run at the current playback position.
    #[must_use]
    pub fn at_cursor(playback: &Playback) -> Self {
        let cluster = playback.session().cluster();
        let frame = StageFrame::from_cluster(cluster, SeenBy::Observer);
        let groups = connected_groups(&frame);
        let places = node_positions(&groups);
        let place = |node: NodeId| places.iter().find(|(id, _)| *id == node).map_or(Point::default(), |(_, at)| *at);
        let key = displayed_key(playback, &frame);
        let dot = |node: &NodeFrame| {
            let site = frame.map.as_ref().and_then(|map| map.site(node.id.into()));
            let values = key.as_ref().and_then(|key| cluster.values(node.id, key)).unwrap_or_default();
            let lines = if node.role == DisplayRole::Down { vec!["✕".to_owned()] } else { to_value_lines(&values) };
            let name = site.map_or_else(|| node.id.to_string(), |site| site.name.clone());
            ThumbnailNode { id: node.id, centre: place(node.id), role: node.role, name, value_lines: lines }
        };
        let links = |of: &[LinkState]| {
            let links = frame.links.iter().filter(|link| of.contains(&link.state));
            links.filter_map(|link| Some((place(link.from.node()?), place(link.to.node()?)))).collect()
        };
        Self {
            nodes: frame.nodes.iter().map(dot).collect(),
            links: links(&[LinkState::Up, LinkState::Lossy, LinkState::Slow]),
            one_way: links(&[LinkState::OneWay]),
            clients: client_cards(playback, &frame, &|client| place(reachable_node(cluster, client))),
        }
    }
}

/// The groups of nodes that can reach each other, sorted by lowest node ID.
fn connected_groups(frame: &StageFrame) -> Vec<Vec<NodeId>> {
    let of = |nodes: Vec<NodeId>| if nodes.is_empty() { None } else { Some(nodes) };
    let mut groups: Vec<Vec<NodeId>> = frame.sides.iter().filter_map(|side| of(side.nodes.iter().collect())).collect();
    let rest = frame.nodes.iter().map(|node| node.id).filter(|id| !groups.iter().flatten().any(|other| other == id));
    groups.extend(of(rest.collect()));
    sort_by_key(&mut groups, |group| group[0]);
    groups
}

/// Positions the nodes. Each group gets a share of the width and is arranged in a ring there.
fn node_positions(groups: &[Vec<NodeId>]) -> Vec<(NodeId, Point)> {
    let all = groups.iter().map(Vec::len).sum::<usize>().max(1) as f32;
    let (mut left, mut places) = (0.0, Vec::new());
    for group in groups {
        let count = group.len();
        let width = WIDTH * count as f32 / all;
        let middle = Point::new(left + width / 2.0, NODES_CENTRE_Y);
        left += width;
        let is_row = count == 2 && width > 130.0;
        let radius = Point::new((width / 2.0 - NODE_RADIUS - 8.0).min(112.0), if count > 1 { 44.0 } else { 0.0 });
        // A ring starts at the top. Two nodes go side by side if there is room.
        let begin = if is_row { 0.5 } else { -0.25 };
        for (at, node) in group.iter().enumerate() {
            let (sin, cos) = libm::sincosf((begin + at as f32 / count as f32) * TAU);
            places.push((*node, middle.plus(Point::new(radius.x * cos, radius.y * sin))));
        }
    }
    places
}

/// The key whose values the thumbnail shows: that of the last request or, before any request, the first key of the
/// initial data.
fn displayed_key(playback: &Playback, frame: &StageFrame) -> Option<Key> {
    let (all, seen) = (playback.trace_index().operations(), playback.records_at_cursor());
    let last = all[..all.partition_point(|op_span| op_span.record.0 < seen)].last();
    let held = || frame.nodes.iter().find_map(|node| node.key_state.as_ref().map(|holding| holding.key.clone()));
    let first = || playback.session().scenario().world.data.first().map(|(key, _)| key.clone());
    last.map(|op_span| op_span.operation.key.clone()).or_else(held).or_else(first)
}

/// Up to two lines of text for a node: its first two siblings, list elements or words, or the halves of one word.
fn to_value_lines(values: &[Value]) -> Vec<String> {
    let all: Vec<String> = match values {
        [Value::List(list)] => list.iter().map(ToString::to_string).collect(),
        [Value::Text(text)] if !text.contains(' ') && text.chars().count() > MAX_VALUE_CHARS => {
            let half = text.chars().count().div_ceil(2).min(MAX_VALUE_CHARS);
            vec![text.chars().take(half).collect(), text.chars().skip(half).collect()]
        }
        [Value::Text(text)] => text.split_whitespace().map(str::to_owned).collect(),
        values => values.iter().map(ToString::to_string).collect(),
    };
    all.iter().take(2).map(|text| truncate_text(text.trim_matches('"'), MAX_VALUE_CHARS)).collect()
}

/// Shortens a text to `room` characters, ending with an ellipsis if it was too long.
fn truncate_text(text: &str, room: usize) -> String {
    if text.chars().count() <= room { text.to_owned() } else { text.chars().take(room - 1).chain(['…']).collect() }
}

/// A node on the client's side of the partition: its contact node, or else another one that it can reach.
fn reachable_node(cluster: &Cluster, client: &ClientFrame) -> NodeId {
    let reaches = |node: &NodeId| cluster.passes(Endpoint::from(client.id), Endpoint::from(*node));
    let others = cluster.nodes().into_iter();
    [client.contact].into_iter().chain(others).find(reaches).unwrap_or(client.contact)
}

/// Lays out the client cards from left to right in the order of their nodes. `over` gives the position of a node that
/// the client can reach.
fn client_cards(playback: &Playback, frame: &StageFrame, over: &dyn Fn(&ClientFrame) -> Point) -> Vec<ThumbnailClient> {
    let headline = ReadingsTracker::default().at_cursor(playback).headline;
    let about = headline.moment.and_then(|(_, op)| playback.trace_index().operation(op?)).map(|op_span| op_span.client);
    let mut shown: Vec<(Point, &ClientFrame)> =
        frame.clients.iter().take(MAX_CLIENTS).map(|it| (over(it), it)).collect();
    sort_by_key(&mut shown, |(over, _)| over.x as i32);
    let count = shown.len() as f32;
    let person = |(at, (_, client)): (usize, (Point, &ClientFrame))| {
        let status = headline.severity;
        let (words, mark) = match last_response_label(playback, client.id) {
            _ if about == Some(client.id) && status == HeadlineSeverity::Violation => {
                ("write was lost".to_owned(), ThumbnailStatus::Wrong)
            }
            (words, _) if about == Some(client.id) && status == HeadlineSeverity::WrongResponse => {
                (words, ThumbnailStatus::Wrong)
            }
            _ if client.oldest_pending.is_some() => ("waiting".to_owned(), ThumbnailStatus::Unknown),
            told => told,
        };
        let centre = Point::new(WIDTH * (at as f32 + 0.5) / count, HEIGHT - CARD_SIZE.1 / 2.0 - 1.0);
        ThumbnailClient {
            card: Rect::around(centre, CARD_SIZE.0, CARD_SIZE.1),
            name: client.name.clone(),
            response: words,
            status: mark,
        }
    };
    shown.into_iter().enumerate().map(person).collect()
}

/// The text and status of a client's last response.
fn last_response_label(playback: &Playback, client: ClientId) -> (String, ThumbnailStatus) {
    let Some(answer) = last_response(playback.trace_index(), client, playback.records_at_cursor()) else {
        return (String::new(), ThumbnailStatus::Neutral);
    };
    match answer.outcome {
        ClientOutcome::Ok => (truncate_text(&answer.text, MAX_RESPONSE_CHARS), ThumbnailStatus::Ok),
        ClientOutcome::Failed => ("rejected".to_owned(), ThumbnailStatus::Neutral),
        ClientOutcome::Unknown | ClientOutcome::Pending => ("outcome unknown".to_owned(), ThumbnailStatus::Unknown),
    }
}
