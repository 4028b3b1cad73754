//! Makes a scenario of every design: the keys of the question, of the operation and of the follow-up, and then what each chosen
//! alternative changes.

use netsplit_format::keys::{Form, Item};
use netsplit_session::lesson::text::Span;
use netsplit_session::lesson::{Scenario, System};
use netsplit_sim::sim::Command;
use toml::de::{DeTable, DeValue};

use super::shared::scenario;
use super::task::{Change, WrittenDecision, WrittenFollowUp, WrittenTask};
use crate::{Decision, Ending, Run, Scenarios, Task, look_then_write};

/// A decision with its place in the question and in the file.
#[derive(Clone, Copy)]
struct Placed<'a, 's> {
    at: usize,
    it: &'a WrittenDecision,
    item: &'a Item<'s>,
}

/// An operation or a follow-up with its place in the file.
#[derive(Clone, Copy)]
struct Entry<'a, 's> {
    it: &'a WrittenTask,
    item: &'a Item<'s>,
}

/// For some decisions, the alternatives of which one must be chosen.
type Condition = Vec<(usize, Vec<usize>)>;

pub(super) fn compile(
    form: &mut Form<'_, '_>,
    operations: Vec<WrittenTask>,
    follow_ups: Vec<WrittenFollowUp>,
) -> Option<(Vec<Decision>, Vec<Task>, Scenarios)> {
    let root = form.table()?;
    let listed = |list: &str, at: usize| root.get(list)?.get_ref().get(at);
    let own = operations.iter().enumerate().map(|(at, it)| Some(Entry { it, item: listed("operation", at)? }));
    let asked =
        follow_ups.iter().enumerate().map(|(at, it)| Some(Entry { it: &it.task, item: listed("follow_up", at)? }));
    let entries: Vec<Entry<'_, '_>> = own.chain(asked).collect::<Option<_>>()?;
    let (mut decisions, mut placed) = (Vec::new(), Vec::new());
    for entry in &entries {
        let mut own = Vec::new();
        for (at, it) in entry.it.decisions.iter().enumerate() {
            own.push(Placed { at: decisions.len(), it, item: child(entry.item, "decision", at)? });
            let alternatives = it.alternatives.iter().map(|(it, _)| it.clone()).collect();
            decisions.push(Decision { ask: it.ask.clone(), alternatives });
        }
        placed.push(own);
    }
    let (mut tasks, mut scenarios) = (Vec::new(), Scenarios::default());
    for (at, entry) in entries.iter().enumerate() {
        let follow_up = at.checked_sub(operations.len()).map(|at| &follow_ups[at]);
        let made = Making::of(&entries, &placed, at, follow_up).and_then(|making| making.task(form, &mut scenarios));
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

fn child<'a, 's>(item: &'a Item<'s>, list: &str, at: usize) -> Option<&'a Item<'s>> {
    item.get_ref().get(list)?.get_ref().get(at)
}

/// The table `scenario` of an entry, as it is written.
fn keys_of<'s>(item: &Item<'s>) -> DeTable<'s> {
    item.get_ref().get("scenario").and_then(|it| it.get_ref().as_table()).cloned().unwrap_or_default()
}

/// One task while its runs are made.
struct Making<'a, 's> {
    /// The operation, and after it the follow-up if it is one.
    entries: Vec<Entry<'a, 's>>,
    follows: Option<usize>,
    /// All decisions that it can name, and those that its runs depend on.
    known: Vec<Placed<'a, 's>>,
    decisions: Vec<Placed<'a, 's>>,
    only_if: &'a [String],
}

