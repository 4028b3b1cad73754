//! Checks the events of a file, or of several logs of one test, against one model.

use netsplit_check::{Consistency, HistoryDialect, Observed, Setup};

use crate::finding::{self, Finding};
use crate::history::{HistoryBuilder, HistoryFile};
use crate::judge::{self, CheckerResult};
use crate::options::{Adjustment, EventOrder, InputDialect, Options};
use crate::timeline::{Edit, Moments, Timeline};
use crate::witness::{self, Witness};
use crate::{CheckedModel, EventFile, FileReport, Remark, initial_values, notes};

/// A model, with the options that every history is checked with.
pub struct Checker {
    model: CheckedModel,
    dialect: InputDialect,
    setup: Setup,
    builder: HistoryBuilder,
    order: Option<EventOrder>,
    merges: bool,
}

/// A history with its verdict.
pub struct Checked<'s> {
    pub(crate) model: CheckedModel,
    pub(crate) dialect: InputDialect,
    pub(crate) history: HistoryFile<'s>,
    pub(crate) moments: Moments,
    pub(crate) setup: Setup,
    pub(crate) result: CheckerResult,
    pub(crate) notes: Vec<Remark>,
}

impl Checker {
    /// # Errors
    /// When an initial value is malformed, or doesn't fit the model.
    pub fn new(model: CheckedModel, options: &Options) -> Result<Self, Remark> {
        let setup = initial_values::setup(model, options)?;
        let dialect = options.dialect.unwrap_or(model.dialect());
        let builder = HistoryBuilder {
            model: setup.model,
            dialect: HistoryDialect::from(dialect),
            splits_pairs: !options.keep_pairs,
            allows_keyless_set: model == CheckedModel::Consistency(Consistency::AcknowledgedWrites),
            clock_error: options.clock_error.map_or(0, |error| i128::from(error.0) * 1_000),
        };
        let order = if options.merge { Some(EventOrder::Time) } else { options.order };
        Ok(Self { model, dialect, setup, builder, order, merges: options.merge })
    }

    pub const fn dialect(&self) -> InputDialect {
        self.dialect
    }

