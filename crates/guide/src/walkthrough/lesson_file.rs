//! Writes a walkthrough's lesson as a file in the authors' format. The page has no parser for that format, so a comment
//! links back to the editor.

use netsplit_load::SceneSetup;
use netsplit_load::lesson::SPEEDS;
use netsplit_session::lesson::text::{Block, plain_text};
use netsplit_session::lesson::{
    Comparison, Fact, Lesson, LessonStep, Literal, MultipleChoice, Predicate, Recording, ScriptAction, StageHighlight,
    StepKind, Stop,
};
use netsplit_session::session::link;
use netsplit_sim::base::ClientId;
use netsplit_sim::protocol::Value;
use netsplit_view::text::describe::Names;

/// The file of a lesson that [`Walkthrough::to_lesson`](super::Walkthrough::to_lesson) has built. `editor_url` opens the
/// walkthrough in the editor.
#[must_use]
pub fn lesson_file(lesson: &Lesson, editor_url: &str) -> String {
    let mut lines = vec![
        "+++".to_owned(),
        format!("# Edit the walkthrough that this lesson was made from: {editor_url}"),
        format!("id = {}", string(&lesson.id)),
        format!("title = {}", string(&lesson.title)),
        format!("summary = {}", string(&lesson.summary)),
        format!("minutes = {}", lesson.minutes),
        format!("level = {}", string(lesson.level.word())),
    ];
    lines.extend(lesson.recording.iter().flat_map(|recording| run_keys(recording)));
    let under_load = lesson.scenario.load.as_ref().and_then(SceneSetup::of);
    lines.extend(
        under_load.map(|it| format!("run = {}", string(&netsplit_load::link::encode(&it.scenario, it.stops_at)))),
    );
    lines.push("+++".to_owned());
    for (at, step) in lesson.steps.iter().enumerate() {
        let scenario = lesson.recording_at(at).map_or(&lesson.scenario, |recording| &recording.scenario);
        lines.push(format!("\n## {} {{{}}}", step.id, step.kind.word().word()));
        lines.extend(step.say.iter().map(|block| match block {
            Block::Break => "\n---".to_owned(),
            other => format!("\n{}", markdown(&other.lines().into_iter().map(plain_text).collect::<String>())),
        }));
        lines.push("\n```toml".to_owned());
        lines.extend(step_keys(step, &Names::new(&scenario.world)));
        lines.push("```".to_owned());
    }
    lines.join("\n") + "\n"
}

/// Whether a lesson file can state a choice's condition. Every question that the editor offers has such conditions.
pub(super) fn can_write(predicate: &Predicate) -> bool {
    let is_known = |it: &Literal| fact(&it.fact, &|_| String::new()).is_some();
    matches!(predicate, Predicate::All(all) if (1..=2).contains(&all.len()) && all.iter().all(is_known))
}

fn run_keys(recording: &Recording) -> Vec<String> {
    let positions =
        recording.positions.iter().map(|it| format!("{{ node = \"{}\", x = {}, y = {} }}", it.node, it.x, it.y));
    let mut keys = vec![format!("run = {}", string(&link::encode_whole(&recording.record)))];
    keys.extend((!recording.positions.is_empty()).then(|| format!("node_positions = {}", list(positions))));
    keys
}

fn step_keys(step: &LessonStep, names: &Names<'_>) -> Vec<String> {
    let mut keys = vec![format!("title = {}", string(&step.title))];
    keys.extend(SceneSetup::of_step(step, None).map_or_else(|| cluster_keys(step, names), |it| scene_keys(step, it)));
    keys.push(format!("alt = {}", string(&step.alt)));
    keys.extend(step.kind.question().into_iter().flat_map(|question| question_keys(question, names)));
    keys
}

fn scene_keys(step: &LessonStep, scene: &SceneSetup) -> Vec<String> {
    let mut keys = vec![format!("start = {}", seconds(scene.opens_at.0))];
    if let Some(speed) = step.view.speed {
        let speed = SPEEDS.into_iter().find(|it| u64::from(*it) * 1_000_000 >= speed.0);
        keys.push(format!("until = {}", seconds(scene.stops_at.0)));
        keys.push(format!("speed = {}", speed.unwrap_or(SPEEDS[SPEEDS.len() - 1])));
    }
    if let [StageHighlight::Shard(shard), ..] = step.view.highlight[..] {
        keys.push(format!("shard = {}", u32::from(shard) + 1));
    }
    keys
}

fn cluster_keys(step: &LessonStep, names: &Names<'_>) -> Vec<String> {
    let mut keys: Vec<String> = step.setup.recording.iter().flat_map(|recording| run_keys(recording)).collect();
    if let [ScriptAction::Until(until)] = &step.setup.acts[..] {
        keys.extend(until.stop.map(|it| format!("opens_at = {}", stop(it))));
    }
    if let StepKind::Run { until, .. } = &step.kind {
        keys.extend(until.stop.map(|it| format!("to = {}", stop(it))));
    }
    if !step.view.highlight.is_empty() {
        let highlights = step.view.highlight.iter().filter_map(|it| highlight(*it, names));
        keys.push(format!("view = {{ highlight = {} }}", list(highlights)));
    }
    if !step.allow.is_empty() {
        keys.push(format!("allow = {}", list(step.allow.iter().map(|tool| string(tool.word())))));
    }
    keys
}

