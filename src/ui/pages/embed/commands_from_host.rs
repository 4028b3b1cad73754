//! The commands that a host page can send to a scene with `postMessage`. Each does something that a user could do. A
//! command that can't be carried out gets an error reply with the reason.

use leptos::prelude::*;
use leptos::task::spawn_local;
use netsplit_session::lesson::editions::renamed_client;
use netsplit_sim::base::{Endpoint, NodeId, SimTime};
use netsplit_sim::protocol::{Key, Operation, Update, Value};
use netsplit_sim::sim::{Command, LinkSpec};
use netsplit_view::playback::Playback;
use netsplit_view::stage::response_summary;
use netsplit_view::text::describe::Names;
use netsplit_view::trace::index::OperationSpan;
use wasm_bindgen::JsValue;

use super::events_to_host::{self, ErrorCode};
use super::message::IncomingMessage;
use super::parameters::EmbedOptions;
use super::remote::{self, RemotePress};
use super::{Scene, links, slide_deck};
use crate::ui::kit::exporter::{Exporter, FigureOptions};
use crate::ui::kit::js_values::{js_array, js_object};
use crate::ui::kit::prefs;
use crate::ui::playground::dialogs::share_url;

/// The result of a command from the embedding page: its return value, or an error code and message.
pub(super) type CommandResult = Result<JsValue, (ErrorCode, String)>;

/// Fails a command from the embedding page with this reason.
pub(super) fn reject(why: &str) -> CommandResult {
    Err((ErrorCode::CommandFailed, why.to_owned()))
}

/// The commands that need `api=1` in the frame's URL.
const API_COMMANDS: [&str; 11] =
    ["play", "pause", "reset", "step", "seek", "set", "load", "fault", "op", "get", "subscribe"];

/// Executes a command from the embedding page, and replies with its result if it has a request number. Unknown command
/// types are ignored.
pub(super) fn execute(scene: Scene, message: &IncomingMessage) {
    let Some(kind) = message.text("type") else { return };
    let number = message.number("req");
    if API_COMMANDS.contains(&kind.as_str()) && !scene.options.with_value(|options| options.is_api_enabled) {
        return events_to_host::send_error(
            scene,
            ErrorCode::ApiDisabled,
            "The address of this frame needs “api=1” for that",
            number,
        );
    }
    let done = match kind.as_str() {
        "hello" => {
            events_to_host::send_ready(scene);
            Ok(JsValue::TRUE)
        }
        "key" => handle_key(scene, message),
        "deck" => {
            slide_deck::handle_deck_message(scene, message);
            Ok(JsValue::TRUE)
        }
        "show" => slide_deck::handle_show_message(scene, message),
        "play" => {
            remote::play(scene);
            Ok(JsValue::TRUE)
        }
        "pause" => {
            scene.run_state.pause();
            Ok(JsValue::TRUE)
        }
        "reset" => {
            remote::start_over(scene);
            Ok(JsValue::TRUE)
        }
        "step" => handle_step(scene, message),
        "seek" => handle_seek(scene, message),
        "set" => handle_set(scene, message),
        "load" => handle_load(message),
        "fault" | "op" if scene.run_state.other_run().is_some() => {
            reject("A run under load has no named nodes or clients")
        }
        "fault" => handle_fault(scene, message),
        "op" => handle_operation(scene, message),
        "get" if message.text("what").as_deref() == Some("svg") => {
            return spawn_local(async move { reply(scene, stage_as_svg().await, number) });
        }
        "get" => handle_get(scene, message),
        "subscribe" => {
            scene.subscribed_events.set(message.string_list("events").unwrap_or_default());
            Ok(JsValue::TRUE)
        }
        _ => return,
    };
    reply(scene, done, number);
}

/// The answer to `get` with `svg`, which has to wait for the exporter.
async fn stage_as_svg() -> CommandResult {
    let svg =
        Exporter::load().await.and_then(|it| Ok(it.figure_svg(&it.stage_picture(false)?, &FigureOptions::default())));
    svg.map(JsValue::from).map_err(|why| (ErrorCode::CommandFailed, format!("There is no picture: {why}")))
}

/// Sends a command's error, or its result if it has a request number.
fn reply(scene: Scene, done: CommandResult, number: Option<f64>) {
    match (done, number) {
        (Ok(value), Some(number)) => events_to_host::send_result(scene, number, value),
        (Ok(_), None) => {}
        (Err((trouble, why)), number) => events_to_host::send_error(scene, trouble, &why, number),
    }
}

/// Handles a presentation remote's key that was pressed outside the frame. A key that the embedded view can't use is
/// forwarded back to the host page.
fn handle_key(scene: Scene, message: &IncomingMessage) -> CommandResult {
    let key = message.text("key").unwrap_or_default();
    match RemotePress::from_key(&key) {
        // A deck that counts the steps changes slides itself.
        Some(press) if scene.is_deck_driven.get_untracked() => Ok(remote::handle_press(scene, press).into()),
        Some(press) => Ok(remote::handle_or_forward(scene, press, &key).into()),
        None => reject("Only PageDown, PageUp, the left and right arrow and Space are keys of a scene"),
    }
}

