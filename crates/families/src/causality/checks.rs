//! Checks the clocks against the event graph, which is read from the trace and knows nothing of timestamps.

use netsplit_check::{InvariantInfo, MonitorReport};
use netsplit_session::lesson::{Configures, FamilyNode, MeasureQuestion, Scenario};
use netsplit_sim::base::NodeId;
use netsplit_sim::protocol::{EventId, EventName};
use netsplit_sim::sim::{Schedule, World};
use netsplit_view::space_time::cut::Crossings;
use netsplit_view::space_time::{History, Step};

use super::node::{Clock, Happening, Note};
use super::settings::{ClockConfig, Kind};
use super::view::{events_and_arrows, show};

const CLOCK_CONDITION: InvariantInfo = InvariantInfo {
    id: "LC1",
    name: "clock condition",
    meaning: "If one event happened before another, it has the lower timestamp.",
    assumes: "No disk lies or is erased.",
};

const STRONG_CLOCK_CONDITION: InvariantInfo = InvariantInfo {
    id: "LC2",
    name: "strong clock condition",
    meaning: "If one event has a lower vector timestamp than another, it happened before it.",
    assumes: "No disk lies or is erased.",
};

/// Whether no entry of `a` is larger than that of `b`, and they differ.
pub(super) fn is_lower(a: &[u32], b: &[u32]) -> bool {
    a != b && a.iter().zip(b).all(|(a, b)| a <= b)
}

pub(super) fn timestamp(step: &Step<Note>) -> &[u32] {
    step.notes.first().map_or(&[], |note| &note.timestamp)
}

pub(super) fn id_of(history: &History<Clock>, step: &Step<Note>) -> Option<EventId> {
    Some(match step.notes.first()?.what {
        Happening::Local { number } | Happening::Sends { number, .. } => EventId::Drawn(number),
        Happening::Receives { .. } => EventId::Arrival(history.transits[step.received?].id),
    })
}

/// The name of an event, if it has one.
pub(super) fn name_of(world: &World<Clock>, history: &History<Clock>, step: &Step<Note>) -> Option<EventName> {
    world.drawn()?.name(id_of(history, step)?)
}

/// Whether the cut that is drawn is consistent, if there is one.
pub(super) fn is_cut_consistent(world: &World<Clock>) -> Option<bool> {
    let cut = world.drawn().map(Schedule::cut).filter(|cut| !cut.is_empty())?;
    Some(Crossings::of(&events_and_arrows(world).1, cut).orphans.is_empty())
}

/// How many consistent cuts the run has, including the empty and the whole one.
fn consistent_cuts(history: &History<Clock>, nodes: usize) -> u64 {
    // A cut has a prefix of each line. It is consistent if it has the send of each receipt that it has.
    let lines: Vec<Vec<usize>> = (0..nodes)
        .map(|slot| history.lasting_steps().filter(|(_, step)| step.node.slot() == slot).map(|(at, _)| at).collect())
        .collect();
    let cuts: usize = lines.iter().map(|line| line.len() + 1).product();
    let is_consistent = |cut: &usize| {
        let (mut rest, mut inside) = (*cut, Vec::<usize>::new());
        for line in &lines {
            inside.extend(&line[..rest % (line.len() + 1)]);
            rest /= line.len() + 1;
        }
        let sender = |step: &usize| Some(history.transits[history.steps[*step].received?].sender);
        inside.iter().filter_map(sender).all(|sender| inside.contains(&sender))
    };
    (0..cuts).filter(is_consistent).count() as u64
}

/// The timestamp that the measure `reading` has read as digits.
fn clock_reading(scenario: &Scenario, value: u64) -> Option<String> {
    if ClockConfig::of(&scenario.system)?.clock != Kind::Vector {
        return Some(value.to_string());
    }
    let width = usize::from(scenario.world.nodes);
    let entries: Vec<u32> = format!("{value:0width$}").chars().filter_map(|digit| digit.to_digit(10)).collect();
    (entries.len() == width).then(|| show(&entries))
}

/// The vectors that differ from a reading by one in one entry. Their order depends on the reading, so that the right answer
/// isn't always the highest or the middle one.
fn miscounted(scenario: &Scenario, value: u64) -> Vec<u64> {
    if ClockConfig::of(&scenario.system).is_none_or(|config| config.clock != Kind::Vector) {
        return Vec::new();
    }
    let changed = |place: u64| {
        let entry = value / place % 10;
        [(entry < 9).then(|| value + place), (entry > 0).then(|| value - place)]
    };
    let places = (0..u32::from(scenario.world.nodes)).map(|at| 10_u64.pow(at));
    let mut all: Vec<u64> = places.flat_map(changed).flatten().collect();
    netsplit_sim::base::sort(&mut all);
    let turn = value as usize % 7 % all.len().max(1);
    all.rotate_left(turn);
    all
}

