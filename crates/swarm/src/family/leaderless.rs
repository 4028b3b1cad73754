//! Random testing of leaderless replication: the scenario that a seed generates, how its run is judged, and what it
//! covers. The faults come from the simulator's own random fault plans as scheduled commands, so a seed is a scenario
//! like any other.

mod alive;
mod counters;
mod coverage;
mod judge;
mod settings;

pub use coverage::ReplicaCoverage;

use netsplit_protocols::leaderless::node::{Breaks, Conflicts, Coordinator, Fanout, LeaderlessConfig, ReadRepair};
use netsplit_session::lesson::{
    Claim, ClaimedOutcome, Fact, Literal, Predicate, Quantifier, SCENARIO_FORMAT, Scenario, System,
};
use netsplit_session::session::run_scenario;
use netsplit_sim::base::{ClientId, NodeId, SimDuration, SimTime};
use netsplit_sim::protocol::{Element, Operation, Typing, Update, Value};
use netsplit_sim::sim::fault_plan::{Baseline, FaultKinds, FaultPlan};
use netsplit_sim::sim::{
    ClientConfig, Command, Contact, DiskSettings, Limits, LinkSettings, LinkSpec, Mix, NetworkConfig, Retry, Workload,
    WorldConfig,
};

use crate::draws::{self, AllowedFaults, DrawTopic, Draws};
use crate::healing::heal_all;
use crate::{ConfigTemplate, FaultClass, Fuzzable, PROBE, Trial};

impl Fuzzable for LeaderlessConfig {
    const SIMPLIFICATIONS: &'static [fn(&mut Self)] = &[
        |replicas| replicas.sloppy = false,
        |replicas| replicas.coordinator = Coordinator::Replica,
        |replicas| replicas.read_fanout = Fanout::All,
        |replicas| replicas.ask_first = false,
        |replicas| replicas.one_owner = false,
        |replicas| replicas.read_repair = ReadRepair::Off,
        |replicas| replicas.hint_expiry = None,
        |replicas| replicas.hinted_handoff = false,
        |replicas| replicas.anti_entropy = None,
    ];

    fn draw(class: FaultClass, seed: u32, template: ConfigTemplate<'_, Self>) -> Scenario {
        draw_with(class, seed, template)
    }

    fn time_scale(&self) -> SimDuration {
        self.request_timeout
    }

    fn judge(scenario: &Scenario) -> Trial {
        run_trial(scenario)
    }

    fn assumption_bits(scenario: &Scenario) -> u32 {
        judge::LeaderlessAssumptions::met_by(scenario).bits()
    }
}

/// The most events in one run. A run that exceeds this is a runaway, and is halted.
const EVENTS_MAX: u64 = 3_000_000;
/// The clients' names in the log and on the page.
const CLIENT_NAMES: [&str; 3] = ["Alice", "Bob", "Carol"];

/// Generates the random leaderless test scenario for a fault class and seed, with the protocol rules in `breaks`
/// switched off.
#[must_use]
pub fn draw_leaderless(class: FaultClass, seed: u32, breaks: Breaks) -> Scenario {
    draw_with(
        class,
        seed,
        ConfigTemplate::BrokenRules(&LeaderlessConfig { break_it: breaks, ..LeaderlessConfig::default() }),
    )
}