    /// Checks one file, or several if they are merged. If no order was given and a file's lines contradict its indexes or
    /// timestamps, checks both orders.
    ///
    /// # Errors
    /// When the events aren't a history, or the verdict depends on their order.
    pub fn check<'s>(&self, sources: &'s [EventFile]) -> Result<Checked<'s>, Remark> {
        let history = self.history(sources)?;
        let result = self.judge(&history)?;
        let notes = match self.given_order(sources) {
            Some(_) if self.merges => notes::merge_notes(&history, self.builder.clock_error),
            Some(_) => Vec::new(),
            None => Vec::from_iter(self.compare_orders(&history, &result)?),
        };
        let moments = Moments::of(&history);
        Ok(self.finish(history, moments, result, notes))
    }

    /// Checks a copy of the history in which some operations have been moved.
    ///
    /// # Errors
    /// When the events aren't a history.
    pub fn check_edited<'s>(&self, sources: &'s [EventFile], edits: &[Edit]) -> Result<Checked<'s>, Remark> {
        let original = self.history(sources)?;
        let (moments, events) = Moments::of(&original).edited(&original.observed, edits);
        let history = original.reordered(&events);
        let result = self.judge(&history)?;
        Ok(self.finish(history, moments, result, Vec::new()))
    }

    fn given_order(&self, sources: &[EventFile]) -> Option<EventOrder> {
        self.order.or(sources.iter().any(|source| source.has_whole_operations).then_some(EventOrder::Time))
    }

    fn history<'s>(&self, sources: &'s [EventFile]) -> Result<HistoryFile<'s>, Remark> {
        match self.given_order(sources) {
            Some(order) => self.builder.history(sources, order),
            None => self.builder.history(sources, EventOrder::Lines).map_err(|why| self.with_order_hint(sources, why)),
        }
    }

    /// If the events would be valid in another order, adds that suggestion to the error.
    fn with_order_hint(&self, sources: &[EventFile], error: Remark) -> Remark {
        let fits = |order: &EventOrder| self.builder.history(sources, *order).is_ok();
        match [EventOrder::Index, EventOrder::Time].into_iter().find(fits) {
            Some(order) => error
                .words(format!(". In the order of `{}` the lines fit together: ", order.name()))
                .advise(Adjustment::Order(order)),
            None => error,
        }
    }

    /// If the lines contradict the indexes or timestamps, checks that order too. Returns a note if the verdicts agree.
    fn compare_orders(&self, history: &HistoryFile, result: &CheckerResult) -> Result<Option<Remark>, Remark> {
        let Some(contradiction) = history.contradiction() else { return Ok(None) };
        let (by, lines) = (contradiction.by.name(), result.verdict_name());
        let why = contradiction.describe(|event| history.line(event).unwrap_or_default());
        let question = |other: Remark| {
            let (name, line) = (history.name(), history.line(contradiction.second.0).unwrap_or_default());
            Remark::default()
                .either(format!("{name}:{line}: the"), "The")
                .words(format!(" lines contradict `{by}`: {why}. In the order of the lines the history is {lines}, "))
                .then(other)
                .words(". Say which holds: ")
                .option(Adjustment::Order(contradiction.by))
                .words(" if logs were joined or lines sorted, ")
                .option(Adjustment::Order(EventOrder::Lines))
                .words(" if they're in the order in which things happened")
        };
        let other = self.builder.history(history.sources, contradiction.by);
        let no_other = |why| Remark::from("and there is no other to compare it with (").then(why).words(")");
        let other = self.judge(&other.map_err(|why| question(no_other(why)))?)?;
        if !other.agrees_with(result) {
            return Err(question(format!("in that of `{by}` {}", other.verdict_name()).into()));
        }
        let note =
            Remark::from(format!("the lines contradict `{by}`: {why}. In either order the history is {lines}; "));
        Ok(Some(note.option(Adjustment::Order(contradiction.by)).words(" shows the other")))
    }

    fn judge(&self, history: &HistoryFile) -> Result<CheckerResult, Remark> {
        initial_values::check_data_applies(history, &self.setup)?;
        if history.sources.iter().any(|source| source.is_untimed) && self.model.needs_real_time() {
            return Ok(CheckerResult::without_times());
        }
        Ok(judge::judge(self.model, &history.observed, &history.with_initial_values(&self.setup)))
    }

    /// Adds the caveats and suggestions of the result to the given `notes`.
    fn finish<'s>(
        &self,
        history: HistoryFile<'s>,
        moments: Moments,
        result: CheckerResult,
        mut notes: Vec<Remark>,
    ) -> Checked<'s> {
        let setup = history.with_initial_values(&self.setup);
        notes.extend(notes::notes(self.model, self.dialect, &history, &result, &setup));
        Checked { model: self.model, dialect: self.dialect, history, moments, setup, result, notes }
    }
}

impl Checked<'_> {
    /// The history, whose operations a [`Witness`] names.
    pub fn observed(&self) -> &Observed {
        &self.history.observed
    }

    /// The operations that prove a violation of linearizability, if a search finds some, however many they are.
    pub fn witness(&self) -> Option<Witness> {
        let violation = self.result.verdict.violation().filter(|_| self.model.searches_for_linearization())?;
        witness::find(&self.history.observed, &self.setup, violation)
    }

    /// The verdict as `netsplit check` prints it.
    pub fn report(&self) -> FileReport {
        let report = FileReport::from_result(&self.history, &self.result, self.model);
        let report = report.with_notes(&self.notes, self.dialect);
        if !self.model.searches_for_linearization() || !self.result.verdict.is_violated() {
            return report;
        }
        let witness = self.witness();
        report.with_proof(&self.history, witness.as_ref(), &finding::describe(self, witness.as_ref()))
    }

    /// The verdict with its explanation, for the page and for a report.
    pub fn finding(&self) -> Finding {
        finding::describe(self, self.witness().as_ref())
    }

    /// The operations as bars.
    pub fn timeline(&self) -> Timeline {
        Timeline::new(&self.history, &self.moments)
    }
}
