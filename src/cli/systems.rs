//! `netsplit systems`: the databases that come with the program; and `--system`, which runs a scenario on one of them.

use std::fmt::Display;
use std::fs;
use std::io::Write;
use std::path::Path;

use netsplit_format::known;
use netsplit_guide::databases::{self, Row};
use netsplit_load_view::recording::Strip;
use netsplit_recording::Recording;
use netsplit_session::lesson::{KnownSystem, MeasuredSystem, Remedy, Scenario, SystemCard};
use netsplit_session::session::pacelc::PacelcMeasurement;
use netsplit_session::session::under_cut::measure_partition;
use netsplit_sim::base::SimDuration;
use netsplit_sim::protocol::Class;
use serde::Serialize;

use crate::library::SYSTEMS;
use crate::{Failure, folder, load, output, place, warnings};

/// A real-world database in `netsplit systems --json`: its published and measured PACELC class, and how it behaves in a
/// partition.
#[derive(Serialize)]
struct SystemReport<'s> {
    id: &'s str,
    name: &'s str,
    /// Other names for the system.
    also: &'s [String],
    setup: &'s str,
    /// The id of the model that is listed instead of this one.
    #[serde(skip_serializing_if = "Option::is_none")]
    superseded_by: Option<&'static str>,
    protocol: &'static str,
    nodes: u8,
    published: Option<Class>,
    published_by: &'s str,
    /// Whether `published_by` is a citation. Otherwise the rating is the project's own.
    cited: bool,
    cap: &'static str,
    /// The version of the real database that was recorded.
    checked_against: Option<&'s str>,
    /// The measured PACELC class. Like `published`, it is `None` for a single node.
    measured: Option<Class>,
    /// Why the measured class is not the published one.
    #[serde(skip_serializing_if = "Option::is_none")]
    differs: Option<&'s str>,
    write_ms: Option<f64>,
    read_ms: Option<f64>,
    /// Alice is partitioned off with the leader. These are the outcomes of her write and of her read.
    write_when_cut_off: &'static str,
    read_when_cut_off: &'static str,
    /// Whether her writes are acknowledged at first and rejected later.
    refuses_later: bool,
    /// How long a write took on the other side of the partition. `None` if it got no response until the partition
    /// healed.
    others_wait_ms: Option<f64>,
    why: &'s str,
    #[serde(skip_serializing_if = "Option::is_none")]
    remedy: Option<&'s Remedy>,
    missing: &'s [String],
    sources: &'s [String],
}

/// `netsplit systems`: lists the built-in profiles of real-world databases, as text or as JSON with measurements.
pub(super) fn run(is_json: bool) -> Result<bool, Failure> {
    let mut all = load_all()?;
    let mut out = output::stdout();
    if is_json {
        let entries: Vec<SystemReport<'_>> = all.iter().map(system_report).collect::<Result<_, _>>()?;
        serde_json::to_writer(&mut out, &entries).map_err(std::io::Error::from)?;
        writeln!(out)?;
    } else {
        all.retain(|(it, _)| databases::is_listed(&it.id));
        let width = all.iter().map(|(it, _)| it.id.len()).max().unwrap_or(0);
        for (known @ KnownSystem { id, setup, .. }, card) in &all {
            let Row { class, cap, .. } = Row::new(known, card);
            let class = class.map_or("-", Class::name);
            let evidence = if card.recorded.is_some() { "recorded" } else { "manual" };
            writeln!(out, "{id:width$}  {class:5}  {cap:13}  {evidence:8}  {setup}")?;
        }
    }
    out.flush()?;
    Ok(true)
}

/// Measures every real-world database profile, and writes them into the folder `to` for the web page.
/// With a folder of `recordings`, it writes their strips too.
pub(super) fn build(to: &Path, recordings: Option<&Path>) -> Result<bool, Failure> {
    let placed = |system: KnownSystem| {
        let place = system.published.class.map(|_| place::measure(&system.scenario())).transpose()?;
        let lasts = |length: fn(&PacelcMeasurement) -> SimDuration| place.as_ref().map_or(SimDuration::ZERO, length);
        Ok(MeasuredSystem {
            class: place.as_ref().map(|place| place.class),
            write: lasts(|place| place.write),
            read: lasts(|place| place.read),
            system,
        })
    };
    let (systems, cards): (Vec<KnownSystem>, Vec<SystemCard>) = load_all()?.into_iter().unzip();
    let strips = recordings.map(|folder| strips(&cards, folder)).transpose()?;
    let all: Vec<MeasuredSystem> = systems.into_iter().map(placed).collect::<Result<_, Failure>>()?;
    // The first screen's menu offers whatever `systems` has, so that it needs no code to leave any out.
    let (listed, superseded): (Vec<_>, Vec<_>) = all.into_iter().partition(|it| databases::is_listed(&it.system.id));
    folder::create(to)?;
    folder::write_if_changed(&to.join("systems.json"), &listed)?;
    folder::write_if_changed(&to.join("superseded.json"), &superseded)?;
    folder::write_if_changed(&to.join("cards.json"), &cards)?;
    let recorded: Vec<&String> = cards.iter().filter(|card| card.recorded.is_some()).map(|card| &card.id).collect();
    folder::write_if_changed(&to.join("recorded.json"), &recorded)?;
    if let Some(strips) = strips {
        folder::write_if_changed(&to.join("strips.json"), &strips)?;
    }
    Ok(true)
}

