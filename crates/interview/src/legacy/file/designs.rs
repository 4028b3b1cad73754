//! Builds a scenario for every design, by merging the keys of the question, the operation and the follow-up, and then
//! applying the changes of each chosen alternative.

use netsplit_format::keys::{Form, TomlItem};
use netsplit_released::lesson::{Scenario, System};
use netsplit_session::lesson::text::TextSpan;
use netsplit_sim::sim::Command;
use toml::de::{DeTable, DeValue};

use super::task::{DesignChange, RawDecision, RawFollowUp, RawTask};
use crate::legacy::file::shared::scenario;
use crate::{Decision, DesignRun, Ending, Scenarios, Task, replace_cas_with_read_then_write};

/// A decision with its index in the question and its TOML source.
#[derive(Clone, Copy)]
struct DecisionSource<'a, 's> {
    index: usize,
    decision: &'a RawDecision,
    item: &'a TomlItem<'s>,
}

/// An operation or a follow-up with its TOML source.
#[derive(Clone, Copy)]
struct TaskSource<'a, 's> {
    task: &'a RawTask,
    item: &'a TomlItem<'s>,
}

/// A filter on designs: for each listed decision, one of the listed alternatives must be chosen.
type DesignFilter = Vec<(usize, Vec<usize>)>;

/// Builds a question's decisions, its tasks (operations and follow-ups), and a scenario for every combination of
/// choices. Reports problems and returns `None` on failure.
pub(super) fn compile(
    form: &mut Form<'_, '_>,
    operations: Vec<RawTask>,
    follow_ups: Vec<RawFollowUp>,
) -> Option<(Vec<Decision>, Vec<Task>, Scenarios)> {
    let root = form.table()?;
    let listed = |list: &str, at: usize| root.get(list)?.get_ref().get(at);
    let own =
        operations.iter().enumerate().map(|(at, it)| Some(TaskSource { task: it, item: listed("operation", at)? }));
    let asked = follow_ups
        .iter()
        .enumerate()
        .map(|(at, it)| Some(TaskSource { task: &it.task, item: listed("follow_up", at)? }));
    let entries: Vec<TaskSource<'_, '_>> = own.chain(asked).collect::<Option<_>>()?;
    let (mut decisions, mut placed) = (Vec::new(), Vec::new());
    for entry in &entries {
        let mut own = Vec::new();
        for (at, it) in entry.task.decisions.iter().enumerate() {
            own.push(DecisionSource { index: decisions.len(), decision: it, item: child(entry.item, "decision", at)? });
            let alternatives = it.alternatives.iter().map(|(it, _)| it.clone()).collect();
            decisions.push(Decision { ask: it.ask.clone(), alternatives });
        }
        placed.push(own);
    }
    let (mut tasks, mut scenarios) = (Vec::new(), Scenarios::default());
    for (at, entry) in entries.iter().enumerate() {
        let follow_up = at.checked_sub(operations.len()).map(|at| &follow_ups[at]);
        let made =
            TaskBuilder::new(&entries, &placed, at, follow_up).and_then(|builder| builder.build(form, &mut scenarios));
        match made {
            Ok(task) => tasks.push(task?),
            Err(problem) => {
                form.reader()?.problem(entry.item.span(), problem);
                return None;
            }
        }
    }
    Some((decisions, tasks, scenarios))
}

/// Entry number `at` of the array `list` in a TOML table.
fn child<'a, 's>(item: &'a TomlItem<'s>, list: &str, at: usize) -> Option<&'a TomlItem<'s>> {
    item.get_ref().get(list)?.get_ref().get(at)
}

/// A copy of the unparsed `scenario` table of a TOML entry. Empty if it has none.
fn scenario_keys<'s>(item: &TomlItem<'s>) -> DeTable<'s> {
    item.get_ref().get("scenario").and_then(|it| it.get_ref().as_table()).cloned().unwrap_or_default()
}

