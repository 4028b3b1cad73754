//! Runs a scenario to its end, and counts what became of its people and of the things that they wanted.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_check::{Datum, Facts, Model, Observed, Setup, staleness};
use netsplit_session::lesson::Scenario;
use netsplit_session::session::{Cluster, Visit};
use netsplit_sim::base::{ClientId, OpId, RecordId, SimDuration, SimTime};
use netsplit_sim::protocol::{Element, Key, Protocol, Update, Value};
use netsplit_sim::sim::{ClientConfig, Kind, Outcome, Workload, World};
use netsplit_view::chronicle::{Chronicle, OperationBar};
use serde::{Deserialize, Serialize};

use super::Counts;
use super::screen_time::moments;
use super::services::{Row, Service, rows};

/// How the runs of a task are counted.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Counting {
    /// The clients that are parts of the system. All others that run an errand are people.
    pub machines: Vec<String>,
    /// Whoever waits longer than this for what they get is counted.
    pub patience: Option<SimDuration>,
    /// An old answer is counted only if it had been replaced for longer than this.
    pub fresh_within: Option<SimDuration>,
    /// How many people can have what they ask for.
    pub places: Option<u64>,
    /// The keys that begin with this are things that one person can have.
    pub things: Option<String>,
    /// A number that people add to, or a set that they put something into.
    pub sum: Option<Key>,
    /// In a question of format 1: the clients who are people. There an error is a no, and everybody's old answers count.
    pub first_format: Option<Vec<usize>>,
    /// The services whose rows are shown.
    #[serde(default)]
    pub services: Vec<Service>,
}

