//! A diagram of the user's own: empty lines, names, a cut, nine nodes, opening balances and channels.

use netsplit_guide::settings::{Rerun, prepare_blank_diagram, prepare_rerun};
use netsplit_guide::setup::{Change, prepare_change};
use netsplit_session::lesson::Scenario;
use netsplit_session::session::{ScenarioRef, Session, link};
use netsplit_sim::base::{NodeId, SimTime};
use netsplit_sim::protocol::{Edit, EventId};
use netsplit_sim::sim::Extra;
use netsplit_view::family::space_time;
use netsplit_view::space_time::editing::{Editor, Field};
use netsplit_view::space_time::{Selection, SpaceTime};

use crate::folders::folders;

fn parse(nodes: u8, system: &str, diagram: &str) -> Result<Scenario, String> {
    folders();
    let source = format!(
        "id = \"a\"\ntitle = \"A\"\nsummary = \"A.\"\nuntil = \"8s\"\ncluster.nodes = {nodes}\n\
         network.between_nodes.delay = \"500ms\"\nsystem = {{ {system} }}\ndiagram = [{diagram}]"
    );
    netsplit_format::parse(source.as_bytes(), "a", None).map_err(|problems| problems.to_string())
}

fn finished(scenario: &Scenario) -> Session {
    let mut session = Session::new(scenario, scenario.seed).expect("it can run");
    session.advance(scenario.until);
    session
}

fn run(nodes: u8, system: &str, diagram: &str) -> Session {
    finished(&parse(nodes, system, diagram).unwrap_or_else(|problems| panic!("{problems}")))
}

fn replayed(rerun: &Rerun) -> Session {
    Session::replay(&rerun.scenario, &rerun.record).expect("it replays")
}

fn shown(session: &Session) -> SpaceTime {
    space_time(session.cluster(), Selection::default()).expect("it is drawn")
}

fn draw(session: &mut Session, edit: Edit) -> Result<(), String> {
    session.apply(Extra::Draw(edit)).map_err(|error| error.to_string())
}

fn names(session: &Session) -> String {
    shown(session).events.iter().filter_map(|event| Some(event.name?.to_string())).collect::<Vec<_>>().join(" ")
}

const THREE_MESSAGES: &str = r#"
    { draw = { node = "n3", time = "1s", send = "n2", arrives = "2s" } },
    { draw = { node = "n1", time = "3s", send = "n2", arrives = "4s" } },
    { draw = { node = "n2", time = "5s", send = "n1", arrives = "6s" } },"#;

