//! The open history and the verdict of each model. The models are checked one at a time, and the chosen one first.

use std::rc::Rc;
use std::sync::Arc;

use leptos::prelude::*;
use leptos::task::spawn_local;
use netsplit_histories::finding::{Finding, Standing};
use netsplit_histories::study::{MAIN_MODELS, Request, Response, first_budget, implies};
use netsplit_histories::timeline::{Edit, Timeline};
use netsplit_histories::{CheckedModel, Options, Remark};

use super::connection::Connection;
use super::source::Source;

/// How many times more steps each longer search may take.
const LONGER: u64 = 10;

#[derive(Clone, PartialEq)]
pub(super) enum Stage {
    Empty,
    /// The file with this name is being read and checked for linearizability.
    Reading(String),
    Refused(Remark),
    Open,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Progress {
    Waiting,
    Cancelled,
    Done,
}

/// The check of one model.
#[derive(Clone)]
pub(super) struct Slot {
    pub(super) model: CheckedModel,
    pub(super) progress: Progress,
    /// While a short history is being checked again, this is the outcome before the edit, so that the page doesn't flicker.
    pub(super) outcome: Option<Result<Arc<Finding>, Remark>>,
    /// How many times the first budget its search may take.
    effort: u64,
}

#[derive(Clone, Copy)]
pub(super) struct Checks {
    pub(super) stage: RwSignal<Stage>,
    pub(super) source: StoredValue<Source, LocalStorage>,
    pub(super) options: StoredValue<Options>,
    pub(super) timeline: RwSignal<Option<Arc<Timeline>>>,
    pub(super) slots: RwSignal<Vec<Slot>>,
    pub(super) chosen: RwSignal<usize>,
    pub(super) shows_all: RwSignal<bool>,
    /// The edits that the verdicts are for.
    pub(super) edits: RwSignal<Vec<Edit>>,
    connection: StoredValue<Option<Rc<Connection>>, LocalStorage>,
    /// Rises whenever the work in progress is abandoned.
    generation: StoredValue<u32>,
    is_working: StoredValue<bool>,
}

impl Checks {
    pub(super) fn new() -> Self {
        Self {
            stage: RwSignal::new(Stage::Empty),
            source: StoredValue::new_local(Source::default()),
            options: StoredValue::new(Options::default()),
            timeline: RwSignal::new(None),
            slots: RwSignal::new(Vec::new()),
            chosen: RwSignal::new(0),
            shows_all: RwSignal::new(false),
            edits: RwSignal::new(Vec::new()),
            connection: StoredValue::new_local(None),
            generation: StoredValue::new(0),
            is_working: StoredValue::new(false),
        }
    }

    /// The finding for the chosen model. Tracked.
    pub(super) fn finding(self) -> Option<Arc<Finding>> {
        self.slots.read().get(self.chosen.get())?.outcome.clone()?.ok()
    }

    /// The models that are listed. Tracked.
    pub(super) fn listed(self) -> Vec<Slot> {
        self.slots.read().iter().take(if self.shows_all.get() { usize::MAX } else { MAIN_MODELS }).cloned().collect()
    }

    /// Whether a check takes so little time that it can follow a drag.
    pub(super) fn is_quick(self) -> bool {
        self.timeline.read_untracked().as_ref().is_some_and(|it| it.bars.len() <= 200)
    }

    fn stop(self) {
        self.generation.update_value(|it| *it += 1);
        self.is_working.set_value(false);
        self.connection.write_value().take().inspect(|it| it.stop());
    }

    /// Returns a function that tells whether nothing else has been opened or cancelled since.
    fn watch(self) -> impl Fn() -> bool + Copy {
        let generation = self.generation.get_value();
        move || self.generation.get_value() == generation
    }

    pub(super) fn close(self) {
        self.stop();
        self.source.set_value(Source::default());
        self.stage.set(Stage::Empty);
    }

    pub(super) fn refuse(self, why: Remark) {
        self.close();
        self.stage.set(Stage::Refused(why));
    }

    /// Shows that a file is being read. Returns a function that tells whether it is still wanted.
    pub(super) fn start_reading(self, name: &str) -> impl Fn() -> bool + use<> {
        self.stop();
        self.stage.set(Stage::Reading(name.to_owned()));
        self.watch()
    }

    pub(super) fn open(self, source: Source, options: Options) {
        let _ = self.start_reading(&Vec::from_iter(source.files.iter().map(|(name, _)| &**name)).join(" + "));
        self.source.set_value(source);
        self.options.set_value(options);
        self.timeline.set(None);
        self.slots.set(Vec::new());
        self.edits.set(Vec::new());
        self.chosen.set(0);
        self.shows_all.set(false);
        self.resume();
    }

    /// Reads the same files with other options.
    pub(super) fn reopen(self, change: impl FnOnce(&mut Options)) {
        let mut options = self.options.get_value();
        change(&mut options);
        self.open(self.source.get_value(), options);
    }

    /// Gives up on the listed models that have no verdict yet.
    pub(super) fn cancel(self) {
        self.stop();
        let listed = untrack(|| self.listed()).len();
        for slot in self.slots.write().iter_mut().take(listed).filter(|it| it.progress == Progress::Waiting) {
            (slot.progress, slot.outcome) = (Progress::Cancelled, None);
        }
    }

    pub(super) fn choose(self, index: usize) {
        self.chosen.set(index);
        if let Some(slot) = self.slots.write().get_mut(index).filter(|it| it.progress == Progress::Cancelled) {
            slot.progress = Progress::Waiting;
        }
        self.resume();
    }