impl<'a, 's> Making<'a, 's> {
    fn of(
        all: &[Entry<'a, 's>],
        placed: &[Vec<Placed<'a, 's>>],
        at: usize,
        follow_up: Option<&'a WrittenFollowUp>,
    ) -> Result<Self, String> {
        let id = &all[at].it.id;
        if all[..at].iter().any(|other| other.it.id == *id) {
            return Err(format!("another operation or follow-up has the id `{id}` too"));
        }
        let Some(WrittenFollowUp { operation, only_if, keeps, .. }) = follow_up else {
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
            |entry: &Entry<'_, '_>| entry.it.id == *operation && entry.item.get_ref().get("operation").is_none();
        let parent = all.iter().position(is_it).ok_or_else(|| format!("no operation is called `{operation}`"))?;
        if let Some(id) = keeps.iter().flatten().find(|id| !placed[parent].iter().any(|placed| placed.it.id == **id)) {
            return Err(format!("`{operation}` has no decision `{id}`"));
        }
        let kept = placed[parent].iter().filter(|placed| keeps.as_ref().is_none_or(|ids| ids.contains(&placed.it.id)));
        Ok(Self {
            entries: vec![all[parent], all[at]],
            follows: Some(parent),
            known: [&placed[parent][..], &placed[at]].concat(),
            decisions: kept.chain(&placed[at]).copied().collect(),
            only_if,
        })
    }

    fn condition(among: &[Placed<'_, '_>], names: &[String]) -> Result<Condition, String> {
        let mut condition = Condition::new();
        for name in names {
            let place = |placed: &Placed<'_, '_>| {
                Some((placed.at, placed.it.alternatives.iter().position(|(it, _)| it.id == *name)?))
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

    fn meets(&self, picks: &[usize], condition: &Condition) -> bool {
        let chosen = || self.decisions.iter().zip(picks);
        condition
            .iter()
            .all(|(decision, any)| chosen().any(|(placed, pick)| placed.at == *decision && any.contains(pick)))
    }

    /// `None` if a scenario has problems, which the reader knows then.
    fn task(&self, form: &mut Form<'_, '_>, scenarios: &mut Scenarios) -> Result<Option<Task>, String> {
        let ids: Vec<&String> =
            self.known.iter().flat_map(|placed| &placed.it.alternatives).map(|(it, _)| &it.id).collect();
        if let Some(at) = (0..ids.len()).find(|at| ids[..*at].contains(&ids[*at])) {
            return Err(format!("two alternatives have the id `{}`", ids[at]));
        }
        let (first, own) = (self.entries[0].it, self.entries[self.entries.len() - 1].it);
        let mut designs = vec![Vec::new()];
        for placed in &self.decisions {
            let longer = |picks: &Vec<usize>| {
                (0..placed.it.alternatives.len()).map(|pick| [&picks[..], &[pick]].concat()).collect::<Vec<_>>()
            };
            designs = designs.iter().flat_map(longer).collect();
        }
        if designs.len() > DESIGNS_MAX {
            return Err(format!("its decisions make {} designs; it may have {DESIGNS_MAX}", designs.len()));
        }
        let mut ends = Vec::new();
        for (with, end) in &own.ends {
            let condition = Self::condition(&self.decisions, with)?;
            ends.push(Ending {
                runs: (0..designs.len()).filter(|at| self.meets(&designs[*at], &condition)).collect(),
                ..end.clone()
            });
        }
        let counting = own.counting.clone().or_else(|| first.counting.clone()).unwrap_or_default();
        let (mut runs, mut classes) = (Vec::new(), Vec::new());
        for picks in designs {
            let Some((scenario, change, notes)) = self.scenario(form, &picks)? else { return Ok(None) };
            classes.push(scenario.system.class(scenario.world.nodes));
            runs.push(Run {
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
        let mut words = own.words.clone();
        words.extend(
            first.words.iter().filter(|(count, _)| !own.words.iter().any(|(other, _)| other == count)).cloned(),
        );
        netsplit_sim::base::sort(&mut words);
        let prices = if own.prices.is_empty() { &first.prices } else { &own.prices };
        let prices = prices.iter().filter(|price| words.iter().any(|(count, _)| *count == price.of)).cloned().collect();
        Ok(Some(Task {
            id: own.id.clone(),
            name: own.name.clone(),
            follows: self.follows,
            about: own.about.clone(),
            only_if: Self::condition(&self.known, self.only_if)?,
            decisions: self.decisions.iter().map(|placed| placed.at).collect(),
            counting,
            words,
            prices,
            ends,
            runs,
        }))
    }

    fn scenario(&self, form: &mut Form<'_, '_>, picks: &[usize]) -> Result<Option<Made>, String> {
        let mut merged: Vec<(Option<&Item<'s>>, &Change)> = Vec::new();
        for (placed, pick) in self.decisions.iter().zip(picks) {
            merged.push((child(placed.item, "alternatives", *pick), &placed.it.alternatives[*pick].1));
        }
        for entry in &self.entries {
            for (at, (with, change)) in entry.it.together.iter().enumerate() {
                if self.meets(picks, &Self::condition(&self.known, with)?) {
                    merged.push((child(entry.item, "together", at), change));
                }
            }
        }
        let common = form.table().and_then(|root| root.get("scenario")?.get_ref().as_table());
        let mut keys: DeTable<'_> = common.cloned().unwrap_or_default();
        self.entries.iter().for_each(|entry| keys.extend(keys_of(entry.item)));
        merged.iter().filter_map(|(item, _)| *item).for_each(|item| merge(&mut keys, keys_of(item)));
        let changes =
            || self.entries.iter().map(|entry| &entry.it.change).chain(merged.iter().map(|(_, change)| *change));
        let change = changes().fold(Change::default(), Change::then);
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

/// A design's scenario, the sum of its changes, and their notes.
type Made = (Scenario, Change, Vec<Vec<Span>>);

const DESIGNS_MAX: usize = 64;

/// Tables are merged key by key, and clients by their names. Commands are added. Everything else is replaced.
fn merge<'s>(into: &mut DeTable<'s>, from: DeTable<'s>) {
    let name = |client: &Item<'s>| Some(client.get_ref().get("name")?.get_ref().as_str()?.to_owned());
    for (key, item) in from {
        let own = into.get_mut(key.get_ref().as_ref()).map(Item::get_mut);
        match (key.get_ref().as_ref(), own, item.get_ref().clone()) {
            (_, Some(DeValue::Table(own)), DeValue::Table(more)) => merge(own, more),
            ("at", Some(DeValue::Array(own)), DeValue::Array(more)) => more.into_iter().for_each(|it| own.push(it)),
            ("client", Some(DeValue::Array(own)), DeValue::Array(more)) => {
                for client in more {
                    let same = own.iter_mut().find(|other| name(other) == name(&client)).map(Item::get_mut);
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

impl Change {
    fn then(self, later: &Self) -> Self {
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
            look_then_write(scenario);
        }
        let cells = self.cells.unwrap_or(1);
        for client in &mut scenario.world.clients {
            client.session = self.request_ids.unwrap_or(client.session);
            if let Some(crowd) = client.workload.as_mut().and_then(|workload| workload.crowd.as_mut()) {
                if !crowd.people.is_multiple_of(cells) {
                    return Err(format!("{} people cannot be divided among {cells} cells", crowd.people));
                }
                crowd.people /= cells;
            }
        }
        Ok(())
    }
}
