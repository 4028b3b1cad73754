//! Random testing of Raft: a class and a seed determine a whole scenario, with every fault as a scheduled command. So it can be
//! shown, saved, replayed by `netsplit run`, and reduced.

mod clients;
mod convergence;
mod coverage;
mod faults;
mod heal;
mod locks;
mod members;
mod retire;
mod settings;
mod verdict;
mod wipes;

pub use coverage::Coverage;
pub use verdict::{Assumptions, assumptions};

use netsplit_check::History;
use netsplit_protocols::raft::node::{Breaks, FollowerReads, Raft, RaftConfig, ReadPath};
use netsplit_session::lesson::{
    Claim, ClaimedOutcome, Fact, Literal, Predicate, Quantifier, SCENARIO_FORMAT, Scenario, System,
};
use netsplit_session::session::{RunReport, run_scenario};
use netsplit_sim::base::{ClientId, SimDuration, SimTime};
use netsplit_sim::protocol::{Operation, Update, Value};
use netsplit_sim::sim::{Command, Limits, NetworkConfig, WorldConfig};

use self::faults::FaultTargets;
use self::heal::heal;
use self::members::MembershipPlan;
use crate::draws::{DrawTopic, Draws};
use crate::{ConfigTemplate, FaultClass, Fuzzable, ReplicaCoverage, Trial};

impl Fuzzable for RaftConfig {
    const SIMPLIFICATIONS: &'static [fn(&mut Self)] = &[
        |raft| raft.snapshot_after = Self::default().snapshot_after,
        |raft| raft.max_entries_per_append = Self::default().max_entries_per_append,
        |raft| raft.follower_reads = FollowerReads::Refuse,
        |raft| raft.reads = ReadPath::Log,
        |raft| raft.lease_length = None,
        |raft| raft.check_quorum = false,
        |raft| raft.leader_stickiness = false,
        |raft| raft.pre_vote = false,
        |raft| raft.noop_on_election = true,
        |raft| raft.own_disk_first = false,
    ];

    fn draw(class: FaultClass, seed: u32, template: ConfigTemplate<'_, Self>) -> Scenario {
        if locks::is_lock_swarm(&template) {
            locks::draw(class, seed, template)
        } else {
            draw_with(class, seed, template)
        }
    }

    fn time_scale(&self) -> SimDuration {
        self.election_timeout.max
    }

    fn judge(scenario: &Scenario) -> Trial {
        if has_lock_clients(scenario) { crate::locks::judge(scenario) } else { judge(scenario) }
    }

    fn assumption_bits(scenario: &Scenario) -> u32 {
        let Assumptions { disks, clocks } = assumptions(scenario);
        u32::from(disks) | u32::from(clocks) << 1 | u32::from(wipes::are_all_safe(scenario)) << 2
    }
}

/// Whether any client acquires locks, in which case the scenario tests Raft as a lock service.
fn has_lock_clients(scenario: &Scenario) -> bool {
    scenario.world.clients.iter().any(|client| client.holder.is_some())
}

/// Generates a seed's Raft test scenario with the protocol rules in `breaks` switched off, runs it and checks it for
/// failures.
#[must_use]
pub fn run_seed(class: FaultClass, seed: u32, breaks: Breaks) -> Trial {
    judge(&draw(class, seed, breaks))
}

/// Runs a Raft test scenario and checks it for failures. Progress after healing nearly always comes early, so the run
/// stops after a sixth of the time allowed for it, and is repeated in full only if there is none by then.
fn judge(scenario: &Scenario) -> Trial {
    let run = |until| run_scenario(scenario, scenario.seed, until, |_| true);
    let mut report = run(short_run_end(scenario));
    if report.claims.iter().any(|claim| !claim.holds) && report.end.time < scenario.until && report.halted.is_none() {
        report = run(scenario.until);
    }
    build_trial(scenario, &report)
}

/// When to stop a test run early: a sixth of the way through the time allowed for progress after healing, by which most
/// runs have made it.
fn short_run_end(scenario: &Scenario) -> SimTime {
    let claimed = scenario.claims.first().and_then(|claim| Some((claim.from, claim.until?)));
    claimed.map_or(scenario.until, |(from, until)| SimTime(from.0 + until.since(from).0 / 6).min(scenario.until))
}

/// Checks a finished Raft run, and collects its failures, trace hash and coverage counts.
fn build_trial(scenario: &Scenario, report: &RunReport) -> Trial {
    let mut coverage = Coverage::default();
    let world = report.cluster.downcast::<Raft>().expect("a swarm of Raft runs Raft");
    let history = History::from_trace(world.trace().iter().inspect(|record| coverage.count_record(record)));
    let failures = verdict::judge(scenario, report, &history, &mut coverage);
    Trial {
        seed: scenario.seed,
        fingerprint: report.trace_hash,
        end: report.end,
        counters: report.counters,
        counts: coverage.rows(),
        coverage,
        replicas: ReplicaCoverage::default(),
        failures,
        unasked: Vec::new(),
    }
}

/// How long after healing a new write must be acknowledged, in maximum election timeouts.
pub const PATIENCE: u64 = 30;

/// How long after all faults are healed the cluster has to acknowledge a new write.
fn recovery_time(raft: &RaftConfig) -> SimDuration {
    SimDuration(PATIENCE * raft.election_timeout.max.0)
}

/// The most events in one run. A run that exceeds this is a runaway, and is halted.
const EVENTS_MAX: u64 = 3_000_000;

/// Generates the random Raft test scenario for a fault class and seed, with the protocol rules in `breaks` switched
/// off.
#[must_use]
pub fn draw(class: FaultClass, seed: u32, breaks: Breaks) -> Scenario {
    draw_with(class, seed, ConfigTemplate::BrokenRules(&RaftConfig { break_it: breaks, ..RaftConfig::default() }))
}

