//! Runs in which the test is the network.

use netsplit_session::lesson::Scenario;
use netsplit_session::session::{Session, run_with};
use netsplit_sim::base::{ClientId, Endpoint, NodeId, SimDuration, SimTime};
use netsplit_sim::protocol::{Operation, Update, Value};
use netsplit_sim::sim::{
    Action, ClientConfig, Command, Extra, HeldMessage, LinkPatch, LinkSpec, Outcome, Payload, World, WorldConfig,
};

use crate::paxos::message::{Ballot, Message};
use crate::paxos::monitor::AGREEMENT;
use crate::paxos::node::{KEY, Paxos};
use crate::paxos::settings::{Break, PaxosConfig};
use crate::paxos::{FAMILY, cards, words};

/// Three acceptors A, B and C, two proposers and a learner, whose links hold every message.
struct Network(Session);

const LEARNER: NodeId = NodeId(6);

impl Network {
    fn new(config: PaxosConfig) -> Self {
        FAMILY.install();
        let client = |name: &str| ClientConfig {
            name: name.to_owned(),
            timeout: SimDuration::from_secs(50),
            ..Default::default()
        };
        let scenario = Scenario {
            system: PaxosConfig { learners: 1, retries: false, ..config }.into(),
            world: WorldConfig { nodes: 6, clients: vec![client("Alice"), client("Bob")], ..WorldConfig::default() },
            extras: vec![(SimTime::ZERO, Extra::HoldAll(true))],
            ..Scenario::default()
        };
        Self(Session::new(&scenario, 1).expect("it can run"))
    }

    fn world(&self) -> &World<Paxos> {
        self.0.cluster().downcast().expect("it runs Paxos")
    }

    fn act(&mut self, action: impl Into<Action>) -> &mut Self {
        self.0.apply(action).expect("it is valid");
        self.0.advance(self.0.now().time + SimDuration::from_millis(100));
        self
    }

    /// Makes Alice or Bob, as `proposer` is 1 or 2, send a request to that proposer.
    fn ask(&mut self, proposer: u8, update: Update) -> &mut Self {
        let (client, operation) = (ClientId(proposer - 1), Operation { key: KEY.into(), update });
        self.act(Command::Invoke { client, operation, contact: Some(NodeId(3 + proposer)) })
    }

    fn propose(&mut self, proposer: u8, value: &str) -> &mut Self {
        self.ask(proposer, Update::CompareAndSet { expect: None, value: Value::Text(value.into()) })
    }

    /// Delivers one message to or from each of the `acceptors`, where such a message is held.
    fn deliver(&mut self, acceptors: &str, is_meant: impl Fn(&Message, Endpoint) -> bool) -> &mut Self {
        for acceptor in acceptors.bytes().map(|letter| Endpoint::from(NodeId(letter - b'A' + 1))) {
            let held = self.world().held_messages();
            let found = held.iter().position(|it| {
                [it.from, it.to].contains(&acceptor)
                    && matches!(&it.payload, Payload::Node(body) if is_meant(body, it.to))
            });
            let Some(at) = found else { continue };
            let (from, to) = (held[at].from, held[at].to);
            let older = held[..at].iter().filter(|it| (it.from, it.to) == (from, to)).count() as u32;
            self.act(Extra::Deliver(HeldMessage { from, to, older }));
        }
        self
    }

    fn promises(&mut self, ballot: Ballot, acceptors: &str) -> &mut Self {
        self.deliver(acceptors, |it, _| matches!(it, Message::Promise { ballot: own, .. } if *own == ballot))
    }

    /// Phase 1 with these acceptors, there and back.
    fn prepare(&mut self, ballot: Ballot, acceptors: &str) -> &mut Self {
        self.deliver(acceptors, |it, _| *it == Message::Prepare(ballot)).promises(ballot, acceptors)
    }

