//! `netsplit sweep --merge`: joins the parts of a sweep into the file that one machine would have written.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use csv::StringRecord;
use netsplit_load::Setting;
use netsplit_load::sweep::Outcome;

use super::refuse;
use crate::{Failure, inputs, output, patterns};
use netsplit_histories::encoding::to_utf8;

/// More than the largest sweep writes.
const PART_BYTES_MAX: u64 = 800 << 20;

/// The CSV header and the rows, by run number, collected so far from the parts of a sweep.
#[derive(Default)]
struct Merged {
    header: Option<StringRecord>,
    /// The sweep's fingerprint, and its number of runs.
    sweep: Option<(String, u32)>,
    rows: BTreeMap<u32, String>,
}

/// Joins a CSV record's fields with commas, without quoting them.
fn line(record: &StringRecord) -> String {
    Vec::from_iter(record).join(",")
}

/// Whether a text is a column's name, or a setting's value such as `best_of_two`.
fn is_keyword(text: &str) -> bool {
    text.starts_with(|it: char| it.is_ascii_lowercase())
        && text.chars().all(|it| it.is_ascii_alphanumeric() || it == '_')
}

fn is_header(header: &StringRecord) -> bool {
    let is_sweep = line(header).starts_with("sweep,run,runs,") && header.iter().any(|column| column == "hash");
    // Earlier releases wrote nothing after the hash.
    let mut last_columns = header.iter().skip_while(|column| *column != "hash").skip(1);
    is_sweep && header.iter().all(is_keyword) && last_columns.all(is_measure)
}

fn is_measure(column: &str) -> bool {
    Outcome::measures().any(|measure| Outcome::column(measure) == column)
}

/// Whether a sweep could have written this text into this column. Anything else might be a spreadsheet's formula.
fn is_valid((column, text): (&str, &str)) -> bool {
    let is_number = text.starts_with(|it: char| it.is_ascii_digit()) && text.parse::<f64>().is_ok();
    match column {
        "sweep" | "hash" => text.len() == 16 && text.chars().all(|it| it.is_ascii_hexdigit()),
        // Spreadsheets save these in capitals.
        "unstable" => ["true", "false"].iter().any(|it| text.eq_ignore_ascii_case(it)),
        "violation" => text.chars().all(|it| it.is_ascii_alphabetic() || matches!(it, ' ' | '\'')),
        _ if Setting::named(column).is_some_and(|it| !it.describe().kind.is_number()) => {
            is_keyword(&text.to_lowercase())
        }
        _ => is_number || text.is_empty() && is_measure(column),
    }
}

impl Merged {
    /// Adds the rows of one part's CSV file. Fails if it is damaged, belongs to a different sweep, or contradicts an
    /// earlier part.
    fn add(&mut self, path: &Path) -> Result<(), String> {
        inputs::protect(path);
        let about = std::fs::metadata(path).map_err(|error| error.to_string())?;
        if !about.is_file() || about.len() > PART_BYTES_MAX {
            return Err("a part must be a file of at most 800 MB".to_owned());
        }
        let text = to_utf8(std::fs::read(path).map_err(|error| error.to_string())?).map_err(|error| error.what)?;
        let mut reader = csv::ReaderBuilder::new().trim(csv::Trim::All).from_reader(&text[..]);
        let header = reader.headers().ok().filter(|header| is_header(header));
        let header = header.ok_or("this isn't a file from `netsplit sweep --out`")?.clone();
        let has_same_columns = self.header.get_or_insert_with(|| header.clone()) == &header;
        // A number that was cut short still looks like one, unlike a hash.
        let is_cut_short = !text.ends_with(b"\n") && !text.ends_with(b"\r") && !line(&header).ends_with(",hash");
        let mut rows = reader.records().zip(1..).peekable();
        while let Some((row, number)) = rows.next() {
            let damaged = || format!("row {number} is damaged or truncated: run this part again");
            let is_whole = !is_cut_short || rows.peek().is_some();
            let row = row.ok().filter(|row| is_whole && header.iter().zip(row).all(is_valid)).ok_or_else(damaged)?;
            let numbers = row[1].parse::<u32>().ok().zip(row[2].parse::<u32>().ok());
            let (run, runs) = numbers.filter(|(run, runs)| (1..=*runs).contains(run)).ok_or_else(damaged)?;
            let sweep = (row[0].to_owned(), runs);
            if !has_same_columns || *self.sweep.get_or_insert_with(|| sweep.clone()) != sweep {
                return Err("this part belongs to a different sweep than the ones before it".to_owned());
            }
            if self.rows.insert(run, line(&row)).is_some_and(|other| other != line(&row)) {
                return Err(format!("run {run} has a different result in another part"));
            }
        }
        Ok(())
    }
}

/// Merges the CSV files of a sweep's parts into `out`, in run order. Fails if any run is missing.
pub(super) fn run(parts: &[PathBuf], out: &Path) -> Result<bool, Failure> {
    let mut merged = Merged::default();
    for path in patterns::expand(parts) {
        merged.add(&path).map_err(|why| refuse(format!("{}: {why}", path.display())))?;
    }
    let Merged { header: Some(header), sweep: Some((_, runs)), rows } = merged else {
        return Err(refuse("these parts hold no runs"));
    };
    if let Some(first) = (1..=runs).find(|run| !rows.contains_key(run)) {
        return Err(refuse(format!(
            "these parts hold only {} of {runs} runs; the first that is missing is run {first}",
            rows.len()
        )));
    }
    output::write_to(out, output::Kind::Sweep, |file| {
        Ok([line(&header)].iter().chain(rows.values()).try_for_each(|row| writeln!(file, "{row}"))?)
    })?;
    Ok(true)
}
