//! The scenario gallery: its cards refer to existing scenarios, and their pictures come from real runs and have no
//! overlaps. The lists of scenarios, protocols and databases have a place for each.

use std::collections::BTreeSet;

use netsplit_guide::databases::by_kind;
use netsplit_guide::scenario_subjects::{Subject, by_subject, is_listed, load_by_subject};
use netsplit_guide::search::documents;
use netsplit_guide::setup::{Protocol, protocol_groups};
use netsplit_session::lesson::ScenarioEntry;
use netsplit_session::lesson::editions::is_superseded;
use netsplit_session::session::Session;
use netsplit_sim::base::SimTime;
use netsplit_test_assets::{family_folders, index, known_systems, load_scenarios, scenario};
use netsplit_view::facts::SeenBy;
use netsplit_view::playback::Playback;
use netsplit_view::playback::pace::Speed;
use netsplit_view::stage::StageFrame;
use netsplit_view::stage::thumbnail::{SIZE, Thumbnail};

fn thumbnail(id: &str, at_us: u64) -> Thumbnail {
    let scenario = scenario(id);
    let mut session = Session::new(&scenario, scenario.seed).expect("it can run");
    session.advance(SimTime(at_us));
    let playback = Playback::without_invariants(session, Speed::Story { skip_quiet: true });
    Thumbnail::of(&StageFrame::at_cursor(&playback, SeenBy::Observer))
}

#[test]
fn every_card_names_a_scenario_and_a_moment_of_it_once() {
    let index = index();
    let mut known = BTreeSet::new();
    for card in index.gallery.iter().flat_map(|group| &group.cards) {
        let entry = index.scenarios.iter().find(|entry| entry.id == card.scenario);
        let entry = entry.unwrap_or_else(|| panic!("there is no {}", card.scenario));
        assert!(card.at_us > 0 && card.at_us <= entry.until_us, "{}", card.scenario);
        assert!(known.insert(&card.scenario), "{} is there twice", card.scenario);
    }
    assert!((28..=36).contains(&known.len()), "{} cards", known.len());
}

#[test]
fn thumbnails_show_something_happening_and_have_room_for_every_node() {
    let mut faults = Vec::new();
    for card in index().gallery.iter().flat_map(|group| &group.cards) {
        let picture = thumbnail(&card.scenario, card.at_us);
        if !picture.is_eventful() {
            faults.push(format!("{}: all nodes look the same", card.scenario));
        }
        for (at, one) in picture.discs.iter().enumerate() {
            let room = one.x.min(one.y).min(SIZE.0 - one.x).min(SIZE.1 - one.y);
            let mut distances =
                picture.discs[at + 1..].iter().map(|other| libm::hypotf(one.x - other.x, one.y - other.y));
            if room < one.radius || distances.any(|distance| distance < 2.0 * one.radius) {
                faults.push(format!("{}: no room for {one:?}", card.scenario));
            }
        }
    }
    assert!(faults.is_empty(), "{faults:#?}");
}

#[test]
fn a_thumbnail_shows_the_two_sides_of_a_partition() {
    let picture = thumbnail("lww-concurrent", 1_000_000);
    assert_eq!(picture.discs.iter().map(|disc| disc.text.as_str()).collect::<Vec<_>>(), ["b", "b", "a"]);
    assert_eq!(picture.links.matches('M').count(), 1, "only n2 and n3 reach each other");
}

/// The index entries of the bundled scenarios, with those of the families.
fn all_entries() -> Vec<ScenarioEntry> {
    let of_families = family_folders().into_iter().flat_map(|folder| folder.scenarios());
    index().scenarios.into_iter().chain(of_families.map(|it| ScenarioEntry::of(&it))).collect()
}

