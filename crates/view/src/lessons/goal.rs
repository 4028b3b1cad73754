//! What is still wrong with the network when a lesson's learner has cut or healed something, and its goal is not reached.

use netsplit_check::Facts;
use netsplit_session::lesson::{Fact, Literal, Predicate};
use netsplit_session::session::Session;
use netsplit_sim::base::Endpoint;

use crate::describe::Names;

/// The first link that is not as the goal wants it, in a sentence: "n1 still reaches n3." None if the goal is about something else.
#[must_use]
pub fn missing(goal: &Predicate, session: &Session) -> Option<String> {
    let cluster = session.cluster();
    let names = Names::new(cluster.config());
    let Predicate::All(all) = goal else { return None };
    let (from, to, passes) = all.iter().find_map(|literal| wrong_link(literal, cluster))?;
    let (from, to) = (names.endpoint(from), names.endpoint(to));
    Some(if passes { format!("{from} still reaches {to}.") } else { format!("{from} can no longer reach {to}.") })
}

/// The ends of a link that is not as a fact wants it, and whether messages pass there.
fn wrong_link(literal: &Literal, facts: &dyn Facts) -> Option<(Endpoint, Endpoint, bool)> {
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
            // A person reaches a server, and not the other way round.
            let (from, to) = if cut.0.node().is_some() { (cut.1, cut.0) } else { cut };
            Some((from, to, false))
        }
        _ => None,
    }
}
