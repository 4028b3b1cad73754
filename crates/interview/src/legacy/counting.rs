//! Runs a scenario to its end, and counts the outcomes for its users and for the items they competed for.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_check::{Datum, Model, Observed, Setup, staleness};
use netsplit_released::Frozen;
use netsplit_released::lesson::Scenario;
use netsplit_session::session::{AnyWorld, Session, SessionError, start_world};
use netsplit_sim::base::{ClientId, OpId, RecordId, SimDuration, SimTime};
use netsplit_sim::protocol::{Element, Key, Update, Value};
use netsplit_sim::sim::{ClientConfig, Kind, Outcome, Workload};
use netsplit_view::trace::index::{OperationSpan, TraceIndex};
use serde::{Deserialize, Serialize};

use super::screen_time::key_times;
use super::services::{Service, ValueTrail, value_trails};
use crate::Counts;

/// How to count the business outcomes of an interview question's runs: which clients are users, and what counts as
/// slow, stale or oversold.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct CountingRules {
    /// The names of the clients that are components of the system. All other clients that run a script count as users.
    pub machines: Vec<String>,
    /// The latency target. A user who waits longer counts as `slow`.
    pub patience: Option<SimDuration>,
    /// The freshness target. A stale read only counts if its value had been overwritten for longer than this.
    pub fresh_within: Option<SimDuration>,
    /// The capacity: how many users can get what they ask for.
    pub places: Option<u64>,
    /// The key prefix of exclusive items, such as seats, which only one user can own.
    pub things: Option<String>,
    /// The key of a counter that users add to, or of a set that they insert into.
    pub sum: Option<Key>,
    /// For a question in format 1, the indexes of the clients that are users. In that format an error counts as being
    /// turned away, and stale reads by any client count.
    pub first_format: Option<Vec<usize>>,
    /// The services whose keys the page shows, with their values over time.
    #[serde(default)]
    pub services: Vec<Service>,
}

/// The final outcome that a user saw.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum UserOutcome {
    /// The user's script succeeded.
    Done,
    /// The user was turned away, for example because the item was taken.
    Away,
    /// The user got an error or no response.
    Unclear,
}

/// One simulated user in a run: when they arrived and finished, their outcome, and what they got.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SimulatedUser {
    /// For example "Alice", or "Fans, no. 17" for a virtual user of a client pool.
    pub name: String,
    /// When the user arrived.
    pub came: SimTime,
    /// When the user got a final outcome. `None` if they are still waiting when the run ends.
    pub left: Option<SimTime>,
    /// The user's final outcome.
    pub fate: UserOutcome,
    /// Whether the user's last operation was a read that missed the freshness target.
    pub is_stale: bool,
    /// The keys that the user changed, if their script succeeded.
    pub has: Vec<Key>,
}

/// An item that only one user can own, such as a seat, and whether it ended up taken without an owner.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ExclusiveItem {
    pub key: Key,
    /// Whether a majority of its replicas show it as taken in the end, although no user owns it.
    pub is_stuck: bool,
}

/// A completed run, with its counted outcomes.
#[derive(Clone, Debug)]
pub struct CountedRun {
    /// The scenario that was simulated. With several independent clusters, it is that of the first.
    pub scenario: Scenario,
    /// The rules by which the outcomes were counted.
    pub counting: CountingRules,
    /// The simulated users and their outcomes.
    pub people: Vec<SimulatedUser>,
    /// The items that only one user can own.
    pub things: Vec<ExclusiveItem>,
    /// The value history of each key that belongs to one of the services in `counting`.
    pub rows: Vec<ValueTrail>,
    /// The final counts, at the end of the run.
    pub counts: Counts,
    /// When every user has a final outcome. If there is a sum or a stuck item, this is the end of the run, since
    /// neither is known earlier.
    pub decided: SimTime,
    /// The times of the events worth showing, in order.
    pub(crate) key_times: Vec<SimTime>,
}

