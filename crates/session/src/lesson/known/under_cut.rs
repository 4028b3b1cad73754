//! What people meet when the cable to a database is cut: the run that shows it, the same for all of them, and the words for what came of it.
//! Alice is cut off with the first server, which leads, and as many others as still are a minority. Bob is with the rest. Both set the price.

use netsplit_sim::base::{ClientId, Endpoint, NodeId, SimDuration, SimTime};
use netsplit_sim::protocol::pacelc::minority;
use netsplit_sim::protocol::{Key, Operation, Order, Update, Value};
use netsplit_sim::sim::{ClientConfig, Command, Contact, Retry};
use netsplit_sim::words;
use serde::{Deserialize, Serialize};

use super::KnownSystem;
use crate::lesson::{Answer, Bet, Fact, Literal, Next, Opens, OutcomeWord, Predicate, Scenario, Story};

/// What a cut does to people, and why.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct UnderCut {
    /// When the cable is cut: by then there is a leader.
    pub at: SimTime,
    /// How long it stays cut: long enough for Bob to be answered.
    pub lasts: SimDuration,
    /// How long it then takes until all servers have the same.
    pub settles: SimDuration,
    /// What comes of Alice's write.
    pub write: Fate,
    /// What a read tells her once Bob has written.
    pub read: Heard,
    /// How long Bob waits until he is answered again, with the times of the real one. Empty if he does not wait.
    pub others: String,
    /// Why it ends so, in a sentence.
    pub why: String,
    /// Where Alice is told ok at first and refused later: after how long, with the times of the real one.
    #[serde(default)]
    pub refuses_after: Option<String>,
}

words! {
    /// What comes of a write on the side that is cut off.
    Fate {
        Kept = "ok", "She is told ok, and it stays.";
        Both = "ok, both are kept", "She is told ok, and what she and Bob wrote stays side by side.";
        Yields = "ok, may lose to Bob's", "She is told ok. If Bob writes too, only the later one stays.";
        Lost = "ok, lost later", "She is told ok, and it is gone when the cable is mended.";
        Refused = "refused", "She is told no.";
        NoAnswer = "no answer", "She gets no answer in time.";
    }
}

words! {
    /// What a read tells on the side that is cut off.
    Heard {
        Latest = "answered", "It has everything that was written.";
        Old = "old", "It does not have what was written on the other side.";
        Refused = "refused", "She is told no.";
        NoAnswer = "no answer", "She gets no answer in time.";
    }
}

/// One setting that makes the difference, and the same database with it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Remedy {
    /// The setting's name in the real one.
    pub setting: String,
    /// Its value here.
    pub here: String,
    /// Its value there.
    pub there: String,
    /// The system with that value.
    pub system: String,
    /// What it saves, and what that costs; each in a sentence.
    pub saves: String,
    pub costs: String,
    /// What it does not save, if there is something that people expect.
    pub leaves: Option<String>,
}

const ALICE: ClientId = ClientId(0);
const BOB: ClientId = ClientId(1);
const PRICE: &str = "price";

/// The price at first.
const FIRST: i64 = 6;

/// What Alice sets it to, and when, counted from the cut.
const ALICE_WRITES: [(i64, SimDuration); 3] =
    [(7, SimDuration::from_millis(300)), (8, SimDuration::from_millis(1_200)), (9, SimDuration::from_millis(2_000))];

/// The same for Bob.
const BOB_WRITES: (i64, SimDuration) = (10, SimDuration::from_millis(2_400));

/// When he reads the price that he replaces, if he need not wait for a leader.
const BOB_READS: SimDuration = SimDuration::from_millis(2_200);

/// When the run asks what will come of it.
const ASKED: SimDuration = SimDuration::from_millis(200);
/// Before the cable is mended: when Alice asks once more.
const LATE: SimDuration = SimDuration::from_millis(2_500);

impl KnownSystem {
    /// The run that shows it.
    #[must_use]
    pub fn cut_in_two(&self) -> Scenario {
        // Where no write is lost, an old answer is the worst that she meets.
        let reads = (self.cut.write, self.cut.read) == (Fate::Refused, Heard::Old);
        self.cut_with(true, reads.then_some(Update::Read))
    }

    /// The same, to stand beside another database: both get a cut that is late and long enough for the slower one. Where the two
    /// differ in reads alone, Alice reads, too.
    #[must_use]
    pub fn cut_beside(&self, other: &Self) -> Scenario {
        let differ_in_reads = self.cut.write == other.cut.write && self.cut.read != other.cut.read;
        // Who sees two already is not led to two.
        let mut it = Self { remedy: None, ..self.clone() };
        it.cut.at = it.cut.at.max(other.cut.at);
        it.cut.lasts = it.cut.lasts.max(other.cut.lasts);
        it.cut.settles = it.cut.settles.max(other.cut.settles);
        it.cut_with(true, differ_in_reads.then_some(Update::Read))
    }

