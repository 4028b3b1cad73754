//! The trial of one seed: its scenario is drawn, run, monitored and judged, whatever its family is.

use netsplit_protocols::families;
use netsplit_session::lesson::{Configures, Scenario, System};
use netsplit_sim::base::{Moment, SimDuration, TimeSpan};
use netsplit_sim::protocol::settings::{NumberLimits, SettingType, Unit};
use netsplit_sim::sim::Counters;

use super::class::FaultClass;
use super::verdict::Failure;
use crate::{Coverage, ReplicaCoverage, Swarmed};

/// The result of one randomly generated test run: its failures, trace hash and coverage counts.
#[derive(Clone, Debug)]
pub struct Trial {
    pub seed: u32,
    /// The hash of the trace. It does not depend on where or when the seed is run, or on what runs alongside it.
    pub fingerprint: u64,
    /// When the run ended.
    pub end: Moment,
    pub counters: Counters,
    /// What the run covered, if it was a run of Raft.
    pub coverage: Coverage,
    /// What the run covered, if it was a run of leaderless replicas.
    pub replicas: ReplicaCoverage,
    /// What the run covered in any family, as named counts.
    pub counts: Vec<(&'static str, u64)>,
    /// What went wrong, the worst first.
    pub failures: Vec<Failure>,
    /// The checks that were skipped for this run, each with its reason.
    pub unasked: Vec<String>,
}

/// What a protocol's configuration type provides for randomized (swarm) testing: generating, checking and simplifying
/// scenarios.
pub(crate) trait Fuzzable: Configures {
    /// Functions that each simplify one setting, tried in turn to shrink a failing scenario.
    const SIMPLIFICATIONS: &'static [fn(&mut Self)];

    /// Generates the random test scenario for a fault class and seed, keeping the settings that `like` fixes.
    fn draw(class: FaultClass, seed: u32, like: ConfigTemplate<'_, Self>) -> Scenario;

    /// The characteristic duration of these settings, in proportion to which all other durations are scaled.
    fn time_scale(&self) -> SimDuration;

    /// Runs a test scenario with its own seed and checks it for failures.
    fn judge(scenario: &Scenario) -> Trial;

    /// The safety assumptions that a scenario meets, as a bit set. With fewer of them, anything may fail.
    fn assumption_bits(scenario: &Scenario) -> u32;

    /// Schedules the operator orders that the run needs after healing, in place of any others.
    fn schedule_operator_orders(_: &mut Scenario) {}
}

/// How much of a given configuration a random test scenario keeps: only its switched-off protocol rules, or all
/// settings.
#[derive(Clone, Copy, Debug)]
pub(crate) enum ConfigTemplate<'a, C> {
    /// Only its switched-off rules. Everything else is drawn.
    BrokenRules(&'a C),
    /// All its settings, as for a known database. Only the time scale is drawn, since hours would be too long for a
    /// seed; all durations stay in proportion.
    AllSettings(&'a C),
}

impl<C: Fuzzable> ConfigTemplate<'_, C> {
    /// The given configuration, whose switched-off rules apply in either case.
    pub(crate) fn config(&self) -> &C {
        let (Self::BrokenRules(rules) | Self::AllSettings(rules)) = self;
        rules
    }

    /// The number of nodes to use: the drawn number, raised to as many as the given settings need.
    pub(crate) fn node_count(&self, drawn: u8) -> u8 {
        match self {
            Self::BrokenRules(_) => drawn,
            Self::AllSettings(known) => (drawn..9).find(|nodes| known.problems(*nodes).is_empty()).unwrap_or(9),
        }
    }

    /// The settings to use: the drawn ones, or the given ones rescaled to the drawn time scale.
    pub(crate) fn resolve(&self, drawn: C) -> C {
        let Self::AllSettings(known) = *self else { return drawn };
        let (from, to) = (known.time_scale().0.max(1), drawn.time_scale().0);
        let scaled = |length: u64, of: &NumberLimits| {
            ((u128::from(length) * u128::from(to) / u128::from(from)) as u64).clamp(of.min, of.max)
        };
        let mut it = known.clone();
        for setting in C::SECTIONS.iter().flat_map(|section| section.settings) {
            match &setting.value {
                SettingType::Number(number, field) if matches!(number.unit, Unit::Milliseconds | Unit::Seconds) => {
                    if let Some(length) = (field.get)(known) {
                        (field.set)(&mut it, Some(scaled(length, number)));
                    }
                }
                SettingType::Span(number, field) => {
                    let TimeSpan { min, max } = (field.get)(known);
                    let span = [min, max].map(|length| SimDuration(scaled(length.0, number)));
                    (field.set)(&mut it, TimeSpan { min: span[0], max: span[1] });
                }
                _ => {}
            }
        }
        it
    }
}

/// How a family is tested, without the type of its configuration.
pub struct SwarmPart {
    /// Draws a scenario with all settings of a system, or only with its switched-off rules.
    draw: fn(&System, bool, FaultClass, u32) -> Scenario,
    judge: fn(&Scenario) -> Trial,
    assumption_bits: fn(&Scenario) -> u32,
    schedule_operator_orders: fn(&mut Scenario),
    simplify: fn(&mut System, usize) -> bool,
}

impl SwarmPart {
    /// The part of a family from the registry, whose configuration is `C`.
    #[must_use]
    pub const fn of<C: Swarmed>() -> Self {
        Self::of_fuzzable::<C>()
    }