impl CountingRules {
    /// Runs a scenario and counts its outcomes over `cells` independent clusters. All but the first run without faults,
    /// each with its own seed.
    #[must_use]
    pub fn play(&self, scenario: Scenario, cells: u32) -> CountedRun {
        let (cluster, trace_index) = run(&scenario, scenario.seed);
        let mut people = self.collect_users(&scenario, &*cluster, &trace_index);
        let mut calm = scenario.clone();
        calm.world.schedule.clear();
        for cell in 1..cells {
            let (cluster, trace_index) = run(&calm, scenario.seed.wrapping_add(cell));
            people.extend(self.collect_users(&calm, &*cluster, &trace_index));
        }
        let things = self.collect_items(&scenario, &*cluster, &people);
        let last = people.iter().map(|it| it.left.unwrap_or(scenario.until)).max().unwrap_or_default();
        let is_told_late = self.sum.is_some() || things.iter().any(|thing| thing.is_stuck);
        let decided = if is_told_late { scenario.until } else { last };
        let moments = key_times(&scenario, &trace_index, decided);
        let (rows, counts) = (value_trails(&self.services, &scenario, &trace_index), Counts::default());
        let mut played =
            CountedRun { scenario, counting: self.clone(), people, things, rows, counts, decided, key_times: moments };
        let mut counts = played.count_finished(played.scenario.until);
        counts.unclear += played.people.iter().filter(|it| it.left.is_none()).count() as u64;
        counts.stuck = played.things.iter().filter(|thing| thing.is_stuck).count() as u64;
        if self.first_format.is_some() {
            counts.stale = cluster.stale_reads();
        }
        if let Some(key) = &self.sum {
            let (lost, twice) = missing_and_extra(key, &played.scenario, &*cluster, &trace_index);
            (counts.lost, counts.twice) = (lost, counts.twice + twice);
        }
        played.counts = counts;
        played
    }

    /// Whether the client with index `slot` counts as a user rather than as a component of the system.
    pub(crate) fn is_user(&self, slot: usize, client: &ClientConfig) -> bool {
        self.first_format.as_ref().map_or_else(|| !self.machines.contains(&client.name), |all| all.contains(&slot))
    }

    /// The users of a finished run with their outcomes: one for each scripted client, or for each virtual user of a
    /// pool.
    fn collect_users(
        &self,
        scenario: &Scenario,
        cluster: &dyn AnyWorld,
        trace_index: &TraceIndex,
    ) -> Vec<SimulatedUser> {
        let (causes, stale) = (causes_of_operations(cluster), self.stale_reads(scenario, cluster, trace_index));
        let mut people = Vec::new();
        for (slot, client) in scenario.world.clients.iter().enumerate().filter(|(slot, it)| self.is_user(*slot, it)) {
            let Some(workload) = client.workload.as_ref().filter(|it| !it.errand.is_empty()) else { continue };
            let own = trace_index.operations().iter().filter(|bar| bar.client == ClientId(slot as u8));
            let scripts = if workload.as_pool().is_some() { group_by_user(own, &causes) } else { vec![own.collect()] };
            for number in 0..workload.crowd.map_or(1, |crowd| crowd.people) {
                let bars = scripts.get(number as usize).map_or(&[][..], Vec::as_slice);
                let (name, came) = match (workload.crowd, bars.first()) {
                    (Some(crowd), _) => {
                        (format!("{}, no. {}", client.name, number + 1), workload.start + crowd.arrival_offset(number))
                    }
                    (None, Some(first)) => (client.name.clone(), first.invoked_at),
                    (None, None) => continue,
                };
                let (fate, left) = self.script_outcome(workload, bars);
                let changes = bars.iter().filter(|bar| fate == UserOutcome::Done && !bar.operation.update.is_read());
                let has = changes.map(|bar| bar.operation.key.clone()).collect();
                people.push(SimulatedUser {
                    name,
                    came,
                    left,
                    fate,
                    is_stale: bars.last().is_some_and(|bar| bar.operation.update.is_read() && stale.contains(&bar.op)),
                    has,
                });
            }
        }
        people
    }

