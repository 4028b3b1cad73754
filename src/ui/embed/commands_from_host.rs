//! What the page around a scene may ask of it, by message. Each order does what a reader could do; one that cannot be carried out is
//! answered with the reason.

use leptos::prelude::*;
use netsplit_sim::base::{Endpoint, NodeId, SimTime};
use netsplit_sim::protocol::{Key, Operation, Update, Value};
use netsplit_sim::sim::{Command, Wire};
use netsplit_view::chronicle::OperationBar;
use netsplit_view::describe::Names;
use netsplit_view::playback::Playback;
use netsplit_view::stage::answer;
use wasm_bindgen::JsValue;

use super::events_to_host::{self, Trouble};
use super::message::{Letter, list, object};
use super::parameters::Wishes;
use super::remote::{self, Press};
use super::{Scene, links, slide_deck};
use crate::ui::dialogs::share_address;
use crate::ui::{export_picture, prefs};

pub(super) type Done = Result<JsValue, (Trouble, String)>;

pub(super) fn refused(why: &str) -> Done {
    Err((Trouble::Order, why.to_owned()))
}

/// What only a page may ask whose frame allows it.
const ORDERS: [&str; 11] = ["play", "pause", "reset", "step", "seek", "set", "load", "fault", "op", "get", "subscribe"];

/// Carries out an order, and answers if it has a number. Kinds that are not known are left alone.
pub(super) fn carry_out(scene: Scene, letter: &Letter) {
    let Some(kind) = letter.text("type") else { return };
    let number = letter.number("req");
    if ORDERS.contains(&kind.as_str()) && !scene.wishes.with_value(|wishes| wishes.takes_orders) {
        return events_to_host::tell_trouble(
            scene,
            Trouble::Api,
            "The address of this frame needs “api=1” for that",
            number,
        );
    }
    let done = match kind.as_str() {
        "hello" => {
            events_to_host::tell_ready(scene);
            Ok(JsValue::TRUE)
        }
        "key" => key(scene, letter),
        "deck" => {
            slide_deck::cover(scene, letter);
            Ok(JsValue::TRUE)
        }
        "show" => slide_deck::show(scene, letter),
        "play" => {
            remote::play(scene);
            Ok(JsValue::TRUE)
        }
        "pause" => {
            scene.lab.pause();
            Ok(JsValue::TRUE)
        }
        "reset" => {
            remote::start_over(scene);
            Ok(JsValue::TRUE)
        }
        "step" => step(scene, letter),
        "seek" => seek(scene, letter),
        "set" => set(scene, letter),
        "load" => load(letter),
        "fault" => fault(scene, letter),
        "op" => operation(scene, letter),
        "get" => get(scene, letter),
        "subscribe" => {
            scene.events.set(letter.words("events").unwrap_or_default());
            Ok(JsValue::TRUE)
        }
        _ => return,
    };
    match (done, number) {
        (Ok(value), Some(number)) => events_to_host::tell_result(scene, number, value),
        (Ok(_), None) => {}
        (Err((trouble, why)), number) => events_to_host::tell_trouble(scene, trouble, &why, number),
    }
}

/// A remote's key, pressed outside of the frame. What the scene has no use for it hands back.
fn key(scene: Scene, letter: &Letter) -> Done {
    let key = letter.text("key").unwrap_or_default();
    match Press::of(&key) {
        // A deck that counts the steps turns the slide itself.
        Some(press) if scene.is_counted.get_untracked() => Ok(remote::take(scene, press).into()),
        Some(press) => Ok(remote::take_or_hand_on(scene, press, &key).into()),
        None => refused("Only PageDown, PageUp, the left and right arrow and Space are keys of a scene"),
    }
}