/// What somebody was told in the end.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fate {
    Done,
    Away,
    Unclear,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Person {
    /// "Alice"; of a crowd, "Fans, no. 17".
    pub name: String,
    pub came: SimTime,
    /// None if they still wait when the run ends.
    pub left: Option<SimTime>,
    pub fate: Fate,
    /// Whether the last thing that they were told was too old.
    pub is_stale: bool,
    /// What they have changed, if they are done.
    pub has: Vec<Key>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Thing {
    pub key: Key,
    /// Whether it has changed for good, though nobody has it.
    pub is_stuck: bool,
}

/// A run from its beginning to its end.
#[derive(Clone, Debug)]
pub struct Played {
    pub scenario: Scenario,
    pub counting: Counting,
    pub people: Vec<Person>,
    pub things: Vec<Thing>,
    /// The rows of the services.
    pub rows: Vec<Row>,
    pub counts: Counts,
    /// When everybody knows where they stand. A sum, and what is stuck, are only known in the end.
    pub decided: SimTime,
    /// When something happens that is to be seen, in order.
    pub(super) moments: Vec<SimTime>,
}

impl Counting {
    /// Runs a scenario, and the other cells beside it, each with a seed of its own.
    #[must_use]
    pub fn play(&self, scenario: Scenario, cells: u32) -> Played {
        let (cluster, chronicle) = run(&scenario, scenario.seed);
        let mut people = self.people(&scenario, &cluster, &chronicle);
        let mut calm = scenario.clone();
        calm.world.schedule.clear();
        for cell in 1..cells {
            let (cluster, chronicle) = run(&calm, scenario.seed.wrapping_add(cell));
            people.extend(self.people(&calm, &cluster, &chronicle));
        }
        let things = self.things(&scenario, &cluster, &people);
        let last = people.iter().map(|it| it.left.unwrap_or(scenario.until)).max().unwrap_or_default();
        let is_told_late = self.sum.is_some() || things.iter().any(|thing| thing.is_stuck);
        let decided = if is_told_late { scenario.until } else { last };
        let moments = moments(&scenario, &chronicle, decided);
        let (rows, counts) = (rows(&self.services, &scenario, &chronicle), Counts::default());
        let mut played = Played { scenario, counting: self.clone(), people, things, rows, counts, decided, moments };
        let mut counts = played.told_by(played.scenario.until);
        counts.unclear += played.people.iter().filter(|it| it.left.is_none()).count() as u64;
        counts.stuck = played.things.iter().filter(|thing| thing.is_stuck).count() as u64;
        if self.first_format.is_some() {
            counts.stale = cluster.stale_reads();
        }
        if let Some(key) = &self.sum {
            let (lost, twice) = missing_and_extra(key, &played.scenario, &cluster, &chronicle);
            (counts.lost, counts.twice) = (lost, counts.twice + twice);
        }
        played.counts = counts;
        played
    }

    pub(super) fn is_person(&self, slot: usize, client: &ClientConfig) -> bool {
        self.first_format.as_ref().map_or_else(|| !self.machines.contains(&client.name), |all| all.contains(&slot))
    }

    fn people(&self, scenario: &Scenario, cluster: &Cluster, chronicle: &Chronicle) -> Vec<Person> {
        let (causes, stale) = (cluster.visit(Causes), self.stale(scenario, cluster, chronicle));
        let mut people = Vec::new();
        for (slot, client) in scenario.world.clients.iter().enumerate().filter(|(slot, it)| self.is_person(*slot, it)) {
            let Some(workload) = client.workload.as_ref().filter(|it| !it.errand.is_empty()) else { continue };
            let own = chronicle.operations().iter().filter(|bar| bar.client == ClientId(slot as u8));
            let errands = if workload.as_crowd().is_some() { apart(own, &causes) } else { vec![own.collect()] };
            for number in 0..workload.crowd.map_or(1, |crowd| crowd.people) {
                let bars = errands.get(number as usize).map_or(&[][..], Vec::as_slice);
                let (name, came) = match (workload.crowd, bars.first()) {
                    (Some(crowd), _) => {
                        (format!("{}, no. {}", client.name, number + 1), workload.start + crowd.comes_after(number))
                    }
                    (None, Some(first)) => (client.name.clone(), first.invoked_at),
                    (None, None) => continue,
                };
                let (fate, left) = self.fate(workload, bars);
                let changes = bars.iter().filter(|bar| fate == Fate::Done && !bar.operation.update.is_read());
                let has = changes.map(|bar| bar.operation.key.clone()).collect();
                people.push(Person {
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

    /// How an errand ended, and when. Steps that are taken back come after its end.
    fn fate(&self, workload: &Workload, bars: &[&OperationBar]) -> (Fate, Option<SimTime>) {
        for (at, bar) in bars.iter().enumerate() {
            let Some((stamp, outcome)) = &bar.ended else { break };
            let fate = match (outcome, workload.errand.get(at + 1)) {
                (_, Some(next)) if next.follows(outcome) => continue,
                (Outcome::Ok { swapped: true, .. }, None) => Fate::Done,
                (Outcome::Ok { .. }, _) => Fate::Away,
                (Outcome::Failed(_), _) if self.first_format.is_some() => Fate::Away,
                (Outcome::Failed(_) | Outcome::Unknown, _) => Fate::Unclear,
            };
            return (fate, Some(stamp.at));
        }
        (Fate::Unclear, None)
    }

    fn stale(&self, scenario: &Scenario, cluster: &Cluster, chronicle: &Chronicle) -> BTreeSet<OpId> {
        let mut setup = Setup::new(Model::Any);
        setup.data = scenario.world.data.iter().map(|(key, value)| (key.name().clone(), Datum::from(value))).collect();
        let reads = staleness(&Observed::of(&cluster.history()), &setup).stale.into_iter();
        let too_old = reads.filter(|read| self.fresh_within.is_none_or(|most| read.behind > Some(most)));
        too_old.map(|read| chronicle.operations()[read.op].op).collect()
    }

    fn things(&self, scenario: &Scenario, cluster: &Cluster, people: &[Person]) -> Vec<Thing> {
        let Some(begins) = &self.things else { return Vec::new() };
        let had: BTreeSet<&Key> = people.iter().flat_map(|it| &it.has).collect();
        let thing = |(key, first): &(Key, Value)| {
            let copies: Vec<Vec<Value>> =
                cluster.nodes().into_iter().filter_map(|node| cluster.values(node, key)).collect();
            let changed = copies.iter().filter(|copy| **copy != [first.clone()]).count();
            Thing { key: key.clone(), is_stuck: 2 * changed > copies.len() && !had.contains(key) }
        };
        scenario.world.data.iter().filter(|(key, _)| key.name().starts_with(begins.as_str())).map(thing).collect()
    }
}

impl Played {
    /// The counts as far as they are known at a time.
    #[must_use]
    pub fn counts_at(&self, now: SimTime) -> Counts {
        if now >= self.decided { self.counts } else { self.told_by(now) }
    }

    /// Those who were told by a time that they have a thing.
    pub fn holders<'p>(&'p self, thing: &'p Thing, now: SimTime) -> impl Iterator<Item = &'p Person> {
        self.told(now).filter(|it| it.has.contains(&thing.key))
    }

    pub(super) fn told(&self, now: SimTime) -> impl Iterator<Item = &Person> {
        self.people.iter().filter(move |it| it.left.is_some_and(|left| left <= now))
    }

    fn told_by(&self, now: SimTime) -> Counts {
        let mut counts = Counts::default();
        let (mut taken, things) = (BTreeSet::new(), self.things.iter().map(|it| &it.key).collect::<BTreeSet<_>>());
        for person in self.told(now) {
            let took = person.left.unwrap_or(now).since(person.came);
            counts.longest = counts.longest.max(took);
            counts.slow += u64::from(self.counting.patience.is_some_and(|patience| took > patience));
            counts.stale += u64::from(person.is_stale && person.fate == Fate::Done);
            *match person.fate {
                Fate::Done => &mut counts.done,
                Fate::Away => &mut counts.away,
                Fate::Unclear => &mut counts.unclear,
            } += 1;
            let own: BTreeSet<&Key> = person.has.iter().filter(|key| things.contains(key)).collect();
            counts.twice += u64::from(!own.is_disjoint(&taken));
            taken.extend(own);
        }
        counts.twice += self.counting.places.map_or(0, |places| counts.done.saturating_sub(places));
        counts
    }
}

fn run(scenario: &Scenario, seed: u32) -> (Cluster, Chronicle) {
    let mut cluster = Cluster::new(scenario, seed);
    cluster.advance(scenario.until);
    let mut chronicle = Chronicle::new();
    chronicle.read_on(&cluster);
    (cluster, chronicle)
}

/// The record that led to each operation, where one did.
struct Causes;

impl Visit for Causes {
    type Out = BTreeMap<OpId, RecordId>;

    fn visit<P: Protocol>(self, world: &World<P>) -> Self::Out {
        let caused = world.trace().iter().filter_map(|record| match record.kind {
            Kind::Invoked { op, .. } => Some((op, record.cause?)),
            _ => None,
        });
        caused.collect()
    }
}

/// The operations of a crowd, person by person.
fn apart<'c>(
    bars: impl Iterator<Item = &'c OperationBar>,
    causes: &BTreeMap<OpId, RecordId>,
) -> Vec<Vec<&'c OperationBar>> {
    let (mut errands, mut whose) = (Vec::<Vec<&OperationBar>>::new(), BTreeMap::new());
    for bar in bars {
        let person = causes.get(&bar.op).map_or(Some(errands.len()), |cause| whose.get(cause).copied());
        let Some(person) = person else { continue };
        errands.resize(errands.len().max(person + 1), Vec::new());
        errands[person].push(bar);
        whose.extend(bar.ended.as_ref().map(|(stamp, _)| (stamp.record, person)));
    }
    errands
}

/// How much of what was confirmed a number or a set lacks in the end, and how much a number has beyond all that was asked.
fn missing_and_extra(key: &Key, scenario: &Scenario, cluster: &Cluster, chronicle: &Chronicle) -> (u64, u64) {
    let of_key = || chronicle.operations().iter().filter(|bar| bar.operation.key == *key);
    let by = |bar: &OperationBar| if let Update::Add(by) = bar.operation.update { by } else { 0 };
    let number = |value: &Value| if let Value::Int(it) = value { *it } else { 0 };
    let before = scenario.world.data.iter().find(|(other, _)| other == key).map_or(0, |(_, value)| number(value));
    let held: Vec<Value> = cluster.nodes().into_iter().filter_map(|node| cluster.values(node, key)).flatten().collect();
    let now = held.iter().map(number).max().unwrap_or(before);
    let confirmed = || of_key().filter(|bar| bar.is_acknowledged());
    let is_held = |it: &Element| held.iter().any(|value| matches!(value, Value::List(list) if list.contains(it)));
    let gone = confirmed().filter_map(|bar| match &bar.operation.update {
        Update::Include(element) if !is_held(element) => Some(element),
        _ => None,
    });
    let missing = (before + confirmed().map(by).sum::<i64>() - now).max(0).unsigned_abs();
    let extra = (now - before - of_key().map(by).sum::<i64>()).max(0).unsigned_abs();
    (missing + gone.collect::<BTreeSet<_>>().len() as u64, extra)
}