    pub(super) fn show_all(self) {
        self.shows_all.set(true);
        self.resume();
    }

    pub(super) fn search_longer(self) {
        if let Some(slot) = self.slots.write().get_mut(self.chosen.get_untracked()) {
            (slot.progress, slot.outcome, slot.effort) = (Progress::Waiting, None, slot.effort.saturating_mul(LONGER));
        }
        self.resume();
    }

    /// Checks every model again, for the history with these edits.
    pub(super) fn edit(self, edits: Vec<Edit>) {
        let keeps_outcomes = self.is_quick();
        self.edits.set(edits);
        for slot in self.slots.write().iter_mut() {
            slot.progress = Progress::Waiting;
            slot.outcome.take_if(|_| !keeps_outcomes);
        }
        self.resume();
    }

    fn resume(self) {
        if !self.is_working.get_value() {
            self.is_working.set_value(true);
            spawn_local(self.work(self.watch()));
        }
    }

    async fn work(self, is_wanted: impl Fn() -> bool + Copy) {
        while is_wanted() && (self.slots.read_untracked().is_empty() || self.next().is_some()) {
            let done = match (self.connection.get_value().filter(|it| !it.has_failed()), self.next()) {
                (Some(connection), Some(index)) => self.check(&connection, index, is_wanted).await,
                _ => self.connect(is_wanted).await,
            };
            if let Some(why) = done.err().filter(|_| is_wanted()) {
                // The files stay, because other options may make them readable.
                self.stop();
                self.stage.set(Stage::Refused(why));
            }
        }
        if is_wanted() {
            self.is_working.set_value(false);
        }
    }

    fn next(self) -> Option<usize> {
        let listed = untrack(|| self.listed());
        let is_waiting = |index: &usize| listed.get(*index).is_some_and(|it| it.progress == Progress::Waiting);
        [self.chosen.get_untracked()].into_iter().chain(0..listed.len()).find(is_waiting)
    }

    /// Starts a worker, and has it read the files.
    async fn connect(self, is_wanted: impl Fn() -> bool) -> Result<(), Remark> {
        let connection = Rc::new(Connection::new());
        self.connection.set_value(Some(Rc::clone(&connection)));
        connection.prepare().await;
        let ((names, files), options): ((_, Vec<_>), _) =
            (self.source.get_value().files.into_iter().unzip(), self.options.get_value());
        let slot = |model| Slot { model, progress: Progress::Waiting, outcome: None, effort: 1 };
        match connection.ask(Request::Open(names, options), &files).await {
            Response::Refused(why) => return Err(why),
            Response::Opened(models) if is_wanted() && self.slots.read_untracked().is_empty() => {
                self.slots.set(models.iter().filter_map(|name| CheckedModel::named(name)).map(slot).collect());
            }
            Response::Opened(_) | Response::Checked(..) => {}
        }
        Ok(())
    }

    /// Checks one model. It is an error if the history can't be checked against the first.
    async fn check(self, connection: &Connection, index: usize, is_wanted: impl Fn() -> bool) -> Result<(), Remark> {
        let (Slot { model, effort, .. }, edits) =
            (self.slots.read_untracked()[index].clone(), self.edits.get_untracked());
        let operations = self.timeline.read_untracked().as_ref().map(|it| it.bars.len());
        let (budget, wants_timeline) =
            (first_budget(model, operations.unwrap_or(0)).saturating_mul(effort), operations.is_none());
        let request = Request::Check { model: model.name().to_owned(), edits: edits.clone(), budget, wants_timeline };
        let outcome = match connection.ask(request, &[]).await {
            _ if !is_wanted() || *self.edits.read_untracked() != edits => return Ok(()),
            Response::Checked(_, Some(timeline)) if timeline.bars.is_empty() => {
                return Err(format!("there are no operations in {}", timeline.name).into());
            }
            Response::Checked(finding, timeline) => {
                if let Some(timeline) = timeline {
                    self.timeline.set(Some(Arc::new(timeline)));
                    self.stage.set(Stage::Open);
                }
                Ok(Arc::from(finding))
            }
            Response::Refused(why) if wants_timeline => return Err(why),
            Response::Refused(why) => Err(why),
            Response::Opened(_) => return Ok(()),
        };
        self.record(index, outcome, wants_timeline);
        Ok(())
    }

    /// Stores an outcome, and settles the models that it implies.
    fn record(self, index: usize, outcome: Result<Arc<Finding>, Remark>, is_first: bool) {
        let mut slots = self.slots.write();
        let (model, finding) = (slots[index].model, outcome.clone().ok());
        (slots[index].progress, slots[index].outcome) = (Progress::Done, Some(outcome));
        let Some(finding) = finding else { return };
        let is_open = |slot: &Slot| {
            let is_decided = |it: &Arc<Finding>| matches!(it.standing, Standing::Satisfied | Standing::Violated);
            slot.progress != Progress::Done || !matches!(&slot.outcome, Some(Ok(it)) if is_decided(it))
        };
        for slot in slots
            .iter_mut()
            .filter(|it| finding.standing == Standing::Satisfied && implies(model, it.model) && is_open(it))
        {
            (slot.progress, slot.outcome) = (Progress::Done, Some(Ok(Arc::new(finding.implied(model, slot.model)))));
        }
        // An exercise without times is about the models that need none.
        if is_first && finding.standing == Standing::NeedsTimes {
            self.chosen.set(slots.iter().take(MAIN_MODELS).position(|it| !it.model.needs_real_time()).unwrap_or(0));
        }
    }
}
