//! `netsplit check`: reads histories from files, and prints a checker's verdicts.

mod clock;
mod history;
mod judge;
mod keys;
mod model;
mod notes;
mod order;
mod read;
mod remedies;
mod report;
mod start;
mod verdict_sentences;

use std::io::Write;

use netsplit::check::{Reading, Setup};

use crate::args::{CheckArguments, OrderWord, ReadingWord};
use crate::{Failure, interrupt, output};
use history::{Builder, HistoryFile};
use judge::Judged;
pub(super) use model::ModelWord;
use read::Source;
use report::{FileReport, Report};

/// Returns the exit code of the worst verdict.
pub(super) fn check(arguments: &CheckArguments) -> Result<u8, Failure> {
    let checker = Checker::new(arguments)?;
    let mut report = Report::new(arguments.model.name(), checker.dialect, arguments.budget, arguments.merge);
    let mut sources = Vec::new();
    for path in &arguments.files {
        interrupt::check()?;
        let source = Source::read(path, arguments.format, arguments.time_unit);
        let found = match source {
            Ok(source) if arguments.merge => {
                sources.push(source);
                continue;
            }
            Ok(source) => checker.file(source),
            Err(failure) => Err(failure),
        };
        report.add(reported(path.display().to_string(), found)?);
    }
    // Without one of its logs, a test would be judged wrong.
    if arguments.merge && sources.len() == arguments.files.len() {
        let names: Vec<&str> = sources.iter().map(|source| &*source.name).collect();
        report.add(reported(names.join(" + "), checker.merged(&sources))?);
    }
    let mut out = output::stdout();
    if arguments.json {
        serde_json::to_writer(&mut out, &report).map_err(std::io::Error::from)?;
        writeln!(out)?;
    } else {
        write!(out, "{report}")?;
    }
    out.flush()?;
    Ok(report.exit_code)
}

/// Bad input is a verdict too: the other files are checked all the same.
fn reported(name: String, found: Result<FileReport, Failure>) -> Result<FileReport, Failure> {
    match found {
        Err(Failure::Input(message)) => {
            output::complain(&message);
            Ok(FileReport::bad(name, message))
        }
        other => other,
    }
}

/// How to check every file.
struct Checker {
    model: ModelWord,
    dialect: ReadingWord,
    setup: Setup,
    builder: Builder,
    order: Option<OrderWord>,
}

impl Checker {
    fn new(arguments: &CheckArguments) -> Result<Self, Failure> {
        let setup = start::setup(arguments)?;
        let dialect = arguments.dialect.unwrap_or(arguments.model.dialect());
        let order = if arguments.merge { arguments.order.or(Some(OrderWord::Time)) } else { arguments.order };
        if arguments.merge && order != Some(OrderWord::Time) {
            let message = "error: --merge puts the lines of all files in the order of their times: leave --order out";
            return Err(Failure::Input(message.to_owned()));
        }
        let mut files = arguments.files.iter().enumerate();
        if arguments.merge
            && let Some((_, path)) = files.find(|(at, path)| arguments.files[..*at].contains(path))
        {
            let path = path.display();
            return Err(Failure::Input(format!("error: {path} is given twice, and --merge would count it twice")));
        }
        if arguments.clock_error.is_some() && order != Some(OrderWord::Time) {
            let message = "error: --clock-error is about the order of times: say --merge or --order time too";
            return Err(Failure::Input(message.to_owned()));
        }
        let builder = Builder {
            model: setup.model,
            reading: Reading::from(dialect),
            splits_pairs: !arguments.keep_pairs,
            clock_error: arguments.clock_error.map_or(0, |error| i128::from(error.0) * 1_000),
        };
        Ok(Self { model: arguments.model, dialect, setup, builder, order })
    }

    fn file(&self, source: Source) -> Result<FileReport, Failure> {
        let sources = [source];
        if let Some(order) = self.order {
            let history = self.builder.history(&sources, order)?;
            return self.judged(&history).map(|judged| self.report(&history, &judged, Vec::new()));
        }
        let history = match self.builder.history(&sources, OrderWord::Lines) {
            Ok(history) => history,
            Err(failure) => return Err(self.with_way_out(&sources, failure)),
        };
        let judged = self.judged(&history)?;
        let Some(contradiction) = history.contradiction() else {
            return Ok(self.report(&history, &judged, Vec::new()));
        };
        let by = contradiction.by.name();
        let why = contradiction.told(|event| history.line(event).unwrap_or_default());
        let lines = judged.word();
        let asked = |other: &str| {
            let [source] = &sources;
            let line = history.line(contradiction.then.0).unwrap_or_default();
            Failure::Input(format!(
                "{}:{line}: the lines contradict `{by}`: {why}. In the order of the lines the history is {lines}, {other}. Say \
                 which holds: --order {by} if logs were joined or lines sorted, --order lines if they stand as things happened",
                source.name
            ))
        };
        let other = match self.builder.history(&sources, contradiction.by) {
            Ok(other) => self.judged(&other)?.word(),
            Err(Failure::Input(why)) => {
                return Err(asked(&format!("and there is no other to compare it with ({why})")));
            }
            Err(failure) => return Err(failure),
        };
        if other != lines {
            return Err(asked(&format!("in that of `{by}` {other}")));
        }
        let note = format!(
            "the lines contradict `{by}`: {why}. In either order the history is {lines}; --order {by} shows the other"
        );
        Ok(self.report(&history, &judged, vec![note]))
    }

    /// Adds to an error that the lines make sense in another order, if they do.
    fn with_way_out(&self, sources: &[Source], failure: Failure) -> Failure {
        let fits = |order: &&OrderWord| self.builder.history(sources, **order).is_ok();
        match (failure, [OrderWord::Index, OrderWord::Time].iter().find(fits)) {
            (Failure::Input(message), Some(order)) => {
                let by = order.name();
                Failure::Input(format!("{message}. In the order of `{by}` the lines fit together: say --order {by}"))
            }
            (failure, _) => failure,
        }
    }

    fn merged(&self, sources: &[Source]) -> Result<FileReport, Failure> {
        let history = self.builder.history(sources, OrderWord::Time)?;
        let judged = self.judged(&history)?;
        Ok(self.report(&history, &judged, notes::merged(&history, self.builder.clock_error)))
    }

    fn judged(&self, history: &HistoryFile) -> Result<Judged, Failure> {
        start::look_for_mistakes(history, &self.setup)?;
        let judged = judge::judge(self.model, &history.observed, &self.setup);
        interrupt::check()?;
        Ok(judged)
    }

    fn report(&self, history: &HistoryFile, judged: &Judged, mut notes: Vec<String>) -> FileReport {
        notes.extend(notes::notes(self.model, self.dialect, history, judged, &self.setup));
        FileReport::checked(history, judged, self.model).with_notes(notes, self.dialect)
    }
}