/// Generates the random leaderless test scenario for a fault class and seed, keeping the settings that `template`
/// fixes.
fn draw_with(class: FaultClass, seed: u32, template: ConfigTemplate<'_, LeaderlessConfig>) -> Scenario {
    let mut draws = Draws::new(class, seed, DrawTopic::Settings);
    let nodes = draws.pick(&[1, 2, 3, 3, 3, 4, 5, 5, 6, 7]).max(if class == FaultClass::Wipe { 3 } else { 1 });
    let nodes = template.node_count(nodes);
    let mut config = settings::draw_config(&mut draws, class, nodes, template.config().break_it);
    let link = settings::draw_link(&mut draws);
    let mut disk = draws::draw_disk(&mut draws);
    let heal_at = SimTime(draws.range(1_500_000, 4_000_000));
    if let Some(stress) = settings::draw_crash_stress(class, seed) {
        (config.conflicts, disk) = (stress.conflicts, stress.disk);
    }
    config = settings::maybe_enable_causal(class, seed, nodes, config);
    config = settings::maybe_enable_timestamp_query(class, seed, config);
    config = settings::maybe_enable_owners(class, seed, config);
    config = template.resolve(settings::maybe_write_to_all(class, seed, config));
    let mut clients = draw_clients(&mut Draws::new(class, seed, DrawTopic::Clients), nodes, &config, heal_at);
    let mut schedule = draw_faults(class, seed, (nodes, &config), (&link, &disk), heal_at);
    schedule.extend(draw_extra_updates(
        &mut Draws::new(class, seed, DrawTopic::Members),
        &config,
        (nodes, clients.len() as u8),
        heal_at,
    ));
    let probe = ClientId(clients.len() as u8);
    clients.push(probe_client());
    heal_all(&mut schedule, &Baseline { nodes, link: link.clone(), sync: disk.sync }, heal_at);
    schedule.push((heal_at, probe_write(probe)));
    let end = heal_at + recovery_time(&config, nodes);
    let world = WorldConfig {
        nodes,
        network: NetworkConfig { between_nodes: link.clone(), to_clients: link, rules: Vec::new() },
        disk,
        clients,
        schedule,
        limits: Limits { events: EVENTS_MAX, ..Limits::default() },
        ..WorldConfig::default()
    };
    let claims = if class.demands_progress() { vec![progress_claim(&config, probe, heal_at, end)] } else { Vec::new() };
    Scenario {
        format: SCENARIO_FORMAT,
        id: format!("swarm-leaderless-{class}-{seed}"),
        title: format!("Swarm of leaderless replicas, class {class}, seed {seed}"),
        summary: "Drawn at random to find what breaks.".to_owned(),
        seed,
        until: end,
        system: System::Leaderless(config),
        world,
        faults: None,
        claims,
        stores: None,
        counter: None,
        extras: Vec::new(),
        load: None,
        story: Default::default(),
    }
}

/// Generates a seed's leaderless test scenario with the protocol rules in `breaks` switched off, runs it and checks it
/// for failures.
#[must_use]
pub fn run_leaderless_seed(class: FaultClass, seed: u32, breaks: Breaks) -> Trial {
    run_trial(&draw_leaderless(class, seed, breaks))
}

/// Runs a scenario of leaderless replicas with its own seed and judges it.
fn run_trial(scenario: &Scenario) -> Trial {
    let report = run_scenario(scenario, scenario.seed, scenario.until, |_| true);
    judge::judge(scenario, &report)
}

/// How long a run continues after healing: three seconds for hints to be delivered and a silent node to be noticed,
/// plus the time for gossip to spread, plus three full rounds of anti-entropy.
fn recovery_time(config: &LeaderlessConfig, nodes: u8) -> SimDuration {
    let anti_entropy = config.anti_entropy.as_ref().map_or(0, |anti_entropy| anti_entropy.interval.0);
    SimDuration(3_000_000 + alive::gossip_spread_time(config, nodes).0 + 3 * u64::from(nodes) * anti_entropy)
}

/// Clients with random workloads. None retries after an unknown outcome, so that their history can be checked.
fn draw_clients(draws: &mut Draws, nodes: u8, config: &LeaderlessConfig, heal_at: SimTime) -> Vec<ClientConfig> {
    let count = draws.range(1, CLIENT_NAMES.len() as u64);
    let keys = draws.range(1, 4) as u32;
    let reads = draws.range(1, 2) as u32;
    let nothing = Mix { read: reads, write: 0, cas: 0, append: 0, add: 0 };
    let mix = match config.conflicts {
        Conflicts::Counter => Mix { add: 2, ..nothing },
        Conflicts::Set | Conflicts::TwoPhaseSet | Conflicts::LwwSet | Conflicts::Text => nothing,
        Conflicts::LastWriterWins | Conflicts::Siblings | Conflicts::Union | Conflicts::Highest => {
            Mix { write: 2, ..nothing }
        }
    };
    let draw_client = |name: &&str| {
        let contact = match draws.range(0, 3) {
            0 => Contact::Pinned(NodeId(draws.range(1, u64::from(nodes)) as u8)),
            1 => Contact::Any,
            _ => Contact::Sticky,
        };
        let retry = Retry { attempts: draws.range(1, 4) as u16, after_unknown: false, ..Retry::default() };
        let think = draws.log_uniform(5_000, 100_000);
        let pace = netsplit_sim::sim::Pace::Closed { think: draws.distribution(think) };
        let stop = Some(heal_at + SimDuration::from_millis(200));
        let workload = Workload { stop, pace, mix, keys, ..Workload::default() };
        let timeout = draws.log_uniform(50_000, 800_000);
        ClientConfig {
            name: (*name).to_owned(),
            contact,
            timeout,
            retry,
            workload: Some(workload),
            ..ClientConfig::default()
        }
    };
    CLIENT_NAMES[..count as usize].iter().map(draw_client).collect()
}