/// The strip of each listed database that was recorded, from its file in `folder`.
fn strips(cards: &[SystemCard], folder: &Path) -> Result<Vec<Strip>, Failure> {
    let strip = |card: &SystemCard| {
        let path = folder.join(format!("{}.jsonl", databases::recording_id(&card.id)));
        let cannot = |why: &dyn Display| Failure::Input(format!("error: cannot read {}: {why}", path.display()));
        let text = fs::read_to_string(&path).map_err(|error| cannot(&error))?;
        let recording = Recording::parse(&text).map_err(|error| cannot(&error))?;
        warnings::of_recording(&path.display().to_string(), &recording.warnings);
        Ok(Strip::of(&card.id, &recording))
    };
    cards.iter().filter(|card| card.recorded.is_some() && databases::is_listed(&card.id)).map(strip).collect()
}

/// Simulates a database profile to measure its PACELC class and its behaviour in a partition.
fn system_report((it, card): &(KnownSystem, SystemCard)) -> Result<SystemReport<'_>, Failure> {
    let scenario = it.scenario();
    let place = it.published.class.map(|_| place::measure(&scenario)).transpose()?;
    let met = measure_partition(it);
    Ok(SystemReport {
        id: &it.id,
        name: &it.name,
        also: &it.also,
        setup: &it.setup,
        superseded_by: databases::successor(&it.id),
        protocol: it.system.name(),
        nodes: it.nodes,
        published: it.published.class,
        published_by: &it.published.by,
        cited: card.is_cited,
        cap: Row::new(it, card).cap,
        checked_against: card.recorded.as_ref().map(|recorded| recorded.version.as_str()),
        measured: place.as_ref().map(|place| place.class),
        differs: it.published.measured.as_ref().map(|(_, why)| why.as_str()),
        write_ms: place.as_ref().map(|place| place::ms(place.write)),
        read_ms: place.as_ref().map(|place| place::ms(place.read)),
        write_when_cut_off: met.write.word(),
        read_when_cut_off: met.read.word(),
        refuses_later: met.refuses_later,
        others_wait_ms: met.others.map(place::ms),
        why: &it.cut.why,
        remedy: it.remedy.as_ref(),
        missing: &it.missing,
        sources: &it.sources,
    })
}

/// Loads all profiles of real-world databases, in the order of their ids.
pub(super) fn load_all() -> Result<Vec<(KnownSystem, SystemCard)>, Failure> {
    load::known_ids(&SYSTEMS).iter().map(|id| read(id)).collect()
}

/// Loads and parses a database profile, given its id or its file's path.
fn read(id: &str) -> Result<(KnownSystem, SystemCard), Failure> {
    let source = load::source(Path::new(id), &SYSTEMS)?;
    let parsed = known::parse_with_card(&source.text, &source.file, source.id.as_deref());
    let (known, card) = parsed.map_err(|problems| Failure::Input(problems.to_string()))?;
    if is_file(id) {
        warnings::of_file(&source, |text| netsplit_format::warnings::of_system(text, &known.system));
    }
    Ok((known, card))
}

/// Finds a real-world database's profile by any of its names, or loads one from the user's file.
pub(super) fn find_by_name(word: &str) -> Result<KnownSystem, Failure> {
    if is_file(word) {
        return read(word).map(|(known, _)| known);
    }
    let all: Vec<KnownSystem> = load_all()?.into_iter().map(|(known, _)| known).collect();
    if let Some(it) = all.iter().find(|it| it.is_called(word)) {
        for note in databases::alias_warning(it, word).into_iter().chain(netsplit_format::warnings::notes_on(it)) {
            warnings::print_once(format!("note: {note}"));
        }
        return Ok(it.clone());
    }
    let hint = known::suggestion(word, &all).unwrap_or_else(|| "`netsplit systems` lists them".to_owned());
    Err(Failure::Input(format!("error: there is no system `{word}`\n  = {hint}")))
}

/// Whether `--system` names a file. Names may have dots too: "MongoDB before 5.0".
pub(super) fn is_file(word: &str) -> bool {
    Path::new(word).extension().is_some_and(|extension| extension.eq_ignore_ascii_case(SYSTEMS.extension))
}

/// Adapts a scenario to run on the database profile named by `--system`, or returns it unchanged if none is named.
pub(super) fn with_system(scenario: Scenario, system: Option<&str>) -> Result<Scenario, Failure> {
    let Some(word) = system else { return Ok(scenario) };
    if scenario.stores.is_some() {
        return Err(Failure::Input(format!("error: {} has several stores: leave --system out", scenario.id)));
    }
    let known = find_by_name(word)?;
    let changed = databases::scenario_on_database(&known, &scenario);
    match changed.problems().first() {
        None => {
            warnings::of_replaced_system(&known, &scenario, &changed);
            Ok(changed)
        }
        Some(problem) => Err(Failure::Input(format!("error: {} cannot run {}: {problem}", known.name, scenario.id))),
    }
}
