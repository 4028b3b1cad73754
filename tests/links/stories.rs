//! The sample runs for which each release archives a link: plain ones, one with every command, and some that embed
//! their scenario.

use std::fs;
use std::path::Path;

use netsplit_protocols::raft::node::AppFeatures;
use netsplit_session::lesson::{Scenario, current_sites, move_command, region};
use netsplit_session::session::{ScenarioRef, Session};
use netsplit_sim::base::{ClientId, Distribution, Drift, NodeId, SimDuration, SimTime};
use netsplit_sim::protocol::{AdminCommand, Element, LockOp, Operation, Typing, Update, Value};
use netsplit_sim::sim::{Command, LinkPatch, LinkSpec, Site};

use super::replay::named;

/// A run to archive: the name used in its file name, a one-sentence description, its session and its scenario.
pub(crate) struct SampleRun {
    pub(crate) name: &'static str,
    pub(crate) what: &'static str,
    pub(crate) session: Session,
    pub(crate) scenario: ScenarioRef,
}

/// The sample runs of this version. Later versions may add to them but never remove any.
pub(crate) fn all() -> Vec<SampleRun> {
    let mut all = vec![
        plain(),
        every_command(),
        left_in_the_past(),
        inline_everything(),
        inline_rules_off(),
        reconnected(),
        typed(),
        moved(),
        slept(),
    ];
    all.extend(every_system());
    all
}

const fn ms(ms: u64) -> SimTime {
    SimTime::from_millis(ms)
}

fn session(id: &str, seed: u32) -> (Session, ScenarioRef) {
    let session = Session::new(&named(id), seed).expect("the scenario can run");
    (session, ScenarioRef::Named(id.to_owned()))
}

fn act(session: &mut Session, at: SimTime, commands: impl IntoIterator<Item = Command>) {
    session.advance(at);
    for command in commands {
        session.apply(&command).unwrap_or_else(|error| panic!("{command:?}: {error}"));
    }
}

fn plain() -> SampleRun {
    let (mut session, scenario) = session("minority-cut", 7);
    session.advance(ms(3_000));
    SampleRun { name: "plain", what: "A scenario that comes with the page, and nothing done to it.", session, scenario }
}

fn left_in_the_past() -> SampleRun {
    let (mut session, scenario) = session("five-nodes-writing", 4_294_967_295);
    act(&mut session, ms(900), [Command::Isolate(NodeId(3).into())]);
    act(&mut session, ms(1_800), [Command::HealAll]);
    session.advance(ms(2_500));
    session.seek(SimTime(1_234_567));
    let what = "The cursor stands between two commands, so the later one is still to come.";
    SampleRun { name: "past", what, session, scenario }
}

fn inline_everything() -> SampleRun {
    let scenario = whole("crates/format/tests/scenarios/everything.toml", "everything");
    let mut session = Session::new(&scenario, 12).expect("the scenario can run");
    act(&mut session, ms(1_000), [Command::HealAll]);
    session.advance(ms(1_100));
    let what = "A scenario of a person's own that uses every key of the format, whole in the link.";
    SampleRun { name: "inline-everything", what, session, scenario: ScenarioRef::Inline(Box::new(scenario)) }
}

fn inline_rules_off() -> SampleRun {
    let mut scenario = named("broken-any-candidate");
    scenario.id = "mine".to_owned();
    let mut session = Session::new(&scenario, scenario.seed).expect("the scenario can run");
    session.advance(scenario.until);
    let what = "A scenario of a person's own, with a rule of the protocol switched off.";
    SampleRun { name: "inline-rules-off", what, session, scenario: ScenarioRef::Inline(Box::new(scenario)) }
}

fn reconnected() -> SampleRun {
    let (mut session, scenario) = session("five-nodes-writing", 8);
    let n1 = NodeId(1);
    act(&mut session, ms(1_000), [Command::Isolate(n1.into())]);
    let wires = vec![LinkSpec::both(n1, NodeId(2)), LinkSpec::one_way(NodeId(3), n1), LinkSpec::both(ClientId(0), n1)];
    act(&mut session, ms(2_000), [Command::HealMany(wires)]);
    session.advance(ms(3_000));
    let what = "Several links mended at once, a command that was added after the others.";
    SampleRun { name: "reconnected", what, session, scenario }
}

fn typed() -> SampleRun {
    let (mut session, scenario) = session("text-two-boxes", 1);
    let typing = |at, remove, insert: &str| Typing { key: "page".into(), at, remove, insert: insert.to_owned() };
    act(&mut session, ms(600), [Command::Type { node: NodeId(1), typing: typing(0, 3, "Ürömqi 🐈") }]);
    act(&mut session, ms(650), [Command::Type { node: NodeId(3), typing: typing(12, 99, "!") }]);
    session.advance(ms(4_000));
    let what = "What was typed on both sides of a cut, in letters of two, three and four bytes.";
    SampleRun { name: "typed", what, session, scenario }
}