fn step(scene: Scene, letter: &Letter) -> Done {
    let Some(course) = scene.course.get_untracked() else {
        return match letter.number("by") {
            Some(by) if by < 0.0 => Ok(remote::retreat(scene).into()),
            Some(_) => Ok(remote::advance(scene).into()),
            None => refused("Only a lesson has steps to go to"),
        };
    };
    let here = untrack(|| course.seen());
    let to = match (letter.word("to"), letter.number("by")) {
        (Some(to), _) => course.find(&to),
        (None, Some(by)) => (here.number as i64 - 1).checked_add(by as i64).and_then(|to| usize::try_from(to).ok()),
        (None, None) => None,
    };
    match to.filter(|to| *to < here.count) {
        Some(to) => {
            course.go_to(to);
            Ok(JsValue::TRUE)
        }
        None => refused("The lesson has no such step"),
    }
}

fn seek(scene: Scene, letter: &Letter) -> Done {
    let Some(ms) = letter.number("t").filter(|ms| (0.0..1e12).contains(ms)) else {
        return refused("“t” must be a number of simulated milliseconds");
    };
    let until = scene.lab.scenario().map_or(SimTime::ZERO, |scenario| scenario.until);
    scene.lab.change(|playback: &mut Playback| {
        playback.pause();
        playback.seek(SimTime((ms * 1_000.0) as u64).min(until));
    });
    Ok(JsValue::TRUE)
}

fn set(scene: Scene, letter: &Letter) -> Done {
    // They mean the same as in the address.
    let given = |name: &str| letter.word(name).or_else(|| letter.words(name).map(|all| all.join(",")));
    let names = ["speed", "theme", "motion", "controls", "panels"];
    let words: Vec<_> = names.iter().filter_map(|name| Some(((*name).to_owned(), given(name)?))).collect();
    let (wishes, problems) = Wishes::read(&words);
    if !problems.is_empty() {
        return refused(&problems.join(". "));
    }
    if let Some(speed) = wishes.speed {
        scene.lab.set_speed(speed);
    }
    if let Some(theme) = wishes.theme {
        scene.theme.set(theme);
    }
    if let Some(moves) = wishes.moves {
        prefs::show_motion(moves);
    }
    if words.iter().any(|(name, _)| name == "controls") {
        scene.controls.set(wishes.controls);
    }
    if wishes.panels.is_some() {
        scene.panels.set(wishes.panels);
    }
    Ok(JsValue::TRUE)
}

/// Opens another lesson, scenario, database or run in this frame, with the same settings.
fn load(letter: &Letter) -> Done {
    let state = letter.text("state").map(|state| format!("#{}", state.trim_start_matches('#')));
    let named = |name| letter.text(name).map(|id| (name, id));
    let run: Vec<_> = ["lesson", "scenario", "system"].into_iter().filter_map(named).collect();
    if run.is_empty() && state.is_none() {
        return refused("Name a “lesson”, a “scenario”, a “system” or a “state” to load");
    }
    links::open_inside(&run, &state.unwrap_or_default());
    Ok(JsValue::TRUE)
}

/// A node or a person by name.
fn party(scene: Scene, name: &str) -> Option<Endpoint> {
    scene.lab.read(|playback| {
        let names = Names::new(playback.session().cluster().config());
        let frame = scene.lab.frame.read_untracked();
        let nodes = frame.nodes.iter().map(|node| Endpoint::Node(node.id));
        let people = frame.clients.iter().map(|client| Endpoint::Client(client.id));
        nodes.chain(people).find(|party| names.endpoint(*party).eq_ignore_ascii_case(name.trim()))
    })?
}

