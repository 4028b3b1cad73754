//! The search, on the bundled lessons, scenarios, databases, interview questions and glossary.

use std::fs;
use std::sync::LazyLock;

use netsplit_guide::databases::is_listed;
use netsplit_guide::search::{Document, Kind, SearchIndex, documents};
use netsplit_interview::file;
use netsplit_load::Setting;
use netsplit_session::lesson::LessonEntry;
use netsplit_test_assets::{id_of, index, known_systems, lesson_texts, load_scenarios};
use netsplit_test_support::{files_in, root};

static INDEX: LazyLock<SearchIndex> = LazyLock::new(|| {
    // Other tests install the families at some point, so this one does too, and sees the same settings in every run.
    netsplit_families::install();
    let lessons: Vec<LessonEntry> = lesson_texts().iter().map(|lesson| LessonEntry::of(lesson)).collect();
    let systems: Vec<_> = known_systems().into_iter().filter(|it| is_listed(&it.id)).collect();
    let mut all = documents(&lessons, &systems, &index(), &load_scenarios());
    for path in files_in("assets/interviews", "toml") {
        let (id, source) = (id_of(&path), fs::read(&path).expect("a question can be read"));
        let (question, _) = file::parse_any(&source, &id, Some(&id)).unwrap_or_else(|problems| panic!("{problems}"));
        all.push(question.search_document());
    }
    SearchIndex::new(all)
});

/// The ids that the hits lead to, best first.
fn found(phrase: &str) -> Vec<&'static str> {
    INDEX.search(phrase).hits.into_iter().filter_map(|hit| hit.url.rsplit('=').next()).collect()
}

/// Phrases, and the ids of what fits each.
const PHRASES: &[(&str, &str)] = &[
    ("CAP theorem", "the-cut"),
    ("what does partition tolerance mean", "the-cut"),
    ("CP", "the-cut"),
    ("AP", "the-cut"),
    ("PACELC", "map"),
    ("unclean leader election", "behind-takes-over"),
    ("rollback", "failover-loses-write"),
    ("why odd number of nodes", "quorum-arithmetic"),
    ("double booking", "seat-sold-twice"),
    ("min.insync.replicas", "kafka"),
    ("gc_grace_seconds", "tombstones"),
    ("synchronous_commit", "postgresql-synchronous"),
    ("writeConcern", "mongodb mongodb-w1"),
    ("is mongodb cp or ap", "mongodb"),
    ("how does raft elect a leader", "first-election"),
    ("version vectors", "siblings"),
    ("deleted rows keep coming back", "tombstones tombstone-returns"),
    ("I can't see my own update after saving", "read-your-writes session-own-write"),
    ("is redlock safe", "split-brain-fencing redlock-sleeper redlock-clock-jumps"),
    ("customer charged twice", "bill-charged-twice billing-migration"),
    ("grey failure", "gray-failure"),
    ("how does cassandra handle deletes", "tombstones"),
    ("comments appear in the wrong order", "causal-chat"),
    ("senior backend replication interview questions", "interview"),
    ("lab exercises for an undergraduate course", "lessons"),
    ("design a key value store", "dynamo always-on"),
    ("hot partition", "hot-keys"),
    ("synchronous_commit remote_apply", "else-latency billing-dashboard"),
    ("write skew", "linearizability"),
    ("casandra", "cassandra"),
    ("tombst", "tombstones"),
    ("Figure 8", "figure-eight"),
    ("Spanner", "truetime"),
    ("retry", "timeouts-and-retries"),
    ("resharding", "add-shard"),
    ("XA transaction in doubt", "two-phase-commit"),
    ("request coalescing", "cache-stampedes request-coalescing"),
    ("visibility timeout", "work-queue"),
    ("cascading failure", "retry-storms"),
    ("load shedding", "leader-bottleneck"),
    ("backpressure", "work-queue"),
    ("cache warming", "cold-cache partial-flush"),
    ("hedged requests", "tail-latency stale-hedge hedge-storm"),
    ("power of two choices", "two-choices"),
    ("virtual nodes", "hot-keys add-shard hot-key"),
    ("rebalancing", "add-shard hot-keys"),
    ("leader stickiness", "five-nodes-writing chain-sticky"),
    ("phi accrual", "quorums-meet"),
];

