//! What a run shows where a predicate asks for something: the answer in words, whether or not it is the one that was wanted. An author
//! reads it beside a claim that does not hold.

use netsplit_check::{Facts, Verdict};
use netsplit_sim::base::{ClientId, Endpoint, NodeId};
use netsplit_sim::protocol::{Key, Role, Value};
use netsplit_sim::sim::{NodeStatus, Outcome};

use super::fact::{Fact, Sight, epoch};
use super::{Literal, Predicate};

/// A run at one moment, and the names of its clients.
#[derive(Clone, Copy)]
pub struct Telling<'t> {
    pub sight: Sight<'t>,
    pub clients: &'t [String],
}

impl Predicate {
    /// What is so in place of a predicate that does not hold; of several facts, only of those that are not as wanted.
    #[must_use]
    pub fn instead(&self, telling: &Telling<'_>) -> String {
        let is_wrong = |literal: &&Literal| literal.fact.judge(&telling.sight) != Ok(literal.holds);
        listed(self.literals().iter().filter(is_wrong).map(|literal| telling.of(&literal.fact)))
    }

    /// What is so where a predicate holds and should not.
    #[must_use]
    pub fn so(&self, telling: &Telling<'_>) -> String {
        let is_right = |literal: &&Literal| literal.fact.judge(&telling.sight) == Ok(literal.holds);
        listed(self.literals().iter().filter(is_right).map(|literal| telling.of(&literal.fact)))
    }
}

/// Each thing once, though several facts may ask for it.
fn listed(told: impl Iterator<Item = String>) -> String {
    let mut all: Vec<String> = Vec::new();
    for one in told {
        if !all.contains(&one) {
            all.push(one);
        }
    }
    all.join("; ")
}