fn question_keys(question: &MultipleChoice, names: &Names<'_>) -> Vec<String> {
    let text = |spans| string(&markdown(&plain_text(spans)));
    let mut keys = vec![format!("question = {}", text(&question.text))];
    for choice in &question.choices {
        keys.extend(["\n[[choice]]".to_owned(), format!("text = {}", text(&choice.text))]);
        keys.push(format!("why = {}", text(&choice.why)));
        keys.extend(choice.is_right.then(|| "right = true".to_owned()));
        keys.push(format!("shows = {}", predicate(&choice.shows, names)));
    }
    keys
}

fn seconds(micros: u64) -> String {
    let seconds = format!("{}.{:06}", micros / 1_000_000, micros % 1_000_000);
    format!("\"{}s\"", seconds.trim_end_matches('0').trim_end_matches('.'))
}

fn stop(stop: Stop) -> String {
    let time = seconds(stop.time.0);
    match stop.within {
        Some(counts) => format!("{{ time = {time}, events = {}, commands = {} }}", counts.events, counts.commands),
        None => time,
    }
}

fn highlight(highlight: StageHighlight, names: &Names<'_>) -> Option<String> {
    Some(match highlight {
        StageHighlight::End(end) => string(&names.endpoint(end)),
        StageHighlight::Link(link) => string(&format!("{}-{}", names.endpoint(link.from), names.endpoint(link.to))),
        StageHighlight::Event(at) => format!("{{ event = {} }}", u32::from(at) + 1),
        StageHighlight::Shard(_) => return None,
    })
}

fn predicate(predicate: &Predicate, names: &Names<'_>) -> String {
    let literal = |literal: &Literal| {
        let fact = fact(&literal.fact, &|client| string(&names.client(client))).unwrap_or_default();
        if literal.holds { format!("{{ {fact} }}") } else { format!("{{ not = {{ {fact} }} }}") }
    };
    match predicate.literals() {
        [only] => literal(only),
        all => format!("{{ all = {} }}", list(all.iter().map(literal))),
    }
}

/// A fact as a key and its value. `name` gives a client's name as a string.
fn fact(fact: &Fact, name: &dyn Fn(ClientId) -> String) -> Option<String> {
    let number = |values: &[Value]| if let [Value::Int(number)] = values { Some(*number) } else { None };
    Some(match fact {
        Fact::Outcome { client, nth, is } => {
            format!("outcome = {{ client = {}, nth = {nth}, is = \"{}\" }}", name(*client), is.word())
        }
        Fact::LastRead { client, is } => format!("last_read = {{ client = {}, is = {} }}", name(*client), number(is)?),
        Fact::Leaders(is) => format!("leaders = {{ {} }}", bounds(*is)?),
        Fact::Leads(node) => format!("leads = \"{node}\""),
        Fact::Value { node, key, is } => {
            format!("value = {{ node = \"{node}\", key = {}, is = {} }}", string(&key.to_string()), number(is)?)
        }
        Fact::Measure { name, node, is } => {
            let node = node.map(|node| format!("node = \"{node}\", ")).unwrap_or_default();
            format!("measure = {{ name = {}, {node}{} }}", string(name), bounds(*is)?)
        }
        Fact::Metric { name, over, is } => {
            let bound = |key: &str, it: Option<u64>| it.map(|it| format!(", {key} = {}.{:03}", it / 1_000, it % 1_000));
            let bounds = [bound("at_least", is.at_least), bound("at_most", is.at_most)].into_iter().flatten();
            format!("measure = {}, over = {}{}", string(name), seconds(over.0), bounds.collect::<String>())
        }
        _ => return None,
    })
}

fn bounds(comparison: Comparison) -> Option<String> {
    match (comparison.at_least?, comparison.at_most) {
        (least, None) => Some(format!("at_least = {least}")),
        (least, Some(most)) => (least == most).then(|| format!("is = {least}")),
    }
}

fn list(items: impl Iterator<Item = String>) -> String {
    format!("[{}]", items.collect::<Vec<_>>().join(", "))
}

/// A text as a TOML string.
fn string(text: &str) -> String {
    let escaped = |letter: char| match letter {
        '"' | '\\' => format!("\\{letter}"),
        _ if letter.is_control() => format!("\\u{:04x}", u32::from(letter)),
        _ => letter.to_string(),
    };
    format!("\"{}\"", text.chars().map(escaped).collect::<String>())
}

/// A line of text as Markdown that has no formatting, and reads back as the same text.
fn markdown(text: &str) -> String {
    // These characters begin a list, a heading or a quote only at the start of a line, or after a number there.
    let first = text.find(|letter: char| !letter.is_ascii_digit());
    let escaped = |(at, letter): (usize, char)| {
        let is_markup = "\\`*_[]<&".contains(letter) || Some(at) == first && "-+=#>~.)".contains(letter);
        if is_markup { format!("\\{letter}") } else { letter.to_string() }
    };
    text.char_indices().map(escaped).collect()
}