impl FamilyNode for Clock {
    const INVARIANTS: &'static [InvariantInfo] = &[CLOCK_CONDITION, STRONG_CLOCK_CONDITION];
    const MEASURES: &'static [(&'static str, &'static str)] = &[
        ("events", "How many events there have been, at a node or in all."),
        ("timestamp", "A node's clock. A vector with entries below 10 is read as digits, so [2,3,1] is 231."),
        ("reading", "The same as `timestamp`, but it has no value once an entry of the vector is 10 or more."),
        ("timestamp_of_e", "The timestamp of the event named e, read in the same way."),
        ("timestamp_of_f", "The same for the one named f."),
        ("f_is_higher", "1 if f has a higher timestamp than e, and otherwise 0."),
        ("after_e", "How many events the one named e happened before, at a node or in all."),
        ("after_f", "The same for the one named f."),
        ("e_before_f", "1 if the event named e happened before the one named f, and otherwise 0."),
        ("f_before_e", "The same the other way round."),
        (
            "consistent_cuts",
            "At any node: how many consistent cuts the run has, including the empty and the whole one.",
        ),
        ("cut_is_consistent", "1 if the cut that `cut_line` draws is consistent, and otherwise 0."),
    ];
    const QUESTIONS: &'static [MeasureQuestion] = &[MeasureQuestion {
        measure: "reading",
        text: "What does {node}’s clock read after this step?",
        answer: clock_reading,
        mistakes: miscounted,
    }];

    /// How many steps it has checked.
    type Monitor = usize;

    fn check(checked: &mut usize, world: &World<Self>, report: &mut MonitorReport<'_>) {
        let history = world.folded::<History<Self>>();
        for (b, later) in history.lasting_steps().filter(|(at, _)| at >= checked) {
            for (a, earlier) in history.lasting_steps().take_while(|(at, _)| *at < b) {
                let (is_cause, x, y) = (history.happened_before(a, b), timestamp(earlier), timestamp(later));
                let describe = |relation: &str| {
                    format!("{} at {} {relation} {} at {}", show(x), earlier.node, show(y), later.node)
                };
                report.require(!is_cause || is_lower(x, y), CLOCK_CONDITION, || describe("happened before"));
                let seems_ordered = world.protocol().clock == Kind::Vector && (is_lower(x, y) || is_lower(y, x));
                report.require(is_cause || !seems_ordered, STRONG_CLOCK_CONDITION, || describe("is concurrent with"));
            }
        }
        *checked = history.steps.len();
    }

    fn measure(world: &World<Self>, name: &str, node: Option<NodeId>) -> Option<u64> {
        let history = world.folded::<History<Self>>();
        let own = || history.lasting_steps().filter(|(_, step)| node.is_none_or(|node| step.node == node));
        let named = |letter: char| {
            let name = Some(EventName::letter(letter as u8));
            history.lasting_steps().find(|(_, step)| name_of(world, &history, step) == name).map(|(at, _)| at)
        };
        let after = |letter| {
            named(letter).map_or(0, |cause| own().filter(|(at, _)| history.happened_before(cause, *at)).count())
        };
        let is_before = |a, b| named(a).zip(named(b)).is_some_and(|(a, b)| history.happened_before(a, b));
        let digits = |entries: &[u32]| entries.iter().fold(0, |sum, entry| sum * 10 + u64::from(*entry));
        Some(match name {
            "events" => own().count() as u64,
            "timestamp" => digits(&world.node(node?)?.process()?.time),
            "reading" => {
                let time = &world.node(node?)?.process()?.time;
                (time.len() == 1 || time.iter().all(|entry| *entry < 10)).then(|| digits(time))?
            }
            "timestamp_of_e" => digits(timestamp(&history.steps[named('e')?])),
            "timestamp_of_f" => digits(timestamp(&history.steps[named('f')?])),
            "f_is_higher" => {
                is_lower(timestamp(&history.steps[named('e')?]), timestamp(&history.steps[named('f')?])).into()
            }
            "after_e" => after('e') as u64,
            "after_f" => after('f') as u64,
            "e_before_f" => is_before('e', 'f').into(),
            "f_before_e" => is_before('f', 'e').into(),
            "cut_is_consistent" => is_cut_consistent(world)?.into(),
            // Reports ask for every measure of the whole cluster, and this one takes exponential time.
            "consistent_cuts" => node.map(|_| consistent_cuts(&history, world.initial_members().len()))?,
            _ => return None,
        })
    }
}

#[cfg(feature = "files")]
mod swarm {
    use netsplit_check::Consistency;
    use netsplit_session::lesson::Scenario;
    use netsplit_sim::protocol::Act;
    use netsplit_swarm::{Draws, Plan, Swarmed};

    use super::super::settings::{ClockConfig, Kind};
    use crate::drawn::random::{draw_crashes, draw_diagram, other_node};

    impl Swarmed for ClockConfig {
        fn promises(&self, _: &Scenario) -> &'static [Consistency] {
            &[]
        }

        fn draw_settings(&mut self, draws: &mut Draws) {
            self.clock = draws.pick(&[Kind::Lamport, Kind::Vector, Kind::Vector]);
        }

        fn adjust(&self, plan: &mut Plan, draws: &mut Draws) {
            let count = draws.range(2, 24);
            draw_diagram(plan, draws, count, |draws, node, nodes| match draws.percent(75) {
                true => Act::Send { to: other_node(draws, node, nodes), amount: 1 },
                false => Act::Local,
            });
            draw_crashes(plan, draws);
        }
    }
}