fn moved() -> SampleRun {
    let (mut session, scenario) = session("across-oceans", 1);
    let sites = current_sites(&named("across-oceans").world, &[]);
    let tokyo = region("tokyo").expect("it is in the table").site();
    let open = Site { name: "30° N, 45° W".to_owned(), north: 3_000, east: -4_500 };
    act(&mut session, ms(3_000), [move_command(NodeId(2).into(), tokyo, &sites)]);
    act(&mut session, ms(4_000), [move_command(ClientId(0).into(), open, &sites)]);
    session.advance(ms(8_000));
    let what = "A server that moved to another region, and a person who moved into the open.";
    SampleRun { name: "moved", what, session, scenario }
}

fn slept() -> SampleRun {
    let (mut session, scenario) = session("lock-fenced", 1);
    let bob = ClientId(1);
    let ask = |key: &str, act| Command::Invoke {
        client: bob,
        operation: Operation { key: key.into(), update: Update::Lock(act) },
        contact: None,
    };
    act(
        &mut session,
        ms(1_500),
        [ask("lock", LockOp::Acquire), ask("lock", LockOp::KeepAlive(33)), ask("file", LockOp::Save(7))],
    );
    act(&mut session, ms(2_500), [ask("lock", LockOp::Release(0)), Command::Sleep { client: bob, stops_clock: true }]);
    act(&mut session, ms(3_500), [Command::Wake(bob)]);
    session.advance(ms(6_000));
    SampleRun { name: "slept", what: "Requests about a lock, and a client under a closed lid.", session, scenario }
}

/// A run for each way in which a link can hold a system. Links name these by position, so each needs a link of its own.
fn every_system() -> [SampleRun; 10] {
    netsplit_families::install();
    let database = |id: &str| {
        let known = netsplit_test_assets::known_systems().into_iter().find(|known| known.id == id);
        Scenario { system: known.expect("the database is bundled").system, ..named("minority-cut") }
    };
    let mut with_text = named("minority-cut");
    with_text.system.as_raft_mut().expect("it runs Raft").apps = Some(AppFeatures { text: Some("page".into()) });
    [
        ("system-raft", "Raft.", named("minority-cut")),
        ("system-leaderless", "Leaderless replicas.", named("blind-writes")),
        ("system-raft-apps", "Raft with a shared text.", with_text),
        ("system-leaderless-causal", "Leaderless replicas with causal delivery.", named("session-answer-causal")),
        ("system-backup", "Primary-backup replication.", named("backups-behind")),
        ("system-redlock", "Redlock.", named("redlock-clock-jumps")),
        ("system-clocked", "Leader groups with clocks.", named("beyond-the-window")),
        ("system-raft-options", "Raft with the options of etcd.", database("etcd")),
        ("system-backup-options", "Primary-backup replication with the options of PostgreSQL.", database("postgresql")),
        ("system-other", "A registered family, with held messages.", whole("tests/links/held.toml", "held.toml")),
    ]
    .map(|(name, what, scenario)| {
        let scenario = Scenario { id: "mine".to_owned(), claims: Vec::new(), story: Default::default(), ..scenario };
        let mut session = Session::new(&scenario, scenario.seed).expect("the scenario can run");
        session.advance(scenario.until);
        SampleRun { name, what, session, scenario: ScenarioRef::Inline(Box::new(scenario)) }
    })
}

fn whole(file: &str, id: &str) -> Scenario {
    let source = fs::read(Path::new(env!("CARGO_MANIFEST_DIR")).join(file)).expect("the scenario can be read");
    netsplit_format::parse(&source, id, None).unwrap_or_else(|problems| panic!("{problems}"))
}

fn every_command() -> SampleRun {
    let (mut session, scenario) = session("five-nodes-writing", 3);
    for (at, commands) in (1_u64..).zip(every()) {
        act(&mut session, ms(at * 250), commands);
    }
    session.advance(ms(5_000));
    SampleRun { name: "every-command", what: "Every command there is, with what it can hold.", session, scenario }
}

