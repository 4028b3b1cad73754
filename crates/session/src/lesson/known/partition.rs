//! What clients experience when a known database is partitioned: the demo scenario, which is the same for all of them,
//! and the possible outcomes. Alice is in the largest possible minority, together with the first node, which leads. Bob
//! is in the majority. Both set the price.

use netsplit_protocols::backup::node::Terminology;
use netsplit_sim::base::{ClientId, Endpoint, NodeId, SimDuration, SimTime};
use netsplit_sim::protocol::pacelc::minority;
use netsplit_sim::protocol::{AdminCommand, Key, Operation, Update, Value};
use netsplit_sim::sim::{ClientConfig, Command, Contact, Retry};
use netsplit_sim::words;
use serde::{Deserialize, Serialize};

use super::KnownSystem;
use crate::lesson::{
    ClaimedOutcome, Fact, FollowUpLink, LinkTarget, Literal, Predicate, PredictionChoice, Scenario, Story,
    StoryPrediction,
};

/// How a database behaves during a partition, and why.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PartitionBehaviour {
    /// When the partition starts. A leader has been elected by then.
    pub at: SimTime,
    /// How long the partition lasts: long enough for Bob to get a response.
    pub lasts: SimDuration,
    /// How long the replicas take to converge after it heals.
    pub settles: SimDuration,
    /// The outcome of Alice's write on the minority side.
    pub write: MinorityWrite,
    /// The outcome of Alice's read after Bob has written.
    pub read: MinorityRead,
    /// How long Bob waits for the majority side to become available, with the real database's timeouts. Empty if he
    /// doesn't wait.
    pub others: String,
    /// One sentence that explains the outcome.
    pub why: String,
    /// If Alice's writes are acknowledged at first and rejected later, how long that takes with the real database's
    /// timeouts.
    #[serde(default)]
    pub refuses_after: Option<String>,
}

words! {
    /// The outcome of a write on the minority side of a partition.
    MinorityWrite {
        Kept = "ok", "Her write is acknowledged, and it survives.";
        Both = "ok, both are kept", "Her write is acknowledged, and kept alongside Bob's.";
        Yields = "ok, may lose to Bob's", "Her write is acknowledged. If Bob writes too, the last writer wins.";
        Lost = "ok, lost later", "Her write is acknowledged, but lost when the partition heals.";
        Refused = "refused", "Her write is rejected.";
        NoAnswer = "no answer", "Her write times out.";
    }
}

words! {
    /// The outcome of a read on the minority side of a partition.
    MinorityRead {
        Latest = "answered", "Her read returns the latest write.";
        Old = "old", "Her read is stale: it misses the writes on the other side.";
        Refused = "refused", "Her read is rejected.";
        NoAnswer = "no answer", "Her read times out.";
    }
}

/// The one setting that changes how a database behaves during a partition, and the variant of the database that uses
/// it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Remedy {
    /// The setting's name in the real database.
    pub setting: String,
    /// The setting's value in this system.
    pub here: String,
    /// The setting's value in the alternative system.
    pub there: String,
    /// The id of the alternative system.
    pub system: String,
    /// One sentence on what the setting prevents.
    pub saves: String,
    /// One sentence on what the setting costs.
    pub costs: String,
    /// What the setting doesn't prevent, although users may expect it to.
    pub leaves: Option<String>,
}

/// The client on the minority side of the partition.
const ALICE: ClientId = ClientId(0);
/// The client on the majority side of the partition.
const BOB: ClientId = ClientId(1);
/// The key that both clients write in the partition scenario.
const PRICE: &str = "price";

/// The value of the key `price` before either client writes it.
const INITIAL_PRICE: i64 = 6;

/// The prices that Alice writes, each with its time after the partition starts.
const ALICE_WRITES: [(i64, SimDuration); 3] =
    [(7, SimDuration::from_millis(300)), (8, SimDuration::from_millis(1_200)), (9, SimDuration::from_millis(2_000))];