#[test]
fn starting_over_leaves_empty_lines_and_the_settings() {
    let mut session = run(3, r#"causality = { clock = "lamport" }"#, THREE_MESSAGES);
    draw(&mut session, Edit::Remove(1)).expect("it exists");
    let blank = replayed(&prepare_blank_diagram(&session).expect("it can run"));
    let diagram = shown(&blank);
    assert_eq!((diagram.events.len(), diagram.lines.len(), &*diagram.headline.text), (0, 3, "Draw your own diagram."));
    assert_eq!((&blank.scenario().system, blank.now().time), (&session.scenario().system, session.scenario().until));
}

#[test]
fn events_are_named_line_by_line_and_no_name_is_given_twice() {
    let mut session = run(
        3,
        "causality = {}",
        &format!(r#"{THREE_MESSAGES} {{ name_event = {{ event = 1, link = "n3->n2", name = "b" }} }}"#),
    );
    let (diagram, end) = (shown(&session), session.scenario().until);
    for edit in
        (Editor { diagram: &diagram, schedule: session.cluster().drawn().expect("it is drawn"), end }).name_all()
    {
        draw(&mut session, edit).expect("the name is free");
    }
    assert_eq!(names(&session), "f b a d e c");
    let rename = |name| Field::Name(EventId::Drawn(2)).edit(name);
    assert_eq!(draw(&mut session, rename("b").expect("it is a name")), Err("two events have the same name".to_owned()));
    assert!(["e123", "é", "<b>", "a b"].into_iter().all(|name| rename(name).is_err()));
    for edit in [Edit::Remove(1), rename(" b ").expect("it is a name"), rename("e12").expect("it is a name")] {
        draw(&mut session, edit).expect("removing an event frees the name of its arrival");
    }
    assert_eq!(names(&session), "e12 d e c");
    let record = session.record(ScenarioRef::Inline(session.scenario().clone().into()));
    assert_eq!(link::decode(&link::encode_whole(&record)), Ok(record));
}

/// Figure 3 in Ö. Babaoğlu and K. Marzullo, "Consistent Global States of Distributed Systems", 1993, has 30 such states.
#[test]
fn thirty_of_the_cuts_of_a_published_run_are_called_consistent() {
    let local = |(node, time)| format!(r#"{{ draw = {{ node = "n{node}", time = "{time}s", local = true }} }},"#);
    let diagram = [(1, 1), (1, 4), (1, 6), (2, 2), (2, 4)].map(local).concat()
        + r#"{ draw = { node = "n2", time = "1s", send = "n1", arrives = "2s" } },
             { draw = { node = "n2", time = "3s", send = "n1", arrives = "5s" } },
             { draw = { node = "n1", time = "3s", send = "n2", arrives = "5s" } }"#;
    let mut session = run(2, "causality = {}", &diagram);
    let mut consistent = 0;
    for cut in (0..=6).flat_map(|first| (0..=5).map(move |second| [(1, first), (2, second)])) {
        for (node, events) in cut {
            draw(&mut session, Edit::Cut(NodeId(node), SimTime::from_millis(1_000 * events + 500)))
                .expect("it is a node");
        }
        let (diagram, measured) = (shown(&session), session.cluster().measure("cut_is_consistent", None));
        let rows = diagram.table.expect("a cut has a table").rows;
        let is_consistent = diagram.headline.text == "This cut is consistent.";
        assert_eq!((measured, rows[0][1..] == rows[1][1..]), (Some(is_consistent.into()), is_consistent), "{cut:?}");
        consistent += u32::from(is_consistent);
    }
    assert_eq!(consistent, 30);
}

#[test]
fn removing_a_node_keeps_the_rest_of_the_diagram_with_its_names() {
    let mut session = run(3, "causality = {}", THREE_MESSAGES);
    draw(&mut session, Field::Name(EventId::Drawn(3)).edit("s").expect("it is a name")).expect("it is free");
    let smaller = prepare_change(&session, &Change::Nodes(2), &[]).expect("it can run");
    assert_eq!(smaller.dropped_commands, ["1 event of the diagram"]);
    let events = shown(&replayed(&smaller)).events;
    let listed = events.iter().map(|it| (it.at.0 / 1_000_000, it.label.as_deref(), it.name.is_some()));
    let expected = [(3, "[1,0]", false), (4, "[1,1]", false), (5, "[1,2]", true), (6, "[2,2]", false)];
    assert!(listed.eq(expected.map(|(at, label, has_name)| (at, Some(label), has_name))), "{events:?}");
}

const RING: &str = r#"snapshot = { balances = [10, 3, 0], channel_list = ["n1->n2", "n2->n3", "n3->n1"] }"#;

const RING_EVENTS: &str = r#"
    { draw = { node = "n2", time = "1s", send = "n3", arrives = "2s", amount = 3 } },
    { draw = { node = "n3", time = "2.5s", send = "n1", arrives = "4s", amount = 2 } },
    { draw = { node = "n1", time = "3s", snapshot = true } }"#;

#[test]
fn a_snapshot_follows_one_way_channels_and_finds_the_opening_balances() {
    let session = run(3, RING, RING_EVENTS);
    let measure = |name, node: Option<u8>| session.cluster().measure(name, node.map(NodeId));
    assert_eq!([1, 2, 3].map(|node| measure("recorded", Some(node))), [Some(10), Some(0), Some(1)]);
    assert_eq!((measure("in_channels", None), measure("total", None)), (Some(2), Some(13)));
    let backwards =
        parse(3, RING, r#"{ draw = { node = "n2", time = "1s", send = "n1" } }"#).expect_err("it is one-way");
    assert!(backwards.contains("only goes the other way") && backwards.contains(r#"add `"n2->n1"`"#), "{backwards}");
}

#[test]
fn a_snapshot_that_cannot_reach_a_node_says_so_and_has_no_total() {
    let session = run(3, RING, RING_EVENTS);
    let bank = shown(&session).bank.expect("a snapshot has one");
    let system = (bank.with_channel)(session.scenario(), (NodeId(2), NodeId(3)), false);
    let rerun = prepare_rerun(&session, Scenario { system, ..session.scenario().clone() }).expect("it can run");
    let after = replayed(&rerun);
    assert_eq!(rerun.dropped_commands, ["1 event of the diagram"]);
    assert_eq!(
        (&*shown(&after).headline.text, after.cluster().measure("total", None)),
        ("No marker can reach n3.", None)
    );
}