fn fault(scene: Scene, letter: &Letter) -> Done {
    let party_at = |field: &str| party(scene, &letter.text(field).unwrap_or_default());
    let node = || party_at("node").and_then(Endpoint::node);
    let wire = || party_at("a").zip(party_at("b")).map(|(a, b)| Wire::both(a, b));
    let command = match letter.text("op").as_deref() {
        Some("cut") => wire().map(Command::Cut),
        Some("heal") => wire().map(Command::Heal),
        Some("healAll") => Some(Command::HealAll),
        Some("crash") => node().map(|node: NodeId| Command::Crash { node, keep_some: false }),
        Some("restart") => node().map(Command::Restart),
        Some("partition") => letter.groups("groups").and_then(|groups| {
            let group =
                |names: Vec<String>| names.iter().map(|name| party(scene, name)).collect::<Option<Vec<Endpoint>>>();
            groups.into_iter().map(group).collect::<Option<_>>().map(|groups| Command::Partition { groups })
        }),
        _ => return refused("“op” is cut, heal, healAll, crash, restart or partition"),
    };
    command.map_or_else(|| refused("There is nobody of that name here"), |command| act(scene, &command))
}

fn operation(scene: Scene, letter: &Letter) -> Done {
    let client = party(scene, &letter.text("client").unwrap_or_default()).and_then(Endpoint::client);
    let Some(client) = client else { return refused("There is no client of that name here") };
    let key = Key::from(letter.text("key").unwrap_or_else(|| "x".to_owned()).as_str());
    let value = || match letter.number("value") {
        Some(number) => Some(Value::Int(number as i64)),
        None => letter.text("value").map(|text| Value::Text(text.as_str().into())),
    };
    let update = match (letter.text("kind").as_deref(), value()) {
        (Some("read"), _) => Update::Read,
        (Some("write"), Some(value)) => Update::Write(value),
        (Some("write"), None) => return refused("A write needs a “value”: a number or a text"),
        _ => return refused("“kind” is read or write"),
    };
    act(scene, &Command::Invoke { client, operation: Operation { key, update }, contact: None })
}

fn act(scene: Scene, command: &Command) -> Done {
    let lab = scene.lab;
    lab.notice.set(None);
    lab.act(command);
    match lab.notice.get_untracked() {
        Some(why) => refused(&why),
        None => Ok(JsValue::TRUE),
    }
}

fn get(scene: Scene, letter: &Letter) -> Done {
    let lab = scene.lab;
    let what = letter.text("what").unwrap_or_default();
    if matches!(what.as_str(), "share" | "history") && scene.wishes.with_value(|wishes| wishes.origin.is_none()) {
        return Err((
            Trouble::Origin,
            "The address of this frame needs “origin=”: this is told to one page only".to_owned(),
        ));
    }
    match what.as_str() {
        "state" => Ok(object(&events_to_host::state(scene))),
        "share" => share_address(lab).map(JsValue::from).map_err(|why| (Trouble::Order, why)),
        "svg" => export_picture::svg()
            .map(JsValue::from)
            .ok_or_else(|| (Trouble::Order, "There is no picture yet".to_owned())),
        "metrics" => {
            let (mut ok, mut failed, mut unknown, mut open) = (0, 0, 0, 0);
            lab.read(|playback| {
                let tally = netsplit_check::Facts::tally(playback.session().cluster(), None);
                (ok, failed, unknown) = (tally.ok, tally.failed, tally.unknown);
                open = tally.invoked - ok - failed - unknown;
            });
            Ok(object(&[
                ("ok", ok.into()),
                ("refused", failed.into()),
                ("unknown", unknown.into()),
                ("waiting", open.into()),
            ]))
        }
        "history" => Ok(list(lab.read(history).unwrap_or_default())),
        _ => refused("“what” is state, share, history, metrics or svg"),
    }
}

/// What people have asked so far, and what they were told, in the order of their requests.
fn history(playback: &Playback) -> Vec<JsValue> {
    let names = Names::new(playback.session().cluster().config());
    let told = |bar: &OperationBar| {
        let answer = answer(bar, playback.seen())?;
        Some(object(&[
            ("client", names.client(bar.client).into()),
            ("asked", answer.asked.into()),
            ("told", answer.words.into()),
            ("ms", (answer.after.0 as f64 / 1_000.0).into()),
        ]))
    };
    playback.chronicle().operations().iter().filter_map(told).collect()
}
