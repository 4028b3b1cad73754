//! Links of every kind: to runs, walkthroughs, runs under load, challenges, designs and embeds, and the run that a reload restores.
//!
//! A changed letter of a link only breaks its checksum, so the bytes inside are mutated too.

use std::collections::BTreeMap;
use std::sync::{Arc, LazyLock};

use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD as BASE64;
use netsplit_challenge::challenge::TaskKind;
use netsplit_challenge::defence::Changes;
use netsplit_challenge::{Arena, Attempt, Move};
use netsplit_guide::walkthrough::{ReplayedRun, lesson_file, link as walkthrough_link};
use netsplit_interview::design::USUAL_LOAD;
use netsplit_load::{LoadScenario, link as load_link};
use netsplit_session::session::{Replay, RunRecord, ScenarioRef, Session, link};
use netsplit_view::playback::{SavedView, decode_positions, encode_positions};
use xxhash_rust::xxh64::xxh64;

use crate::bundled::{self, CHALLENGES, QUESTIONS, SCENARIOS};
use crate::checks::{EVENTS, accepted, assert_same, assert_starts_under_load};
use crate::target::{Parser, Seeds, Syntax};
use crate::ui::pages::batch_runs::parse_seeds;
use crate::ui::pages::embed::parameters::EmbedOptions;

pub(super) const PARSERS: &[Parser] = &[
    Parser { name: "fragment", syntax: Syntax::Text, seeds: fragments, examine: fragment },
    Parser { name: "record", syntax: Syntax::Binary, seeds: records, examine: record },
    Parser { name: "load-record", syntax: Syntax::Binary, seeds: load_records, examine: load_record },
    Parser { name: "query", syntax: Syntax::Text, seeds: queries, examine: query },
    Parser { name: "saved-view", syntax: Syntax::Text, seeds: saved_views, examine: saved_view },
    Parser { name: "walkthrough", syntax: Syntax::Binary, seeds: walkthroughs, examine: walkthrough },
];

/// How many moves of a challenge's link are played. Each simulates up to several seconds.
const MOVES: usize = 4;

/// The length and the checksum that precede the record in a load link.
const LOAD_HEADER_LEN: usize = 6;

/// The same in a walkthrough's link, with a byte of padding.
const WALKTHROUGH_HEADER_LEN: usize = 9;

/// The links that releases have written, in every format.
fn run_links() -> Vec<String> {
    let texts: Vec<String> = bundled::files("tests/links", "txt").iter().map(bundled::text).collect();
    texts.iter().filter_map(|text| Some(text.split_once("link: ")?.1.trim().to_owned())).collect()
}

fn load_links() -> Vec<String> {
    let table = bundled::text("tests/load_scenarios.tsv");
    table.split_whitespace().filter(|cell| cell.starts_with("#load")).map(str::to_owned).collect()
}

/// The bytes after a link's version.
fn decoded(link: &str) -> Vec<u8> {
    BASE64.decode(link.split_once('.').expect("a link has a version").1).expect("a link is base64")
}

fn fragments() -> Seeds {
    let links = run_links().into_iter().chain(load_links().into_iter().take(5)).chain([walkthrough_fragment()]);
    let forwarded = |link: String| [format!("<https://example.org/?a=1&amp;b=2{}>.", link.replace('#', "%23")), link];
    links.flat_map(forwarded).map(String::into_bytes).collect()
}

fn fragment(input: &[u8]) {
    let text = String::from_utf8_lossy(input);
    let (_, fragment) = link::query_and_fragment(&text, String::new());
    for text in [&*text, &fragment] {
        // Only a seed has the right checksum, so there is nothing new to run.
        if let Some(record) = accepted(link::decode(text)) {
            assert_same(&Ok(record.clone()), &link::decode(&link::encode_whole(&record)));
        }
        load_link::decode(text).map(accepted);
        accepted(walkthrough_link::decode(text));
        accepted(walkthrough_link::decode_draft(text));
    }
}

/// The records in the released links, and some with an inline scenario.
fn records() -> Seeds {
    let without_checksum = |link: &String| decoded(link).split_last_chunk::<4>().map(|(record, _)| record.to_vec());
    let mut seeds: Seeds = run_links().iter().filter_map(without_checksum).collect();
    for scenario in bundled::varied_scenarios() {
        let mut session = Session::new(scenario, scenario.seed).expect("a bundled scenario can run");
        session.advance_some(scenario.until, EVENTS);
        seeds.push(session.record(ScenarioRef::Inline(Box::new(scenario.clone()))).encode());
    }
    seeds
}

fn record(input: &[u8]) {
    let Some(record) = accepted(RunRecord::decode(input)) else { return };
    assert_same(&Ok(record.clone()), &link::decode(&link::encode_whole(&record)));
    let scenario = match &record.scenario {
        ScenarioRef::Inline(scenario) => Some(&**scenario),
        ScenarioRef::Named(id) => SCENARIOS.get(id),
    };
    if let Some(mut replay) = scenario.and_then(|scenario| accepted(Replay::new(scenario, record.clone()))) {
        // A link's commands come later than a scenario's first requests.
        replay.advance_lenient(4 * EVENTS);
        assert!(replay.progress_permille() <= 1_000);
    }
}

fn load_records() -> Seeds {
    load_links().iter().map(|link| decoded(link)[LOAD_HEADER_LEN..].to_vec()).collect()
}

fn load_record(input: &[u8]) {
    let (length, checksum) = ((input.len() as u16).to_le_bytes(), (xxh64(input, 0) as u32).to_le_bytes());
    let read = |text: &str| load_link::decode(text).expect("it is a load link");
    let text = format!("#load1.{}", BASE64.encode([&length[..], &checksum, input].concat()));
    let Some((scenario, time)) = accepted(read(&text)) else { return };
    let bare = LoadScenario { summary: String::new(), claims: Vec::new(), ..scenario.clone() };
    assert_same(&Ok((bare, time)), &read(&format!("#{}", load_link::encode(&scenario, time))));
    assert_starts_under_load(&scenario);
}