/// Builds a task (an operation or a follow-up question) with a run for each design, that is, each combination of
/// choices.
struct TaskBuilder<'a, 's> {
    /// The operation, followed by the follow-up if the task is one.
    entries: Vec<TaskSource<'a, 's>>,
    /// For a follow-up, the index of its operation.
    follows: Option<usize>,
    /// All decisions that the task can refer to. Its runs depend only on those in `decisions`.
    known: Vec<DecisionSource<'a, 's>>,
    /// The decisions that its runs depend on: those that a follow-up keeps from its operation, and then its own.
    decisions: Vec<DecisionSource<'a, 's>>,
    /// The ids of the alternatives that select the designs that a follow-up is asked of. If empty, it is asked of all.
    only_if: &'a [String],
}

impl<'a, 's> TaskBuilder<'a, 's> {
    /// A builder for task number `at` of `all`; `placed` has each task's own decisions. Fails on a duplicate id, or if
    /// a follow-up names an unknown operation or decision.
    fn new(
        all: &[TaskSource<'a, 's>],
        placed: &[Vec<DecisionSource<'a, 's>>],
        at: usize,
        follow_up: Option<&'a RawFollowUp>,
    ) -> Result<Self, String> {
        let id = &all[at].task.id;
        if all[..at].iter().any(|other| other.task.id == *id) {
            return Err(format!("another operation or follow-up already has the id `{id}`"));
        }
        let Some(RawFollowUp { operation, only_if, kept_decisions: keeps, .. }) = follow_up else {
            let own = placed[at].clone();
            return Ok(Self {
                entries: vec![all[at]],
                follows: None,
                known: own.clone(),
                decisions: own,
                only_if: &[],
            });
        };
        let is_it =
            |entry: &TaskSource<'_, '_>| entry.task.id == *operation && entry.item.get_ref().get("operation").is_none();
        let parent = all.iter().position(is_it).ok_or_else(|| format!("no operation is called `{operation}`"))?;
        if let Some(id) =
            keeps.iter().flatten().find(|id| !placed[parent].iter().any(|placed| placed.decision.id == **id))
        {
            return Err(format!("`{operation}` has no decision `{id}`"));
        }
        let kept =
            placed[parent].iter().filter(|placed| keeps.as_ref().is_none_or(|ids| ids.contains(&placed.decision.id)));
        Ok(Self {
            entries: vec![all[parent], all[at]],
            follows: Some(parent),
            known: [&placed[parent][..], &placed[at]].concat(),
            decisions: kept.chain(&placed[at]).copied().collect(),
            only_if,
        })
    }

    /// Turns the ids of alternatives into a filter on designs, grouped by their decision in `among`. Fails on an
    /// unknown id.
    fn resolve_filter(among: &[DecisionSource<'_, '_>], names: &[String]) -> Result<DesignFilter, String> {
        let mut condition = DesignFilter::new();
        for name in names {
            let place = |placed: &DecisionSource<'_, '_>| {
                Some((placed.index, placed.decision.alternatives.iter().position(|(it, _)| it.id == *name)?))
            };
            let (decision, pick) =
                among.iter().find_map(place).ok_or_else(|| format!("no decision here has an alternative `{name}`"))?;
            match condition.iter_mut().find(|(other, _)| *other == decision) {
                Some((_, any)) => any.push(pick),
                None => condition.push((decision, vec![pick])),
            }
        }
        Ok(condition)
    }

    /// Whether a design, given as the alternative picked for each decision, satisfies the filter.
    fn matches_filter(&self, picks: &[usize], condition: &DesignFilter) -> bool {
        let chosen = || self.decisions.iter().zip(picks);
        condition
            .iter()
            .all(|(decision, any)| chosen().any(|(placed, pick)| placed.index == *decision && any.contains(pick)))
    }

