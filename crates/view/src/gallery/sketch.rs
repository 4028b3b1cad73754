//! A small picture of a run at one moment: what each copy holds, who can reach whom, and what people were last told. Plain values in
//! a box of its own size; knows neither colours nor the DOM.

use std::f32::consts::TAU;

use netsplit_check::Facts;
use netsplit_session::session::Cluster;
use netsplit_sim::base::{ClientId, Endpoint, NodeId, sort_by_key};
use netsplit_sim::protocol::{Key, Value};

use crate::layout::{Point, Rect};
use crate::playback::Playback;
use crate::readings::{Meter, Tone};
use crate::stage::{ClientFrame, LinkState, Look, NodeFrame, SeenBy, StageFrame, Told, last_answer};

/// The size of the picture.
pub const WIDTH: f32 = 320.0;
pub const HEIGHT: f32 = 196.0;

/// The radius of a node.
pub const NODE: f32 = 22.0;

/// The size of a person's card.
pub const CARD: (f32, f32) = (128.0, 38.0);

/// The middle of the nodes, from the top.
const MIDDLE: f32 = 72.0;

/// The most people that have room.
const PEOPLE: usize = 2;

/// The most letters of a value that fit into a node, and of an answer that fit into a card.
const LETTERS: usize = 5;
const ANSWER: usize = 17;

/// The picture.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Sketch {
    pub nodes: Vec<Dot>,
    /// The links over which messages pass both ways.
    pub links: Vec<(Point, Point)>,
    /// Those over which they pass one way only.
    pub one_way: Vec<(Point, Point)>,
    pub people: Vec<Person>,
}

/// A node.
#[derive(Clone, Debug, PartialEq)]
pub struct Dot {
    pub id: NodeId,
    pub at: Point,
    pub look: Look,
    /// Its region if it has one, else its name.
    pub name: String,
    /// What it holds, in one line or two.
    pub lines: Vec<String>,
}

/// Somebody who asks.
#[derive(Clone, Debug, PartialEq)]
pub struct Person {
    pub card: Rect,
    pub name: String,
    /// What they were last told.
    pub words: String,
    pub mark: Mark,
}

/// How somebody fares.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mark {
    /// Nothing was asked, or it was refused.
    Plain,
    Ok,
    /// Without an answer, or without a clear one.
    Unclear,
    /// Told something wrong, or something that is no longer so.
    Wrong,
}

impl Sketch {
    /// The picture of a run at its cursor.
    #[must_use]
    pub fn of(playback: &Playback) -> Self {
        let cluster = playback.session().cluster();
        let frame = StageFrame::of(cluster, SeenBy::Observer);
        let groups = groups(&frame);
        let places = places(&groups);
        let place = |node: NodeId| places.iter().find(|(id, _)| *id == node).map_or(Point::default(), |(_, at)| *at);
        let key = key(playback, &frame);
        let dot = |node: &NodeFrame| {
            let site = frame.map.as_ref().and_then(|map| map.site(node.id.into()));
            let values = key.as_ref().and_then(|key| cluster.values(node.id, key)).unwrap_or_default();
            let lines = if node.look == Look::Down { vec!["✕".to_owned()] } else { lines(&values) };
            let name = site.map_or_else(|| node.id.to_string(), |site| site.name.clone());
            Dot { id: node.id, at: place(node.id), look: node.look, name, lines }
        };
        let links = |of: &[LinkState]| {
            let links = frame.links.iter().filter(|link| of.contains(&link.state));
            links.filter_map(|link| Some((place(link.from.node()?), place(link.to.node()?)))).collect()
        };
        Self {
            nodes: frame.nodes.iter().map(dot).collect(),
            links: links(&[LinkState::Up, LinkState::Lossy, LinkState::Slow]),
            one_way: links(&[LinkState::OneWay]),
            people: people(playback, &frame, &|client| place(reached(cluster, client))),
        }
    }
}

/// The nodes in groups that reach each other, the one with the lowest name first.
fn groups(frame: &StageFrame) -> Vec<Vec<NodeId>> {
    let of = |nodes: Vec<NodeId>| if nodes.is_empty() { None } else { Some(nodes) };
    let mut groups: Vec<Vec<NodeId>> = frame.sides.iter().filter_map(|side| of(side.nodes.iter().collect())).collect();
    let rest = frame.nodes.iter().map(|node| node.id).filter(|id| !groups.iter().flatten().any(|other| other == id));
    groups.extend(of(rest.collect()));
    sort_by_key(&mut groups, |group| group[0]);
    groups
}

