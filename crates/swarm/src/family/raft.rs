//! Random testing of Raft: a class and a seed determine a whole scenario, with every fault as a scheduled command. So it can be
//! shown, saved, replayed by `netsplit run`, and reduced.

mod clients;
mod coverage;
mod faults;
mod heal;
mod locks;
mod members;
mod retire;
mod settings;
mod together;
mod verdict;
mod wipes;

pub use coverage::Coverage;
pub use verdict::{Assumptions, assumptions};

use netsplit_check::History;
use netsplit_protocols::raft::node::{Breaks, FollowerReads, RaftConfig, ReadPath};
use netsplit_session::lesson::{
    Claim, Fact, Literal, OutcomeWord, Predicate, Quantifier, SCENARIO_FORMAT, Scenario, System,
};
use netsplit_session::session::{RunReport, run_scenario};
use netsplit_sim::base::{ClientId, SimDuration, SimTime};
use netsplit_sim::protocol::{Operation, Update, Value};
use netsplit_sim::sim::{Command, Limits, NetworkConfig, WorldConfig};

use self::faults::Target;
use self::heal::heal;
use self::members::Members;
use crate::draws::{Draws, Topic};
use crate::{Class, Like, ReplicaCoverage, Swarmed, Trial};

impl Swarmed for RaftConfig {
    const PLAINER: &'static [fn(&mut Self)] = &[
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

    fn draw(class: Class, seed: u32, like: Like<'_, Self>) -> Scenario {
        if locks::are_wanted(&like) { locks::draw(class, seed, like) } else { draw_with(class, seed, like) }
    }

    fn pace(&self) -> SimDuration {
        self.election_timeout.max
    }

    fn judge(scenario: &Scenario) -> Trial {
        if has_holders(scenario) { crate::locks::judge(scenario) } else { judge(scenario) }
    }

    fn granted(scenario: &Scenario) -> u32 {
        let Assumptions { disks, clocks } = assumptions(scenario);
        u32::from(disks) | u32::from(clocks) << 1 | u32::from(wipes::are_bearable(scenario)) << 2
    }
}

fn has_holders(scenario: &Scenario) -> bool {
    scenario.world.clients.iter().any(|client| client.holder.is_some())
}

/// Draws the scenario of a seed, runs it and judges the run.
#[must_use]
pub fn run_seed(class: Class, seed: u32, breaks: Breaks) -> Trial {
    judge(&draw(class, seed, breaks))
}

/// Runs and judges a scenario. Progress nearly always comes early, so the run stops after a sixth of the time allowed for it, and
/// is repeated in full only if a claim does not hold by then.
fn judge(scenario: &Scenario) -> Trial {
    let run = |until| run_scenario(scenario, scenario.seed, until, |_| true);
    let mut report = run(soon_enough(scenario));
    if report.claims.iter().any(|claim| !claim.holds) && report.end.time < scenario.until && report.halted.is_none() {
        report = run(scenario.until);
    }
    sum_up(scenario, &report)
}

/// The end of the shortened run, by which most runs satisfy their claim.
fn soon_enough(scenario: &Scenario) -> SimTime {
    let claimed = scenario.claims.first().and_then(|claim| Some((claim.from, claim.until?)));
    claimed.map_or(scenario.until, |(from, until)| SimTime(from.0 + until.since(from).0 / 6).min(scenario.until))
}