    /// Builds the task. Returns `None` if a scenario has problems, which have then been reported to the reader.
    fn build(&self, form: &mut Form<'_, '_>, scenarios: &mut Scenarios) -> Result<Option<Task>, String> {
        let ids: Vec<&String> =
            self.known.iter().flat_map(|placed| &placed.decision.alternatives).map(|(it, _)| &it.id).collect();
        if let Some(at) = (0..ids.len()).find(|at| ids[..*at].contains(&ids[*at])) {
            return Err(format!("two alternatives have the id `{}`", ids[at]));
        }
        let (first, own) = (self.entries[0].task, self.entries[self.entries.len() - 1].task);
        let mut designs = vec![Vec::new()];
        for placed in &self.decisions {
            let longer = |picks: &Vec<usize>| {
                (0..placed.decision.alternatives.len()).map(|pick| [&picks[..], &[pick]].concat()).collect::<Vec<_>>()
            };
            designs = designs.iter().flat_map(longer).collect();
        }
        if designs.len() > DESIGNS_MAX {
            return Err(format!("its decisions make {} designs, but the limit is {DESIGNS_MAX}", designs.len()));
        }
        let mut ends = Vec::new();
        for (with, end) in &own.endings {
            let condition = Self::resolve_filter(&self.decisions, with)?;
            ends.push(Ending {
                runs: (0..designs.len()).filter(|at| self.matches_filter(&designs[*at], &condition)).collect(),
                ..end.clone()
            });
        }
        let counting = own.counting.clone().or_else(|| first.counting.clone()).unwrap_or_default();
        let (mut runs, mut classes) = (Vec::new(), Vec::new());
        for picks in designs {
            let Some((scenario, change, notes)) = self.build_scenario(form, &picks)? else { return Ok(None) };
            classes.push(scenario.system.class(scenario.world.nodes));
            runs.push(DesignRun {
                has_class: change.shows_class.unwrap_or(true),
                picks,
                scenario: scenarios.add(scenario),
                cells: change.cells.unwrap_or(1),
                notes,
            });
        }
        if classes.iter().all(|class| *class == classes[0]) {
            runs.iter_mut().for_each(|run| run.has_class = false);
        }
        let mut words = own.metric_labels.clone();
        words.extend(
            first
                .metric_labels
                .iter()
                .filter(|(count, _)| !own.metric_labels.iter().any(|(other, _)| other == count))
                .cloned(),
        );
        netsplit_sim::base::sort(&mut words);
        let prices = if own.prices.is_empty() { &first.prices } else { &own.prices };
        let prices = prices.iter().filter(|price| words.iter().any(|(count, _)| *count == price.of)).cloned().collect();
        Ok(Some(Task {
            id: own.id.clone(),
            name: own.name.clone(),
            follows: self.follows,
            about: own.about.clone(),
            only_if: Self::resolve_filter(&self.known, self.only_if)?,
            decisions: self.decisions.iter().map(|placed| placed.index).collect(),
            counting,
            words,
            prices,
            ends,
            runs,
        }))
    }

