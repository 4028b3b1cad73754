//! The tests of this crate, as one program. `tests/cli/check.rs` at the top has those of the file formats.

mod exercises;
mod explanations;
mod generated;
mod naive;
mod oracles;
mod pictures;
mod studies;
mod witnesses;

use netsplit_check::Setup;
use netsplit_histories::Options;
use netsplit_histories::finding::Finding;
use netsplit_histories::study::Study;
use netsplit_histories::timeline::{Edit, Timeline};

fn study(text: &str) -> Study {
    Study::open(vec![("h".to_owned(), text.into())], Options::default()).unwrap_or_else(|why| panic!("{why}"))
}

/// A history's bars, and its verdict on linearizability after some edits.
fn check_edited(text: &str, edits: &[Edit]) -> (Timeline, Finding) {
    let study = study(text);
    let check = |edits| study.check(study.models()[0], edits, Setup::BUDGET).unwrap_or_else(|why| panic!("{why}"));
    (check(&[]).timeline(), check(edits).finding())
}

fn check(text: &str) -> (Timeline, Finding) {
    check_edited(text, &[])
}

/// A read that returns an overwritten value, after a write that timed out has been seen.
const STALE_READ: &str = "A: W(k)145 @0-0.5 W(k)310 @1-4\nB: W(k)927 @5.5-?\nC: R(k)927 @10-13\nD: R(k)310 @15-18.5";
