//! The feedback that a lesson gives for an action that does not reach its goal.

use netsplit_guide::lessons::goal::unmet_goal_hint;
use netsplit_session::lesson::{Predicate, StepKind};
use netsplit_session::session::walk::Walk;
use netsplit_sim::base::{ClientId, Endpoint, NodeId};
use netsplit_sim::sim::{Command, LinkSpec};
use netsplit_test_assets::lesson;

#[test]
fn a_goal_about_links_names_the_first_that_is_wrong() {
    let lesson = lesson("the-cut");
    let StepKind::Goal { reach, .. } = &lesson.steps[0].kind else { panic!("it begins with a goal") };
    let mut run = Walk::start(&lesson).and_then(Walk::finish).expect("the lesson begins").trunk;
    let [n1, n2, n3] = [1, 2, 3].map(|node| Endpoint::Node(NodeId(node)));
    let alice = Endpoint::Client(ClientId(0));
    let actions = [
        (Command::Cut(LinkSpec::both(n1, n2)), Some("n1 still reaches n3.")),
        (Command::Cut(LinkSpec::both(n2, n3)), Some("n1 still reaches n3.")),
        (Command::Cut(LinkSpec::both(n1, n3)), Some("n2 can no longer reach n3.")),
        (Command::Heal(LinkSpec::both(n2, n3)), None),
        (Command::Cut(LinkSpec::both(n1, alice)), Some("Alice can no longer reach n1.")),
    ];
    for (command, says) in actions {
        run.apply(&command).expect("it can be done");
        assert_eq!(unmet_goal_hint(reach, &run).as_deref(), says, "after {command:?}");
    }
    assert_eq!(unmet_goal_hint(&Predicate::All(Vec::new()), &run), None);
}