#[test]
fn every_scenario_has_a_subject_or_is_unlisted() {
    let all = index().scenarios;
    let subjects = by_subject(&all);
    let unplaced = subjects.iter().filter(|it| it.about.is_empty()).flat_map(Subject::scenarios);
    assert_eq!(unplaced.map(|it| &it.id).collect::<Vec<_>>(), [""; 0], "add them to scenario_subjects/tables.rs");
    assert_eq!(subjects.iter().flat_map(Subject::scenarios).count(), all.iter().filter(|it| is_listed(&it.id)).count());
    assert_eq!(["like-etcd", "like-etcd-2", "broken-pre-vote"].map(is_listed), [false, true, false]);
    let load = load_scenarios();
    assert!(load_by_subject(&load).iter().all(|it| !it.about.is_empty()), "a load scenario has no subject");
}

#[test]
fn every_subject_has_full_rows_of_its_own_cards() {
    let index = index();
    let subjects = by_subject(&index.scenarios);
    assert_eq!(subjects.len(), index.gallery.len());
    for (subject, group) in subjects.iter().zip(&index.gallery) {
        assert_eq!((subject.title, group.cards.len() % 3), (group.title.as_str(), 0));
        for card in &group.cards {
            assert!(subject.scenarios().any(|it| it.id == card.scenario), "{} is elsewhere", card.scenario);
        }
    }
}

#[test]
fn an_authors_scenario_is_listed_last_whatever_its_id() {
    let mut all = all_entries();
    all.insert(0, ScenarioEntry { id: "broken-cable".to_owned(), ..ScenarioEntry::default() });
    let last = by_subject(&all).pop().expect("there are subjects");
    assert_eq!(last.title, "More scenarios");
    assert!(last.scenarios().any(|it| it.id == "broken-cable"));
    assert!(last.scenarios().all(|it| it.id != "paxos"), "a family's scenario can have a subject");
}

#[test]
fn the_search_has_the_unlisted_scenarios() {
    let index = index();
    let found = documents(&[], &[], &index, &[]);
    let unlisted: Vec<_> = index.scenarios.iter().filter(|it| !is_listed(&it.id) && !is_superseded(&it.id)).collect();
    assert!(unlisted.len() > 50);
    for entry in unlisted {
        assert!(found.iter().any(|it| it.url == format!("?scenario={}", entry.id)), "{}", entry.id);
    }
}

#[test]
fn the_menu_has_each_protocol_once_and_keeps_algorithms_apart() {
    let families = family_folders();
    let [(_, consensus), (_, replication), (_, algorithms)] = protocol_groups();
    let stores = [consensus, replication].concat();
    assert!(stores.iter().all(|it| it.protocol.is_some()) && algorithms.iter().all(|it| it.protocol.is_none()));
    assert!(Protocol::ALL.iter().all(|protocol| stores.iter().any(|it| it.protocol == Some(*protocol))));
    for name in families.iter().map(|folder| folder.family.name) {
        assert_eq!(stores.iter().chain(&algorithms).filter(|it| it.id == name).count(), 1, "{name}");
    }
}

#[test]
fn databases_are_grouped_by_their_product() {
    let all = known_systems();
    let kinds = by_kind(&all, |it| &it.id);
    let kind = |id: &str| kinds.iter().find(|(_, all)| all.iter().any(|it| it.id == id)).map(|(title, _)| *title);
    assert_eq!(kind("mysql-waits"), Some("SQL databases"));
    assert_eq!((kind("dynamodb"), kind("dynamo")), (Some("NoSQL databases"), Some("Other systems")));
    assert_eq!(kinds.iter().map(|(_, all)| all.len()).sum::<usize>(), all.len());
}

#[test]
fn an_entry_has_its_words_in_any_order() {
    let entry = ScenarioEntry {
        id: "lww-skew".to_owned(),
        title: "A clock that is ahead wins".to_owned(),
        summary: "The clock of n1 is 100 ms ahead.".to_owned(),
        seed: 1,
        until_us: 1,
        file: String::new(),
    };
    for found in ["clock", "N1 CLOCK", " skew  wins ", ""] {
        assert!(entry.has_words(found), "{found:?}");
    }
    assert!(!entry.has_words("clock behind"));
}