/// Handles the host page's `step` command: goes to a lesson step or, outside a lesson, one press forward or back.
fn handle_step(scene: Scene, message: &IncomingMessage) -> CommandResult {
    let Some(player) = scene.player.get_untracked() else {
        return match message.number("by") {
            Some(by) if by < 0.0 => Ok(remote::retreat(scene).into()),
            Some(_) => Ok(remote::advance(scene).into()),
            None => reject("Only a lesson has steps to go to"),
        };
    };
    let here = untrack(|| player.step_info());
    let to = match (message.text_or_number("to"), message.number("by")) {
        (Some(to), _) => player.find_step(&to),
        (None, Some(by)) => here.position.checked_add_signed(by as isize),
        (None, None) => None,
    };
    match to.filter(|to| *to < here.count) {
        Some(to) => {
            player.go_to(to);
            Ok(JsValue::TRUE)
        }
        None => reject("The lesson has no such step"),
    }
}

/// Handles the host page's `seek` command: pauses and seeks to `t` simulated milliseconds.
fn handle_seek(scene: Scene, message: &IncomingMessage) -> CommandResult {
    let Some(ms) = message.number("t").filter(|ms| (0.0..1e12).contains(ms)) else {
        return reject("“t” must be a number of simulated milliseconds");
    };
    if scene.run_state.guided.is_confined.get_untracked() {
        return reject("Homework doesn't allow seeking while a question is open");
    }
    let time = SimTime((ms * 1_000.0) as u64);
    scene.run_state.other_run().inspect(|run| run.seek(time));
    let until = scene.run_state.scenario().map_or(SimTime::ZERO, |scenario| scenario.until);
    scene.run_state.update(|playback: &mut Playback| {
        playback.pause();
        playback.seek(time.min(until));
    });
    Ok(JsValue::TRUE)
}

/// Handles the host page's `set` command, which changes the speed, theme, motion, controls or panels.
fn handle_set(scene: Scene, message: &IncomingMessage) -> CommandResult {
    // These options mean the same as the URL parameters.
    let given =
        |name: &str| message.text_or_number(name).or_else(|| message.string_list(name).map(|all| all.join(",")));
    let names = ["speed", "theme", "motion", "controls", "panels"];
    let words: Vec<_> = names.iter().filter_map(|name| Some(((*name).to_owned(), given(name)?))).collect();
    let (options, problems) = EmbedOptions::parse(&words);
    if !problems.is_empty() {
        return reject(&problems.join(". "));
    }
    if let Some(speed) = options.speed {
        scene.run_state.set_speed(speed);
    }
    if let Some(theme) = options.theme {
        scene.theme.set(theme);
    }
    if let Some(moves) = options.has_motion {
        prefs::override_motion(moves);
    }
    if words.iter().any(|(name, _)| name == "controls") {
        scene.controls.set(options.controls);
    }
    if options.panels.is_some() {
        scene.panels.set(options.panels);
    }
    Ok(JsValue::TRUE)
}

/// Opens another lesson, scenario, database or run in this frame, with the same settings.
fn handle_load(message: &IncomingMessage) -> CommandResult {
    let state = message.text("state").map(|state| format!("#{}", state.trim_start_matches('#')));
    let named = |name| message.text(name).map(|id| (name, id));
    let run: Vec<_> = ["lesson", "scenario", "system"].into_iter().filter_map(named).collect();
    if run.is_empty() && state.is_none() {
        return reject("Name a “lesson”, a “scenario”, a “system” or a “state” to load");
    }
    links::open_inside(&run, &state.unwrap_or_default());
    Ok(JsValue::TRUE)
}

/// Finds a node or client by its name, or else by a name that it used to have.
fn find_endpoint(scene: Scene, name: &str) -> Option<Endpoint> {
    scene.run_state.with_playback(|playback| {
        let names = Names::new(playback.session().cluster().config());
        let frame = scene.run_state.frame.read_untracked();
        let named = |name: &str| {
            let nodes = frame.nodes.iter().map(|node| Endpoint::Node(node.id));
            let people = frame.clients.iter().map(|client| Endpoint::Client(client.id));
            nodes.chain(people).find(|party| names.endpoint(*party).eq_ignore_ascii_case(name))
        };
        named(name.trim()).or_else(|| named(renamed_client(name.trim())?))
    })?
}