/// Generates the random Raft test scenario for a fault class and seed, keeping the settings that `template` fixes.
fn draw_with(class: FaultClass, seed: u32, template: ConfigTemplate<'_, RaftConfig>) -> Scenario {
    let mut draws = Draws::new(class, seed, DrawTopic::Settings);
    let least = if class == FaultClass::Wipe { 3 } else { 1 };
    let nodes = template.node_count(settings::draw_node_count(&mut draws).max(least));
    let mut raft = settings::draw_config(&mut draws, template.config().break_it);
    settings::maybe_require_leader_for_reads(class, seed, &mut raft);
    settings::draw_own_disk_first(class, seed, &mut raft);
    let raft = template.resolve(raft);
    let (link, disk) = (settings::draw_link(&mut draws, &raft), crate::draws::draw_disk(&mut draws));
    let start = draws.time(SimTime::ZERO, SimTime::from_millis(800));
    let heal_at = SimTime(start.0 + draws.range(1_500_000, 5_000_000));
    let mut clients = clients::draw_clients(&mut Draws::new(class, seed, DrawTopic::Clients), nodes, &raft, heal_at);
    let members = MembershipPlan::draw(&mut Draws::new(class, seed, DrawTopic::Members), class, nodes, start, heal_at);
    let with_workloads = clients.len() as u8;
    clients.push(clients::probe_client());
    let target = FaultTargets {
        members: &members,
        raft: &raft,
        link: &link,
        sync: disk.sync,
        clients: with_workloads,
        start,
        heal_at,
    };
    let mut profile = Draws::new(class, seed, DrawTopic::FaultProfile);
    let faults = faults::draw_faults(class, &mut profile, &mut Draws::new(class, seed, DrawTopic::Faults), &target);
    let fault_commands: Vec<&Command> = faults.iter().map(|(_, command)| command).collect();
    let healed = heal(&members, with_workloads + 1, (&link, disk.sync), &fault_commands);
    let probe = ClientId(with_workloads);
    let repeated = if profile.percent(60) { repeat_orders(&members, &raft, heal_at) } else { Vec::new() };
    let mut schedule = faults;
    schedule.extend(members.commands);
    schedule.extend(healed.into_iter().map(|command| (heal_at, command)));
    schedule.push((heal_at, probe_write(probe)));
    schedule.extend(repeated);
    netsplit_sim::base::sort_by_key(&mut schedule, |(time, _)| *time);
    let world = WorldConfig {
        nodes,
        network: NetworkConfig { between_nodes: link.clone(), to_clients: link, rules: Vec::new() },
        disk,
        clients,
        schedule,
        limits: Limits { events: EVENTS_MAX, ..Limits::default() },
        ..WorldConfig::default()
    };
    let mut scenario = build_scenario(class, seed, raft, world, (heal_at, probe));
    retire::shut_down_removed_nodes(&mut scenario, members.retirements);
    if class == FaultClass::Wipe {
        wipes::downgrade_unsafe_wipes(&mut scenario);
    }
    scenario
}

/// The command that makes `client` write the key `probe`, to test that the cluster makes progress after healing.
fn probe_write(client: ClientId) -> Command {
    let operation = Operation { key: "probe".into(), update: Update::Write(Value::Int(1)) };
    Command::Invoke { client, operation, contact: None }
}

/// Commands that repeat the operator's last membership change for each node after healing, in case it was rejected
/// before.
fn repeat_orders(members: &MembershipPlan, raft: &RaftConfig, heal_at: SimTime) -> Vec<(SimTime, Command)> {
    let gap = raft.election_timeout.max.0;
    let mut all = Vec::new();
    for (n, &order) in members.last_orders.iter().enumerate() {
        for time in 1..=2 {
            let at = SimTime(heal_at.0 + time * gap + n as u64 * gap / 4);
            all.push((at, Command::Order { node: None, order }));
        }
    }
    all
}

/// Assembles a test scenario from its drawn parts. If `class` demands progress, it asserts that the `probe` client's
/// write succeeds in time after `heal_at`.
fn build_scenario(
    class: FaultClass,
    seed: u32,
    raft: RaftConfig,
    world: WorldConfig,
    (heal_at, probe): (SimTime, ClientId),
) -> Scenario {
    let end = heal_at + recovery_time(&raft);
    let progress = Claim {
        name: format!(
            "after all faults are healed, a new write is acknowledged within {PATIENCE} maximum election timeouts"
        ),
        quantifier: Quantifier::Sometimes,
        predicate: Predicate::All(vec![Literal {
            holds: true,
            fact: Fact::LastOutcome { client: probe, is: ClaimedOutcome::Ok },
        }]),
        from: heal_at,
        until: Some(end),
    };
    Scenario {
        format: SCENARIO_FORMAT,
        id: format!("swarm-{class}-{seed}"),
        title: format!("Swarm, class {class}, seed {seed}"),
        summary: "Drawn at random to find what breaks.".to_owned(),
        seed,
        until: end,
        system: System::from(raft),
        world,
        faults: None,
        claims: if class.demands_progress() { vec![progress] } else { Vec::new() },
        stores: None,
        counter: None,
        extras: Vec::new(),
        load: None,
        story: Default::default(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn generated_scenarios_are_valid_and_deterministic() {
        for class in FaultClass::ALL {
            for seed in 0..200 {
                let scenario = draw(class, seed, Breaks::NONE);
                assert_eq!(scenario.problems(), [], "{class} {seed}");
                assert_eq!(scenario, draw(class, seed, Breaks::NONE));
            }
        }
    }
}
