//! `netsplit check`: reads histories from files, and prints a checker's verdicts.

mod summary;

use std::fs::File;
use std::io::{self, Read, Write};
use std::path::Path;

use netsplit_histories::document::Document;
use netsplit_histories::{Checked, Checker, EventFile, EventOrder, FileReport, Options, Remark};

use self::summary::CheckReport;
use crate::args::CheckArguments;
use crate::output::{self, Kind};
use crate::{Failure, inputs, interrupt, warnings};

/// The maximum file size. The whole file is held in memory, and its history takes several times as much.
const BYTES_MAX: u64 = 1 << 30;

/// `netsplit check`: checks history files against a model, prints the report, and returns the worst verdict's exit
/// code.
pub(super) fn check(arguments: &CheckArguments) -> Result<u8, Failure> {
    let options = options(arguments);
    let checker = Checker::new(arguments.model, &options).map_err(bad_input)?;
    reject_contradictions(arguments)?;
    arguments.files.iter().for_each(|path| inputs::protect(path));
    arguments.report.iter().try_for_each(|path| output::check_writable(path, Kind::Report))?;
    let check = |sources: &[EventFile]| {
        let checked = checker.check(sources).map_err(bad_input)?;
        interrupt::check()?;
        arguments.report.iter().try_for_each(|path| save_report(path, &checked))?;
        Ok(checked.report())
    };
    let mut report = CheckReport::new(arguments.model.name(), checker.dialect(), arguments.budget, arguments.merge);
    let mut sources = Vec::new();
    for path in &arguments.files {
        interrupt::check()?;
        let found = match read(path, &options) {
            Ok(source) if arguments.merge => {
                sources.push(source);
                continue;
            }
            Ok(source) => check(&[source]),
            Err(failure) => Err(failure),
        };
        report.add(report_bad_input(path.display().to_string(), found)?);
    }
    // Checking a merged history with one of its logs missing would give a wrong verdict.
    if arguments.merge && sources.len() == arguments.files.len() {
        let names: Vec<&str> = sources.iter().map(|source| &*source.name).collect();
        report.add(report_bad_input(names.join(" + "), check(&sources))?);
    }
    let mut out = output::stdout();
    if arguments.json {
        serde_json::to_writer(&mut out, &report).map_err(io::Error::from)?;
        writeln!(out)?;
    } else {
        write!(out, "{report}")?;
    }
    out.flush()?;
    Ok(report.exit_code)
}

fn options(arguments: &CheckArguments) -> Options {
    Options {
        format: arguments.format,
        order: arguments.order,
        merge: arguments.merge,
        clock_error: arguments.clock_error,
        time_unit: arguments.time_unit,
        keep_pairs: arguments.keep_pairs,
        dialect: arguments.dialect,
        initial: arguments.init.clone(),
        data: arguments.data.clone(),
        budget: arguments.budget,
        settle: arguments.settle,
    }
}

fn reject_contradictions(arguments: &CheckArguments) -> Result<(), Failure> {
    let CheckArguments { files, merge, order, report, .. } = arguments;
    let is_by_time = order.map_or(*merge, |order| order == EventOrder::Time);
    let repeated = files.iter().enumerate().find(|(at, path)| *merge && files[..*at].contains(path));
    let problem = match (repeated, report) {
        _ if *merge && !is_by_time => "--merge orders the lines of all files by time: leave --order out".to_owned(),
        (Some((_, path)), _) => format!("{} is given twice, and --merge would count it twice", path.display()),
        _ if arguments.clock_error.is_some() && !is_by_time => {
            "--clock-error is about the order of times: say --merge or --order time too".to_owned()
        }
        (_, Some(_)) if files.len() > 1 && !merge => {
            "--report draws one history: give it one file, or say --merge if they are logs of one test".to_owned()
        }
        (_, Some(path)) if !["html", "htm", "svg"].iter().any(|it| has_extension(path, it)) => {
            format!("--report {}: the name must end in .html or .svg", path.display())
        }
        _ => return Ok(()),
    };
    Err(Failure::Input(format!("error: {problem}")))
}

fn has_extension(path: &Path, extension: &str) -> bool {
    path.extension().is_some_and(|it| it.eq_ignore_ascii_case(extension))
}

fn bad_input(why: Remark) -> Failure {
    Failure::Input(why.to_string())
}

/// Turns bad input into a per-file verdict, so that the remaining files are still checked.
fn report_bad_input(name: String, found: Result<FileReport, Failure>) -> Result<FileReport, Failure> {
    match found {
        Err(Failure::Input(message)) => {
            output::print_error(&message);
            Ok(FileReport::bad_input(name, message))
        }
        other => other,
    }
}

fn save_report(path: &Path, checked: &Checked) -> Result<(), Failure> {
    let (timeline, finding) = (checked.timeline(), checked.finding());
    let document = Document::new(&timeline, &finding, None, &[]);
    let text = if has_extension(path, "svg") { document.svg() } else { document.html() };
    output::write_to(path, Kind::Report, |out| Ok(out.write_all(text.as_bytes())?))
}

/// Reads the events of a file, or of stdin if the path is `-`.
fn read(path: &Path, options: &Options) -> Result<EventFile, Failure> {
    let name = path.display().to_string();
    let bytes = read_bytes(path, &name)?;
    let source = EventFile::parse(name, bytes, options).map_err(bad_input)?;
    warnings::of_recording(&source.name, &source.warnings);
    Ok(source)
}

/// Reads a file, or stdin for `-`, and fails if it exceeds `BYTES_MAX`. `name` is used in error messages.
fn read_bytes(path: &Path, name: &str) -> Result<Vec<u8>, Failure> {
    let refuse = |error: io::Error| Failure::Input(format!("error: cannot read {name}: {error}"));
    let mut bytes = Vec::new();
    if path == Path::new("-") {
        io::stdin().lock().take(BYTES_MAX + 1).read_to_end(&mut bytes).map_err(refuse)?;
    } else if path.is_dir() {
        return Err(refuse(io::ErrorKind::IsADirectory.into()));
    } else {
        File::open(path).and_then(|file| file.take(BYTES_MAX + 1).read_to_end(&mut bytes)).map_err(refuse)?;
    }
    if bytes.len() as u64 > BYTES_MAX {
        return Err(Failure::Input(format!("error: {name} is larger than {} MB", BYTES_MAX >> 20)));
    }
    Ok(bytes)
}