/// Every command, in groups that are carried out at one moment each.
fn every() -> Vec<Vec<Command>> {
    let [n1, n2, n3, n4, n5, n6] = [1, 2, 3, 4, 5, 6].map(NodeId);
    let length = SimDuration::from_millis;
    let constant = |ms| Distribution::Constant(length(ms));
    let patch = LinkPatch {
        delay: Some(Distribution::Exponential { min: length(2), mean: length(9) }),
        loss_ppm: Some(50_000),
        duplicate_ppm: Some(10_000),
        reorder: Some(true),
    };
    let (up, down) = (Distribution::Uniform { min: length(40), max: length(80) }, constant(30));
    let service = Distribution::LogNormal { median: length(1), sigma_milli: 250 };
    let sync = Distribution::Pareto { min: length(1), shape_milli: 1_500 };
    vec![
        vec![Command::AddNode, order(None, AdminCommand::AddLearner(n6)), Command::Cut(LinkSpec::both(n1, n2))],
        vec![Command::Heal(LinkSpec::both(n1, n2)), Command::Cut(LinkSpec::one_way(ClientId(0), n2))],
        vec![
            Command::SetLink { wire: LinkSpec::both(n2, n3), patch },
            Command::Flap { wire: LinkSpec::both(n4, n5), up, down },
        ],
        vec![
            Command::SetService { node: n2, service },
            Command::SetSync { node: n3, sync },
            Command::SetLying { node: n4, flush_after: Some(length(70)) },
        ],
        vec![Command::SetDrift { node: n5, drift: Drift(-200) }, Command::StepWall { node: n5, by_us: -1_500_000 }],
        vec![
            Command::SetLying { node: n4, flush_after: None },
            Command::SetWorkload { client: ClientId(0), on: false },
        ],
        updates().into_iter().map(invoke).collect(),
        vec![Command::SetWorkload { client: ClientId(0), on: true }, Command::Isolate(n1.into()), Command::Pause(n2)],
        vec![Command::HealAll, Command::Resume(n2), Command::Crash { node: n3, keep_some: true }],
        vec![Command::Partition {
            groups: vec![vec![n1.into(), n2.into()], vec![n4.into(), n5.into(), ClientId(0).into()]],
        }],
        vec![Command::CutMany(vec![LinkSpec::both(n1, n4), LinkSpec::one_way(ClientId(0), n5)])],
        vec![Command::HealAll, Command::Restart(n3), Command::Crash { node: n4, keep_some: false }],
        vec![Command::Wipe(n4), order(None, AdminCommand::AddServer(n6))],
        vec![order(None, AdminCommand::Transfer { to: n2 }), order(Some(n5), AdminCommand::RemoveServer(n4))],
    ]
}

fn order(node: Option<NodeId>, order: AdminCommand) -> Command {
    Command::Order { node, order }
}

fn updates() -> Vec<Update> {
    let bytes = || [0_u8, 127, 255].as_slice().into();
    let list = vec![Element::Int(-1), Element::Text("é".into()), Element::Bytes(bytes())];
    vec![
        Update::Read,
        Update::Write(Value::List(list)),
        Update::Write(Value::Bytes(bytes())),
        Update::CompareAndSet { expect: None, value: Value::Text("a".into()) },
        Update::CompareAndSet { expect: Some(Value::Int(1)), value: Value::Int(300) },
        Update::Append(Element::Int(i64::MIN)),
        Update::Add(-7),
        Update::Delete,
        Update::Include(Element::Int(4)),
        Update::Exclude(Element::Text("b".into())),
    ]
}

fn invoke(update: Update) -> Command {
    let contact = matches!(update, Update::Read).then_some(NodeId(4));
    Command::Invoke { client: ClientId(0), operation: Operation { key: "k1".into(), update }, contact }
}

/// The name of a command's kind. A new kind must be added here, and to `every`.
pub(crate) fn kind(command: &Command) -> &'static str {
    match command {
        Command::Cut(_) => "cut",
        Command::CutMany(_) => "cut_many",
        Command::Heal(_) => "heal",
        Command::HealMany(_) => "heal_many",
        Command::Partition { .. } => "partition",
        Command::HealAll => "heal_all",
        Command::Isolate(_) => "isolate",
        Command::SetLink { .. } => "set_link",
        Command::Flap { .. } => "flap",
        Command::Crash { .. } => "crash",
        Command::Restart(_) => "restart",
        Command::Wipe(_) => "wipe",
        Command::Pause(_) => "pause",
        Command::Resume(_) => "resume",
        Command::SetService { .. } => "set_service",
        Command::SetSync { .. } => "set_sync",
        Command::SetLying { .. } => "set_lying",
        Command::SetDrift { .. } => "set_drift",
        Command::StepWall { .. } => "step_wall",
        Command::Invoke { .. } => "invoke",
        Command::SetWorkload { .. } => "set_workload",
        Command::AddNode => "add_node",
        Command::Order { .. } => "order",
        Command::Type { .. } => "type",
        Command::Move { .. } => "move",
        Command::Sleep { .. } => "sleep",
        Command::Wake(_) => "wake",
    }
}

/// How many kinds `kind` tells apart.
pub(crate) const KINDS: usize = 27;