    /// The outcome of a user's script, given their operations (`bars`), and when it was known. Compensating steps come
    /// after that and don't count.
    fn script_outcome(&self, workload: &Workload, bars: &[&OperationSpan]) -> (UserOutcome, Option<SimTime>) {
        for (at, bar) in bars.iter().enumerate() {
            let Some((stamp, outcome)) = &bar.ended else { break };
            let fate = match (outcome, workload.errand.get(at + 1)) {
                (_, Some(next)) if next.runs_after(outcome) => continue,
                (Outcome::Ok { swapped: true, .. }, None) => UserOutcome::Done,
                (Outcome::Ok { .. }, _) => UserOutcome::Away,
                (Outcome::Failed(_), _) if self.first_format.is_some() => UserOutcome::Away,
                (Outcome::Failed(_) | Outcome::Unknown, _) => UserOutcome::Unclear,
            };
            return (fate, Some(stamp.at));
        }
        (UserOutcome::Unclear, None)
    }

    /// The reads whose value had been overwritten: for longer than the freshness target, if there is one.
    fn stale_reads(&self, scenario: &Scenario, cluster: &dyn AnyWorld, trace_index: &TraceIndex) -> BTreeSet<OpId> {
        let mut setup = Setup::new(Model::Any);
        setup.data = scenario.world.data.iter().map(|(key, value)| (key.name().clone(), Datum::from(value))).collect();
        let reads = staleness(&Observed::from_history(&cluster.history()), &setup).stale.into_iter();
        let too_old = reads.filter(|read| self.fresh_within.is_none_or(|most| read.behind > Some(most)));
        too_old.map(|read| trace_index.operations()[read.op].op).collect()
    }

    /// The run's single-owner items, such as seats, each marked as stuck if most replicas show it taken but no user
    /// owns it.
    fn collect_items(
        &self,
        scenario: &Scenario,
        cluster: &dyn AnyWorld,
        people: &[SimulatedUser],
    ) -> Vec<ExclusiveItem> {
        let Some(begins) = &self.things else { return Vec::new() };
        let had: BTreeSet<&Key> = people.iter().flat_map(|it| &it.has).collect();
        let thing = |(key, first): &(Key, Value)| {
            let replicas: Vec<Vec<Value>> =
                cluster.nodes().into_iter().filter_map(|node| cluster.values(node, key)).collect();
            let changed = replicas.iter().filter(|replica| **replica != [first.clone()]).count();
            ExclusiveItem { key: key.clone(), is_stuck: 2 * changed > replicas.len() && !had.contains(key) }
        };
        scenario.world.data.iter().filter(|(key, _)| key.name().starts_with(begins.as_str())).map(thing).collect()
    }
}

impl CountedRun {
    /// A session of the same run before its first event, to show it on the stage.
    ///
    /// # Errors
    /// When its scenario cannot run.
    #[doc(hidden)]
    pub fn start_session(&self) -> Result<Session, SessionError> {
        Session::new(&self.scenario.up(), self.scenario.seed)
    }

    /// The outcome counts, such as users served or turned away, as far as they are known at simulated time `now`.
    #[must_use]
    pub fn counts_at(&self, now: SimTime) -> Counts {
        if now >= self.decided { self.counts } else { self.count_finished(now) }
    }

    /// The users whose claim to an item, such as a seat, had been acknowledged by `now`.
    pub fn holders<'p>(&'p self, thing: &'p ExclusiveItem, now: SimTime) -> impl Iterator<Item = &'p SimulatedUser> {
        self.finished_users(now).filter(|it| it.has.contains(&thing.key))
    }

    /// The users who had their final outcome by `now`.
    pub(crate) fn finished_users(&self, now: SimTime) -> impl Iterator<Item = &SimulatedUser> {
        self.people.iter().filter(move |it| it.left.is_some_and(|left| left <= now))
    }

