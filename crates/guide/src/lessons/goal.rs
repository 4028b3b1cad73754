//! Feedback for a learner who has acted but hasn't reached the goal: which link is still in the wrong state, or that no
//! held message is left.

use netsplit_check::Facts;
use netsplit_session::lesson::{Fact, Literal, Predicate};
use netsplit_session::session::Session;
use netsplit_sim::base::{Endpoint, SimDuration};
use netsplit_view::text::describe::Names;

/// A hint about the first link that doesn't match a lesson step's goal: "n1 still reaches n3." `None` if the goal isn't
/// about links, and the learner can go on.
#[must_use]
pub fn unmet_goal_hint(goal: &Predicate, session: &Session) -> Option<String> {
    if has_run_out_of_messages(session) {
        return Some("No messages are left to deliver. Undo a move, or restart this step.".to_owned());
    }
    let cluster = session.cluster();
    let names = Names::new(cluster.config());
    let Predicate::All(all) = goal else { return None };
    let (from, to, passes) = all.iter().find_map(|literal| mismatched_link(literal, cluster))?;
    let (from, to) = (names.endpoint(from), names.endpoint(to));
    Some(if passes { format!("{from} still reaches {to}.") } else { format!("{from} can no longer reach {to}.") })
}

/// Whether links hold their messages, but have none and get none once the receivers have handled the last delivery.
fn has_run_out_of_messages(session: &Session) -> bool {
    if session.cluster().held_links().is_empty() || !session.cluster().held_messages().is_empty() {
        return false;
    }
    let mut later = session.clone();
    later.advance(later.now().time + SimDuration::from_secs(1));
    later.cluster().held_messages().is_empty()
}

/// The endpoints of a link whose state contradicts `literal`, one condition of a lesson's goal, and whether messages
/// pass over it. `facts` gives the cluster's current state.
fn mismatched_link(literal: &Literal, facts: &dyn Facts) -> Option<(Endpoint, Endpoint, bool)> {
    match &literal.fact {
        Fact::Sides(sides) if literal.holds => {
            let nodes: Vec<(usize, Endpoint)> = sides
                .iter()
                .enumerate()
                .flat_map(|(at, side)| side.iter().map(move |node| (at, (*node).into())))
                .collect();
            let pairs =
                nodes.iter().enumerate().flat_map(|(at, one)| nodes[at + 1..].iter().map(move |other| (one, other)));
            pairs.into_iter().find_map(|((side, from), (other, to))| {
                let passes = facts.passes(*from, *to) || facts.passes(*to, *from);
                (passes != (side == other)).then_some((*from, *to, passes))
            })
        }
        Fact::Cut(wire) if !literal.holds => {
            let cut = wire.directed().find(|(from, to)| !facts.passes(*from, *to))?;
            // Name the client first: clients reach nodes, not the other way round.
            let (from, to) = if cut.0.node().is_some() { (cut.1, cut.0) } else { cut };
            Some((from, to, false))
        }
        _ => None,
    }
}