/// Handles the host page's `fault` command: cuts or heals links, partitions the network, or crashes or restarts a node.
fn handle_fault(scene: Scene, message: &IncomingMessage) -> CommandResult {
    let party_at = |field: &str| find_endpoint(scene, &message.text(field).unwrap_or_default());
    let node = || party_at("node").and_then(Endpoint::node);
    let wire = || party_at("a").zip(party_at("b")).map(|(a, b)| LinkSpec::both(a, b));
    let command = match message.text("op").as_deref() {
        Some("cut") => wire().map(Command::Cut),
        Some("heal") => wire().map(Command::Heal),
        Some("healAll") => Some(Command::HealAll),
        Some("crash") => node().map(|node: NodeId| Command::Crash { node, keep_some: false }),
        Some("restart") => node().map(Command::Restart),
        Some("partition") => message.string_lists("groups").and_then(|groups| {
            let group = |names: Vec<String>| {
                names.iter().map(|name| find_endpoint(scene, name)).collect::<Option<Vec<Endpoint>>>()
            };
            groups.into_iter().map(group).collect::<Option<_>>().map(|groups| Command::Partition { groups })
        }),
        _ => return reject("“op” is cut, heal, healAll, crash, restart or partition"),
    };
    command.map_or_else(|| reject("There is nobody of that name here"), |command| apply_command(scene, &command))
}

/// Handles the host page's `op` command, which makes a client read or write a key.
fn handle_operation(scene: Scene, message: &IncomingMessage) -> CommandResult {
    let client = find_endpoint(scene, &message.text("client").unwrap_or_default()).and_then(Endpoint::client);
    let Some(client) = client else { return reject("There is no client of that name here") };
    let key = Key::from(message.text("key").unwrap_or_else(|| "x".to_owned()).as_str());
    let value = || match message.number("value") {
        Some(number) => Some(Value::Int(number as i64)),
        None => message.text("value").map(|text| Value::Text(text.as_str().into())),
    };
    let update = match (message.text("kind").as_deref(), value()) {
        (Some("read"), _) => Update::Read,
        (Some("write"), Some(value)) => Update::Write(value),
        (Some("write"), None) => return reject("A write needs a “value”: a number or a text"),
        _ => return reject("“kind” is read or write"),
    };
    apply_command(scene, &Command::Invoke { client, operation: Operation { key, update }, contact: None })
}

/// Applies a command to the embedded run, and turns a rejection into an error for the host page.
fn apply_command(scene: Scene, command: &Command) -> CommandResult {
    let run_state = scene.run_state;
    run_state.notice.set(None);
    run_state.apply(command);
    match run_state.notice.get_untracked() {
        Some(why) => reject(&why),
        None => Ok(JsValue::TRUE),
    }
}

/// Handles the host page's `get` command: returns the playback state, share link, metrics or history.
fn handle_get(scene: Scene, message: &IncomingMessage) -> CommandResult {
    let run_state = scene.run_state;
    let what = message.text("what").unwrap_or_default();
    if matches!(what.as_str(), "share" | "history") && scene.options.with_value(|options| options.origin.is_none()) {
        return Err((
            ErrorCode::OriginRequired,
            "The address of this frame needs “origin=”: this is told to one page only".to_owned(),
        ));
    }
    match what.as_str() {
        "state" => Ok(js_object(&events_to_host::state_fields(scene))),
        "share" => share_url(run_state).map(JsValue::from).map_err(|why| (ErrorCode::CommandFailed, why)),
        "metrics" => {
            let [mut ok, mut failed, mut unknown, mut open] =
                run_state.other_run().map_or([0; 4], |run| run.outcomes());
            run_state.with_playback(|playback| {
                let tally = netsplit_check::Facts::tally(playback.session().cluster(), None);
                (ok, failed, unknown) = (tally.ok, tally.failed, tally.unknown);
                open = tally.invoked - ok - failed - unknown;
            });
            Ok(js_object(&[
                ("ok", ok.into()),
                ("refused", failed.into()),
                ("unknown", unknown.into()),
                ("waiting", open.into()),
            ]))
        }
        "history" if run_state.other_run().is_some() => reject("A run under load keeps no history of single requests"),
        "history" => Ok(js_array(run_state.with_playback(history).unwrap_or_default())),
        _ => reject("“what” is state, share, history, metrics or svg"),
    }
}

/// The client requests that have ended by the playback position, whether they succeeded, failed or timed out, as
/// JavaScript objects in order of invocation. Requests that are still pending are left out.
fn history(playback: &Playback) -> Vec<JsValue> {
    let names = Names::new(playback.session().cluster().config());
    let told = |bar: &OperationSpan| {
        let answer = response_summary(bar, playback.records_at_cursor())?;
        Some(js_object(&[
            ("client", names.client(bar.client).into()),
            ("asked", answer.request.into()),
            ("told", answer.text.into()),
            ("ms", (answer.latency.0 as f64 / 1_000.0).into()),
        ]))
    };
    playback.trace_index().operations().iter().filter_map(told).collect()
}