impl Telling<'_> {
    fn facts(&self) -> &dyn Facts {
        self.sight.facts
    }

    fn of(&self, fact: &Fact) -> String {
        let facts = self.facts();
        match fact {
            Fact::Leaders(_) | Fact::LeadersInOneTerm(_) | Fact::Leads(_) => self.leaders(),
            Fact::Role { node, .. } => self.role(*node),
            Fact::Node { node, .. } => format!("{node} {}", status(facts.status(*node))),
            Fact::Running(_) => {
                let is_up = |node: &NodeId| facts.status(*node) == Some(NodeStatus::Up);
                let up: Vec<NodeId> = facts.nodes().into_iter().filter(is_up).collect();
                if up.is_empty() { "no server runs".to_owned() } else { format!("these run: {}", all(&up)) }
            }
            Fact::Term { node, .. } => self.number("the term", *node, |seen| seen.epoch),
            Fact::Committed { node, .. } => self.number("the commit index", *node, |seen| seen.commit_index),
            Fact::LastIndex { node, .. } => self.number("the last log index", *node, |seen| seen.last_index),
            Fact::Elections(_) => format!("elections begun: {}", epoch(facts).saturating_sub(self.sight.epoch)),
            Fact::Value { node, key, .. } => self.value(*node, key),
            Fact::Agree { key } => {
                let values: Vec<String> = facts.nodes().into_iter().map(|node| self.value(node, key)).collect();
                values.join(", ")
            }
            Fact::Holds { node, key, value } => self.holders(*node, key, value),
            Fact::Hints { node, .. } => {
                let kept = |node: NodeId| format!("{node} keeps {}", facts.hints(node).unwrap_or(0));
                format!("hints: {}", self.asked(*node).into_iter().map(kept).collect::<Vec<_>>().join(", "))
            }
            Fact::Sides(_) | Fact::SideSizes(_) => self.sides(),
            Fact::Cut(wire) => {
                let ways: Vec<String> = wire.directed().map(|(from, to)| self.passes(from, to)).collect();
                ways.join(", ")
            }
            Fact::Isolated(end) => self.reached(*end),
            Fact::Broken(invariant) => {
                let is_broken = self.sight.invariants.is_some_and(|seen| seen.is_broken(*invariant));
                format!("{invariant}: {}", if is_broken { "broken" } else { "not broken" })
            }
            Fact::Operations { client, .. } => self.operations(*client),
            Fact::LastOutcome { client, .. } => match facts.last_outcome(*client) {
                None => format!("no operation of {} has ended", self.client(*client)),
                Some(last) => format!("{}'s last operation {}", self.client(*client), outcome(last)),
            },
            Fact::Outcome { client, nth, .. } => {
                let how = match facts.operation(*client, *nth) {
                    None => "was never begun",
                    Some(None) => "is still open",
                    Some(Some(ended)) => outcome(&ended),
                };
                format!("operation {nth} of {} {how}", self.client(*client))
            }
            Fact::LastRead { client, .. } => match facts.last_read(*client) {
                None => format!("{} has read nothing", self.client(*client)),
                Some(values) => format!("{} has read {}", self.client(*client), list(values)),
            },
            Fact::LastTook { client, .. } => match facts.last_took(*client) {
                None => format!("no operation of {} is ok", self.client(*client)),
                Some(took) => format!("{}'s last good operation took {took}", self.client(*client)),
            },
            Fact::Satisfies(consistency) | Fact::Violates(consistency) => match facts.verdict(*consistency) {
                Verdict::Satisfied(()) => "a checker finds nothing wrong with the history".to_owned(),
                Verdict::Violated(_) => "a checker finds that the history breaks it".to_owned(),
                Verdict::Undecided(why) => format!("a checker cannot decide it: {why}"),
            },
            Fact::StaleReads(_) => format!("reads that returned an old value: {}", facts.stale_reads()),
            Fact::Believes(_) | Fact::Believers(_) => self.believers(),
            Fact::BytesSent(_) => format!("bytes sent: {}", facts.bytes_sent()),
        }
    }

    fn believers(&self) -> String {
        let names: Vec<String> = self.facts().believers().into_iter().map(|it| self.client(it).to_string()).collect();
        if names.is_empty() {
            "nobody believes that they hold a lock".to_owned()
        } else {
            format!("these believe that they hold a lock: {}", names.join(", "))
        }
    }

    /// The node that a fact is about, or all of them.
    fn asked(&self, node: Option<NodeId>) -> Vec<NodeId> {
        node.map_or_else(|| self.facts().nodes(), |node| vec![node])
    }

    fn holders(&self, node: Option<NodeId>, key: &Key, value: &Value) -> String {
        let holds = |node: &NodeId| self.facts().holds(*node, key, value);
        let holders: Vec<NodeId> = self.asked(node).into_iter().filter(holds).collect();
        match (holders.as_slice(), node) {
            ([], Some(node)) => format!("{node} does not hold {key} = {value}"),
            ([], None) => format!("nobody holds {key} = {value}"),
            (some, _) => format!("{key} = {value} is held by {}", all(some)),
        }
    }

    fn client(&self, client: ClientId) -> String {
        self.clients.get(client.slot()).cloned().unwrap_or_else(|| client.to_string())
    }

    fn end(&self, end: Endpoint) -> String {
        end.client().map_or_else(|| end.to_string(), |client| self.client(client))
    }

    fn leaders(&self) -> String {
        let term = |node: NodeId| self.facts().observation(node).filter(|seen| seen.role == Role::Leader);
        let leaders = self.facts().nodes().into_iter().filter_map(|node| Some((node, term(node)?.epoch)));
        let named: Vec<String> = leaders.map(|(node, term)| format!("{node} leads in term {term}")).collect();
        if named.is_empty() { "nobody leads".to_owned() } else { named.join(", ") }
    }

    fn role(&self, node: NodeId) -> String {
        match self.facts().observation(node).map(|seen| seen.role) {
            None => format!("{node} {}", status(self.facts().status(node))),
            Some(role) => format!("{node} is a {}", role.word()),
        }
    }

    fn number(&self, what: &str, node: Option<NodeId>, of: fn(netsplit_sim::protocol::Observation) -> u64) -> String {
        let told = |node: NodeId| self.facts().observation(node).map(|seen| format!("{} at {node}", of(seen)));
        let told: Vec<String> = self.asked(node).into_iter().filter_map(told).collect();
        if told.is_empty() { "no such process runs".to_owned() } else { format!("{what} is {}", told.join(", ")) }
    }

    fn value(&self, node: NodeId, key: &Key) -> String {
        match self.facts().values(node, key) {
            None => format!("{node} {}", status(self.facts().status(node))),
            Some(values) if values.is_empty() => format!("{node} has no {key}"),
            Some(values) => format!("{node} has {key} = {}", list(&values)),
        }
    }

    fn operations(&self, client: Option<ClientId>) -> String {
        let tally = self.facts().tally(client);
        let open = tally.invoked - tally.ok - tally.failed - tally.unknown;
        let whose = client.map_or("all clients'".to_owned(), |client| format!("{}'s", self.client(client)));
        format!("{whose} operations: {} ok, {} failed, {} unknown, {open} open", tally.ok, tally.failed, tally.unknown)
    }

    fn passes(&self, from: Endpoint, to: Endpoint) -> String {
        let way = if self.facts().passes(from, to) { "reaches" } else { "does not reach" };
        format!("{} {way} {}", self.end(from), self.end(to))
    }

    fn reached(&self, end: Endpoint) -> String {
        let reaches = |node: &NodeId| {
            let other = Endpoint::Node(*node);
            other != end && (self.facts().passes(end, other) || self.facts().passes(other, end))
        };
        let reached: Vec<NodeId> = self.facts().nodes().into_iter().filter(reaches).collect();
        let whom = if reached.is_empty() { "nobody".to_owned() } else { all(&reached) };
        format!("{} has a link to {whom}", self.end(end))
    }

    /// Whom each node reaches: nodes that reach the same are told together.
    fn sides(&self) -> String {
        let nodes = self.facts().nodes();
        let reached = |node: NodeId| -> Vec<NodeId> {
            let is_there = |other: &NodeId| *other == node || self.facts().passes(node.into(), (*other).into());
            nodes.iter().copied().filter(is_there).collect()
        };
        let sides = listed(nodes.iter().map(|node| all(&reached(*node))));
        format!("the sides are: {sides}")
    }
}

fn status(status: Option<NodeStatus>) -> &'static str {
    match status {
        None => "does not exist",
        Some(NodeStatus::Up) => "is up",
        Some(NodeStatus::Paused) => "is frozen",
        Some(NodeStatus::Down) => "is down",
    }
}

fn outcome(outcome: &Outcome) -> &'static str {
    match outcome {
        Outcome::Ok { .. } => "is ok",
        Outcome::Failed(_) => "has failed",
        Outcome::Unknown => "has an unknown end",
    }
}

fn list(values: &[Value]) -> String {
    let values: Vec<String> = values.iter().map(Value::to_string).collect();
    if values.is_empty() { "nothing".to_owned() } else { values.join(" beside ") }
}

fn all(nodes: &[NodeId]) -> String {
    nodes.iter().map(NodeId::to_string).collect::<Vec<_>>().join(", ")
}
