//! Partitions the leader of a Raft cluster, and checks that clients still saw a linearizable history.
//! Run it with `cargo run --example partition`.

use std::error::Error;

use netsplit::base::{NodeId, SimTime};
use netsplit::check::{Consistency, Facts};
use netsplit::lesson::format;
use netsplit::protocol::Role;
use netsplit::session::Session;
use netsplit::sim::Command;

fn leaders(session: &Session) -> Vec<NodeId> {
    let cluster = session.cluster();
    let leads = |node: &NodeId| cluster.observation(*node).is_some_and(|seen| seen.role == Role::Leader);
    cluster.nodes().into_iter().filter(leads).collect()
}

fn main() -> Result<(), Box<dyn Error>> {
    let source = include_bytes!("../assets/scenarios/five-nodes-writing.toml");
    let scenario = format::parse(source, "five-nodes-writing.toml", None).map_err(|problems| problems.to_string())?;
    let mut session = Session::new(&scenario, scenario.seed)?;

    session.advance(SimTime::from_secs(3));
    let old_leader = *leaders(&session).first().ok_or("no leader was elected")?;
    session.apply(&Command::Isolate(old_leader.into()))?;
    session.advance(SimTime::from_secs(8));

    let new_leader = leaders(&session).into_iter().find(|node| *node != old_leader).ok_or("there was no failover")?;
    println!("{old_leader} was isolated, and {new_leader} took over");
    assert_eq!(session.cluster().satisfies(Consistency::Linearizable), Some(true));
    Ok(())
}

#[test]
fn the_example_runs() -> Result<(), Box<dyn Error>> {
    main()
}
