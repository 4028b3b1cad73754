//! Several stores in one run: each behaves as if it ran alone, node faults affect all of them, and one record covers
//! them all.

use netsplit_session::lesson::{Scenario, ScenarioError, Stores, System, packed};
use netsplit_session::session::{RunRecord, ScenarioRef, Session, StoreRun, link, run_scenario};
use netsplit_sim::base::SimTime;
use netsplit_sim::sim::Command;

fn two_store_scenario() -> Scenario {
    netsplit_test_assets::scenario("cart-and-ledger")
}

#[test]
fn each_store_has_its_own_operations_and_all_faults() {
    let stores = two_store_scenario().per_store();
    let ids: Vec<&str> = stores.iter().map(|store| store.id.as_str()).collect();
    assert_eq!(ids, ["cart-and-ledger/cart", "cart-and-ledger/ledger"]);
    assert!(matches!((&stores[0].system, &stores[1].system), (System::Leaderless(_), System::Raft(_))));
    let happens = |store: &Scenario| -> Vec<(SimTime, Command)> {
        store.world.schedule.iter().filter(|(_, command)| !command.is_store_request()).cloned().collect()
    };
    assert_eq!(happens(&stores[0]), happens(&stores[1]));
    let asked =
        |store: &Scenario| store.world.schedule.iter().filter(|(_, command)| command.is_store_request()).count();
    assert_eq!((asked(&stores[0]), asked(&stores[1])), (3, 2));
}

#[test]
fn splitting_and_rejoining_stores_round_trips() {
    let whole = two_store_scenario();
    let stores = whole.per_store();
    assert_eq!(whole.with_stores(&stores[0], &stores[1]), whole);
    assert_eq!(packed::unpack(&packed::pack(&whole)), Ok(whole));
}

#[test]
fn a_record_has_both_runs_and_each_replays_to_its_hash() {
    let scenario = two_store_scenario();
    let stores = scenario.per_store();
    let mut sessions: Vec<Session> = stores.iter().map(|store| Session::new(store, 7).expect("it can run")).collect();
    for session in &mut sessions {
        session.advance(SimTime::from_secs(1));
        session.apply(Command::Isolate(netsplit_sim::base::NodeId(2).into())).expect("there is such a node");
        session.advance(SimTime::from_secs(3));
    }
    let named = || ScenarioRef::Named(scenario.id.clone());
    let RunRecord { commands, at, applied, hash, .. } = sessions[1].record(named());
    let record = RunRecord { stores: vec![StoreRun { commands, at, applied, hash }], ..sessions[0].record(named()) };
    let read = link::decode(&link::encode(&record).expect("it is short")).expect("it was written just now");
    assert_eq!(read, record);
    let other = read.of_store(0).expect("there is another store");
    for (store, record) in stores.iter().zip([read, other]) {
        let session = Session::replay(store, &record).expect("it replays");
        assert_eq!(session.trace_hash(), record.hash);
    }
}

#[test]
fn invalid_stores_are_rejected() {
    let refused = |change: fn(&mut Stores)| {
        let mut scenario = two_store_scenario();
        scenario.stores.as_mut().map(change);
        scenario.problems()
    };
    let says = |problems: &[ScenarioError], words: &str| problems.iter().any(|it| it.to_string().contains(words));
    assert_eq!(refused(|_| {}), []);
    assert!(says(&refused(|stores| stores.others.clear()), "needs exactly two entries"));
    assert!(says(&refused(|stores| stores.others.extend(stores.others.clone())), "needs exactly two entries"));
    assert!(says(&refused(|stores| stores.first = "ledger".to_owned()), "the same name"));
    let mut small = two_store_scenario();
    small.world.nodes = 4;
    let problems = small.problems();
    assert!(says(&problems, "system.leaderless.n"), "five copies on four servers: {problems:?}");
}

#[test]
fn a_store_runs_the_same_with_and_without_the_other() {
    let stores = two_store_scenario().per_store();
    for store in &stores {
        let alone = run_scenario(store, store.seed, store.until, |_| true);
        let session = Session::new(store, store.seed).map(|mut session| {
            session.seek(store.until);
            session.trace_hash()
        });
        assert_eq!(session, Ok(alone.trace_hash));
        assert!(alone.is_good(), "{}: {:?}", store.id, alone.claims);
    }
}