    const fn of_fuzzable<C: Fuzzable>() -> Self {
        Self {
            draw: |system, keeps_settings, class, seed| {
                let config = &C::of(system).expect("the part belongs to this system");
                let like = if keeps_settings {
                    ConfigTemplate::AllSettings(config)
                } else {
                    ConfigTemplate::BrokenRules(config)
                };
                <C as Fuzzable>::draw(class, seed, like)
            },
            judge: C::judge,
            assumption_bits: C::assumption_bits,
            schedule_operator_orders: C::schedule_operator_orders,
            simplify: |system, at| {
                let Some((mut config, step)) = C::of(system).zip(C::SIMPLIFICATIONS.get(at)) else { return false };
                step(&mut config);
                *system = config.into();
                true
            },
        }
    }
}

macro_rules! define_part_of {
    ($($Family:ident $name:literal $module:ident $Config:ident;)+) => {
        fn part_of(system: &System) -> &'static SwarmPart {
            match system {
                $(System::$Family(_) => &const { SwarmPart::of_fuzzable::<netsplit_protocols::$module::node::$Config>() },)+
                System::Other(config) => config.family().expect("its family is installed").part(),
            }
        }
    };
}

families!(define_part_of);

/// Draws the scenario of a class and a seed. The rules that are switched off in `system` are switched off in it.
#[must_use]
pub fn draw_for(system: &System, class: FaultClass, seed: u32) -> Scenario {
    (part_of(system).draw)(system, false, class, seed)
}

/// Draws the scenario of a class and a seed with the settings of a known database, rescaled to the time scale that the seed
/// draws.
#[must_use]
pub fn draw_like(known: &System, class: FaultClass, seed: u32) -> Scenario {
    (part_of(known).draw)(known, true, class, seed)
}

/// Runs a scenario with its own seed and judges it.
#[must_use]
pub fn try_scenario(scenario: &Scenario) -> Trial {
    (part_of(&scenario.system).judge)(scenario)
}

/// The safety assumptions that a scenario meets, as its family's bit set.
pub(super) fn assumption_bits(scenario: &Scenario) -> u32 {
    (part_of(&scenario.system).assumption_bits)(scenario)
}

/// Schedules the operator commands that a scenario needs after healing, such as manual failovers, in place of any others.
pub(super) fn schedule_operator_orders(scenario: &mut Scenario) {
    (part_of(&scenario.system).schedule_operator_orders)(scenario);
}

/// Applies one step that simplifies the settings. Returns false if there are no more steps.
pub(super) fn simplify(system: &mut System, at: usize) -> bool {
    (part_of(system).simplify)(system, at)
}

/// A hash of one test run's fault class, seed and trace. Its sum over many runs identifies them all, whatever their
/// order and however they are distributed: the sums of the shards add up to the sum of all.
#[must_use]
pub fn fingerprint_of(class: FaultClass, trial: &Trial) -> u64 {
    let class = class as u64;
    let mixed = (u64::from(trial.seed) | class << 32).wrapping_mul(0x9E37_79B9_7F4A_7C15);
    (mixed ^ trial.fingerprint).wrapping_mul(0xBF58_476D_1CE4_E5B9)
}