fn walkthrough_fragment() -> String {
    bundled::text("crates/guide/tests/format-1/walkthrough.txt").trim().to_owned()
}

fn walkthroughs() -> Seeds {
    let fragment = walkthrough_fragment();
    let (_, steps) = fragment.split_once("&w=").expect("it has steps");
    vec![decoded(steps)[WALKTHROUGH_HEADER_LEN..].to_vec()]
}

fn walkthrough(input: &[u8]) {
    let (length, fragment) = ((input.len() as u32).to_le_bytes(), walkthrough_fragment());
    let (run, _) = fragment.split_once('&').expect("it has steps");
    let text = format!("{run}&w=1.{}", BASE64.encode([&length[..], &link::checksum(input), &[0], input].concat()));
    let Some(mut walkthrough) = accepted(walkthrough_link::decode(&text)).flatten() else { return };
    assert_same(&Ok(Some(walkthrough.clone())), &walkthrough_link::decode(&walkthrough_link::encode(&walkthrough)));
    // The later runs are records, which have their own parser, and may be very long.
    walkthrough.parts.truncate(1);
    let record = &walkthrough.parts[0].record;
    let ScenarioRef::Named(id) = &record.scenario else { unreachable!("the seed's first run names its scenario") };
    let run = ReplayedRun::of_record(&SCENARIOS[id], record).expect("the seed's first run is valid");
    assert!(lesson_file(&walkthrough.to_lesson(&mut [run]), "").starts_with("+++"));
}

/// Query strings, with a line for each parameter. The browser splits real ones.
fn queries() -> Seeds {
    let embed = "embed=1\nmode=present\ncontrols=min\npanels=notes,log\nend=2500\nspeed=0.5\nresize=lti\n\
                 origin=https://example.org\nid=slide\nautoplya=1\nseed=1, 5, 10-12\npositions=2-150-800_3-500-500\n";
    let challenges = CHALLENGES.iter().map(|(id, it)| format!("challenge={id}\nanswer={}\n", it.solution_text()));
    let designs = QUESTIONS.values().filter_map(|question| question.design.as_ref());
    let designs = designs.map(|it| format!("question={}\ndesign={}\n", it.id, it.encode(&it.model())));
    challenges.chain(designs).chain([embed.to_owned()]).map(String::into_bytes).collect()
}

fn query(input: &[u8]) {
    let text = String::from_utf8_lossy(input);
    let pairs = text.lines().filter_map(|line| line.split_once('='));
    let pairs: Vec<(String, String)> = pairs.map(|(name, value)| (name.to_owned(), value.to_owned())).collect();
    let value = |name: &str| pairs.iter().find(|(own, _)| own == name).map_or("", |(_, value)| value.as_str());
    assert!(EmbedOptions::parse(&pairs).1.iter().all(|problem| !problem.is_empty()));
    assert!(accepted(parse_seeds(value("seed"))).is_none_or(|seeds| !seeds.is_empty()));
    let positions = decode_positions(value("positions"));
    assert_same(&positions, &decode_positions(&encode_positions(&positions)));
    challenge_answer(link::trim_punctuation(value("challenge")), value("answer"));
    if let Some(question) = QUESTIONS.get(value("question")).and_then(|it| it.design.as_ref()) {
        let (mut design, mut again) = (question.start(), question.start());
        question.decode(&mut design, value("design"));
        assert!(question.decode(&mut again, &question.encode(&design)).is_empty());
        assert_same(&design, &again);
        for trial in 0..question.trials.len() {
            accepted(question.application(&question.key(&design, trial, USUAL_LOAD)));
        }
    }
}

/// The moves or the changed settings in a challenge's link.
fn challenge_answer(id: &str, answer: &str) {
    static ARENAS: LazyLock<BTreeMap<&str, Arc<Arena>>> = LazyLock::new(|| {
        let settled = CHALLENGES.values().map(|it| (&*it.id, Arena::new(&it.scenario, &it.kinds).expect("it settles")));
        settled.map(|(id, arena)| (id, Arc::new(arena))).collect()
    });
    let Some(challenge) = CHALLENGES.get(id) else { return };
    let scenario = &challenge.scenario;
    match &challenge.task_kind {
        TaskKind::Attack(attack) => {
            let Some(moves) = accepted(Move::split(answer, scenario)) else { return };
            let first = &moves[..moves.len().min(MOVES)];
            let Some(attempt) = accepted(Attempt::replay(ARENAS[id].clone(), attack.goal(), first)) else { return };
            let played = attempt.sequence();
            assert_same(&Move::split(&Move::join(&played, scenario), scenario), &Ok(played));
        }
        TaskKind::Defence(defence) => {
            let Some(changes) = accepted(Changes::parse(answer, defence, scenario)) else { return };
            assert_same(&Ok(changes.clone()), &Changes::parse(&changes.to_string(), defence, scenario));
            accepted(Arena::new(&changes.applied_to(scenario), &challenge.kinds));
        }
    }
}

fn saved_views() -> Seeds {
    let link = &run_links()[0];
    vec![format!("1\n2-150-800_3-500-500\n{link}\n2\n{link}\nRaft\nRedis").into_bytes()]
}

fn saved_view(input: &[u8]) {
    if let Some(view) = SavedView::decode(&String::from_utf8_lossy(input)) {
        assert_same(&SavedView::decode(&view.encode()), &Some(view));
    }
}