#[test]
fn a_fitting_hit_is_among_the_first_three() {
    let misses = PHRASES.iter().filter_map(|(phrase, fitting)| {
        let first: Vec<&str> = found(phrase).into_iter().take(3).collect();
        (!fitting.split(' ').any(|id| first.contains(&id))).then(|| format!("{phrase}: {first:?}"))
    });
    assert_eq!(misses.collect::<Vec<String>>(), [""; 0]);
}

#[test]
fn a_name_finds_its_owner_first() {
    for (name, id) in [
        ("postgres", "postgresql"),
        ("zk", "zookeeper-zab"),
        ("zookeeper", "zookeeper-zab"),
        ("hinted handoff", "hinted-handoff"),
    ] {
        assert_eq!(found(name)[0], id);
    }
    for lesson in lesson_texts() {
        assert!(found(&lesson.title).iter().take(3).any(|id| *id == lesson.id), "{}", lesson.title);
    }
}

#[test]
fn every_kind_is_found() {
    let hits = INDEX.search("partition").hits;
    for kind in [Kind::Lesson, Kind::Scenario, Kind::Database, Kind::Interview, Kind::Glossary] {
        assert!(hits.iter().any(|hit| hit.kind == kind), "{kind:?}");
    }
}

#[test]
fn whole_words_match_and_titles_come_first() {
    let lesson = |title, summary| Document::new(Kind::Lesson, String::new(), title, summary);
    let index =
        SearchIndex::new(vec![lesson("Appends", "Applied."), lesson("Carts", "An AP store."), lesson("AP", "")]);
    let titles: Vec<&str> = index.search("what is AP?").hits.iter().map(|hit| hit.title.as_str()).collect();
    assert_eq!(titles, ["AP", "Carts"]);
}

#[test]
fn it_admits_that_nothing_fits() {
    for phrase in ["", "what is the", "chocolate cake recipe", "css grid layout", "<i>zebra</i>", "分区 é"] {
        assert_eq!(found(phrase), [""; 0], "{phrase}");
        assert!(INDEX.search(phrase).status(phrase).starts_with("Nothing found"));
    }
    let phrase = "hinted handoff zebra";
    assert!(INDEX.search(phrase).status(phrase).starts_with("No match for “zebra”."));
}

#[test]
fn every_row_of_synonyms_leads_somewhere() {
    let table = fs::read_to_string(root().join("assets/synonyms.tsv")).expect("the table can be read");
    let rows = table.lines().filter(|row| !row.is_empty() && !row.starts_with('#'));
    let keys = rows.flat_map(|row| row.split_once('\t').expect("a row has a tab").0.split(','));
    assert_eq!(keys.filter(|key| found(key).is_empty()).collect::<Vec<&str>>(), [""; 0]);
}

#[test]
fn every_setting_is_found_by_its_key_and_leads_to_a_run() {
    netsplit_families::install();
    let all = documents(&[], &[], &index(), &load_scenarios());
    let settings: Vec<&Document> = all.iter().filter(|it| it.kind == Kind::Setting).collect();
    assert!(Setting::ALL.iter().all(|it| settings.iter().any(|other| other.aliases == [it.describe().key])));
    for setting in settings {
        let id = setting.url.trim_start_matches("?scenario=");
        let is_of_family = root().join(format!("crates/families/src/{id}/scenarios/{id}.toml")).is_file();
        let is_bundled = all.iter().any(|it| it.kind == Kind::Scenario && it.url == setting.url);
        assert!(is_bundled || is_of_family, "{}", setting.url);
        let key = Some(&setting.aliases[0]).filter(|key| key.len() > 1).unwrap_or(&setting.title);
        assert!(INDEX.search(key).hits.iter().any(|hit| hit.summary == setting.summary), "{key}");
    }
}