    /// The same with or without Bob's write, and with one more request of Alice before the cable is mended.
    #[must_use]
    pub fn cut_with(&self, bob_writes: bool, late: Option<Update>) -> Scenario {
        let UnderCut { at, lasts, settles, why, .. } = &self.cut;
        let (at, mended) = (*at, *at + *lasts);
        let settled = mended + *settles;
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
        // A primary is the first server from the start.
        if self.system.has_elections() && !self.system.has_primary() {
            let order = Order::Transfer { to: NodeId(1) };
            schedule.push((SimTime(at.0 - at.0 / 3), Command::Order { node: None, order }));
        }
        schedule.extend([(at, Command::Partition { groups }), (mended, Command::HealAll)]);
        schedule.extend(ALICE_WRITES.map(|(price, after)| (at + after, ask(ALICE, write(price)))));
        schedule.extend(late.map(|update| (SimTime(mended.0 - LATE.0), ask(ALICE, update))));
        // He never sees her prices. Without this, their loss would look like any later write.
        schedule.extend((!self.system.has_leaders()).then(|| (at + BOB_READS, ask(BOB, Update::Read))));
        schedule.extend(bob_writes.then(|| (at + BOB_WRITES.1, ask(BOB, write(BOB_WRITES.0)))));
        netsplit_sim::base::sort_by_key(&mut schedule, |(time, _)| *time);
        let mut scenario = self.scenario();
        scenario.title = format!("{}, cut in two", self.name);
        scenario.until = settled + SimDuration::from_secs(1);
        scenario.world.data = vec![(Key::from(PRICE), Value::Int(FIRST))];
        let sessions = self.system.has_sessions();
        let client = |name: &str, contact, retry| ClientConfig {
            name: name.to_owned(),
            contact,
            retry,
            session: sessions,
            ..ClientConfig::default()
        };
        // She asks once. He insists, but not for longer than the cable is cut.
        let insists = self.cut.lasts.0 / 1_000_000;
        scenario.world.clients = vec![
            client("Alice", Contact::Pinned(NodeId(1)), Retry { attempts: 1, ..Retry::default() }),
            client(
                "Bob",
                Contact::Near(NodeId(self.nodes)),
                Retry { attempts: insists as u16, after_unknown: true, ..Retry::default() },
            ),
        ];
        scenario.world.schedule = schedule;
        scenario.story = self.story(at, settled, why);
        scenario
    }

    fn story(&self, at: SimTime, decided: SimTime, why: &str) -> Story {
        let told_ok = |holds| {
            (1..=ALICE_WRITES.len() as u32)
                .map(|nth| Literal { holds, fact: Fact::Outcome { client: ALICE, nth, is: OutcomeWord::Ok } })
                .collect::<Vec<_>>()
        };
        let is_not = |price| Literal {
            holds: false,
            fact: Fact::Value { node: NodeId(self.nodes), key: Key::from(PRICE), is: vec![Value::Int(price)] },
        };
        let answer =
            |say: &str, when, then: &str| Answer { say: say.to_owned(), client: None, when, then: then.to_owned() };
        let bet = Bet {
            at: at + ASKED,
            say: "Cut off, Alice sets the price.".to_owned(),
            ask: "What is she told, and what becomes of it?".to_owned(),
            // The first that holds is right.
            answers: vec![
                answer(
                    "an error or a timeout",
                    Predicate::All(told_ok(false)),
                    "Alice was never told ok, so nothing was promised.",
                ),
                answer(
                    "ok, and hers stays",
                    Predicate::All(vec![is_not(FIRST), is_not(BOB_WRITES.0)]),
                    "Alice was told ok, and what she wrote is still there.",
                ),
                answer(
                    "ok, and it is gone",
                    Predicate::Any(told_ok(true)),
                    "Alice was told ok, and what she wrote is gone.",
                ),
            ],
            store: 0,
            decided,
            mends: false,
            why: why.to_owned(),
        };
        let all = Next { say: "All databases".to_owned(), open: Opens::Databases };
        let other = self.remedy.as_ref().map(|it| Next {
            say: format!("Try {} = {}", it.setting, it.there),
            open: Opens::Systems([self.id.clone(), it.system.clone()]),
        });
        Story {
            things: vec![(Key::from(PRICE), PRICE.to_owned())],
            event: Some(at),
            bet: Some(bet),
            next: other.into_iter().chain([all]).collect(),
        }
    }
}