/// Draws updates beyond the workloads: deletions, set additions and removals, or text edits.
fn draw_extra_updates(
    draws: &mut Draws,
    config: &LeaderlessConfig,
    (nodes, clients): (u8, u8),
    heal_at: SimTime,
) -> Vec<(SimTime, Command)> {
    let is_set = config.conflicts.is_set();
    if config.conflicts == Conflicts::Text {
        return draw_text_edits(draws, nodes, heal_at);
    }
    let has_any = is_set || (config.conflicts != Conflicts::Counter && draws.percent(40));
    let count = if has_any { draws.range(2, 20) } else { 0 };
    let mut all = Vec::new();
    for _ in 0..count {
        let at = draws.time(SimTime::from_millis(100), heal_at);
        let element = Element::Int(draws.range(1, 5) as i64);
        let update = match (is_set, draws.percent(50)) {
            (true, true) => Update::Include(element),
            (true, false) => Update::Exclude(element),
            (false, _) => Update::Delete,
        };
        let client = ClientId(draws.range(0, u64::from(clients) - 1) as u8);
        let key = draws.pick(&["x", "k0", "k1"]);
        all.push((at, Command::Invoke { client, operation: Operation { key: key.into(), update }, contact: None }));
    }
    all
}

/// Insertions and deletions in texts, at random nodes and so on all sides of a partition.
fn draw_text_edits(draws: &mut Draws, nodes: u8, heal_at: SimTime) -> Vec<(SimTime, Command)> {
    let mut all = Vec::new();
    for _ in 0..draws.range(5, 40) {
        let at = draws.time(SimTime::from_millis(100), heal_at);
        // Which nodes hold the text is not known here. Any other node rejects the edit.
        let node = NodeId(draws.range(1, u64::from(nodes)) as u8);
        let insert: String = draws.pick(&["", "a", "b", "cd", "é", "word "]).into();
        let key = draws.pick(&["x", "k0"]).into();
        let typing = Typing { key, at: draws.range(0, 12), remove: draws.range(0, 2), insert };
        all.push((at, Command::Type { node, typing }));
    }
    all
}

/// Draws a run's faults as timed commands, of kinds that `class` allows. In the wipe class, one node's disk is wiped,
/// and in half of the seeds the node restarts without its data.
fn draw_faults(
    class: FaultClass,
    seed: u32,
    (nodes, config): (u8, &LeaderlessConfig),
    (link, disk): (&LinkSettings, &DiskSettings),
    heal_at: SimTime,
) -> Vec<(SimTime, Command)> {
    let mut fault_draws = Draws::new(class, seed, DrawTopic::FaultProfile);
    let is_hostile = class == FaultClass::Hostile;
    // Clocks must be correct where linearizability depends on timestamps.
    let allowed =
        AllowedFaults { clocks: !judge::has_linearizable_settings(config), lying_disks: is_hostile, wipes: is_hostile };
    let usual = draws::draw_fault_plan(&mut fault_draws, &allowed, heal_at);
    let plan = match settings::draw_crash_stress(class, seed) {
        Some(stress) => FaultPlan {
            every: stress.every,
            lasts: stress.lasts,
            kinds: FaultKinds { crash: 12, ..usual.kinds },
            ..usual
        },
        None => usual,
    };
    let normal = Baseline { nodes, link: link.clone(), sync: disk.sync };
    let mut all = plan.commands(seed, &normal);
    if class == FaultClass::Wipe {
        let at = fault_draws.time(SimTime::from_millis(400), heal_at);
        let wiped = NodeId(fault_draws.range(1, u64::from(nodes)) as u8);
        all.retain(|(time, command)| *time < at || !is_about_process(command, wiped));
        all.push((at, Command::Wipe(wiped)));
        if let Some(mut draws) = draw_restart_after_wipe(class, seed) {
            all.push((draws.time(at, heal_at), Command::Restart(wiped)));
            all.extend(isolate_last_replicas(
                &mut Draws::new(class, seed, DrawTopic::LastReplicas),
                (nodes, config.w),
                (at, wiped),
            ));
        }
    }
    all
}

