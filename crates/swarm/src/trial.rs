//! The trial of one seed: its scenario is drawn, run, monitored and judged, whatever its family is.

use netsplit_protocols::families;
use netsplit_session::lesson::{Configures, Scenario, System};
use netsplit_sim::base::{Moment, SimDuration, TimeSpan};
use netsplit_sim::protocol::settings::{Number, Unit, Value};
use netsplit_sim::sim::Counters;

use super::class::Class;
use super::verdict::Failure;
use crate::{Coverage, ReplicaCoverage};

/// The result of one seed.
#[derive(Clone, Debug)]
pub struct Trial {
    pub seed: u32,
    /// The hash of the trace. It does not depend on where, when and beside what else the seed is run.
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
    /// What could not be asked of the run, and why.
    pub unasked: Vec<String>,
}

/// What a family provides for swarms.
pub(crate) trait Swarmed: Configures {
    /// Steps that simplify its settings, one at a time.
    const PLAINER: &'static [fn(&mut Self)];

    /// Draws the scenario of a class and a seed.
    fn draw(class: Class, seed: u32, like: Like<'_, Self>) -> Scenario;

    /// The time to which all others are in proportion.
    fn pace(&self) -> SimDuration;

    /// Runs a scenario with its own seed and judges it.
    fn judge(scenario: &Scenario) -> Trial;

    /// The assumptions that a scenario keeps, as a bit set. With fewer of them, anything may fail.
    fn granted(scenario: &Scenario) -> u32;

    /// Gives the orders that the run needs from an operator once all is mended, in place of any others.
    fn attend(_: &mut Scenario) {}
}

/// What the settings of a seed are like.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Like<'a, C> {
    /// Drawn, but the rules that are switched off here are switched off.
    Rules(&'a C),
    /// These, as of a known database. Only its times are drawn: hours would be too long for a seed, and all of them stay in proportion.
    All(&'a C),
}

impl<C: Swarmed> Like<'_, C> {
    /// The settings whose rules are switched off.
    pub(crate) fn rules(&self) -> &C {
        let (Self::Rules(rules) | Self::All(rules)) = self;
        rules
    }

    /// The number of nodes of a seed that has drawn one: at least as many as the settings need.
    pub(crate) fn nodes(&self, drawn: u8) -> u8 {
        match self {
            Self::Rules(_) => drawn,
            Self::All(known) => (drawn..9).find(|nodes| known.problems(*nodes).is_empty()).unwrap_or(9),
        }
    }

    /// The settings of a seed that has drawn these.
    pub(crate) fn settings(&self, drawn: C) -> C {
        let Self::All(known) = *self else { return drawn };
        let (from, to) = (known.pace().0.max(1), drawn.pace().0);
        let scaled = |length: u64, of: &Number| {
            ((u128::from(length) * u128::from(to) / u128::from(from)) as u64).clamp(of.min, of.max)
        };
        let mut it = known.clone();
        for setting in C::SECTIONS.iter().flat_map(|section| section.settings) {
            match &setting.value {
                Value::Number(number, field) if matches!(number.unit, Unit::Milliseconds | Unit::Seconds) => {
                    if let Some(length) = (field.get)(known) {
                        (field.set)(&mut it, Some(scaled(length, number)));
                    }
                }
                Value::Span(number, field) => {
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

macro_rules! swarms {
    ($($Family:ident $name:literal $module:ident $Config:ident;)+) => {
        /// Draws the scenario of a class and a seed. The rules that are switched off in `system` are switched off in
        /// it.
        #[must_use]
        pub fn draw_for(system: &System, class: Class, seed: u32) -> Scenario {
            match system {
                $(System::$Family(rules) => Swarmed::draw(class, seed, Like::Rules(rules)),)+
            }
        }

        /// Draws the scenario of a class and a seed with the settings of a known database, whose times are in proportion to those that
        /// the seed draws.
        #[must_use]
        pub fn draw_like(known: &System, class: Class, seed: u32) -> Scenario {
            match known {
                $(System::$Family(known) => Swarmed::draw(class, seed, Like::All(known)),)+
            }
        }

        /// Runs a scenario with its own seed and judges it.
        #[must_use]
        pub fn try_scenario(scenario: &Scenario) -> Trial {
            match &scenario.system {
                $(System::$Family(_) => netsplit_protocols::$module::node::$Config::judge(scenario),)+
            }
        }

        pub(super) fn granted(scenario: &Scenario) -> u32 {
            match &scenario.system {
                $(System::$Family(_) => netsplit_protocols::$module::node::$Config::granted(scenario),)+
            }
        }

        pub(super) fn attend(scenario: &mut Scenario) {
            match &scenario.system {
                $(System::$Family(_) => netsplit_protocols::$module::node::$Config::attend(scenario),)+
            }
        }

        /// Applies one step that simplifies the settings. Returns false if there are no more steps.
        pub(super) fn make_plainer(system: &mut System, at: usize) -> bool {
            match system {
                $(System::$Family(config) => {
                    let step = netsplit_protocols::$module::node::$Config::PLAINER.get(at);
                    step.map(|step| step(config)).is_some()
                })+
            }
        }
    };
}

families!(swarms);

/// A number whose sum over many trials identifies them all, whatever their order and however they are distributed: the
/// sums of the shards add up to the sum of all.
#[must_use]
pub fn fingerprint_of(class: Class, trial: &Trial) -> u64 {
    let class = class as u64;
    let mixed = (u64::from(trial.seed) | class << 32).wrapping_mul(0x9E37_79B9_7F4A_7C15);
    (mixed ^ trial.fingerprint).wrapping_mul(0xBF58_476D_1CE4_E5B9)
}