    /// Phase 2 with these acceptors. Their replies stay held.
    fn accept(&mut self, ballot: Ballot, acceptors: &str) -> &mut Self {
        self.deliver(acceptors, |it, _| matches!(it, Message::Accept(vote) if vote.ballot == ballot))
    }

    fn report_votes(&mut self, acceptors: &str, node: NodeId) -> &mut Self {
        self.deliver(acceptors, |it, to| matches!(it, Message::Accepted(_)) && to == node.into())
    }

    fn restart(&mut self, node: u8) -> &mut Self {
        self.act(Command::Crash { node: NodeId(node), keep_some: false }).act(Command::Restart(NodeId(node)))
    }

    fn measure(&self, name: &str) -> u64 {
        self.0.cluster().measure(name, None).expect("it is a measure of the cluster")
    }

    fn violated(&self) -> Vec<&'static str> {
        let report = run_with(self.0.scenario(), 1, self.0.active_branch().commands(), self.0.now(), |_| true);
        report.broken.iter().map(|broken| broken.invariant.id).collect()
    }

    fn outcome(&self, client: u8) -> Option<(Vec<Value>, bool)> {
        match self.0.cluster().last_outcome(ClientId(client))? {
            Outcome::Ok { values, swapped, .. } => Some((values.to_vec(), *swapped)),
            other => panic!("{other:?}"),
        }
    }
}

/// The shortest schedule that chooses two values while a rule is off. Proposer 1 has the odd ballots.
fn play_schedule(rule: Break, it: &mut Network) {
    if rule == Break::ReuseBallots {
        for acceptor in [NodeId(1), NodeId(2)] {
            let patch = LinkPatch { duplicate_ppm: Some(1_000_000), ..LinkPatch::default() };
            it.act(Command::SetLink { wire: LinkSpec::one_way(acceptor, NodeId(4)), patch });
        }
    }
    it.propose(1, "x").propose(2, "y");
    match rule {
        Break::IgnoreReportedValues => it.prepare(1, "AB").accept(1, "AB").prepare(2, "BC").accept(2, "BC"),
        Break::IgnorePromises => it.prepare(1, "AB").prepare(2, "BC").accept(1, "AB").accept(2, "BC"),
        Break::AdoptOldestReport => {
            it.prepare(1, "AB").accept(1, "A").prepare(2, "BC").accept(2, "BC");
            it.propose(1, "x").prepare(3, "AB").accept(3, "AB")
        }
        Break::AcceptWithoutPromising => {
            it.prepare(1, "AB").prepare(2, "AB").accept(2, "BC").accept(1, "C");
            it.propose(1, "x").prepare(3, "AC").accept(3, "AC")
        }
        Break::ForgetPromises => it.prepare(1, "AB").prepare(2, "BC").restart(2).accept(1, "AB").accept(2, "BC"),
        Break::ForgetVotes => it.prepare(1, "AB").accept(1, "AB").restart(2).prepare(2, "BC").accept(2, "BC"),
        Break::ReuseBallots => {
            it.prepare(1, "AB").accept(1, "AB").restart(4).propose(1, "y").promises(1, "AB").accept(1, "AB")
        }
        Break::TooFewPromises => it.prepare(1, "A").accept(1, "AB").prepare(2, "C").accept(2, "BC"),
    };
}

#[test]
fn each_schedule_chooses_two_values_with_its_rule_off_and_at_most_one_with_it_on() {
    assert_eq!(Break::ALL.len(), 8);
    for rule in Break::ALL {
        let mut broken = Network::new(PaxosConfig { break_it: rule.into(), ..PaxosConfig::default() });
        play_schedule(rule, &mut broken);
        assert_eq!(broken.measure("chosen"), 2, "{rule}");
        assert!(broken.violated().contains(&AGREEMENT.id), "{rule}");

        let mut sound = Network::new(PaxosConfig::default());
        play_schedule(rule, &mut sound);
        assert_eq!(sound.measure("chosen"), u64::from(rule != Break::TooFewPromises), "{rule}");
        assert_eq!(sound.violated(), [""; 0], "{rule}");
    }
}