/// Draws whether the wiped node restarts without its data. If so, returns the random stream for the restart's details.
fn draw_restart_after_wipe(class: FaultClass, seed: u32) -> Option<Draws> {
    let mut draws = Draws::new(class, seed, DrawTopic::RestartAfterWipe);
    draws.percent(50).then_some(draws)
}

/// For one seed in three, confines the last writes before a wipe to W nodes, then partitions off those that still have
/// them. A read that trusts the restarted node's empty store misses these writes, which chance alone rarely brings
/// about.
fn isolate_last_replicas(
    draws: &mut Draws,
    (nodes, w): (u8, u8),
    (at, wiped): (SimTime, NodeId),
) -> Vec<(SimTime, Command)> {
    if w >= nodes || !draws.percent(33) {
        return Vec::new();
    }
    let since = SimTime(at.0 - draws.range(50_000, 350_000));
    let after = |steps: u8| NodeId((wiped.0 - 1 + steps) % nodes + 1);
    let holders: Vec<NodeId> = (1..w).map(after).collect();
    let others: Vec<NodeId> = (w..nodes).map(after).collect();
    let between = |some: &[NodeId], rest: &[NodeId]| -> Vec<LinkSpec> {
        some.iter().flat_map(|from| rest.iter().map(|to| LinkSpec::both(*from, *to))).collect()
    };
    vec![
        (since, Command::CutMany(between(&[&holders[..], &[wiped]].concat(), &others))),
        (at, Command::HealMany(between(&[wiped], &others))),
        (at, Command::CutMany(between(&holders, &[&others[..], &[wiped]].concat()))),
    ]
}

/// Whether a command crashes, restarts, pauses or resumes this node.
fn is_about_process(command: &Command, node: NodeId) -> bool {
    match command {
        Command::Crash { node: of, .. } | Command::Restart(of) | Command::Pause(of) | Command::Resume(of) => {
            *of == node
        }
        _ => false,
    }
}

/// The command that makes `client` write the key `probe`, to test that the cluster makes progress after healing.
fn probe_write(client: ClientId) -> Command {
    let operation = Operation { key: "probe".into(), update: Update::Write(Value::Int(1)) };
    Command::Invoke { client, operation, contact: None }
}

/// The client that tests progress after healing: it retries with short timeouts until it succeeds.
fn probe_client() -> ClientConfig {
    let retry = Retry {
        attempts: u16::MAX,
        after_unknown: true,
        backoff_max: SimDuration::from_millis(50),
        ..Retry::default()
    };
    ClientConfig { name: PROBE.to_owned(), timeout: SimDuration::from_millis(200), retry, ..ClientConfig::default() }
}

/// The liveness assertion of a test run: the `probe` client's write, issued after healing, is acknowledged between
/// `from` and `until`.
fn progress_claim(config: &LeaderlessConfig, probe: ClientId, from: SimTime, until: SimTime) -> Claim {
    let fact = Fact::LastOutcome { client: probe, is: ClaimedOutcome::Ok };
    let by = if config.w == config.n { " by all its replicas" } else { "" };
    Claim {
        name: format!("after all faults are healed, a new write is acknowledged{by}"),
        quantifier: Quantifier::Sometimes,
        predicate: Predicate::All(vec![Literal { holds: true, fact }]),
        from,
        until: Some(until),
    }
}