    /// Counts the outcomes of the users who had finished by `now`.
    fn count_finished(&self, now: SimTime) -> Counts {
        let mut counts = Counts::default();
        let (mut taken, things) = (BTreeSet::new(), self.things.iter().map(|it| &it.key).collect::<BTreeSet<_>>());
        for person in self.finished_users(now) {
            let took = person.left.unwrap_or(now).since(person.came);
            counts.longest = counts.longest.max(took);
            counts.slow += u64::from(self.counting.patience.is_some_and(|patience| took > patience));
            counts.stale += u64::from(person.is_stale && person.fate == UserOutcome::Done);
            *match person.fate {
                UserOutcome::Done => &mut counts.done,
                UserOutcome::Away => &mut counts.away,
                UserOutcome::Unclear => &mut counts.unclear,
            } += 1;
            let own: BTreeSet<&Key> = person.has.iter().filter(|key| things.contains(key)).collect();
            counts.twice += u64::from(!own.is_disjoint(&taken));
            taken.extend(own);
        }
        counts.twice += self.counting.places.map_or(0, |places| counts.done.saturating_sub(places));
        counts
    }
}

/// Simulates a scenario to its end, and returns the final cluster and an index of its trace.
fn run(scenario: &Scenario, seed: u32) -> (Box<dyn AnyWorld>, TraceIndex) {
    let mut cluster = start_world(&scenario.up(), seed);
    cluster.advance(scenario.until);
    let mut trace_index = TraceIndex::new();
    trace_index.catch_up(&*cluster);
    (cluster, trace_index)
}

/// Maps each client operation to the trace record that caused it, where one did.
fn causes_of_operations(cluster: &dyn AnyWorld) -> BTreeMap<OpId, RecordId> {
    let caused = cluster.records().filter_map(|record| match record.kind {
        Kind::Invoked { op, .. } => Some((op, record.cause?)),
        _ => None,
    });
    caused.collect()
}

/// Groups the operations (`bars`) of a client shared by many virtual users by user: an operation caused by the end of
/// another belongs to the same user.
fn group_by_user<'c>(
    bars: impl Iterator<Item = &'c OperationSpan>,
    causes: &BTreeMap<OpId, RecordId>,
) -> Vec<Vec<&'c OperationSpan>> {
    let (mut scripts, mut whose) = (Vec::<Vec<&OperationSpan>>::new(), BTreeMap::new());
    for bar in bars {
        let person = causes.get(&bar.op).map_or(Some(scripts.len()), |cause| whose.get(cause).copied());
        let Some(person) = person else { continue };
        scripts.resize(scripts.len().max(person + 1), Vec::new());
        scripts[person].push(bar);
        whose.extend(bar.ended.as_ref().map(|(stamp, _)| (stamp.record, person)));
    }
    scripts
}

/// How many acknowledged updates a counter or set is missing in the end, and by how much a counter exceeds the sum of
/// all requested increments.
fn missing_and_extra(key: &Key, scenario: &Scenario, cluster: &dyn AnyWorld, trace_index: &TraceIndex) -> (u64, u64) {
    let of_key = || trace_index.operations().iter().filter(|bar| bar.operation.key == *key);
    let by = |bar: &OperationSpan| if let Update::Add(by) = bar.operation.update { by } else { 0 };
    let number = |value: &Value| if let Value::Int(it) = value { *it } else { 0 };
    let before = scenario.world.data.iter().find(|(other, _)| other == key).map_or(0, |(_, value)| number(value));
    let held: Vec<Value> = cluster.nodes().into_iter().filter_map(|node| cluster.values(node, key)).flatten().collect();
    let now = held.iter().map(number).max().unwrap_or(before);
    let acknowledged = || of_key().filter(|bar| bar.is_acknowledged());
    let is_held = |it: &Element| held.iter().any(|value| matches!(value, Value::List(list) if list.contains(it)));
    let gone = acknowledged().filter_map(|bar| match &bar.operation.update {
        Update::Include(element) if !is_held(element) => Some(element),
        _ => None,
    });
    let missing = (before + acknowledged().map(by).sum::<i64>() - now).max(0).unsigned_abs();
    let extra = (now - before - of_key().map(by).sum::<i64>()).max(0).unsigned_abs();
    (missing + gone.collect::<BTreeSet<_>>().len() as u64, extra)
}