fn sum_up(scenario: &Scenario, report: &RunReport) -> Trial {
    let mut coverage = Coverage::default();
    let world = report.cluster.as_raft().expect("a swarm of Raft runs Raft");
    let history = History::of(world.trace().iter().inspect(|record| coverage.see(record)));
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

fn patience(raft: &RaftConfig) -> SimDuration {
    SimDuration(PATIENCE * raft.election_timeout.max.0)
}

/// The most events in one run. A run that exceeds this is a runaway, and is halted.
const EVENTS_MAX: u64 = 3_000_000;

/// The scenario of a class and a seed, with some rules of the protocol switched off.
#[must_use]
pub fn draw(class: Class, seed: u32, breaks: Breaks) -> Scenario {
    draw_with(class, seed, Like::Rules(&RaftConfig { break_it: breaks, ..RaftConfig::default() }))
}

fn draw_with(class: Class, seed: u32, like: Like<'_, RaftConfig>) -> Scenario {
    let mut draws = Draws::new(class, seed, Topic::Settings);
    let least = if class == Class::Wipe { 3 } else { 1 };
    let nodes = like.nodes(settings::nodes(&mut draws).max(least));
    let mut raft = settings::raft(&mut draws, like.rules().break_it);
    settings::follower_reads(class, seed, &mut raft);
    settings::own_disk(class, seed, &mut raft);
    let raft = like.settings(raft);
    let (link, disk) = (settings::link(&mut draws, &raft), crate::draws::disk(&mut draws));
    let start = draws.time(SimTime::ZERO, SimTime::from_millis(800));
    let heal_at = SimTime(start.0 + draws.range(1_500_000, 5_000_000));
    let mut clients = clients::clients(&mut Draws::new(class, seed, Topic::Clients), nodes, &raft, heal_at);
    let members = Members::draw(&mut Draws::new(class, seed, Topic::Members), class, nodes, start, heal_at);
    let with_workloads = clients.len() as u8;
    clients.push(clients::probe());
    let target = Target {
        members: &members,
        raft: &raft,
        link: &link,
        sync: disk.sync,
        clients: with_workloads,
        start,
        heal_at,
    };
    let mut mood = Draws::new(class, seed, Topic::Mood);
    let faults = faults::faults(class, &mut mood, &mut Draws::new(class, seed, Topic::Faults), &target);
    let struck: Vec<&Command> = faults.iter().map(|(_, command)| command).collect();
    let healed = heal(&members, with_workloads + 1, (&link, disk.sync), &struck);
    let probe = ClientId(with_workloads);
    let again = if mood.percent(60) { orders_again(&members, &raft, heal_at) } else { Vec::new() };
    let mut schedule = faults;
    schedule.extend(members.commands);
    schedule.extend(healed.into_iter().map(|command| (heal_at, command)));
    schedule.push((heal_at, ask(probe)));
    schedule.extend(again);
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
    let mut scenario = assemble(class, seed, raft, world, (heal_at, probe));
    retire::shut_down_who_left(&mut scenario, members.retirements);
    if class == Class::Wipe {
        wipes::spare_what_is_needed(&mut scenario);
    }
    scenario
}

fn ask(client: ClientId) -> Command {
    let operation = Operation { key: "probe".into(), update: Update::Write(Value::Int(1)) };
    Command::Invoke { client, operation, contact: None }
}

/// The operator repeats the last order about each server after healing, in case it was refused before.
fn orders_again(members: &Members, raft: &RaftConfig, heal_at: SimTime) -> Vec<(SimTime, Command)> {
    let gap = raft.election_timeout.max.0;
    let mut all = Vec::new();
    for (n, &order) in members.unfinished.iter().enumerate() {
        for time in 1..=2 {
            let at = SimTime(heal_at.0 + time * gap + n as u64 * gap / 4);
            all.push((at, Command::Order { node: None, order }));
        }
    }
    all
}

fn assemble(
    class: Class,
    seed: u32,
    raft: RaftConfig,
    world: WorldConfig,
    (heal_at, probe): (SimTime, ClientId),
) -> Scenario {
    let end = heal_at + patience(&raft);
    let progress = Claim {
        name: format!("once all is mended, a new write is acknowledged within {PATIENCE} maximum election timeouts"),
        quantifier: Quantifier::Sometimes,
        predicate: Predicate::All(vec![Literal {
            holds: true,
            fact: Fact::LastOutcome { client: probe, is: OutcomeWord::Ok },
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
        system: System::Raft(raft),
        world,
        faults: None,
        claims: if class.demands_progress() { vec![progress] } else { Vec::new() },
        stores: None,
        story: Default::default(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_drawn_can_run_and_is_drawn_alike_again() {
        for class in Class::ALL {
            for seed in 0..200 {
                let scenario = draw(class, seed, Breaks::NONE);
                assert_eq!(scenario.problems(), [], "{class} {seed}");
                assert_eq!(scenario, draw(class, seed, Breaks::NONE));
            }
        }
    }
}