/// The price that Bob writes, with its time after the partition starts.
const BOB_WRITES: (i64, SimDuration) = (10, SimDuration::from_millis(2_400));

/// How long after the partition starts Bob reads the price that he will replace, in systems without a leader to wait
/// for.
const BOB_READS: SimDuration = SimDuration::from_millis(2_200);

/// How long after the partition starts the learner is asked to predict what happens to Alice's write.
const PREDICTION_AFTER: SimDuration = SimDuration::from_millis(200);
/// How long before the partition heals Alice makes one more request.
const LAST_REQUEST_LEAD: SimDuration = SimDuration::from_millis(2_500);

impl KnownSystem {
    /// The scenario that demonstrates its behaviour during a partition.
    #[must_use]
    pub fn partition_scenario(&self) -> Scenario {
        // If no write is lost, a stale read is the worst that Alice can see, so include one.
        let reads = matches!(self.cut.write, MinorityWrite::Refused | MinorityWrite::NoAnswer)
            && self.cut.read == MinorityRead::Old;
        self.partition_scenario_with(true, reads.then_some(Update::Read))
    }

    /// The partition scenario for a side-by-side comparison with another database. Both get a partition that is late
    /// and long enough for the slower one. If the two differ only in their reads, Alice reads too.
    #[must_use]
    pub fn partition_scenario_beside(&self, other: &Self) -> Scenario {
        let differ_in_reads = self.cut.write == other.cut.write && self.cut.read != other.cut.read;
        // The user is already comparing two databases, so don't offer another comparison.
        let mut it = Self { remedy: None, ..self.clone() };
        it.cut.at = it.cut.at.max(other.cut.at);
        it.cut.lasts = it.cut.lasts.max(other.cut.lasts);
        it.cut.settles = it.cut.settles.max(other.cut.settles);
        it.partition_scenario_with(true, differ_in_reads.then_some(Update::Read))
    }

    /// The scenario that partitions this database, with or without a write by Bob, the majority side's client. `late`
    /// is one more request from Alice, on the minority side, shortly before the partition heals.
    #[must_use]
    pub fn partition_scenario_with(&self, bob_writes: bool, late: Option<Update>) -> Scenario {
        let PartitionBehaviour { at, lasts, settles, why, .. } = &self.cut;
        let (at, healed) = (*at, *at + *lasts);
        let settled = healed + *settles;
        let write = |value| Update::Write(Value::Int(value));
        let ask = |client, update| Command::Invoke {
            client,
            operation: Operation { key: Key::from(PRICE), update },
            contact: None,
        };
        let alone = minority(self.nodes);
        let (left, right) = (1..=self.nodes)
            .map(|node| Endpoint::Node(NodeId(node)))
            .partition::<Vec<_>, _>(|end| end.node().is_some_and(|node| node.0 <= alone));
        let groups = vec![[left, vec![ALICE.into()]].concat(), [right, vec![BOB.into()]].concat()];
        let mut schedule = vec![(SimTime(at.0 - 300_000), ask(BOB, Update::Read))];
        // A primary is the first node from the start, so only elected leaders need a transfer.
        if self.system.has_elections() && !self.system.capabilities().has_primary() {
            let order = AdminCommand::Transfer { to: NodeId(1) };
            schedule.push((SimTime(at.0 - at.0 / 3), Command::Order { node: None, order }));
        }
        schedule.extend([(at, Command::Partition { groups }), (healed, Command::HealAll)]);
        schedule.extend(ALICE_WRITES.map(|(price, after)| (at + after, ask(ALICE, write(price)))));
        schedule.extend(late.map(|update| (SimTime(healed.0 - LAST_REQUEST_LEAD.0), ask(ALICE, update))));
        // Bob never sees Alice's prices. Without this read, losing them would look like an ordinary later overwrite.
        schedule.extend((!self.system.has_leaders()).then(|| (at + BOB_READS, ask(BOB, Update::Read))));
        schedule.extend(bob_writes.then(|| (at + BOB_WRITES.1, ask(BOB, write(BOB_WRITES.0)))));
        netsplit_sim::base::sort_by_key(&mut schedule, |(time, _)| *time);
        let mut scenario = self.scenario();
        scenario.title = format!("{} in a partition", self.name);
        scenario.until = settled + SimDuration::from_secs(1);
        scenario.world.data = vec![(Key::from(PRICE), Value::Int(INITIAL_PRICE))];
        let sessions = self.system.has_sessions();
        let client = |name: &str, contact, retry| ClientConfig {
            name: name.to_owned(),
            contact,
            retry,
            session: sessions,
            ..ClientConfig::default()
        };
        // Alice tries once. Bob retries, but not for longer than the partition lasts.
        let retries = self.cut.lasts.0 / 1_000_000;
        scenario.world.clients = vec![
            client("Alice", Contact::Pinned(NodeId(1)), Retry { attempts: 1, ..Retry::default() }),
            client(
                "Bob",
                Contact::Near(NodeId(self.nodes)),
                Retry { attempts: retries as u16, after_unknown: true, ..Retry::default() },
            ),
        ];
        scenario.world.schedule = schedule;
        scenario.story = self.story(at, settled, why);
        scenario
    }

