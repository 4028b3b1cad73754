//! Hints about which link is still in the wrong state when a learner has cut or healed links but hasn't reached the
//! goal.

use netsplit_check::Facts;
use netsplit_session::lesson::{Fact, Literal, Predicate};
use netsplit_session::session::Session;
use netsplit_sim::base::Endpoint;
use netsplit_view::text::describe::Names;

/// A hint about the first link that doesn't match a lesson step's goal: "n1 still reaches n3." `None` if the goal isn't
/// about links.
#[must_use]
pub fn unmet_goal_hint(goal: &Predicate, session: &Session) -> Option<String> {
    let cluster = session.cluster();
    let names = Names::new(cluster.config());
    let Predicate::All(all) = goal else { return None };
    let (from, to, passes) = all.iter().find_map(|literal| mismatched_link(literal, cluster))?;
    let (from, to) = (names.endpoint(from), names.endpoint(to));
    Some(if passes { format!("{from} still reaches {to}.") } else { format!("{from} can no longer reach {to}.") })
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