    /// Builds one design's scenario by merging the TOML of the question, the task and the picked alternatives.
    /// `Ok(None)` if parse errors were reported.
    fn build_scenario(&self, form: &mut Form<'_, '_>, picks: &[usize]) -> Result<Option<BuiltDesign>, String> {
        let mut merged: Vec<(Option<&TomlItem<'s>>, &DesignChange)> = Vec::new();
        for (placed, pick) in self.decisions.iter().zip(picks) {
            merged.push((child(placed.item, "alternatives", *pick), &placed.decision.alternatives[*pick].1));
        }
        for entry in &self.entries {
            for (at, (with, change)) in entry.task.combinations.iter().enumerate() {
                if self.matches_filter(picks, &Self::resolve_filter(&self.known, with)?) {
                    merged.push((child(entry.item, "together", at), change));
                }
            }
        }
        let common = form.table().and_then(|root| root.get("scenario")?.get_ref().as_table());
        let mut keys: DeTable<'_> = common.cloned().unwrap_or_default();
        self.entries.iter().for_each(|entry| keys.extend(scenario_keys(entry.item)));
        merged.iter().filter_map(|(item, _)| *item).for_each(|item| merge(&mut keys, scenario_keys(item)));
        let changes =
            || self.entries.iter().map(|entry| &entry.task.change).chain(merged.iter().map(|(_, change)| *change));
        let change = changes().fold(DesignChange::default(), DesignChange::overridden_by);
        let span = self.entries[self.entries.len() - 1].item.span();
        let Some(reader) = form.reader() else { return Ok(None) };
        let before = reader.problems.len();
        let Some(mut scenario) = scenario(&keys, span, reader).filter(|_| reader.problems.len() == before) else {
            return Ok(None);
        };
        change.apply(&mut scenario)?;
        match scenario.problems().first() {
            Some(problem) => Err(problem.to_string()),
            None => Ok(Some((scenario, change, changes().filter_map(|it| it.note.clone()).collect()))),
        }
    }
}

/// A design's scenario, its combined changes, and their notes.
type BuiltDesign = (Scenario, DesignChange, Vec<Vec<TextSpan>>);

/// The most designs (combinations of choices) that one operation or follow-up may have.
const DESIGNS_MAX: usize = 64;

/// Merges one scenario's TOML into another: tables key by key, and clients by name. Timed commands are appended;
/// everything else is replaced.
fn merge<'s>(into: &mut DeTable<'s>, from: DeTable<'s>) {
    let name = |client: &TomlItem<'s>| Some(client.get_ref().get("name")?.get_ref().as_str()?.to_owned());
    for (key, item) in from {
        let own = into.get_mut(key.get_ref().as_ref()).map(TomlItem::get_mut);
        match (key.get_ref().as_ref(), own, item.get_ref().clone()) {
            (_, Some(DeValue::Table(own)), DeValue::Table(more)) => merge(own, more),
            ("at", Some(DeValue::Array(own)), DeValue::Array(more)) => more.into_iter().for_each(|it| own.push(it)),
            ("client", Some(DeValue::Array(own)), DeValue::Array(more)) => {
                for client in more {
                    let same = own.iter_mut().find(|other| name(other) == name(&client)).map(TomlItem::get_mut);
                    match (same, client.get_ref().clone()) {
                        (Some(DeValue::Table(own)), DeValue::Table(more)) => merge(own, more),
                        _ => own.push(client),
                    }
                }
            }
            _ => _ = into.insert(key, item),
        }
    }
}

impl DesignChange {
    /// Combines two changes, with the settings of `later` taking precedence. The note is dropped.
    fn overridden_by(self, later: &Self) -> Self {
        Self {
            store: later.store.clone().or(self.store),
            conflicts: later.conflicts.or(self.conflicts),
            compare_and_set: later.compare_and_set.or(self.compare_and_set),
            request_ids: later.request_ids.or(self.request_ids),
            cells: later.cells.or(self.cells),
            shows_class: later.shows_class.or(self.shows_class),
            note: None,
        }
    }

    /// Applies a design's choices to a scenario: its database, conflict resolution, compare-and-set, request ids and
    /// sharding. Fails if the users can't be divided evenly among the clusters.
    fn apply(&self, scenario: &mut Scenario) -> Result<(), String> {
        let apps = if let System::Raft(config) = &scenario.system { config.apps.clone() } else { None };
        scenario.system = self.store.clone().unwrap_or_else(|| scenario.system.clone());
        let has_leader = !matches!(scenario.system, System::Leaderless(_));
        match &mut scenario.system {
            System::Raft(config) => config.apps = apps,
            System::Leaderless(config) => config.conflicts = self.conflicts.unwrap_or(config.conflicts),
            _ => {}
        }
        if !has_leader {
            scenario.world.schedule.retain(|(_, command)| !matches!(command, Command::Order { .. }));
        }
        if !has_leader || self.compare_and_set == Some(false) {
            replace_cas_with_read_then_write(scenario);
        }
        let cells = self.cells.unwrap_or(1);
        for client in &mut scenario.world.clients {
            client.session = self.request_ids.unwrap_or(client.session);
            if let Some(crowd) = client.workload.as_mut().and_then(|workload| workload.crowd.as_mut()) {
                if !crowd.people.is_multiple_of(cells) {
                    return Err(format!("{} users cannot be divided among {cells} cells", crowd.people));
                }
                crowd.people /= cells;
            }
        }
        Ok(())
    }
}