    /// The narration of the partition scenario, which asks the user to predict the fate of Alice's write. The partition
    /// starts at `at`, the answer is known by `decided`, and `why` explains it.
    fn story(&self, at: SimTime, decided: SimTime, why: &str) -> Story {
        // The question is about her last write, unless only the first ones are acknowledged.
        let nth = if self.cut.refuses_after.is_some() { 1 } else { ALICE_WRITES.len() };
        let told_ok =
            |holds| Literal { holds, fact: Fact::Outcome { client: ALICE, nth: nth as u32, is: ClaimedOutcome::Ok } };
        let is_not = |price| Literal {
            holds: false,
            fact: Fact::Value { node: NodeId(self.nodes), key: Key::from(PRICE), is: vec![Value::Int(price)] },
        };
        let answer = |say: &str, when, then: &str| PredictionChoice {
            say: say.to_owned(),
            client: None,
            when,
            then: then.to_owned(),
        };
        let is_log = self.system.capabilities().terminology() == Some(Terminology::Kafka);
        let bet = StoryPrediction {
            at: at + PREDICTION_AFTER,
            say: format!("Cut off, Alice {}.", if is_log { "produces a record" } else { "sets the price" }),
            ask: format!("What happens to Alice’s {}?", ALICE_WRITES[nth - 1].0),
            // The first that holds is right.
            answers: vec![
                answer(
                    "It’s rejected or times out",
                    Predicate::All(vec![told_ok(false)]),
                    "Alice's write was never acknowledged.",
                ),
                answer(
                    "It’s acknowledged, and survives",
                    Predicate::All(vec![is_not(INITIAL_PRICE), is_not(BOB_WRITES.0)]),
                    "Alice's write was acknowledged, and it's still there.",
                ),
                answer(
                    "It’s acknowledged, then lost",
                    Predicate::All(vec![told_ok(true)]),
                    "Alice's write was acknowledged, but it was lost.",
                ),
            ],
            store: 0,
            decided,
            mends: false,
            why: why.to_owned(),
        };
        let all = FollowUpLink { say: "All databases".to_owned(), open: LinkTarget::Databases };
        let other = self.remedy.as_ref().map(|it| FollowUpLink {
            say: format!("Try {} = {}", it.setting, it.there),
            open: LinkTarget::Systems([self.id.clone(), it.system.clone()]),
        });
        Story {
            things: vec![(Key::from(PRICE), PRICE.to_owned())],
            event: Some(at),
            bet: Some(bet),
            next: other.into_iter().chain([all]).collect(),
        }
    }
}