#[test]
fn the_other_monitors_see_what_leads_to_a_second_value() {
    for (rule, invariant) in
        [(Break::ReuseBallots, "P1"), (Break::IgnoreReportedValues, "P5"), (Break::ForgetPromises, "P6")]
    {
        let mut network = Network::new(PaxosConfig { break_it: rule.into(), ..PaxosConfig::default() });
        play_schedule(rule, &mut network);
        assert!(network.violated().contains(&invariant), "{rule}");
    }
}

#[test]
fn a_majority_across_two_ballots_has_chosen_nothing() {
    let mut it = Network::new(PaxosConfig::default());
    it.propose(1, "x").propose(2, "y").prepare(1, "AB").accept(1, "A").prepare(2, "AB").accept(2, "B");
    it.report_votes("AB", LEARNER);
    assert_eq!([it.measure("adoptions"), it.measure("chosen"), it.measure("learned")], [1, 0, 0]);
    it.accept(2, "C");
    assert_eq!([it.measure("chosen"), it.measure("learned")], [1, 0]);
    assert_eq!(it.report_votes("C", LEARNER).measure("learned"), 1);
}

#[test]
fn a_duplicated_promise_counts_once() {
    let mut it = Network::new(PaxosConfig::default());
    let patch = LinkPatch { duplicate_ppm: Some(1_000_000), ..LinkPatch::default() };
    it.act(Command::SetLink { wire: LinkSpec::one_way(NodeId(1), NodeId(4)), patch });
    assert_eq!(it.propose(1, "x").prepare(1, "A").promises(1, "A").measure("proposals"), 0);
}

#[test]
fn the_loser_is_told_the_chosen_value_even_if_it_proposed_an_equal_one() {
    let mut it = Network::new(PaxosConfig::default());
    it.propose(1, "x").prepare(1, "AB").accept(1, "AB").report_votes("AB", NodeId(4));
    it.propose(2, "x").prepare(2, "BC").accept(2, "BC").report_votes("BC", NodeId(5));
    assert_eq!(
        [it.outcome(0), it.outcome(1)],
        [Some((Vec::new(), true)), Some((vec![Value::Text("x".into())], false))]
    );
}

#[test]
fn a_read_finds_nothing_or_finishes_the_ballot_that_it_finds() {
    let mut it = Network::new(PaxosConfig::default());
    assert_eq!(it.ask(2, Update::Read).prepare(2, "AB").outcome(1), Some((Vec::new(), true)));
    it.propose(1, "x").propose(1, "x").prepare(3, "AB").accept(3, "A");
    it.ask(2, Update::Read).prepare(4, "AC").accept(4, "AC").report_votes("AC", NodeId(5));
    assert_eq!(it.outcome(1), Some((vec![Value::Text("x".into())], true)));
}

#[test]
fn the_stage_tells_a_late_promise_from_none_and_names_a_broken_promise() {
    let mut network = Network::new(PaxosConfig { break_it: Break::IgnorePromises.into(), ..PaxosConfig::default() });
    let told = |network: &Network| {
        let headline = words::headline(network.world());
        format!("{} {}", headline.text, headline.detail)
    };
    let cards = |network: &Network| format!("{:?}", cards::diagram(network.world(), true).cards);
    network.propose(1, "X").prepare(1, "A");
    assert_eq!(told(&network), "Proposer 1 got n1’s promise for ballot 1. It needs 2 different acceptors, and has 1.");
    assert!(cards(network.prepare(1, "B")).contains("no reply"));
    assert!(!cards(network.prepare(1, "C")).contains("no reply") && cards(&network).contains("replied late"));
    assert!(told(&network).ends_with("so nothing changes."));
    network.propose(2, "Y").prepare(2, "C");
    assert!(told(network.accept(1, "C")).ends_with("n3 had promised ballot 2, and should have rejected it."));
    assert!(told(network.accept(1, "A")).starts_with("X is chosen. n1 and n3 were the first majority"));
}
