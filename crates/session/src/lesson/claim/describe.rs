//! Describes the actual state of whatever a predicate asks about, whether or not it is the expected one. Authors see
//! this next to a claim that fails.

use netsplit_check::{Facts, Verdict};
use netsplit_sim::base::{ClientId, Endpoint, NodeId, SimDuration};
use netsplit_sim::protocol::{Key, Role, Value};
use netsplit_sim::sim::{NodeStatus, Outcome};

use super::fact::{Fact, FactContext, highest_term};
use super::{Literal, Predicate};

/// Puts a run's actual state into words, to show an author why an assertion about it failed.
#[derive(Clone, Copy)]
pub struct FactDescriber<'t> {
    /// The state in which facts are evaluated.
    pub sight: FactContext<'t>,
    pub clients: &'t [String],
}

impl Predicate {
    /// Describes the actual state for a predicate that does not hold. Only covers the facts that are not as expected.
    #[must_use]
    pub fn describe_mismatch(&self, describer: &FactDescriber<'_>) -> String {
        let is_wrong = |literal: &&Literal| literal.fact.evaluate(&describer.sight) != Ok(literal.holds);
        join_unique(self.literals().iter().filter(is_wrong).map(|literal| describer.describe(&literal.fact)))
    }

    /// Describes the actual state for a predicate that holds although it shouldn't.
    #[must_use]
    pub fn describe_match(&self, describer: &FactDescriber<'_>) -> String {
        let is_right = |literal: &&Literal| literal.fact.evaluate(&describer.sight) == Ok(literal.holds);
        join_unique(self.literals().iter().filter(is_right).map(|literal| describer.describe(&literal.fact)))
    }
}

/// Joins descriptions without duplicates, since several facts may ask about the same thing.
fn join_unique(told: impl Iterator<Item = String>) -> String {
    let mut all: Vec<String> = Vec::new();
    for one in told {
        if !all.contains(&one) {
            all.push(one);
        }
    }
    all.join("; ")
}