/// Each group has a part of the width, and stands there in a ring.
fn places(groups: &[Vec<NodeId>]) -> Vec<(NodeId, Point)> {
    let all = groups.iter().map(Vec::len).sum::<usize>().max(1) as f32;
    let (mut left, mut places) = (0.0, Vec::new());
    for group in groups {
        let count = group.len();
        let width = WIDTH * count as f32 / all;
        let middle = Point::new(left + width / 2.0, MIDDLE);
        left += width;
        let is_row = count == 2 && width > 130.0;
        let radius = Point::new((width / 2.0 - NODE - 8.0).min(112.0), if count > 1 { 44.0 } else { 0.0 });
        // A ring begins at the top, and a pair stands side by side where there is room for it.
        let begin = if is_row { 0.5 } else { -0.25 };
        for (at, node) in group.iter().enumerate() {
            let (sin, cos) = libm::sincosf((begin + at as f32 / count as f32) * TAU);
            places.push((*node, middle.plus(Point::new(radius.x * cos, radius.y * sin))));
        }
    }
    places
}

/// The key that the last request was about; before the first, that of the initial data.
fn key(playback: &Playback, frame: &StageFrame) -> Option<Key> {
    let (all, seen) = (playback.chronicle().operations(), playback.seen());
    let last = all[..all.partition_point(|bar| bar.record.0 < seen)].last();
    let held = || frame.nodes.iter().find_map(|node| node.holding.as_ref().map(|holding| holding.key.clone()));
    let first = || playback.session().scenario().world.data.first().map(|(key, _)| key.clone());
    last.map(|bar| bar.operation.key.clone()).or_else(held).or_else(first)
}

/// Two versions stand one above the other, and so do two things in a cart and two words.
fn lines(values: &[Value]) -> Vec<String> {
    let all: Vec<String> = match values {
        [Value::List(list)] => list.iter().map(ToString::to_string).collect(),
        [Value::Text(text)] => text.split_whitespace().map(str::to_owned).collect(),
        values => values.iter().map(ToString::to_string).collect(),
    };
    all.iter().take(2).map(|text| clipped(text.trim_matches('"'), LETTERS)).collect()
}

fn clipped(text: &str, room: usize) -> String {
    if text.chars().count() <= room { text.to_owned() } else { text.chars().take(room - 1).chain(['…']).collect() }
}

/// The node that stands for the side on which somebody is: the one that they talk to, or another that they reach.
fn reached(cluster: &Cluster, client: &ClientFrame) -> NodeId {
    let reaches = |node: &NodeId| cluster.passes(Endpoint::from(client.id), Endpoint::from(*node));
    let others = cluster.nodes().into_iter();
    [client.contact].into_iter().chain(others).find(reaches).unwrap_or(client.contact)
}

/// People stand below the servers that they reach.
fn people(playback: &Playback, frame: &StageFrame, over: &dyn Fn(&ClientFrame) -> Point) -> Vec<Person> {
    let headline = Meter::default().read(playback).headline;
    let about = headline.moment.and_then(|(_, op)| playback.chronicle().operation(op?)).map(|bar| bar.client);
    let mut shown: Vec<(Point, &ClientFrame)> = frame.clients.iter().take(PEOPLE).map(|it| (over(it), it)).collect();
    sort_by_key(&mut shown, |(over, _)| over.x as i32);
    let count = shown.len() as f32;
    let person = |(at, (_, client)): (usize, (Point, &ClientFrame))| {
        let tone = headline.tone;
        let (words, mark) = match told(playback, client.id) {
            _ if about == Some(client.id) && tone == Tone::Broken => ("was told ok: lost".to_owned(), Mark::Wrong),
            (words, _) if about == Some(client.id) && tone == Tone::Wrong => (words, Mark::Wrong),
            _ if client.waits.is_some() => ("waits".to_owned(), Mark::Unclear),
            told => told,
        };
        let centre = Point::new(WIDTH * (at as f32 + 0.5) / count, HEIGHT - CARD.1 / 2.0 - 1.0);
        Person { card: Rect::around(centre, CARD.0, CARD.1), name: client.name.clone(), words, mark }
    };
    shown.into_iter().enumerate().map(person).collect()
}

fn told(playback: &Playback, client: ClientId) -> (String, Mark) {
    let Some(answer) = last_answer(playback.chronicle(), client, playback.seen()) else {
        return (String::new(), Mark::Plain);
    };
    match answer.told {
        Told::Ok => (clipped(&answer.words, ANSWER), Mark::Ok),
        Told::Failed => ("refused".to_owned(), Mark::Plain),
        Told::Unknown | Told::Nothing => ("no clear answer".to_owned(), Mark::Unclear),
    }
}