impl FactDescriber<'_> {
    /// The interface for querying the cluster's current state.
    fn facts(&self) -> &dyn Facts {
        self.sight.facts
    }

    /// Describes the actual state of whatever a statement is about, such as "n2 leads in term 3".
    fn describe(&self, fact: &Fact) -> String {
        let facts = self.facts();
        match fact {
            Fact::Leaders(_) | Fact::LeadersInOneTerm(_) | Fact::Leads(_) => self.describe_leaders(),
            Fact::Role { node, .. } => self.describe_role(*node),
            Fact::Node { node, .. } => format!("{node} {}", status_phrase(facts.status(*node))),
            Fact::Running(_) => self.describe_running(),
            Fact::Term { node, .. } => self.describe_number("the term", *node, |seen| seen.epoch),
            Fact::Committed { node, .. } => self.describe_number("the commit index", *node, |seen| seen.commit_index),
            Fact::LastIndex { node, .. } => self.describe_number("the last log index", *node, |seen| seen.last_index),
            Fact::Elections(_) => {
                format!("elections started: {}", highest_term(facts).saturating_sub(self.sight.epoch))
            }
            Fact::Value { node, key, .. } => self.describe_value(*node, key),
            Fact::Agree { key } => {
                let values: Vec<String> =
                    facts.nodes().into_iter().map(|node| self.describe_value(node, key)).collect();
                values.join(", ")
            }
            Fact::Holds { node, key, value } => self.describe_value_holders(*node, key, value),
            Fact::Hints { node, .. } => {
                let kept = |node: NodeId| format!("{node} holds {}", facts.hints(node).unwrap_or(0));
                format!("hints: {}", self.selected_nodes(*node).into_iter().map(kept).collect::<Vec<_>>().join(", "))
            }
            Fact::Sides(_) | Fact::SideSizes(_) => self.describe_sides(),
            Fact::Cut(link) => {
                let ways: Vec<String> = link.directed().map(|(from, to)| self.describe_link(from, to)).collect();
                ways.join(", ")
            }
            Fact::Isolated(end) => self.describe_reachable(*end),
            Fact::Broken(invariant) => {
                let is_broken = self.sight.invariants.is_some_and(|seen| seen.is_broken(*invariant));
                format!("{invariant}: {}", if is_broken { "broken" } else { "not broken" })
            }
            Fact::Violated(id) => format!("{id}: {}", if self.sight.is_violated(id) { "broken" } else { "not broken" }),
            Fact::Measure { name, node, .. } => self.describe_measure(name, *node),
            Fact::Metric { name, over, .. } => self.describe_metric(name, *over),
            Fact::Operations { client, .. } => self.describe_operations(*client),
            Fact::LastOutcome { client, .. } => match facts.last_outcome(*client) {
                None => format!("{} has not completed any operation", self.client_name(*client)),
                Some(last) => format!("{}'s last operation {}", self.client_name(*client), outcome_phrase(last)),
            },
            Fact::Outcome { client, nth, .. } => {
                let how = match facts.operation(*client, *nth) {
                    None => "was never invoked",
                    Some(None) => "is still open",
                    Some(Some(ended)) => outcome_phrase(&ended),
                };
                format!("operation {nth} of {} {how}", self.client_name(*client))
            }
            Fact::LastRead { client, .. } => match facts.last_read(*client) {
                None => format!("{} has read nothing", self.client_name(*client)),
                Some(values) => format!("{} has read {}", self.client_name(*client), format_values(values)),
            },
            Fact::LastTook { client, .. } => match facts.last_took(*client) {
                None => format!("{} has no successful operation", self.client_name(*client)),
                Some(took) => format!("{}'s last successful operation took {took}", self.client_name(*client)),
            },
            Fact::Satisfies(consistency) | Fact::Violates(consistency) => match facts.verdict(*consistency) {
                Verdict::Satisfied(()) => "the checker finds no violation in the history".to_owned(),
                Verdict::Violated(_) => "the checker finds a violation in the history".to_owned(),
                Verdict::Undecided(why) => format!("the checker can't decide: {why}"),
            },
            Fact::StaleReads(_) => format!("reads that returned a stale value: {}", facts.stale_reads()),
            Fact::Believes(_) | Fact::Believers(_) => self.describe_lock_holders(),
            Fact::BytesSent(_) => format!("bytes sent: {}", facts.bytes_sent()),
        }
    }

    fn describe_measure(&self, name: &str, node: Option<NodeId>) -> String {
        let place = node.map_or(String::new(), |node| format!(" at {node}"));
        match self.sight.measured.and_then(|it| it.measure(name, node)) {
            Some(number) => format!("`{name}`{place} is {number}"),
            None => format!("`{name}`{place} has no value"),
        }
    }

    fn describe_metric(&self, name: &str, over: SimDuration) -> String {
        match self.sight.metrics.and_then(|it| it.metric(name, over)) {
            Some(value) => format!("`{name}` is {value:.1}"),
            None => format!("`{name}` is not measurable"),
        }
    }

    fn describe_running(&self) -> String {
        let is_up = |node: &NodeId| self.facts().status(*node) == Some(NodeStatus::Up);
        let up: Vec<NodeId> = self.facts().nodes().into_iter().filter(is_up).collect();
        if up.is_empty() { "no node is up".to_owned() } else { format!("nodes up: {}", format_nodes(&up)) }
    }

    /// Says which clients believe that they hold a lock.
    fn describe_lock_holders(&self) -> String {
        let names: Vec<String> =
            self.facts().believers().into_iter().map(|it| self.client_name(it).to_string()).collect();
        if names.is_empty() {
            "no client believes it holds a lock".to_owned()
        } else {
            format!("clients that believe they hold a lock: {}", names.join(", "))
        }
    }

    /// The given node, or all nodes for `None`.
    fn selected_nodes(&self, node: Option<NodeId>) -> Vec<NodeId> {
        node.map_or_else(|| self.facts().nodes(), |node| vec![node])
    }

    /// Says which nodes have a write of `value` to `key`, committed or not. `node` limits it to one node.
    fn describe_value_holders(&self, node: Option<NodeId>, key: &Key, value: &Value) -> String {
        let holds = |node: &NodeId| self.facts().holds(*node, key, value);
        let holders: Vec<NodeId> = self.selected_nodes(node).into_iter().filter(holds).collect();
        match (holders.as_slice(), node) {
            ([], Some(node)) => format!("{node} does not hold {key} = {value}"),
            ([], None) => format!("no node holds {key} = {value}"),
            (some, _) => format!("{key} = {value} is held by {}", format_nodes(some)),
        }
    }

    fn client_name(&self, client: ClientId) -> String {
        self.clients.get(client.slot()).cloned().unwrap_or_else(|| client.to_string())
    }

    fn endpoint_name(&self, end: Endpoint) -> String {
        end.client().map_or_else(|| end.to_string(), |client| self.client_name(client))
    }

    /// Says which nodes consider themselves leaders, and in which terms.
    fn describe_leaders(&self) -> String {
        let term = |node: NodeId| self.facts().observation(node).filter(|seen| seen.role == Role::Leader);
        let leaders = self.facts().nodes().into_iter().filter_map(|node| Some((node, term(node)?.epoch)));
        let named: Vec<String> = leaders.map(|(node, term)| format!("{node} leads in term {term}")).collect();
        if named.is_empty() { "there is no leader".to_owned() } else { named.join(", ") }
    }

    /// Says which role a node has, or that it is down.
    fn describe_role(&self, node: NodeId) -> String {
        match self.facts().observation(node).map(|seen| seen.role) {
            None => format!("{node} {}", status_phrase(self.facts().status(node))),
            Some(role) => format!("{node} is a {}", role.word()),
        }
    }

    /// Lists a number, such as the term, for one node or all (`None`). `what` names the number, and `of` extracts it.
    fn describe_number(
        &self,
        what: &str,
        node: Option<NodeId>,
        of: fn(netsplit_sim::protocol::Observation) -> u64,
    ) -> String {
        let told = |node: NodeId| self.facts().observation(node).map(|seen| format!("{} at {node}", of(seen)));
        let told: Vec<String> = self.selected_nodes(node).into_iter().filter_map(told).collect();
        if told.is_empty() { "no such node is running".to_owned() } else { format!("{what} is {}", told.join(", ")) }
    }

    /// Says which values a node has for a key, or that it is down.
    fn describe_value(&self, node: NodeId, key: &Key) -> String {
        match self.facts().values(node, key) {
            None => format!("{node} {}", status_phrase(self.facts().status(node))),
            Some(values) if values.is_empty() => format!("{node} has no {key}"),
            Some(values) => format!("{node} has {key} = {}", format_values(&values)),
        }
    }

    /// Says how many operations succeeded, failed, are unknown or are pending, for one client or all (`None`).
    fn describe_operations(&self, client: Option<ClientId>) -> String {
        let tally = self.facts().tally(client);
        let open = tally.invoked - tally.ok - tally.failed - tally.unknown;
        let whose = client.map_or("all clients'".to_owned(), |client| format!("{}'s", self.client_name(client)));
        format!("{whose} operations: {} ok, {} failed, {} unknown, {open} open", tally.ok, tally.failed, tally.unknown)
    }

    /// Says whether messages get from one endpoint to the other.
    fn describe_link(&self, from: Endpoint, to: Endpoint) -> String {
        let way = if self.facts().passes(from, to) { "reaches" } else { "does not reach" };
        format!("{} {way} {}", self.endpoint_name(from), self.endpoint_name(to))
    }

    /// Says which nodes an endpoint has a working link to, in either direction.
    fn describe_reachable(&self, end: Endpoint) -> String {
        let reaches = |node: &NodeId| {
            let other = Endpoint::Node(*node);
            other != end && (self.facts().passes(end, other) || self.facts().passes(other, end))
        };
        let reached: Vec<NodeId> = self.facts().nodes().into_iter().filter(reaches).collect();
        let whom = if reached.is_empty() { "nobody".to_owned() } else { format_nodes(&reached) };
        format!("{} has a link to {whom}", self.endpoint_name(end))
    }

    /// Describes the sides of a partition, by grouping the nodes that reach the same nodes.
    fn describe_sides(&self) -> String {
        let nodes = self.facts().nodes();
        let reached = |node: NodeId| -> Vec<NodeId> {
            let is_there = |other: &NodeId| *other == node || self.facts().passes(node.into(), (*other).into());
            nodes.iter().copied().filter(is_there).collect()
        };
        let sides = join_unique(nodes.iter().map(|node| format_nodes(&reached(*node))));
        format!("the sides are: {sides}")
    }
}

/// A node's status as the rest of a sentence, such as "is down". `None` means that the node does not exist.
fn status_phrase(status: Option<NodeStatus>) -> &'static str {
    match status {
        None => "does not exist",
        Some(NodeStatus::Up) => "is up",
        Some(NodeStatus::Paused) => "is frozen",
        Some(NodeStatus::Down) => "is down",
    }
}

/// An operation's outcome as the rest of a sentence, such as "has failed".
fn outcome_phrase(outcome: &Outcome) -> &'static str {
    match outcome {
        Outcome::Ok { .. } => "succeeded",
        Outcome::Failed(_) => "failed",
        Outcome::Unknown => "has an unknown outcome",
    }
}

/// A key's concurrent values in words: "1 beside 2", or "nothing".
fn format_values(values: &[Value]) -> String {
    let values: Vec<String> = values.iter().map(Value::to_string).collect();
    if values.is_empty() { "nothing".to_owned() } else { values.join(" beside ") }
}

fn format_nodes(nodes: &[NodeId]) -> String {
    nodes.iter().map(NodeId::to_string).collect::<Vec<_>>().join(", ")
}
